/* policy.h -- A Policy describes one client library: how it learns where slots are, and how it retries after an error
 * (protocol.md §12.2). The values are rows of policies.def, so that one workload can imitate any of the libraries. */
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

/* The kinds of error or redirection that a request can get instead of a result. */
typedef enum Trouble {
    TROUBLE_MOVED,
    TROUBLE_ASK,
    TROUBLE_LOOP, /* more redirections than Policy.redirects allows, or a malformed one */
    TROUBLE_TRYAGAIN,
    TROUBLE_DOWN,     /* CLUSTERDOWN */
    TROUBLE_BUSY,     /* LOADING and other temporary states of a server */
    TROUBLE_READONLY, /* a write has reached a replica */
    TROUBLE_CLOSED,   /* the connection has ended, or cannot be established */
    TROUBLE_NOWHERE,  /* the slot map has no node for the slot */
    TROUBLE_COUNT
} Trouble;

typedef enum PolicyMap {
    MAP_SLOTS, /* the library gets its slot map from CLUSTER SLOTS */
    MAP_NONE   /* the library has no map, and stays at the node to which it was last redirected */
} PolicyMap;

/* The nodes that a library asks for the slot map, one after the other until one replies. */
typedef enum PolicyAsks {
    ASKS_IN_TURN, /* one node, and the next one at the next refresh */
    ASKS_FIRST,   /* the nodes of the last map, in its order */
    ASKS_ANY,     /* the nodes of the last map in random order, then all other known nodes */
    ASKS_SEEDS,   /* the node that sent MOVED, the seed nodes, then the rest of the last map */
    ASKS_ALL      /* connects to all nodes, waits for each attempt, and uses a random node's view */
} PolicyAsks;

/* What a library does when a command times out. */
typedef enum PolicyLate {
    LATE_CLOSES, /* closes the connection, which is an error for all commands on it */
    LATE_POOLED, /* closes only this command's connection: each has its own from a pool */
    LATE_KEEPS   /* fails the command and keeps the connection; the timeout covers all attempts */
} PolicyLate;

/* What a library does when it has no connection to a node. reconnect.c describes the values. */
typedef enum PolicyReconnect {
    RECONNECT_ON_DEMAND,
    RECONNECT_QUEUES,
    RECONNECT_REDIALS
} PolicyReconnect;

typedef enum PolicyBackoff {
    BACKOFF_STEADY,
    BACKOFF_DRAWN, /* the rule's wait, plus a random time below wait * 2^sends */
    BACKOFF_SHARE  /* a random share of what remains of the total time, timeout * sends */
} PolicyBackoff;

/* Where reads go if reading from replicas is enabled: to a random replica, to each node of the shard in turn, or never
 * to a replica. */
typedef enum PolicyReads { READS_DRAWN, READS_TURN, READS_NEVER } PolicyReads;
/* What a library does with a command whose keys are in different slots: sends it as it is, refuses it, or splits it
 * into one command for each slot. */
typedef enum PolicyApart { APART_SENT, APART_REFUSED, APART_SPLIT } PolicyApart;

/* A limit or a time of 0 means that there is none. */
typedef struct Policy {
    const char *name;

    PolicyMap map;
    PolicyAsks asks;
    bool own_connection;  /* each request for the map uses a separate connection */
    bool needs_all_slots; /* rejects a map with unassigned slots */
    bool ignores_moved;   /* MOVED does not change the slot in its map */
    bool defers;          /* a refresh that comes before apart_ms is postponed, not dropped */
    uint32_t apart_ms;    /* minimum time between two refreshes that errors trigger */
    uint32_t max_age_ms;  /* a command that finds an older map triggers a refresh */
    uint32_t moves;       /* every n-th MOVED makes the command wait for a new map */
    uint32_t drop_ms;     /* delay before it closes connections to nodes missing from a new map */

    uint32_t sends;          /* limit on how often one command is sent */
    uint32_t attempts;       /* like `sends`, but redirections do not count */
    uint32_t redirects;      /* limit on redirections; one more is a TROUBLE_LOOP */
    uint32_t rounds;         /* limit on rounds; each new round resets the three counts above */
    bool counts_consecutive; /* a redirect or a refresh resets its count of lost connections */

    uint32_t timeout_ms;     /* for a reply */
    uint32_t map_timeout_ms; /* for the map */
    uint32_t connect_ms;     /* for a connection */
    PolicyLate late;
    PolicyReconnect reconnect;
    PolicyBackoff backoff;
    uint32_t longest_ms; /* upper limit of a BACKOFF_DRAWN wait */

    PolicyReads reads;
    bool is_all_readonly;      /* with reads from replicas, it sends READONLY to primaries too */
    uint32_t avoid_ms;         /* how long reads avoid a replica that has failed */
    PolicyApart several, dels; /* `several` applies to MGET and MSET, `dels` to DEL */
} Policy;

typedef enum HabitMap {
    HABIT_KEPT,
    HABIT_ASKED,   /* a refresh of the map starts, and the command does not wait for it */
    HABIT_AWAITED, /* the command waits for a refresh */
    HABIT_LOADED   /* like HABIT_AWAITED, unless another command has already started a refresh */
} HabitMap;

/* Where the command goes after the wait. */
typedef enum HabitNext {
    NEXT_NAMED, /* to the node that the redirection names */
    NEXT_MAPPED,
    NEXT_SAME,
    NEXT_TWICE, /* NEXT_SAME after the first send; later NEXT_MAPPED, and reads avoid the node */
    NEXT_UNCHANGED, /* as in the last attempt: to the target of a redirection, or NEXT_MAPPED */
    NEXT_ANY,       /* a random primary; a replica for reads from replicas */
    NEXT_ANEW,      /* like NEXT_MAPPED, but begins the next round (Policy.rounds) */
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
/* Finds a policy by the name of its library. Returns false if there is none. */
bool policy_named(const char *name, PolicyId *id);
/* Returns the retry rule ("habit") for the `times`-th error of this kind, or NULL if the command must fail. */
const Habit *policy_habit(PolicyId id, Trouble trouble, uint32_t times);

#endif
