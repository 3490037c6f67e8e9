/* record_text.c -- a record as one line for people.
 *
 *     12.460 n2 suspects n1 (silence 5.1 s)
 *
 * Each type has a phrase with its fields in braces, or a function at the end of this file; fault_text.c
 * has the sentences of faults. In a phrase
 *     {peer}          is the value of the field `peer`
 *     {up?up:down}    is the first word when the field is not 0, no and none, else the second
 *     {primary|none}  is the value, or the word when it is 0, no or none
 * Names come from the state, which may be of any moment near the record. */
#include "sim/trace/state/state.h"

#include "sim/base/assert.h"
#include "sim/base/text/quote.h"
#include "sim/trace/fault.h"
#include "sim/trace/record.h"
#include "sim/trace/report_change.h"

#include <inttypes.h>
#include <string.h>

/* clang-format off */
static const char *const phrases[TRACE_TYPE_COUNT] = {
    [TRACE_HOST_ADDED] = "is added at {addr}{zone? in zone :}{zone|} (node timeout {node_timeout_ms} ms)",
    [TRACE_NODE_DEFINED] = "is node {id}",
    [TRACE_NODE_ABSENT] = "knows {node} only from its nodes.conf",
    [TRACE_NODE_ADOPTED] = "takes the identity of {node} from its nodes.conf",
    [TRACE_PROCESS_STARTED] = "starts as {node} {fresh?with an empty disk:from its disk}",
    [TRACE_NET_RULE_ADDED] = "network rule {rule} starts",
    [TRACE_FIREWALL_ADDED] = "network rule {rule} starts",
    [TRACE_ZONE_LINK_SET] = "the link between two zones changes",
    [TRACE_NET_RULE_REMOVED] = "network rule {rule} ends",
    [TRACE_TITLE] = "title \"{text}\"",
    [TRACE_STEP] = "step \"{text}\"",
    [TRACE_SAY] = "says \"{text}\"",
    [TRACE_PREDICT] = "question \"{question}\" (choices {choices}; answer {answer})",
    [TRACE_PREDICTED] = "the answer given is {choice}",
    [TRACE_EXPECT] = "expects \"{text}\": {held?passed:failed}",
    [TRACE_REPORT] = "reports {name} = {value}",
    [TRACE_COMMAND] = "command \"{line}\"",
    [TRACE_CALL_SENT] = "is the target of \"{command}\" (call {call})",
    [TRACE_CALL_REPLIED] = "replies \"{reply}\" (call {call})",
    [TRACE_MSG_SENT] =
        "sends {kind} to {to|an unreachable address} (message {msg}, {bytes} bytes, epoch {epoch}, due {due|unknown})",
    [TRACE_MSG_RECEIVED] = "receives {kind} from {from} (message {msg})",
    [TRACE_MSG_LOST] = "loses message {msg} ({reason})",
    [TRACE_SELF_EPOCHS] = "is in epoch {current}, last voted in {last_vote|none}",
    [TRACE_SELF_STATE] = "reports cluster_state:{state} (size {size})",
    [TRACE_SELF_ELECTION] =
        "may request votes at {auth_ms|no} ms of its clock (rank {rank}, {sent?requested:not requested}, "
        "{votes} votes, "
        "epoch {epoch})",
    [TRACE_SELF_REPL] = "replicates {primary|no node} ({link})",
    [TRACE_SELF_OFFSET] = "is at replication offset {offset}",
    [TRACE_PEER_ADDED] = "knows {peer} at {addr} as {flags}",
    [TRACE_PEER_REMOVED] = "forgets {peer}",
    [TRACE_PEER_FLAGS] = "sees {peer} as {flags}",
    [TRACE_PEER_EPOCH] = "sees {peer} at config epoch {epoch}",
    [TRACE_PEER_SLOTS] = "sees {peer} with slots {slots}",
    [TRACE_PEER_PRIMARY] = "sees {peer} with primary {primary|none}",
    [TRACE_PEER_ADDR] = "sees {peer} at {addr}",
    [TRACE_PEER_UP] = "has its link to {peer} {up?up:down}",
    [TRACE_PEER_LINK] = "has a link object to {peer}: {link}",
    [TRACE_PEER_PING] =
        "{ping_ms?waits for a pong of:has no pending ping to} {peer}{ping_ms? since :}{ping_ms|}"
        "{ping_ms? ms of its clock:}",
    [TRACE_PEER_PONG] = "has the last pong of {peer} at {pong_ms} ms of its clock",
    [TRACE_PEER_OFFSET] = "sees {peer} at replication offset {offset}",
    [TRACE_REPORT_ADDED] = "notes that {reporter} reports {peer} as failing",
    [TRACE_REPORT_REMOVED] = "no longer counts the report of {reporter} on {peer}",
    [TRACE_HANDSHAKE_ADDED] = "begins handshake {handshake} with {addr} (temporary ID {id})",
    [TRACE_HANDSHAKE_REMOVED] = "ends handshake {handshake}",
    [TRACE_SUSPECTED] = "suspects {peer} (silence {silence})",
    [TRACE_FAILED] = "marks {peer} as failing ({reports} reports, {quorum} needed)",
    [TRACE_FAIL_HEARD] = "learns from {from} that {peer} is failing",
    [TRACE_CLEARED] = "clears {peer} ({reason})",
    [TRACE_ELECTION_DELAYED] = "schedules an election in {delay} (rank {rank}, offset {offset})",
    [TRACE_ELECTION_STARTED] = "requests votes in epoch {epoch}",
    [TRACE_ELECTION_REFUSED] = "cannot be elected ({reason})",
    [TRACE_ELECTION_EXPIRED] = "lost the election of epoch {epoch}",
    [TRACE_ELECTION_WON] = "won the election of epoch {epoch}",
    [TRACE_VOTE_GRANTED] = "votes for {candidate} in epoch {epoch}",
    [TRACE_VOTE_REFUSED] = "denies {candidate} a vote in epoch {epoch} ({reason})",
    [TRACE_VOTE_COUNTED] = "got the vote of {voter} ({votes} of {needed})",
    [TRACE_ROLE_CHANGED] = "becomes {primary?a replica of :a primary}{primary|} ({reason})",
    [TRACE_SLOTS_MOVED] = "rebinds {count} slots to {peer} (epoch {epoch})",
    [TRACE_UPDATE_WANTED] = "corrects {peer} about {subject} (epoch {epoch})",
    [TRACE_EPOCH_COLLISION] = "had the same epoch as {peer}, and moves to epoch {epoch}",
    [TRACE_EPOCH_BUMPED] = "bumps its epoch to {epoch}",
    [TRACE_REPL_SYNCED] = "is in sync with {primary} ({full?full:partial} synchronisation, offset {offset})",
    [TRACE_SAVED] = "saves nodes.conf{fsync? and waits for the disk:}",
    [TRACE_CLIENT_ADDED] = "is added as a client at {addr}{zone? in zone :}{zone|}",
    [TRACE_CONN_OPENED] = "connects to {to|no node} (connection {conn})",
    [TRACE_CONN_ENDED] = "ends connection {conn} to {to|no node} ({reason})",
    [TRACE_REQUEST_SENT] = "sends \"{command}\" to {to|no node} (call {call})",
    [TRACE_REQUEST_ENDED] = "gets \"{reply}\" from {to|no node} (call {call})",
    [TRACE_WRITE_ENDED] = "wrote {key} = {value} at {to|no node}: {end} after {took}",
    [TRACE_READ_ENDED] = "read {key}{more? and :}{more|}{more? more:} at {to|no node}: {end}"
        "{value?, \":}{value|}{value?\":} after {took}",
    [TRACE_WRITES_ENDED] = "wrote {keys} keys in one operation at {to|no node}: {end} after {took}"
        "{open?; :}{open|}{open? parts pending:}",
    [TRACE_WORKLOAD_RESTS] = "{rests?stops sending requests:resumes sending requests}",
    [TRACE_HOST_MOVED] = "moves to the address {addr}",
    [TRACE_PUBLISHED] = "is a container, published at {addr}",
    [TRACE_REAL_CLIENTS] = "serves {program}: {connections} connections, {answers} replies/s, {moved} MOVED, "
        "{ask} ASK, {errors} errors{lost?, :}{lost|}{lost? connections lost:}{waiting?, :}{waiting|}"
        "{waiting? waiting for :}{waits|}{question?, request :}{question|}{reply?, reply :}{reply|}",
    [TRACE_REAL_REPLIES] = "has answered {count} requests of {program}, in {took} on average",
    [TRACE_REAL_ERRORS] = "gives {program} {count} times {kind|}{kind?:a closed connection}{request?, request :}"
        "{request|}{reply?, reply :}{reply|}",
    [TRACE_REAL_OUTAGE] = "has left {program} without service for {span}{recovered?; service has resumed:}",
    [TRACE_REAL_RETRIES] = "requests of {program}: {failed} failed, {repeated} sent again, {succeeded} succeeded then",
    [TRACE_SERVER_CONDITION] = "has the condition: ",
    [TRACE_REQUESTS_WAITING] = "has {count} waiting requests",
    [TRACE_WRITES_AT_RISK] = "has acknowledged {count} writes that are at risk now",
    [TRACE_WRITES_DISCARDED] = "has acknowledged {count} writes that are discarded now",
    [TRACE_MANUAL_FAILOVER] = "starts a manual failover{force? with FORCE:}{takeover? with TAKEOVER:}",
    [TRACE_RESTARTED_EMPTY] = "has restarted with its slots, but without its {keys} keys",
    [TRACE_REASON_CHANGED] = "has a new reason for its {decision}: {reason_id}",
    [TRACE_KEYS_AT_RISK] = "has a copy of {count} keys that clients do not see",
    [TRACE_KEYS_LOST] = "had the last copy of {count} keys that are lost now ({reason_id})",
    [TRACE_SETTINGS] = "settings: {rows}",
    [TRACE_TERMINAL] = "terminal {kind}: {text}",
    [TRACE_LAB] = "lab {kind}: {rows}",
    [TRACE_COPY_REFUSED] = "cannot load the RDB file from {primary}, which has RDB version {version}"
        "{emptied?; it has deleted its keys:}",
    [TRACE_ATOMIC_MIGRATION] = "atomic migration {importing?from:to} {peer} of slots {slots}: {step}, {keys} keys",
    [TRACE_RESEEDED] = "the random number generators are reseeded ({number})",
    [TRACE_RULES_SET] = "all nodes switch to the rules {rules}",
    [TRACE_NODE_TIMEOUT] = "has a node timeout of {node_timeout_ms} ms now",
    [TRACE_PACE] = "playback continues {factor} times as fast",
    [TRACE_PICTURE] = "the script shows a picture: {kind}",
    [TRACE_OPERATION_BEGUN] = "an operator begins: {name}",
    [TRACE_OPERATION_PLAN] = "operation {operation} will move slots: {slots}",
    [TRACE_OPERATION_MOVED] = "operation {operation} moved slot {slot} from {from} to {to}, with {keys} keys",
    [TRACE_OPERATION_STEPS] = "operation {operation} has these steps: {steps}",
    [TRACE_OPERATION_STEP] = "operation {operation} is at step {step}{waits?, and waits until :}{waits|}",
    [TRACE_MACHINE] = "has {cores} cores at {core_permille}/1000 of the usual speed, "
        "{memory} bytes of memory, {bytes_per_s} bytes/s",
    [TRACE_WORKLOAD_WEIGHT] = "counts each request as {weight}",
    [TRACE_REPLICA_BEHIND] = "has a replication lag of {lag}",
    [TRACE_OPERATION_ENDED] = "operation {operation} {done?completes:fails} {why}",
    [TRACE_REDIRECTED] = "is redirected by {by}: {ask?ASK:MOVED} {slot} to {to|no node}",
    [TRACE_DATA_DROPPED] = "drops the keys of {count} slots",
    [TRACE_SLOT_OPENED] = "{importing?imports:migrates} slot {slot} {importing?from:to} {peer}",
    [TRACE_SLOT_CLOSED] = "stops {importing?importing:migrating} slot {slot}",
    [TRACE_LOGGED] = "logs {text}",
    [TRACE_OUTCOME] = "outcome of question {question} (known {known}; answer {answer})",
    [TRACE_CLUSTER_FORMED] = "{nodes} nodes start as one cluster",
    [TRACE_IDENTIFIED] = "has a new identity: {node}",
    [TRACE_SLOT_KEYS] = "has {keys} keys in slot {slot}",
    [TRACE_BEAT] = "a beat begins",
    [TRACE_BACKSTAGE] = "the lesson continues backstage",
    [TRACE_FIGURE] = "the lesson shows a figure: {kind}",
    [TRACE_REASONS] = "reasons for the choices of question {question}: {reasons}",
    [TRACE_TURN] = "the learner's turn: \"{goal}\"",
    [TRACE_SCENE] = "a scene of a try {continues?continues:begins}: \"{caption}\"",
    [TRACE_VERDICT] = "the try {value} {won?wins:does not win}: \"{text}\"",
    [TRACE_TAKEAWAY] = "takeaway: {rows}",
    [TRACE_KEY_CHANGED] = "key {key} {exists?is :is absent}{value} ({change}{from?, peer :}{from|})",
    [TRACE_HEARTBEAT] = "reads a {kind} of {bytes} bytes from {from}: {flags}, epoch {epoch}, slots {slots}",
    [TRACE_LOAD_SAMPLED] = "was busy for {busy} of {span} and executed {executed} requests; {waiting} are waiting",
};
/* clang-format on */

