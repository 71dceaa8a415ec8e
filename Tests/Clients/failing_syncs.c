// Preloaded, it makes the syncs of a node's log fail while the file $DISK_FAILS is there.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int fdatasync(int descriptor) {
    int (*real)(int) = dlsym(RTLD_NEXT, "fdatasync");
    char link[64], path[4096] = {0};
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    int is_log = readlink(link, path, sizeof path - 1) > 0 && strstr(path, ".segment");
    if (!is_log || access(getenv("DISK_FAILS"), F_OK) != 0) return real(descriptor);
    errno = EIO;
    return -1;
}
