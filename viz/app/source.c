/* source.c -- a script that is run as far as needed, or a trace file that is complete. */
#include "viz/app/app.h"

#include "lua/host/lab.h"
#include "lua/host/replay_block.h"
#include "lua/host/script_slice.h"
#include "lua/host/warnings.h"
#include "sim/world/query/bus_log.h"
#include "lua/run/unused_settings.h"
#include "lua/syntax/source_text.h"
#include "sim/base/text/duration.h"
#include "sim/trace/file/file.h"
#include "sim/world/slices.h"
#include "viz/os/child.h"
#include "viz/os/files.h"
#include "viz/os/report.h"
#include "viz/os/run_progress.h"
#include "viz/os/spill_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

char *source_read_file(const char *path, size_t *size, Error *err)
{
    ByteWriter bytes = {0};
    output_protect(path);
    if (!file_load(path, TRACE_SIZE_MAX, &bytes, err)) bytes_deinit(&bytes);
    *size = bytes.size;
    return (char *)bytes.bytes;
}

/* By its name, or because it is a text: a trace has bytes that are 0. */
static bool is_script(const char *path, const char *bytes, size_t size)
{
    size_t length = strlen(path);
    bool is_named = length > 4 && strcasecmp(path + length - 4, ".lua") == 0;
    return is_named || memchr(bytes, '\0', size) == NULL;
}

/* The text as the script is read: the Source tab shows its letters, and its lines are those that
 * mistakes name. */
static void mend_text(Source *source)
{
    Text plain = {0};
    SourceProblem problem;
    Slice bytes = {source->text, (uint32_t)source->text_size};
    char *mended = NULL;
    if (source_text_read(bytes, &plain, &problem)) mended = malloc(plain.size + 1u);
    if (mended) {
        memcpy(mended, text_chars(&plain), plain.size + 1u);
        free(source->text);
        source->text = mended;
        source->text_size = plain.size;
    }
    text_deinit(&plain);
}

const char *source_implied_profile(const SourceOptions *options)
{
    for (uint32_t i = 0; i < options->setting_count; i++) {
        if (strcmp(options->settings[i].name, "profile") == 0) return NULL;
    }
    bool has_room = options->setting_count < SCRIPT_SETTINGS_MAX;
    return options->is_first_edition && has_room ? PROFILE_DEFAULT : NULL;
}

static bool start_script(Source *source, Error *err)
{
    uint32_t setting_count = source->options.setting_count;
    const char *implied = source_implied_profile(&source->options);
    if (implied) source->settings[setting_count++] = (ScriptSetting){"profile", implied};
    /* Those actions were made in a cluster without initial keys. */
    if (source->options.is_first_edition && setting_count < SCRIPT_SETTINGS_MAX)
        source->settings[setting_count++] = (ScriptSetting){"keys", "0"};
    ScriptOptions options = {.seed = source->options.seed,
                             .has_level = source->options.has_level,
                             .level = source->options.level,
                             .settings = source->settings,
                             .setting_count = setting_count,
                             .edition = source->options.is_first_edition ? RULES_EDITION_FIRST
                                                                         : RULES_EDITION,
                             .real_ip = source->options.real_ip,
                             .real_port = source->options.real_port,
                             .pick_port = source->options.pick_port,
                             .pick_port_state = source->options.pick_port_state,
                             .unix_ms = source->options.unix_ms,
                             .variation = source->options.variation,
                             .pause = source->options.pause,
                             .watchdog = source->options.watchdog,
                             .spill = spill_file_device(),
                             .pager = spill_file_pager(),
                             .dates_lines = true};
    Slice text = {source->text, (uint32_t)source->text_size};
    RunUse use = source->options.is_unseen ? RUN_STREAMED : RUN_RECORDED;
    Script *script = runner_open(source->name, text, use, options, err);
    if (!script) return false;
    if (source->options.has_learner) script_attach_learner(script);
    warnings_check_source(script);
    script_destroy(source->script);
    if (use == RUN_RECORDED) sim_log_bus(script_sim(script), HOST_NONE);
    source->script = script;
    source->trace = sim_trace(script_sim(script));
    source->status = SCRIPT_RUNNING;
    source->has_begun = source->is_interrupted = false;
    source->limit = (Error){{0}};
    return true;
}

