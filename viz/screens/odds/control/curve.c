/* curve.c -- the folder of `slotscope odds` (docs/howto/sweeps.md) as a curve: reading it, choosing a step, and the
 * run at that step. */
#include "viz/app/app.h"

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
    if (trace) curve_open(curve, &file, trace, text_chars(&path));
    else odds_file_deinit(&file);
    text_deinit(&path);
    return trace != NULL;
}

/* --- what a person does --- */

static const Binding keys[] = {
    {{KEY_RETURN, '1'}, RESULTS_OPEN, 0, "Open the run at the selected step"},
    {{KEY_RIGHT}, RESULTS_STEP, 1, "Next step"},
    {{KEY_LEFT}, RESULTS_STEP, -1, "Previous step"},
    {{'2'}, CURVE_WITHOUT, 0, "Branch without the selected fault"},
    {{'3'}, CURVE_SHRINK, 0, "Copy the command that shrinks the run"},
    {{'c'}, RESULTS_COPY, 0, "Copy the run's command"},
    {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    Overview *overview = self;
    Curve *curve = &overview->curve;
    const CurveStep *step = curve_chosen(curve);
    switch (hit.action) {
    case RESULTS_OPEN:
        if (step) overview_push_run(overview, false);
        break;
    case CURVE_WITHOUT:
        if (step && step->injection.fault) overview_push_run(overview, true);
        else results_page_warn(&overview->page, "This step is not an injected fault", "");
        break;
    case CURVE_SHRINK: text_append(&shell->copied, "%s", text_chars(&curve->shrink)); break;
    case CURVE_CHOOSE: curve->chosen = (uint32_t)hit.argument; break;
    case RESULTS_STEP: curve_step(curve, (int)hit.argument); break;
    case RESULTS_COPY: curve_command(curve, &shell->copied); break;
    default: results_page_act(&overview->page, hit); break;
    }
    if (hit.action != RESULTS_STEP && hit.action != CURVE_CHOOSE) return;
    results_page_warn(&overview->page, "", "");
    overview->page.first = 0; /* where the step is described */
}

static bool input(void *self, Shell *shell, const Input *event)
{
    (void)shell;
    return overview_turn_wheel(self, event);
}

static void frame(void *self, Shell *shell)
{
    Overview *overview = self;
    (void)shell;
    overview_begin_page(overview);
    curve_frame(&overview->curve, &overview->page);
    overview_finish_page(overview);
}

const ScreenKind odds_screen_kind = {.title = "An odds curve",
                                     .keys = {keys, overview_scroll_keys, quit_keys},
                                     .unfocused = {RUN_NOTHING},
                                     .frame = frame,
                                     .input = input,
                                     .act = act,
                                     .back = overview_close_banner,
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
