/* sequence.c -- the sentences that describe the sequence figure, with their predicates; see sentence.h. */
#include "tests/beats/description/reading.h"
#include "tests/beats/description/relations.h"

#include <math.h>
#include <string.h>

typedef enum Claim {
    SENDS,
    SENDS_COPY,
    SENDS_CONFIRMATION,
    REPLIES,
    WAITS,
    GETS_REPLY,
    GETS_NO_REPLY,
    IS_REFUSED,
    WAS_CUT_OFF,
    HAS_VALUE,
    LACKS_KEY,
    LOSES_KEY,
    HAS_ROLE,
    CLAIMS,
    WAS_DOWN,
    ACKNOWLEDGES,
    MAPS,
    GETS_RESULTS,
    IS_BEHIND
} Claim;

/* Whether a span agrees with the sentence's first number and the unit in its last choice, (ms|s|min), as rounded. */
static bool is_about(const Sentence *sentence, uint32_t choice, SimSpan span)
{
    static const double units[] = {SIM_MS, SIM_SEC, 60.0 * SIM_SEC};
    double value = (double)span / units[sentence->choices[choice]];
    return fabs(value - sentence->numbers[0]) <= (value < 3 ? 0.051 : fmax(0.51, value / 20));
}

static bool find(const Sentence *sentence, int type, HostId host, HostId peer, double number,
                 TraceRecord *record)
{
    return relations_find_earlier(sentence, (RecordSummary){type, host, peer, number}, record);
}

static bool has_message(const Sentence *sentence, MessageVerb verb, HostId from, HostId to,
                        const char *text)
{
    const HostState *hosts = sentence->state->hosts.items;
    return sentence_count_messages(sentence, (MessageStatement){0, verb, hosts[from].name,
                                                                hosts[to].name, .text = text}) > 0;
}

/* Messages between nodes have labels of their own. Those of a migration are known only by its steps. */
static bool has_signal(const Sentence *sentence, HostId from, HostId to)
{
    static const struct {
        const char *prefix;
        MsgKind kind;
    } kinds[] = {{"MFSTART", MSG_MFSTART}, {"AUTH_REQUEST", MSG_AUTH_REQUEST},
                 {"vote", MSG_AUTH_ACK},   {"PING", MSG_PING},
                 {"offset", MSG_PING},     {"PONG", MSG_PONG},
                 {"ACK", MSG_REPL},        {"claims ", MSG_PING},
                 {"claims ", MSG_PONG},    {"without ", MSG_PING},
                 {"without ", MSG_PONG}};
    static const char *const steps[][4] = {{"snapshot", "paused", "grant"},
                                           {"pause", "take over?", "claim"}};
    const char *text = sentence->texts[0];
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        if (strncmp(text, kinds[i].prefix, strlen(kinds[i].prefix)) == 0 &&
            find(sentence, TRACE_MSG_SENT, from, to, kinds[i].kind, &(TraceRecord){0}))
            return true;
    }
    for (TraceRecord step = {0};
         find(sentence, TRACE_ATOMIC_MIGRATION, from, HOST_NONE, ANY_NUMBER, &step);) {
        for (const char *const *word = steps[step.u.ATOMIC_MIGRATION.importing]; *word; word++) {
            if (strcmp(text, *word) == 0 &&
                state_host_of(sentence->state, step.u.ATOMIC_MIGRATION.peer) == to)
                return true;
        }
    }
    return strcmp(text, "restart") == 0 &&
           relations_have_record(sentence, TRACE_PROCESS_STARTED, to, HOST_NONE);
}

/* Whether the host has had the key, with the value if there is one; or, unless `exists`, has had it removed. */
static bool had_key(const Sentence *sentence, HostId host, const char *key, const char *value,
                    bool exists)
{
    for (TraceRecord record = {0};
         find(sentence, TRACE_KEY_CHANGED, host, HOST_NONE, ANY_NUMBER, &record);) {
        const TraceKEY_CHANGED *change = &record.u.KEY_CHANGED;
        if (trace_text_equal(change->key, trace_text(key)) && change->exists == exists &&
            (!value || strcmp(figure_text(change->value).chars, value) == 0))
            return true;
    }
    return false;
}

static bool had_value(const Sentence *sentence, HostId host, const char *item)
{
    Sentence parts = {.state = sentence->state};
    return sentence_match(&parts, "* = *", item) &&
           had_key(sentence, host, parts.texts[0], parts.texts[1], true);
}

