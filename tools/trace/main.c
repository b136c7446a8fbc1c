/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A Valgrind tool that records which pages a program uses: processes, threads and system calls are followed here. */
#include "pagetrace.h"

#include "pub_tool_aspacemgr.h"
#include "pub_tool_libcbase.h"
#include "pub_tool_libcfile.h"
#include "pub_tool_libcprint.h"
#include "pub_tool_libcproc.h"
#include "pub_tool_machine.h"
#include "pub_tool_mallocfree.h"
#include "pub_tool_options.h"
#include "pub_tool_threadstate.h"
#include "pub_tool_vkiscnums.h"

static const HChar *pipe_name;
static const HChar *total_name;
static Bool every_use, small;

typedef struct {
   UInt number;
   Bool asleep;
   Call call;
   UWord deleted;  /* see shmem_deleted_by */
} Thread;

static Thread *threads;
static UInt thread_count;
static ThreadId present;

/* --- threads --- */

static void switch_to(ThreadId thread)
{
   if (thread == present || thread == VG_INVALID_THREADID)
      return;
   tell_time();
   forget_all();
   tell(THREAD, 1, (UWord)threads[thread].number);
   if (threads[thread].asleep)
      tell(SLEPT, 0);
   threads[thread].asleep = False;
   present = thread;
}

static void tell_spent(Spent spent)
{
   if (spent.system > 0)
      tell(SYSTEM, 1, (UWord)spent.system);
   if (spent.sleep > 0) {
      tell_time();
      forget_all(); /* its pages may have been reclaimed meanwhile */
      tell(SLEEP, 1, (UWord)spent.sleep);
   }
}

/* Valgrind does not report the end of a system call that a signal restarts, or in which the thread is killed. */
static void resume(ThreadId thread)
{
   Spent spent = leave_call(&threads[thread].call);
   switch_to(thread);
   tell_spent(spent);
}

static void thread_created(ThreadId creator, ThreadId thread)
{
   clock_thread_begins(&threads[thread].call);
   threads[thread].number = ++thread_count;
   threads[thread].asleep = False;
   if (creator == VG_INVALID_THREADID) {
      present = thread;
      return;
   }
   /* it begins where its creator is now */
   switch_to(creator);
   threads[thread].asleep = True;
   switch_to(thread);
   switch_to(creator);
}

static void thread_ends(ThreadId thread)
{
   resume(thread);
   clock_thread_ends();
   tell_time();
   tell(THREAD_END, 0);
   present = VG_INVALID_THREADID;
}

static void settle_thread(ThreadId thread, ULong blocks)
{
   Pending pending;
   SizeT head = offsetof(Pending, addresses);
   VG_(get_shadow_regs_area)(thread, (UChar *)&pending, 1, 0, sizeof pending);
   settle(&pending);
   VG_(set_shadow_regs_area)(thread, 1, 0, head, (UChar *)&pending);
}

static void thread_runs(ThreadId thread, ULong blocks)
{
   resume(thread);
}

/* --- processes --- */

static Int forked[2];
static Int parent;

static void before_fork(ThreadId thread)
{
   tell_time();
   flush_trace();
   parent = VG_(getpid)();
   if (VG_(pipe)(forked) != 0)
      forked[0] = forked[1] = -1;
}

static void close_both(void)
{
   if (forked[0] != -1) {
      VG_(close)(forked[0]);
      VG_(close)(forked[1]);
   }
}

/* Waits until the child's first record is in the trace: it stands for the mappings as they are now. */
static void after_fork_in_parent(ThreadId thread)
{
   UChar nothing;
   if (forked[0] != -1) {
      VG_(close)(forked[1]);
      VG_(read)(forked[0], &nothing, 1);
      VG_(close)(forked[0]);
   }
   forget_all();
   begin_all_anew();
}

static void after_fork_in_child(ThreadId thread)
{
   start_clock();
   clock_thread_begins(&threads[thread].call);
   forget_files();
   become_child(parent);
   close_both();
   forget_all();
   begin_all_anew();
   thread_count = 1;
   threads[thread].number = 1;
   threads[thread].asleep = False;
   present = thread;
}

/* --- system calls --- */

static Bool may_sleep(UInt call, const UWord *arguments)
{
   struct vg_stat file;
   switch (call) {
   case __NR_read:
   case __NR_readv:
      return VG_(fstat)(arguments[0], &file) == 0 && !VKI_S_ISREG(file.mode);
   case __NR_futex:
   case __NR_poll:
   case __NR_ppoll:
   case __NR_select:
   case __NR_pselect6:
   case __NR_epoll_wait:
   case __NR_epoll_pwait:
   case __NR_accept:
   case __NR_accept4:
   case __NR_recvfrom:
   case __NR_recvmsg:
   case __NR_nanosleep:
   case __NR_clock_nanosleep:
   case __NR_pause:
   case __NR_rt_sigsuspend:
   case __NR_rt_sigtimedwait:
   case __NR_semop:
   case __NR_semtimedop:
   case __NR_msgrcv:
   case __NR_mq_timedreceive:
   case __NR_wait4:
   case __NR_waitid:
      return True;
   default:
      return False;
   }
}

