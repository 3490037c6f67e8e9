/* repair_remedies.c -- This file lists the remedies that may help against each cause. Other files test or rank them. */
#include "sim/analysis/diagnosis/repair/repair_remedies.h"

#include "sim/base/bitset.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define SINGLES_MOST 4 /* at most this many crashed nodes get a remedy that restarts only them */

/* --- lists of remedies --- */

static bool is_same(const Action *a, const Action *b)
{
    return a->kind == b->kind && a->host == b->host && a->other == b->other &&
           a->number == b->number && a->is_zone_link == b->is_zone_link &&
           strcmp(a->line, b->line) == 0;
}

static bool have_action(const Remedies *remedies, const Action *action)
{
    for (uint32_t i = 0; i < remedies->count; i++) {
        for (uint32_t k = 0; k < remedies->items[i].actions.count; k++) {
            if (is_same(&remedies->items[i].actions.items[k], action)) return true;
        }
    }
    return false;
}

bool remedies_have(const Remedies *remedies, const Remedy *remedy)
{
    for (uint32_t i = 0; i < remedy->actions.count; i++) {
        if (!have_action(remedies, &remedy->actions.items[i])) return false;
    }
    return true;
}

void remedies_push_copy(Remedies *remedies, const Remedy *remedy)
{
    Remedy copy = *remedy;
    memset(&copy.actions, 0, sizeof(copy.actions));
    for (uint32_t i = 0; i < remedy->actions.count; i++)
        array_push(NULL, &copy.actions, remedy->actions.items[i]);
    array_push(NULL, remedies, copy);
}

void remedies_deinit(Remedies *remedies)
{
    for (uint32_t i = 0; i < remedies->count; i++) array_deinit(NULL, &remedies->items[i].actions);
    array_deinit(NULL, remedies);
}

/* --- writing one --- */

void remedy_begin(Planner *planner, Harm harm, const char *title, ...)
{
    Remedy remedy = {.harm = harm, .cause = planner->cause};
    va_list args;
    va_start(args, title);
    vsnprintf(remedy.title, sizeof(remedy.title), title, args);
    va_end(args);
    array_push(NULL, planner->out, remedy);
}

void remedy_add(Planner *planner, Action action)
{
    array_push(NULL, &planner->out->items[planner->out->count - 1].actions, action);
}

void remedy_call(Planner *planner, HostId host, const char *line, ...)
{
    Action action = {.kind = ACTION_CALL, .host = host};
    va_list args;
    va_start(args, line);
    vsnprintf(action.line, sizeof(action.line), line, args);
    va_end(args);
    remedy_add(planner, action);
}

/* --- processes and machines --- */

static void act_on(Planner *planner, HostId host, ActionKind kind, const char *verb)
{
    remedy_begin(planner, HARM_NONE, "%s *%s*", verb, name_of(planner, host));
    remedy_add(planner, (Action){.kind = kind, .host = host});
}

static bool is_down(const Planner *planner, HostId host)
{
    ProcessStatus status = host_of(planner, host)->status;
    return status == PROCESS_DEAD || status == PROCESS_ABSENT;
}

/* Adds remedies that restart the nodes that are down: all together, and each alone unless the whole cluster is down. */
static void restart(Planner *planner, const Hosts *hosts)
{
    Hosts down = {0};
    for (uint32_t i = 0; i < hosts->count; i++) {
        if (is_down(planner, hosts->items[i])) array_push(NULL, &down, hosts->items[i]);
    }
    bool is_everybody = down.count > 1 && down.count == planner->members.count;
    for (uint32_t i = 0; i < down.count && i < SINGLES_MOST && !is_everybody; i++)
        act_on(planner, down.items[i], ACTION_START, "restart");
    if (down.count == 2) {
        remedy_begin(planner, HARM_NONE, "restart *%s* and *%s*", name_of(planner, down.items[0]),
                     name_of(planner, down.items[1]));
    }
    if (down.count > 2) remedy_begin(planner, HARM_NONE, "restart the %u nodes", down.count);
    for (uint32_t i = 0; down.count > 1 && i < down.count; i++)
        remedy_add(planner, (Action){.kind = ACTION_START, .host = down.items[i]});
    array_deinit(NULL, &down);
}

static void free_disk(Planner *planner, HostId host)
{
    if (host_of(planner, host)->disk_full)
        act_on(planner, host, ACTION_FREE_DISK, "free the disk of");
    else remedy_begin(planner, HARM_NONE, "save a snapshot of *%s*", name_of(planner, host));
    if (!runs(planner, host) || !planner->input->details[host].server.has_save_error) return;
    /* Wait first, since the child process of a failing snapshot may still be running. */
    remedy_add(planner, (Action){.kind = ACTION_WAIT, .host = HOST_NONE, .number = 200});
    remedy_call(planner, host, "BGSAVE");
}

