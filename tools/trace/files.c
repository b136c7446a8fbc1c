/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Records which pages of files the system calls read and write. */
#include "pagetrace.h"

#include "pub_tool_libcbase.h"
#include "pub_tool_libcfile.h"
#include "pub_tool_libcprint.h"
#include "pub_tool_vkiscnums.h"

#define FILE_SLOTS 256

/* The files whose names this process has recorded. */
static struct {
   ULong device, inode;
   Bool in_page_cache;
} named[FILE_SLOTS];

void forget_files(void)
{
   VG_(memset)(named, 0, sizeof named);
}

static Bool is_in(const HChar *name, const HChar *directory)
{
   return VG_(strncmp)(name, directory, VG_(strlen)(directory)) == 0;
}

void path_of(Int descriptor, HChar name[VKI_PATH_MAX])
{
   HChar link[32];
   VG_(sprintf)(link, "/proc/self/fd/%d", descriptor);
   SSizeT length = VG_(readlink)(link, name, VKI_PATH_MAX - 1);
   name[length < 0 ? 0 : length] = 0;
}

/* Records the bytes that a call has just moved. The offset is negative if it used the position of the descriptor. Returns
   whether they went through the page cache. */
static Bool moved(Int descriptor, Long offset, UWord bytes, Bool write)
{
   struct vg_stat file;
   if (VG_(fstat)(descriptor, &file) != 0 || !VKI_S_ISREG(file.mode))
      return False;
   UWord slot = (file.ino ^ file.dev) % FILE_SLOTS;
   Bool is_named = named[slot].inode == file.ino && named[slot].device == file.dev;
   UWord shmem = is_named ? 0 : shmem_of(descriptor);
   if (!is_named && !shmem) {
      HChar name[VKI_PATH_MAX];
      path_of(descriptor, name);
      named[slot].device = file.dev;
      named[slot].inode = file.ino;
      named[slot].in_page_cache = name[0] == '/' && !is_in(name, "/proc/") && !is_in(name, "/sys/");
      if (named[slot].in_page_cache)
         tell_with_name(FILE_NAME, name, 1, slot);
   }
   if (!shmem && !named[slot].in_page_cache)
      return False;
   if (offset < 0)
      offset = VG_(lseek)(descriptor, 0, VKI_SEEK_CUR) - bytes;
   if (offset < 0)
      return True;
   UWord first = PAGE(offset), pages = pages_of(offset + bytes) - first;
   if (!shmem)
      tell(write ? FILE_WRITE : FILE_READ, 3, slot, first, pages);
   else if (write)
      tell(SHMEM_WRITE, 3, shmem, first, pages);
   else
      tell(SHMEM_READ, 4, shmem, first, pages, pages_of(512 * file.blocks));
   return True;
}

/* The kernel has advanced the offset at this address, if there is one. */
static Long offset_before(UWord address, UWord bytes)
{
   return address ? *(const Long *)address - (Long)bytes : -1;
}

Bool after_file_call(UInt call, const UWord *arguments, UWord bytes)
{
   if (bytes == 0)
      return False;
   switch (call) {
   case __NR_read: case __NR_readv:
      return moved(arguments[0], -1, bytes, False);
   case __NR_pread64: case __NR_preadv: case __NR_preadv2:
      return moved(arguments[0], arguments[3], bytes, False);
   case __NR_write: case __NR_writev:
      return moved(arguments[0], -1, bytes, True);
   case __NR_pwrite64: case __NR_pwritev: case __NR_pwritev2:
      return moved(arguments[0], arguments[3], bytes, True);
   case __NR_sendfile: {
      Bool from_file = moved(arguments[1], offset_before(arguments[2], bytes), bytes, False);
      return moved(arguments[0], -1, bytes, True) && from_file;
   }
   case __NR_copy_file_range: case __NR_splice: {
      Bool from_file = moved(arguments[0], offset_before(arguments[1], bytes), bytes, False);
      return moved(arguments[2], offset_before(arguments[3], bytes), bytes, True) && from_file;
   }
   default:
      return False;
   }
}
