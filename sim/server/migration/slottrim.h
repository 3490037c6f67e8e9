/* slottrim.h -- This module deletes ("trims") the keys that Redis's atomic slot migration leaves behind: on the source
 * after a success, and on the destination after a failure (slottask.h; protocol.md §13.4).
 *
 * A trim stays pending while writes are paused. When it starts, the replicas get TRIMSLOTS. A background trim detaches
 * each slot at once, and a thread frees the keys. An active trim deletes key by key in the following ticks, so that
 * tracking clients get invalidations. Until the keys are deleted, clients and snapshots do not see them. */
#ifndef SERVER_SLOTTRIM_H
#define SERVER_SLOTTRIM_H

#include "sim/base/bitset.h"
#include "sim/base/text/text.h"
#include "sim/cluster/node.h"

typedef struct Request Request;
typedef struct Server Server;
typedef struct SlotTrims SlotTrims; /* a server's scheduled and running deletions of slots' keys */

void slottrim_add(Server *server, const uint64_t *slots); /* schedules deleting the slots' keys */
/* Schedules deleting the keys of those of `slots` that contain keys although this node does not own them. */
void slottrim_add_strangers(Server *server, const uint64_t *slots, const NodeEnv *env);
void slottrim_start(Server *server, const uint64_t *slots, const NodeEnv *env);
void slottrim_cancel_pending(Server *server);
/* Cancels the deletions of slots' keys, both the scheduled and the running ones. */
void slottrim_cancel(Server *server, const NodeEnv *env);
void slottrim_deinit(Server *server);

/* Is the deletion of the keys of any of these slots scheduled or running? */
bool slottrim_has(const Server *server, const uint64_t *slots);
bool slottrim_has_all(const Server *server, const uint64_t *slots);
bool slottrim_is_quiet(const Server *server);
/* Must this replica hold back the replication stream, because its primary imports slots that it is still emptying? */
bool slottrim_blocks_primary(const Server *server);
void slottrim_add_hidden(const Server *server, uint64_t *hidden);
void slottrim_append_info(const Server *server, Text *out); /* appends fields to CLUSTER INFO */

void slottrim_before_sleep(Server *server, NodeEnv *env);
void slottrim_on_cron(Server *server, NodeEnv *env);
/* Simplified: before a command runs on a slot whose keys are being deleted gradually, deletes the rest at once. */
void slottrim_before_command(const Request *request);

/* How DEBUG ASM-TRIM-METHOD has the keys of migrated slots deleted. With TRIM_ACTIVE (key by key), each key takes
 * `key_delay_us` longer; a negative value suspends the deletion. */
typedef enum TrimMethod { TRIM_DEFAULT, TRIM_NONE, TRIM_BACKGROUND, TRIM_ACTIVE } TrimMethod;
void slottrim_set_method(Server *server, TrimMethod method, int32_t key_delay_us, NodeEnv *env);

#endif
