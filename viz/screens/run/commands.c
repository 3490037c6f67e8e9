/* commands.c -- animates the terminal's last command in the live figure; see commands.h. */
#include "viz/screens/run/commands.h"

#include "sim/trace/record.h"
#include "viz/figures/input/areas.h"
#include "viz/terminal/terminal.h"

#define CLEAR_MS    180U /* time for the previous command to fade from the figure */
#define MESSAGE_MS  480U
#define RESULT_SPAN SIM_SEC /* the figure of a migration stays this long after its end */

/* Returns the record that began a command. An answer to a `redis-cli --cluster` prompt is part of that command. */
static uint64_t identity_of(const TerminalHops *command)
{
    return command->tool[0] ? command->tool_seq : command->input_seq;
}

/* Returns true if the terminal's last command got an error or a redirect that a later failover has made outdated. */
static bool is_outdated(const FigureInput *input, const TerminalHops *command)
{
    if (command->count == 0 || command->is_running) return false;
    const TerminalHop *last = &command->hops[command->count - 1];
    const Promotion *promotion =
        failovers_last(&input->index->facts->failovers, input->model->state.seq, HOST_NONE);
    return last->result != TERMINAL_RESULT_OK && promotion && promotion->seq > last->reply_seq &&
           promotion->seq > last->request_seq;
}

uint32_t live_commands_advance(LiveFigure *figure, const FigureInput *input, bool is_animated)
{
    if (!figure->commands) {
        figure->commands = mem_alloc(NULL, sizeof(*figure->commands));
        is_animated = false;
    }
    FigureTerminal *terminal = &figure->commands->terminal;
    TerminalHops command = {0};
    if (figure->terminal) command = *terminal_status(figure->terminal).hops;
    terminal->subject = figure_subject(input);
    if (command.input_seq < figure->revealed_since || command.input_seq < terminal->subject.begun ||
        is_outdated(input, &command))
        command = (TerminalHops){.tool_host = HOST_NONE};
    bool is_new = identity_of(&command) != identity_of(&terminal->command);
    uint32_t count = figure_message_count(&command);
    terminal->command = command;
    if (!is_animated) {
        terminal->shown = count;
        return 0;
    }
    if (is_new) {
        terminal->shown = 0;
        return CLEAR_MS;
    }
    if (figure->elapsed < figure->change_ms || terminal->shown >= count) return 0;
    terminal->shown++;
    return MESSAGE_MS;
}

/* Returns true if a lab keeps showing the figure of a finished migration. It does so until the next command, unless a
 * source of the migration is no longer a primary with slots. */
static bool keeps_lanes(const FigureInput *input)
{
    const OperationModel *operation = &input->model->operation;
    for (uint32_t i = 0; i < operation->parts.count; i++) {
        HostId source = operation->parts.items[i].from;
        if (source >= input->model->hosts.count || !figure_is_voter(input->model, source))
            return false;
    }
    return input->terminal->subject.begun > 0 &&
           figure_records(input, TRACE_OPERATION_MOVED, input->terminal->command.input_seq).count >
               0;
}

/* Returns true if the live screen should draw the slots figure, to show a migration, instead of the cluster figure. It
 * should not during a partition or after a later terminal command, because the slots figure cannot show those. */
static bool shows_lanes(const FigureInput *input)
{
    const Model *model = input->model;
    const OperationModel *operation = &model->operation;
    const TerminalHops *command = &input->terminal->command;
    if (operation->planned == 0 || input->area.h < FIGURE_ROW_LIMIT || model->islands.count > 1)
        return false;
    if (operation->ended == 0) return command->count == 0 || command->input_seq < operation->seq;
    return operation->done && operation->moved > 1 &&
           operation->seq > input->terminal->subject.begun && command->count == 0 &&
           (model->time < operation->ended + RESULT_SPAN || keeps_lanes(input));
}

/* Highlights a host, its primary if it has one, and the nodes that the terminal's output shows to have voted for it. */
static void focus_on(FigureInput *input, HostId host)
{
    HostId primary = figure_host_of(input->model, input->model->hosts.items[host].primary);
    input->names_node = true;
    bitset_add(input->named, host);
    if (primary != HOST_NONE) bitset_add(input->active, primary);
    for (uint32_t i = 0; input->terminal->revealed && i < input->model->hosts.count; i++) {
        const RevealedNode *node = &input->terminal->revealed->nodes[i];
        if (node->has_voted && node->candidate == host) bitset_add(input->active, i);
    }
}

Model *live_commands_apply(LiveFigure *figure, FigureInput *input)
{
    LiveCommands *commands = figure->commands;
    FigureTerminal *terminal = &commands->terminal;
    Model *seen = NULL;
    input->terminal = terminal;
    terminal->pointed = figure_has_actor(input, figure->pointed) ? figure->pointed : HOST_NONE;
    terminal->revealed = NULL;
    if (figure->revealed_since > 0) {
        reveal_update(&commands->reader, input->model, &input->index->records,
                      figure->revealed_since);
        terminal->revealed = &commands->reader.facts;
        input->model = seen = model_revealed_create(input->model, terminal->revealed);
    } else if (shows_lanes(input)) {
        input->kind = FIGURE_SLOTS;
    }
    /* When the kind of figure changes, skip the animated transition, in which the two layouts would overlap. */
    if (commands->has_lanes != (input->kind == FIGURE_SLOTS)) {
        commands->has_lanes = !commands->has_lanes;
        array_clear(&figure->before.objects);
        figure->elapsed = figure->change_ms;
    }
    if (terminal->pointed != HOST_NONE && input->kind == FIGURE_CLUSTER)
        focus_on(input, terminal->pointed);
    return seen;
}
