/* describe.c -- see describe.h. */
#include "viz/figures/cluster/describe.h"

#include "viz/figures/cluster/bands.h"

#include <string.h>

FigureText cluster_names(const Model *model, const uint64_t *hosts)
{
    uint32_t count = bitset_count(hosts, BITSET_WORDS_HOSTS), named = 0, nodes = 0;
    Text list = {0};
    for (uint32_t host = bitset_next(hosts, HOSTS_MAX, 0); host < model->state.hosts.count;
         host = bitset_next(hosts, HOSTS_MAX, host + 1)) {
        const HostState *process = &model->state.hosts.items[host];
        nodes += process->status != PROCESS_NEVER;
        if (count > DESCRIBED_NODES) continue;
        if (named++ > 0) text_append(&list, "%s", named == count ? " and " : ", ");
        text_append(&list, "%s", process->name);
    }
    FigureText names = named > 0 && list.size < OBJECT_TEXT_SIZE ? bands_text("%s", list.chars)
                       : nodes > 0                               ? bands_count(nodes, "node")
                                                                 : bands_count(count, "client");
    text_deinit(&list);
    return names;
}

/* --- nodes --- */

static void state_group(Diagram *diagram, const Model *model, const uint64_t *hosts,
                        const char *condition)
{
    uint32_t count = bitset_count(hosts, BITSET_WORDS_HOSTS);
    if (count > 0)
        description_add_text(&diagram->description, TOPIC_NODES, "%s %s %s.",
                             cluster_names(model, hosts).chars, count == 1 ? "is" : "are",
                             condition);
}

void cluster_describe_nodes(Diagram *diagram, const FigureInput *input)
{
    enum { PRIMARIES, REPLICAS, DOWN, FROZEN, ALL, GROUPS };
    uint64_t hosts[GROUPS][BITSET_WORDS_HOSTS] = {0};
    bool are_named = true;
    for (uint32_t i = 0; i < diagram->objects.count; i++) {
        const DiagramObject *node = &diagram->objects.items[i];
        if (node->kind != OBJECT_NODE || node->host >= input->model->hosts.count) continue;
        are_named = are_named && node->zoom == 0;
        bitset_add(hosts[ALL], node->host);
        if (node->state == NODE_OWNS_SLOTS) bitset_add(hosts[PRIMARIES], node->host);
        if (node->state == NODE_REPLICATES) bitset_add(hosts[REPLICAS], node->host);
        if (node->state & NODE_STATE_DOWN) bitset_add(hosts[DOWN], node->host);
        if (figure_node_look(input->model, node->host).is_frozen)
            bitset_add(hosts[FROZEN], node->host);
    }
    uint32_t count = bitset_count(hosts[ALL], BITSET_WORDS_HOSTS);
    if (are_named && count <= DESCRIBED_NODES) {
        describe_nodes(diagram, input);
        return;
    }
    description_add_text(&diagram->description, TOPIC_OVERVIEW,
                         "The picture shows %s, with %s in the role of primary and %s of replica.",
                         bands_count(count, "node").chars,
                         count_text(bitset_count(hosts[PRIMARIES], BITSET_WORDS_HOSTS)).chars,
                         count_text(bitset_count(hosts[REPLICAS], BITSET_WORDS_HOSTS)).chars);
    state_group(diagram, input->model, hosts[DOWN], "down");
    state_group(diagram, input->model, hosts[FROZEN], "frozen");
}

void cluster_describe_note(Diagram *diagram, const char *subject, const char *note)
{
    /* How a note begins, and the verbs that replace those words. A note without verbs is omitted. */
    static const char *const phrases[][3] = {
        {"down"},
        {"frozen"},
        {"no slots"},
        {"not running"},
        {"primary"},
        {"replica of "},
        {"role?"},
        {"FAIL", "is marked FAIL", "are marked FAIL"},
        {"marked FAIL", "is marked FAIL", "are marked FAIL"},
        {"PFAIL (fail?)", "is marked PFAIL", "are marked PFAIL"},
        {"PFAIL", "is marked PFAIL", "are marked PFAIL"},
        {"two owners", "shares slots with a second owner", "share slots with a second owner"},
        {"refuses ", "refuses", "refuse"},
        {"pauses ", "pauses", "pause"},
        {"voted for ", "voted for", "voted for"},
        {"slowed ×", "is slowed by a factor of", "are slowed by a factor of"},
        {"disk slowed ×", "has a disk slowed by a factor of", "have a disk slowed by a factor of"},
        {"epoch ", "has epoch", "have epoch"}};
    FigureText quoted = bands_text("\"%s\"", note);
    Statement statement = {TOPIC_RESULT, subject, "is labelled", "are labelled",
                           .object = quoted.chars};
    for (size_t i = 0; i < ARRAY_LENGTH(phrases); i++) {
        size_t size = strlen(phrases[i][0]);
        if (strncmp(note, phrases[i][0], size) != 0 || strchr(note + size, ' ')) continue;
        if (!phrases[i][1]) return;
        statement =
            (Statement){TOPIC_RESULT, subject, phrases[i][1], phrases[i][2], .object = note + size};
        break;
    }
    if (note[0]) description_add(&diagram->description, statement);
}

void cluster_describe_slot(Diagram *diagram, TraceText key, int slot)
{
    description_add(&diagram->description,
                    (Statement){TOPIC_KEYS, figure_text(key).chars, "belongs to", "belong to",
                                .object = bands_text("slot %d", slot).chars});
}

/* --- the network --- */

void cluster_describe_side(Diagram *diagram, const Model *model, const uint64_t *hosts,
                           uint32_t index, bool is_cluster)
{
    FigureText side =
        is_cluster ? bands_text("Cluster %u", index + 1)
                   : bands_text("%s", index > 0 ? "Another side" : "One side of a partition");
    if (bitset_count(hosts, BITSET_WORDS_HOSTS) > 0)
        description_add_text(&diagram->description, TOPIC_NETWORK, "%s has %s.", side.chars,
                             cluster_names(model, hosts).chars);
}

void cluster_describe_quorum(Diagram *diagram, const Model *model, HostId host, uint32_t reached,
                             uint32_t all)
{
    description_add_text(&diagram->description, TOPIC_NETWORK,
                         "The %s%s reaches %s of %s primaries, which is %s majority.",
                         host == HOST_NONE ? "cluster" : "side of ",
                         host == HOST_NONE ? "" : describe_host(model, host),
                         count_text(reached).chars, count_text(all).chars,
                         reached >= sides_quorum(all) ? "a" : "no");
}

void cluster_describe_link(Diagram *diagram, const char *from, const char *to, bool is_one_way,
                           const char *fault)
{
    description_add_text(&diagram->description, TOPIC_NETWORK, "The link from %s to %s %s%s.", from,
                         to, fault ? bands_text("has the fault \"%s\"", fault).chars : "is cut",
                         is_one_way ? "" : " in both directions");
}

void cluster_describe_copy(Diagram *diagram, const char *primary, const char *replica,
                           uint64_t message)
{
    description_add(&diagram->description,
                    (Statement){TOPIC_EVENTS, primary, "sends a full copy of its data to",
                                .object = replica, .message = message});
}
