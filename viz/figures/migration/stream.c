/* stream.c -- draws show = "stream": how far the target's copy lags behind the source in an atomic migration. */
#include "viz/figures/migration/parts.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define PIPE_RADIUS 37.0f
#define WIDE_PIPE   340.0f /* from this width on, the longer texts about the target's lag fit */

/* --- reading the trace --- */

static bool differs(const MigrationKey *key)
{
    return key->state[SIDE_SOURCE] != key->state[SIDE_TARGET] ||
           strcmp(key->values[SIDE_SOURCE].chars, key->values[SIDE_TARGET].chars) != 0;
}

static bool is_waiting(const Exchange *exchange, const void *context)
{
    const MigrationScene *scene = context;
    return exchange->ended == 0 && exchange->client == scene->traffic.client &&
           exchange->node == scene->migration.hosts[SIDE_SOURCE];
}

void migration_find_stream(MigrationScene *scene)
{
    const FigureInput *input = scene->input;
    const AtomicModel *atomic = scene->migration.atomic;
    MigrationStream *stream = &scene->stream;
    TraceText name;
    /* The rest of this request follows the switch, which the figure does not show yet. */
    if (input->request && input->request->has_changed) {
        stream->waiting = (Chain){{scene->traffic.requests.items[0]}, 1};
        stream->waiting.items[0].has_reply = false;
        scene->traffic.requests.count = 0;
    }
    if (!figure_lists(input, "show", "stream") || scene->keys.count == 0) return;
    stream->key = figure_option(input, "key", 0, &name) ? migration_keys_need(&scene->keys, name)
                                                        : scene->keys.items;
    if (!stream->key || !atomic || atomic->released != SIM_TIME_NEVER ||
        figure_node_look(input->model, atomic->source).is_down)
        return;
    stream->is_paused = atomic->paused != SIM_TIME_NEVER;
    stream->is_open = atomic->copied != SIM_TIME_NEVER && atomic->takes < ATOMIC_DONE &&
                      !scene->keys.is_partial &&
                      !figure_node_look(input->model, atomic->target).is_down;
    for (uint32_t i = 0; i < scene->keys.count; i++) {
        if (differs(&scene->keys.items[i]) && stream->behind++ == 0)
            stream->next = &scene->keys.items[i];
    }
    if (!stream->is_paused) return;
    ExchangeQuery query = {input->scene.seq, input->model->state.seq, true, is_waiting, scene};
    stream->waiting.count =
        exchanges_last(input->index, &input->model->state, &query, stream->waiting.items, 2);
    if (stream->waiting.count > 0) scene->traffic.requests.count = 0;
}

static bool has_snapshot(const MigrationScene *scene)
{
    return scene->migration.atomic->takes >= ATOMIC_FOLLOWS;
}

void migration_stream_note(const MigrationScene *scene, Side side, char *note, size_t size)
{
    const MigrationStream *stream = &scene->stream;
    bool is_wide = scene->layout.cards[side].w >= WIDE_PIPE;
    if (side == SIDE_SOURCE && stream->is_paused) {
        unsigned seconds =
            (unsigned)((scene->input->model->time - scene->migration.atomic->paused) / SIM_SEC);
        description_add_text(&scene->diagram->description, TOPIC_NODES,
                             seconds > 0 ? "%s has paused writes for %u s."
                                         : "%s has paused writes.",
                             migration_name(scene, side), seconds);
        if (is_wide && seconds > 0) snprintf(note, size, "paused for %u s", seconds);
        else snprintf(note, size, "%spaused", is_wide ? "writes " : "");
    } else if (side == SIDE_TARGET && stream->is_open && has_snapshot(scene)) {
        if (stream->behind > 0) snprintf(note, size, "behind");
        else if (stream->is_paused) snprintf(note, size, "exact%s", is_wide ? " copy" : "");
    }
}

/* --- the cards --- */

static void draw_rows(const MigrationScene *scene, Side side)
{
    const MigrationKey *key = scene->stream.key;
    const Rect *cards = scene->layout.cards;
    HostId host = scene->migration.hosts[side];
    Rect row = scene->grid.room;
    row.h = fminf((row.h - scene->grid.gap - 5) / 2, 54);
    Point source = rect_center(row);
    row.x += cards[side].x - cards[SIDE_SOURCE].x;
    row.y += cards[side].y - cards[SIDE_SOURCE].y;
    bool exists = key->state[side] == KEY_SHOWN;
    KeyLook look = {
        host, key->name.chars, .value = exists ? key->values[side].chars : NULL,
        .state = key->state[side],
        .on = diagram_card_text(scene->diagram, figure_node_look(scene->input->model, host)).on};
    bool is_named = exists && figure_names(scene->input, look.value);
    if (is_named || key->is_new[side]) look.state = KEY_HIGHLIGHTED;
    if (is_named && side == SIDE_TARGET && key->state[SIDE_SOURCE] == KEY_SHOWN && differs(key))
        look.state = KEY_STALE;
    DiagramObject *object = diagram_key(scene->diagram, look, row);
    migration_describe_key(scene, look, look.name);
    if (key->is_imported[side] && key->is_new[side]) {
        object->entrance = ENTRANCE_FLY;
        object->origin = scene->stream.is_open ? rect_center(scene->layout.middle) : source;
    }
    if (scene->keys.count == 1) return;

    char label[40] = "";
    uint32_t others = scene->keys.counts.stored[side] - exists;
    if (others > 0)
        snprintf(label, sizeof(label), "%u%s more %s", others, scene->keys.is_partial ? "+" : "",
                 others == 1 ? "key" : "keys");
    object = diagram_key(scene->diagram,
                         (KeyLook){host, "", label, .state = others > 0 ? KEY_SHOWN : KEY_ABSENT,
                                   .is_stack = others > 1, .on = look.on},
                         (Rect){row.x, rect_bottom(row) + scene->grid.gap, row.w - 5, row.h});
    snprintf(object->value, sizeof(object->value), "%s", label);
    migration_describe_key(scene, (KeyLook){host, .state = KEY_SHOWN}, label);
}

