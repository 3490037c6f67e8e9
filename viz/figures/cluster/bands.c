/* bands.c -- chooses how much detail the layout for many nodes shows, and implements the zoom; see bands.h and
 * figure.h.
 *
 * The option `zoom` is either a slot, which enlarges the shards around it, or SLOT_COUNT plus a slot, which enlarges
 * the shards that are grouped with its owner. */
#include "viz/figures/cluster/bands.h"

#include "viz/draw/letters.h"
#include "viz/figures/cluster/cluster.h"
#include "viz/figures/cluster/figure.h"
#include "viz/figures/input/areas.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define ZOOMED_SHARDS  12U
#define MANY_NODES     24U    /* from this many nodes, an active fault groups the shards */
#define WORDS_MAX      40U    /* in the whole figure, without the names of nodes */
#define NARROW_FRAME   720.0F /* a narrower frame has smaller texts and margins */
#define CLUSTER_WIDTH  370.0F /* least width of each of several clusters */
#define CLUSTER_HEIGHT 150.0F /* least height of a cluster; doubled in a partition */
#define CLUSTER_GAP    12.0F

FigureText bands_text(const char *format, ...)
{
    char text[2 * OBJECT_TEXT_SIZE];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    return figure_text(trace_text(text));
}

const char *bands_fitting(const Diagram *diagram, TextStyle style, float width,
                          const FigureText *texts, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (texts[i].chars[0] && diagram_text_width(diagram, style, texts[i].chars) <= width)
            return texts[i].chars;
    }
    return "";
}

FigureText bands_count(uint64_t count, const char *noun)
{
    return bands_text("%s %s%s", count_text(count).chars, noun, plural_s(count));
}

bool bands_reserve_words(Bands *self, const char *text)
{
    uint32_t words = letters_count_words(text);
    if (words == 0 || words > self->words) return false;
    self->words -= words;
    return true;
}

bool bands_put(Bands *self, const char *name, Rect *room, TextStyle style, const Remark *remark)
{
    Diagram *diagram = self->diagram;
    style.on = diagram_tinted(diagram);
    if (remark->tone == TONE_HARM) style.color = diagram->colors.danger_text;
    if (remark->tone == TONE_MINOR) style.color = diagram->colors.text2;
    for (size_t i = 0; i < ARRAY_LENGTH(remark->forms) && room->h > 0; i++) {
        const char *text = bands_fitting(diagram, style, room->w, &remark->forms[i], 1);
        if (!bands_reserve_words(self, text)) continue;
        diagram_object(diagram, OBJECT_LABEL, HOST_NONE, name);
        diagram_text(diagram, (Point){room->x, rect_center(*room).y}, style, text);
        rect_take_left(room, diagram_text_width(diagram, style, text) + 16);
        return true;
    }
    return false;
}

bool bands_is_taken(const Bands *self, Rect rect)
{
    return rect_meets_any(rect, self->taken.items, self->taken.count);
}

void bands_cover_path(BandRects *rects, const Point *points, uint32_t count, float margin)
{
    for (uint32_t i = 1; i < count; i++)
        array_push(NULL, rects, diagram_box(points[i - 1], points[i], margin));
}

/* --- zoom --- */

uint16_t bands_zoom_of(const Bands *self, const BandShard *shard)
{
    if (!self->is_grouped || shard->slots == 0) return 0;
    return (uint16_t)(1 + shard->first_slot + SLOT_COUNT);
}

bool cluster_zoom_at(const Diagram *still, Point at, uint32_t *zoom)
{
    for (uint32_t i = still->objects.count; i-- > 0;) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->zoom == 0 || !rect_contains(object->bounds, at)) continue;
        *zoom = object->zoom - 1U;
        return true;
    }
    return false;
}

bool cluster_zoom_default(const Diagram *still, uint32_t *zoom)
{
    if (still->default_zoom > 0) *zoom = still->default_zoom - 1U;
    return still->default_zoom > 0;
}

const char *cluster_zoom_title(const Diagram *still)
{
    return still->zoom_title[0] ? still->zoom_title : NULL;
}

static void clear_columns(Bands *self)
{
    self->column_count = 0;
    for (uint32_t i = 0; i < self->shards.count; i++) self->shards.items[i].column = INDEX_NONE;
}

static void add_column(Bands *self, BandShard *shard)
{
    shard->column = (uint16_t)self->column_count;
    self->columns[self->column_count++] = (BandColumn){.shard = shard};
}

