/* learner.c -- records answers and tries, and shows them again; see learner.h. */
#include "viz/app/learner_state.h"

#include "sim/trace/record.h"
#include "viz/screens/lesson/control/look_ahead.h"
#include "viz/screens/run/control/lab.h"

/* The answer to a skipped question counts as revealed once the animation after the question has run this long. */
#define REVEAL_MS 1000U

void learner_init_record(const Source *source, WorkRecord *record)
{
    Slice text = {source->text ? source->text : "", (uint32_t)source->text_size};
    work_init(record, source->name, text, source->options.seed, source->options.settings,
              source->options.setting_count);
}

void learner_create(App *app)
{
    Learner *self = app->learner = mem_alloc(NULL, sizeof(*self));
    *self = (Learner){.is_free_play = free_play_is_source(&app->source),
                      .card.can_hand_in = app->source.script != NULL,
                      .card.form.is_for_one_scenario = true};
    learner_init_record(&app->source, &self->record);
    hand_in_form_reset(&self->card.form);
    app->lesson.screen.work = &self->card;
}

void learner_destroy(App *app)
{
    Learner *self = app->learner;
    if (!self) return;
    work_deinit(&self->record);
    work_questions_deinit(&self->questions);
    text_deinit(&self->key);
    text_deinit(&self->stored);
    text_deinit(&self->old_key);
    array_deinit(NULL, &self->replay);
    text_deinit(&self->card.form.message);
    mem_free(NULL, self, sizeof(*self));
    app->learner = NULL;
}

void learner_notify(Learner *self, const char *notice)
{
    self->card.notice = notice;
    self->notice_beat = 0;
}

/* --- recording --- */

static Records records_up_to(const App *app, TraceType type, uint64_t seq)
{
    return records_between(&app->index.records, (int)type, 0, seq);
}

static bool is_unchanged_lesson(const App *app)
{
    return lesson_is_available(app) && !app->learner->is_other_run &&
           !(run_is_shown(app) && app->run.screen.is_endless) && app->source.by_hand.count == 0;
}

void learner_add(App *app, WorkEntry entry)
{
    Learner *self = app->learner;
    if (self->is_other_run || learner_is_replaying(app)) return;
    learner_reload(app);
    self->is_dirty |= work_add_once(&self->record, entry);
}

static uint32_t turn_number(const App *app)
{
    const LessonScreen *screen = &app->lesson.screen;
    return records_up_to(app, TRACE_TURN, screen->beats.items[screen->beat].begin.seq).count;
}

void learner_add_to_turn(App *app, WorkEntry entry)
{
    entry.number = turn_number(app);
    learner_add(app, entry);
}

void learner_add_prediction(App *app, uint64_t question, int choice)
{
    if (choice <= 0 || !is_unchanged_lesson(app)) return;
    learner_add(app, (WorkEntry){.kind = WORK_PREDICTION,
                                 .number = records_up_to(app, TRACE_PREDICT, question).count,
                                 .choice = (uint32_t)choice});
}

/* Returns the PREDICT record whose correct answer is on the screen, or 0. */
static uint64_t revealed_question(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    if (run_is_shown(app)) {
        const IndexQuestion *question =
            app->run.screen.episodes ? run_caption_answered(&app->run.screen) : NULL;
        return question ? question->seq : 0;
    }
    if (screen->beat >= screen->beats.count) return 0;
    const Beat *beat = &screen->beats.items[screen->beat];
    if (!beat->question || !beat->outcome || lesson_screen_shot(screen).is_open) return 0;
    bool is_shown = beat->kind == BEAT_VERDICT || screen->elapsed >= REVEAL_MS ||
                    lesson_screen_has_ended(screen);
    return is_shown ? beat->question : 0;
}

static void record_outcome(App *app)
{
    uint64_t question = is_unchanged_lesson(app) ? revealed_question(app) : 0;
    if (question == 0) return;
    uint32_t number = records_up_to(app, TRACE_PREDICT, question).count;
    Learner *self = app->learner;
    if (work_find(&self->record, WORK_OUTCOME, number, 0)) return;
    learner_add(app, (WorkEntry){.kind = WORK_OUTCOME, .number = number});
    if (self->store.save && !work_find(&self->record, WORK_PREDICTION, number, 0))
        learner_notify(self, "You have skipped this question, so it earns no point.");
}

