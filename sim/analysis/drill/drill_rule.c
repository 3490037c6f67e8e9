/* drill_rule.c -- see drill_rule.h. */
#include "sim/analysis/drill/drill_rule.h"

#include "sim/base/text/scan.h"

#include <math.h>

typedef struct Ruling {
    const DrillSetting *setting;
    const Verdict *verdict;
    const RunFacts *facts;
    DrillOutcome *outcome;
} Ruling;

static bool is_too_long(const Verdict *verdict)
{
    return verdict->counted_outage.to - verdict->counted_outage.from > DRILL_OUTAGE_MAX;
}

static bool is_ongoing(const Verdict *verdict)
{
    return verdict->unwritable_slots > 0 || verdict->ongoing > DRILL_OUTAGE_MAX;
}

/* Only a drill during an operation prints repairs. The other one prints how to prevent the harm. */
uint32_t rule_needs(const DrillSetting *setting, const Verdict *basic)
{
    uint32_t parts = VERDICT_BASELINE;
    bool needs_repair = setting->is_during && (is_ongoing(basic) || basic->open_slots > 0);
    if (needs_repair) parts |= VERDICT_OUTLOOK | VERDICT_REPAIRS;
    if (is_ongoing(basic)) parts |= VERDICT_CAUSES;
    else if (is_too_long(basic)) parts |= VERDICT_PAST_CAUSES;
    if (needs_repair || basic->lost.writes + basic->hidden.writes > 0) parts |= VERDICT_LAST_WRITES;
    return parts;
}

/* --- the rule --- */

static double seconds_of(SimSpan span)
{
    return round((double)span / 1e3) / 1e6;
}

/* Data in slots that are not served is only hidden. A repair shows whether it comes back. */
static void count_data(const Verdict *verdict, DrillOutcome *outcome)
{
    const Repair *repair = verdict_repair(verdict);
    MissingData missing = verdict->lost;
    bool is_final = repair || verdict->unreadable_slots == 0;
    if (is_final) {
        missing.keys += verdict->hidden.keys + (repair ? repair->change.keys : 0);
        /* The change also counts readable writes that the repair has replicated. */
        int64_t hidden = verdict->hidden.writes + (repair ? repair->change.writes : 0);
        missing.writes += hidden > 0 ? hidden : 0;
    }
    if (is_final)
        outcome->last_writes = fmax(fmin((double)missing.writes, (double)verdict->last.writes), 0);
    outcome->counted_keys = fmax((double)(missing.keys - verdict->last.keys), 0);
    outcome->counted_writes = fmax((double)(missing.writes - verdict->last.writes), 0);
    outcome->evicted_keys = (double)verdict->impact.evicted;
    outcome->baseline_evictions = (double)verdict->baseline_evictions;
}

/* Returns the first operation that has not succeeded, or nullptr. An operation can be a part of another. */
static const VerdictOperation *count_operations(const Verdict *verdict, DrillOutcome *outcome)
{
    const VerdictOperation *stopped = nullptr;
    SimTime counted_until = 0;
    SimSpan sum = 0;
    for (uint32_t i = 0; i < verdict->operations.count; i++) {
        const VerdictOperation *operation = &verdict->operations.items[i];
        const RunOperation *run = &operation->run;
        sum += clock_since(run->end.time, run->begin > counted_until ? run->begin : counted_until);
        if (run->end.time > counted_until) counted_until = run->end.time;
        if (operation->status == OPERATION_HAS_SUCCEEDED) continue;
        if (outcome->stopped_operations++ == 0) stopped = operation;
    }
    outcome->operations_s = seconds_of(sum);
    return stopped;
}

static uint32_t find_failures(const Verdict *verdict, const DrillOutcome *outcome)
{
    uint64_t baseline = verdict->baseline_evictions;
    bool is_disturbed = outcome->fault[0] != '\0';
    return (verdict->unwritable_slots > 0 ? FAILS_DOWN : 0) |
           (is_too_long(verdict) ? FAILS_OUTAGE : 0) |
           (outcome->counted_keys + outcome->counted_writes > 0 ? FAILS_LOSS : 0) |
           (verdict->impact.evicted > baseline + baseline / 10 + EVICTIONS_FEW ? FAILS_EVICTION
                                                                               : 0) |
           (outcome->stopped_operations > 0 && !is_disturbed ? FAILS_OPERATION : 0);
}

