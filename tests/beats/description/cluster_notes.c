/* cluster_notes.c -- checks the sentences that state a note beside a node; see cluster.h. Most notes have a predicate
 * in label_patterns.c, which here gets the trace's records in place of a simulator. */
#include "tests/beats/description/cluster.h"

#include "tests/beats/labels.h"

#include <stdio.h>
#include <string.h>

static void apply_record(SimTruth *truth, const TraceRecord *record)
{
    HostPast *past = &truth->past[record->host];
    HostId peer = HOST_NONE;
    uint64_t keys = 0;
    switch ((int)record->type) {
    case TRACE_PROCESS_STARTED:
        if (past->first_node == 0) past->first_node = (NodeId)(record->u.PROCESS_STARTED.node + 1);
        break;
    case TRACE_PROCESS_EXITED:
        past->was_down = true;
        past->has_crashed = record->u.PROCESS_EXITED.reason != EXIT_POWER;
        break;
    case TRACE_SELF_REPL: peer = state_host_of(&truth->state, record->u.SELF_REPL.primary); break;
    case TRACE_ROLE_CHANGED:
        past->has_owned |= record->u.ROLE_CHANGED.reason == ROLE_PROMOTED;
        break;
    case TRACE_RESTARTED_EMPTY:
        keys = record->u.RESTARTED_EMPTY.keys;
        if (record->u.RESTARTED_EMPTY.replica < HOSTS_MAX)
            truth->past[record->u.RESTARTED_EMPTY.replica].most_keys +=
                record->u.RESTARTED_EMPTY.replica_keys;
        break;
    case TRACE_PEER_REMOVED:
        peer = state_host_of(&truth->state, record->u.PEER_REMOVED.peer);
        if (peer != HOST_NONE)
            truth->past[peer].known_as = (NodeId)(record->u.PEER_REMOVED.peer + 1);
        return;
    case TRACE_KEYS_AT_RISK: keys = record->u.KEYS_AT_RISK.count; break;
    default: break;
    }
    if (keys > past->most_keys) past->most_keys = (uint32_t)keys;
    truth->details[record->host].keys = past->most_keys;
    if (peer == HOST_NONE) return;
    bitset_add(past->followed.words, peer);
    truth->past[peer].has_owned = true;
}

static bool label_holds(const Sentence *sentence, const Label *label, const char *text)
{
    static const int types[] = {TRACE_PROCESS_STARTED, TRACE_PROCESS_EXITED,  TRACE_SELF_REPL,
                                TRACE_ROLE_CHANGED,    TRACE_RESTARTED_EMPTY, TRACE_KEYS_AT_RISK,
                                TRACE_PEER_REMOVED};
    SimTruth *truth = mem_alloc(NULL, sizeof(*truth));
    truth->state = *sentence->state; /* borrowed, and only read */
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = sentence_records(sentence, types[i]);
        TraceRecord record;
        while (records_take_first(&records, &record)) apply_record(truth, &record);
    }
    bool holds = label_judge(truth, label, text) == LABEL_TRUE;
    mem_free(NULL, truth, sizeof(*truth));
    return holds;
}

/* --- the notes of lessons, which runs do not have --- */

/* Returns a host's own entry or, while it is down, another node's entry about it, preferably one with slots. */
static const Belief *entry_of(const TraceState *state, HostId host)
{
    const HostState *process = &state->hosts.items[host];
    for (uint32_t i = 0; process->status == PROCESS_DEAD && i < state->hosts.count; i++) {
        const Belief *belief = state_belief(state, (HostId)i, process->node);
        if (belief->slots != SLOTS_EMPTY) return belief;
    }
    const Belief *entry = state_own_entry(state, host);
    for (uint32_t i = 0; !entry->known && i < state->hosts.count; i++)
        entry = state_belief(state, (HostId)i, process->node);
    return entry;
}

static bool has_rival(const TraceState *state, HostId host)
{
    const uint64_t *own = bitpool_words(state->slots, entry_of(state, host)->slots);
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const uint64_t *other = bitpool_words(state->slots, entry_of(state, (HostId)i)->slots);
        for (uint32_t k = 0; i != host && k < BITSET_WORDS(SLOT_COUNT); k++) {
            if (own[k] & other[k]) return true;
        }
    }
    return false;
}

static bool has_closed_port(const TraceState *state, HostId host, double port)
{
    const AddrState *addr = &state->addrs.items[state->hosts.items[host].addr];
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        if (rule->port != PORT_ANY && bitset_has(rule->to, host) &&
            (int)port == (rule->port == PORT_BUS ? addr->bus_port : addr->port))
            return true;
    }
    return false;
}

static bool runs_version(const Sentence *sentence, HostId host, const char *version)
{
    Records changes = sentence_records(sentence, TRACE_RULES_SET);
    TraceRecord record;
    while (records_take_last(&changes, &record)) {
        if ((record.host == host || record.host == HOST_NONE) &&
            strstr(figure_text(record.u.RULES_SET.rules).chars, version))
            return true;
    }
    return strstr(trace_header(sentence->checker->model->trace)->profile, version) != NULL;
}

