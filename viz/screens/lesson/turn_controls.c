/* turn_controls.c -- draws a learner's task with one control below the figure: a slider, a menu, a text field, a few
 * moves of a challenge, or a short question. From the top: the goal, the control, and the result. */
#include "viz/screens/lesson/parts.h"

#include "viz/screens/lesson/slider.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define ROW_HEIGHT     48.0f
#define GAP            14.0f
#define VERDICT_TOP    616.0f
#define VALUE_WIDTH    150.0f
#define OPTION_PADDING 48.0f
#define MOVES_WIDTH    850.0f
#define MOVE_PADDING   62.0f
#define RESULT_LINES   3u
#define FIELD_PADDING  16.0f

static Prose goal_prose(const LessonScreen *screen)
{
    float width = CONTENT_WIDTH - (screen->turn.turn.measure_count > 0 ? VALUE_WIDTH : 0);
    return (Prose){26, 36, width, FONT_SANS_BOLD, screen->surface.page.colors.text};
}

static float goal_height(LessonScreen *screen)
{
    Prose prose = goal_prose(screen);
    return (float)prose_lines(&screen->surface, prose, screen->turn.turn.goal) * prose.line;
}

Rect controls_figure_area(LessonScreen *screen)
{
    Rect area = FIGURE_AREA;
    float goal = fminf(goal_height(screen), 2 * goal_prose(screen).line);
    area.h = VERDICT_TOP - ROW_HEIGHT - 3 * GAP - goal - area.y;
    return area;
}

Rect controls_curve_area(LessonScreen *screen)
{
    Rect area = controls_figure_area(screen);
    area.h += ROW_HEIGHT + 2 * GAP;
    return area;
}

/* --- the controls --- */

static void draw_label(LessonScreen *screen, Rect *row)
{
    TextStyle style = {.size = 24, .weight = WEIGHT_SEMIBOLD, .width = 300};
    FigureText label = figure_text(screen->turn.turn.label);
    if (label.chars[0] == '\0') return;
    style.color = screen->surface.page.colors.text2;
    diagram_label(&screen->surface.page, (Point){row->x, rect_center(*row).y}, style, "%s",
                  label.chars);
    rect_take_left(row,
                   fminf(diagram_text_width(&screen->surface.page, style, label.chars), 300) + GAP);
}

void slider_draw(LessonScreen *screen, Rect row)
{
    Diagram *page = &screen->surface.page;
    const TurnScreen *turn = &screen->turn;
    uint32_t count = turn->turn.choices.count;
    if (count < 2 || turn->choice >= count) return;
    Rect track = rect_inset(row, row.w * TURN_TRACK_MARGIN, (row.h - 6) / 2);
    Point thumb = {track.x + track.w * slider_position(&turn->turn, turn->choice),
                   rect_center(row).y};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "slider");
    draw_rect(&page->list, track, 3, page->colors.text3, STROKE_NONE);
    track.w = thumb.x - track.x;
    draw_rect(&page->list, track, 3, page->colors.text, STROKE_NONE);
    draw_disc(&page->list, thumb, 14, page->colors.text, stroke_solid(page->colors.stage, 3));
    hit_add(&screen->surface.hits, row, LESSON_TURN, TURN_SLIDE);
}

static void draw_slider(LessonScreen *screen, Rect row)
{
    const TurnScreen *turn = &screen->turn;
    if (turn->choice >= turn->turn.choices.count) return;
    Rect value = rect_take_right(&row, VALUE_WIDTH);
    slider_draw(screen, row);
    diagram_label(&screen->surface.page, (Point){value.x + 8, rect_center(row).y},
                  (TextStyle){.size = 26, .weight = WEIGHT_BOLD, .width = VALUE_WIDTH - 8}, "%s",
                  figure_text(turn->turn.choices.items[turn->choice].label).chars);
}

