/* reshard_nodes.c -- draws all nodes during a migration, with a column for each shard; see reshard_parts.h.
 *
 * The columns follow from the roles at the migration's beginning, so that no node moves while it runs. */
#include "viz/figures/cluster/reshard_parts.h"

#include "viz/model/exits.h"

#include <math.h>
#include <stdlib.h>

#define CELL_MAX          96.0F
#define ONE_LINE_MIN      18.0F /* with smaller cells, the columns wrap into several lines */
#define NAMED_MIN         28.0F /* the least size of a node with a name */
#define ARROWS_MIN        40.0F
#define ARROWS_HEIGHT_MAX 130.0F

typedef struct ShardGrid {
    HostId heads[HOSTS_MAX]; /* by host: the primary of its column; HOST_NONE if it is not drawn */
    uint16_t ranks[HOSTS_MAX]; /* by host: 0 for that primary, and from 1 for its replicas */
    uint32_t order[HOSTS_MAX]; /* for each column: its shard * HOSTS_MAX + its primary */
    uint32_t count, replicas;  /* the columns, and the most replicas in one */
    uint32_t lines, across;    /* the lines of columns, and the replicas that stand side by side */
    Point cell;                /* the room for one node */
} ShardGrid;

static uint32_t divide_up(uint32_t count, uint32_t by)
{
    return by > 0 ? (count + by - 1) / by : 0;
}

static int by_order(const void *left, const void *right)
{
    return (int)*(const uint32_t *)left - (int)*(const uint32_t *)right;
}

/* Leaves out the clients, and the nodes that had been removed and shut down before the migration. */
static void find_heads(const Reshard *self, HostId *heads)
{
    const Model *model = self->input->model;
    const FaultList *faults = &self->input->index->facts->faults;
    NodeId primaries[HOSTS_MAX];
    model_primaries_at(model, self->first->begin.seq, primaries);
    for (uint32_t host = 0; host < HOSTS_MAX; host++)
        heads[host] = host < model->hosts.count && !figure_is_client(self->input, (HostId)host)
                          ? (HostId)host
                          : HOST_NONE;
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        if (fault->planned == PLANNED_REMOVAL && fault->seq < self->first->begin.seq &&
            fault_is_active(fault, model->state.seq))
            heads[fault->host] = HOST_NONE;
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        HostId primary = figure_host_of(model, primaries[host]);
        if (heads[host] != HOST_NONE && primary != HOST_NONE && primaries[primary] == NODE_NONE &&
            heads[primary] == primary)
            heads[host] = primary;
    }
}

static void find_columns(const Reshard *self, ShardGrid *grid)
{
    const Model *model = self->input->model;
    uint16_t replicas[HOSTS_MAX] = {0}, shards[HOSTS_MAX];
    model_shards_at(model, 0, self->first->begin.seq, shards);
    find_heads(self, grid->heads);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        HostId head = grid->heads[host];
        if (head == host) grid->order[grid->count++] = (uint32_t)shards[head] * HOSTS_MAX + host;
        else if (head != HOST_NONE) grid->ranks[host] = ++replicas[head];
        if (grid->ranks[host] > grid->replicas) grid->replicas = grid->ranks[host];
    }
    qsort(grid->order, grid->count, sizeof(*grid->order), by_order);
}

/* Chooses the arrangement with the largest nodes. */
static void fit_grid(ShardGrid *grid, float width, float height)
{
    float best = 0;
    for (uint32_t lines = 1; lines <= grid->count && (lines != 2 || best < ONE_LINE_MIN); lines++) {
        for (uint32_t across = 1; across == 1 || across <= grid->replicas; across++) {
            Point cell = {width / (float)(divide_up(grid->count, lines) * across),
                          height / (float)(lines * (1 + divide_up(grid->replicas, across)))};
            if (fminf(cell.x, cell.y) <= best) continue;
            best = fminf(cell.x, cell.y);
            grid->lines = lines;
            grid->across = across;
            grid->cell = (Point){cell.x, fminf(cell.y, fminf(CELL_MAX, 2 * cell.x))};
        }
    }
}

