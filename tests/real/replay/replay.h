/* replay.h -- A Replay sends the requests of tests/real/fidelity/oracle/errors.json to a simulated cluster, and
 * compares the replies with those of redis-server 7.0.15. Each row of the file's table is one connection.
 *
 * A row sees the effects of the rows before it. The cluster is that of the file's "meta": n0..n2 are primaries, n3..n5
 * their replicas, n6 is a fresh node, and n7 runs without cluster mode. */
#ifndef REAL_REPLAY_REPLAY_H
#define REAL_REPLAY_REPLAY_H

#include "sim/world/sim.h"

#include <cjson/cJSON.h>

#define REPLAY_HOSTS 8

typedef struct ReplayNames {
    char ids[REPLAY_HOSTS][41]; /* node n<i> has this ID */
    char task[41];              /* the last reply to CLUSTER MIGRATION IMPORT; rows call it TASK */
} ReplayNames;

typedef struct Replay {
    Sim *sim;
    ReplayNames names;
    Text wanted, got, line; /* the expected reply, actual reply and request of the current step */
} Replay;

/* These start the eight nodes, and run until the cluster has converged. `rule`, unless NULL, is a rule to enable. */
Replay replay_open(void);
Replay replay_open_with(const char *rule);
Replay replay_open_profile(const char *profile);
void replay_close(Replay *replay);
uint32_t replay_connect(Replay *replay, HostId host);
void replay_disconnect(Replay *replay, uint32_t conn);
/* Sends a line on a connection, and runs until its reply arrives. *out gets the reply as text (text.h), or "(lost)". */
void replay_ask(Replay *replay, uint32_t conn, const char *line, Text *out);
void replay_wait(Replay *replay, SimSpan span);
/* Sends a command that prepares later rows, on a connection of its own. Its reply is not checked. */
void replay_tell(Replay *replay, HostId host, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

typedef struct ReplayResult {
    uint32_t rows, equal;
    uint32_t
        by_chance; /* rows that count as equal uncompared; their JSON field "by_chance" says why */
} ReplayResult;

/* Plays all rows of the file's table, and prints the first difference of each row that differs. */
ReplayResult replay_run(const cJSON *oracle);
/* replay_rows plays the table of any oracle file. Before each row it calls `before` (unless NULL) for actions that the
 * table lacks, and waits for the row's wait_ms, if it has any. */
typedef void ReplayBefore(Replay *replay, uint32_t row, const char *new_context);
ReplayResult replay_rows(Replay *replay, const cJSON *oracle, ReplayBefore *before);

#endif
