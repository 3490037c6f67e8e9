/* path.c -- draws what is between source and target: the arrow of the moving keys, their count, and a new owner. */
#include "viz/figures/migration/parts.h"

#include "sim/trace/record.h"
#include "viz/figures/migration/orders.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define ARC_POINTS  25u
#define OWNER_WIDTH 216.0f /* width of the label for a slot owner other than source and target */

static TextStyle centered(const MigrationScene *scene, Color color)
{
    return (TextStyle){.align = ALIGN_CENTER, .color = color, .width = scene->layout.middle.w + 16};
}

/* Draws the RESTORE from source to target, or the OK that comes back. In portrait the arrows are at the right edge. */
static void draw_message(const MigrationScene *scene, uint64_t seq, bool is_reply)
{
    const MigrationLayout *layout = &scene->layout;
    Rect middle = layout->middle;
    float y = layout->path_y - (is_reply ? 0 : LANE_GAP + 4);
    Point ends[] = {{middle.x, y}, {rect_right(middle), y}}, at = {rect_center(middle).x, y};
    PillLook look = {seq, is_reply ? PILL_REPLY : PILL_REQUEST, is_reply ? "OK" : "RESTORE",
                     is_reply ? 3 : 2, .align = ALIGN_CENTER};
    if (layout->is_portrait) {
        float x = rect_right(middle) - (is_reply ? 36.0f : 92.0f);
        ends[0] = (Point){x, middle.y + 2};
        ends[1] = (Point){x, rect_bottom(middle) - 2};
        at = is_reply ? (Point){x, layout->guest_y} : (Point){x - 34, rect_bottom(middle) - 44};
        look.size = TEXT_SIZE_SMALL;
    }
    diagram_arrow(scene->diagram, seq, (Point[]){ends[is_reply], ends[!is_reply]}, 2,
                  (ArrowStyle){0});
    diagram_pill(scene->diagram, look, at);
    migration_describe_across(scene, is_reply ? SIDE_TARGET : SIDE_SOURCE, look,
                              "during that MIGRATE");
}

/* The messages of a single MIGRATE: the source sends RESTORE, and deletes its keys after the OK. */
static bool draw_transfer(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    if (!scene->traffic.has_one_transfer || commands->count != 1 || !scene->layout.has_guest ||
        scene->traffic.client != HOST_NONE || scene->traffic.third != HOST_NONE)
        return false;
    const Exchange *migrate = &commands->items[0];
    const WatchedIndex *watched = &scene->input->index->watched;
    uint64_t now = scene->input->model->state.seq;
    KeyState copy = watched_state(watched, migrate->key, scene->migration.hosts[SIDE_TARGET], now);
    KeyState original = watched_state(watched, migrate->key, migrate->node, now);
    if (migrate->node != scene->migration.hosts[SIDE_SOURCE] || copy.seq < migrate->sent ||
        copy.change != KEY_IMPORTED)
        return false;
    if (scene->layout.is_portrait && migrate->end == CLIENT_ERROR)
        return false; /* in portrait, the error reply leaves no room for RESTORE and OK */
    draw_message(scene, copy.seq, false);
    if (original.seq >= copy.seq && original.change == KEY_MIGRATED)
        draw_message(scene, original.seq, true);
    return true;
}

/* Whether the last command is a MIGRATE at the target, which sends keys back to the source. */
static bool moves_keys_back(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    const Exchange *last = commands->count > 0 ? &commands->items[commands->count - 1] : NULL;
    return last && last->node == scene->migration.hosts[SIDE_TARGET] &&
           order_key(last->command, scene->migration.slot, 0).size > 0;
}

