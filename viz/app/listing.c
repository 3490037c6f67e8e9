/* listing.c -- adds the user's actions to the text of the script; see listing.h.
 *
 * The script of free play is known, so its actions follow it as ordinary lines. Any other script stays as it is, below
 * a call of `replay` that has the actions. */
#include "viz/app/listing.h"

#include "lua/host/replay_block.h"
#include "lua/host/script_lines.h"
#include "sim/base/text/quote.h"
#include "viz/app/action_commands.h"
#include "viz/app/app.h"

#include <inttypes.h>
#include <string.h>

#define LOCAL "local "

typedef struct Writer {
    const App *app;
    const Source *source;
    ScriptPanel *panel;
    uint32_t next; /* the first of the user's entries that has no line yet */
    Text line;
    SimTime now; /* the time that the lines so far have reached */
    bool is_odd; /* that time is not round, or not known exactly */
} Writer;

static ScriptLine *add_line(ScriptPanel *panel, Slice text, SimTime time)
{
    array_push(NULL, &panel->lines, ((ScriptLine){panel->text.size, text.size, .time = time}));
    text_append_bytes(&panel->text, text.chars, text.size);
    text_append(&panel->text, "\n");
    return &panel->lines.items[panel->lines.count - 1];
}

/* Adds the lines of writer->line, and empties it. */
static void flush(Writer *writer, SimTime time)
{
    for (const char *at = text_chars(&writer->line); *at;) {
        uint32_t size = (uint32_t)strcspn(at, "\n");
        add_line(writer->panel, (Slice){at, size}, time)->is_action = time != SIM_TIME_NEVER;
        at += size + (at[size] != '\0');
    }
    text_clear(&writer->line);
}

/* --- actions --- */

static bool is_command(const HandCommand *entry, CommandKind kind)
{
    return !entry->is_line && entry->command.kind == kind;
}

/* Returns the index after the entries of the action that begins at `first`. They end with its shell commands. */
static uint32_t action_end(const Source *source, uint32_t first)
{
    const HandCommand *entries = source->by_hand.items;
    for (uint32_t i = first; i < source->by_hand.count && entries[i].time == entries[first].time;
         i++) {
        if (action_commands_is_printed(&entries[i])) return i + 1;
        if (action_commands_is_shell(&entries[i])) break;
    }
    return first + 1;
}

/* Only Heal begins by removing a network fault, and it removes all of them. */
static bool is_heal(const Source *source, uint32_t first)
{
    return is_command(&source->by_hand.items[first], CMD_RULE_REMOVE) &&
           action_end(source, first) > first + 1;
}

static SimTime round_up(SimTime time)
{
    return (time + RUN_ACTION_GRAIN - 1) / RUN_ACTION_GRAIN * RUN_ACTION_GRAIN;
}

/* --- the lines of free play --- */

/* A network fault needs a name only if a later action removes it alone. */
static bool needs_name(const Source *source, uint32_t index)
{
    const HandCommand *entries = source->by_hand.items;
    uint32_t id = entries[index].command.u.rule.id;
    for (uint32_t first = action_end(source, index); first < source->by_hand.count;) {
        if (is_heal(source, first)) return false;
        for (uint32_t end = action_end(source, first); first < end; first++) {
            if (is_command(&entries[first], CMD_RULE_REMOVE) &&
                entries[first].command.u.rule.id == id)
                return true;
        }
    }
    return false;
}

static void append_entry(const Source *source, uint32_t index, Text *out)
{
    const HandCommand *entry = &source->by_hand.items[index];
    const char *lua = entry->lua;
    /* The name is a global, because Lua allows only 200 local variables. */
    if (is_command(entry, CMD_RULE_ADD) && strncmp(lua, LOCAL, strlen(LOCAL)) == 0)
        lua = needs_name(source, index) ? lua + strlen(LOCAL) : strchr(lua, '=') + 2;
    text_append(out, entry->is_branch ? "spawn(function() %s\nend)" : "%s", lua);
}

/* Appends the next action to writer->line, and moves past it. */
static void append_action(Writer *writer)
{
    const Source *source = writer->source;
    uint32_t first = writer->next, end = writer->next = action_end(source, first);
    if (is_heal(source, first)) text_append(&writer->line, "heal()");
    for (uint32_t i = first; i < end && !is_heal(source, first); i++) {
        if (action_commands_is_printed(&source->by_hand.items[i])) continue;
        text_append(&writer->line, "%s", i > first ? "; " : "");
        append_entry(source, i, &writer->line);
    }
}

static SimTime next_time(const Writer *writer)
{
    const Source *source = writer->source;
    bool has_next = writer->panel->can_save && writer->next < source->by_hand.count;
    return has_next ? source->by_hand.items[writer->next].time : SIM_TIME_NEVER;
}

