#ifndef ESTOQUE_CEXPAT_SHIM_H
#define ESTOQUE_CEXPAT_SHIM_H

#include <expat.h>

#endif
