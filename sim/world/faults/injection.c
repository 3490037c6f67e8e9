/* injection.c -- see sim/world/injection.h. */
#include "sim/world/injection.h"

#include "sim/base/text/scan.h"
#include "sim/trace/record.h"
#include "sim/world/faults/zone_links.h"

/* --- commands --- */

/* Removes the first word from a command line, and returns it without its quotes. */
static Slice take_word(Slice *line)
{
    *line = scan_from(*line, scan_over(*line, 0, " \""));
    Slice word = {line->chars, scan_until(*line, 0, " \"")};
    *line = scan_from(*line, word.size);
    return word;
}

/* Returns how the server exits in response to a request, or EXIT_COUNT if it keeps running. */
static ExitReason exit_of_request(Slice line)
{
    static const char *const crashes[] = {"segfault", "panic", "oom", "crash-and-recover"};
    Slice name = take_word(&line);
    Slice argument = take_word(&line);
    if (slice_is(name, "shutdown")) return slice_is(argument, "abort") ? EXIT_COUNT : EXIT_SHUTDOWN;
    if (!slice_is(name, "debug")) return EXIT_COUNT;
    for (size_t i = 0; i < ARRAY_LENGTH(crashes); i++)
        if (slice_is(argument, crashes[i])) return EXIT_KILLED;
    return slice_is(argument, "restart") ? EXIT_SHUTDOWN : EXIT_COUNT;
}

/* Every kind is listed, so that the compiler asks about a new one. Whether a zone's link gets worse depends on the run,
 * which this function does not know. */
static FaultEffect effect_of(const Command *command)
{
    /* clang-format off */
    switch (command->kind) {
    case CMD_KILL: case CMD_TERMINATE: return (FaultEffect){FAULT_EXIT, true};
    case CMD_CALL: case CMD_CONN_CALL: case CMD_CLIENT_CALL:
        if (exit_of_request(command->text) == EXIT_COUNT) break;
        return (FaultEffect){FAULT_EXIT, true};
    case CMD_START: case CMD_WIPE: case CMD_MOVE: case CMD_WRITE_NODES: case CMD_WRITE_CONF: case CMD_DELETE_DATA:
        return (FaultEffect){FAULT_EXIT, false};
    case CMD_FREEZE: return (FaultEffect){FAULT_FREEZE, true};
    case CMD_THAW: return (FaultEffect){FAULT_FREEZE, false};
    case CMD_SLOW: return (FaultEffect){FAULT_SLOW, command->u.permille != 1000};
    case CMD_DISK_FULL: return (FaultEffect){FAULT_DISK_FULL, command->u.number != 0};
    case CMD_DISK_SLOW: return (FaultEffect){FAULT_DISK_SLOW, command->u.number > 1};
    case CMD_CLOCK: return (FaultEffect){FAULT_CLOCK, command->u.clock.by > 0};
    case CMD_RULE_ADD: case CMD_ZONE_PROFILE: return (FaultEffect){FAULT_NETWORK, true};
    case CMD_RULE_REMOVE: return (FaultEffect){FAULT_NETWORK, false};
    case CMD_MESSAGE_FAULT: return (FaultEffect){FAULT_MESSAGE, true};
    case CMD_HOST_ADD: case CMD_NET_PROFILE: case CMD_CALL_CANCEL: case CMD_FEED: case CMD_NOTE: case CMD_CONNECT:
    case CMD_DISCONNECT: case CMD_CLIENT_ADD: case CMD_CLIENT_CONNECT: case CMD_WORKLOAD_ADD: case CMD_WORKLOAD_STOP:
    case CMD_WORKLOAD_GO: case CMD_FORM: case CMD_OPERATION: case CMD_MACHINE: case CMD_GATE_OPEN: case CMD_GATE_SEND:
    case CMD_GATE_FINISH: case CMD_GATE_CLOSE: case CMD_PUBLISH: case CMD_REAL_CLIENTS: case CMD_RESEED: case CMD_RULES:
    case CMD_IMPORT: case CMD_WATCH: case CMD_NEXT_PID: case CMD_GATE_BACKLOG: case CMD_DROP_REPLY: case CMD_FIRST_PID:
    case CMD_AUDIT: case CMD_ALLOW_COMMANDS: case CMD_KIND_COUNT:
        break;
    }
    /* clang-format on */
    return (FaultEffect){FAULT_NONE, false};
}

