/* timeline_lanes.c -- the bars and ticks of one lane, each with its word.
 *
 * Words stand inside their bar when they fit, else beside it where there is room up to the next
 * thing, else they are cut; what has no room at all is a mark without a word. */
#include "viz/panels/timeline/timeline.h"
#include "viz/scene/shard.h"

#include "viz/ui/label.h"
#include "viz/ui/meter.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define BAR_RADIUS    2.5f
#define BAR_PADDING   8
#define TICK_PADDING  5
#define TICK_WIDTH    3
#define BAR_LEAST     2
#define CUT_LEAST     34 /* px of a bar in which a cut word still says something */
#define WORD_GAP      6
#define STRIPE_PERIOD 12
#define STRIPE_WEIGHT 5
#define DOTS_PERIOD   6
#define DOTS_RADIUS   1.2f

typedef struct LaneLook {
    Color fill, ink;
} LaneLook;

static LaneLook look_of(const Plot *plot, const ShardPalette *palette, const LaneSpan *span)
{
    const Theme *theme = plot->ui.theme;
    LaneLook look = {theme->raised, theme->text};
    if (span->danger) {
        look = (LaneLook){theme->danger, theme->danger_ink};
    } else if (span->shard != SHARD_NONE) {
        shard_hue(palette, span->shard, &look.fill, &look.ink);
    }
    return look;
}

static TypeStyle word_style(const Plot *plot)
{
    TypeStyle style = type_style(TYPE_LABEL, plot->ui.projector);
    style.face = FONT_SANS_SEMIBOLD;
    return style;
}

/* Where slots go. With many shards most have no hue: then it must differ from where they come from. */
static Color target_hue(const Plot *plot, const ShardPalette *palette, uint16_t shard)
{
    Color fill, ink;
    return shard_hue(palette, shard, &fill, &ink) ? fill : plot->ui.theme->text;
}

static void draw_word(const Plot *plot, Rect row, float x, float width, Color ink, const char *word)
{
    TypeStyle style = word_style(plot);
    char line[80];
    label_fit(plot->ui.metrics, style.face, style.size, word, width, line, sizeof(line));
    Point at = {x, row.y + row.h / 2 + type_cap_middle(style.size)};
    draw_text(plot->ui.list, at, ALIGN_LEFT, style.face, style.size, ink, line);
}

static float word_width(const Plot *plot, const char *word)
{
    TypeStyle style = word_style(plot);
    return text_width(plot->ui.metrics, style.face, style.size, word);
}

/* How far a lane is drawn: where its words and where its bars end. */
typedef struct LaneEnd {
    float words, bars;
} LaneEnd;

/* The word of a bar from x0 to x1; the next thing may lie on top of its end. Returns where the word
 * ends, x0 when there is none. */
static float bar_word(const Plot *plot, Rect row, const LaneSpan *span, Color ink, float x0,
                      float x1, LaneEnd end, float next)
{
    float visible = x1 < next ? x1 : next;
    float free_from = end.words;
    float start = x0 + BAR_PADDING > free_from + WORD_GAP ? x0 + BAR_PADDING : free_from + WORD_GAP;
    float word = word_width(plot, span->text);
    Color beside = span->danger ? plot->ui.theme->danger_text : plot->ui.theme->text;
    if (start + word + BAR_PADDING <= visible) {
        if (span->texture != LANE_PLAIN) { /* words on stripes need ground under them */
            Rect plate = {start - 5, row.y + 1, word + 10, row.h - 2};
            draw_rect(plot->ui.list, plate, BAR_RADIUS, plot->ui.theme->panel, STROKE_NONE);
            ink = plot->ui.theme->text;
        }
        draw_word(plot, row, start, word + 1, ink, span->text);
        plot_label(plot, (Rect){start, row.y, word, row.h}, span->from);
        return start + word;
    }
    if (x1 <= next && x1 + WORD_GAP + word <= next - WORD_GAP) {
        draw_word(plot, row, x1 + WORD_GAP, word + 1, beside, span->text);
        plot_label(plot, (Rect){x0, row.y, x1 + WORD_GAP + word - x0, row.h}, span->from);
        return x1 + WORD_GAP + word;
    }
    if (x0 - WORD_GAP - word >= (end.bars > free_from ? end.bars : free_from) + WORD_GAP) {
        draw_word(plot, row, x0 - WORD_GAP - word, word + 1, beside, span->text);
        plot_label(plot, (Rect){x0 - WORD_GAP - word, row.y, WORD_GAP + word, row.h}, span->from);
        return x0;
    }
    if (visible - start - BAR_PADDING < CUT_LEAST) return x0;
    draw_word(plot, row, start, visible - start - BAR_PADDING, ink, span->text);
    plot_label(plot, (Rect){start, row.y, visible - start - BAR_PADDING, row.h}, span->from);
    return visible;
}

