/* redact.h -- This module decides what is a password, and keeps passwords out of all outputs (docs/reference/cli.md,
 * "Passwords").
 *
 * A password is recognised by its place: after a name, in a URL, or as an argument of a Redis command. */
#ifndef BASE_REDACT_H
#define BASE_REDACT_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

#define REDACTED "(redacted)"

/* Whether the value of this option, variable, setting or directive is a secret. */
bool redact_is_secret_name(Slice name);
/* Whether this is a directive of redis.conf whose value is a password. */
bool redact_is_directive(Slice name);
/* A twin has these in place of a real password, and to keep a replica's link down. */
#define PASSWORD_STAND_IN  "stand-in"
#define PASSWORD_LINK_DOWN "link-is-down"
/* Whether this password or ACL rule has a value that Slotscope itself uses in its lessons and twins. */
bool redact_is_dummy(Slice value);
/* Whether MONITOR and SLOWLOG hide argv[at] of a request: passwords, user names and ACL rules.
 * Redis: redactClientCommandArgument(). */
bool redact_is_sensitive(const Slice *argv, uint32_t at);
/* Whether argv[at] of a request is an argument with which a client could log in. */
bool redact_is_credential(const Slice *argv, uint32_t at);

/* The functions below append their input to *out, with the text REDACTED in place of every secret. */

/* Redacts a Redis request on one line. */
void redact_request(Text *out, Slice line);
/* Redacts an error message or an error reply that may quote an argument. */
void redact_message(Text *out, Slice message);
/* Redacts argv[at] of a program. The argument may be a shell script, as after `sh -c`. */
void redact_argument(Text *out, const Slice *argv, uint32_t at);

#endif
