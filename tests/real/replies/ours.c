/* ours.c -- virtual nodes, and a client of each. */
#include "tests/real/replies/compare.h"
#include "tests/support/fixture.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct Ours {
    Fixture fixture;
    uint32_t connections[PAIR_NODES]; /* by host */
    uint32_t aside[PAIR_NODES];       /* 0: not opened yet */
};

static uint32_t connect_to(Ours *ours, uint32_t node)
{
    Command connect = {.kind = CMD_CONNECT, .host = (HostId)node};
    return fixture_submit(&ours->fixture, &connect);
}

Ours *ours_start(uint32_t nodes, const char *profile)
{
    Ours *ours = calloc(1, sizeof(*ours));
    FixtureConfig config = fixture_config(1, nodes, 0, 15000);
    if (!ours) abort();
    config.sim.trace_level = 0;
    fixture_choose_profile(&config, profile);
    ours->fixture = fixture_open(&config);
    for (uint32_t i = 0; i < nodes; i++) ours->connections[i] = connect_to(ours, i);
    return ours;
}

void ours_stop(Ours *ours)
{
    fixture_close(&ours->fixture);
    free(ours);
}

void ours_wait(Ours *ours, uint32_t ms)
{
    fixture_run(&ours->fixture, ms * SIM_MS);
}

static void quote(Slice word, Text *line)
{
    text_append(line, "%s\"", line->size ? " " : "");
    for (uint32_t i = 0; i < word.size; i++) {
        unsigned char byte = (unsigned char)word.chars[i];
        bool is_plain = isalnum(byte) || (byte && strchr("{}*?.:-_ ", byte));
        if (is_plain) text_append_bytes(line, &word.chars[i], 1);
        else text_append(line, "\\x%02x", byte);
    }
    text_append(line, "\"");
}

void ours_address(const Ours *ours, uint32_t node, char *ip, uint16_t *port)
{
    uint32_t number = sim_host_ip(ours->fixture.sim, (HostId)node, port);
    snprintf(ip, ADDRESS_SIZE, "%u.%u.%u.%u", number >> 24, number >> 16 & 255, number >> 8 & 255,
             number & 255);
}

bool ours_send(Sim *sim, uint32_t connection, const Slices *words, uint32_t *call)
{
    Text line = {0};
    Error err;
    for (uint32_t i = 0; i < words->count; i++) quote(words->items[i], &line);
    Command command = {
        .kind = CMD_CONN_CALL, .host = HOST_NONE, .text = slice_of(text_chars(&line))};
    command.u.number = connection;
    bool sent = sim_submit(sim, &command, call, &err);
    text_deinit(&line);
    return sent;
}

bool ours_call(Sim *sim, uint32_t connection, const Slices *words, Text *reply)
{
    uint32_t call = 0;
    text_clear(reply);
    if (!ours_send(sim, connection, words, &call)) return false;
    SimTime limit = sim_now(sim) + 10 * SIM_SEC;
    while (sim_call_status(sim, call, NULL) == CALL_PENDING && sim_now(sim) < limit)
        sim_run_until(sim, sim_now(sim) + 100 * SIM_US);
    if (sim_call_status(sim, call, NULL) != CALL_DONE) return false;
    Slice bytes = sim_call_resp(sim, call);
    text_append_bytes(reply, bytes.chars, bytes.size);
    return true;
}

bool ours_ask(Ours *ours, uint32_t node, const Slices *words, Text *reply)
{
    return ours_call(ours->fixture.sim, ours->connections[node], words, reply);
}

bool ours_ask_aside(Ours *ours, uint32_t node, const Slices *words, Text *reply)
{
    if (ours->aside[node] == 0) ours->aside[node] = connect_to(ours, node);
    return ours_call(ours->fixture.sim, ours->aside[node], words, reply);
}
