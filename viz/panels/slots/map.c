/* map.c -- the cells of the slot map, row numbers, labels and the frame round the slot under the
 * mouse. */
#include "viz/panels/slots/slots.h"

#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define HUE_MIX          0.30f /* of a cell towards the panel (view tokens §2) */
#define NEUTRAL_MIX      0.22f
#define GRID_SHADE       0.14f
#define GRID_CELL_MIN    4 /* device px of a cell from which its grid is drawn */
#define BORDER           2
#define NUMBERS_EVERY    16 /* rows */
#define LABEL_HEIGHT     34
#define LABEL_SMALL      28
#define LABEL_INSET      16
#define LABEL_PADDING    11
#define LABEL_TINY       20 /* on a small map with many owners */
#define TINY_PADDING     6
#define TINY_ROOM        64 /* px a shard is wide below which labels are tiny */
#define LABEL_CHIP       12
#define FRAME_SIZE       12
#define NAMED_OWNERS     26U  /* labels of more have no room for the node */
#define SMALL_RANGE      5.0f /* px that a range has at least */
#define SMALL_RANGES_MAX 64u  /* among more runs, enlarged ones would cover each other */

/* ---- cells ---- */

Color slots_cell_color(const SlotView *view, uint32_t slot)
{
    const Theme *theme = view->palette.theme;
    uint16_t shard = view->shard[slot];
    if (view->owner[slot] == HOST_NONE) return theme->stage;
    if (shard == SHARD_NONE || shard >= view->tints.count)
        return color_mix(theme->neutral[1], theme->panel, NEUTRAL_MIX);
    Color hue = view->tints.items[shard], fill, ink;
    bool has_hue = shard_hue(&view->palette, shard, &fill, &ink);
    if (view->mark[slot] == MARK_CONTESTED) /* the half of the lower epoch; see mark.c */
        return color_mix(hue, theme->black, theme->name == THEME_LIGHT ? 0.72f : 0.62f);
    return color_mix(hue, theme->panel,
                     view->palette.by_position ? 0
                     : has_hue                 ? HUE_MIX
                                               : NEUTRAL_MIX);
}

static void draw_cells_of(const SlotView *view)
{
    Color colors[SLOT_COUNT], of_slot[SLOT_COUNT];
    Color color = COLOR_NONE;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        bool is_same = slot > 0 && view->owner[slot] == view->owner[slot - 1] &&
                       view->mark[slot] == view->mark[slot - 1];
        if (!is_same) color = slots_cell_color(view, slot);
        of_slot[slot] = view->heat_total > 0 ? slots_heat_color(view, slot, color) : color;
    }
    slots_color_moving(view, of_slot);
    for (uint32_t cell = 0; cell < SLOT_COUNT; cell++) colors[cell] = of_slot[view->slot_at[cell]];
    float device = view->cell * view->state->scale;
    draw_cells(view->ui.list, view->map, MAP_SIDE, MAP_SIDE, view->cell, colors,
               device >= GRID_CELL_MIN ? GRID_SHADE : 0, view->palette.theme->panel);
}

static void draw_numbers(const SlotView *view)
{
    const Theme *theme = view->palette.theme;
    TypeStyle style = type_style(TYPE_AXIS, view->ui.projector);
    for (uint32_t row = 0; row < MAP_SIDE; row += NUMBERS_EVERY) {
        float y = view->map.y + (float)row * view->cell;
        float baseline = row == 0 ? y + style.size * 0.8f : y + type_cap_middle(style.size);
        draw_textf(view->ui.list, (Point){view->map.x - 8, baseline}, ALIGN_RIGHT, style.face,
                   style.size, theme->text3, "%u", row * MAP_SIDE);
    }
}

/* Borders would cover a range of less than two rows: it is drawn again above them, enlarged. */
static void draw_small_ranges(const SlotView *view)
{
    if ((view->many && !view->many->ended) || view->runs.count > SMALL_RANGES_MAX) return;
    float more = fmaxf(0, SMALL_RANGE - view->cell) / 2;
    for (uint32_t i = 0; i < view->runs.count; i++) {
        const SlotRun *run = &view->runs.items[i];
        uint32_t most = view->is_hilbert ? 4 : 2 * MAP_SIDE;
        if (run->mark != MARK_NONE || (uint32_t)(run->last - run->first) >= most) continue;
        if (model_slot_is_open(view->model, run->first, HOST_NONE, NULL)) continue;
        Rect rects[SLOTS_RECTS_MAX];
        uint32_t count = slots_rects(view->is_hilbert, run->first, run->last, rects);
        for (uint32_t k = 0; k < count; k++)
            draw_rect(view->ui.list, rect_inset(slots_px(view, rects[k]), -more, -more), 0,
                      slots_cell_color(view, run->first), STROKE_NONE);
    }
}

