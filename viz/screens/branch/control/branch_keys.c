/* branch_keys.c -- keys and mouse while two futures are shown. */
#include "viz/app/app.h"

#include <stdlib.h>

static void go_to(BranchScreen *picture, SimTime time)
{
    picture->ui.paused = true;
    branch_screen_seek(picture, time);
}

static void next_difference(BranchScreen *picture, int direction)
{
    picture->ui.paused = true;
    if (!picture->is_whole)
        branch_screen_say(picture, "Differences are available once both branches are simulated.");
    else if (!branch_screen_step(picture, direction))
        branch_screen_say(picture, "%s",
                          direction > 0 ? "There are no later differences."
                                        : "There are no earlier differences.");
}

static void select_next(BranchScreen *picture, int direction)
{
    UiState *ui = &picture->ui;
    uint32_t count = picture->sides[0].model.state.hosts.count, at = ui->selected;
    if (count == 0) return;
    if (at >= count) at = direction > 0 ? count - 1 : 0;
    ui->selected = (HostId)((at + (direction > 0 ? 1 : count - 1)) % count);
}

static void set_lens(BranchScreen *picture, Lens lens)
{
    if (lens == LENS_NODE && picture->ui.selected == HOST_NONE) select_next(picture, 1);
    picture->ui.lens = lens;
}

static void try_other(App *app, uint32_t which)
{
    Branches *branches = app->branches;
    uint32_t variant = which < branches->variant ? which : which + 1;
    if (!branches->variants[variant].label[0]) return;
    branches->variant = variant;
    branch_try(app, &branches->variants[variant]);
}

static void scroll(BranchScreen *picture, int rows)
{
    uint32_t count = picture->rows.count;
    if (rows < 0) picture->first_row -= picture->first_row > 0;
    else if (picture->first_row + 1 < count) picture->first_row++;
}

