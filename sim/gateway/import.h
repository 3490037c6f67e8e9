/* import.h -- This function implements `--rdb dump.rdb`, with which a run begins with the keys of real RDB files. */
#ifndef GATEWAY_IMPORT_H
#define GATEWAY_IMPORT_H

#include "sim/base/bytes.h"
#include "sim/world/sim.h"

/* Loads the keys of an RDB file into the nodes that own their slots (sim/world/external/import.c). `path` is
 * for the error, which is set if the file is invalid or a key has no owner. Appends a line to
 * *warnings for each kind of data that was left out. */
bool import_rdb(Sim *sim, const char *path, const ByteWriter *contents, Text *warnings, Error *err);

#endif
