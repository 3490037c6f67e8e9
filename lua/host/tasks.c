/* tasks.c -- the script's tasks, and the loop that takes turns with the simulator. */
#include "lua/host/host.h"

#include "lua/host/script_slice.h"
#include "sim/base/text/scan.h"
#include "sim/cluster/effect.h"
#include "sim/trace/record.h"
#include "sim/world/slices.h"
#include "sim/trace/report_change.h"

#include <string.h>

#define VISITS_MAX 100000u
#define SLICE_WORK 2000u /* commands times hosts */

/* Counts instructions in a task; set again to every single one when the limit is passed, so that
 * pcall cannot hide it. */
static void count_steps(lua_State *L, lua_Debug *where)
{
    if (where->event != LUA_HOOKCOUNT) {
        poll_observe_call(L, where);
        return;
    }
    host_charge(L, STEPS_EACH);
    if (lua_gethookcount(L) != STEPS_EACH) host_count_steps(L); /* that was an earlier call */
}

void host_count_steps(lua_State *L)
{
    lua_sethook(L, count_steps, LUA_MASKCOUNT, STEPS_EACH);
}

void host_observe_calls(lua_State *L)
{
    lua_sethook(L, count_steps, LUA_MASKCOUNT | LUA_MASKCALL, STEPS_EACH);
}

void host_charge(lua_State *L, uint64_t steps)
{
    Script *script = host_of(L);
    script->steps += steps;
    if (script->steps <= STEPS_MAX || !script->is_inside) return;
    lua_sethook(L, count_steps, LUA_MASKCOUNT, 1);
    host_error(L, "more than %d million steps without waiting; an endless loop must contain a wait",
               STEPS_MAX / 1000000);
}

void host_charge_query(lua_State *L, uint64_t steps, uint64_t most)
{
    host_charge(L, steps < most ? steps : most);
}

void host_begin_wait(lua_State *L, WaitKind wait, SimTime time, uint32_t call)
{
    Script *script = host_of(L);
    if (script->replay.is_acting)
        host_error(L, "an action cannot wait; put its lines into spawn(function() ... end)");
    if (!lua_isyieldable(L))
        host_error(L, "cannot wait inside a callback of a library function or a metamethod");
    Task *task = &script->tasks.items[script->current];
    task->wait = wait;
    task->time = time;
    task->call = call;
    task->order = ++script->orders;
    SimTime second = sim_now(script->sim) / SIM_SEC;
    if (task->second != second) task->second = second, task->waits = 0;
    if (++task->waits > WAITS_MOST)
        host_error(
            L, "more than %u waits in one second of virtual time; wait longer, as in wait \"1ms\"",
            WAITS_MOST);
    host_visit_line(L, trace_count(sim_trace(script->sim)));
    host_date_lines(L, NULL);
}

int host_wait(lua_State *L, WaitKind wait, SimTime time, uint32_t call)
{
    host_begin_wait(L, wait, time, call);
    return lua_yield(L, 0);
}

bool host_can_suspend(lua_State *L)
{
    const Script *script = host_of(L);
    return script->slice_left > 0 && lua_isyieldable(L) &&
           script->tasks.items[script->current].thread == L;
}

static int return_results(lua_State *L, int status, lua_KContext results)
{
    (void)L, (void)status;
    return (int)results;
}

int host_return_costly(lua_State *L, int results)
{
    Script *script = host_of(L);
    uint32_t work = sim_host_count(script->sim);
    if (!host_can_suspend(L)) return results;
    if (script->slice_left > work && !sim_has_incomplete_command(script->sim)) {
        script->slice_left -= work;
        return results;
    }
    script->round.is_suspended = true;
    return lua_yieldk(L, 0, results, return_results);
}

