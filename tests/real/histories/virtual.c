/* virtual.c -- the side of the virtual nodes. */
#include "tests/real/histories/histories.h"

#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "sim/world/external/gate.h"
#include "sim/world/observe/logs.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define QUIET_MS    5600 /* nothing keeps still longer before it acts: replicas migrate after 5 s */
#define AHEAD_MS    14000
#define GLANCE_MS   100
#define PATIENCE_MS 5000 /* for a reply, as wire_ask has it */

static bool virtual_runs(Side *side, uint32_t node)
{
    Virtual *cluster = (Virtual *)side;
    ProcessStatus status = sim_host_status(cluster->fixture.sim, (HostId)node);
    return status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
}

/* A call takes one reply and drops what follows. A client outside the simulator gets all bytes. */
static bool is_outside(Line line)
{
    return line == LINE_WAITING || line == LINE_SUBSCRIBER;
}

static void disconnect(Virtual *cluster, uint32_t node, Line line)
{
    Command close = {.kind = is_outside(line) ? CMD_GATE_CLOSE : CMD_DISCONNECT, .host = HOST_NONE};
    close.u.number = cluster->connections[node][line];
    if (close.u.number > 0 && !cluster->received[node][line].ended)
        fixture_submit(&cluster->fixture, &close);
    cluster->connections[node][line] = 0;
    cluster->received[node][line] = (Received){0};
}

/* Distributes what has come for blocked clients and subscribers. */
static void receive(Virtual *cluster)
{
    for (GateNews news; sim_gate_next(cluster->fixture.sim, &news);) {
        for (uint32_t i = 0; i < STORY_NODES_MAX * LINE_COUNT; i++) {
            Received *received = &cluster->received[i / LINE_COUNT][i % LINE_COUNT];
            if (cluster->connections[i / LINE_COUNT][i % LINE_COUNT] != news.conn) continue;
            SIM_ASSERT(received->size + news.bytes.size <= sizeof(received->bytes));
            memcpy(received->bytes + received->size, news.bytes.chars, news.bytes.size);
            received->size += news.bytes.size;
            received->ended = news.ended;
        }
    }
}

static bool virtual_connect(Side *side, uint32_t node, Line line)
{
    Virtual *cluster = (Virtual *)side;
    Command connect = {.kind = is_outside(line) ? CMD_GATE_OPEN : CMD_CONNECT,
                       .host = (HostId)node};
    receive(cluster);
    disconnect(cluster, node, line);
    cluster->connections[node][line] = fixture_submit(&cluster->fixture, &connect);
    return true;
}

static bool virtual_ask(Side *side, uint32_t node, Line line, const Slices *words, Text *reply)
{
    Virtual *cluster = (Virtual *)side;
    Sim *sim = cluster->fixture.sim;
    uint32_t call = 0;
    SimTime limit = sim_now(sim) + PATIENCE_MS * SIM_MS;
    text_clear(reply);
    if (!ours_send(sim, cluster->connections[node][line], words, &call)) return false;
    while (sim_call_status(sim, call, NULL) == CALL_PENDING && sim_now(sim) < limit)
        sim_run_until(sim, sim_now(sim) + 100 * SIM_US);
    bool answered = sim_call_status(sim, call, NULL) == CALL_DONE;
    if (answered)
        text_append_bytes(reply, sim_call_resp(sim, call).chars, sim_call_resp(sim, call).size);
    else disconnect(cluster, node, line);
    sim_forget_call(sim, call);
    return answered;
}

static bool virtual_send(Side *side, uint32_t node, Line line, const Slices *words)
{
    Virtual *cluster = (Virtual *)side;
    Text request = {0};
    resp_request(&request, words->items, words->count);
    Command send = {
        .kind = CMD_GATE_SEND, .host = HOST_NONE, .text = {request.chars, request.size}};
    send.u.number = cluster->connections[node][line];
    fixture_submit(&cluster->fixture, &send);
    text_deinit(&request);
    return true;
}

static bool virtual_glance(Side *side, uint32_t node, Line line, Text *replies)
{
    Virtual *cluster = (Virtual *)side;
    const Received *received = &cluster->received[node][line];
    receive(cluster);
    text_clear(replies);
    text_append_bytes(replies, received->bytes, received->size);
    return !received->ended;
}

static void virtual_wait(Side *side, uint32_t ms)
{
    fixture_run(&((Virtual *)side)->fixture, ms * SIM_MS);
}