/* The host has lost the key at some time, or did not have it when the run began to watch it. */
static bool lacked_key(const Sentence *sentence, HostId host, const char *key)
{
    bool was_initial = false;
    for (TraceRecord record = {0};
         find(sentence, TRACE_KEY_CHANGED, host, HOST_NONE, KEY_INITIAL, &record);)
        was_initial |= record.u.KEY_CHANGED.exists &&
                       trace_text_equal(record.u.KEY_CHANGED.key, trace_text(key));
    return !was_initial || had_key(sentence, host, key, NULL, false);
}

static bool has_claimed(const Sentence *sentence, HostId host, bool is_owner)
{
    uint32_t count = 0;
    for (TraceRecord record = {0};
         find(sentence, TRACE_PEER_SLOTS, host, host, ANY_NUMBER, &record); count++) {
        if (bitset_has(bitpool_words(sentence->state->slots, record.u.PEER_SLOTS.slots),
                       (uint32_t)sentence->numbers[0]) == is_owner)
            return true;
    }
    return !is_owner && (count == 0 ||
                         relations_have_record(sentence, TRACE_SLOTS_MOVED, HOST_NONE, HOST_NONE) ||
                         relations_have_record(sentence, TRACE_ATOMIC_MIGRATION, host, HOST_NONE));
}

static bool had_role(const Sentence *sentence, HostId host, bool is_replica)
{
    uint32_t count = 0;
    for (TraceRecord record = {0};
         find(sentence, TRACE_SELF_REPL, host, HOST_NONE, ANY_NUMBER, &record); count++) {
        if ((record.u.SELF_REPL.link != REPL_NONE) == is_replica) return true;
    }
    return !is_replica &&
           (count == 0 || relations_have_record(sentence, TRACE_ROLE_CHANGED, host, HOST_NONE));
}

static bool has_write_period(const Sentence *sentence, HostId host)
{
    for (TraceRecord last = {0};
         find(sentence, TRACE_KEY_CHANGED, host, HOST_NONE, KEY_STORED, &last);) {
        TraceRecord first = last;
        do {
            if (is_about(sentence, 0, last.time - first.time)) return true;
        } while (find(sentence, TRACE_KEY_CHANGED, host, HOST_NONE, KEY_STORED, &first));
    }
    return false;
}

/* A write reached the replica after the stated time, or has been on its way for that long. */
static bool was_behind(const Sentence *sentence, HostId replica)
{
    for (TraceRecord write = {0};
         find(sentence, TRACE_KEY_CHANGED, HOST_NONE, HOST_NONE, KEY_STORED, &write);) {
        SimTime until = sentence->checker->model->time;
        for (TraceRecord copy = {0};
             find(sentence, TRACE_KEY_CHANGED, replica, write.host, ANY_NUMBER, &copy) &&
             copy.seq > write.seq;) {
            if (trace_text_equal(copy.u.KEY_CHANGED.value, write.u.KEY_CHANGED.value))
                until = copy.time;
        }
        if (write.host != replica && is_about(sentence, 0, until - write.time)) return true;
    }
    return false;
}

static bool has_mapped(const Sentence *sentence, HostId client, HostId owner)
{
    bool is_found = false;
    for (TraceRecord record = {0};
         !is_found && find(sentence, TRACE_CLIENT_MAP, client, HOST_NONE, ANY_NUMBER, &record);) {
        ClientMap changes = {0};
        is_found = clientmap_change(NULL, &(ClientMap){0}, record.u.CLIENT_MAP.slots,
                                    sentence->state->hosts.count, &changes) &&
                   clientmap_host(&changes, (uint16_t)sentence->numbers[0]) == owner;
        array_deinit(NULL, &changes);
    }
    return is_found;
}

static bool had_result(const Sentence *sentence, HostId client, HostId node, ClientEnd end)
{
    const RunIndex *index = sentence->checker->index;
    for (uint32_t i = array_until(&index->clients, sentence->state->seq); i-- > 0;) {
        const ClientEvent *event = &index->clients.items[i];
        bool is_to_node =
            node == HOST_NONE || event->operation.to == node || event->operation.to == HOST_NONE;
        if ((client == HOST_NONE || event->client == client) && is_to_node &&
            event->operation.end == end)
            return true;
    }
    return false;
}