/* The keys are those of the run screen. */
static const Binding keys[] = {
    {{' '}, RUN_TOGGLE_PAUSE, 0, "Pause or play"},
    {{KEY_RIGHT, KEY_DOWN, KEY_PAGE_DOWN}, LESSON_NEXT, 0, "Next difference"},
    {{KEY_LEFT, KEY_UP, KEY_PAGE_UP}, LESSON_BACK, 0, "Previous difference"},
    {{KEY_SHIFT | KEY_RIGHT}, RUN_NUDGE, 100, "Forward by 100 ms"},
    {{KEY_SHIFT | KEY_LEFT}, RUN_NUDGE, -100, "Back by 100 ms"},
    {{KEY_HOME}, LESSON_GO_TO, 0, "Go to the change"},
    {{KEY_END}, LESSON_GO_TO, -1, "Go to the end"},
    {{'+', '='}, RUN_FASTER, 1, "Faster"},
    {{'-'}, RUN_FASTER, -1, "Slower"},
    {{KEY_DIGITS}, LESSON_CHOOSE, 0, "Try a suggested branch"},
    {{'f'}, RUN_BRANCH, 0, "What if? Compare a branch"},
    {{'i'}, RUN_VIEW, 0, "Its view"},
    {{'d', 'v'}, RUN_TOGGLE_DETAILS, 0, "Open or close Details"},
    {{KEY_SHIFT | KEY_DOWN}, DOCK_ACTION_SCROLL, 1, "Scroll Details down"},
    {{KEY_SHIFT | KEY_UP}, DOCK_ACTION_SCROLL, -1, "Scroll Details up"},
    {{KEY_RETURN}, BRANCH_SCREEN_KEEP, 1, "Keep the changed branch"},
    {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    App *app = self;
    BranchScreen *picture = &app->branches->picture;
    UiState *ui = &picture->ui;
    int by = (int)hit.argument;
    int64_t nudged = (int64_t)picture->time + by * (int64_t)SIM_MS;
    (void)shell;
    ui->message[0] = '\0';
    switch (hit.action) {
    case BRANCH_SCREEN_OTHER: try_other(app, (uint32_t)by); break;
    case BRANCH_SCREEN_KEEP: branch_keep(app, (uint32_t)by); break;
    case LESSON_CHOOSE:
        if (by <= (int)BRANCH_SCREEN_OTHERS) try_other(app, (uint32_t)by - 1);
        break;
    case RUN_TOGGLE_PAUSE: ui->paused = !ui->paused; break;
    case LESSON_NEXT: next_difference(picture, 1); break;
    case LESSON_BACK: next_difference(picture, -1); break;
    case RUN_NUDGE: go_to(picture, nudged > 0 ? (SimTime)nudged : 0); break;
    case LESSON_GO_TO: go_to(picture, by ? picture->end : picture->fork); break;
    case RUN_MENU: menu_open(app, MENU_SPEED); break;
    case RUN_SPEED: app->ui.speed_permille = by; break;
    case RUN_FASTER: app->ui.speed_permille = menu_next_speed(app->ui.speed_permille, by); break;
    case RUN_BRANCH: what_if_ask(app, picture->time); break;
    case RUN_VIEW: set_lens(picture, ui->lens == LENS_NODE ? LENS_TRUTH : LENS_NODE); break;
    case RUN_SELECT: ui->selected = (HostId)by; break;
    case RUN_SELECT_NEXT: select_next(picture, by); break;
    case RUN_TOGGLE_DETAILS: ui->has_panel = !ui->has_panel; break;
    case DOCK_ACTION_SCROLL: scroll(picture, by); break;
    case DOCK_ACTION_FIRST: picture->first_row = (uint32_t)by; break;
    default: break;
    }
}

static bool input(void *self, Shell *shell, const Input *event)
{
    App *app = self;
    BranchScreen *picture = &app->branches->picture;
    const HitList *hits = &picture->surface.hits;
    const Hit *hovered = event->kind == INPUT_LEAVE ? NULL : hit_at(hits, event->at);
    const Hit *pressed = hit_at(hits, event->kind == INPUT_MOUSE_DOWN ? event->at : event->from);
    bool is_mouse = event->kind == INPUT_MOUSE_DOWN || event->kind == INPUT_MOUSE_MOVE;
    (void)shell;
    app->dirty = true;
    if (is_mouse || event->kind == INPUT_LEAVE)
        picture->ui.hovered =
            hovered && hovered->action == RUN_SELECT ? (HostId)hovered->argument : HOST_NONE;
    for (int i = 0; i < abs(event->notches); i++) scroll(picture, -event->notches);
    if (!is_mouse || !(event->buttons & BUTTON_LEFT) || !pressed || pressed->action != RUN_SCRUB)
        return false;
    go_to(picture, branch_screen_time_at(picture, event->at.x));
    return true;
}

static void frame(void *self, Shell *shell)
{
    App *app = self;
    BranchScreen *picture = &app->branches->picture;
    app_begin_frame(app);
    picture->ui.theme = shell->theme;
    picture->ui.speed_permille = app->ui.speed_permille;
    branch_screen_frame(picture, &app->list, &app->metrics, shell->window);
    shell->drawn = (ScreenFrame){&app->list, &picture->surface.hits,
                                 transform_rect(picture->to_window, (Rect){0, 11, 32, 32})};
}

static bool back(void *self)
{
    App *app = self;
    UiState *ui = &app->branches->picture.ui;
    if (ui->lens != LENS_TRUTH) ui->lens = LENS_TRUTH;
    else if (ui->has_panel) ui->has_panel = false;
    else branch_close(app);
    return true;
}

const ScreenKind branch_screen_kind = {.title = "Two branches",
                                       .keys = {keys, select_keys, quit_keys},
                                       .unfocused = {RUN_SELECT, RUN_SCRUB, RUN_NOTHING},
                                       .frame = frame,
                                       .input = input,
                                       .act = act,
                                       .back = back,
                                       .work = app_work};
