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
/* An identical request counts as a retry of a failed one only if it is sent within this time after the failure. */
#define RETRY_WITHIN (60 * SIM_SEC)
#define AUDIT_GRACE  (2 * SIM_SEC) /* a client program that is silent for longer counts as idle */
#define LATENCY_BINS 32            /* latency histogram: a bin per power of two microseconds */

typedef struct ErrorTally {
    RealEnd end;
    char kind[24]; /* the error, such as "CLUSTERDOWN" or "timeout" */
    uint32_t count;
    SimTime first, last;
    Text request, reply; /* the request and reply of the first error counted, as an example */
} ErrorTally;

typedef struct LatencyBin {
    uint32_t count;
    SimSpan sum;
} LatencyBin;

typedef struct Outage {
    /* When the outage began, when there was last evidence of it, and when it was last written to the trace. */
    SimTime began, last_evidence, recorded;
    /* The slot whose availability shows whether the cluster has recovered; SLOT_COUNT without cluster mode. */
    uint32_t slot;
    bool needs_write; /* the node refuses only writes, so only a write can end the outage */
    bool has_new_failure, is_unserved;
    /* the outage is only a guess: no request of the program has failed at the node yet */
    bool is_presumed;
    /* the outage was inferred from a request such as CLUSTER SLOTS, and is dropped unless the program asks again */
    bool needs_round;
    bool is_steady; /* the program was using the node steadily, so only a success ends the outage */
    /* overrides is_steady: some client has just sent SLOTSCOPE, so the program may have paused to inject the fault */
    bool may_have_paused;
    bool ignores_moved;
    HostId successor; /* the host that took over the slots, at `moved_at` (0 if none has) */
    SimTime moved_at;
    /* How long the client's outage outlasted the cluster's, and for how much of that its slot map was stale. */
    SimSpan served_for, stale_for;
    SimSpan
        failed_for; /* served_for at the last sign that the client was trying to use the slots */
    SimSpan longest_wait; /* the longest that the program waited for a reply without sending more */
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
} Outage;

/* A series of events, such as successful requests, with no pause over AUDIT_GRACE. One counts per AUDIT_TICK. */
typedef struct Series {
    SimTime first, last;
    uint32_t count;
} Series;

/* The last failure of a request, remembered so that a retry by the real client can be recognised. */
typedef struct FailedRequest {
    SimTime time;
    HostId node;
    uint16_t slot;
    bool is_repeated, writes;
    bool is_safe; /* it was refused, or it only reads; and a retry could have reached its node */
} FailedRequest;

/* The statistics of one client program at one node. */
typedef struct ClientNodeStats {
    HostId host;
    uint8_t program;
    bool has_data_replies;
    uint64_t acked;
    uint32_t brief_count; /* how many short-lived connections the program has used in a row */
    SimTime brief_time;   /* when the program last closed a connection that it had used */
    LatencyBin replies[LATENCY_BINS]; /* latency histogram, not yet written to the trace */
    ARRAY_OF(ErrorTally) errors;
    Outage *outage; /* the program's current outage at this node, or NULL */
    /* the program's successful requests with a key at this node, which show steady use; an outage does not break it */
    Series successes;
    uint32_t last_slot;
    /* When the program last recovered by using this node's successor. Requests sent earlier start no new outage. */
    SimTime left_at;
    Series redirections; /* redirections to this node since it last answered a request with a key */
} ClientNodeStats;

/* A program's series of topology requests, such as CLUSTER SLOTS. Requests at almost the same time are one round. */
typedef struct Polling {
    /* when the program last asked for the topology, and when a request with a key last succeeded */
    SimTime last_round, last_success;
    uint32_t routine_count; /* rounds of topology requests while no primary's port was closed */
} Polling;

/* The last reply ASK that a program has got. */
typedef struct LastAsk {
    SimTime time; /* 0: none */
    uint32_t slot;
    HostId node;
} LastAsk;

typedef struct Program {
    char name[REAL_PROGRAM_SIZE];
    uint32_t outage_count;
    Recovery recovery;
    Polling polling;
    LastAsk last_ask;
    bool has_sent_asking;
    Dict *failures; /* the failed requests that have not succeeded since, by hash; NULL: none */
    SimTime next_expiry; /* when old entries are next removed from `failures` */
    HostId last_host;    /* the node of the program's latest failed or retried request */
    uint32_t failed, repeated, succeeded; /* failures and retries not yet written to the trace */
} Program;

