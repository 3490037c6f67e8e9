/* end_owners.c -- the two bars of the end card that show the slots' owners before and after a migration. */
#include "viz/screens/run/parts.h"

#include "viz/figures/input/migration_group.h"

#include <ctype.h>

#define HEADING_HEIGHT 54.0F
#define HUE_NEW_OWNER  2   /* index of green in Theme.shard */
#define NAMED_SHARDS   8U  /* with more shards, every cell of the owners shows "14" for "n14" */
#define NAMED_SLOTS    64U /* no name fits into a range with fewer slots */
#define AXIS_HEIGHT    30.0F

typedef struct DetailRow {
    Point left, right; /* the two ends of the row's heading */
    Rect body;
} DetailRow;

static const TextStyle heading_style = {.size = TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD};
static const TextStyle value_style = {
    .size = TEXT_SIZE_SMALL, .weight = WEIGHT_SEMIBOLD, .align = ALIGN_RIGHT};

static DetailRow row_of(Rect room, uint32_t index, uint32_t count)
{
    float height = (room.h - AXIS_HEIGHT) / (float)count;
    float top = room.y + (float)index * height, heading = fminf(HEADING_HEIGHT, height * 0.55F);
    return (DetailRow){{room.x, top + heading * 0.54F},
                       {rect_right(room), top + heading * 0.54F},
                       {room.x, top + heading, room.w, height - heading}};
}

static void draw_axis(Diagram *diagram, Rect room, const char *first, const char *last)
{
    TextStyle style = {.size = RUN_TEXT_MIN, .color = diagram->colors.text3};
    diagram_label(diagram, (Point){room.x, rect_bottom(room) - 12}, style, "%s", first);
    style.align = ALIGN_RIGHT;
    diagram_label(diagram, (Point){rect_right(room), rect_bottom(room) - 12}, style, "%s", last);
}

/* Returns the shard that a host has founded, although it may have joined another one since; else its present shard. */
static uint16_t first_shard_of(const Model *model, HostId host)
{
    for (uint32_t i = 0; i < model->shards.count; i++)
        if (figure_host_of(model, model->shards.items[i].founder) == host) return (uint16_t)i;
    return model_shard_of(model, host);
}

static void draw_owner(Diagram *diagram, const Model *model, HostId owner, bool is_first,
                       Color highlight, bool has_name, Rect rect)
{
    bool is_new = highlight != COLOR_NONE;
    const Theme *colors = &diagram->colors;
    Color fill = diagram_fill(diagram, is_first ? first_shard_of(model, owner)
                                                : model_shard_of(model, owner));
    if (is_new && diagram->palette.by_position && !diagram->palette.has_side_hues) fill = highlight;
    TextStyle style = {.size = 18,
                       .weight = is_new ? WEIGHT_BOLD : WEIGHT_MEDIUM,
                       .align = ALIGN_CENTER,
                       .color = is_new ? colors->ink : colors->text2,
                       .on = is_new ? fill : color_mix(fill, colors->stage, 0.68F)};
    const char *name = model->state.hosts.items[owner].name;
    rect.w = rect.w > 5 ? rect.w - 1.5F : fmaxf(rect.w, 1);
    draw_rect(&diagram->list, rect, 0, style.on, STROKE_NONE);
    if (model->shards.count > NAMED_SHARDS && name[0] == 'n' && isdigit((unsigned char)name[1]))
        name++;
    if (has_name && diagram_text_width(diagram, style, name) + 4 < rect.w)
        diagram_text(diagram, rect_center(rect), style, name);
}

/* Returns whether a wider range of the same owner touches the slots from `first` to before `end`. It has the name. */
static bool has_wider_neighbor(const HostId *owners, uint32_t first, uint32_t end)
{
    uint32_t left = first, right = end;
    while (left > 0 && owners[left - 1] == owners[first]) left--;
    while (right < SLOT_COUNT && owners[right] == owners[first]) right++;
    return first - left >= end - first || right - end > end - first;
}

/* Draws slot ranges with their `owners` in a bar. Given a `highlight` colour, it draws only the slots that have another
 * owner in `others` (the owners at another time); given COLOR_NONE, only the slots that have the same owner. */
static void draw_ranges(Diagram *diagram, const Model *model, const HostId *owners,
                        const HostId *others, bool is_first, Color highlight, Rect bar)
{
    float unit = bar.w / SLOT_COUNT;
    for (uint32_t first = 0, end = 0; first < SLOT_COUNT; first = end) {
        bool is_new = owners[first] != others[first];
        while (end < SLOT_COUNT && owners[end] == owners[first] &&
               (owners[end] != others[end]) == is_new)
            end++;
        if (is_new == (highlight != COLOR_NONE) && owners[first] < model->hosts.count)
            draw_owner(
                diagram, model, owners[first], is_first, highlight,
                end - first >= NAMED_SLOTS && !has_wider_neighbor(owners, first, end),
                (Rect){bar.x + (float)first * unit, bar.y, (float)(end - first) * unit, bar.h});
    }
}

/* Names as many owners of the changed slots as fit: "n1, n8 and 6 more". */
static void name_owners(Diagram *diagram, const Model *model, const HostId *owners,
                        const HostId *others, DetailRow row)
{
    uint64_t seen[BITSET_WORDS_HOSTS] = {0};
    uint32_t unnamed = 0;
    Text text = {0};
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId owner = owners[slot];
        if (owner == others[slot] || owner >= model->hosts.count || bitset_has(seen, owner))
            continue;
        const char *name = model->state.hosts.items[owner].name;
        bitset_add(seen, owner);
        if (unnamed > 0 || diagram_text_width(diagram, value_style, text_chars(&text)) +
                                   diagram_text_width(diagram, value_style, name) >
                               row.body.w * 0.16F)
            unnamed++;
        else text_append(&text, "%s%s", text.size > 0 ? ", " : "", name);
    }
    if (unnamed > 0 && text.size > 0) text_append(&text, " and %u more", unnamed);
    else if (unnamed > 0) text_append(&text, "%u node%s", unnamed, unnamed == 1 ? "" : "s");
    diagram_text(diagram, row.right, value_style, text_chars(&text));
    text_deinit(&text);
}

void end_draw_owners(Diagram *diagram, const RunScreen *screen, Rect room)
{
    const MotionSource *source = screen->source;
    HostId owners[2][SLOT_COUNT];
    figure_color_migration(diagram, source->model, source->index);
    episodes_owners(screen->episodes, owners[0], owners[1]);
    for (uint32_t i = 0; i < 2; i++) {
        DetailRow row = row_of(room, i, 2);
        diagram_label(diagram, row.left, heading_style, i == 0 ? "before" : "after");
        name_owners(diagram, source->model, owners[i], owners[1 - i], row);
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "owners");
        draw_ranges(diagram, source->model, owners[i], owners[1 - i], i == 0, COLOR_NONE, row.body);
        draw_ranges(diagram, source->model, owners[i], owners[1 - i], i == 0,
                    diagram->colors.shard[i == 0 ? HUE_AFFECTED : HUE_NEW_OWNER], row.body);
    }
    draw_axis(diagram, room, "slot 0", "16383");
}