static Rect bar_rect(const Plot *plot, Rect row, const LaneSpan *span)
{
    float x0 = plot_x(plot, span->from), x1 = plot_x(plot, span->to);
    return (Rect){x0, row.y, x1 - x0 < BAR_LEAST ? BAR_LEAST : x1 - x0, row.h};
}

static void draw_bar(const Plot *plot, const ShardPalette *palette, Rect row, const LaneSpan *span,
                     LaneLook look)
{
    Rect bar = bar_rect(plot, row, span);
    draw_rect(plot->ui.list, bar, bar.w > 4 * BAR_RADIUS ? BAR_RADIUS : 0, look.fill, STROKE_NONE);
    if (span->texture == LANE_PLAIN) return;
    Color hue = target_hue(plot, palette, span->toward);
    if (span->texture == LANE_STRIPES)
        draw_pattern(plot->ui.list, bar, 0, PATTERN_HATCH, hue, STRIPE_PERIOD, STRIPE_WEIGHT);
    else draw_pattern(plot->ui.list, bar, 0, PATTERN_DOTS, hue, DOTS_PERIOD, DOTS_RADIUS);
}

/* The word of a bar; `end` moves on, `next` is where the following thing begins. */
static void draw_bar_word(const Plot *plot, Rect row, const LaneSpan *span, LaneLook look,
                          LaneEnd *end, float next)
{
    Rect bar = bar_rect(plot, row, span);
    float word = bar.x;
    if (span->text[0] != '\0')
        word = bar_word(plot, row, span, look.ink, bar.x, rect_right(bar), *end, next);
    if (word > end->words) end->words = word;
    if (rect_right(bar) > end->bars) end->bars = rect_right(bar);
}

/* A moment: a small plate with its word, or only a mark where the plate has no room. */
static void draw_moment(const Plot *plot, Rect row, const LaneSpan *span, LaneLook look,
                        LaneEnd *end, float right)
{
    float x = plot_x(plot, span->from);
    float word = word_width(plot, span->text);
    float width = word + 2 * TICK_PADDING;
    float left = x - width / 2;
    if (left < end->words + 2) left = end->words + 2; /* a plate may begin at its moment */
    if (left + width > right) left = right - width;
    bool fits = span->text[0] != '\0' && left >= end->words && left <= x + 2 * TICK_WIDTH;
    if (fits) {
        Rect plate = {left, row.y, width, row.h};
        draw_rect(plot->ui.list, plate, BAR_RADIUS, look.fill, STROKE_NONE);
        draw_word(plot, row, left + TICK_PADDING, word + 1, look.ink, span->text);
        plot_label(plot, plate, span->from);
        end->words = left + width;
        return;
    }
    if (x < end->words) return; /* a moment as good as the one before it */
    Color color = span->danger ? plot->ui.theme->danger : plot->ui.theme->text2;
    draw_rect(plot->ui.list, (Rect){x, row.y, TICK_WIDTH, row.h}, 1, color, STROKE_NONE);
    plot_label(plot, (Rect){x, row.y, TICK_WIDTH, row.h}, span->from);
    end->words = x + TICK_WIDTH + 1;
}

