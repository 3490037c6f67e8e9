/* stage_buttons.c -- puts an action's button at the thing on which it acts: Heal on the wall of a partition, and
 * Rebalance at a primary without slots. */
#include "viz/screens/run/parts.h"

#define GAP 14.0F

/* Returns a running member of the cluster that is a primary without slots, or HOST_NONE. */
static HostId find_new_primary(const Model *model)
{
    HostId owner = model->holder_host[0];
    for (uint32_t host = 0; owner != HOST_NONE && host < model->hosts.count; host++) {
        const HostModel *node = &model->hosts.items[host];
        if (node->is_primary && node->slot_count == 0 &&
            node->cluster == model->hosts.items[owner].cluster &&
            state_runs_node(&model->state.hosts.items[host]))
            return (HostId)host;
    }
    return HOST_NONE;
}

/* redis-cli refuses to rebalance while a slot is open or has no running owner. An operation that moves slots, or may
 * move them in a later step, must not get a rival. */
static bool can_rebalance(const Model *model)
{
    const OperationModel *operation = &model->operation;
    uint32_t slots = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++)
        if (model->state.hosts.items[host].status == PROCESS_RUNNING)
            slots += model->hosts.items[host].slot_count;
    return slots >= SLOT_COUNT && model->open_slots.count == 0 &&
           (operation->planned == 0 || operation->ended) &&
           (model->procedure.seq == 0 || model->procedure.ended);
}

/* Only one action is offered. */
void stage_buttons_add(const RunScreen *screen, Content *content)
{
    const Model *model = screen->source->model;
    ViewAction action = RUN_REBALANCE;
    if (screen->is_loading || screen->ui->question_open || screen->request.is_open) return;
    if (user_action_is_enabled(RUN_HEAL, model, screen->ui, HOST_NONE)) action = RUN_HEAL;
    else if (screen->next_step.action || find_new_primary(model) == HOST_NONE ||
             !can_rebalance(model))
        return;
    if (!hit_find(&screen->surface->hits, action, 0))
        content_add_button(content, user_action_label(action, model, HOST_NONE), (int)action, 0);
}

/* Returns where the figure has the object of this action, or else an empty rectangle. */
static Rect find_anchor(const RunScreen *screen, ViewAction action)
{
    const Model *model = screen->source->model;
    const Diagram *still = &screen->figure.still;
    HostId host = find_new_primary(model);
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (action == RUN_HEAL ? object->kind == OBJECT_PARTITION
                               : object->kind == OBJECT_NODE && object->host == host)
            return transform_rect(screen->surface->to_room, object->bounds);
    }
    return (Rect){0};
}

static bool is_free(const RunScreen *screen, Rect rect)
{
    const Diagram *still = &screen->figure.still;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        bool is_background = object->kind == OBJECT_SHAPE || object->kind == OBJECT_FUNNEL ||
                             object->kind == OBJECT_PARTITION;
        if (!is_background &&
            rect_meets(rect, transform_rect(screen->surface->to_room, object->bounds)))
            return false;
    }
    return rect_contains(rect_inset(screen->stage, rect.w / 2, rect.h / 2), rect_center(rect));
}

static void draw_at(RunScreen *screen, const ContentItem *item, Rect anchor)
{
    float width = content_button_width(screen->surface, item);
    float x = rect_center(anchor).x - width / 2, y = rect_center(anchor).y - RUN_BUTTON / 2;
    const Point on_wall[] = {{rect_right(anchor) - width - GAP, y},
                             {x, y},
                             {anchor.x + anchor.w * 0.75F, y},
                             {x, rect_bottom(anchor) - RUN_BUTTON}};
    const Point at_node[] = {{x, rect_bottom(anchor) + GAP},
                             {rect_right(anchor) + GAP, y},
                             {anchor.x - GAP - width, y},
                             {x, anchor.y - GAP - RUN_BUTTON}};
    for (size_t i = 0; i < ARRAY_LENGTH(at_node) && anchor.w > 0; i++) {
        Point at = item->action == RUN_HEAL ? on_wall[i] : at_node[i];
        Rect rect = {at.x, at.y, width, RUN_BUTTON};
        if (!is_free(screen, rect)) continue;
        content_draw_button(screen->surface, item, rect);
        return;
    }
}

void stage_buttons_draw(RunScreen *screen)
{
    Content content = {0};
    if (!screen->surface->is_export && !cut_is_active(&screen->cut) &&
        screen->figure.travel.swept.count == 0)
        stage_buttons_add(screen, &content);
    if (content.items.count > 0)
        draw_at(screen, content.items.items,
                find_anchor(screen, (ViewAction)content.items.items[0].action));
    content_deinit(&content);
}