/* Lays out the zoomed view: up to ZOOMED_SHARDS shards, as many as fit with their names. */
static bool fit_zoom(Bands *self, uint32_t zoom, FigureText *title)
{
    uint16_t chosen[HOSTS_MAX], center = self->shard_at[zoom % SLOT_COUNT];
    uint32_t total = 0, before = 0;
    if (center == INDEX_NONE || !self->has_bar) return false;
    for (uint32_t i = 0; i < self->owning_shards; i++) {
        if (zoom >= SLOT_COUNT && self->shards.items[i].group != self->shards.items[center].group)
            continue;
        before += i < center;
        chosen[total++] = (uint16_t)i;
    }
    self->is_zoomed = true;
    for (uint32_t count = total < ZOOMED_SHARDS ? total : ZOOMED_SHARDS; count > 0; count--) {
        uint32_t first = before > count / 2 ? before - count / 2 : 0;
        if (first + count > total) first = total - count;
        clear_columns(self);
        for (uint32_t i = 0; i < count; i++)
            add_column(self, &self->shards.items[chosen[first + i]]);
        if (!bands_fit_columns(self)) continue;
        FigureText shards = count == 1
                                ? bands_text("Shard %u", first + 1)
                                : bands_text("Shards %u\xE2\x80\x93%u", first + 1, first + count);
        *title = bands_text("%s of %s%s", shards.chars, count_text(total).chars,
                            total < self->owning_shards ? " in a group" : "");
        return true;
    }
    self->is_zoomed = false;
    return false;
}

/* --- one cluster --- */

static bool prefers_groups(const Bands *self)
{
    if (self->shows_migration || (self->is_stage && self->shards.count <= STAGE_SHARDS))
        return false;
    return self->members.count >= MANY_NODES && self->affected_shards > 0 && self->has_fault;
}

static void fit_all(Bands *self)
{
    if (self->shards.count <= BAND_COLUMNS_MAX && !prefers_groups(self)) {
        clear_columns(self);
        for (uint32_t i = 0; i < self->shards.count; i++) add_column(self, &self->shards.items[i]);
        if (bands_fit_columns(self)) return;
    }
    bands_fit_groups(self);
}

static void survey(Bands *self)
{
    const Trace *trace = self->model->trace;
    if (figure_lists(self->input, "hide", "slots") || (trace && trace_header(trace)->level == 0))
        self->has_bar = false;
    bands_find_anchor(self);
    bands_find_sides(self);
    bands_find_link_faults(self);
    bands_find_groups(self);
    bands_find_reach(self);
    bands_read_caption(self);
    bands_find_conditions(self);
}

/* The parts are drawn in the order of their importance, since the last ones may find no words left. */
static void draw_cluster(Bands *self)
{
    Diagram *diagram = self->diagram;
    FigureText title = {""};
    uint32_t zoom;
    if (!figure_number(self->input, "zoom", 2 * SLOT_COUNT - 1, &zoom) ||
        !fit_zoom(self, zoom, &title))
        fit_all(self);
    const BandShard *first = self->columns[0].shard ? self->columns[0].shard : self->shards.items;
    /* Of several clusters, the first that has a default zoom or a title gives it to the figure. */
    if (diagram->default_zoom == 0) diagram->default_zoom = bands_zoom_of(self, first);
    if (!diagram->zoom_title[0]) memcpy(diagram->zoom_title, title.chars, sizeof(title.chars));
    bands_draw_frames(self);
    for (uint32_t i = 0; i < self->band_count; i++) bands_draw_bar(self, &self->bands[i]);
    if (self->is_grouped) bands_draw_groups(self);
    bands_draw_ribbons(self);
    bands_draw_links(self);
    bands_draw_key_arrows(self);
    bands_draw_nodes(self);
    bands_draw_footer(self);
    bands_draw_slot_counts(self);
    bands_draw_notes(self);
    bands_draw_arrows(self);
    if (self->is_grouped) bands_draw_key(self);
    bands_draw_subtitles(self);
    bands_label_ranges(self);
    bands_label_plan(self);
    if (!self->is_grouped) bands_draw_key(self);
}

static void destroy(Bands *self)
{
    for (uint32_t i = 0; i < self->band_count; i++) vantages_deinit(&self->bands[i].vantages);
    array_deinit(NULL, &self->members);
    array_deinit(NULL, &self->shards);
    array_deinit(NULL, &self->ranges);
    array_deinit(NULL, &self->planned);
    migration_group_deinit(&self->migration);
    array_deinit(NULL, &self->sides);
    array_deinit(NULL, &self->faults);
    array_deinit(NULL, &self->taken);
    array_deinit(NULL, &self->opaque_ribbons);
    mem_free(NULL, self, sizeof(*self));
}

