/* clusters.c -- the cluster of each host (sim/trace/clusters.h), and the one that is shown. Nodes that never
 * met cannot be at odds about a slot, so the slots shown are those of one cluster. */
#include "viz/model/internal.h"

/* The cluster of the host that is looked at, if it has slots; else the first one that has. */
static uint16_t cluster_to_show(const Model *model)
{
    uint16_t wanted = CLUSTER_NONE, first = CLUSTER_NONE;
    if (model->looked_at < model->hosts.count)
        wanted = model->hosts.items[model->looked_at].cluster;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        if (host->slots == SLOTS_EMPTY) continue;
        if (host->cluster == wanted) return wanted;
        if (first == CLUSTER_NONE) first = host->cluster;
    }
    return first != CLUSTER_NONE ? first : wanted != CLUSTER_NONE ? wanted : 0;
}

/* A node that is alone has not joined yet; it is not apart. */
static void find_apart(Model *model, uint16_t clusters)
{
    uint32_t *members = mem_alloc(NULL, (clusters + 1u) * sizeof(*members));
    bool *have_slots = mem_alloc(NULL, (clusters + 1u) * sizeof(*have_slots));
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        if (host->cluster == CLUSTER_NONE) continue;
        members[host->cluster]++;
        if (host->slots != SLOTS_EMPTY) have_slots[host->cluster] = true;
    }
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        HostModel *host = &model->hosts.items[i];
        host->is_apart = host->cluster != CLUSTER_NONE && host->cluster != model->cluster &&
                         members[host->cluster] > 1 && have_slots[host->cluster];
    }
    mem_free(NULL, members, (clusters + 1u) * sizeof(*members));
    mem_free(NULL, have_slots, (clusters + 1u) * sizeof(*have_slots));
}

/* Puts the factions of hosts that are apart behind the others. */
static void sort_factions(Model *model)
{
    uint32_t count = model->factions.count;
    Faction *sorted = mem_alloc(NULL, (count + 1) * sizeof(*sorted));
    uint16_t *index_of = mem_alloc(NULL, (count + 1) * sizeof(*index_of));
    uint32_t next = 0;
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < count; i++) {
            const Faction *faction = &model->factions.items[i];
            if (model->hosts.items[faction->first].is_apart != (turn == 1)) continue;
            index_of[i] = (uint16_t)next;
            sorted[next++] = *faction;
        }
        if (turn == 0) model->opinions = next;
    }
    for (uint32_t i = 0; i < count; i++) model->factions.items[i] = sorted[i];
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        HostModel *host = &model->hosts.items[i];
        if (host->faction != FACTION_NONE) host->faction = index_of[host->faction];
    }
    mem_free(NULL, sorted, (count + 1) * sizeof(*sorted));
    mem_free(NULL, index_of, (count + 1) * sizeof(*index_of));
}

void model_derive_clusters(Model *model)
{
    uint32_t count = model->hosts.count;
    Acquaintance *hosts = mem_alloc(NULL, count * sizeof(*hosts));
    uint16_t *cluster_of = mem_alloc(NULL, count * sizeof(*cluster_of));
    for (uint32_t i = 0; i < count; i++) {
        const HostState *host = &model->state.hosts.items[i];
        bool lives = model_is_live(host);
        hosts[i] = (Acquaintance){host->node, lives ? model->cache->rows.items[i].known : NULL};
    }
    uint16_t clusters = clusters_find(hosts, count, model->state.nodes.count, cluster_of);
    for (uint32_t i = 0; i < count; i++) model->hosts.items[i].cluster = cluster_of[i];
    mem_free(NULL, hosts, count * sizeof(*hosts));
    mem_free(NULL, cluster_of, count * sizeof(*cluster_of));
    model->cluster = cluster_to_show(model);
    find_apart(model, clusters);
    sort_factions(model);
}
