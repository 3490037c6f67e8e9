/* audit_unanswered.c -- This file finds whether writes without a reply were executed and retried (audit_unanswered.h).
 *
 * A frozen node executes a request long after its client has given up, so the connection keeps a reference to the
 * writes that have no receipt yet. Results are decided on demand, since a failover can still discard an execution. */
#include "sim/world/audit/audit_unanswered.h"

#include "sim/base/hash/hash.h"
#include "sim/base/hash/sha1.h"
#include "sim/base/hash/xxh3.h"
#include "sim/store/types/dict.h"
#include "sim/world/audit/audit_internal.h"

#include <string.h>

#define RECENT_PLACES 65536u

/* A write that got no reply. Links between such writes hold 1 + an array index, or 0 for none. */
typedef struct Entry {
    uint64_t digest, request_end;
    SimTime sent, failed, retried;
    const ClientNodeStats *stats;
    const WriteTally *values; /* how the program uses the command; NULL if it adds no values */
    const char *kind;
    Text request;
    Execution own, retry;
    uint32_t conn;
    /* 1 + the index of this write's retry, if that got no reply either; otherwise 0 */
    uint32_t failed_retry;
    uint32_t next_equal; /* 1 + the index of the next identical unanswered write; 0: none */
    bool is_ambiguous, lacks_key;
} Entry;

/* A linked list of the identical writes that got no reply and have not been retried yet. */
typedef struct RetryQueue {
    uint32_t first, last;
} RetryQueue;

struct Unanswered {
    ARRAY_OF(Entry) entries;
    uint64_t untracked;
    Dict *queues; /* by hash of the request: the unanswered writes that await a retry */
    /* hashes of recent writes that were not retries of a failed one */
    uint32_t recent[RECENT_PLACES];
};

static Unanswered *state_of(Sim *sim)
{
    Audit *audit = sim->audit;
    if (audit->unanswered) return audit->unanswered;
    audit->unanswered = mem_alloc(sim->mem, sizeof(Unanswered));
    audit->unanswered->queues = dict_create(sim->mem);
    return audit->unanswered;
}

static Entry *entry_at(const Unanswered *state, uint32_t reference)
{
    return &state->entries.items[reference - 1];
}

/* --- equal requests --- */

/* Hashes a request. EVAL and EVALSHA of one script get the same digest, because a library sends the source again on a
 * new connection or after NOSCRIPT. */
static uint64_t digest_of(Sim *sim, const Asked *asked)
{
    Slices *words = &sim->audit->words;
    char hex[SHA1_HEX_SIZE + 1];
    uint32_t used;
    Error err;
    bool has_source = command_is(asked->row, COMMAND_EVAL);
    if (!has_source && !command_is(asked->row, COMMAND_EVALSHA)) return xxh3_of(asked->bytes);
    if (resp_take_request(asked->bytes, words, &sim->audit->scratch, &used, &err, sim->mem) !=
            RESP_DONE ||
        words->count < 2)
        return xxh3_of(asked->bytes);
    if (has_source) sha1_hex(words->items[1], hex);
    uint64_t digest = xxh3_of(has_source ? slice_of(hex) : words->items[1]);
    for (uint32_t i = 2; i < words->count; i++) digest = hash_u64(digest, xxh3_of(words->items[i]));
    return digest;
}

/* Returns the hash of the request if it is a write, or of the queued writes if it is an EXEC; otherwise 0. */
static uint64_t take_request(Sim *sim, const EndedRequest *request)
{
    Transaction *transaction = request->transaction;
    const CommandRow *row = request->asked->row;
    uint64_t digest = 0;
    if (command_is(row, COMMAND_MULTI)) {
        transaction->is_open = true;
    } else if (ends_transaction(row)) {
        if (command_is(row, COMMAND_EXEC)) digest = transaction->digest;
        *transaction = (Transaction){0};
    } else if (asked_writes(request->asked) && transaction->is_open) {
        transaction->digest = hash_u64(transaction->digest, digest_of(sim, request->asked));
    } else if (asked_writes(request->asked)) {
        digest = digest_of(sim, request->asked);
    }
    return digest == 0 ? 0 : hash_u64(digest, request->stats->program);
}

static void note_recent(Unanswered *state, uint64_t digest)
{
    state->recent[digest % RECENT_PLACES] = (uint32_t)(digest >> 32);
}

