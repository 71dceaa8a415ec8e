#ifndef ESTOQUE_PROCESSOR_H
#define ESTOQUE_PROCESSOR_H

#include <stdbool.h>
#include <stdint.h>

/// Requests time slices of this length for the calling thread. A batch thread preempts no other thread when it wakes.
///
/// The thread's share of CPU time does not change. Linux before 6.12 ignores the length. A scheduling policy that an
/// administrator has chosen is kept.
void estoque_ask_for_slice(uint32_t microseconds, bool is_batch);

/// Prefetches memory into the CPU cache without waiting. The address need not be valid.
static inline void estoque_prefetch(const void *place) { __builtin_prefetch(place); }

#endif