static bool pair_holds(const Sentence *sentence, HostId a, HostId b)
{
    /* A clause after a message may blame a network cut. */
    if ((strstr(sentence->texts[0], "network cut") || strstr(sentence->texts[1], "network cut")) &&
        !relations_were_cut(sentence, a, b))
        return false;
    const NamedHosts host = {{a}, 1};
    switch ((Claim)sentence->argument) {
    case SENDS:
        return has_message(sentence, MESSAGE_SENDS, a, b, sentence->texts[0]) ||
               has_signal(sentence, a, b);
    case SENDS_COPY:
        return relations_have_record(sentence, TRACE_SELF_REPL, b, a) ||
               relations_have_record(sentence, TRACE_KEY_CHANGED, b, a) ||
               (relations_have_record(sentence, TRACE_ATOMIC_MIGRATION, b, HOST_NONE) &&
                find(sentence, TRACE_KEY_CHANGED, a, HOST_NONE, KEY_STORED, &(TraceRecord){0}));
    case SENDS_CONFIRMATION:
        return find(sentence, TRACE_MSG_SENT, a, b, MSG_REPL, &(TraceRecord){0});
    case REPLIES:
        return has_message(sentence, MESSAGE_REPLIES, a, b, sentence->texts[0]) &&
               (!strstr(sentence->texts[1], "stale") || had_role(sentence, a, true));
    case WAITS: return has_message(sentence, MESSAGE_SENDS, a, b, "");
    case GETS_REPLY: return has_message(sentence, MESSAGE_SENDS, b, a, "");
    case GETS_NO_REPLY:
        return has_message(sentence, MESSAGE_SENDS, a, b, "") &&
               had_result(sentence, a, b, CLIENT_LOST);
    case IS_REFUSED:
        return relations_have_record(sentence, TRACE_PROCESS_EXITED, a, HOST_NONE) &&
               has_message(sentence, MESSAGE_SENDS, b, a, "");
    case WAS_CUT_OFF: return relations_were_cut(sentence, a, b);
    case HAS_VALUE:
        return had_value(sentence, a, sentence->texts[0]) ||
               sentence_each_item(sentence, &host, sentence->texts[0], had_value);
    case LACKS_KEY: return sentence_each_item(sentence, &host, sentence->texts[0], lacked_key);
    case LOSES_KEY:
        return had_key(sentence, a, sentence->texts[0], NULL, false) ||
               relations_have_record(sentence, TRACE_PROCESS_EXITED, a, HOST_NONE);
    case HAS_ROLE: return had_role(sentence, a, sentence->choices[0] % 2 == 1);
    case CLAIMS: return has_claimed(sentence, a, sentence->choices[0] % 2 == 0);
    case WAS_DOWN: return relations_have_record(sentence, TRACE_PROCESS_EXITED, a, HOST_NONE);
    case ACKNOWLEDGES: return has_write_period(sentence, a);
    case MAPS: return has_mapped(sentence, a, b);
    case GETS_RESULTS: return had_result(sentence, a, b, (ClientEnd)sentence->choices[0]);
    case IS_BEHIND: return was_behind(sentence, a);
    }
    return false;
}

static bool holds(const Sentence *sentence)
{
    return relations_each_pair(sentence, pair_holds);
}

/* The sentence's number is not part of the record. */
static bool has_record(const Sentence *sentence)
{
    return relations_have_record(
        sentence, sentence->argument,
        sentence->hosts[0].count > 0 ? sentence->hosts[0].items[0] : HOST_NONE, HOST_NONE);
}

/* When the host left the offset, another node of its shard had already passed it. */
static bool had_lower_offset(const Sentence *sentence)
{
    const Model *model = sentence->checker->model;
    HostId host = sentence->hosts[0].items[0];
    TraceRecord own = {0}, other = {0};
    while (find(sentence, TRACE_SELF_OFFSET, host, HOST_NONE, ANY_NUMBER, &own) &&
           own.u.SELF_OFFSET.offset != (uint64_t)sentence->numbers[0])
        other = own;
    while (own.u.SELF_OFFSET.offset == (uint64_t)sentence->numbers[0] &&
           find(sentence, TRACE_SELF_OFFSET, HOST_NONE, HOST_NONE, ANY_NUMBER, &other)) {
        if (other.host != host && model_shard_of(model, other.host) == model_shard_of(model, host))
            return other.u.SELF_OFFSET.offset > own.u.SELF_OFFSET.offset;
    }
    return false;
}