static bool is_recent(const Unanswered *state, uint64_t digest)
{
    return state->recent[digest % RECENT_PLACES] == (uint32_t)(digest >> 32);
}

/* --- retries --- */

static RetryQueue load_queue(const Unanswered *state, uint64_t digest)
{
    RetryQueue queue = {0};
    const DictEntry *found =
        dict_find(state->queues, (Slice){(const char *)&digest, sizeof(digest)});
    if (found) memcpy(&queue, found->value.chars, sizeof(queue));
    return queue;
}

static void store_queue(Sim *sim, uint64_t digest, RetryQueue queue)
{
    Dict *queues = sim->audit->unanswered->queues;
    Slice field = {(const char *)&digest, sizeof(digest)};
    bool is_new;
    if (queue.first == 0) dict_remove(queues, field, sim->mem);
    else
        dict_set_value(queues, dict_need(queues, field, &is_new, sim->mem),
                       (Slice){(const char *)&queue, sizeof(queue)}, sim->mem);
}

/* Returns the earlier failed write of which a request with this hash, sent at `sent`, is the retry; NULL if none. */
static Entry *match_retry(Sim *sim, uint64_t digest, SimTime sent)
{
    const Unanswered *state = state_of(sim);
    RetryQueue queue = load_queue(state, digest);
    Entry *match = NULL;
    if (queue.first == 0) return NULL;
    while (!match && queue.first > 0 && entry_at(state, queue.first)->failed <= sent) {
        Entry *entry = entry_at(state, queue.first);
        queue.first = entry->next_equal;
        if (sent - entry->failed <= RETRY_WITHIN) match = entry;
    }
    store_queue(sim, digest, queue);
    if (match) match->retried = sent;
    return match;
}

static void add_entry(Sim *sim, const Entry *entry)
{
    Unanswered *state = sim->audit->unanswered;
    RetryQueue queue = load_queue(state, entry->digest);
    array_push(sim->mem, &state->entries, *entry);
    if (queue.first == 0) {
        queue.first = state->entries.count;
    } else {
        entry_at(state, queue.last)->next_equal = state->entries.count;
        note_recent(state, entry->digest);
    }
    queue.last = state->entries.count;
    store_queue(sim, entry->digest, queue);
}

/* --- hooks --- */

/* A request with an error reply still counts as executed if it wrote, because a script can fail after changing data. */
static Execution execution_of(const Receipt *receipt, const WriteRef *write)
{
    Execution execution = {.lineage = receipt->lineage,
                           .effect = receipt->effect,
                           .is_done = write || receipt->error.size == 0};
    if (write) execution.write = *write;
    return execution;
}

void unanswered_note_reply(Sim *sim, const EndedRequest *request, const Receipt *receipt,
                           const WriteRef *write)
{
    uint64_t digest = take_request(sim, request);
    if (command_is(receipt->row, COMMAND_MULTI)) request->transaction->is_open = receipt->is_queued;
    if (digest == 0) return;
    Execution execution = execution_of(receipt, write);
    if (!execution.is_done) return;
    Entry *first = match_retry(sim, digest, request->sent);
    if (first) first->retry = execution;
    else note_recent(state_of(sim), digest);
    if (first) repeats_note_recovery(sim, first->stats, first->sent);
    bool is_judged_here = first && first->own.is_done;
    if (write && !is_judged_here) repeats_note_write(sim, request, digest, &execution);
}

void unanswered_note_failure(Sim *sim, const EndedRequest *request, Conn *conn, const char *kind)
{
    uint64_t digest = take_request(sim, request);
    if (digest == 0) return;
    Unanswered *state = state_of(sim);
    if (state->entries.count == UNANSWERED_MAX) {
        state->untracked++;
        return;
    }
    Entry entry = {.digest = digest,
                   .request_end = request->end,
                   .sent = request->sent,
                   .failed = sim->now,
                   .retried = SIM_TIME_NEVER,
                   .stats = request->stats,
                   .values = repeats_value_tally(sim, request->stats->program, request->asked->row),
                   .kind = kind,
                   .request.mem = sim->mem,
                   .conn = conn->number,
                   .is_ambiguous = is_recent(state, digest),
                   .lacks_key = !request->asked->key.chars};
    audit_describe_request(request->asked, &entry.request);
    Entry *first = match_retry(sim, digest, request->sent);
    if (first) first->failed_retry = state->entries.count + 1;
    add_entry(sim, &entry);
    if (conn->unanswered == 0) conn->unanswered = state->entries.count;
}