/* Returns the room above the nodes. */
static Rect place_nodes(Reshard *self, const ShardGrid *grid, Rect room)
{
    uint32_t in_line = divide_up(grid->count, grid->lines),
             rows = 1 + divide_up(grid->replicas, grid->across);
    Point cell = grid->cell;
    float size = fminf(cell.x * 0.8F, cell.y * 0.7F);
    float spare = room.h - cell.y * (float)(grid->lines * rows - 1) - size;
    rect_take_top(&room, fmaxf(spare - ARROWS_HEIGHT_MAX, 0) / 2);
    Rect above = rect_take_top(&room, fminf(spare, ARROWS_HEIGHT_MAX));
    for (uint32_t i = 0; i < grid->count && in_line > 0; i++) {
        uint32_t row = i / in_line * rows;
        self->places[grid->order[i] % HOSTS_MAX] =
            (Rect){room.x + cell.x * (float)grid->across * ((float)(i % in_line) + 0.5F) - size / 2,
                   room.y + cell.y * (float)row, size, size};
    }
    for (uint32_t host = 0; host < self->input->model->hosts.count && grid->across > 0; host++) {
        if (grid->ranks[host] == 0) continue;
        Rect *place = &self->places[host];
        *place = self->places[grid->heads[host]];
        place->x += fminf(cell.x, CELL_MAX) * ((float)((grid->ranks[host] - 1U) % grid->across) -
                                               (float)(grid->across - 1) / 2);
        place->y += cell.y * (float)divide_up(grid->ranks[host], grid->across);
    }
    return above;
}

static NodeLook look_of(const Reshard *self, HostId host)
{
    const Model *model = self->input->model;
    NodeLook look = figure_node_look(model, host);
    HostId primary = figure_host_of(model, model->hosts.items[host].primary);
    look.shard =
        self->shards[look.role == NODE_REPLICATES && primary != HOST_NONE ? primary : host];
    look.name_size = fmaxf(RESHARD_TEXT, roundf(self->places[host].h * 0.36F));
    const FaultList *faults = &self->input->index->facts->faults;
    for (uint32_t i = 0; i < faults->all.count && look.is_down; i++) {
        const Fault *fault = &faults->all.items[i];
        if (fault->host == host && fault->planned && fault_is_active(fault, model->state.seq))
            look.badge = BADGE_STOPPED;
    }
    return look;
}

static bool names_fit(const Reshard *self, const ShardGrid *grid)
{
    float width = (grid->across > 1 ? fminf(grid->cell.x, CELL_MAX) : grid->cell.x) - 2;
    for (uint32_t host = 0; host < self->input->model->hosts.count; host++) {
        float size = self->places[host].h;
        if (size > 0 &&
            (size < NAMED_MIN ||
             diagram_node_width(self->diagram, look_of(self, (HostId)host), size) > width))
            return false;
    }
    return grid->lines == 1; /* arrows cross the lines above their nodes */
}

static void draw_unnamed(Diagram *diagram, NodeLook look, Rect rect)
{
    DiagramObject *object = diagram_object(diagram, OBJECT_NODE, look.host, look.name);
    object->state = look.role | (look.is_down ? NODE_STATE_DOWN : 0);
    object->bounds = rect;
    Color edge = look.is_down ? diagram->colors.ghost : diagram_stroke(diagram, look.shard);
    draw_rect(&diagram->list, rect, rect.h / (look.role == NODE_REPLICATES ? 2.0F : 6.0F),
              object->state == NODE_OWNS_SLOTS ? diagram_fill(diagram, look.shard) : COLOR_NONE,
              stroke_solid(edge, fminf(rect.h / 6, 2)));
    if (look.is_down)
        symbol_cross(diagram, rect_center(rect), rect.h / 4, diagram->colors.text2, 1.5F);
}

Rect reshard_draw_nodes(Reshard *self, Rect room)
{
    Diagram *diagram = self->diagram;
    const Model *model = self->input->model;
    ShardGrid grid = {0};
    find_columns(self, &grid);
    fit_grid(&grid, room.w, room.h - fmaxf(ARROWS_MIN, room.h / 5));
    Rect above = place_nodes(self, &grid, room);
    bool has_names = names_fit(self, &grid);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        HostId head = grid.heads[host];
        if (head == HOST_NONE) continue;
        NodeLook look = look_of(self, (HostId)host);
        Rect place = self->places[host], top = self->places[head];
        diagram_focus(diagram, !diagram->palette.by_position || reshard_takes_part(self, head) ||
                                   reshard_takes_part(self, look.host));
        if (grid.ranks[host] <= grid.across && place.y > rect_bottom(top) + 14 && has_names &&
            figure_host_of(model, model->hosts.items[host].primary) == head)
            diagram_link(diagram, look.host, look.shard,
                         (Point){rect_center(top).x, rect_bottom(top) + 3},
                         (Point){rect_center(place).x, place.y}, look.is_down);
        if (has_names) diagram_node(diagram, look, rect_center(place), place.h);
        else draw_unnamed(diagram, look, place);
    }
    diagram_focus(diagram, true);
    return above;
}
