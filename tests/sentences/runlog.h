/* runlog.h -- A RunLog is the test's own account of a run. It replays the run's commands event by event, and reads the
 * simulator's nodes, servers, network and workloads. It reads no trace record: the number of records is only its clock,
 * by which a change is assigned to an episode. */
#ifndef SENTENCES_RUNLOG_H
#define SENTENCES_RUNLOG_H

#include "sim/base/keyslot.h"
#include "sim/cluster/node.h"
#include "sim/trace/moment.h"
#include "sim/world/sim.h"

#define LOGGED_HOSTS 64U  /* the most hosts in a run, so that a set of hosts is one word */
#define LOGGED_SLOTS 256U /* the most open slots of a node */
#define LOGGED_WORDS BITSET_WORDS(SLOT_COUNT) /* the size of a set of slots */

#define HOST_NOWHERE ((HostId)(HOST_NONE - 1)) /* in a slot map: an address at which no host is */

typedef uint64_t HostMask;

static inline HostMask mask_of(uint32_t host)
{
    return host < LOGGED_HOSTS ? UINT64_C(1) << host : 0;
}

static inline uint32_t mask_count(HostMask mask)
{
    return (uint32_t)__builtin_popcountll(mask);
}

/* Returns the first host of the set from `host` on, or HOST_NONE. */
static inline HostId mask_next(HostMask mask, uint32_t host)
{
    if (host >= LOGGED_HOSTS || mask >> host == 0) return HOST_NONE;
    return (HostId)(host + (uint32_t)__builtin_ctzll(mask >> host));
}

