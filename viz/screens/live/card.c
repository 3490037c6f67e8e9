/* card.c -- draws the diagnosis panel of the live screen: what happens, why, and what would help; see parts.h.
 *
 * The panel takes the first layout that fits. Causes and repairs that have no room are reached with a button in their
 * heading. A repair is never shown without the data that it loses, and its warning. */
#include "viz/screens/live/parts.h"

#include "viz/figures/election/meters.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define PADDING        24.0f
#define HEADING_HEIGHT 34.0f
#define SECTION_GAP    18.0f
#define ITEM_GAP       8.0f
#define METER_HEIGHT   40.0f
#define METER_GAP      10.0f
#define REPAIR_PADDING 9.0f /* above and below the title of a repair */
#define REPAIRS_MAX    3u
#define IMPACT_HEADING "What happens"
#define CAUSES_HEADING "Why"
#define ALTERNATIVES   "One of them is enough."

/* The range of the list of causes, or of repairs, that the diagnosis panel shows. */
typedef struct Page {
    uint32_t first, shown, count;
} Page;

/* What the diagnosis panel omits to make room for long warnings. Each value also omits what the previous ones do. */
typedef enum Omission { OMIT_NOTHING, OMIT_IMPACT, OMIT_METER, OMIT_CAUSES } Omission;

typedef struct Card {
    const LiveScreen *live;
    LessonScreen *lesson;
    float size; /* the font size of the sentences */
    Page causes, repairs;
    Omission omission;
    bool is_drawn; /* if false, the layout is only measured, and nothing is drawn */
    Rect rest;
} Card;

static Rect area_of(const LiveScreen *live)
{
    return live->has_terminal ? LIVE_STACKED_CARD : LIVE_CARD;
}

static const char *without_causes(const LiveScreen *live)
{
    return live->diagnosis.outlook == OUTLOOK_HEALTHY ? "There is no fault."
                                                      : "The cause is unknown.";
}

static const char *without_repairs(const LiveScreen *live)
{
    const Diagnosis *diagnosis = &live->diagnosis;
    if (diagnosis_is_healthy(diagnosis)) return "Nothing needs repair.";
    if (!live->has_repairs) return "Repairs are being tested.";
    return diagnosis->outlook == OUTLOOK_RECOVERS && !diagnosis->needs_repair
               ? "Waiting is enough."
               : "No repair has passed its test.";
}

/* Returns the heading of the repairs. It says "untested" if the run is too large to test them in branches. */
static const char *repairs_heading(const LiveScreen *live)
{
    bool is_untested = live->has_repairs && live->tested.repairs.count > 0 &&
                       !live->tested.repairs.items[0].is_tested;
    return is_untested ? "What might help (untested)" : "What would help";
}

/* --- parts --- */

static Prose prose_of(const Card *card, float size, Color color)
{
    return (Prose){.size = size,
                   .line = roundf(size * (size > 24 ? 1.42f : 1.28f)),
                   .width = card->rest.w,
                   .face = FONT_SANS_MEDIUM,
                   .color = color};
}

/* Removes and returns a row from the top of the panel's free area. A negative height left over shows an overflow. */
static Rect take(Card *card, float height)
{
    Rect rect = {card->rest.x, card->rest.y, card->rest.w, height};
    card->rest.y += height;
    card->rest.h -= height;
    return rect;
}

static void add_text(Card *card, float size, Color color, TraceText text)
{
    Prose prose = prose_of(card, size, color);
    Rect rect = take(card, (float)prose_lines(card->lesson, prose, text) * prose.line);
    if (card->is_drawn) prose_draw(card->lesson, prose, (Point){rect.x, rect.y}, text);
}

