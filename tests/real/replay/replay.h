/* replay.h -- the story of tests/real/fidelity/oracle/errors.json, played on a simulated cluster: every
 * row is one connection whose replies are compared with those of redis-server 7.0.15.
 *
 * Rows are steps of one story: what a row did is there for the next. The layout is that of the
 * file's "meta": n0..n2 primaries, n3..n5 their replicas, n6 a fresh node, n7 without cluster mode.
 */
#ifndef REAL_REPLAY_REPLAY_H
#define REAL_REPLAY_REPLAY_H

#include "sim/world/sim.h"

#include <cjson/cJSON.h>

#define REPLAY_HOSTS 8

typedef struct ReplayNames {
    char ids[REPLAY_HOSTS][41]; /* node n<i> has this ID */
    char task[41];              /* TASK: what the last CLUSTER MIGRATION IMPORT gave */
} ReplayNames;

typedef struct Replay {
    Sim *sim;
    ReplayNames names;
    Text wanted, got, line; /* of the step in hand */
} Replay;

/* The layout, all of it started, joined and converged; with this rule switched, unless it is NULL. */
Replay replay_open(void);
Replay replay_open_with(const char *rule);
Replay replay_open_profile(const char *profile);
void replay_close(Replay *replay);
uint32_t replay_connect(Replay *replay, HostId host);
void replay_disconnect(Replay *replay, uint32_t conn);
/* Sends a line on a connection and runs until its reply is there: as text (text.h) into *out,
 * "(lost)" when there is none. */
void replay_ask(Replay *replay, uint32_t conn, const char *line, Text *out);
void replay_wait(Replay *replay, SimSpan span);
/* A command of the story itself; what it answers is for the rows to show. */
void replay_tell(Replay *replay, HostId host, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

typedef struct ReplayResult {
    uint32_t rows, equal;
    uint32_t
        by_chance; /* of the equal ones: not compared, for the reason that the file gives in the field of this name */
} ReplayResult;

/* Plays the whole table; of every row that differs, the first difference is printed. */
ReplayResult replay_run(const cJSON *oracle);
/* The same for another file with such a table: `before`, which may be NULL, does what is not a row of it. A row may say
 * how long was waited before it (wait_ms). */
typedef void ReplayBefore(Replay *replay, uint32_t row, const char *new_context);
ReplayResult replay_rows(Replay *replay, const cJSON *oracle, ReplayBefore *before);

#endif
