/* cards.c -- draws the source and the target of a migration as two boxes (*cards*) with their roles, slot states and
 * redirect rules, and the slot above its owner. */
#include "viz/figures/migration/parts.h"

#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define STRIPES_WIDTH 34.0f
#define RULE_SIZE     64

static const char *const marks[SIDE_COUNT] = {"MIGRATING", "IMPORTING"};

/* --- the slot --- */

static void name_slots(const Migration *migration, char *label, size_t size)
{
    if (migration->slot_count == 1) snprintf(label, size, "slot %u", migration->slot);
    else snprintf(label, size, "%s slots", count_text(migration->slot_count).chars);
}

static bool is_leaving(const Migration *migration)
{
    if (migration->owner != migration->hosts[SIDE_SOURCE]) return false;
    if (!migration->atomic) return migration->is_marked[SIDE_SOURCE];
    return migration->atomic->released == SIM_TIME_NEVER &&
           migration->atomic->takes != ATOMIC_FAILED;
}

static void draw_owned_strip(const MigrationScene *scene, Side side)
{
    const Migration *migration = &scene->migration;
    Rect strip = scene->layout.strips[side], card = scene->layout.cards[side];
    NodeLook owner = figure_node_look(scene->input->model, migration->owner);
    char label[48];
    name_slots(migration, label, sizeof(label));
    bool is_below = strip.y > card.y;
    diagram_funnel(scene->diagram, owner.host, owner.shard,
                   (Rect){strip.x, strip.y, strip.w, is_below ? 0 : strip.h},
                   (Rect){strip.x + strip.w * 0.2f, is_below ? rect_bottom(card) - 1 : card.y + 1,
                          strip.w * 0.6f, 0});
    diagram_range(scene->diagram,
                  (RangeLook){.host = owner.host,
                              .first = migration->slot,
                              .last = migration->last_slot,
                              .shard = owner.shard,
                              .state = owner.is_down ? RANGE_NOT_SERVED : RANGE_OWNED,
                              .label = label,
                              .align = ALIGN_CENTER},
                  strip);
    TextStyle style = {.size = TEXT_SIZE_SMALL, .is_mono = true};
    float spare = (strip.w - diagram_text_width(scene->diagram, style, label)) / 2 - 10;
    float width = spare < STRIPES_WIDTH ? spare : STRIPES_WIDTH;
    if (!is_leaving(migration) || owner.is_down || width < 8) return;
    uint16_t hue = figure_node_look(scene->input->model, migration->hosts[SIDE_TARGET]).shard;
    symbol_stripes(scene->diagram, rect_take_left(&strip, width), hue);
    symbol_stripes(scene->diagram, rect_take_right(&strip, width), hue);
}

/* Draws an outline of the migrating slot above the target, while the target is importing it but does not own it yet. */
static void draw_expected_strip(const MigrationScene *scene)
{
    const Migration *migration = &scene->migration;
    bool is_expected =
        migration->atomic ? is_leaving(migration) : migration->is_marked[SIDE_TARGET];
    if (!is_expected || migration->owner == migration->hosts[SIDE_TARGET]) return;
    if (scene->input->is_question) return;
    if (scene->traffic.third != HOST_NONE && !scene->layout.is_portrait) return;
    NodeLook target = figure_node_look(scene->input->model, migration->hosts[SIDE_TARGET]);
    const char *label = "not the owner yet";
    if (diagram_text_width(scene->diagram, (TextStyle){.size = TEXT_SIZE_SMALL}, label) + 8 >
        scene->layout.strips[SIDE_TARGET].w)
        label = "not here yet";
    DiagramObject *object = diagram_range(scene->diagram,
                                          (RangeLook){.host = target.host,
                                                      .first = migration->slot,
                                                      .last = migration->last_slot,
                                                      .shard = target.shard,
                                                      .state = RANGE_PLANNED,
                                                      .label = label,
                                                      .is_prose = true,
                                                      .align = ALIGN_CENTER},
                                          scene->layout.strips[SIDE_TARGET]);
    object->id++; /* or the animation would confuse this outline with the migrating slot */
}

/* --- what a node does with requests for the slot (docs/protocol.md §9.4) --- */

static const char *atomic_rule(const MigrationScene *scene, Side side)
{
    const AtomicModel *atomic = scene->migration.atomic;
    if (atomic->released != SIM_TIME_NEVER) return NULL;
    if (side == SIDE_TARGET) return is_leaving(&scene->migration) ? "It only stores copies." : NULL;
    bool is_paused = atomic->gives == ATOMIC_PAUSES || atomic->gives == ATOMIC_GRANTS;
    return is_paused ? "Writes wait for the switch." : "It still serves every key.";
}

static const char *migrating_rule(const MigrationScene *scene)
{
    const Chain *requests = &scene->traffic.requests;
    bool is_split = requests->count > 0 && strcmp(requests->items[0].reply, "TRYAGAIN") == 0;
    return is_split ? "Only some keys here? TRYAGAIN." : "Key not here? It replies ASK.";
}

