/* turn_input.c -- the keys, the text field and the slider of a task for the learner (docs/reference/keys.md). */
#include "viz/app/app.h"

#include "viz/app/shell/bindings.h"
#include "viz/screens/lesson/control/look_ahead.h"
#include "viz/screens/lesson/slider.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

EditLine *turn_field(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    bool has_focus = screen->turn.focus != FIELD_UNFOCUSED;
    return has_focus ? &screen->turn.field : NULL;
}

static bool drag_slider(App *app, const Input *input)
{
    const LessonScreen *screen = &app->lesson.screen;
    const Hit *hit = hit_find(&screen->surface.hits, LESSON_TURN, TURN_SLIDE);
    bool is_held = (input->buttons & BUTTON_LEFT) != 0;
    Point from = input->kind == INPUT_MOUSE_DOWN ? input->at : input->from;
    if (!hit || !(is_held || input->kind == INPUT_MOUSE_UP) || !rect_contains(hit->rect, from))
        return false;
    Rect track = rect_inset(hit->rect, hit->rect.w * TURN_TRACK_MARGIN, 0);
    float part = fminf(fmaxf((input->at.x - track.x) / track.w, 0), 1);
    turn_act(app, TURN_PICK, slider_nearest_stop(&screen->turn.turn, part));
    if (input->kind == INPUT_MOUSE_UP) turn_release_slider(app);
    return true;
}

/* Passes input to the text field of the learner's task. Page Down, Page Up, Up and Down are never consumed. */
static bool edit_field(App *app, const Input *input)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    bool is_editing = turn->focus == FIELD_EDITING, is_key = input->kind == INPUT_KEY;
    uint32_t size = turn->field.size;
    EditOp op;
    if (is_key &&
        (input->key == KEY_ESCAPE || (input->key == KEY_RETURN && turn->needs_forecast))) {
        turn->focus = FIELD_UNFOCUSED;
        return true;
    }
    if (input->kind == INPUT_TEXT && (is_editing || strcmp(input->text, " ") != 0))
        edit_insert(&turn->field, input->text);
    else if (is_key && input->key == KEY_PASTE) app_paste_line(app, &turn->field, input->pasted);
    else if (is_key && keys_edit_op(input, &op) && (is_editing || op >= EDIT_CUT_BEFORE))
        edit_do(&turn->field, op);
    else return false;
    if (turn->field.size != size) turn_take_text(app);
    return true;
}

/* Handles Return in a task: it submits the answer, starts another try, or goes to the exercise's next case. */
static bool press_return(App *app)
{
    const LessonScreen *screen = &app->lesson.screen;
    const TurnScreen *turn = &screen->turn;
    if (hit_find(&screen->surface.hits, LESSON_TURN, TURN_SUBMIT)) turn_act(app, TURN_SUBMIT, 0);
    else if (hit_find(&screen->surface.hits, LESSON_TURN, TURN_RETRY)) turn_act(app, TURN_RETRY, 0);
    else if (turn->turn.kind == TURN_CARDS && turn->answers[turn->card] > 0)
        turn_act(app, TURN_GO_TO_CARD, turn->card + 1);
    else return false;
    return true;
}

bool turn_takes_action(App *app, Hit hit)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    TurnKind kind = turn->turn.kind;
    if (!lesson_screen_has_turn(&app->lesson.screen)) return false;
    uint32_t index = hit.action == LESSON_CHOOSE ? (uint32_t)hit.argument - 1
                     : hit.argument < 0          ? 10
                                                 : 11;
    bool is_number = hit.action == LESSON_CHOOSE || hit.action == LESSON_ADJUST;
    if (hit.action == LESSON_CONFIRM) return press_return(app);
    if (hit.action == LESSON_TURN && hit.argument == TURN_SOLVE && !look_ahead_may_solve(app))
        return true;
    if (hit.action == LESSON_TURN)
        turn_act(app, (TurnCommand)(hit.argument & 0xFF), (uint32_t)(hit.argument >> 8));
    else if (hit.action == LESSON_ADJUST && kind == TURN_SLIDER)
        turn_act(app, TURN_PICK, turn->choice + (uint32_t)hit.argument);
    else if (is_number && turn->needs_forecast) turn_act(app, TURN_FORECAST, index);
    else if (is_number && kind != TURN_SLIDER) turn_act(app, TURN_PICK, index);
    else if (hit.action == RUN_TOGGLE_TERMINAL && (kind == TURN_TEXT || kind == TURN_EXERCISE))
        turn_act(app, TURN_FOCUS, 0);
    else return false;
    return true;
}

bool turn_input(App *app, const Input *input)
{
    bool is_taken = false;
    if (!lesson_screen_has_turn(&app->lesson.screen)) return false;
    if (input->kind == INPUT_KEY || input->kind == INPUT_TEXT)
        is_taken = turn_field(app) && edit_field(app, input);
    else if (input->kind >= INPUT_MOUSE_MOVE && input->kind <= INPUT_MOUSE_UP)
        is_taken = drag_slider(app, input);
    app->dirty |= is_taken;
    return is_taken;
}