/* --- values --- */

/* A text on one line: control characters and quotes are escaped. */
static void append_text(Text *out, TraceText text)
{
    uint32_t from = 0;
    for (uint32_t i = 0; i < text.size; i++) {
        if (text.chars[i] != '"') continue;
        quote_terminal(out, (Slice){text.chars + from, i - from}, TERMINAL_VALUE);
        text_append(out, "\\\"");
        from = i + 1;
    }
    if (from < text.size)
        quote_terminal(out, (Slice){text.chars + from, text.size - from}, TERMINAL_VALUE);
}

static void append_host(Text *out, const TraceState *state, HostId host)
{
    const char *name = host < state->hosts.count ? state->hosts.items[host].name : NULL;
    if (name) append_text(out, (TraceText){name, (uint32_t)strlen(name)});
    else if (host == HOST_NONE) text_append(out, "no node");
    else text_append(out, "host %u", host);
}

void trace_node_name(const TraceState *state, NodeId node, Text *out)
{
    if (node >= state->nodes.count) {
        if (node == NODE_NONE) text_append(out, "no node");
        else text_append(out, "node %u", node);
        return;
    }
    if (state->nodes.items[node].origin == NODE_ABSENT) {
        text_append(out, "node %.8s", state->nodes.items[node].id);
        return;
    }
    HostId host = state->nodes.items[node].host;
    append_host(out, state, host);
    uint32_t earlier = 0;
    for (uint32_t i = 0; i < node; i++)
        earlier +=
            state->nodes.items[i].host == host && state->nodes.items[i].origin != NODE_ABSENT;
    if (earlier > 0) text_append(out, "#%" PRIu32, earlier + 1);
}

