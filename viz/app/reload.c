/* reload.c -- notices that the scenario's file has been saved, and replaces the run; see reload.h. */
#include "viz/app/reload.h"

#include "lua/host/lab.h"
#include "viz/app/learner_state.h"
#include "viz/os/scenarios.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#ifdef __APPLE__
#define st_ctim st_ctimespec
#endif

#define ABSENT_MS 2000U /* an editor may leave the file missing or empty for this long */
#define RECENT_MS 5000U
#define SLICE_MS  20U
/* After this virtual time, the banner says that a beat or the end is overdue. */
#define SCRIPT_OVERDUE_SPAN ((SimSpan)600 * SIM_SEC)
/* A run that reaches its moment within this wall time is not shown on its way there, so the picture does not flash. */
#define UNSEEN_MS 150U

static uint64_t now_ms(const App *app)
{
    return app->shell->wall.milliseconds(app->shell->wall.state);
}

static FileVersion version_of(const char *path)
{
    struct stat about;
    if (stat(path, &about) != 0 || !S_ISREG(about.st_mode) || about.st_size == 0)
        return (FileVersion){0};
    return (FileVersion){about.st_ino, (uint64_t)about.st_size, (uint64_t)about.st_ctim.tv_sec,
                         (uint64_t)about.st_ctim.tv_nsec};
}

static bool is_same(FileVersion a, FileVersion b)
{
    return memcmp(&a, &b, sizeof(a)) == 0;
}

void reload_begin(Reload *reload, App *app)
{
    const Source *source = &app->source;
    *reload = (Reload){.options = source->options, .seen = version_of(source->name)};
    reload->options.reads_lazily = true;
    app->file.is_watched =
        source->script && reload->seen.size > 0 && strcmp(source->name, "-") != 0 &&
        !(free_play_is_source(source) && scenario_origin(source->name) == SCENARIO_SHIPPED);
}

void reload_deinit(Reload *reload)
{
    source_close(&reload->next);
    run_index_deinit(&reload->index);
    array_deinit(NULL, &reload->beats);
    reload->index = (RunIndex){0};
}

static void refuse(App *app, Banner banner)
{
    error_set(&banner.detail, "The previous version is still open. Save the file to try again.");
    app->file.refusal = banner;
    app->dirty = true;
}

/* --- replacing the run --- */

/* The end card stands for the end of the script, unless the last version ended before the moment that was wanted. */
static SimTime time_to_keep(const Reload *reload, const App *app, bool *is_paused)
{
    if (!app_shows(app, &run_screen_kind)) return 0;
    bool is_card = run_screen_is_end(&app->run.screen);
    bool is_last = app->source.status != SCRIPT_RUNNING && app->time >= source_end(&app->source);
    bool has_failed = app->source.status == SCRIPT_FAILED;
    *is_paused = app->ui.paused && !(is_last && has_failed);
    if (app->run.wants_time) return app->run.wanted_time;
    if (is_last && reload->missed > app->time && (has_failed || !is_card)) return reload->missed;
    return is_card && !has_failed ? SIM_TIME_MAX : app->time;
}

static void return_to_moment(App *app, const UiState *ui, SimTime time, bool is_paused)
{
    Wall *wall = &app->shell->wall;
    app->ui.speed_permille = ui->speed_permille;
    app->ui.selected = ui->selected;
    app->ui.lens = ui->lens;
    if (ui->has_panel) run_show_panel(app, ui->dock);
    if (time > 0) run_return_to(app, time);
    app->ui.paused = is_paused;
    for (uint64_t end = now_ms(app) + UNSEEN_MS; app->run.wants_time && now_ms(app) < end;) {
        wall->last = now_ms(app);
        run_pass_time(app, 0, wall);
    }
}

static void replace_run(Reload *reload, App *app)
{
    UiState ui = app->ui;
    bool is_paused = false, is_opened = app->file.opens_saved;
    bool had_actions = app->source.by_hand.count > 0 && !is_opened;
    SimTime time = time_to_keep(reload, app, &is_paused);
    Error before = script_errors_summary(app);
    if (!before.text[0]) before = app->file.before; /* that of the last version that finished */
    reload->missed = time;
    reload->is_returning = time > 0;
    uint32_t beat = lesson_is_available(app) ? lesson_position(app) : 0;
    bool can_undo = had_actions && app->run.screen.script.can_save && run_keep_for_undo(app);
    ReplacedRuns replaced = app->run.replaced;
    app->run.replaced = (ReplacedRuns){0};
    app_replace(app, &reload->next);
    reload->next = (Source){0};
    reload_deinit(reload);
    app->file = (ScriptFile){.is_watched = true, .is_edited = true, .before = before};
    app_present(app, beat);
    app->run.replaced = replaced;
    if (is_opened) run_forget_replaced(app);
    if (app_shows(app, &run_screen_kind)) return_to_moment(app, &ui, time, is_paused);
    else learner_notify(app->learner, "The file is reloaded. Answers to it are not saved.");
    if (is_opened) script_input_introduce(app, "");
    if (had_actions)
        app_message(app, "The file is reloaded, without your actions.%s",
                    can_undo && run_can_undo(app) ? " Undo restores them." : "");
    reload->changed_at = now_ms(app);
}

