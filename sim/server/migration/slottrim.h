/* slottrim.h -- keys of slots that are elsewhere now: after a slot migration of Redis the source has them left over,
 * and after one that has failed the destination has (slottask.h; protocol.md §13.4).
 *
 * A trim is pending while writes are paused. Then it starts, and replicas get TRIMSLOTS. A background trim detaches
 * each slot at once, and a thread frees the keys. An active trim deletes key by key in the following ticks, so that
 * tracking clients get invalidations. Until then, clients and snapshots do not see the keys. */
#ifndef SERVER_SLOTTRIM_H
#define SERVER_SLOTTRIM_H

#include "sim/base/bitset.h"
#include "sim/base/text/text.h"
#include "sim/cluster/node.h"

typedef struct Request Request;
typedef struct Server Server;
typedef struct SlotTrims SlotTrims; /* opaque */

void slottrim_add(Server *server, const uint64_t *slots); /* a pending trim */
/* Those of these slots that are not this node's, and have keys all the same. */
void slottrim_add_strangers(Server *server, const uint64_t *slots, const NodeEnv *env);
void slottrim_start(Server *server, const uint64_t *slots, const NodeEnv *env);
void slottrim_cancel_pending(Server *server);
void slottrim_cancel(Server *server, const NodeEnv *env); /* active trims, too */
void slottrim_deinit(Server *server);

bool slottrim_has(const Server *server, const uint64_t *slots); /* one of them */
bool slottrim_has_all(const Server *server, const uint64_t *slots);
bool slottrim_is_quiet(const Server *server);
/* This replica does not apply the stream, because its primary imports slots that it still trims. */
bool slottrim_blocks_primary(const Server *server);
void slottrim_add_hidden(const Server *server, uint64_t *hidden);
void slottrim_append_info(const Server *server, Text *out); /* CLUSTER INFO */

void slottrim_before_sleep(Server *server, NodeEnv *env);
void slottrim_on_cron(Server *server, NodeEnv *env);
/* Simplified: a command that is accepted for a slot of an active trim completes the trim of that slot first. */
void slottrim_before_command(const Request *request);

/* DEBUG ASM-TRIM-METHOD. An active trim takes `key_delay_us` longer for each key; a negative value suspends it. */
typedef enum TrimMethod { TRIM_DEFAULT, TRIM_NONE, TRIM_BACKGROUND, TRIM_ACTIVE } TrimMethod;
void slottrim_set_method(Server *server, TrimMethod method, int32_t key_delay_us, NodeEnv *env);

#endif
