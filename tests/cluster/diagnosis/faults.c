/* faults.c -- the faults of random broken clusters. Each records itself in the Broken (broken.h). */
#include "tests/cluster/diagnosis/broken.h"

#define N(host) ((host) + 1u) /* the number in the host's name: host 0 is n1 */

typedef bool Filter(const Broken *broken, HostId node);

/* Returns whether the node runs and is not cut off. */
static bool is_usable(const Broken *broken, HostId node)
{
    return broken_runs(broken, node) && broken->nodes[node].side == 0;
}

static bool is_owner(const Broken *broken, HostId node)
{
    for (uint32_t i = 0; i < broken->primaries; i++) {
        if (broken_owner(broken, i) == node) return is_usable(broken, node);
    }
    return false;
}

static bool follows(const Broken *broken, HostId node, HostId primary)
{
    return is_usable(broken, node) && !broken->nodes[node].is_primary &&
           broken->nodes[node].primary == primary;
}

static uint32_t replica_count(const Broken *broken, HostId primary)
{
    uint32_t count = 0;
    for (HostId node = 0; node < broken->node_count; node++)
        count += follows(broken, node, primary);
    return count;
}

static bool has_replica(const Broken *broken, HostId node)
{
    return is_owner(broken, node) && replica_count(broken, node) > 0;
}

static bool has_two_replicas(const Broken *broken, HostId node)
{
    return is_owner(broken, node) && replica_count(broken, node) >= 2;
}

static bool is_killed(const Broken *broken, HostId node)
{
    return broken->nodes[node].is_killed;
}

static HostId pick(Broken *broken, Filter *fits)
{
    HostId found[BROKEN_NODES_MAX];
    uint32_t count = 0;
    for (HostId node = 0; node < broken->node_count; node++) {
        if (fits(broken, node)) found[count++] = node;
    }
    return count > 0 ? found[rng_below(&broken->rng, count)] : HOST_NONE;
}

/* Picks a running node that is not cut off; a primary is more likely than a replica. */
static HostId pick_any(Broken *broken)
{
    return pick(broken, rng_below(&broken->rng, 2) == 0 ? is_owner : is_usable);
}

static HostId first_replica(const Broken *broken, HostId primary, HostId from)
{
    while (from < broken->node_count && !follows(broken, from, primary)) from++;
    return from < broken->node_count ? from : HOST_NONE;
}

#define EACH_REPLICA_OF(replica, primary)                                                          \
    HostId replica = first_replica(broken, primary, 0);                                            \
    (replica) != HOST_NONE;                                                                        \
    (replica) = first_replica(broken, primary, (HostId)((replica) + 1))

/* --- processes --- */

static void kill(Broken *broken, HostId node)
{
    broken_do(broken, "c.n%u:%s()", N(node), rng_below(&broken->rng, 3) ? "kill" : "power_off");
    broken->nodes[node].is_killed = true;
}

/* A new process has forgotten what CONFIG SET had changed. */
static void started(Broken *broken, HostId host)
{
    BrokenNode *node = &broken->nodes[host];
    node->is_killed = node->is_frozen = node->announces_wrongly = node->has_no_failover = false;
    node->has_wrong_masterauth = node->has_full_memory = false;
    node->min_replicas = 0;
    node->meets_until = 0;
    node->started_at = sim_now(broken->sim);
}

static void restart(Broken *broken, HostId node)
{
    started(broken, node);
    broken_do(broken, "c.n%u:restart()", N(node));
    broken_wait(broken, 30 * SIM_MS);
}

static bool crash(Broken *broken)
{
    HostId node = pick_any(broken);
    if (node != HOST_NONE) kill(broken, node);
    return node != HOST_NONE;
}

static bool crash_primary(Broken *broken)
{
    HostId node = pick(broken, has_replica);
    if (node != HOST_NONE) kill(broken, node);
    return node != HOST_NONE;
}

static bool freeze(Broken *broken)
{
    HostId node = pick_any(broken);
    if (node == HOST_NONE) return false;
    broken_do(broken, "c.n%u:freeze()", N(node));
    return broken->nodes[node].is_frozen = true;
}

static bool crash_and_return(Broken *broken)
{
    HostId node = pick_any(broken);
    if (node == HOST_NONE) return false;
    kill(broken, node);
    broken_wait(broken, rng_below64(&broken->rng, 3 * broken->timeout));
    restart(broken, node);
    return true;
}

