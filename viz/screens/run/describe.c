/* describe.c -- see describe.h. Sentences are about truth: what a single node believes stands in the picture. */
#include "viz/screens/run/describe.h"

#include "sim/trace/record.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"

static HostId host_of(const Model *model, NodeId node)
{
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        if (model->state.hosts.items[i].node == node) return (HostId)i;
    }
    return HOST_NONE;
}

/* --- what is going on --- */

static void tell_moment(const Model *model, Text *out)
{
    text_append(out, "\tAt ");
    text_append_time(out, model->time);
    text_append(out, " s");
    if (model->election.active)
        text_append(out, " %s requests votes in epoch %llu.\n",
                    panel_host(model, model->election.candidate),
                    (unsigned long long)model->election.epoch);
    else if (model->running == 0) text_append(out, " no node is running.\n");
    else if (model->shards.count == 0) text_append(out, " no node owns a slot.\n");
    else if (model->covered < SLOT_COUNT)
        text_append(out, " %u of 16384 slots have no running owner.\n",
                    SLOT_COUNT - model->covered);
    else if (model->states_fail == 0) {
        text_append(out, " ");
        panel_append_service(model, out);
        text_append(out, ".\n");
    } else
        text_append(out, " %u of %u running nodes report cluster_state:fail.\n", model->states_fail,
                    model->running);
}

/* --- nodes --- */

static void tell_opinion(const HostModel *host, Text *out)
{
    if (host->failed_by > 0) text_append(out, "; %u others mark it as FAIL", host->failed_by);
    else if (host->suspected_by > 0) text_append(out, "; %u others suspect it", host->suspected_by);
}

static void tell_role(const Model *model, uint32_t index, Text *out)
{
    const HostModel *host = &model->hosts.items[index];
    if (!host->is_primary)
        text_append(out, "is a replica of %s", panel_host(model, host_of(model, host->primary)));
    else if (host->slot_count == 0) text_append(out, "is a primary without slots");
    else text_append(out, "is a primary with %u slots", host->slot_count);
}

static void tell_node(const Model *model, uint32_t index, Text *out)
{
    const HostState *state = &model->state.hosts.items[index];
    const HostModel *host = &model->hosts.items[index];
    text_append(out, "%s\t", state->name);
    if (state->status == PROCESS_DEAD || state->status == PROCESS_IS_FROZEN) {
        text_append(out, "has been %s since ", state->status == PROCESS_DEAD ? "down" : "frozen");
        text_append_time(out, state->since);
        text_append(out, " s");
    } else {
        tell_role(model, index, out);
        if (model->election.active && model->election.candidate == index)
            text_append(out, "; has %u of %u votes", model->election.votes, model->election.needed);
        else if (host->voted)
            text_append(out, "; has voted for %s",
                        panel_host(model, host_of(model, host->voted_for)));
        if (state->state == STATE_FAIL) text_append(out, "; reports cluster_state:fail");
    }
    tell_opinion(host, out);
    text_append(out, "\n");
}

/* --- slots --- */

static void tell_slots(const Model *model, Text *out)
{
    if (model->shards.count == 0 || model->covered == SLOT_COUNT) return;
    text_append(out, "Slots\t");
    uint32_t first = SLOT_COUNT, ranges = 0;
    for (uint32_t slot = 0; slot <= SLOT_COUNT; slot++) {
        bool is_served = slot == SLOT_COUNT || model->owner_host[slot] != HOST_NONE;
        if (!is_served && first == SLOT_COUNT) first = slot;
        if (!is_served || first == SLOT_COUNT) continue;
        if (ranges < 3) text_append(out, "%s%u to %u", ranges ? ", " : "", first, slot - 1);
        ranges++;
        first = SLOT_COUNT;
    }
    if (ranges > 3) text_append(out, " and %u more ranges", ranges - 3);
    text_append(out, ranges > 0 ? " are not served\n" : "are served\n");
}

/* --- the story --- */

static void tell_record(const Model *model, uint64_t seq, Text *out)
{
    TraceRecord record;
    if (seq == 0) return;
    trace_get(model->trace, seq, &record);
    if (record.type == TRACE_SAY) {
        text_append(out, "Narrator\t");
        markup_plain(record.u.SAY.text, out);
        text_append(out, "\n");
    }
    if (record.type != TRACE_PREDICT) return;
    text_append(out, "Question\t");
    markup_plain(record.u.PREDICT.question, out);
    uint32_t number = 1;
    TraceText choices = record.u.PREDICT.choices;
    for (uint32_t at = 0, from = 0; at <= choices.size; at++) {
        if (at < choices.size && choices.chars[at] != '\n') continue;
        text_append(out, " %u: ", number++);
        markup_plain((TraceText){choices.chars + from, at - from}, out);
        text_append(out, ".");
        from = at + 1;
    }
    text_append(out, "\n");
}

void scene_describe(const Model *model, const UiState *ui, Text *out)
{
    tell_moment(model, out);
    tell_record(model, model->state.say_seq, out);
    if (ui->question_open) tell_record(model, model->state.predict_seq, out);
    for (uint32_t i = 0; i < model->state.hosts.count && i < model->hosts.count; i++) {
        ProcessStatus status = model->state.hosts.items[i].status;
        if (status != PROCESS_NEVER && status != PROCESS_ABSENT) tell_node(model, i, out);
    }
    tell_slots(model, out);
}
