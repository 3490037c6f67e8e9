/* live_input.c -- keys and mouse of the live screen, and the menu of a node in a beat (docs/reference/keys.md). */
#include "viz/app/app.h"

#include "viz/app/keys.h"
#include "viz/app/lab.h"
#include "viz/app/learner.h"
#include "viz/app/terminal.h"

#include <ctype.h>
#include <string.h>

/* --- the menu --- */

static void select_host(App *app, HostId host)
{
    NodeMenu *menu = &app->live.menu;
    app->live.pending.action = 0;
    node_menu_open(menu, &app->lesson.screen, live_still(app), host);
    menu->is_of_walkthrough = walkthrough_is_shown(app);
    node_menu_fill(menu, &app->model, app->live.is_open);
}

static void close_menu(App *app)
{
    app->live.menu.is_open = false;
    app->live.pending.action = 0;
}

static void select_next(App *app, bool is_backwards)
{
    const NodeMenu *menu = &app->live.menu;
    uint64_t hosts[BITSET_WORDS_HOSTS];
    uint32_t count = app->model.hosts.count;
    uint32_t host = menu->is_open ? menu->host : is_backwards ? 0 : count - 1;
    live_hosts(app, hosts);
    for (uint32_t i = 0; i < count; i++) {
        host = (host + (is_backwards ? count - 1 : 1)) % count;
        if (!bitset_has(hosts, host)) continue;
        select_host(app, (HostId)host);
        return;
    }
}

static void choose_row(App *app, uint32_t index)
{
    const NodeMenu *menu = &app->live.menu;
    const NodeMenuRow *row = &menu->rows[index];
    live_command(app, (LiveCommand){row->action, menu->host, row->argument});
}

/* Handles a key in the node menu. A key that the menu does not use closes it, and keeps its usual meaning. */
static bool press_in_menu(App *app, uint32_t key)
{
    NodeMenu *menu = &app->live.menu;
    for (uint32_t i = 0; i < menu->count; i++) {
        bool has_key = menu->rows[i].key && key == (uint32_t)tolower(menu->rows[i].key);
        if (!has_key && !(key == KEY_RETURN && menu->row == i + 1)) continue;
        choose_row(app, i);
        return true;
    }
    if ((key == KEY_DOWN || key == KEY_UP) && menu->count > 0) {
        if (key == KEY_DOWN) menu->row = menu->row % menu->count + 1;
        else menu->row = menu->row > 1 ? menu->row - 1 : menu->count;
        return true;
    }
    UserAction action = user_action_of_key(ON_LIVE, key);
    /* Swallow the key of a host action that the menu does not offer for this host. */
    if (action != USER_ACTION_COUNT && user_action_targets(action) & FOR_HOST) return true;
    close_menu(app);
    return key == KEY_ESCAPE;
}

/* --- the screen --- */

static void act(App *app, LiveAction action, int64_t argument)
{
    LiveScreen *screen = &app->live.screen;
    if (lab_is_shown(app)) {
        lab_act(app, action);
        return;
    }
    switch ((int)action) {
    case LIVE_TOGGLE_TERMINAL:
        if (live_has_terminal(app)) app_terminal_close(app);
        else live_open_terminal(app);
        break;
    case LIVE_SELECT: select_host(app, (HostId)argument); break;
    case LIVE_START_AGAIN: learner_act(app, CARD_START_AGAIN); break;
    case LIVE_BACK: live_return(app); break;
    case LIVE_PLAY_ON:
    case LIVE_TOGGLE_CARD:
        screen->is_free = true;
        screen->has_card = !screen->has_card;
        break;
    case LIVE_TOGGLE_CLOCK: screen->is_stopped = !screen->is_stopped; break;
    case LIVE_NEXT_CAUSE: screen->first_cause = (uint32_t)argument; break;
    case LIVE_NEXT_REPAIR: screen->first_repair = (uint32_t)argument; break;
    case LIVE_NOTHING: break;
    default:
        live_command(app, (LiveCommand){action, app->live.menu.host, (uint32_t)argument});
        break;
    }
}

static bool press_action(App *app, uint32_t key)
{
    UserAction action = user_action_of_key(ON_LIVE, key);
    if (action == USER_ACTION_COUNT) return false;
    if (user_action_targets(action) & FOR_CLUSTER) act(app, live_action_of(action), 0);
    else select_next(app, false);
    return true;
}

/* Is this a key that the live screen leaves to the lesson's key handler? These keys do not change the beat. */
static bool is_lesson_key(uint32_t key)
{
    return key == KEY_F1 || key == KEY_F10 || (key < 128 && strchr("vb.mlq?", (int)key));
}

