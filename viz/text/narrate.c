/* narrate.c -- reads the records, gathers lines and writes them when nothing can join them any
 * more.
 *
 * A line is open from its first event for the moment that its row says (phrase.c). An event of the
 * same kind and key within that moment joins it. When CROWD lines of one kind are open and their
 * row has a sentence for many, they become one. Lines are written in the order of their first
 * events, and no event joins a line that precedes one of its causes (narrate_order.c). */
#include "viz/text/narrate_internal.h"

#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"

#include <string.h>

#define CROWD 4 /* so many lines of one kind are too many to be told one by one */

Narrator *narrator_create(const Trace *trace, Printer *printer)
{
    Narrator *narrator = mem_alloc(NULL, sizeof(*narrator));
    narrator->trace = trace;
    narrator->printer = printer;
    state_init(&narrator->state, NULL);
    return narrator;
}

static void free_line(Line *line)
{
    text_deinit(&line->word);
    text_deinit(&line->fault[0]);
    text_deinit(&line->fault[1]);
    array_deinit(NULL, &line->parts);
    mem_free(NULL, line, sizeof(*line));
}

void narrator_leave_out_events(Narrator *narrator)
{
    narrator->is_story_only = true;
}

void narrator_pass_events(Narrator *narrator, NarratorListener *listener, void *context)
{
    narrator->listener = listener;
    narrator->listener_context = context;
}

void narrator_destroy(Narrator *narrator)
{
    if (!narrator) return;
    for (uint32_t i = 0; i < narrator->lines.count; i++) free_line(narrator->lines.items[i]);
    array_deinit(NULL, &narrator->lines);
    for (uint32_t i = 0; i < LINE_KIND_COUNT; i++) array_deinit(NULL, &narrator->of_kind[i]);
    for (uint32_t i = 0; i < LINE_BUCKETS; i++) array_deinit(NULL, &narrator->of_sum[i]);
    array_deinit(NULL, &narrator->known);
    array_deinit(NULL, &narrator->votes);
    array_deinit(NULL, &narrator->requests);
    array_deinit(NULL, &narrator->lesson.choices);
    array_deinit(NULL, &narrator->lesson.takeaways);
    text_deinit(&narrator->terminal.prompt);
    text_deinit(&narrator->terminal.line);
    text_deinit(&narrator->terminal.continued);
    faults_deinit(&narrator->faults);
    migrations_deinit(&narrator->migrations);
    state_deinit(&narrator->state);
    mem_free(NULL, narrator, sizeof(*narrator));
}

/* --- gathering --- */

static bool same_word(const Line *a, const Line *b)
{
    return strcmp(text_chars(&a->word), text_chars(&b->word)) == 0;
}

/* May `line` take in what `other` says, as far as their keys go? */
static bool may_join(const Line *line, const Line *other)
{
    uint8_t key = phrase_row(line->kind)->key;
    if (line->kind != other->kind || key & KEY_WHO) return false;
    if (key & KEY_PEER && line->peer != other->peer) return false;
    if (key & KEY_OTHER && line->other != other->other) return false;
    if (key & KEY_NUMBER && line->number != other->number) return false;
    return !(key & KEY_WORD) || same_word(line, other);
}

static uint64_t sum_of_peer(LineKind kind, NodeId peer)
{
    return (uint64_t)peer * LINE_KIND_COUNT + kind;
}

/* Lines that may join have equal sums, so that of thousands of commands only few are compared. */
static uint64_t sum_of_key(const Line *line)
{
    uint8_t key = phrase_row(line->kind)->key;
    if (key & KEY_PEER) return sum_of_peer(line->kind, line->peer);
    uint64_t sum = hash_u64(HASH_START, line->kind);
    if (key & KEY_WORD) sum = hash_bytes(sum, text_chars(&line->word), line->word.size);
    return sum;
}

const Lines *narrator_lines_about(const Narrator *narrator, LineKind kind, NodeId peer)
{
    return phrase_row(kind)->key & KEY_PEER
               ? &narrator->of_sum[sum_of_peer(kind, peer) % LINE_BUCKETS]
               : &narrator->of_kind[kind];
}

