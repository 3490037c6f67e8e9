/* policy.h -- A Policy describes one client library: how it learns where slots are, and how it retries after an error
 * (protocol.md §12.2). The values are rows of policies.def, so that one workload can imitate any of the libraries. */
#ifndef CLIENT_POLICY_H
#define CLIENT_POLICY_H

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
    TROUBLE_LOOP, /* more redirections than Policy.redirects allows, or a malformed redirection */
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
    ASKS_IN_TURN, /* asks only one node for the slot map, and the next node the next time */
    ASKS_FIRST,   /* asks the nodes of the last slot map, in the order of that map */
    ASKS_ANY, /* asks the nodes of the last slot map in random order, then all other known ones */
    ASKS_SEEDS, /* asks the node that sent MOVED, the seed nodes, then the rest of the last slot map */
    ASKS_ALL /* tries to connect to all nodes, then takes the slot map of a random reachable one */
} PolicyAsks;

/* What a library does when a command times out. */
typedef enum PolicyLate {
    LATE_CLOSES, /* a timeout closes the connection, which is an error for all commands on it */
    LATE_POOLED, /* a timeout closes only that command's connection: each has its own from a pool */
    LATE_KEEPS /* a timeout, which covers all attempts, fails the command but keeps the connection */
} PolicyLate;

/* What a library does when it has no connection to a node. reconnect.c describes the values. */
typedef enum PolicyReconnect {
    RECONNECT_ON_DEMAND,
    RECONNECT_QUEUES,
    RECONNECT_REDIALS
} PolicyReconnect;

typedef enum PolicyBackoff {
    BACKOFF_STEADY,
    BACKOFF_DRAWN, /* waits a fixed time t plus a random time below t * 2^(sends so far) before a retry */
    BACKOFF_SHARE /* waits a random part of the time left for all of a command's attempts, as Jedis does */
} PolicyBackoff;

/* Where reads go if reading from replicas is enabled: to a random replica, to each node of the shard in turn, or never
 * to a replica. */
typedef enum PolicyReads { READS_DRAWN, READS_TURN, READS_NEVER } PolicyReads;
/* What a library does with a command whose keys are in different slots: sends it as it is, refuses it, or splits it
 * into one command for each slot. */
typedef enum PolicyApart { APART_SENT, APART_REFUSED, APART_SPLIT } PolicyApart;

/* How one client library finds slots, times out and retries. A limit or a time of 0 means that there is none. */
typedef struct Policy {
    const char *name;

    PolicyMap map;
    PolicyAsks asks;
    bool own_connection;  /* each request for the slot map uses a separate connection */
    bool needs_all_slots; /* the library rejects a slot map with unassigned slots */
    bool ignores_moved;   /* a MOVED reply does not update the library's slot map */
    bool defers;          /* a slot map refresh that comes too soon is postponed, not dropped */
    uint32_t apart_ms;    /* least time between two slot map refreshes that errors trigger */
    uint32_t max_age_ms;  /* a command that finds the slot map older than this refreshes it */
    uint32_t moves;       /* after every n-th MOVED, the retry waits for a new slot map */
    uint32_t drop_ms;     /* delay before closing connections to nodes that left the slot map */

    uint32_t sends;     /* limit on how often one command is sent */
    uint32_t attempts;  /* limit on sends of one command, not counting redirections */
    uint32_t redirects; /* limit on the redirections of one command */
    uint32_t rounds;    /* 1 + how often a command may start over with its retry counts reset */
    /* A redirection or a refresh of the slot map resets a command's count of lost connections. */
    bool counts_consecutive;

    uint32_t timeout_ms;     /* timeout for the reply to a command */
    uint32_t map_timeout_ms; /* timeout for a request for the slot map */
    uint32_t connect_ms;     /* timeout for establishing a connection */
    PolicyLate late;
    PolicyReconnect reconnect;
    PolicyBackoff backoff;
    uint32_t longest_ms; /* upper limit of the random, exponential wait before a retry */

    PolicyReads reads;
    bool is_all_readonly;      /* with reads from replicas on, primaries get READONLY too */
    uint32_t avoid_ms;         /* how long reads avoid a replica that has failed */
    PolicyApart several, dels; /* how MGET/MSET, and DEL, treat keys of different slots */
} Policy;

typedef enum HabitMap : uint8_t {
    HABIT_KEPT,
    HABIT_ASKED,   /* a refresh of the slot map starts, and the retry does not wait for it */
    HABIT_AWAITED, /* the retry waits for a refresh of the slot map */
    HABIT_LOADED   /* the retry waits for a slot map refresh, unless another command started one */
} HabitMap;

/* Where a client library sends a command when it retries it. */
typedef enum HabitNext {
    NEXT_NAMED, /* retry at the node that the MOVED or ASK reply names */
    NEXT_MAPPED,
    NEXT_SAME,
    NEXT_TWICE, /* retry once at the same node; then follow the slot map, and reads avoid that node */
    NEXT_UNCHANGED, /* retry at the target of the last redirection, or else by the slot map */
    NEXT_ANY,       /* retry at a random primary, or a random replica if it reads from replicas */
    NEXT_ANEW,      /* retry by the slot map, with the retry counts reset (Policy.rounds) */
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