static void draw_menu(LessonScreen *screen, Rect row)
{
    const TurnScreen *turn = &screen->turn;
    Prose prose = {22, 24, CONTENT_WIDTH, FONT_SANS_MEDIUM, screen->surface.page.colors.text};
    uint32_t count = turn->turn.choices.count;
    float text = 0, room = row.w - 8 * ((float)count - 1) - 24 * (float)count;
    for (uint32_t i = 0; i < count; i++)
        text += prose_width(&screen->surface, prose, turn->turn.choices.items[i].label);
    for (uint32_t i = 0; i < count; i++) {
        TraceText label = turn->turn.choices.items[i].label;
        float share = prose_width(&screen->surface, prose, label) / fmaxf(text, 1);
        Rect rect = rect_take_left(&row, 24 + room * share);
        rect_take_left(&row, 8);
        option_draw(&screen->surface, rect, label, text <= room ? 22 : TEXT_SIZE_SMALL,
                    turn->turn.kind == TURN_MENU && i == turn->choice);
        hit_add(&screen->surface.hits, rect, LESSON_TURN, TURN_ARGUMENT(TURN_PICK, i));
    }
}

/* Draws the text field. A long text is scrolled so that the cursor stays visible. */
static void draw_field(LessonScreen *screen, Rect rect)
{
    Diagram *page = &screen->surface.page;
    const TurnScreen *turn = &screen->turn;
    bool has_focus = turn->focus != FIELD_UNFOCUSED;
    float room = rect.w - 2 * FIELD_PADDING;
    TextStyle style = {.size = 24, .is_mono = true, .on = page->colors.well};
    char before[EDIT_SIZE] = "";
    uint32_t skipped = 0;
    memcpy(before, turn->field.chars, turn->field.cursor);
    while (diagram_text_width(page, style, before + skipped) > room - 32) {
        do skipped++;
        while ((before[skipped] & 0xC0) == 0x80);
    }
    Point at = {rect.x + FIELD_PADDING, rect_center(rect).y};
    float cursor = at.x + diagram_text_width(page, style, before + skipped);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "field");
    draw_rect(&page->list, rect, 10, style.on,
              stroke_solid(has_focus ? page->colors.text : page->colors.text3, 2));
    style.width = room;
    diagram_text(page, at, style, turn->field.chars + skipped);
    if (has_focus)
        draw_rect(&page->list, (Rect){cursor, at.y - 14, 2, 28}, 0, page->colors.text, STROKE_NONE);
    if (turn->field.size == 0 && !screen->surface.is_export)
        diagram_text(page, (Point){at.x + 8, at.y},
                     (TextStyle){.color = page->colors.text3, .on = style.on},
                     turn->turn.kind == TURN_EXERCISE ? "Type your answer" : "Type here");
    hit_add(&screen->surface.hits, rect, LESSON_TURN, TURN_FOCUS);
}

static void take_button(LessonScreen *screen, Rect *row, ButtonKind kind, const char *label,
                        TurnCommand command)
{
    turn_button(screen, rect_take_right(row, button_width(&screen->surface, label, LESSON_TURN)),
                kind, label, command);
    rect_take_right(row, GAP);
}

static Prose case_prose(const LessonScreen *screen)
{
    return (Prose){24, 30, CONTENT_WIDTH, FONT_SANS_MEDIUM, screen->surface.page.colors.text};
}

static float choices_width(LessonScreen *screen)
{
    const Turn *turn = &screen->turn.turn;
    float width = 0;
    for (uint32_t i = 0; i < turn->choices.count; i++)
        width += prose_width(&screen->surface, case_prose(screen), turn->choices.items[i].label) +
                 OPTION_PADDING;
    return width;
}

