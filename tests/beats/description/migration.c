/* migration.c -- the sentences that describe the migration figure, with their predicates; see sentence.h. */
#include "sim/base/keyslot.h"
#include "tests/beats/description/reading.h"
#include "viz/scene/request.h"

#include <string.h>

static TraceRecord last_record(const Sentence *sentence, int type)
{
    Records records = sentence_records(sentence, type);
    TraceRecord record;
    return records_take_last(&records, &record) ? record : (TraceRecord){0};
}

/* Returns the slot that the script has named, or else the one that began to move last. */
static uint32_t slot_of(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    TraceRecord opened = last_record(sentence, TRACE_SLOT_OPENED),
                atomic = last_record(sentence, TRACE_ATOMIC_MIGRATION);
    TraceText key;
    uint32_t slot;
    if (figure_number(&options, "slot", SLOT_COUNT - 1, &slot)) return slot;
    if (figure_option(&options, "key", 0, &key)) return keyslot_of(key.chars, key.size);
    if (atomic.seq <= opened.seq) return opened.u.SLOT_OPENED.slot;
    return bitset_next(bitpool_words(sentence->state->slots, atomic.u.ATOMIC_MIGRATION.slots),
                       SLOT_COUNT, 0);
}

/* --- the two nodes --- */

/* Returns the host's MIGRATING or IMPORTING state of the slot, or NULL. */
static const OpenSlotState *mark_of(const Sentence *sentence, HostId host, bool importing)
{
    const OpenSlotStates *open = &sentence->state->hosts.items[host].open_slots;
    for (uint32_t i = 0; i < open->count; i++) {
        if (open->items[i].slot == slot_of(sentence) && open->items[i].importing == importing)
            return &open->items[i];
    }
    return NULL;
}

/* Whether a record says that the slot migrates from one host to the other. */
static bool has_migrated(const Sentence *sentence, HostId source, HostId target)
{
    uint32_t slot = slot_of(sentence);
    TraceRecord record;
    Records marks = sentence_records(sentence, TRACE_SLOT_OPENED),
            steps = sentence_records(sentence, TRACE_ATOMIC_MIGRATION);
    while (records_take_last(&marks, &record) || records_take_last(&steps, &record)) {
        bool is_atomic = record.type == TRACE_ATOMIC_MIGRATION;
        bool importing =
            is_atomic ? record.u.ATOMIC_MIGRATION.importing : record.u.SLOT_OPENED.importing;
        HostId peer = state_host_of(sentence->state, is_atomic ? record.u.ATOMIC_MIGRATION.peer
                                                               : record.u.SLOT_OPENED.peer);
        if ((is_atomic || record.u.SLOT_OPENED.slot == slot) &&
            record.host == (importing ? target : source) && peer == (importing ? source : target))
            return true;
    }
    return false;
}

/* Before a migration begins, or after a failover, the script chooses the two nodes. */
static bool are_source_and_target(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    HostId source = reading_host(sentence, 0), target = reading_host(sentence, 1);
    if (mark_of(sentence, source, false) || mark_of(sentence, target, true))
        return has_migrated(sentence, source, target) ||
               reading_claims(sentence->state, source, slot_of(sentence));
    if (mark_of(sentence, source, true) || mark_of(sentence, target, false)) return false;
    return has_migrated(sentence, source, target) ||
           (figure_has_node(&options, source) && figure_has_node(&options, target));
}

static bool nothing_migrates(const Sentence *sentence)
{
    for (uint32_t host = 0; host < sentence->state->hosts.count; host++) {
        if (sentence->state->hosts.items[host].open_slots.count > 0) return false;
    }
    return true;
}

static bool owns_atomic_slots(const Sentence *sentence)
{
    SlotsId slots = last_record(sentence, TRACE_ATOMIC_MIGRATION).u.ATOMIC_MIGRATION.slots;
    return bitpool_members(sentence->state->slots, slots) == sentence->numbers[0] &&
           reading_claims(sentence->state, reading_host(sentence, 0), slot_of(sentence));
}

static bool changes_owner(const Sentence *sentence)
{
    return are_source_and_target(sentence) &&
           reading_claims(sentence->state, reading_host(sentence, 1), slot_of(sentence));
}

static bool marks_slot(const Sentence *sentence)
{
    return mark_of(sentence, reading_host(sentence, 0), sentence->choices[0] == 1) != NULL;
}