static void append_addr(Text *out, const TraceState *state, AddrId addr)
{
    if (addr >= state->addrs.count || addr == ADDR_NONE) {
        text_append(out, addr == ADDR_NONE ? "no address" : "an unknown address");
        return;
    }
    const AddrState *row = &state->addrs.items[addr];
    text_append(out, "%s", addr_text(row).chars);
    if (row->bus_port != row->port + 10000) text_append(out, "@%u", row->bus_port);
}

#define RANGES_SHOWN 60 /* characters */

static void append_slots(Text *out, const TraceState *state, SlotsId slots)
{
    if (slots >= bitpool_count(state->slots)) {
        text_append(out, "set %" PRIu32, slots);
        return;
    }
    if (slots == SLOTS_EMPTY) {
        text_append(out, "none");
        return;
    }
    Text ranges = {0};
    text_append_ranges(&ranges, bitpool_words(state->slots, slots), SLOT_COUNT, ' ');
    uint32_t size = ranges.size;
    if (size > RANGES_SHOWN) {
        size = RANGES_SHOWN;
        while (ranges.chars[size] != ' ') size--;
    }
    text_append_bytes(out, text_chars(&ranges), size);
    if (size < ranges.size) text_append(out, " ...");
    text_append(out, " (%" PRIu32 " slots)", bitpool_members(state->slots, slots));
    text_deinit(&ranges);
}

