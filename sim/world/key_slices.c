/* key_slices.c -- see key_slices.h. */
#include "sim/world/key_slices.h"

#include "sim/base/assert.h"
#include "sim/base/resp/resp.h"
#include "sim/server/persistence/persist.h"
#include "sim/store/journal.h"
#include "sim/world/branch.h"
#include "sim/world/observe/lost_keys.h"
#include "sim/world/process_internal.h"
#include "sim/world/slices.h"

static bool has_many_keys(Sim *sim, HostId number)
{
    return sim->slice.is_on && keyspace_total_count(world_host(sim, number)->keys) > SLICE_KEYS;
}

/* Turns also run after a command and between events, where nothing would continue them. */
static bool may_defer_save(Sim *sim, HostId number)
{
    return sim->slice.is_in_event && has_many_keys(sim, number);
}

static bool suspend_turn(Sim *sim, HostId number, TurnStep *step)
{
    SIM_ASSERT(sim->long_turn.step_count == 0);
    sim->long_turn = (LongTurn){.host = number, .steps = {step}, .step_count = 1};
    sim->slice.effects += SLICE_KEYS;
    return true;
}

/* --- saving --- */

bool key_slices_save(Sim *sim, HostId number)
{
    return !has_many_keys(sim, number) ||
           image_save_ahead(world_host(sim, number)->keys, sim->mem, SLICE_KEYS);
}

static bool defer_save(Sim *sim, HostId number, TurnStep *step)
{
    return !key_slices_save(sim, number) && suspend_turn(sim, number, step);
}

bool key_slices_defer_tick(Sim *sim, HostId number, TurnStep *step)
{
    if (!may_defer_save(sim, number)) return false;
    Host *host = world_host(sim, number);
    NodeEnv env = process_env_with(sim, host, NULL);
    return (repl_tick_will_save(host->repl, &env) || persist_tick_will_save(host->server, &env)) &&
           defer_save(sim, number, step);
}

bool key_slices_defer_sleep(Sim *sim, HostId number, TurnStep *step)
{
    const Host *host = world_host(sim, number);
    return may_defer_save(sim, number) && persist_sleep_will_save(host->server) &&
           !process_is_away(host) && defer_save(sim, number, step);
}

/* Looks only at the first request of a client's packet. */
static bool asks_for_save(Slice packet)
{
    Slices words = {0};
    Text scratch = {0};
    Error err;
    uint32_t used;
    bool asks = resp_take_request(packet, &words, &scratch, &used, &err, NULL) == RESP_DONE &&
                words.count > 0 &&
                (slice_is(words.items[0], "save") || slice_is(words.items[0], "bgsave") ||
                 slice_is(words.items[0], "bgrewriteaof") || slice_is(words.items[0], "shutdown"));
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    return asks;
}

static bool input_will_save(Sim *sim, const NetHappening *input)
{
    uint32_t message;
    if (input->kind != NET_ARRIVED) return false;
    if ((input->payload & PAYLOAD_TAG) == PAYLOAD_BYTES)
        return asks_for_save(blob_slice(sim->packets.items[input->payload].bytes));
    return effects_msg(sim, input->payload, &message) == MSG_NONE &&
           repl_message_will_save(world_host(sim, input->host)->repl,
                                  replmsg_at(sim->repl_msgs, message));
}

bool key_slices_defer_input(Sim *sim, const NetHappening *input, TurnStep *step)
{
    if (!may_defer_save(sim, input->host) || !input_will_save(sim, input) ||
        !defer_save(sim, input->host, step))
        return false;
    sim->long_turn.input = *input;
    return true;
}

/* --- loading and freeing --- */

static bool defer_image(Sim *sim, HostId number, Slice image, TurnStep *step)
{
    return image.size > 0 &&
           !image_load_ahead(world_host(sim, number)->keys, image, sim->mem, SLICE_KEYS) &&
           suspend_turn(sim, number, step);
}

bool key_slices_defer_copy(Sim *sim, HostId number, const NodeEnv *env, TurnStep *step)
{
    if (!sim->slice.is_in_event ||
        !defer_image(sim, number, server_instant_copy(world_host(sim, number)->server), step))
        return false;
    sim->long_turn.facts = *env->facts;
    return true;
}

bool key_slices_defer_load(Sim *sim, HostId number, TurnStep *step)
{
    if (!sim->slice.is_in_event) return false;
    Host *host = world_host(sim, number);
    NodeEnv env = process_env_with(sim, host, NULL);
    Slice image =
        host->loading ? persist_startup_image(host->server, &env) : server_due_copy(host->server);
    return defer_image(sim, number, image, step);
}

bool key_slices_defer_exit(Sim *sim, HostId number, TurnStep *step)
{
    if (!has_many_keys(sim, number) || sim->forming) return false;
    Host *host = world_host(sim, number);
    uint32_t listed = host->tracker ? host->tracker->removed.count : 0;
    sim_mark_first_keys(sim, number, SLICE_KEYS, sim->mem, &host->keys_at_exit);
    keyspace_journal(host->keys)->watched = NULL; /* as keyspace_destroy does */
    keyspace_clear_part(host->keys, SLICE_KEYS);
    if (host->tracker) lost_keys_search_ahead(sim, number, listed);
    return suspend_turn(sim, number, step);
}
