/* walkthrough_input.c -- keys and mouse of the walkthrough (docs/reference/keys.md). */
#include "viz/app/app.h"

#include "viz/app/keys.h"
#include "viz/figures/cluster/figure.h"
#include "viz/figures/cluster/reshard.h"

static void toggle_pause(App *app)
{
    app->walk.wanted = 0;
    if (app->ui.question_open) play_pass_over(app);
    else if (walk_screen_episode(&app->walk.screen)->kind == EPISODE_END)
        walkthrough_play_step(app, 0);
    else play_pause(app);
}

bool walkthrough_activate(App *app, Hit hit)
{
    WalkScreen *screen = &app->walk.screen;
    uint32_t step = walkthrough_step(app);
    if (hit.action == HIT_NONE || (hit.action >= LIVE_SELECT && hit.action <= LIVE_NOTHING))
        return false;
    app->live.menu.is_open = false;
    switch (hit.action) {
    case LESSON_NEXT: walkthrough_go_to(app, step + 1, false); break;
    case LESSON_BACK: walkthrough_go_to(app, step - (step > 0), false); break;
    case LESSON_GO_TO: walkthrough_go_to(app, (uint32_t)hit.argument, false); break;
    case LESSON_CHOOSE: play_answer(app, (int)hit.argument); break;
    case LESSON_DASHBOARD: walkthrough_toggle_dashboard(app); break;
    case LESSON_PLAY: walkthrough_command(app, (LiveCommand){.action = LIVE_OPEN}); break;
    case WALK_UNDO: walkthrough_command(app, (LiveCommand){.action = (LiveAction)WALK_UNDO}); break;
    case WALK_TOGGLE_PAUSE: toggle_pause(app); break;
    case WALK_REPLAY: walkthrough_play_step(app, hit.argument ? step : 0); break;
    case WALK_ZOOM_IN:
        if (!screen->is_zoomed)
            screen->is_zoomed = cluster_zoom_default(live_still(app), &screen->zoom);
        break;
    case WALK_ZOOM_OUT:
        screen->is_zoomed = false;
        walkthrough_stop_following(app);
        break;
    default: break;
    }
    return true;
}

static bool press(App *app, uint32_t key)
{
    static const struct {
        uint32_t key, action, argument;
    } rows[] = {{' ', WALK_TOGGLE_PAUSE, 0},
                {KEY_RIGHT, LESSON_NEXT, 0},
                {KEY_DOWN, LESSON_NEXT, 0},
                {KEY_PAGE_DOWN, LESSON_NEXT, 0},
                {KEY_LEFT, LESSON_BACK, 0},
                {KEY_UP, LESSON_BACK, 0},
                {KEY_PAGE_UP, LESSON_BACK, 0},
                {KEY_HOME, LESSON_GO_TO, 0},
                {KEY_END, LESSON_GO_TO, UINT32_MAX},
                {KEY_RETURN, WALK_REPLAY, 1},
                {'+', WALK_ZOOM_IN, 0},
                {'=', WALK_ZOOM_IN, 0},
                {'-', WALK_ZOOM_OUT, 0},
                {KEY_ESCAPE, WALK_ZOOM_OUT, 0},
                {'z', WALK_UNDO, 0}};
    const WalkScreen *screen = &app->walk.screen;
    if (key == KEY_ESCAPE && !screen->is_zoomed && screen->followed.count == 0)
        app->quit = app->leads_back;
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (rows[i].key == key)
            return walkthrough_activate(
                app, (Hit){.action = rows[i].action, .argument = rows[i].argument});
    }
    if (key >= '1' && key <= '5') play_answer(app, (int)(key - '0'));
    return false;
}

static Point before_transform(Transform transform, Point at)
{
    return (Point){(at.x - transform.offset.x) / transform.scale,
                   (at.y - transform.offset.y) / transform.scale};
}

void walkthrough_click_figure(App *app, Point in_window)
{
    WalkScreen *screen = &app->walk.screen;
    Point at = before_transform(walk_screen_figure_transform(screen), in_window);
    int slot = reshard_slot_at(live_still(app), at);
    if (slot >= 0) walkthrough_follow(app, (uint16_t)slot);
    else if (cluster_zoom_at(live_still(app), at, &screen->zoom)) screen->is_zoomed = true;
}

static bool use_mouse(App *app, const Input *input)
{
    Walkthrough *walk = &app->walk;
    const Hit *hit = hit_at(&app->lesson.screen.hits, input->at);
    bool is_left = input->button == BUTTON_LEFT;
    if (input->kind == INPUT_MOUSE_DOWN && is_left)
        walk->is_dragging = hit && hit->action == WALK_SCRUB;
    if (walk->is_dragging) {
        walk->is_dragging = input->kind == INPUT_MOUSE_DOWN ||
                            (input->kind == INPUT_MOUSE_MOVE && input->buttons & BUTTON_LEFT);
        app->live.menu.is_open = false;
        app->ui.paused = true;
        walkthrough_scrub(
            app,
            time_bar_time_at(&walk->screen, before_transform(walk->screen.to_window, input->at).x));
        return true;
    }
    if (input->kind != INPUT_MOUSE_UP || !is_left) return false;
    const DiagramObject *node =
        hit && hit->action == LIVE_SELECT
            ? diagram_find(live_still(app), OBJECT_NODE, (HostId)hit->argument, NULL)
            : NULL;
    bool is_mark = node && node->zoom != 0;
    if ((!hit || is_mark) && !app->live.menu.is_open) {
        walkthrough_click_figure(app, input->at);
        return true;
    }
    return hit && walkthrough_activate(app, *hit);
}

bool walkthrough_input(App *app, const Input *input)
{
    const LessonScreen *lesson = &app->lesson.screen;
    bool is_shortcut = input->kind == INPUT_KEY && input->modifiers & MODIFIER_CTRL;
    if (lesson->is_blank || lesson->shows_keys || is_shortcut) return false;
    bool is_used =
        input->kind >= INPUT_MOUSE_MOVE && input->kind <= INPUT_MOUSE_UP && use_mouse(app, input);
    is_used = is_used || live_input(app, input);
    if (!is_used && (input->kind == INPUT_KEY || input->kind == INPUT_TEXT))
        is_used = press(app, input->kind == INPUT_TEXT ? keys_typed(input).key : input->key);
    app->dirty |= is_used;
    return is_used;
}