void trace_flags_text(uint16_t flags, Text *out)
{
    static const char *const words[] = {"primary",    "replica",   "pfail",  "fail",
                                        "myself",     "handshake", "noaddr", "meet",
                                        "migrate_to", "nofailover"};
    bool first = true;
    for (uint32_t bit = 0; bit < 16; bit++) {
        if (!(flags >> bit & 1)) continue;
        if (!first) text_append(out, ",");
        if (bit < ARRAY_LENGTH(words)) text_append(out, "%s", words[bit]);
        else text_append(out, "bit%" PRIu32, bit);
        first = false;
    }
    if (first) text_append(out, "noflags");
}

/* --- one field, generated from the table --- */

/* clang-format off */
#define SHOW_NUMBER(v) text_append(out, "%" PRIu64, (uint64_t)(v))
#define SHOW_ADDR(v) append_addr(out, state, v)
#define SHOW_HOST(v) append_host(out, state, v)
#define SHOW_NODE(v) trace_node_name(state, v, out)
#define SHOW_SLOTS(v) append_slots(out, state, v)
#define SHOW_BOOL(v) text_append(out, "%s", (v) ? "yes" : "no")
#define SHOW_U8(v) SHOW_NUMBER(v)
#define SHOW_U16(v) SHOW_NUMBER(v)
#define SHOW_U32(v) SHOW_NUMBER(v)
#define SHOW_U64(v) SHOW_NUMBER(v)
#define SHOW_EPOCH(v) SHOW_NUMBER(v)
#define SHOW_FLAGS(v) trace_flags_text(v, out)
#define SHOW_TIME(v) text_append_time(out, v)
#define SHOW_SPAN(v) text_append_span(out, v)
#define SHOW_TEXT(v) append_text(out, v)
#define SHOW_ENUM_EXIT(v) text_append(out, "%s", exit_word(v))
#define SHOW_ENUM_MSG(v) text_append(out, "%s", msg_word(v))
#define SHOW_ENUM_LOST(v) text_append(out, "%s", lost_word(v))
#define SHOW_ENUM_STATE(v) text_append(out, "%s", state_word(v))
#define SHOW_ENUM_REPL(v) text_append(out, "%s", repl_word(v))
#define SHOW_ENUM_LINK(v) text_append(out, "%s", plink_word(v))
#define SHOW_ENUM_CLEAR(v) text_append(out, "%s", clear_word(v))
#define SHOW_ENUM_ELECT(v) text_append(out, "%s", elect_word(v))
#define SHOW_ENUM_VOTE(v) text_append(out, "%s", vote_word(v))
#define SHOW_ENUM_ROLE(v) text_append(out, "%s", role_word(v))
#define SHOW_ENUM_HANGUP(v) text_append(out, "%s", hangup_word(v))
#define SHOW_ENUM_WRITE(v) text_append(out, "%s", write_word(v))
#define SHOW_ENUM_READ(v) text_append(out, "%s", read_end_word(v))
#define SHOW_ENUM_PICTURE(v) text_append(out, "%s", picture_word(v))
#define SHOW_ENUM_ATOMIC(v) text_append(out, "%s", atomic_word(v))
#define SHOW_ENUM_FIGURE(v) text_append(out, "%s", figure_word(v))
#define SHOW_ENUM_KEY(v) text_append(out, "%s", key_change_word(v))
#define SHOW_ENUM_DECISION(v) text_append(out, "%s", decision_word(v))
#define SHOW_ENUM_REASON(v) text_append(out, "%s", reason_word(v))
/* clang-format on */

