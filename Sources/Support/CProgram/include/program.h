#ifndef ESTOQUE_PROGRAM_H
#define ESTOQUE_PROGRAM_H

#include <spawn.h>

/// Returns the release's version. In a packaged build, the commit's time and hash follow it.
const char *estoque_version(void);

/// Returns the program's null-terminated `argv`. Swift reads the arguments from /proc instead, and so finds none in a
/// bare chroot.
char *const *estoque_arguments(void);

/// Removes the signal handlers of Swift's backtracer, unless SWIFT_BACKTRACE is set. The backtracer can take minutes.
/// Meanwhile the crashed process keeps its ports and its locks, and its service manager can't restart it.
void estoque_exit_at_once_on_crash(void);

/// Makes the allocator keep freed memory for reuse. Otherwise it returns each transaction's buffers to the system,
/// and every page of the next transaction's buffers costs a page fault.
void estoque_keep_freed_memory(void);

/// Replaces this process with another program; `words` is its null-terminated `argv`. Returns only on failure, with
/// `errno` set.
void estoque_become(const char *program, char *const *words);

/// Makes a child close all descriptors but the three standard ones. Swift can't see this GNU extension.
void estoque_inherit_no_files(posix_spawn_file_actions_t *actions);

#endif
