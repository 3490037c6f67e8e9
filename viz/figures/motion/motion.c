/* motion.c -- see motion.h. */
#include "viz/figures/motion/motion.h"

#include "sim/trace/record.h"
#include "viz/draw/transform.h"
#include "viz/figures/diagram/transition.h"
#include "viz/figures/motion/figures.h"
#include "viz/figures/motion/panels.h"

#define INTRO_MS      400u /* least time for the sentence to appear before a beat's animation */
#define NEW_FIGURE_MS 600u
#define MOTION_MS_MIN 1000u
#define WAIT_MS       1500u /* screen time for passing time in which the figure changes */
#define IDLE_MS       600u  /* screen time for passing time in which only the clock changes */
/* The least virtual time between two events that is animated as a wait; a shorter gap is skipped. */
#define WAIT_MIN        ((SimSpan)300 * SIM_MS)
#define CONCURRENT_SPAN ((SimSpan)50 * SIM_MS)
#define CUES_OF_TYPE    12u /* a record type needing more animation steps per beat gets none */
#define NOT_CACHED      UINT32_MAX

/* --- stills --- */

static FigureInput input_of(const MotionSource *source, Shot shot)
{
    const Beat *beat = &source->beats->items[shot.beat];
    const Trace *trace = source->model->trace;
    TraceRecord record;
    FigureInput input = {.model = source->model,
                         .index = source->index,
                         .beats = source->beats,
                         .kind = FIGURE_CLUSTER,
                         .area = source->area,
                         .scene = source->beats->items[0].begin,
                         .begin = beat->begin,
                         .end = shot.is_open ? beat->begin : beat->end,
                         .messages = beat->messages,
                         .is_question = shot.is_open};
    if (beat->figure > 0) {
        trace_get(trace, beat->figure, &record);
        input.kind = record.u.FIGURE.kind;
        input.rows = record.u.FIGURE.rows;
        input.scene = (Moment){record.seq, record.time};
    }
    LessonBranch pair[2]; /* of two compared branches, the right one decides what is animated */
    if (branches_read(&source->index->records, beat->figure, pair)) input.kind = pair[1].kind;
    input.sentence = beat_text(trace, beat);
    return input;
}

void motion_still(Diagram *diagram, const MotionSource *source, Shot shot, Moment moment)
{
    model_seek_moment(source->model, moment.seq, moment.time);
    FigureInput input = input_of(source, shot);
    LessonBranch pair[2];
    if (branches_read(&source->index->records, source->beats->items[shot.beat].figure, pair))
        panels_draw(diagram, source, &input, pair);
    else figure_draw(diagram, &input, source->metrics, source->theme);
}

static bool follows_own_question(const MotionSource *source, Shot shot)
{
    return !shot.is_open && source->beats->items[shot.beat].kind == BEAT_QUESTION;
}

/* Draws the picture from which an animation starts: the beat's open question, the previous beat's end, or nothing. */
static void previous_still(Diagram *diagram, const MotionSource *source, Shot shot)
{
    const Beat *beats = source->beats->items;
    if (follows_own_question(source, shot)) {
        motion_still(diagram, source, (Shot){shot.beat, true}, beats[shot.beat].begin);
    } else if (shot.beat > 0) {
        MotionSource before = *source;
        if (beats[shot.beat].kind == BEAT_TURN) before.area = source->beat_area;
        motion_still(diagram, &before, (Shot){shot.beat - 1, false}, beats[shot.beat - 1].end);
    } else {
        diagram_begin(diagram, source->metrics, &(ShardPalette){.theme = theme_get(source->theme)});
        diagram_finish(diagram);
    }
}

/* --- cues --- */

typedef struct CueRecord {
    Moment moment;
    Cue cue;
    uint16_t type;
} CueRecord;

typedef ARRAY_OF(CueRecord) CueRecords;

