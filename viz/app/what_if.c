/* what_if.c -- F: what shall be different from here on? A fault, a fault that comes later, another rule, other luck,
 * or a line of Lua. The answer makes another future (branch.c). */
#include "sim/base/text/quote.h"
#include "sim/config/rules.h"
#include "viz/app/app.h"

#include "viz/app/keys.h"
#include "viz/scene/panel.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define LATER SIM_SEC /* a fault is tried so much later */
#define MEND  "10s"

/* Cut where it has no room. */
static void write(char *out, size_t size, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
static void write(char *out, size_t size, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(out, size, format, args);
    va_end(args);
}

/* --- the answers --- */

static FutureChange *add_answer(WhatIf *what_if, WhatIfKind kind, const char *about)
{
    uint32_t at = what_if->ask.count - 1;
    FutureChange *change = &what_if->changes[at];
    what_if->kinds[at] = kind;
    *change = (FutureChange){.at = what_if->at};
    write(what_if->ask.rows[at].about, sizeof(what_if->ask.rows[at].about), "%s", about);
    return change;
}

/* The line of Lua is the answer, and its words are what the list says. */
static void add_line(WhatIf *what_if, const char *lua, const char *about)
{
    char words[120];
    change_words(lua, words, sizeof(words));
    ask_add(&what_if->ask, "%s", words);
    FutureChange *change = add_answer(what_if, WHAT_IF_CHANGE, about);
    write(change->lua, sizeof(change->lua), "%s", lua);
    write(change->words, sizeof(change->words), "%s", words);
}

/* The selected node, else the first one that owns slots and runs. */
static HostId find_node(const App *app)
{
    const Model *model = app->branches ? &app->branches->picture.sides[0].model : &app->model;
    HostId chosen = app->branches ? app->branches->picture.ui.selected : app->ui.selected;
    if (chosen < model->hosts.count && model->state.hosts.items[chosen].status != PROCESS_NEVER)
        return chosen;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        bool runs = model->state.hosts.items[i].status == PROCESS_RUNNING;
        if (runs && model->hosts.items[i].is_primary && model->hosts.items[i].slot_count > 0)
            return (HostId)i;
    }
    return HOST_NONE;
}

static const Script *script_of(const App *app)
{
    return app->source.script ? app->source.script
           : app->branches    ? app->branches->runs[0].source.script
                              : NULL;
}

/* "c.n3:kill()", by the names of the script; a trace has only the names of its nodes. */
static void write_command(const App *app, const Command *command, char *lua, size_t size)
{
    Text line = {0};
    const Model *model = app->branches ? &app->branches->picture.sides[0].model : &app->model;
    const char *verb = command->kind == CMD_KILL    ? "kill"
                       : command->kind == CMD_START ? "restart"
                                                    : "freeze";
    if (script_of(app)) script_command_lua(script_of(app), command, &line);
    else {
        text_append(&line, "find(");
        quote_lua(&line, slice_of(model->state.hosts.items[command->host].name));
        text_append(&line, "):%s()", verb);
    }
    write(lua, size, "%s", text_chars(&line));
    text_deinit(&line);
}

static void add_node_faults(App *app, HostId host)
{
    char lua[200], node[120];
    const Model *model = app->branches ? &app->branches->picture.sides[0].model : &app->model;
    bool is_dead = model->state.hosts.items[host].status == PROCESS_DEAD;
    write_command(app, &(Command){.kind = is_dead ? CMD_START : CMD_KILL, .host = host}, lua,
                  sizeof(lua));
    add_line(&app->what_if, lua, is_dead ? "start its process" : "kill its process");
    if (is_dead) return;
    const char *call = strrchr(lua, ':');
    write(node, sizeof(node), "%.*s", (int)(call ? call - lua : 0), lua);
    write(lua, sizeof(lua), "isolate(%s)", node);
    add_line(&app->what_if, lua, "drop all packets to and from it");
}

