/* end_card.c -- draws the closing page of a lesson: its conclusions, the learner's results, and where to go next. */
#include "viz/screens/lesson/parts.h"

#include "sim/base/text/scan.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/draw/transform.h"
#include "viz/scene/markup.h"
#include "viz/screens/lesson/work_card.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define CARDS       ((Rect){MARGIN, 138, CONTENT_WIDTH, 470})
#define HEADING_Y   96.0f
#define CARD_GAP    20.0f
#define BACK_TO_LAB "Continue the lab"
#define CARDS_MAX   3u
#define CARD_INSET  24.0f
#define OBJECTS_MAX 6u
#define SCALE_MIN   0.9f
#define OBJECT_GAP  18.0f
#define BUTTONS_TOP 630.0f

/* --- a takeaway --- */

static bool is_row(const PictureRow *row, const char *name)
{
    return row->count >= 2 && strcmp(figure_text(row->cells[0]).chars, name) == 0;
}

/* Returns the last drawn object of the figure that has this name or, failing that, whose name begins with this word. */
static const DiagramObject *find_named(const Diagram *still, const char *name)
{
    const DiagramObject *found = NULL;
    size_t size = strlen(name);
    for (uint32_t i = still->objects.count; i-- > 0;) {
        const DiagramObject *object = &still->objects.items[i];
        if (strncmp(object->name, name, size) != 0) continue;
        bool is_empty = object->state == KEY_ABSENT || object->state == KEY_MISSED;
        if (object->kind == OBJECT_KEY && is_empty) continue;
        if (object->name[size] == '\0') return object;
        if (object->name[size] == ' ' && !found) found = object;
    }
    return found;
}

/* Adds one object to `parts`, the illustration of a lesson's conclusion. `row` names the object, which is copied from
 * the figure `still`. If it is not in that figure, the name is drawn as a MOVED or ASK reply, or else as a key. */
static void add_part(Diagram *parts, const Diagram *still, const Model *model,
                     const PictureRow *row)
{
    FigureText word = figure_text(row->cells[1]);
    HostId host = (HostId)picture_number(row, 1, HOSTS_MAX - 1);
    bool is_actor = is_row(row, "actor");
    if (is_actor ? host >= model->hosts.count : !is_row(row, "object")) return;
    if (is_actor && model->state.hosts.items[host].status != PROCESS_NEVER) {
        diagram_node(parts, figure_node_look(model, host), (Point){0, 0}, NODE_SIZE);
        return;
    }
    const DiagramObject *object =
        is_actor ? diagram_find(still, OBJECT_CLIENT, host, NULL) : find_named(still, word.chars);
    if (object) {
        diagram_object(parts, object->kind, object->host, object->name)->bounds = object->bounds;
        draw_copy(&parts->list, &still->list, object->first, object->count, TRANSFORM_NONE, 1);
    } else if (is_actor) {
        ClientLook look = figure_client_look(model, host);
        diagram_client(parts, look, (Rect){0, 0, diagram_client_width(parts, look), CLIENT_HEIGHT});
    } else if (scan_starts(slice_of(word.chars), "MOVED ")) {
        diagram_pill(parts, (PillLook){.kind = PILL_REPLY, .text = word.chars}, (Point){0, 0});
    } else if (scan_starts(slice_of(word.chars), "ASK ")) {
        diagram_pill(parts, (PillLook){.kind = PILL_ASK, .text = word.chars}, (Point){0, 0});
    } else {
        KeyLook look = {.host = HOST_NONE, .name = word.chars};
        diagram_key(parts, look, (Rect){0, 0, diagram_key_width(parts, look), KEY_HEIGHT});
    }
}

/* Arranges the objects in centred rows, and returns the transform that fits them into `room`. */
static Transform arrange(const DiagramObject *objects, uint32_t count, Rect room, Point *places)
{
    Rect all = {0, 0, room.w, -OBJECT_GAP};
    for (uint32_t first = 0, end; first < count; first = end) {
        float width = -OBJECT_GAP, height = 0;
        for (end = first; end < count; end++) {
            if (end > first && width + OBJECT_GAP + objects[end].bounds.w > room.w) break;
            width += OBJECT_GAP + objects[end].bounds.w;
            height = fmaxf(height, objects[end].bounds.h);
        }
        float x = -width / 2;
        for (uint32_t i = first; i < end; i++) {
            places[i] = (Point){x, all.h + OBJECT_GAP + (height - objects[i].bounds.h) / 2};
            x += objects[i].bounds.w + OBJECT_GAP;
        }
        all.w = fmaxf(all.w, width);
        all.h += OBJECT_GAP + height;
    }
    all.x = -all.w / 2;
    return transform_fit(all, room);
}

