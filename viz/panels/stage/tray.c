/* tray.c -- the keys of the slot that moves: a tray beside the source and one beside the target, with
 * the same seat for the same key. A key leaves a hole on one side and lands in its seat on the other.
 * When there are more keys than seats, the last row counts the rest. */
#include "viz/panels/stage/stage.h"
#include "viz/scene/film.h"
#include "viz/scene/slot_keys.h"

#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define WIDTH        186.0f
#define HEIGHT       187.0f /* the same from the first moment on: five rows of seats */
#define HEIGHT_PART  0.62f  /* of the room, at most */
#define HEIGHT_LOW   92.0f
#define TWO_ROWS_LOW 74.0f /* of seats; the room below is for what a client asks */
#define PART_LOW     0.41f
#define PART_LIFTED  0.52f /* their room is small, and has nobody else */
#define LEAST_WIDTH  72.0f
#define LEAST_HEIGHT 46.0f
#define BAND_LEAST   90.0f /* between the trays */
#define BAND_LOW     44.0f
#define BAND_HEIGHT  22.0f
#define NODE_GAP     12.0f
#define FRAME        6.0f
#define HEAD         26.0f
#define SEAT_WIDTH   44.0f
#define SEAT_HEIGHT  23.0f
#define SEAT_GAP     6.0f
#define SEATS_HIGH   139.0f /* five rows; in a lower tray the seats are less wide and high */
#define LESS_WIDTH   36.0f
#define LESS_HEIGHT  18.0f
#define LESS_GAP     5.0f
#define SMALL_SEAT   12.0f
#define SMALL_GAP    4.0f
#define PADDING_X    (FRAME + 6)
#define PADDING_Y    (FRAME + 2)
#define CROSS_MS     900.0f /* of wall time: as long the eye can follow a key */
#define POP_MS       120.0f
#define POP          4.0f /* px that a key is larger when it lands */
#define SLIDE_MS     240.0f
#define FLY_MS       400.0f
#define TAKE_MS      240.0f

typedef struct Grid { /* of seats, the same in both trays */
    uint32_t columns, rows, seats;
    float width, height, gap;
    bool has_names, has_rest; /* the last row counts what has no seat */
} Grid;

/* ---- where ---- */

static Grid grid_for(const Stage *stage, float width, float height)
{
    Grid grid = {.width = SEAT_WIDTH, .height = SEAT_HEIGHT, .gap = SEAT_GAP, .has_names = true};
    if (height < SEATS_HIGH)
        grid =
            (Grid){.width = LESS_WIDTH, .height = LESS_HEIGHT, .gap = LESS_GAP, .has_names = true};
    if (stage->map.is_low)
        grid = (Grid){.width = SMALL_SEAT, .height = SMALL_SEAT, .gap = SMALL_GAP};
    grid.columns = (uint32_t)((width + grid.gap) / (grid.width + grid.gap));
    if (grid.columns == 0) grid.columns = 1;
    grid.width = (width + grid.gap) / (float)grid.columns - grid.gap;
    return grid;
}

static bool has_trays(const Stage *stage)
{
    const MovingSlot *moving = &stage->moving;
    return stage->has_moving && stage->map.seats.form == MOVE_ONE_SLOT &&
           stage->map.seats.taken >= 1 && moving->source < stage->map.hosts &&
           moving->target < stage->map.hosts && moving->source != moving->target;
}

bool stage_tray_rects(const Stage *stage, Rect out[2])
{
    if (!has_trays(stage)) return false;
    HostPlace seats[2] = {stage_seat(stage, stage->moving.source),
                          stage_seat(stage, stage->moving.target)};
    float reach = fmaxf(seats[0].radius, seats[1].radius) * NODE_REACH + NODE_GAP;
    float left = fminf(seats[0].at.x, seats[1].at.x) + reach;
    float right = fmaxf(seats[0].at.x, seats[1].at.x) - reach;
    float band = stage->map.is_low ? BAND_LOW : BAND_LEAST;
    float width = fminf(WIDTH, (right - left - band) / 2);
    float room = stage->map.seats.room.h, most = HEIGHT;
    float part = stage->map.seats.lifts ? PART_LIFTED : PART_LOW;
    if (stage->map.is_low) most = fminf(HEIGHT_LOW, fmaxf(TWO_ROWS_LOW, room * part));
    float height = fminf(most, room * HEIGHT_PART);
    if (width < LEAST_WIDTH || height < LEAST_HEIGHT) return false;
    for (uint32_t i = 0; i < 2; i++) {
        bool is_left = seats[i].at.x < seats[1 - i].at.x;
        float y = seats[i].at.y - height / 2, low = rect_bottom(stage->map.seats.room) - height;
        out[i] = (Rect){is_left ? left : right - width, fminf(y, low), width, height};
    }
    return true;
}