bool controls_fit_cases(LessonScreen *screen)
{
    const Turn *turn = &screen->turn.turn;
    float room = CONTENT_WIDTH - GAP - choices_width(screen);
    bool fit = !turn->can_play;
    Text text = {0};
    for (uint32_t i = 0; fit && i < turn->cards.count; i++) {
        text_clear(&text);
        turn_append_case(turn, i, &text);
        fit = prose_lines(&screen->surface, case_prose(screen), trace_text(text.chars)) == 1 &&
              prose_width(&screen->surface, case_prose(screen), trace_text(text.chars)) <= room &&
              room > CONTENT_WIDTH / 4;
    }
    text_deinit(&text);
    return fit;
}

static void draw_case(LessonScreen *screen, Rect row)
{
    const TurnScreen *turn = &screen->turn;
    Prose prose = case_prose(screen);
    Text text = {0};
    turn_append_case(&turn->turn, turn->card, &text);
    prose_draw(&screen->surface, prose, (Point){row.x, rect_center(row).y - prose.line / 2},
               trace_text(text.chars));
    text_deinit(&text);
    if (turn->answers[turn->card] == 0)
        draw_menu(screen, rect_take_right(&row, choices_width(screen)));
}

static float move_width(LessonScreen *screen, uint32_t index)
{
    Prose prose = {TEXT_SIZE_SMALL, 24, CONTENT_WIDTH, FONT_SANS_MEDIUM,
                   screen->surface.page.colors.text};
    return ceilf(
               prose_width(&screen->surface, prose, screen->turn.turn.choices.items[index].label)) +
           MOVE_PADDING;
}

bool controls_fit_moves(LessonScreen *screen)
{
    float width = 0;
    for (uint32_t i = 0; i < screen->turn.turn.choices.count; i++) width += move_width(screen, i);
    return width <= MOVES_WIDTH;
}

static void draw_moves(LessonScreen *screen, Rect row)
{
    const TurnScreen *turn = &screen->turn;
    take_button(screen, &row, BUTTON_OUTLINED, TURN_SOLVE_LABEL, TURN_SOLVE);
    if (turn->verdict > 0 || turn->message.size > 0)
        take_button(screen, &row, turn_is_playing(screen) ? BUTTON_OUTLINED : BUTTON_FILLED,
                    TURN_RETRY_LABEL, TURN_RETRY);
    else
        take_button(screen, &row,
                    turn->moves[0] && !turn->needs_forecast ? BUTTON_FILLED : BUTTON_DISABLED,
                    TURN_RUN_LABEL, TURN_SUBMIT);
    for (uint32_t i = 0; i < turn->turn.choices.count; i++) {
        move_draw(screen, rect_take_left(&row, move_width(screen, i) - 8), i);
        rect_take_left(&row, 8);
    }
}

static void draw_row(LessonScreen *screen, Rect row)
{
    TurnKind kind = screen->turn.turn.kind;
    if (kind == TURN_CHALLENGE) {
        draw_moves(screen, row);
        return;
    }
    if (kind == TURN_CARDS) {
        draw_case(screen, row);
        return;
    }
    if (kind == TURN_EXERCISE && screen->surface.is_export) return;
    take_button(screen, &row, BUTTON_OUTLINED,
                kind == TURN_EXERCISE ? TURN_ANSWER_LABEL : TURN_SOLVE_LABEL, TURN_SOLVE);
    if (kind == TURN_EXERCISE)
        take_button(screen, &row, BUTTON_FILLED, TURN_CHECK_LABEL, TURN_SUBMIT);
    if (screen->turn.turn.measure_count > 0) {
        curve_slider_draw(screen);
        return;
    }
    if (kind != TURN_MENU) draw_label(screen, &row);
    if (kind == TURN_SLIDER) draw_slider(screen, row);
    else if (kind == TURN_MENU) draw_menu(screen, row);
    else draw_field(screen, row);
}

/* --- the verdict --- */

static Prose result_prose(const LessonScreen *screen)
{
    return (Prose){24, 34, 990, FONT_SANS_MEDIUM, screen->surface.page.colors.text};
}