/* Draws the objects of a conclusion's illustration, scaled to fit `room`. Drops leading objects to keep `scale_min`. */
static void place_parts(Diagram *page, const Diagram *parts, Rect room, float scale_min)
{
    const DiagramObject *objects = parts->objects.items;
    uint32_t count = parts->objects.count < OBJECTS_MAX ? parts->objects.count : OBJECTS_MAX;
    Point places[OBJECTS_MAX];
    Transform fit = arrange(objects, count, room, places);
    while (fit.scale < scale_min && count > 1) fit = arrange(++objects, --count, room, places);
    for (uint32_t i = 0; i < count; i++) {
        Point shift = {places[i].x - objects[i].bounds.x, places[i].y - objects[i].bounds.y};
        diagram_object(page, objects[i].kind, objects[i].host, objects[i].name);
        draw_copy(&page->list, &parts->list, objects[i].first, objects[i].count,
                  (Transform){fit.scale, transform_point(fit, shift)}, 1);
    }
}

static void draw_objects(LessonScreen *screen, const TraceRecord *record, Rect room,
                         float scale_min)
{
    Diagram *page = &screen->surface.page, still = {0}, parts = {0};
    uint32_t beat = beats_find(&screen->beats, record->seq);
    MotionSource source = screen->source;
    PictureRow row;
    source.area = FIGURE_AREA;
    motion_still(&still, &source, (Shot){beat, false}, screen->beats.items[beat].end);
    diagram_begin(&parts, page->metrics, &still.palette);
    parts.background = page->colors.panel;
    for (uint32_t i = 0; picture_row(record->u.TAKEAWAY.rows, i, &row); i++)
        add_part(&parts, &still, source.model, &row);
    diagram_finish(&parts);
    place_parts(page, &parts, room, scale_min);
    diagram_deinit(&still);
    diagram_deinit(&parts);
}

/* Returns the field `name` ("title" or "text") of a lesson's conclusion, from its TAKEAWAY record. */
static TraceText text_of(const TraceRecord *takeaway, const char *name)
{
    PictureRow row;
    for (uint32_t i = 0; picture_row(takeaway->u.TAKEAWAY.rows, i, &row); i++) {
        if (is_row(&row, name)) return row.cells[1];
    }
    return trace_text("");
}

/* Returns true if a conclusion's card has reduced height, because the learner's results share the screen. */
static bool is_low(Rect card)
{
    return card.h < CARDS.h - WORK_CARD_HEIGHT;
}

static Prose prose_of(const LessonScreen *screen, Rect card, bool is_title)
{
    const Theme *colors = &screen->surface.page.colors;
    float size = (is_low(card) ? 20.0f : 22.0f) + (is_title ? 2.0f : 0);
    return (Prose){size, size + (is_low(card) ? 6.0f : 10.0f), card.w - 2 * CARD_INSET,
                   is_title ? FONT_SANS_BOLD : FONT_SANS_MEDIUM,
                   is_title ? colors->text : colors->text2};
}

static float text_height(LessonScreen *screen, const TraceRecord *record, Rect card, bool is_title)
{
    Prose prose = prose_of(screen, card, is_title);
    return (float)prose_lines(&screen->surface, prose,
                              text_of(record, is_title ? "title" : "text")) *
               prose.line +
           2;
}

static void draw_takeaway(LessonScreen *screen, const TraceRecord *record, Rect card,
                          float texts_height)
{
    Diagram *page = &screen->surface.page;
    Point at = {card.x + CARD_INSET, fmaxf(rect_bottom(card) - 12 - texts_height, card.y + 12)};
    Rect room = {card.x + 12, card.y + 10, card.w - 24, at.y - card.y - 14};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "takeaway");
    draw_rect(&page->list, card, 16, page->colors.panel, stroke_solid(page->colors.line, 1.5f));
    if (room.h >= KEY_HEIGHT) draw_objects(screen, record, room, is_low(card) ? SCALE_MIN : 0);
    prose_draw(&screen->surface, prose_of(screen, card, true), at, text_of(record, "title"));
    at.y += text_height(screen, record, card, true);
    prose_draw(&screen->surface, prose_of(screen, card, false), at, text_of(record, "text"));
}

/* --- the card --- */

