/* lesson_input.c -- keys, a presenter's remote and the mouse in lesson mode (docs/reference/keys.md). */
#include "viz/app/app.h"

#include "viz/screens/lesson/control/look_ahead.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/learner_state.h"
#include "viz/screens/run/control/terminal.h"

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
    return lesson_question(screen->source.index, screen->beats.items[screen->beat].question).count;
}

void lesson_answer(App *app, int choice)
{
    LessonScreen *screen = &app->lesson.screen;
    if (!has_open_question(screen) || choice > (int)choice_count(screen)) return;
    learner_notify(app->learner, NULL);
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

static void leave(App *app)
{
    const CoursePlace *place = &app->lesson.screen.course;
    if (place->next_title[0]) app->lesson.request = REQUEST_NEXT_LESSON;
    else if (place->has_list) app->lesson.request = REQUEST_ALL_LESSONS;
}

/* At an open prediction, this only says what to do. A reader who asks for the next beat is ready for it, so its motion
 * begins without the wait for reading. */
static void go_forward(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    if (look_ahead_confirm_link(app)) return;
    if (screen->beat == screen->beats.count) {
        leave(app);
    } else if (!lesson_screen_has_ended(screen)) {
        if (!lesson_screen_resume(screen)) lesson_screen_finish(screen);
    } else if (has_open_question(screen)) {
        learner_notify(app->learner, "Choose an answer, or skip the question.");
    } else if (screen->turn.card + 1 < screen->turn.turn.cards.count) {
        turn_act(app, TURN_GO_TO_CARD, screen->turn.card + 1);
    } else if (screen->course.part.from && screen->beat == screen->course.part.last) {
        app->lesson.has_reached_end = true;
        leave(app);
    } else if (look_ahead_move(app, screen->beat + 1)) {
        screen->waited = MOTION_MS_MAX;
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
    else if (screen->turn.card > 0) turn_act(app, TURN_GO_TO_CARD, screen->turn.card - 1);
    else if (screen->beat > lesson_screen_first(screen)) look_ahead_move(app, screen->beat - 1);
    else if (screen->course.has_previous) app->lesson.request = REQUEST_PREVIOUS;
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

/* --- actions --- */

static void act_on_cluster(App *app, Hit hit)
{
    const LessonScreen *screen = &app->lesson.screen;
    bool has_hosts = lesson_can_pause(app) && screen->beat < screen->beats.count;
    bool only_looks =
        hit.action == RUN_TOGGLE_DETAILS || hit.action == RUN_VIEW || hit.action == RUN_INSPECT;
    if (hit.action == RUN_SELECT || hit.action == RUN_SELECT_NEXT) {
        if (has_hosts)
            menu_open_host(app, hit.action == RUN_SELECT ? (HostId)hit.argument
                                                         : menu_next_host(app, (int)hit.argument));
    } else if (app->lab && (only_looks || hit.action == LESSON_PLAY)) {
        learner_act(app, CARD_CLOSE);
        if (!lab_is_shown(app)) run_continue(app);
        if (only_looks) run_perform(app, hit);
    } else if (only_looks) {
        lesson_open_run(app);
        run_perform(app, hit);
    } else {
        lesson_pause_for(app, hit);
    }
}

static void begin_hands(LessonScreen *screen)
{
    if (!has_open_question(screen)) return;
    present_prediction(screen)->has_hands = true;
    screen->hands_at = 1;
}

static void act(void *self, Shell *shell, Hit hit)
{
    App *app = self;
    LessonScreen *screen = &app->lesson.screen;
    bool is_end_card = screen->beat == screen->beats.count;
    if (!menu_is_open(app) && hit.action != RUN_TOGGLE_TERMINAL) app->pause.pending.action = 0;
    if (learner_takes_action(app, hit) || turn_takes_action(app, hit)) return;
    switch (hit.action) {
    case LESSON_NEXT: go_forward(app); break;
    case LESSON_BACK: go_back(app); break;
    case LESSON_GO_TO: look_ahead_move(app, (uint32_t)hit.argument); break;
    case LESSON_CHOOSE: lesson_answer(app, (int)hit.argument); break;
    case LESSON_SKIP:
        if (has_open_question(screen) && !look_ahead_confirm_link(app) && look_ahead_may_skip(app))
            lesson_answer(app, CHOICE_SKIPPED);
        break;
    case LESSON_CONFIRM:
        if (is_end_card) go_forward(app);
        else replay(app, false);
        break;
    case LESSON_SLOW_REPLAY: replay(app, true); break;
    case LESSON_HANDS: begin_hands(screen); break;
    case LESSON_STILL: shell->is_still = !shell->is_still; break;
    case LESSON_ALL_LESSONS:
        if (screen->course.has_list) app->lesson.request = REQUEST_ALL_LESSONS;
        break;
    case LESSON_OTHER_BRANCH: lesson_screen_switch_branch(screen); break;
    case LESSON_MOTION: control_motion(app); break;
    case LESSON_MORE_SETTINGS: screen->first_chip = (uint32_t)hit.argument; break;
    case LESSON_WORK: learner_act(app, (uint32_t)hit.argument); break;
    case LESSON_TURN:
    case LESSON_ADJUST: break; /* they need a task */
    default: act_on_cluster(app, hit); break;
    }
}

/* --- the screen --- */

static bool input(void *self, Shell *shell, const Input *event)
{
    App *app = self;
    LessonScreen *screen = &app->lesson.screen;
    const Hit *hit =
        event->kind == INPUT_MOUSE_MOVE ? hit_at(&screen->surface.hits, event->at) : NULL;
    HostId hovered = hit && hit->action == RUN_SELECT ? (HostId)hit->argument : HOST_NONE;
    (void)shell;
    app->dirty |= hovered != app->ui.hovered;
    app->ui.hovered = hovered;
    /* The first half of a double click on Next can bring a choice under the pointer. */
    hit = event->kind == INPUT_MOUSE_UP ? hit_at(&screen->surface.hits, event->at) : NULL;
    if (hit && hit->action == LESSON_CHOOSE && event->clicks > 1) return true;
    return app_terminal_type_ahead(app, event) || learner_input(app, event) ||
           turn_input(app, event) ||
           (screen->hands_at > 0 && count_hands(screen, binding_key(event)));
}

static bool back(void *self)
{
    App *app = self;
    bool is_open = app->pause.pending.action || app->lesson.screen.work->is_early;
    app->pause.pending.action = 0;
    learner_act(app, CARD_CLOSE);
    return is_open;
}

static void frame(void *self, Shell *shell)
{
    App *app = self;
    app_begin_frame(app);
    lesson_frame(app);
    shell->drawn =
        (ScreenFrame){&app->list, &app->lesson.screen.surface.hits,
                      transform_rect(transform_fit(LESSON_GRID, shell->window), LESSON_MARGIN)};
}

static const Binding keys[] = {
    {{KEY_RIGHT, KEY_DOWN, KEY_PAGE_DOWN, ' '}, LESSON_NEXT, 0, "Finish the motion, or next beat"},
    {{KEY_LEFT, KEY_UP, KEY_PAGE_UP}, LESSON_BACK, 0, "Previous beat"},
    {{KEY_HOME}, LESSON_GO_TO, 0, "First beat"},
    {{KEY_END}, LESSON_GO_TO, -1, "End card"},
    {{KEY_RETURN}, LESSON_CONFIRM, 0, "Replay; in your turn, run or check"},
    {{'s'}, LESSON_SLOW_REPLAY, 0, "Replay at quarter speed"},
    {{'h'}, LESSON_MOTION, 0, "Pause, resume or replay the motion"},
    {{KEY_DIGITS}, LESSON_CHOOSE, 0, "Answer, or pick a move"},
    {{KEY_SHIFT | KEY_RIGHT}, LESSON_SKIP, 0, "Skip the question, and give up its point"},
    {{'+', '='}, LESSON_ADJUST, 1, "Slider up; or pick move 12"},
    {{'-'}, LESSON_ADJUST, -1, "Slider down; or pick move 11"},
    {{'w'}, LESSON_TURN, TURN_SOLVE, "In your turn, show a solution"},
    {{'j'}, LESSON_TURN, TURN_REPLAY, "Play a case that you have answered"},
    {{'a'}, LESSON_HANDS, 0, "Enter a show of hands"},
    {{'o'}, LESSON_WORK, CARD_FINISH_ROW, "On the end card: first open question"},
    {{'n'}, LESSON_WORK, CARD_START_AGAIN, "Ask the questions again"},
    {{'l'}, LESSON_ALL_LESSONS, 0, "All lessons"},
    {{0}, 0, 0, NULL}};

const ScreenKind lesson_screen_kind = {
    .title = "A lesson",
    .keys = {keys, select_keys, panel_keys, presenter_keys, quit_keys},
    .unfocused = {RUN_SELECT},
    .frame = frame,
    .input = input,
    .act = act,
    .back = back,
    .work = app_work};