/* The text must be on the heap; it belongs to the source from here on. */
static bool take_script(Source *source, const char *name, char *text, size_t size,
                        const SourceOptions *options, Error *err)
{
    source->text = text;
    source->text_size = size;
    source->options = *options;
    source->settings = mem_alloc(NULL, sizeof(options->settings));
    memcpy(source->settings, options->settings, sizeof(options->settings));
    snprintf(source->name, sizeof(source->name), "%s", name);
    mend_text(source);
    source->has_saved_seed =
        replay_block_seed((Slice){source->text, (uint32_t)source->text_size}, source->settings,
                          options->setting_count, &source->saved_seed);
    if (options->is_default_seed && source->has_saved_seed)
        source->options.seed = source->saved_seed;
    return start_script(source, err);
}

bool source_open_script(Source *source, const char *name, const char *text, size_t size,
                        const SourceOptions *options, Error *err)
{
    memset(source, 0, sizeof(*source));
    char *copy = malloc(size + 1);
    if (!copy) {
        error_set(err, "%s is too large for this machine's memory", name);
        return false;
    }
    memcpy(copy, text, size);
    copy[size] = '\0';
    return take_script(source, name, copy, size, options, err);
}

static bool take_trace(Source *source, const char *name, Trace *trace, const Error *reason,
                       Error *err)
{
    memset(source, 0, sizeof(*source));
    snprintf(source->name, sizeof(source->name), "%s", name);
    source->trace = source->file = trace;
    source->status = SCRIPT_FINISHED;
    return trace != NULL || error_set(err, "%s: %s", name, reason->text);
}

bool source_open_trace(Source *source, const char *name, const char *bytes, size_t size, Error *err)
{
    Error reason = {{0}};
    return take_trace(source, name, trace_read((const uint8_t *)bytes, size, &reason), &reason,
                      err);
}

/* A damaged keyframe is found in the middle of a seek, which has no other result. */
static void refuse_trace(const char *name, const Error *reason)
{
    Error err;
    error_set(&err, "%s: %s", name, reason->text);
    report_error("slotscope-view", err.text);
    output_remove_temporaries();
    exit(2);
}

/* Damage in the records that are read at once is an ordinary error. Keyframes are read when a seek needs them. */
static bool open_trace_file(Source *source, const char *path, ByteWriter *bytes, uint64_t most,
                            Error *err)
{
    Error reason = {{0}};
    Trace *trace = trace_open(bytes, path, refuse_trace, &reason);
    if (trace &&
        !trace_reach(trace, trace_count(trace) < most ? trace_count(trace) : most, &reason)) {
        trace_destroy(trace);
        trace = NULL;
    }
    return take_trace(source, path, trace, &reason, err);
}

bool source_open(Source *source, const char *path, const SourceOptions *options, Error *err)
{
    size_t size;
    memset(source, 0, sizeof(*source));
    char *bytes = source_read_file(path, &size, err);
    if (!bytes) return false;
    if (is_script(path, bytes, size)) return take_script(source, path, bytes, size, options, err);
    ByteWriter file = {.bytes = (uint8_t *)bytes, .size = size, .capacity = size};
    if (!open_trace_file(source, path, &file,
                         options->reads_lazily ? SOURCE_FIRST_RECORDS : UINT64_MAX, err))
        return false;
    source->guard = child_try;
    source->options.reads_lazily = options->reads_lazily;
    return true;
}

static void forget_last(Source *source)
{
    free(source->by_hand.items[--source->by_hand.count].text);
}

bool source_has_action(const Source *source, SimTime after, SimTime until)
{
    for (uint32_t i = source->by_hand.count; i-- > 0 && source->by_hand.items[i].time > after;) {
        if (source->by_hand.items[i].time <= until) return true;
    }
    return false;
}

void source_close(Source *source)
{
    script_destroy(source->script);
    trace_destroy(source->file);
    mem_free(NULL, source->settings, sizeof(source->options.settings));
    free(source->text);
    while (source->by_hand.count > 0) forget_last(source);
    array_deinit(NULL, &source->by_hand);
    memset(source, 0, sizeof(*source));
}

bool source_is_suspended(const Source *source)
{
    return source->script &&
           (!source->has_begun || source->is_interrupted || script_is_suspended(source->script));
}

/* Continues the user's kill if it is incomplete, or else runs the events up to `time` without the script. */
static void run_cluster(Source *source, SimTime time, bool is_slice)
{
    Sim *sim = script_sim(source->script);
    bool is_killing = sim_has_incomplete_command(sim);
    if (is_slice) sim_begin_slice(sim, sim_work(sim) + SLICE_SIM_WORK);
    if (is_killing) sim_continue_command(sim);
    else sim_run_until(sim, time);
    source->is_interrupted = sim_end_slice(sim);
    if (is_killing) source->is_interrupted = sim_has_incomplete_command(sim);
}

