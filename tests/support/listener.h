/* listener.h -- A Listener is a client that stays connected to a node, so that tests can read Pub/Sub messages. */
#ifndef SUPPORT_LISTENER_H
#define SUPPORT_LISTENER_H

#include "tests/support/fixture.h"

typedef struct Listener {
    Fixture *fixture;
    uint32_t conn;
    Text heard;
    bool has_ended;
} Listener;

Listener listener_open(Fixture *fixture, HostId host);
void listener_close(Listener *listener);
/* Sends a line as an inline command. */
void listener_say(Listener *listener, const char *line);
/* Runs for 10 ms, and returns the strings received since the last call, space-separated. Valid until the next call. */
const char *listener_heard(Listener *listener);

#endif
