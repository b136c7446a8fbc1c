/* The tmpfs objects of a run. */
#include "enact.h"
#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>

#define TMPFS "/objects"

void create_objects(void) {
  if (!objects_count) return;
  if (mkdir(TMPFS, 0700) || mount("tmpfs", TMPFS, "tmpfs", MS_NOATIME, "size=0,nr_inodes=0")) die("mounting tmpfs");
  EACH(object, objects) {
    int fd = creat(object->file, 0600);
    if (fd < 0 || ftruncate(fd, object->pages * PAGE)) die(object->file);
    close(fd);
    if (!object->copied) continue;
    object->copy = shared(object->pages * PAGE);
    for (long page = 0; page < object->pages; page++) store_to_object(object, page, object->copy + page * PAGE);
  }
}

/* The kernel charges a page to its first writer, so this runs in a process that joins the object's cgroup. */
static _Noreturn void populate(const struct object *object) {
  char *buffer = shared(PAGE);
  int fd = open(object->file, O_WRONLY);
  if (!try_put(0, CGROUPS "%s/cgroup.procs", object->group)) die(object->group);
  for (long page = 0; page < object->pages; page++) {
    if (object->stated) store_to_object(object, page, memset(buffer, 0, PAGE));
    else fill_buffer(buffer, object->seed, page, 1);
    if (write(fd, buffer, PAGE) != PAGE) die(object->file);
  }
  _exit(0);
}

void populate_objects(void) {
  EACH(object, objects) {
    if (!object->populate) continue;
    /* Otherwise the time that a process needs to join its cgroup would decide how much the next reclaim may write. */
    if (field(vmstat(), "nr_writeback ") > 0) settle();
    int status;
    pid_t pid = fork();
    if (!pid) populate(object);
    if (pid < 0 || waitpid(pid, &status, 0) < 0 || status) die(object->file);
  }
}

void remove_objects(void) {
  if (objects_count && (umount(TMPFS) || rmdir(TMPFS))) die("unmounting tmpfs");
}
