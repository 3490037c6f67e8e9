/* audit_internal.h -- This header holds the state that the files of the audit (audit.h) share, and the hooks through
 * which the rest of sim/world reports the activity of real clients to them. */
#ifndef WORLD_AUDIT_INTERNAL_H
#define WORLD_AUDIT_INTERNAL_H

#include "sim/server/receipts.h"
#include "sim/trace/real_end.h"
#include "sim/world/audit/audit.h"
#include "sim/world/audit/audit_usage.h"
#include "sim/world/audit/audit_recovery.h"
#include "sim/world/world.h"

#define AUDIT_TICK (125 * SIM_MS)
/* An identical request counts as a retry only this long after a failure. */
#define RETRY_WITHIN (60 * SIM_SEC)
#define AUDIT_GRACE  (2 * SIM_SEC) /* a program that is silent for longer is idle */
#define LATENCY_BINS 32            /* one for each power of two, in microseconds */

typedef struct ErrorTally {
    RealEnd end;
    char kind[24]; /* "CLUSTERDOWN", "timeout" */
    uint32_t count;
    SimTime first, last;
    Text request, reply; /* of the first error in this tally */
} ErrorTally;

typedef struct LatencyBin {
    uint32_t count;
    SimSpan sum;
} LatencyBin;

typedef struct Outage {
    /* When the outage began, when there was last evidence of it, and when it was last recorded. */
    SimTime began, last_evidence, recorded;
    /* The outage lasts while this slot is not served; SLOT_COUNT without cluster mode. */
    uint32_t slot;
    bool needs_write; /* the node refuses only writes */
    bool has_new_failure, is_unserved;
    bool is_presumed; /* nothing shows yet that the program needs the node */
    bool needs_round; /* presumed from a single topology request, which a second one must confirm */
    bool is_steady; /* the program was using the node steadily, so only a success ends the outage */
    bool may_have_paused; /* overrides is_steady: the program may have paused to inject the fault */
    bool ignores_moved;
    HostId successor; /* the node that took over the slots, at `moved_at` (0 if none has) */
    SimTime moved_at;
    /* How long the slots were served again; how long the slot map was stale. */
    SimSpan served_for, stale_for;
    SimSpan longest_wait; /* the longest that the program waited for a reply without sending more */
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
} Outage;

/* A series of events with no pause longer than AUDIT_GRACE. Events within one AUDIT_TICK count once. */
typedef struct Series {
    SimTime first, last;
    uint32_t count;
} Series;

/* The type of the values in Program.failures. */
typedef struct FailedRequest {
    SimTime time;
    HostId node;
    bool is_repeated;
} FailedRequest;

/* The statistics of one client program at one node. */
typedef struct ClientNodeStats {
    HostId host;
    uint8_t program;
    bool has_data_replies;
    uint64_t acked;
    uint32_t
        brief_count;    /* connections that the program has used and closed, in quick succession */
    SimTime brief_time; /* when the last of those connections was closed */
    LatencyBin replies[LATENCY_BINS]; /* `replies` and `errors` are not in the trace yet */
    ARRAY_OF(ErrorTally) errors;
    Outage *outage;   /* NULL: none */
    Series successes; /* of requests with a key; an outage does not break the series */
    uint32_t last_slot;
    /* When an outage ended by a success at another node; earlier requests start no new outage. */
    SimTime left_at;
    Series redirections; /* redirections to this node since it last answered a request with a key */
} ClientNodeStats;

/* A program's series of topology requests, such as CLUSTER SLOTS. Requests at almost the same time are one round. */
typedef struct Polling {
    SimTime last_round, last_success; /* last_success: of a request with a key */
    uint32_t routine_count;           /* the rounds made while all primaries accepted connections */
} Polling;

typedef struct Program {
    char name[REAL_PROGRAM_SIZE];
    uint32_t outage_count;
    Recovery recovery;
    Polling polling;
    Dict *failures;      /* digests of failed requests that have not succeeded since; NULL: none */
    SimTime next_expiry; /* when old entries are next removed from `failures` */
    HostId last_host;    /* the node of the last attempt that changed the three counts below */
    uint32_t failed, repeated, succeeded; /* counts of requests that are not in the trace yet */
} Program;