static void remove_line(Lines *lines, const Line *line)
{
    uint32_t i = 0;
    while (lines->items[i] != line) i++;
    array_remove(lines, i);
}

static void remove_from_indexes(Narrator *narrator, const Line *line)
{
    remove_line(&narrator->of_kind[line->kind], line);
    remove_line(&narrator->of_sum[line->sum % LINE_BUCKETS], line);
}

/* Takes `other` into `line` and frees it. */
static void join(Line *line, Line *other)
{
    /* The plain sentence has the values of the first event, such as its sender. */
    line->crowd |= other->crowd || line->other != other->other;
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) line->who[i] |= other->who[i];
    for (uint32_t i = 0; i < NODES_MAX / 64; i++) line->peers[i] |= other->peers[i];
    if (!(phrase_row(line->kind)->key & KEY_WORD)) text_clear(&line->word); /* it was about one */
    free_line(other);
}

/* Could `other` be told together with `line`: same kind, same topic, begun in its moment? */
static bool is_sibling(const Line *line, const Line *other)
{
    return line->kind == other->kind && line->topic == other->topic &&
           (!(phrase_row(line->kind)->key & KEY_PAIRS) || same_word(line, other)) &&
           other->time <= line->time + phrase_row(line->kind)->moment_ms * SIM_MS &&
           memcmp(text_chars(&line->word), text_chars(&other->word), line->topic) == 0;
}

static SimTime moment_end(const Line *line)
{
    return line->time + phrase_row(line->kind)->moment_ms * SIM_MS;
}

static bool is_open(const Line *line, SimTime now)
{
    return !line->closed && now <= moment_end(line);
}

/* The line that the first one has to wait for: itself while it is open, or one that could be told
 * together with it; NULL when there is none. */
static const Line *find_open(const Narrator *narrator, SimTime now)
{
    const Line *line = narrator->lines.items[0];
    if (is_open(line, now)) return line;
    for (uint32_t i = 1; i < narrator->lines.count; i++) {
        const Line *other = narrator->lines.items[i];
        bool may_merge = phrase_row(line->kind)->many || other->is_split;
        if (may_merge && is_open(other, now) && is_sibling(line, other)) return other;
    }
    return NULL;
}

/* If the two became one: would somebody do this to itself? */
static bool would_mix(const Narrator *narrator, const Line *line, const Line *other)
{
    for (uint32_t i = 0; i < narrator->state.nodes.count; i++) {
        HostId host = narrator->state.nodes.items[i].host;
        bool is_peer = bitset_has(line->peers, i) || bitset_has(other->peers, i);
        if (is_peer && (bitset_has(line->who, host) || bitset_has(other->who, host))) return true;
    }
    return false;
}

/* How lines of one kind may become one. */
typedef enum Gathering {
    GATHER_SPLIT, /* those that would have joined, but for a cause that has been written since */
    GATHER_SAME,  /* those of the same hosts */
    GATHER_APART  /* all, unless a node would be both subject and object */
} Gathering;

static bool belongs(const Narrator *narrator, const Line *other, Gathering gathering)
{
    const Line *line = narrator->lines.items[0];
    uint8_t key = phrase_row(line->kind)->key;
    if (!is_sibling(line, other)) return false;
    if (gathering == GATHER_SPLIT) return other->is_split && may_join(line, other);
    if (gathering == GATHER_SAME)
        return key & KEY_PEER && memcmp(line->who, other->who, sizeof(line->who)) == 0;
    return !(key & KEY_APART) ||
           (lines_share_host(line, other) && !would_mix(narrator, line, other));
}

static uint32_t count_siblings(const Narrator *narrator)
{
    uint32_t count = 0;
    for (uint32_t i = 1; i < narrator->lines.count; i++)
        count += is_sibling(narrator->lines.items[0], narrator->lines.items[i]);
    return count;
}

