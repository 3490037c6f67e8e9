/* frame.c -- places the parts of the exam in the window, and draws its two text fields; see screen.h. */
#include "viz/screens/exam/screen.h"

#include "viz/ui/rect.h"

#include <math.h>

#define LEAST_WIDTH  1600.0F /* of the layout, which is scaled to the window */
#define LEAST_HEIGHT 900.0F
#define RIGHT_WIDTH  560.0F /* it leaves the left column enough for a line of CLUSTER NODES */
#define HEADER       52.0F
#define EDGE         24.0F
#define GAP          8.0F
#define TITLE_ROW    38.0F
#define TEXT_ROW     32.0F
#define EDITOR_LINE  20.0F
#define EDITOR_TEXT  44.0F /* the room for line numbers */

static const TextStyle editor_style = {.size = TEXT_SIZE_DENSE, .is_mono = true};

void exam_screen_resize(ExamScreen *desk, float width, float height)
{
    desk->width = width;
    desk->height = height;
    desk->dirty = true;
}

static float scale_of(const ExamScreen *desk)
{
    return fminf(fmaxf(desk->width, 1) / LEAST_WIDTH, fmaxf(desk->height, 1) / LEAST_HEIGHT);
}

/* Draws a panel in `rect`, less a gap below it, and returns its inside. */
static Rect draw_panel(ExamScreen *desk, Rect rect)
{
    Diagram *page = &desk->surface.page;
    rect_take_bottom(&rect, GAP);
    page->background = page->colors.panel;
    draw_rect(&page->list, rect, 12, page->background, stroke_solid(page->colors.line, 1));
    return rect_inset(rect, 16, 6);
}

/* Until the student turns its pages, a log and the list of results show their ends. */
static void draw_part(ExamScreen *desk, ExamPart part, Rect room)
{
    Surface *surface = &desk->surface;
    const SessionLook *look = exam_screen_last_look(desk, desk->host, desk->read);
    Content content = {0};
    uint32_t first = 0, hits = surface->hits.items.count;
    exam_parts[part].describe(desk, &content);
    if (desk->turned == part) first = desk->first;
    else if (part == EXAM_PART_RESULTS ||
             (part == EXAM_PART_REPLY && look && look->look == EXAM_LOG))
        first = content_last_page(surface, &content, room);
    content_draw_column(surface, &content, first, room);
    for (; hits < surface->hits.items.count; hits++) {
        Hit *hit = &surface->hits.items.items[hits];
        if (hit->action == DOCK_ACTION_FIRST)
            *hit = (Hit){hit->rect, EXAM_SCREEN_TURN, hit->argument * EXAM_PART_COUNT + part};
    }
    content_deinit(&content);
}

/* --- the text fields --- */

static void draw_name(ExamScreen *desk, Rect *row)
{
    Diagram *page = &desk->surface.page;
    Rect rect = rect_inset(rect_take_right(row, 300), 0, 10);
    ContentItem field = {.kind = CONTENT_FIELD,
                         .action = EXAM_SCREEN_NAME,
                         .number = desk->types_name ? desk->name.cursor + 1 : 0};
    text_append(&field.value, "%s",
                desk->types_name ? desk->name.chars : text_chars(&desk->session.name));
    content_draw_button(&desk->surface, &field, rect);
    text_deinit(&field.value);
    if (desk->types_name) page->list.caret = rect;
    diagram_text(page, (Point){rect_take_right(row, 130).x, rect_center(rect).y},
                 (TextStyle){.size = TEXT_SIZE_DENSE, .color = page->colors.text2},
                 "Your name (N)");
}

static void draw_examples(ExamScreen *desk, Point at)
{
    Diagram *page = &desk->surface.page;
    TextStyle style = editor_style;
    Content content = {0};
    style.color = page->colors.text3;
    exam_parts[EXAM_PART_EXAMPLES].describe(desk, &content);
    for (uint32_t i = 0; i < content.items.count; i++)
        diagram_text(page, (Point){at.x, at.y + ((float)i + 0.5F) * EDITOR_LINE}, style,
                     text_chars(&content.items.items[i].value));
    content_deinit(&content);
}

static void draw_script_line(ExamScreen *desk, uint32_t number)
{
    Diagram *page = &desk->surface.page;
    const EditLine *line = &desk->editor.lines.items[number];
    Point at = {desk->origin.x, desk->origin.y + ((float)number + 0.5F) * EDITOR_LINE};
    diagram_label(page, (Point){at.x - 12, at.y},
                  (TextStyle){.size = TEXT_SIZE_DENSE,
                              .is_mono = true,
                              .align = ALIGN_RIGHT,
                              .color = page->colors.text3},
                  "%u", number + 1);
    diagram_text(page, at, editor_style, line->chars);
    if (!desk->types || number != desk->editor.at) return;
    Text before = {0};
    text_append_bytes(&before, line->chars, line->cursor);
    at.x += diagram_text_width(page, editor_style, text_chars(&before));
    page->list.caret = (Rect){at.x, at.y - EDITOR_LINE / 2, 2, EDITOR_LINE};
    draw_rect(&page->list, page->list.caret, 0, page->colors.text, STROKE_NONE);
    text_deinit(&before);
}

