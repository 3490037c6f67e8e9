/* header.c -- draws a lesson's header: progress bar, title, settings, clock and Details button; see parts.h. */
#include "viz/screens/lesson/parts.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/scene/markup.h"
#include "viz/screens/lesson/settings_strip.h"
#include "viz/screens/lesson/work_card.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define MIDDLE       40.0f
#define NOTICE_AT    ((Point){MARGIN, MIDDLE})
#define CLOCK_RIGHT  1062.0f
#define CLOCK_WIDTH  112.0f
#define LONG_BEAT    (2 * SIM_SEC)
#define TITLE_WIDTH  560.0f
#define SEGMENTS_MAX 100u /* with more beats, the progress bar is continuous */

FigureText lesson_screen_title(const LessonScreen *screen)
{
    TraceRecord record;
    Records titles = records_between(&screen->source.index->records, TRACE_TITLE, 0, UINT64_MAX);
    FigureText title = figure_text(
        records_take_first(&titles, &record) ? record.u.TITLE.text : trace_text(screen->file_name));
    if (screen->course.heading[0]) return figure_text(trace_text(screen->course.heading));
    char prefixed[sizeof(title.chars) + 8];
    snprintf(prefixed, sizeof(prefixed), "%s%s", screen->is_lab ? "Lab: " : "", title.chars);
    return figure_text(trace_text(prefixed));
}

FigureText lesson_screen_place(const LessonScreen *screen)
{
    FigureText place = {""};
    uint32_t number = screen->course.number, beat = screen->beat + 1;
    bool has_beat = beat <= screen->beats.count;
    if (screen->course.part.from || screen->course.step[0])
        return figure_text(trace_text(screen->course.step));
    if (number > 0 && has_beat) snprintf(place.chars, sizeof(place.chars), "#%u.%u", number, beat);
    else if (number > 0) snprintf(place.chars, sizeof(place.chars), "#%u", number);
    else if (has_beat)
        snprintf(place.chars, sizeof(place.chars), "%s %u", screen->is_lab ? "Goal" : "Beat", beat);
    return place;
}

uint32_t lesson_screen_beat_count(const LessonScreen *screen)
{
    uint32_t count = screen->beats.count;
    return !screen->is_complete && screen->beat_estimate > count ? screen->beat_estimate : count;
}

uint32_t lesson_screen_first(const LessonScreen *screen)
{
    return screen->course.part.from ? screen->course.part.first : 0;
}

uint32_t lesson_screen_limit(const LessonScreen *screen)
{
    return (screen->course.part.from ? screen->course.part.last
                                     : lesson_screen_beat_count(screen)) +
           1;
}

bool lesson_screen_has_back(const LessonScreen *screen)
{
    return screen->beat > lesson_screen_first(screen) || screen->turn.card > 0 ||
           screen->course.has_previous;
}

static void draw_progress(LessonScreen *screen)
{
    Diagram *page = &screen->surface.page;
    uint32_t first = lesson_screen_first(screen), count = lesson_screen_limit(screen) - first;
    uint32_t beat = screen->beat - first;
    float width = (CONTENT_WIDTH + 4) / (float)count, gap = fminf(4, width / 3);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "progress");
    for (uint32_t i = 0, end; i < count; i = end) {
        end = i + 1;
        if (count > SEGMENTS_MAX && i != beat) end = i < beat ? beat : count;
        Rect rect = {MARGIN + (float)i * width, 10, (float)(end - i) * width - gap, 4};
        Color color = i < beat    ? page->colors.text3
                      : i == beat ? page->colors.text
                                  : page->colors.line;
        draw_rect(&page->list, rect, 2, color, STROKE_NONE);
    }
    for (uint32_t i = 0; i < count; i++)
        hit_add(&screen->surface.hits, (Rect){MARGIN + (float)i * width, 0, width, 24},
                LESSON_GO_TO, first + i);
}

/* Rounds to two significant digits. */
static uint64_t rounded(uint64_t number)
{
    uint64_t unit = 1;
    while (number / unit >= 100) unit *= 10;
    return (number + unit / 2) / unit * unit;
}

static bool has_clock(const LessonScreen *screen, const Beat *beat)
{
    TraceRecord record;
    if (beat->figure == 0) return true;
    trace_get(lesson_screen_source(screen)->model->trace, beat->figure, &record);
    return !figure_lists(&(FigureInput){.rows = record.u.FIGURE.rows}, "clock", "false");
}

