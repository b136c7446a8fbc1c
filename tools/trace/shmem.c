/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Follows the life of shmem files: files on tmpfs, memfds and System V segments. Whether a file still exists depends on all
   processes, so these events are flushed at once to keep their order. */
#include "pagetrace.h"

#include "pub_tool_libcfile.h"
#include "pub_tool_libcprint.h"
#include "pub_tool_mallocfree.h"
#include "pub_tool_rangemap.h"
#include "pub_tool_vkiscnums.h"

#define TMPFS_MAGIC 0x01021994
#define ALL_PAGES (1ul << 52)
#define LAST_DESCRIPTOR 0xffffffffu
#define MOST_PAGES_OF_A_CALL (1ul << 19)

/* An inherited descriptor above these is found at its first use. */
#define SEARCHED_DESCRIPTORS 1024

enum { OPEN_NOFOLLOW = 0400000, OPEN_PATH = 010000000 };

/* The shmem file of each descriptor, or 0. */
static RangeMap *descriptors;

static UWord shmem_id(ULong device, ULong inode)
{
   return device << 32 ^ inode;
}

/* No file system has the device 0. */
static UWord segment_id(UInt segment)
{
   return shmem_id(0, segment + 1ul);
}

static UWord identify(Int descriptor, struct vg_stat *file)
{
   static ULong last_device;
   static Bool is_tmpfs;
   if (VG_(fstat)(descriptor, file) != 0 || !VKI_S_ISREG(file->mode))
      return 0;
   if (file->dev != last_device) {
      struct vki_statfs system;
      last_device = file->dev;
      is_tmpfs = !sr_isError(VG_(do_syscall)(__NR_fstatfs, descriptor, (UWord)&system, 0, 0, 0, 0, 0, 0))
                 && system.f_type == TMPFS_MAGIC;
   }
   return is_tmpfs ? shmem_id(file->dev, file->ino) : 0;
}

/* Closing a descriptor with O_PATH does not release the program's locks on the file. */
static UWord identify_path(UWord directory, UWord path, UWord flags, struct vg_stat *file)
{
   SysRes opened = VG_(do_syscall)(__NR_openat, directory, path, OPEN_PATH | flags, 0, 0, 0, 0, 0);
   if (sr_isError(opened))
      return 0;
   UWord id = identify(sr_Res(opened), file);
   VG_(close)(sr_Res(opened));
   return id;
}

static void closed(UInt first, UInt last)
{
   UWord from, to, id;
   VG_(lookupRangeMap)(&from, &to, &id, descriptors, first);
   if (id == 0 && to >= last)
      return;
   VG_(bindRangeMap)(descriptors, first, last, 0);
   tell(CLOSE, 2, (UWord)first, (UWord)last);
   flush_trace();
}

UWord shmem_of(Int descriptor)
{
   struct vg_stat file;
   UWord from, to, known, id = identify(descriptor, &file);
   VG_(lookupRangeMap)(&from, &to, &known, descriptors, (UInt)descriptor);
   if (id == 0)
      closed(descriptor, descriptor);
   else if (id != known) {
      HChar name[VKI_PATH_MAX];
      path_of(descriptor, name);
      VG_(bindRangeMap)(descriptors, descriptor, descriptor, id);
      tell_with_name(SHMEM, name, 3, id, (UWord)(file.blocks > 0), (UWord)(file.nlink > 0));
      tell(SHMEM_OPEN, 2, id, (UWord)descriptor);
      flush_trace();
   }
   return id;
}

UWord shmem_of_segment(UInt segment)
{
   enum { DESTROYED = 01000 };
   struct vki_shmid64_ds state;
   HChar name[32];
   if (sr_isError(VG_(do_syscall)(__NR_shmctl, segment, VKI_IPC_STAT, (UWord)&state, 0, 0, 0, 0, 0)))
      return 0;
   VG_(sprintf)(name, "SYSV%08x", (UInt)state.shm_perm.key);
   tell_with_name(SHMEM, name, 3, segment_id(segment), (UWord)(state.shm_atime != 0), (UWord) !(state.shm_perm.mode & DESTROYED));
   flush_trace();
   return segment_id(segment);
}

static void punched(UWord id, UWord first_byte, UWord end_page)
{
   UWord first = pages_of(first_byte);
   if (id == 0 || first >= end_page)
      return;
   forget_all();
   begin_all_anew();
   tell(SHMEM_PUNCH, 3, id, first, end_page - first);
   flush_trace();
}

