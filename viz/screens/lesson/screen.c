/* screen.c -- see screen.h. */
#include "viz/screens/lesson/parts.h"

#include "sim/trace/record.h"
#include "viz/draw/transform.h"
#include "viz/ui/rect.h"

#include <math.h>

#define TEXT_FADE_MS 150.0f
#define TEXT_BOTTOM  686.0f

Shot lesson_screen_shot(const LessonScreen *screen)
{
    const Beat *beat = &screen->beats.items[screen->beat];
    return (Shot){screen->beat, beat->kind == BEAT_QUESTION &&
                                    lesson_prediction(screen, beat->question).choice == 0};
}

uint32_t lesson_screen_duration(LessonScreen *screen)
{
    if (screen->beat >= screen->beats.count) return 0;
    Shot shot = lesson_screen_shot(screen), planned = screen->motion.shot;
    if (!screen->is_planned || shot.beat != planned.beat || shot.is_open != planned.is_open)
        motion_plan(&screen->motion, &screen->source, shot);
    screen->is_planned = true;
    return screen->motion.ms;
}

/* Returns the top of the text. A third line takes room from the figure: text never shrinks. */
static float draw_sentence(LessonScreen *screen, const Beat *beat, bool has_motion_ended)
{
    TraceRecord record;
    trace_get(screen->source.model->trace, beat->begin.seq, &record);
    Prose prose = {32, 48, 990, FONT_SANS_MEDIUM, screen->page.colors.text};
    float lines = fmaxf((float)prose_lines(screen, prose, record.u.SAY.text), 2);
    float top = fmaxf(TEXT_BOTTOM - lines * prose.line, FIGURE_AREA.y);
    prose_draw(screen, prose, (Point){MARGIN, top}, record.u.SAY.text);
    if (screen->beat > 0)
        button_draw(screen, (Rect){1048, 630, BUTTON_HEIGHT, BUTTON_HEIGHT}, BUTTON_OUTLINED, "",
                    LESSON_BACK);
    button_draw(screen, (Rect){1112, 630, 128, BUTTON_HEIGHT},
                has_motion_ended ? BUTTON_FILLED : BUTTON_OUTLINED, "Next", LESSON_NEXT);
    return top;
}

static void begin_page(LessonScreen *screen)
{
    FigureInput input = {.model = screen->source.model};
    ShardPalette palette = figure_palette(&input, screen->source.theme);
    /* Glyphs in the text have the colours that their nodes have in the figure. */
    if (screen->beat < screen->beats.count && !screen->shows_keys)
        palette = screen->motion.to.palette;
    diagram_begin(&screen->page, screen->source.metrics, &palette);
}

/* Returns how the figure is scaled into the room that the text leaves. */
static Transform draw_beat(LessonScreen *screen)
{
    const Beat *beat = &screen->beats.items[screen->beat];
    bool has_ended = screen->elapsed >= lesson_screen_duration(screen);
    motion_draw(&screen->figure, &screen->motion, &screen->source, screen->elapsed);
    begin_page(screen);
    float top = beat->question ? prediction_draw(screen, beat, has_ended)
                               : draw_sentence(screen, beat, has_ended);
    Rect room = FIGURE_AREA;
    room.h = fmaxf(fminf(room.h, top - room.y), 0);
    return transform_fit(FIGURE_AREA, room);
}

static Transform then(Transform first, Transform second)
{
    return (Transform){first.scale * second.scale, transform_point(second, first.offset)};
}

/* The sentence fades in; buttons and header stay. */
static void copy_page(DrawList *list, const LessonScreen *screen, Transform to_window)
{
    const Diagram *page = &screen->page;
    bool is_sentence =
        screen->beat < screen->beats.count && !screen->beats.items[screen->beat].question;
    float alpha = is_sentence ? fminf((float)screen->elapsed / TEXT_FADE_MS, 1) : 1;
    for (uint32_t i = 0; i < page->objects.count; i++) {
        const DiagramObject *object = &page->objects.items[i];
        bool is_text = object->bounds.y > FIGURE_AREA.y && object->kind != OBJECT_SHAPE;
        draw_copy(list, &page->list, object->first, object->count, to_window, is_text ? alpha : 1);
    }
}

void lesson_screen_frame(DrawList *list, LessonScreen *screen, float width, float height)
{
    Rect window = {0, 0, width, height};
    Transform to_window = transform_fit(LESSON_GRID, window), to_room = TRANSFORM_NONE;
    hit_clear(&screen->hits);
    draw_clear(&screen->figure);
    if (screen->is_blank) {
        draw_rect(list, window, 0, (Color)0x000000FF, STROKE_NONE);
        return;
    }
    if (screen->shows_keys) {
        begin_page(screen);
        key_help_draw(screen);
    } else if (screen->beat < screen->beats.count) {
        to_room = draw_beat(screen);
    } else {
        begin_page(screen);
        end_card_draw(screen);
    }
    header_draw(screen);
    diagram_finish(&screen->page);
    screen->figure_scale = to_room.scale;
    draw_rect(list, window, 0, screen->page.colors.stage, STROKE_NONE);
    if (to_room.scale > 0.2f)
        draw_copy(list, &screen->figure, 0, screen->figure.items.count, then(to_room, to_window),
                  1);
    copy_page(list, screen, to_window);
    for (uint32_t i = 0; i < screen->hits.items.count; i++)
        screen->hits.items.items[i].rect =
            transform_rect(to_window, screen->hits.items.items[i].rect);
}

void lesson_screen_deinit(LessonScreen *screen)
{
    array_deinit(NULL, &screen->beats);
    array_deinit(NULL, &screen->predictions);
    motion_deinit(&screen->motion);
    diagram_deinit(&screen->page);
    draw_deinit(&screen->figure);
    hit_deinit(&screen->hits);
}
