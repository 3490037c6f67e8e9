/* codegen.c -- the whole text: its head, its lines in the order of time, and the waits between them. */
#include "lua/codegen/codegen.h"

#include "lua/codegen/loops.h"
#include "lua/codegen/writer.h"
#include "sim/base/assert.h"
#include "sim/cluster/fast/large.h"
#include "sim/world/form_plan.h"

#include <stdlib.h>
#include <string.h>

/* What clients outside ask within this time comes one behind the other, without waits. */
#define BURST (100 * SIM_MS)
#define LATE  (20 * SIM_MS) /* a longer answer is no short one */

/* --- lines --- */

void writer_begin(ScriptWriter *writer, SimTime time, SimTime ended)
{
    WriterLine line = {.time = time, .ended = ended, .at = writer->text.size};
    array_push(NULL, &writer->lines, line);
}

void writer_end(ScriptWriter *writer)
{
    WriterLine *line = &writer->lines.items[writer->lines.count - 1];
    line->size = writer->text.size - line->at;
}

void writer_cluster(const ScriptWriter *writer, HostId host, Text *out)
{
    for (uint32_t i = 0; i < writer->clusters.count; i++) {
        const WriterCluster *cluster = &writer->clusters.items[i];
        if (host < cluster->first || host >= cluster->first + cluster->count) continue;
        text_append(out, "c");
        if (i > 0) text_append(out, "%u", i + 1);
        return;
    }
    text_append(out, "cluster { nodes = { ");
    line_host(&writer->names, host, out);
    text_append(out, " } }");
}

static int compare_lines(const void *a, const void *b)
{
    const WriterLine *one = a, *other = b;
    if (one->time != other->time) return one->time < other->time ? -1 : 1;
    return one->at < other->at ? -1 : 1;
}

/* --- the waits between them --- */

static void add_wait(const ScriptWriter *writer, SimTime now, SimTime time, Loops *loops)
{
    Text text = {0};
    text_append(&text, writer->by_clock ? "till " : "wait ");
    line_span(writer->by_clock ? time : time - now, &text);
    loops_add(loops, (Slice){text.chars, text.size}, 0);
    text_deinit(&text);
}

/* The time for which the line waits. What clients ask one behind the other needs no waits between. */
static SimTime begin_of(const WriterLine *line, SimTime now)
{
    if (!line->is_asked) return line->time;
    return line->time > now + BURST ? line->time / SIM_MS * SIM_MS : now;
}

/* A line that waits for an answer while others go on. */
static void append_aside(const ScriptWriter *writer, const WriterLine *line, Text *out)
{
    text_append(out, "spawn(function() ");
    text_append_bytes(out, writer->text.chars + line->at, line->size);
    text_append(out, " end)\n");
}

/* Did something else happen before the line had its answer? Then that must not wait for it. Among
 * clients outside a short answer kept nobody waiting. */
static bool is_overtaken(const ScriptWriter *writer, uint32_t index)
{
    const WriterLine *line = &writer->lines.items[index];
    bool is_short = line->is_asked && line->ended <= line->time + LATE;
    for (uint32_t i = index + 1; i < writer->lines.count; i++) {
        const WriterLine *next = &writer->lines.items[i];
        if (next->time >= line->ended) return false;
        if (!is_short || !next->is_asked) return true;
    }
    return line->ended > trace_end(writer->recording.recorded);
}

static void append_lines(const ScriptWriter *writer, Text *out)
{
    Loops loops = {0};
    SimTime now = 0, end = trace_end(writer->recording.recorded);
    for (uint32_t i = 0; i < writer->lines.count; i++) {
        const WriterLine *line = &writer->lines.items[i];
        SimTime begin = begin_of(line, now);
        if (begin > now) add_wait(writer, now, begin, &loops);
        if (begin > now) now = begin;
        if (is_overtaken(writer, i)) {
            loops_flush(&loops, out);
            append_aside(writer, line, out);
            /* What is spawned begins at the next wait, and what comes now was later. */
            bool is_next_now = i + 1 < writer->lines.count && line[1].time == now;
            if (is_next_now && !writer->by_clock) text_append(out, "wait \"0s\"\n");
            continue;
        }
        loops_add(&loops, (Slice){writer->text.chars + line->at, line->size}, line->slot_at);
        if (!line->is_plain_call) loops_flush(&loops, out); /* so it never repeats */
        if (!writer->by_clock && line->ended > now) now = line->ended;
    }
    if (end > now) add_wait(writer, now, end, &loops);
    loops_flush(&loops, out);
}

/* --- the head --- */

/* Requests of clients that have changed nothing. */
static void append_left_out(const ScriptWriter *writer, Text *out)
{
    const struct {
        uint32_t count;
        const char *what;
    } parts[] = {{writer->quiet, "queries such as PING and CLUSTER NODES"},
                 {writer->elsewhere, "requests redirected with MOVED or ASK"},
                 {writer->refused, "requests that failed with another error"}};
    const char *separator = "-- Omitted because they changed nothing: ";
    for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) {
        if (parts[i].count == 0) continue;
        text_append(out, "%s%s (%u)", separator, parts[i].what, parts[i].count);
        separator = ",\n-- ";
    }
    if (separator[0] == ',') text_append(out, ".\n");
}