static bool press_on_screen(App *app, uint32_t key)
{
    static const struct {
        uint32_t key;
        LiveAction action;
    } rows[] = {{' ', LIVE_TOGGLE_CLOCK}, {'w', LIVE_TOGGLE_CARD},    {KEY_ESCAPE, LIVE_BACK},
                {KEY_PAGE_UP, LIVE_BACK}, {KEY_PAGE_DOWN, LIVE_BACK}, {KEY_LEFT, LIVE_BACK},
                {KEY_RIGHT, LIVE_BACK}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (rows[i].key == key) act(app, rows[i].action, 0);
    }
    if (key >= '1' && key <= '9' && app->live.screen.has_card) act(app, LIVE_REPAIR, key - '1');
    press_action(app, key);
    return !is_lesson_key(key);
}

static bool press(App *app, const Input *input)
{
    LivePlayer *player = &app->live;
    const LessonScreen *lesson = &app->lesson.screen;
    uint32_t key = input->kind == INPUT_TEXT ? keys_typed(input).key : input->key;
    if (key == KEY_NONE || key == KEY_F5 || key == KEY_F11) return false;
    if (lab_is_shown(app)) {
        lab_press(app, key);
        /* Also consume L and Q, the keys that leave a lesson, so that a stray letter cannot end the lab. */
        return !is_lesson_key(key) || key == 'l' || key == 'q';
    }
    if (key == 't') {
        if (input->modifiers & MODIFIER_SHIFT) app_terminal_close(app);
        else live_open_terminal(app);
        return true;
    }
    if (key == KEY_TAB &&
        (player->is_open || app->walk.is_open || lesson->beat < lesson->beats.count)) {
        select_next(app, (input->modifiers & MODIFIER_SHIFT) != 0);
        return true;
    }
    if (player->menu.is_open && press_in_menu(app, key)) return true;
    player->pending.action = 0;
    if (walkthrough_is_shown(app)) return press_action(app, key);
    return player->is_open && press_on_screen(app, key);
}

bool live_activate(App *app, Hit hit)
{
    LivePlayer *player = &app->live;
    bool had_menu = player->menu.is_open;
    bool is_row = live_needs_host(hit.action);
    if (hit.action == LIVE_NOTHING || (is_row && !had_menu)) return true;
    if (!is_row && hit.action != LIVE_HEAL) close_menu(app);
    if (hit.action == LESSON_WORK) return false;
    if (hit.action == LIVE_SELECT && had_menu && hit.argument == player->menu.host) return true;
    if (hit.action >= LIVE_SELECT) act(app, (LiveAction)hit.action, hit.argument);
    else if (hit.action == LESSON_GO_TO) live_return(app);
    if (lab_is_shown(app) && !lesson_screen_is_bare(&app->lesson.screen) &&
        hit.action != LESSON_DASHBOARD)
        app_terminal_focus(app, true);
    return hit.action >= LIVE_SELECT || (player->is_open && hit.action != LESSON_DASHBOARD &&
                                         hit.action != LESSON_MORE_SETTINGS);
}

static void hover(App *app, Point at)
{
    NodeMenu *menu = &app->live.menu;
    const Hit *hit = hit_at(&app->lesson.screen.hits, at);
    bool has_hovered = hit && hit->action == LIVE_SELECT;
    HostId hovered = has_hovered ? (HostId)hit->argument : 0;
    uint32_t row = 0;
    for (uint32_t i = 0; hit && menu->is_open && i < menu->count; i++) {
        if (menu->rows[i].action == hit->action && menu->rows[i].argument == hit->argument)
            row = i + 1;
    }
    if (has_hovered != menu->has_hovered || hovered != menu->hovered || row != menu->row)
        app->dirty = true;
    menu->has_hovered = has_hovered;
    menu->hovered = hovered;
    menu->row = row;
}

bool live_input(App *app, const Input *input)
{
    const LessonScreen *lesson = &app->lesson.screen;
    bool is_key = input->kind == INPUT_KEY || input->kind == INPUT_TEXT;
    bool is_click = input->kind == INPUT_MOUSE_UP && input->button == BUTTON_LEFT;
    if (lesson->is_blank || lesson->shows_keys || lesson->hands_at > 0 ||
        (input->modifiers & MODIFIER_CTRL) || !(app->live.is_open || live_can_pause(app)))
        return app->live.is_open && is_click && !lesson->is_blank && !lesson->shows_keys;
    if (input->kind == INPUT_MOUSE_MOVE) hover(app, input->at);
    if (!is_key && !is_click) return false;
    app->dirty = true;
    app->live.menu.has_hovered = false;
    if (is_key) return press(app, input);
    const Hit *hit = hit_at(&lesson->hits, input->at);
    return live_activate(app, hit ? *hit : (Hit){0});
}