static bool link_is_slow(const Sentence *sentence)
{
    for (TraceRecord rule = {0};
         find(sentence, TRACE_NET_RULE_ADDED, HOST_NONE, HOST_NONE, ANY_NUMBER, &rule);) {
        if (is_about(sentence, 0, rule.u.NET_RULE_ADDED.latency) &&
            rule.u.NET_RULE_ADDED.oneway == (sentence->choices[1] == 0))
            return true;
    }
    return false;
}

/* The span lies between writes that two different nodes have stored, or two of one node while the other takes
 * writes. */
static bool is_span_of_writes(const Sentence *sentence)
{
    for (TraceRecord last = {0};
         find(sentence, TRACE_KEY_CHANGED, HOST_NONE, HOST_NONE, KEY_STORED, &last);) {
        for (TraceRecord first = last;
             find(sentence, TRACE_KEY_CHANGED, HOST_NONE, HOST_NONE, KEY_STORED, &first);) {
            if (is_about(sentence, 0, last.time - first.time)) return true;
            if (sentence->choices[1] == 0) break; /* no write lies in a gap */
        }
    }
    return false;
}

/* The first text is a key, the second or the only one a value that a node has stored. */
static bool was_stored(const Sentence *sentence)
{
    for (TraceRecord record = {0};
         find(sentence, TRACE_KEY_CHANGED, HOST_NONE, HOST_NONE, ANY_NUMBER, &record);) {
        if (strcmp(figure_text(record.u.KEY_CHANGED.value).chars,
                   sentence->texts[sentence->argument]) == 0)
            return true;
    }
    return false;
}

/* The argument is the ClientEnd of a request to the first host. */
static bool has_answered(const Sentence *sentence)
{
    return had_result(sentence, HOST_NONE, sentence->hosts[0].items[0],
                      (ClientEnd)sentence->argument);
}

static bool has_queued(const Sentence *sentence)
{
    uint32_t count = 0;
    for (TraceRecord record = {0};
         find(sentence, TRACE_REQUEST_ENDED, HOST_NONE, HOST_NONE, ANY_NUMBER, &record);)
        count += strncmp(figure_text(record.u.REQUEST_ENDED.reply).chars, "+QUEUED",
                         strlen("+QUEUED")) == 0;
    for (const char *comma = sentence->texts[0];
         count > 0 && (comma = strchr(comma + 1, ',')) != NULL;)
        count--;
    return count > 0;
}

static bool is_age_of_ack(const Sentence *sentence)
{
    const RunIndex *index = sentence->checker->index;
    for (uint32_t i = 0; i < array_until(&index->clients, sentence->state->seq); i++) {
        const ClientEvent *event = &index->clients.items[i];
        TraceRecord ack = {.seq = event->seq};
        while (event->operation.end == CLIENT_ERROR &&
               find(sentence, TRACE_MSG_SENT, HOST_NONE, event->operation.to, MSG_REPL, &ack)) {
            if (is_about(sentence, 0, event->time - ack.time)) return true;
        }
    }
    return false;
}

static bool is_hidden(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    return figure_node_option(&options, "unknown") == reading_host(sentence, 0);
}

static bool is_cut_at(const Sentence *sentence, HostId from, HostId to, uint64_t seq)
{
    const FaultList *faults = &sentence->checker->index->facts->faults;
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const NetRuleState *rule = faults->all.items[i].rule;
        if (rule && rule_cuts(rule) && fault_is_active(&faults->all.items[i], seq) &&
            ((bitset_has(rule->from, from) && bitset_has(rule->to, to)) ||
             (!rule->oneway && bitset_has(rule->from, to) && bitset_has(rule->to, from))))
            return true;
    }
    return false;
}

/* A request had an open path to the node, and the path back was cut while the client still waited for the reply. */
static bool loses_reply(const Sentence *sentence)
{
    HostId node = reading_host(sentence, 0), client = reading_host(sentence, 1);
    for (TraceRecord sent = {0};
         find(sentence, TRACE_REQUEST_SENT, client, node, ANY_NUMBER, &sent);) {
        uint64_t until = sentence->state->seq;
        for (TraceRecord ended = {0};
             find(sentence, TRACE_REQUEST_ENDED, client, node, ANY_NUMBER, &ended) &&
             ended.seq > sent.seq;) {
            if (ended.u.REQUEST_ENDED.call == sent.u.REQUEST_SENT.call) until = ended.seq;
        }
        if (is_cut_at(sentence, client, node, sent.seq)) continue;
        for (uint64_t seq = sent.seq; seq <= until; seq++) {
            if (is_cut_at(sentence, node, client, seq)) return true;
        }
    }
    return false;
}