/* --- the score --- */

/* Lists the questions when only a trace is open. Without the script, only multiple-choice predictions can be scored. */
static void read_predictions(App *app)
{
    Records asked = records_up_to(app, TRACE_PREDICT, UINT64_MAX);
    for (uint32_t i = 0; i < asked.count; i++) {
        int answer = lesson_question(app->lesson.screen.source.index, asked.seqs[i]).answer;
        WorkQuestion question = {.kind = WORK_ASKS_PREDICTION,
                                 .number = i + 1,
                                 .seq = asked.seqs[i],
                                 .maximum = answer > 0,
                                 .answer = (uint32_t)answer};
        array_push(NULL, &app->learner->questions.list, question);
    }
}

static bool has_asked_everything(const App *app)
{
    const LessonPlayer *lesson = &app->lesson;
    if (app->lab) return app->lab->screen.state.goal_count > 0 && !lesson->is_stale;
    if (!is_unchanged_lesson(app) || app->source.status == SCRIPT_FAILED) return false;
    return (lesson->screen.is_complete && !lesson->is_stale) ||
           (app->source.script && app->source.status == SCRIPT_FINISHED);
}

static void keep_assigned(App *app)
{
    Parts *parts = &app->lesson.assigned;
    WorkQuestions removed = {0};
    for (uint32_t i = 0; i < parts->count; i++)
        (void)part_finish(&parts->items[i], app->source.trace, NULL);
    work_questions_keep(&app->learner->questions, parts_have_record, parts, &removed);
    work_questions_deinit(&removed);
}

static void read_questions(App *app)
{
    Learner *self = app->learner;
    if (self->has_questions || !has_asked_everything(app)) return;
    self->has_questions = true;
    if (app->source.script) work_questions_read(&self->questions, app->source.script);
    else read_predictions(app);
    if (app->lesson.assigned.count > 0) keep_assigned(app);
    WorkSummary now = work_score(&self->record, &self->questions);
    const WorkSummary *saved = &self->record.summary;
    self->is_dirty |= now.points != saved->points || now.is_done != saved->is_done ||
                      now.questions != saved->questions;
}

static void summarize(App *app)
{
    Learner *self = app->learner;
    Records titles = records_up_to(app, TRACE_TITLE, UINT64_MAX);
    TraceRecord title;
    if (self->record.title.size == 0 && records_take_first(&titles, &title))
        text_append_bytes(&self->record.title, title.u.TITLE.text.chars, title.u.TITLE.text.size);
    if (self->has_questions) self->record.summary = work_score(&self->record, &self->questions);
}

static bool is_at_end_card(const App *app)
{
    const LessonScreen *screen = &app->lesson.screen;
    return app_shows(app, &lesson_screen_kind) && screen->beat >= screen->beats.count;
}

/* Removes the message to the learner, such as "Your earlier answers are restored", once another beat is shown. */
static void update_notice(App *app)
{
    Learner *self = app->learner;
    uint32_t beat = app->lesson.screen.beat + 1;
    if (lab_is_preparing(app)) return;
    /* A later part of a lesson always finds the answers of the part before it. */
    bool is_needless = app->lesson.screen.course.part.first > 0 && self->card.notice &&
                       strcmp(self->card.notice, LEARNER_RESTORED) == 0;
    if (is_needless || (self->notice_beat > 0 && self->notice_beat != beat))
        self->card.notice = NULL;
    self->notice_beat = beat;
}

static const char *again_label(const App *app)
{
    const Learner *self = app->learner;
    if (app->lab) return is_at_end_card(app) ? "Start again" : NULL;
    if (self->record.entries.count == 0) return NULL;
    if (self->records_actions) return "Start again";
    if (run_is_shown(app)) return NULL;
    return is_at_end_card(app) || !self->asks_again ? "Ask again" : NULL;
}

