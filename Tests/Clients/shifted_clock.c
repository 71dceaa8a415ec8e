// Preloaded, it sets a process's wall clock back by $SECONDS_BACK.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <time.h>

static int (*real)(clockid_t, struct timespec *);
static long back;

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (!real) {
        back = atol(getenv("SECONDS_BACK"));
        real = dlsym(RTLD_NEXT, "clock_gettime");
    }
    int result = real(clock, time);
    if (clock == CLOCK_REALTIME) time->tv_sec -= back;
    return result;
}
