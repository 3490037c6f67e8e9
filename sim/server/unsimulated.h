/* unsimulated.h -- This module rejects the commands and options that a real server has but the simulator lacks, with an
 * error that names them. Such a command is still in the command table, with BY_SERVER(unsimulated_command), so that
 * COMMAND lists it and ACL rules can name it. docs/reference/coverage.md has the lists. */
#ifndef SERVER_UNSIMULATED_H
#define SERVER_UNSIMULATED_H

typedef struct Request Request;

/* Replies with an error and returns true if the request uses an option that is not simulated. */
bool unsimulated_option(Request *request);

#endif
