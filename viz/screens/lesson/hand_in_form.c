/* hand_in_form.c -- draws the form for submitting work: the name field, the button "Hand in" and the result. */
#include "viz/screens/lesson/work_card.h"

#include "sim/base/text/utf8.h"
#include "viz/ui/rect.h"

#include <string.h>

#define PADDING     16.0F
#define LINE_HEIGHT 26.0F

void hand_in_form_reset(HandInForm *form)
{
    form->has_failed = false;
    text_clear(&form->message);
    text_append(&form->message, "Saves %s.\nNothing is sent.",
                form->is_for_one_scenario ? "a file of this lesson only"
                                          : "a file for your teacher");
}

static void draw_name(Diagram *page, const HandInForm *form, Rect rect)
{
    const Theme *colors = &page->colors;
    TextStyle style = {TEXT_SIZE_SMALL, .on = colors->well};
    Point at = {rect.x + PADDING, rect_center(rect).y};
    char before[EDIT_SIZE] = "";
    uint32_t skipped = 0;
    memcpy(before, form->name.chars, form->has_focus ? form->name.cursor : 0);
    while (diagram_text_width(page, style, before + skipped) > rect.w - 4 * PADDING)
        skipped += utf8_size_at(slice_of(before), skipped);
    Rect cursor = {at.x + diagram_text_width(page, style, before + skipped), at.y - 12, 2, 24};
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "name");
    draw_rect(&page->list, rect, 8, style.on,
              stroke_solid(form->has_focus ? colors->text : colors->text3, 2));
    if (form->has_focus) draw_rect(&page->list, cursor, 0, colors->text, STROKE_NONE);
    style.width = rect.w - PADDING - 8;
    if (form->name.size == 0) {
        style.color = colors->text3;
        at.x += 4;
    }
    diagram_text(page, at, style,
                 form->name.size > 0 ? form->name.chars + skipped : CARD_NAME_HINT);
}

/* Wraps text: moves what fits into `width` from *text to `line`. It breaks after a space or slash if there is one. */
static void take_line(const Diagram *page, const char **text, float width, Text *line)
{
    Slice rest = {*text, (uint32_t)strcspn(*text, "\n")};
    uint32_t word_end = 0;
    text_clear(line);
    while (line->size < rest.size) {
        uint32_t size = line->size;
        text_append_bytes(line, rest.chars + size, utf8_size_at(rest, size));
        if (size > 0 &&
            diagram_text_width(page, (TextStyle){.size = TEXT_SIZE_SMALL}, line->chars) > width) {
            text_cut(line, word_end > 0 ? word_end : size);
            break;
        }
        if (strchr(" /", rest.chars[size])) word_end = line->size;
    }
    *text += line->size + (rest.chars[line->size] == '\n');
}

static bool fits_below_button(const Diagram *page, const char *text)
{
    Text line = {0};
    for (int i = 0; i < 2; i++) take_line(page, &text, FORM_WIDTH, &line);
    text_deinit(&line);
    return *text == '\0';
}

static void draw_message(Diagram *page, const HandInForm *form, Rect room, TextStyle style)
{
    const char *text = text_chars(&form->message);
    Point at = {style.align == ALIGN_CENTER ? rect_center(room).x : room.x,
                room.y + LINE_HEIGHT / 2};
    Text line = {0};
    style.size = TEXT_SIZE_SMALL;
    style.on = page->colors.panel;
    if (form->has_failed) style.color = page->colors.danger_text;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "message");
    while (*text && at.y < rect_bottom(room)) {
        take_line(page, &text, room.w, &line);
        diagram_text(page, at, style, text_chars(&line));
        at.y += LINE_HEIGHT;
    }
    text_deinit(&line);
}

bool hand_in_form_draw(Diagram *page, const HandInForm *form, Point at, Rect wide)
{
    const Theme *colors = &page->colors;
    Rect button = FORM_BUTTON(at);
    Rect below = {at.x, rect_bottom(button) + 9, FORM_WIDTH, 2 * LINE_HEIGHT};
    TextStyle label = {
        .weight = WEIGHT_SEMIBOLD, .align = ALIGN_CENTER, .color = colors->ink, .on = colors->text};
    draw_name(page, form, FORM_FIELD(at));
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, CARD_HAND_IN);
    draw_rect(&page->list, button, button.h / 2, label.on, STROKE_NONE);
    diagram_text(page, rect_center(button), label, CARD_HAND_IN);
    bool is_long = !fits_below_button(page, text_chars(&form->message));
    if (is_long) draw_message(page, form, wide, (TextStyle){.color = colors->text});
    else
        draw_message(page, form, below, (TextStyle){.align = ALIGN_CENTER, .color = colors->text2});
    return is_long;
}
