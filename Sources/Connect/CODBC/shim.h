#ifndef ESTOQUE_CODBC_SHIM_H
#define ESTOQUE_CODBC_SHIM_H

#include <sql.h>
#include <sqlext.h>

#endif
