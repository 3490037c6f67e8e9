/* recorded.c -- This file prepares a query, passes a question to the function that answers it, and puts the answer into
 * words (recorded.h). */
#include "sim/analysis/diagnosis/recorded/recorded_internal.h"

#define EPOCH_MASK 0xFFFFFFFU /* the bits of an epoch that rank a witness */

const FormRow *recorded_row(CauseForm form)
{
    static const FormRow rows[RECORDED_COUNT] = {
#define FORM(NAME, id, kind, use, brief, addition)                                                 \
    [RECORDED_##NAME] = {id, CAUSE_##kind, USE_##use, brief, addition},
#include "sim/analysis/diagnosis/recorded/forms.def"
#undef FORM
    };
    SIM_ASSERT(form > RECORDED_NONE && form < RECORDED_COUNT);
    return &rows[form];
}

const char *recorded_id(CauseForm form)
{
    return recorded_row(form)->id;
}

const char *recorded_template(CauseForm form)
{
    return recorded_row(form)->brief;
}

CauseQuery recorded_query(const TraceState *state, const struct RunFacts *facts)
{
    CauseQuery query = {.state = state, .facts = facts};
    HostBits all = {{0}};
    for (uint32_t i = 0; i < state->hosts.count; i++) bitset_add(all.words, i);
    sides_find_majority(state, query.majority.words);
    recorded_set_subjects(&query, &all);
    return query;
}

/* The witness should be in the cluster of the first subject, reach a majority, and know of the latest election.
 * Among equals, the highest config epoch decides: a winner knows of its promotion before its voters do. */
void recorded_set_subjects(CauseQuery *query, const HostBits *subjects)
{
    const TraceState *state = query->state;
    uint32_t first = bitset_next(subjects->words, state->hosts.count, 0);
    NodeId node = first < state->hosts.count ? state->hosts.items[first].node : NODE_NONE;
    uint64_t best = 0;
    query->subjects = *subjects;
    query->witness = HOST_NONE;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        if (!state_runs_node(host) || host->size == 0) continue;
        /* Until its first tick, a node with an empty disk counts one primary, although it knows no owner of a slot. */
        const Belief *own = state_own_entry(state, (HostId)i);
        if (host->size == 1 && host->state != STATE_OK && own->slots == SLOTS_EMPTY &&
            own->primary == NODE_NONE)
            continue;
        bool knows = node < state->nodes.count && state_belief(state, (HostId)i, node)->known;
        uint64_t score = (uint64_t)knows << 63 | (uint64_t)hosts_has(&query->majority, i) << 62 |
                         (host->current_epoch & EPOCH_MASK) << 32 |
                         (uint64_t)!hosts_has(subjects, i) << 31 |
                         (uint64_t)(service_claim(state, (HostId)i) != SLOTS_EMPTY) << 30 |
                         (own->epoch & EPOCH_MASK) << 1 | 1U;
        if (score <= best) continue;
        best = score;
        query->witness = (HostId)i;
    }
}

void recorded_offer(RecordedCause *best, CauseForm form, const Clause *data)
{
    Clause *kept = &best->data;
    if (best->form == RECORDED_NONE || form < best->form) {
        *best = (RecordedCause){form, *data};
    } else if (form == best->form && recorded_row(form)->use == USE_SHARED && kept->n == data->n &&
               kept->m == data->m && hosts_equal(&kept->other, &data->other)) {
        hosts_add_all(&kept->who, data->who.words);
        if (data->t > kept->t) kept->t = data->t;
    }
}

RecordedCause recorded_find(const CauseQuery *query, CauseQuestion question)
{
    static void (*const finders[WHY_COUNT])(const CauseQuery *, RecordedCause *) = {
        [WHY_BLOCKED] = recorded_block,
        [WHY_NOT_FAILED] = recorded_detection,
        [WHY_NO_FAILOVER] = recorded_obstacle,
        [WHY_ELECTING] = recorded_election,
        [WHY_VOTE_REFUSED] = recorded_refused_vote,
        [WHY_NOT_REPLACED] = recorded_unreplaced,
        [WHY_TWO_OWNERS] = recorded_split_brain,
        [WHY_UNREPLICATED] = recorded_unreplicated,
        [WHY_DATA_MISSING] = recorded_missing_data,
        [WHY_SLOT_OPEN] = recorded_open_slot,
        [WHY_STALE_MAP] = recorded_stale_map};
    RecordedCause cause = {.form = RECORDED_NONE};
    const HostBits *among = question == WHY_MAJORITY_REFUSING ? &query->majority : &query->subjects;
    bool needs_witness = question != WHY_BLOCKED && question != WHY_SUBJECT_REFUSING;
    if (query->witness == HOST_NONE && needs_witness) return cause;
    if (finders[question]) finders[question](query, &cause);
    else recorded_refusal(query, question == WHY_REFUSING ? NULL : among, &cause);
    return cause;
}

/* Hosts are counted as "primaries" or "replicas" by their own tables, and as "nodes" if one of them has no process. */
void recorded_append_template(const RecordedCause *cause, const char *text, const TraceState *state,
                              Text *out)
{
    uint8_t roles[HOSTS_MAX];
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const Belief *own = state_own_entry(state, (HostId)i);
        roles[i] = sides_is_voter(own) ? HOST_OWNER : HOST_EMPTY;
        if (own->flags & FLAG_REPLICA) roles[i] = HOST_REPLICA;
        if (state->hosts.items[i].status == PROCESS_NEVER) roles[i] = HOST_IDLE;
    }
    /* cppcheck-suppress uninitvar ; the entry of each host is set */
    clause_append(&cause->data, text, state, roles, out);
}

void recorded_append(const RecordedCause *cause, const TraceState *state, Text *out)
{
    recorded_append_template(cause, recorded_row(cause->form)->brief, state, out);
}
