/* virtual.c -- the side of the virtual nodes. */
#include "tests/real/histories/histories.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define QUIET_MS  5600 /* nothing keeps still longer before it acts: replicas migrate after 5 s */
#define AHEAD_MS  14000
#define GLANCE_MS 100

static bool virtual_runs(Side *side, uint32_t node)
{
    Virtual *cluster = (Virtual *)side;
    ProcessStatus status = sim_host_status(cluster->fixture.sim, (HostId)node);
    return status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN;
}

static bool virtual_connect(Side *side, uint32_t node, Line line)
{
    Virtual *cluster = (Virtual *)side;
    Command connect = {.kind = CMD_CONNECT, .host = (HostId)node};
    cluster->connections[node][line] = fixture_submit(&cluster->fixture, &connect);
    return true;
}

static bool virtual_ask(Side *side, uint32_t node, Line line, const Slices *words, Text *reply)
{
    Virtual *cluster = (Virtual *)side;
    return ours_call(cluster->fixture.sim, cluster->connections[node][line], words, reply);
}

static bool virtual_send(Side *side, uint32_t node, const Slices *words)
{
    Virtual *cluster = (Virtual *)side;
    return ours_send(cluster->fixture.sim, cluster->connections[node][LINE_WAITING], words,
                     &cluster->calls[node]);
}

static bool virtual_glance(Side *side, uint32_t node, Text *reply)
{
    Virtual *cluster = (Virtual *)side;
    CallStatus status = sim_call_status(cluster->fixture.sim, cluster->calls[node], NULL);
    text_clear(reply);
    if (status != CALL_DONE) return status == CALL_PENDING;
    Slice bytes = sim_call_resp(cluster->fixture.sim, cluster->calls[node]);
    text_append_bytes(reply, bytes.chars, bytes.size);
    return true;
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
    side_deinit(&cluster->side);
}

uint32_t virtual_rest_ms(Virtual *cluster)
{
    Virtual copy = *cluster; /* what is known of connections and names, too */
    SimImage *image = sim_save(cluster->fixture.sim);
    Text now = {0}, before = {0};
    uint32_t changed = 0;
    copy.side.old.items = NULL; /* its own */
    copy.side.old.count = copy.side.old.capacity = 0;
    for (uint32_t i = 0; i < cluster->side.old.count; i++)
        array_push(NULL, &copy.side.old, cluster->side.old.items[i]);
    for (uint32_t ms = 0; ms < AHEAD_MS && ms < changed + QUIET_MS; ms += GLANCE_MS) {
        rest_read(&copy.side, LOOK_SHORT, &now);
        if (strcmp(text_chars(&now), text_chars(&before)) != 0) changed = ms;
        text_clear(&before);
        text_append(&before, "%s", text_chars(&now));
        virtual_wait(&copy.side, GLANCE_MS);
    }
    sim_load(cluster->fixture.sim, image);
    sim_image_destroy(image);
    side_deinit(&copy.side);
    text_deinit(&now);
    text_deinit(&before);
    return changed;
}
