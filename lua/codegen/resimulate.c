/* resimulate.c -- This file simulates the commands of a trace again, to find what the trace does not store: the replies
 * to real clients, and at trace level 0 the replies to the script's requests, and the roles of nodes.
 *
 * Another version of the simulator may diverge from the recorded run. The commands are then given at their recorded
 * times, with the numbers of connections and calls translated. */
#include "lua/codegen/recording.h"

#include "sim/world/external/gate.h"

#include <string.h>

typedef ARRAY_OF(uint32_t) NumberMap; /* maps one number, the index, to another; 0 means none */

typedef struct Resimulation {
    Recording *recording;
    Sim *sim;
    NumberMap conns, calls;   /* map recorded numbers of connections and requests to new ones */
    NumberMap recorded_conns; /* a connection's number in this simulation -> in the trace */
    NumberMap call_commands;  /* a request's number in this run -> its command's index, plus 1 */
    uint32_t unanswered;      /* the number of requests of real clients without a reply */
} Resimulation;

static void map_set(NumberMap *map, uint32_t from, uint32_t to)
{
    while (map->count <= from) array_push(NULL, map, 0u);
    map->items[from] = to;
}

static uint32_t map_get(const NumberMap *map, uint32_t from)
{
    return from < map->count ? map->items[from] : 0;
}

/* --- replies to external clients --- */

static Answer answer_of(const RespValue *value)
{
    if (value->kind != RESP_ERROR) return ANSWER_FINE;
    bool is_moved = value->text.size > 5 && memcmp(value->text.chars, "MOVED", 5) == 0;
    bool is_asked = value->text.size > 4 && memcmp(value->text.chars, "ASK ", 4) == 0;
    return is_moved || is_asked ? ANSWER_ELSEWHERE : ANSWER_ERROR;
}

/* The oldest request of the connection that was sent and has no reply yet, or NULL. */
static Asked *next_unanswered(const Resimulation *again, uint32_t conn)
{
    Recording *recording = again->recording;
    uint32_t *at = &recording->callers.items[conn].first;
    for (; *at < recording->asked_sent; ++*at)
        if (recording->asked.items[*at].conn == conn) return &recording->asked.items[(*at)++];
    return NULL;
}

static void take_replies(Resimulation *again, uint32_t conn, Slice bytes)
{
    Text *unread = &again->recording->callers.items[conn].unread_reply;
    RespValues values = {0};
    Error err;
    uint32_t used, at = 0;
    text_append_bytes(unread, bytes.chars, bytes.size);
    for (;;) {
        Slice rest = {text_chars(unread) + at, unread->size - at};
        if (resp_read(rest, &values, &used, &err, NULL) != RESP_DONE) break;
        at += used;
        Asked *asked = next_unanswered(again, conn);
        if (!asked) continue;
        again->unanswered--;
        asked->ended = sim_now(again->sim);
        asked->answer = answer_of(&values.items[0]);
    }
    if (at > 0) memmove(unread->chars, unread->chars + at, unread->size - at);
    text_cut(unread, unread->size - at);
    array_deinit(NULL, &values);
}

static void poll_replies(Resimulation *again)
{
    GateNews news;
    while (sim_gate_next(again->sim, &news)) {
        uint32_t conn = map_get(&again->recorded_conns, news.conn);
        if (news.bytes.size > 0 && conn < again->recording->callers.count)
            take_replies(again, conn, news.bytes);
    }
}

/* Advances one event at a time while requests are unanswered, so that each reply gets its exact time. */
static void poll_until(Resimulation *again, SimTime until)
{
    while (again->unanswered > 0 && sim_next_time(again->sim) < until) {
        sim_run_until(again->sim, sim_next_time(again->sim));
        poll_replies(again);
    }
}

/* --- commands --- */

static void run_to(Resimulation *again, const Command *command)
{
    Recording *recording = again->recording;
    poll_until(again, command->time);
    if (!recording->has_diverged)
        recording->has_diverged = !sim_run_to_command(again->sim, command);
    if (recording->has_diverged && sim_now(again->sim) < command->time)
        sim_run_until(again->sim, command->time);
    poll_replies(again);
}

static void note_numbers(Resimulation *again, uint32_t index, CommandKind kind, uint32_t given)
{
    Recording *recording = again->recording;
    Outcome *outcome = &recording->outcomes.items[index];
    if (recording_opens_connection(kind)) {
        if (!recording->has_diverged) outcome->given = given;
        map_set(&again->conns, outcome->given, given);
        map_set(&again->recorded_conns, given, outcome->given);
    }
    if (recording_is_call(kind)) {
        map_set(&again->calls, outcome->given, given);
        map_set(&again->call_commands, given, index + 1);
    }
}

static void submit(Resimulation *again, uint32_t index, Command *command)
{
    Recording *recording = again->recording;
    uint32_t given = 0;
    /* Skips the commands that only write narration or progress to the trace: they do not change the run, and the record
     * numbers in them depend on the trace level. */
    if (command->kind == CMD_NOTE || command->kind == CMD_OPERATION) return;
    run_to(again, command);
    if (recording_uses_connection(command->kind))
        command->u.number = map_get(&again->conns, command->u.number);
    if (command->kind == CMD_CALL_CANCEL)
        command->u.number = map_get(&again->calls, command->u.number);
    if (sim_submit(again->sim, command, &given, NULL))
        note_numbers(again, index, command->kind, given);
    else recording->has_diverged = true;
    for (; recording->asked_sent < recording->asked.count; recording->asked_sent++) {
        if (recording->asked.items[recording->asked_sent].command > index) break;
        again->unanswered++;
    }
}

bool recording_resimulate(Recording *recording, const ScriptEngine *scripts, Error *err)
{
    const Trace *recorded = recording->recorded;
    SimConfig config = sim_config_of(recorded);
    Text texts = {0};
    config.scripts = scripts;
    config.trace_level = 1;
    Resimulation again = {.recording = recording, .sim = sim_create(&config, err)};
    if (!again.sim) return false;
    sim_gate_listen(again.sim, true);
    for (uint32_t i = 0; i < recording->outcomes.count; i++) {
        Command command;
        recording_command(recording, i, &command, &texts);
        submit(&again, i, &command);
    }
    poll_until(&again, trace_end(recorded));
    if (sim_now(again.sim) <= trace_end(recorded)) sim_run_until(again.sim, trace_end(recorded));
    poll_replies(&again);
    if (trace_header(recorded)->level == 0) {
        recording_read_calls(recording, sim_trace(again.sim), again.call_commands.items,
                             again.call_commands.count);
        recording_read_replicas(recording, sim_trace(again.sim));
    }

    text_deinit(&texts);
    array_deinit(NULL, &again.conns);
    array_deinit(NULL, &again.calls);
    array_deinit(NULL, &again.recorded_conns);
    array_deinit(NULL, &again.call_commands);
    sim_destroy(again.sim);
    return true;
}