/* --- the causes --- */

static DrillCause cause_of(const Ruling *self, PlaceKind kind, HostId first, HostId second)
{
    const HostState *hosts = self->facts->outline.hosts.items;
    DrillCause cause = {.kind = kind, .slot = SLOT_COUNT};
    if (first != HOST_NONE) DRILL_COPY(cause.nodes[0], hosts[first].name);
    if (second != HOST_NONE) DRILL_COPY(cause.nodes[1], hosts[second].name);
    return cause;
}

static void add_cause(const Ruling *self, DrillCause cause, const char *id, const char *text)
{
    DRILL_COPY(cause.id, id);
    DRILL_COPY(cause.text, text);
    outcome_add_cause(self->outcome, &cause);
}

static void add_general_cause(const Ruling *self, PlaceKind kind, const char *id, const char *text)
{
    add_cause(self, cause_of(self, kind, HOST_NONE, HOST_NONE), id, text);
}

/* Runs are grouped by the first sentence, because the second can have a time that differs between them. */
static void add_diagnosed(const Ruling *self, DrillCause cause, const Cause *diagnosed)
{
    Text text = {};
    diagnosis_append_plain(&diagnosed->text, &text);
    Slice whole = slice_of(text_chars(&text));
    if (!self->setting->is_during) text_cut(&text, scan_find(scan_trim(whole, "."), 0, ". "));
    add_cause(self, cause, cause_id(diagnosed->kind), text_chars(&text));
    text_deinit(&text);
}

static bool has_exited(const Ruling *self, HostId host)
{
    const FaultList *faults = &self->facts->faults;
    for (uint32_t i = faults->all.count;
         i-- > 0 && faults->all.items[i].from >= self->verdict->period.from;) {
        const Fault *fault = &faults->all.items[i];
        if (fault->kind == FAULT_EXIT && (host == HOST_NONE || fault->host == host)) return true;
    }
    return false;
}

static DrillCause cause_without_replica(const Ruling *self, const Hosts *hosts)
{
    for (uint32_t i = 1; i < hosts->count; i++)
        if (has_exited(self, hosts->items[i]))
            return cause_of(self, PLACE_SHARD, hosts->items[0], HOST_NONE);
    return cause_of(self, PLACE_ALONE, hosts->items[0],
                    hosts->count > 1 ? hosts->items[hosts->count - 1] : HOST_NONE);
}

/* The weak place behind each diagnosed cause. A missing row is PLACE_UNDISTURBED, which here means none. */
static const PlaceKind places_of_causes[CAUSE_KIND_COUNT] = {
    [CAUSE_STALE_ADDRESSES] = PLACE_ADDRESSES, [CAUSE_TOO_FEW_VOTERS] = PLACE_MAJORITY,
    [CAUSE_NO_REPLICA] = PLACE_ALONE,          [CAUSE_IMPORT_BLOCKED] = PLACE_OPEN,
    [CAUSE_NO_FAILOVER] = PLACE_STUCK,         [CAUSE_NEVER_SYNCED] = PLACE_STUCK,
    [CAUSE_STALE_REPLICA] = PLACE_STUCK,       [CAUSE_VOTES_UNREACHABLE] = PLACE_STUCK,
    [CAUSE_SPLIT_VOTE] = PLACE_ELECTION,       [CAUSE_ELECTION_RETRY] = PLACE_ELECTION,
    [CAUSE_MIN_REPLICAS] = PLACE_REFUSES,      [CAUSE_MEMORY_FULL] = PLACE_REFUSES,
    [CAUSE_DISK_FULL] = PLACE_REFUSES,         [CAUSE_WRONG_ADDRESS] = PLACE_REFUSES,
    [CAUSE_CLIENT_PORT_CLOSED] = PLACE_REFUSES};

static void add_weak_place(const Ruling *self, PlaceKind kind, const Cause *diagnosed)
{
    const Hosts *hosts = &diagnosed->hosts;
    HostId first = hosts->count > 0 ? hosts->items[0] : HOST_NONE;
    HostId second = hosts->count > 1 ? hosts->items[1] : HOST_NONE;
    DrillCause cause = cause_of(self, kind, HOST_NONE, HOST_NONE);
    if (kind == PLACE_ALONE) cause = cause_without_replica(self, hosts);
    if (kind == PLACE_OPEN || kind == PLACE_STUCK) cause = cause_of(self, kind, second, first);
    if (kind == PLACE_OPEN) cause.slot = diagnosed->slot;
    if (kind == PLACE_REFUSES) cause = cause_of(self, kind, first, HOST_NONE);
    if (kind == PLACE_STUCK || kind == PLACE_REFUSES) add_diagnosed(self, cause, diagnosed);
    else add_cause(self, cause, cause_id(diagnosed->kind), "");
}

