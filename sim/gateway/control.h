/* control.h -- This module decides who may run the command SLOTSCOPE (docs/reference/slotscope-command.md), and calls
 * the function that executes it. The ports of the nodes (relay.h) and the control port (control_port.h) both use it.
 * The subcommands, called verbs, are in lua/api/control. */
#ifndef GATEWAY_CONTROL_H
#define GATEWAY_CONTROL_H

#include "sim/base/resp/resp.h"
#include "sim/server/acl/acl.h"
#include "sim/world/sim.h"

#define CONTROL_WRONGPASS "WRONGPASS invalid username-password pair or user is disabled."
#define CONTROL_NO_PASSWORD                                                                        \
    "ERR AUTH <password> called without any password configured for the default user. Are you "    \
    "sure your configuration is correct?"

/* Carries out a SLOTSCOPE request and writes its reply. If the subcommand takes time, the function sets *ticket, which
 * is 0 at first, and returns false. It is then called again later with the same words and ticket. */
typedef bool ControlObey(void *state, const Slices *words, int64_t *ticket, Reply *reply);

typedef struct Control {
    Sim *sim;
    void *state;
    ControlObey *obey;
} Control;

typedef struct ControlCall { /* the progress of one SLOTSCOPE request; all zero at first */
    int64_t ticket;
    SimTime next_poll;
} ControlCall;

/* Begins or continues a SLOTSCOPE request. Returns true when *reply is complete. */
bool control_call(const Control *control, ControlCall *call, const Slices *words, Reply *reply);

typedef struct ControlLogin {
    Slice user, password;
    bool names_user;
} ControlLogin;

/* Reads AUTH [user] password, or the option AUTH of HELLO. False if the request has no credentials. */
bool control_read_login(const Slices *words, ControlLogin *login);
/* Returns the user of a connection that has not logged in, or NULL if a password is required. `users` may be NULL. */
const AclUser *control_anonymous(const AclUsers *users);
/* Returns the ACL user with these credentials, or NULL. */
const AclUser *control_log_in(const AclUsers *users, const ControlLogin *login);
/* Returns true if this user may run the request; otherwise writes the error to `refusal`, unless that is NULL. `user`
 * is NULL for a client that has not authenticated. */
bool control_permits(const AclUser *user, const Slices *words, Reply *refusal);

#endif