/* Use as for (EACH_HOST(host, mask)). The outer loop runs once, and evaluates the mask. */
#define EACH_HOST(host, mask)                                                                      \
    HostMask host##_set = (mask);                                                                  \
    host##_set; host##_set = 0)                                      \
    for (HostId host = mask_next(host##_set, 0); (host) != HOST_NONE; (host) = mask_next(host##_set, (host) + 1U)

/* The first and the last record of one event or command of the simulator. Without records, both are the one before. */
typedef struct Stamp {
    Moment first, last;
} Stamp;

typedef enum Blocker { BY_NOTHING, BY_MIGRATE, BY_SCRIPT, BY_DISK, BY_COMMAND } Blocker;

/* A client's slot map. `edges` has the slots at which the host changes. */
typedef struct SampledMap {
    HostId hosts[SLOT_COUNT];
    uint64_t edges[LOGGED_WORDS];
} SampledMap;

/* What a node's table says. A host stands for every node ID that it has had. */
typedef struct SampledTable {
    HostMask known, suspected, failed, voters; /* `suspected` includes `failed` */
    HostMask old_ids,
        lost; /* the entries with an ID that the host no longer has, or an address that it has not */
    SlotsId slots[LOGGED_HOSTS];
    HostId primaries[LOGGED_HOSTS];
    NodeMs pinged_ms[LOGGED_HOSTS]; /* for a suspected node: when its unanswered ping was sent */
} SampledTable;

/* The state of one host from `at` on. A host without a process has the role in its nodes.conf, and the table of its
 * last process. */
typedef struct HostSample {
    Stamp at;
    const struct HostSample *before;
    bool is_commanded; /* a command has caused this state, not an event */
    uint32_t
        key_count; /* the keys in memory; for a host without a process, when they were last counted */
    /* A change of any field from here on makes a new sample. */
    HostId host;
    ProcessStatus status;
    uint32_t process;
    NodeId identity;
    bool has_power, has_failed, is_loading, has_file, is_disk_full;
    uint32_t slow_permille, disk_factor;
    int32_t clock_ms;
    HostMask passes, open_bus,
        open_port; /* the hosts that its packets reach, and whose ports are open to it */
    NodeConfig config;
    Rules rules;

    uint16_t condition; /* as server_condition_flags returns it */
    Blocker blocker;
    SimTime held_since,
        busy_until; /* the first is SIM_TIME_NEVER unless a script or MIGRATE holds the process */
    HostId migrate_target;

    bool has_wrong_address, has_wrong_password;

    bool is_ok, is_primary;
    HostId primary;
    uint64_t epoch;
    SlotsId slots;
    uint32_t slot_count, assigned; /* its own slots, and all slots with an owner in its table */

    NodeMs started_ms, minority_ms;
    Election election;
    struct {
        uint16_t slot;
        HostId peer;
        bool is_importing;
    } open[LOGGED_SLOTS];
    uint32_t open_count;
    SampledTable table;

    ReplState link;
    bool has_synced, is_data_too_old;
    /* These come from the server's log. `refusal` is the end of its last line on a denied vote. */
    uint32_t elections_won, refusals, full_syncs, conf_errors;
    HostId refused;
    char refusal[64];
    uint64_t discarded, at_risk, lost_keys, keys_at_risk; /* the counters of sim/world/observe */

    bool is_working; /* this and the next two are for a client */
    uint64_t redirects;
    const SampledMap *map;
} HostSample;

/* All hosts at one moment. */
typedef struct ClusterSample {
    const struct RunLog *log;
    const HostSample *hosts[LOGGED_HOSTS];
    HostMask nodes, clients;
    SimTime time;
    SimTime
        sampled; /* the time at which waits are measured: `time`, or that of the simulator's last sample */
    uint32_t next; /* the index of the next entry of RunLog.samples */
} ClusterSample;

typedef struct LoggedRequest {
    SimTime begun;
    Stamp ended; /* its times are SIM_TIME_NEVER while it has not ended */
    HostId client;
    uint16_t slot;
    bool is_read, has_failed;
} LoggedRequest;

/* A network fault, or a fault of one message; that one is removed when it has taken effect. */
typedef struct LoggedFault {
    Stamp added, removed;
    bool is_message, is_zone_link;
    NetRule rule;
    HostId sender;
    MessageFault message;
} LoggedFault;

/* A slot that a primary has taken without a promotion. */
typedef struct LoggedMove {
    Stamp at;
    uint16_t slot;
    HostId from, to;
    uint32_t keys; /* the target's keys in the slot */
    /* The operations that report the move, or 0. Two concurrent reshards can plan the same slot. */
    uint32_t reporters[2];
    SimTime reported_at;
} LoggedMove;

/* A command that asks a server for an atomic migration of `count` slots, among them `slot`. */
typedef struct AtomicCall {
    SimTime time;
    uint16_t slot;
    uint32_t count;
    HostId target;
    bool is_import; /* the command goes to the target, which finds the source itself */
} AtomicCall;

/* A command with which an operation reports its progress, or a client sends a request to `host`. */
typedef struct LoggedInput {
    Stamp at;
    Command command; /* the number of an operation or call is set even if it begins here */
    char *text;
} LoggedInput;

/* A key that a memory or a file has had, or that a client was told it has written. */
typedef struct CountedKey {
    uint64_t hash;
    uint16_t slot;
    HostId writer;    /* the node that acknowledged its last write, or HOST_NONE */
    int64_t value;    /* of that write; it is unique in the run */
    bool is_repeated; /* the write may have been executed twice */
    HostId owner;     /* of its slot: the primary that claims it with the highest epoch */
    HostMask holders; /* the hosts that have it in memory or, without data in memory, in a file */
    HostMask savers;  /* the running hosts that have it in a file */
    HostMask last_holders; /* the holders and savers when there last were any */
    HostMask appliers;     /* the holders that have the value of that write */
    HostMask servers; /* the owner, and an importing primary unless the owner sends no ASK there */
} CountedKey;

typedef struct KeyCensus {
    Moment at;
    ARRAY_OF(CountedKey) keys;
} KeyCensus;

typedef ARRAY_OF(Moment) Moments;

typedef struct RunLog {
    Sim *sim; /* the replay, at its end */
    ARRAY_OF(HostSample *) samples;
    ARRAY_OF(SampledMap *) maps;
    ARRAY_OF(LoggedRequest) requests; /* in the order in which they began */
    ARRAY_OF(LoggedFault) faults;
    ARRAY_OF(LoggedMove) moves;
    ARRAY_OF(LoggedInput) inputs;
    ARRAY_OF(AtomicCall) atomic_calls;
    /* The last record of each of the simulator's samples of the waits and the writes at risk. */
    ARRAY_OF(Moment) sample_times;
    ARRAY_OF(KeyCensus) censuses;
    KeyCensus keys;      /* the present state of all keys */
    uint32_t *key_index; /* a hash table of indexes into `keys`, plus 1 */
} RunLog;

/* Replays the run of `original`. It counts all keys at each of the sorted `moments`, and shortly before. */
RunLog *runlog_create(const Sim *original, const Moments *moments);
void runlog_destroy(RunLog *log);

/* --- runlog_hosts.c --- */

/* Fills in the present state of a node. *sample must have its last state, or zeros. `log_lines` is the number of lines
 * of its log that have been read. */
void runlog_sample_node(Sim *sim, HostId number, uint64_t *log_lines, HostSample *sample);
void runlog_sample_network(const Sim *sim, HostId number, HostSample *sample);
/* Converts a time on the host's clock to virtual time. */
SimTime runlog_time_of(const HostSample *host, NodeMs ms);

/* --- runlog_keys.c --- */

void runlog_note_write(RunLog *log, Slice name, int64_t value, HostId writer, bool is_repeated);
/* Finds the holders of each key, and keeps a copy of the result if `is_kept`. */
void runlog_count_keys(RunLog *log, const ClusterSample *cluster, bool is_kept);

#endif
