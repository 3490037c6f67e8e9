/* screen.c -- times the animation of a lesson's beats, and composes each frame; see screen.h. */
#include "viz/screens/lesson/parts.h"

#include "sim/trace/record.h"
#include "viz/draw/transform.h"
#include "viz/figures/motion/panels.h"
#include "viz/ui/rect.h"

#include <math.h>

#define TEXT_FADE_MS 150.0f
#define READING_MS   50u /* the time to read one character */
#define LEAD_MS      35u /* ms per character of a sentence by which its animation is delayed */

Shot lesson_screen_shot(const LessonScreen *screen)
{
    const Beat *beat = &screen->beats.items[screen->beat];
    return (Shot){screen->beat, beat->kind == BEAT_QUESTION &&
                                    lesson_prediction(screen, beat->question).choice == 0};
}

const MotionSource *lesson_screen_source(const LessonScreen *screen)
{
    return lesson_screen_has_turn(screen) ? &screen->turn.source : &screen->source;
}

/* --- time --- */

static void plan(LessonScreen *screen)
{
    TurnScreen *turn = &screen->turn;
    bool is_turn = lesson_screen_has_turn(screen);
    Shot shot = is_turn ? (Shot){turn->scene, turn->is_held} : lesson_screen_shot(screen);
    Shot planned = screen->motion.shot;
    screen->surface.source = lesson_screen_source(screen);
    if (screen->is_planned && shot.beat == planned.beat && shot.is_open == planned.is_open) return;
    if (is_turn) {
        screen->surface.page.metrics = screen->source.metrics;
        turn->source.theme = screen->source.theme;
        turn->source.area = turn_figure_area(screen);
    }
    motion_plan(&screen->motion, lesson_screen_source(screen), shot);
    screen->is_planned = true;
}

static bool has_next_scene(const LessonScreen *screen)
{
    return !screen->turn.is_held && screen->turn.scene + 1 < screen->turn.beats.count;
}

/* The parts of a learner's try advance automatically, so each lasts at least as long as its caption takes to read. */
uint32_t lesson_screen_duration(LessonScreen *screen)
{
    if (screen->beat >= screen->beats.count || screen->is_lab) return 0;
    plan(screen);
    const MotionSource *source = lesson_screen_source(screen);
    const Beat *beat = &source->beats->items[screen->motion.shot.beat];
    if (beat->kind != BEAT_SCENE || screen->turn.is_held) return screen->motion.ms;
    uint32_t reading = beat_text(source->model->trace, beat).size * READING_MS;
    if (reading > MOTION_MS_MAX) reading = MOTION_MS_MAX;
    return reading > screen->motion.ms ? reading : screen->motion.ms;
}

bool lesson_screen_has_ended(LessonScreen *screen)
{
    return screen->elapsed >= lesson_screen_duration(screen) && !has_next_scene(screen);
}

/* Returns how many more ms the beat's animation must wait, once the figure has appeared, for the learner to read. */
static uint32_t wait_left(LessonScreen *screen)
{
    if (lesson_screen_has_ended(screen)) return 0;
    const Beat *beat = &screen->beats.items[screen->beat];
    if (beat->kind != BEAT_SENTENCE || screen->motion.steps.count < 2) return 0;
    uint32_t intro = screen->motion.steps.items[0].ms, spent = intro + screen->waited;
    uint32_t lead = beat_text(screen->source.model->trace, beat).size * LEAD_MS;
    if (lead > MOTION_MS_MAX) lead = MOTION_MS_MAX;
    return screen->elapsed < intro && lead > spent ? lead - spent : 0;
}

uint32_t lesson_screen_reading_ms(LessonScreen *screen)
{
    return screen->waited > 0 ? wait_left(screen) : 0;
}

bool lesson_screen_resume(LessonScreen *screen)
{
    if (!screen->is_paused && lesson_screen_reading_ms(screen) == 0) return false;
    screen->is_paused = false;
    screen->waited = MOTION_MS_MAX;
    return true;
}

