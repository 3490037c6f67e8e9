/* panels.c -- see panels.h. Each branch's panel is drawn at the origin, and then moved into its place. */
#include "viz/figures/motion/panels.h"

#include "sim/base/hash/hash.h"
#include "viz/draw/transform.h"
#include "viz/figures/motion/figures.h"
#include "viz/ui/rect.h"

#include <string.h>

#define FOLDED_PANEL_OBJECT "folded branch"

#define HEADING_HEIGHT 48.0F
#define LINE_HEIGHT    32.0F
#define MARGIN         20.0F
#define FOLDED_HEIGHT  44.0F
#define GAP            6.0F

/* Returns whether the sentence quotes the title, whose number at the end may be missing, as in "After WAIT 1". */
static bool quotes(TraceText sentence, TraceText title)
{
    while (title.size > 0 && strchr(" 0123456789", title.chars[title.size - 1])) title.size--;
    for (uint32_t at = 0; title.size > 0 && at + title.size <= sentence.size; at++) {
        if (memcmp(sentence.chars + at, title.chars, title.size) == 0) return true;
    }
    return false;
}

/* A narrow area opens at the branch that the beat animates, or else at the one whose title the sentence quotes. */
static bool opens_second(const LessonBranch pair[2], TraceText sentence)
{
    return pair[1].is_live || (quotes(sentence, pair[1].title) && !quotes(sentence, pair[0].title));
}

bool panels_is_folded(const MotionSource *source, const LessonBranch pair[2], TraceText sentence,
                      uint32_t side)
{
    bool shows_second = opens_second(pair, sentence) != source->shows_other_branch;
    return figure_is_narrow(&(FigureInput){.area = source->area}) && shows_second != (side == 1);
}

static Rect place_of(const FigureInput *beat, uint32_t side, bool is_folded)
{
    if (!figure_is_narrow(beat)) return rect_column(rect_inset(beat->area, -4, 0), side, 2, 16);
    Rect room = rect_inset(beat->area, 2 - FIGURE_BLEED, -6);
    float height = is_folded ? FOLDED_HEIGHT : room.h - FOLDED_HEIGHT - GAP;
    return side == 0 ? rect_take_top(&room, height) : rect_take_bottom(&room, height);
}

static void draw_folded(Diagram *diagram, Rect place, TraceText title)
{
    FigureText text = figure_text(title);
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, FOLDED_PANEL_OBJECT);
    memcpy(object->value, text.chars, sizeof(object->value));
    draw_rect(&diagram->list, place, 16, diagram->colors.raised,
              stroke_solid(diagram->colors.text3, 2));
    Rect button = rect_inset(rect_take_right(&place, 100), 6, 6);
    TextStyle style = {
        .weight = WEIGHT_BOLD, .on = diagram->colors.raised, .width = place.w - MARGIN};
    diagram_text(diagram, (Point){place.x + MARGIN, rect_center(place).y}, style, text.chars);
    draw_rect(&diagram->list, button, 11, diagram->colors.text, STROKE_NONE);
    style = (TextStyle){.weight = WEIGHT_BOLD,
                        .align = ALIGN_CENTER,
                        .color = diagram->colors.ink,
                        .on = diagram->colors.text};
    diagram_text(diagram, rect_center(button), style, "Show");
    description_add_text(&diagram->description, TOPIC_OVERVIEW,
                         "The other outcome, \"%s\", is hidden behind a button.", text.chars);
}

const DiagramObject *panels_find_folded(const Diagram *still)
{
    return diagram_find(still, OBJECT_SHAPE, HOST_NONE, FOLDED_PANEL_OBJECT);
}

/* Returns the input for drawing one of two compared branches. A branch that does not advance with the current beat is
 * drawn as if it were a single beat from its start to its end; `whole` provides the storage for that beat. */
static FigureInput input_of(const FigureInput *beat, const LessonBranch *branch, Beats *whole)
{
    FigureInput input = *beat;
    input.kind = branch->kind;
    input.rows = branch->rows;
    input.scene = branch->begin;
    if (branch->is_live) return input;
    whole->items[0] = (Beat){.begin = branch->begin,
                             .end = branch->end,
                             .figure = branch->begin.seq,
                             .messages = branch->begin.seq};
    input.beats = whole;
    input.begin = branch->begin;
    input.end = branch->end;
    input.messages = branch->begin.seq;
    input.is_question = false;
    return input;
}

