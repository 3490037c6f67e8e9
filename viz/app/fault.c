/* fault.c -- breaking things by hand: a key or a gesture becomes a Command (hand.c). */
#include "viz/app/app.h"

#include "lua/host/replay_block.h"
#include "sim/base/bitset.h"
#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/scene/message.h"
#include "viz/scene/actions.h"

#define LIMP 50000u /* permille: everything takes 50 times as long */

void fault_process(App *app, CommandKind kind, HostId host)
{
    hand_act(app, &(Command){.kind = kind, .host = host});
}

void fault_slow(App *app, HostId host)
{
    bool is_slow = user_action_is_in_force(RUN_SLOW, &app->model, host);
    Command command = {.kind = CMD_SLOW, .host = host};
    command.u.permille = is_slow ? 1000 : LIMP;
    hand_act(app, &command);
}

void fault_disk(App *app, HostId host)
{
    Command command = {.kind = CMD_DISK_FULL, .host = host};
    command.u.number = !user_action_is_in_force(RUN_FILL_DISK, &app->model, host);
    hand_act(app, &command);
}

void fault_add_cut(App *app, Command *command)
{
    command->kind = CMD_RULE_ADD;
    command->host = HOST_NONE;
    command->u.rule.id = replay_block_next_fault(app->source.script);
    command->u.rule.cut = true;
    hand_act(app, command);
}

void fault_cut(App *app, const uint64_t *side, bool is_one_way)
{
    Command command = {0};
    for (uint32_t i = 0; i < app->model.state.hosts.count; i++)
        bitset_add(bitset_has(side, i) ? command.u.rule.from : command.u.rule.to, i);
    command.u.rule.oneway = is_one_way;
    fault_add_cut(app, &command);
}

/* How many messages like this one were sent before it at the same time. */
static uint32_t count_earlier(const Trace *trace, const MessageView *message)
{
    uint32_t count = 0;
    for (uint64_t seq = trace_last_at(trace, message->sent - 1) + 1;
         seq < message->seq && !(message->seq & MESSAGE_LOGGED); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        count += record.type == TRACE_MSG_SENT && record.host == message->from &&
                 record.u.MSG_SENT.to == message->to && record.u.MSG_SENT.kind == message->kind;
    }
    return count;
}

/* The new branch begins just before the message, and would lack an action of the same moment. */
static bool follows_action(const Source *source, SimTime sent)
{
    for (uint32_t i = 0; i < source->by_hand.count; i++) {
        if (source->by_hand.items[i].time == sent) return true;
    }
    return sent == 0;
}

bool fault_find_message(App *app, SimSpan delay, Command *command)
{
    MessageView message;
    if (!message_chosen(&app->model, &app->ui, &message)) {
        app_message(app, "Select a message first: pause, and click it.");
        return false;
    }
    if (follows_action(&app->source, message.sent)) {
        app_message(app, "This message was sent at time 0 or at the moment of an action by hand; "
                         "select a later one.");
        return false;
    }
    if (message.sent <= app->run.origin.time) {
        app_message(app, "This message was sent before free play began; select a later one.");
        return false;
    }
    *command = (Command){.kind = CMD_MESSAGE_FAULT, .host = message.from};
    command->u.message = (MessageFault){message.to, message.kind, message.sent,
                                        count_earlier(app->source.trace, &message), delay};
    return true;
}

void fault_heal(App *app)
{
    if (app->model.state.rules.count == 0) {
        app_message(app, "The network has no fault.");
        return;
    }
    while (app->model.state.rules.count > 0) {
        Command command = {.kind = CMD_RULE_REMOVE, .host = HOST_NONE};
        command.u.rule.id = UINT32_MAX; /* the lowest ID goes first, as with heal() in Lua */
        for (uint32_t i = 0; i < app->model.state.rules.count; i++) {
            uint32_t id = app->model.state.rules.items[i].rule;
            if (id < command.u.rule.id) command.u.rule.id = id;
        }
        if (!hand_act(app, &command)) return;
    }
}
