/* screen.c -- checks that the whole run screen can be read from the last row; see checks.h.
 *
 * It plays a run at the speed Auto in a window of 1280 x 720, and then shows each step as a slide. It reads the final
 * draw list and the clickable areas of each frame. */
#include "tests/beats/screen.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "viz/screens/run/control/end_trials.h"
#include "viz/ui/rect.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define WORDS_MAX     110U
#define SIZE_LEAST    18.0F
#define CAPTION_SIZE  28.0F
#define FRAME_WALL_MS 400U
#define MOTION_MS     60U /* the time between two frames of a transition */
#define TOLERANCE     0.05F

/* --- words --- */

static uint32_t count_words(const char *text)
{
    uint32_t count = 0;
    for (bool is_counted = false; *text; text++) {
        bool is_letter = isalnum((unsigned char)*text);
        count += is_letter && !is_counted;
        is_counted = !isspace((unsigned char)*text) && (is_counted || is_letter);
    }
    return count;
}

static HostId host_named(const App *app, const char *name)
{
    for (uint32_t host = 0; host < app->model.state.hosts.count; host++) {
        if (strcmp(app->model.state.hosts.items[host].name, name) == 0) return (HostId)host;
    }
    return HOST_NONE;
}

static bool labels_message(const App *app, const Diagram *diagram, const ShownText *text)
{
    Point at =
        transform_invert(run_screen_figure_transform(&app->run.screen), rect_center(text->box));
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *object = &diagram->objects.items[i];
        if (object->kind == OBJECT_PILL && rect_contains(object->bounds, at)) return true;
    }
    return false;
}

/* A title that is too long ends in an ellipsis. */
static bool is_title(const App *app, const char *text)
{
    Records titles = records_between(&app->index.records, TRACE_TITLE, 0, UINT64_MAX);
    TraceRecord record;
    if (!records_take_last(&titles, &record)) return false;
    const char *cut = strstr(text, "…");
    size_t size = cut ? (size_t)(cut - text) : strlen(text);
    TraceText title = record.u.TITLE.text;
    return (cut ? size < title.size : size == title.size) && memcmp(title.chars, text, size) == 0;
}

/* The scenario's title, the names on nodes and the labels of messages do not count. */
static bool is_exempt(const ScreenCheck *self, const ShownText *text)
{
    const App *app = self->app;
    if (region_of(text->box) == IN_HEADER) return is_title(app, text->chars);
    if (region_of(text->box) != IN_STAGE) return false;
    HostId host = host_named(app, text->chars);
    const Hit *node = hit_find(&self->hits, RUN_SELECT, host);
    if (node && host != HOST_NONE && app->model.state.hosts.items[host].status != PROCESS_NEVER)
        return is_in_transition(app) || rect_contains(node->rect, rect_center(text->box));
    return labels_message(app, app_still(app), text) ||
           (app->run.screen.protocol.mode != PROTOCOL_OFF &&
            labels_message(app, &app->run.screen.protocol.diagram, text));
}

static void check_words(ScreenCheck *self)
{
    static const char *const names[] = {"header", "stage", "caption", "time bar"};
    const RunScreen *screen = &self->app->run.screen;
    Text words[REGION_COUNT] = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->texts.count; i++) {
        const ShownText *text = &self->texts.items[i];
        if (is_exempt(self, text)) continue;
        count += count_words(text->chars);
        text_append(&words[region_of(text->box)], " %s", text->chars);
    }
    uint32_t said = count_words(text_chars(&screen->caption.event));
    if (run_screen_episode(screen)->kind == EPISODE_SAY && said <= count) count -= said;
    array_push(NULL, &self->word_counts, count);
    if (count > WORDS_MAX && self->crowded_step != screen->step + 1) {
        self->crowded_step = screen->step + 1;
        report(self->checker, "%u words are too many", count);
        for (int i = 0; i < REGION_COUNT; i++)
            printf("    %s, %u:%s\n", names[i], count_words(text_chars(&words[i])),
                   text_chars(&words[i]));
    }
    for (int i = 0; i < REGION_COUNT; i++) text_deinit(&words[i]);
}

/* --- legibility --- */

static bool is_covered(const DrawList *list, const ShownText *text)
{
    for (const DrawItem *item = text->item + 1; item < list->items.items + list->items.count;
         item++) {
        if (item->kind == DRAW_RECT && (item->fill & 0xFF) > 0x80 &&
            rect_meets(rect_inset(item->rect, item->radius / 3, item->radius / 3),
                       rect_inset(text->box, 1, 1)))
            return true;
    }
    return false;
}

