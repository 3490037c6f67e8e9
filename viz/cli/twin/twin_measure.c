/* twin_measure.c -- see twin_measure.h. Each step writes a batch of commands for every primary that still needs it, and
 * reads the replies. */
#include "viz/cli/twin/twin_measure.h"

#include "sim/base/text/scan.h"
#include "sim/config/rule.h"
#include "sim/twin/account.h"
#include "sim/twin/data.h"
#include "sim/twin/slot_sizes.h"
#include "viz/os/progress.h"

#include <stdlib.h>

constexpr uint32_t GROUP = 16; /* the primaries that are measured together */
constexpr uint32_t STATS_SLOTS = 1024;

typedef struct Sample {
    uint32_t keys, slot_keys; /* the most of a primary, and of one slot */
    uint32_t timeouts;        /* how many of them its sizes may take */
} Sample;

static constexpr Sample FIRST_SAMPLE = {20'000, 1'000, 1};
/* If that leaves memory unexplained, a primary with few enough keys for the timeout has all of them measured. */
static constexpr Sample ALL_KEYS = {UINT32_MAX, 10'000, 6};
constexpr uint64_t ALL_KEYS_PER_SECOND = 40'000;

typedef enum Step : uint8_t { STEP_STATS, STEP_COUNTS, STEP_NAMES, STEP_SIZES, STEP_COUNT } Step;

static const char *const step_commands[STEP_COUNT] = {
    "CLUSTER SLOT-STATS", "CLUSTER COUNTKEYSINSLOT", "CLUSTER GETKEYSINSLOT", "MEMORY USAGE"};

typedef struct SlotCount {
    uint16_t slot;
    uint64_t keys;
} SlotCount;

typedef struct Primary {
    uint32_t index; /* in the twin */
    TwinNode *node;
    SlotMeasurement measured;
    ARRAY_OF(uint16_t) asked; /* the slot of each command of the batch */
    bool has_counts, is_done;
} Primary;

typedef struct Measuring {
    const RedisCli *cli;
    Progress progress;
    uint32_t done, total; /* nodes */
    uint32_t count;
    Primary primaries[GROUP];
    CliBatch batches[GROUP];
    TwinSet refused[STEP_COUNT], late[STEP_COUNT];
} Measuring;

/* --- replies --- */

/* Removes the first line from *text. Returns false if there is none. */
static bool take_line(Slice *text, Slice *line)
{
    if (text->size == 0) return false;
    *line = (Slice){text->chars, scan_until(*text, 0, "\n")};
    *text = scan_from(*text, line->size + 1);
    if (line->size > 0 && line->chars[line->size - 1] == '\r') line->size--;
    return true;
}

/* Removes the first field from a line of CSV. A string keeps its quotes, with which redis-cli reads it too. */
static Slice take_field(Slice *line)
{
    uint32_t at = 0;
    for (bool is_quoted = false; at < line->size && (is_quoted || line->chars[at] != ','); at++) {
        if (line->chars[at] == '"') is_quoted = !is_quoted;
        else if (line->chars[at] == '\\' && at + 1 < line->size) at++;
    }
    Slice field = {line->chars, at};
    *line = scan_from(*line, at < line->size ? at + 1 : at);
    return field;
}

static bool read_amount(Slice field, uint64_t most, uint64_t *amount)
{
    int64_t number;
    if (!slice_integer(field, &number) || number < 0 || (uint64_t)number > most) return false;
    *amount = (uint64_t)number;
    return true;
}

/* Sends the batches, and notes the primaries that have refused a command or not answered all. */
static void send(Measuring *self, Step step, uint32_t timeouts)
{
    progress_count(&self->progress, self->done, self->total, "nodes measured", step_commands[step]);
    redis_cli_send_batches(self->cli, self->batches, self->count, timeouts * self->cli->timeout_s);
    for (uint32_t i = 0; i < self->count; i++) {
        Slice replies = slice_of(text_chars(&self->batches[i].replies)), line;
        uint32_t count = 0, index = self->primaries[i].index;
        bool is_refused = false;
        for (; take_line(&replies, &line); count++) is_refused |= scan_starts(line, "ERROR");
        if (is_refused) bitset_add(self->refused[step].bits, index);
        else if (count < self->primaries[i].asked.count) bitset_add(self->late[step].bits, index);
        text_clear(&self->batches[i].commands);
    }
}

static bool has_all_replies(const Measuring *self, Step step, const Primary *primary)
{
    return primary->asked.count > 0 && !bitset_has(self->refused[step].bits, primary->index) &&
           !bitset_has(self->late[step].bits, primary->index);
}

/* --- the number of keys --- */

/* A reply has the number of each slot, followed by pairs of a name and a value. */
static void read_stats(Primary *primary, Slice replies)
{
    uint64_t slot = 0;
    for (Slice line; take_line(&replies, &line);) {
        while (line.size > 0) {
            Slice name = take_field(&line);
            if (read_amount(name, SLOT_COUNT - 1, &slot)) continue;
            Slice value = take_field(&line);
            if (slice_is(name, "\"key-count\""))
                read_amount(value, PLACEHOLDER_KEYS_MAX, &primary->measured.keys[slot]);
            if (slice_is(name, "\"memory-bytes\""))
                primary->is_done |=
                    read_amount(value, PLACEHOLDER_MEMORY_MAX, &primary->measured.memory[slot]);
        }
    }
}

static void ask_stats(Measuring *self)
{
    for (uint32_t i = 0; i < self->count; i++) {
        Rules rules = rules_of_release(self->primaries[i].node->release);
        for (uint32_t slot = 0; rule_on(&rules, RULE_SLOT_STATS) && slot < SLOT_COUNT;
             slot += STATS_SLOTS) {
            text_append(&self->batches[i].commands, "%s SLOTSRANGE %u %u\n",
                        step_commands[STEP_STATS], slot, slot + STATS_SLOTS - 1);
            array_push(nullptr, &self->primaries[i].asked, (uint16_t)slot);
        }
    }
    send(self, STEP_STATS, 1);
    for (uint32_t i = 0; i < self->count; i++) {
        Primary *primary = &self->primaries[i];
        primary->has_counts = has_all_replies(self, STEP_STATS, primary);
        if (primary->has_counts)
            read_stats(primary, slice_of(text_chars(&self->batches[i].replies)));
    }
}

static void ask_counts(Measuring *self)
{
    for (uint32_t i = 0; i < self->count; i++) {
        Primary *primary = &self->primaries[i];
        array_clear(&primary->asked);
        for (uint32_t slot = 0; !primary->has_counts && slot < SLOT_COUNT; slot++) {
            if (!bitset_has(primary->node->slots, slot)) continue;
            text_append(&self->batches[i].commands, "%s %u\n", step_commands[STEP_COUNTS], slot);
            array_push(nullptr, &primary->asked, (uint16_t)slot);
        }
    }
    send(self, STEP_COUNTS, 1);
    for (uint32_t i = 0; i < self->count; i++) {
        Primary *primary = &self->primaries[i];
        Slice replies = slice_of(text_chars(&self->batches[i].replies)), line;
        if (!has_all_replies(self, STEP_COUNTS, primary)) continue;
        primary->has_counts = true;
        for (uint32_t k = 0; k < primary->asked.count && take_line(&replies, &line); k++)
            read_amount(line, PLACEHOLDER_KEYS_MAX,
                        &primary->measured.keys[primary->asked.items[k]]);
    }
}

/* --- a sample of the keys --- */

static int compare_counts(const void *left, const void *right)
{
    const SlotCount *a = left, *b = right;
    return a->keys != b->keys ? (a->keys < b->keys ? 1 : -1) : a->slot - b->slot;
}

/* The fullest slots come first, because the timeout can end the batch. */
static void write_names(Primary *primary, Sample sample, Text *commands)
{
    ARRAY_OF(SlotCount) counts = {};
    uint64_t total = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        uint64_t keys = primary->measured.keys[slot];
        if (keys > 0) array_push(nullptr, &counts, ((SlotCount){(uint16_t)slot, keys}));
        total += keys;
    }
    if (counts.count > 0) qsort(counts.items, counts.count, sizeof(*counts.items), compare_counts);
    for (uint32_t i = 0; i < counts.count; i++) {
        uint64_t share = counts.items[i].keys;
        if (total > sample.keys) share = (share * sample.keys + total / 2) / total;
        share = share < 1 ? 1 : share > sample.slot_keys ? sample.slot_keys : share;
        text_append(commands, "%s %u %u\n", step_commands[STEP_NAMES], counts.items[i].slot,
                    (unsigned)share);
        array_push(nullptr, &primary->asked, counts.items[i].slot);
    }
    array_deinit(nullptr, &counts);
}

