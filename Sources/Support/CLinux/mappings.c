#define _GNU_SOURCE
#include "mappings.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <sys/mman.h>
#include <unistd.h>

#ifndef MADV_POPULATE_WRITE
#define MADV_POPULATE_WRITE 23
#endif

static void *page_of(const void *address) { return (void *)((uintptr_t)address & -(uintptr_t)getpagesize()); }

bool estoque_can_write_mapped_page(const volatile void *address) {
    // Linux before 5.14 returns EINVAL, which counts as writable.
    return madvise(page_of((const void *)address), 1, MADV_POPULATE_WRITE) == 0 || errno != EFAULT;
}

static struct sigaction previous_action;

static void handle_bus_error(int number, siginfo_t *info, void *context) {
    (void)context;
    int saved_errno = errno;
    // A page that is in memory was read without trouble, so the file system has refused to let it change.
    // A page that can't be read, or lies beyond the end of its file, is not in memory.
    unsigned char state = 0;
    if (info->si_code == BUS_ADRERR && mincore(page_of(info->si_addr), 1, &state) == 0 && state & 1) {
        poll(NULL, 0, 100);
    } else {
        sigaction(number, &previous_action, NULL);
        if (info->si_code <= 0) raise(number);
    }
    // Returning from the handler retries the instruction that faulted.
    errno = saved_errno;
}

void estoque_retry_refused_mapped_writes(void) {
    struct sigaction action = {.sa_sigaction = handle_bus_error, .sa_flags = SA_SIGINFO};
    sigaction(SIGBUS, &action, &previous_action);
}