static void call_on(Planner *planner, HostId host, const char *title, const char *line)
{
    remedy_begin(planner, HARM_SETTING, "%s *%s*", title, name_of(planner, host));
    remedy_call(planner, host, "%s", line);
}

/* Raises maxmemory to twice what the node uses. If that is unknown, as in a trace, removes the limit. */
static void raise_memory(Planner *planner, HostId host)
{
    uint64_t used = planner->input->details[host].server.used_memory;
    Words raise = words_format("CONFIG SET maxmemory %" PRIu64 "mb", 2 * ((used >> 20) + 1));
    if (used == 0) call_on(planner, host, "lift `maxmemory` on", "CONFIG SET maxmemory 0");
    else call_on(planner, host, "raise `maxmemory` on", raise.chars);
}

/* --- the network --- */

static void open_port(Planner *planner, const Cause *cause, ServerPort port)
{
    for (uint32_t i = 0; i < cause->hosts.count; i++) {
        HostId host = cause->hosts.items[i];
        remedy_begin(planner, HARM_NONE, "open the %s port of *%s*",
                     port == PORT_BUS ? "bus" : "client", name_of(planner, host));
        for (EACH_ITEM(NetRuleState, rule, &planner->state->rules)) {
            if (rule->port == port && bitset_has(rule->to, host))
                remedy_add(planner,
                           (Action){.kind = ACTION_HEAL, .host = HOST_NONE, .number = rule->rule});
        }
    }
}

static bool is_within(const Planner *planner, const uint64_t *side, const Hosts *hosts)
{
    uint32_t nodes = 0, named = 0;
    for (uint32_t i = 0; i < planner->state->hosts.count; i++)
        nodes += bitset_has(side, i) && is_member(planner, (HostId)i);
    for (uint32_t i = 0; i < hosts->count; i++)
        named += bitset_has(side, hosts->items[i]) && is_member(planner, hosts->items[i]);
    return named == nodes;
}

static Action heal_action(const TraceState *state, const NetRuleState *rule)
{
    Action action = {.kind = ACTION_HEAL,
                     .host = HOST_NONE,
                     .number = rule->rule,
                     .is_zone_link = rule->is_zone_link};
    for (uint32_t end = 0; end < 2 && rule->is_zone_link; end++) {
        uint32_t host = bitset_next(end == 0 ? rule->from : rule->to, HOSTS_MAX, 0);
        if (host < state->hosts.count)
            snprintf(action.zones[end], sizeof(action.zones[end]), "%s",
                     state->hosts.items[host].zone);
    }
    return action;
}

/* Adds actions that remove the network faults that affect the host `subject`, and returns their number. With is_own, it
 * removes a fault only if the cause names every node on that side of the fault where `subject` is. */
static uint32_t add_heals(Planner *planner, const Cause *cause, HostId subject, bool is_own)
{
    uint32_t count = 0;
    for (EACH_ITEM(NetRuleState, rule, &planner->state->rules)) {
        if (rule->port != PORT_ANY || rule_cuts(rule) == (cause->kind == CAUSE_DEGRADED_LINK))
            continue;
        const uint64_t *side = bitset_has(rule->from, subject) ? rule->from : rule->to;
        if (!bitset_has(side, subject) || (is_own && !is_within(planner, side, &cause->hosts)))
            continue;
        remedy_add(planner, heal_action(planner->state, rule));
        count++;
    }
    return count;
}

static void heal(Planner *planner, const Cause *cause, HostId subject)
{
    uint32_t cuts = 0;
    for (uint32_t i = 0; i < planner->state->rules.count; i++)
        cuts += rule_cuts(&planner->state->rules.items[i]);
    remedy_begin(planner, HARM_NONE, "repair the network of *%s*", name_of(planner, subject));
    uint32_t healed = add_heals(planner, cause, subject, true);
    if (healed == 0) healed = add_heals(planner, cause, subject, false);
    Remedy *remedy = &planner->out->items[planner->out->count - 1];
    if (healed == cuts && cause->kind != CAUSE_DEGRADED_LINK)
        snprintf(remedy->title, sizeof(remedy->title), "heal the partition");
}

/* If `winner`, the one of two owners whose claim would win, is cut off, adds a remedy that powers it off. Once the
 * partition healed, its claim would delete what the other owner has written since. */
static void fence(Planner *planner, HostId winner)
{
    if (!diagnosis_find_about(planner->diagnosis, CAUSE_MINORITY_SIDE, winner)) return;
    remedy_begin(planner, HARM_SETTING, "power off *%s*", name_of(planner, winner));
    remedy_add(planner, (Action){.kind = ACTION_POWER_OFF, .host = winner});
}

/* --- failovers --- */