static void move(Side *side, uint32_t node)
{
    Command command = {.kind = CMD_MOVE, .host = (HostId)node};
    command.u.addr.ip = 0x0A010000u + side->moves;
    command.u.addr.port = 6379;
    fixture_submit(&((Virtual *)side)->fixture, &command);
    snprintf(side->names.ips[node], ADDRESS_SIZE, "10.1.0.%u", side->moves);
}

static void close_bus(Virtual *cluster, uint32_t node)
{
    NetRule firewall = {.port = PORT_BUS};
    cluster->firewalls[node] =
        fixture_fault(&cluster->fixture, UINT64_MAX, UINT64_C(1) << node, firewall);
}

static void virtual_deed(Side *side, uint32_t node, Deed deed)
{
    if (deed == DEED_CLOSE || deed == DEED_OPEN) {
        Virtual *cluster = (Virtual *)side;
        if (deed == DEED_CLOSE) close_bus(cluster, node);
        else fixture_heal(&cluster->fixture, cluster->firewalls[node]);
        return;
    }
    static const CommandKind kinds[DEED_CLOSE] = {CMD_START, CMD_KILL,  CMD_FREEZE,
                                                  CMD_THAW,  CMD_START, CMD_START};
    bool starts = deed_starts(deed);
    if (deed == DEED_WIPE) fixture_command(&((Virtual *)side)->fixture, CMD_WIPE, (HostId)node);
    if (deed == DEED_MOVE) move(side, node);
    fixture_command(&((Virtual *)side)->fixture, kinds[deed], (HostId)node);
    for (int i = 0; starts && i < 100 && !virtual_runs(side, node); i++) virtual_wait(side, 5);
}

static const SideKind kind = {.open = virtual_connect,
                              .ask = virtual_ask,
                              .send = virtual_send,
                              .glance = virtual_glance,
                              .deed = virtual_deed,
                              .runs = virtual_runs,
                              .wait = virtual_wait};

static void configure(const Story *story, NodeConfig *config)
{
    char name[64], value[128];
    Error err;
    for (const char *line = text_chars(&story->conf); *line;) {
        if (sscanf(line, "%63s %127[^\n]", name, value) != 2 ||
            !config_set(config, name, value, &err)) {
            fprintf(stderr, "stories: conf %.*s is refused\n", (int)strcspn(line, "\n"), line);
            exit(2);
        }
        line += strcspn(line, "\n");
        line += *line == '\n';
    }
}

static void learn_names(Virtual *cluster, const Story *story)
{
    Names *names = &cluster->side.names;
    names->nodes = cluster->side.nodes;
    for (uint32_t i = 0; i < names->nodes; i++) {
        uint16_t port;
        uint32_t ip = sim_host_ip(cluster->fixture.sim, (HostId)i, &port);
        story_id(story, i, names->ids[i]);
        snprintf(names->ips[i], ADDRESS_SIZE, "%u.%u.%u.%u", ip >> 24, ip >> 16 & 255,
                 ip >> 8 & 255, ip & 255);
        snprintf(names->ports[i], sizeof(names->ports[i]), "%u", port);
        snprintf(names->buses[i], sizeof(names->buses[i]), "%u", port + 10000u);
    }
}

static void start_all(Virtual *cluster, const Story *story, bool alone)
{
    for (uint32_t i = 0; i < cluster->side.nodes; i++) {
        Text text = {0};
        const char *id = cluster->side.names.ids[i];
        if (alone) text_append(&text, "%s :0@0 myself,master - 0 0 0 connected\n", id);
        else story_nodes_conf(story, &cluster->side.names, i, &text);
        Command write = {
            .kind = CMD_WRITE_NODES, .host = (HostId)i, .text = slice_of(text_chars(&text))};
        fixture_submit(&cluster->fixture, &write);
        text_deinit(&text);
    }
    for (uint32_t i = 0; i < cluster->side.nodes; i++)
        fixture_command(&cluster->fixture, CMD_START, (HostId)i);
    virtual_wait(&cluster->side, 50);
}

