/* what_if.c -- F: what shall be different from here on? A fault, a fault that comes later, another rule, other luck,
 * or a line of Lua. The answer makes another future (branch.c). */
#include "lua/codegen/line.h"
#include "sim/config/rules.h"
#include "sim/world/injection.h"
#include "viz/app/app.h"

#include "viz/app/shell/bindings.h"
#include "viz/scene/panel.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define LATER SIM_SEC /* a fault is tried so much later */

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
    uint64_t members[BITSET_WORDS_HOSTS] = {0};
    LineNames names = {.recorded = &model->state, .cluster = "", .members = members};
    if (script_of(app)) script_command_lua(script_of(app), command, &line);
    else line_of_command(&names, command, &line);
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

/* Returns the last exit or freeze that was injected until that time, or NULL. */
static const FaultInjection *find_last_stop(const FaultInjections *injections, SimTime until)
{
    for (uint32_t i = injections->count; i-- > 0;) {
        const FaultInjection *each = &injections->items[i];
        FaultKind kind = each->fault->kind;
        if (each->time <= until && (kind == FAULT_EXIT || kind == FAULT_FREEZE)) return each;
    }
    return NULL;
}

/* Writes the line that injects the fault again. A request gets a new connection, because its own may be closed. */
static void write_injection(const App *app, const Trace *trace, const FaultInjection *injection,
                            char *lua, size_t size)
{
    Text texts = {0};
    Command command;
    bool is_decoded = command_read(trace, injection->command, &command, &texts, NULL);
    SIM_ASSERT(is_decoded); /* injections_find has decoded it too */
    if (command.host == HOST_NONE) command.kind = CMD_CALL;
    command.host = injection->fault->host;
    write_command(app, &command, lua, size);
    text_deinit(&texts);
}

