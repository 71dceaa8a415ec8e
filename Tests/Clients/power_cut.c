// Preloaded, it cuts the power in the middle of a checkpoint once the file $POWER_CUT exists.
//
// The cut is the worst for the page checksums: the database's page has reached the disk, and of the checksums' file only
// what was synced. That part is kept in the file $SYNCED_SUMS, which the test copies back.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <unistd.h>

static int has_name(int descriptor, const char *name) {
    char link[64], path[4096] = {0};
    snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    return readlink(link, path, sizeof path - 1) > 0 && strcmp(basename(path), name) == 0;
}

int fdatasync(int descriptor) {
    int (*real)(int) = dlsym(RTLD_NEXT, "fdatasync");
    if (has_name(descriptor, "sums-ledger.sqlite")) {
        int copy = open(getenv("SYNCED_SUMS"), O_WRONLY | O_CREAT | O_TRUNC, 0600);
        off_t start = 0;
        sendfile(copy, descriptor, &start, 1 << 30);
        close(copy);
    }
    return real(descriptor);
}

ssize_t pwrite64(int descriptor, const void *bytes, size_t count, off64_t offset) {
    ssize_t (*real)(int, const void *, size_t, off64_t) = dlsym(RTLD_NEXT, "pwrite64");
    ssize_t written = real(descriptor, bytes, count, offset);
    // The second page holds the ledger's position, which every transaction changes.
    if (offset == 4096 && has_name(descriptor, "ledger.sqlite") && access(getenv("POWER_CUT"), F_OK) == 0) raise(SIGKILL);
    return written;
}
