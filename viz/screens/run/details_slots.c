/* details_slots.c -- draws the Slots tab: all 16,384 slots in rows of 128, in the colours of their owners, and beside
 * them the owners, the slots that need attention, and the busiest slots. */
#include "viz/screens/run/parts.h"

#include "sim/base/keyslot.h"
#include "viz/panels/pictures/pictures.h"
#include "viz/scene/choice.h"
#include "viz/scene/heat.h"
#include "viz/scene/panel.h"

#include <stdarg.h>
#include <string.h>

#define SIDE     128U /* slots in a row */
#define MARGIN_X 18.0F
#define LINE     28.0F
#define HEAT_MIN 0.25F /* the strength of a slot's colour without any load */

typedef struct SlotMap {
    Diagram *page;
    const UiState *ui;
    const Model *model; /* the true state, or the view of one host */
    ShardPalette palette;
    Rect map, legend; /* `legend` is the room that is left for more lines */
} SlotMap;

static Rect cell_of(const SlotMap *self, uint32_t slot)
{
    float cell = self->map.w / SIDE;
    uint32_t row = slot / SIDE;
    return (Rect){self->map.x + cell * (float)(slot % SIDE), self->map.y + cell * (float)row, cell,
                  cell};
}

int details_slot_at(const RunScreen *screen, Point at)
{
    Rect map = screen->canvas.map;
    if (!rect_contains(map, at)) return -1;
    uint32_t slot = (uint32_t)((at.y - map.y) / map.h * SIDE) * SIDE +
                    (uint32_t)((at.x - map.x) / map.w * SIDE);
    return slot < SLOT_COUNT ? (int)slot : SLOT_COUNT - 1;
}

static Color color_of(const SlotMap *self, HostId owner)
{
    Color fill, ink;
    if (owner == HOST_NONE) return self->page->colors.stage;
    if (!panel_is_running(self->model, owner)) return self->page->colors.danger;
    uint16_t shard = self->model->hosts.items[owner].shard;
    /* Where many shards share a hue, every second one is paler. */
    if (shard_hue(&self->palette, shard, &fill, &ink))
        return self->palette.by_position && shard % 2
                   ? color_mix(fill, self->page->colors.panel, 0.3F)
                   : fill;
    return shard % 2 ? self->page->colors.ghost : self->page->colors.line2;
}

static void __attribute__((format(printf, 3, 4))) add_line(SlotMap *self, Color chip,
                                                           const char *format, ...)
{
    char text[128];
    va_list arguments;
    if (self->legend.h < LINE) return;
    va_start(arguments, format);
    vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    Rect line = rect_take_top(&self->legend, LINE);
    if (chip != COLOR_NONE)
        draw_rect(&self->page->list, rect_inset(rect_take_left(&line, LINE), 5, 5), 4, chip,
                  STROKE_NONE);
    diagram_text(
        self->page, (Point){line.x + 2, rect_center(line).y},
        (TextStyle){.size = TEXT_SIZE_DENSE, .weight = WEIGHT_SEMIBOLD, .width = line.w - 2}, text);
}

static void mark(const SlotMap *self, uint32_t slot, Color color)
{
    draw_rect(&self->page->list, rect_inset(cell_of(self, slot), -3, -3), 2, COLOR_NONE,
              stroke_solid(color, 2));
}

static void draw_cells_of(const SlotMap *self, const Model *truth)
{
    static Color colors[SLOT_COUNT];
    static uint32_t counts[SLOT_COUNT];
    const Theme *theme = &self->page->colors;
    HeatMode mode = heat_mode(truth, self->ui);
    const Heat *heat = mode == HEAT_REQUESTS ? heat_now(truth, self->ui, NULL) : NULL;
    uint32_t most = heat ? heat->most : mode == HEAT_KEYS ? heat_keys(truth, self->ui, counts) : 0;
    uint16_t first, last;
    bool has_choice = choice_slots(self->ui, &first, &last);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId owner = self->model->holder_host[slot];
        float load =
            most == 0 ? 1 : sqrtf((float)(heat ? heat->requests : counts)[slot] / (float)most);
        colors[slot] =
            color_mix(theme->panel, color_of(self, owner), HEAT_MIN + (1 - HEAT_MIN) * load);
        if (self->model->second_host[slot] != HOST_NONE && (slot + slot / SIDE) % 4 < 2)
            colors[slot] = theme->danger;
        if (has_choice && slot >= first && slot <= last) colors[slot] = theme->text;
    }
    draw_cells(&self->page->list, (Point){self->map.x, self->map.y}, SIDE, SIDE, self->map.w / SIDE,
               colors, 0, COLOR_NONE);
    draw_rect(&self->page->list, self->map, 0, COLOR_NONE, stroke_solid(theme->line2, 1));
}