void migration_draw_values(const MigrationScene *scene)
{
    draw_rows(scene, SIDE_SOURCE);
    draw_rows(scene, SIDE_TARGET);
}

/* --- the pipe --- */

static void draw_contents(const MigrationScene *scene, Point at, bool is_wide)
{
    const MigrationKey *key = scene->stream.next;
    if (!key) {
        PillLook grant = {.kind = PILL_REPLY, .text = "grant", .align = ALIGN_CENTER};
        if (scene->migration.atomic->gives != ATOMIC_GRANTS) return;
        diagram_pill(scene->diagram, grant, at);
        migration_describe_across(scene, SIDE_SOURCE, grant, "at the end of the stream");
        return;
    }
    KeyLook look = {HOST_NONE, key->name.chars, .state = KEY_HIGHLIGHTED,
                    .is_stack = scene->stream.behind > 1};
    if (has_snapshot(scene))
        look.value =
            key->state[SIDE_SOURCE] == KEY_SHOWN ? key->values[SIDE_SOURCE].chars : "(nil)";
    float width = fminf(diagram_key_width(scene->diagram, look) + 16, scene->layout.middle.w - 40);
    float height = is_wide ? KEY_HEIGHT : KEY_HEIGHT_TWO_LINES;
    DiagramObject *object = diagram_key(scene->diagram, look,
                                        (Rect){at.x - width / 2, at.y - height / 2, width, height});
    object->entrance = ENTRANCE_FLY;
    object->origin = rect_center(scene->grid.room);
}

void migration_draw_stream(const MigrationScene *scene)
{
    Diagram *diagram = scene->diagram;
    Rect middle = scene->layout.middle;
    Point at = rect_center(middle);
    uint32_t behind = scene->stream.behind;
    bool is_wide = middle.w >= WIDE_PIPE;
    bool is_snapshot = !has_snapshot(scene) || (behind == 0 && !scene->stream.is_paused);
    TextStyle style = {is_wide ? TEXT_SIZE_LABEL : TEXT_SIZE_SMALL, WEIGHT_BOLD,
                       .align = ALIGN_CENTER};
    char status[48];
    if (behind > 0)
        snprintf(status, sizeof(status), "%u %s%s under way", behind,
                 is_snapshot ? "key" : "change", behind == 1 ? "" : "s");
    else
        snprintf(status, sizeof(status), "%s",
                 is_snapshot ? "every key is copied" : "no change is left");
    description_add_text(&diagram->description, TOPIC_KEYS,
                         "The %s from %s to %s is labelled \"%s\".",
                         is_snapshot ? "snapshot" : "stream", migration_name(scene, SIDE_SOURCE),
                         migration_name(scene, SIDE_TARGET), status);
    if (scene->layout.is_portrait) {
        style.size = TEXT_SIZE_SMALL;
        diagram_label(diagram, rect_center(scene->layout.counts), style, "%s", status);
        return;
    }
    diagram_label(diagram, (Point){at.x, at.y + PIPE_RADIUS + 26}, style, "%s", status);
    style.weight = WEIGHT_MEDIUM;
    style.color = diagram->colors.text2;
    diagram_label(diagram, (Point){at.x, at.y - PIPE_RADIUS - 24}, style, "%s",
                  is_snapshot ? "snapshot" : "stream of changes");
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "stream");
    for (int edge = -1; edge <= 1; edge += 2) {
        float y = at.y + (float)edge * PIPE_RADIUS;
        draw_line(&diagram->list, (Point){middle.x, y}, (Point){rect_right(middle), y},
                  stroke_round(diagram->colors.text3, 3));
    }
    diagram_arrow(diagram, 0, (Point[]){{middle.x - 8, at.y}, {rect_right(middle) + 8, at.y}}, 2,
                  (ArrowStyle){.color = diagram->colors.text3, .is_dashed = true});
    draw_contents(scene, at, is_wide);
}

/* --- writes that wait --- */

float migration_draw_gate(const MigrationScene *scene)
{
    Diagram *diagram = scene->diagram;
    Rect card = scene->layout.cards[SIDE_SOURCE], strip = scene->layout.strips[SIDE_SOURCE];
    Rect gate = {card.x, strip.y + 4, strip.x - card.x - 6, card.y - strip.y - 8};
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "waiting");
    symbol_availability(diagram, gate, RANGE_PAUSED, diagram->colors.text3);
    diagram_flag(diagram, HOST_NONE, FLAG_NOTICE, "waiting", rect_center(gate), ALIGN_CENTER);
    return gate.y;
}
