/* story.c -- see story.h. */
#include "viz/text/story.h"

#include <string.h>

#include "sim/analysis/episodes/episodes.h"
#include "sim/base/text/count.h"
#include "sim/trace/file/file.h"
#include "sim/trace/record.h"
#include "viz/text/narrate_internal.h"

struct StoryPrinter {
    Narrator *narrator;
    Episodes *episodes;
    uint64_t seq;                /* the last record that was read */
    ARRAY_OF(uint64_t) narrated; /* the records to pass to the narrator when printing */
    TraceState state;            /* the cluster's state at the episode that was described last */
    Caption caption;
    Text effect, reason; /* the previous episode's sentences, kept to avoid repeating them */
};

StoryPrinter *story_create(Narrator *narrator, Metrics *metrics)
{
    StoryPrinter *self = mem_alloc(NULL, sizeof(*self));
    self->narrator = narrator;
    self->episodes = episodes_create_with(narrator->trace, metrics);
    state_init(&self->state, NULL);
    return self;
}

void story_destroy(StoryPrinter *self)
{
    if (!self) return;
    episodes_destroy(self->episodes);
    state_deinit(&self->state);
    array_deinit(NULL, &self->narrated);
    caption_deinit(&self->caption);
    text_deinit(&self->effect);
    text_deinit(&self->reason);
    mem_free(NULL, self, sizeof(*self));
}

static bool is_narrated(const TraceRecord *record)
{
    switch ((unsigned)record->type) {
    case TRACE_COMMAND: /* not narrated, like the next two: a migration has one for every slot */
    case TRACE_SLOTS_DEFINED:
    case TRACE_OPERATION_MOVED: return false;
    case TRACE_LOGGED: return narrator_refuses_conf(record);
    default: return trace_type_level((TraceType)record->type) == 0;
    }
}

void story_read_next(StoryPrinter *self, TraceRecord *record)
{
    episodes_read_next(self->episodes, record);
    self->seq = record->seq;
    if (is_narrated(record)) array_push(NULL, &self->narrated, record->seq);
}

/* Advances the cluster's state to record `seq`; never backwards, since the trace may have no keyframes. It skips ahead
 * by keyframes, except at trace level 0 (the least detailed), where they hold details that the records omit. */
static void advance(StoryPrinter *self, uint64_t seq)
{
    const Trace *trace = self->narrator->trace;
    uint32_t count;
    array_search(count, 0, trace_keyframe_count(trace), trace_keyframe_seq(trace, count) <= seq);
    if (count > 0 && trace_keyframe_seq(trace, count - 1) > self->state.seq &&
        trace_header(trace)->level > 0)
        trace_get_keyframe(trace, count - 1, &self->state);
    while (self->state.seq < seq) {
        TraceRecord record;
        trace_get(trace, self->state.seq + 1, &record);
        trace_fold(trace, &self->state, &record);
    }
}

/* Returns the first record after `seq` that the narrator needs, or UINT64_MAX. */
static uint64_t next_narrated(const StoryPrinter *self, uint64_t seq)
{
    uint32_t index = array_until(&self->narrated, seq);
    return index < self->narrated.count ? self->narrated.items[index] : UINT64_MAX;
}

static void narrate_until(StoryPrinter *self, uint64_t seq)
{
    Narrator *narrator = self->narrator;
    while (narrator->state.seq < seq) {
        uint64_t next = next_narrated(self, narrator->state.seq);
        narrator->state.seq = (next < seq ? next : seq) - 1;
        TraceRecord record;
        trace_get(narrator->trace, narrator->state.seq + 1, &record);
        narrator_take(narrator, &record);
    }
    narrator_flush(narrator);
}

/* Prints one line of an episode's description, interpreting its markup as in a lesson. */
static void print_line(Narrator *narrator, const char *margin, const Text *text, Style style)
{
    Printer *printer = narrator->printer;
    narrator_begin(narrator, BLOCK_EVENTS);
    printer->is_lesson = true;
    printer_prose(printer, margin, STYLE_FAINT, text_chars(text), style);
    printer->is_lesson = false;
}

static double rounded_seconds(SimTime time)
{
    SimTime tenths = (time + 50 * SIM_MS) / (100 * SIM_MS);
    return (double)tenths / 10;
}