static Records all_of(const LessonScreen *screen, TraceType type)
{
    return records_between(&screen->source.index->records, (int)type, 0, UINT64_MAX);
}

static bool is_early(const LessonScreen *screen)
{
    return screen->work && screen->work->is_early;
}

static bool has_work(const LessonScreen *screen)
{
    return screen->work && screen->work->row_count > 0 && !screen->surface.is_export;
}

static bool has_takeaways(const LessonScreen *screen)
{
    return !screen->failure && !is_early(screen) && screen->beats.count > 0 &&
           all_of(screen, TRACE_TAKEAWAY).count > 0;
}

static void draw_failure(LessonScreen *screen, Rect room)
{
    Prose prose = {26, 38, room.w, FONT_SANS_MEDIUM, screen->surface.page.colors.text};
    Text text = {0};
    markup_escape(screen->failure, &text);
    TraceText all = {text_chars(&text), text.size};
    if ((float)prose_lines(&screen->surface, prose, all) * prose.line > room.h)
        prose = (Prose){TEXT_SIZE_SMALL, 28, prose.width, prose.face, prose.color};
    prose_draw(&screen->surface, prose, (Point){room.x, room.y}, all);
    text_deinit(&text);
}

static void draw_takeaways(LessonScreen *screen, Rect room)
{
    Records takeaways = all_of(screen, TRACE_TAKEAWAY);
    Rect card = rect_column(room, 0, CARDS_MAX, 24);
    TraceRecord record;
    float height = 0;
    for (uint32_t i = 0; i < CARDS_MAX && records_take_first(&takeaways, &record); i++)
        height = fmaxf(height, text_height(screen, &record, card, true) +
                                   text_height(screen, &record, card, false));
    takeaways = all_of(screen, TRACE_TAKEAWAY);
    for (uint32_t i = 0; i < CARDS_MAX && records_take_first(&takeaways, &record); i++)
        draw_takeaway(screen, &record, rect_column(room, i, CARDS_MAX, 24), height);
}

static void draw_body(LessonScreen *screen)
{
    Rect room = CARDS;
    if (has_work(screen)) room.h -= WORK_CARD_HEIGHT + CARD_GAP;
    else if (!screen->failure) room = rect_inset(room, 0, 44);
    if (screen->failure) draw_failure(screen, room);
    else if (has_takeaways(screen)) draw_takeaways(screen, room);
    else room.h = 0;
    if (has_work(screen)) work_card_draw(screen, rect_bottom(room) + CARD_GAP);
}

static void add_button(LessonScreen *screen, float *x, const char *label, ViewAction action)
{
    float width = button_width(&screen->surface, label, action);
    button_draw(&screen->surface, (Rect){*x, BUTTONS_TOP, width, BUTTON_HEIGHT}, BUTTON_OUTLINED,
                label, action);
    *x += width + 12;
}

static const char *play_label(const LessonScreen *screen)
{
    return screen->is_preparing ? "Preparing the cluster" : "Play with this cluster";
}

static ViewAction play_action(const LessonScreen *screen)
{
    return screen->beats.count > 0 ? LESSON_PLAY : RUN_TOGGLE_DETAILS;
}

static void draw_buttons(LessonScreen *screen)
{
    const CoursePlace *course = &screen->course;
    float x = MARGIN + BUTTON_HEIGHT + 12;
    button_draw(&screen->surface, (Rect){MARGIN, BUTTONS_TOP, BUTTON_HEIGHT, BUTTON_HEIGHT},
                BUTTON_OUTLINED, "", LESSON_BACK);
    if (course->has_list) add_button(screen, &x, "All lessons", LESSON_ALL_LESSONS);
    if (is_early(screen)) {
        add_button(screen, &x, BACK_TO_LAB, LESSON_NEXT);
        return;
    }
    add_button(screen, &x, play_label(screen), play_action(screen));
    if (course->next_title[0] == '\0') return;
    char label[sizeof(course->next_title) + 16];
    snprintf(label, sizeof(label), "Next: %s", course->next_title);
    float right = MARGIN + CONTENT_WIDTH;
    if (x + button_width(&screen->surface, label, LESSON_NEXT) > right)
        snprintf(label, sizeof(label), "Next lesson");
    float width = button_width(&screen->surface, label, LESSON_NEXT);
    button_draw(&screen->surface, (Rect){right - width, BUTTONS_TOP, width, BUTTON_HEIGHT},
                has_work(screen) ? BUTTON_OUTLINED : BUTTON_FILLED, label, LESSON_NEXT);
}

