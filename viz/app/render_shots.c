/* render_shots.c -- see render_shots.h. */
#include "viz/app/render_shots.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/warnings.h"
#include "viz/scene/markup.h"

#include <stdlib.h>
#include <string.h>

/* The virtual time after an event by which its first effects are seen. */
#define SETTLE_SPAN ((SimSpan)500 * SIM_MS)

/* --- a lesson --- */

static BeatRange range_of_steps(App *app, const Options *options)
{
    run_complete(app);
    uint32_t last = app->run.screen.steps.count - 1;
    if (options->beat == CLI_END_CARD || options->beat > last) return (BeatRange){last, last};
    if (options->beat == 0) return (BeatRange){0, last};
    return (BeatRange){options->beat - 1,
                       options->last_beat > last ? last : options->last_beat - 1};
}

BeatRange shots_range(App *app, const Options *options)
{
    if (run_is_shown(app) && !app->lab) return range_of_steps(app, options);
    lesson_complete(app); /* run to the end, because the progress bar needs the number of beats */
    uint32_t count = app->lesson.screen.beats.count;
    const Part *part = &app->lesson.screen.course.part;
    if (part->from) return (BeatRange){part->first, part->last};
    RenderFormat format = options->pictures.format;
    bool has_end_card = (format != RENDER_PNG && format != RENDER_SVG) || count == 0;
    if (options->beat == CLI_END_CARD) return (BeatRange){count, count};
    if (options->beat > 0) return (BeatRange){options->beat - 1, options->last_beat - 1};
    return (BeatRange){0, has_end_card ? count : count - 1};
}

bool shots_check_script(const App *app, Error *err)
{
    const char *failure = app->lesson.screen.failure;
    if ((run_is_shown(app) && !app->lab) && app->source.status == SCRIPT_FAILED)
        failure = app->source.failure.text;
    return !failure || error_set(err, "%s", failure);
}

static void act(App *app, TurnCommand command, uint32_t index)
{
    turn_act(app, command, index);
    turn_complete(app);
}

static bool walk_cases(App *app, bool warns, ShotVisitor *visit, void *state)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    for (uint32_t i = 0; i < turn->turn.cards.count; i++) {
        if (i > 0) act(app, TURN_GO_TO_CARD, i);
        /* Keep the message that a trace file cannot simulate the exercise's cases out of the export. */
        if (!app->source.script) text_clear(&turn->message);
        if (!visit(state)) return false;
        act(app, TURN_PICK, turn_find_choice(&turn->turn, turn->turn.cards.items[i].answer));
        if (turn->verdict > 0) act(app, TURN_REPLAY, 0);
        if (warns) warnings_print_try(app);
        if (!visit(state)) return false;
    }
    return true;
}

/* Shows the solution of the learner's task as text. This is for a trace file, which cannot simulate the solution. */
static void name_solution(TurnScreen *turn)
{
    uint32_t choice = turn_find_choice(&turn->turn, turn->turn.solution);
    text_clear(&turn->message);
    /* A challenge needs no text, because the screen already numbers the moves of its solution. */
    if (turn->turn.kind == TURN_CHALLENGE) return;
    text_append(&turn->message, "**A solution:** ");
    markup_escape(choice == UINT32_MAX ? turn->field.chars
                                       : figure_text(turn->turn.choices.items[choice].label).chars,
                  &turn->message);
}

static bool walk_turn(App *app, bool warns, ShotVisitor *visit, void *state)
{
    TurnScreen *turn = &app->lesson.screen.turn;
    turn_complete(app);
    turn_try_examples(app);
    turn->focus = FIELD_UNFOCUSED;
    if (turn->turn.kind == TURN_CARDS) return walk_cases(app, warns, visit, state);
    if (!visit(state)) return false;
    if (turn->turn.solution.size == 0) return true;
    act(app, TURN_SOLVE, 0);
    if (warns) warnings_print_try(app);
    if (!app->source.script && turn->turn.kind != TURN_EXERCISE) name_solution(turn);
    return visit(state);
}

static bool walk_goal(App *app, ShotVisitor *visit, void *state)
{
    lab_finish_preparing(app);
    /* A video export plays the lab several times, so restart a goal that an earlier playthrough has met. */
    if (lab_is_shown(app) && app->lab->screen.state.phase == LAB_MET) {
        lab_restart_goal(app);
        lab_finish_preparing(app);
    }
    if (lab_is_shown(app) && !visit(state)) return false;
    lab_solve(app);
    return visit(state);
}

bool shots_check_try(const App *app, Error *err)
{
    const char *failure = app->lab ? app->lesson.screen.failure : app->lesson.turn.failure.text;
    return !failure || !failure[0] || error_set(err, "%s", failure);
}

bool shots_walk(App *app, BeatRange range, bool warns, ShotVisitor *visit, void *state, Error *err)
{
    LessonScreen *screen = &app->lesson.screen;
    bool ok = true;
    array_clear(&screen->predictions);
    for (uint32_t beat = range.first; ok && beat <= range.last; beat++) {
        lesson_go_to(app, beat);
        ok = app->lab                         ? walk_goal(app, visit, state)
             : lesson_screen_has_turn(screen) ? walk_turn(app, warns, visit, state)
                                              : visit(state);
        ok = ok && shots_check_try(app, err);
        if (!ok || beat >= screen->beats.count || !lesson_screen_shot(screen).is_open) continue;
        lesson_answer(app, CHOICE_SKIPPED);
        ok = visit(state);
    }
    return ok;
}

