/* listener.h -- a client that stays connected to a node and hears what nobody has asked for: messages of channels. */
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
/* Sends a line, as a person types it. */
void listener_say(Listener *listener, const char *line);
/* What has come since the last call: all texts, with a blank between them. Valid until the next call. */
const char *listener_heard(Listener *listener);

#endif