static Rect add_heading(Card *card, const char *title, bool has_rule)
{
    Diagram *page = &card->lesson->page;
    Rect gap = take(card, has_rule ? SECTION_GAP : 0), rect = take(card, HEADING_HEIGHT);
    if (card->size > 24) take(card, 4); /* room for the status icon on a node symbol in the text */
    if (!card->is_drawn) return rect;
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .color = page->colors.text2};
    diagram_label(page, (Point){rect.x, rect_center(rect).y}, style, "%s", title);
    float y = gap.y + gap.h * 0.7f;
    if (has_rule)
        draw_line(&page->list, (Point){gap.x, y}, (Point){rect_right(gap), y},
                  stroke_solid(page->colors.line, 1.5f));
    return rect;
}

/* Draws a paging button ("3 more") in the heading of the list of causes or repairs, unless the whole list is shown. */
static void add_more(Card *card, Rect heading, Page list, LiveAction action)
{
    Diagram *page = &card->lesson->page;
    TextStyle style = {TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER};
    char label[32] = "First page";
    uint32_t next = list.first + list.shown;
    if (list.shown == list.count || !card->is_drawn) return;
    if (next < list.count) snprintf(label, sizeof(label), "%u more", list.count - next);
    Rect rect = rect_take_right(&heading, diagram_text_width(page, style, label) + 28);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, label);
    draw_rect(&page->list, rect_inset(rect, 0, 2), rect.h / 2 - 2, COLOR_NONE,
              stroke_solid(page->colors.text3, 1.5f));
    diagram_text(page, rect_center(rect), style, label);
    hit_add(&card->lesson->hits, rect, action, next % list.count);
}

static void add_meter(Card *card, const Quorum *quorum)
{
    Voters meter = {.name = "quorum",
                    .size = quorum->able.count + quorum->unable.count,
                    .counted = quorum->able.count};
    Rect row = rect_inset(take(card, METER_HEIGHT + 2 * METER_GAP - 6), 0, METER_GAP - 3);
    if (!card->is_drawn) return;
    for (uint32_t i = 0; i < quorum->able.count; i++)
        array_push(NULL, &meter.boxes, ((Voter){quorum->able.items[i], VOTER_COUNTED, i}));
    for (uint32_t i = 0; i < quorum->unable.count; i++)
        array_push(NULL, &meter.boxes, ((Voter){quorum->unable.items[i], VOTER_SILENT, i}));
    row.y += 3;
    meters_draw_boxes(&card->lesson->page, card->lesson->source.model, &meter, row);
    voters_deinit(&meter);
}

static Prose title_prose(const Card *card, float width)
{
    Prose prose =
        prose_of(card, fminf(card->size, TEXT_SIZE_LABEL), card->lesson->page.colors.text);
    prose.width = width - 24;
    return prose;
}

static float repair_height(const Card *card, uint32_t index, float width)
{
    Prose prose = title_prose(card, width);
    TraceText title = live_text(&card->live->tested.repairs.items[index].title);
    return (float)prose_lines(card->lesson, prose, title) * prose.line + 2 * REPAIR_PADDING;
}

static void draw_repair(const Card *card, uint32_t index, Rect rect)
{
    Diagram *page = &card->lesson->page;
    Prose prose = title_prose(card, rect.w);
    TraceText title = live_text(&card->live->tested.repairs.items[index].title);
    if (!card->is_drawn) return;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "repair");
    draw_rect(&page->list, rect, 12, page->colors.raised, stroke_solid(page->colors.text3, 2));
    float left = rect_center(rect).x - prose_width(card->lesson, prose, title) / 2;
    prose_draw(card->lesson, prose, (Point){left, rect.y + REPAIR_PADDING}, title);
    hit_add(&card->lesson->hits, rect, LIVE_REPAIR, index);
}

/* --- sections --- */

static void add_impact(Card *card)
{
    Diagram *page = &card->lesson->page;
    const Diagnosis *diagnosis = &card->live->diagnosis;
    Rect heading = add_heading(card, IMPACT_HEADING, false);
    Point mark = {rect_right(heading) - 13, rect_center(heading).y};
    if (card->is_drawn && diagnosis->impact != IMPACT_NONE) symbol_error(page, mark, 13);
    add_text(card, card->size, page->colors.text, live_text(&diagnosis->clients));
}

