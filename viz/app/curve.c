/* curve.c -- the folder of `slotscope odds` (docs/howto/branches.md) as a curve: reading it, choosing a step, and the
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

static OverviewWish without_fault(Curve *curve)
{
    const CurveStep *step = curve_chosen(curve);
    if (step && step->is_fault) return WISH_WITHOUT;
    snprintf(curve->message, sizeof(curve->message),
             "This step is not an injected fault, so it cannot be removed.");
    curve->dirty = true;
    return WISH_NONE;
}

static OverviewWish act(Curve *curve, const char *folder, uint32_t action, int64_t argument)
{
    switch (action) {
    case CURVE_OPEN: return curve_chosen(curve) ? WISH_OPEN : WISH_NONE;
    case CURVE_WITHOUT: return without_fault(curve);
    case CURVE_SMALLER: tell_smaller(curve, folder); return WISH_NONE;
    case CURVE_STEP: curve_choose(curve, (uint32_t)argument); return WISH_NONE;
    default: return WISH_NONE;
    }
}

static OverviewWish press(Curve *curve, const char *folder, uint32_t key)
{
    curve->dirty = true;
    switch (key) {
    case '1':
    case KEY_RETURN: return act(curve, folder, CURVE_OPEN, 0);
    case '2': return act(curve, folder, CURVE_WITHOUT, 0);
    case '3': return act(curve, folder, CURVE_SMALLER, 0);
    case KEY_RIGHT: curve_step(curve, 1); return WISH_NONE;
    case KEY_LEFT: curve_step(curve, -1); return WISH_NONE;
    case 'c': return WISH_COPY;
    case KEY_F10: curve->theme = (ThemeName)((curve->theme + 1) % THEME_COUNT); return WISH_NONE;
    case KEY_ESCAPE:
    case 'q': return WISH_CLOSE;
    default: return WISH_NONE;
    }
}

OverviewWish curve_input(Curve *curve, const char *folder, const Input *input)
{
    const Hit *hit;
    switch (input->kind) {
    case INPUT_QUIT: return WISH_CLOSE;
    case INPUT_KEY:
    case INPUT_TEXT: return press(curve, folder, input->key);
    case INPUT_MOUSE_MOVE:
        curve->mouse = input->at;
        curve->dirty = true;
        return WISH_NONE;
    case INPUT_MOUSE_UP:
        hit = hit_at(&curve->hits, input->at);
        return hit ? act(curve, folder, hit->action, hit->argument) : WISH_NONE;
    case INPUT_LEAVE: curve->mouse = (Point){-10000, -10000}; break;
    case INPUT_RESIZE:
    case INPUT_EXPOSE: break;
    case INPUT_NOTHING:
    case INPUT_DROP:
    case INPUT_MOUSE_DOWN:
    case INPUT_WHEEL: return WISH_NONE;
    }
    curve->dirty = true;
    return WISH_NONE;
}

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

bool curve_open_run(const Curve *curve, const char *folder, bool without, App *app, Error *err)
{
    const CurveStep *step = curve_chosen(curve);
    FutureChange change;
    Text path = {0};
    if (!step) return error_set(err, "no step is selected");
    AppOptions options = {.source.seed = curve->file.seed, .theme = curve->theme};
    text_append(&path, "%s/run.trace", folder);
    bool fine = app_open(app, text_chars(&path), &options, err);
    text_deinit(&path);
    if (!fine) return false;
    play_jump(app, step->time > BEFORE ? step->time - BEFORE : 0);
    app->ui.paused = true;
    if (!without) return true;
    if (find_fault(app->source.trace, step, &change) &&
        branch_open(app, &change, trace_end(app->source.trace), err))
        return true;
    if (err->text[0] == '\0')
        error_set(err, "no command injected this fault, so it cannot be removed");
    app_close(app);
    return false;
}
