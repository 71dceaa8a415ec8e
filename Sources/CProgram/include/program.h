#ifndef ESTOQUE_PROGRAM_H
#define ESTOQUE_PROGRAM_H

/// The version as which the program was packaged.
const char *estoque_version(void);

/// What the program was started with: its name, the arguments, and a null at the end. Swift reads them from /proc,
/// which bare chroots lack, and finds none there.
char *const *estoque_arguments(void);

/// Lets the allocator keep what was freed for the next use. Otherwise it hands the buffers of each transaction back
/// to the system, and every page of the next ones costs a fault.
void estoque_keep_freed_memory(void);

#endif
