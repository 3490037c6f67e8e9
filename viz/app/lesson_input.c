/* lesson_input.c -- keys, a presenter's remote and the mouse in lesson mode (docs/reference/keys.md). */
#include "viz/app/app.h"

#include "viz/app/keys.h"
#include "viz/app/learner.h"

#define HANDS_MAX 999u

/* --- questions --- */

static bool has_open_question(const LessonScreen *screen)
{
    return screen->beat < screen->beats.count && lesson_screen_shot(screen).is_open;
}

static Prediction *present_prediction(LessonScreen *screen)
{
    return lesson_edit_prediction(screen, screen->beats.items[screen->beat].question);
}

static uint32_t choice_count(const LessonScreen *screen)
{
    return lesson_question(screen, screen->beats.items[screen->beat].question).count;
}

void lesson_answer(App *app, int choice)
{
    LessonScreen *screen = &app->lesson.screen;
    if (!has_open_question(screen) || choice > (int)choice_count(screen)) return;
    present_prediction(screen)->choice = choice;
    learner_add_prediction(app, screen->beats.items[screen->beat].question, choice);
    lesson_go_to(app, screen->beat);
}

/* Handles a key while a teacher types in the class's votes for each choice. Returns false for any other key. */
static bool count_hands(LessonScreen *screen, uint32_t key)
{
    uint16_t *hands = &present_prediction(screen)->hands[screen->hands_at - 1];
    if (key >= '0' && key <= '9') {
        uint32_t more = *hands * 10u + (key - '0');
        if (more <= HANDS_MAX) *hands = (uint16_t)more;
    } else if (key == KEY_BACKSPACE) {
        *hands /= 10;
    } else if (key == KEY_LEFT) {
        if (screen->hands_at > 1) screen->hands_at--;
    } else if (key == KEY_RETURN || key == KEY_TAB || key == KEY_RIGHT || key == ' ') {
        screen->hands_at = screen->hands_at < choice_count(screen) ? screen->hands_at + 1 : 0;
    } else if (key == KEY_ESCAPE || key == 'a') {
        screen->hands_at = 0;
    } else {
        return false;
    }
    return true;
}

/* --- moving --- */

static void go_forward(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    if (screen->beat == screen->beats.count) {
        if (screen->course.next_title[0]) app->lesson.request = REQUEST_NEXT_LESSON;
        else if (screen->course.has_list) app->lesson.request = REQUEST_ALL_LESSONS;
    } else if (!lesson_screen_has_ended(screen)) {
        if (!lesson_screen_resume(screen)) lesson_screen_finish(screen);
    } else if (has_open_question(screen)) {
        lesson_answer(app, CHOICE_SKIPPED);
    } else {
        lesson_go_to(app, screen->beat + 1);
        app->lesson.has_reached_end |= screen->beat == screen->beats.count && !screen->failure;
    }
}

/* A question that was skipped is asked again when the reader goes back from it. */
static void go_back(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    const Beat *beat =
        screen->beat < screen->beats.count ? &screen->beats.items[screen->beat] : NULL;
    if (beat && beat->kind == BEAT_QUESTION && present_prediction(screen)->choice == CHOICE_SKIPPED)
        present_prediction(screen)->choice = 0;
    else if (screen->beat > 0) lesson_go_to(app, screen->beat - 1);
    lesson_screen_finish(screen);
}

static void replay(App *app, bool is_slow)
{
    lesson_screen_replay(&app->lesson.screen);
    app->lesson.is_slow = is_slow;
}

static void control_motion(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    MotionControl control = lesson_screen_control(screen);
    if (control == MOTION_PAUSE) screen->is_paused = true;
    if (control == MOTION_RESUME) lesson_screen_resume(screen);
    if (control == MOTION_REPLAY) replay(app, false);
}

static void act(App *app, LessonAction action, int64_t argument)
{
    if (app->lesson.screen.work->is_early && action <= LESSON_GO_TO) {
        learner_act(app, CARD_CLOSE);
        return;
    }
    switch (action) {
    case LESSON_NEXT: go_forward(app); break;
    case LESSON_BACK: go_back(app); break;
    case LESSON_GO_TO: lesson_go_to(app, (uint32_t)argument); break;
    case LESSON_CHOOSE: lesson_answer(app, (int)argument); break;
    case LESSON_DASHBOARD: lesson_toggle_dashboard(app); break;
    case LESSON_PLAY: live_command(app, (LiveCommand){LIVE_OPEN, HOST_NONE, 0}); break;
    case LESSON_ALL_LESSONS: app->lesson.request = REQUEST_ALL_LESSONS; break;
    case LESSON_OTHER_BRANCH: lesson_screen_switch_branch(&app->lesson.screen); break;
    case LESSON_MOTION: control_motion(app); break;
    case LESSON_MORE_SETTINGS: app->lesson.screen.first_chip = (uint32_t)argument; break;
    case LESSON_WORK: learner_act(app, (uint32_t)argument); break;
    case LESSON_TURN:
        turn_act(app, (TurnCommand)(argument & 0xFF), (uint32_t)(argument >> 8));
        break;
    }
}