/* Writes a command for each name in the replies. The server estimates a collection from some of its elements. */
static void write_sizes(Primary *primary, CliBatch *batch)
{
    typeof(primary->asked) slots = primary->asked;
    Slice replies = slice_of(text_chars(&batch->replies)), line;
    primary->asked = (typeof(slots)){};
    for (uint32_t i = 0; i < slots.count && take_line(&replies, &line); i++) {
        while (scan_starts(line, "\"")) {
            Slice name = take_field(&line);
            text_append(&batch->commands, "%s %.*s SAMPLES 20\n", step_commands[STEP_SIZES],
                        (int)name.size, name.chars);
            array_push(nullptr, &primary->asked, slots.items[i]);
        }
    }
    array_deinit(nullptr, &slots);
}

static void read_sizes(Primary *primary, Slice replies)
{
    Slice line;
    array_clear(&primary->measured.samples);
    for (uint32_t i = 0; i < primary->asked.count && take_line(&replies, &line); i++) {
        KeySample sample = {.slot = primary->asked.items[i]};
        if (read_amount(line, PLACEHOLDER_MEMORY_MAX, &sample.bytes))
            array_push(nullptr, &primary->measured.samples, sample);
    }
}

/* Gives the node the ranges of the measurement so far, unless those that it has leave less unknown. */
static void estimate(Primary *primary)
{
    TwinNode *node = primary->node;
    DataRanges ranges = {};
    uint64_t unmeasured =
        slot_sizes_estimate(&primary->measured, node->slots, &node->size, &ranges);
    if (ranges.count > 0 && (node->ranges.count == 0 || unmeasured < node->size.unmeasured)) {
        array_deinit(nullptr, &node->ranges);
        node->ranges = ranges;
        node->size.unmeasured = unmeasured;
    } else {
        array_deinit(nullptr, &ranges);
    }
    primary->is_done |= unmeasured == 0;
}

