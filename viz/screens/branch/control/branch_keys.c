/* branch_keys.c -- keys and mouse while two futures are shown. */
#include "viz/app/app.h"

#include <math.h>
#include <stdlib.h>

#define STRIDE ((SimSpan)100 * SIM_MS)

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
    branches->variant = variant;
    branch_try(app, &branches->variants[variant]);
}

static void scroll(BranchScreen *picture, int rows)
{
    uint32_t count = picture->rows.count;
    if (rows < 0) picture->first_row -= picture->first_row > 0;
    else if (picture->first_row + 1 < count) picture->first_row++;
}

static void set_speed(BranchScreen *picture, int direction)
{
    int64_t *speed = &picture->ui.speed_permille;
    if (direction > 0 && *speed < 1000000) *speed *= 10;
    if (direction < 0 && *speed > 1) *speed /= 10;
}

enum {
    DIFFERENCE = BRANCH_SCREEN_SIDE + 1,
    NUDGE,
    GO_TO,
    FASTER,
    FORK,
    VIEW,
    SELECT,
    SCROLL,
    KEEP,
    NUMBER
};

static const Binding keys[] = {{{' '}, BRANCH_SCREEN_PAUSE, 0, "Pause or play"},
                               {{KEY_RIGHT, KEY_PAGE_DOWN}, DIFFERENCE, 1, "Next difference"},
                               {{KEY_LEFT, KEY_PAGE_UP}, DIFFERENCE, -1, "Previous difference"},
                               {{KEY_SHIFT | KEY_RIGHT}, NUDGE, 1, "Forward by 100 ms"},
                               {{KEY_SHIFT | KEY_LEFT}, NUDGE, -1, "Back by 100 ms"},
                               {{KEY_HOME}, GO_TO, 0, "Go to the fork"},
                               {{KEY_END}, GO_TO, 1, "Go to the end"},
                               {{'+', '='}, FASTER, 1, "Faster"},
                               {{'-'}, FASTER, -1, "Slower"},
                               {{KEY_DIGITS}, NUMBER, 0, "Try a suggested branch"},
                               {{'f'}, FORK, 0, "What if? Compare a branch"},
                               {{KEY_TAB}, SELECT, 1, "Select the next node"},
                               {{KEY_SHIFT | KEY_TAB}, SELECT, -1, "Select the previous node"},
                               {{'i'}, VIEW, 0, "Its view"},
                               {{KEY_DOWN}, SCROLL, 1, "Scroll the table down"},
                               {{KEY_UP}, SCROLL, -1, "Scroll the table up"},
                               {{KEY_RETURN}, KEEP, 0, "Keep only the highlighted branch"},
                               {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    App *app = self;
    BranchScreen *picture = &app->branches->picture;
    SimTime back = picture->time > STRIDE ? picture->time - STRIDE : 0;
    int by = (int)hit.argument;
    (void)shell;
    picture->ui.message[0] = '\0';
    switch (hit.action) {
    case BRANCH_SCREEN_OTHER: try_other(app, (uint32_t)by); break;
    case BRANCH_SCREEN_PAUSE: picture->ui.paused = !picture->ui.paused; break;
    case BRANCH_SCREEN_LENS: set_lens(picture, (Lens)by); break;
    case BRANCH_SCREEN_SIDE:
        picture->ui.selected = picture->ui.hovered;
        picture->chosen = (uint32_t)by;
        break;
    case DIFFERENCE: next_difference(picture, by); break;
    case NUDGE: go_to(picture, by > 0 ? picture->time + STRIDE : back); break;
    case GO_TO: go_to(picture, by ? picture->end : picture->fork); break;
    case FASTER: set_speed(picture, by); break;
    case FORK: what_if_ask(app, picture->time); break;
    case VIEW: set_lens(picture, picture->ui.lens == LENS_NODE ? LENS_TRUTH : LENS_NODE); break;
    case SELECT: select_next(picture, by); break;
    case SCROLL: scroll(picture, by); break;
    case KEEP: branch_keep(app, picture->chosen); break;
    default:
        if (by <= (int)BRANCH_SCREEN_OTHERS) try_other(app, (uint32_t)by - 1);
        break;
    }
}

static bool input(void *self, Shell *shell, const Input *event)
{
    App *app = self;
    BranchScreen *picture = &app->branches->picture;
    SimTime time;
    (void)shell;
    app->dirty = true;
    if (event->kind == INPUT_MOUSE_MOVE) branch_screen_point(picture, event->at);
    if (event->kind == INPUT_LEAVE) {
        picture->ui.mouse_gone = true;
        picture->ui.hovered = HOST_NONE;
    }
    for (int i = 0; i < abs(event->notches); i++) scroll(picture, -event->notches);
    bool is_mouse = event->kind == INPUT_MOUSE_DOWN || event->kind == INPUT_MOUSE_MOVE;
    Point from = event->kind == INPUT_MOUSE_DOWN ? event->at : event->from;
    if (!is_mouse || !(event->buttons & BUTTON_LEFT) ||
        !branch_screen_moment_at(picture, from, &time))
        return false;
    branch_screen_moment_at(picture, event->at, &time);
    go_to(picture, time);
    return true;
}

static void frame(void *self, Shell *shell)
{
    App *app = self;
    BranchScreen *picture = &app->branches->picture;
    app_begin_frame(app);
    picture->ui.theme = shell->theme;
    branch_screen_resize(picture, fmaxf(shell->window.w, LAYOUT_WIDTH_MIN),
                         fmaxf(shell->window.h, LAYOUT_HEIGHT_MIN), shell->scale);
    branch_screen_frame(picture, &app->list, &app->metrics);
    shell->drawn = (ScreenFrame){&app->list, &picture->hits, HEADER_MARGIN};
}

static bool back(void *app)
{
    branch_close(app);
    return true;
}

const ScreenKind branch_screen_kind = {.title = "Two branches",
                                       .keys = {keys, quit_keys},
                                       .frame = frame,
                                       .input = input,
                                       .act = act,
                                       .back = back,
                                       .work = app_work};