static void before_call(ThreadId thread, UInt call, UWord *arguments, UInt count)
{
   before_mapping_call(call, arguments);
   threads[thread].deleted = shmem_deleted_by(call, arguments);
   if (thread_count > 1)
      threads[thread].asleep = may_sleep(call, arguments);
   if (call == __NR_execve || call == __NR_execveat) {
      tell_time();
      flush_trace();
   }
   enter_call(&threads[thread].call, call, arguments);
}

static void waited(UWord pid)
{
   clock_process_ended(pid); /* a killed process could not say so */
   tell_time();
   tell(WAITED, 1, pid);
}

static void after_call(ThreadId thread, UInt call, UWord *arguments, UInt count, SysRes result)
{
   enum { EXITED = 1, DUMPED = 3, ONE_PROCESS = 1, STOPPED = 0x7f, CONTINUED = 0xffff };
   Spent spent = leave_call(&threads[thread].call);
   switch_to(thread);
   threads[thread].asleep = False;
   /* The replay waits by itself for the drive, for a child, and for the thread that wakes this one. */
   if (!sr_isError(result)
       && (after_file_call(call, arguments, sr_Res(result)) || call == __NR_wait4 || call == __NR_waitid
           || (call == __NR_futex && arguments[1] & VKI_FUTEX_PRIVATE_FLAG)))
      spent.sleep = 0;
   tell_spent(spent);
   if (sr_isError(result))
      return;
   after_mapping_call(call, arguments);
   after_shmem_call(call, arguments, sr_Res(result), threads[thread].deleted);
   if (call == __NR_wait4 && sr_Res(result) > 0) {
      const Int *status = (const Int *)arguments[1];
      if (!status || ((*status & 0xff) != STOPPED && *status != CONTINUED))
         waited(sr_Res(result));
   } else if (call == __NR_waitid) {
      const vki_siginfo_t *end = (const vki_siginfo_t *)arguments[2];
      if (end && end->si_signo == VKI_SIGCHLD && end->si_code >= EXITED && end->si_code <= DUMPED)
         waited(end->_sifields._sigchld._pid);
      else if (!end && arguments[0] == ONE_PROCESS)
         waited(arguments[1]);
   }
}

static void call_reads(CorePart part, ThreadId thread, const HChar *what, Addr first, SizeT bytes)
{
   if (part == Vg_CoreSysCall) {
      switch_to(thread);
      touch_range(first, bytes, False);
   }
}

static void call_reads_string(CorePart part, ThreadId thread, const HChar *what, Addr first)
{
   if (part == Vg_CoreSysCall && VG_(am_is_valid_for_client)(first, 1, VKI_PROT_READ))
      call_reads(part, thread, what, first, VG_(strlen)((const HChar *)first) + 1);
}

static void call_wrote(CorePart part, ThreadId thread, Addr first, SizeT bytes)
{
   if (part == Vg_CoreSysCall || part == Vg_CoreSignal) {
      switch_to(thread);
      touch_range(first, bytes, True);
   }
}

/* --- the tool --- */

static Bool take_option(const HChar *argument)
{
   return VG_STR_CLO(argument, "--pipe", pipe_name) || VG_STR_CLO(argument, "--total", total_name)
          || VG_BOOL_CLO(argument, "--every", every_use)
          || VG_BOOL_CLO(argument, "--small", small);
}

static void print_usage(void)
{
   VG_(printf)("    --pipe=FILE               where the records go\n"
               "    --total=FILE              16 KiB of zeros, in which all processes add up their times\n"
               "    --every=yes|no            every use of a page [no]\n"
               "    --small=yes|no            fewer uses than usual [no]\n");
}

static void print_no_more_usage(void) {}

static void after_options(void)
{
   if (!pipe_name)
      VG_(fmsg_bad_option)("--pipe", "it is needed; tools/trace/trace gives it\n");
   threads = VG_(calloc)("pagetrace.threads", VG_N_THREADS, sizeof *threads);
   start_filter(every_use ? EVERY_USE : small ? SMALL : USUAL);
   open_trace(pipe_name, total_name);
   start_clock();
   tell(START, 0);
   start_shmem();
   make_room_for_heap();
}

static void end(Int status)
{
   tell_time();
   tell(EXIT, 0);
   flush_trace();
   clock_process_ended(VG_(getpid)());
}

static void before_options(void)
{
   VG_(details_name)("pagetrace");
   VG_(details_version)(NULL);
   VG_(details_description)("records which pages a program uses");
   VG_(details_copyright_author)("Licensed under the GNU GPL, version 2 or later.");
   VG_(details_bug_reports_to)("the authors of Faultline");
   VG_(basic_tool_funcs)(after_options, instrument, end);
   VG_(needs_command_line_options)(take_option, print_usage, print_no_more_usage);
   VG_(needs_syscall_wrapper)(before_call, after_call);
   VG_(track_start_client_code)(thread_runs);
   VG_(track_stop_client_code)(settle_thread);
   VG_(track_pre_thread_ll_create)(thread_created);
   VG_(track_pre_thread_ll_exit)(thread_ends);
   VG_(track_pre_mem_read)(call_reads);
   VG_(track_pre_mem_read_asciiz)(call_reads_string);
   VG_(track_post_mem_write)(call_wrote);
   VG_(atfork)(before_fork, after_fork_in_parent, after_fork_in_child);
   follow_mappings();
}

VG_DETERMINE_INTERFACE_VERSION(before_options)