bool host_spawn(Script *script, lua_State *from, int arguments, TaskKind kind, int line)
{
    SIM_ASSERT(arguments <= ARGUMENTS_MAX);
    if (script->tasks.count >= TASKS_MAX) return false;
    lua_State *thread = lua_newthread(from);
    int reference = luaL_ref(from, LUA_REGISTRYINDEX);
    host_count_steps(thread);
    lua_xmove(from, thread, arguments + 1);
    Task task = {.thread = thread,
                 .reference = reference,
                 .kind = kind,
                 .wait = WAIT_READY,
                 .order = ++script->orders,
                 .arguments = arguments,
                 .line = line,
                 .by_hand = script->by_hand,
                 .exemptions = script->exemptions};
    array_push(NULL, &script->tasks, task);
    return true;
}

int script_line(const Script *script)
{
    for (uint32_t i = 0; i < script->tasks.count; i++) {
        const Task *task = &script->tasks.items[i];
        if (task->kind == TASK_MAIN) return host_line(task->thread);
    }
    return 0;
}

void host_visit_line(lua_State *L, uint64_t seq)
{
    Script *script = host_of(L);
    uint32_t count = script->visits.count;
    if (count == VISITS_MAX || script->current >= script->tasks.count) return;
    const Task *task = &script->tasks.items[script->current];
    if (task->kind != TASK_MAIN || task->thread != L) return;
    int line = count + 1 < VISITS_MAX ? host_line(L) : 0;
    if (count == 0 || script->visits.items[count - 1].line != line)
        array_push(NULL, &script->visits, ((LineVisit){seq, sim_now(script->sim), line}));
}

int script_line_at(const Script *script, uint64_t seq, SimTime time)
{
    for (uint32_t i = script->visits.count; i-- > 0;) {
        const LineVisit *visit = &script->visits.items[i];
        if (visit->seq <= seq && visit->time <= time) return visit->line;
    }
    return 0;
}

/* --- one turn --- */

#define DEEP 10000 /* calls inside each other that no script means */

static void end_task(Script *script, uint32_t index)
{
    luaL_unref(script->L, LUA_REGISTRYINDEX, script->tasks.items[index].reference);
    poll_forget(script, &script->tasks.items[index].poll);
    array_remove(&script->tasks, index);
}

/* Its length and line; 0 when it is not there. */
static size_t place_of(const Script *script, const char *text, int *line)
{
    uint32_t size = (uint32_t)strlen(script->chunk), at = size + 1;
    uint64_t number;
    if (strncmp(text, script->chunk, size) != 0 || text[size] != ':') return 0;
    if (!scan_number(slice_of(text), &at, INT32_MAX, &number) || text[at] != ':' ||
        text[at + 1] != ' ')
        return 0;
    *line = (int)number;
    return at + 2;
}

/* A message raised again has several places: the last one is where it began. */
const char *host_after_place(const Script *script, const char *text, int *line)
{
    for (size_t size = 1; size > 0; text += size) size = place_of(script, text, line);
    /* Any other place in lua/api stays. These two modules stand in for Lua's library, so an error
     * such as "attempt to compare" is caused by the arguments. */
    if (strncmp(text, "lua/api/base/tables.lua:", 24) != 0 &&
        strncmp(text, "lua/api/base/stdlib.lua:", 24) != 0)
        return text;
    const char *rest = strstr(text, ": ");
    return rest ? rest + 2 : text;
}

/* The error on top of `thread` is no text. Showing a table may run code of the script. */
static void fail_with_value(Script *script, lua_State *thread, int line)
{
    lua_State *L = script->L;
    int top = lua_gettop(L);
    const char *type = luaL_typename(thread, -1), *contents = "";
    if (lua_istable(thread, -1) && !script->has_given_text) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, script->table_text);
        lua_xmove(thread, L, 1);
        script->is_inside = true;
        if (lua_pcall(L, 1, 1, 0) == LUA_OK) contents = lua_tostring(L, -1);
        script->is_inside = false;
    }
    host_fail(script, line, "error was called with a %s; it expects a string%s%s", type,
              contents[0] ? ", not " : "", contents);
    lua_settop(L, top);
}

