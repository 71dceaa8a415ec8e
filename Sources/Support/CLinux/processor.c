#include "processor.h"

#include <linux/sched.h>
#include <linux/sched/types.h>
#include <sys/syscall.h>
#include <unistd.h>

// Debian's C library has no functions for these two calls, and Swift can't call `syscall`.
void estoque_ask_for_slice(uint32_t microseconds, bool is_batch) {
    struct sched_attr attributes = {0};
    if (syscall(SYS_sched_getattr, 0, &attributes, sizeof attributes, 0) != 0) return;
    if (attributes.sched_policy != SCHED_NORMAL) return;
    if (is_batch) attributes.sched_policy = SCHED_BATCH;
    attributes.sched_runtime = (uint64_t)microseconds * 1000;
    syscall(SYS_sched_setattr, 0, &attributes, 0);
}