/* The last fault of the run before that moment; false: there is none that can be left out. */
static bool find_fault(const App *app, SimTime until, Command *fault)
{
    const Trace *trace = app->branches ? app->branches->runs[0].source.trace : app->source.trace;
    bool found = false;
    for (uint32_t i = 0; i < trace_command_count(trace); i++) {
        uint32_t size;
        Text texts = {0};
        Error err;
        Command command;
        const uint8_t *bytes = trace_command(trace, i, &size);
        if (command_decode(bytes, size, &command, &texts, &err) && command.time <= until &&
            (command.kind == CMD_KILL || command.kind == CMD_FREEZE)) {
            *fault = command;
            found = true;
        }
        text_deinit(&texts);
    }
    return found;
}

/* The last fault comes a second later than it did. */
static void add_later(App *app)
{
    Command fault;
    char lua[200], words[120];
    if (!find_fault(app, app->what_if.at, &fault)) return;
    fault.text = (Slice){0};
    write_command(app, &fault, lua, sizeof(lua));
    change_words(lua, words, sizeof(words));
    ask_add(&app->what_if.ask, "%s 1 s later", words);
    FutureChange *change = add_answer(&app->what_if, WHAT_IF_CHANGE, "delay the last fault");
    change->at = fault.time;
    change->spared = (ScriptSkippedFault){true, fault.kind, fault.host, fault.time};
    write(change->lua, sizeof(change->lua), "wait \"1s\" %s", lua);
    write(change->words, sizeof(change->words), "%s 1 s later", words);
}

static void list_answers(App *app)
{
    WhatIf *what_if = &app->what_if;
    HostId host = find_node(app);
    if (host != HOST_NONE) add_node_faults(app, host);
    add_later(app);
    add_line(what_if, "reseed(2)", "same faults, new seed");
    ask_add(&what_if->ask, "Change the protocol rules");
    add_answer(what_if, WHAT_IF_RULES, "disable a rule, or change the version");
    ask_add(&what_if->ask, "Something else");
    add_answer(what_if, WHAT_IF_LINE, "enter a line of Lua");
}

/* Those that decide how a failover goes. */
static void list_rules(WhatIf *what_if)
{
    static const struct {
        const char *name, *about;
    } rules[] = {{"rank-delay", "1 s of election delay per replica rank"},
                 {"election-jitter", "up to 0.5 s of random election delay"},
                 {"vote-spacing", "one vote per failed primary in 2 node timeouts"},
                 {"rejoin-delay", "a primary waits before it serves again"},
                 {"writable-delay", "a new process waits 2 s before it serves"},
                 {"replica-migration", "a spare replica moves to an orphaned primary"},
                 {"gossip", "heartbeats carry the state of other nodes"}};
    char lua[120];
    what_if->ask.count = what_if->ask.chosen = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(rules); i++) {
        write(lua, sizeof(lua), "profile { rules = { [\"%s\"] = false } }", rules[i].name);
        add_line(what_if, lua, rules[i].about);
    }
    for (Profile profile = PROFILE_REDIS_8_6; profile < PROFILE_COUNT; profile++) {
        write(lua, sizeof(lua), "profile { name = \"%s\" }", profile_name(profile));
        add_line(what_if, lua, "all rules of that version");
    }
}

/* --- asking --- */

void what_if_ask(App *app, SimTime at)
{
    char time[40];
    WhatIf *what_if = &app->what_if;
    if (app->ui.is_served) {
        app_message(app, "Branches are not available while real clients are served.");
        return;
    }
    if (!app->branches && app->ui.question_open) {
        app_message(app, "Answer the question first: press a number.");
        return;
    }
    *what_if = (WhatIf){.is_open = true, .at = at};
    panel_time(at, 3, time, sizeof(time));
    write(what_if->ask.title, sizeof(what_if->ask.title), "What if, at %s s, ...", time);
    list_answers(app);
    app->ui.paused = app->dirty = true;
}