static bool is_seen(const Plot *plot, const LaneSpan *span)
{
    return span->to >= plot->from && span->from <= plot->to;
}

/* The part of a row that bars cover. */
static Rect band_of(const Plot *plot, uint32_t row_number)
{
    Rect row = plot_row(plot, row_number);
    float height = plot->pitch * 0.6f;
    return (Rect){row.x, row.y + (row.h - height) / 2, row.w, height};
}

/* Where the next thing in the lane begins, the handle at the latest. */
static float next_after(const Plot *plot, const Lane *lane, uint32_t index)
{
    for (uint32_t i = index + 1; i < lane->spans.count; i++) {
        const LaneSpan *span = &lane->spans.items[i];
        if (span->from > plot->told) break;
        if (is_seen(plot, span)) return plot_x(plot, span->from);
    }
    return plot->told_x;
}

/* Where the plate of a moment must end: it leaves room for the next dangerous moment, such as FAIL after PFAIL. */
static float plate_limit(const Plot *plot, const Lane *lane, uint32_t index)
{
    for (uint32_t i = index + 1; i < lane->spans.count && !lane->spans.items[index].danger; i++) {
        const LaneSpan *span = &lane->spans.items[i];
        if (span->mark == LANE_TICK && span->danger && span->from <= plot->told)
            return plot_x(plot, span->from);
    }
    return plot->told_x;
}

static bool is_ahead(const Plot *plot, const LaneSpan *span)
{
    if (span->mark == LANE_PLANNED) return is_seen(plot, span);
    return span->mark == LANE_EXPECTED && is_seen(plot, span) && span->from > plot->told;
}

static void draw_expected(const Plot *plot, Rect band, float x)
{
    draw_line(plot->ui.list, (Point){x, band.y}, (Point){x, band.y + band.h},
              stroke_dashed(plot->ui.theme->text, 1.75f, 3, 3));
}

/* A moment that was expected and lies behind us: its word before the tick, inside the bar of its
 * cause. */
static void draw_passed(const Plot *plot, Rect band, const LaneSpan *span, LaneEnd *end)
{
    float x = plot_x(plot, span->from), width = label_width(&plot->ui, TYPE_LABEL, span->text);
    draw_expected(plot, band, x);
    Rect before = {x - 8 - width, band.y, width, band.h};
    if (before.x >= end->words + WORD_GAP)
        label_in(&plot->ui, before, ALIGN_RIGHT, 0, TYPE_LABEL, plot->ui.theme->text3, span->text);
    plot_label(plot, (Rect){x - TICK_WIDTH, band.y, 2 * TICK_WIDTH, band.h}, span->from);
    if (x + TICK_WIDTH > end->words) end->words = x + TICK_WIDTH;
}

/* The last value of what only grows, or all errors that are seen; of keys both sides. */
static bool count_words(const Lane *lane, char *out, size_t size)
{
    uint32_t last = lane->values.items[lane->values.count - 1], sum = 0;
    if (lane->curve == CURVE_KEYS) {
        uint32_t all = lane->under.items[lane->under.count - 1];
        snprintf(out, size, "%u | %u", all - last, last);
        return all > 0;
    }
    for (uint32_t i = 0; i < lane->values.count; i++) sum += lane->values.items[i];
    snprintf(out, size, "%u", lane->curve == CURVE_ERRORS ? sum : last);
    return lane->curve == CURVE_ARRIVED || lane->curve == CURVE_ERRORS;
}

/* What fills the lane from below, without gaps: a quantity that is there all the time. */
static void draw_area(const Plot *plot, Rect all, const uint32_t *values, uint32_t count,
                      uint32_t high, Color fill)
{
    float width = all.w / (float)count;
    for (uint32_t first = 0, end; first < count; first = end) {
        for (end = first + 1; end < count && values[end] == values[first];) end++;
        float height = all.h * (float)values[first] / (float)high;
        Rect part = {all.x + width * (float)first, rect_bottom(all) - height,
                     width * (float)(end - first), height};
        if (height > 0) draw_rect(plot->ui.list, part, 0, fill, STROKE_NONE);
    }
}