static void take_sample(Measuring *self, Sample sample)
{
    for (uint32_t i = 0; i < self->count; i++) {
        Primary *primary = &self->primaries[i];
        array_clear(&primary->asked);
        if (primary->has_counts && !primary->is_done)
            write_names(primary, sample, &self->batches[i].commands);
    }
    send(self, STEP_NAMES, 1);
    for (uint32_t i = 0; i < self->count; i++) write_sizes(&self->primaries[i], &self->batches[i]);
    send(self, STEP_SIZES, sample.timeouts);
    for (uint32_t i = 0; i < self->count; i++) {
        Primary *primary = &self->primaries[i];
        read_sizes(primary, slice_of(text_chars(&self->batches[i].replies)));
        if (primary->measured.samples.count > 0) estimate(primary);
        primary->is_done |= primary->measured.samples.count == 0 ||
                            primary->node->size.keys > ALL_KEYS_PER_SECOND * self->cli->timeout_s;
    }
}

/* --- all primaries --- */

static void measure_group(Measuring *self)
{
    ask_stats(self);
    ask_counts(self);
    for (uint32_t i = 0; i < self->count; i++)
        if (self->primaries[i].has_counts) estimate(&self->primaries[i]);
    take_sample(self, FIRST_SAMPLE);
    take_sample(self, ALL_KEYS);
    for (uint32_t i = 0; i < self->count; i++) {
        array_deinit(nullptr, &self->primaries[i].asked);
        array_deinit(nullptr, &self->primaries[i].measured.samples);
        text_deinit(&self->batches[i].commands);
        text_deinit(&self->batches[i].replies);
    }
    self->count = 0;
}

/* Notes a failed step only for the nodes whose data has remained unknown. A reply is not quoted: it can name a key. */
static void note_failure(Twin *twin, TwinSet nodes, Step step, bool is_late)
{
    Text after = {};
    for (uint32_t i = 0; i < twin->nodes.count; i++)
        if (data_is_measured(&twin->nodes.items[i])) bitset_remove(nodes.bits, i);
    text_append(&after, ", because %s %s", step_commands[step],
                is_late ? "did not finish in time; raise --timeout"
                        : "was refused; allow it for this user, with read access to the keys");
    account_nodes(twin, TWIN_ASSUMED, "an incomplete measurement of ", &nodes, text_chars(&after));
    text_deinit(&after);
}

void twin_measure(const RedisCli *cli, const TwinContacts *contacts, Twin *twin)
{
    Measuring *self = mem_alloc(nullptr, sizeof(*self));
    self->progress = progress_begin();
    self->total = contacts->count;
    self->cli = cli;
    for (uint32_t i = 0; i < contacts->count; i++) {
        uint32_t index = twin_find(twin, contacts->items[i].id);
        TwinNode *node = index == TWIN_NO_NODE ? nullptr : &twin->nodes.items[index];
        if (node && node->size.keys > 0 &&
            bitset_count(node->slots, ARRAY_LENGTH(node->slots)) > 0) {
            self->batches[self->count] = (CliBatch){.endpoint = contacts->items[i].endpoint};
            self->primaries[self->count++] = (Primary){.index = index, .node = node};
        }
        if (self->count < GROUP && i + 1 < contacts->count) continue;
        measure_group(self);
        self->done = i + 1;
    }
    progress_clear(&self->progress);
    for (Step step = STEP_COUNTS; step < STEP_COUNT; step++) {
        note_failure(twin, self->refused[step], step, false);
        note_failure(twin, self->late[step], step, true);
    }
    data_note_slots(twin);
    mem_free(nullptr, self, sizeof(*self));
}
