/* sequence.c -- the Sequence tab: the sequence figure of the selected hosts' messages, around the moment shown. */
#include "viz/panels/dock/dock.h"

#include "viz/figures/motion/fit.h"
#include "viz/figures/sequence/figure.h"
#include "viz/ui/label.h"

static bool draw_host(const Scene *scene, Rect *bar, HostId host)
{
    const char *name = panel_host(scene->model, host);
    bool is_selected = host_list_has(&scene->ui->tabs->sequence.selected, host);
    float width = label_width(&scene->draw, TYPE_TITLE, name) + 17;
    if (width > bar->w) return false;
    control_button(&scene->draw, rect_take_left(bar, width), name,
                   is_selected ? CONTROL_CHOSEN : CONTROL_NORMAL, (Action){DOCK_ACTION_HOST, host});
    rect_take_left(bar, 4);
    return true;
}

/* Draws a button that selects each host. If not all fit, the hosts that are in the sequence figure come first. */
static void draw_toolbar(const Scene *scene, Rect bar)
{
    const HostList *lanes = &scene->ui->tabs->sequence.lanes;
    uint32_t count = scene->model->state.hosts.count;
    dock_routine_button(scene, &bar, scene->ui->tabs->sequence.hides_routine);
    float needed = 0;
    for (uint32_t i = 0; i < count && needed <= bar.w; i++)
        needed += label_width(&scene->draw, TYPE_TITLE, panel_host(scene->model, (HostId)i)) + 21;
    bool all_fit = needed <= bar.w;
    for (uint32_t i = 0; !all_fit && i < lanes->count; i++) draw_host(scene, &bar, lanes->items[i]);
    for (uint32_t i = 0; i < count; i++) {
        bool is_drawn = !all_fit && host_list_has(lanes, (HostId)i);
        if (!is_drawn && !draw_host(scene, &bar, (HostId)i)) break;
    }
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
    FigureFit fit = figure_fit(rect, scene->draw.projector);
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
    diagram_begin(&still, scene->draw.metrics, &palette);
    sequence_figure_draw_traffic(
        &still, &input, &(SequenceTraffic){records_near(scene), scene->ui->chosen_message, &hits});
    diagram_finish(&still);
    draw_rect(scene->draw.list, rect, 6, scene->draw.theme->stage, STROKE_NONE);
    figure_fit_draw(scene->draw.list, &still, fit);
    for (uint32_t i = 0; i < hits.items.count; i++) {
        const Hit *hit = &hits.items.items[i];
        ui_hit(&scene->draw, transform_rect(fit.transform, hit->rect),
               (Action){DOCK_ACTION_MESSAGE, hit->argument});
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
    dock_button(scene, &bar, "Later", CONTROL_NORMAL, (Action){DOCK_ACTION_STEP, 1});
    dock_button(scene, &bar, "Earlier", CONTROL_NORMAL, (Action){DOCK_ACTION_STEP, -1});
    draw_figure(scene, rect_inset(rect, 4, 0));
}
