// Preloaded into the program: counts what it asks of the C library, in the file $COUNTS/PID.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

enum { ALLOCATIONS, SYNCS, PAGES, UNSYNCED_PAGES_MAX, UNSENT_BYTES_MAX, COUNT };
enum { FILES = 4096, PAGE = 4096 };

static uint64_t early[COUNT];
static uint64_t *counts = early;
static uint64_t unsynced[FILES], unsent[FILES];

void *__libc_malloc(size_t);

__attribute__((constructor)) static void begin(void) {
    char path[4096];
    snprintf(path, sizeof path, "%s/%d", getenv("COUNTS"), getpid());
    int file = open(path, O_RDWR | O_CREAT, 0600);
    if (file < 0 || ftruncate(file, sizeof early) != 0) abort();
    counts = mmap(NULL, sizeof early, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (counts == MAP_FAILED) abort();
    close(file);
}

static void count(int what) { __atomic_add_fetch(&counts[what], 1, __ATOMIC_RELAXED); }

void *malloc(size_t bytes) {
    count(ALLOCATIONS);
    return __libc_malloc(bytes);
}

// SQLite writes by this name: a page, or the gathered frames of several.
ssize_t pwrite64(int file, const void *bytes, size_t length, off64_t offset) {
    static ssize_t (*plain)(int, const void *, size_t, off64_t);
    if (!plain) plain = dlsym(RTLD_NEXT, "pwrite64");
    if (length >= PAGE && file >= 0 && file < FILES) {
        __atomic_add_fetch(&counts[PAGES], length / PAGE, __ATOMIC_RELAXED);
        if ((unsynced[file] += length / PAGE) > counts[UNSYNCED_PAGES_MAX]) counts[UNSYNCED_PAGES_MAX] = unsynced[file];
    }
    return plain(file, bytes, length, offset);
}

int fdatasync(int file) {
    static int (*plain)(int);
    if (!plain) plain = dlsym(RTLD_NEXT, "fdatasync");
    count(SYNCS);
    if (file >= 0 && file < FILES) unsynced[file] = 0;
    return plain(file);
}

ssize_t write(int file, const void *bytes, size_t length) {
    static ssize_t (*plain)(int, const void *, size_t);
    if (!plain) plain = dlsym(RTLD_NEXT, "write");
    if (file >= 0 && file < FILES && (unsent[file] += length) > counts[UNSENT_BYTES_MAX]) counts[UNSENT_BYTES_MAX] = unsent[file];
    return plain(file, bytes, length);
}

int sync_file_range(int file, off64_t offset, off64_t length, unsigned flags) {
    static int (*plain)(int, off64_t, off64_t, unsigned);
    if (!plain) plain = dlsym(RTLD_NEXT, "sync_file_range");
    if (file >= 0 && file < FILES) unsent[file] = 0;
    return plain(file, offset, length, flags);
}