void slots_draw_map(const SlotView *view)
{
    const Theme *theme = view->palette.theme;
    float side = view->cell * MAP_SIDE;
    bool is_crowded = view->owners.count > SLOTS_LABELS_MAX;
    if (view->layout->full && !view->is_hilbert) draw_numbers(view);
    draw_cells_of(view);
    slots_draw_marks(view);
    slots_draw_borders(view, is_crowded ? 1 / view->state->scale : BORDER);
    draw_small_ranges(view);
    for (uint32_t i = 0; is_crowded && i < view->palette.pin_count; i++)
        slots_outline_shard(view, view->palette.pins[i]);
    slots_draw_open(view);
    slots_draw_glow(view);
    Rect frame = {view->map.x - 0.5f, view->map.y - 0.5f, side + 1, side + 1};
    draw_rect(view->ui.list, frame, 0, COLOR_NONE, stroke_solid(theme->line2, 1));
}

/* ---- labels ---- */

typedef struct MapLabel {
    char name[SHARD_NAME_SIZE];
    char words[40]; /* mono behind the name, "" none */
    bool is_danger; /* the words */
    bool has_chip;
    Color chip;
} MapLabel;

/* How labels look on this map. */
typedef struct LabelForm {
    float height, padding, size; /* size of the name */
    TypeRole words;
} LabelForm;

static LabelForm label_form(const SlotView *view)
{
    float size = type_style(TYPE_VALUE, view->ui.projector).size;
    float side = view->cell * MAP_SIDE;
    uint32_t owners = view->owners.count > 0 ? view->owners.count : 1;
    bool is_tiny = view->is_hilbert && owners <= SLOTS_LABELS_MAX &&
                   side * side / (float)owners < TINY_ROOM * TINY_ROOM;
    if (is_tiny) {
        TypeStyle style = type_style(TYPE_LABEL, view->ui.projector);
        return (LabelForm){LABEL_TINY, TINY_PADDING, style.size, TYPE_AXIS};
    }
    bool is_high = view->layout->full && !view->is_hilbert;
    return (LabelForm){is_high ? LABEL_HEIGHT : LABEL_SMALL, LABEL_PADDING, size, TYPE_TABLE};
}

static float label_size(const SlotView *view, const MapLabel *label)
{
    const Ui *ui = &view->ui;
    LabelForm form = label_form(view);
    float width =
        2 * form.padding + text_width(ui->metrics, FONT_SANS_BOLD, form.size, label->name);
    if (label->has_chip) width += LABEL_CHIP + 8;
    if (label->words[0] != '\0') width += label_width(ui, form.words, label->words);
    if (label->words[0] != '\0' && label->name[0] != '\0') width += form.padding - 1;
    return width;
}

static void draw_label(const SlotView *view, Point at, const MapLabel *label)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    LabelForm form = label_form(view);
    Rect rect = {at.x, at.y, label_size(view, label), form.height};
    draw_rect(ui->list, rect, 7, color_alpha(theme->panel, 0.96f), STROKE_NONE);
    float x = at.x + form.padding;
    if (label->has_chip) {
        Rect chip = {x, at.y + (rect.h - LABEL_CHIP) / 2, LABEL_CHIP, LABEL_CHIP};
        control_chip(ui, chip, label->chip);
        x += LABEL_CHIP + 8;
    }
    bool is_bad = label->is_danger && label->words[0] == '\0';
    float baseline = at.y + rect.h / 2 + type_cap_middle(form.size);
    draw_text(ui->list, (Point){x, baseline}, ALIGN_LEFT, FONT_SANS_BOLD, form.size,
              is_bad ? theme->danger_text : theme->text, label->name);
    if (label->name[0] != '\0')
        x += text_width(ui->metrics, FONT_SANS_BOLD, form.size, label->name) + form.padding - 1;
    label_draw(ui, (Point){x, label_middle(ui, rect, form.words)}, ALIGN_LEFT, form.words,
               label->is_danger ? theme->danger_text : theme->text2, label->words);
}

