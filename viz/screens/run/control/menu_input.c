/* menu_input.c -- the keys and clicks of a menu; see menu_input.h. */
#include "viz/app/app.h"

#include "viz/app/learner.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/ui/rect.h"

bool menu_is_open(const App *app)
{
    return shell_top(app->shell).kind == &menu_screen_kind;
}

void menu_close(App *app)
{
    shell_remove(app->shell, app, &menu_screen_kind);
    app->ui.hovered = HOST_NONE;
}

static Rect grid_of(const App *app)
{
    return run_is_shown(app) ? app->run.screen.grid : LESSON_GRID;
}

/* Returns the surface of the screen below the menu. */
static const Surface *surface_of(const App *app)
{
    return app->branches ? &app->branches->picture.surface : &app->lesson.screen.surface;
}

static void fill(App *app)
{
    /* A page hides buttons of its header by itself. */
    app->menu.lists_add_node =
        app->menu.kind == MENU_CLUSTER &&
        (run_screen_is_upright(&app->run.screen) || surface_is_bare(surface_of(app)));
    menu_fill(&app->menu, &app->model, &app->ui);
    if (app->menu.kind == MENU_CLUSTER) run_screen_add_views(&app->run.screen, &app->menu.content);
    if (app->menu.kind == MENU_CLUSTER && learner_has_backup(app))
        content_add_button(&app->menu.content, "Return to the previous run", RUN_UNDO,
                           UNDO_TO_BACKUP);
    if (app->menu.kind == MENU_SETUP) free_play_add_setup(app, &app->menu.content);
}

/* Returns where the last frame has the button or host that a menu belongs to, in the window; else an empty rect. */
static Rect anchor_of(const App *app, MenuKind kind)
{
    const HitList *hits = &surface_of(app)->hits;
    const Hit *hit = kind <= MENU_MOVE ? hit_find(hits, RUN_SELECT, app->ui.selected)
                                       : hit_find(hits, RUN_MENU, kind);
    return hit ? hit->rect : (Rect){0};
}

void menu_open(App *app, MenuKind kind)
{
    Menu *menu = &app->menu;
    Transform to_window = transform_fit(grid_of(app), app->shell->window);
    Rect anchor = anchor_of(app, kind);
    Point corner = transform_invert(to_window, (Point){anchor.x, anchor.y});
    menu_close(app);
    shell_push(app->shell, &menu_screen_kind, app, &app->dirty);
    menu->kind = kind;
    menu->row = 0;
    menu->note = NULL;
    menu->anchor =
        (Rect){corner.x, corner.y, anchor.w / to_window.scale, anchor.h / to_window.scale};
    if (kind == MENU_SETUP) free_play_read_setup(app);
    fill(app);
}

void menu_open_host(App *app, HostId host)
{
    if (host >= app->model.hosts.count) return;
    app_select(app, host);
    app->pause.pending.action = 0;
    menu_open(app, MENU_NODE);
}

HostId menu_next_host(App *app, int direction)
{
    uint64_t hosts[BITSET_WORDS_HOSTS];
    uint32_t count = app->model.hosts.count;
    uint32_t host = app->ui.selected < count ? app->ui.selected : direction < 0 ? 0 : count - 1;
    lesson_pause_hosts(app, hosts);
    for (uint32_t i = 0; i < count; i++) {
        host = (host + (direction < 0 ? count - 1 : 1)) % count;
        if (bitset_has(hosts, host)) return (HostId)host;
    }
    return HOST_NONE;
}

static void frame(void *self, Shell *shell)
{
    App *app = self;
    fill(app);
    if (surface_is_bare(&app->lesson.screen.surface)) return;
    menu_frame(shell->drawn.list, &app->menu, surface_of(app), grid_of(app), shell->window);
    shell->drawn.hits = &app->menu.surface.hits;
}

static void act(void *self, Shell *shell, Hit hit)
{
    App *app = self;
    Menu *menu = &app->menu;
    if (hit.action == RUN_CONFIRM && menu->row > 0 && menu->row <= menu->content.items.count) {
        const ContentItem *item = &menu->content.items.items[menu->row - 1];
        hit = (Hit){.action = (uint32_t)item->action, .argument = item->argument};
    }
    switch (hit.action) {
    case RUN_NOTHING:
    case RUN_CONFIRM: break;
    case RUN_MENU_ROW: menu_step(menu, (int)hit.argument); break;
    case RUN_NODE_MENU: menu_open(app, MENU_NODE_MORE); break;
    case RUN_MOVE_MENU: menu_open(app, MENU_MOVE); break;
    case RUN_MOVE_AMOUNT: app->ui.move_amount = (uint16_t)hit.argument; break;
    case RUN_SETUP_CHOICE: free_play_choose(app, (uint32_t)hit.argument); break;
    default:
        /* A lesson keeps the menu open until it has been paused, which may take some frames. */
        if (run_is_shown(app) || !user_action_needs_host((ViewAction)hit.action)) menu_close(app);
        if (hit.action != HIT_NONE) shell_shown(shell).kind->act(app, shell, hit);
        break;
    }
}

static void hover(App *app, const Hit *hit)
{
    Menu *menu = &app->menu;
    uint32_t row = 0;
    for (uint32_t i = 0; hit && i < menu->content.items.count; i++) {
        const ContentItem *item = &menu->content.items.items[i];
        if (item->action == (int)hit->action && item->argument == hit->argument) row = i + 1;
    }
    app->dirty |= row != menu->row;
    menu->row = row;
}

/* A click beside the menu closes it, and also acts on what lies there, unless that has opened the menu. */
static bool input(void *self, Shell *shell, const Input *event)
{
    App *app = self;
    const Hit *hit = shell->drawn.hits ? hit_at(shell->drawn.hits, event->at) : NULL;
    if (app_terminal_type_ahead(app, event)) return true;
    if (event->kind == INPUT_MOUSE_MOVE) hover(app, hit);
    if (event->kind != INPUT_MOUSE_UP || hit) return false;
    const Hit *below = hit_at(&surface_of(app)->hits, event->at);
    bool is_own = rect_contains(anchor_of(app, app->menu.kind), event->at);
    app->pause.pending.action = 0;
    menu_close(app);
    if (below && !is_own && !event->is_drag && below->action != RUN_SCRUB) shell_act(shell, *below);
    else if (!app->ui.has_panel && app->ui.lens == LENS_TRUTH) app_select(app, HOST_NONE);
    return true;
}

static bool back(void *self)
{
    App *app = self;
    app->pause.pending.action = 0;
    if (!app->ui.has_panel && app->ui.lens == LENS_TRUTH) app_select(app, HOST_NONE);
    return false;
}

static const Binding keys[] = {{{KEY_DOWN, KEY_RIGHT}, RUN_MENU_ROW, 1, "Next row"},
                               {{KEY_UP, KEY_LEFT}, RUN_MENU_ROW, -1, "Previous row"},
                               {{KEY_RETURN}, RUN_CONFIRM, 0, "Choose the row"},
                               {{0}, 0, 0, NULL}};

const ScreenKind menu_screen_kind = {.title = "A menu",
                                     .keys = {keys, select_keys, fault_keys, panel_keys, quit_keys},
                                     .is_overlay = true,
                                     .unfocused = {RUN_NOTHING},
                                     .frame = frame,
                                     .input = input,
                                     .act = act,
                                     .back = back};