static void draw_editor(ExamScreen *desk, Rect rect)
{
    Diagram *page = &desk->surface.page;
    const Editor *editor = &desk->editor;
    uint32_t room = (uint32_t)fmaxf((rect.h - GAP) / EDITOR_LINE, 1);
    uint32_t first = editor->at >= room ? editor->at - room + 1 : 0;
    desk->origin = (Point){rect.x + EDITOR_TEXT, rect.y + GAP / 2 - (float)first * EDITOR_LINE};
    desk->letter_width = diagram_text_width(page, editor_style, "0");
    draw_rect(&page->list, rect, 6, page->colors.well,
              stroke_solid(desk->types ? page->colors.text : page->colors.ghost, 1.5F));
    hit_add(&desk->surface.hits, rect, EXAM_SCREEN_SCRIPT, 0);
    draw_clip(&page->list, rect);
    if (!desk->types && editor->lines.count == 1 && editor->lines.items[0].size == 0)
        draw_examples(desk, (Point){rect.x + GAP, desk->origin.y});
    else
        for (uint32_t i = first; i < editor->lines.count && i < first + room; i++)
            draw_script_line(desk, i);
    draw_unclip(&page->list);
}

void exam_screen_place_cursor(ExamScreen *desk, Point at)
{
    float line = ((at.y / scale_of(desk)) - desk->origin.y) / EDITOR_LINE;
    float column = ((at.x / scale_of(desk)) - desk->origin.x) / desk->letter_width;
    editor_place(&desk->editor, (uint32_t)fmaxf(line, 0), (uint32_t)lroundf(fmaxf(column, 0)));
}

/* --- the two columns --- */

static void draw_reply(ExamScreen *desk, Rect room)
{
    Content earlier = {0};
    Rect head = rect_take_top(&room, TITLE_ROW), row = rect_inset(head, 0, 3);
    exam_parts[EXAM_PART_EARLIER].describe(desk, &earlier);
    content_draw_row(&desk->surface, &earlier, &row, ALIGN_RIGHT);
    content_deinit(&earlier);
    head.w = row.w;
    draw_part(desk, EXAM_PART_SOURCE, head);
    draw_part(desk, EXAM_PART_REPLY, room);
}

static void draw_left(ExamScreen *desk, Rect room)
{
    draw_part(desk, EXAM_PART_ALARM, rect_take_top(&room, TITLE_ROW + TEXT_ROW));
    exam_screen_draw_night(desk, &desk->surface.page, rect_take_bottom(&room, 100));
    if (exam_is_over(desk->session.exam)) {
        draw_part(desk, EXAM_PART_DEBRIEFING, draw_panel(desk, room));
        return;
    }
    Rect row = rect_take_bottom(&room, 244);
    draw_part(desk, EXAM_PART_NODES, draw_panel(desk, rect_take_top(&room, 98)));
    draw_reply(desk, draw_panel(desk, room));
    draw_part(desk, EXAM_PART_SCORE, draw_panel(desk, rect_take_right(&row, row.w * 0.39F)));
    rect_take_right(&row, GAP);
    draw_part(desk, EXAM_PART_REPORTS, draw_panel(desk, row));
}

static void draw_right(ExamScreen *desk, Rect room)
{
    Rect diagnosis = rect_take_top(&room, exam_screen_asks_cause(desk) ? 330 : 116);
    draw_part(desk, EXAM_PART_DIAGNOSIS, draw_panel(desk, diagnosis));
    if (exam_is_over(desk->session.exam))
        draw_part(desk, EXAM_PART_SCORE, draw_panel(desk, rect_take_top(&room, 340)));
    room = draw_panel(desk, room);
    draw_part(desk, EXAM_PART_REPAIR, rect_take_top(&room, TITLE_ROW));
    draw_editor(desk, rect_take_top(&room, room.h * 0.36F));
    rect_take_top(&room, GAP);
    if (!exam_is_over(desk->session.exam))
        draw_part(desk, EXAM_PART_BUTTONS,
                  rect_take_top(&room, (desk->asks ? 4.0F : 1.0F) * (TITLE_ROW + GAP)));
    if (desk->message.text[0] != '\0')
        draw_part(desk, EXAM_PART_PROBLEM, rect_take_top(&room, 3 * TEXT_ROW));
    draw_part(desk, EXAM_PART_RESULTS, room);
}

void exam_screen_frame(ExamScreen *desk, const TextMetrics *metrics)
{
    Diagram *page = &desk->surface.page;
    HitList *hits = &desk->surface.hits;
    Transform to_window = {.scale = scale_of(desk)};
    Rect room = {0, 0, desk->width / to_window.scale, desk->height / to_window.scale};
    exam_screen_debrief(desk);
    diagram_begin(page, metrics, &(ShardPalette){.theme = theme_get(desk->theme)});
    page->is_dense = true;
    hit_clear(hits);
    draw_rect(&page->list, room, 0, page->colors.stage, STROKE_NONE);
    room = rect_inset(room, EDGE, 0);
    Rect header = rect_take_top(&room, HEADER);
    draw_name(desk, &header);
    diagram_text(page, (Point){rect_take_left(&header, 170).x, HEADER / 2},
                 (TextStyle){.weight = WEIGHT_BOLD}, "Exam: 3 a.m.");
    draw_part(desk, EXAM_PART_HEADER, rect_inset(header, 0, 10));
    Rect right = rect_take_right(&room, fmaxf(RIGHT_WIDTH, room.w * 0.35F));
    rect_take_right(&room, GAP);
    draw_left(desk, room);
    draw_right(desk, right);

    draw_clear(&desk->list);
    draw_copy(&desk->list, &page->list, 0, page->list.items.count, to_window, 1);
    desk->list.caret = transform_rect(to_window, page->list.caret);
    for (uint32_t i = 0; i < hits->items.count; i++)
        hits->items.items[i].rect = transform_rect(to_window, hits->items.items[i].rect);
    desk->dirty = false;
}