/* In one word what is wrong with the owner; "" for nothing. */
static const char *trouble_word(const SlotView *view, const SlotRun *run)
{
    if (run->mark == MARK_FAIL) return " FAIL";
    if (run->mark != MARK_SUSPECT) return "";
    ProcessStatus status = view->model->state.hosts.items[run->owner].status;
    if (view->is_belief || status == PROCESS_RUNNING) return " P?";
    return status == PROCESS_IS_FROZEN ? " frozen" : " down";
}

/* What stands behind the letter: the range where there is a list with the names beside the map,
 * else the name; what is wrong with it in any case. */
static void label_words(const SlotView *view, const SlotRun *run, MapLabel *label)
{
    const char *host = panel_host(view->model, run->owner);
    size_t size = sizeof(label->words);
    if (run->mark == MARK_CONTESTED) {
        HostId rival = slots_rival(view, run->owner, run->first, run->last);
        snprintf(label->words, size, view->is_hilbert ? "%s | %s" : "contested %s | %s", host,
                 panel_host(view->model, rival));
        return;
    }
    label->is_danger = run->mark == MARK_FAIL;
    if (view->layout->full && !view->is_hilbert) {
        snprintf(label->words, size, "%u–%u", run->first, run->last);
        label->is_danger = false;
    } else if (view->is_hilbert) {
        const char *trouble = run->mark == MARK_FAIL ? " F!" : trouble_word(view, run);
        snprintf(label->words, size, "%s",
                 trouble[0]                           ? trouble + 1
                 : view->owners.count <= NAMED_OWNERS ? host
                                                      : "");
    } else {
        snprintf(label->words, size, "%s%s", host, trouble_word(view, run));
    }
}

static MapLabel label_of(const SlotView *view, const SlotRun *run)
{
    MapLabel label = {.has_chip = view->palette.all_have_hues};
    Color ink;
    if (run->owner == HOST_NONE) {
        label.has_chip = false;
        label.is_danger = true;
        snprintf(label.words, sizeof(label.words), "no owner %u–%u", run->first, run->last);
        return label;
    }
    shard_name(&view->palette, run->shard, label.name);
    bool has_hue = shard_hue(&view->palette, run->shard, &label.chip, &ink);
    if (view->owners.count > SLOTS_LABELS_MAX) label.has_chip = has_hue;
    label_words(view, run, &label);
    return label;
}

/* The middle of a run's largest square on the curve, and the side of it in px. */
static Point largest_square(const SlotView *view, const SlotRun *run, float *side)
{
    Rect rects[SLOTS_RECTS_MAX];
    uint32_t count = slots_rects(true, run->first, run->last, rects);
    uint32_t best = 0;
    for (uint32_t i = 1; i < count; i++) {
        if (rects[i].w > rects[best].w) best = i;
    }
    Rect px = slots_px(view, rects[best]);
    *side = px.w;
    return rect_center(px);
}

/* The centre of a run's cells if it lies inside, else the middle of its largest square. */
static Point middle_of(const SlotView *view, const SlotRun *run, float *side)
{
    Point fallback = largest_square(view, run, side);
    uint32_t columns = 0, rows = 0, count = run->last - run->first + 1u;
    for (uint32_t slot = run->first; slot <= run->last; slot++) {
        MapCell cell = slots_cell(true, slot);
        columns += cell.column;
        rows += cell.row;
    }
    MapCell center = {(uint8_t)(columns / count), (uint8_t)(rows / count)};
    uint32_t slot = slots_at(true, center);
    if (slot < run->first || slot > run->last) return fallback;
    return (Point){view->map.x + ((float)center.column + 0.5f) * view->cell,
                   view->map.y + ((float)center.row + 0.5f) * view->cell};
}

/* The right edge of a run's cells. */
static float right_of(const SlotView *view, const SlotRun *run)
{
    Rect rects[SLOTS_RECTS_MAX];
    uint32_t count = slots_rects(view->is_hilbert, run->first, run->last, rects);
    float right = 0;
    for (uint32_t i = 0; i < count; i++) {
        float edge = rect_right(slots_px(view, rects[i]));
        if (edge > right) right = edge;
    }
    return right;
}

