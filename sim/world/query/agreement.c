/* agreement.c -- what several processes hold together: who serves a slot, and whether all agree. Nothing
 * here changes the run. */
#include "sim/world/query/agreement.h"

#include "sim/base/bitset.h"
#include "sim/cluster/table/peers.h"
#include "sim/world/world.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* --- which hosts --- */

static bool is_asked(const uint64_t *hosts, uint32_t host)
{
    return !hosts || bitset_has(hosts, host);
}

/* Adds whom this process knows; returns how many of them are new. */
static uint32_t add_known(const Sim *sim, const Node *node, uint64_t *hosts)
{
    uint32_t added = 0;
    for (uint32_t i = 0; i < node->known.count; i++) {
        if (node->known.items[i] & PEER_HANDSHAKE) continue;
        HostId host = sim_node_host(sim, (NodeId)node->known.items[i]);
        if (host == HOST_NONE || bitset_has(hosts, host)) continue;
        bitset_add(hosts, host);
        added++;
    }
    return added;
}

void sim_add_acquainted(const Sim *sim, uint64_t *hosts)
{
    uint64_t asked[BITSET_WORDS_HOSTS] = {0};
    uint32_t added;
    do {
        added = 0;
        for (uint32_t i = 0; i < sim->hosts.count; i++) {
            const Node *node = sim->hosts.items[i].node;
            if (!node || !bitset_has(hosts, i) || bitset_has(asked, i)) continue;
            bitset_add(asked, i);
            added += add_known(sim, node, hosts);
        }
    } while (added > 0);
}

/* --- slots --- */

HostId sim_owner_among(const Sim *sim, uint16_t slot, const uint64_t *hosts)
{
    HostId best = HOST_NONE;
    uint64_t best_epoch = 0;
    SIM_ASSERT(slot < SLOT_COUNT);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Node *node = sim->hosts.items[i].node;
        if (!node || !is_asked(hosts, i) || sim->hosts.items[i].status != PROCESS_RUNNING) continue;
        if (node->owner[slot] != node->self || !node_is_primary(node)) continue;
        uint64_t epoch = node->peers[node->self].epoch;
        if (best == HOST_NONE || epoch > best_epoch) {
            best = (HostId)i;
            best_epoch = epoch;
        }
    }
    return best;
}

HostId sim_owner(const Sim *sim, uint16_t slot)
{
    return sim_owner_among(sim, slot, NULL);
}

/* --- agreement --- */

static bool differs(Disagreement *why, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
static bool differs(Disagreement *why, const char *format, ...)
{
    char line[160];
    va_list args;
    if (!why || !why->text) return false;
    va_start(args, format);
    vsnprintf(line, sizeof(line), format, args);
    va_end(args);
    text_append(why->text, "%s", line);
    return false;
}

static bool differs_about(Disagreement *why, const Host *host, const char *what, const Host *other)
{
    if (why) why->is_about_host = true;
    return differs(why, "%s is wrong about the %s of %s", host->name, what, other->name);
}

/* What one process thinks of another's process, against what that one thinks of itself. */
static bool agrees_about(const Host *host, const Host *other, Disagreement *why)
{
    const Node *node = host->node;
    if (!peer_known(node, other->identity))
        return differs(why, "%s does not know %s", host->name, other->name);
    const Peer *peer = &node->peers[other->identity];
    const Peer *self = &other->node->peers[other->identity];
    if (peer->flags & (FLAG_PFAIL | FLAG_FAIL))
        return differs(why, "%s flags %s as PFAIL or FAIL", host->name, other->name);
    if ((peer->flags & FLAG_PRIMARY) != (self->flags & FLAG_PRIMARY)) {
        return differs_about(why, host, "role", other);
    }
    if (peer->slots != self->slots) return differs_about(why, host, "slots", other);
    if ((self->flags & FLAG_PRIMARY) && peer->epoch != self->epoch) {
        if (why) why->is_about_epoch = true;
        return differs_about(why, host, "config epoch", other);
    }
    if ((self->flags & FLAG_REPLICA) && peer->primary != self->primary) {
        return differs_about(why, host, "primary", other);
    }
    if (node != other->node && peer->link_state != PLINK_CONNECTED) {
        return differs(why, "%s has no connection to %s", host->name, other->name);
    }
    return true;
}

static bool same_owners(const Host *host, const Host *first, Disagreement *why)
{
    const NodeId *a = host->node->owner, *b = first->node->owner;
    if (a == b || memcmp(a, b, SLOT_COUNT * sizeof(*a)) == 0) return true;
    return differs(why, "%s and %s disagree about the owner of a slot", host->name, first->name);
}

/* A running process that is a node of a cluster at all (cluster-enabled). */
static bool is_in_cluster(const Host *host)
{
    return host->status == PROCESS_RUNNING && host->config.cluster_enabled;
}

static bool agrees_with_all(const Sim *sim, const Host *host, const uint64_t *hosts,
                            Disagreement *why)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *other = &sim->hosts.items[i];
        if (is_asked(hosts, i) && is_in_cluster(other) && !agrees_about(host, other, why)) {
            why->host = (HostId)i;
            return false;
        }
    }
    return true;
}