/* Appends the task's hint to the feedback text `result`, unless the text would then need too many lines. */
static void add_hint(LessonScreen *screen, Text *result)
{
    TraceText hint = screen->turn.turn.hint;
    uint32_t size = result->size;
    if (hint.size > 0) text_append(result, " Hint: %.*s", (int)hint.size, hint.chars);
    if (!surface_is_bare(&screen->surface) && prose_lines(&screen->surface, result_prose(screen),
                                                          trace_text(result->chars)) > RESULT_LINES)
        text_cut(result, size);
}

void controls_result(LessonScreen *screen, Text *out)
{
    const TurnScreen *turn = &screen->turn;
    TraceText text = turn_caption(screen);
    TryVerdict verdict;
    if (turn->turn.kind == TURN_CARDS) {
        exercise_card_result(screen, out);
        return;
    }
    if (turn->is_working) {
        text = trace_text(TURN_WORKING_TEXT);
    } else if (turn->message.size > 0) {
        text = trace_text(turn->message.chars);
    } else if (turn->needs_forecast) {
        text_append(out, "**Your forecast:** ");
        text = turn->turn.question;
    } else if (turn_verdict(screen, &verdict)) {
        if (turn->turn.forecast_count > 0 && turn->tries > 0 && !turn->is_solution)
            text_append(out, "**Try %u.** ", turn->tries);
        text_append(out, "**%s** %.*s",
                    verdict.has_won && turn->is_solution         ? "A solution:"
                    : verdict.has_won && turn->is_forfeited      ? "That works, but earns no point."
                    : verdict.has_won                            ? "Goal reached."
                    : turn->source.model == screen->source.model ? "To begin with:"
                                                                 : "Not yet.",
                    (int)verdict.text.size, verdict.text.chars);
        if (!verdict.has_won) add_hint(screen, out);
    } else if (turn->turn.kind == TURN_CHALLENGE && turn->verdict == 0) {
        text_append(out, "%s%s.", moves_instruction(&turn->turn).chars,
                    screen->surface.is_export ? "" : ", then press Run");
    }
    text_append_bytes(out, text.chars, text.size);
}

void forecast_draw(LessonScreen *screen, Rect rect, uint32_t index)
{
    option_draw(&screen->surface, rect, screen->turn.turn.forecasts[index], TEXT_SIZE_SMALL, false);
    hit_add(&screen->surface.hits, rect, LESSON_TURN, TURN_ARGUMENT(TURN_FORECAST, index));
}

float controls_draw(LessonScreen *screen)
{
    Text result = {0};
    Prose prose = result_prose(screen);
    controls_result(screen, &result);
    TraceText text = trace_text(text_chars(&result));
    float extra =
        fmaxf((float)prose_lines(&screen->surface, prose, text) - RESULT_LINES, 0) * prose.line;
    Rect row = {MARGIN, VERDICT_TOP - extra - GAP - ROW_HEIGHT, CONTENT_WIDTH, ROW_HEIGHT};
    float top = row.y - GAP / 2 - goal_height(screen);
    /* If a chart shows the results of the tries, draw the task's goal one row lower, below the chart's axis. */
    float drop = screen->turn.turn.measure_count > 0 ? ROW_HEIGHT + GAP : 0;
    prose_draw(&screen->surface, goal_prose(screen), (Point){MARGIN, top + drop},
               screen->turn.turn.goal);
    if (drop > 0) row.y += GAP + 4;
    draw_row(screen, row);
    prose_draw(&screen->surface, prose, (Point){MARGIN, VERDICT_TOP - extra}, text);
    Rect options = {MARGIN, VERDICT_TOP + prose.line + 6, prose.width, ROW_HEIGHT + 4};
    uint32_t count = screen->turn.needs_forecast ? screen->turn.turn.forecast_count : 0;
    for (uint32_t i = 0; i < count; i++)
        forecast_draw(screen, rect_column(options, i, count, 8), i);
    text_deinit(&result);
    return top;
}