/* Adds the half-moved slots that have lost their source or their target, and returns whether there are any. */
static bool add_half_moved(const Ruling *self)
{
    bool is_found = false;
    for (uint32_t i = 0; i < self->setting->half_moved.count; i++) {
        const HalfMovedSlot *open = &self->setting->half_moved.items[i];
        if (!has_exited(self, open->source) && !has_exited(self, open->target)) continue;
        DrillCause cause = cause_of(self, PLACE_OPEN, open->source, open->target);
        cause.slot = open->slot;
        add_cause(self, cause, cause_id(CAUSE_OPEN_SLOT), "");
        is_found = true;
    }
    return is_found;
}

/* Adds the weak places behind an outage, and returns whether there are any. A refusal counts only if no primary is
 * missing, and a lost majority or lost addresses make all further causes irrelevant. */
static bool add_weak_places(const Ruling *self, const Diagnosis *diagnosis)
{
    uint32_t before = self->outcome->causes.count;
    for (int pass = 0; pass < 2 && self->outcome->causes.count == before; pass++) {
        for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
            const Cause *cause = &diagnosis->causes.items[i];
            PlaceKind kind = places_of_causes[cause->kind];
            if (!cause->is_decisive || kind == PLACE_UNDISTURBED || (kind == PLACE_REFUSES) != pass)
                continue;
            add_weak_place(self, kind, cause);
            if (kind == PLACE_ADDRESSES || kind == PLACE_MAJORITY) break;
        }
    }
    return self->outcome->causes.count > before ||
           (self->verdict->unwritable_slots > 0 && add_half_moved(self));
}

/* An open slot is decisive even if it fails only requests with several keys, so it is the main cause only if no other
 * slots are unserved. */
static const Cause *main_cause(const Verdict *verdict, const Diagnosis *diagnosis)
{
    bool are_open =
        verdict->unwritable_slots > 0 && verdict->unwritable_slots <= verdict->open_slots;
    const Cause *main = nullptr;
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        if (!cause->is_decisive) continue;
        if (cause->kind == CAUSE_OPEN_SLOT && are_open) return cause;
        if (cause->kind != CAUSE_OPEN_SLOT && !main) main = cause;
    }
    return main;
}

static void explain_outage(const Ruling *self)
{
    const Verdict *verdict = self->verdict;
    const Diagnosis *diagnosis =
        is_ongoing(verdict) ? &verdict->diagnosis : &verdict->outage_diagnosis;
    const Cause *main = main_cause(verdict, diagnosis);
    bool is_during = self->setting->is_during, is_down = verdict->unwritable_slots > 0;
    if (!is_during && (add_weak_places(self, diagnosis) || self->setting->was_down)) return;
    PlaceKind kind = !is_during ? PLACE_OTHER : is_down ? PLACE_OUTAGE : PLACE_LONG;
    if (main) {
        add_diagnosed(self, cause_of(self, kind, HOST_NONE, HOST_NONE), main);
    } else if (is_down) {
        add_general_cause(self, kind, cause_id(CAUSE_UNKNOWN), "The cause is unknown");
    } else {
        Text text = {};
        diagnosis_append_plain(&diagnosis->clients, &text);
        add_general_cause(self, PLACE_CLIENT, "client", text_chars(&text));
        text_deinit(&text);
    }
}

static bool has_missing_data(const Ruling *self, HostId host)
{
    const Observed *observed = &self->facts->outline.hosts.items[host].observed;
    return observed->lost_keys + observed->keys_at_risk + observed->discarded + observed->at_risk >
           0;
}

/* Returns a primary whose replica has taken over after its crash without all of its data, or HOST_NONE. */
static HostId find_lagging_shard(const Ruling *self)
{
    const Failovers *failovers = &self->facts->failovers;
    for (uint32_t i = 0; i < failovers->promotions.count; i++) {
        const Promotion *won = &failovers->promotions.items[i];
        if (won->time >= self->verdict->period.from && won->kind != FAILOVER_MANUAL &&
            won->replaced != HOST_NONE &&
            (has_missing_data(self, won->replaced) || has_missing_data(self, won->host)))
            return won->replaced;
    }
    return HOST_NONE;
}