static void promote(Planner *planner, HostId replica)
{
    if (!runs(planner, replica)) return;
    if (!diagnosis_has(planner->diagnosis, CAUSE_TOO_FEW_VOTERS)) {
        remedy_begin(planner, HARM_FORCE, "force a failover to *%s*", name_of(planner, replica));
        remedy_call(planner, replica, "CLUSTER FAILOVER FORCE");
    }
    remedy_begin(planner, HARM_TAKEOVER, "promote *%s* without a vote", name_of(planner, replica));
    remedy_call(planner, replica, "CLUSTER FAILOVER TAKEOVER");
}

static void promote_replicas_of(Planner *planner, HostId primary)
{
    for (uint32_t i = 0; i < planner->state->hosts.count; i++) {
        if (primary_of(planner, (HostId)i) == primary) promote(planner, (HostId)i);
    }
}

/* --- replication --- */

static void correct_masterauth(Planner *planner, HostId replica)
{
    HostId primary = primary_of(planner, replica);
    if (primary == HOST_NONE) return;
    remedy_begin(planner, HARM_SETTING, "correct `masterauth` on *%s*", name_of(planner, replica));
    remedy_add(planner, (Action){.kind = ACTION_SET_MASTERAUTH, .host = replica, .other = primary});
}

static void reconnect(Planner *planner, HostId replica)
{
    HostId primary = primary_of(planner, replica);
    if (primary == HOST_NONE) return;
    HostId top = primary_of(planner, primary);
    if (top != HOST_NONE && top != replica) primary = top;
    remedy_begin(planner, HARM_SETTING, "reconnect *%s* to *%s*", name_of(planner, replica),
                 name_of(planner, primary));
    remedy_call(planner, replica, "CLUSTER REPLICATE %.40s", id_of(planner, primary));
}

/* --- by cause --- */

