/* real.h -- stories on real redis-servers, beside virtual nodes: `make stories`.
 *
 *   steps.c    a story drawn from a seed (draw.h)
 *   servers.c  the side of the real servers
 *   relay.c    a port that can be closed without a word
 *   duel.c     both sides play a story; the shortest one that still shows a difference
 *   verdict.c  whether a difference repeats; what is printed and kept of it
 *   main.c     many stories, several at once; what is left behind is cleaned up */
#ifndef REAL_HISTORIES_REAL_REAL_H
#define REAL_HISTORIES_REAL_REAL_H

#include "tests/real/histories/histories.h"

#include <sys/types.h>

/* --- steps.c --- */

void story_draw(Story *story, uint64_t seed, const char *profile);

/* --- servers.c --- */

#define SITE_PORTS 20

/* Where the servers of one job run. */
typedef struct Site {
    const char *folder;
    uint16_t port; /* the first of its SITE_PORTS */
} Site;

typedef struct Servers {
    Side side; /* first: it is a Side */
    Real *reals[STORY_NODES_MAX];
    Wire wires[STORY_NODES_MAX][LINE_COUNT];
    pid_t relays[STORY_NODES_MAX]; /* before the bus of those that close it; 0: none */
} Servers;

/* Starts the cluster of a story in new directories at the site. False with a sentence on stderr.
 */
bool servers_open(Servers *servers, const Story *story, const Site *site);
void servers_logs(const Servers *servers, Text *out); /* each line after the letter of its node */
void servers_close(Servers *servers);
uint64_t clock_ms(void); /* of this machine, from some beginning */

/* --- relay.c --- */

/* A process that passes on to the port `bus` what comes to *port; SIGSTOP closes it. -1: none. */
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
/* Plays the steps of `story` on both sides until something differs that virtual nodes do not do in
 * `attempts` other runs either. Replaces what `result` holds. */
Outcome duel(const Story *story, const Site *site, uint32_t attempts, Difference *result);
/* Leaves out one step after the other as long as a difference remains, in at most `plays` plays. */
void shorten(Difference *difference, const Site *site, uint32_t attempts, uint32_t plays);

/* --- verdict.c --- */

/* What a story's process ends with. */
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
    const char *keep; /* a folder for the recordings; NULL: none */
    const char
        *shared;     /* a folder of all jobs, where they note the differences that they shorten */
    uint32_t plays;  /* for deciding whether a difference repeats; at most PLAYS_MAX */
    uint32_t shrink; /* plays for shortening a story that differs */
} Trial;

/* Plays a story, and again if it differs; prints what differs. */
End verdict_play(const Story *story, const Trial *trial);
/* Plays a recording on virtual nodes only. */
End verdict_follow(const Story *story);

#endif
