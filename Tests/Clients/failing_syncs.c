// Preloaded, it makes the syncs of a node's log fail while the file $DISK_FAILS is there.
// With $FULL_FILE it is the syncs of the paths that end so, and they report a full disk.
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
    const char *full = getenv("FULL_FILE"), *suffix = full ? full : ".segment";
    ssize_t start = readlink(link, path, sizeof path - 1) - (ssize_t)strlen(suffix);
    int is_chosen = start >= 0 && strcmp(path + start, suffix) == 0;
    if (!is_chosen || access(getenv("DISK_FAILS"), F_OK) != 0) return real(descriptor);
    errno = full ? ENOSPC : EIO;
    return -1;
}