bool codegen_changes_batching(const Trace *recorded)
{
    if (!trace_header(recorded)->lacks_observations) return false;
    TraceState state;
    state_init(&state, NULL);
    trace_state_at(recorded, trace_count(recorded), &state);
    bool is_large = state.nodes.count > LARGE_CLUSTER;
    state_deinit(&state);
    return is_large;
}

bool codegen_changes_restarts(const Trace *recorded)
{
    Text texts = {0};
    bool has_old_keys = false, restarts = false;
    for (uint32_t i = 0; i < trace_command_count(recorded) && !restarts; i++) {
        Command command;
        if (!command_read(recorded, i, &command, &texts, NULL)) continue;
        has_old_keys |= command.kind == CMD_FORM && command.u.number == FORM_KEYS_IN_MEMORY;
        restarts = has_old_keys && command.kind == CMD_START;
    }
    text_deinit(&texts);
    return restarts;
}

static void append_head(const ScriptWriter *writer, const char *name, Text *out)
{
    uint64_t seed = trace_header(writer->recording.recorded)->seed;
    text_append(out, "-- The inputs of the run in ");
    quote_terminal(out, slice_of(name), TERMINAL_LINE);
    text_append(out, ", as a scenario.\n");
    if (seed != 1)
        text_append(out, "-- Run it with --seed %llu to get the same random numbers.\n",
                    (unsigned long long)seed);
    append_left_out(writer, out);
    if (writer->has_expect)
        text_append(out, "-- A trace stores only the result of an expectation: replace true with "
                         "your condition.\n");
    text_append(out, "-- The timing may differ in other versions of Slotscope.\n");
    if (writer->recording.has_diverged)
        text_append(out, "-- This version does not reproduce the recorded run, so the replies that "
                         "the trace does not store are estimates.\n");
    if (codegen_changes_batching(writer->recording.recorded))
        text_append(
            out, "-- Unlike the recorded run, this one batches packets, so its results differ.\n");
    if (codegen_changes_restarts(writer->recording.recorded))
        text_append(
            out, "-- Unlike the recorded run, this one can load its initial keys at a restart.\n");
    if (writer->by_clock)
        text_append(out, "\n-- Waits until the given virtual time.\n"
                         "local function till(time)\n"
                         "  if now() < time then wait(duration(time) - now()) end\n"
                         "end\n");
    slot_calls_define(writer, out);
    text_append(out, "\n");
}

/* Rules that the script has switched before the first node. */
static void tell_first_rules(ScriptWriter *writer)
{
    Rules rules, standard;
    const char *profile = trace_header(writer->recording.recorded)->profile;
    RulesEdition edition = rules_text_edition(profile);
    if (!rules_of_text(profile, &rules, NULL)) return;
    if (edition != RULES_EDITION) {
        writer_begin(writer, 0, 0);
        text_append(&writer->text, "replay { edition = %d }", edition);
        writer_end(writer);
    }
    SIM_ASSERT(rules_of_name(PROFILE_DEFAULT, edition, &standard, NULL));
    if (rules_equal(&rules, &standard)) return;
    writer_begin(writer, 0, 0);
    line_rules(&writer->names, HOST_NONE, slice_of(profile), &writer->text);
    writer_end(writer);
}

static void tell_all(ScriptWriter *writer)
{
    writer->names = (LineNames){NULL, &writer->recording.state, "", writer->members, false};
    tell_first_rules(writer);
    narration_plan(writer);
    external_plan(writer);
    moves_plan(writer);
    traffic_plan(writer);
    for (uint32_t i = 0; i < writer->recording.outcomes.count; i++)
        if (!writer->recording.outcomes.items[i].is_told) emit_command(writer, i);
    emit_moves(writer);
    emit_traffic(writer);
    if (writer->lines.count > 0)
        qsort(writer->lines.items, writer->lines.count, sizeof(WriterLine), compare_lines);
}

static void draft_deinit(ScriptWriter *writer)
{
    recording_deinit(&writer->recording);
    text_deinit(&writer->text);
    text_deinit(&writer->migrate_words);
    array_deinit(NULL, &writer->lines);
    array_deinit(NULL, &writer->faults);
    array_deinit(NULL, &writer->clusters);
    array_deinit(NULL, &writer->moves);
    array_deinit(NULL, &writer->zone_links);
    array_deinit(NULL, &writer->zones);
    array_deinit(NULL, &writer->typed_conns);
}

bool codegen_scenario(const Trace *recorded, const char *name, const ScriptEngine *scripts,
                      Text *out, Error *err)
{
    if (trace_command_count(recorded) == 0)
        return error_set(err,
                         "%s does not contain the inputs of its run; record it again, with "
                         "--trace or --record",
                         name);
    ScriptWriter *writer = mem_alloc(NULL, sizeof(*writer));
    bool is_read = recording_read(&writer->recording, recorded, scripts, err);
    if (is_read) {
        tell_all(writer);
        append_head(writer, name, out);
        append_lines(writer, out);
    }
    draft_deinit(writer);
    mem_free(NULL, writer, sizeof(*writer));
    return is_read;
}
