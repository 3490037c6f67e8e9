/* select.h -- These functions insert the SELECT commands that assign each propagated command to its database
 * (protocol.md §10.1).
 *
 * Inside a server, every sequence of propagated commands begins and ends in database 0: commands for another database
 * lie between "SELECT n" and "SELECT 0". Such sequences can be concatenated and split without further state. The
 * replication stream has only the SELECT commands that a real primary sends. */
#ifndef STORE_SELECT_H
#define STORE_SELECT_H

#include "sim/base/resp/resp.h"
#include "sim/store/keyspace.h"

#define SELECT_NONE UINT32_MAX /* the replication stream has not selected a database yet */

void select_append(Text *stream, uint32_t database); /* appends "SELECT <database>" */
/* Call these around commands for the database `keys`: they SELECT it, then database 0. No-ops for database 0. */
void select_enter(Text *stream, const Keyspace *keys);
void select_leave(Text *stream, const Keyspace *keys);
/* Whether the words of a propagated command are a SELECT; if so, sets *database. */
bool select_read(const Slices *words, uint32_t *database);
/* Appends `commands` to a stream that is in database *selected, with a SELECT only where the
 * database changes, and updates *selected. */
void select_minimize(Slice commands, uint32_t *selected, Text *stream, Mem *mem);

#endif
