/* story.c -- see story.h. */
#include "viz/text/story.h"

#include <stdio.h>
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
    char indent[24];      /* as many spaces as the margin with the episode's time has characters */
    SimTime printed_time; /* the last time that the episode's lines have named */
    Text effect, reason;  /* the previous episode's sentences, kept to avoid repeating them */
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

/* Prints a line below an episode's first one, unless it is empty or equals *previous. If `moment` is not NULL, the line
 * holds only at the time that it points to. It then gets that time, unless the margin or the line before has it. */
static void print_detail(StoryPrinter *self, Slice line, const Moment *moment, Text *previous,
                         Style style)
{
    Text text = {0};
    bool is_new = line.size > 0 && !(previous && slice_equal(line, slice_of(text_chars(previous))));
    if (is_new && moment && rounded_seconds(moment->time) > rounded_seconds(self->printed_time)) {
        text_append(&text, "At %.1f s: ", rounded_seconds(moment->time));
        self->printed_time = moment->time;
    }
    text_append_bytes(&text, line.chars, line.size);
    if (is_new) print_line(self->narrator, self->indent, &text, style);
    if (previous) text_clear(previous);
    if (previous) text_append_bytes(previous, line.chars, line.size);
    text_deinit(&text);
}

/* The summary has the costs of the whole run, so the last episode has no second line. */
static void print_effect(StoryPrinter *self, const Episode *episode)
{
    const Caption *caption = &self->caption;
    const char *effect = text_chars(&caption->effect), *rest = effect + caption->measured_size;
    Style style = caption->is_harmful ? STYLE_BAD : STYLE_PLAIN;
    if (episode->kind == EPISODE_END || (episode->kind == EPISODE_START && !caption->is_harmful))
        return;
    print_detail(self, (Slice){effect, caption->measured_size}, NULL, NULL, style);
    print_detail(self, slice_of(rest + (*rest == ' ')), &episode->shown, &self->effect, style);
}

static void print_episode(StoryPrinter *self, uint32_t index, const Episode *episode)
{
    char margin[sizeof(self->indent)];
    Caption *caption = &self->caption;
    narrate_until(self, episode->begin.seq);
    if (episode->kind == EPISODE_SAY || episode->kind == EPISODE_QUESTION) return;
    trace_state_advance(self->narrator->trace, episode->shown.seq, &self->state);
    if (index == 0) narrate_until(self, self->state.title_seq);
    episodes_caption_of(self->episodes, index, &self->state, episode->shown.time, true, caption);
    int width = snprintf(margin, sizeof(margin), "%5.1f s  ", rounded_seconds(episode->begin.time));
    snprintf(self->indent, sizeof(self->indent), "%*s", width, "");
    print_line(self->narrator, margin, &caption->event, STYLE_PLAIN);
    self->printed_time = episode->begin.time;
    print_effect(self, episode);
    if (index > 0)
        print_detail(self, slice_of(text_chars(&caption->reason)),
                     caption->is_reason_momentary ? &episode->shown : NULL, &self->reason,
                     STYLE_FAINT);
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
