/* script_input.c -- copies and saves the scenario of the script panel, and opens its file in an editor; see run.h. */
#include "viz/app/app.h"

#include "sim/base/text/quote.h"
#include "viz/app/learner_state.h"
#include "viz/app/listing.h"
#include "viz/os/files.h"
#include "viz/os/place.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static void begin_naming(App *app)
{
    ScriptPanel *panel = &app->run.screen.script;
    Text path = {0};
    output_propose_scenario("my-run", &path);
    run_show_panel(app, DOCK_SOURCE);
    edit_set(&panel->name, text_chars(&path));
    panel->is_naming = true;
    text_append(&panel->notice, "Enter saves the scenario under this name, and Esc cancels.");
    text_deinit(&path);
}

static void append_absolute(const char *path, Text *out)
{
    Place place = {0};
    text_append(out, "%s",
                place_find(path, &place, &(Error){{0}}) ? text_chars(&place.path) : path);
    place_deinit(&place);
}

static void append_saved(const SourceOptions *options, const char *path, Text *notice)
{
    text_append(notice, "Saved as ");
    append_absolute(path, notice);
    text_append(notice, ". To play it: slotscope view ");
    quote_shell_path(notice, path);
    if (options->has_level) text_append(notice, " --level %u", options->level);
}

static void save(App *app)
{
    ScriptPanel *panel = &app->run.screen.script;
    const char *name = panel->name.chars, *home = getenv("HOME");
    bool is_in_home = strncmp(name, "~/", 2) == 0 && home;
    Text path = {0};
    Error err = {{0}};
    OutFile file;
    text_append(&path, "%s%s%s", is_in_home ? home : "", name + is_in_home,
                strchr(text_file_name(name), '.') ? "" : ".lua");
    bool ok = listing_export(app, &err) &&
              (text_file_name(name)[0] ||
               error_set(&err, "Type the name of a file, such as my-run.lua.")) &&
              outfile_open_scenario(&file, path.chars, &err);
    if (ok && !panel->may_overwrite && access(path.chars, F_OK) == 0) {
        outfile_abandon(&file);
        panel->may_overwrite = true;
        ok =
            error_set(&err, "%s exists. Save again to replace it, or change the name.", path.chars);
    }
    file.access = file_access_of_scenario(text_chars(&panel->text), panel->text.size);
    panel->is_naming = !(ok && outfile_write(&file, panel->text.chars, panel->text.size, &err));
    if (panel->is_naming) text_append(&panel->notice, "%s", err.text);
    else append_saved(&app->source.options, path.chars, &panel->notice);
    text_clear(&panel->saved);
    if (!panel->is_naming) text_append(&panel->saved, "%s", path.chars);
    panel->saved_entries = app->source.by_hand.count;
    text_deinit(&path);
}

static bool shows_warning(const App *app, LeaveWarning warning)
{
    return app->run.screen.event.size > 0 && app->run.leave_warning == warning;
}

/* The user confirms by leaving again while the warning is shown. */
static bool confirm_leaving(App *app, LeaveWarning warning)
{
    const ScriptPanel *panel = &app->run.screen.script;
    uint32_t count = app->source.by_hand.count;
    bool is_saved = count == 0 || (panel->saved.size > 0 && count == panel->saved_entries) ||
                    learner_has_saved_actions(app);
    if (!panel->can_save || (is_saved && !run_follows_reload(app)) || shows_warning(app, warning))
        return true;
    while (shell_top(app->shell).kind->is_overlay) shell_pop(app->shell);
    if (app->branches) branch_close(app);
    app_message(app, "Your actions are not saved. %s, %s",
                count > 0 ? "Ctrl+S saves them" : "Undo restores them",
                warning == LEAVE_BY_ESCAPE ? "and another Esc discards them."
                                           : "leaving again discards them, and Esc cancels.");
    app->run.leave_warning = warning;
    return false;
}

bool script_input_may_leave(void *app)
{
    return confirm_leaving(app, LEAVE_BY_REPEAT);
}

bool script_input_takes_escape(App *app)
{
    if (!shows_warning(app, LEAVE_BY_REPEAT))
        return shell_leads_back(app->shell) && !confirm_leaving(app, LEAVE_BY_ESCAPE);
    text_clear(&app->run.screen.event);
    return true;
}

static void copy(App *app)
{
    ScriptPanel *panel = &app->run.screen.script;
    Error result = {"The scenario is on the clipboard."};
    if (listing_export(app, &result))
        text_append(&app->shell->copied, "%s", text_chars(&panel->text));
    text_append(&panel->notice, "%s", result.text);
}

static void open_editor(App *app)
{
    append_absolute(app->source.name, &app->shell->opened);
    text_append(&app->run.screen.script.notice, "If no editor opens, edit %s in any editor.",
                text_chars(&app->shell->opened));
}

void script_input_introduce(App *app, const char *problem)
{
    Text *notice = &app->run.screen.script.notice;
    text_append(notice, "Edit ");
    append_absolute(app->source.name, notice);
    text_append(notice, ". Saving it reloads it here. %s", problem);
    if (run_is_shown(app)) run_show_panel(app, DOCK_SOURCE);
    else {
        snprintf(app->file.notice.text, sizeof(app->file.notice.text), "%s", notice->chars);
        learner_notify(app->learner, app->file.notice.text);
    }
}

bool script_input_act(App *app, Hit hit)
{
    ScriptPanel *panel = &app->run.screen.script;
    if (hit.action < RUN_COPY_SCRIPT || hit.action > RUN_CLOSE_BANNER) return false;
    text_clear(&panel->notice);
    panel->may_overwrite &= panel->is_naming;
    if (hit.action == RUN_CLOSE_BANNER) app->file.hides_hint = true;
    else if (hit.action == RUN_OPEN_EDITOR) open_editor(app);
    else if (hit.action == RUN_OPEN_SAVED) app->file.opens_saved = panel->saved.size > 0;
    else if (!panel->can_save) app_message(app, "This run cannot be saved as a scenario.");
    else if (app->run.pending.action || learner_is_replaying(app))
        app_message(app, "The run is being replayed. Try again in a moment.");
    else if (surface_is_bare(&app->lesson.screen.surface)) app->lesson.request = REQUEST_EDITOR;
    else if (hit.action == RUN_SAVE_SCRIPT) (panel->is_naming ? save : begin_naming)(app);
    else copy(app);
    return true;
}

bool script_input_type(App *app, const Input *input)
{
    ScriptPanel *panel = &app->run.screen.script;
    if (!panel->is_naming) return false;
    if (input->kind == INPUT_KEY && input->key == KEY_RETURN)
        return script_input_act(app, (Hit){.action = RUN_SAVE_SCRIPT});
    bool is_used = app_edit_line(app, &panel->name, input);
    panel->may_overwrite &= !is_used;
    return is_used;
}
