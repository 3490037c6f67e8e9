/* real.h -- These functions make up `make stories`: they play random stories (histories.h) on real redis-servers beside
 * virtual nodes, check whether a difference repeats, and shorten the story that shows it. */
#ifndef REAL_HISTORIES_REAL_REAL_H
#define REAL_HISTORIES_REAL_REAL_H

#include "tests/real/histories/histories.h"

#include <sys/types.h>

/* --- steps.c --- */

void story_draw(Story *story, uint64_t seed, const char *profile);

/* --- servers.c --- */

#define SITE_PORTS 20

/* The folder and the ports for the real servers of one of the parallel jobs. */
typedef struct Site {
    const char *folder;
    uint16_t port; /* the first of its SITE_PORTS */
} Site;

typedef struct Servers {
    Side side; /* must be first, so that a Side pointer can be cast to a Servers */
    Real *reals[STORY_NODES_MAX];
    Wire wires[STORY_NODES_MAX][LINE_COUNT];
    pid_t relays[STORY_NODES_MAX]; /* proxies for the bus ports that the story closes; 0: none */
} Servers;

/* Starts the story's cluster on real servers, in new directories. On failure, prints an error and returns false. */
bool servers_open(Servers *servers, const Story *story, const Site *site);
void servers_logs(const Servers *servers, Text *out); /* prefixes each line with A, B, ... */
void servers_close(Servers *servers);
uint64_t clock_ms(void); /* the machine's time since an arbitrary origin */

/* --- relay.c --- */

/* Starts a process that forwards a new port, *port, to the port `bus`; SIGSTOP blocks it. Returns -1 on error. */
pid_t relay_start(uint16_t bus, uint16_t *port);
void relay_stop(pid_t pid);

/* --- duel.c --- */

typedef enum Outcome {
    OUTCOME_ALIKE,
    OUTCOME_DIFFERENT,
    OUTCOME_LATE,    /* something differed, and this machine was too busy to judge it */
    OUTCOME_CRASHED, /* a real server failed an assertion of its own */
    OUTCOME_IMPOSSIBLE
} Outcome;

typedef struct Difference {
    Story story; /* as the real servers played it, up to the step that differs */
    Text why, logs;
} Difference;

void difference_deinit(Difference *difference);
/* Plays the story on real servers and virtual nodes, until a step has a real result that the virtual nodes do not
 * reproduce in `attempts` further runs. Replaces what `result` holds. */
Outcome duel(const Story *story, const Site *site, uint32_t attempts, Difference *result);
/* Removes each step of the story without which a difference remains, playing the story at most `plays` times. */
void shorten(Difference *difference, const Site *site, uint32_t attempts, uint32_t plays);

/* --- verdict.c --- */

/* The verdict on a story, with which the process that played it exits. */
typedef enum End {
    END_ALIKE,
    END_DIFFERENT,
    END_IMPOSSIBLE,
    END_ONCE,
    END_CRASHED,
    END_UNDECIDED,
    END_COUNT
} End;

#define PLAYS_MAX 5

typedef struct Trial {
    Site site;
    const char *keep;   /* a folder for the recordings; NULL: none */
    const char *shared; /* a folder in which all jobs note which differences they shorten */
    uint32_t plays;     /* for deciding whether a difference repeats; at most PLAYS_MAX */
    uint32_t shrink;    /* plays for shortening a story that differs */
} Trial;

/* Plays a story on real servers and virtual nodes, and again if they differ. Prints what differs. */
End verdict_play(const Story *story, const Trial *trial);
/* Plays a recording on virtual nodes only. */
End verdict_follow(const Story *story);

#endif