/* Simulates a slice of the new version of a lesson, and returns true once it can be shown. */
static bool is_ready(Reload *reload, App *app)
{
    Source *next = &reload->next;
    uint32_t beat = lesson_is_available(app) ? lesson_position(app) : 0;
    SimTime limit = runner_limit_time(RUN_LIMIT_LESSON);
    if (!script_has_beats(next->script) || script_is_lab(next->script)) return true;
    for (uint64_t end = now_ms(app) + SLICE_MS; now_ms(app) < end && source_end(next) < limit;) {
        source_run_slice(next, source_end(next) + 50 * SIM_MS);
        if (source_is_suspended(next)) continue;
        run_index_update(&reload->index, next->trace);
        beats_read(&reload->beats, &reload->index.records, NULL);
        if (next->status != SCRIPT_RUNNING || reload->beats.count > beat) return true;
    }
    if (source_end(next) < SCRIPT_OVERDUE_SPAN) return false;
    Error message;
    error_set(&message,
              "%s:%d: after %u minutes of virtual time, the script has not reached beat %u",
              next->name, script_line(next->script), (unsigned)(source_end(next) / SIM_SEC / 60),
              beat + 2);
    refuse(app, script_errors_banner(message.text, next->name, next->text));
    if (source_end(next) >= limit) reload_deinit(reload);
    return false;
}

/* --- the file --- */

static void read_file(Reload *reload, App *app, const char *name)
{
    Source *next = &reload->next;
    Error err = {{0}};
    size_t size;
    reload_deinit(reload);
    app->dirty |= app->file.refusal.title.text[0] != '\0';
    app->file.refusal = (Banner){0};
    text_clear(&app->run.screen.script.refused);
    char *bytes = source_read_file(name, &size, &err);
    if (!bytes || !source_open_script(next, name, bytes, size, &reload->options, &err)) {
        refuse(app, script_errors_banner(err.text, name, next->text ? next->text : ""));
        text_append(&app->run.screen.script.refused, "%s", next->text ? next->text : "");
        source_close(next);
    } else if (!app->file.opens_saved && next->text_size == app->source.text_size &&
               memcmp(next->text, app->source.text, next->text_size) == 0) {
        source_close(next);
    }
    free(bytes);
}

/* A version is read once two polls have seen it, because an editor may write the file in pieces. */
static void poll_file(Reload *reload, App *app, uint64_t now)
{
    FileVersion version = version_of(app->source.name);
    bool is_stable = is_same(version, reload->seen);
    reload->polled_at = now;
    reload->seen = version;
    if (!is_stable) reload->changed_at = now;
    if (!is_stable || is_same(version, reload->read)) return;
    if (version.size > 0) {
        read_file(reload, app, app->source.name);
    } else {
        Error message;
        if (now < reload->changed_at + ABSENT_MS) return;
        error_set(&message, "%s is missing or empty", app->source.name);
        refuse(app, script_errors_banner(message.text, app->source.name, ""));
    }
    reload->read = version;
}

static void write_label(const Reload *reload, App *app, uint64_t now)
{
    char *label = app->run.screen.file;
    bool is_shown = app->file.is_edited && !app->file.refusal.title.text[0] &&
                    is_same(reload->seen, reload->read) && now < reload->changed_at + RECENT_MS;
    uint32_t passed = is_shown && run_is_shown(app) ? script_errors_passed(app) : 0;
    char text[sizeof(app->run.screen.file)] = "";
    if (passed > 0) snprintf(text, sizeof(text), "Reloaded: %u of %u passed", passed, passed);
    else if (is_shown) snprintf(text, sizeof(text), "Reloaded just now");
    app->dirty |= strcmp(label, text) != 0;
    memcpy(label, text, sizeof(text));
}

/* Replaces the run with the scenario that was saved from it. That file has the seed and the settings. */
static void open_saved(Reload *reload, App *app)
{
    reload->options.setting_count = 0;
    reload->options.is_default_seed = true;
    read_file(reload, app, text_chars(&app->run.screen.script.saved));
    if (reload->next.script) replace_run(reload, app);
    app->file.opens_saved = false;
}

/* Ends the return to the moment of the reload, or says that the end of the script is overdue. */
static void watch_return(Reload *reload, App *app)
{
    const Source *source = &app->source;
    Error message;
    if (!app->run.wants_time) {
        if (reload->missed < SIM_TIME_MAX || source->status == SCRIPT_FAILED)
            run_leave_end_card(app);
        if (app->file.refusal.is_overdue) app->file.refusal = (Banner){0};
        reload->is_returning = false;
    } else if (reload->missed == SIM_TIME_MAX && source_end(source) > SCRIPT_OVERDUE_SPAN &&
               !app->file.refusal.title.text[0]) {
        error_set(&message, "%s:%d: the script is still here after %u minutes of virtual time",
                  source->name, script_line(source->script),
                  (unsigned)(SCRIPT_OVERDUE_SPAN / SIM_SEC / 60));
        app->file.refusal = script_errors_banner(message.text, source->name, source->text);
        app->file.refusal.is_overdue = app->dirty = true;
        error_set(&app->file.refusal.detail, "If a loop waits for something that never happens, "
                                             "use wait_until, which has a timeout.");
    }
}

int reload_work(Reload *reload, App *app)
{
    if (app->file.opens_saved) open_saved(reload, app);
    if (!app->file.is_watched || !app->shell->wall.milliseconds) return SHELL_IDLE;
    if (app->branches) return RELOAD_POLL_MS;
    uint64_t now = now_ms(app);
    if (now >= reload->polled_at + RELOAD_POLL_MS) poll_file(reload, app, now);
    if (reload->next.script && is_ready(reload, app)) replace_run(reload, app);
    if (reload->is_returning) watch_return(reload, app);
    write_label(reload, app, now_ms(app));
    return reload->next.script ? 0 : RELOAD_POLL_MS;
}
