/* details_why.c -- lists the Why tab: what clients get, the causes, and the repairs that would help. A repair is never
 * listed without the data that it loses, and its warning. */
#include "viz/screens/run/parts.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/text/duration.h"
#include "viz/panels/dock/tabs.h"
#include "viz/scene/panel.h"

static void append_hosts(const Model *model, const Hosts *hosts, Text *out)
{
    for (uint32_t i = 0; i < hosts->count && hosts->count <= FIGURE_NODES_MAX; i++)
        text_append(out, "%s*%s*%s", i == 0 ? " (" : ", ", panel_host(model, hosts->items[i]),
                    i + 1 == hosts->count ? ")" : "");
}

static void add_quorum(const Model *model, const Quorum *quorum, Content *content)
{
    Text *text = &content_format(content, CONTENT_NOTE, "Votes needed: %u. Able to vote: %u",
                                 quorum->needed, quorum->able.count)
                      ->text;
    append_hosts(model, &quorum->able, text);
    text_append(text, ". Unable: %u", quorum->unable.count);
    append_hosts(model, &quorum->unable, text);
    text_append(text, ".");
}

static void add_causes(const Model *model, const Diagnosis *diagnosis, Content *content)
{
    ContentItem *heading = content_format(content, CONTENT_HEADING, "Why");
    if (diagnosis->causes.count > 0) text_append(&heading->value, "section of docs/protocol.md");
    if (diagnosis->causes.count == 0)
        content_format(content, CONTENT_NOTE, "%s",
                       diagnosis->outlook == OUTLOOK_HEALTHY ? "There is no fault."
                                                             : "The cause is unknown.");
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        const Cause *cause = &diagnosis->causes.items[i];
        text_append(&content_add(content, CONTENT_TEXT, live_text(&cause->text))->value, "%s",
                    cause_rule(cause->kind));
        if (cause->defect != DEFECT_NONE)
            content_add(content, CONTENT_NOTE, live_text(&cause->defect_text));
        if (i == 0 && diagnosis->quorum.needed > 0) add_quorum(model, &diagnosis->quorum, content);
    }
}

static void add_repair(const RunScreen *screen, const Repair *repair, uint32_t index,
                       Content *content)
{
    ContentItem *item = content_add(content, screen->lab ? CONTENT_TEXT : CONTENT_CHOICE,
                                    live_text(&repair->title));
    item->action = screen->lab ? 0 : RUN_REPAIR;
    item->argument = index;
    if (repair->loss.size > 0) content_add(content, CONTENT_WARNING, live_text(&repair->loss));
    if (repair->warning.size > 0)
        content_add(content, CONTENT_WARNING, live_text(&repair->warning));
    if (repair->is_tested)
        content_format(content, CONTENT_NOTE, "On a branch of the run, this worked within %s.",
                       duration_text(repair->takes, DURATION_MEASURED).chars);
}

static void add_repairs(const RunScreen *screen, const WhyUi *why, Content *content)
{
    uint32_t count = why->repairs == REPAIRS_DONE ? why->tested->repairs.count : 0;
    if (why->repairs == REPAIRS_NOT_NEEDED) return;
    content_format(content, CONTENT_HEADING, "%s%s",
                   count > 0 && !why->tested->repairs.items[0].is_tested
                       ? "What might help (untested)"
                       : "What would help",
                   count > 1 ? "; one is enough" : "");
    for (uint32_t i = 0; i < count; i++)
        add_repair(screen, &why->tested->repairs.items[i], i, content);
    if (why->repairs == REPAIRS_ON_REQUEST)
        content_add_button(content, screen->ui->paused ? "Test repairs" : "Pause and test repairs",
                           DOCK_ACTION_TEST, 0);
    else if (count == 0)
        content_format(content, CONTENT_NOTE, "%s",
                       why->repairs == REPAIRS_PENDING ? "Repairs are being tested."
                                                       : "No repair has passed its test.");
}

void details_add_why(const RunScreen *screen, Content *content)
{
    const UiState *ui = screen->ui;
    const WhyUi *why = &ui->tabs->why;
    const Diagnosis *diagnosis = why->diagnosis;
    if (ui->question_open || !diagnosis) {
        content_format(content, CONTENT_NOTE, "%s",
                       ui->question_open ? "Answer the question to see the diagnosis."
                                         : "Diagnosing the cluster…");
        return;
    }
    /* The diagnosis can be older than the moment that is shown, so the heading gives its time. */
    text_append(&content_format(content, CONTENT_HEADING, "What happens")->value, "at %.1f s%s",
                (double)diagnosis->time / 1e9,
                why->is_slow && !ui->paused ? "; pause to update" : "");
    content_add(content, diagnosis->impact == IMPACT_NONE ? CONTENT_TEXT : CONTENT_WARNING,
                live_text(&diagnosis->clients));
    if (diagnosis->forecast.size > 0)
        content_add(content, CONTENT_TEXT, live_text(&diagnosis->forecast));
    add_causes(screen->source->model, diagnosis, content);
    add_repairs(screen, why, content);
    details_add_causes(screen, content);
}