static void add_part(Line *crowd, const Line *line)
{
    uint32_t at = 0;
    if (line->peer == NODE_NONE) return;
    while (at < crowd->parts.count && crowd->parts.items[at].peer != line->peer) at++;
    if (at == crowd->parts.count) array_push(NULL, &crowd->parts, (LinePart){.peer = line->peer});
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) crowd->parts.items[at].who[i] |= line->who[i];
}

static void add_to_crowd(Line *line, const Line *other)
{
    if (line->topic > 0) text_cut(&line->word, line->topic); /* what all commands share */
    if (line->parts.count == 0) add_part(line, line);
    add_part(line, other);
    line->crowd = true;
}

static void gather(Narrator *narrator, Gathering gathering)
{
    Line *line = narrator->lines.items[0];
    uint32_t kept = 1;
    bool is_barred = false;
    for (uint32_t i = 1; i < narrator->lines.count; i++) {
        Line *other = narrator->lines.items[i];
        is_barred = is_barred || narrator_is_barrier(other, line->kind);
        if (is_barred || !belongs(narrator, other, gathering) ||
            narrator_has_cause(narrator, other, line)) {
            narrator->lines.items[kept++] = other;
            continue;
        }
        if (gathering != GATHER_SPLIT) add_to_crowd(line, other);
        remove_from_indexes(narrator, other);
        join(line, other);
    }
    narrator->lines.count = kept;
}

/* Takes into the first line those that are told together with it. */
static void gather_crowd(Narrator *narrator)
{
    gather(narrator, GATHER_SPLIT);
    if (!phrase_row(narrator->lines.items[0]->kind)->many) return;
    gather(narrator, count_siblings(narrator) + 1 < CROWD ? GATHER_SAME : GATHER_APART);
}

/* --- writing --- */

void narrator_begin(Narrator *narrator, BlockKind block)
{
    bool apart = narrator->block != block || block == BLOCK_SAY || block == BLOCK_ASK;
    if (narrator->block != BLOCK_NONE && apart) text_append(&narrator->printer->out, "\n");
    narrator->block = block;
}

void narrator_timed(Narrator *narrator, SimTime time, const char *text, Style style)
{
    Text clock = {0}, first = {0};
    narrator_begin(narrator, BLOCK_EVENTS);
    text_append_time(&clock, time);
    text_append(&first, "%10s  ", text_chars(&clock));
    printer_wrap(narrator->printer, text_chars(&first), STYLE_FAINT, text, style);
    text_deinit(&clock);
    text_deinit(&first);
}

static void write_line(Narrator *narrator, const Line *line)
{
    Text text = {0};
    phrase_text(line, &narrator->state, &text);
    Style style = (Style)phrase_row(line->kind)->style;
    if (narrator->listener)
        narrator->listener(narrator->listener_context, line->time, text_chars(&text), style);
    else narrator_timed(narrator, line->time, text_chars(&text), style);
    text_deinit(&text);
}

/* Writes the lines at the front that are complete. */
static void write_complete(Narrator *narrator, SimTime now)
{
    if (now <= narrator->quiet_until) return;
    while (narrator->lines.count > 0) {
        Line *line = narrator->lines.items[0];
        const Line *open = find_open(narrator, now);
        if (open) {
            narrator->quiet_until = moment_end(open); /* unless it is closed before */
            return;
        }
        gather_crowd(narrator);
        write_line(narrator, line);
        remove_from_indexes(narrator, line);
        free_line(line);
        array_remove(&narrator->lines, 0);
    }
}

void narrator_close_line(Narrator *narrator, Line *line)
{
    line->closed = true;
    narrator->quiet_until = 0;
}

void narrator_flush(Narrator *narrator)
{
    for (uint32_t i = 0; i < narrator->lines.count; i++)
        narrator_close_line(narrator, narrator->lines.items[i]);
    write_complete(narrator, SIM_TIME_NEVER);
}

