/* curve.c -- the folder of `slotscope odds` (docs/howto/sweeps.md) as a curve: reading it, choosing a step, and the
 * run at that step. */
#include "viz/app/app.h"

#include "sim/base/text/quote.h"
#include "sim/trace/fault.h"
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
    if (hit.action == CURVE_WITHOUT && !(step && step->is_fault))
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
                                     .frame = overview_frame,
                                     .input = input,
                                     .act = act,
                                     .work = overview_work,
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

/* The command that made the fault: of its kind, at its moment. */
static bool find_fault(const Trace *trace, const CurveStep *step, FutureChange *change)
{
    static const CommandKind commands[] = {
        [FAULT_EXIT] = CMD_KILL,           [FAULT_FREEZE] = CMD_FREEZE,
        [FAULT_SLOW] = CMD_SLOW,           [FAULT_DISK_FULL] = CMD_DISK_FULL,
        [FAULT_DISK_SLOW] = CMD_DISK_SLOW, [FAULT_CLOCK] = CMD_CLOCK,
        [FAULT_NETWORK] = CMD_RULE_ADD,    [FAULT_MESSAGE] = CMD_MESSAGE_FAULT,
    };
    TraceRecord record;
    trace_get(trace, step->record, &record);
    CommandKind kind = commands[fault_started_by(&record)];
    HostId host = kind == CMD_RULE_ADD ? HOST_NONE : record.host;
    *change = (FutureChange){.at = step->time, .spared = {true, kind, host, step->time}};
    write_spared(trace, &record, change->words, sizeof(change->words));
    for (uint32_t i = 0; i < trace_command_count(trace); i++) {
        uint32_t size;
        Text texts = {0};
        Error err;
        Command command;
        const uint8_t *bytes = trace_command(trace, i, &size);
        bool is_it = command_decode(bytes, size, &command, &texts, &err) &&
                     command.time == step->time && command.kind == kind &&
                     (kind == CMD_RULE_ADD || command.host == host);
        text_deinit(&texts);
        if (is_it) return true;
    }
    return false;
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
    if (!without || (find_fault(app->source.trace, step, &change) &&
                     branch_open(app, &change, trace_end(app->source.trace), err)))
        return app;
    if (err->text[0] == '\0')
        error_set(err, "no command injected this fault, so it cannot be removed");
    app_destroy(&app);
    return NULL;
}