static bool has_epoch(const Sentence *sentence)
{
    return (double)state_own_entry(sentence->state, reading_host(sentence, 0))->epoch ==
           sentence->numbers[0];
}

static bool is_cut(const Sentence *sentence)
{
    return !state_reachable_both_ways(sentence->state, reading_host(sentence, 0),
                                      reading_host(sentence, 1));
}

/* Returns the last record in which any host has reached a step of an atomic migration, or a blank one. */
static TraceRecord atomic_step(const Sentence *sentence, AtomicStep step)
{
    TraceRecord record;
    for (Records steps = sentence_records(sentence, TRACE_ATOMIC_MIGRATION);
         records_take_last(&steps, &record);) {
        if (record.u.ATOMIC_MIGRATION.step == step) return record;
    }
    return (TraceRecord){0};
}

static bool has_paused(const Sentence *sentence)
{
    TraceRecord last = records_last_of(sentence_records(sentence, TRACE_ATOMIC_MIGRATION),
                                       reading_host(sentence, 0));
    double seconds =
        (double)(sentence->checker->model->time - atomic_step(sentence, ATOMIC_PAUSES).time) /
        SIM_SEC;
    return last.seq > 0 && !last.u.ATOMIC_MIGRATION.importing &&
           last.u.ATOMIC_MIGRATION.step >= ATOMIC_PAUSES &&
           reading_is_near(sentence->numbers[0], seconds, 1);
}

typedef enum Rule {
    RULE_OWNER,
    RULE_MIGRATING,
    RULE_IMPORTING,
    RULE_REDIRECTS,
    RULE_COPIES,
    RULE_FROZEN,
    RULE_REFUSES
} Rule;

static bool follows_rule(const Sentence *sentence)
{
    HostId host = reading_host(sentence, 0);
    const HostState *process = &sentence->state->hosts.items[host];
    bool claims = reading_claims(sentence->state, host, slot_of(sentence));
    switch ((Rule)sentence->argument) {
    case RULE_OWNER: return claims && !mark_of(sentence, host, false);
    case RULE_MIGRATING: return claims && mark_of(sentence, host, false);
    case RULE_IMPORTING: return !claims && mark_of(sentence, host, true);
    case RULE_REDIRECTS: return !claims;
    case RULE_COPIES: return !claims && atomic_step(sentence, ATOMIC_CONNECTS).seq > 0;
    case RULE_FROZEN: return process->status == PROCESS_IS_FROZEN;
    case RULE_REFUSES: return observed_result(process, ACCESS_WRITE) != RESULT_SERVED;
    }
    return false;
}

/* --- keys --- */

/* What the KEY_CHANGED records say of the keys of the slot, or of one of them, at one host. */
typedef struct Holdings {
    uint32_t stored, gone; /* keys that the host has, and that it had */
    uint32_t total,
        harmed; /* keys that have existed anywhere and were not deleted; those of them that no host has */
    FigureText value;
} Holdings;

static Holdings holdings_of(const Sentence *sentence, HostId host, const char *name)
{
    ARRAY_OF(TraceText) names = {0};
    Holdings holdings = {0};
    uint32_t slot = slot_of(sentence);
    TraceRecord record;
    for (Records all = sentence_records(sentence, TRACE_KEY_CHANGED);
         records_take_first(&all, &record);) {
        TraceText key = record.u.KEY_CHANGED.key;
        bool is_wanted = name ? trace_text_equal(key, trace_text(name))
                              : keyslot_of(key.chars, key.size) == slot;
        for (uint32_t i = 0; is_wanted && i < names.count; i++)
            is_wanted = !trace_text_equal(names.items[i], key);
        if (!is_wanted || !record.u.KEY_CHANGED.exists) continue;
        array_push(NULL, &names, key);
        uint64_t holders[BITSET_WORDS_HOSTS] = {0};
        bool had = false, is_deleted = false;
        Records later = all;
        do {
            const TraceKEY_CHANGED *change = &record.u.KEY_CHANGED;
            if (!trace_text_equal(change->key, key)) continue;
            if (change->exists) bitset_add(holders, record.host);
            else bitset_remove(holders, record.host);
            if (change->change == KEY_STORED) is_deleted = !change->exists;
            if (record.host == host) holdings.value = figure_text(change->value);
            had = had || record.host == host;
        } while (records_take_first(&later, &record));
        holdings.stored += bitset_has(holders, host);
        holdings.gone += had && !bitset_has(holders, host);
        holdings.total += !is_deleted;
        holdings.harmed += !is_deleted && !bitset_has(holders, host) && had;
    }
    array_deinit(NULL, &names);
    return holdings;
}