static void explain_loss(const Ruling *self)
{
    HostId primary = find_lagging_shard(self);
    const char *id = primary != HOST_NONE ? "lag" : has_exited(self, HOST_NONE) ? "unsaved" : "";
    if (self->setting->is_during) {
        add_cause(self, cause_of(self, PLACE_LOSS, primary, HOST_NONE), id, "");
    } else if (self->outcome->counted_keys == 0) {
        add_general_cause(self, PLACE_WRITES, id,
                          primary != HOST_NONE ? "a replica was more than a second behind"
                                               : "they were not on disk when a primary restarted");
    } else if (!add_half_moved(self)) {
        add_cause(
            self,
            cause_of(self, primary != HOST_NONE ? PLACE_KEYS : PLACE_UNSAVED, primary, HOST_NONE),
            id, "");
    }
}

static void explain_operation(const Ruling *self, const VerdictOperation *stopped)
{
    bool has_failed = stopped->status == OPERATION_HAS_FAILED;
    add_general_cause(self, self->setting->is_during ? PLACE_UNDISTURBED : PLACE_OPERATOR,
                      stopped->failure.error,
                      has_failed ? text_chars(&stopped->failure.text)
                                 : "the operation has made no progress for an hour");
}

/* --- the repairs --- */

static DrillRepair describe_repair(const Repair *repair)
{
    DrillRepair described = {.lost_keys = repair->lost_keys};
    Text text = {};
    diagnosis_append_plain(&repair->title, &text);
    DRILL_COPY(described.title, text_chars(&text));
    text_clear(&text);
    diagnosis_append_plain(&repair->loss, &text);
    if (text.size == 0 && repair->had_keys) text_append(&text, "In the test, it lost no key.");
    if (text.size > 0 && repair->warning.size > 0) text_append(&text, " ");
    diagnosis_append_plain(&repair->warning, &text);
    DRILL_COPY(described.price, text_chars(&text));
    text_deinit(&text);
    return described;
}

static void describe_repairs(const Verdict *verdict, DrillOutcome *outcome)
{
    const Repair *best = verdict_repair(verdict), *worst = best;
    if (!best) return;
    for (uint32_t i = 0; i < verdict->diagnosis.repairs.count; i++) {
        const Repair *other = &verdict->diagnosis.repairs.items[i];
        if (other->is_tested && other->lost_keys > worst->lost_keys) worst = other;
    }
    outcome->repair = describe_repair(best);
    if (worst != best) outcome->harmful = describe_repair(worst);
}

void rule_apply(const DrillSetting *setting, const Verdict *verdict, const RunFacts *facts,
                DrillOutcome *outcome)
{
    Ruling self = {setting, verdict, facts, outcome};
    const VerdictOperation *stopped = count_operations(verdict, outcome);
    outcome->unwritable_slots = verdict->unwritable_slots;
    outcome->vacant_slots = verdict->vacant_slots;
    outcome->open_slots = verdict->open_slots;
    outcome->longest_outage_s =
        seconds_of(verdict->longest_outage.to - verdict->longest_outage.from);
    count_data(verdict, outcome);
    describe_repairs(verdict, outcome);
    uint32_t fails_by = outcome->fails_by = find_failures(verdict, outcome);

    if (setting->was_down && !setting->is_during) add_general_cause(&self, PLACE_DOWN, "", "");
    if (fails_by & FAILS_OPERATION) explain_operation(&self, stopped);
    if (fails_by & (FAILS_DOWN | FAILS_OUTAGE)) explain_outage(&self);
    /* The finding of a cluster that stays down has its loss too. */
    if (fails_by & FAILS_LOSS && !(fails_by & FAILS_DOWN)) explain_loss(&self);
    if (fails_by & FAILS_EVICTION) add_general_cause(&self, PLACE_EVICTION, "eviction", "");
    if (setting->is_during && verdict->open_slots > 0 && !(fails_by & (FAILS_DOWN | FAILS_LOSS)))
        add_general_cause(&self, PLACE_LEFT_OPEN, "", "");
}