/* The field that a phrase names. */
typedef struct FieldName {
    const char *chars; /* not NUL-terminated */
    size_t size;
} FieldName;

static bool is_wanted(FieldName wanted, const char *name)
{
    return strlen(name) == wanted.size && memcmp(name, wanted.chars, wanted.size) == 0;
}

/* Appends the value of the field; false when the type has no such field. */
static bool show_field(const TraceRecord *record, const TraceState *state, FieldName wanted,
                       Text *out)
{
#define F(kind, name)                                                                              \
    if (is_wanted(wanted, #name)) {                                                                \
        SHOW_##kind(payload->name);                                                                \
        return true;                                                                               \
    }
#define PAYLOAD const
#include "sim/trace/each_field.def"
    return false;
}

/* --- phrases --- */

/* The words that stand for "there is none" in the values above. */
static bool is_nothing(const char *value)
{
    static const char *const words[] = {"",        "0",          "no",    "none",
                                        "no node", "no address", "0.000", "0 us"};
    for (size_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (strcmp(value, words[i]) == 0) return true;
    }
    return false;
}

/* Fills in one pair of braces; `braces` is what stands between them. */
static void fill_in(const TraceRecord *record, const TraceState *state, FieldName braces, Text *out)
{
    size_t size = 0;
    while (size < braces.size && braces.chars[size] != '?' && braces.chars[size] != '|') size++;
    Text value = {0};
    bool found = show_field(record, state, (FieldName){braces.chars, size}, &value);
    SIM_ASSERT(found);
    bool nothing = is_nothing(text_chars(&value));

    const char *rest = braces.chars + size;
    uint32_t left = (uint32_t)(braces.size - size);
    if (left > 0 && *rest == '?') {
        const char *colon = memchr(rest, ':', left);
        SIM_ASSERT(colon != NULL);
        const char *end = rest + left;
        if (nothing) text_append_bytes(out, colon + 1, (uint32_t)(end - colon - 1));
        else text_append_bytes(out, rest + 1, (uint32_t)(colon - rest - 1));
    } else if (left > 0 && nothing) {
        text_append_bytes(out, rest + 1, left - 1);
    } else {
        text_append_bytes(out, text_chars(&value), value.size);
    }
    text_deinit(&value);
}

static void append_phrase(const TraceRecord *record, const TraceState *state, const char *phrase,
                          Text *out)
{
    SIM_ASSERT(phrase != NULL);
    while (*phrase != '\0') {
        const char *open = strchr(phrase, '{');
        if (!open) break;
        const char *close = strchr(open, '}');
        SIM_ASSERT(close != NULL);
        text_append_bytes(out, phrase, (uint32_t)(open - phrase));
        fill_in(record, state, (FieldName){open + 1, (size_t)(close - open - 1)}, out);
        phrase = close + 1;
    }
    text_append(out, "%s", phrase);
}

/* --- texts that are more than their fields --- */

/* Definitions say what they define, which the state may not know yet. */
static void append_addr_defined(const TraceRecord *record, Text *out)
{
    AddrState addr;
    bool is_plain = record->type == TRACE_ADDR_DEFINED;
    addr_of_record(record, &addr);
    text_append(out, "address %" PRIu32 " is %s@%u",
                is_plain ? record->u.ADDR_DEFINED.addr : record->u.ADDR_EXTENDED.addr,
                addr_text(&addr).chars, addr.bus_port);
    if (addr.other_port != 0) text_append(out, ", with the second port %u", addr.other_port);
}

static void append_slots_defined(const TraceRecord *record, Text *out)
{
    TraceText ranges = record->u.SLOTS_DEFINED.ranges;
    bool fits = ranges.size <= RANGES_SHOWN;
    text_append(out, "slot set %" PRIu32 " is ", record->u.SLOTS_DEFINED.slots);
    append_text(out, (TraceText){ranges.chars, fits ? ranges.size : RANGES_SHOWN});
    if (!fits) text_append(out, "...");
}

#define HOSTS_SHOWN 6
#define NODES_SHOWN 4

/* What a client learns, with the names of the hosts. */
static void append_client_map(const TraceRecord *record, const TraceState *state, Text *out)
{
    const TraceCLIENT_MAP *payload = &record->u.CLIENT_MAP;
    ClientMap changes = {0};
    const ClientMap nothing = {0};
    text_append(out, payload->whole ? "has a new slot map from " : "is redirected by ");
    append_host(out, state, payload->from);
    text_append(out, ":");
    clientmap_change(NULL, &nothing, payload->slots, state->hosts.count, &changes);
    uint32_t shown = 0;
    for (uint32_t i = 0; i < changes.count; i++) {
        const ClientMapPart *part = &changes.items[i];
        uint32_t end = i + 1 < changes.count ? changes.items[i + 1].first : SLOT_COUNT;
        if (part->host == HOST_NONE) continue;
        if (++shown > HOSTS_SHOWN) break;
        text_append(out, " %u", part->first);
        if (end > part->first + 1u) text_append(out, "-%" PRIu32, end - 1);
        text_append(out, " ");
        append_host(out, state, part->host);
    }
    if (shown > HOSTS_SHOWN) text_append(out, " ...");
    if (shown == 0) text_append(out, " no change");
    array_deinit(NULL, &changes);
}

static void append_nodes(const NodeSet *set, const TraceState *state, Text *out)
{
    uint32_t count = bitset_count(set->words, set->word_count), from = 0;
    uint32_t shown = count <= NODES_SHOWN ? count : NODES_SHOWN - 1;
    for (uint32_t i = 0; i < shown; i++) {
        NodeId node = nodeset_next(set, from);
        if (i > 0) text_append(out, "%s", i + 1 == count ? " and " : ", ");
        trace_node_name(state, node, out);
        from = node + 1u;
    }
    if (shown < count) text_append(out, " and %" PRIu32 " others", count - shown);
}

static void append_reports_changed(const TraceRecord *record, const TraceState *state, Text *out)
{
    ReportChange change;
    if (!report_change_read(record, NODES_MAX, &change)) {
        text_append(out, "changes failure reports of unknown nodes");
        return;
    }
    text_append(out, "%s", change.added ? "notes the" : "no longer counts the");
    text_append(out, " reports of ");
    append_nodes(&change.reporters, state, out);
    text_append(out, " on ");
    append_nodes(&change.peers, state, out);
}

static bool append_fault(const TraceRecord *record, const TraceState *state, Text *out)
{
    Text sentence = {0};
    bool is_fault = fault_host_sentence(record, 1, &sentence) ||
                    fault_network_sentence(record, state, &sentence);
    append_text(out, (TraceText){text_chars(&sentence), sentence.size}); /* escapes the names */
    text_deinit(&sentence);
    return is_fault;
}

void trace_record_text(const TraceRecord *record, const TraceState *state, Text *out)
{
    SIM_ASSERT(record->type < TRACE_TYPE_COUNT);

    text_append_time(out, record->time);
    text_append(out, " ");
    bool is_new = record->host >= state->hosts.count;
    if (record->type == TRACE_CLIENT_ADDED && is_new) {
        append_text(out, record->u.CLIENT_ADDED.name);
    } else if (record->type == TRACE_HOST_ADDED && is_new) {
        append_text(out, record->u.HOST_ADDED.name); /* the state before it has no name yet */
        text_append(out, " ");
    } else if (record->host != HOST_NONE && record->type != TRACE_MSG_FAULT) {
        append_host(out, state, record->host);
        text_append(out, " ");
    }
    const char *phrase = phrases[record->type];
    if (record->type == TRACE_RULES_SET && record->host != HOST_NONE)
        phrase = "switches to the rules {rules}";
    if (record->type == TRACE_ADDR_DEFINED || record->type == TRACE_ADDR_EXTENDED)
        append_addr_defined(record, out);
    else if (record->type == TRACE_SLOTS_DEFINED) append_slots_defined(record, out);
    else if (record->type == TRACE_CLIENT_MAP) append_client_map(record, state, out);
    else if (record->type == TRACE_REPORTS_CHANGED) append_reports_changed(record, state, out);
    else if (!append_fault(record, state, out)) append_phrase(record, state, phrase, out);
    if (record->type == TRACE_SERVER_CONDITION)
        observed_append_condition(record->u.SERVER_CONDITION.flags, out);
}