MotionControl lesson_screen_control(LessonScreen *screen)
{
    if (screen->beat >= screen->beats.count) return MOTION_NO_CONTROL;
    bool has_ended = lesson_screen_has_ended(screen);
    bool is_try = screen->turn.verdict > 0 && !screen->turn.is_held;
    if (screen->motion.steps.count < 2 && !is_try) return MOTION_NO_CONTROL;
    return has_ended ? MOTION_REPLAY : screen->is_paused ? MOTION_RESUME : MOTION_PAUSE;
}

void lesson_screen_pass_time(LessonScreen *screen, uint32_t ms)
{
    uint32_t left = wait_left(screen);
    uint32_t ahead = left > 0 ? screen->motion.steps.items[0].ms - 1 - screen->elapsed : ms;
    if (ms > ahead) {
        uint32_t waits = ms - ahead < left ? ms - ahead : left;
        screen->waited += waits;
        ms -= waits;
    }
    screen->elapsed += ms;
    if (!has_next_scene(screen) || screen->elapsed < lesson_screen_duration(screen)) return;
    screen->turn.scene++;
    screen->elapsed = 0;
}

void lesson_screen_finish(LessonScreen *screen)
{
    while (has_next_scene(screen)) screen->turn.scene++;
    screen->elapsed = MOTION_MS_MAX;
    screen->is_paused = false;
}

void lesson_screen_replay(LessonScreen *screen)
{
    screen->turn.scene = screen->turn.first + (screen->turn.verdict > 0);
    screen->elapsed = 0;
    screen->waited = MOTION_MS_MAX;
    screen->is_paused = false;
}

void lesson_screen_switch_branch(LessonScreen *screen)
{
    screen->source.shows_other_branch = !screen->source.shows_other_branch;
    screen->turn.source.shows_other_branch = screen->source.shows_other_branch;
    screen->is_planned = screen->is_paused = false;
    screen->elapsed = MOTION_MS_MAX;
}

/* --- drawing --- */

static void begin_page(LessonScreen *screen)
{
    FigureInput input = {.model = screen->source.model};
    ShardPalette palette = figure_palette(&input, screen->source.theme);
    /* Node symbols in the text get the same colours as the nodes in the figure. */
    if (screen->beat < screen->beats.count) palette = screen->motion.to.palette;
    screen->surface.source = lesson_screen_source(screen);
    diagram_begin(&screen->surface.page, screen->source.metrics, &palette);
}

static void draw_figure(LessonScreen *screen)
{
    const Beat *beat = &screen->beats.items[screen->beat];
    const MotionSource *source = lesson_screen_source(screen);
    plan(screen);
    /* Even while the figure shows a try's branch, move the lesson's own model: the header reads it. */
    if (source->model != screen->source.model)
        model_seek_moment(screen->source.model, beat->begin.seq, beat->begin.time);
    motion_draw(&screen->surface.figure, &screen->motion, source, screen->elapsed);
    begin_page(screen);
    Diagram *curve = &screen->turn.curve;
    array_clear(&curve->objects);
    if (!curve_is_shown(screen)) return;
    curve_draw(screen);
    draw_clear(&screen->surface.figure);
    draw_copy(&screen->surface.figure, &curve->list, 0, curve->list.items.count, TRANSFORM_NONE, 1);
}