FaultEffect injection_effect(const Sim *sim, const Command *command)
{
    FaultEffect effect = effect_of(command);
    if (command->kind == CMD_ZONE_PROFILE) effect.starts = zone_links_degrades(sim, command);
    return effect;
}

/* --- the command behind a fault --- */

/* A command that can start a fault. */
typedef struct Candidate {
    FaultInjection injection; /* its `fault` is NULL until a fault is attributed to the command */
    FaultKind kind;
    ExitReason reason;    /* of a FAULT_EXIT, otherwise EXIT_COUNT */
    MessageFault message; /* of a FAULT_MESSAGE */
    uint32_t rule;        /* of CMD_RULE_ADD */
} Candidate;
typedef ARRAY_OF(Candidate) Candidates;

static ExitReason exit_of(const Command *command)
{
    if (command->kind == CMD_KILL) return command->u.power ? EXIT_POWER : EXIT_KILLED;
    return command->kind == CMD_TERMINATE ? EXIT_SHUTDOWN : exit_of_request(command->text);
}

static Candidates list_candidates(const Trace *trace)
{
    Candidates all = {0};
    Text texts = {0};
    for (uint32_t i = 0; i < trace_command_count(trace); i++) {
        Command command;
        if (!command_read(trace, i, &command, &texts, NULL)) continue;
        FaultEffect effect = effect_of(&command);
        if (!effect.starts) continue;
        Candidate candidate = {.injection = {NULL, i, command.kind, command.host, command.time},
                               .kind = effect.kind,
                               .reason =
                                   effect.kind == FAULT_EXIT ? exit_of(&command) : EXIT_COUNT};
        if (command.kind == CMD_MESSAGE_FAULT) candidate.message = command.u.message;
        if (command.kind == CMD_RULE_ADD) candidate.rule = command.u.rule.id;
        array_push(NULL, &all, candidate);
    }
    text_deinit(&texts);
    return all;
}

static bool is_for_message(const MessageFault *message, const Fault *fault, const Trace *trace)
{
    TraceRecord record;
    trace_get(trace, fault->seq, &record);
    return fault->from >= message->after && record.u.MSG_FAULT.to == message->to &&
           record.u.MSG_FAULT.kind == message->kind;
}

/* Returns whether the command, which is not later than the fault, can have injected it. */
static bool can_inject(const Candidate *candidate, const Fault *fault, const Trace *trace)
{
    const FaultInjection *command = &candidate->injection;
    bool is_at_once = command->time == fault->from, is_on_host = command->host == fault->host;
    if (command->fault || candidate->kind != fault->kind || candidate->reason != fault->reason)
        return false;
    switch (fault->kind) {
    case FAULT_EXIT:
        if (command->kind == CMD_KILL) return is_at_once && is_on_host;
        return is_on_host || command->host == HOST_NONE;
    case FAULT_MESSAGE: return is_on_host && is_for_message(&candidate->message, fault, trace);
    case FAULT_NETWORK:
        if (fault->rule->is_zone_link) return is_at_once && command->kind == CMD_ZONE_PROFILE;
        return is_at_once && command->kind == CMD_RULE_ADD && candidate->rule == fault->rule->rule;
    case FAULT_FREEZE:
    case FAULT_SLOW:
    case FAULT_DISK_FULL:
    case FAULT_DISK_SLOW:
    case FAULT_CLOCK: return is_at_once && is_on_host;
    case FAULT_NONE: break;
    }
    return false;
}

FaultInjections injections_find(const FaultList *faults, const Trace *trace)
{
    FaultInjections all = {0};
    if (faults->all.count == 0) return all;
    Candidates candidates = list_candidates(trace);
    uint32_t given = 0; /* the number of candidates that are not later than the fault */
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        while (given < candidates.count && candidates.items[given].injection.time <= fault->from)
            given++;
        /* The latest command counts, because the server may have refused an earlier one. */
        uint32_t at = given;
        while (at > 0 && !can_inject(&candidates.items[at - 1], fault, trace)) at--;
        if (at == 0) continue;
        FaultInjection *found = &candidates.items[at - 1].injection;
        found->fault = fault;
        if (fault->planned == PLANNED_NONE) array_push(NULL, &all, *found);
    }
    array_deinit(NULL, &candidates);
    return all;
}

const FaultInjection *injections_of_record(const FaultInjections *injections, uint64_t seq)
{
    for (uint32_t i = 0; i < injections->count; i++)
        if (injections->items[i].fault->seq == seq) return &injections->items[i];
    return NULL;
}