void learner_update(App *app)
{
    Learner *self = app->learner;
    if (app->branches) return;
    record_outcome(app);
    if (self->store.save && run_is_shown(app) && app->lesson.has_shown_beat &&
        is_unchanged_lesson(app))
        look_ahead_follow_run(app);
    learner_record_actions(app);
    if (is_at_end_card(app) || app->lesson.has_reached_end ||
        (self->store.save && self->record.entries.count > 0))
        read_questions(app);
    update_notice(app);
    if (self->is_dirty) {
        summarize(app);
        learner_save(app);
    }
    self->card.again_label = again_label(app);
    if (is_at_end_card(app)) learner_fill_card(app);
    else self->card.form.has_focus = false;
}

void learner_finish(App *app)
{
    const Learner *self = app->learner;
    if (!self || !self->store.save) return;
    if (self->record.entries.count > 0 && is_unchanged_lesson(app) &&
        app_shows(app, &lesson_screen_kind))
        lesson_complete(app);
    learner_update(app);
}

const WorkCard *learner_shown_card(App *app)
{
    if (!is_at_end_card(app)) return NULL;
    learner_update(app);
    return app->learner->card.row_count > 0 ? &app->learner->card : NULL;
}

bool learner_is_done(App *app)
{
    const Learner *self = app->learner;
    learner_update(app);
    if (!self->has_questions) return !lesson_is_available(app) && app->lesson.has_reached_end;
    return self->questions.list.count > 0 ? self->record.summary.is_done
                                          : app->lesson.has_reached_end;
}

/* --- restoring --- */

/* Returns the saved work whose answers are to be shown, or NULL if questions are to open unanswered. */
static const WorkRecord *shown_work(const App *app)
{
    const Learner *self = app->learner;
    return self->store.load && !self->asks_again && !self->is_other_run ? &self->record : NULL;
}

void learner_restore_predictions(App *app)
{
    const WorkRecord *record = shown_work(app);
    LessonScreen *screen = &app->lesson.screen;
    Records asked = records_up_to(app, TRACE_PREDICT, UINT64_MAX);
    for (uint32_t i = 0; record && i < asked.count; i++) {
        const WorkEntry *entry = work_find(record, WORK_PREDICTION, i + 1, 0);
        if (entry && entry->choice <= CHOICES_MAX)
            lesson_edit_prediction(screen, asked.seqs[i])->choice = (int)entry->choice;
    }
}

static void restore_cards(TurnScreen *turn, const WorkRecord *record, uint32_t number)
{
    for (uint32_t card = turn->turn.cards.count; card-- > 0;) {
        const WorkEntry *entry = work_find(record, WORK_CARD, number, card + 1);
        if (entry && entry->choice <= turn->turn.choices.count)
            turn->answers[card] = (uint8_t)entry->choice;
        else turn->card = card;
    }
}

const char *learner_restore_turn(App *app)
{
    const WorkRecord *record = shown_work(app);
    TurnScreen *turn = &app->lesson.screen.turn;
    const WorkEntry *last = NULL;
    uint32_t number = turn_number(app);
    WorkEntryKind kind = turn->turn.kind == TURN_EXERCISE ? WORK_ANSWER : WORK_TRY;
    if (!record) return NULL;
    restore_cards(turn, record, number);
    for (uint32_t i = 0; i < record->entries.count; i++) {
        const WorkEntry *entry = &record->entries.items[i];
        if (entry->kind != kind || entry->number != number) continue;
        /* Count the saved tries, except an exercise's last answer: the caller checks that again, which counts it. */
        turn->tries += kind == WORK_TRY || last;
        last = entry;
        if (kind == WORK_TRY && entry->points > 0) break;
    }
    return last ? last->text : NULL;
}

void learner_ask_again(App *app)
{
    LessonScreen *screen = &app->lesson.screen;
    app->learner->asks_again = true;
    array_clear(&screen->predictions);
    lesson_go_to(app, is_at_end_card(app) ? 0 : screen->beat);
    learner_notify(app->learner, "The questions are open again. Your first answers still count.");
}