static FigureText lead_of(const LessonScreen *screen)
{
    const char *kind = screen->is_lab ? "lab" : "lesson";
    FigureText lead;
    if (screen->failure) lead = (FigureText){"The script has stopped with an error"};
    else if (is_early(screen)) lead = (FigureText){"The lab is paused"};
    else if (screen->course.number > 0)
        snprintf(lead.chars, sizeof(lead.chars), "End of %s %u", kind, screen->course.number);
    else if (screen->course.step[0] && has_takeaways(screen)) lead = (FigureText){""};
    else snprintf(lead.chars, sizeof(lead.chars), "End of the %s", kind);
    return lead;
}

static FigureText heading_of(const LessonScreen *screen)
{
    if (!has_takeaways(screen)) return lead_of(screen);
    return (FigureText){"What to remember"};
}

void end_card_seek(LessonScreen *screen)
{
    if (screen->beats.count == 0) return;
    Moment end = screen->beats.items[screen->beats.count - 1].end;
    model_seek_moment(screen->source.model, end.seq, end.time);
}

void end_card_draw(LessonScreen *screen)
{
    Diagram *page = &screen->surface.page;
    TextStyle heading = {40, .weight = WEIGHT_BOLD,
                         .color = screen->failure ? page->colors.danger_text : page->colors.text};
    Point right = {MARGIN + CONTENT_WIDTH, HEADING_Y + 4};
    diagram_label(page, (Point){MARGIN, HEADING_Y}, heading, "%s", heading_of(screen).chars);
    if (has_work(screen) && screen->work->again_label)
        right.x = work_button_draw(screen, right, screen->work->again_label, CARD_START_AGAIN) - 16;
    if (has_takeaways(screen) && lead_of(screen).chars[0])
        diagram_label(page, right, (TextStyle){.align = ALIGN_RIGHT, .color = page->colors.text2},
                      "%s", lead_of(screen).chars);
    draw_body(screen);
    draw_buttons(screen);
    end_card_seek(screen);
}

/* --- without a layout --- */

const DrawList *end_card_draw_objects(LessonScreen *screen, uint32_t index, Rect room)
{
    Records takeaways = all_of(screen, TRACE_TAKEAWAY);
    ShardPalette palette = screen->surface.page.palette;
    TraceRecord record;
    diagram_begin(&screen->surface.page, screen->source.metrics, &palette);
    if (index < takeaways.count && screen->beats.count > 0) {
        trace_get(screen->source.model->trace, takeaways.seqs[index], &record);
        draw_objects(screen, &record, room, 0);
        end_card_seek(screen);
    }
    return &screen->surface.page.list;
}

static void add_takeaways(const LessonScreen *screen, Content *content)
{
    Records takeaways = all_of(screen, TRACE_TAKEAWAY);
    TraceRecord record;
    for (uint32_t i = 0; i < CARDS_MAX && records_take_first(&takeaways, &record); i++) {
        ContentItem *item = content_add(content, CONTENT_TAKEAWAY, text_of(&record, "title"));
        TraceText text = text_of(&record, "text");
        text_append_bytes(&item->value, text.chars, text.size);
        item->argument = i;
    }
}

void end_card_content(LessonScreen *screen, Content *content)
{
    const CoursePlace *course = &screen->course;
    TraceText empty = trace_text("");
    if ((screen->failure || has_takeaways(screen)) && lead_of(screen).chars[0])
        content_add(content, screen->failure ? CONTENT_WARNING : CONTENT_NOTE,
                    trace_text(lead_of(screen).chars));
    if (!screen->failure) content_add(content, CONTENT_TITLE, trace_text(heading_of(screen).chars));
    if (screen->failure)
        markup_escape(screen->failure, &content_add(content, CONTENT_TEXT, empty)->text);
    else if (has_takeaways(screen)) add_takeaways(screen, content);
    if (has_work(screen) && screen->work->again_label)
        content_add_button(content, screen->work->again_label, LESSON_WORK, CARD_START_AGAIN);
    if (course->has_list) content_add_button(content, "All lessons", LESSON_ALL_LESSONS, 0);
    if (is_early(screen)) {
        content_add_navigation(screen, content, BACK_TO_LAB, true);
        return;
    }
    content_add_button(content, play_label(screen), (int)play_action(screen), 0);
    const char *next = course->step[0] ? "Next" : "Next lesson";
    content_add_navigation(screen, content, course->next_title[0] ? next : NULL, true);
}
