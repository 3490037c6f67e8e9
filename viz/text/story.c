/* story.c -- see story.h. */
#include "viz/text/story.h"

#include <stdio.h>
#include <string.h>

#include "sim/analysis/episodes/episodes.h"
#include "sim/trace/file/file.h"
#include "sim/trace/narration/interruption.h"
#include "sim/trace/record.h"
#include "viz/text/narrate_internal.h"

struct StoryPrinter {
    Narrator *narrator;
    Episodes *episodes;
    uint64_t seq;                /* the last record that was read */
    ARRAY_OF(uint64_t) narrated; /* the records to pass to the narrator when printing */
    Caption caption;
    Text causes[2]; /* the last obstacle and the last risk that were printed */
};

StoryPrinter *story_create(Narrator *narrator, Metrics *metrics)
{
    StoryPrinter *self = mem_alloc(NULL, sizeof(*self));
    self->narrator = narrator;
    self->episodes = episodes_create_with(narrator->trace, metrics);
    return self;
}

void story_destroy(StoryPrinter *self)
{
    if (!self) return;
    episodes_destroy(self->episodes);
    array_deinit(NULL, &self->narrated);
    caption_deinit(&self->caption);
    for (size_t i = 0; i < ARRAY_LENGTH(self->causes); i++) text_deinit(&self->causes[i]);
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

/* Returns whether the second sentence gives a cause that the reader has just been told. */
static bool is_repeated(StoryPrinter *self)
{
    const Caption *caption = &self->caption;
    const char *sentence =
        text_chars(caption->effect.size > 0 ? &caption->effect : &caption->event);
    for (size_t i = 0; i < ARRAY_LENGTH(self->causes); i++) {
        if (!caption->is_harmful) text_clear(&self->causes[i]);
        if (strcmp(text_chars(&self->causes[i]), sentence) == 0) return true;
    }
    if (caption->cause.form == RECORDED_NONE) return false;
    Text *last = &self->causes[caption->is_risk];
    text_clear(last);
    text_append(last, "%s", sentence);
    return false;
}

static void print_episode(StoryPrinter *self, uint32_t index, const Episode *episode)
{
    char margin[24] = "";
    Caption *caption = &self->caption;
    TraceState start;
    narrate_until(self, episode->begin.seq);
    if (episode->kind == EPISODE_SAY || episode->kind == EPISODE_QUESTION) return;
    state_init(&start, NULL);
    if (index == 0) trace_state_advance(self->narrator->trace, episode->shown.seq, &start);
    narrate_until(self, start.title_seq);
    episodes_caption_of(self->episodes, index, index == 0 ? &start : NULL, caption);
    state_deinit(&start);
    if (!is_repeated(self) && caption->effect.size > 0)
        text_append(&caption->event, " %s", caption->effect.chars);
    if (episode->kind != EPISODE_END)
        snprintf(margin, sizeof(margin), "%5.1f s  ", rounded_seconds(episode->begin.time));
    else if (self->narrator->block == BLOCK_EVENTS)
        text_append(&self->narrator->printer->out, "\n");
    print_line(self->narrator, margin, &caption->event, STYLE_PLAIN);
}

void story_print(StoryPrinter *self, const char *explain)
{
    const Trace *trace = self->narrator->trace;
    TraceRecord record;
    uint32_t count;
    while (self->seq < trace_count(trace)) story_read_next(self, &record);
    bool has_ended = !interruption_ends(trace); /* only then is there a verdict */
    episodes_update(self->episodes, (Moment){self->seq, trace_end(trace)}, has_ended);
    const Episode *list = episodes_list(self->episodes, &count);
    for (uint32_t i = 0; i < count; i++) print_episode(self, i, &list[i]);
    narrator_answer(self->narrator);
    if (!has_ended || !self->caption.is_harmful || !explain) return;
    text_append(&self->narrator->printer->out, "To see what would have helped: %s\n", explain);
}
