/* quiet.c -- turns of a quiet host (quiet.h), in which only the node has a part, and idle ticks, in
 * which not even the node has something to do. */
#include "sim/world/fast/quiet.h"

#include "sim/cluster/cron.h"
#include "sim/world/long_turn.h"
#include "sim/world/process_internal.h"
#include "sim/world/fast/refusals.h"
#include "sim/world/routes.h"
#include "sim/world/observe/watch.h"

/* The output limit of a replica that is far behind can expire in any turn. */
static bool replicas_keep_up(const Repl *repl)
{
    for (uint32_t i = repl_replica_count(repl); i-- > 0;) {
        ReplReplica replica = repl_replica(repl, i);
        if (!replica.online || flow_beyond_sockets(repl_offset(repl) - replica.acked) > 0)
            return false;
    }
    return true;
}

/* Unless refusals.h lists the attempts, each tick is followed by a turn for each crashed node. */
static bool takes_refusals(const Sim *sim, const Host *host)
{
    if (host->is_refused || sim->hosts.count >= QUIET_HOSTS_MAX) return false;
    if (sim->light.queue || sim->watch || sim->audit) return false;
    if (host->machine.memory > 0 || host->node->cfg.maxmemory > 0) return false;
    return replicas_keep_up(host->repl);
}

void quiet_begin(Sim *sim, Host *host)
{
    if (sim->long_way || host->exiting || host->loading || host->open_shown.count > 0) return;
    if (host->disk_trouble || host->clock_jumped) return;
    if (host->observed.condition & ~CONDITION_READS_WHEN_DOWN) return; /* it may end at any time */
    if (!server_is_quiet(host->server, &host->quiet_until)) {
        if (!host->turn_is_cron || !takes_refusals(sim, host) || !server_is_idle(host->server))
            return;
        host->quiet_until = 0; /* a server with clients needs each tick */
    }
    repl_facts(host->repl, &host->facts);
    host->quiet = true;
}

static void carry_out_turn(Sim *sim, HostId number)
{
    SimTime done = effects_carry_out(sim, number);
    Host *host = world_host(sim, number);
    host->busy_until = done;
    if (sim->samples_load) watch_load_book(sim, number, done - sim->now);
    if (!host->quiet || host->node->open_slots.count > 0) { /* an effect for the data side */
        process_finish_turn(sim, number, done);
        return;
    }
    if (host->is_refused) refusals_end_turn(sim, number);
    if (host->turns_again) process_post_wake(sim, number);
    if (!host->turn_is_cron) return;
    host->turn_is_cron = false;
    process_post_cron(sim, number, done + CRON_PERIOD);
}

void quiet_end_turn(Sim *sim, HostId number, NodeEnv *env)
{
    Host *host = world_host(sim, number);
    if (host->node->before_sleep != 0) node_before_sleep(host->node, env);
    host->turns_again = process_has_written(sim) && node_is_restless(host->node);
    long_turn_finish(sim, number, carry_out_turn);
}

/* --- messages --- */

static bool take_refusal(Sim *sim, const NetHappening *happening)
{
    Host *host = world_host(sim, happening->host);
    if (sim->link_use.items[happening->link >> 1] != LINK_BUS || !takes_refusals(sim, host))
        return false;
    HostId peer = net_peer(sim->net, happening->link);
    NodeEnv env = process_env_with(sim, host, &host->facts);
    NodeInput input = {.kind = NODE_INPUT_LINK_DOWN,
                       .link = happening->link,
                       .from = peer == HOST_NONE ? NODE_NONE : world_host(sim, peer)->identity};
    node_step(host->node, &input, &env);
    net_taken(sim->net, happening);
    quiet_end_turn(sim, happening->host, &env);
    return true;
}

