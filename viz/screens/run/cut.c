/* cut.c -- finds the hosts that a drawn line cuts off, and previews the partition; see cut.h. */
#include "viz/screens/run/cut.h"

#include "sim/analysis/facts/sides.h"
#include "viz/figures/cluster/figure.h"
#include "viz/scene/markup.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define STEP_MIN  6.0F  /* px between two points of the line */
#define LINE_MIN  40.0F /* a shorter line is taken for a slip of the hand, and cuts nothing */
#define LOOP_GAP  0.4F  /* a line is a loop if its ends are closer than this part of its length */
#define NAMES_MAX 4U

void cut_clear(Cut *cut)
{
    array_deinit(NULL, &cut->path);
    *cut = (Cut){0};
}

/* --- a drawn line --- */

static float distance(Point a, Point b)
{
    return hypotf(b.x - a.x, b.y - a.y);
}

static bool is_in_polygon(const Point *points, uint32_t count, Point at)
{
    bool is_inside = false;
    for (uint32_t i = 0, k = count - 1; i < count; k = i++) {
        Point a = points[i], b = points[k];
        if ((a.y > at.y) != (b.y > at.y) && at.x < a.x + (b.x - a.x) * (at.y - a.y) / (b.y - a.y))
            is_inside = !is_inside;
    }
    return is_inside;
}

/* An open line continues straight beyond both ends. A point is on its left if it is left of the chord between the ends,
 * except within the area between the line and that chord, where the sides are swapped. */
static bool is_on_side(const Cut *cut, Point at, bool is_loop)
{
    Point a = cut->path.items[0], b = cut->path.items[cut->path.count - 1];
    bool is_left = !is_loop && (b.x - a.x) * (at.y - a.y) < (b.y - a.y) * (at.x - a.x);
    return is_left != is_in_polygon(cut->path.items, cut->path.count, at);
}

/* A client is cut off only if the line itself passes it, and not by the line's continuation. */
static void remove_distant_clients(Cut *cut, const Diagram *still)
{
    Point a = cut->path.items[0], b = cut->path.items[cut->path.count - 1];
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        Point at = rect_center(object->bounds);
        float along = (at.x - a.x) * (b.x - a.x) + (at.y - a.y) * (b.y - a.y);
        if (object->kind == OBJECT_CLIENT && diagram_is_host(object) &&
            (along < 0 || along > distance(a, b) * distance(a, b)))
            bitset_remove(cut->side, object->host);
    }
}

/* A replica that the figure does not draw stays with its primary. */
static void add_hidden_replicas(Cut *cut, const uint64_t *drawn, const Model *model)
{
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        HostId primary = figure_host_of(model, model->hosts.items[host].primary);
        if (!bitset_has(drawn, host) && primary != HOST_NONE && bitset_has(cut->side, primary))
            bitset_add(cut->side, host);
    }
}

void cut_extend(Cut *cut, Point at, const Diagram *still, const Model *model)
{
    uint64_t drawn[BITSET_WORDS_HOSTS] = {0};
    float length = 0;
    if (cut->path.count > 0 && distance(cut->path.items[cut->path.count - 1], at) < STEP_MIN)
        return;
    array_push(NULL, &cut->path, at);
    for (uint32_t i = 1; i < cut->path.count; i++)
        length += distance(cut->path.items[i - 1], cut->path.items[i]);
    bool is_loop = distance(cut->path.items[0], at) < LOOP_GAP * length;
    memset(cut->side, 0, sizeof(cut->side));
    for (uint32_t i = 0; length >= LINE_MIN && i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!diagram_is_host(object) || bitset_has(drawn, object->host)) continue;
        bitset_add(drawn, object->host);
        if (is_on_side(cut, rect_center(object->bounds), is_loop))
            bitset_add(cut->side, object->host);
    }
    bool is_larger =
        2 * bitset_count(cut->side, BITSET_WORDS_HOSTS) > bitset_count(drawn, BITSET_WORDS_HOSTS);
    for (uint32_t i = 0; is_larger && !is_loop && i < BITSET_WORDS_HOSTS; i++)
        cut->side[i] ^= drawn[i];
    if (!is_loop) remove_distant_clients(cut, still);
    add_hidden_replicas(cut, drawn, model);
}

/* --- clicks --- */

void cut_toggle(Cut *cut, HostId host)
{
    if (bitset_has(cut->side, host)) bitset_remove(cut->side, host);
    else bitset_add(cut->side, host);
}

void cut_toggle_zone(Cut *cut, const Model *model, HostId host)
{
    const HostState *hosts = model->state.hosts.items;
    bool is_in = bitset_has(cut->side, host);
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (strcmp(hosts[i].zone, hosts[host].zone) == 0 && bitset_has(cut->side, i) == is_in)
            cut_toggle(cut, (HostId)i);
    }
}

