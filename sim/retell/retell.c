/* retell.c -- the whole text: its head, its lines in the order of time, and the waits between them. */
#include "sim/retell/retell.h"

#include "sim/retell/draft.h"

#include <stdlib.h>
#include <string.h>

/* What clients outside ask within this time comes one behind the other, without waits. */
#define BURST (100 * SIM_MS)
#define LATE  (20 * SIM_MS) /* a longer answer is no short one */

/* --- lines --- */

void draft_begin(Draft *draft, SimTime time, SimTime ended)
{
    DraftLine line = {.time = time, .ended = ended, .at = draft->text.size};
    array_push(NULL, &draft->lines, line);
}

void draft_end(Draft *draft)
{
    DraftLine *line = &draft->lines.items[draft->lines.count - 1];
    line->size = draft->text.size - line->at;
}

void draft_cluster(const Draft *draft, HostId host, Text *out)
{
    for (uint32_t i = 0; i < draft->clusters.count; i++) {
        const DraftCluster *cluster = &draft->clusters.items[i];
        if (host < cluster->first || host >= cluster->first + cluster->count) continue;
        text_append(out, "c");
        if (i > 0) text_append(out, "%u", i + 1);
        return;
    }
    text_append(out, "cluster { nodes = { ");
    line_host(&draft->names, host, out);
    text_append(out, " } }");
}

static int compare_lines(const void *a, const void *b)
{
    const DraftLine *one = a, *other = b;
    if (one->time != other->time) return one->time < other->time ? -1 : 1;
    return one->at < other->at ? -1 : 1;
}

/* --- the waits between them --- */

static void append_wait(const Draft *draft, SimTime now, SimTime time, Text *out)
{
    text_append(out, draft->by_clock ? "till " : "wait ");
    line_span(draft->by_clock ? time : time - now, out);
    text_append(out, "\n");
}

/* The time for which the line waits. What clients ask one behind the other needs no waits between. */
static SimTime begin_of(const DraftLine *line, SimTime now)
{
    if (!line->is_asked) return line->time;
    return line->time > now + BURST ? line->time / SIM_MS * SIM_MS : now;
}

/* A line that waits for an answer while others go on. */
static void append_aside(const Draft *draft, const DraftLine *line, Text *out)
{
    text_append(out, "spawn(function() ");
    text_append_bytes(out, draft->text.chars + line->at, line->size);
    text_append(out, " end)\n");
}

/* Did something else happen before the line had its answer? Then that must not wait for it. Among
 * clients outside a short answer kept nobody waiting. */
static bool is_overtaken(const Draft *draft, uint32_t index)
{
    const DraftLine *line = &draft->lines.items[index];
    bool is_short = line->is_asked && line->ended <= line->time + LATE;
    for (uint32_t i = index + 1; i < draft->lines.count; i++) {
        const DraftLine *next = &draft->lines.items[i];
        if (next->time >= line->ended) return false;
        if (!is_short || !next->is_asked) return true;
    }
    return line->ended > trace_end(draft->recording.recorded);
}

static void append_lines(const Draft *draft, Text *out)
{
    SimTime now = 0, end = trace_end(draft->recording.recorded);
    for (uint32_t i = 0; i < draft->lines.count; i++) {
        const DraftLine *line = &draft->lines.items[i];
        SimTime begin = begin_of(line, now);
        if (begin > now) append_wait(draft, now, begin, out);
        if (begin > now) now = begin;
        if (is_overtaken(draft, i)) {
            append_aside(draft, line, out);
            /* What is spawned begins at the next wait, and what comes now was later. */
            bool is_next_now = i + 1 < draft->lines.count && line[1].time == now;
            if (is_next_now && !draft->by_clock) text_append(out, "wait \"0s\"\n");
            continue;
        }
        text_append_bytes(out, draft->text.chars + line->at, line->size);
        text_append(out, "\n");
        if (!draft->by_clock && line->ended > now) now = line->ended;
    }
    if (end > now) append_wait(draft, now, end, out);
}

/* --- the head --- */