static void allocated(UWord id, UWord first, UWord end)
{
   for (; id != 0 && first < end; first += MOST_PAGES_OF_A_CALL)
      tell(SHMEM_WRITE, 3, id, first, end - first < MOST_PAGES_OF_A_CALL ? end - first : MOST_PAGES_OF_A_CALL);
}

static void opened(Int descriptor, UWord flags)
{
   UWord id = shmem_of(descriptor);
   if (flags & VKI_O_TRUNC)
      punched(id, 0, ALL_PAGES);
}

static void linked(UWord id, Bool has_name)
{
   if (id != 0) {
      tell(SHMEM_LINK, 2, id, (UWord)has_name);
      flush_trace();
   }
}

static UWord with_last_name(UWord directory, UWord path)
{
   struct vg_stat file;
   UWord id = identify_path(directory, path, OPEN_NOFOLLOW, &file);
   return id != 0 && file.nlink == 1 ? id : 0;
}

UWord shmem_deleted_by(UInt call, const UWord *arguments)
{
   enum { EXCHANGE = 2, REMOVE_SEGMENT = 0 };
   switch (call) {
   case __NR_unlink:
      return with_last_name(VKI_AT_FDCWD, arguments[0]);
   case __NR_unlinkat:
      return with_last_name(arguments[0], arguments[1]);
   case __NR_rename:
      return with_last_name(VKI_AT_FDCWD, arguments[1]);
   case __NR_renameat:
      return with_last_name(arguments[2], arguments[3]);
   case __NR_renameat2:
      return arguments[4] & EXCHANGE ? 0 : with_last_name(arguments[2], arguments[3]);
   case __NR_shmctl:
      return (Int)arguments[1] == REMOVE_SEGMENT ? segment_id(arguments[0]) : 0;
   default:
      return 0;
   }
}

void after_shmem_call(UInt call, const UWord *arguments, UWord result, UWord deleted)
{
   enum { PUNCH_HOLE = 2, ONLY_ON_EXEC = 4 };
   struct vg_stat file;
   linked(deleted, False);
   switch (call) {
   case __NR_open:
      opened(result, arguments[1]);
      break;
   case __NR_openat:
      opened(result, arguments[2]);
      break;
   case __NR_creat:
      opened(result, VKI_O_TRUNC);
      break;
   case __NR_memfd_create: case __NR_dup: case __NR_dup2: case __NR_dup3:
      opened(result, 0);
      break;
   case __NR_fcntl:
      if (arguments[1] == VKI_F_DUPFD || arguments[1] == VKI_F_DUPFD_CLOEXEC)
         opened(result, 0);
      break;
   case __NR_close: /* another thread may have reused the descriptor already */
      shmem_of(arguments[0]);
      break;
   case __NR_close_range:
      if (!(arguments[2] & ONLY_ON_EXEC) && (UInt)arguments[0] <= (UInt)arguments[1])
         closed(arguments[0], arguments[1]);
      break;
   case __NR_linkat:
      linked(identify_path(arguments[2], arguments[3], OPEN_NOFOLLOW, &file), True);
      break;
   case __NR_truncate:
      punched(identify_path(VKI_AT_FDCWD, arguments[0], 0, &file), arguments[1], ALL_PAGES);
      break;
   case __NR_ftruncate:
      punched(shmem_of(arguments[0]), arguments[1], ALL_PAGES);
      break;
   case __NR_fallocate:
      if (arguments[1] & PUNCH_HOLE)
         punched(shmem_of(arguments[0]), arguments[2], PAGE(arguments[2] + arguments[3]));
      else
         allocated(shmem_of(arguments[0]), PAGE(arguments[2]), pages_of(arguments[2] + arguments[3]));
      break;
   case __NR_shmget:
      shmem_of_segment(result);
   }
}

/* Records the descriptors that the program starts with. An exec has closed all others. */
void start_shmem(void)
{
   UWord first = 0;
   descriptors = VG_(newRangeMap)(VG_(malloc), "pagetrace.descriptors", VG_(free), 0);
   for (UWord descriptor = 0; descriptor < SEARCHED_DESCRIPTORS && descriptor < (UWord)VG_(fd_hard_limit); descriptor++)
      if (shmem_of(descriptor) != 0) {
         if (first < descriptor)
            tell(CLOSE, 2, first, descriptor - 1);
         first = descriptor + 1;
      }
   tell(CLOSE, 2, first, (UWord)LAST_DESCRIPTOR);
}