/* --- input --- */

static bool move_by_key(App *app, uint32_t key)
{
    bool is_end_card = app->lesson.screen.beat == app->lesson.screen.beats.count;
    switch (key) {
    case ' ':
    case KEY_RIGHT:
    case KEY_DOWN:
    case KEY_PAGE_DOWN: go_forward(app); return true;
    case KEY_LEFT:
    case KEY_UP:
    case KEY_PAGE_UP: go_back(app); return true;
    case KEY_HOME: lesson_go_to(app, 0); return true;
    case KEY_END: lesson_go_to(app, UINT32_MAX); return true;
    case 'h': control_motion(app); return true;
    case 's': replay(app, true); return true;
    case KEY_RETURN:
        if (is_end_card) go_forward(app);
        else replay(app, false);
        return true;
    default: return false;
    }
}

static void press(App *app, uint32_t key)
{
    LessonPlayer *player = &app->lesson;
    LessonScreen *screen = &player->screen;
    /* F5 and F11 are handled by the window's event loop. */
    if (key == KEY_F5 || key == KEY_F11 || key == KEY_NONE) return;
    if (screen->is_blank || screen->shows_keys) {
        screen->is_blank = screen->shows_keys = false;
        return;
    }
    if ((screen->hands_at > 0 && count_hands(screen, key)) || move_by_key(app, key)) return;
    if (key >= '1' && key <= '5') lesson_answer(app, (int)(key - '0'));
    if (key == 'a' && has_open_question(screen)) {
        present_prediction(screen)->has_hands = true;
        screen->hands_at = 1;
    }
    if (key == 'v') lesson_toggle_dashboard(app);
    if (key == 'b' || key == '.') screen->is_blank = true;
    if (key == 'm') player->is_still = !player->is_still;
    if (key == 'l' && screen->course.has_list) act(app, LESSON_ALL_LESSONS, 0);
    if (key == 'n' && !app->lab) learner_act(app, CARD_START_AGAIN);
    if (key == 'q') app->quit = true;
    if (key == KEY_F1 || key == '?') screen->shows_keys = true;
    if (key == KEY_F10) app->ui.theme = (ThemeName)((app->ui.theme + 1) % THEME_COUNT);
}

static void click(App *app, Point at)
{
    LessonScreen *screen = &app->lesson.screen;
    const Hit *hit = hit_at(&screen->hits, at);
    if (screen->is_blank || screen->shows_keys) screen->is_blank = screen->shows_keys = false;
    else if (hit) act(app, (LessonAction)hit->action, hit->argument);
}

void lesson_activate(App *app, Hit hit)
{
    app->dirty = true;
    if (walkthrough_is_shown(app) && walkthrough_activate(app, hit)) return;
    if ((app->live.is_open || live_can_pause(app)) && live_activate(app, hit)) return;
    if (hit.action > 0 && hit.action < LIVE_SELECT)
        act(app, (LessonAction)hit.action, hit.argument);
}

void lesson_input(App *app, const Input *input)
{
    if (walkthrough_is_shown(app)
            ? walkthrough_input(app, input)
            : learner_input(app, input) || live_input(app, input) || turn_input(app, input))
        return;
    if (input->kind == INPUT_NOTHING || input->kind == INPUT_MOUSE_MOVE) return;
    app->dirty = true;
    bool has_ctrl = (input->modifiers & MODIFIER_CTRL) != 0;
    if (input->kind == INPUT_QUIT || (has_ctrl && (input->key == 'q' || input->key == 'c')))
        app->quit = true;
    else if (input->kind == INPUT_KEY && !has_ctrl) press(app, input->key);
    else if (input->kind == INPUT_TEXT) press(app, keys_typed(input).key);
    else if (input->kind == INPUT_MOUSE_UP && input->button == BUTTON_LEFT) click(app, input->at);
}