static void begin(App *app, const FutureChange *change)
{
    Error err = {{0}};
    app->what_if.is_open = false;
    if (app->branches) {
        what_if_variants(change, app->branches->variants);
        app->branches->variant = 0;
        branch_try(app, change);
    } else if (!branch_open(app, change, SIM_TIME_MAX, &err)) app_message(app, "%s.", err.text);
}

void what_if_answer(App *app, uint32_t row)
{
    WhatIf *what_if = &app->what_if;
    if (row >= what_if->ask.count) return;
    app->dirty = true;
    FutureChange change = what_if->changes[row];
    if (what_if->kinds[row] == WHAT_IF_KEY) {
        what_if->is_open = false;
        branch_press(app, what_if->keys[row]);
    } else if (what_if->kinds[row] == WHAT_IF_CHANGE) begin(app, &change);
    else if (what_if->kinds[row] == WHAT_IF_RULES) list_rules(what_if);
    else {
        what_if->ask.is_typing = true;
        edit_clear(&what_if->ask.line);
    }
}

/* The first three have the numbers of their own keys. */
void what_if_list_keys(App *app)
{
    static const struct {
        uint32_t key;
        const char *words, *about;
    } rows[] = {{'d', "Next difference", "D; with Shift the previous one"},
                {'f', "Fork at this moment", "F"},
                {' ', "Play or pause", "Space; + and -: faster, slower"},
                {KEY_RETURN, "Keep only the selected branch", "Enter"},
                {KEY_F10, "Change the theme", "F10; F9: text size"},
                {KEY_ESCAPE, "Back to the run", "Esc"}};
    WhatIf *what_if = &app->what_if;
    *what_if = (WhatIf){.is_open = true};
    write(what_if->ask.title, sizeof(what_if->ask.title), "Branch comparison: keys");
    for (uint32_t i = 0; i < BRANCH_SCREEN_OTHERS + ARRAY_LENGTH(rows); i++) {
        bool is_other = i < BRANCH_SCREEN_OTHERS;
        const char *words =
            is_other ? app->branches->picture.others[i] : rows[i - BRANCH_SCREEN_OTHERS].words;
        ask_add(&what_if->ask, "%s%s", is_other ? "Instead: " : "", words);
        add_answer(what_if, WHAT_IF_KEY, is_other ? "" : rows[i - BRANCH_SCREEN_OTHERS].about);
        what_if->keys[i] = is_other ? '1' + i : rows[i - BRANCH_SCREEN_OTHERS].key;
    }
}

void what_if_refuse(App *app, const FutureChange *change, const char *why)
{
    what_if_ask(app, change->at);
    Ask *ask = &app->what_if.ask;
    ask->is_typing = true;
    edit_set(&ask->line, change->lua);
    write(ask->wrong, sizeof(ask->wrong), "%s", why);
}

/* --- keys and mouse --- */

static void typed(App *app)
{
    const WhatIf *what_if = &app->what_if;
    FutureChange change = {.at = what_if->at};
    if (what_if->ask.line.size == 0) return;
    write(change.lua, sizeof(change.lua), "%s", what_if->ask.line.chars);
    change_words(change.lua, change.words, sizeof(change.words));
    begin(app, &change);
}

static void typing_key(App *app, const Input *input)
{
    Ask *ask = &app->what_if.ask;
    EditOp op;
    if (input->kind == INPUT_TEXT) edit_insert(&ask->line, input->text);
    else if (input->key == KEY_ESCAPE) ask->is_typing = false;
    else if (input->key == KEY_RETURN) typed(app);
    else if (keys_edit_op(input, &op)) edit_do(&ask->line, op);
}

static void choosing_key(App *app, uint32_t key)
{
    WhatIf *what_if = &app->what_if;
    if (key >= '1' && key <= '9') what_if_answer(app, key - '1');
    else if (key == KEY_RETURN) what_if_answer(app, what_if->ask.chosen);
    else if (key == KEY_DOWN || key == KEY_UP) ask_step(&what_if->ask, key == KEY_DOWN ? 1 : -1);
    else if (key == KEY_ESCAPE) what_if->is_open = false;
}

