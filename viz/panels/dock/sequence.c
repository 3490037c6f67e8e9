/* sequence.c -- the Sequence tab: the sequence figure of the selected hosts' messages, around the moment shown. */
#include "viz/panels/dock/dock.h"

#include "viz/figures/motion/fit.h"
#include "viz/figures/sequence/figure.h"

#define HOST_TRIM 6.0F /* a host's button is narrower than others, so that more of them fit */
#define HOST_GAP  5.0F

static void add_host(const Scene *scene, Content *buttons, HostId host)
{
    content_add_switch(buttons, panel_host(scene->model, host), DOCK_ACTION_HOST, host,
                       host_list_has(&scene->ui->tabs->sequence.selected, host));
}

/* Draws a button that selects each host. If not all fit, the hosts that are in the sequence figure come first. */
static void draw_toolbar(const Scene *scene, Rect bar)
{
    const HostList *lanes = &scene->ui->tabs->sequence.lanes;
    uint32_t count = scene->model->state.hosts.count;
    dock_routine_button(scene, &bar, scene->ui->tabs->sequence.hides_routine);
    Content buttons = {0};
    float needed = 0;
    for (uint32_t i = 0; i < count && needed <= bar.w; i++) {
        add_host(scene, &buttons, (HostId)i);
        needed +=
            content_button_width(scene->surface, &buttons.items.items[i]) - HOST_TRIM + HOST_GAP;
    }
    if (needed > bar.w) {
        uint32_t listed = buttons.items.count;
        content_deinit(&buttons);
        for (uint32_t i = 0; i < lanes->count; i++) add_host(scene, &buttons, lanes->items[i]);
        for (uint32_t i = 0; i < listed; i++) {
            if (!host_list_has(lanes, (HostId)i)) add_host(scene, &buttons, (HostId)i);
        }
    }
    for (uint32_t i = 0; i < buttons.items.count; i++) {
        float width = content_button_width(scene->surface, &buttons.items.items[i]) - HOST_TRIM;
        if (width > bar.w) break;
        content_draw_button(scene->surface, &buttons.items.items[i], rect_take_left(&bar, width));
        rect_take_left(&bar, HOST_GAP);
    }
    content_deinit(&buttons);
}

static Records records_near(const Scene *scene)
{
    const RecordNumbers *found = &scene->ui->tabs->sequence.search.found;
    uint32_t now = array_until(found, scene->model->state.seq);
    uint32_t first = now > SEQUENCE_RECORDS ? now - SEQUENCE_RECORDS : 0;
    uint32_t end = found->count - now > SEQUENCE_RECORDS ? now + SEQUENCE_RECORDS : found->count;
    return end > first ? (Records){scene->model->trace, found->items + first, end - first}
                       : (Records){0};
}

static void draw_figure(const Scene *scene, Rect rect)
{
    const SequenceUi *sequence = &scene->ui->tabs->sequence;
    const Model *model = scene->model;
    Diagram *page = &scene->surface->page;
    FigureFit fit = figure_fit(rect);
    FigureInput input = {.model = model,
                         .index = scene->ui->index,
                         .kind = FIGURE_SEQUENCE,
                         .area = fit.area,
                         .end = {sequence->search.to, model->time}};
    for (uint32_t i = 0; i < sequence->lanes.count; i++)
        bitset_add(input.actors, sequence->lanes.items[i]);
    ShardPalette palette = shard_palette(model, scene->ui);
    Diagram still = {0};
    HitList hits = {0};
    diagram_begin(&still, page->metrics, &palette);
    sequence_figure_draw_traffic(
        &still, &input, &(SequenceTraffic){records_near(scene), scene->ui->chosen_message, &hits});
    diagram_finish(&still);
    draw_rect(&page->list, rect, 6, page->colors.stage, STROKE_NONE);
    figure_fit_draw(&page->list, &still, fit);
    for (uint32_t i = 0; i < hits.items.count; i++) {
        const Hit *hit = &hits.items.items[i];
        hit_add(&scene->surface->hits, transform_rect(fit.transform, hit->rect),
                DOCK_ACTION_MESSAGE, hit->argument);
    }
    hit_deinit(&hits);
    diagram_deinit(&still);
}

static const char *hint_of(const Scene *scene)
{
    const SequenceUi *sequence = &scene->ui->tabs->sequence;
    if (trace_header(scene->model->trace)->level < 2)
        return "Only --level 2 records heartbeats and replication.";
    if (sequence->search.found.count == 0) return "These hosts have exchanged no such messages.";
    return "Click a message to drop or delay it. The axis is not to scale.";
}

void dock_sequence(const Scene *scene, Rect rect)
{
    const SequenceUi *sequence = &scene->ui->tabs->sequence;
    draw_toolbar(scene, dock_take_toolbar(&rect));
    if (sequence->lanes.count == 0) {
        dock_sentence(scene, rect,
                      "Select a node to see its messages: click its name above.\n\nSelect up to %u "
                      "nodes or clients to see only the messages between them.",
                      SEQUENCE_LANES_MAX);
        return;
    }
    Rect bar = dock_message_bar(scene, &rect, &sequence->search, hint_of(scene));
    dock_button(scene, &bar, "Later", false, DOCK_ACTION_STEP, 1);
    dock_button(scene, &bar, "Earlier", false, DOCK_ACTION_STEP, -1);
    draw_figure(scene, rect_inset(rect, 4, 0));
}
