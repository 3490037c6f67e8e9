/* rdb_skip.h -- These functions skip the parts of an RDB file that the simulator cannot represent, such as the values
 * of modules, so that the rest can still be imported. They set in->failed on invalid input. */
#ifndef RDB_RDB_SKIP_H
#define RDB_RDB_SKIP_H

#include "sim/rdb/rdb_value.h"

#define RDB_TYPE_NAME_SIZE 26

/* Skips a value of a module, or of a built-in type that is known but not simulated, and writes the name of the type.
 * Returns false, and reads nothing, for other types. */
bool rdb_skip_value(ByteReader *in, RdbType type, char name[RDB_TYPE_NAME_SIZE], Text *scratch);
void rdb_skip_module_data(ByteReader *in, Text *scratch);
void rdb_skip_slot_import(ByteReader *in, Text *scratch);

#endif