const SentencePattern sequence_sentences[] = {
    {"A timeline shows the events in order.", sentence_is_of_kind, FIGURE_SEQUENCE},
    {"What happens at @ is hidden.", is_hidden, 0},
    {"@ sends \"*\" to @*.", holds, SENDS},
    {"@ replies \"*\" to @*.", holds, REPLIES},
    {"@ sends (a copy of the write|a full copy|copies of its writes) to @*.", holds, SENDS_COPY},
    {"@ sends a confirmation to @*.", holds, SENDS_CONFIRMATION},
    {"@ sends a reply to @, but a network cut stops it.", loses_reply, 0},
    {"@ gives a hidden reply to @*.", holds, GETS_REPLY},
    {"@ has no reply from @*.", holds, GETS_NO_REPLY},
    {"@ refuses the connection of @*.", holds, IS_REFUSED},
    {"@ still waits for @*.", holds, WAITS},
    {"@ sends requests, which (succeed|are redirected|get errors|get no reply).", holds,
     GETS_RESULTS},
    {"@ sends requests to @, which (succeed|are redirected|get errors|get no reply).", holds,
     GETS_RESULTS},
    {"@ (gets|get) cut off from @.", holds, WAS_CUT_OFF},
    {"The network cut ends*.", has_record, TRACE_NET_RULE_REMOVED},
    {"The link between @ now takes # (ms|s|min) (one way|each way).", link_is_slow, 0},
    {"@ (is|are) down at first.", holds, WAS_DOWN},
    {"@ (crashes|shuts down)*.", holds, WAS_DOWN},
    {"@ (is a primary|is a replica|are primaries|are replicas) at first.", holds, HAS_ROLE},
    {"@ is now a (primary|replica).", holds, HAS_ROLE},
    {"@ (claims|does not claim|claim|do not claim) slot # at first.", holds, CLAIMS},
    {"@ (now|no longer) claims slot #.", holds, CLAIMS},
    {"@ (has|have) * at first.", holds, HAS_VALUE},
    {"@ (lacks|lack) * at first.", holds, LACKS_KEY},
    {"@ now has *.", holds, HAS_VALUE},
    {"@ (no longer has|restarts without) *.", holds, LOSES_KEY},
    {"@ has a (reloaded |)slot map that assigns slot # to @.", holds, MAPS},
    {"@ acknowledges writes for # (ms|s|min).", holds, ACKNOWLEDGES},
    {"The replica @ is behind for # (ms|s|min).", holds, IS_BEHIND},
    {"@ becomes frozen*.", has_record, TRACE_PROCESS_FROZEN},
    {"@ (has its writes paused|becomes paused|becomes blocked)*.", has_record,
     TRACE_SERVER_CONDITION},
    {"@ (suspects|suspect) @.", relations_are_recorded, TRACE_SUSPECTED},
    {"@ reaches its node timeout.", has_record, TRACE_SUSPECTED},
    {"@'s node timeout expires.", has_record, TRACE_SUSPECTED},
    {"@ waits for votes.", has_record, TRACE_ELECTION_STARTED},
    {"@ waits for the thread.", has_record, TRACE_REQUEST_SENT},
    {"@ is promoted.", has_record, TRACE_ROLE_CHANGED},
    {"@ (loses a write that no other node has|holds a write that has not been copied).", has_record,
     TRACE_KEY_CHANGED},
    {"@ (is|are) now at offset #.", relations_are_recorded, TRACE_SELF_OFFSET},
    {"@ is still at offset #.", had_lower_offset, 0},
    {"The write * = * is lost.", was_stored, 1},
    {"Thread (1|2) (reads|stores) * (from|in) memory.", was_stored, 0},
    {"So * ends at *, not *.", was_stored, 2},
    {"For # (ms|s|min), (neither acknowledges|both acknowledge) writes.", is_span_of_writes, 0},
    {"The cluster is not consistent while @ acknowledges writes that @ has not received.",
     has_answered, CLIENT_OK},
    {"The cluster is not available while @ refuses writes.", has_answered, CLIENT_ERROR},
    {"The transaction has queued: *.", has_queued, 0},
    {"It takes # (ms|s|min) from last ACK to first refusal.", is_age_of_ack, 0},
    {0}};
