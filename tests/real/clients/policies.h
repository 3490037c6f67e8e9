/* policies.h -- This module checks that simulated clients react to errors and redirects as the real client libraries do
 * whose retry policies they imitate (sim/client/policies.def). build/habits records the real libraries.
 *
 * A story is a text file with the commands that the library's user sends, and the answers of mock servers.
 *
 *     # the purpose of this story
 *     SET foo 1          the user sends it
 *       moved n1         the first answer, whichever node is asked; then the second, ...
 *       ok               (also the answer when no more are listed)
 *       map n1 12182     from then on, CLUSTER SLOTS gives this slot to n1
 *     down n2            between two commands; also: up n2
 *     GET foo
 *
 * Answers: ok, moved NODE, ask NODE, tryagain, clusterdown, loading, readonly, close (the connection),
 * silence (on this connection, from now on). Before the first command: "reads replicas", "timeout MS", "any
 * node" (the transcript names no nodes, because too many are chosen at random). There are three primaries,
 * n1 to n3, with a third of the slots each, and a replica of each, n4 to n6.
 *
 * A transcript is what the servers saw: a line for each command that reached one, with its keys and
 * the wait before it, and how it ended for the user. After the story the file has those of the real
 * libraries, each under a line "-- ioredis 6.2.0". */
#ifndef REAL_CLIENTS_POLICIES_H
#define REAL_CLIENTS_POLICIES_H

#include "sim/base/ids.h"
#include "sim/base/resp/resp.h"
#include "sim/client/workload.h"

#define HABIT_NODES     6
#define HABIT_PRIMARIES 3

/* --- case.c --- */

typedef enum StepKind {
    STEP_COMMAND, /* the user sends Step.text */
    STEP_OK,
    STEP_MOVED, /* reply -MOVED to Step.node */
    STEP_ASK,   /* reply -ASK to Step.node */
    STEP_TRYAGAIN,
    STEP_DOWN, /* reply -CLUSTERDOWN */
    STEP_LOADING,
    STEP_READONLY,
    STEP_CLOSE,
    STEP_SILENCE,
    STEP_MAP,   /* CLUSTER SLOTS now gives Step.slot to Step.node */
    STEP_FALLS, /* Step.node goes down */
    STEP_RISES  /* Step.node comes up again */
} StepKind;

typedef struct Step {
    StepKind kind;
    uint32_t node; /* 0 is n1 */
    uint16_t slot;
    bool is_between; /* the step happens between two commands, not after an answer */
    char text[100];
} Step;

typedef struct Recorded {
    char library[24], version[24];
    Text text; /* the transcript of this real library */
} Recorded;

typedef struct Story {
    char path[256];
    bool reads_replicas, any_node;
    uint32_t timeout_ms; /* 0: the library's default */
    ARRAY_OF(Step) steps;
    Text source; /* the text of the story file, without the transcripts */
    ARRAY_OF(Recorded) recorded;
} Story;

bool habit_read(Story *story, const char *path); /* on failure, prints an error; returns false */
void habit_free(Story *story);
/* habits_list fills this array with the sorted paths of all stories, or returns false if it cannot read the folder. */
typedef ARRAY_OF(char *) Paths;
bool habits_list(Paths *paths);
void habits_unlist(Paths *paths);

/* --- servers.c --- */

typedef struct Line { /* a line of a transcript */
    SimTime time;
    uint32_t order;
    bool is_map, is_together;
    char text[160];
} Line;

/* The state of a client connection at a mock server. */
typedef struct Session {
    uint32_t node;
    bool asking, readonly, silent;
} Session;

typedef enum Deed { DEED_REPLY, DEED_CLOSE, DEED_SILENCE } Deed;

typedef struct Servers {
    const Story *story;
    uint32_t step; /* the index of the story's next step */
    uint16_t ports[HABIT_NODES];
    bool is_down[HABIT_NODES];
    uint8_t owner[SLOT_COUNT];
    bool has_several;     /* the user's current command is MGET, MSET or DEL */
    ARRAY_OF(Line) lines; /* the transcript lines of the user's current command */
    Text transcript;
    SimTime last; /* when the user's current command began */
} Servers;

void servers_open(Servers *servers, const Story *story, const uint16_t *ports);
void servers_close(Servers *servers);
/* Returns whether the command is MGET, MSET or DEL. */
bool has_several_keys(const char *command);
/* Returns the user's next command, or NULL if the story is over. */
const char *servers_next_command(Servers *servers, SimTime now);
/* Handles a request as the story prescribes. Appends any answer to *reply; returns whether to reply, close or hang. */
Deed servers_ask(Servers *servers, Session *session, const Slices *words, SimTime now, Text *reply);
/* Records how the user's command ended: "ok", "failed", or "waits" if nothing happens any more. */
void servers_outcome(Servers *servers, const char *outcome, SimTime now);

/* --- transcript.c --- */

/* Returns whether two transcripts have the same nodes, commands and outcomes, and about the same waits. */
bool transcript_equal(const char *real, const char *ours);

/* --- ours.c --- */

/* Plays the story with a simulated client that has the retry policy of a library. */
void ours_play(const Story *story, PolicyId policy, uint64_t seed, Text *transcript);
/* Returns whether the simulated client produces this transcript with some seed. If not, *nearest has that of seed 1. */
bool ours_can_do(const Story *story, PolicyId policy, const char *transcript, Text *nearest);

#endif