bool what_if_input(App *app, const Input *input)
{
    WhatIf *what_if = &app->what_if;
    if (!what_if->is_open) return false;
    bool projector = app->ui.projector && app->ui.scale >= 1.25f;
    int row = ask_row_at(&what_if->ask, projector, app->ui.width, app->ui.height, input->at);
    app->dirty = true;
    switch ((int)input->kind) {
    case INPUT_KEY:
    case INPUT_TEXT:
        if (what_if->ask.is_typing) typing_key(app, input);
        else
            choosing_key(app,
                         input->kind == INPUT_TEXT ? (unsigned char)input->text[0] : input->key);
        break;
    case INPUT_MOUSE_MOVE:
        if (row >= 0) what_if->ask.chosen = (uint32_t)row;
        break;
    case INPUT_MOUSE_DOWN:
        if (row >= 0) what_if_answer(app, (uint32_t)row);
        break;
    default: break;
    }
    return true;
}

/* --- others like it --- */

static void set_variant(FutureChange *variant, const FutureChange *change, const char *lua,
                        const char *words, const char *label)
{
    *variant = *change;
    write(variant->lua, sizeof(variant->lua), "%s", lua);
    write(variant->words, sizeof(variant->words), "%s", words);
    write(variant->label, sizeof(variant->label), "%s", label);
}

/* "c.n3" when all that is changed is that n3 dies; 0: it is something else. */
static int dying_node(const FutureChange *change)
{
    const char *kill = strstr(change->lua, ":kill()");
    bool is_all = kill && kill[strlen(":kill()")] == '\0' &&
                  !memchr(change->lua, ' ', (size_t)(kill - change->lua));
    return is_all ? (int)(kill - change->lua) : 0;
}

/* Of other random numbers there are more; without a fault they tell whether it was the fault. */
static void vary_luck(const FutureChange *change, FutureChange variants[BRANCH_VARIANTS])
{
    for (uint32_t i = 1; i < BRANCH_VARIANTS; i++) {
        char lua[40], words[200], label[40];
        write(lua, sizeof(lua), "reseed(%u)", i + 2);
        write(label, sizeof(label), "with reseed(%u)", i + 2);
        write(words, sizeof(words), "%s, %s",
              change->spared.is_on ? change->words : "the seed changes", label);
        set_variant(&variants[i], change, lua, words, label);
    }
}

void what_if_variants(const FutureChange *change, FutureChange variants[BRANCH_VARIANTS])
{
    char lua[EDIT_SIZE], words[120], label[40];
    int node = dying_node(change);
    variants[0] = *change;
    if (variants[0].label[0] == '\0')
        write(variants[0].label, sizeof(variants[0].label), "%s",
              strlen(change->words) < 24 ? change->words : "the first change");
    if (change->lua[0] == '\0' || strncmp(change->lua, "reseed(", 7) == 0) {
        vary_luck(change, variants);
        return;
    }
    write(lua, sizeof(lua), "wait \"1s\" %s", change->lua);
    write(words, sizeof(words), "%s %s", change->words,
          change->spared.is_on ? "and 1 s more" : "1 s later");
    set_variant(&variants[1], change, lua, words, node ? words : "1 s later");
    if (node > 0) {
        write(lua, sizeof(lua), "%s wait \"" MEND "\" %.*s:restart()", change->lua, node,
              change->lua);
        write(words, sizeof(words), "%s and restarts after 10 s", change->words);
        write(label, sizeof(label), "%.*s restarts after 10 s", (int)strcspn(change->words, " "),
              change->words);
    } else {
        write(lua, sizeof(lua), "reseed(2) %s", change->lua);
        write(words, sizeof(words), "%s, with a new seed", change->words);
        write(label, sizeof(label), "with a new seed");
    }
    set_variant(&variants[2], change, lua, words, label);
    set_variant(&variants[3], change, "reseed(2)", "the seed changes", "the seed changes");
    variants[3].spared = (ScriptSkippedFault){0};
}
