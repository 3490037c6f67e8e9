/* audit_internal.h -- the state of the audit (audit.h), and its hooks for the other files of sim/world. */
#ifndef WORLD_AUDIT_INTERNAL_H
#define WORLD_AUDIT_INTERNAL_H

#include "sim/server/receipts.h"
#include "sim/trace/real_end.h"
#include "sim/world/audit/audit.h"
#include "sim/world/audit/audit_usage.h"
#include "sim/world/audit/audit_recovery.h"
#include "sim/world/world.h"

#define AUDIT_TICK   (125 * SIM_MS)
#define RETRY_WITHIN (60 * SIM_SEC) /* of a failure; a later equal request is a new one */
#define AUDIT_GRACE  (2 * SIM_SEC)  /* a program that is silent for longer is idle */
#define LATENCY_BINS 32             /* one for each power of two, in microseconds */

typedef struct ErrorTally {
    RealEnd end;
    char kind[24]; /* "CLUSTERDOWN", "timeout" */
    uint32_t count;
    SimTime first, last;
    Text request, reply; /* of the first one */
} ErrorTally;

typedef struct LatencyBin {
    uint32_t count;
    SimSpan sum;
} LatencyBin;

typedef struct Outage {
    SimTime began, troubled, recorded; /* `troubled`: the last sign that it lasts */
    uint32_t slot;    /* whose owner shows whether it lasts; SLOT_COUNT: no cluster */
    bool needs_write; /* the node refuses only writes */
    bool has_new_failure, is_unserved;
    bool is_presumed;     /* nothing shows yet that the program needs the node */
    bool needs_round;     /* it is presumed from a single request for the topology */
    bool is_steady;       /* it has interrupted steady use, so only a success ends it */
    bool may_have_paused; /* ... unless the program has stopped its work to inject the fault */
    bool ignores_moved;
    HostId successor; /* another node that has served the slots, from `moved_at` (0: none) on */
    SimTime moved_at;
    SimSpan served_for, stale_for; /* the slots were served; and the program's map was outdated */
    SimSpan longest_wait;          /* for a reply, without sending anything more */
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
} Outage;

/* Events without a long pause between them. Those of one tick count once. */
typedef struct Series {
    SimTime first, last;
    uint32_t count;
} Series;

/* A value of Program.failures. */
typedef struct FailedRequest {
    SimTime time;
    HostId node;
    bool is_repeated;
} FailedRequest;

/* One program at one node. */
typedef struct Dealings {
    HostId host;
    uint8_t program;
    bool has_data_replies;
    uint64_t acked;
    uint32_t
        brief_count;    /* connections that the program has used and closed, in quick succession */
    SimTime brief_time; /* the last of them */
    LatencyBin replies[LATENCY_BINS]; /* this and `errors`: not recorded yet */
    ARRAY_OF(ErrorTally) errors;
    Outage *outage;   /* NULL: none */
    Series successes; /* of requests with a key; an outage is no pause */
    uint32_t last_slot;
    SimTime left_at;     /* an outage ended at another node; earlier requests start no new one */
    Series redirections; /* to this node, since the program last sent it a request with a key */
} Dealings;

/* A series of requests for the topology in quick succession. Requests at almost the same time are one round. */
typedef struct Polling {
    SimTime last_round, last_success; /* the second: of a request with a key */
    uint32_t routine_count;           /* rounds while all primaries accepted connections */
} Polling;

typedef struct Program {
    char name[REAL_PROGRAM_SIZE];
    uint32_t outage_count;
    Recovery recovery;
    Polling polling;
    Dict *failures;      /* digests of failed requests that have not succeeded since; NULL: none */
    SimTime next_expiry; /* of those that are too old */
    HostId last_host;    /* of the last attempt that has changed the next counts */
    uint32_t failed, repeated, succeeded; /* not recorded yet */
} Program;

typedef struct AuditConn AuditConn; /* audit_conns.c */

typedef struct Unanswered Unanswered; /* audit_unanswered.c */
typedef struct Repeats Repeats;       /* audit_repeats.c */
typedef struct Judging Judging;       /* audit_writes.c; valid until the run goes on */

