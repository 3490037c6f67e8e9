/* cmd_database.h -- These functions parse and look up database numbers, so that SELECT, MOVE and COPY give the same
 * errors. */
#ifndef COMMANDS_CMD_DATABASE_H
#define COMMANDS_CMD_DATABASE_H

#include "sim/commands/command.h"

/* Parses a database number that fits an int. Returns false after an error reply. */
bool database_read_number(Slice word, Reply *reply, int32_t *number);
/* Returns the database with this number on the server of `keys`, or NULL after an error reply. */
Keyspace *database_find(Keyspace *keys, int32_t number, Reply *reply);

#endif
