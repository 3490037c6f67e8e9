/* simulated.c -- service times of a virtual node, read where redis-cli would read them: INFO
 * commandstats. */
#include "tests/real/calibrate/load.h"
#include "tests/real/replies/compare.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct Simulated {
    Ours *ours;
    uint64_t get; /* ns of a GET */
};

static bool ask_ours(void *self, const Slices *words, Text *reply)
{
    return ours_ask(self, 0, words, reply);
}

static void say(Simulated *simulated, const char *const *list, uint32_t count, Text *reply)
{
    Slices words = {0};
    for (uint32_t i = 0; i < count; i++) array_push(NULL, &words, slice_of(list[i]));
    ours_ask(simulated->ours, 0, &words, reply);
    array_deinit(NULL, &words);
}

/* What one of the calls since CONFIG RESETSTAT took, and its share of the socket. */
static uint64_t read_ns(Simulated *simulated, Slice name)
{
    static const char *const words[] = {"INFO", "commandstats"};
    char row[64];
    uint64_t calls = 1, us = 0;
    Text reply = {0};
    int size = snprintf(row, sizeof(row), "cmdstat_%.*s", (int)name.size, name.chars);
    for (int i = 0; i < size; i++)
        row[i] = (char)(row[i] >= 'A' && row[i] <= 'Z' ? row[i] + 32 : row[i]);
    say(simulated, words, 2, &reply);
    const char *at = strstr(text_chars(&reply), row);
    if (at) sscanf(strchr(at, ':'), ":calls=%" SCNu64 ",usec=%" SCNu64, &calls, &us);
    text_deinit(&reply);
    return us * 1000 / calls + load_socket_ns;
}

static uint64_t measure(Simulated *simulated, const Load *load, uint32_t size)
{
    static const char *const reset[] = {"CONFIG", "RESETSTAT"};
    Answerer server = {.self = simulated->ours, .ask = ask_ours};
    uint32_t calls = size <= 100 ? 10 : 1; /* times are told in whole us */
    LoadWords words[10];
    Text reply = {0};
    for (uint32_t i = 0; i < calls; i++) {
        if (load_fill(&server, load->type, i, size) &&
            load_words(&server, load, i, size, &words[i]))
            continue;
        fprintf(stderr, "calibrate: the virtual node refuses to prepare '%s'\n", load->command);
        exit(1);
    }
    say(simulated, reset, 2, &reply);
    for (uint32_t i = 0; i < calls; i++) ours_ask(simulated->ours, 0, &words[i].words, &reply);
    uint64_t ns = read_ns(simulated, words[0].words.items[0]);
    for (uint32_t i = 0; i < calls; i++) load_words_free(&words[i]);
    text_deinit(&reply);
    return ns;
}

Simulated *simulated_start(void)
{
    static const char *const slots[] = {"CLUSTER", "ADDSLOTSRANGE", "0", "16383"};
    static const Load get = {.type = "string", .command = "GET k"};
    Simulated *simulated = calloc(1, sizeof(*simulated));
    Text reply = {0};
    if (!simulated) abort();
    simulated->ours = ours_start(1, PROFILE_DEFAULT);
    ours_wait(simulated->ours, 100);
    say(simulated, slots, 4, &reply);
    ours_wait(simulated->ours, 5000);
    text_deinit(&reply);
    simulated->get = measure(simulated, &get, 10);
    return simulated;
}

void simulated_stop(Simulated *simulated)
{
    ours_stop(simulated->ours);
    free(simulated);
}

uint32_t simulated_ratio(Simulated *simulated, const Load *load, uint32_t size)
{
    return (uint32_t)(measure(simulated, load, size) * 100 / simulated->get);
}
