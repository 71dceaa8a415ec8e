// Preloaded, it makes a process's questions whether it may use a path in $SHARE hang while the file $SHARE.silent is there.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

int access(const char *path, int mode) {
    int (*real)(const char *, int) = dlsym(RTLD_NEXT, "access");
    const char *share = getenv("SHARE");
    char sign[4096];
    snprintf(sign, sizeof sign, "%s.silent", share);
    while (strncmp(path, share, strlen(share)) == 0 && real(sign, F_OK) == 0) usleep(20000);
    return real(path, mode);
}
