/* load.h -- the numbers of the queue figure, as means of the last few LOAD_SAMPLED records. */
#ifndef QUEUE_LOAD_H
#define QUEUE_LOAD_H

#include "viz/figures/input/input.h"

#define LOAD_NODES_MAX 64u

typedef struct NodeLoad {
    HostId host; /* HOST_NONE: the sum of the nodes that have no row */
    double waiting, throughput;
    double busy; /* from 0 to 1 */
} NodeLoad;

typedef struct Load {
    NodeLoad rows[LOAD_NODES_MAX];
    uint32_t row_count, nodes, others;
    double busy;        /* the mean of all nodes */
    double throughput;  /* of all nodes */
    uint32_t clients;   /* the loops of all workloads; 0: they send at fixed rates */
    HostId client;      /* the machine that stands for them; HOST_NONE: there is none */
    SimSpan latency;    /* 0: no request has ended */
    uint32_t pill_size; /* the requests that a pill stands for, the same throughout a beat */
} Load;

#define QUEUE_PILLS 40u

/* With more than `rows` nodes, the last row is the sum of the least busy ones. */
Load queue_load(const FigureInput *input, uint32_t rows);
/* The first request of a workload that begins and ends within the beat, or NULL. */
const ClientEvent *queue_followed_request(const FigureInput *input);

#endif