static void list_for(Planner *planner, const Cause *cause, HostId subject)
{
    switch (cause->kind) {
    case CAUSE_NO_SERVERS: restart(planner, &planner->members); break;
    case CAUSE_UNCOVERED_SLOTS: remedies_cover(planner, &cause->hosts); break;
    case CAUSE_NOT_MET:
    case CAUSE_STALE_ADDRESSES:
    case CAUSE_OLD_OWN_ADDRESS: remedies_meet(planner, &cause->hosts); break;
    case CAUSE_TWO_OWNERS:
        if (cause->is_decisive) fence(planner, subject);
        break;
    case CAUSE_IMPORT_BLOCKED:
    case CAUSE_OPEN_SLOT:
        for (uint32_t i = 0; i < cause->hosts.count; i++)
            remedies_close_slots(planner, cause->hosts.items[i]);
        break;
    case CAUSE_WRITES_PAUSED:
        call_on(planner, subject, "end the pause of", "CLIENT UNPAUSE");
        break;
    case CAUSE_BUSY:
        if (subject != HOST_NONE &&
            input_host(planner->input, subject)->observed.reasons[DECISION_BLOCK].id ==
                REASON_MIGRATE)
            promote_replicas_of(planner, subject);
        else call_on(planner, subject, "stop the script on", "SCRIPT KILL");
        break;
    case CAUSE_MEMORY_FULL: raise_memory(planner, subject); break;
    case CAUSE_DISK_FULL: free_disk(planner, subject); break;
    case CAUSE_WRONG_ADDRESS: remedies_announce(planner, subject); break;
    case CAUSE_ABSENT_NODE: remedies_forget_absent(planner, subject); break;
    case CAUSE_NEW_IDENTITY: remedies_replace_identity(planner, subject); break;
    case CAUSE_BUS_PORT_CLOSED: open_port(planner, cause, PORT_BUS); break;
    case CAUSE_CLIENT_PORT_CLOSED: open_port(planner, cause, PORT_CLIENTS); break;
    case CAUSE_WRONG_CLOCK: act_on(planner, subject, ACTION_SET_CLOCK, "set the clock of"); break;
    case CAUSE_WRONG_MASTERAUTH: correct_masterauth(planner, subject); break;
    case CAUSE_MIN_REPLICAS:
        call_on(planner, subject, "lift `min-replicas-to-write` on",
                "CONFIG SET min-replicas-to-write 0");
        break;
    case CAUSE_TOO_FEW_VOTERS:
        restart(planner, &cause->hosts);
        for (uint32_t i = 0; i < cause->hosts.count; i++)
            promote_replicas_of(planner, cause->hosts.items[i]);
        break;
    case CAUSE_FAILURE_UNDETECTED:
    case CAUSE_AWAITING_TIMEOUT:
        /* The cause names no host if the primary is only an entry in node tables, and is not simulated. */
        if (subject != HOST_NONE) promote_replicas_of(planner, subject);
        break;
    case CAUSE_SLOTS_LEFT_BEHIND:
        restart(planner, &cause->hosts);
        remedies_complete_failover(planner, subject);
        break;
    case CAUSE_NO_REPLICA:
        restart(planner, &cause->hosts);
        if (subject != HOST_NONE) remedies_abandon(planner, subject);
        break;
    case CAUSE_NO_FAILOVER:
        call_on(planner, subject, "allow a failover to",
                "CONFIG SET cluster-replica-no-failover no");
        promote(planner, subject);
        break;
    case CAUSE_NEVER_SYNCED:
    case CAUSE_STALE_REPLICA:
    case CAUSE_VOTES_UNREACHABLE:
    case CAUSE_SPLIT_VOTE:
    case CAUSE_ELECTION_RETRY: promote(planner, subject); break;
    case CAUSE_MINORITY_SIDE:
    case CAUSE_CLIENT_CUT_OFF:
    case CAUSE_LINK_CUT:
    case CAUSE_ONE_WAY_CUT:
    case CAUSE_DEGRADED_LINK: heal(planner, cause, subject); break;
    case CAUSE_LOST_REPLICA:
    case CAUSE_CRASHED: restart(planner, &cause->hosts); break;
    case CAUSE_FROZEN:
        for (uint32_t i = 0; i < cause->hosts.count; i++)
            act_on(planner, cause->hosts.items[i], ACTION_THAW, "resume");
        break;
    case CAUSE_SLOW_NODE:
        act_on(planner, subject, ACTION_FULL_SPEED, "restore the speed of");
        break;
    case CAUSE_SLOW_DISK:
        act_on(planner, subject, ACTION_DISK_SPEED, "restore the disk speed of");
        break;
    case CAUSE_REPLICA_DISCONNECTED: reconnect(planner, subject); break;
    case CAUSE_WRONG_OWNER: remedies_unassign_replicas(planner, subject); break;
    case CAUSE_FORGOTTEN: remedies_forget(planner, subject); break;
    /* These causes have no remedy: they end by themselves, or need a different server or a person's inspection. */
    case CAUSE_ELECTION:
    case CAUSE_STILL_MARKED:
    case CAUSE_REJOIN_DELAY:
    case CAUSE_STARTING:
    case CAUSE_REPLICA_SYNCING:
    case CAUSE_STUCK_HANDSHAKE:
    case CAUSE_CONVERGING:
    case CAUSE_NO_CLUSTER_MODE:
    case CAUSE_INCOMPATIBLE_REPLICA:
    case CAUSE_STRANDED_KEYS:
    case CAUSE_UNKNOWN:
    /* These causes occur only in the diagnosis of a real cluster's node lists. */
    case CAUSE_MIXED_RELEASES:
    case CAUSE_REPLICA_OPEN_SLOT:
    case CAUSE_ATOMIC_MIGRATION:
    case CAUSE_OPERATION_FAILED:
    case CAUSE_SEPARATE_CLUSTERS:
    case CAUSE_NOT_PROMOTED:
    case CAUSE_UNREACHABLE:
    case CAUSE_CONTRADICTION:
    case CAUSE_REPORTED_ERROR:
    case CAUSE_KIND_COUNT: break;
    }
}

static void list_for_cause(Planner *planner, const Cause *cause)
{
    const Hosts *hosts = &cause->hosts;
    if (cause->is_later) return;
    list_for(planner, cause, hosts->count > 0 ? hosts->items[0] : HOST_NONE);
    for (uint32_t i = 1; i <= cause->more && i < hosts->count; i++)
        list_for(planner, cause, hosts->items[hosts->count - i]);
}

/* A disconnected replica can have the only copy of some data. Only its promotion keeps that copy. */
static void rescue_copies(Planner *planner)
{
    const Diagnosis *diagnosis = planner->diagnosis;
    for (planner->cause = 0; planner->cause < diagnosis->causes.count; planner->cause++) {
        HostId replica = diagnosis->causes.items[planner->cause].last_copy;
        if (diagnosis->causes.items[planner->cause].has_last_copy) promote(planner, replica);
    }
}

void remedies_list(Remedies *out, const Diagnosis *diagnosis, const DiagnosisInput *input,
                   const uint64_t *hosts)
{
    Planner planner = {
        .out = out, .diagnosis = diagnosis, .input = input, .state = &input->state, .hosts = hosts};
    for (uint32_t i = 0; i < input->state.hosts.count; i++) {
        if (is_member(&planner, (HostId)i)) array_push(NULL, &planner.members, (HostId)i);
    }
    for (; planner.cause < diagnosis->causes.count; planner.cause++)
        list_for_cause(&planner, &diagnosis->causes.items[planner.cause]);
    if (!input->lists) rescue_copies(&planner);
    for (uint32_t i = out->count; i-- > 0;) {
        if (out->items[i].actions.count == 0) array_remove(out, i);
    }
    array_deinit(NULL, &planner.members);
}
