/* unsimulated.h -- commands and options that a real server has and a virtual node lacks.
 *
 * Such a command has a row with BY_SERVER(unsimulated_command), so COMMAND lists it and ACL rules can name it. A
 * request for it gets an error that names it. docs/reference/coverage.md has the lists. */
#ifndef SERVER_UNSIMULATED_H
#define SERVER_UNSIMULATED_H

#include <stdbool.h>

typedef struct Request Request;

/* Replies with an error and returns true if the request uses an option that is not simulated. */
bool unsimulated_option(Request *request);

#endif
