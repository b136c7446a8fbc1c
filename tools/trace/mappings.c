/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What is mapped where, and what is given back. */
#include "pagetrace.h"

#include "pub_tool_aspacemgr.h"
#include "pub_tool_libcbase.h"
#include "pub_tool_mallocfree.h"
#include "pub_tool_rangemap.h"
#include "pub_tool_vkiscnums.h"

/* In Valgrind's library, though not in its headers for tools. */
extern Addr VG_(get_initial_client_SP)(void);
extern Addr VG_(brk_base);
extern Bool VG_(am_notify_munmap)(Addr start, SizeT bytes);
extern Bool VG_(am_create_reservation)(Addr start, SizeT bytes, ShrinkMode mode, SSizeT extra);

#define LARGEST_HEAP (1ul << 30)

enum { ANONYMOUS, PRIVATE_FILE, SHARED_FILE, STACK, HEAP, SHARED_ANONYMOUS, CODE };

/* Valgrind knows no more whether a mapping is shared, and one that grows must be told as what it is. */
static RangeMap *shared;
static Bool present_is_shared;

/* The same for the ID of its shmem file. */
static RangeMap *shmem;
static UWord present_shmem;

static Addr stack_lowest, stack_last;
static struct {
   Addr from;
   SizeT bytes;
} moved;

static void map(UInt kind, Addr first, SizeT bytes, const NSegment *file)
{
   const HChar *name = file ? VG_(am_get_filename)(file) : NULL;
   UWord offset = file ? PAGE(file->offset + (first - file->start)) : 0;
   forget_pages(PAGE(first), pages_of(bytes));
   tell_with_name(MAP, name ? name : "", 4, (UWord)kind, PAGE(first), pages_of(bytes), offset);
}

static void unmap(Addr first, SizeT bytes)
{
   forget_pages(PAGE(first), pages_of(bytes));
   tell(UNMAP, 2, PAGE(first), pages_of(bytes));
}

/* Valgrind gives the program a page of code from this tool. */
Bool is_mapped(Addr address)
{
   const NSegment *segment = VG_(am_find_nsegment)(address);
   const NSegment *own = VG_(am_find_nsegment)((Addr)&is_mapped);
   return segment && (segment->kind & (SkFileC | SkAnonC | SkShmC))
          && (segment->kind != SkFileC || segment->ino != own->ino || segment->dev != own->dev);
}

static void at_start(Addr first, SizeT bytes, Bool reads, Bool writes, Bool executes, ULong debug_information)
{
   const NSegment *segment = VG_(am_find_nsegment)(first);
   if (!is_mapped(first))
      return;
   if (segment->kind == SkFileC)
      map(executes ? CODE : PRIVATE_FILE, first, bytes, segment);
   else if (segment->kind == SkAnonC && VG_(get_initial_client_SP)() - first < bytes) {
      map(STACK, first, bytes, NULL);
      stack_lowest = first;
      stack_last = segment->end;
   } else if (segment->kind == SkAnonC && !segment->isCH)
      map(ANONYMOUS, first, bytes, NULL);
}

static Bool is_dev_zero(const NSegment *file)
{
   const HChar *name = VG_(am_get_filename)(file);
   return name && VG_(strcmp)(name, "/dev/zero") == 0;
}

static void mapped(Addr first, SizeT bytes, Bool reads, Bool writes, Bool executes, ULong debug_information)
{
   const NSegment *segment = VG_(am_find_nsegment)(first);
   Bool is_shared = present_is_shared || segment->kind == SkShmC;
   VG_(bindRangeMap)(shared, first, first + bytes - 1, is_shared);
   UWord id = is_shared || !executes ? present_shmem : 0;
   VG_(bindRangeMap)(shmem, first, first + bytes - 1, id);
   if (id != 0) {
      UWord offset = segment->kind == SkFileC ? PAGE(segment->offset + (first - segment->start)) : 0;
      forget_pages(PAGE(first), pages_of(bytes));
      tell(SHMEM_MAP, 5, id, (UWord)is_shared, PAGE(first), pages_of(bytes), offset);
      flush_trace();
   } else if (segment->kind == SkFileC && !is_dev_zero(segment))
      map(is_shared ? SHARED_FILE : executes ? CODE : PRIVATE_FILE, first, bytes, segment);
   else
      map(is_shared ? SHARED_ANONYMOUS : ANONYMOUS, first, bytes, NULL);
}