typedef struct AuditConn AuditConn; /* a real client's connection (audit_conns.h) */

typedef struct Unanswered Unanswered; /* writes without a reply (audit_unanswered.c) */
typedef struct Repeats Repeats;       /* writes repeated after an outage (audit_repeats.c) */
typedef struct Judging Judging;       /* finds lost writes; valid until the simulator runs again */

typedef struct Audit {
    /* the client programs, by number; element 0 (PROGRAM_NONE) is a dummy */
    ARRAY_OF(Program) programs;
    ARRAY_OF(ClientNodeStats *) stats;
    ARRAY_OF(AuditConn *) conns;
    Unanswered *unanswered; /* tracks writes that get no reply; NULL before the first write */
    Repeats *repeats;       /* tracks writes that are repeated after an outage; NULL until needed */
    Receipts receipts;      /* the results of the requests that the server executed in this turn */
    Slices words;           /* the command and arguments of the request that was parsed last */
    Text scratch;
    AuditUsage *usage; /* when real clients last used each slot; NULL until they use a key */
    SimTime replies_due, ended;
    SimTime controlled_until; /* until then, a client might be idle after sending SLOTSCOPE */
    bool replays_1_0;         /* follows the rules of Slotscope 1.0, to replay one of its traces */
    bool has_tick, has_unrecorded, has_ended;
} Audit;

/* A request of a real client, with the results of parsing it. Requests are parsed only when that is needed. */
typedef struct Asked {
    Slice bytes;
    const CommandRow *row; /* the command's row in the command table; NULL if it is unknown */
    Slice name, key;       /* the command name and first key; key.chars is NULL without a key */
    uint32_t slot;         /* the slot of the first key; SLOT_COUNT without a key */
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
void audit_on_end(Sim *sim, Conn *conn, ConnNews news); /* closed by the node or the network */

/* --- audit.c --- */

ClientNodeStats *audit_client_node_stats(Sim *sim, const char *program, HostId host);
void audit_want_tick(Sim *sim);

/* --- audit_conns.c --- */

void audit_take_receipts(Sim *sim);

/* --- audit_ends.c --- */

bool audit_check_waits(Sim *sim); /* notes overdue requests as outages; false if none is waiting */
void audit_end_conns(Sim *sim);

/* --- audit_counts.c --- */

/* Appends only the command name and its first key, so that values and passwords stay out of reports. */
void audit_describe_request(const Asked *asked, Text *out);
void audit_describe_key(Slice key, Text *out); /* appends a space and the key */
void audit_count_reply(Sim *sim, ClientNodeStats *stats, SimSpan took);
/* Counts a real client's failed request or connection. `asked` may be NULL. `kind` is "" if it sees no error. */
void audit_count_error(Sim *sim, ClientNodeStats *stats, RealEnd end, Slice kind,
                       const Asked *asked, Slice reply);
/* How a request ended. Redirections are not counted as attempts. */
typedef enum Attempt {
    ATTEMPT_SUCCEEDED,
    ATTEMPT_UNANSWERED,
    ATTEMPT_DENIED,  /* by an error about the node's state, such as CLUSTERDOWN */
    ATTEMPT_REJECTED /* by an error about the request, such as WRONGTYPE */
} Attempt;
/* Records how a request ended, in order to count retries. Returns whether the same request has failed before. */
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
    const Asked *asked; /* the request; parsed in full only if it got no reply */
    uint64_t end;       /* the offset at which the request ends in the client's byte stream */
    SimTime sent;
} EndedRequest;

typedef struct Execution {
    WriteRef write; /* the request's first write; its number is 0 if nothing was changed */
    Lineage lineage;
    RequestEffect effect;
    bool is_done;
} Execution;

/* These two report each request of a connection, in order, as answered or failed, so that retries of writes can be
 * found. `receipt` is the server's account of executing the request, and `write` its first write, or NULL. */
void unanswered_note_reply(Sim *sim, const EndedRequest *request, const Receipt *receipt,
                           const WriteRef *write);
