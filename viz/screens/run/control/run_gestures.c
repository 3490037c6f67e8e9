/* run_gestures.c -- the mouse on the run screen, apart from its buttons: dragging the time bar, drawing a cut, carrying
 * slots to a node, zooming by a click, and the wheel; see run.h. */
#include "viz/app/app.h"

#include "viz/screens/run/control/lab.h"
#include "viz/screens/run/control/requests.h"
#include "viz/figures/cluster/figure.h"
#include "viz/scene/choice.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdlib.h>

/* A drag that leaves the slot bar keeps its range if that has SWEEP_MIN slots, and if it has covered most of them
 * within LEVEL_PX of its first height. Any other, such as a diagonal, takes GRAB_SLOTS slots of one owner. */
#define SWEEP_MIN  200
#define GRAB_SLOTS 1000
#define LEVEL_PX   6.0F
#define CARRY_PX   12.0F /* a drag that leaves the bar sideways still selects */

static Point in_figure(const App *app, Point at)
{
    return transform_invert(run_screen_figure_transform(&app->run.screen), at);
}

static HostId host_at(const App *app, Point at)
{
    const Hit *hit = hit_at(&app->lesson.screen.surface.hits, at);
    return hit && hit->action == RUN_SELECT ? (HostId)hit->argument : HOST_NONE;
}

void run_click_figure(App *app, Point in_window)
{
    RunScreen *screen = &app->run.screen;
    Point at = in_figure(app, in_window);
    app->ui.has_choice = false;
    if (request_input_click(app, in_window)) return;
    if (cluster_zoom_at(app_still(app), at, &screen->zoom)) screen->is_zoomed = true;
    else if (app->ui.lens == LENS_TRUTH) app_select(app, HOST_NONE);
}

/* --- dragging --- */

static Gesture begin_gesture(App *app, Point at)
{
    RunScreen *screen = &app->run.screen;
    const Hit *hit = hit_at(&app->lesson.screen.surface.hits, at);
    if (lab_is_shown(app) || screen->is_frozen) return GESTURE_NONE;
    if (hit && hit->action == RUN_SCRUB) return GESTURE_SCRUB;
    if (hit && hit->action != RUN_SELECT) return GESTURE_NONE;
    if (!hit && !screen->cut.is_choosing && run_screen_slot_at(screen, at) >= 0)
        return GESTURE_SLOTS;
    return rect_contains(transform_rect(screen->to_window, screen->stage), at) ? GESTURE_CUT
                                                                               : GESTURE_NONE;
}

static void grab_slots(App *app, int slot)
{
    const HostId *owners = app->model.holder_host;
    int first = slot, last = slot;
    for (int i = 0; i < GRAB_SLOTS; i++) {
        if (last - first + 1 < GRAB_SLOTS && last + 1 < SLOT_COUNT &&
            owners[last + 1] == owners[slot])
            last++;
        if (last - first + 1 < GRAB_SLOTS && first > 0 && owners[first - 1] == owners[slot])
            first--;
    }
    app->ui.choice_from = (uint16_t)first;
    app->ui.choice_to = (uint16_t)last;
}

/* Within the bar or the map, a drag selects slots. Once it has left, or if it began on the selection, it carries
 * them. */
static void drag_slots(App *app, const Input *input)
{
    RunScreen *screen = &app->run.screen;
    UiState *ui = &app->ui;
    int from = run_screen_slot_at(screen, input->from), to = run_screen_slot_at(screen, input->at);
    if (screen->is_carrying || from < 0) return;
    if (!ui->has_choice) ui->choice_from = ui->choice_to = (uint16_t)from;
    ui->has_choice = true;
    if (to >= 0) ui->choice_to = (uint16_t)to;
    int swept = abs(ui->choice_to - ui->choice_from);
    float drift = fabsf(input->at.y - input->from.y);
    if (drift <= LEVEL_PX) app->run.level_slots = swept;
    screen->is_carrying = to < 0 && drift > CARRY_PX;
    if (screen->is_carrying && (swept < SWEEP_MIN || 3 * app->run.level_slots < 2 * swept) &&
        screen->canvas.map.w <= 0)
        grab_slots(app, from);
}

static void press_slots(App *app, Point at)
{
    uint16_t first, last;
    int slot = run_screen_slot_at(&app->run.screen, at);
    app->ui.has_choice = choice_slots(&app->ui, &first, &last) && slot >= first && slot <= last;
    app->run.screen.is_carrying = app->ui.has_choice;
    app->run.level_slots = 0;
}