/* A tick for each, as many as have room in a bin. */
static void draw_ticks(const Plot *plot, Rect all, const uint32_t *values, uint32_t count)
{
    float width = all.w / (float)count, pitch = TICK_WIDTH + 1;
    uint32_t most = (uint32_t)(width / pitch);
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t k = 0; k < values[i] && k < most; k++) {
            Rect tick = {all.x + width * (float)i + pitch * (float)k, all.y + 2, TICK_WIDTH - 1,
                         all.h - 4};
            draw_rect(plot->ui.list, tick, 0, plot->ui.theme->text, STROKE_NONE);
        }
    }
}

static void draw_columns(const Plot *plot, const ShardPalette *palette, const Lane *lane, Rect all)
{
    Color fill = lane->curve == CURVE_ERRORS ? plot->ui.theme->danger : plot->ui.theme->ghost, ink;
    const uint32_t *values = lane->values.items;
    uint32_t count = lane->values.count;
    if (lane->curve == CURVE_REDIRECTS_SLOT) {
        draw_ticks(plot, all, values, count);
        return;
    }
    if (lane->curve == CURVE_KEYS) {
        shard_hue(palette, lane->under_shard, &fill, &ink);
        draw_area(plot, all, lane->under.items, count, lane->high, fill);
        fill = target_hue(plot, palette, lane->curve_shard);
        draw_area(plot, all, values, count, lane->high, fill);
        return;
    }
    if (lane->curve == CURVE_REQUESTS || lane->curve == CURVE_SLOWEST) {
        draw_area(plot, all, values, count, lane->high, fill);
        return;
    }
    if (lane->curve_shard != SHARD_NONE) shard_hue(palette, lane->curve_shard, &fill, &ink);
    meter_columns(&plot->ui, all, values, count, lane->high, fill);
}

/* Columns up to what is told, and where they stand now. */
static void draw_counts(const Plot *plot, const ShardPalette *palette, const Lane *lane, Rect band,
                        uint32_t bins)
{
    char words[32];
    if (lane->values.count == 0 || bins == 0) return;
    float width = band.w / (float)bins * (float)lane->values.count;
    draw_clip(plot->ui.list, (Rect){band.x, band.y, plot->told_x - band.x, band.h});
    draw_columns(plot, palette, lane, (Rect){band.x, band.y, width, band.h});
    draw_unclip(plot->ui.list);
    if (!count_words(lane, words, sizeof(words))) return;
    float room = word_width(plot, words) + 2 * TICK_PADDING;
    Rect plate = {plot->told_x - 4 - room, band.y, room, band.h};
    if (plate.x < band.x) return;
    draw_rect(plot->ui.list, plate, BAR_RADIUS, plot->ui.theme->raised, STROKE_NONE);
    draw_word(plot, plate, plate.x + TICK_PADDING, room, plot->ui.theme->text, words);
}