/* Whatever ended the task becomes one sentence with file and line. */
static void fail(Script *script, const Task *task, int status)
{
    lua_State *thread = task->thread;
    int line = host_line(thread);
    lua_Debug where;
    if (line == 0) line = task->line;
    if (lua_getstack(thread, DEEP, &where)) { /* it ran out of stack or, on the way, of memory */
        host_fail(script, line, "stack overflow; check for infinite recursion");
        return;
    }
    /* Lua also gives this status to an error of the scenario that has the same text as its own. */
    if (status == LUA_ERRMEM && script->has_refused_memory) {
        host_fail(script, line, "the scenario exceeds the memory limit of %zu MiB",
                  MEMORY_MAX >> 20);
        return;
    }
    if (!lua_isstring(thread, -1)) {
        fail_with_value(script, thread, line);
        return;
    }
    const char *text = host_after_place(script, lua_tostring(thread, -1), &line);
    host_fail(script, line, "%s", text[0] ? text : "error was called with an empty string");
}

static void end_handlers(Script *script)
{
    for (uint32_t i = 0; i < script->handlers.count; i++)
        luaL_unref(script->L, LUA_REGISTRYINDEX, script->handlers.items[i].function);
    script->handlers.count = 0;
}

static void drop_at_end(Script *script)
{
    luaL_unref(script->L, LUA_REGISTRYINDEX, script->at_end ? script->at_end : LUA_NOREF);
    script->at_end = 0;
}

/* What the script has left for its end is dropped too. */
static void abandon_script(Script *script)
{
    host_end_script(script);
    drop_at_end(script);
}

static void end_paused_tasks(Script *script)
{
    host_check_pause(script);
    if (!script->change.is_paused) return;
    end_handlers(script);
    for (uint32_t i = script->tasks.count; i-- > 0;) {
        if (host_is_paused(script, &script->tasks.items[i])) end_task(script, i);
    }
}

void host_skip_scenario(Script *script)
{
    for (uint32_t i = 0; i < script->tasks.count; i++)
        script->tasks.items[i].is_skipped = i != script->current && !script->tasks.items[i].by_hand;
    script->has_skipped_tasks = true;
    script->replay.is_pending = false;
    end_handlers(script);
    drop_at_end(script);
}

static void end_skipped_tasks(Script *script)
{
    for (uint32_t i = script->has_skipped_tasks ? script->tasks.count : 0; i-- > 0;) {
        const Task *task = &script->tasks.items[i];
        if (task->is_skipped && task->operations == 0) end_task(script, i);
    }
}

static void resume(Script *script, uint32_t index)
{
    Task *task = &script->tasks.items[index];
    lua_State *thread = task->thread;
    int results, arguments = task->arguments;
    task->arguments = 0;
    task->wait = WAIT_READY;
    script->current = index;
    if (!script->round.is_suspended) script->steps = 0;
    script->round.is_suspended = false;
    script->is_inside = true;
    script->by_hand = task->by_hand && !task->acts_for_script;
    script->exemptions = script->by_hand ? task->exemptions : 0;
    poll_begin_turn(task);
    int status = lua_resume(thread, NULL, arguments, &results);
    if (!script->round.is_suspended) poll_end_turn(script, &script->tasks.items[index]);
    script->is_inside = script->by_hand = false;
    script->exemptions = 0;
    if (status == LUA_YIELD) {
        lua_pop(thread, results);
    } else if (status == LUA_OK) {
        /* The last beat of a lesson keeps its line. */
        if (!script_has_beats(script)) host_visit_line(thread, trace_count(sim_trace(script->sim)));
        end_task(script, index);
    } else if (host_excuses_failure(script, &script->tasks.items[index])) {
        end_task(script, index);
        if (!script->change.is_paused) abandon_script(script);
    } else {
        fail(script, &script->tasks.items[index], status);
        script->change.has_failed_by_hand = script->tasks.items[index].by_hand;
        /* The script may go on after a line by hand that has failed; this task cannot. */
        if (script->tasks.items[index].by_hand) end_task(script, index);
    }
}

