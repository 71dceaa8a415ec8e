#ifndef ESTOQUE_CARCHIVE_SHIM_H
#define ESTOQUE_CARCHIVE_SHIM_H

#include <archive.h>
#include <archive_entry.h>

#endif
