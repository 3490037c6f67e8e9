/* choice.c -- see choice.h. What only redis-cli finds out is told when it has ended (viz/app/run_actions.c).
 */
#include "viz/scene/choice.h"

#include "sim/base/text/count.h"
#include "viz/scene/panel.h"

bool choice_slots(const UiState *ui, uint16_t *first, uint16_t *last)
{
    bool is_forward = ui->choice_from <= ui->choice_to;
    *first = is_forward ? ui->choice_from : ui->choice_to;
    *last = is_forward ? ui->choice_to : ui->choice_from;
    return ui->has_choice;
}

void choice_name(const UiState *ui, Text *out)
{
    uint16_t first, last;
    if (!choice_slots(ui, &first, &last)) return;
    if (first == last) text_append(out, "Slot %u", first);
    else text_append(out, "%u–%u: %s slots", first, last, count_text(last - first + 1u).chars);
}

/* The node itself: is it one that can have slots? */
static bool can_have_slots(const Model *model, HostId host, Text *why)
{
    const HostState *process = &model->state.hosts.items[host];
    const char *name = panel_host(model, host);
    switch (process->status) {
    case PROCESS_NEVER: text_append(why, "%s is a client. Only primaries have slots.", name); break;
    case PROCESS_ABSENT: text_append(why, "%s has not been started yet.", name); break;
    case PROCESS_DEAD: text_append(why, "%s is down. It cannot receive slots.", name); break;
    case PROCESS_IS_FROZEN: text_append(why, "%s is frozen. It cannot receive slots.", name); break;
    case PROCESS_RUNNING: {
        const Belief *own = state_belief(&model->state, host, process->node);
        if (!(own->flags & FLAG_REPLICA)) return true;
        text_append(why, "%s is a replica. Only primaries have slots.", name);
        break;
    }
    }
    return false;
}

/* The owners: can all of them hand over, and do they know the node? */
static bool can_hand_over(const Model *model, uint16_t first, uint16_t last, HostId host, Text *why)
{
    const TraceState *state = &model->state;
    HostId before = HOST_NONE;
    bool has_all = true;
    for (uint32_t slot = first; slot <= last; slot++) {
        HostId owner = model->holder_host[slot];
        if (owner == HOST_NONE) {
            text_append(why, "Slot %u has no owner to migrate it from.", slot);
            return false;
        }
        if (owner == host || owner == before) continue;
        before = owner;
        has_all = false;
        const char *name = panel_host(model, owner);
        if (state->hosts.items[owner].status != PROCESS_RUNNING) {
            text_append(why, "%s owns slot %u, but is not responding.", name, slot);
            return false;
        }
        if (state_belief(state, owner, state->hosts.items[host].node)->known) continue;
        text_append(why, "%s is not in the cluster of %s.", panel_host(model, host), name);
        return false;
    }
    if (has_all)
        text_append(why,
                    first == last ? "%s already owns this slot." : "%s already owns these slots.",
                    panel_host(model, host));
    return !has_all;
}

bool choice_fits(const Model *model, const UiState *ui, HostId host, Text *why)
{
    uint16_t first, last;
    const OperationModel *operation = &model->operation;
    if (!choice_slots(ui, &first, &last) || host >= model->state.hosts.count) return false;
    if (!can_have_slots(model, host, why) || !can_hand_over(model, first, last, host, why))
        return false;
    bool is_busy = operation->seq > 0 && operation->ended == 0;
    if (is_busy) text_append(why, "Another migration is in progress. Wait until it ends.");
    return !is_busy;
}
