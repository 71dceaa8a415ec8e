#define _GNU_SOURCE
#include "files.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>

void estoque_begin_writeback(int descriptor) { sync_file_range(descriptor, 0, 0, SYNC_FILE_RANGE_WRITE); }

// Only a sole user gets a lease. Whoever opens the file meanwhile causes a signal, and the usual one ends a process.
int estoque_check_sole_user(int descriptor) {
    if (fcntl(descriptor, F_SETSIG, SIGURG) != 0 || fcntl(descriptor, F_SETLEASE, F_WRLCK) != 0) return errno;
    return fcntl(descriptor, F_SETLEASE, F_UNLCK) == 0 ? 0 : errno;
}
