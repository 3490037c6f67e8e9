/* menu.c -- lists the rows of each kind of menu; see menu.h. */
#include "viz/screens/run/menu.h"

#include "viz/scene/panel.h"
#include "viz/screens/run/screen.h"

#include <ctype.h>
#include <string.h>

#define SIDES_MAX     2U
#define PRIMARIES_MAX 5U
#define ZONES_MAX     10U

static const int64_t speeds[] = {10, 100, 250, 500, 1000, 2000, 5000, 10000, 100000};

/* --- the actions of actions.def --- */

static void add_row(Menu *menu, const Model *model, ViewAction action, HostId host, HostId other)
{
    char key = (char)toupper(user_action_key(action));
    ContentItem *item = content_add_button(&menu->content, user_action_label(action, model, host),
                                           (int)action, other == HOST_NONE ? 0 : other);
    if (other != HOST_NONE) text_append(&item->text, " %s", panel_host(model, other));
    if (key) text_append(&item->value, "%c", key);
}

static bool runs(const Model *model, uint32_t host)
{
    return model->state.hosts.items[host].status == PROCESS_RUNNING;
}

static HostId primary_of(const Model *model, uint32_t host)
{
    const HostModel *host_model = &model->hosts.items[host];
    return host_model->is_primary ? HOST_NONE : figure_host_of(model, host_model->primary);
}

static void add_side_rows(Menu *menu, const Model *model, HostId selected)
{
    uint64_t offered[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t host = 0, sides = 0; host < model->hosts.count && sides < SIDES_MAX; host++) {
        uint16_t side = model->hosts.items[host].island;
        if (side == model->hosts.items[selected].island || side >= HOSTS_MAX ||
            model->state.hosts.items[host].status == PROCESS_NEVER || bitset_has(offered, side))
            continue;
        bitset_add(offered, side);
        sides++;
        add_row(menu, model, RUN_JOIN_SIDE, selected, (HostId)host);
    }
}

static void add_failover_row(Menu *menu, const Model *model, HostId selected)
{
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        HostId primary = primary_of(model, host);
        if (primary == HOST_NONE || !runs(model, host) || (host != selected && primary != selected))
            continue;
        add_row(menu, model, RUN_FAIL_OVER, selected, (HostId)host);
        return;
    }
}

static bool is_peer_primary(const Model *model, HostId selected, uint32_t host)
{
    return host != selected && runs(model, host) && model->hosts.items[host].is_primary &&
           state_in_cluster(&model->state.hosts.items[host]) &&
           model->hosts.items[host].cluster == model->hosts.items[selected].cluster;
}

static void add_replica_rows(Menu *menu, const Model *model, HostId selected)
{
    if (!runs(model, selected) || figure_is_voter(model, selected)) return;
    for (uint32_t host = 0, count = 0; host < model->hosts.count && count < PRIMARIES_MAX; host++) {
        if (!is_peer_primary(model, selected, host) || !figure_is_voter(model, (HostId)host) ||
            host == primary_of(model, selected))
            continue;
        count++;
        add_row(menu, model, RUN_REPLICATE, selected, (HostId)host);
    }
}

static void add_actions(Menu *menu, const Model *model, const UiState *ui, ActionPlace place,
                        HostId host)
{
    for (ViewAction action = 0; action < VIEW_ACTION_COUNT; action++) {
        bool is_in_header =
            action == RUN_CUT_MODE || (action == RUN_ADD_NODE && !menu->lists_add_node);
        if (is_in_header || !user_action_is_listed(action, place, model, host) ||
            !user_action_is_enabled(action, model, ui, host))
            continue;
        if (action == RUN_JOIN_SIDE) add_side_rows(menu, model, host);
        else if (action == RUN_FAIL_OVER) add_failover_row(menu, model, host);
        else if (action == RUN_REPLICATE) add_replica_rows(menu, model, host);
        else add_row(menu, model, action, host, action == RUN_CONNECT ? host : HOST_NONE);
    }
}

/* --- other rows --- */

uint32_t menu_move_amount(const UiState *ui)
{
    return ui->move_amount > 0 ? ui->move_amount : MENU_MOVE_SLOTS;
}

static void add_amount_rows(Menu *menu, const UiState *ui)
{
    static const struct {
        const char *label;
        uint32_t count;
    } amounts[] = {{"1 slot", 1},
                   {"100 slots", 100},
                   {"1,000 slots", MENU_MOVE_SLOTS},
                   {"Half of the owner's slots", SLOT_COUNT}};
    content_add(&menu->content, CONTENT_NOTE, trace_text("How many, at most:"));
    for (size_t i = 0; i < ARRAY_LENGTH(amounts); i++)
        content_add_switch(&menu->content, amounts[i].label, RUN_MOVE_AMOUNT, amounts[i].count,
                           menu_move_amount(ui) == amounts[i].count);
}