/* --- who is next --- */

static bool is_due(const Script *script, const Task *task, bool noticed)
{
    SimTime now = sim_now(script->sim);
    switch (task->wait) {
    case WAIT_READY: return true;
    case WAIT_TIME: return task->time <= now;
    case WAIT_NOTICE: return noticed || task->time <= now;
    case WAIT_CALL:
        return task->time <= now || sim_call_status(script->sim, task->call, NULL) != CALL_PENDING;
    }
    return false;
}

/* The due task that has waited longest, of those that began before `before`; UINT32_MAX when
 * none is. */
static uint32_t next_due(const Script *script, bool noticed, uint64_t before)
{
    uint32_t best = UINT32_MAX;
    for (uint32_t i = 0; i < script->tasks.count; i++) {
        const Task *task = &script->tasks.items[i];
        if (task->order > before || !is_due(script, task, noticed)) continue;
        if (best == UINT32_MAX || task->order < script->tasks.items[best].order) best = i;
    }
    return best;
}

/* Starts a task for each handler of the record's type; false if there are too many tasks. `report` is NULL, or says
 * which report of a REPORTS_CHANGED the record is. */
static bool start_handlers(Script *script, const TraceRecord *record, const Report *report)
{
    for (uint32_t i = 0; i < script->handlers.count; i++) {
        const Handler *handler = &script->handlers.items[i];
        if (handler->type != record->type || record->seq <= handler->after) continue;
        if (!event_concerns(script, record)) continue;
        lua_rawgeti(script->L, LUA_REGISTRYINDEX, handler->function);
        lua_pushinteger(script->L, (lua_Integer)record->seq);
        if (report) {
            lua_pushinteger(script->L, report->peer);
            lua_pushinteger(script->L, report->reporter);
        }
        if (host_spawn(script, script->L, report ? 3 : 1, TASK_SPAWNED, handler->line)) continue;
        host_fail(script, handler->line, "more than %d concurrent tasks", TASKS_MAX);
        return false;
    }
    return true;
}

static bool has_handler(const Script *script, TraceType type)
{
    for (uint32_t i = 0; i < script->handlers.count; i++) {
        if (script->handlers.items[i].type == type) return true;
    }
    return false;
}

/* For a script, each failure report is an event. */
static bool start_for_reports(Script *script, const TraceRecord *record)
{
    ReportChange change;
    bool added = record->u.REPORTS_CHANGED.added;
    if (!has_handler(script, added ? TRACE_REPORT_ADDED : TRACE_REPORT_REMOVED)) return true;
    if (!report_change_read(record, NODES_MAX, &change)) return true;
    for (Report report = REPORT_START; report_change_next(&change, &report);) {
        TraceRecord single = report_change_single(record, added, report);
        if (!start_handlers(script, &single, &report)) return false;
    }
    return true;
}

/* Starts a task for each new record that somebody waits for with on(...). */
static void call_handlers(Script *script)
{
    const Trace *trace = sim_trace(script->sim);
    if (script->handlers.count == 0) script->records_seen = trace_count(trace);
    for (; script->records_seen < trace_count(trace); script->records_seen++) {
        TraceRecord record;
        trace_get(trace, script->records_seen + 1, &record);
        bool started = record.type == TRACE_REPORTS_CHANGED ? start_for_reports(script, &record)
                                                            : start_handlers(script, &record, NULL);
        if (!started) return;
    }
}

static bool is_stopped_by_watchdog(Script *script)
{
    if (!script->options.watchdog || script->tasks.count == 0) return false;
    const char *reason = script->options.watchdog();
    if (reason) host_fail(script, script_line(script), "%s", reason);
    script->replay.is_pending &= !reason;
    return reason != NULL;
}

