/* why_recorded.c -- This file gives the causes of a diagnosis their short sentences and data, and adds what else the
 * nodes have recorded (findings.h). Where a record says what a cause is, its sentence replaces that of the model. */
#include "sim/analysis/diagnosis/causes/findings.h"
#include "sim/analysis/diagnosis/recorded/recorded_internal.h"

#define COMPARED_MAX 3U /* a shortened diagnosis shows no more causes of one kind */

static void set_texts(Cause *cause, const TraceState *state, bool replaces)
{
    const char *addition = recorded_row(cause->recorded.form)->addition;
    recorded_append(&cause->recorded, state, &cause->brief);
    if (!addition && !replaces) return;
    text_clear(&cause->text);
    text_append(&cause->text, "%s", text_chars(&cause->brief));
    if (addition && *addition)
        recorded_append_template(&cause->recorded, addition, state, &cause->text);
}

static void set_hosts(Cause *cause, uint32_t host_count)
{
    const Clause *data = &cause->recorded.data;
    array_clear(&cause->hosts);
    for (uint32_t i = 0; i < host_count; i++)
        if (hosts_has(&data->who, i)) array_push(NULL, &cause->hosts, (HostId)i);
    for (uint32_t i = 0; i < host_count; i++)
        if (hosts_has(&data->other, i) && !hosts_has(&data->who, i))
            array_push(NULL, &cause->hosts, (HostId)i);
}

/* Returns the first form of a kind of cause, or RECORDED_NONE. */
static CauseForm form_of(CauseKind kind)
{
    for (uint32_t form = RECORDED_NONE + 1; form < RECORDED_COUNT && kind != CAUSE_UNKNOWN; form++)
        if (recorded_row((CauseForm)form)->kind == kind) return (CauseForm)form;
    return RECORDED_NONE;
}

static RecordedCause find_same(CauseQuery *query, const Cause *cause)
{
    RecordedCause found = {.form = form_of(cause->kind)};
    if (found.form == RECORDED_NONE) return found;
    if (recorded_row(found.form)->use == USE_DIAGNOSED) {
        found.data.who = hosts_one(cause->hosts.items[0]);
        found.data.other = hosts_one(cause->hosts.count > 1 ? cause->hosts.items[1] : HOST_NONE);
        found.data.slot = cause->slot;
        return found;
    }
    HostBits subjects = {{0}};
    for (uint32_t i = 0; i < cause->hosts.count; i++)
        bitset_add(subjects.words, cause->hosts.items[i]);
    recorded_set_subjects(query, &subjects);
    /* The model expects a blocked voter to return at once, but no failure is detected while it is needed. */
    if (cause->kind == CAUSE_AWAITING_TIMEOUT) {
        found = recorded_find(query, WHY_NO_FAILOVER);
        if (found.form == RECORDED_VOTERS_STOPPED) return found;
    }
    for (uint32_t question = 0; question < WHY_COUNT; question++) {
        found = recorded_find(query, (CauseQuestion)question);
        if (found.form != RECORDED_NONE && recorded_row(found.form)->kind == cause->kind)
            return found;
    }
    return (RecordedCause){.form = RECORDED_NONE};
}

static void attach(CauseQuery *query, Cause *cause)
{
    cause->recorded = find_same(query, cause);
    if (cause->recorded.form == RECORDED_NONE) return;
    CauseKind kind = recorded_row(cause->recorded.form)->kind;
    set_texts(cause, query->state, kind != cause->kind);
    if (cause->recorded.form != RECORDED_VOTERS_STOPPED || kind == cause->kind) return;
    set_hosts(cause, query->state->hosts.count);
    cause->kind = kind;
}

static void add_reason(Diagnosis *out, const CauseQuery *query, CauseQuestion question)
{
    Cause reason = {.recorded = recorded_find(query, question)};
    CauseForm form = reason.recorded.form;
    if (form == RECORDED_NONE) return;
    HostBits away = reason.recorded.data.who;
    hosts_remove_all(&away, query->majority.words);
    if (form == RECORDED_REPLICA_SUSPECTS && hosts_count(&away) == 0) return; /* it works */
    for (uint32_t i = 0; i < out->causes.count; i++)
        if (out->causes.items[i].recorded.form == form) return;
    reason.kind = recorded_row(form)->kind;
    set_texts(&reason, query->state, true);
    set_hosts(&reason, query->state->hosts.count);
    array_push(NULL, &out->reasons, reason);
}

static void list_successors(const Diagnosis *diagnosis, HostId successors[HOSTS_MAX])
{
    for (uint32_t host = 0; host < HOSTS_MAX; host++) successors[host] = HOST_NONE;
    for (EACH_ITEM(Cause, cause, &diagnosis->causes)) {
        if (cause->kind == CAUSE_SLOTS_LEFT_BEHIND && cause->hosts.count == 2)
            successors[cause->hosts.items[0]] = cause->hosts.items[1];
    }
}

void find_recorded(Findings *findings)
{
    static const CauseQuestion questions[] = {WHY_BLOCKED,    WHY_REFUSING, WHY_NO_FAILOVER,
                                              WHY_NOT_FAILED, WHY_ELECTING, WHY_DATA_MISSING};
    const Survey *survey = findings->survey;
    Diagnosis *out = findings->out;
    uint8_t counts[CAUSE_KIND_COUNT] = {0};
    HostBits members = {{0}};
    if (out->causes.count == 0 || survey->input->lists) return;
    TraceState state = survey->input->state;
    state.slots =
        (BitPool *)(uintptr_t)survey->input->slots; /* casts away const; it is only read */
    CauseQuery query = recorded_query(&state, NULL);
    HostId successors[HOSTS_MAX];
    list_successors(out, successors);
    query.successors = successors;
    for (Cause *cause = out->causes.items; cause < out->causes.items + out->causes.count; cause++) {
        if (cause->hosts.count == 0 || counts[cause->kind] == COMPARED_MAX) continue;
        counts[cause->kind]++;
        attach(&query, cause);
    }
    for (EACH_NODE(node, &survey->members)) bitset_add(members.words, survey->nodes[node].host);
    recorded_set_subjects(&query, &members);
    for (size_t i = 0; i < ARRAY_LENGTH(questions); i++) add_reason(out, &query, questions[i]);
}