/* A primary with slots gives some to another, and those without any come first. A primary without slots takes some. */
static void add_move_rows(Menu *menu, const Model *model, const UiState *ui, HostId selected)
{
    bool gives = figure_is_voter(model, selected);
    uint32_t count = 0;
    for (int has_slots = !gives; has_slots < 2; has_slots++) {
        for (uint32_t host = 0; host < model->hosts.count && count < PRIMARIES_MAX; host++) {
            if (!is_peer_primary(model, selected, host) ||
                figure_is_voter(model, (HostId)host) != has_slots)
                continue;
            ContentItem *item = content_add_button(&menu->content, "",
                                                   gives ? RUN_GIVE_SLOTS : RUN_TAKE_SLOTS, host);
            text_append(&item->text, "%s %s", gives ? "Give slots to" : "Take slots from",
                        panel_host(model, (HostId)host));
            count++;
        }
    }
    add_amount_rows(menu, ui);
    content_add(&menu->content, CONTENT_NOTE, trace_text("Or drag from the slot bar onto a node."));
}

static void add_zone_rows(Menu *menu, const Model *model)
{
    const HostState *hosts = model->state.hosts.items;
    for (uint32_t host = 0; host < model->hosts.count && menu->content.items.count < ZONES_MAX;
         host++) {
        char name[ZONE_NAME_SIZE];
        uint32_t first = 0;
        while (strcmp(hosts[first].zone, hosts[host].zone) != 0) first++;
        if (first < host || hosts[host].status == PROCESS_NEVER) continue;
        model_zone_name(hosts[host].zone, name);
        content_add_button(&menu->content, name, RUN_CUT_ZONE, host);
    }
}

static void add_speed_rows(Menu *menu, const UiState *ui)
{
    content_add_switch(&menu->content, run_speed_name(0).chars, RUN_SPEED, 0,
                       ui->speed_permille == 0);
    for (size_t i = 0; i < ARRAY_LENGTH(speeds); i++)
        content_add_switch(&menu->content, run_speed_name(speeds[i]).chars, RUN_SPEED, speeds[i],
                           ui->speed_permille == speeds[i]);
}

int64_t menu_next_speed(int64_t permille, int direction)
{
    size_t at = 0;
    while (at + 1 < ARRAY_LENGTH(speeds) && speeds[at] < (permille == 0 ? 1000 : permille)) at++;
    if (direction > 0 ? at + 1 < ARRAY_LENGTH(speeds) : at > 0) at += (size_t)direction;
    return speeds[at];
}

void menu_fill(Menu *menu, const Model *model, const UiState *ui)
{
    HostId host = ui->selected;
    content_deinit(&menu->content);
    if (menu->kind <= MENU_MOVE && host >= model->hosts.count) return;
    if (menu->kind <= MENU_MOVE)
        content_add(&menu->content, CONTENT_HEADING, trace_text(panel_host(model, host)));
    if (menu->note) {
        content_add(&menu->content, CONTENT_NOTE, trace_text(menu->note));
        return;
    }
    switch (menu->kind) {
    case MENU_NODE: add_actions(menu, model, ui, IN_MENU, host); break;
    case MENU_NODE_MORE: add_actions(menu, model, ui, IN_MORE, host); break;
    case MENU_MOVE: add_move_rows(menu, model, ui, host); break;
    case MENU_CLUSTER:
        add_actions(menu, model, ui, IN_MENU, HOST_NONE);
        add_actions(menu, model, ui, IN_MORE, HOST_NONE);
        break;
    case MENU_ZONES: add_zone_rows(menu, model); break;
    case MENU_SPEED: add_speed_rows(menu, ui); break;
    case MENU_SETUP: break;
    }
}

void menu_step(Menu *menu, int direction)
{
    uint32_t count = menu->content.items.count;
    for (uint32_t i = 0; i < count; i++) {
        if (direction > 0) menu->row = menu->row % count + 1;
        else menu->row = menu->row > 1 && menu->row <= count ? menu->row - 1 : count;
        if (menu->content.items.items[menu->row - 1].action) return;
    }
}

void menu_deinit(Menu *menu)
{
    content_deinit(&menu->content);
    surface_deinit(&menu->surface);
}
