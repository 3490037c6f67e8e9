/* message_faults.c -- This file drops or delays single messages between two nodes (docs/reference/fidelity.md). */
#include "sim/trace/record.h"
#include "sim/world/carry.h"

#define PENDING_MAX 1000u
#define DELAY_MAX   (3600 * SIM_SEC)

bool allow_message_fault(Sim *sim, const Command *command, Error *err)
{
    const MessageFault *fault = &command->u.message;
    if (fault->to >= sim->hosts.count || sim->hosts.items[fault->to].is_client)
        return error_set(err, "the receiver of the message must be a node");
    if (fault->to == command->host)
        return error_set(err, "the sender and the receiver must be different nodes");
    if (fault->kind != MSG_REPL && !msg_is_of_bus((MsgKind)fault->kind))
        return error_set(err, "nodes send no messages of this kind");
    if (fault->delay > DELAY_MAX) return error_set(err, "the delay must be at most 1 hour");
    if (sim->message_faults.count >= PENDING_MAX)
        return error_set(err, "%u faults are already waiting for their messages", PENDING_MAX);
    return true;
}

uint32_t command_add_message_fault(Sim *sim, const Command *command)
{
    PendingMessageFault pending = {command->host, command->u.message};
    array_push(sim->mem, &sim->message_faults, pending);
    return 0;
}

NetSendFault message_faults_take(Sim *sim, HostId from, HostId to, MsgKind kind)
{
    NetSendFault taken = {0};
    for (uint32_t i = sim->message_faults.count; i-- > 0;) {
        PendingMessageFault *pending = &sim->message_faults.items[i];
        MessageFault *fault = &pending->fault;
        if (pending->from != from || fault->to != to || fault->kind != kind ||
            sim->now < fault->after)
            continue;
        if (fault->skip > 0) {
            fault->skip--;
            continue;
        }
        taken.resets = taken.resets || fault->delay == 0;
        taken.delay += fault->delay;
        array_remove(&sim->message_faults, i);
    }
    if (taken.resets) taken.delay = 0;
    return taken;
}

void message_faults_record(Sim *sim, const Flight *message, NetSendFault fault)
{
    TraceRecord record = {.type = TRACE_MSG_FAULT, .host = message->from, .cause = message->seq};
    record.u.MSG_FAULT.to = message->to;
    record.u.MSG_FAULT.kind = (MsgKind)message->kind;
    record.u.MSG_FAULT.delay = fault.delay;
    world_record(sim, &record, 0);
}