void unanswered_note_failure(Sim *sim, const EndedRequest *request, Conn *conn, const char *kind);
/* For a connection whose requests already count as failed, unanswered_note_receipt is called when the server executes
 * one of them after all, and unanswered_on_input when the server is about to read from the connection. */
void unanswered_note_receipt(Sim *sim, Conn *conn, const Receipt *receipt, const WriteRef *write);
void unanswered_on_input(Sim *sim, const Conn *conn);
/* Returns true if the cluster has kept both a write and its retry, and the later one changed the data again. */
bool execution_is_duplicated(Judging *judging, const Execution *own, const Execution *retry);

/* --- audit_repeats.c --- */

typedef struct WriteTally WriteTally;

/* Notes the end of a program's outage, so that duplicates among the writes that it sends next can be detected. */
void repeats_note_recovery(Sim *sim, const ClientNodeStats *stats, SimTime began);
/* Records an answered request that changed data, to detect writes that a client repeats after an outage. */
void repeats_note_write(Sim *sim, const EndedRequest *request, uint64_t digest,
                        const Execution *execution);

/* Returns the tally of the program's answered writes with this command if it adds its values to a key, or else NULL. */
const WriteTally *repeats_value_tally(Sim *sim, uint8_t program, const CommandRow *row);
/* Returns whether the tally (may be NULL) shows that no two of the program's requests carry the same values. */
bool repeats_are_values_unique(const WriteTally *tally);

/* --- audit_writes.c --- */

Judging *judging_create(const Sim *sim);
void judging_destroy(Judging *judging);
/* Returns true if the cluster still serves data that contains `write`. `lineage` is the data's version after it. */
bool judging_has_write(Judging *judging, WriteRef write, Lineage lineage);

/* --- audit_outages.c --- */

typedef enum OutageScope { OUTAGE_OF_SHARD, OUTAGE_OF_SLOT, OUTAGE_OF_WRITES } OutageScope;
bool audit_node_answers(const Sim *sim, HostId host);
/* Notes that a request for `slot` (SLOT_COUNT if it has no key) has been failing from `since` on. */
void outage_note_failure(Sim *sim, ClientNodeStats *stats, uint32_t slot, OutageScope scope,
                         SimTime since);
/* Starts or extends an outage for a request that has waited since `since`. The program last sent at `last_sent`. */
void outage_note_wait(Sim *sim, ClientNodeStats *stats, uint32_t slot, SimTime since,
                      SimTime last_sent);
void outage_note_disconnect(Sim *sim, ClientNodeStats *stats);
void outage_note_topology_request(Sim *sim, const ClientNodeStats *stats);
/* Notes that another node has redirected the program to `target` for this slot. */
void outage_note_redirection(Sim *sim, ClientNodeStats *target, uint32_t slot);
/* Notes a reply to a request with a key. Returns true about once per audit tick: the caller must then parse the request
 * and pass it to outage_note_success, which tracks whether the program uses the node steadily. */
bool outage_note_reply(Sim *sim, ClientNodeStats *stats);
void outage_note_success(Sim *sim, ClientNodeStats *stats, const Asked *asked);
/* updates all outages; returns false if no further tick is needed */
bool outages_on_tick(Sim *sim);
void outages_record(Sim *sim);
void outages_end(Sim *sim);
bool outage_lasts(const Sim *sim, const ClientNodeStats *stats);

/* --- audit_recovery.c --- */

typedef enum OutageEnd { OUTAGE_RECOVERED, OUTAGE_LEFT_OPEN } OutageEnd;
void recovery_on_served_tick(Sim *sim, const ClientNodeStats *stats);
void recovery_on_outage_end(Sim *sim, const ClientNodeStats *stats, OutageEnd end);
/* These note a redirection of the program at the node of `stats`. The request that got MOVED was sent at `sent`. */
void recovery_note_ask(Sim *sim, const ClientNodeStats *stats, uint32_t slot);
void recovery_note_moved(Sim *sim, const ClientNodeStats *stats, uint32_t slot, HostId target,
                         SimTime sent);
void recovery_note_asking(Sim *sim, const ClientNodeStats *stats);
/* Counts a failed request as abandoned by the client, unless a retry could still come. */
void recovery_note_unsuccessful(Sim *sim, Program *program, const FailedRequest *request);

#endif
