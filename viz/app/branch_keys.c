/* branch_keys.c -- keys and mouse while two futures are shown. */
#include "viz/app/app.h"

#include <string.h>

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

/* Keys of time; false: another one. */
static bool time_key(BranchScreen *picture, uint32_t key, bool shift)
{
    SimTime back = picture->time > STRIDE ? picture->time - STRIDE : 0;
    switch (key) {
    case ' ': picture->ui.paused = !picture->ui.paused; return true;
    case 'd': next_difference(picture, shift ? -1 : 1); return true;
    case KEY_LEFT: go_to(picture, back); return true;
    case KEY_RIGHT: go_to(picture, picture->time + STRIDE); return true;
    case KEY_HOME: go_to(picture, picture->fork); return true;
    case KEY_END: go_to(picture, picture->end); return true;
    case '+':
    case '=': set_speed(picture, 1); return true;
    case '-': set_speed(picture, -1); return true;
    default: return false;
    }
}

static void press(App *app, uint32_t key, bool shift)
{
    BranchScreen *picture = &app->branches->picture;
    picture->ui.message[0] = '\0';
    if (time_key(picture, key, shift)) return;
    switch (key) {
    case '1':
    case '2':
    case '3': try_other(app, key - '1'); break;
    case 'f': what_if_ask(app, picture->time); break;
    case 't': set_lens(picture, picture->ui.lens == LENS_NODE ? LENS_TRUTH : LENS_NODE); break;
    case KEY_TAB: select_next(picture, shift ? -1 : 1); break;
    case KEY_UP:
    case KEY_PAGE_UP: scroll(picture, -1); break;
    case KEY_DOWN:
    case KEY_PAGE_DOWN: scroll(picture, 1); break;
    case KEY_RETURN: branch_keep(app, picture->chosen); break;
    case KEY_F1: what_if_list_keys(app); break;
    case KEY_F9: app->wants_size = true; break;
    case KEY_F10: picture->ui.theme = (ThemeName)((picture->ui.theme + 1) % THEME_COUNT); break;
    case KEY_ESCAPE: branch_close(app); break;
    case 'q': app->quit = true; break;
    default: break;
    }
}

void branch_press(App *app, uint32_t key)
{
    press(app, key, false);
    app->dirty = true;
}

/* What was typed is a key here; only letters know Shift. */
static void press_typed(App *app, const Input *input)
{
    uint32_t typed = (unsigned char)input->text[0];
    bool is_upper = typed >= 'A' && typed <= 'Z';
    if (typed >= 0x80 || input->text[1] != '\0') return;
    press(app, is_upper ? typed - 'A' + 'a' : typed, is_upper);
}

static void click(App *app, const Input *input)
{
    BranchScreen *picture = &app->branches->picture;
    SimTime time;
    const Hit *hit = hit_at(&picture->hits, input->at);
    picture->ui.message[0] = '\0';
    if (input->button == BUTTON_RIGHT) what_if_list_keys(app);
    else if (branch_screen_moment_at(picture, input->at, &time)) go_to(picture, time);
    else if (!hit) return;
    else if (hit->action == BRANCH_SCREEN_OTHER) try_other(app, (uint32_t)hit->argument);
    else if (hit->action == BRANCH_SCREEN_PAUSE) picture->ui.paused = !picture->ui.paused;
    else if (hit->action == BRANCH_SCREEN_LENS) set_lens(picture, (Lens)hit->argument);
    else if (hit->action == BRANCH_SCREEN_SIDE) picture->ui.selected = picture->ui.hovered;
}

void branch_input(App *app, const Input *input)
{
    BranchScreen *picture = &app->branches->picture;
    SimTime time;
    app->dirty = true;
    switch (input->kind) {
    case INPUT_KEY: press(app, input->key, (input->modifiers & MODIFIER_SHIFT) != 0); return;
    case INPUT_TEXT: press_typed(app, input); return;
    case INPUT_MOUSE_DOWN: click(app, input); return;
    case INPUT_MOUSE_MOVE:
        branch_screen_point(picture, input->at);
        if ((input->buttons & BUTTON_LEFT) &&
            branch_screen_moment_at(picture, input->from, &time)) {
            branch_screen_moment_at(picture, input->at, &time);
            go_to(picture, time);
        }
        return;
    case INPUT_WHEEL: scroll(picture, input->by.y > 0 ? -1 : 1); return;
    case INPUT_LEAVE:
        picture->ui.mouse_gone = true;
        picture->ui.hovered = HOST_NONE;
        return;
    case INPUT_MOUSE_UP:
    case INPUT_NOTHING:
    case INPUT_DROP:
    case INPUT_QUIT:
    case INPUT_RESIZE:
    case INPUT_EXPOSE: return;
    }
}
