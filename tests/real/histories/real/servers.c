/* servers.c -- the side of the real servers. */
#include "tests/real/histories/real/real.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>

uint64_t clock_ms(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

static bool server_runs(Side *side, uint32_t node)
{
    return real_runs(((Servers *)side)->reals[node]);
}

static bool server_connect(Side *side, uint32_t node, Line line)
{
    Servers *servers = (Servers *)side;
    Real *real = servers->reals[node];
    return wire_open(&servers->wires[node][line], real_ip(real), real_port(real));
}

static bool server_ask(Side *side, uint32_t node, Line line, const Slices *words, Text *reply)
{
    Wire *wire = &((Servers *)side)->wires[node][line];
    if (wire_ask(wire, words, reply)) return true;
    wire_close(wire);
    return false;
}

static bool server_send(Side *side, uint32_t node, Line line, const Slices *words)
{
    return wire_send(&((Servers *)side)->wires[node][line], words);
}

static bool server_glance(Side *side, uint32_t node, Line line, Text *replies)
{
    Wire *wire = &((Servers *)side)->wires[node][line];
    char byte;
    wire_glance(wire, replies);
    ssize_t size = recv(wire->socket, &byte, 1, MSG_PEEK | MSG_DONTWAIT);
    return size > 0 || (size < 0 && errno == EAGAIN);
}

static void server_deed(Side *side, uint32_t node, Deed deed)
{
    Servers *servers = (Servers *)side;
    Real *real = servers->reals[node];
    switch (deed) {
    case DEED_START: real_run(real, NULL); break; /* CONFIG REWRITE may have changed it */
    case DEED_KILL: real_signal(real, SIGKILL); break;
    case DEED_STOP: real_signal(real, SIGSTOP); break;
    case DEED_CONTINUE: real_signal(real, SIGCONT); break;
    case DEED_MOVE:
        snprintf(side->names.ips[node], ADDRESS_SIZE, "127.0.1.%u", side->moves);
        real_move(real, side->names.ips[node]);
        real_run(real, NULL);
        break;
    case DEED_WIPE:
        real_wipe(real);
        real_run(real, NULL);
        break;
    case DEED_CLOSE: kill(servers->relays[node], SIGSTOP); break;
    case DEED_OPEN: kill(servers->relays[node], SIGCONT); break;
    case DEED_COUNT: break;
    }
}

static void server_wait(Side *side, uint32_t ms)
{
    (void)side;
    poll(NULL, 0, (int)ms);
}

static const SideKind kind = {.open = server_connect,
                              .ask = server_ask,
                              .send = server_send,
                              .glance = server_glance,
                              .deed = server_deed,
                              .runs = server_runs,
                              .wait = server_wait};

static bool write_nodes(const Servers *servers, const Story *story, uint32_t node)
{
    char path[256];
    Text text = {0};
    snprintf(path, sizeof(path), "%s/nodes.conf", real_directory(servers->reals[node]));
    FILE *file = fopen(path, "w");
    if (!file) return false;
    story_nodes_conf(story, &servers->side.names, node, &text);
    bool written = fputs(text_chars(&text), file) >= 0;
    text_deinit(&text);
    return fclose(file) == 0 && written;
}

static bool closes_its_bus(const Story *story, uint32_t node)
{
    const char act[] = {(char)('A' + node), ' ', 'c', 'l', 'o', 's', 'e', 's', '\0'};
    for (uint32_t i = 0; i < story->steps.count; i++)
        if (strstr(story->steps.items[i].acts, act)) return true;
    return false;
}

/* Others reach its bus through a relay, and it says so. */
static bool put_relay(Servers *servers, uint32_t node, Text *conf)
{
    uint16_t port = 0;
    servers->relays[node] = relay_start(real_bus(servers->reals[node]), &port);
    snprintf(servers->side.names.buses[node], sizeof(servers->side.names.buses[node]), "%u", port);
    text_append(conf, "cluster-announce-bus-port %u\n", port);
    return servers->relays[node] > 0;
}

bool servers_open(Servers *servers, const Story *story, const Site *site)
{
    uint32_t nodes = story->primaries + story->replicas;
    Names *names = &servers->side.names;
    Text confs[STORY_NODES_MAX] = {{0}};
    *servers = (Servers){.side = {.kind = &kind, .nodes = nodes}};
    names->nodes = nodes;
    if (!real_choose_profile(story->profile)) return false;
    real_choose_ports(site->port);
    for (uint32_t i = 0; i < nodes; i++) {
        for (int line = 0; line < LINE_COUNT; line++) servers->wires[i][line] = WIRE_CLOSED;
        servers->reals[i] = real_prepare(site->folder);
        if (!servers->reals[i]) return false;
        story_id(story, i, names->ids[i]);
        snprintf(names->ips[i], ADDRESS_SIZE, "127.0.0.1");
        snprintf(names->ports[i], sizeof(names->ports[i]), "%u", real_port(servers->reals[i]));
        snprintf(names->buses[i], sizeof(names->buses[i]), "%u", real_bus(servers->reals[i]));
        text_append(&confs[i], "cluster-node-timeout %d\nrepl-diskless-sync-delay 0\n%s",
                    STORY_TIMEOUT, text_chars(&story->conf));
        if (closes_its_bus(story, i) && !put_relay(servers, i, &confs[i])) return false;
    }
    for (uint32_t i = 0; i < nodes; i++)
        if (!write_nodes(servers, story, i)) return false;
    bool started = true;
    for (uint32_t i = 0; i < nodes; i++) {
        started &= real_run(servers->reals[i], text_chars(&confs[i]));
        text_deinit(&confs[i]);
    }
    return started;
}

void servers_logs(const Servers *servers, Text *out)
{
    for (uint32_t i = 0; i < servers->side.nodes; i++) {
        char path[256], line[1024];
        snprintf(path, sizeof(path), "%s/log", real_directory(servers->reals[i]));
        FILE *file = fopen(path, "r");
        if (!file) continue;
        while (fgets(line, sizeof(line), file)) text_append(out, "%c %s", 'A' + (int)i, line);
        fclose(file);
    }
}

void servers_close(Servers *servers)
{
    for (uint32_t i = 0; i < servers->side.nodes; i++) {
        for (int line = 0; line < LINE_COUNT; line++) wire_close(&servers->wires[i][line]);
        real_stop(servers->reals[i]);
        relay_stop(servers->relays[i]);
    }
}
