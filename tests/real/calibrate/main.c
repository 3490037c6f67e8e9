/* main.c -- `make calibrate`: what commands cost on a real redis-server beside a GET, and what they
 * cost in the simulator.
 *
 * Measured is the time that the server's main thread has spent on a processor, so that other
 * processes on the machine disturb little; small commands come from many clients at once, as in
 * redis-benchmark, and the median of several rounds counts. Prints the file again with today's
 * ratios; lines whose two ratios are far apart are marked. */
#include "tests/real/calibrate/load.h"
#include "tests/real/replies/compare.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define CLIENTS 50
#define ROUNDS  7

typedef struct Bench {
    Real *real;
    Wire wires[CLIENTS];
} Bench;

static bool ask_real(void *self, const Slices *words, Text *reply)
{
    return real_ask(self, words, reply);
}

/* The server has gone back to sleep by then. */
static uint64_t cpu_ns(const Bench *bench)
{
    poll(NULL, 0, 2);
    return real_cpu_ns(bench->real);
}

static int compare_numbers(const void *a, const void *b)
{
    const uint64_t *one = a, *other = b;
    return (*one > *other) - (*one < *other);
}

/* On a busy machine a long command may take a minute. A reply that nobody takes would be that of the next command. */
static void take_reply(Wire *wire, const Load *load, Text *reply)
{
    for (int i = 0; i < 12; i++)
        if (wire_take(wire, reply)) return;
    fprintf(stderr, "calibrate: no reply to '%s'\n", load->command);
    exit(1);
}

/* One command from each of so many clients. */
static uint64_t round_ns(Bench *bench, const Load *load, uint32_t size, uint32_t clients)
{
    Answerer server = {.self = bench->real, .ask = ask_real, .scatters = true};
    LoadWords words[CLIENTS];
    Text reply = {0};
    for (uint32_t i = 0; i < clients; i++) {
        if (load_fill(&server, load->type, i, size) &&
            load_words(&server, load, i, size, &words[i]))
            continue;
        fprintf(stderr, "calibrate: redis-server refuses to prepare '%s'\n", load->command);
        exit(1);
    }
    uint64_t before = cpu_ns(bench);
    for (uint32_t i = 0; i < clients; i++) wire_send(&bench->wires[i], &words[i].words);
    for (uint32_t i = 0; i < clients; i++) take_reply(&bench->wires[i], load, &reply);
    uint64_t spent = cpu_ns(bench) - before;
    if (text_chars(&reply)[0] == '-') fprintf(stderr, "%s: %s", load->command, text_chars(&reply));
    for (uint32_t i = 0; i < clients; i++) load_words_free(&words[i]);
    text_deinit(&reply);
    return spent / clients;
}

static uint64_t real_ns(Bench *bench, const Load *load, uint32_t size)
{
    uint64_t rounds[ROUNDS];
    uint32_t clients = size <= 100 ? CLIENTS : 1, count = ROUNDS;
    for (uint32_t i = 0; i < count; i++) rounds[i] = round_ns(bench, load, size, clients);
    qsort(rounds, count, sizeof(rounds[0]), compare_numbers);
    return rounds[count / 2];
}

/* Measured anew beside each line: how fast a machine is changes with what else it does. The first
 * rounds after a pause are slow, so they do not count. */
static uint64_t get_ns(Bench *bench)
{
    static const Load get = {.type = "string", .command = "GET k"};
    real_ns(bench, &get, 10);
    return real_ns(bench, &get, 10);
}

static void print_head(void)
{
    printf("# Service times of commands as ratios to a GET of ten bytes, on redis-server 7.0.15: "
           "for a value of 1, 100, 10,000 and\n"
           "# 100,000 elements (or bytes). Made by `make calibrate`; load.h tells what the words "
           "mean.\n");
}

int main(int argc, char **argv)
{
    static Load loads[LOADS_MAX];
    Bench bench = {.real = real_prepare("/tmp")};
    uint32_t count = argc == 2 ? load_read(argv[1], loads) : 0;
    if (count == 0) {
        fprintf(stderr, "usage: calibrate FILE (tests/real/calibrate/ratios.txt)\n");
        return 2;
    }
    if (!bench.real || !real_run(bench.real, "cluster-enabled no\n")) return 1;
    for (int i = 0; i < CLIENTS; i++) {
        bench.wires[i] = WIRE_CLOSED;
        if (!wire_open(&bench.wires[i], real_ip(bench.real), real_port(bench.real))) return 1;
    }
    Simulated *simulated = simulated_start();
    print_head();
    for (uint32_t i = 0; i < count; i++) {
        printf("%-6s | %-28s |", loads[i].type, loads[i].command);
        uint32_t ours[LOAD_SIZES];
        uint64_t unit = get_ns(&bench);
        for (int s = 0; s < LOAD_SIZES; s++) {
            uint64_t ratio = real_ns(&bench, &loads[i], load_sizes[s]) * 100 / unit;
            ours[s] = simulated_ratio(simulated, &loads[i], load_sizes[s]);
            printf(" %.2f", (double)ratio / 100);
        }
        printf("  # simulated:");
        for (int s = 0; s < LOAD_SIZES; s++) printf(" %.2f", (double)ours[s] / 100);
        printf("\n");
        fflush(stdout);
    }
    simulated_stop(simulated);
    for (int i = 0; i < CLIENTS; i++) wire_close(&bench.wires[i]);
    real_stop(bench.real);
    return 0;
}