void plot_lane(const Plot *plot, const Lane *lane, uint32_t row_number)
{
    ShardPalette palette = shard_palette(plot->model, plot->state);
    Rect band = band_of(plot, row_number);
    Rect words = {plot->label_left, band.y, plot->left - plot->label_left - 8, band.h};
    bool fits = label_width(&plot->ui, TYPE_LABEL, lane->label) <= words.w;
    label_in(&plot->ui, words, ALIGN_LEFT, 0, TYPE_LABEL, plot->ui.theme->text2,
             fits ? lane->label : lane->short_label);
    draw_counts(plot, &palette, lane, band, plot->bins);
    LaneEnd end = {plot->left - WORD_GAP, plot->left - WORD_GAP};
    for (uint32_t i = 0; i < lane->spans.count; i++) {
        const LaneSpan *span = &lane->spans.items[i];
        if (span->mark == LANE_BAR && is_seen(plot, span))
            draw_bar(plot, &palette, band, span, look_of(plot, &palette, span));
    }
    /* Words and moments come after all bars: a moment before a bar may reach over its beginning. */
    for (uint32_t i = 0; i < lane->spans.count; i++) {
        const LaneSpan *span = &lane->spans.items[i];
        if (!is_seen(plot, span) || is_ahead(plot, span)) continue;
        LaneLook look = look_of(plot, &palette, span);
        float next = next_after(plot, lane, i);
        if (span->mark == LANE_EXPECTED) draw_passed(plot, band, span, &end);
        else if (span->mark == LANE_TICK)
            draw_moment(plot, band, span, look, &end, plate_limit(plot, lane, i));
        else draw_bar_word(plot, band, span, look, &end, next);
    }
}

/* x of the next timer of the lane that is seen, else the end of the plot. */
static float next_expected(const Plot *plot, const Lane *lane, uint32_t index)
{
    for (uint32_t i = index + 1; i < lane->spans.count; i++) {
        const LaneSpan *span = &lane->spans.items[i];
        if (is_ahead(plot, span)) return plot_x(plot, span->from);
    }
    return plot->right;
}

/* The word of a timer ahead: behind its tick, or before it when there is no room. */
static void expected_word(const Plot *plot, Rect band, const char *words, float x, float free_from,
                          float next)
{
    float width = label_width(&plot->ui, TYPE_LABEL, words) + 8;
    float left = x + 6 + width <= next - 4 ? x + 6 : x - 6 - width;
    if (left < x && left < free_from + 4) return;
    Rect plate = {left, band.y, width, band.h};
    draw_rect(plot->ui.list, plate, 3, plot->ui.theme->panel, STROKE_NONE);
    label_in(&plot->ui, plate, ALIGN_CENTER, 0, TYPE_LABEL, plot->ui.theme->text2, words);
}

/* What is planned: an outline, in the hue of the shard under way. */
static void draw_planned(const Plot *plot, const ShardPalette *palette, Rect band,
                         const LaneSpan *span)
{
    const Theme *theme = plot->ui.theme;
    Color fill, ink;
    bool has_hue = shard_hue(palette, span->shard, &fill, &ink);
    Rect bar = bar_rect(plot, band, span);
    draw_rect(plot->ui.list, bar, bar.w > 4 * BAR_RADIUS ? BAR_RADIUS : 0, theme->panel,
              stroke_dashed(has_hue ? theme_stroke(theme, fill) : theme->line2, 1, 3, 3));
    float width = label_width(&plot->ui, TYPE_LABEL, span->text);
    if (span->text[0] == '\0' || width + 2 * BAR_PADDING > bar.w) return;
    label_in(&plot->ui, bar, ALIGN_LEFT, BAR_PADDING, TYPE_LABEL, theme->text3, span->text);
}

void plot_lane_expected(const Plot *plot, const Lane *lane, uint32_t row_number)
{
    Rect band = band_of(plot, row_number);
    float free_from = plot->told_x;
    ShardPalette palette = shard_palette(plot->model, plot->state);
    for (uint32_t i = 0; i < lane->spans.count; i++) {
        const LaneSpan *span = &lane->spans.items[i];
        if (!is_ahead(plot, span)) continue;
        if (span->mark == LANE_PLANNED) {
            draw_planned(plot, &palette, band, span);
            continue;
        }
        float x = plot_x(plot, span->from), next = next_expected(plot, lane, i);
        draw_expected(plot, band, x);
        expected_word(plot, band, span->text, x, free_from, next);
        free_from = next > x ? next : x; /* a word may reach up to there */
    }
}

bool plot_lane_is_clear(const Plot *plot, const Lane *lane)
{
    for (uint32_t i = 0; i < lane->spans.count; i++) {
        if (is_ahead(plot, &lane->spans.items[i])) return false;
    }
    return true;
}