/* Marks and names single slots: the one under the mouse, those of the script's picture, open ones and busy ones. */
static void add_slots(SlotMap *self, const Model *truth)
{
    const Model *model = self->model;
    Color color = self->page->colors.text;
    Picture picture = picture_now(truth, self->ui);
    const Heat *heat =
        heat_mode(truth, self->ui) == HEAT_REQUESTS ? heat_now(truth, self->ui, NULL) : NULL;
    int hovered = self->ui->hovered_slot;
    PictureRow row;
    if (hovered >= 0)
        add_line(self, COLOR_NONE, "Slot %d: %s", hovered,
                 panel_host(model, model->holder_host[hovered]));
    for (uint32_t i = 1; picture.kind == PICTURE_KEY && picture_row(picture.rows, i, &row); i++) {
        uint16_t slot = keyslot_of(row.cells[0].chars, row.cells[0].size);
        mark(self, slot, color);
        add_line(self, COLOR_NONE, "%s: slot %u", figure_text(row.cells[0]).chars, slot);
    }
    if (model->contest.count > 0)
        add_line(self, self->page->colors.danger, "%u slots: both %s and %s", model->contest.count,
                 panel_host(model, model->contest.a), panel_host(model, model->contest.b));
    for (uint32_t i = 0; i < model->open_slots.count; i++) {
        const OpenSlotModel *open = &model->open_slots.items[i];
        mark(self, open->slot, color);
        if (i < HEAT_SLOTS)
            add_line(self, COLOR_NONE, "Slot %u is open: %s → %s", open->slot,
                     panel_host(model, open->source), panel_host(model, open->target));
    }
    for (uint32_t i = 0; heat && i < heat->count; i++) {
        const HotSlot *hot = &heat->hottest[i];
        mark(self, hot->slot, color);
        add_line(self, COLOR_NONE, "Slot %u: %u/s %s", hot->slot, hot->requests, hot->key);
    }
}

static void add_owners(SlotMap *self)
{
    uint32_t counts[HOSTS_MAX] = {0}, unowned = 0, owners = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId owner = self->model->holder_host[slot];
        if (owner == HOST_NONE) unowned++;
        else owners += counts[owner]++ == 0;
    }
    if (unowned > 0)
        add_line(self, self->page->colors.stage, "No owner: %s slots", count_text(unowned).chars);
    for (uint32_t host = 0; host < self->model->hosts.count && owners > 0; host++) {
        if (counts[host] == 0) continue;
        if (self->legend.h < 2 * LINE && owners > 1) break;
        add_line(self, color_of(self, (HostId)host), "%s: %s slot%s%s",
                 panel_host(self->model, (HostId)host), count_text(counts[host]).chars,
                 counts[host] == 1 ? "" : "s",
                 panel_is_running(self->model, (HostId)host) ? "" : ", down");
        owners--;
    }
    if (owners > 0) add_line(self, COLOR_NONE, "%u more owners", owners);
}

Rect details_draw_slots(const RunScreen *screen, Surface *surface, Rect rect)
{
    static const char *const modes[] = {
        [HEAT_OFF] = "Owners", [HEAT_REQUESTS] = "Requests", [HEAT_KEYS] = "Keys"};
    const Model *truth = screen->source->model;
    HostId observer = live_figure_observer(truth, screen->ui);
    Model *seen = observer == HOST_NONE ? NULL : model_seen_create(truth, observer);
    SlotMap self = {&surface->page, screen->ui, seen ? seen : truth, screen->figure.still.palette,
                    .legend = rect_inset(rect, MARGIN_X, 4)};
    Content buttons = {0};
    Rect row = rect_take_top(&self.legend, 32), hint = rect_take_bottom(&self.legend, LINE);
    for (uint32_t i = 0; i < ARRAY_LENGTH(modes); i++)
        content_add_switch(&buttons, modes[i], DOCK_ACTION_HEAT, i,
                           i == heat_mode(truth, screen->ui));
    content_draw_row(surface, &buttons, &row, ALIGN_LEFT);
    content_deinit(&buttons);
    rect_take_top(&self.legend, 12);
    diagram_text(self.page, (Point){hint.x, rect_center(hint).y},
                 (TextStyle){.size = TEXT_SIZE_DENSE, .color = self.page->colors.text2},
                 "Drag slots onto a node to move them.");
    self.map = rect_take_left(&self.legend, fminf(self.legend.h, self.legend.w * 0.5F));
    self.map.h = self.map.w;
    rect_take_left(&self.legend, MARGIN_X / 2);
    draw_cells_of(&self, truth);
    add_slots(&self, truth);
    add_owners(&self);
    model_seen_destroy(seen);
    return self.map;
}