/* Adds a wait until a time. It gives its length if writer->now is a round time, and otherwise the time of its end. */
static void add_wait(Writer *writer, SimTime until)
{
    text_append(&writer->line, writer->is_odd ? "wait(duration " : "wait ");
    line_span(writer->is_odd ? until : until - writer->now, &writer->line);
    text_append(&writer->line, "%s", writer->is_odd ? " - now())" : "");
    flush(writer, writer->now < writer->app->run.origin.time ? SIM_TIME_NEVER : writer->now);
    if (writer->now <= writer->app->time) writer->panel->running = writer->panel->lines.count;
    writer->now = until;
    writer->is_odd = false;
}

/* A wait of no time lets the tasks of an action begin before the next one, as they do in the view. */
static void add_later_actions(Writer *writer)
{
    SimTime origin = writer->app->run.origin.time, end = round_up(source_end(writer->source));
    if (origin > writer->now) add_wait(writer, origin);
    for (SimTime time; (time = next_time(writer)) != SIM_TIME_NEVER;) {
        const HandCommand *entry = &writer->source->by_hand.items[writer->next];
        bool follows_action = writer->next > 0 && entry[-1].time == time;
        /* The fault of a message names its own time, so its line can stand at an earlier, round one. */
        if (is_command(entry, CMD_MESSAGE_FAULT)) time -= time % RUN_ACTION_GRAIN;
        if (time > writer->now || (time == writer->now && follows_action)) add_wait(writer, time);
        append_action(writer);
        flush(writer, entry->time);
    }
    if (end > writer->now) add_wait(writer, end);
}

/* --- the replay block --- */

/* The block stands above the script's variables, so it finds hosts by name, and network faults by ID. */
static void append_command(const Source *source, Command command, Text *out)
{
    LineNames names = {.sim = script_sim(source->script),
                       .cluster = "",
                       .may_isolate = !script_has_real_machine(source->script)};
    if (command.kind == CMD_RULE_ADD) command.u.rule.id = 0; /* so that it gets no variable */
    if (command.kind == CMD_RULE_REMOVE) text_append(out, "fault(%u):heal()", command.u.rule.id);
    else line_of_command(&names, &command, out);
}

/* Each line of Lua gets a row of its own, because its tasks begin before the next line. */
static void add_action_row(Writer *writer)
{
    const Source *source = writer->source;
    const HandCommand *entries = source->by_hand.items;
    Text *out = &writer->line;
    uint32_t first = writer->next;
    bool is_line = entries[first].is_line;
    writer->next = is_line ? first + 1 : action_end(source, first);
    if (action_commands_is_printed(&entries[first])) return;
    bool has_cluster = is_line && !action_commands_is_shell(&entries[first]);
    text_append(out, "    { ");
    line_span(entries[first].time, out);
    text_append(out, ", function(%s) ",
                has_cluster ? replay_block_cluster_name(source->script) : "");
    if (is_line) append_entry(source, first, out);
    else if (is_heal(source, first)) text_append(out, "heal()");
    else {
        for (writer->next = first;
             writer->next < action_end(source, first) && !entries[writer->next].is_line;
             writer->next++) {
            text_append(out, "%s", writer->next > first ? "; " : "");
            append_command(source, entries[writer->next].command, out);
        }
    }
    text_append(out, " end },");
    flush(writer, entries[first].time);
}

static void append_settings(const ScriptSetting *settings, uint32_t count, Text *out)
{
    for (uint32_t i = 0; i < count; i++) {
        text_append(out, "%s[", i == 0 ? "  settings = { " : ", ");
        quote_lua(out, slice_of(settings[i].name));
        text_append(out, "] = ");
        quote_lua(out, slice_of(settings[i].value));
    }
    text_append(out, " },\n");
}

/* Returns how long the run will last at least, even if it is not yet simulated that far; 0 if the script decides. */
static SimTime planned_end(const App *app)
{
    SimTime reached = app->source.status == SCRIPT_RUNNING ? 0 : source_end(&app->source);
    SimTime wanted = app->run.screen.is_endless ? 0 : app->run.run_until;
    return round_up(reached > wanted ? reached : wanted);
}

/* Adds nothing if the script alone gives this run. */
static void add_block(Writer *writer, bool has_settings, bool has_actions)
{
    const Source *source = writer->source;
    uint64_t seed = source->has_saved_seed ? source->saved_seed : 1;
    bool has_seed = source->has_saved_seed || source->options.seed != 1;
    uint32_t count = source->options.setting_count + !!source_implied_profile(&source->options);
    has_settings &= count > 0;
    if (!has_actions && !has_settings && seed == source->options.seed) return;
    text_append(&writer->line, "replay {\n  edition = %d,\n", script_edition(source->script));
    if (has_seed) text_append(&writer->line, "  seed = %" PRIu64 ",\n", source->options.seed);
    if (has_settings) append_settings(source->settings, count, &writer->line);
    if (has_actions && source->by_hand.count > 0) {
        text_append(&writer->line, "  actions = {");
        flush(writer, SIM_TIME_NEVER);
        while (writer->next < source->by_hand.count) add_action_row(writer);
        text_append(&writer->line, "  },\n");
    }
    SimTime end = planned_end(writer->app);
    if (has_actions && end > 0) {
        text_append(&writer->line, "  ends = ");
        line_span(end, &writer->line);
        text_append(&writer->line, ",\n");
    }
    text_append(&writer->line, "};"); /* the script may begin with a parenthesis */
    flush(writer, SIM_TIME_NEVER);
}

