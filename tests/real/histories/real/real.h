/* real.h -- stories on real redis-servers, beside virtual nodes: `make stories`.
 *
 *   steps.c    a story drawn from a seed
 *   servers.c  the side of the real servers
 *   relay.c    a port that can be closed without a word
 *   duel.c     both sides play a story; the shortest one that still shows a difference
 *   main.c     many stories, several at once; what is left behind is cleaned up */
#ifndef REAL_HISTORIES_REAL_REAL_H
#define REAL_HISTORIES_REAL_REAL_H

#include "tests/real/histories/histories.h"

#include <sys/types.h>

/* --- steps.c --- */

void story_draw(Story *story, uint64_t seed, const char *profile);

/* --- servers.c --- */

typedef struct Servers {
    Side side; /* first: it is a Side */
    Real *reals[STORY_NODES_MAX];
    Wire wires[STORY_NODES_MAX][LINE_COUNT];
    pid_t relays[STORY_NODES_MAX]; /* before the bus of those that close it; 0: none */
} Servers;

/* Starts the cluster of a story in new directories below `folder`. False with a sentence on stderr.
 */
bool servers_open(Servers *servers, const Story *story, const char *folder);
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
    OUTCOME_LATE, /* something differed, and this machine was too busy to judge it */
    OUTCOME_IMPOSSIBLE
} Outcome;

/* Plays on both sides until something differs: `why`. Steps played are recorded in the story, those
 * after a difference are cut off. */
Outcome duel(Story *story, const char *folder, Text *why);
/* Leaves out one step after the other as long as a difference remains, in at most `plays` plays. */
void shorten(Story *story, const char *folder, uint32_t plays, Text *why);

#endif