static void find_rule(const MigrationScene *scene, Side side, char rule[RULE_SIZE])
{
    const Migration *migration = &scene->migration;
    const Model *model = scene->input->model;
    const HostState *host = &model->state.hosts.items[migration->hosts[side]];
    bool claims = migration_claims(model, migration->hosts[side], migration->slot);
    bool is_marked = migration->is_marked[side];
    bool is_plain = figure_lists(scene->input, "hide", "ask");
    const char *text = migration->atomic ? atomic_rule(scene, side) : NULL;
    RequestResult result = claims || is_marked ? observed_result(host, ACCESS_WRITE)
                                               : observed_admission(host, ACCESS_WRITE);
    if (host->status == PROCESS_IS_FROZEN) text = "It is frozen.";
    else if (host->status != PROCESS_RUNNING) text = "It is down.";
    else if (migration->began == 0 && !claims) text = "";
    else if (result != RESULT_SERVED && !(text && result == RESULT_PAUSED)) text = NULL;
    else if (!text && claims && is_marked && side == SIDE_SOURCE)
        text = is_plain ? "It serves the keys it still has." : migrating_rule(scene);
    else if (!text && claims) text = "It serves every request.";
    else if (!text && is_marked && side == SIDE_TARGET)
        text = is_plain ? "It expects redirected clients." : "It serves only after ASKING.";
    else if (!text) text = "It replies MOVED.";
    if (text) snprintf(rule, RULE_SIZE, "%s", text);
    else snprintf(rule, RULE_SIZE, "It %s.", service_predicate(result));
}

/* --- cards --- */

static const char *role_of(const Migration *migration, Side side)
{
    if (migration->owner == migration->hosts[side]) return "owner";
    if (side == SIDE_TARGET) return "target";
    return migration->began > 0 ? "old owner" : "source";
}

static void draw_card(const MigrationScene *scene, Side side)
{
    Diagram *diagram = scene->diagram;
    const Migration *migration = &scene->migration;
    const Model *model = scene->input->model;
    NodeLook look = figure_node_look(model, migration->hosts[side]);
    Rect card = scene->layout.cards[side];
    bool has_mark = migration->is_marked[side] &&
                    !(migration->taken > 0 && figure_lists(scene->input, "show", "epochs"));
    bool is_new = has_mark && migration->marked[side] > scene->input->begin.seq;
    char note[40] = "", rule[RULE_SIZE];
    if (has_mark) snprintf(note, sizeof(note), "%s", marks[side]);
    else if (migration->taken > 0 && !look.is_down && !figure_lists(scene->input, "hide", "epochs"))
        snprintf(note, sizeof(note), "epoch %s",
                 count_text(model->hosts.items[look.host].epoch).chars);

    if (note[0])
        description_add_text(&diagram->description, TOPIC_NODES,
                             has_mark ? "%s marks the slot as %s." : "%s has %s.", look.name, note);
    if (look.is_down)
        description_add_text(&diagram->description, TOPIC_NODES, "%s is down.", look.name);
    migration_stream_note(scene, side, note, sizeof(note));
    is_new |= side == SIDE_SOURCE && scene->stream.is_paused;

    /* A new MIGRATING or IMPORTING state, or a pause of writes, is highlighted if it fits beside name and role. */
    const char *role = role_of(migration, side);
    float taken =
        diagram_text_width(diagram, (TextStyle){.size = 28, .weight = WEIGHT_BOLD}, look.name) +
        diagram_text_width(diagram, (TextStyle){0}, role) + 2 * CARD_INSET + 24;
    bool has_flag = is_new && taken + diagram_flag_width(diagram, FLAG_NOTICE, note) <= card.w;
    diagram_card(diagram, look, card, role, has_flag ? "" : note);
    if (has_flag)
        diagram_flag(diagram, look.host, FLAG_NOTICE, note,
                     (Point){rect_right(card) - CARD_INSET, card.y + 30}, ALIGN_RIGHT);

    if (!scene->layout.has_rules || scene->input->is_question) return;
    find_rule(scene, side, rule);
    TextStyle style = diagram_card_text(diagram, look);
    style.weight = is_new ? WEIGHT_BOLD : WEIGHT_MEDIUM;
    if (scene->layout.is_portrait) style.size = TEXT_SIZE_SMALL;
    if (diagram_text_width(diagram, style, rule) > card.w - 2 * CARD_INSET) {
        style.size = TEXT_SIZE_SMALL;
        style.weight = WEIGHT_MEDIUM;
    }
    if (diagram_text_width(diagram, style, rule) > card.w - CARD_INSET - 8) return;
    Point at = {card.x + CARD_INSET,
                rect_bottom(card) - (scene->layout.is_portrait ? 22.0f : 27.0f)};
    diagram_label(diagram, at, style, "%s", rule)->id += side;
    if (rule[0] && !look.is_down)
        description_add_text(&diagram->description, TOPIC_NODES, "The note on %s reads: %s",
                             look.name, rule);
}

void migration_draw_cards(const MigrationScene *scene)
{
    Side owner = migration_side(&scene->migration, scene->migration.owner);
    draw_expected_strip(scene);
    if (owner != SIDE_COUNT) draw_owned_strip(scene, owner);
    draw_card(scene, SIDE_SOURCE);
    draw_card(scene, SIDE_TARGET);
}