/* ---- seats ---- */

static Grid grid_of(const Stage *stage, const SlotKeys *keys, Rect inside)
{
    Grid grid = grid_for(stage, inside.w, inside.h);
    grid.rows = (uint32_t)((inside.h + grid.gap) / (grid.height + grid.gap));
    grid.seats = grid.columns * grid.rows;
    grid.has_rest = keys->total > grid.seats;
    if (grid.has_rest) grid.seats = grid.rows > 1 ? grid.columns * (grid.rows - 1) : 0;
    if (grid.seats > keys->count) grid.seats = keys->count;
    return grid;
}

static Rect seat_of(const Grid *grid, Rect inside, uint32_t index)
{
    float column = (float)(index % grid->columns), row = (float)(index / grid->columns);
    return (Rect){inside.x + column * (grid->width + grid->gap),
                  inside.y + row * (grid->height + grid->gap), grid->width, grid->height};
}

/* What a name has beyond all others: ":3" of "{cart58}:3". */
static const char *short_name(const SlotKeys *keys, const SlotKey *key)
{
    uint32_t skip = keys->prefix > 0 && key->name[0] ? keys->prefix : 0;
    if (skip > 0 && key->name[skip - 1] == ':') skip--;
    return key->name + skip;
}

static void draw_key(const Stage *stage, const Grid *grid, Rect seat, const char *name)
{
    const Theme *theme = stage->theme;
    draw_rect(stage->list, seat, 4, theme->invert, STROKE_NONE);
    bool fits = grid->has_names && label_width(&stage->ui, TYPE_AXIS, name) <= seat.w - 4;
    if (fits) label_in(&stage->ui, seat, ALIGN_CENTER, 0, TYPE_AXIS, theme->ink, name);
}

/* ---- trays ---- */

/* The keys of the last MIGRATE, which go together. Those before them have arrived. */
typedef struct Crossing {
    SimTime gone;
    uint32_t count;
    const SlotKey *first;
    float way;    /* 0 at the source .. 1 at the target */
    float landed; /* then it pops into its seat: 0 .. 1 */
} Crossing;

static Crossing crossing_of(const Stage *stage, const SlotKeys *keys)
{
    Crossing crossing = {.way = 1, .landed = 1};
    for (uint32_t i = 0; i < keys->count; i++) {
        const SlotKey *key = &keys->items[i];
        if (key->gone == 0 || key->gone < crossing.gone) continue;
        if (key->gone > crossing.gone) crossing = (Crossing){.gone = key->gone, .first = key};
        crossing.count++;
    }
    if (!crossing.first || crossing.gone > stage->model->time)
        return (Crossing){.way = 1, .landed = 1};
    float ms = film_ms(stage->state, crossing.gone, stage->model->time), part = ms / CROSS_MS;
    crossing.way = part >= 1 ? 1 : part * part * (3 - 2 * part);
    crossing.landed = fminf(fmaxf((ms - CROSS_MS) / POP_MS, 0), 1);
    return crossing;
}

/* While it slides out of its node it grows, and has no keys yet. */
static Rect sliding(const Stage *stage, HostId host, Rect tray, float part)
{
    const HostPlace *place = &stage->plan->places.items[host];
    float rest = (1 - part) * (1 - part), side = place->radius;
    Rect from = {place->at.x - side, place->at.y - side, 2 * side, 2 * side};
    return (Rect){tray.x + (from.x - tray.x) * rest, tray.y + (from.y - tray.y) * rest,
                  tray.w + (from.w - tray.w) * rest, tray.h + (from.h - tray.h) * rest};
}

/* The edge tells the mark: striped at the source, dotted at the target, in the hue of who will have
 * the slot; solid where it belongs now. */