/* Draws a message between the source and the target, when they stand side by side. */
static void draw_across(const MigrationScene *scene, Side from, float y, PillLook look)
{
    Rect middle = scene->layout.middle;
    Point ends[] = {{middle.x, y}, {rect_right(middle), y}}, at = {rect_center(middle).x, y};
    if (scene->layout.is_portrait) {
        at = (Point){rect_right(middle) - 56, scene->layout.guest_y};
        ends[0] = (Point){at.x, middle.y + 2};
        ends[1] = (Point){at.x, rect_bottom(middle) - 2};
    }
    look.align = ALIGN_CENTER;
    diagram_arrow(scene->diagram, look.message, (Point[]){ends[from], ends[from == SIDE_SOURCE]}, 2,
                  (ArrowStyle){.is_dashed = look.kind == PILL_ASK});
    diagram_pill(scene->diagram, look, at);
    migration_describe_across(scene, from, look,
                              look.kind == PILL_REPLY ? "as the new owner" : "during that MIGRATE");
}

/* Draws a MIGRATE from the target back to the source, whose RESTORE gets an ASK. Returns false if there is none. */
static bool draw_refused_return(const MigrationScene *scene)
{
    const Chain *commands = &scene->traffic.commands;
    if (!moves_keys_back(scene) || commands->count != 1) return false;
    const Exchange *migrate = &commands->items[0];
    if (migrate->ended == 0) return false;
    TraceRecord record;
    trace_get(scene->input->model->trace, migrate->ended, &record);
    if (record.type != TRACE_CALL_REPLIED ||
        !strstr(figure_text(record.u.CALL_REPLIED.reply).chars, "error: ASK"))
        return false;
    float y = scene->layout.path_y;
    draw_across(scene, SIDE_TARGET, y - LANE_GAP - 4,
                (PillLook){migrate->sent, PILL_REQUEST, .text = "RESTORE"});
    draw_across(scene, SIDE_SOURCE, y, (PillLook){migrate->ended, PILL_ASK, .text = "ASK"});
    return true;
}

/* With show = "claim", draws the message in which the target claims the slot, if the owner changed in this beat. */
static bool draw_claim(const MigrationScene *scene)
{
    const Migration *migration = &scene->migration;
    if (!figure_lists(scene->input, "show", "claim") ||
        migration->taken <= scene->input->begin.seq ||
        migration_claims(scene->input->model, migration->hosts[SIDE_SOURCE], migration->slot))
        return false;
    draw_across(scene, SIDE_TARGET, scene->layout.path_y,
                (PillLook){migration->taken, PILL_REPLY, .text = "claim"});
    return true;
}

static void draw_way(const MigrationScene *scene)
{
    const HostId *hosts = scene->migration.hosts;
    const Model *model = scene->input->model;
    Rect middle = scene->layout.middle;
    float y = scene->layout.path_y;
    bool is_back = moves_keys_back(scene);
    Point ends[] = {{middle.x, y}, {rect_right(middle), y}}, cut = {rect_center(middle).x, y - 8};
    if (scene->layout.is_portrait) {
        if (!scene->layout.has_way) return;
        cut = (Point){scene->layout.way_x, scene->layout.guest_y};
        ends[0] = (Point){cut.x, middle.y + 10};
        ends[1] = (Point){cut.x, rect_bottom(middle) - 10};
    }
    diagram_arrow(scene->diagram, is_back, (Point[]){ends[is_back], ends[!is_back]}, 2,
                  (ArrowStyle){.color = scene->diagram->colors.text3,
                               .is_dashed = counts_held(&scene->keys.counts, SIDE_TARGET) == 0});
    const char *source = migration_name(scene, SIDE_SOURCE),
               *target = migration_name(scene, SIDE_TARGET);
    if (is_back)
        description_add(&scene->diagram->description,
                        (Statement){TOPIC_RESULT, target, "is told to move keys back to",
                                    .object = source, .message = 1});
    if (model_reachable(model, hosts[SIDE_SOURCE], hosts[SIDE_TARGET])) return;
    diagram_partition(scene->diagram,
                      (Rect){cut.x - PARTITION_WIDTH / 2, cut.y - 20, PARTITION_WIDTH, 40});
    description_add_text(&scene->diagram->description, TOPIC_NETWORK,
                         "The network between %s and %s is cut.", source, target);
}

#define COPIED_WIDTH 336.0f /* width needed for the longer text on how many keys the target has */

