/* real.h -- real client libraries on loopback: their process, and sockets for the servers of a story.
 *
 *   library.c  the process: command lines in, a line for each that has ended out
 *   play.c     the sockets, and a story from beginning to end
 *   main.c     build/habits */
#ifndef REAL_CLIENTS_REAL_REAL_H
#define REAL_CLIENTS_REAL_REAL_H

#include "tests/real/clients/policies.h"

#include <sys/types.h>

typedef struct Library {
    const char *name; /* as the policy */
    char version[24];
    const char *driver; /* a program given with --driver, or NULL */
    pid_t pid;
    int in, out; /* its standard input, and its standard output */
} Library;

/* Is the library here? Fills in its version. */
bool library_find(Library *library);
bool library_start(Library *library, const Story *story, uint16_t port);
void library_say(const Library *library, const char *command);
void library_stop(Library *library);

/* False with a sentence on stderr. */
bool real_play(Library *library, const Story *story, Text *transcript);

#endif
