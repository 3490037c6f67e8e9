/* remainders.c -- servers without slots, each with the keys that it stores; see lookup.h.
 *
 * A key has the same row on every server, so an arrow from the server that stores it to the one that
 * its remainder selects crosses no other key. */
#include "viz/figures/slots/lookup.h"

#include "sim/base/assert.h"
#include "viz/figures/slots/boxes.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <math.h>
#include <stdio.h>

#define SERVERS_MAX 6u
#define COLUMNS_MAX 4u /* most servers side by side in portrait layout; more take two rows */
#define KEYS_MAX    6u
#define PATH_HEIGHT 124.0f
#define DROP_HEIGHT 36.0f
#define GAP         48.0f
#define ROW_PITCH   44.0f
#define HIGH_PITCH  66.0f /* portrait layout: height of a key's row, for a name on two lines */

typedef struct Remainders {
    Diagram *diagram;
    const FigureInput *input;
    Boxes boxes;
    Rect insides[SERVERS_MAX];
    float pitch;
} Remainders;

static Boxes read_servers(const FigureInput *input)
{
    Boxes boxes = {.rule = BOX_MISSES, .hides_remainders = slots_stage(input) < STAGE_SLOT};
    HostId actors[HOSTS_MAX];
    uint32_t count = figure_actors(input, actors, HOSTS_MAX);
    for (uint32_t i = 0; i < count && boxes.names.count < SERVERS_MAX; i++) {
        if (figure_is_client(input, actors[i])) continue;
        boxes.hosts[boxes.names.count] = actors[i];
        boxes.names.cells[boxes.names.count++] =
            trace_text(input->model->state.hosts.items[actors[i]].name);
    }
    if (!figure_number(input, "filled", boxes.names.count, &boxes.filled) || boxes.filled == 0)
        boxes.filled = boxes.names.count;
    return boxes;
}

static uint32_t server_of(const Remainders *self, TraceText key)
{
    SIM_ASSERT(self->boxes.names.count > 0);
    return key_crc16(key) % self->boxes.names.count;
}

static Rect cell_of(const Remainders *self, uint32_t server, uint32_t row)
{
    Rect inside = self->insides[server];
    return (Rect){inside.x, inside.y + self->pitch * (float)row, inside.w,
                  self->pitch - (self->pitch < 34 ? 2.0f : 6.0f)};
}

static KeyState state_on(const Remainders *self, TraceText key, uint32_t server)
{
    return watched_state(&self->input->index->watched, key, self->boxes.hosts[server],
                         self->input->model->state.seq);
}

/* Draws an arrow from a key on the server that stores it to the server where clients now look for it in vain. */
static void draw_move(const Remainders *self, uint32_t row, Rect from, Rect to)
{
    bool goes_right = from.x < to.x;
    Point points[] = {{goes_right ? rect_right(from) + 4 : from.x - 4, rect_center(from).y},
                      {goes_right ? to.x - 4 : rect_right(to) + 4, rect_center(to).y}};
    ArrowStyle style = {.color = self->diagram->colors.danger_text};
    diagram_arrow(self->diagram, 1 + row, points, 2, style);
}

/* Draws a key on each server that stores it. If `is_subject` is true and the key's hash now selects a server that lacks
 * the key, it also draws the miss on that server. */
static void draw_key(const Remainders *self, const Pin *pin, uint32_t row, bool is_subject)
{
    Diagram *diagram = self->diagram;
    FigureText name = figure_text(pin->key);
    uint32_t count = self->boxes.names.count, right = server_of(self, pin->key);
    KeyLook look = {.name = name.chars, .on = diagram->colors.panel};
    if (diagram_key_width(diagram, look) > self->insides[0].w + 16) look.size = TEXT_SIZE_SMALL;
    char label[OBJECT_TEXT_SIZE + 8];
    snprintf(label, sizeof(label), "%s %u", name.chars, (unsigned)key_crc16(pin->key));
    KeyLook with_hash = {.name = name.chars, .label = label, .on = look.on};
    if (diagram_key_width(diagram, with_hash) <= self->insides[0].w + 16) look = with_hash;
    char stated[sizeof(label) + 16];
    snprintf(stated, sizeof(stated), look.label ? "%s with hash %u" : "%s", name.chars,
             (unsigned)key_crc16(pin->key));
    bool is_missed =
        is_subject && !self->input->is_question && !state_on(self, pin->key, right).exists;
    for (uint32_t server = 0; server < count; server++) {
        KeyState state = state_on(self, pin->key, server);
        if (!state.exists) continue;
        look.host = self->boxes.hosts[server];
        look.state = is_missed ? KEY_AT_RISK : pin->is_highlighted ? KEY_HIGHLIGHTED : KEY_SHOWN;
        DiagramObject *object = diagram_key(diagram, look, cell_of(self, server, row));
        description_add(&diagram->description,
                        (Statement){TOPIC_SLOTS, describe_host(self->input->model, look.host),
                                    "stores", .object = stated});
        for (uint32_t from = 0; from < count; from++) {
            if (self->boxes.hosts[from] != state.from) continue;
            object->entrance = ENTRANCE_FLY;
            object->origin = rect_center(cell_of(self, from, row));
        }
        if (!is_missed) continue;
        look.host = self->boxes.hosts[right];
        look.state = KEY_MISSED;
        diagram_key(diagram, look, cell_of(self, right, row));
        draw_move(self, row, cell_of(self, server, row), cell_of(self, right, row));
        description_add(&diagram->description,
                        (Statement){TOPIC_RESULT, look.name, "is now sought in vain on",
                                    "are now sought in vain on",
                                    describe_host(self->input->model, look.host),
                                    .message = 1 + row});
        is_missed = false;
    }
}