static Point keep_on_map(const SlotView *view, Point at, float width, float height)
{
    float side = view->cell * MAP_SIDE;
    if (at.x + width > view->map.x + side - 4) at.x = view->map.x + side - 4 - width;
    if (at.y + height > view->map.y + side - 4) at.y = view->map.y + side - 4 - height;
    if (at.x < view->map.x + 4) at.x = view->map.x + 4;
    if (at.y < view->map.y + 4) at.y = view->map.y + 4;
    return at;
}

static bool label_place(const SlotView *view, const SlotRun *run, float width, Point *at)
{
    float height = label_form(view).height;
    bool is_crowded = view->owners.count > SLOTS_LABELS_MAX;
    if (!view->is_hilbert) {
        float top = (float)(run->first / MAP_SIDE), bottom = (float)(run->last / MAP_SIDE + 1);
        if ((bottom - top) * view->cell < height + 6 || run->last - run->first < (int)MAP_SIDE)
            return false;
        float middle = view->map.y + (top + bottom) / 2 * view->cell;
        *at = (Point){view->map.x + LABEL_INSET, middle - height / 2};
        return width + 2 * LABEL_INSET <= view->cell * MAP_SIDE;
    }
    float side;
    Point middle = middle_of(view, run, &side);
    if (is_crowded) { /* beside the shard, which is smaller than its label */
        Point beside = {right_of(view, run) + 6, middle.y - height / 2};
        *at = keep_on_map(view, beside, width, height);
        return true;
    }
    if (side * 2 < width) return false;
    *at = keep_on_map(view, (Point){middle.x - width / 2, middle.y - height / 2}, width, height);
    return true;
}

static bool is_labelled(const SlotView *view, const SlotRun *run)
{
    if (run->owner == HOST_NONE) /* small holes have a frame instead (open.c) */
        return view->owners.count > 0 && run->last - run->first >= (int)MAP_SIDE / 2;
    if (run->shard == SHARD_NONE) return false;
    if (view->owners.count <= SLOTS_LABELS_MAX) return true;
    for (uint32_t i = 0; i < view->palette.pin_count; i++) {
        if (view->palette.pins[i] == run->shard) return true;
    }
    return false;
}

/* A label steps aside for a cell that is marked: along its rows on the tape, up or down on the
 * curve. */
static void step_aside(const SlotView *view, Rect *rect, Rect marked)
{
    if (!rect_meets(*rect, marked)) return;
    if (view->is_hilbert) {
        bool is_above = rect_center(marked).y < rect_center(*rect).y;
        rect->y = is_above ? rect_bottom(marked) : marked.y - rect->h;
        return;
    }
    bool has_room = rect_right(marked) + rect->w < view->map.x + view->cell * MAP_SIDE;
    rect->x = has_room ? rect_right(marked) : marked.x - rect->w;
}

static void make_way(const SlotView *view, Rect *rect)
{
    Rect hot;
    SlotFrame frames[SLOTS_FRAMES_MAX];
    if (slots_hottest(view, &hot)) step_aside(view, rect, hot);
    Rect keys[SLOTS_KEYS_MAX];
    uint32_t key_count = slots_key_frames(view, keys);
    for (uint32_t i = 0; i < key_count; i++) step_aside(view, rect, keys[i]);
    uint32_t count = slots_open_frames(view, frames);
    for (uint32_t i = 0; i < count; i++) step_aside(view, rect, rect_inset(frames[i].rect, -2, -2));
}

/* A place where the label fits on the map and covers no other one. */
static bool label_free(const SlotView *view, const SlotRun *run, const MapLabel *label,
                       const Rect *taken, uint32_t count, Rect *rect)
{
    Point at;
    float width = label_size(view, label);
    if (!label_place(view, run, width, &at)) return false;
    *rect = (Rect){at.x, at.y, width, label_form(view).height};
    make_way(view, rect);
    float side = view->cell * MAP_SIDE;
    if (rect->x < view->map.x || rect_right(*rect) > view->map.x + side || rect->y < view->map.y ||
        rect_bottom(*rect) > view->map.y + side)
        return false;
    return !rect_meets_any(*rect, taken, count);
}

