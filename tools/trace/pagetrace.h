/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the parts of the Valgrind tool share. Faultline's class FaultlineTrace reads what they write. */
#ifndef PAGETRACE_H
#define PAGETRACE_H

#include "pub_tool_basics.h"
#include "pub_tool_tooliface.h"
#include "pub_tool_vki.h"

#include "libvex_ir.h"

/* --- instrument.c: what is added to the program's code --- */

#define MOST_ACCESSES 60
#define ACCESSES_A_WORD 16

/* What a block of code leaves behind, in the guest state's first shadow: a store there is one instruction. */
typedef struct {
   ULong missed;                                      /* from 4096 on: some access is not in the filter */
   ULong ticks;                                       /* since the last settling */
   ULong kinds[MOST_ACCESSES / ACCESSES_A_WORD + 1];  /* four bits an access, KIND(); 0 ends the list */
   Addr addresses[MOST_ACCESSES];
} Pending;

/* Of ticks: from here on a round ends by itself. */
#define LONGEST_ROUND (1ull << 21)

#define KIND_WRITE 8
#define KIND(write, log2_size) (((write) ? KIND_WRITE : 0) | ((log2_size) + 1))
#define KIND_WRITES(kind) (((kind)&KIND_WRITE) != 0)
#define KIND_SIZE(kind) (1u << (((kind)&7) - 1))
/* No access: the read before it is of an instruction that writes to the same place. */
#define KIND_UPDATE 8

/* A block begins with settling what the one before it has left. */
extern void settle_before_block(UChar *guest_state);
extern SizeT guest_state_size;

IRSB *instrument(VgCallbackClosure *closure, IRSB *in, const VexGuestLayout *layout, const VexGuestExtents *extents,
                 const VexArchInfo *host, IRType guest_word, IRType host_word);

/* --- filter.c: accesses become uses of pages --- */

#define FILTER_SLOTS 16384
#define PAGE_SHIFT 12
#define PAGE(address) ((address) >> PAGE_SHIFT)

static inline UWord pages_of(SizeT bytes)
{
   return PAGE(bytes + (1 << PAGE_SHIFT) - 1);
}

/* The address of the page in each slot, for reads and for writes; the code of the program looks here itself. */
extern Addr filter[2][FILTER_SLOTS];

typedef enum { USUAL, SMALL, EVERY_USE } Recorded;

void start_filter(Recorded which);
void settle(Pending *pending);
void touch(Addr address, Bool write);
void touch_range(Addr first, SizeT bytes, Bool write);
void forget_all(void);
void forget_pages(Addr first_page, UWord pages);

/* --- queue.c: which uses are recorded --- */

#define LARGEST_WINDOW 4096
#define MOST_IN_ROUND (2 * LARGEST_WINDOW)

extern UWord touched_pages;

Bool comes_into_use(Addr page);
void queue_use(Addr page, UInt writes);
void queue_event(const UChar *event, UInt length);
void tell_time(void);
void end_round(UInt new_window, ULong new_longest);
void begin_anew(Addr first_page, UWord pages);
void begin_all_anew(void);
void write_queue(void);

/* --- write.c: the records --- */

enum {
   START, FORKED, THREAD, MAP, UNMAP, DISCARD, MOVE, THREAD_END, SLEPT, WAITED, EXIT, TIME,
   SYSTEM, SLEEP, FILE_NAME, FILE_READ, FILE_WRITE,
   SHMEM, SHMEM_OPEN, CLOSE, SHMEM_MAP, SHMEM_READ, SHMEM_WRITE, SHMEM_PUNCH, SHMEM_LINK, REMOVE
};

#define RUNNING_BITS 32768

/* What all traced processes share, in a file of 16 KiB that they map. The script 'trace' reads the first five numbers. */
typedef struct {
   ULong instructions;
   ULong system_nanos;
   ULong calls;
   ULong distant_uses;  /* of pages that were not among the last few thousand */
   ULong new_pages;
   ULong idle;          /* see set_running */
   UInt running[RUNNING_BITS / 32];  /* a bit for each process, by its pid */
} Totals;

extern Totals *totals;
extern ULong distant_uses, new_pages;

#define TICKS_AN_INSTRUCTION 32
#define INSTRUCTIONS_A_MICROSECOND 5000

/* Processor time of this process. */
extern ULong ticks;
extern ULong written_bytes;

static inline ULong now(void)
{
   return ticks / TICKS_AN_INSTRUCTION;
}

void open_trace(const HChar *pipe, const HChar *total_name);
void tell(UInt code, UInt fields, ...);
void tell_with_name(UInt code, const HChar *name, UInt fields, ...);
void write_use(Addr page, Bool write, ULong now);
void write_time(ULong now);
void write_bytes(const UChar *bytes, UInt length);
void flush_trace(void);
void become_child(Int parent);

/* --- mappings.c: what is mapped where --- */

void follow_mappings(void);
void make_room_for_heap(void);
void before_mapping_call(UInt call, const UWord *arguments);
void after_mapping_call(UInt call, const UWord *arguments);
void first_touch(Addr address);
Bool is_mapped(Addr address);

/* --- clock.c: time in system calls --- */

/* In Valgrind's library, though not in its headers for tools. */
extern SysRes VG_(do_syscall)(UWord number, UWord, UWord, UWord, UWord, UWord, UWord, UWord, UWord);
extern Int VG_(fd_hard_limit);

/* The system call that a thread is in. Times are in nanoseconds. */
typedef struct {
   Bool entered;
   ULong cpu;
   ULong longest_sleep;
   Long switches;
} Call;

typedef struct {
   ULong system, sleep;
} Spent;

void start_clock(void);
void clock_thread_begins(Call *call);
void clock_thread_ends(void);
void clock_process_ended(UInt pid);
void enter_call(Call *call, UInt number, const UWord *arguments);
Spent leave_call(Call *call);

/* --- files.c: pages that system calls read and write --- */

void forget_files(void);
void path_of(Int descriptor, HChar name[VKI_PATH_MAX]);
/* Returns whether the call only moved bytes through the page cache. */
Bool after_file_call(UInt call, const UWord *arguments, UWord bytes);

/* --- shmem.c: files on tmpfs and shared memory. The ID 0 stands for anything else. --- */

void start_shmem(void);
/* These two also record the file, so that later events can use its ID. */
UWord shmem_of(Int descriptor);
UWord shmem_of_segment(UInt segment);
/* The file that loses its last name if this call succeeds. */
UWord shmem_deleted_by(UInt call, const UWord *arguments);
void after_shmem_call(UInt call, const UWord *arguments, UWord result, UWord deleted);

#endif
