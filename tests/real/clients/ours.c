/* ours.c -- our client library in front of the servers of a story, in virtual time (policies.h). */
#include "sim/base/assert.h"
#include "sim/base/keyslot.h"
#include "tests/real/clients/policies.h"

#include <stdio.h>
#include <string.h>

#define HOP      (100 * SIM_US)
#define REST     (150 * SIM_MS) /* between two commands of the user */
#define PATIENCE (4 * SIM_SEC)  /* then a command without an answer "waits" */
#define SEEDS    5000

typedef struct Event {
    SimTime time;
    uint64_t order;
    bool is_wake;
    uint64_t token; /* a wake */
    uint16_t node;  /* news: the library's number of the connection, ... */
    uint32_t life;  /* ... and which of the connections it had there */
    ConnNews news;
    Text bytes;
} Event;

typedef struct Wire {
    Session session;
    uint32_t life;
    bool is_open;
} Wire;

typedef struct Play {
    const Story *story;
    Servers servers;
    Mem *mem;
    Workload *workload;
    SimTime now;
    uint64_t orders;
    ARRAY_OF(Event) events;
    ARRAY_OF(Wire) wires; /* by the library's numbers */
    bool has_ended;       /* the command that the user waits for */
    bool has_failed;
    SimTime ended_at;
} Play;

static const uint16_t ports[HABIT_NODES] = {7001, 7002, 7003, 7004, 7005, 7006};

/* --- events --- */

static void post(Play *play, Event event, SimSpan after)
{
    event.time = play->now + after;
    event.order = ++play->orders;
    array_push(NULL, &play->events, event);
}

static bool take_next(Play *play, SimTime until, Event *event)
{
    uint32_t next = 0;
    if (play->events.count == 0) return false;
    for (uint32_t i = 1; i < play->events.count; i++) {
        const Event *left = &play->events.items[i], *right = &play->events.items[next];
        bool earlier =
            left->time < right->time || (left->time == right->time && left->order < right->order);
        if (earlier) next = i;
    }
    *event = play->events.items[next];
    if (event->time > until) return false;
    array_remove(&play->events, next);
    return true;
}

/* --- what the library wishes --- */

static void open_wire(Play *play, const WorkloadEffect *effect)
{
    array_reserve(NULL, &play->wires, effect->node + 1u);
    while (play->wires.count <= effect->node) array_push(NULL, &play->wires, (Wire){0});
    Wire *wire = &play->wires.items[effect->node];
    *wire = (Wire){.life = wire->life + 1, .is_open = true};
    wire->session.node = effect->address.port - ports[0];
    SIM_ASSERT(wire->session.node < HABIT_NODES);
    wire->is_open = !play->servers.is_down[wire->session.node];
    ConnNews news = wire->is_open ? CONN_UP : CONN_REFUSED;
    post(play, (Event){.node = effect->node, .life = wire->life, .news = news}, HOP);
}

static void send_on(Play *play, uint16_t node, Slice bytes)
{
    Wire *wire = &play->wires.items[node];
    Slices words = {0};
    Text scratch = {0};
    Error err;
    uint32_t used;
    Event event = {.node = node, .life = wire->life, .news = CONN_BYTES};
    while (wire->is_open && bytes.size > 0) {
        RespStatus status = resp_take_request(bytes, &words, &scratch, &used, &err, NULL);
        SIM_ASSERT(status == RESP_DONE);
        Deed deed =
            servers_ask(&play->servers, &wire->session, &words, play->now + HOP, &event.bytes);
        bytes.chars += used;
        bytes.size -= used;
        if (deed != DEED_CLOSE) continue;
        wire->is_open = false;
        event.news = CONN_CLOSED;
    }
    if (event.bytes.size > 0 || event.news == CONN_CLOSED) post(play, event, 2 * HOP);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
}

static void end_command(Play *play, bool failed)
{
    if (play->has_ended) return;
    play->has_ended = true;
    play->has_failed = failed;
    play->ended_at = play->now;
}

static void carry_out(Play *play)
{
    WorkloadEffects *effects = workload_effects(play->workload);
    for (uint32_t i = 0; i < effects->items.count; i++) {
        const WorkloadEffect *effect = &effects->items.items[i];
        Slice text = {text_chars(&effects->texts) + effect->text, effect->text_size};
        if (effect->kind == WORKLOAD_WAKE) {
            post(play, (Event){.is_wake = true, .token = effect->token}, effect->time - play->now);
        } else if (effect->kind == WORKLOAD_REPLIED) {
            end_command(play, text.size == 0 || text.chars[0] == '-');
        } else if (effect->kind == WORKLOAD_CONN && effect->wish == CONN_OPEN) {
            open_wire(play, effect);
        } else if (effect->kind == WORKLOAD_CONN && effect->wish == CONN_SEND) {
            send_on(play, effect->node, text);
        } else if (effect->kind == WORKLOAD_CONN) {
            play->wires.items[effect->node].life++;
            play->wires.items[effect->node].is_open = false;
        }
    }
    array_clear(&effects->items);
    array_clear(&effects->changes);
    text_clear(&effects->texts);
}

/* Connections to nodes that have gone down end. */
static void cut_wires(Play *play)
{
    for (uint32_t i = 0; i < play->wires.count; i++) {
        Wire *wire = &play->wires.items[i];
        if (!wire->is_open || !play->servers.is_down[wire->session.node]) continue;
        wire->is_open = false;
        post(play, (Event){.node = (uint16_t)i, .life = wire->life, .news = CONN_CLOSED}, HOP);
    }
}

