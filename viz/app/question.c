/* question.c -- predictions: who has answered what, how many hands went up, and whether the answer
 * still holds after a fault by hand. run.c stops time at a question, and the caption shows it. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/app/learner.h"

#define HANDS_MAX   999
#define PASSED_OVER (-1) /* as the choice of an answer */

int question_answered(const App *app, uint64_t seq)
{
    for (uint32_t i = 0; i < app->answers.count; i++) {
        if (app->answers.items[i].seq == seq) return app->answers.items[i].choice;
    }
    return 0;
}

/* --- faults by hand --- */

static bool is_fault(const HandCommand *hand)
{
    return hand->is_line || script_is_change(&hand->command);
}

/* The script knew the answer before the run did, and a fault by hand came between question and
 * answer; or one came earlier, and the run has not gone as the script expects. */
static bool is_void(const App *app, const IndexQuestion *question)
{
    uint64_t now = app->model.state.seq;
    bool told = question->told && question->told <= now;
    bool missed = question->missed && question->missed <= now;
    if (question->is_judged) return false;
    for (uint32_t i = 0; i < app->source.by_hand.count; i++) {
        const HandCommand *hand = &app->source.by_hand.items[i];
        if (hand->time > app->time || !is_fault(hand)) continue;
        if (missed || (hand->time >= question->time && (!told || hand->time < question->told_at)))
            return true;
    }
    return false;
}

/* --- the question on the card --- */

static Tally *tally_of(const App *app, uint64_t seq)
{
    for (uint32_t i = 0; i < app->tallies.count; i++) {
        if (app->tallies.items[i].seq == seq) return &app->tallies.items[i];
    }
    return NULL;
}

/* Whoever goes back before a question that was passed over is asked again. */
static void forget_passes(App *app)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < app->answers.count; i++) {
        const Answer *answer = &app->answers.items[i];
        if (answer->choice == PASSED_OVER && answer->seq > app->model.state.seq) continue;
        app->answers.items[kept++] = *answer;
    }
    app->answers.count = kept;
}

/* A question is open at the moment it is asked, and while nobody has answered it. Whoever has gone
 * past it has passed it over. */
void question_settle(App *app)
{
    const TraceState *state = &app->model.state;
    UiState *ui = &app->ui;
    run_index_update(&app->index, app->source.trace);
    ui->index = &app->index;
    const IndexQuestion *shown = run_index_question(&app->index, state->seq);
    bool told = shown && shown->told && shown->told <= state->seq;
    bool is_last = shown && shown->seq == state->predict_seq;
    forget_passes(app);
    int answered = shown ? question_answered(app, shown->seq) : 0;
    ui->prediction = answered == PASSED_OVER ? 0 : answered;
    ui->question_open = !app->run.screen.is_endless && is_last && !told && answered == 0 &&
                        state->predicted_seq < state->predict_seq &&
                        state->say_seq < state->predict_seq;
    ui->question_void = shown && is_void(app, shown);
    const Tally *tally = shown ? tally_of(app, shown->seq) : NULL;
    ui->hands = tally ? tally->hands : NULL;
    if (!tally) ui->hands_at = 0;
}

void play_pass_over(App *app)
{
    if (!app->ui.question_open) return;
    array_push(NULL, &app->answers, (Answer){app->model.state.predict_seq, PASSED_OVER});
    app->ui.paused = false;
    app->ui.hands_at = 0;
    question_settle(app);
}

static int count_choices(const App *app, uint64_t seq)
{
    TraceRecord record;
    int count = 1;
    trace_get(app->source.trace, seq, &record);
    for (uint32_t i = 0; i < record.u.PREDICT.choices.size; i++) {
        if (record.u.PREDICT.choices.chars[i] == '\n') count++;
    }
    return count;
}

void play_answer(App *app, int choice)
{
    uint64_t seq = app->model.state.predict_seq;
    if (!app->ui.question_open || seq == 0) return;
    int count = count_choices(app, seq);
    if (choice < 1 || choice > count) {
        app_message(app, "The answers are 1 to %d.", count);
        return;
    }
    array_push(NULL, &app->answers, (Answer){seq, choice});
    learner_add_prediction(app, seq, choice);
    app->ui.paused = false;
    app->ui.hands_at = 0;
    app->dirty = true;
    question_settle(app);
}

/* --- hands --- */

/* All are counted: what most of the class say is its prediction. */
static void end_tally(App *app, const Tally *tally)
{
    int best = 0;
    bool tie = true;
    app->ui.hands_at = 0;
    for (int i = 0; i < QUESTION_CHOICES; i++) {
        if (tally->hands[i] > (best ? tally->hands[best - 1] : 0)) {
            best = i + 1;
            tie = false;
        } else if (best && tally->hands[i] == tally->hands[best - 1]) {
            tie = true;
        }
    }
    if (!app->ui.question_open) return;
    if (tie) app_message(app, "The count is tied: press the number of a choice.");
    else play_answer(app, best);
}

void question_begin_tally(App *app)
{
    const IndexQuestion *shown = run_index_question(&app->index, app->model.state.seq);
    if (!shown) {
        app_message(app, "A show of hands needs a question, and there is none now.");
        return;
    }
    if (!tally_of(app, shown->seq)) array_push(NULL, &app->tallies, (Tally){.seq = shown->seq});
    app->ui.hands_at = 1;
    question_settle(app);
}

bool question_key(App *app, uint32_t key)
{
    const IndexQuestion *shown = run_index_question(&app->index, app->model.state.seq);
    Tally *tally = shown ? tally_of(app, shown->seq) : NULL;
    int at = app->ui.hands_at;
    if (at == 0 || !tally) return false;
    uint16_t *hands = &tally->hands[at - 1];
    if (key >= '0' && key <= '9') {
        uint32_t more = *hands * 10u + (key - '0');
        if (more <= HANDS_MAX) *hands = (uint16_t)more;
    } else if (key == KEY_BACKSPACE) {
        *hands /= 10;
    } else if (key == KEY_LEFT) {
        if (at > 1) app->ui.hands_at--;
    } else if (key == KEY_RETURN || key == KEY_TAB || key == KEY_RIGHT || key == ' ') {
        if (at < count_choices(app, shown->seq)) app->ui.hands_at++;
        else end_tally(app, tally);
    } else if (key == KEY_ESCAPE || key == 'a') {
        app->ui.hands_at = 0;
    } else {
        return false;
    }
    return true;
}
