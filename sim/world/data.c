/* data.c -- the data side's part of a turn: what the node wishes of it, and what it wishes of the
 * network. */
#include "sim/config/rule.h"
#include "sim/server/persistence/persist.h"
#include "sim/server/migration/slotkeys.h"
#include "sim/server/migration/slottask.h"
#include "sim/trace/record.h"
#include "sim/server/migration/slotmove.h"
#include "sim/world/routes.h"
#include "sim/world/observe/watch.h"
#include "sim/world/world.h"

static void carry_out(Sim *sim, HostId number, const ReplWish *wish, SimTime depart)
{
    Host *host = world_host(sim, number);
    switch (wish->kind) {
    case REPL_WISH_OPEN:
        repl_link_opened(host->repl, effects_open_at(sim, number, wish->addr, LINK_REPL));
        break;
    case REPL_WISH_CLOSE:
        flow_end(sim, wish->link);
        if (net_is_open(sim->net, wish->link)) net_close(sim->net, wish->link, depart);
        break;
    case REPL_WISH_SEND:
        effects_send_repl(sim, number, wish->link, replmsg_new(sim->repl_msgs, &wish->msg),
                          wish->msg.bytes, depart);
        break;
    }
}

/* Before the event loop sleeps, replicas get what the stream has grown by in this turn, all at once. */
static void send_stream(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    NodeFacts facts;
    if (!repl_has_unsent(host->repl)) return;
    /* The output limit applies before the sockets take anything. */
    if (repl_has_burst(host->repl)) flow_limit(sim, number);
    NodeEnv env = process_env(sim, host, &facts);
    repl_send_stream(host->repl, &env);
}

void data_drain(Sim *sim, HostId number, SimTime depart)
{
    ReplWish wish;
    if (!world_host(sim, number)->repl) return;
    send_stream(sim, number);
    do {
        while (repl_next(world_host(sim, number)->repl, &wish))
            carry_out(sim, number, &wish, depart);
    } while (flow_limit(sim, number));
}

static void drop_keys(const Sim *sim, Host *host, SlotsId slots, NodeEnv *env)
{
    const uint64_t *words = bitpool_words(sim->slots, slots);
    if (rule_on(env->rules, RULE_LOST_KEYS_TOLD)) {
        if (!slottask_keeps_lost_keys(host->server, words)) slotkeys_drop(host->server, words, env);
        return;
    }
    for (uint32_t s = bitset_next(words, SLOT_COUNT, 0); s < SLOT_COUNT;
         s = bitset_next(words, SLOT_COUNT, s + 1)) {
        keyspace_drop_slot(host->keys, (uint16_t)s);
    }
    journal_commit(host->keys, KEY_DROPPED, 0);
}

static void follow(Sim *sim, Host *host, const Effect *effect, NodeEnv *env)
{
    AddrId addr = routes_replication_addr(sim, host, effect->addr);
    if (effect->u.anew == FOLLOW_ANEW) repl_follow_anew(host->repl, effect->node, addr, env);
    else if (effect->u.anew) repl_follow_unsynced(host->repl, effect->node, addr, env);
    else repl_follow(host->repl, effect->node, addr, env);
}

void effects_for_data(Sim *sim, HostId number, const Effect *effect)
{
    Host *host = world_host(sim, number);
    NodeFacts facts;
    NodeEnv env = process_env(sim, host, &facts);
    switch (effect->kind) {
    case EFFECT_REPLICATE:
        server_on_new_primary(host->server, &env);
        follow(sim, host, effect, &env);
        break;
    case EFFECT_PROMOTED:
    case EFFECT_REPL_STOP: repl_promote(host->repl, &env); break;
    case EFFECT_FLUSH:
        slotmove_on_detach(host->server, &env);
        repl_flush(host->repl);
        if (rule_on(env.rules, RULE_RESET_SAVES_RDB)) persist_on_flushall(host->server, &env);
        if (rule_on(env.rules, RULE_RESET_PROPAGATED)) server_propagate_flush(host->server, &env);
        break;
    case EFFECT_PAUSE_WRITES:
        repl_pause_writes(host->repl, effect->u.until_ms, &env);
        server_pause_writes(host->server, effect->u.until_ms, &env);
        break;
    case EFFECT_DROP_KEYS: {
        uint32_t dropped = bitpool_members(sim->slots, effect->u.slots);
        drop_keys(sim, host, effect->u.slots, &env);
        repl_drop_keys(host->repl, dropped, dropped + node_me(host->node)->slot_count);
        TraceRecord record = {.type = TRACE_DATA_DROPPED};
        record.u.DATA_DROPPED.count = (uint16_t)dropped;
        world_note(sim, number, &record);
        break;
    }
    case EFFECT_LINK_OPEN:
    case EFFECT_LINK_CLOSE:
    case EFFECT_SEND:
    case EFFECT_SEND_LINK:
    case EFFECT_RECORD:
    case EFFECT_PERSIST:
    case EFFECT_NEXT_PACKET:
    case EFFECT_KIND_COUNT: SIM_ASSERT(effect->kind == EFFECT_REPLICATE); /* not the data side's */
    }
    if (sim->watch) watch_keys_record(sim, number);
}