void narrator_close(Narrator *narrator, LineKind kind, NodeId peer)
{
    SIM_ASSERT(phrase_row(kind)->key & KEY_PEER);
    const Lines *lines = narrator_lines_about(narrator, kind, peer);
    for (uint32_t i = 0; i < lines->count; i++) {
        Line *line = lines->items[i];
        if (line->kind == kind && line->peer == peer) narrator_close_line(narrator, line);
    }
}

/* --- joining --- */

/* One line tells that a cluster starts formed; that its nodes start, know each other and serve is
 * part of it. */
static bool is_part_of_forming(const Narrator *narrator, const TraceRecord *record, LineKind kind)
{
    if (!narrator->has_formed || narrator->formed_at != record->time) return false;
    return kind == LINE_STARTED || kind == LINE_ALL_KNOWN || kind == LINE_STATE_OK;
}

void narrator_add(Narrator *narrator, const TraceRecord *record, Line *line)
{
    if (is_part_of_forming(narrator, record, line->kind)) {
        free_line(line);
        return;
    }
    line->time = record->time;
    if (record->host != HOST_NONE) bitset_add(line->who, record->host);
    if (line->peer != NODE_NONE) bitset_add(line->peers, line->peer);
    line->order = ++narrator->line_count;
    line->sum = sum_of_key(line);
    Lines *similar = &narrator->of_sum[line->sum % LINE_BUCKETS];
    for (uint32_t i = similar->count; i-- > 0;) {
        Line *open = similar->items[i];
        if (open->sum != line->sum || !is_open(open, record->time) || !may_join(open, line))
            continue;
        line->is_split = narrator_has_barrier(narrator, line->kind, open) ||
                         narrator_has_cause(narrator, line, open);
        if (line->is_split) break;
        join(open, line);
        return;
    }
    array_push(NULL, &narrator->lines, line);
    array_push(NULL, &narrator->of_kind[line->kind], line);
    array_push(NULL, similar, line);
}

/* --- reading --- */

/* Does a line ever look at what this record changes? Failure reports, which are most of the state in a large failure,
 * are among the things that none needs. */
static bool is_needed(const Narrator *narrator, const TraceRecord *record)
{
    switch (record->type) {
    case TRACE_SLOTS_DEFINED:
    case TRACE_SELF_STATE:
    case TRACE_PEER_ADDED:
    case TRACE_PEER_REMOVED:
    case TRACE_PEER_FLAGS:
    case TRACE_PEER_PRIMARY:
    case TRACE_PEER_SLOTS: return !narrator->is_story_only;
    default: return trace_type_level((TraceType)record->type) == 0;
    }
}

void narrator_take(Narrator *narrator, const TraceRecord *record)
{
    SIM_ASSERT(record->seq == narrator->state.seq + 1);
    write_complete(narrator, record->time);
    FailoverRequest request;
    if (failovers_read_request(narrator->trace, record, &request) &&
        request.host < narrator->requests.count)
        narrator->requests.items[request.host] = request;
    if (!narrator->is_story_only) migrations_take(&narrator->migrations, &narrator->state, record);
    bool is_told = !narrator->is_story_only || narrator_refuses_conf(record);
    if (!narrator_story(narrator, record) && is_told) narrator_event(narrator, record);
    if (!is_needed(narrator, record)) {
        narrator->state.seq = record->seq;
        narrator->state.time = record->time;
        return;
    }
    bool folded = state_apply(&narrator->state, record, NULL);
    SIM_ASSERT(folded); /* the reader of files has checked theirs, the simulator writes no others */
}

void narrator_read(Narrator *narrator)
{
    while (narrator->state.seq < trace_count(narrator->trace)) {
        TraceRecord record;
        trace_get(narrator->trace, narrator->state.seq + 1, &record);
        narrator_take(narrator, &record);
    }
}

void narrator_pause(Narrator *narrator)
{
    narrator_end_terminal_line(narrator);
    narrator_flush(narrator);
    narrator_answer(narrator);
}

void narrator_finish(Narrator *narrator)
{
    narrator_read(narrator);
    narrator_pause(narrator);
    narrator_end_lesson(narrator);
}