static void find_cues(CueRecords *cues, const MotionSource *source, Shot shot)
{
    uint32_t counts[TRACE_TYPE_COUNT] = {0}, kept = 0;
    FigureInput input = input_of(source, shot);
    figure_input_prepare(&input);
    for (uint64_t seq = input.begin.seq + 1; seq <= input.end.seq; seq++) {
        TraceRecord record;
        trace_get(source->model->trace, seq, &record);
        Cue cue = counts[record.type] > CUES_OF_TYPE ? CUE_NONE : figure_cue(&input, &record);
        if (cue == CUE_NONE) continue;
        const CueRecord *last = cues->count > 0 ? &cues->items[cues->count - 1] : NULL;
        bool joins = last && cue == CUE_CHANGE && record.time == last->moment.time;
        if (last && cue == CUE_CONCURRENT && record.type == last->type &&
            record.time - last->moment.time <= CONCURRENT_SPAN) {
            cues->items[cues->count - 1].moment = (Moment){seq, record.time};
            continue;
        }
        if (!joins) counts[record.type]++;
        array_push(NULL, cues, ((CueRecord){{seq, record.time}, cue, record.type}));
    }
    for (uint32_t i = 0; i < cues->count; i++) {
        CueRecord cue = cues->items[i];
        bool joins = kept > 0 && cue.cue == CUE_CHANGE &&
                     cue.moment.time == cues->items[kept - 1].moment.time;
        if (!joins && counts[cue.type] <= CUES_OF_TYPE) cues->items[kept++] = cue;
    }
    cues->count = kept;
}

/* --- planning --- */

typedef struct Planner {
    Motion *motion; /* the animation being planned; motion->from is the latest picture */
    const MotionSource *source;
    Moment now;
} Planner;

/* Moves the planning of an animation on to `moment`. Returns the ms that the transition to that picture takes. */
static uint32_t advance(Planner *planner, Moment moment)
{
    Motion *motion = planner->motion;
    motion_still(&motion->to, planner->source, motion->shot, moment);
    TransitionTime time = transition_time(&motion->from, &motion->to);
    Diagram spare = motion->from;
    motion->from = motion->to;
    motion->to = spare;
    planner->now = moment;
    return time.travel + time.change;
}

static void add_transition(Planner *planner, Moment to)
{
    Moment from = planner->now;
    uint32_t ms = advance(planner, to);
    if (ms > 0) array_push(NULL, &planner->motion->steps, ((MotionStep){false, from, to, ms}));
}

static void add_wait(Planner *planner, Moment to, uint32_t changing_ms)
{
    Moment from = planner->now;
    uint32_t ms = advance(planner, to) > 0         ? changing_ms
                  : to.time - from.time >= SIM_SEC ? IDLE_MS
                                                   : 0;
    if (ms > 0) array_push(NULL, &planner->motion->steps, ((MotionStep){true, from, to, ms}));
}

static void add_intro(Planner *planner)
{
    Motion *motion = planner->motion;
    const Beat *beat = &planner->source->beats->items[motion->shot.beat];
    previous_still(&motion->from, planner->source, motion->shot);
    uint32_t ms = advance(planner, beat->begin);
    bool is_new = !follows_own_question(planner->source, motion->shot) &&
                  (motion->shot.beat == 0 || beat[-1].figure != beat->figure);
    if (ms > 0 && is_new && ms < NEW_FIGURE_MS) ms = NEW_FIGURE_MS;
    array_push(NULL, &motion->steps,
               ((MotionStep){false, beat->begin, beat->begin, ms > INTRO_MS ? ms : INTRO_MS}));
}

static void add_cues(Planner *planner, Moment end)
{
    const MotionSource *source = planner->source;
    CueRecords cues = {0};
    find_cues(&cues, source, planner->motion->shot);
    for (uint32_t i = 0; i < cues.count; i++) {
        Moment cue = cues.items[i].moment;
        if (cue.time - planner->now.time >= WAIT_MIN)
            add_wait(planner, (Moment){cue.seq - 1, cue.time}, WAIT_MS);
        uint64_t last = trace_last_at(source->model->trace, cue.time);
        uint64_t limit = i + 1 < cues.count ? cues.items[i + 1].moment.seq - 1 : end.seq;
        add_transition(planner, (Moment){last < limit ? last : limit, cue.time});
    }
    bool is_alone = planner->motion->steps.count == 1;
    SimSpan rest = end.time - planner->now.time;
    if (rest >= WAIT_MIN || (is_alone && rest > 0))
        add_wait(planner, end, is_alone ? 2 * WAIT_MS : WAIT_MS);
    else add_transition(planner, end);
    array_deinit(NULL, &cues);
}