/* --- moments of a run --- */

static TraceRecord record_at(const App *app, uint64_t seq)
{
    TraceRecord record;
    trace_get(app->source.trace, seq, &record);
    return record;
}

static SimTime time_of(const Moments *moments, const App *app, uint32_t index)
{
    return record_at(app, moments->records.items[index]).time;
}

static int compare_numbers(const void *left, const void *right)
{
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

static void find_narration(const App *app, uint64_t last, RecordNumbers *found)
{
    static const TraceType types[] = {TRACE_SAY, TRACE_PREDICT, TRACE_OUTCOME};
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = records_between(&app->index.records, (int)types[i], 0, last);
        for (uint32_t k = 0; k < records.count; k++) array_push(NULL, found, records.seqs[k]);
    }
    if (found->count > 0) qsort(found->items, found->count, sizeof(*found->items), compare_numbers);
}

static void find_episodes(Moments *moments, App *app, uint64_t last)
{
    uint32_t count;
    run_read_to(app, (Moment){last, moments->until});
    const Episode *episodes = episodes_list(app->run.screen.episodes, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (episodes[i].shown.time >= moments->from)
            array_push(NULL, &moments->episodes, episodes[i].shown);
    }
}

static bool run_span(Moments *moments, App *app, const Options *options, SimSpan span_max,
                     Error *err)
{
    Source *source = &app->source;
    SimTime from = options->from, until = options->until;
    if (from >= until)
        return error_set(err, "--from must be earlier than --until, whose default is the end");
    if (until == SIM_TIME_MAX || until - from <= span_max) {
        if (until == SIM_TIME_MAX && span_max < SIM_TIME_MAX - from)
            source_run_script(source, from + span_max + 1);
        else source_reach(source, until);
        if (until > source_end(source)) until = source_end(source);
    }
    if (from > until)
        return error_set(err, "--from is after the end of the run, at %.3f s", (double)until / 1e9);
    if (until - from > span_max)
        return error_set(err,
                         "a film covers at most %s of a run; choose a part with --from and --until",
                         duration_text(span_max, DURATION_ELAPSED).chars);
    moments->from = from;
    moments->until = until;
    return true;
}

bool moments_find(Moments *moments, App *app, const Options *options, SimSpan span_max, Error *err)
{
    *moments = (Moments){0};
    if (!run_span(moments, app, options, span_max, err)) return false;
    run_index_update(&app->index, app->source.trace);
    uint64_t last = trace_last_at(app->source.trace, moments->until);
    RecordNumbers *records = &moments->records;
    find_narration(app, last, records);
    if (records->count == 0) find_episodes(moments, app, last);
    uint32_t first = 0;
    while (first < records->count && time_of(moments, app, first) < moments->from) first++;
    bool begins_with_one = first < records->count && time_of(moments, app, first) == moments->from;
    if (first > 0 && !begins_with_one) first--;
    for (uint32_t i = first; i < records->count; i++) records->items[i - first] = records->items[i];
    records->count -= first;
    return true;
}

void moments_deinit(Moments *moments)
{
    array_deinit(NULL, &moments->records);
    array_deinit(NULL, &moments->episodes);
}

/* Shows the export's moment number `index`. For narration, it shows the state up to SETTLE_SPAN later, so that the
 * first effects are visible, but stops before the next narration or STEP record. */
void moments_show(const Moments *moments, App *app, uint32_t index)
{
    if (moments->episodes.count > 0) {
        Moment shown = moments->episodes.items[index];
        model_seek_moment(&app->model, shown.seq, shown.time);
        app->time = shown.time;
        return;
    }
    TraceRecord record = record_at(app, moments->records.items[index]);
    SimTime time = record.time + SETTLE_SPAN;
    if (time < moments->from) time = moments->from;
    if (time > moments->until) time = moments->until;
    uint64_t limit =
        index + 1 < moments->records.count ? moments->records.items[index + 1] : UINT64_MAX;
    Records steps = records_between(&app->index.records, TRACE_STEP, record.seq, limit);
    if (steps.count > 0) limit = steps.seqs[0];
    SimTime next = limit == UINT64_MAX ? SIM_TIME_NEVER : record_at(app, limit).time;
    if (record.type == TRACE_PREDICT) run_seek_record(app, record.seq);
    else if (next == record.time) run_seek_record(app, limit - 1);
    else play_jump(app, time < next ? time : next - 1);
}

void moments_describe(const Moments *moments, App *app, Text *out)
{
    uint32_t count = array_until(&moments->records, app->model.state.seq);
    if (moments->records.count == 0) markup_plain(live_text(&app->run.screen.caption.event), out);
    if (count == 0) return;
    TraceRecord record = record_at(app, moments->records.items[count - 1]);
    if (record.type == TRACE_SAY) markup_plain(record.u.SAY.text, out);
    if (record.type == TRACE_PREDICT) markup_plain(record.u.PREDICT.question, out);
}