static void drag(App *app, const Input *input)
{
    RunScreen *screen = &app->run.screen;
    app->dirty = true;
    screen->request.is_open &= !input->is_drag;
    if (app->run.gesture == GESTURE_SCRUB) {
        app->ui.paused = true;
        run_scrub(app, time_bar_time_at(screen, transform_invert(screen->to_window, input->at).x));
    } else if (app->run.gesture == GESTURE_SLOTS && input->is_drag) {
        drag_slots(app, input);
    } else if (input->is_drag) {
        app->ui.has_choice = false;
        if (screen->cut.path.count == 0)
            cut_extend(&screen->cut, in_figure(app, input->from), app_still(app), &app->model);
        cut_extend(&screen->cut, in_figure(app, input->at), app_still(app), &app->model);
    }
}

static void release_cut(App *app, const Input *input)
{
    Cut *cut = &app->run.screen.cut;
    cut->is_one_way |= (input->modifiers & MODIFIER_ALT) != 0;
    array_clear(&cut->path);
    if (cut_is_ready(cut, &app->model)) run_command(app, (RunCommand){RUN_CUT, HOST_NONE, 0});
    else if (!cut->is_choosing)
        app_message(app, "That line cuts nothing off. Draw it between the nodes, or around some.");
}

/* Returns false for a click on a host, which the shell then treats as a button. */
static bool release(App *app, const Input *input)
{
    Gesture gesture = app->run.gesture;
    RunScreen *screen = &app->run.screen;
    HostId host = host_at(app, input->at);
    const DiagramObject *node =
        host == HOST_NONE ? NULL : diagram_find(app_still(app), OBJECT_NODE, host, NULL);
    bool was_carrying = screen->is_carrying;
    app->run.gesture = GESTURE_NONE;
    screen->is_carrying = false;
    if (gesture == GESTURE_SCRUB) return true;
    if (!input->is_drag) { /* A node that is only a small mark is enlarged first. */
        if (host != HOST_NONE && (!node || node->zoom == 0 || screen->cut.is_choosing))
            return false;
        if (screen->cut.is_choosing)
            cut_toggle_label(&screen->cut, in_figure(app, input->at), app_still(app), &app->model);
        else run_click_figure(app, input->at);
    } else if (gesture == GESTURE_CUT) {
        release_cut(app, input);
    } else if (host != HOST_NONE && app->ui.has_choice) {
        run_command(app, (RunCommand){RUN_MOVE_SLOTS, host, 0});
    } else if (was_carrying) {
        app->ui.has_choice = false;
        app_message(app, "No slots were moved: release them on a primary. To cut the network, "
                         "begin beside the slot bar.");
    }
    return true;
}

static void hover(App *app, const Input *input)
{
    UiState *ui = &app->ui;
    const RunScreen *screen = &app->run.screen;
    bool is_gone = input->kind == INPUT_LEAVE;
    HostId host = is_gone || app->run.gesture == GESTURE_CUT ? HOST_NONE : host_at(app, input->at);
    Rect panel = transform_rect(screen->to_window, screen->panel);
    const HitList *hits = &app->lesson.screen.surface.hits;
    app->dirty |= hit_at(hits, input->at) != hit_at(hits, ui->mouse) || host != ui->hovered ||
                  rect_contains(panel, input->at) || rect_contains(panel, ui->mouse);
    app->dirty |= ui->paused &&
                  run_screen_slot_at(screen, input->at) != run_screen_slot_at(screen, ui->mouse);
    ui->hovered = host;
    ui->hovered_slot = rect_contains(panel, input->at) ? run_screen_slot_at(screen, input->at) : -1;
    ui->mouse = input->at;
    ui->mouse_gone = is_gone;
}

bool run_use_mouse(App *app, const Input *input)
{
    RunPlayer *run = &app->run;
    bool is_left = input->button == BUTTON_LEFT;
    if (input->kind == INPUT_MOUSE_MOVE || input->kind == INPUT_LEAVE) hover(app, input);
    if (input->kind == INPUT_WHEEL) tabs_turn_wheel(app, input->notches);
    if (input->kind == INPUT_MOUSE_UP && input->button == BUTTON_RIGHT &&
        host_at(app, input->at) != HOST_NONE)
        run_perform(app, (Hit){.action = RUN_SELECT, .argument = host_at(app, input->at)});
    if (input->kind == INPUT_MOUSE_DOWN && is_left) run->gesture = begin_gesture(app, input->at);
    if (run->gesture == GESTURE_NONE || input->kind < INPUT_MOUSE_MOVE ||
        input->kind > INPUT_MOUSE_UP)
        return false;
    if (input->kind == INPUT_MOUSE_DOWN && run->gesture == GESTURE_SLOTS)
        press_slots(app, input->at);
    if (input->kind == INPUT_MOUSE_MOVE &&
        !(input->buttons & BUTTON_LEFT)) { /* the release went elsewhere */
        run->gesture = GESTURE_NONE;
        run->screen.is_carrying = false;
        if (!run->screen.cut.is_choosing) cut_clear(&run->screen.cut);
        return true;
    }
    drag(app, input);
    return input->kind != INPUT_MOUSE_UP || !is_left || release(app, input);
}
