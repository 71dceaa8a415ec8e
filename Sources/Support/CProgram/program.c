#define _GNU_SOURCE
#include "program.h"

#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <unistd.h>

#ifndef ESTOQUE_VERSION
#define ESTOQUE_VERSION "0.3.0"
#endif

static char **arguments;
static int parent_death_signal;

/// The system hands every constructor what it hands to main.
__attribute__((constructor)) static void remember(int count, char **values) {
    (void)count;
    arguments = values;
    prctl(PR_GET_PDEATHSIG, &parent_death_signal);
}

const char *estoque_version(void) { return ESTOQUE_VERSION; }

char *const *estoque_arguments(void) { return arguments; }

void estoque_exit_at_once_on_crash(void) {
    if (getenv("SWIFT_BACKTRACE")) return;
    const int crashes[] = {SIGQUIT, SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP};
    for (size_t i = 0; i < sizeof crashes / sizeof *crashes; i++) {
        // A signal that the parent had ignored stays ignored.
        if (signal(crashes[i], SIG_DFL) == SIG_IGN) signal(crashes[i], SIG_IGN);
    }
}

void estoque_keep_freed_memory(void) {
    mallopt(M_TOP_PAD, 32 << 20);
    mallopt(M_MMAP_THRESHOLD, 32 << 20);
}

void estoque_restart_with_allocator_caches(void) {
    const char *given = getenv("GLIBC_TUNABLES");
    // For a program with capabilities or a set user the loader drops the setting, and it would start anew for ever.
    if (getauxval(AT_SECURE) || (given && strstr(given, "glibc.malloc.tcache_count="))) return;
    // Whoever has run the loader by hand may have told it where the libraries are.
    if (!getauxval(AT_BASE)) return;
    char *tunables;
    if (asprintf(&tunables, "%s%sglibc.malloc.tcache_count=1024", given ? given : "", given && *given ? ":" : "") < 0) return;
    int failed = setenv("GLIBC_TUNABLES", tunables, 1);
    free(tunables);
    // The name by which it was started needs no /proc, and stays the process's.
    if (!failed) estoque_become((const char *)getauxval(AT_EXECFN), arguments);
}

void estoque_become(const char *program, char *const *words) {
    // The threads of Swift's pool block all signals, and a program inherits that.
    sigset_t none, blocked;
    sigemptyset(&none);
    pthread_sigmask(SIG_SETMASK, &none, &blocked);
    // Only the main thread has the parent-death signal, and the new program keeps the settings of the calling thread.
    prctl(PR_SET_PDEATHSIG, (unsigned long)parent_death_signal);
    execv(program, words);
    pthread_sigmask(SIG_SETMASK, &blocked, NULL);
}