/* Writes the clock text: the elapsed virtual time for a long beat, and the slow-motion factor for a short one. */
static void describe_time(const LessonScreen *screen, char *text, size_t size)
{
    const MotionSource *source = lesson_screen_source(screen);
    const Motion *motion = &screen->motion;
    const Beat *beat = &source->beats->items[motion->shot.beat];
    SimSpan span = beat->end.time - beat->begin.time;
    SimSpan passed = source->model->time - beat->begin.time;
    SimSpan shown = (SimSpan)(motion->ms - motion->steps.items[0].ms) * SIM_MS;
    if (motion->shot.is_open || span == 0 || shown == 0 || !has_clock(screen, beat)) return;
    if (span >= LONG_BEAT && passed >= 60 * SIM_SEC)
        snprintf(text, size, "%s later", duration_text(passed, DURATION_ELAPSED).chars);
    else if (span >= LONG_BEAT) snprintf(text, size, "%.1f s later", (double)passed / 1e9);
    else if (shown >= 10 * span && screen->elapsed < motion->ms)
        snprintf(text, size, "%s× slower", count_text(rounded(shown / span)).chars);
}

static bool describe_failed_check(const RunIndex *index, const Model *model, char *text,
                                  size_t size)
{
    TraceRecord record;
    Records checks = records_between(&index->records, TRACE_EXPECT, 0, model->state.seq);
    if (model->state.expect_failed == 0) return false;
    while (records_take_first(&checks, &record)) {
        if (record.u.EXPECT.held) continue;
        snprintf(text, size, "Check failed: %s", figure_text(record.u.EXPECT.text).chars);
        break;
    }
    return true;
}

/* Describes the script's first failed expectation, if any. The header shows it, as the lesson's text may be wrong. */
static bool describe_failure(const LessonScreen *screen, char *text, size_t size)
{
    return describe_failed_check(screen->source.index, screen->source.model, text, size);
}

static const char *state_of(const LessonScreen *screen)
{
    if (screen->is_preparing && screen->beat < screen->beats.count) return "Pausing the lesson";
    if (!lesson_screen_has_turn(screen)) return NULL;
    return screen->turn.turn.kind < TURN_EXERCISE ? "Your turn" : "Exercise";
}

void header_content(LessonScreen *screen, Content *content)
{
    char failure[sizeof(content->clock)];
    if (state_of(screen)) content->state = figure_text(trace_text(state_of(screen)));
    if (describe_failure(screen, failure, sizeof(failure)))
        markup_escape(failure, &content_add(content, CONTENT_WARNING, trace_text(""))->text);
    content->clock[0] = '\0';
    describe_time(screen, content->clock, sizeof(content->clock));
}

static TextStyle style_of(const LessonScreen *screen, TextAlign align)
{
    return (TextStyle){TEXT_SIZE_SMALL, .align = align, .color = screen->surface.page.colors.text2,
                       .width = TITLE_WIDTH};
}

/* Draws a text, if there is one, and returns the x at which the next may begin. */
static float draw_word(Diagram *page, float x, TextStyle style, const char *text)
{
    if (!text || !text[0]) return x;
    diagram_text(page, (Point){x, MIDDLE}, style, text);
    return x + diagram_text_width(page, style, text) + 12;
}

static float draw_title(LessonScreen *screen, const char *state, float width)
{
    Diagram *page = &screen->surface.page;
    TextStyle style = style_of(screen, ALIGN_LEFT), bold = style, faint = style;
    bold.weight = WEIGHT_BOLD;
    bold.width = width;
    faint.color = page->colors.text3;
    float x = draw_word(page, MARGIN, bold, lesson_screen_title(screen).chars);
    x = draw_word(page, x, faint, lesson_screen_place(screen).chars);
    return draw_word(page, x, style, state);
}

static void draw_details_key(LessonScreen *screen)
{
    TextStyle style = style_of(screen, ALIGN_RIGHT);
    style.color = screen->surface.page.colors.text3;
    keycap_draw(&screen->surface, (Point){1146, MIDDLE}, "D", COLOR_NONE);
    diagram_text(&screen->surface.page, (Point){MARGIN + CONTENT_WIDTH, MIDDLE}, style, "Details");
    hit_add(&screen->surface.hits, (Rect){1126, 24, 122, 34}, RUN_TOGGLE_DETAILS, 0);
}

/* Draws the labels of the server settings in the header and, at their right, a note on the beat's virtual time. Room is
 * reserved for a note such as "2.0 s later"; one such as "100× slower" appears only if it fits. */