bool quiet_step(Sim *sim, const NetHappening *happening, NodeEnv *env)
{
    Host *host = world_host(sim, happening->host);
    if (!host->quiet || happening->kind != NET_ARRIVED) return false;
    MsgId id = process_bus_message(sim, happening->payload);
    if (id == MSG_NONE || routes_loopback(sim, happening->link) != ADDR_NONE) return false;
    const Msg *msg = msg_at(sim->msgs, id);
    if (msg->kind == MSG_PUBLISH || msg->kind == MSG_PUBLISHSHARD)
        return false; /* for the server */

    bool is_recorded = !process_is_bus_message(happening);
    if (is_recorded) process_note_arrival(sim, happening->host, happening->payload);
    if (!net_was_left(sim->net, happening->link)) {
        NodeInput input = {.kind = NODE_INPUT_MSG,
                           .link = happening->link,
                           .inbound = happening->link & 1,
                           .from = msg->sender,
                           .msg = msg};
        if (sim->watch) watch_heartbeat(sim, happening, msg);
        node_step(host->node, &input, env);
    }
    if (is_recorded) effects_finish_payload(sim, happening->payload);
    else msg_release(sim->msgs, id);
    net_taken(sim->net, happening);
    return true;
}

bool quiet_take(Sim *sim, const NetHappening *happening)
{
    Host *host = world_host(sim, happening->host);
    if (!host->quiet) return false;
    if (happening->kind == NET_REFUSED) return take_refusal(sim, happening);
    NodeEnv env = process_env_with(sim, host, &host->facts);
    if (!quiet_step(sim, happening, &env)) return false;
    quiet_end_turn(sim, happening->host, &env);
    return true;
}

/* --- ticks --- */

/* Do the server and its data have nothing to do in a tick at `now`, and does no message wait? */
static bool only_node_ticks(const Host *host, SimTime now)
{
    return host->quiet && host->inbox_head == host->inbox.count && now < host->quiet_until;
}

/* A tick at `now` in which the node has nothing to do either is only counted. The process is busy
 * with it as long as with any other. */
static bool count_idle_tick(Sim *sim, HostId number, SimTime now)
{
    Host *host = world_host(sim, number);
    Node *node = host->node;
    uint32_t slice = cron_slice(process_clock(host, now));
    if (!cron_is_idle(node, slice, &host->facts) || node->open_slots.count > 0) return false;
    if (!repl_skip_tick(host->repl)) return false;
    cron_skip(node, slice);
    host->cron_due = host->turns_again = false;
    SimSpan cost = sim->config.cron;
    if (host->core_permille != CORE_USUAL) cost = machine_turn(host, cost);
    host->busy_until =
        now + (host->slow_permille == 1000 ? cost : cost * host->slow_permille / 1000);
    if (sim->samples_load) watch_load_book(sim, number, host->busy_until - now);
    process_post_cron(sim, number, host->busy_until + CRON_PERIOD);
    return true;
}

bool quiet_tick(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    if (!process_can_run(sim, host) || !only_node_ticks(host, sim->now)) return false;
    if (count_idle_tick(sim, number, sim->now)) return true;
    if (!repl_skip_tick(host->repl)) return false;
    sim->cause = 0;
    host->cron_due = false;
    host->turn_is_cron = true;
    NodeEnv env = process_env_with(sim, host, &host->facts);
    NodeInput input = {.kind = NODE_INPUT_CRON, .link = LINK_NONE, .from = NODE_NONE};
    node_step(host->node, &input, &env);
    quiet_end_turn(sim, number, &env);
    return true;
}

bool quiet_pass_tick(Sim *sim, const Event *event)
{
    HostId number = (HostId)event->a;
    Host *host = world_host(sim, number);
    if (!host->quiet || !process_is_current(host, event) || !process_can_run(sim, host))
        return false;
    if (host->is_refused) return false;
    SimTime wakes = process_wakes_at(host);
    if (wakes < sim->now || wakes > sim->until || queue_next_time(sim->queue) <= wakes)
        return false;
    if (!only_node_ticks(host, wakes) || !count_idle_tick(sim, number, wakes)) return false;
    sim->now = wakes;
    sim->event_count++;
    return true;
}