static void check_legibility(ScreenCheck *self)
{
    const ShownText *end = self->texts.items + self->texts.count;
    for (const ShownText *text = self->texts.items; text < end; text++) {
        if (text->item->size < SIZE_LEAST - TOLERANCE)
            report(self->checker, "\"%s\" has only %.1f px", text->chars, (double)text->item->size);
        if (is_covered(&self->app->list, text))
            report(self->checker, "\"%s\" is covered", text->chars);
        for (const ShownText *other = text + 1; other < end; other++) {
            if (rect_meets(rect_inset(text->box, 1, 0.5F), other->box))
                report(self->checker, "\"%s\" overprints \"%s\"", other->chars, text->chars);
        }
    }
}

/* Hashes what may change a caption within a step: its cause, the number of its loss, and a running election. */
static uint64_t hash_facts(const RunScreen *screen)
{
    const Caption *words = &screen->step_caption.words;
    const uint64_t facts[] = {words->cause.form, words->lost,
                              strstr(text_chars(&words->effect), "election") != NULL};
    return hash_bytes(HASH_START, facts, sizeof(facts));
}

/* The consequence of an event may follow it, and an obstacle that lasts may take the place of the event. */
static bool has_advanced(const Caption *before, const Caption *now)
{
    const char *event = text_chars(&now->event);
    if (before->effect.size == 0) return strcmp(event, text_chars(&before->event)) == 0;
    return now->cause.form != RECORDED_NONE && strcmp(event, text_chars(&before->event)) != 0 &&
           strncmp(event, text_chars(&before->effect), now->event.size) == 0;
}

/* A sentence must leave when it is no longer true, even if the next has the same form. That occurs among FAIL marks. */
static bool has_lost_mark(const TraceState *state, const RecordedCause *cause)
{
    if (cause->form != RECORDED_STILL_MARKED) return false;
    NodeId marked = state->hosts.items[bitset_next(cause->data.other.words, HOSTS_MAX, 0)].node;
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (hosts_has(&cause->data.who, host) &&
            !(state_belief(state, (HostId)host, marked)->flags & FLAG_FAIL))
            return true;
    }
    return false;
}

/* Names are drawn as nodes, and code has a font of its own. In the migration of one slot, each command is a step. */
static void check_caption(ScreenCheck *self)
{
    const RunScreen *screen = &self->app->run.screen;
    Text words = {0};
    for (uint32_t i = 0; i < self->texts.count; i++) {
        const ShownText *text = &self->texts.items[i];
        if (region_of(text->box) != IN_CAPTION) continue;
        text_append(&words, "%s ", text->chars);
        if (fabsf(text->item->size - CAPTION_SIZE) > TOLERANCE && text->item->face < FONT_MONO &&
            host_named(self->app, text->chars) == HOST_NONE)
            report(self->checker, "the caption has a size of %.1f px", (double)text->item->size);
    }
    bool is_same_step = screen->step == self->step && hash_facts(screen) == self->facts &&
                        (!run_screen_slot(screen) || self->app->model.state.seq == self->seq);
    const Caption *now = &screen->step_caption.words;
    bool is_advance =
        now->effect.size + self->sentences.effect.size > 0 && has_advanced(&self->sentences, now);
    if (is_same_step && !is_advance &&
        strcmp(text_chars(&words), text_chars(&self->caption)) != 0 &&
        !has_lost_mark(&self->app->model.state, &self->sentences.cause))
        report(self->checker, "the caption changes from \"%s\" to \"%s\"",
               text_chars(&self->caption), text_chars(&words));
    text_deinit(&self->caption);
    self->caption = words;
    self->facts = hash_facts(screen);
    self->sentences.cause = now->cause;
    text_clear(&self->sentences.event);
    text_clear(&self->sentences.effect);
    text_append(&self->sentences.event, "%s", text_chars(&now->event));
    text_append(&self->sentences.effect, "%s", text_chars(&now->effect));
}

static void check_meter(ScreenCheck *self)
{
    const ProtocolMeter *meter = &self->app->run.screen.protocol.meter;
    bool is_missing = meter->kind != METER_NONE && !is_in_transition(self->app);
    for (uint32_t i = 0; i < self->texts.count && is_missing; i++) {
        const ShownText *text = &self->texts.items[i];
        is_missing = text->box.x < 640 || text->box.y > 200 ||
                     (strcmp(text->chars, meter->title.chars) != 0 &&
                      strcmp(text->chars, meter->question.chars) != 0);
    }
    if (is_missing) report(self->checker, "the meter is not in its corner");
}

