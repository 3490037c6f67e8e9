/* lesson_figures.c -- see lesson_figures.h. The figures are laid out with estimated text widths, and never painted. */
#include "viz/cli/lesson_figures.h"

#include "sim/trace/record.h"
#include "viz/figures/motion/motion.h"

#include <string.h>

struct LessonFigures {
    const Trace *trace;
    Narrator *narrator;
    Model model;
    RunIndex index;
    Beats beats;
    Diagram still;
    uint64_t narrated; /* the last record that the narrator has got */
    FigureKind kind;   /* of the figure that was described last */
    Text described;    /* the sentences of that description, each between two line feeds */
};

LessonFigures *lesson_figures_create(const Trace *trace, Narrator *narrator)
{
    LessonFigures *self = mem_alloc(NULL, sizeof(*self));
    self->trace = trace;
    self->narrator = narrator;
    model_init(&self->model, trace);
    return self;
}

void lesson_figures_destroy(LessonFigures *self)
{
    if (!self) return;
    model_deinit(&self->model);
    run_index_deinit(&self->index);
    array_deinit(NULL, &self->beats);
    diagram_deinit(&self->still);
    text_deinit(&self->described);
    mem_free(NULL, self, sizeof(*self));
}

uint64_t lesson_figures_update(LessonFigures *self, LessonProgress progress)
{
    Moment last = {trace_count(self->trace), trace_end(self->trace)};
    uint64_t known = self->index.seq;
    run_index_update(&self->index, self->trace);
    if (progress == LESSON_HAS_ENDED) {
        beats_read(&self->beats, &self->index.records, &last);
        return last.seq;
    }
    if (beats_change_after(&self->index.records, known))
        beats_read(&self->beats, &self->index.records, NULL);
    return self->beats.count > 0 ? self->beats.items[self->beats.count - 1].end.seq : 0;
}

/* Appends the sentences of `description` that `earlier` lacks. Both have a line feed around each sentence. */
static void append_new_sentences(const Text *description, const Text *earlier, Text *out)
{
    Text line = {0};
    for (const char *at = description->chars; at[1]; at += line.size - 1) {
        text_clear(&line);
        text_append_bytes(&line, at, (uint32_t)strcspn(at + 1, "\n") + 2);
        if (line.size > 2 && !strstr(text_chars(earlier), line.chars))
            text_append(out, "%s%.*s", out->size > 0 ? " " : "", (int)line.size - 2, at + 1);
    }
    text_deinit(&line);
}

/* Returns true if the new sentences alone describe a figure of the same kind as the last one. */
static bool continues_last(const LessonFigures *self, const Text *description)
{
    /* Two outcomes side by side share sentences, and each needs all of its own. */
    if (self->kind == FIGURE_BRANCHES)
        return strcmp(description->chars, text_chars(&self->described)) == 0;
    if (self->kind != FIGURE_SEQUENCE || self->described.size == 0) return true;
    /* A timeline that lacks an earlier event is another one, although it may repeat some requests. */
    Text removed = {0};
    append_new_sentences(&self->described, description, &removed);
    bool has_grown = removed.size == 0;
    text_deinit(&removed);
    return has_grown;
}

static FigureKind kind_of(const LessonFigures *self, const Beat *beat)
{
    TraceRecord record = {.u.FIGURE.kind = FIGURE_CLUSTER};
    if (beat->figure > 0) trace_get(self->trace, beat->figure, &record);
    return record.u.FIGURE.kind;
}

static void print_description(LessonFigures *self, Shot shot)
{
    const Beat *beat = &self->beats.items[shot.beat];
    FigureKind kind = kind_of(self, beat);
    if (kind == FIGURE_EVIDENCE) return; /* the narrator prints its rows */
    TextMetrics metrics = draw_metrics_plain();
    MotionSource source = {&self->model, &self->index,        &self->beats,
                           &metrics,     .area = FIGURE_AREA, .beat_area = FIGURE_AREA};
    Text sentences = {0}, description = {0}, added = {0};
    motion_still(&self->still, &source, shot, shot.is_open ? beat->begin : beat->end);
    description_write(&self->still.description, "\n", &sentences);
    text_append(&description, "\n%s\n", text_chars(&sentences));
    if (kind != self->kind || !continues_last(self, &description)) text_clear(&self->described);
    append_new_sentences(&description, &self->described, &added);
    if (added.size > 0) narrator_print_figure(self->narrator, added.chars);
    text_deinit(&self->described);
    self->described = description;
    self->kind = kind;
    text_deinit(&sentences);
    text_deinit(&added);
}

/* The figure of a question or a task comes before its text. A question's final figure follows its answer. */
void lesson_figures_narrate_record(LessonFigures *self, const TraceRecord *record)
{
    uint32_t index = beats_find(&self->beats, record->seq);
    Beat beat = self->beats.count > 0 ? self->beats.items[index] : (Beat){0};
    bool is_question = beat.kind == BEAT_QUESTION;
    uint64_t final = !is_question ? beat.begin.seq : beat.outcome ? beat.outcome : beat.end.seq;
    if (record->seq == beat.begin.seq && (is_question || beat.kind == BEAT_TURN))
        print_description(self, (Shot){index, is_question});
    narrator_take(self->narrator, record);
    self->narrated = record->seq;
    if (record->seq == final && beat.kind != BEAT_TURN)
        print_description(self, (Shot){index, false});
}

void lesson_figures_narrate(LessonFigures *self, LessonProgress progress)
{
    for (uint64_t last = lesson_figures_update(self, progress); self->narrated < last;) {
        TraceRecord record;
        trace_get(self->trace, self->narrated + 1, &record);
        lesson_figures_narrate_record(self, &record);
    }
}