/* Draws how many keys the target has, in the longest wording that fits. */
static void draw_total(const MigrationScene *scene, Point at, TextStyle style)
{
    const KeyCounts *counts = &scene->keys.counts;
    const HostState *target =
        &scene->input->model->state.hosts.items[scene->migration.hosts[SIDE_TARGET]];
    bool is_copy =
        scene->migration.atomic && scene->migration.taken == 0 && target->status == PROCESS_RUNNING;
    uint32_t total = counts_total(counts);
    uint32_t held = counts->stored[SIDE_TARGET] + counts->at_risk[SIDE_TARGET];
    char text[160];
    int size = snprintf(text, sizeof(text), "%s of %s%s %s", count_text(held).chars,
                        count_text(total).chars, scene->keys.is_partial ? "+" : "",
                        total == 1 ? "key" : "keys");
    snprintf(text + size, sizeof(text) - (size_t)size, " %s %s",
             is_copy && style.width > COPIED_WIDTH ? "copied to" : "on", target->name);
    description_add_text(&scene->diagram->description, TOPIC_KEYS, "%s holds %s of %s%s %s.",
                         target->name, count_text(held).chars,
                         scene->keys.is_partial ? "at least " : "", count_text(total).chars,
                         total == 1 ? "key" : "keys");
    TextStyle whole = style;
    whole.width = 0;
    if (diagram_text_width(scene->diagram, whole, text) > style.width) text[size] = '\0';
    diagram_label(scene->diagram, at, style, "%s", text);
}

static const char *first_name(const MigrationKeys *keys)
{
    for (uint32_t i = 0; i < keys->count; i++) {
        if (keys->items[i].name.chars[0]) return keys->items[i].name.chars;
    }
    return "";
}

/* Draws how many keys have moved and, below that, how many are lost or at risk, or else their names' common prefix. In
 * portrait the number of lost keys replaces the first line. */
static void draw_counts(const MigrationScene *scene)
{
    Diagram *diagram = scene->diagram;
    const MigrationLayout *layout = &scene->layout;
    const KeyCounts *counts = &scene->keys.counts;
    uint32_t lost = counts->lost[SIDE_SOURCE] + counts->lost[SIDE_TARGET];
    uint32_t harmed = lost > 0 ? lost : counts->at_risk[SIDE_SOURCE] + counts->at_risk[SIDE_TARGET];
    if (!counts->is_known || counts_total(counts) == 0) return;
    bool is_high = rect_bottom(layout->middle) - layout->path_y > 90;
    Point at = {rect_center(layout->middle).x, layout->path_y + (is_high ? 44.0f : 26.0f)};
    float below = is_high ? 40.0f : 31.0f;
    TextStyle style = centered(scene, diagram->colors.text2);
    if (layout->is_portrait) {
        bool has_two_lines = scene->prefix > 0 && harmed == 0;
        at = (Point){rect_right(layout->counts),
                     rect_center(layout->counts).y - (has_two_lines ? 13.0f : 0.0f)};
        below = has_two_lines ? 29 : 0;
        style = (TextStyle){TEXT_SIZE_SMALL, .align = ALIGN_RIGHT, .color = style.color,
                            .width = layout->counts.w};
    }
    if (!layout->is_portrait || harmed == 0) draw_total(scene, at, style);
    at.y += below;
    if (harmed > 0) {
        char text[64];
        snprintf(text, sizeof(text), "%s %s %s", count_text(harmed).chars,
                 harmed == 1 ? "key" : "keys", lost > 0 ? "lost" : "at risk");
        diagram_flag(diagram, HOST_NONE, FLAG_WARNING, text, at, style.align);
        description_add_text(&diagram->description, TOPIC_VERDICT, "A warning says \"%s\".", text);
    } else if (scene->prefix > 0) {
        style.color = diagram->colors.text3;
        style.size = TEXT_SIZE_SMALL;
        diagram_label(diagram, (Point){at.x, at.y - 6}, style, "prefix \"%.*s\"",
                      (int)scene->prefix, first_name(&scene->keys));
    }
}

