#include "program.h"

#include <malloc.h>

#ifndef ESTOQUE_VERSION
#define ESTOQUE_VERSION "unpackaged"
#endif

static char **arguments;

/// The system hands every constructor what it hands to main.
__attribute__((constructor)) static void remember(int count, char **values) {
    (void)count;
    arguments = values;
}

const char *estoque_version(void) { return ESTOQUE_VERSION; }

char *const *estoque_arguments(void) { return arguments; }

void estoque_keep_freed_memory(void) {
    mallopt(M_TOP_PAD, 32 << 20);
    mallopt(M_MMAP_THRESHOLD, 32 << 20);
}
