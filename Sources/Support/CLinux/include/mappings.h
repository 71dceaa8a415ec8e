#ifndef ESTOQUE_MAPPINGS_H
#define ESTOQUE_MAPPINGS_H

#include <stdbool.h>

// A copy-on-write file system needs free space whenever a clean page of a mapped file is changed.
// A store instruction can't return ENOSPC, so on a full disk the kernel sends SIGBUS.

/// Makes the page at this address writable, and returns false if a write to it would cause SIGBUS.
///
/// The answer holds only until the kernel next writes the page to the disk.
bool estoque_can_write_mapped_page(const volatile void *address);

/// Makes a thread whose write to a mapped file is refused sleep and try again. Any other SIGBUS is still a crash.
///
/// Call it once for the process.
void estoque_retry_refused_mapped_writes(void);

#endif