static void draw_handover(const MigrationScene *scene)
{
    Diagram *diagram = scene->diagram;
    Rect from = scene->layout.strips[SIDE_SOURCE], to = scene->layout.strips[SIDE_TARGET];
    float left = rect_right(from) + 10, right = to.x - 10, y = rect_center(from).y;
    float depth = scene->layout.middle.y + 8 - y;
    Point points[ARC_POINTS], at = {(left + right) / 2, y + depth + 30};
    uint32_t count = ARC_POINTS;
    TextStyle style = centered(scene, diagram->colors.text);
    style.weight = WEIGHT_BOLD;
    for (uint32_t i = 0; i < ARC_POINTS; i++) {
        float t = (float)i / (ARC_POINTS - 1), rise = sinf(t * 3.14159265f);
        points[i] = (Point){left + (right - left) * t, y + depth * rise * rise};
    }
    if (scene->layout.is_portrait) { /* the arrow runs down the left margin */
        float x = scene->layout.frame.x - FIGURE_BLEED / 2;
        points[0] = (Point){from.x - 3, y};
        points[1] = (Point){x, y};
        points[2] = (Point){x, rect_center(to).y};
        points[3] = (Point){to.x - 1, points[2].y};
        count = 4;
        at = rect_center(from);
        style.size = TEXT_SIZE_SMALL;
        style.weight = WEIGHT_MEDIUM;
    }
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "former place");
    draw_rect(&diagram->list, rect_inset(from, 1, 1), 0, COLOR_NONE,
              stroke_dashed(diagram->colors.text3, 2, 6, 5));
    uint16_t shard = model_shard_of(scene->input->model, scene->migration.owner);
    diagram_arrow(diagram, 0, points, count,
                  (ArrowStyle){.color = diagram_stroke(diagram, shard), .width = 4});
    diagram_label(diagram, at, style, "the owner changes");
    description_add_text(&diagram->description, TOPIC_RESULT, "The owner changes from %s to %s.",
                         migration_name(scene, SIDE_SOURCE), migration_name(scene, SIDE_TARGET));
}

/* Labels the slot if neither the source nor the target owns it: after a failover, or when no node claims it. */
static void draw_other_owner(const MigrationScene *scene)
{
    const Migration *migration = &scene->migration;
    Rect strip = scene->layout.strips[SIDE_SOURCE];
    TextStyle style = {.size = TEXT_SIZE_SMALL, .align = ALIGN_CENTER, .width = strip.w + 20};
    Point at = rect_center(strip);
    if (style.width < OWNER_WIDTH) { /* in a narrow figure, the label extends towards the middle */
        style = (TextStyle){.size = TEXT_SIZE_SMALL, .width = OWNER_WIDTH};
        at.x = strip.x;
    }
    if (migration->owner == HOST_NONE)
        diagram_label(scene->diagram, at, style, "slot %u: no owner", migration->slot);
    else
        diagram_label(scene->diagram, at, style, "%s owns slot %u",
                      scene->input->model->state.hosts.items[migration->owner].name,
                      migration->slot);
}

void migration_draw_path(const MigrationScene *scene)
{
    const Migration *migration = &scene->migration;
    const Traffic *traffic = &scene->traffic;
    bool is_free =
        traffic->third == HOST_NONE && (traffic->client == HOST_NONE || !traffic->has_operator);
    if (scene->stream.is_open && is_free &&
        model_reachable(scene->input->model, migration->hosts[SIDE_SOURCE],
                        migration->hosts[SIDE_TARGET])) {
        migration_draw_stream(scene);
        return;
    }
    bool has_room = is_free && scene->layout.has_guest, is_portrait = scene->layout.is_portrait;
    bool is_quiet = traffic->requests.count == 0 && traffic->commands.count == 0;
    bool has_message = draw_transfer(scene) ||
                       (has_room && !is_portrait && draw_refused_return(scene)) ||
                       (has_room && (!is_portrait || is_quiet) && draw_claim(scene));
    if (!has_message) draw_way(scene);
    draw_counts(scene);
    if (migration_side(migration, migration->owner) == SIDE_COUNT) draw_other_owner(scene);

    uint64_t since = traffic->requests.count > 0 ? scene->input->begin.seq : scene->input->messages;
    if (migration->taken > since && is_free && scene->layout.has_guest) draw_handover(scene);
}
