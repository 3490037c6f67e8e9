/* legible.c -- see legible.h. */
#include "tests/viz/legible.h"

#include "tests/viz/draw_expect.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define CLIPS_MAX  16u
#define HIDES      0.5f /* a plate of this much alpha hides what lies under it */
#define TOUCH      0.5f /* px that texts may share */
#define PING_WIDTH 10.0f
#define STRUCK     12.0f /* px that a line sticks out of the words it strikes out */

static const char ellipsis[] = "\xE2\x80\xA6";

/* A text as it is seen: the ink between baseline and capitals' height, inside the clip. */
typedef struct Seen {
    const char *chars;
    Rect ink, clip;
    uint32_t item;
} Seen;

typedef ARRAY_OF(Seen) SeenList;

static Rect overlap(Rect a, Rect b)
{
    float x = a.x > b.x ? a.x : b.x, y = a.y > b.y ? a.y : b.y;
    float right = rect_right(a) < rect_right(b) ? rect_right(a) : rect_right(b);
    float bottom = rect_bottom(a) < rect_bottom(b) ? rect_bottom(a) : rect_bottom(b);
    return (Rect){x, y, right > x ? right - x : 0, bottom > y ? bottom - y : 0};
}

static bool meet(Rect a, Rect b)
{
    Rect both = overlap(a, b);
    return both.w > TOUCH && both.h > TOUCH;
}

static SeenList texts_of(const Legible *frame)
{
    SeenList texts = {0};
    Rect clips[CLIPS_MAX] = {{-1e6f, -1e6f, 2e6f, 2e6f}};
    uint32_t depth = 0;
    for (uint32_t i = 0; i < frame->list->items.count; i++) {
        const DrawItem *item = &frame->list->items.items[i];
        if (item->kind == DRAW_CLIP && depth + 1 < CLIPS_MAX) {
            clips[depth + 1] = overlap(clips[depth], item->rect);
            depth++;
        }
        if (item->kind == DRAW_UNCLIP && depth > 0) depth--;
        if (item->kind != DRAW_TEXT || item->count == 0) continue;
        const char *chars = frame->list->chars.items + item->first;
        if (strspn(chars, " ") == item->count) continue;
        Seen seen = {chars, draw_ink(frame->list, frame->metrics, item), clips[depth], i};
        if (meet(seen.ink, seen.clip)) array_push(NULL, &texts, seen);
    }
    return texts;
}

static void complain(const Legible *frame, const char *what, const Seen *text, const char *other)
{
    printf("\n  %s: \"%s\" %s%s at %.0f, %.0f", frame->row, text->chars, what, other,
           (double)text->ink.x, (double)text->ink.y);
}

uint32_t legible_small(const Legible *frame)
{
    uint32_t count = 0;
    SeenList texts = texts_of(frame);
    for (uint32_t i = 0; i < texts.count; i++) {
        float size = frame->list->items.items[texts.items[i].item].size;
        char words[32];
        if (size >= frame->size_least - 0.01f) continue;
        snprintf(words, sizeof(words), "%.1f px", (double)size);
        if (count++ == 0) complain(frame, "is small: ", &texts.items[i], words);
    }
    array_deinit(NULL, &texts);
    return count;
}

uint32_t legible_cut(const Legible *frame)
{
    uint32_t count = 0;
    SeenList texts = texts_of(frame);
    for (uint32_t i = 0; i < texts.count; i++) {
        const Seen *text = &texts.items[i];
        Rect seen = overlap(text->ink, text->clip);
        bool is_clipped = seen.w < text->ink.w - 1 || seen.h < text->ink.h - 1;
        if (!is_clipped && strstr(text->chars, ellipsis) == NULL) continue;
        bool is_code =
            frame->list->items.items[text->item].face >= FONT_MONO || text->chars[0] == '"';
        bool may_be = is_code || rect_contains(frame->may_cut, rect_center(text->ink));
        if (!is_clipped && may_be) continue;
        if (is_clipped && rect_contains(frame->may_leave, (Point){seen.x, seen.y})) continue;
        if (count++ == 0) complain(frame, is_clipped ? "leaves its panel" : "is cut", text, "");
    }
    array_deinit(NULL, &texts);
    return count;
}

static bool is_letter(const Seen *text)
{
    return text->chars[1] == '\0';
}

/* A filled shape, painted later, that lies on more than the edge of the text. The small discs of
 * pings pass over anything. */
static bool hides(const DrawItem *item, Rect ink)
{
    bool is_ping = item->kind == DRAW_DISC && item->rect.w <= PING_WIDTH;
    bool is_shape = item->kind == DRAW_RECT || (item->kind == DRAW_DISC && !is_ping);
    if (!is_shape || (item->fill & 0xFF) < (Color)(HIDES * 255)) return false;
    Rect both = overlap(item->rect, ink);
    if (both.w <= 2 || both.h <= 2) return false;
    if (item->kind == DRAW_RECT) return true;
    /* A disc leaves the corners of its rect free. */
    Point centre = rect_center(item->rect);
    float dx = fmaxf(0, fmaxf(ink.x - centre.x, centre.x - rect_right(ink)));
    float dy = fmaxf(0, fmaxf(ink.y - centre.y, centre.y - rect_bottom(ink)));
    return hypotf(dx, dy) < item->rect.w / 2 - 2;
}

/* A line, painted later, that runs through the letters; one that ends beside them strikes them out,
 * as the name of a lost voter. */
static bool strikes(const Legible *frame, const DrawItem *item, Rect ink)
{
    if (item->kind != DRAW_LINE || (item->stroke.color & 0xFF) < (Color)(HIDES * 255)) return false;
    const Point *ends = frame->list->points.items + item->first;
    Rect letters = rect_inset(ink, 2, 2), around = rect_inset(ink, -STRUCK, -STRUCK);
    if (ends[0].y == ends[1].y && rect_contains(around, ends[0]) && rect_contains(around, ends[1]))
        return false;
    if (fmaxf(ends[0].x, ends[1].x) < ink.x || fminf(ends[0].x, ends[1].x) > rect_right(ink) ||
        fmaxf(ends[0].y, ends[1].y) < ink.y || fminf(ends[0].y, ends[1].y) > rect_bottom(ink))
        return false;
    for (float t = 0; t <= 1; t += 0.01f) {
        Point at = {ends[0].x + (ends[1].x - ends[0].x) * t,
                    ends[0].y + (ends[1].y - ends[0].y) * t};
        if (rect_contains(letters, at)) return true;
    }
    return false;
}

uint32_t legible_covered(const Legible *frame)
{
    uint32_t count = 0;
    SeenList texts = texts_of(frame);
    for (uint32_t i = 0; i < texts.count; i++) {
        const Seen *text = &texts.items[i];
        Rect ink = overlap(text->ink, text->clip);
        for (uint32_t k = i + 1; k < texts.count; k++) {
            const Seen *other = &texts.items[k];
            if (is_letter(other)) continue; /* a message passes over it */
            if (!meet(ink, overlap(other->ink, other->clip))) continue;
            if (count++ == 0) complain(frame, "lies under ", text, other->chars);
        }
        for (uint32_t k = text->item + 1; k < frame->list->items.count; k++) {
            const DrawItem *item = &frame->list->items.items[k];
            if (!hides(item, ink) && !strikes(frame, item, ink)) continue;
            if (count++ == 0) complain(frame, "is hidden", text, "");
            break;
        }
    }
    array_deinit(NULL, &texts);
    return count;
}