void virtual_open(Virtual *cluster, const Story *story, uint64_t chance)
{
    uint32_t nodes = story->primaries + story->replicas;
    FixtureConfig config = fixture_config(story->seed * 1000 + chance, 0, 0, STORY_TIMEOUT);
    *cluster = (Virtual){.side = {.kind = &kind, .nodes = nodes}};
    fixture_choose_profile(&config, story->profile);
    config.node.save.count = 0;
    config.sim.trace_level = 0;
    configure(story, &config.node);
    cluster->fixture = fixture_open(&config);
    SIM_ASSERT(sim_keep_logs(cluster->fixture.sim, NULL));
    sim_gate_listen(cluster->fixture.sim, false);
    for (uint32_t i = 0; i < nodes; i++) {
        Command add = {.kind = CMD_HOST_ADD, .host = HOST_NONE};
        snprintf(add.u.add.name, sizeof(add.u.add.name), "%c", 'A' + (int)i);
        add.u.add.ip = 0x0A000001u + i;
        add.u.add.port = 6379;
        add.u.add.bus_port = 16379;
        add.u.add.config = config.node;
        fixture_submit(&cluster->fixture, &add);
    }
    learn_names(cluster, story);
    /* Identities must be there before others can speak of them: a first start, each on its own. */
    start_all(cluster, story, true);
    for (uint32_t i = 0; i < nodes; i++) fixture_kill(&cluster->fixture, (HostId)i, false);
    start_all(cluster, story, false);
    if (story->grain <= 1) return;
    cluster->side.grain = story->grain;
    for (uint32_t i = 0; i < nodes; i++) {
        Command slow = {.kind = CMD_SLOW, .host = (HostId)i, .u.permille = 1000 * story->slowness};
        fixture_submit(&cluster->fixture, &slow);
    }
}

void virtual_close(Virtual *cluster)
{
    if (cluster->fixture.sim) fixture_close(&cluster->fixture);
}

void virtual_set_jitter(Virtual *cluster, uint32_t ms)
{
    Command path = {
        .kind = CMD_NET_PROFILE, .host = HOST_NONE, .u.profile = sim_config_default().net};
    path.u.profile.jitter += ms * SIM_MS;
    fixture_submit(&cluster->fixture, &path);
    cluster->side.jitter_ms = ms;
}

void virtual_logs(const Virtual *cluster, Text *out)
{
    for (HostId host = 0; host < cluster->side.nodes; host++) {
        const ServerLog *log = sim_host_log(cluster->fixture.sim, host);
        Slice lines = log ? serverlog_since(log, 0) : slice_of("");
        for (uint32_t i = 0; i < lines.size; i++) {
            if (i == 0 || lines.chars[i - 1] == '\n') text_append(out, "%c ", 'a' + host);
            text_append_bytes(out, &lines.chars[i], 1);
        }
    }
}

/* A hash of what the nodes believe, which is far cheaper than rest_read. It only decides when to read. */
static uint64_t fingerprint(Virtual *cluster)
{
    Sim *sim = cluster->fixture.sim;
    uint64_t hash = sim_gate_has_news(sim);
    for (HostId host = 0; host < cluster->side.nodes; host++) {
        const HostState *self = sim_self(sim, host);
        if (!self) continue;
        hash = hash_u64(hash_u64(hash_u64(hash, self->state), self->current_epoch), self->repl);
        hash = hash_u64(hash, sim_known(sim, host));
        for (HostId other = 0; other < cluster->side.nodes; other++) {
            Belief belief;
            sim_belief(sim, host, sim_host_node(sim, other), &belief);
            hash = hash_u64(hash_u64(hash, belief.epoch), belief.slots);
            hash = hash_u64(hash_u64(hash, belief.flags), belief.primary);
        }
    }
    return hash;
}

uint32_t virtual_run_to_change(Virtual *cluster, uint32_t quiet_ms)
{
    uint64_t before = fingerprint(cluster);
    uint32_t ms = 0;
    do {
        virtual_wait(&cluster->side, GLANCE_MS);
        ms += GLANCE_MS;
    } while (ms < quiet_ms && ms < QUIET_MS / 2 && fingerprint(cluster) == before);
    return ms;
}

uint32_t virtual_rest_ms(Virtual *cluster)
{
    Virtual copy = *cluster; /* what is known of connections and names, too */
    SimImage *image = sim_save(cluster->fixture.sim);
    Text now = {0}, before = {0};
    uint32_t changed = 0;
    for (uint32_t ms = 0;; ms += virtual_run_to_change(&copy, ms - changed)) {
        rest_read(&copy.side, LOOK_SHORT, &now);
        if (strcmp(text_chars(&now), text_chars(&before)) != 0) changed = ms;
        text_clear(&before);
        text_append(&before, "%s", text_chars(&now));
        if (ms >= AHEAD_MS || ms >= changed + QUIET_MS) break;
    }
    sim_load(cluster->fixture.sim, image);
    sim_image_destroy(image);
    text_deinit(&now);
    text_deinit(&before);
    return changed;
}