static void run_turn(Script *script, uint32_t index)
{
    Round *round = &script->round;
    if (!round->is_suspended && poll_skip_turn(script, &script->tasks.items[index]))
        script->steps = 0;
    else resume(script, index);
    if (round->is_suspended) return;
    round->turns++;
    round->steps += script->steps + script->tasks.count / 4; /* and the search for the task */
    if (!script->failed) call_handlers(script);
}

/* Runs what is due now. Who begins to wait for a notice now waits for the next one. */
static void run_due(Script *script, bool noticed)
{
    Round *round = &script->round;
    if (round->is_suspended) {
        run_turn(script, script->current);
    } else {
        *round = (Round){.before = script->orders, .follows_notice = noticed, .noticed = noticed};
        call_handlers(script);
    }
    while (!round->is_suspended && !script->failed && !is_stopped_by_watchdog(script)) {
        end_paused_tasks(script);
        end_skipped_tasks(script);
        uint32_t index = next_due(script, round->noticed, round->before);
        if (index == UINT32_MAX) {
            round->noticed = false;
            index = next_due(script, false, UINT64_MAX);
        }
        if (index == UINT32_MAX) return;
        if (round->turns >= TURNS_MAX || round->steps > MOMENT_STEPS_MAX) {
            const Task *task = &script->tasks.items[index];
            int line = host_line(task->thread);
            host_fail(script, line ? line : task->line,
                      "more than %d %s without virtual time advancing; a loop must wait for longer "
                      "than 0",
                      round->turns >= TURNS_MAX ? TURNS_MAX : MOMENT_STEPS_MAX / 1000000,
                      round->turns >= TURNS_MAX ? "task switches" : "million steps");
            return;
        }
        run_turn(script, index);
    }
}

/* --- the loop --- */

static void end_tasks(Script *script)
{
    for (uint32_t i = script->tasks.count; i-- > 0;) {
        if (!script->tasks.items[i].by_hand) end_task(script, i);
    }
}

void host_end_script(Script *script)
{
    end_tasks(script);
    end_handlers(script);
}

/* Only tasks of `every` are left: nobody waits for them, nor for what was done by hand. */
static bool is_finished(const Script *script)
{
    for (uint32_t i = 0; i < script->tasks.count; i++) {
        const Task *task = &script->tasks.items[i];
        if (task->kind != TASK_BACKGROUND && !task->by_hand) return false;
    }
    return true;
}

/* The terminal has none at a prompt, or with a blocked command that the finished script has left. */
static bool has_work(const Script *script)
{
    const Task *task = script->tasks.items;
    if (script->tasks.count != 1 || task->kind != TASK_TERMINAL) return script->tasks.count > 0;
    return task->time != SIM_TIME_NEVER && (!task->acts_for_script || script_is_changed(script));
}

static bool begin_function(Script *script, int *reference)
{
    lua_rawgeti(script->L, LUA_REGISTRYINDEX, *reference);
    luaL_unref(script->L, LUA_REGISTRYINDEX, *reference);
    *reference = 0;
    return host_spawn(script, script->L, 0, TASK_SPAWNED, 0);
}

/* Starts what was left for the end; when that is done, what the settings of the run ask for. False when
 * there is nothing. */
static bool begin_end(Script *script)
{
    if (script->at_end != 0) return begin_function(script, &script->at_end);
    for (After after = 0; after < AFTER_COUNT; after++) {
        if (script->after[after] == 0 || !host_after(script, after)) continue;
        host_end_script(script); /* the script itself is over */
        return begin_function(script, &script->after[after]);
    }
    return false;
}

/* The next time at which a task wants to run by itself, and whether one waits for something to
 * happen. */
