#ifndef ESTOQUE_FILES_H
#define ESTOQUE_FILES_H

/// Sends what was written to a file on its way to the disk, and doesn't wait; a failure is the next sync's to tell.
void estoque_begin_writeback(int descriptor);

#endif