/* Draws the beat, and returns the transform that scales the figure into the room that the text leaves. */
static Transform draw_beat(LessonScreen *screen)
{
    const Beat *beat = &screen->beats.items[screen->beat];
    const MotionSource *source = lesson_screen_source(screen);
    bool has_ended = lesson_screen_has_ended(screen);
    draw_figure(screen);
    float top;
    if (beat->kind == BEAT_TURN) {
        top = turn_draw(screen);
    } else if (beat->question) {
        top = prediction_draw(screen, beat, has_ended);
    } else {
        top = sentence_draw(&screen->surface, beat_text(source->model->trace, beat));
        navigation_buttons_draw(screen, has_ended);
    }
    Rect area = source->area, room = area;
    room.h = fmaxf(fminf(room.h, top - room.y), 0);
    Transform to_room = transform_fit(area, room);
    const DiagramObject *folded = panels_find_folded(&screen->motion.to);
    if (folded)
        hit_add(&screen->surface.hits, transform_rect(to_room, folded->bounds), LESSON_OTHER_BRANCH,
                0);
    return to_room;
}

/* Copies to `list` the objects of the page that begin at draw items [from, to). A beat's sentence is faded in. */
static void copy_page(DrawList *list, const LessonScreen *screen, Transform to_window,
                      uint32_t from, uint32_t to)
{
    const Diagram *page = &screen->surface.page;
    bool is_sentence = screen->beat < screen->beats.count &&
                       screen->beats.items[screen->beat].kind == BEAT_SENTENCE;
    float alpha = is_sentence ? fminf((float)screen->elapsed / TEXT_FADE_MS, 1) : 1;
    for (uint32_t i = 0; i < page->objects.count; i++) {
        const DiagramObject *object = &page->objects.items[i];
        if (object->first < from || object->first >= to) continue;
        bool is_text = object->bounds.y > FIGURE_AREA.y && object->kind != OBJECT_SHAPE;
        draw_copy(list, &page->list, object->first, object->count, to_window, is_text ? alpha : 1);
    }
}

void lesson_screen_copy_bare(DrawList *list, LessonScreen *screen, float width, float height)
{
    Rect window = {0, 0, width, height};
    screen->surface.to_room = transform_fit(figure_frame(screen->surface.bare_area), window);
    draw_rect(list, window, 0, screen->surface.page.colors.stage, STROKE_NONE);
    draw_copy_figure(list, &screen->surface.figure, screen->surface.to_room);
}

void lesson_screen_frame(DrawList *list, LessonScreen *screen, float width, float height)
{
    Rect window = {0, 0, width, height};
    Transform to_window = transform_fit(LESSON_GRID, window), to_room = TRANSFORM_NONE;
    hit_clear(&screen->surface.hits);
    draw_clear(&screen->surface.figure);
    if (surface_is_bare(&screen->surface)) {
        if (screen->beat < screen->beats.count) {
            draw_figure(screen);
        } else {
            end_card_seek(screen);
            begin_page(screen);
        }
        lesson_screen_copy_bare(list, screen, width, height);
        return;
    }
    if (screen->beat < screen->beats.count) {
        to_room = draw_beat(screen);
    } else {
        begin_page(screen);
        end_card_draw(screen);
    }
    banner_draw(&screen->surface, FIGURE_AREA);
    uint32_t header = screen->surface.page.list.items.count;
    header_draw(screen);
    diagram_finish(&screen->surface.page);
    screen->surface.to_room = to_room;
    draw_rect(list, window, 0, screen->surface.page.colors.stage, STROKE_NONE);
    /* The header comes first, so that a PDF has the text in reading order. */
    copy_page(list, screen, to_window, header, UINT32_MAX);
    if (to_room.scale > 0.2f)
        draw_copy_figure(list, &screen->surface.figure, transform_then(to_room, to_window));
    copy_page(list, screen, to_window, 0, header);
    for (uint32_t i = 0; i < screen->surface.hits.items.count; i++)
        screen->surface.hits.items.items[i].rect =
            transform_rect(to_window, screen->surface.hits.items.items[i].rect);
}

void lesson_screen_deinit(LessonScreen *screen)
{
    array_deinit(NULL, &screen->beats);
    array_deinit(NULL, &screen->predictions);
    lesson_screen_drop_turn(screen);
    motion_deinit(&screen->motion);
    surface_deinit(&screen->surface);
}