static void relocated(Addr from, Addr to, SizeT bytes)
{
   VG_(bindRangeMap)(shared, to, to + bytes - 1, present_is_shared);
   VG_(bindRangeMap)(shmem, to, to + bytes - 1, present_shmem);
   forget_pages(PAGE(from), pages_of(bytes));
   forget_pages(PAGE(to), pages_of(bytes));
   tell(MOVE, 3, PAGE(from), pages_of(bytes), PAGE(to));
   moved.from = from;
   moved.bytes = bytes;
}

/* Valgrind says so of pages that mremap moved away, too. */
static void unmapped(Addr first, SizeT bytes)
{
   if (first == moved.from) {
      first += moved.bytes;
      bytes -= moved.bytes;
   }
   moved.from = 0;
   if (bytes > 0)
      unmap(first, bytes);
}

static void heap_grew(Addr end, SizeT bytes, ThreadId thread)
{
   Addr first = pages_of(end) << PAGE_SHIFT;
   if (pages_of(end + bytes) > PAGE(first))
      map(HEAP, first, end + bytes - first, NULL);
}

static void heap_shrank(Addr end, SizeT bytes)
{
   Addr first = pages_of(end) << PAGE_SHIFT;
   if (pages_of(end + bytes) > PAGE(first))
      unmap(first, end + bytes - first);
}

/* The stack grows by being used. */
void first_touch(Addr address)
{
   if (address >= stack_lowest)
      return;
   const NSegment *segment = VG_(am_find_nsegment)(address);
   if (segment && segment->kind == SkAnonC && segment->end == stack_last) {
      map(STACK, address, stack_lowest - address, NULL);
      stack_lowest = address;
   }
}

void before_mapping_call(UInt call, const UWord *arguments)
{
   UWord first, last;
   present_is_shared = False;
   present_shmem = 0;
   if (call == __NR_mmap) {
      present_is_shared = arguments[3] & VKI_MAP_SHARED;
      present_shmem = arguments[3] & VKI_MAP_ANONYMOUS ? 0 : shmem_of(arguments[4]);
   } else if (call == __NR_shmat)
      present_shmem = shmem_of_segment(arguments[0]);
   else if (call == __NR_mremap) {
      UWord found;
      VG_(lookupRangeMap)(&first, &last, &found, shared, arguments[0]);
      present_is_shared = found;
      VG_(lookupRangeMap)(&first, &last, &present_shmem, shmem, arguments[0]);
   }
}

void after_mapping_call(UInt call, const UWord *arguments)
{
   enum { DONT_NEED = 4, FREE = 8, PUNCH = 9, DONT_NEED_LOCKED = 24 };
   if (call != __NR_madvise || arguments[1] == 0)
      return;
   switch (arguments[2]) {
   case DONT_NEED:
   case FREE:
   case PUNCH:
   case DONT_NEED_LOCKED:
      forget_pages(PAGE(arguments[0]), pages_of(arguments[1]));
      tell(arguments[2] == PUNCH ? REMOVE : DISCARD, 2, PAGE(arguments[0]), pages_of(arguments[1]));
   }
}

/* Valgrind keeps 8 MiB for the heap. Beyond that a program would go on in mappings of 1 MiB, in another order of addresses
   than its own; so the heap gets as much of what is free behind it as can be had. */
void make_room_for_heap(void)
{
   const NSegment *heap = VG_(am_find_nsegment)(VG_(brk_base));
   const NSegment *room = heap ? VG_(am_find_nsegment)(heap->end + 1) : NULL;
   if (!room || room->kind != SkResvn || room->smode != SmLower)
      return;
   Addr first = room->start;
   SizeT bytes = room->end + 1 - first;
   VG_(am_notify_munmap)(first, bytes);
   SizeT more = LARGEST_HEAP;
   while (more > bytes && !VG_(am_create_reservation)(first, more, SmLower, 0))
      more /= 2;
   if (more <= bytes)
      VG_(am_create_reservation)(first, bytes, SmLower, 0);
}

void follow_mappings(void)
{
   shared = VG_(newRangeMap)(VG_(malloc), "pagetrace.shared", VG_(free), False);
   shmem = VG_(newRangeMap)(VG_(malloc), "pagetrace.shmem", VG_(free), 0);
   VG_(track_new_mem_startup)(at_start);
   VG_(track_new_mem_mmap)(mapped);
   VG_(track_copy_mem_remap)(relocated);
   VG_(track_die_mem_munmap)(unmapped);
   VG_(track_new_mem_brk)(heap_grew);
   VG_(track_die_mem_brk)(heap_shrank);
}