/* --- frames --- */

/* Breaks each rule in the frame, to show that its check can fail. */
static void damage_frame(ScreenCheck *self, DrawList *list)
{
    for (uint32_t i = 0; i < WORDS_MAX; i++)
        draw_text(list, (Point){600, 600}, ALIGN_LEFT, FONT_SANS, SIZE_LEAST - 1, 0xFF, "damage");
    draw_rect(list, (Rect){600, 580, 20, 20}, 0, 0xFF, STROKE_NONE);
    for (uint32_t i = 0; i < self->hits.items.count; i++) self->hits.items.items[i].rect.x += 2;
    self->checker->app->run.screen.protocol.meter.kind = METER_VOTES;
    const Hit *first = hit_find(&self->hits, RUN_SELECT, 0);
    if (first) hit_add(&self->hits, first->rect, RUN_SELECT, 1);
}

static void read_frame(ScreenCheck *self)
{
    App *app = self->checker->app;
    app_frame(app, self->checker->metrics);
    const HitList *hits = app->shell->drawn.hits;
    hit_clear(&self->hits);
    for (uint32_t i = 0; i < hits->items.count; i++)
        array_push(NULL, &self->hits.items, hits->items.items[i]);
    if (self->is_damaged && self->word_counts.count == 2) damage_frame(self, &app->list);
    array_clear(&self->texts);
    for (uint32_t i = 0; i < app->list.items.count; i++) {
        const DrawItem *item = &app->list.items.items[i];
        if (item->kind != DRAW_TEXT || (item->fill & 0xFF) == 0) continue;
        ShownText text = {item, app->list.chars.items + item->first,
                          diagram_item_bounds(&app->list, item, self->checker->metrics)};
        if (text.chars[strspn(text.chars, " ")]) array_push(NULL, &self->texts, text);
    }
}

static void check_next_frame(ScreenCheck *self)
{
    const App *app = self->app;
    read_frame(self);
    snprintf(self->state, sizeof(self->state), ", %s %.3f s",
             app->run.screen.is_slide ? "slide at"
             : is_in_transition(app)  ? "transition at"
                                      : "at",
             (double)app->time / 1e9);
    check_words(self);
    check_legibility(self);
    check_caption(self);
    check_meter(self);
    check_stillness(self);
    self->step = app->run.screen.step;
    self->seq = app->model.state.seq;
    self->checker->frames++;
}

static void play_steps(ScreenCheck *self, App *app)
{
    const RunScreen *screen = &app->run.screen;
    run_play_step(app, 0);
    for (check_next_frame(self); !run_screen_is_end(screen); check_next_frame(self)) {
        if (!app->ui.paused && !app->ui.question_open)
            run_pass_time(app, is_in_transition(app) ? MOTION_MS : FRAME_WALL_MS, NULL);
        else if (screen->step + 1 < screen->steps.count) run_play_step(app, screen->step + 1);
        else return;
    }
}

static int by_value(const void *left, const void *right)
{
    return (int)*(const uint32_t *)left - (int)*(const uint32_t *)right;
}

void check_run_screen(Checker *checker, bool is_damaged)
{
    App *app = checker->app;
    ScreenCheck self = {
        .checker = checker, .app = app, .is_damaged = is_damaged, .step = UINT32_MAX};
    checker->state = self.state;
    run_complete(app);
    app->run.has_opened_terminal = true;
    app->ui.has_panel = false;
    play_steps(&self, app);
    array_clear(&self.nodes);
    for (uint32_t step = 0; step < app->run.screen.steps.count; step++) {
        run_go_to(app, step, true);
        if (end_trials_have_work(app)) end_trials_work(app, NULL);
        check_next_frame(&self);
    }
    uint32_t *counts = self.word_counts.items, frames = self.word_counts.count;
    qsort(counts, frames, sizeof(*counts), by_value);
    printf("%s, seed %u, %u hosts: a median of %u words, and at most %u\n",
           text_file_name(checker->file), (unsigned)checker->seed, app->model.hosts.count,
           counts[frames / 2], counts[frames - 1]);
    checker->state = "";
    array_clear(&checker->reported);
    array_deinit(NULL, &self.texts);
    array_deinit(NULL, &self.word_counts);
    array_deinit(NULL, &self.nodes);
    hit_deinit(&self.hits);
    hit_deinit(&self.header);
    text_deinit(&self.caption);
    caption_deinit(&self.sentences);
}