/* Notes that an unanswered write ran after all. A connection's entries are adjacent: its requests fail together. */
void unanswered_note_receipt(Sim *sim, Conn *conn, const Receipt *receipt, const WriteRef *write)
{
    const Unanswered *state = sim->audit->unanswered;
    while (conn->unanswered > 0) {
        Entry *entry = entry_at(state, conn->unanswered);
        if (entry->request_end > receipt->request_end) return;
        bool is_last = conn->unanswered == state->entries.count || entry[1].conn != entry->conn;
        conn->unanswered = is_last ? 0 : conn->unanswered + 1;
        if (entry->request_end < receipt->request_end) continue;
        entry->own = execution_of(receipt, write);
        if (!write || !entry->lacks_key) continue;
        const KeyHistory *key = provenance_find_key(sim->observer.provenance, *write);
        if (key) audit_describe_key((Slice){key->name, key->size}, &entry->request);
    }
}

void unanswered_on_input(Sim *sim, const Conn *conn)
{
    const Entry *entry = entry_at(sim->audit->unanswered, conn->unanswered);
    server_want_receipts(world_host(sim, conn->to)->server, conn->number, entry->stats->program,
                         &sim->audit->receipts);
}

/* --- results --- */

static UnansweredResult judge_execution(Judging *judging, const Execution *execution)
{
    if (!execution->is_done) return UNANSWERED_NOT_EXECUTED;
    if (execution->write.number == 0) return UNANSWERED_NO_CHANGE;
    return judging_has_write(judging, execution->write, execution->lineage) ? UNANSWERED_APPLIED
                                                                            : UNANSWERED_DISCARDED;
}

/* Returns whether executing a write and its retry was idempotent or a duplicate. The retry may have executed first. */
static UnansweredResult compare_executions(const Execution *own, const Execution *retry)
{
    bool is_idempotent = own->write.number < retry->write.number
                             ? idempotence_holds(own->effect, retry->effect)
                             : idempotence_holds(retry->effect, own->effect);
    return is_idempotent ? UNANSWERED_IDEMPOTENT : UNANSWERED_DUPLICATED;
}

bool execution_is_duplicated(Judging *judging, const Execution *own, const Execution *retry)
{
    return judge_execution(judging, own) == UNANSWERED_APPLIED &&
           judge_execution(judging, retry) == UNANSWERED_APPLIED &&
           compare_executions(own, retry) == UNANSWERED_DUPLICATED;
}

static UnansweredResult judge_entry(Judging *judging, const Unanswered *state, const Entry *entry)
{
    UnansweredResult result = judge_execution(judging, &entry->own);
    if (result != UNANSWERED_APPLIED) return result;
    for (const Entry *at = entry; at;) {
        const Entry *next = at->failed_retry > 0 ? entry_at(state, at->failed_retry) : NULL;
        const Execution *retry = next ? &next->own : &at->retry;
        UnansweredResult again = judge_execution(judging, retry);
        if (again == UNANSWERED_APPLIED) return compare_executions(&entry->own, retry);
        if (again == UNANSWERED_NO_CHANGE) result = UNANSWERED_IDEMPOTENT;
        at = next;
    }
    return result;
}

uint64_t sim_audit_unanswered(const Sim *sim, UnansweredWrites *writes)
{
    const Unanswered *state = sim->audit ? sim->audit->unanswered : NULL;
    if (!state || state->entries.count == 0) return 0;
    Judging *judging = judging_create(sim);
    for (uint32_t i = 0; i < state->entries.count; i++) {
        const Entry *entry = &state->entries.items[i];
        UnansweredWrite write = {.program = sim->audit->programs.items[entry->stats->program].name,
                                 .request = text_chars(&entry->request),
                                 .kind = entry->kind,
                                 .sent = entry->sent,
                                 .failed = entry->failed,
                                 .retried = entry->retried,
                                 .node = entry->stats->host,
                                 .result = judge_entry(judging, state, entry),
                                 .is_ambiguous =
                                     entry->is_ambiguous || is_recent(state, entry->digest)};
        write.is_unique = !write.is_ambiguous && repeats_are_values_unique(entry->values);
        array_push(NULL, writes, write);
    }
    judging_destroy(judging);
    return state->untracked;
}