static void draw_frame(const Stage *stage, Rect tray, bool is_target)
{
    const Theme *theme = stage->theme;
    const MovingSlot *moving = &stage->moving;
    HostLook from = stage_look(stage, moving->source), to = stage_look(stage, moving->target);
    Color source = from.has_hue ? from.fill : theme->neutral[1];
    Color target = to.has_hue ? to.fill : theme->text2;
    float taken = film_part(stage->state, moving->taken, stage->model->time, TAKE_MS);
    bool is_owner = is_target == moving->is_over, turns = taken < 1;
    Color hue = is_target ? target : source;
    if (!is_owner || turns)
        draw_rect(stage->list, tray, 8, theme->panel, stroke_solid(theme->line2, 1));
    if (is_owner || turns) {
        float part = !turns ? 1 : is_owner ? taken : 1 - taken;
        draw_rect(stage->list, tray, 8, color_alpha(hue, part), STROKE_NONE);
    }
    if (!is_target && moving->migrating)
        draw_pattern(stage->list, tray, 8, PATTERN_HATCH, target, 12, 5);
    if (is_target && (turns || (moving->importing && !is_owner)))
        draw_pattern(stage->list, tray, 8, PATTERN_DOTS, target, 6, 1.5f);
    draw_rect(stage->list, rect_inset(tray, FRAME, FRAME), 4, theme->panel, STROKE_NONE);
}

static const char *head_words(const MovingSlot *moving, bool is_target)
{
    if (is_target) return moving->is_over ? "all here" : "arrived";
    return moving->is_over ? "migrated" : "still here";
}

static void draw_tray(const Stage *stage, const SlotKeys *keys, Rect tray, bool is_target)
{
    const Theme *theme = stage->theme;
    const MovingSlot *moving = &stage->moving;
    uint32_t count = is_target ? moving->target_keys : moving->source_keys, seated = 0;
    char words[24];
    draw_frame(stage, tray, is_target);
    /* What becomes of keys that are left behind may be what a class is asked. */
    if (!is_target && moving->is_over && stage->state->question_open) {
        label_in(&stage->ui, tray, ALIGN_CENTER, 0, TYPE_TITLE, theme->text2, "?");
        return;
    }
    Rect inside = rect_inset(tray, PADDING_X, PADDING_Y);
    Rect head = rect_take_top(&inside, HEAD);
    snprintf(words, sizeof(words), "%u", count);
    label_in(&stage->ui, head, ALIGN_RIGHT, 0, TYPE_BODY_STRONG, theme->text, words);
    head.w -= label_width(&stage->ui, TYPE_BODY_STRONG, words) + 6;
    if (label_width(&stage->ui, TYPE_BODY_STRONG, head_words(moving, is_target)) <= head.w)
        label_in(&stage->ui, head, ALIGN_LEFT, 0, TYPE_BODY_STRONG, theme->text2,
                 head_words(moving, is_target));
    Grid grid = grid_of(stage, keys, inside);
    Crossing crossing = crossing_of(stage, keys);
    for (uint32_t i = 0; i < grid.seats; i++) {
        const SlotKey *key = &keys->items[i];
        Rect seat = seat_of(&grid, inside, i);
        bool is_crossing = crossing.way < 1 && key->gone == crossing.gone;
        bool is_here = key->is_at_target == is_target && !is_crossing;
        seated += key->is_at_target == is_target;
        float lands = is_target && key->gone == crossing.gone ? 1 - crossing.landed : 0;
        if (is_here) {
            Rect popped = rect_inset(seat, -POP * lands, -POP * lands);
            draw_key(stage, &grid, popped, short_name(keys, key));
        } else draw_rect(stage->list, seat, 4, COLOR_NONE, stroke_dashed(theme->line2, 1, 3, 3));
    }
    if (!grid.has_rest || count <= seated) return;
    Rect rest = seat_of(&grid, inside, grid.seats);
    rest.w = inside.w;
    snprintf(words, sizeof(words), "+ %u", count - seated);
    label_in(&stage->ui, rest, ALIGN_LEFT, 0, TYPE_BODY, theme->text2, words);
}