typedef struct Audit {
    ARRAY_OF(Program) programs; /* by number; the first is PROGRAM_NONE */
    ARRAY_OF(Dealings *) dealings;
    ARRAY_OF(AuditConn *) conns;
    Unanswered *unanswered; /* NULL before the first write */
    Repeats *repeats;       /* NULL until it is needed */
    Receipts receipts;      /* of the present turn */
    Slices words;           /* of the request that was parsed last */
    Text scratch;
    AuditUsage *usage; /* NULL: no key has been used */
    SimTime replies_due, ended;
    SimTime controlled_until; /* until then, a client may have injected a fault itself */
    bool replays_1_0;         /* AUDIT_BEGIN_1_0 */
    bool has_tick, has_news, has_ended;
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
void audit_on_input(Sim *sim, Conn *conn); /* its server is about to read */
void audit_on_reply(Sim *sim, Conn *conn, uint32_t size);
void audit_on_finish(Sim *sim, Conn *conn);
void audit_on_close(Sim *sim, Conn *conn);
void audit_on_end(Sim *sim, Conn *conn, ConnNews news); /* by the node, or the network */

/* --- audit.c --- */

Dealings *audit_dealings(Sim *sim, const char *program, HostId host);
void audit_want_tick(Sim *sim);

/* --- audit_conns.c --- */

void audit_take_receipts(Sim *sim);

/* --- audit_ends.c --- */

bool audit_check_waits(Sim *sim); /* false: no request waits */
void audit_end_conns(Sim *sim);

/* --- audit_counts.c --- */

/* The command and its first key: values and passwords stay out of reports. */
void audit_describe_request(const Asked *asked, Text *out);
void audit_describe_key(Slice key, Text *out); /* after a space */
void audit_count_reply(Sim *sim, Dealings *dealings, SimSpan took);
/* `asked` may be NULL; an empty `kind` is not an error that the program sees. */
void audit_count_error(Sim *sim, Dealings *dealings, RealEnd end, Slice kind, const Asked *asked,
                       Slice reply);
/* A request has ended, other than by a redirection. */
typedef enum Attempt { ATTEMPT_SUCCEEDED, ATTEMPT_FAILED, ATTEMPT_REJECTED } Attempt;
/* Returns whether the same request has failed before. */
bool audit_note_attempt(Sim *sim, const Dealings *dealings, const Asked *asked, Attempt attempt);
void audit_end_failures(Sim *sim);
void audit_record_errors(Sim *sim);
void audit_record_replies(Sim *sim);

/* --- audit_unanswered.c --- */

typedef struct Transaction { /* of a connection */
    uint64_t digest;         /* of its queued writes; 0: none */
    bool is_open;
} Transaction;

static inline bool ends_transaction(const CommandRow *row)
{
    return command_is(row, COMMAND_EXEC) || command_is(row, COMMAND_DISCARD) ||
           command_is(row, COMMAND_RESET);
}

typedef struct EndedRequest {
    const Dealings *dealings;
    Transaction *transaction;
    const Asked *asked; /* with a reply, only its bytes and its row */
    uint64_t end;       /* as Receipt.request_end */
    SimTime sent;
} EndedRequest;

typedef struct Execution {
    WriteRef write; /* its first one; number 0: it has changed nothing */
    Lineage lineage;
    RequestEffect effect;
    bool is_done;
} Execution;

/* Each request of a connection goes to one of these, in order. `write` is the first one of the receipt, or NULL. */
void unanswered_note_reply(Sim *sim, const EndedRequest *request, const Receipt *receipt,
                           const WriteRef *write);
void unanswered_note_failure(Sim *sim, const EndedRequest *request, Conn *conn, const char *kind);
/* For a connection whose requests have failed: its server has ended one, or is about to read. */
void unanswered_note_receipt(Sim *sim, Conn *conn, const Receipt *receipt, const WriteRef *write);
void unanswered_on_input(Sim *sim, const Conn *conn);
/* Does the cluster have both, and has the later one had a further effect? */
bool execution_is_duplicated(Judging *judging, const Execution *own, const Execution *retry);

/* --- audit_repeats.c --- */

/* A success ends a wait for this node. */
void repeats_note_recovery(Sim *sim, const Dealings *dealings, SimTime began);
/* The request has changed data, and has got its reply. */
void repeats_note_write(Sim *sim, const EndedRequest *request, uint64_t digest,
                        const Execution *execution);

/* --- audit_writes.c --- */

Judging *judging_create(const Sim *sim);
void judging_destroy(Judging *judging);
/* Is the write, which has led to `lineage`, part of the data that clients are served from? */
bool judging_has_write(Judging *judging, WriteRef write, Lineage lineage);

/* --- audit_outages.c --- */

typedef enum OutageScope { OUTAGE_OF_SHARD, OUTAGE_OF_SLOT, OUTAGE_OF_WRITES } OutageScope;
bool audit_node_answers(const Sim *sim, HostId host);
/* A request for this slot, or for none, has been failing since then. */
void outage_note_failure(Sim *sim, Dealings *dealings, uint32_t slot, OutageScope scope,
                         SimTime since);
/* The same for one that still waits; the program last used its connection at `last_sent`. */
void outage_note_wait(Sim *sim, Dealings *dealings, uint32_t slot, SimTime since,
                      SimTime last_sent);
void outage_note_disconnect(Sim *sim, Dealings *dealings);
void outage_note_topology_request(Sim *sim, const Dealings *dealings);
/* A node has replied MOVED for this slot. */
void outage_note_redirection(Sim *sim, Dealings *target, uint32_t slot);
/* The node has replied to a request with a key. Returns whether a success must be noted even without an outage. */
bool outage_note_reply(Sim *sim, Dealings *dealings);
void outage_note_success(Sim *sim, Dealings *dealings, const Asked *asked);
bool outages_on_tick(Sim *sim); /* false: there is nothing to follow */
void outages_record(Sim *sim);
void outages_end(Sim *sim);
bool outage_lasts(const Sim *sim, const Dealings *dealings);

/* --- audit_recovery.c --- */

typedef enum OutageEnd { OUTAGE_RECOVERED, OUTAGE_LEFT_OPEN } OutageEnd;
void recovery_on_served_tick(Sim *sim, const Dealings *dealings);
void recovery_on_outage_end(Sim *sim, const Dealings *dealings, OutageEnd end);
/* The audit stops waiting for the success of this request. */
void recovery_note_unsuccessful(Sim *sim, Program *program, const FailedRequest *request);

#endif
