/* real.h -- These functions run a real client library in a child process, against mock servers on loopback that play a
 * story (policies.h). The process reads one command per line, and writes a line when a command has ended. */
#ifndef REAL_CLIENTS_REAL_REAL_H
#define REAL_CLIENTS_REAL_REAL_H

#include "tests/real/clients/policies.h"

#include <sys/types.h>

typedef struct Library {
    const char *name; /* the name of its policy in sim/client/policies.def */
    char version[24];
    const char *driver; /* a program given with --driver, or NULL */
    pid_t pid;
    int in, out; /* its standard input, and its standard output */
} Library;

/* Returns whether the library is installed, and fills in its version. */
bool library_find(Library *library);
bool library_start(Library *library, const Story *story, uint16_t port);
void library_say(const Library *library, const char *command);
void library_stop(Library *library);

/* Plays the story with the real library, and writes its transcript. On failure, prints an error and returns false. */
bool real_play(Library *library, const Story *story, Text *transcript);

#endif