static void run_until(Play *play, SimTime until, bool or_ended)
{
    Event event;
    while (!(or_ended && play->has_ended) && take_next(play, until, &event)) {
        play->now = event.time;
        if (event.is_wake) {
            workload_on_wake(play->workload, event.token, play->now);
        } else if (event.life == play->wires.items[event.node].life) {
            Slice bytes = {text_chars(&event.bytes), event.bytes.size};
            workload_on_news(play->workload, event.node, event.news, bytes, play->now);
        }
        text_deinit(&event.bytes);
        carry_out(play);
        cut_wires(play);
    }
    if (!(or_ended && play->has_ended)) play->now = until;
}

/* --- the user --- */

/* Commands with several keys are operations of a workload: there the library may split or refuse
 * them. */
static WorkloadConfig config_of(const Story *story, PolicyId policy, const char *command)
{
    WorkloadConfig config = {.policy = policy, .refresh = true, .sets = 1};
    config.reads_replicas = story->reads_replicas;
    config.timeout = story->timeout_ms * SIM_MS;
    if (!has_several_keys(command)) return config;
    config.sets = 0;
    config.msets = command[1] == 'S';
    config.mgets = command[1] == 'G';
    config.dels = command[0] == 'D';
    config.several = 3;
    config.loops = 1;
    config.limit = 1;
    return config;
}

static void begin(Play *play, PolicyId policy, uint64_t seed, const char *command)
{
    NodeAddress known[HABIT_PRIMARIES];
    char key[WORKLOAD_KEY_SIZE] = "";
    sscanf(command, "%*s %63s", key);
    for (uint32_t i = 0; i < HABIT_PRIMARIES; i++)
        known[i] = (NodeAddress){.ip = 0x7F000001, .port = ports[i]};
    WorkloadConfig config = config_of(play->story, policy, command);
    play->workload = workload_create(&config, slice_of(key), 1, rng_derive(seed, "habits", 0),
                                     known, HABIT_PRIMARIES, play->now, play->mem);
    carry_out(play);
}

/* How it gets to know the cluster is not compared. */
static void forget_greeting(Play *play)
{
    while (play->servers.lines.count > 0 && play->servers.lines.items[0].is_map)
        array_remove(&play->servers.lines, 0);
}

static void say(Play *play, const char *command)
{
    Slices words = {0};
    Text scratch = {0}, request = {0};
    resp_split_line(slice_of(command), &words, &scratch, NULL);
    resp_request(&request, words.items, words.count);
    Slice key = words.items[1];
    workload_call(play->workload, (Slice){text_chars(&request), request.size},
                  keyslot_of(key.chars, key.size), slice_is(words.items[0], "get"), 1, play->now);
    carry_out(play);
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    text_deinit(&request);
}

/* Of an operation: until it has been counted. */
static void watch_operation(Play *play)
{
    SimTime until = play->now + PATIENCE;
    while (play->now < until && !play->has_ended) {
        run_until(play, play->now + HOP, false);
        const WorkloadCounts *counts = workload_counts(play->workload);
        if (counts->well + counts->failed > 0) end_command(play, counts->failed > 0);
    }
}

void ours_play(const Story *story, PolicyId policy, uint64_t seed, Text *transcript)
{
    Play play = {.story = story, .now = SIM_SEC, .mem = mem_create()};
    servers_open(&play.servers, story, ports);
    const char *command = servers_next_command(&play.servers, play.now);
    SIM_ASSERT(command != NULL);
    if (!has_several_keys(command)) {
        begin(&play, policy, seed, command);
        run_until(&play, play.now + REST, false);
        forget_greeting(&play);
        play.servers.last = play.now;
    }
    for (; command; command = servers_next_command(&play.servers, play.now)) {
        cut_wires(&play);
        if (play.workload) run_until(&play, play.now + HOP, false); /* the library sees the ends */
        play.has_ended = false;
        if (has_several_keys(command)) {
            begin(&play, policy, seed, command);
            watch_operation(&play);
            forget_greeting(&play);
        } else {
            say(&play, command);
            run_until(&play, play.now + PATIENCE, true);
        }
        bool waits = !play.has_ended;
        SimTime ended = waits ? play.now : play.ended_at;
        run_until(&play, play.now + REST, false);
        servers_outcome(&play.servers, waits ? "waits" : play.has_failed ? "failed" : "ok", ended);
        if (waits) break;
    }
    text_append(transcript, "%s", text_chars(&play.servers.transcript));
    servers_close(&play.servers);
    for (uint32_t i = 0; i < play.events.count; i++) text_deinit(&play.events.items[i].bytes);
    array_deinit(NULL, &play.events);
    array_deinit(NULL, &play.wires);
    mem_destroy(play.mem);
}

bool ours_can_do(const Story *story, PolicyId policy, const char *transcript, Text *nearest)
{
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        Text ours = {0};
        ours_play(story, policy, seed, &ours);
        bool equal = transcript_equal(transcript, text_chars(&ours));
        if (seed == 1 && !equal) text_append(nearest, "%s", text_chars(&ours));
        text_deinit(&ours);
        if (equal) return true;
    }
    return false;
}
