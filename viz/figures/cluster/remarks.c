/* remarks.c -- the words for the states of nodes and links; see remarks.h. */
#include "viz/figures/cluster/remarks.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/figures/cluster/bands.h"

#include <stdlib.h>

void remark_add(Remarks *remarks, Remark remark)
{
    if (remark.forms[0].chars[0] && remarks->count < ARRAY_LENGTH(remarks->items))
        remarks->items[remarks->count++] = remark;
}

void remark_add_all(Remarks *remarks, Remarks more)
{
    for (uint32_t i = 0; i < more.count; i++) remark_add(remarks, more.items[i]);
}

const char *remark_fitting(const Diagram *diagram, const Remark *remark, TextStyle style,
                           float width)
{
    return bands_fitting(diagram, style, width, remark->forms, ARRAY_LENGTH(remark->forms));
}

static FigureText exit_text(const FigureInput *input, HostId host)
{
    const RunFacts *facts = input->model->is_belief ? NULL : input->index->facts;
    for (uint32_t i = facts ? facts->faults.all.count : 0; i-- > 0;) {
        const Fault *fault = &facts->faults.all.items[i];
        TraceRecord record;
        if (fault->host != host || fault->kind != FAULT_EXIT ||
            !fault_is_active(fault, input->model->state.seq))
            continue;
        if (fault->planned) return bands_text("%s", planned_stop_label(fault->planned));
        trace_get(input->model->trace, fault->seq, &record);
        ExitReason reason = record.u.PROCESS_EXITED.reason;
        const char *verb = reason == EXIT_POWER      ? "lost power"
                           : reason == EXIT_SHUTDOWN ? "stopped"
                           : reason == EXIT_FAILED   ? "exited"
                           : reason == EXIT_REFUSED  ? "failed to start"
                                                     : "crashed";
        return bands_text("%s", verb);
    }
    return bands_text("down");
}

FigureText remark_on_role(const FigureInput *input, NodeLook look)
{
    if (!look.is_down) return bands_text(look.role == NODE_REPLICATES ? "replica" : "primary");
    return exit_text(input, look.host);
}

static Remark obstacle_remark(const Model *model, const HostState *process)
{
    static const FigureText words[RESULT_COUNT] = {
        [RESULT_NO_REPLY] = {"blocked"},     [RESULT_OOM] = {"out of memory"},
        [RESULT_MISCONF] = {"cannot save"},  [RESULT_NOREPLICAS] = {"too few replicas"},
        [RESULT_LOADING] = {"loading data"}, [RESULT_BUSY] = {"busy with a script"}};
    uint8_t reason = model->is_belief ? REASON_NONE : process->observed.reasons[DECISION_BLOCK].id;
    if (reason == REASON_MIGRATE) return (Remark){TONE_HARM, {{"blocked in MIGRATE"}, {"blocked"}}};
    if (reason == REASON_DISK_WAIT)
        return (Remark){TONE_HARM, {{"blocked by its disk"}, {"blocked"}}};
    if (observed_result(process, ACCESS_WRITE) == RESULT_MISCONF && process->disk_full)
        return (Remark){0}; /* "disk full" says more */
    return (Remark){TONE_HARM, {words[observed_result(process, ACCESS_WRITE)]}};
}

static void add_machine(Remarks *remarks, const HostState *process)
{
    SimSpan skew = (SimSpan)llabs(process->clock_ms) * SIM_MS;
    double factor = process->slow_permille / 1000.0;
    if (process->disk_full) remark_add(remarks, (Remark){TONE_HARM, {{"disk full"}}});
    if (process->slow_permille != 1000)
        remark_add(
            remarks,
            (Remark){TONE_HARM, {bands_text("slowed ×%g", factor), bands_text("×%g", factor)}});
    if (process->disk_factor > 1)
        remark_add(remarks,
                   (Remark){TONE_HARM,
                            {bands_text("disk slowed ×%u", process->disk_factor), {"slow disk"}}});
    if (skew > 0)
        remark_add(remarks,
                   (Remark){TONE_HARM,
                            {bands_text("clock %s %s", duration_text(skew, DURATION_ELAPSED).chars,
                                        process->clock_ms < 0 ? "behind" : "ahead"),
                             {"wrong clock"}}});
}

Remark remark_on_open_slot(OpenSlotState open)
{
    const char *verb = open.importing ? "imports" : "migrates";
    return (Remark){TONE_NOTICE,
                    {bands_text("%s slot %u", verb, open.slot),
                     bands_text("%s %u", verb, open.slot),
                     bands_text("%u %s", open.slot, open.importing ? "in" : "out")}};
}

Remark remark_on_link(const NetRuleState *rule)
{
    Text full = {0}, brief = {0};
    fault_link_quality(rule, NAMES_SENTENCE, &full);
    fault_link_quality(rule, NAMES_LABEL, &brief);
    Remark remark = {TONE_HARM,
                     {bands_text("%s", text_chars(&full)), bands_text("%s", text_chars(&brief))}};
    text_deinit(&full);
    text_deinit(&brief);
    return remark;
}

Remarks remark_on_node(const FigureInput *input, HostId host, unsigned topics)
{
    const HostState *process = &input->model->state.hosts.items[host];
    bool is_down = figure_node_look(input->model, host).is_down;
    bool reads = observed_result(process, ACCESS_READ) == RESULT_SERVED;
    Remarks remarks = {0};
    if (topics & ABOUT_PROCESS && (is_down || process->status == PROCESS_IS_FROZEN))
        remark_add(&remarks, (Remark){TONE_HARM, {bands_text(is_down ? "down" : "frozen")}});
    if (process->status != PROCESS_RUNNING) return remarks;
    if (topics & ABOUT_REFUSAL && observed_rejects(process, ACCESS_WRITE))
        remark_add(
            &remarks,
            (Remark){TONE_HARM,
                     {bands_text("refuses %s",
                                 observed_rejects(process, ACCESS_READ) ? "requests" : "writes"),
                      {"refuses"},
                      {"errors"}}});
    if (topics & ABOUT_OBSTACLE) remark_add(&remarks, obstacle_remark(input->model, process));
    if (topics & ABOUT_PAUSE && observed_result(process, ACCESS_WRITE) == RESULT_PAUSED)
        remark_add(&remarks, (Remark){TONE_PLAIN,
                                      {bands_text("pauses %s", reads ? "writes" : "all requests"),
                                       {"paused"}}});
    if (topics & ABOUT_MACHINE) add_machine(&remarks, process);
    if (topics & ABOUT_SYNC && process->repl == REPL_SYNC)
        remark_add(&remarks, (Remark){TONE_PLAIN, {{"synchronizing"}, {"syncing"}, {"sync"}}});
    return remarks;
}
