/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes the records of this process into the pipe that all traced processes share. What is written at once is never
   longer than PIPE_BUF, so blocks of different processes do not mix. */
#include "pagetrace.h"

#include <stdarg.h>

#include "pub_tool_libcassert.h"
#include "pub_tool_libcbase.h"
#include "pub_tool_libcfile.h"
#include "pub_tool_libcprint.h"
#include "pub_tool_libcproc.h"

/* In Valgrind's library, though not in its headers for tools. */
extern Int VG_(safe_fd)(Int old);
extern Int VG_(fcntl)(Int descriptor, Int command, Addr argument);
extern SysRes VG_(am_shared_mmap_file_float_valgrind)(SizeT bytes, UInt protection, Int descriptor, Off64T offset);
extern Int VG_(sigemptyset)(vki_sigset_t *set);
extern Int VG_(sigaddset)(vki_sigset_t *set, Int signal);
extern Int VG_(sigtimedwait_zero)(const vki_sigset_t *set, vki_siginfo_t *info);

#define BLOCK 4096
#define BLOCK_HEADER 8
#define LONGEST_VARINT 10
#define LONGEST_NAME 3072
#define MOST_FIELDS 5
#define RESERVED_DESCRIPTORS 12

ULong ticks;
ULong written_bytes;
ULong distant_uses, new_pages;

/* Shared memory, because a limit for files does not hold there. A process that cannot map it counts for itself. */
static Totals own_totals;
Totals *totals = &own_totals;

static ULong told;  /* instructions up to the last record that had a time */
static ULong totalled;
static Addr last_page;
static Int trace = -1;
static UInt pid;
static UChar block[BLOCK];
static UInt used = BLOCK_HEADER;

/* A program that this process ran before may have left the file open. It does so on purpose: were the pipe closed for a
   moment while no other process has it, the trace would end there, and this program may lack the right to open it. */
static Int inherited(const HChar *file)
{
   struct vg_stat wanted, found;
   if (sr_isError(VG_(stat)(file, &wanted)))
      return -1;
   for (Int i = 0; i < RESERVED_DESCRIPTORS; i++)
      if (VG_(fstat)(VG_(fd_hard_limit) + i, &found) == 0 && found.ino == wanted.ino && found.dev == wanted.dev)
         return VG_(fd_hard_limit) + i;
   return -1;
}

static Int open_for_all(const HChar *name, Int flags)
{
   Int file = inherited(name);
   if (file == -1) {
      file = VG_(fd_open)(name, flags, 0);
      if (file == -1)
         return -1;
      file = VG_(safe_fd)(file);
      VG_(fcntl)(file, VKI_F_SETFD, 0);
   }
   return file;
}

void open_trace(const HChar *pipe, const HChar *total_name)
{
   pid = VG_(getpid)();
   trace = open_for_all(pipe, VKI_O_WRONLY);
   if (trace == -1)
      VG_(fmsg)("cannot record process %u: it cannot write %s\n", pid, pipe);
   Int file = total_name ? open_for_all(total_name, VKI_O_RDWR) : -1;
   if (file != -1) {
      SysRes mapped = VG_(am_shared_mmap_file_float_valgrind)(sizeof *totals, VKI_PROT_READ | VKI_PROT_WRITE, file, 0);
      if (!sr_isError(mapped))
         totals = (Totals *)sr_Res(mapped);
   }
}

static void put_u32(UChar *at, UInt value)
{
   VG_(memcpy)(at, &value, 4);
}

static void flush_block(void)
{
   __sync_fetch_and_add(&totals->instructions, now() - totalled);
   __sync_fetch_and_add(&totals->distant_uses, distant_uses);
   __sync_fetch_and_add(&totals->new_pages, new_pages);
   distant_uses = new_pages = 0;
   totalled = now();
   written_bytes += used - BLOCK_HEADER;
   if (trace != -1 && used > BLOCK_HEADER) {
      put_u32(block, used - BLOCK_HEADER);
      put_u32(block + 4, pid);
      if (VG_(write)(trace, block, used) != (Int)used) {
         /* Who read the pipe is gone and says why. The program goes on, and is not to see the signal for it. */
         vki_sigset_t broken;
         vki_siginfo_t info;
         VG_(sigemptyset)(&broken);
         VG_(sigaddset)(&broken, VKI_SIGPIPE);
         VG_(sigtimedwait_zero)(&broken, &info);
         VG_(close)(trace);
         trace = -1;
      }
   }
   used = BLOCK_HEADER;
}

void flush_trace(void)
{
   write_queue();
   flush_block();
}

static UChar *make_room(UInt bytes)
{
   if (used + bytes > BLOCK)
      flush_block();
   return block + used;
}

static UChar *put(UChar *at, ULong value)
{
   for (; value >= 0x80; value >>= 7)
      *at++ = value | 0x80;
   *at++ = value;
   return at;
}

static ULong since_told(ULong now)
{
   ULong since = now - told;
   told = now;
   return since;
}

void write_use(Addr page, Bool write, ULong now)
{
   Long difference = page - last_page;
   ULong zigzag = (ULong)difference << 1 ^ (ULong)(difference >> 63);
   last_page = page;
   UChar *at = make_room(2 * LONGEST_VARINT);
   at = put(at, (zigzag << 1 | write) << 1);
   at = put(at, since_told(now));
   used = at - block;
}

void write_time(ULong now)
{
   if (now > told) {
      UChar *at = make_room(2 * LONGEST_VARINT);
      at = put(at, TIME << 1 | 1);
      at = put(at, since_told(now));
      used = at - block;
   }
}

void write_bytes(const UChar *bytes, UInt length)
{
   VG_(memcpy)(make_room(length), bytes, length);
   used += length;
}

static UChar *put_event(UChar *at, UInt code, UInt fields, va_list values)
{
   at = put(at, code << 1 | 1);
   for (UInt i = 0; i < fields; i++)
      at = put(at, va_arg(values, UWord));
   return at;
}

void tell(UInt code, UInt fields, ...)
{
   UChar event[(1 + MOST_FIELDS) * LONGEST_VARINT];
   va_list values;
   va_start(values, fields);
   UChar *end = put_event(event, code, fields, values);
   va_end(values);
   queue_event(event, end - event);
}

void tell_with_name(UInt code, const HChar *name, UInt fields, ...)
{
   UChar event[(2 + MOST_FIELDS) * LONGEST_VARINT + LONGEST_NAME];
   UInt length = VG_(strlen)(name);
   if (length > LONGEST_NAME)
      length = LONGEST_NAME;
   va_list values;
   va_start(values, fields);
   UChar *end = put_event(event, code, fields, values);
   va_end(values);
   end = put(end, length);
   VG_(memcpy)(end, name, length);
   queue_event(event, end + length - event);
}

void become_child(Int parent)
{
   pid = VG_(getpid)();
   last_page = 0;
   tell(FORKED, 1, (UWord)parent);
   flush_trace();
}
