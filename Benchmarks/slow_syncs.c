// Preloaded into a node: each sync first waits for as many milliseconds as the file that SLOW_SYNCS names is long.
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

static long late(long call, int file) {
    struct stat delay;
    for (long waited = 0; stat(getenv("SLOW_SYNCS"), &delay) == 0 && waited < delay.st_size; waited += 5) usleep(5000);
    return syscall(call, file);
}

int fsync(int file) { return late(SYS_fsync, file); }
int fdatasync(int file) { return late(SYS_fdatasync, file); }