/* Stretches or compresses all animation steps but the first, so that the beat takes MOTION_MS_MIN to MOTION_MS_MAX. */
static void fit_steps(Motion *motion)
{
    uint32_t intro = motion->steps.items[0].ms, rest = 0;
    for (uint32_t i = 1; i < motion->steps.count; i++) rest += motion->steps.items[i].ms;
    uint32_t wanted = intro + rest > MOTION_MS_MAX   ? MOTION_MS_MAX - intro
                      : intro + rest < MOTION_MS_MIN ? MOTION_MS_MIN - intro
                                                     : rest;
    motion->ms = intro;
    for (uint32_t i = 1, before = 0; i < motion->steps.count && rest > 0; i++) {
        before += motion->steps.items[i].ms;
        uint32_t until = intro + (uint32_t)((uint64_t)before * wanted / rest);
        motion->steps.items[i].ms = until - motion->ms;
        motion->ms = until;
    }
}

void motion_plan(Motion *motion, const MotionSource *source, Shot shot)
{
    Planner planner = {.motion = motion, .source = source};
    motion->shot = shot;
    motion->cached = NOT_CACHED;
    array_clear(&motion->steps);
    add_intro(&planner);
    if (!shot.is_open) add_cues(&planner, source->beats->items[shot.beat].end);
    fit_steps(motion);
}

/* --- frames --- */

static void draw_still(DrawList *list, const Diagram *still)
{
    draw_copy(list, &still->list, 0, still->list.items.count, TRANSFORM_NONE, 1);
}

static Moment moment_between(const MotionSource *source, const MotionStep *step, float part)
{
    SimTime time =
        step->from.time + (SimTime)((double)(step->to.time - step->from.time) * (double)part);
    uint64_t seq = trace_last_at(source->model->trace, time);
    return (Moment){seq < step->from.seq ? step->from.seq
                    : seq > step->to.seq ? step->to.seq
                                         : seq,
                    time};
}

void motion_draw(DrawList *list, Motion *motion, const MotionSource *source, uint32_t elapsed)
{
    const Beat *beat = &source->beats->items[motion->shot.beat];
    uint32_t index = 0;
    for (; index < motion->steps.count && elapsed >= motion->steps.items[index].ms; index++)
        elapsed -= motion->steps.items[index].ms;
    bool is_cached = motion->cached == index;
    motion->cached = index;
    if (index == motion->steps.count) {
        Moment end = motion->shot.is_open ? beat->begin : beat->end;
        if (is_cached) model_seek_moment(source->model, end.seq, end.time);
        else motion_still(&motion->to, source, motion->shot, end);
        draw_still(list, &motion->to);
        return;
    }
    const MotionStep *step = &motion->steps.items[index];
    float part = (float)elapsed / (float)step->ms;
    if (step->is_wait) {
        motion_still(&motion->to, source, motion->shot, moment_between(source, step, part));
        draw_still(list, &motion->to);
        return;
    }
    if (!is_cached) {
        if (index == 0) previous_still(&motion->from, source, motion->shot);
        else motion_still(&motion->from, source, motion->shot, step->from);
        motion_still(&motion->to, source, motion->shot, step->to);
    }
    model_seek_moment(source->model, step->to.seq, step->to.time);
    transition_draw(list, &motion->from, &motion->to, part);
}

void motion_deinit(Motion *motion)
{
    array_deinit(NULL, &motion->steps);
    diagram_deinit(&motion->from);
    diagram_deinit(&motion->to);
}