typedef struct AuditConn AuditConn; /* audit_conns.c */

typedef struct Unanswered Unanswered; /* audit_unanswered.c */
typedef struct Repeats Repeats;       /* audit_repeats.c */
typedef struct Judging Judging;       /* audit_writes.c; valid until the simulator runs again */

typedef struct Audit {
    ARRAY_OF(Program) programs; /* by number; the first is PROGRAM_NONE */
    ARRAY_OF(ClientNodeStats *) stats;
    ARRAY_OF(AuditConn *) conns;
    Unanswered *unanswered; /* NULL before the first write */
    Repeats *repeats;       /* NULL until it is needed */
    Receipts receipts;      /* of the present turn */
    Slices words;           /* of the request that was parsed last */
    Text scratch;
    AuditUsage *usage; /* NULL: no key has been used */
    SimTime replies_due, ended;
    SimTime controlled_until; /* until then, a client may have injected a fault itself */
    bool replays_1_0;         /* the audit began with AUDIT_BEGIN_1_0 */
    bool has_tick, has_unrecorded, has_ended;
} Audit;

/* A request, parsed only when that is needed. */
typedef struct Asked {
    Slice bytes;
    const CommandRow *row; /* NULL: unknown */
    Slice name, key;       /* key.chars is NULL if it has none */
    uint32_t slot;         /* SLOT_COUNT: none */
} Asked;

static inline bool asked_writes(const Asked *asked)
{
    return asked->row && asked->row->flags & (CF_WRITE | CF_MAY_REPLICATE);
}

/* --- hooks; the callers check sim->audit, or Conn.audit --- */

void audit_on_event(Sim *sim);
void audit_on_open(Sim *sim, Conn *conn);
void audit_on_name(Sim *sim, Conn *conn, const char *program);
void audit_on_send(Sim *sim, Conn *conn, Slice bytes);
void audit_on_input(Sim *sim, Conn *conn); /* the server is about to read from the connection */
void audit_on_reply(Sim *sim, Conn *conn, uint32_t size);
void audit_on_finish(Sim *sim, Conn *conn);
void audit_on_close(Sim *sim, Conn *conn);
void audit_on_end(Sim *sim, Conn *conn, ConnNews news); /* the node or the network has ended it */

/* --- audit.c --- */

ClientNodeStats *audit_client_node_stats(Sim *sim, const char *program, HostId host);
void audit_want_tick(Sim *sim);

/* --- audit_conns.c --- */

void audit_take_receipts(Sim *sim);

/* --- audit_ends.c --- */

bool audit_check_waits(Sim *sim); /* returns false if no request is waiting */
void audit_end_conns(Sim *sim);

/* --- audit_counts.c --- */

/* Appends only the command name and its first key, so that values and passwords stay out of reports. */
void audit_describe_request(const Asked *asked, Text *out);
void audit_describe_key(Slice key, Text *out); /* appends a space and the key */
void audit_count_reply(Sim *sim, ClientNodeStats *stats, SimSpan took);
/* Counts a failed request or connection. `asked` may be NULL. `kind` is empty if the program sees no error. */
void audit_count_error(Sim *sim, ClientNodeStats *stats, RealEnd end, Slice kind,
                       const Asked *asked, Slice reply);
/* How a request ended. Redirections are not counted as attempts. */
typedef enum Attempt { ATTEMPT_SUCCEEDED, ATTEMPT_FAILED, ATTEMPT_REJECTED } Attempt;
/* Returns whether the same request has failed before. */
bool audit_note_attempt(Sim *sim, const ClientNodeStats *stats, const Asked *asked,
                        Attempt attempt);
void audit_end_failures(Sim *sim);
void audit_record_errors(Sim *sim);
void audit_record_replies(Sim *sim);

/* --- audit_unanswered.c --- */

typedef struct Transaction { /* the MULTI state of a connection */
    uint64_t digest;         /* a hash of the queued writes; 0 if there are none */
    bool is_open;
} Transaction;