/* Requests of clients that have changed nothing. */
static void append_left_out(const Draft *draft, Text *out)
{
    const struct {
        uint32_t count;
        const char *what;
    } parts[] = {{draft->quiet, "questions such as PING and CLUSTER NODES"},
                 {draft->elsewhere, "requests that were answered with MOVED or ASK"},
                 {draft->refused, "requests that were answered with another error"}};
    const char *separator = "-- Left out, because they changed nothing: ";
    for (size_t i = 0; i < ARRAY_LENGTH(parts); i++) {
        if (parts[i].count == 0) continue;
        text_append(out, "%s%s (%u)", separator, parts[i].what, parts[i].count);
        separator = ",\n-- ";
    }
    if (separator[0] == ',') text_append(out, ".\n");
}

static void append_head(const Draft *draft, const char *name, Text *out)
{
    uint64_t seed = trace_header(draft->recording.recorded)->seed;
    text_append(out, "-- What came into the run of ");
    quote_terminal(out, slice_of(name), TERMINAL_LINE);
    text_append(out, ", as a scenario.\n");
    if (seed != 1)
        text_append(out, "-- With --seed %llu its nodes draw the same random numbers.\n",
                    (unsigned long long)seed);
    append_left_out(draft, out);
    if (draft->has_expect)
        text_append(out, "-- The trace knows that an expect held, not what it asked: put your "
                         "condition in the place of true.\n");
    text_append(out, "-- With another version of Slotscope than the one that recorded it, the "
                     "timing may differ.\n");
    if (draft->recording.has_diverged)
        text_append(out, "-- This version does not reproduce the recorded run, so the replies that "
                         "the trace does not store are estimates.\n");
    if (draft->by_clock)
        text_append(out, "\n-- Waits until that time of the run.\n"
                         "local function till(time)\n"
                         "  if now() < time then wait(duration(time) - now()) end\n"
                         "end\n");
    text_append(out, "\n");
}

/* Rules that the script has switched before the first node. */
static void tell_first_rules(Draft *draft)
{
    Rules rules, standard;
    const char *profile = trace_header(draft->recording.recorded)->profile;
    if (!rules_of_text(profile, &rules) || !rules_profile(PROFILE_DEFAULT, &standard, NULL)) return;
    if (rules.on == standard.on) return;
    draft_begin(draft, 0, 0);
    line_rules(&draft->names, HOST_NONE, slice_of(profile), &draft->text);
    draft_end(draft);
}

static void tell_all(Draft *draft)
{
    draft->names = (LineNames){NULL, &draft->recording.state, "", draft->members};
    tell_first_rules(draft);
    story_plan(draft);
    outside_plan(draft);
    moves_plan(draft);
    traffic_plan(draft);
    for (uint32_t i = 0; i < draft->recording.outcomes.count; i++)
        if (!draft->recording.outcomes.items[i].is_told) tell_command(draft, i);
    moves_tell(draft);
    traffic_tell(draft);
    if (draft->lines.count > 0)
        qsort(draft->lines.items, draft->lines.count, sizeof(DraftLine), compare_lines);
}

static void draft_deinit(Draft *draft)
{
    recording_deinit(&draft->recording);
    text_deinit(&draft->text);
    array_deinit(NULL, &draft->lines);
    array_deinit(NULL, &draft->faults);
    array_deinit(NULL, &draft->clusters);
    array_deinit(NULL, &draft->moves);
    array_deinit(NULL, &draft->zone_links);
    array_deinit(NULL, &draft->zones);
}

bool retell(const Trace *recorded, const char *name, const ScriptEngine *scripts, Text *out,
            Error *err)
{
    if (trace_command_count(recorded) == 0)
        return error_set(err,
                         "%s does not hold what came into its run; record it again, with "
                         "--trace or --record",
                         name);
    Draft *draft = mem_alloc(NULL, sizeof(*draft));
    bool is_read = recording_read(&draft->recording, recorded, scripts, err);
    if (is_read) {
        tell_all(draft);
        append_head(draft, name, out);
        append_lines(draft, out);
    }
    draft_deinit(draft);
    mem_free(NULL, draft, sizeof(*draft));
    return is_read;
}