/* As far as the script goes: its end is the end of the run, unless somebody wants more. */
static void run_script(Source *source, SimTime time, bool is_slice)
{
    Error failure;
    if (!source->script) return;
    if (source->is_interrupted) run_cluster(source, source_end(source), is_slice);
    if (source->is_interrupted || (time <= source_end(source) && !source_is_suspended(source)))
        return;
    source->has_begun = true;
    /* What was begun by hand goes on after the end of the script. */
    ScriptStatus status =
        (is_slice ? script_run_slice : script_run)(source->script, time, &failure);
    if (source->status == SCRIPT_RUNNING) {
        source->status = status;
        source->script_end = source_end(source);
        if (status == SCRIPT_FAILED) source->failure = failure;
    }
}

void source_run_script(Source *source, SimTime time)
{
    run_script(source, time, false);
}

void source_run_slice(Source *source, SimTime time)
{
    bool has_ended = source->script && source->status != SCRIPT_RUNNING;
    run_script(source, time, true);
    if (has_ended && !source_is_suspended(source) && source_end(source) < time)
        run_cluster(source, time, true);
}

void source_run(Source *source, SimTime time)
{
    source_run_script(source, time);
    if (!source->script) return;
    /* Without its script the cluster goes on by itself. */
    if (source->status != SCRIPT_RUNNING && source_end(source) < time)
        run_cluster(source, time, false);
}

static void advance(Source *source, SimTime time)
{
    Error why;
    RunGoal goal = {.until = time,
                    .limit = time < SIM_TIME_MAX ? RUN_LIMIT_NONE : RUN_LIMIT_PICTURE,
                    .remedy = "only that part is shown. For more, record it with `slotscope run "
                              "--until T --trace FILE`"};
    if (source->is_interrupted) run_cluster(source, source_end(source), false);
    RunStatus status = run_with_progress(source->script, goal, &why);
    source->has_begun = true;
    source->script_end = source_end(source);
    if (status == RUN_LIMITED) source->limit = why;
    if (status == RUN_FINISHED) source->status = SCRIPT_FINISHED;
    if (status != RUN_FAILED) return;
    source->status = SCRIPT_FAILED;
    source->failure = why;
}

SimTime source_reach(Source *source, SimTime time)
{
    if (source->status == SCRIPT_RUNNING && source_end(source) < time) advance(source, time);
    if (time == SIM_TIME_MAX) return source_end(source);
    source_run(source, time);
    return time;
}

const struct BusLog *source_bus_log(const Source *source)
{
    return source->script ? sim_bus_log(script_sim(source->script)) : NULL;
}

SimTime source_end(const Source *source)
{
    return source->script ? sim_now(script_sim(source->script)) : trace_end(source->trace);
}

Error source_limit_label(const Source *source)
{
    Error label = {{0}};
    if (source->limit.text[0] != '\0')
        error_set(&label, "Incomplete: stopped at the limit of %s",
                  duration_text(source_end(source), DURATION_ELAPSED).chars);
    return label;
}

bool source_ignores_setting(const Source *source, uint32_t index, Error *warning)
{
    static const RunStatus statuses[] = {[SCRIPT_RUNNING] = RUN_STOPPED,
                                         [SCRIPT_FINISHED] = RUN_FINISHED,
                                         [SCRIPT_FAILED] = RUN_FAILED};
    return unused_settings_has(source->script, statuses[source->status], index, warning);
}

/* Its text is copied: the run may be done again long after. */
static bool keep_text(HandCommand *hand, const char *lua, Error *err)
{
    Slice text = hand->command.text;
    hand->text = calloc(text.size + strlen(lua) + 2u, 1); /* each ends in a NUL */
    if (!hand->text) return error_set(err, "a line of %u bytes is too large", text.size);
    if (text.size > 0) memcpy(hand->text, text.chars, text.size);
    hand->command.text = (Slice){hand->text, text.size};
    hand->lua = hand->is_line ? hand->text : memcpy(hand->text + text.size + 1, lua, strlen(lua));
    return true;
}

/* A kill frees the node's keys in slices, unless the simulator gets more input at once: that of real clients, or the
 * note with which a lesson stops. */
static bool perform_action(Source *source, const HandCommand *hand, Error *err)
{
    if (hand->is_branch) return script_diverge(source->script, hand->text, err);
    if (hand->is_line) return replay_block_act(source->script, hand->text, err);
    Sim *sim = script_sim(source->script);
    if (hand->command.kind == CMD_KILL && source->options.real_port == 0 &&
        !script_has_beats(source->script))
        sim_begin_slice(sim, sim_work(sim) + SLICE_SIM_WORK);
    bool is_accepted = script_submit(source->script, &hand->command, NULL, err);
    sim_end_slice(sim);
    source->is_interrupted = sim_has_incomplete_command(sim);
    return is_accepted;
}

