/* learner_input.c -- This file handles the buttons and keys of a lesson's final summary (docs/reference/keys.md). */
#include "viz/app/learner_state.h"

#include "viz/screens/lesson/control/hand_in_form.h"
#include "viz/app/shell/bindings.h"
#include "viz/screens/run/control/lab.h"

void learner_set_name(App *app, const char *name)
{
    edit_clear(&app->learner->card.form.name);
    hand_in_form_insert(&app->learner->card.form, name);
    app->dirty = true;
}

static void hand_in(App *app)
{
    Learner *self = app->learner;
    if (!learner_shown_card(app) || !self->card.can_hand_in) return;
    learner_reload(app);
    if (!self->card.can_hand_in) return; /* the saved work has been deleted meanwhile */
    self->is_dirty = true;
    learner_update(app);
    hand_in_form_submit(&self->card.form, &self->store, text_chars(&self->record.scenario),
                        &self->record, 1);
}

static void start_again(App *app)
{
    Learner *self = app->learner;
    learner_update(app);
    if (!self->card.again_label) return;
    if (app->lab) {
        lab_go_to(app, 0);
        if (!lab_is_preparing(app) && app->source.by_hand.count > 0) lab_restart_goal(app);
        learner_notify(self, "The lab starts again. Goals that you have met still count.");
    } else if (self->records_actions) {
        learner_restart_free_play(app);
    } else {
        learner_ask_again(app);
    }
}

static void show_early(App *app, bool is_shown)
{
    WorkCard *card = &app->learner->card;
    if (is_shown ? !lab_is_shown(app) || lab_is_preparing(app) : !card->is_early) return;
    learner_record_actions(app);
    card->is_early = is_shown;
    lab_suspend(app, is_shown);
}

/* Goes to the first unanswered question in this row of the final summary, or in a later row. */
static void finish(App *app, uint32_t row)
{
    const WorkCard *card = learner_shown_card(app);
    while (card && row < card->row_count && !card->rows[row].is_open) row++;
    if (!card || row >= card->row_count) return;
    LessonScreen *screen = &app->lesson.screen;
    uint32_t beat = card->rows[row].beat;
    uint64_t question = beat < screen->beats.count ? screen->beats.items[beat].question : 0;
    if (question) lesson_edit_prediction(screen, question)->choice = 0;
    lesson_go_to(app, beat);
}

void learner_act(App *app, uint32_t command)
{
    WorkCard *card = &app->learner->card;
    app->dirty = true;
    hand_in_form_reset(&card->form);
    switch (command) {
    case CARD_OPEN:
        if (app->lab) show_early(app, true);
        else lesson_show(app, UINT32_MAX);
        break;
    case CARD_CLOSE: show_early(app, false); break;
    case CARD_FOCUS_NAME: card->form.has_focus = card->can_hand_in; break;
    case CARD_SUBMIT: hand_in(app); break;
    case CARD_START_AGAIN: start_again(app); break;
    default: finish(app, command - CARD_FINISH_ROW); break;
    }
}

bool learner_takes_action(App *app, Hit hit)
{
    const WorkCard *card = learner_shown_card(app);
    if (card && hit.action == RUN_SELECT_NEXT && !surface_is_bare(&app->lesson.screen.surface))
        learner_act(app, CARD_FOCUS_NAME);
    else if (card && card->is_early && (hit.action <= LESSON_GO_TO || hit.action == LESSON_CONFIRM))
        learner_act(app, CARD_CLOSE);
    else return false;
    return true;
}

bool learner_input(App *app, const Input *input)
{
    HandInForm *form = &app->learner->card.form;
    bool is_key = input->kind == INPUT_TEXT || (input->kind == INPUT_KEY && input->key != KEY_NONE);
    if ((!is_key && input->kind != INPUT_MOUSE_DOWN) || !learner_shown_card(app)) return false;
    app->dirty = true;
    hand_in_form_reset(form);
    form->has_focus &= is_key;
    if (hand_in_form_edit(form, input)) return true;
    uint32_t key = form->has_focus ? binding_key(input) : KEY_NONE;
    if (key == KEY_RETURN) learner_act(app, CARD_SUBMIT);
    if (key == KEY_ESCAPE || key == KEY_TAB) form->has_focus = false;
    return key == KEY_RETURN || key == KEY_ESCAPE || key == KEY_TAB;
}
