#define _GNU_SOURCE
#include "program.h"

#include <malloc.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <unistd.h>

#ifndef ESTOQUE_VERSION
#define ESTOQUE_VERSION "0.4.0"
#endif

static char **arguments;
static int parent_death_signal;

/// Saves the arguments and the parent-death signal at startup; a constructor gets the same arguments as `main`.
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

void estoque_inherit_no_files(posix_spawn_file_actions_t *actions) {
    posix_spawn_file_actions_addclosefrom_np(actions, STDERR_FILENO + 1);
}