static inline bool ends_transaction(const CommandRow *row)
{
    return command_is(row, COMMAND_EXEC) || command_is(row, COMMAND_DISCARD) ||
           command_is(row, COMMAND_RESET);
}

typedef struct EndedRequest {
    const ClientNodeStats *stats;
    Transaction *transaction;
    const Asked *asked; /* if there was a reply, only `bytes` and `row` are set */
    uint64_t end;       /* as Receipt.request_end */
    SimTime sent;
} EndedRequest;

typedef struct Execution {
    WriteRef write; /* the request's first write; its number is 0 if nothing was changed */
    Lineage lineage;
    RequestEffect effect;
    bool is_done;
} Execution;

/* Each request of a connection is passed to one of these two functions, in order. `write` is the first write of the
 * receipt, or NULL. */
void unanswered_note_reply(Sim *sim, const EndedRequest *request, const Receipt *receipt,
                           const WriteRef *write);
void unanswered_note_failure(Sim *sim, const EndedRequest *request, Conn *conn, const char *kind);
/* These are called for a connection whose requests have already failed: the first when its server finishes one of them
 * after all, the second when the server is about to read from it. */
void unanswered_note_receipt(Sim *sim, Conn *conn, const Receipt *receipt, const WriteRef *write);
void unanswered_on_input(Sim *sim, const Conn *conn);
/* Returns true if the cluster has kept both executions, and the later one changed the data again. */
bool execution_is_duplicated(Judging *judging, const Execution *own, const Execution *retry);

/* --- audit_repeats.c --- */

/* Notes that the program's wait for this node, since `began`, has ended with a successful request. */
void repeats_note_recovery(Sim *sim, const ClientNodeStats *stats, SimTime began);
/* Notes a request that has changed data and got its reply. */
void repeats_note_write(Sim *sim, const EndedRequest *request, uint64_t digest,
                        const Execution *execution);

/* --- audit_writes.c --- */

Judging *judging_create(const Sim *sim);
void judging_destroy(Judging *judging);
/* Returns true if the data that clients are served from contains the write. `lineage` is the state after the write. */
bool judging_has_write(Judging *judging, WriteRef write, Lineage lineage);

/* --- audit_outages.c --- */

typedef enum OutageScope { OUTAGE_OF_SHARD, OUTAGE_OF_SLOT, OUTAGE_OF_WRITES } OutageScope;
bool audit_node_answers(const Sim *sim, HostId host);
/* Notes that a request for `slot` (SLOT_COUNT if it has no key) has been failing from `since` on. */
void outage_note_failure(Sim *sim, ClientNodeStats *stats, uint32_t slot, OutageScope scope,
                         SimTime since);
/* As outage_note_failure, for a request that is still waiting. The program last sent something at `last_sent`. */
void outage_note_wait(Sim *sim, ClientNodeStats *stats, uint32_t slot, SimTime since,
                      SimTime last_sent);
void outage_note_disconnect(Sim *sim, ClientNodeStats *stats);
void outage_note_topology_request(Sim *sim, const ClientNodeStats *stats);
/* Notes that another node has redirected the program to `target` for this slot. */
void outage_note_redirection(Sim *sim, ClientNodeStats *target, uint32_t slot);
/* Notes a reply to a request with a key. Returns true if outage_note_success is needed even without an outage. */
bool outage_note_reply(Sim *sim, ClientNodeStats *stats);
void outage_note_success(Sim *sim, ClientNodeStats *stats, const Asked *asked);
bool outages_on_tick(Sim *sim); /* returns false if no further tick is needed */
void outages_record(Sim *sim);
void outages_end(Sim *sim);
bool outage_lasts(const Sim *sim, const ClientNodeStats *stats);

/* --- audit_recovery.c --- */

typedef enum OutageEnd { OUTAGE_RECOVERED, OUTAGE_LEFT_OPEN } OutageEnd;
void recovery_on_served_tick(Sim *sim, const ClientNodeStats *stats);
void recovery_on_outage_end(Sim *sim, const ClientNodeStats *stats, OutageEnd end);
/* Counts a failed request as abandoned, unless the program may still retry it. */
void recovery_note_unsuccessful(Sim *sim, Program *program, const FailedRequest *request);

#endif
