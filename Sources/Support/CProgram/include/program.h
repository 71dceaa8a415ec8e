#ifndef ESTOQUE_PROGRAM_H
#define ESTOQUE_PROGRAM_H

/// The release's number. In a package, the time and hash of the commit follow it.
const char *estoque_version(void);

/// What the program was started with: its name, the arguments, and a null at the end. Swift reads them from /proc,
/// which bare chroots lack, and finds none there.
char *const *estoque_arguments(void);

/// Removes the signal handlers of Swift's backtracer, unless SWIFT_BACKTRACE is set. The backtracer can take minutes.
/// Meanwhile the crashed process keeps its ports and its locks, and its service manager can't restart it.
void estoque_exit_at_once_on_crash(void);

/// Lets the allocator keep what was freed for the next use. Otherwise it hands the buffers of each transaction back
/// to the system, and every page of the next ones costs a fault.
void estoque_keep_freed_memory(void);

/// Runs another program in this process; `words` end with a null. Returns only if that fails, with `errno` set.
void estoque_become(const char *program, char *const *words);

#endif