/* They cross on the band, where they hide no other. */
static void draw_crossing(const Stage *stage, const SlotKeys *keys, const Rect trays[2])
{
    Crossing crossing = crossing_of(stage, keys);
    if (crossing.way >= 1) return;
    Rect inside = rect_inset(trays[0], PADDING_X, PADDING_Y);
    rect_take_top(&inside, HEAD);
    Grid grid = grid_of(stage, keys, inside);
    float sign = trays[0].x < trays[1].x ? 1 : -1;
    float left = fminf(rect_right(trays[0]), rect_right(trays[1]));
    float right = fmaxf(trays[0].x, trays[1].x);
    float middle = (left + right) / 2, reach = (right - left - grid.width) / 2 - 2;
    float x = middle + sign * reach * (2 * crossing.way - 1) - grid.width / 2;
    float y = trays[0].y + (trays[0].h - grid.height) / 2;
    char name[24], words[SLOT_KEY_CHARS + 12];
    snprintf(name, sizeof(name), "%u keys", crossing.count);
    draw_key(stage, &grid, (Rect){x, y, grid.width, grid.height},
             crossing.count > 1 ? name : short_name(keys, crossing.first));
    if (stage->map.is_low) return;
    snprintf(words, sizeof(words), "MIGRATE %s", crossing.count > 1 ? name : crossing.first->name);
    if (label_width(&stage->ui, TYPE_TABLE, words) <= right - left - 12)
        label_draw(&stage->ui, (Point){middle, trays[0].y + 12}, ALIGN_CENTER, TYPE_TABLE,
                   stage->theme->text, words);
}

/* The way of the keys, as long as both know of the move. */
static void draw_band(const Stage *stage, const Rect trays[2])
{
    const MovingSlot *moving = &stage->moving;
    if (!moving->migrating || !moving->importing) return;
    float left = fminf(rect_right(trays[0]), rect_right(trays[1]));
    float right = fmaxf(trays[0].x, trays[1].x), height = stage->map.is_low ? 12 : BAND_HEIGHT;
    float y = (trays[0].y + trays[1].y + trays[0].h) / 2;
    Rect band = {left, y - height / 2, right - left, height};
    HostLook source = stage_look(stage, moving->source);
    Color hue = source.has_hue ? source.fill : stage->theme->text3;
    draw_rect(stage->list, band, 0, color_mix(stage->theme->stage, hue, 0.35f), STROKE_NONE);
    draw_line(stage->list, (Point){left + 8, y}, (Point){right - 8, y},
              stroke_dashed(stage->theme->text3, 1.5f, 8, 8));
}

/* The source gets its tray from the map: the cell of the slot flies there. */
static float flown(const Stage *stage)
{
    return film_part(stage->state, stage->moving.migrated, stage->model->time, FLY_MS);
}

void stage_flying_slot(const Stage *stage, Rect cell)
{
    Rect trays[2];
    float part = flown(stage);
    if (part >= 1 || !stage_tray_rects(stage, trays)) return;
    float way = part * part * (3 - 2 * part);
    Rect to = trays[0], at = {cell.x + (to.x - cell.x) * way, cell.y + (to.y - cell.y) * way,
                              cell.w + (to.w - cell.w) * way, cell.h + (to.h - cell.h) * way};
    draw_frame(stage, at, false);
}

/* The target gets its tray when it has sat down itself. */
static float slid(const Stage *stage)
{
    float part = film_part(stage->state, stage->moving.imported, stage->model->time, SLIDE_MS);
    return fminf(part, fmaxf(stage->map.seats.sat_ms, 0) / SLIDE_MS);
}

void stage_trays(const Stage *stage)
{
    Rect trays[2];
    SlotKeys keys;
    if (!stage_tray_rects(stage, trays)) return;
    if (slid(stage) < 1) {
        draw_frame(stage, sliding(stage, stage->moving.target, trays[1], slid(stage)), true);
        return;
    }
    slot_keys_find(stage->model, stage->state->index, &stage->moving, &keys);
    if (flown(stage) >= 1) draw_band(stage, trays);
    /* How many keys a source has nobody knows before it is told: until then it has no tray. */
    bool has_source = stage->moving.migrating || stage->moving.is_over;
    if (has_source && flown(stage) >= 1) draw_tray(stage, &keys, trays[0], false);
    draw_tray(stage, &keys, trays[1], true);
    draw_crossing(stage, &keys, trays);
}