typedef enum KeyClaim { STORES, LACKS, HAS_LOST, MAY_HAVE_LOST } KeyClaim;

static bool holds_item(const Sentence *sentence, HostId host, const char *item)
{
    Sentence fields = {.state = sentence->state};
    KeyClaim claim = (KeyClaim)sentence->choices[0];
    if (sentence_match(&fields, "#(+|) more key(s|)", item)) {
        Holdings all = holdings_of(sentence, host, NULL);
        double count = fields.numbers[0];
        for (const char *at = sentence->texts[0]; *at; at++)
            count += strncmp(at, ", ", 2) == 0 || strncmp(at, " and ", 5) == 0;
        if (claim != STORES) return count <= all.gone;
        return fields.choices[0] == 0 ? count <= all.stored : count == all.stored;
    }
    bool has_value = sentence_match(&fields, "* with the value *", item);
    Holdings key = holdings_of(sentence, host, has_value ? fields.texts[0] : item);
    if (claim == STORES)
        return key.stored == 1 && (!has_value || strcmp(key.value.chars, fields.texts[1]) == 0);
    return claim == LACKS ? key.stored == 0 : key.gone == 1;
}

static bool holds_keys(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], holds_item);
}

/* Keys without records of their own are counted by the node. */
static bool holds_count(const Sentence *sentence)
{
    HostId host = reading_host(sentence, 0);
    Holdings all = holdings_of(sentence, host, NULL);
    const OpenSlotState *mark = mark_of(sentence, host, true);
    if (all.total == 0)
        return sentence->numbers[0] ==
               (mark ? mark->keys
                     : records_last_of(sentence_records(sentence, TRACE_ATOMIC_MIGRATION), host)
                           .u.ATOMIC_MIGRATION.keys);
    if (sentence->choices[0] == 0)
        return sentence->numbers[0] <= all.stored && sentence->numbers[1] <= all.total;
    return sentence->numbers[0] == all.stored && sentence->numbers[1] <= all.total &&
           sentence->numbers[1] >= all.stored;
}

static bool has_no_keys(const Sentence *sentence)
{
    for (uint32_t i = 0; i < sentence->still->objects.count; i++) {
        const DiagramObject *node = &sentence->still->objects.items[i];
        if (node->kind == OBJECT_NODE && holdings_of(sentence, node->host, NULL).stored > 0)
            return false;
    }
    return true;
}

static bool has_harmed_keys(const Sentence *sentence)
{
    uint32_t harmed = 0;
    for (uint32_t host = 0; host < sentence->state->hosts.count; host++)
        harmed += holdings_of(sentence, (HostId)host, NULL).harmed;
    return sentence->numbers[0] <= harmed;
}

static bool stream_lags(const Sentence *sentence)
{
    HostId source = reading_host(sentence, 0), target = reading_host(sentence, 1);
    ARRAY_OF(TraceText) names = {0};
    TraceRecord record;
    for (Records all = sentence_records(sentence, TRACE_KEY_CHANGED);
         records_take_first(&all, &record);) {
        TraceText key = record.u.KEY_CHANGED.key;
        bool is_new = keyslot_of(key.chars, key.size) == slot_of(sentence);
        for (uint32_t i = 0; is_new && i < names.count; i++)
            is_new = !trace_text_equal(names.items[i], key);
        if (!is_new) continue;
        Holdings own = holdings_of(sentence, source, figure_text(key).chars),
                 copy = holdings_of(sentence, target, figure_text(key).chars);
        if (own.stored != copy.stored ||
            (own.stored > 0 && strcmp(own.value.chars, copy.value.chars) != 0))
            array_push(NULL, &names, key);
    }
    bool holds = names.count == sentence->numbers[0] && has_migrated(sentence, source, target);
    array_deinit(NULL, &names);
    return holds;
}

/* --- messages and steps --- */

/* Whether the operator has sent a command with this first word to the host, or to any for HOST_NONE. */
static bool was_ordered(const Sentence *sentence, HostId host, const char *word)
{
    TraceRecord record;
    for (Records calls = sentence_records(sentence, TRACE_CALL_SENT);
         records_take_last(&calls, &record);) {
        if ((host == HOST_NONE || record.host == host) &&
            request_is_word(request_word(record.u.CALL_SENT.command, 0), word))
            return true;
    }
    return false;
}