static void add_causes(Card *card)
{
    const Diagnosis *diagnosis = &card->live->diagnosis;
    const Theme *colors = &card->lesson->page.colors;
    add_more(card, add_heading(card, CAUSES_HEADING, card->omission < OMIT_IMPACT), card->causes,
             LIVE_NEXT_CAUSE);
    if (card->causes.count == 0)
        add_text(card, card->size, colors->text2, trace_text(without_causes(card->live)));
    for (uint32_t i = 0; i < card->causes.shown; i++) {
        uint32_t index = card->causes.first + i;
        if (i > 0) take(card, ITEM_GAP);
        add_text(card, card->size, colors->text, live_text(&diagnosis->causes.items[index].text));
        if (i == 0 && diagnosis->quorum.needed > 0 && card->omission < OMIT_METER)
            add_meter(card, &diagnosis->quorum);
    }
}

static uint32_t repair_at(const Card *card, uint32_t place)
{
    return card->repairs.first + place;
}

/* Returns true if a suggested repair needs only half a row: it has a short title, loses no data, and has no warning. */
static bool is_half(const Card *card, uint32_t place, float width)
{
    if (place >= card->repairs.shown) return false;
    const Repair *repair = &card->live->tested.repairs.items[repair_at(card, place)];
    return repair->loss.size == 0 && repair->warning.size == 0 &&
           prose_lines(card->lesson, title_prose(card, width), live_text(&repair->title)) == 1;
}

static void add_warning(Card *card, const Text *text)
{
    if (text->size == 0) return;
    take(card, 4);
    add_text(card, TEXT_SIZE_SMALL, card->lesson->page.colors.danger_text, live_text(text));
}

static void add_repairs(Card *card)
{
    const Theme *colors = &card->lesson->page.colors;
    float half = (card->rest.w - 12) / 2;
    add_more(card, add_heading(card, repairs_heading(card->live), card->omission < OMIT_CAUSES),
             card->repairs, LIVE_NEXT_REPAIR);
    if (card->repairs.count == 0)
        add_text(card, card->size, colors->text2, trace_text(without_repairs(card->live)));
    for (uint32_t place = 0; place < card->repairs.shown; place++) {
        uint32_t index = repair_at(card, place);
        const Repair *repair = &card->live->tested.repairs.items[index];
        bool is_pair = is_half(card, place, half) && is_half(card, place + 1, half);
        take(card, place > 0 ? ITEM_GAP : 4);
        Rect row = take(card, repair_height(card, index, card->rest.w));
        if (is_pair) {
            draw_repair(card, repair_at(card, ++place), rect_take_right(&row, half));
            row.w = half;
        }
        draw_repair(card, index, row);
        add_warning(card, &repair->loss);
        add_warning(card, &repair->warning);
    }
    if (card->repairs.shown < 2 || card->rest.h < 34) return;
    take(card, ITEM_GAP);
    add_text(card, TEXT_SIZE_SMALL, colors->text2, trace_text(ALTERNATIVES));
}

/* Measures or draws the diagnosis panel, and returns true if its contents fit. */
static bool lay_out(Card *card)
{
    card->rest = rect_inset(area_of(card->live), PADDING, 12);
    if (card->omission < OMIT_IMPACT) add_impact(card);
    if (card->omission < OMIT_CAUSES) add_causes(card);
    add_repairs(card);
    return card->rest.h >= 0;
}

static Page page_of(uint32_t first, uint32_t count, uint32_t most)
{
    if (first >= count) first = 0;
    return (Page){first, count - first < most ? count - first : most, count};
}