/* --- all clusters --- */

static uint32_t places_across(Rect frame)
{
    return (uint32_t)fmaxf(frame.w / CLUSTER_WIDTH, 1);
}

/* Returns a bit for each cluster that gets its own frame; the others share one. Clusters with a fault are preferred. */
static uint64_t choose_clusters(const FigureInput *input, Rect frame, const uint8_t *group_of,
                                uint32_t count)
{
    const Model *model = input->model;
    uint16_t island_of[CLUSTER_GROUPS_MAX] = {0}; /* by cluster: 1 + a side that it is on */
    uint64_t faulty = 0, chosen = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint8_t group = group_of[host];
        uint16_t island = (uint16_t)(model->hosts.items[host].island + 1);
        if (group >= CLUSTER_GROUPS_MAX) continue;
        if (island_of[group] == 0) island_of[group] = island;
        if (island != island_of[group] || model->state.hosts.items[host].status == PROCESS_DEAD)
            bitset_add(&faulty, group);
    }
    uint32_t places = places_across(frame) * (uint32_t)(frame.h / CLUSTER_HEIGHT /
                                                        (model->islands.count > 1 ? 2.0F : 1.0F));
    uint32_t most = count <= 2 || count <= places ? count : places > 2 ? places - 1 : 1;
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t group = 0; group < count && group < CLUSTER_GROUPS_MAX; group++) {
            if (bitset_count(&chosen, 1) < most && (turn == 1 || bitset_has(&faulty, group)))
                bitset_add(&chosen, group);
        }
    }
    return chosen;
}

/* Returns the part of `frame` for cluster `index` of `count`. Clusters stand side by side as far as they fit. */
static Rect frame_of(Rect frame, uint32_t index, uint32_t count)
{
    uint32_t most = places_across(frame), rows = (count + most - 1) / most;
    uint32_t across = (count + rows - 1) / rows, row = index / across;
    float height = floorf((frame.h + CLUSTER_GAP) / (float)rows);
    return rect_column(
        (Rect){frame.x, frame.y + (float)row * height, frame.w, height - CLUSTER_GAP},
        index % across, across, CLUSTER_GAP);
}

void bands_draw(Diagram *diagram, const FigureInput *input, Rect frame, bool is_overview)
{
    uint8_t group_of[HOSTS_MAX];
    uint32_t count = cluster_find_groups(input, group_of);
    diagram->is_dense = true;
    diagram->background = diagram->colors.hull1;
    diagram->palette = figure_palette(input, diagram->colors.name);
    diagram->palette.by_position = !diagram->palette.all_have_hues;
    diagram->palette.pin_count = 0;
    uint64_t chosen = choose_clusters(input, frame, group_of, count);
    uint32_t own = bitset_count(&chosen, 1), places = own + (own < count), place = 0;
    for (uint32_t host = 0; host < input->model->hosts.count; host++) {
        if (group_of[host] < count && !bitset_has(&chosen, group_of[host]))
            group_of[host] = CLUSTER_GROUPS_MAX;
    }
    for (uint32_t group = 0; place < places; group++) {
        if (group < CLUSTER_GROUPS_MAX && !bitset_has(&chosen, group)) continue;
        Bands *self = mem_alloc(NULL, sizeof(*self));
        self->diagram = diagram;
        self->input = input;
        self->model = input->model;
        self->frame = frame_of(frame, place++, places);
        self->words = WORDS_MAX / places;
        if (!input->beats && !input->terminal && !is_overview)
            self->meter = figure_meter_rect(frame);
        self->is_stage = self->meter.w > 0 && !input->model->is_belief &&
                         group < CLUSTER_GROUPS_MAX && !figure_lists(input, "hide", "slots");
        self->is_overview = is_overview;
        self->is_narrow = self->frame.w < NARROW_FRAME;
        if (count > 1)
            self->name = group < CLUSTER_GROUPS_MAX ? bands_text("Cluster %u", group + 1)
                                                    : bands_text("Other clusters");
        for (uint32_t host = 0; host < input->model->hosts.count; host++) {
            if (figure_has_actor(input, (HostId)host) && group_of[host] == group)
                bitset_add(self->hosts, host);
        }
        if (count > 1 && group < CLUSTER_GROUPS_MAX)
            cluster_describe_side(diagram, input->model, self->hosts, group, true);
        bands_find_members(self);
        if (group == CLUSTER_GROUPS_MAX) self->has_bar = false;
        if (self->members.count > 0) {
            survey(self);
            draw_cluster(self);
        }
        destroy(self);
    }
}
