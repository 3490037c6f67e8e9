/* cmd_database.h -- database numbers in the arguments of SELECT, MOVE and COPY. */
#ifndef COMMANDS_CMD_DATABASE_H
#define COMMANDS_CMD_DATABASE_H

#include "sim/commands/command.h"

/* Reads a number that fits an int; false after an error reply. */
bool database_read_number(Slice word, Reply *reply, int32_t *number);
/* The database with this number, on the server of `keys`; NULL after an error reply. */
Keyspace *database_find(Keyspace *keys, int32_t number, Reply *reply);

#endif