static bool sends_across(const Sentence *sentence)
{
    enum { RESTORE, OK, ASK, CLAIM, GRANT };
    HostId sender = reading_host(sentence, 0), receiver = reading_host(sentence, 1);
    switch (sentence->choices[0]) {
    case RESTORE: return was_ordered(sentence, sender, "migrate");
    case OK:
        return was_ordered(sentence, receiver, "migrate") &&
               holdings_of(sentence, receiver, NULL).gone > 0;
    case ASK: return was_ordered(sentence, receiver, "migrate") && mark_of(sentence, sender, false);
    case CLAIM:
        return has_migrated(sentence, receiver, sender) &&
               reading_claims(sentence->state, sender, slot_of(sentence));
    default:
        return has_migrated(sentence, sender, receiver) &&
               atomic_step(sentence, ATOMIC_GRANTS).seq > 0;
    }
}

static bool moves_back(const Sentence *sentence)
{
    return was_ordered(sentence, reading_host(sentence, 0), "migrate") &&
           has_migrated(sentence, reading_host(sentence, 1), reading_host(sentence, 0));
}

/* The node does not run, or the last command of the sender has not ended with a reply from that node. */
static bool has_no_reply(const Sentence *sentence)
{
    HostId client = reading_host(sentence, 0), node = reading_host(sentence, 1);
    bool is_operator = client == HOST_NONE;
    TraceRecord sent = records_last_of(
                    sentence_records(sentence, is_operator ? TRACE_CALL_SENT : TRACE_REQUEST_SENT),
                    is_operator ? node : client),
                record;
    if (sentence->state->hosts.items[node].status != PROCESS_RUNNING) return true;
    Records ends = records_between(&sentence->checker->index->records,
                                   is_operator ? TRACE_CALL_REPLIED : TRACE_REQUEST_ENDED, sent.seq,
                                   sentence->state->seq);
    while (records_take_first(&ends, &record)) {
        TraceText reply = is_operator ? record.u.CALL_REPLIED.reply : record.u.REQUEST_ENDED.reply;
        bool is_own = is_operator ? record.u.CALL_REPLIED.call == sent.u.CALL_SENT.call
                                  : record.u.REQUEST_ENDED.call == sent.u.REQUEST_SENT.call &&
                                        record.u.REQUEST_ENDED.to == node;
        if (is_own && reply.size > 0 && strchr("+:$*_", reply.chars[0])) return false;
    }
    return sent.seq > 0;
}

/* Whether the client got this kind of redirect. After MOVED, its map must have changed since. */
static bool follows_redirect(const Sentence *sentence)
{
    bool is_ask = sentence->choices[0] == 0;
    HostId client = reading_host(sentence, 0);
    uint64_t changed = records_last_of(sentence_records(sentence, TRACE_CLIENT_MAP), client).seq;
    TraceRecord record;
    for (Records all = sentence_records(sentence, TRACE_REDIRECTED);
         records_take_last(&all, &record);) {
        if (record.host == client && record.u.REDIRECTED.ask == is_ask &&
            (is_ask || changed > record.seq))
            return sentence->choices[1] == sentence->choices[0];
    }
    return false;
}

static bool has_no_redirect(const Sentence *sentence)
{
    TraceRecord record;
    for (Records all = sentence_records(sentence, TRACE_REDIRECTED);
         records_take_last(&all, &record);) {
        const TraceREDIRECTED *redirect = &record.u.REDIRECTED;
        if (redirect->slot == slot_of(sentence) && redirect->ask == (sentence->choices[0] == 0) &&
            state_runs_node(&sentence->state->hosts.items[redirect->to]) &&
            record.seq > reading_options(sentence).scene.seq)
            return false;
    }
    return true;
}

static bool is_killed(const Sentence *sentence)
{
    TraceRecord end = last_record(sentence, TRACE_OPERATION_ENDED);
    return end.seq > 0 && !end.u.OPERATION_ENDED.done;
}