/* Draws the panel's title and the option `note`. In an upright panel, the note gets its own line. */
static void draw_heading(Diagram *frame, FigureInput *input, TraceText title)
{
    TraceText note;
    Rect line = rect_take_top(&input->area, HEADING_HEIGHT);
    TextStyle style = {26, WEIGHT_BOLD, .width = line.w};
    FigureText text = figure_text(title);
    diagram_label(frame, (Point){line.x, line.y + 26}, style, "%s", text.chars);
    description_add_text(&frame->description, TOPIC_OVERVIEW, "One outcome is \"%s\".", text.chars);
    if (!figure_option(input, "note", 0, &note)) return;
    TextStyle small = {TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = frame->colors.text2,
                       .width = line.w};
    Point at = {rect_right(line), line.y + 27};
    float room = line.w - diagram_text_width(frame, style, text.chars) - 16;
    text = figure_text(note);
    if (figure_is_portrait(input) || diagram_text_width(frame, small, text.chars) > room) {
        at = (Point){line.x, rect_take_top(&input->area, LINE_HEIGHT).y + 10};
        small.align = ALIGN_LEFT;
    }
    diagram_label(frame, at, small, "%s", text.chars);
    description_add_text(&frame->description, TOPIC_OVERVIEW, "Its note is \"%s\".", text.chars);
}

static void draw_outcome(Diagram *frame, const FigureInput *input, Rect line)
{
    TraceText text;
    bool is_harm = figure_option(input, "failure", 0, &text);
    if (!is_harm && !figure_option(input, "result", 0, &text)) return;
    Point at = {line.x + 12, line.y + 18};
    TextStyle style = {.weight = WEIGHT_BOLD,
                       .color = is_harm ? frame->colors.danger_text : COLOR_NONE,
                       .width = line.w - 34};
    diagram_label(frame, (Point){line.x + 34, at.y}, style, "%s", figure_text(text).chars);
    if (is_harm) symbol_error(frame, at, 12);
    else symbol_success(frame, at, 12);
    description_add_text(&frame->description, TOPIC_VERDICT, "It ends in %s: \"%s\".",
                         is_harm ? "failure" : "success", figure_text(text).chars);
}

static bool has_outcome(const LessonBranch *branch)
{
    FigureInput input = {.rows = branch->rows};
    TraceText text;
    return figure_option(&input, "failure", 0, &text) || figure_option(&input, "result", 0, &text);
}

/* Appends one branch's panel. Its object ids are hashed with `side`, so that no object is animated across panels. */
static void append(Diagram *diagram, const Diagram *part, Transform transform, uint32_t side)
{
    for (uint32_t i = 0; i < part->objects.count; i++) {
        DiagramObject object = part->objects.items[i];
        uint32_t first = diagram->list.items.count;
        draw_copy(&diagram->list, &part->list, object.first, object.count, transform, 1);
        object.id = hash_u64(object.id, side);
        object.first = first;
        object.path_first += diagram->paths.count;
        object.origin = transform_point(transform, object.origin);
        object.bounds = transform_rect(transform, object.bounds);
        array_push(NULL, &diagram->objects, object);
    }
    for (uint32_t i = 0; i < part->paths.count; i++)
        array_push(NULL, &diagram->paths, transform_point(transform, part->paths.items[i]));
    if (part->is_dense) diagram->is_dense = true;
    description_add_section(&diagram->description, &part->description, side + 1);
}

void panels_draw(Diagram *diagram, const MotionSource *source, const FigureInput *beat,
                 const LessonBranch pair[2])
{
    Moment now = {source->model->state.seq, source->model->time};
    Diagram part = {0};
    FigureInput input = *beat;
    figure_input_prepare(&input);
    ShardPalette palette = figure_palette(&input, source->theme);
    diagram_begin(diagram, source->metrics, &palette);
    for (uint32_t side = 0; side < 2; side++) {
        bool is_folded = panels_is_folded(source, pair, beat->sentence, side);
        Rect place = place_of(beat, side, is_folded);
        if (is_folded) {
            draw_folded(diagram, place, pair[side].title);
            continue;
        }
        Transform transform = {1, {place.x, place.y}};
        Moment moment = pair[side].is_live ? now : pair[side].end;
        model_seek_moment(source->model, moment.seq, moment.time);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, PANEL_OBJECT);
        draw_rect(&diagram->list, place, 16, COLOR_NONE, stroke_solid(diagram->colors.line, 2));

        Beats whole = {.items = &(Beat){0}, .count = 1};
        input = input_of(beat, &pair[side], &whole);
        input.area = (Rect){MARGIN, 0, place.w - 2 * MARGIN, place.h - 8};
        diagram_begin(&part, source->metrics, &palette);
        draw_heading(&part, &input, pair[side].title);
        if (has_outcome(&pair[0]) || has_outcome(&pair[1]))
            draw_outcome(&part, &input, rect_take_bottom(&input.area, LINE_HEIGHT));
        diagram_finish(&part);
        append(diagram, &part, transform, side);
        figure_draw(&part, &input, source->metrics, source->theme);
        append(diagram, &part, transform, side);
    }
    diagram_finish(diagram);
    diagram_deinit(&part);
    model_seek_moment(source->model, now.seq, now.time);
}