static bool crash_majority(Broken *broken)
{
    uint32_t count = 0;
    for (HostId node;
         count < (broken->primaries + 1) / 2 && (node = pick(broken, is_owner)) != HOST_NONE;
         count++)
        kill(broken, node);
    return count > 0;
}

static bool crash_majority_and_return(Broken *broken)
{
    if (!crash_majority(broken)) return false;
    broken_wait(broken, rng_below64(&broken->rng, 6 * broken->timeout));
    HostId node = pick(broken, is_killed);
    restart(broken, node);
    return true;
}

static bool crash_shard(Broken *broken)
{
    HostId primary = pick(broken, is_owner);
    if (primary == HOST_NONE) return false;
    for (EACH_REPLICA_OF(replica, primary)) kill(broken, replica);
    kill(broken, primary);
    return true;
}

/* --- replicas that cannot be elected --- */

static bool crash_with_no_failover(Broken *broken)
{
    HostId primary = pick(broken, has_replica);
    if (primary == HOST_NONE) return false;
    for (EACH_REPLICA_OF(replica, primary)) {
        broken_do(broken, "c.n%u:admin \"CONFIG SET cluster-replica-no-failover yes\"", N(replica));
        broken->nodes[replica].has_no_failover = true;
    }
    kill(broken, primary);
    return true;
}

static bool crash_and_restart_replicas(Broken *broken)
{
    HostId primary = pick(broken, has_replica);
    if (primary == HOST_NONE) return false;
    kill(broken, primary);
    for (EACH_REPLICA_OF(replica, primary)) restart(broken, replica);
    return true;
}

/* Replication is blocked for longer than the validity factor allows, and then the primary crashes. */
static bool crash_with_stale_replicas(Broken *broken)
{
    HostId primary = pick(broken, has_replica);
    if (primary == HOST_NONE) return false;
    broken_do(broken,
              "blocked = firewall(c.n%u, { port = \"client\", from = c:replicas_of(c.n%u) }) "
              "for _, each in ipairs(c:replicas_of(c.n%u)) do "
              "spawn(each.admin, each, \"CLIENT KILL TYPE master\") end",
              N(primary), N(primary), N(primary));
    broken_wait(broken, 11 * broken->timeout + (BROKEN_PING_S + 3) * SIM_SEC);
    if (broken_runs(broken, primary)) kill(broken, primary);
    broken_do(broken, "blocked:heal()");
    return true;
}

/* Kills a primary, and slows the links of two of its replicas to different halves of the voters during the election. */
static bool split_vote(Broken *broken)
{
    HostId primary = pick(broken, has_two_replicas);
    if (primary == HOST_NONE) return false;
    HostId rivals[2] = {first_replica(broken, primary, 0)};
    rivals[1] = first_replica(broken, primary, (HostId)(rivals[0] + 1));
    kill(broken, primary);
    for (uint32_t step = 0; step < 100; step++) {
        Belief belief;
        sim_belief(broken->sim, rivals[0], sim_host_node(broken->sim, primary), &belief);
        if (belief.flags & FLAG_FAIL) break;
        broken_wait(broken, 100 * SIM_MS);
    }
    Text halves[2] = {{0}, {0}};
    for (HostId node = 0, turn = 0; node < broken->node_count; node++) {
        bool is_rival = node == rivals[0] || node == rivals[1];
        Text *half = &halves[is_rival                 ? node == rivals[1]
                             : is_owner(broken, node) ? turn++ % 2
                                                      : 0];
        text_append(half, "c.n%u, ", N(node));
    }
    broken_do(broken, "far = link({ %s}, { %s}, { latency = \"600ms\" })", text_chars(&halves[0]),
              text_chars(&halves[1]));
    broken_wait(broken, 1100 * SIM_MS);
    broken_do(broken, "far:heal()");
    broken_wait(broken, 700 * SIM_MS);
    text_deinit(&halves[0]);
    text_deinit(&halves[1]);
    return true;
}

/* --- the network --- */

