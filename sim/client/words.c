/* words.c -- what an operation says to the cluster: a command with one key or several. Keys in
 * different slots cannot go with one command; libraries differ in what they do then (policy.h). */
#include "sim/client/workload_internal.h"

#include <inttypes.h>

uint32_t workload_key_count(const Workload *workload, const Op *op)
{
    return op->kind == OP_SET || op->kind == OP_GET ? 1 : workload->config.several;
}

/* "user:7", then "user:7:2": with a tag, as in "{user:7}", they share a slot. */
void workload_key(const Workload *workload, const Op *op, uint32_t key, Text *out)
{
    text_wrote(out, keys_text(&workload->keys, op->key, text_room(out, KEY_TEXT_SIZE)));
    if (key > 0) text_append(out, ":%" PRIu32, key + 1);
}

/* Unique: an operation has a number below 2^36. */
uint64_t workload_value(const Op *op, uint32_t key)
{
    return op->kind == OP_DEL ? 0 : op->value + ((uint64_t)key << 36);
}

/* Digits, and as many dots as the size wants. */
static void append_value(const Workload *workload, const Op *op, uint32_t key, uint32_t size,
                         Text *out)
{
    static const char dots[] = "................................................................";
    uint32_t first = out->size;
    (void)workload;
    text_append(out, "%" PRIu64, workload_value(op, key));
    while (out->size - first < size) {
        uint32_t left = size - (out->size - first);
        text_append_bytes(out, dots, left < sizeof(dots) - 1 ? left : sizeof(dots) - 1);
    }
}

static uint32_t draw_size(Workload *workload)
{
    const WorkloadConfig *config = &workload->config;
    if (config->value_most <= config->value_least) return config->value_least;
    return config->value_least +
           rng_below(&workload->rng, config->value_most - config->value_least + 1);
}

/* One request for those keys of the operation whose bits are set. */
static void write_request(Workload *workload, uint32_t place, uint32_t keys)
{
    static const char *const names[] = {"SET", "GET", "MSET", "MGET", "DEL"};
    Request *request = &workload->requests.items[place];
    const Op *op = &workload->ops.items[request->op];
    Text *scratch = &workload->scratch;
    uint32_t ends[2 * WORKLOAD_SEVERAL], count = 0;
    Slice words[1 + 2 * WORKLOAD_SEVERAL] = {slice_of(names[op->kind])};
    bool has_values = op->kind == OP_SET || op->kind == OP_MSET;

    text_clear(scratch);
    for (uint32_t key = 0; key < WORKLOAD_SEVERAL; key++) {
        if (!(keys >> key & 1)) continue;
        workload_key(workload, op, key, scratch);
        ends[count++] = scratch->size;
        if (!has_values) continue;
        append_value(workload, op, key, draw_size(workload), scratch);
        ends[count++] = scratch->size;
    }
    for (uint32_t i = 0; i < count; i++) {
        uint32_t first = i > 0 ? ends[i - 1] : 0;
        words[i + 1] = (Slice){scratch->chars + first, ends[i] - first};
    }
    request->keys = keys;
    request->is_read = op->kind == OP_GET || op->kind == OP_MGET;
    resp_request(&request->bytes, words, count + 1);
}

static uint16_t slot_of_key(Workload *workload, const Op *op, uint32_t key)
{
    text_clear(&workload->scratch);
    workload_key(workload, op, key, &workload->scratch);
    return keyslot_of(text_chars(&workload->scratch), workload->scratch.size);
}

uint32_t workload_say(Workload *workload, uint32_t number, uint32_t places[WORKLOAD_SEVERAL])
{
    const Op *op = &workload->ops.items[number];
    uint32_t count = workload_key_count(workload, op), all = (1u << count) - 1;
    PolicyApart apart = op->kind == OP_DEL ? workload->policy->dels : workload->policy->several;
    uint16_t slots[WORKLOAD_SEVERAL];
    bool together = true;
    for (uint32_t key = 0; key < count; key++) {
        slots[key] = slot_of_key(workload, op, key);
        together = together && slots[key] == slots[0];
    }
    if (!together && apart == APART_REFUSED) return 0;
    uint32_t made = 0;
    for (uint32_t done = 0, key = 0; key < count; key++) {
        uint32_t same = together || apart == APART_SENT ? all : 0;
        if (done >> key & 1) continue;
        for (uint32_t other = key; other < count; other++)
            if (slots[other] == slots[key]) same |= 1u << other;
        places[made] = workload_new_request(workload, number, slots[key]);
        write_request(workload, places[made++], same);
        done |= same;
    }
    return made;
}