/* Draws a key, its hash, the hash modulo the number of servers, and an arrow to the server with that index. */
static void draw_path(const Remainders *self, TraceText key, Rect top, Rect cards)
{
    uint32_t count = self->boxes.names.count;
    Lookup lookup = {.input = self->input, .servers = count, .top = top, .bar = cards};
    lookup.is_portrait = figure_is_portrait(self->input);
    lookup.stage = self->boxes.hides_remainders ? slots_stage(self->input) : STAGE_SLOT;
    lookup.paths[lookup.path_count++] = (Path){.key = key, .is_asked = self->input->is_question};
    slots_draw_paths(self->diagram, &lookup);
    if (self->input->is_question || self->boxes.hides_remainders) return;
    Rect box = lookup.paths[0].slot_box;
    float from = rect_center(box).x, y = cards.y - DROP_HEIGHT + 8;
    Rect inside = self->insides[server_of(self, key)];
    float to = rect_center(inside).x;
    if (inside.y > self->insides[0].y) return; /* the arrow would cross a server of the first row */
    Point points[] = {{from, rect_bottom(box) - 8}, {from, y}, {to, y}, {to, cards.y - 3}};
    diagram_arrow(self->diagram, 0, points, ARRAY_LENGTH(points), (ArrowStyle){0});
}

static void draw_keys(Remainders *self, Rect area)
{
    Pins pins;
    pins_read(&pins, self->input);
    if (pins.count > KEYS_MAX) pins.count = KEYS_MAX;
    const Pin *named = NULL;
    for (uint32_t i = 0; i < pins.count && !named; i++) {
        if (pins.items[i].is_highlighted) named = &pins.items[i];
    }
    uint32_t count = self->boxes.names.count;
    bool is_portrait = figure_is_portrait(self->input);
    uint32_t columns = is_portrait && count > COLUMNS_MAX ? (count + 1) / 2 : count;
    Rect top = rect_take_top(&area, PATH_HEIGHT);
    rect_take_top(&area, DROP_HEIGHT);
    float gap = is_portrait ? 16 : area.w < FIGURE_AREA.w ? 28 : GAP;
    if (is_portrait) area = rect_inset(area, -10, 0);
    for (uint32_t i = 0; i < count; i++)
        self->insides[i] = boxes_draw_server(self->diagram, self->input, &self->boxes, i,
                                             boxes_card(&self->boxes, area, i, columns, gap));
    self->pitch = fminf(is_portrait ? HIGH_PITCH : ROW_PITCH,
                        (self->insides[0].h + 2) / fmaxf((float)pins.count, 1));
    for (uint32_t i = 0; i < pins.count; i++)
        draw_key(self, &pins.items[i], i, !named || pins.items[i].is_highlighted);
    if (named) draw_path(self, named->key, top, area);
    else if (!self->boxes.hides_remainders) boxes_draw_rule(self->diagram, count, top);
}

void slots_draw_remainders(Diagram *diagram, const FigureInput *input, Rect area, float progress)
{
    Remainders self = {diagram, input, .boxes = read_servers(input)};
    TraceText range;
    if (self.boxes.names.count == 0) return;
    if (self.boxes.names.count > 1 &&
        (figure_lists(input, "show", "pattern") || figure_lists(input, "show", "table"))) {
        slots_draw_pattern(diagram, input, area, self.boxes.hosts, self.boxes.names.count);
        return;
    }
    if (!slots_find_range(input, &range) || !key_range_read(&self.boxes.keys, range)) {
        draw_keys(&self, area);
        return;
    }
    FigureInput own = *input;
    own.area = area;
    boxes_draw(diagram, &own, &self.boxes, progress);
}