static void draw_strip_and_clock(LessonScreen *screen, float left, float right)
{
    const Beat *beat = &lesson_screen_source(screen)->beats->items[screen->motion.shot.beat];
    TextStyle style = style_of(screen, ALIGN_RIGHT);
    SimSpan span = beat->end.time - beat->begin.time;
    Rect room = {left, MIDDLE - 14, right - left, 28};
    char clock[OBJECT_TEXT_SIZE] = "";
    describe_time(screen, clock, sizeof(clock));
    if (clock[0] && span >= LONG_BEAT) room.w -= CLOCK_WIDTH * (span < 60 * SIM_SEC ? 1 : 1.5f);
    settings_strip_draw(screen, &room);
    if (room.x + diagram_text_width(&screen->surface.page, style, clock) <= right)
        diagram_text(&screen->surface.page, (Point){right, MIDDLE}, style, clock);
}

static void draw_title_and_state(LessonScreen *screen, float right)
{
    char note[OBJECT_TEXT_SIZE + 16] = "";
    float left = draw_title(screen, state_of(screen), TITLE_WIDTH) + 4;
    if (describe_failure(screen, note, sizeof(note))) {
        TextStyle style = style_of(screen, ALIGN_RIGHT);
        style.color = screen->surface.page.colors.danger_text;
        style.width = right - left;
        diagram_label(&screen->surface.page, (Point){right, MIDDLE}, style, "%s", note);
    } else if (screen->beat < screen->beats.count) {
        draw_strip_and_clock(screen, left, right);
    }
}

/* Draws a button that ends at `right`, and returns the x at which the texts before it must end. */
static float draw_header_button(LessonScreen *screen, float right, const char *label, int action,
                                int64_t argument)
{
    Diagram *page = &screen->surface.page;
    TextStyle style = {TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .color = page->colors.text};
    float width = diagram_text_width(page, style, label) + 28;
    Rect rect = {right - width, MIDDLE - 16, width, 32};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, label);
    draw_rect(&page->list, rect, 16, COLOR_NONE, stroke_solid(page->colors.ghost, 1.5F));
    diagram_text(page, rect_center(rect), style, label);
    hit_add(&screen->surface.hits, rect, (uint32_t)action, argument);
    return rect.x - 12;
}

void header_draw(LessonScreen *screen)
{
    bool has_beat = screen->beat < screen->beats.count;
    draw_progress(screen);
    float right = CLOCK_RIGHT - 20;
    /* Skipping gives up a point, so its button is far from Next. A knob's own row has no room for another button. */
    if (has_beat && !screen->surface.is_export && lesson_screen_shot(screen).is_open)
        right = draw_header_button(screen, right, SKIP_LABEL, LESSON_SKIP, 0);
    else if (has_beat && !screen->surface.is_export && turn_can_repeat(screen))
        right = draw_header_button(screen, right, TURN_RETRY_LABEL, LESSON_TURN, TURN_RETRY);
    if (!work_notice_draw(screen, NOTICE_AT, right - 4))
        draw_title_and_state(screen, screen->surface.is_export ? MARGIN + CONTENT_WIDTH : right);
    if (screen->surface.is_export || (screen->work && screen->work->is_early)) return;
    if (has_beat) motion_button_draw(screen, (Point){CLOCK_RIGHT + 5, MIDDLE});
    draw_details_key(screen);
}

void header_draw_lab(LessonScreen *screen, const char *clock, bool has_details)
{
    TextStyle style = style_of(screen, ALIGN_RIGHT);
    draw_progress(screen);
    float right = CLOCK_RIGHT + 12;
    if (has_details && !screen->surface.is_export) draw_details_key(screen);
    if (!screen->surface.is_export)
        right = work_button_draw(screen, (Point){right, MIDDLE}, CARD_TITLE, CARD_OPEN) - 12;
    if (work_notice_draw(screen, NOTICE_AT, right)) return;
    diagram_object(&screen->surface.page, OBJECT_SHAPE, HOST_NONE, "header");
    float left = draw_title(screen, NULL, TITLE_WIDTH) + 4;
    Rect room = {left, MIDDLE - 14,
                 right - 12 - diagram_text_width(&screen->surface.page, style, clock) - left, 28};
    settings_strip_draw(screen, &room);
    diagram_text(&screen->surface.page, (Point){right, MIDDLE}, style, clock);
}
