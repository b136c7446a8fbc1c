// SPDX-License-Identifier: GPL-2.0 OR Apache-2.0
/*
 * Keeps the OOM killer from ending the setup phase while pages are being written. Reclaim uses up its retries without waiting
 * for them, so a cgroup whose pages all fit into the queue of the drive is killed. The emulated setup phase waits instead.
 */
#include <linux/kprobes.h>
#include <linux/module.h>
#include <linux/oom.h>
#include <linux/swap.h>

static bool in_setup;

/* Takes the place of out_of_memory(). Its callers try again if it returns true. */
static bool wait_for_writes(struct oom_control *oc)
{
	schedule_timeout_killable(1);
	return true;
}

/* kswapd calls the OOM killer only for min_ttl_ms, which does not depend on writes. */
static int divert(struct kprobe *probe, struct pt_regs *regs)
{
	if (!READ_ONCE(in_setup) || (current->flags & PF_KSWAPD) || !global_node_page_state(NR_WRITEBACK))
		return 0;
	instruction_pointer_set(regs, (unsigned long)wait_for_writes);
	return 1;
}

/* Only a probe with a post handler may change the instruction pointer. */
static void after(struct kprobe *probe, struct pt_regs *regs, unsigned long flags)
{
}

/* "setup" is 1 during the setup phase, and 0 otherwise. */
static int set_setup(const char *text, const struct kernel_param *kp)
{
	static struct kprobe probe = { .symbol_name = "out_of_memory", .pre_handler = divert, .post_handler = after };
	static bool registered;
	int error = registered ? 0 : register_kprobe(&probe);

	registered = !error;
	return error ?: kstrtobool(text, &in_setup);
}
module_param_call(setup, set_setup, NULL, NULL, 0200);
