/* policy.h -- the habits of client libraries: how they learn where slots are, what they do in
 * trouble (protocol.md §12.2). The numbers stand in policies.def; workloads follow them. */
#ifndef CLIENT_POLICY_H
#define CLIENT_POLICY_H

#include <stdbool.h>
#include <stdint.h>

typedef enum PolicyId {
#define POLICY(ID, ...) POLICY_##ID,
#define HABIT(...)
#include "sim/client/policies.def"
#undef POLICY
#undef HABIT
    POLICY_COUNT
} PolicyId;

/* What comes back instead of a result. */
typedef enum Trouble {
    TROUBLE_MOVED,
    TROUBLE_ASK,
    TROUBLE_LOOP, /* redirected again and again */
    TROUBLE_TRYAGAIN,
    TROUBLE_DOWN,     /* CLUSTERDOWN */
    TROUBLE_BUSY,     /* LOADING and other states of a server that may pass */
    TROUBLE_READONLY, /* a write has reached a replica */
    TROUBLE_CLOSED,   /* the connection has ended, or there is none to be had */
    TROUBLE_NOWHERE,  /* the map knows nobody for the slot */
    TROUBLE_COUNT
} Trouble;

typedef enum PolicyMap {
    MAP_SLOTS, /* it asks with CLUSTER SLOTS */
    MAP_NONE   /* it has no map, and stays at the node it was sent to last */
} PolicyMap;

/* Which nodes it asks for the map, until one answers. */
typedef enum PolicyAsks {
    ASKS_IN_TURN, /* one node, and the next one at the next refresh */
    ASKS_FIRST,   /* those of the last map, in its order */
    ASKS_ANY,     /* those of the last map in random order, then all others that it knows */
    ASKS_SEEDS,   /* the one that sent MOVED, the seed nodes, then the others of the last map */
    ASKS_ALL      /* it connects to all, waits for each attempt, and uses a random node's view */
} PolicyAsks;

/* What a timeout does. */
typedef enum PolicyLate {
    LATE_CLOSES, /* it closes the connection, which is trouble for all commands on it */
    LATE_POOLED, /* the same for this command alone: each has its own connection from a pool */
    LATE_KEEPS   /* the command fails, and the connection stays. The time includes all attempts. */
} PolicyLate;

/* See reconnect.c. */
typedef enum PolicyReconnect {
    RECONNECT_ON_DEMAND,
    RECONNECT_QUEUES,
    RECONNECT_REDIALS
} PolicyReconnect;

typedef enum PolicyBackoff {
    BACKOFF_STEADY,
    BACKOFF_DRAWN, /* the wait, plus a random time below wait * 2^sends */
    BACKOFF_SHARE  /* a random share of the time that is left of timeout * sends */
} PolicyBackoff;

/* With reads from replicas: from a random replica, from all nodes of the shard in turn, or never. */
typedef enum PolicyReads { READS_DRAWN, READS_TURN, READS_NEVER } PolicyReads;
/* A command whose keys are in different slots. SPLIT: one command for each slot. */
typedef enum PolicyApart { APART_SENT, APART_REFUSED, APART_SPLIT } PolicyApart;

/* A limit or a time of 0 means that there is none. */
typedef struct Policy {
    const char *name;

    PolicyMap map;
    PolicyAsks asks;
    bool own_connection;  /* for each question */
    bool needs_all_slots; /* it rejects a map with unassigned slots */
    bool ignores_moved;   /* MOVED does not change the slot in its map */
    bool defers;          /* a refresh that comes before apart_ms is postponed, not dropped */
    uint32_t apart_ms;    /* between two refreshes that errors trigger */
    uint32_t max_age_ms;  /* a command that finds an older map triggers a refresh */
    uint32_t moves;       /* every n-th MOVED awaits a new map */
    uint32_t drop_ms;     /* then it closes connections to nodes that a new map does not list */

    uint32_t sends;          /* of one command */
    uint32_t attempts;       /* the same without redirects */
    uint32_t redirects;      /* more are a TROUBLE_LOOP */
    uint32_t rounds;         /* how often these three may start again */
    bool counts_consecutive; /* a redirect or a refresh resets its count of lost connections */

    uint32_t timeout_ms;     /* for a reply */
    uint32_t map_timeout_ms; /* for the map */
    uint32_t connect_ms;     /* for a connection */
    PolicyLate late;
    PolicyReconnect reconnect;
    PolicyBackoff backoff;
    uint32_t longest_ms; /* of a BACKOFF_DRAWN */

    PolicyReads reads;
    bool is_all_readonly;      /* with reads from replicas, it sends READONLY to primaries too */
    uint32_t avoid_ms;         /* reads avoid a replica that has failed */
    PolicyApart several, dels; /* MGET and MSET; DEL */
} Policy;

typedef enum HabitMap {
    HABIT_KEPT,
    HABIT_ASKED,   /* a refresh starts, and the command goes on */
    HABIT_AWAITED, /* the command waits for a refresh */
    HABIT_LOADED   /* the same, unless another command has already started one */
} HabitMap;

/* Where the command goes after the wait. */
typedef enum HabitNext {
    NEXT_NAMED, /* by the redirect */
    NEXT_MAPPED,
    NEXT_SAME,
    NEXT_TWICE,     /* SAME after the first send; later MAPPED, and reads avoid the node */
    NEXT_UNCHANGED, /* as the last attempt: to the target of a redirect, or MAPPED */
    NEXT_ANY,       /* a random primary; a replica for reads from replicas */
    NEXT_ANEW,      /* MAPPED, in the next round */
    NEXT_FAILS
} HabitNext;

typedef struct Habit {
    PolicyId policy;
    Trouble trouble;
    uint32_t up_to, wait_ms;
    HabitMap map;
    HabitNext next;
} Habit;

const Policy *policy_of(PolicyId id);
/* False when no library is called so. */
bool policy_named(const char *name, PolicyId *id);
/* What it does when this trouble comes for the `times`-th time; NULL: the command fails. */
const Habit *policy_habit(PolicyId id, Trouble trouble, uint32_t times);

#endif