void cut_toggle_label(Cut *cut, Point at, const Diagram *still, const Model *model)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *label = &still->objects.items[i];
        if (strcmp(label->name, CLUSTER_ZONE) != 0 || !rect_contains(label->bounds, at)) continue;
        for (uint32_t host = 0; host < model->hosts.count; host++) {
            if (strcmp(model->state.hosts.items[host].zone, label->value) != 0) continue;
            cut_toggle_zone(cut, model, (HostId)host);
            return;
        }
    }
}

/* --- the preview --- */

bool cut_is_ready(const Cut *cut, const Model *model)
{
    uint32_t count = bitset_count(cut->side, BITSET_WORDS_HOSTS);
    return count > 0 && count < model->hosts.count;
}

void cut_append_names(const Cut *cut, const Model *model, Text *out)
{
    uint32_t count = bitset_count(cut->side, BITSET_WORDS_HOSTS), written = 0;
    uint32_t named = count > NAMES_MAX ? NAMES_MAX - 1 : count;
    for (uint32_t host = 0; host < model->hosts.count && written < named; host++) {
        if (!bitset_has(cut->side, host)) continue;
        written++;
        text_append(out, "%s*%s*",
                    written == 1       ? ""
                    : written == count ? " and "
                                       : ", ",
                    model->state.hosts.items[host].name);
    }
    if (named < count) text_append(out, " and %u more", count - named);
}

/* Counts the voters on the other side of the cut, in counts[0], and on the chosen side. If a partition already divides
 * a side, its largest group counts. Only owners of slots are asked, since a replaced primary may still count itself. */
static void count_voters(const Cut *cut, const Model *model, VoterCount counts[2])
{
    uint16_t side_of[HOSTS_MAX];
    uint64_t asked[2 * BITSET_WORDS_HOSTS] = {0};
    for (uint32_t host = 0; host < model->hosts.count; host++)
        side_of[host] =
            (uint16_t)(2 * model->hosts.items[host].island + bitset_has(cut->side, host));
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        HostId owner = model->holder_host[slot];
        if (owner == HOST_NONE || bitset_has(asked, side_of[owner]) ||
            !state_runs_node(&model->state.hosts.items[owner]))
            continue;
        bitset_add(asked, side_of[owner]);
        VoterCount count = sides_count_voters(&model->state, side_of, owner);
        if (count.present >= counts[side_of[owner] % 2].present) counts[side_of[owner] % 2] = count;
    }
}

/* Returns the name of the zone whose hosts are exactly the side, or NULL. */
static const char *whole_zone(const Cut *cut, const Model *model)
{
    const HostState *hosts = model->state.hosts.items;
    const char *zone = hosts[bitset_next(cut->side, HOSTS_MAX, 0)].zone;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if ((strcmp(hosts[host].zone, zone) == 0) != bitset_has(cut->side, host)) return NULL;
    }
    return zone[0] ? zone : NULL;
}

void cut_describe(const Cut *cut, const Model *model, Text *who, Text *voters)
{
    if (!cut_is_ready(cut, model)) {
        bool has_zones = model->hosts.count > 0 && model->state.hosts.items[0].zone[0];
        if (cut->is_choosing)
            text_append(who, "Choose one side: click its nodes%s, or draw a line.",
                        has_zones ? " or its zone" : "");
        else text_append(who, "Draw a line between the nodes, or a loop around some.");
        text_append(voters, cut->is_choosing
                                ? "Tab and Enter also choose nodes. Esc cancels the cut."
                                : "Esc cancels the cut.");
        return;
    }
    text_append(who, cut->is_one_way ? "Drop all packets from " : "Cut off ");
    const char *zone = whole_zone(cut, model);
    if (zone) {
        char name[ZONE_NAME_SIZE];
        model_zone_name(zone, name);
        markup_escape(name, who);
    } else {
        cut_append_names(cut, model, who);
    }
    text_append(who, cut->is_one_way ? " to the others." : ".");
    if (cut->is_choosing) text_append(who, " Press **X** to cut now.");
    VoterCount counts[2] = {{0}};
    count_voters(cut, model, counts);
    VoterCount own = counts[1], other = counts[0];
    uint32_t all = own.all > 0 ? own.all : other.all;
    if (all == 0) return;
    text_append(voters, "This side has %u of %u primaries, the other side %u. ", own.present, all,
                other.present);
    text_append(voters, own.has_quorum     ? "This side has the **majority**."
                        : other.has_quorum ? "This side has **no majority**."
                                           : "**Neither side has a majority.**");
}

void cut_draw(DrawList *list, const Cut *cut, const Diagram *still)
{
    Color color = still->palette.theme->danger_text;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (!diagram_is_host(object) || !bitset_has(cut->side, object->host)) continue;
        float gap = fminf(object->bounds.w / 8, 8);
        draw_rect(list, rect_inset(object->bounds, -gap, -gap), 2 * gap, color_alpha(color, 0.25F),
                  stroke_solid(color, fminf(gap, 3)));
    }
    if (cut->path.count > 1)
        draw_polyline(list, cut->path.items, cut->path.count, stroke_dashed(color, 3, 10, 8));
}
