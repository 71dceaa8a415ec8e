#ifndef ESTOQUE_PROCESSOR_H
#define ESTOQUE_PROCESSOR_H

#include <stdbool.h>
#include <stdint.h>

/// Asks Linux for turns of this length for the calling thread; a batch thread interrupts nobody when it wakes.
///
/// Its share of the processors stays. Linux before 6.12 ignores the length, and a policy that an admin has chosen is kept.
void estoque_ask_for_slice(uint32_t microseconds, bool is_batch);

/// Has the processor fetch a place of memory into its cache, and doesn't wait; any address will do.
static inline void estoque_prefetch(const void *place) { __builtin_prefetch(place); }

#endif
