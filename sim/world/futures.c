/* futures.c -- what another future of the same past may have of its own: random numbers and rules that change in the
 * middle of a run (docs/howto/sweeps.md).
 *
 * Each part draws from its own stream (docs/internals/architecture.md). So a future that only differs by a fault draws
 * the same numbers as the first one wherever nothing else has changed. */
#include "sim/base/hash/hash.h"
#include "sim/config/rule.h"
#include "sim/rdb/rdb_version.h"
#include "sim/trace/record.h"
#include "sim/world/carry.h"

#include <string.h>

uint32_t command_reseed(Sim *sim, const Command *command)
{
    uint64_t seed = hash_u64(trace_header(sim->trace)->seed, command->u.number);
    sim->config.seed = seed; /* of what will exist later */
    sim->identity_rng = rng_derive(seed, "identity", 1);
    net_set_seed(sim->net, seed);
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        sim->hosts.items[i].rng = rng_derive(seed, "node", i);
    for (uint32_t i = 1; i < sim->workloads.count; i++)
        workload_reseed(sim->workloads.items[i].workload, rng_derive(seed, "workload", i));
    TraceRecord record = {.type = TRACE_RESEEDED};
    record.u.RESEEDED.number = command->u.number;
    world_note(sim, HOST_NONE, &record);
    return 0;
}

static bool read_rules(const Command *command, Rules *rules, char text[RULES_TEXT_SIZE], Error *err)
{
    if (command->text.size >= RULES_TEXT_SIZE)
        return error_set(err, "the list of rules is too long");
    memcpy(text, command->text.chars, command->text.size);
    text[command->text.size] = '\0';
    return rules_of_text(text, rules, err);
}

bool allow_rules(Sim *sim, const Command *command, Error *err)
{
    Rules rules;
    char text[RULES_TEXT_SIZE];
    bool is_node = command->host == HOST_NONE ||
                   (command->host < sim->hosts.count && !sim->hosts.items[command->host].is_client);
    if (!is_node) return error_set(err, "host number %u is not a node", command->host);
    return read_rules(command, &rules, text, err);
}

/* No real process changes its version while it runs. So the question is how a run would go on with other rules, and the
 * files are as these rules would have written them. */
static void rewrite_files(Host *host)
{
    if (!host->data) return;
    uint8_t version = rdb_version_of(&host->rules);
    if (host->data->rdb.exists) host->data->rdb.version = version;
    if (host->data->aof.exists) host->data->aof.version = version;
}

/* Of one node, as after an upgrade, or of all, also of those that come later. */
uint32_t command_set_rules(Sim *sim, const Command *command)
{
    char text[RULES_TEXT_SIZE];
    Rules rules;
    read_rules(command, &rules, text, NULL);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        if (command->host != HOST_NONE && command->host != i) continue;
        Host *host = &sim->hosts.items[i];
        host->rules = rules;
        host->quiet = false;
        if (command->host == HOST_NONE || host->server) rewrite_files(host);
        if (command->host == HOST_NONE && host->repl) repl_assume_version(host->repl, &rules);
    }
    sim->has_own_rules |= command->host != HOST_NONE;
    if (command->host == HOST_NONE) {
        sim->config.rules = rules;
        net_set_syn_doubles(sim->net, rule_on(&rules, RULE_SYN_DOUBLES));
    }
    TraceRecord record = {.type = TRACE_RULES_SET};
    record.u.RULES_SET.rules = trace_text(text);
    world_note(sim, command->host, &record);
    return 0;
}
