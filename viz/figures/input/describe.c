/* describe.c -- see describe.h. */
#include "viz/figures/input/describe.h"
#include "viz/scene/request_path.h"

#include <stdio.h>

#define RANGES_NAMED 3U /* of a node with more ranges, only the number of slots is stated */

const char *describe_host(const Model *model, HostId host)
{
    if (host == ADDED_CLIENT) return "the " ADDED_CLIENT_NAME;
    return host < model->state.hosts.count ? model->state.hosts.items[host].name : "redis-cli";
}

static void state_node(Diagram *diagram, Topic topic, const DiagramObject *node, const char *verb,
                       const char *plural, const char *object)
{
    description_add(&diagram->description,
                    (Statement){topic, node->name, verb, plural, .object = object});
}

static void state_role(Diagram *diagram, const Model *model, const DiagramObject *node)
{
    HostId primary = figure_current_host_of(model, model->hosts.items[node->host].primary);
    Topic topic = diagram->description.has_roles_last ? TOPIC_BACKGROUND : TOPIC_NODES;
    bool has_primary = primary != HOST_NONE && diagram_find(diagram, OBJECT_NODE, primary, NULL);
    if (node->state == NODE_REPLICATES && has_primary)
        state_node(diagram, topic, node, "is a replica of", "are replicas of",
                   describe_host(model, primary));
    else if (node->state == NODE_REPLICATES)
        state_node(diagram, topic, node, "is a replica", "are replicas", NULL);
    else if (!state_in_cluster(&model->state.hosts.items[node->host]))
        state_node(diagram, topic, node, "is a server", "are servers", NULL);
    else if (node->state == NODE_OWNS_SLOTS)
        state_node(diagram, topic, node, "is a primary", "are primaries", NULL);
    else state_node(diagram, topic, node, "has no slots", "have no slots", NULL);
}

void describe_nodes(Diagram *diagram, const FigureInput *input)
{
    const Model *model = input->model;
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *node = &diagram->objects.items[i];
        if (node->kind != OBJECT_NODE || node->zoom > 0 || node->host >= model->hosts.count)
            continue;
        if (node->state & NODE_STATE_DOWN)
            state_node(diagram, TOPIC_NODES, node, "is down", "are down", NULL);
        else if (node->state & NODE_STATE_UNKNOWN)
            state_node(diagram, TOPIC_NODES, node, "is in an unknown state",
                       "are in an unknown state", NULL);
        else if (figure_lists(input, "hide", "roles") &&
                 state_in_cluster(&model->state.hosts.items[node->host]))
            state_node(diagram, TOPIC_NODES, node, "is a node", "are nodes", NULL);
        else state_role(diagram, model, node);
        if (!(node->state & NODE_STATE_UNKNOWN) && figure_node_look(model, node->host).is_frozen)
            state_node(diagram, TOPIC_NODES, node, "is frozen", "are frozen", NULL);
    }
}

/* Counts the drawn ranges of a host in a state, and adds up their slots. */
static uint32_t count_ranges(const Diagram *diagram, HostId host, uint32_t state, uint32_t *slots)
{
    uint32_t count = 0;
    *slots = 0;
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *range = &diagram->objects.items[i];
        if (range->kind != OBJECT_RANGE || range->host != host || range->state != state) continue;
        count++;
        *slots += range->last_slot + 1U - range->first_slot;
    }
    return count;
}

void describe_ranges(Diagram *diagram, const FigureInput *input)
{
    static const char *const tails[RANGE_SERVED] = {
        [RANGE_OWNED] = "",
        [RANGE_UNREACHABLE] = ", but cannot be reached from the other side",
        [RANGE_NOT_SERVED] = ", but does not serve them"};
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *range = &diagram->objects.items[i];
        if (range->kind != OBJECT_RANGE || range->state >= RANGE_SERVED || !tails[range->state])
            continue;
        char slots[48];
        uint32_t total;
        /* The bar of the owner's own side of a partition says more about this range. */
        if (range->state == RANGE_UNREACHABLE &&
            (count_ranges(diagram, range->host, RANGE_OWNED, &total) > 0 ||
             count_ranges(diagram, range->host, RANGE_NOT_SERVED, &total) > 0))
            continue;
        if (count_ranges(diagram, range->host, range->state, &total) > RANGES_NAMED &&
            range->host != HOST_NONE)
            snprintf(slots, sizeof(slots), "%s slots", count_text(total).chars);
        else if (range->first_slot == range->last_slot)
            snprintf(slots, sizeof(slots), "slot %u", range->first_slot);
        else snprintf(slots, sizeof(slots), "slots %u to %u", range->first_slot, range->last_slot);
        bool has_owner = range->host != HOST_NONE;
        description_add(
            &diagram->description,
            (Statement){diagram->description.has_roles_last ? TOPIC_BACKGROUND : TOPIC_SLOTS,
                        has_owner ? describe_host(input->model, range->host) : "No node", "owns",
                        .object = slots, .tail = has_owner ? tails[range->state] : NULL});
    }
}

void describe_key(Diagram *diagram, const Model *model, KeyLook key)
{
    static const char *const verbs[KEY_LOST + 1][2] = {
        [KEY_SHOWN] = {"has", "have"},
        [KEY_HIGHLIGHTED] = {"has", "have"},
        [KEY_ABSENT] = {"does not have", "do not have"},
        [KEY_MISSED] = {"does not have", "do not have"},
        [KEY_STALE] = {"has the stale value", "have the stale value"},
        [KEY_AT_RISK] = {"cannot reach", NULL},
        [KEY_LOST] = {"has lost", "have lost"}};
    char text[2 * OBJECT_TEXT_SIZE + 4], place[32];
    bool has_value = key.value && key.value[0];
    snprintf(text, sizeof(text), "%s%s%s", key.name, has_value ? " = " : "",
             has_value ? key.value : "");
    const char *host = describe_host(model, key.host);
    Statement statement = {TOPIC_KEYS, host, verbs[key.state][0], verbs[key.state][1],
                           .object = text};
    if (key.state == KEY_AT_RISK) { /* the node has crashed, or does not own the key's slot */
        snprintf(place, sizeof(place), "on %s", host);
        statement.subject = "Clients";
        statement.tail = place;
    }
    description_add(&diagram->description, statement);
}

void describe_keys(Diagram *diagram, const FigureInput *input)
{
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *key = &diagram->objects.items[i];
        if (key->kind == OBJECT_KEY && key->host != HOST_NONE && key->name[0] &&
            key->state <= KEY_LOST && key->state != KEY_ABSENT)
            describe_key(diagram, input->model,
                         (KeyLook){key->host, key->name, .value = key->value,
                                   .state = (KeyStyle)key->state});
    }
}
