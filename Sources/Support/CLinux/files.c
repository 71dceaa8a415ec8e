#define _GNU_SOURCE
#include "files.h"

#include <fcntl.h>

void estoque_begin_writeback(int descriptor) { sync_file_range(descriptor, 0, 0, SYNC_FILE_RANGE_WRITE); }