/* --- the script --- */

/* Adds the lines of the script from number `first` to number `last`. */
static void add_script(Writer *writer, uint32_t first, uint32_t last)
{
    const Source *source = writer->source;
    const Model *model = &writer->app->model;
    bool has_failed = source->status == SCRIPT_FAILED;
    uint32_t failed = has_failed ? script_errors_line(source->failure.text, source->name) : 0;
    SimTime failed_at = script_failed_at(source->script);
    int running = script_line_at(source->script, model->state.seq, model->time);
    const char *at = source->text;
    for (uint32_t number = 1, size; *at && number <= last;
         number++, at += size + (at[size] != '\0')) {
        size = (uint32_t)strcspn(at, "\n");
        if (number < first) continue;
        LineDate date = script_line_date(source->script, number);
        ScriptLine *line =
            add_line(writer->panel, (Slice){at, size}, number == failed ? failed_at : date.time);
        line->has_failed = number == failed || date.has_failed_expectation;
        line->number = writer->panel->can_edit ? number : 0;
        if (has_failed && model->time >= failed_at ? number == failed : (int)number == running)
            writer->panel->running = writer->panel->lines.count;
    }
}

static void add_free_play(Writer *writer, SimTime ended)
{
    add_block(writer, !writer->app->run.screen.setup[0], false);
    bool has_setup = free_play_append_script(writer->app, &writer->line);
    if (has_setup) flush(writer, SIM_TIME_NEVER);
    else add_script(writer, 1, UINT32_MAX);
    /* The setup leaves out the last lines of its scenario, which only wait. */
    writer->now = has_setup ? 0 : ended;
    writer->is_odd = has_setup || ended % RUN_ACTION_GRAIN != 0;
    add_later_actions(writer);
}

static void write_listing(App *app, bool is_export)
{
    ScriptPanel *panel = &app->run.screen.script;
    const Source *source = &app->source;
    Writer writer = {.app = app, .source = source, .panel = panel};
    text_clear(&panel->text);
    array_clear(&panel->lines);
    panel->running = 0;
    if (!source->script) return;
    SimTime ended = script_main_ended_at(source->script);
    panel->has_actions =
        panel->can_save && (source->by_hand.count > 0 || app->run.screen.is_endless);
    if (panel->has_actions && free_play_is_source(source) && source->status == SCRIPT_FINISHED &&
        next_time(&writer) >= ended) {
        add_free_play(&writer, ended);
    } else {
        uint32_t above = source->text[0] == '#'; /* a line with #! must stay the first */
        add_script(&writer, 1, above);
        if (panel->has_actions || is_export) add_block(&writer, true, panel->has_actions);
        add_script(&writer, above + 1, UINT32_MAX);
    }
    text_deinit(&writer.line);
}

void listing_write(App *app)
{
    write_listing(app, false);
}

bool listing_export(App *app, Error *err)
{
    const Text *text = &app->run.screen.script.text;
    write_listing(app, true);
    Script *script = script_create("The scenario would not run", text_chars(text), text->size,
                                   &(ScriptOptions){0}, err);
    bool compiles = script != NULL;
    script_destroy(script);
    return compiles;
}

/* Lists a version that does not compile, so that the line of its error can be seen. */
static void list_refused(App *app)
{
    ScriptPanel *panel = &app->run.screen.script;
    uint32_t failed =
        script_errors_line(app->file.refusal.title.text, text_file_name(app->source.name));
    text_clear(&panel->text);
    array_clear(&panel->lines);
    panel->running = 0;
    for (const char *at = panel->refused.chars; *at;) {
        uint32_t size = (uint32_t)strcspn(at, "\n");
        ScriptLine *line = add_line(panel, (Slice){at, size}, SIM_TIME_NEVER);
        line->number = panel->lines.count;
        line->has_failed = line->number == failed;
        at += size + (at[size] != '\0');
    }
}

void listing_update(App *app)
{
    ScriptPanel *panel = &app->run.screen.script;
    const Source *source = &app->source;
    panel->has_script = source->script != NULL;
    panel->can_edit = app->file.is_watched;
    /* No line of Lua can pause a lesson, vary a branch, or stand for a real client. */
    panel->can_save = source->script && !lesson_is_available(app) && !app->ui.is_served &&
                      script_variation_is_empty(&source->options.variation);
    bool is_open = app->ui.has_panel && app->ui.dock == DOCK_SOURCE;
    panel->is_naming &= is_open;
    if (source->by_hand.count != panel->saved_entries) text_clear(&panel->saved);
    if (!is_open) text_clear(&panel->notice);
    else if (panel->refused.size > 0) list_refused(app);
    else if (!app->run.pending.action) listing_write(app);
}