/* The last exit or freeze comes a second later than it did. */
static void add_later(App *app)
{
    const Branch *first = app->branches ? &app->branches->picture.sides[0] : NULL;
    const Trace *trace = first ? first->trace : app->source.trace;
    const RunIndex *index = first ? &first->index : &app->index;
    if (!index->facts) return; /* nothing has been simulated yet */
    FaultInjections injections = injections_find(&index->facts->faults, trace);
    const FaultInjection *last = find_last_stop(&injections, app->what_if.at);
    if (last) {
        char lua[200], words[120];
        write_injection(app, trace, last, lua, sizeof(lua));
        change_words(lua, words, sizeof(words));
        ask_add(&app->what_if.ask, "%s 1 s later", words);
        FutureChange *change =
            add_answer(&app->what_if, WHAT_IF_CHANGE, "delay the last crash or freeze");
        change->at = last->time;
        change->spared = script_omission_of(last);
        write(change->lua, sizeof(change->lua), "wait \"1s\" %s", lua);
        write(change->words, sizeof(change->words), "%s 1 s later", words);
    }
    array_deinit(NULL, &injections);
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
    for (Family family = FAMILY_REDIS_8; family < FAMILY_COUNT; family++) {
        write(lua, sizeof(lua), "profile { name = \"%s\" }",
              profile_name(profile_of_family(family)));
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
    *what_if = (WhatIf){.at = at};
    shell_push(app->shell, &what_if_screen_kind, app, &app->dirty);
    panel_time(at, 3, time, sizeof(time));
    write(what_if->ask.title, sizeof(what_if->ask.title), "What if, at %s s, ...", time);
    list_answers(app);
    app->ui.paused = app->dirty = true;
}

static void begin(App *app, const FutureChange *change)
{
    Error err = {{0}};
    shell_remove(app->shell, app, &what_if_screen_kind);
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
    if (what_if->kinds[row] == WHAT_IF_CHANGE) begin(app, &change);
    else if (what_if->kinds[row] == WHAT_IF_RULES) list_rules(what_if);
    else {
        what_if->ask.is_typing = true;
        edit_clear(&what_if->ask.line);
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

enum { ANSWER = 1, STEP, CONFIRM };

static const Binding keys[] = {{{KEY_DIGITS}, ANSWER, 0, "Choose an answer"},
                               {{KEY_DOWN}, STEP, 1, "Next answer"},
                               {{KEY_UP}, STEP, -1, "Previous answer"},
                               {{KEY_RETURN}, CONFIRM, 0, "Choose the answer, or run the line"},
                               {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    App *app = self;
    Ask *ask = &app->what_if.ask;
    (void)shell;
    if (hit.action == STEP) ask_step(ask, (int)hit.argument);
    else if (ask->is_typing) typed(app);
    else what_if_answer(app, hit.action == ANSWER ? (uint32_t)hit.argument - 1 : ask->chosen);
}

static Transform to_window(const Shell *shell)
{
    return transform_fit(LESSON_GRID, shell->window);
}

static void draw_dialog(const App *app, const Shell *shell, Surface *surface)
{
    diagram_begin(&surface->page, &app->metrics, &(ShardPalette){.theme = theme_get(shell->theme)});
    ask_draw(surface, &app->what_if.ask, LESSON_GRID, ANSWER);
}

/* Returns the index of the answer under a point of the window, or -1. */
static int row_at(const App *app, const Shell *shell, Point at)
{
    Surface surface = {0};
    draw_dialog(app, shell, &surface);
    const Hit *hit = hit_at(&surface.hits, transform_invert(to_window(shell), at));
    int row = hit && hit->action == ANSWER ? (int)hit->argument - 1 : -1;
    surface_deinit(&surface);
    return row;
}

static bool input(void *self, Shell *shell, const Input *event)
{
    App *app = self;
    Ask *ask = &app->what_if.ask;
    EditOp op;
    int row = row_at(app, shell, event->at);
    app->dirty = true;
    if (event->kind == INPUT_MOUSE_MOVE && row >= 0) ask->chosen = (uint32_t)row;
    if (event->kind == INPUT_MOUSE_UP && row >= 0) what_if_answer(app, (uint32_t)row);
    else if (event->kind == INPUT_MOUSE_UP && !ask->is_typing)
        shell_remove(shell, app, &what_if_screen_kind);
    else if (!ask->is_typing) return false;
    else if (event->kind == INPUT_TEXT) edit_insert(&ask->line, event->text);
    else if (event->kind != INPUT_KEY) return false;
    else if (event->key == KEY_PASTE && !app_paste_line(app, &ask->line, event->pasted))
        write(ask->wrong, sizeof(ask->wrong), "%s", app->ui.message);
    else if (keys_edit_op(event, &op)) edit_do(&ask->line, op);
    else return false;
    return true;
}

static void frame(void *self, Shell *shell)
{
    Surface surface = {0};
    const DrawList *list = &surface.page.list;
    draw_dialog(self, shell, &surface);
    draw_rect(shell->drawn.list, shell->window, 0, color_alpha(surface.page.colors.stage, 0.72F),
              STROKE_NONE);
    draw_copy(shell->drawn.list, list, 0, list->items.count, to_window(shell), 1);
    shell->drawn.hits = NULL;
    surface_deinit(&surface);
}

static bool back(void *self)
{
    Ask *ask = &((App *)self)->what_if.ask;
    bool was_typing = ask->is_typing;
    ask->is_typing = false;
    return was_typing;
}

const ScreenKind what_if_screen_kind = {.title = "What if?",
                                        .keys = {keys},
                                        .is_overlay = true,
                                        .frame = frame,
                                        .input = input,
                                        .act = act,
                                        .back = back};

/* --- others like it --- */

static void set_variant(FutureChange *variant, const FutureChange *change, const char *lua,
                        const char *words, const char *label)
{
    *variant = *change;
    write(variant->lua, sizeof(variant->lua), "%s", lua);
    write(variant->words, sizeof(variant->words), "%s", words);
    write(variant->label, sizeof(variant->label), "%s", label);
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
    char lua[EDIT_SIZE], words[120];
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
    set_variant(&variants[1], change, lua, words, "1 s later");
    write(lua, sizeof(lua), "reseed(2) %s", change->lua);
    write(words, sizeof(words), "%s, with a new seed", change->words);
    set_variant(&variants[2], change, lua, words, "with a new seed");
    set_variant(&variants[3], change, "reseed(2)", "the seed changes", "the seed changes");
    variants[3].spared = (ScriptSkippedFault){0};
}

/* Counts the faults that a branch injects at `time`. Sets *stopped to the host that the last one stops for good. */
static uint32_t count_injected(const Branch *side, SimTime time, HostId *stopped)
{
    FaultInjections injections = injections_find(&side->index.facts->faults, side->trace);
    uint32_t count = 0;
    for (uint32_t i = 0; i < injections.count; i++) {
        const Fault *fault = injections.items[i].fault;
        if (injections.items[i].time != time) continue;
        count++;
        /* The change follows the script's own commands of that moment, so only the last fault can be its own. */
        *stopped =
            fault->kind == FAULT_EXIT && fault->to == SIM_TIME_NEVER ? fault->host : HOST_NONE;
    }
    array_deinit(NULL, &injections);
    return count;
}

void what_if_offer_restart(App *app)
{
    const Branch *sides = app->branches->picture.sides;
    const FutureChange *change = &app->branches->change;
    if (app->branches->variant != 0 || change->lua[0] == '\0') return;
    HostId host = HOST_NONE;
    uint32_t unchanged = count_injected(&sides[0], change->at, &host);
    if (count_injected(&sides[1], change->at, &host) != unchanged + 1 || host == HOST_NONE) return;

    FutureChange variants[BRANCH_VARIANTS];
    char lua[EDIT_SIZE], words[120], label[40];
    Text restart = {0};
    memcpy(variants, app->branches->variants, sizeof(variants));
    script_command_lua(app->branches->runs[1].source.script,
                       &(Command){.kind = CMD_START, .host = host}, &restart);
    write(lua, sizeof(lua), "%s wait \"10s\" %s", change->lua, text_chars(&restart));
    text_deinit(&restart);
    write(words, sizeof(words), "%s and restarts after 10 s", change->words);
    write(label, sizeof(label), "%s restarts after 10 s",
          sides[1].last.state.hosts.items[host].name);
    set_variant(&variants[2], change, lua, words, label);
    if (strlen(variants[1].words) < sizeof(label))
        write(variants[1].label, sizeof(label), "%s", app->branches->variants[1].words);
    branch_offer(app, variants, 0);
}