/* Cuts off a node, perhaps with its replicas, perhaps with the client. */
static void cut_off(Broken *broken, HostId node, bool with_replicas, bool with_client)
{
    Text side = {0};
    broken->sides++;
    for (EACH_REPLICA_OF(replica, node)) {
        if (!with_replicas) break;
        text_append(&side, ", c.n%u", N(replica));
        broken->nodes[replica].side = broken->sides;
    }
    if (with_client && broken->has_client && broken->client_side == 0) {
        text_append(&side, ", find \"shop\"");
        broken->client_side = broken->sides;
    }
    broken->nodes[node].side = broken->sides;
    broken_do(broken, "isolate { c.n%u%s }", N(node), text_chars(&side));
    text_deinit(&side);
}

static bool partition(Broken *broken)
{
    HostId node = pick_any(broken);
    if (node == HOST_NONE) return false;
    bool with_replicas = rng_below(&broken->rng, 3) == 0;
    cut_off(broken, node, with_replicas, rng_below(&broken->rng, 3) == 0);
    return true;
}

static bool partition_and_heal(Broken *broken)
{
    HostId node = pick_any(broken);
    if (node == HOST_NONE) return false;
    broken_do(broken, "apart = isolate(c.n%u)", N(node));
    broken_wait(broken, rng_below64(&broken->rng, 3 * broken->timeout));
    broken_do(broken, "apart:heal()");
    return true;
}

/* The old primary goes on serving until it notices that it cannot reach a majority. */
static bool take_over_in_partition(Broken *broken)
{
    HostId primary = pick(broken, has_replica);
    if (primary == HOST_NONE) return false;
    HostId replica = first_replica(broken, primary, 0);
    cut_off(broken, primary, false, rng_below(&broken->rng, 2) == 0);
    broken_do(broken, "c.n%u:admin \"CLUSTER FAILOVER TAKEOVER\"", N(replica));
    return true;
}

static bool close_bus_port(Broken *broken)
{
    HostId node = pick(broken, is_usable);
    if (node == HOST_NONE) return false;
    broken_do(broken, "firewall(c.n%u, { port = \"bus\" })", N(node));
    return broken->nodes[node].has_closed_bus = true;
}

static bool announce_wrongly(Broken *broken)
{
    HostId node = pick_any(broken);
    if (node == HOST_NONE) return false;
    broken_do(broken, "c.n%u:admin \"CONFIG SET cluster-announce-ip 10.0.9.%u\"", N(node), N(node));
    broken->nodes[node].has_announced_wrongly = true;
    return broken->nodes[node].announces_wrongly = true;
}

static bool move_all(Broken *broken)
{
    for (HostId node = 0; node < broken->node_count; node++) started(broken, node);
    broken_do(broken, "c:restart_all { new_addresses = true }");
    broken_wait(broken, 30 * SIM_MS);
    return broken->has_moved = true;
}

static bool meet_nobody(Broken *broken)
{
    HostId node = pick(broken, is_usable);
    if (node == HOST_NONE) return false;
    broken->nodes[node].meets_until = sim_now(broken->sim) + broken->timeout;
    broken_do(broken, "c.n%u:admin \"CLUSTER MEET 10.0.8.%u 6379\"", N(node),
              1 + rng_below(&broken->rng, 200));
    return true;
}

/* --- slots --- */

static BrokenShard *pick_shard(Broken *broken, HostId *owner)
{
    uint32_t first = rng_below(&broken->rng, broken->primaries);
    for (uint32_t i = 0; i < broken->primaries; i++) {
        uint32_t index = (first + i) % broken->primaries;
        BrokenShard *shard = &broken->shards[index];
        *owner = broken_owner(broken, index);
        bool is_whole = shard->source == HOST_NONE && shard->released_by == HOST_NONE;
        if (is_whole && is_usable(broken, *owner)) return shard;
    }
    return NULL;
}

/* Sends DELSLOTS to every node, because the others would keep a slot that only its owner gives up. */
static bool release_slot(Broken *broken)
{
    HostId owner;
    BrokenShard *shard = pick_shard(broken, &owner);
    for (HostId node = 0; node < broken->node_count; node++) {
        if (!broken_runs(broken, node)) return false;
    }
    if (!shard) return false;
    shard->released_by = owner;
    broken_do(
        broken,
        "for _, each in ipairs(c.nodes) do spawn(each.admin, each, \"CLUSTER DELSLOTS %u\") end",
        shard->slot);
    return true;
}