static bool give_hand(Source *source, const HandCommand *hand, Error *err)
{
    script_exempt_action(source->script, hand->exemptions);
    bool is_accepted = perform_action(source, hand, err);
    script_exempt_action(source->script, 0);
    return is_accepted;
}

static bool add_hand(Source *source, HandCommand *hand, Error *err)
{
    hand->time = source_end(source);
    hand->exemptions = source->options.variation.fault_count;
    if (source->is_interrupted || script_is_suspended(source->script))
        source_run_script(source, hand->time);
    Text lua = {0};
    if (!hand->is_line) script_command_lua(source->script, &hand->command, &lua);
    bool is_kept = keep_text(hand, text_chars(&lua), err);
    text_deinit(&lua);
    if (!is_kept) return false;
    if (!give_hand(source, hand, err)) {
        free(hand->text);
        return false;
    }
    array_push(NULL, &source->by_hand, *hand);
    return true;
}

bool source_submit(Source *source, const Command *command, Error *err)
{
    return add_hand(source, &(HandCommand){.command = *command}, err);
}

bool source_do(Source *source, const char *line, Error *err)
{
    return add_hand(source, &(HandCommand){.is_line = true, .command.text = slice_of(line)}, err);
}

bool source_diverge(Source *source, const char *lines, Error *err)
{
    HandCommand hand = {.is_line = true, .is_branch = true, .command.text = slice_of(lines)};
    return add_hand(source, &hand, err);
}

void source_pause(Source *source, ScriptPause pause)
{
    source->options.pause = pause;
    script_pause_at(source->script, pause);
    source_run(source, pause.time);
}

bool source_reset(Source *source, uint32_t kept, Error *err)
{
    if (!start_script(source, err)) return false;
    while (source->by_hand.count > kept) forget_last(source);
    return true;
}

bool source_again(Source *source, SimTime time, uint32_t kept, Error *err)
{
    uint32_t done = 0;
    if (!source_reset(source, kept, err)) return false;
    source_follow(source, time, &done);
    source_run(source, time);
    return true;
}

/* --- copies --- */

static bool copy_hand(Source *copy, const HandCommand *hand, Error *err)
{
    HandCommand again = *hand;
    if (!keep_text(&again, hand->is_line ? "" : hand->lua, err)) return false;
    array_push(NULL, &copy->by_hand, again);
    return true;
}

bool source_copy(Source *copy, const Source *source, SimTime time, Error *err)
{
    memset(copy, 0, sizeof(*copy));
    if (source->file) {
        Text text = {0};
        SourceOptions options = source->options;
        options.seed = trace_header(source->file)->seed;
        options.has_level = true;
        options.level = trace_header(source->file)->level;
        bool fine =
            replay_write_scenario(source->file, source->name, &text, err) &&
            source_open_script(copy, source->name, text_chars(&text), text.size, &options, err);
        text_deinit(&text);
        return fine;
    }
    if (!source_open_script(copy, source->name, source->text, source->text_size, &source->options,
                            err))
        return false;
    for (uint32_t i = 0; i < source->by_hand.count; i++) {
        const HandCommand *hand = &source->by_hand.items[i];
        if (hand->time > time) continue;
        if (!copy_hand(copy, hand, err)) return false;
    }
    return true;
}

void source_follow(Source *source, SimTime time, uint32_t *done)
{
    Error ignored = {{0}}; /* each was accepted once, and the run up to it is the same */
    while (*done < source->by_hand.count && source->by_hand.items[*done].time <= time) {
        source_run(source, source->by_hand.items[*done].time);
        give_hand(source, &source->by_hand.items[(*done)++], &ignored);
    }
    if (source->status == SCRIPT_RUNNING) source_run_script(source, time);
    else source_run(source, time);
}

void source_follow_slice(Source *source, SimTime time, uint32_t *done)
{
    Error ignored = {{0}};
    const HandCommand *hands = source->by_hand.items;
    if (*done < source->by_hand.count && hands[*done].time < time) time = hands[*done].time;
    source_run_slice(source, time);
    while (*done < source->by_hand.count && hands[*done].time <= source_end(source) &&
           !source_is_suspended(source))
        give_hand(source, &hands[(*done)++], &ignored);
}