/* The slot of a range that a name points to. In a range of several rows, it is far from the labels at the left. */
static uint32_t pointed_slot(const SlotRun *run)
{
    uint32_t slot = (run->first + run->last) / 2u;
    if (run->last - run->first < 2 * (int)MAP_SIDE) return slot;
    return slot / MAP_SIDE * MAP_SIDE + MAP_SIDE * 7 / 8;
}

/* For an owner whose ranges are all too small for a label: a name that points to the largest uncovered one. */
static void name_small_owner(const SlotView *view, SlotWords *words, HostId owner)
{
    const SlotRun *largest = NULL;
    for (uint32_t i = 0; i < view->runs.count; i++) {
        const SlotRun *run = &view->runs.items[i];
        if (run->owner != owner ||
            rect_meets_any(slots_cell_frame(view, pointed_slot(run)), words->rects, words->count))
            continue;
        if (!largest || run->last - run->first > largest->last - largest->first) largest = run;
    }
    if (!largest || model_slot_is_open(view->model, largest->first, HOST_NONE, NULL)) return;
    uint32_t slot = pointed_slot(largest);
    char name[SHARD_NAME_SIZE], chars[48];
    shard_name(&view->palette, largest->shard, name);
    snprintf(chars, sizeof(chars), "%s %s", name, panel_host(view->model, owner));
    slots_name_cell(view, words, slots_cell_frame(view, slot), slots_cell_color(view, slot), chars,
                    name);
}

void slots_draw_labels(const SlotView *view, SlotWords *words)
{
    Rect *taken = words->rects;
    uint32_t count = 0;
    memset(words->named, 0, sizeof(words->named));
    for (uint32_t i = 0; i < view->runs.count && count < SLOTS_WORDS_MAX; i++) {
        const SlotRun *run = &view->runs.items[i];
        if (!is_labelled(view, run)) continue;
        MapLabel label = label_of(view, run);
        if (!label_free(view, run, &label, taken, count, &taken[count])) {
            label.words[0] = '\0'; /* the name alone may still have room */
            if (label.name[0] == '\0' ||
                !label_free(view, run, &label, taken, count, &taken[count]))
                continue;
        }
        draw_label(view, (Point){taken[count].x, taken[count].y}, &label);
        if (run->owner != HOST_NONE) bitset_add(words->named, run->owner);
        count++;
    }
    words->count = count;
}

void slots_name_small_owners(const SlotView *view, SlotWords *words)
{
    for (uint32_t i = 0; i < view->owners.count && !view->is_hilbert; i++) {
        HostId owner = view->owners.items[i].host;
        if (!bitset_has(words->named, owner)) name_small_owner(view, words, owner);
    }
}

/* ---- the slot under the mouse: lines to find it by; its number stands at the mouse ---- */

void slots_draw_hovered(const SlotView *view)
{
    const Theme *theme = view->palette.theme;
    int slot = view->state->hovered_slot;
    if (slot < 0 || slot >= SLOT_COUNT || view->state->has_choice) return;
    MapCell cell = slots_cell(view->is_hilbert, (uint32_t)slot);
    Point middle = {view->map.x + ((float)cell.column + 0.5f) * view->cell,
                    view->map.y + ((float)cell.row + 0.5f) * view->cell};
    float side = view->cell * MAP_SIDE;
    float half = FRAME_SIZE / 2.0f > view->cell ? FRAME_SIZE / 2.0f : view->cell;
    Color faint = color_alpha(theme->text, 0.35f);
    draw_rect(view->ui.list, (Rect){view->map.x, middle.y, side, 1}, 0, faint, STROKE_NONE);
    draw_rect(view->ui.list, (Rect){middle.x, view->map.y, 1, side}, 0, faint, STROKE_NONE);
    draw_rect(view->ui.list, (Rect){middle.x - half, middle.y - half, 2 * half, 2 * half}, 0,
              view->palette.theme->stage, STROKE_NONE);
    draw_rect(view->ui.list, (Rect){middle.x - half, middle.y - half, 2 * half, 2 * half}, 0,
              slots_heat_color(view, (uint32_t)slot, slots_cell_color(view, (uint32_t)slot)),
              stroke_solid(theme->text, 2));
}