static SimTime next_time(const Script *script, SimTime until, bool *notices)
{
    *notices = script->handlers.count > 0 && !script->failed;
    if (script->replay.is_pending && script->replay.due < until) until = script->replay.due;
    for (uint32_t i = 0; i < script->tasks.count && !script->failed; i++) {
        const Task *task = &script->tasks.items[i];
        if (task->wait == WAIT_NOTICE || task->wait == WAIT_CALL) *notices = true;
        if (task->time < until) until = task->time;
    }
    SimTime now = sim_now(script->sim);
    const ScriptPause *pause = &script->options.pause;
    if (pause->is_on && pause->time > now && pause->time < until) until = pause->time;
    return until > now ? until : now;
}

/* Runs the events before the next round of tasks; false if the slice ends first. */
static bool run_events(Script *script, SimTime until)
{
    Round *round = &script->round;
    bool notices;
    SimTime target = next_time(script, until, &notices);
    if (script->slice_left > 0) sim_begin_slice(script->sim, script->slice_last_work);
    if (round->awaits_events && round->follows_notice) {
        sim_continue_event(script->sim);
    } else {
        round->follows_notice = notices && sim_run_to_notice(script->sim, target);
        if (!notices) sim_run_until(script->sim, target);
    }
    round->awaits_events = sim_end_slice(script->sim);
    return !round->awaits_events;
}

/* False if the slice ends first. */
static bool complete_command(Script *script)
{
    if (script->slice_left > 0) sim_begin_slice(script->sim, script->slice_last_work);
    sim_continue_command(script->sim);
    sim_end_slice(script->sim);
    return !sim_has_incomplete_command(script->sim);
}

/* An action is replayed where script_run would return to the window: after all events of its time, unless the script
 * has ended among them. */
static bool is_action_due(const Script *script)
{
    return script->replay.is_pending && script->replay.due <= sim_now(script->sim) &&
           (!script->round.follows_notice || script->failed || !has_work(script));
}

static void refuse_clash(Script *script)
{
    Error why;
    if (script->edition != RULES_EDITION_FIRST && sim_find_clash(script->sim, &why))
        host_fail(script, 0, "%s", why.text);
}

ScriptStatus script_run(Script *script, SimTime until, Error *err)
{
    if (!script_is_suspended(script)) script->round.follows_notice = false;
    if (until > NODE_RUN_MAX) until = NODE_RUN_MAX;
    script->lua_revision++; /* the caller may have run a line of the user */
    if (sim_has_incomplete_command(script->sim) && !complete_command(script)) return SCRIPT_RUNNING;
    if (script->round.awaits_events && !run_events(script, until)) return SCRIPT_RUNNING;
    while (!script->failed || script->replay.is_pending) {
        bool noticed = script->round.follows_notice;
        if (!script->failed) refuse_clash(script);
        if (!script->failed) run_due(script, noticed);
        if (script->failed && !script->replay.is_pending) break;
        if (script->round.is_suspended) return SCRIPT_RUNNING;
        if (script->verdict > 0) return SCRIPT_FINISHED;
        bool is_ending = !script->failed && !script->change.is_paused && is_finished(script);
        if (is_ending) end_tasks(script);
        if (is_ending && begin_end(script)) continue;
        if (is_ending) host_end_script(script);
        if (is_action_due(script)) {
            host_replay_action(script);
            continue;
        }
        bool is_over = (is_ending || script->change.is_paused) && !script->replay.is_pending;
        if (!has_work(script) && !script->replay.is_pending) return SCRIPT_FINISHED;
        if (!noticed && sim_now(script->sim) >= until)
            return is_over ? SCRIPT_FINISHED : SCRIPT_RUNNING;
        if (!run_events(script, until)) return SCRIPT_RUNNING;
    }
    *err = script->error;
    return SCRIPT_FAILED;
}

ScriptStatus script_run_slice(Script *script, SimTime until, Error *err)
{
    script->slice_left = SLICE_WORK;
    script->slice_last_work = sim_work(script->sim) + SLICE_SIM_WORK;
    ScriptStatus status = script_run(script, until, err);
    script->slice_left = 0;
    return status;
}

bool script_is_suspended(const Script *script)
{
    return script->round.is_suspended || script->round.awaits_events;
}