/* Appends "(As of 12.3 s.)" to a line whose counts are from a later moment than the time printed in its margin. */
static void append_count_time(Text *line, SimTime time)
{
    text_append(line, " (As of %.1f s.)", rounded_seconds(time));
}

/* Returns whether `line` is not empty and differs from *previous. Then stores `line` in *previous in any case. */
static bool is_new_line(Text *previous, const Text *line)
{
    bool is_new = line->size > 0 && strcmp(text_chars(line), text_chars(previous)) != 0;
    text_clear(previous);
    text_append(previous, "%s", text_chars(line));
    return is_new;
}

static void print_episode(StoryPrinter *self, uint32_t index, const Episode *episode)
{
    Text margin = {0};
    Caption *caption = &self->caption;
    SimTime shown = episode->shown.time;
    narrate_until(self, episode->begin.seq);
    if (episode->kind == EPISODE_SAY || episode->kind == EPISODE_QUESTION) return;
    advance(self, episode->shown.seq);
    if (index == 0) narrate_until(self, self->state.title_seq);
    episodes_caption_of(self->episodes, index, &self->state, caption);
    text_append(&margin, "%5.1f s  ", rounded_seconds(episode->begin.time));
    print_line(self->narrator, text_chars(&margin), &caption->event, STYLE_PLAIN);
    if (episode->kind == EPISODE_MIGRATION && !caption->is_harmful) { /* report its final counts */
        advance(self, episode->end.seq);
        shown = episode->end.time;
        episodes_caption_at(self->episodes, &self->state, shown, caption);
    }
    bool has_effect = is_new_line(&self->effect, &caption->effect) &&
                      (index > 0 || caption->is_harmful) && episode->kind != EPISODE_END;
    bool has_reason = is_new_line(&self->reason, &caption->reason) && index > 0;
    bool changes = caption->is_harmful && episode->last_event > episode->begin.time + 100 * SIM_MS;
    if (caption->effect_counts_writes || changes) append_count_time(&caption->effect, shown);
    if (caption->reason_has_count) append_count_time(&caption->reason, shown);
    memset(margin.chars, ' ', margin.size);
    if (has_effect)
        print_line(self->narrator, text_chars(&margin), &caption->effect,
                   caption->is_harmful ? STYLE_BAD : STYLE_PLAIN);
    if (has_reason) print_line(self->narrator, text_chars(&margin), &caption->reason, STYLE_FAINT);
    text_deinit(&margin);
}

static void append_counted(Text *out, uint64_t count, const char *noun)
{
    text_append(out, "%s %s%s", count_text(count).chars, noun, count == 1 ? "" : "s");
}

/* Prints how many slots changed their owner. The outage and the lost writes follow in the summary. */
static void print_owners(Printer *printer, RunResult result)
{
    Text text = {0};
    if (!result.knows_owners || (result.failovers == 0 && result.migrated_slots == 0)) return;
    if (result.new_owner_slots > 0) append_counted(&text, result.new_owner_slots, "slot");
    else text_append(&text, "none: every slot is back with its first owner");
    if (result.failovers > 0) {
        text_append(&text, ", after ");
        result_append_failovers(&result, &text);
    }
    if (result.migrated_slots > 0) {
        if (result.failovers > 0 || result.migrated_slots != result.new_owner_slots) {
            text_append(&text, "; ");
            append_counted(&text, result.migrated_slots, "slot");
        }
        text_append(&text, " with ");
        append_counted(&text, result.migrated_keys, "key");
        text_append(&text, " migrated in %s s", impact_seconds(result.migration_time).chars);
    }
    text_append(&printer->out, "\n");
    printer_wrap(printer, "New owner  ", STYLE_FAINT, text_chars(&text), STYLE_PLAIN);
    text_deinit(&text);
}

void story_print(StoryPrinter *self)
{
    const Trace *trace = self->narrator->trace;
    TraceRecord record;
    uint32_t count;
    while (self->seq < trace_count(trace)) story_read_next(self, &record);
    episodes_update(self->episodes, (Moment){self->seq, trace_end(trace)}, true);
    const Episode *list = episodes_list(self->episodes, &count);
    for (uint32_t i = 0; i < count; i++) print_episode(self, i, &list[i]);
    narrator_answer(self->narrator);
    print_owners(self->narrator->printer, episodes_result(self->episodes));
}