static bool abandon_migration(Broken *broken)
{
    HostId source, target = pick(broken, is_owner);
    BrokenShard *shard = pick_shard(broken, &source);
    for (uint32_t i = 0; i < 20 && shard && target == source; i++) target = pick(broken, is_owner);
    if (!shard || target == source || target == HOST_NONE) return false;
    broken_do(broken,
              "c.n%u:setslot(%u, \"importing\", c.n%u) c.n%u:setslot(%u, \"migrating\", c.n%u) "
              "c.n%u:migrate(c.n%u, \"{%s}0\")",
              N(target), shard->slot, N(source), N(source), shard->slot, N(target), N(source),
              N(target), shard->tag);
    shard->source = source;
    shard->target = target;
    return true;
}

/* --- refused writes --- */

static bool fill_disk(Broken *broken)
{
    HostId node = pick(broken, is_owner);
    if (node == HOST_NONE) return false;
    broken_do(broken, "c.n%u:fill_disk() c.n%u:admin \"BGSAVE\"", N(node), N(node));
    return broken->nodes[node].has_full_disk = true;
}

static bool fill_memory(Broken *broken)
{
    HostId node = pick(broken, is_owner);
    if (node == HOST_NONE) return false;
    broken_do(broken, "c.n%u:admin \"CONFIG SET maxmemory 1mb\"", N(node));
    return broken->nodes[node].has_full_memory = true;
}

static bool require_replicas(Broken *broken)
{
    HostId primary = pick(broken, is_owner);
    if (primary == HOST_NONE) return false;
    uint32_t count = replica_count(broken, primary);
    bool loses_one = count > 0 && rng_below(&broken->rng, 2) == 0;
    broken->nodes[primary].min_replicas = loses_one ? count : count + 1;
    broken_do(broken, "c.n%u:admin \"CONFIG SET min-replicas-to-write %u\"", N(primary),
              broken->nodes[primary].min_replicas);
    if (loses_one) kill(broken, first_replica(broken, primary, 0));
    return true;
}

static bool mistype_masterauth(Broken *broken)
{
    HostId primary = pick(broken, has_replica);
    if (primary == HOST_NONE) return false;
    HostId replica = first_replica(broken, primary, 0);
    broken_do(
        broken,
        "c.n%u:admin \"CONFIG SET masterauth mistyped\" c.n%u:admin \"CLIENT KILL TYPE master\"",
        N(replica), N(replica));
    return broken->nodes[replica].has_wrong_masterauth = true;
}

const Fault *fault_at(uint64_t index)
{
    static const Fault faults[] = {
        {.name = "a crash", .inject = crash},
        {.name = "the crash of a primary",
         .inject = crash_primary,
         .replicas = 1,
         .is_brief = true},
        {.name = "a frozen process", .inject = freeze},
        {.name = "a crash and a restart", .inject = crash_and_return},
        {.name = "too few voters", .inject = crash_majority},
        {.name = "a voter returns",
         .inject = crash_majority_and_return,
         .replicas = 1,
         .is_brief = true},
        {.name = "no replica", .inject = crash_shard},
        {.name = "no-failover", .inject = crash_with_no_failover, .replicas = 1},
        {.name = "never synchronized", .inject = crash_and_restart_replicas, .replicas = 1},
        {.name = "stale replicas", .inject = crash_with_stale_replicas, .replicas = 1},
        {.name = "a split vote", .inject = split_vote, .replicas = 2, .is_brief = true},
        {.name = "a partition", .inject = partition},
        {.name = "a partition that heals", .inject = partition_and_heal},
        {.name = "a new partition", .inject = partition, .replicas = 1, .is_brief = true},
        {.name = "a partition that has just healed",
         .inject = partition_and_heal,
         .is_brief = true},
        {.name = "two owners", .inject = take_over_in_partition, .replicas = 1, .is_brief = true},
        {.name = "a closed bus port", .inject = close_bus_port},
        {.name = "a wrong announced address", .inject = announce_wrongly},
        {.name = "new addresses", .inject = move_all},
        {.name = "a stuck handshake", .inject = meet_nobody, .is_brief = true},
        {.name = "an uncovered slot", .inject = release_slot},
        {.name = "an open slot", .inject = abandon_migration},
        {.name = "a full disk", .inject = fill_disk},
        {.name = "full memory", .inject = fill_memory},
        {.name = "min-replicas-to-write", .inject = require_replicas},
        {.name = "a wrong masterauth",
         .inject = mistype_masterauth,
         .replicas = 1,
         .needs_password = true},
    };
    return &faults[index % ARRAY_LENGTH(faults)];
}