/* Returns true if the diagnosis fits its panel whichever page of the suggested repairs the user turns to. */
static bool fits(Card card)
{
    if (!lay_out(&card)) return false;
    for (uint32_t i = card.repairs.shown; i < card.repairs.count; i++) {
        card.repairs = page_of(i, card.repairs.count, 1);
        if (!lay_out(&card)) return false;
    }
    return true;
}

/* Makes the diagnosis fit its panel: reduces the font size first, and then the number of causes and repairs shown. A
 * second repair is kept in preference to a second cause. */
static void shrink_to_fit(Card *card)
{
    static const float sizes[] = {26, 24, TEXT_SIZE_LABEL, TEXT_SIZE_SMALL};
    for (;;) {
        bool is_last = card->causes.shown <= 1 && card->repairs.shown <= 1;
        for (size_t i = 0; i < ARRAY_LENGTH(sizes) - !is_last; i++) {
            card->size = sizes[i];
            if (fits(*card)) return;
        }
        if (is_last) return;
        if (card->causes.shown >= card->repairs.shown) card->causes.shown--;
        else card->repairs.shown--;
    }
}

/* Chooses the diagnosis panel's font size and items. Paging through repairs keeps the layout, so no button moves. */
static void choose_layout(Card *card)
{
    const LiveScreen *live = card->live;
    uint32_t repairs = live->has_repairs ? live->tested.repairs.count : 0;
    card->causes = page_of(live->first_cause, live->diagnosis.causes.count, UINT32_MAX);
    card->repairs = page_of(0, repairs, REPAIRS_MAX);
    shrink_to_fit(card);
    if (live->first_repair > 0) card->repairs = page_of(live->first_repair, repairs, REPAIRS_MAX);
    while (!lay_out(card) && card->repairs.shown > 1) card->repairs.shown--;
    while (!lay_out(card) && card->omission < OMIT_CAUSES) card->omission++;
}

void live_card_draw(const LiveScreen *live, LessonScreen *lesson)
{
    Diagram *page = &lesson->page;
    Card card = {.live = live, .lesson = lesson};
    Color behind = page->background;
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "card");
    draw_rect(&page->list, area_of(live), 16, page->colors.panel,
              stroke_solid(page->colors.line2, 1.5f));
    page->background = page->colors.panel;
    choose_layout(&card);
    card.is_drawn = true;
    lay_out(&card);
    page->background = behind;
}

void live_card_content(const LiveScreen *live, Content *content)
{
    const Diagnosis *diagnosis = &live->diagnosis;
    uint32_t repairs = live->has_repairs ? live->tested.repairs.count : 0;
    content_add(content, CONTENT_HEADING, trace_text(IMPACT_HEADING));
    content_add(content, CONTENT_TEXT, live_text(&diagnosis->clients));
    content_add(content, CONTENT_HEADING, trace_text(CAUSES_HEADING));
    if (diagnosis->causes.count == 0)
        content_add(content, CONTENT_NOTE, trace_text(without_causes(live)));
    for (uint32_t i = 0; i < diagnosis->causes.count; i++)
        content_add(content, CONTENT_TEXT, live_text(&diagnosis->causes.items[i].text));
    content_add(content, CONTENT_HEADING, trace_text(repairs_heading(live)));
    if (repairs == 0) content_add(content, CONTENT_NOTE, trace_text(without_repairs(live)));
    for (uint32_t i = 0; i < repairs; i++) {
        const Repair *repair = &live->tested.repairs.items[i];
        ContentItem *item = content_add(content, CONTENT_CHOICE, live_text(&repair->title));
        item->action = LIVE_REPAIR;
        item->argument = i;
        item->number = i + 1;
        if (repair->loss.size > 0) content_add(content, CONTENT_WARNING, live_text(&repair->loss));
        if (repair->warning.size > 0)
            content_add(content, CONTENT_WARNING, live_text(&repair->warning));
    }
    if (repairs > 1) content_add(content, CONTENT_NOTE, trace_text(ALTERNATIVES));
}
