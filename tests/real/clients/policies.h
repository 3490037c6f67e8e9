/* policies.h -- what real client libraries do in trouble, beside what ours do with the same habits
 * (sim/client/policies.def).
 *
 * A story is a text: what the user of the library wants, and what the servers answer.
 *
 *     # why this story is told
 *     SET foo 1          the user sends it
 *       moved n1         the first answer, whichever node is asked; then the second, ...
 *       ok               (so it is also when there are no more answers)
 *       map n1 12182     from then on CLUSTER SLOTS says so
 *     down n2            between two commands; also: up n2
 *     GET foo
 *
 * Answers: ok, moved NODE, ask NODE, tryagain, clusterdown, loading, readonly, close (the connection),
 * silence (on this connection, from now on). Before the first command: "reads replicas", "timeout MS", "any
 * node" (the transcript does not say which, because too many are drawn). There are three primaries,
 * n1 to n3, with a third of the slots each, and a replica of each, n4 to n6.
 *
 * A transcript is what the servers saw: a line for each command that reached one, with its keys and
 * the wait before it, and how it ended for the user. After the story the file has those of the real
 * libraries, each under a line "-- ioredis 6.2.0".
 *
 *   case.c       reads stories
 *   servers.c     what the servers answer, and the transcript
 *   transcript.c  two transcripts compared
 *   ours.c        our library in virtual time
 *   real/         the real ones, on loopback: build/habits */
#ifndef REAL_CLIENTS_POLICIES_H
#define REAL_CLIENTS_POLICIES_H

#include "sim/base/ids.h"
#include "sim/base/resp/resp.h"
#include "sim/client/workload.h"

#define HABIT_NODES     6
#define HABIT_PRIMARIES 3

/* --- case.c --- */

typedef enum StepKind {
    STEP_COMMAND, /* of the user: text */
    STEP_OK,
    STEP_MOVED, /* node */
    STEP_ASK,   /* node */
    STEP_TRYAGAIN,
    STEP_DOWN, /* the cluster */
    STEP_LOADING,
    STEP_READONLY,
    STEP_CLOSE,
    STEP_SILENCE,
    STEP_MAP,   /* node, slot */
    STEP_FALLS, /* node */
    STEP_RISES  /* node */
} StepKind;

typedef struct Step {
    StepKind kind;
    uint32_t node; /* from 0 */
    uint16_t slot;
    bool is_between; /* two commands */
    char text[100];
} Step;

typedef struct Recorded {
    char library[24], version[24];
    Text text; /* a transcript */
} Recorded;

typedef struct Story {
    char path[256];
    bool reads_replicas, any_node;
    uint32_t timeout_ms; /* 0: as the library has it */
    ARRAY_OF(Step) steps;
    Text source; /* without the transcripts */
    ARRAY_OF(Recorded) recorded;
} Story;

bool habit_read(Story *story, const char *path); /* false with a sentence on stderr */
void habit_free(Story *story);
/* The sorted paths of all stories; false: the folder cannot be read. */
typedef ARRAY_OF(char *) Paths;
bool habits_list(Paths *paths);
void habits_unlist(Paths *paths);

/* --- servers.c --- */

typedef struct Line { /* of a transcript */
    SimTime time;
    uint32_t order;
    bool is_map, is_together;
    char text[160];
} Line;

/* A connection as a server knows it. */
typedef struct Session {
    uint32_t node;
    bool asking, readonly, silent;
} Session;

typedef enum Deed { DEED_REPLY, DEED_CLOSE, DEED_SILENCE } Deed;

typedef struct Servers {
    const Story *story;
    uint32_t step; /* the next one */
    uint16_t ports[HABIT_NODES];
    bool is_down[HABIT_NODES];
    uint8_t owner[SLOT_COUNT];
    bool has_several;     /* keys in the command that the user waits for */
    ARRAY_OF(Line) lines; /* of the command that the user waits for */
    Text transcript;
    SimTime last; /* when the last thing happened */
} Servers;

void servers_open(Servers *servers, const Story *story, const uint16_t *ports);
void servers_close(Servers *servers);
/* MGET, MSET or DEL. */
bool has_several_keys(const char *command);
/* The next command of the user; NULL: the story is over. */
const char *servers_next_command(Servers *servers, SimTime now);
/* A request on a connection. *reply is appended to. */
Deed servers_ask(Servers *servers, Session *session, const Slices *words, SimTime now, Text *reply);
/* How it ended: "ok", "failed", or "waits" when nothing happens any more. */
void servers_outcome(Servers *servers, const char *outcome, SimTime now);

/* --- transcript.c --- */

/* The same nodes, commands and outcomes, and about the same waits? */
bool transcript_equal(const char *real, const char *ours);

/* --- ours.c --- */

/* Plays it with the habits of a library. */
void ours_play(const Story *story, PolicyId policy, uint64_t seed, Text *transcript);
/* One of our transcripts is like this one; else *nearest has the one of seed 1. */
bool ours_can_do(const Story *story, PolicyId policy, const char *transcript, Text *nearest);

#endif