bool sim_nodes_agree(const Sim *sim, const uint64_t *hosts, Disagreement *why)
{
    const Host *first = NULL;
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        if (!is_asked(hosts, i)) continue;
        if (host->booting) return differs(why, "%s is %s", host->name, "starting");
        if (!is_in_cluster(host)) continue;
        if (!first) first = host;
        if (host->node->state != STATE_OK)
            return differs(why, "%s reports cluster_state:%s", host->name, "fail");
        if (!same_owners(host, first, why) || !agrees_with_all(sim, host, hosts, why)) return false;
    }
    return first || differs(why, "%s process is running%s", "no", "");
}

bool sim_converged_among(const Sim *sim, const uint64_t *hosts, Text *why)
{
    return sim_nodes_agree(sim, hosts, &(Disagreement){.text = why});
}

bool sim_converged(const Sim *sim, Text *why)
{
    return sim_converged_among(sim, NULL, why);
}

/* Does this host have no objection? The search among the others begins at *other, and leaves it at a disagreement. */
static bool agrees_from(const Sim *sim, const Host *host, const uint64_t *hosts, uint32_t *other)
{
    uint32_t count = sim->hosts.count;
    if (host->booting) return false;
    if (!is_in_cluster(host)) return true;
    if (host->node->state != STATE_OK) return false;
    for (uint32_t i = 0; i < count; i++, *other = *other + 1 < count ? *other + 1 : 0) {
        const Host *peer = &sim->hosts.items[*other];
        if (is_asked(hosts, *other) && is_in_cluster(peer) && !agrees_about(host, peer, NULL))
            return false;
    }
    return true;
}

/* The conditions of sim_converged_among, in an order that begins with the one that failed last. */
static bool search_from_last(const Sim *sim, const uint64_t *hosts, Agreement *last)
{
    const Host *previous = NULL;
    uint32_t count = sim->hosts.count;
    for (uint32_t i = 0; i < count; i++, last->host = last->host + 1 < count ? last->host + 1 : 0) {
        const Host *host = &sim->hosts.items[last->host];
        if (!is_asked(hosts, last->host)) continue;
        if (!agrees_from(sim, host, hosts, &last->other)) return false;
        if (!is_in_cluster(host)) continue;
        if (previous && !same_owners(host, previous, NULL)) {
            last->host =
                (uint32_t)(previous - sim->hosts.items); /* the pair comes first next time */
            return false;
        }
        previous = host;
    }
    return previous != NULL;
}

bool sim_converged_again(const Sim *sim, const uint64_t *hosts, Agreement *last)
{
    if (sim->long_way) return sim_converged_among(sim, hosts, NULL);
    uint64_t asked[BITSET_WORDS_HOSTS];
    if (hosts) memcpy(asked, hosts, sizeof(asked));
    else memset(asked, 0xFF, sizeof(asked));
    if (!sim_is_unchanged(sim, REVISION_AGREEMENT, last->revision) ||
        memcmp(asked, last->hosts, sizeof(asked)) != 0) {
        memcpy(last->hosts, asked, sizeof(asked));
        last->is_converged = search_from_last(sim, hosts, last);
        last->revision = sim_revision(sim, REVISION_AGREEMENT);
    }
    return last->is_converged;
}

bool sim_has_partition(const Sim *sim)
{
    for (uint32_t i = 0; i < sim->rules.count; i++) {
        const NetRule *rule = &sim->rules.items[i];
        if (rule->port == PORT_ANY && (rule->cut || rule->loss_ppm >= RULE_LOSS_OF_ALL_PPM))
            return true;
    }
    return false;
}

bool sim_is_ready(const Sim *sim, HostId number)
{
    const Host *host = &sim->hosts.items[number];
    if (host->status != PROCESS_RUNNING || host->loading) return false;
    if (!host->config.cluster_enabled || host->node->known.count <= 1) return true;
    ReplState link = repl_state(host->repl);
    return host->node->state == STATE_OK && (link == REPL_NONE || link == REPL_CONNECTED);
}