static bool is_flagged(const TraceState *state, HostId host, uint16_t flag)
{
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (state_belief(state, (HostId)i, state->hosts.items[host].node)->flags & flag)
            return true;
    }
    return false;
}

static bool note_holds(const Sentence *sentence, HostId host, const char *text)
{
    const TraceState *state = sentence->state;
    const HostState *process = &state->hosts.items[host];
    Sentence note = {.state = state};
    const double *number = note.numbers;
    if (sentence_match(&note, "epoch #", text))
        return entry_of(state, host)->epoch == (uint64_t)*number;
    if (sentence_match(&note, "# slot(s|)", text))
        return bitpool_members(state->slots, entry_of(state, host)->slots) == (uint32_t)*number;
    if (strcmp(text, "now replicating") == 0) return entry_of(state, host)->flags & FLAG_REPLICA;
    if (sentence_match(&note, "two owners(|, epoch )*", text)) return has_rival(state, host);
    if (sentence_match(&note, "(|P)FAIL", text))
        return is_flagged(state, host, note.choices[0] ? FLAG_PFAIL : FLAG_FAIL);
    if (sentence_match(&note, "refuses (requests|writes)", text))
        return observed_rejects(process, note.choices[0] ? ACCESS_WRITE : ACCESS_READ);
    if (sentence_match(&note, "port # closed", text)) return has_closed_port(state, host, *number);
    if (sentence_match(&note, "disk slowed ×#", text))
        return process->disk_factor == (uint32_t)*number;
    if (sentence_match(&note, "clock * (ahead|behind)", text))
        return note.choices[0] ? process->clock_ms < 0 : process->clock_ms > 0;
    if (sentence_match(&note, "voted for @", text)) {
        TraceRecord vote = records_last_of(sentence_records(sentence, TRACE_VOTE_GRANTED), host);
        return vote.seq &&
               state_host_of(state, vote.u.VOTE_GRANTED.candidate) == note.hosts[0].items[0];
    }
    if (sentence_match(&note, "(v|Redis |Valkey |redis-|valkey-)#*", text))
        return runs_version(sentence, host, text + strcspn(text, "0123456789"));
    if (sentence_match(&note, "# (lost|at risk|only here)", text))
        return has_isolated_writes(sentence, host, *number, note.choices[0] == 0);
    Label label = {.place = PLACE_NODE};
    bitset_add(label.hosts.words, host);
    return label_holds(sentence, &label, text);
}

static bool item_holds(const Sentence *sentence, HostId host, const char *item)
{
    static const char *const prefixes[] = {[NOTE_FAIL] = "FAIL",
                                           [NOTE_PFAIL] = "PFAIL",
                                           [NOTE_TWO_OWNERS] = "two owners",
                                           [NOTE_REFUSES] = "refuses ",
                                           [NOTE_PAUSES] = "pauses ",
                                           [NOTE_VOTED] = "voted for ",
                                           [NOTE_SLOWED] = "slowed ×",
                                           [NOTE_DISK_SLOWED] = "disk slowed ×",
                                           [NOTE_EPOCH] = "epoch ",
                                           [NOTE_RESTARTED] = "restarted"};
    char text[SENTENCE_TEXT];
    snprintf(text, sizeof(text), "%s%s", prefixes[sentence->argument], item);
    return note_holds(sentence, host, text);
}

bool has_note(const Sentence *sentence)
{
    if (sentence->argument != NOTE_QUOTED)
        return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], item_holds);
    /* A quoted note may contain commas, so the list is split at its quotation marks. */
    for (const char *at = sentence->texts[0]; (at = strchr(at, '"')) != NULL;) {
        char text[SENTENCE_TEXT];
        size_t size = strcspn(++at, "\"");
        snprintf(text, sizeof(text), "%.*s", (int)size, at);
        for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
            if (!note_holds(sentence, sentence->hosts[0].items[i], text)) return false;
        }
        at += size + (at[size] != '\0');
    }
    return true;
}

bool group_has_note(const Sentence *sentence)
{
    uint64_t hosts[BITSET_WORDS_HOSTS];
    uint32_t count = read_group(sentence, sentence->texts[0], hosts), holding = 0;
    for (uint32_t host = 0; host < sentence->state->hosts.count && holding < count; host++)
        holding +=
            bitset_has(hosts, host) && note_holds(sentence, (HostId)host, sentence->texts[1]);
    /* A number of writes is the sum for the group, so one of its nodes is enough. */
    return count > 0 && holding >= (strstr(sentence->texts[1], " write") ? 1 : count);
}

bool has_arrow(const Sentence *sentence)
{
    Label label = {.place = PLACE_ARROW};
    bitset_add(label.hosts.words, sentence->hosts[0].items[0]);
    for (uint32_t i = 0; i < sentence->hosts[1].count; i++) {
        label.peer = sentence->hosts[1].items[i];
        if (!label_holds(sentence, &label, sentence->texts[0])) return false;
    }
    return true;
}
