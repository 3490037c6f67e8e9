/* curve.c -- the folder of `slotscope odds` (docs/howto/sweeps.md) as a curve: reading it, choosing a step, and the
 * run at that step. */
#include "viz/app/app.h"

#include "sim/base/text/quote.h"
#include "sim/trace/record.h"
#include "viz/app/overview.h"
#include "viz/os/files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BEFORE                                                                                     \
    ((SimSpan)500 * SIM_MS) /* a run is opened so much before the step, to see it happen */

bool curve_read(Curve *curve, const char *folder, Error *err)
{
    OddsFile file;
    Text path = {0};
    char *json = overview_read_text(folder, "odds.json", err);
    bool fine = json && odds_file_read(&file, json, err);
    free(json);
    if (!fine) return false;
    text_append(&path, "%s/run.trace", folder);
    Trace *trace = file_read_trace(text_chars(&path), err);
    text_deinit(&path);
    if (trace) curve_open(curve, &file, trace);
    else odds_file_deinit(&file);
    return trace != NULL;
}

/* --- what a person does --- */

/* Another program makes a run smaller, and it takes its time: the command is shown, and C copies it. */
static void tell_smaller(Curve *curve, const char *folder)
{
    Text path = {0}, command = {0};
    text_append(&path, "%s/run.trace", folder);
    quote_shell_path(&command, text_chars(&path));
    text_append(&command, " --when ");
    quote_shell(&command, slice_of(curve->file.when));
    snprintf(curve->message, sizeof(curve->message), "`slotscope shrink %s`", text_chars(&command));
    text_deinit(&path);
    text_deinit(&command);
    curve->dirty = true;
}

enum { STEP = CURVE_STEP + 1, NUMBER, COPY };

static const Binding keys[] = {{{KEY_RETURN}, CURVE_OPEN, 0, "Open the run at the selected step"},
                               {{KEY_RIGHT}, STEP, 1, "Next step"},
                               {{KEY_LEFT}, STEP, -1, "Previous step"},
                               {{KEY_DIGITS}, NUMBER, 0, "Press the button with this number"},
                               {{'c'}, COPY, 0, "Copy the command"},
                               {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    Overview *overview = self;
    Curve *curve = &overview->curve;
    const CurveStep *step = curve_chosen(curve);
    if (hit.action == NUMBER && hit.argument <= CURVE_SMALLER) hit.action = (uint32_t)hit.argument;
    if (hit.action == CURVE_WITHOUT && !(step && step->injection.fault))
        snprintf(curve->message, sizeof(curve->message),
                 "This step is not an injected fault, so it cannot be removed.");
    else if (hit.action <= CURVE_WITHOUT && step)
        overview_push_run(overview, hit.action == CURVE_WITHOUT);
    else if (hit.action == CURVE_SMALLER) tell_smaller(curve, overview->folder);
    else if (hit.action == CURVE_STEP) curve_choose(curve, (uint32_t)hit.argument);
    else if (hit.action == STEP) curve_step(curve, (int)hit.argument);
    else if (hit.action == COPY) curve_command(curve, &shell->copied);
}

static bool input(void *self, Shell *shell, const Input *event)
{
    Curve *curve = &((Overview *)self)->curve;
    (void)shell;
    if (event->kind == INPUT_MOUSE_MOVE) curve->mouse = event->at;
    if (event->kind == INPUT_LEAVE) curve->mouse = (Point){-10000, -10000};
    curve->dirty = true;
    return false;
}

const ScreenKind odds_screen_kind = {.title = "An odds curve",
                                     .keys = {keys, quit_keys},
                                     .frame = overview_curve_frame,
                                     .input = input,
                                     .act = act,
                                     .resume = overview_resume,
                                     .close = overview_close_run};

/* --- the run --- */

static void write_spared(const Trace *trace, const TraceRecord *record, char *out, size_t size)
{
    TraceState state;
    Text label = {0};
    state_init(&state, NULL);
    trace_state_at(trace, record->seq, &state);
    fault_label(record, &state, &label);
    snprintf(out, size, "\"%s\" does not happen", text_chars(&label));
    text_deinit(&label);
    state_deinit(&state);
}

/* Sets *change to the omission of the step's fault. Returns false if no command has injected it. */
static bool omit_fault(const Trace *trace, const CurveStep *step, FutureChange *change)
{
    const FaultInjection *injection = &step->injection;
    TraceRecord record;
    if (!injection->fault) return false;
    trace_get(trace, step->record, &record);
    *change = (FutureChange){.at = injection->time, .spared = script_omission_of(injection)};
    write_spared(trace, &record, change->words, sizeof(change->words));
    return true;
}

App *curve_open_run(const Overview *overview, bool without, Error *err)
{
    const CurveStep *step = curve_chosen(&overview->curve);
    FutureChange change;
    Text path = {0};
    AppOptions options = {.source.seed = overview->curve.file.seed, .shell = overview->shell};
    text_append(&path, "%s/run.trace", overview->folder);
    App *app = app_create(text_chars(&path), &options, err);
    text_deinit(&path);
    if (!app) return NULL;
    play_jump(app, step->time > BEFORE ? step->time - BEFORE : 0);
    run_open(app);
    if (!without || (omit_fault(app->source.trace, step, &change) &&
                     branch_open(app, &change, trace_end(app->source.trace), err)))
        return app;
    if (err->text[0] == '\0')
        error_set(err, "no command injected this fault, so it cannot be removed");
    app_destroy(&app);
    return NULL;
}
