/* load.h -- This module computes the numbers for all forms of the queue figure. They are means of the last few
 * LOAD_SAMPLED records. */
#ifndef QUEUE_LOAD_H
#define QUEUE_LOAD_H

#include "viz/figures/input/input.h"

#define LOAD_NODES_MAX 64u

typedef struct NodeLoad {
    HostId host; /* HOST_NONE if this entry sums up the nodes that are not drawn singly */
    double waiting, throughput;
    double busy; /* the node's utilisation, from 0 to 1 */
} NodeLoad;

typedef struct Load {
    NodeLoad rows[LOAD_NODES_MAX];
    uint32_t row_count, nodes, others;
    double busy;        /* the mean utilisation of all nodes, from 0 to 1 */
    double throughput;  /* commands per second, summed over all nodes */
    uint32_t clients;   /* clients that wait for each reply; 0 if all send at fixed rates */
    HostId client;      /* the host that is drawn to represent all clients, or HOST_NONE */
    SimSpan latency;    /* mean of the recent successful requests; 0 if there are none */
    uint32_t pill_size; /* requests per symbol in a drawn queue; constant during a beat */
} Load;

#define QUEUE_PILLS 40u

/* Computes the load. With more than `rows` nodes, the last row is the sum of the least busy nodes. */
Load queue_load(const FigureInput *input, uint32_t rows);
/* The first request of a workload that begins and ends within the beat, or NULL. */
const ClientEvent *queue_followed_request(const FigureInput *input);

#endif
