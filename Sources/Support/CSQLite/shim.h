#ifndef ESTOQUE_CSQLITE_SHIM_H
#define ESTOQUE_CSQLITE_SHIM_H

#include <sqlite3.h>

// Swift can't call functions with a variable number of arguments.
static inline void estoque_sqlite3_set_checkpoint_on_close(sqlite3 *db, int is_on) {
    sqlite3_db_config(db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, !is_on, (int *)0);
}

static inline void estoque_sqlite3_count_no_memory(void) {
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
}

#endif