/* The step must have begun. The last one begins when a node that imported the slot claims it. */
static bool has_reached_step(const Sentence *sentence)
{
    static const AtomicStep atomic[] = {ATOMIC_CONNECTS, ATOMIC_COPIES, ATOMIC_PAUSES,
                                        ATOMIC_GRANTS};
    uint32_t step = sentence->choices[1], slot = slot_of(sentence);
    TraceRecord record;
    if (sentence->argument)
        return atomic_step(sentence, atomic[step % 4]).seq > 0 ||
               (step == 3 && atomic_step(sentence, ATOMIC_DONE).seq > 0);
    for (Records marks = sentence_records(sentence, TRACE_SLOT_OPENED);
         records_take_last(&marks, &record);) {
        const TraceSLOT_OPENED *mark = &record.u.SLOT_OPENED;
        HostId target = mark->importing ? record.host : state_host_of(sentence->state, mark->peer);
        if (mark->slot != slot) continue;
        if (step < 2 && mark->importing == (step == 0)) return true;
        if (step == 2 &&
            (sentence->choices[0] == 2 || was_ordered(sentence, HOST_NONE, "migrate") ||
             holdings_of(sentence, target, NULL).stored > 0))
            return true;
        if (step > 2 && reading_claims(sentence->state, target, slot)) return true;
    }
    return false;
}

#define STEP "The migration (is at|has completed|has failed at) step "

const SentencePattern migration_sentences[] = {
    {"No slot is migrating.", nothing_migrates, 0},
    {"The source of the migration is @, and its target is @.", are_source_and_target, 0},
    {"@ owns the # slots of the migration.", owns_atomic_slots, 0},
    {"The owner changes from @ to @.", changes_owner, 0},
    {"@ marks the slot as (MIGRATING|IMPORTING).", marks_slot, 0},
    {"@ has epoch #.", has_epoch, 0},
    {"@ has paused writes.", has_paused, 0},
    {"@ has paused writes for # s.", has_paused, 0},
    {"The note on @ reads: Writes wait for the switch.", has_paused, 0},
    {"The note on @ reads: It (still serves every key|serves every request).", follows_rule,
     RULE_OWNER},
    {"The note on @ reads: (It serves the keys it still has|Key not here? It replies ASK|Only some "
     "keys here? TRYAGAIN).",
     follows_rule, RULE_MIGRATING},
    {"The note on @ reads: It (expects redirected clients|serves only after ASKING).", follows_rule,
     RULE_IMPORTING},
    {"The note on @ reads: It replies MOVED.", follows_rule, RULE_REDIRECTS},
    {"The note on @ reads: It only stores copies.", follows_rule, RULE_COPIES},
    {"The note on @ reads: It is frozen.", follows_rule, RULE_FROZEN},
    {"The note on @ reads: It *.", follows_rule, RULE_REFUSES},
    {"The network between @ and @ is cut.", is_cut, 0},
    {"@ (stores|lacks|has lost|may have lost) *.", holds_keys, 0},
    {"@ holds # of (at least |)# key(s|).", holds_count, 0},
    {"The slot has no keys.", has_no_keys, 0},
    {"A warning says \"# key(s|) (lost|at risk)\".", has_harmed_keys, 0},
    {"The (snapshot|stream) from @ to @ is labelled \"# (key|change)(s|) under way\".", stream_lags,
     0},
    {"The (snapshot|stream) from @ to @ is labelled \"(every key is copied|no change is left)\".",
     stream_lags, 0},
    {"The map of @ assigns slot # to @.", reading_map_assigns, 0},
    {"@ sends \"(RESTORE|OK|ASK|claim|grant)\" to @ (during that MIGRATE|as the new owner|at the "
     "end of the stream).",
     sends_across, 0},
    {"@ is told to move keys back to @.", moves_back, 0},
    {"@ gets no reply from @.", has_no_reply, 0},
    {"@ waits for @ to reply.", has_no_reply, 0},
    {"One panel shows that (ASK applies to this request only|MOVED applies from now on).",
     sentence_is_of_kind, FIGURE_MIGRATION},
    {"After (ASK|MOVED), the map of @ (does not change|is updated).", follows_redirect, 0},
    {"No client has followed (ASK|MOVED).", has_no_redirect, 0},
    {"redis-cli has been killed.", is_killed, 0},
    {STEP "(1, \"IMPORTING|2, \"MIGRATING|3, \"MIGRATE|4, \"NODE|4, \"ADDSLOTS)\".",
     has_reached_step, false},
    {STEP "(1, \"connect|2, \"copy keys|3, \"pause writes|4, \"switch owner|1, \"snapshot|2, "
          "\"stream)\".",
     has_reached_step, true},
    {0}};
