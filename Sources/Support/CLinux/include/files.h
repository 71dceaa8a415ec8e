#ifndef ESTOQUE_FILES_H
#define ESTOQUE_FILES_H

/// Starts writing a file's dirty pages to disk without waiting for them. The next sync reports any failure.
void estoque_begin_writeback(int descriptor);

#endif
