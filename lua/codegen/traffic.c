/* traffic.c -- thousands of requests of an application as one client with the same rate, mix and keys. */
#include "lua/codegen/writer.h"

#include "sim/base/bitset.h"
#include "sim/base/text/scan.h"

#include <string.h>

#define FEW    100u           /* requests that a person still reads one by one */
#define PAUSE  (10 * SIM_SEC) /* without any request: the application rested */
#define SHAPES 64u

/* Keys that differ in a number only: "order:17" is "order:" and "". */
typedef struct Shape {
    Slice before, after;
    uint64_t least, most;
    uint32_t count;
} Shape;

typedef struct Traffic {
    uint32_t count;
    SimTime first, last;
    SimSpan rested;
    uint64_t bytes; /* of the values of SET */
    WorkloadConfig config;
    Shape shapes[SHAPES];
    uint32_t shape_count;
} Traffic;

/* --- keys --- */

/* The last number of a key, and what is around it. */
static Shape shape_of(Slice key)
{
    uint32_t end = key.size;
    while (end > 0 && !scan_is_digit(key.chars[end - 1])) end--;
    uint32_t start = end;
    while (start > 0 && end - start < 9 && scan_is_digit(key.chars[start - 1])) start--;
    uint64_t number = scan_number_at(key, start, UINT64_MAX);
    if (end == 0) start = end = key.size;
    return (Shape){{key.chars, start}, {key.chars + end, key.size - end}, number, number, 1};
}

static void add_key(Traffic *traffic, Slice key)
{
    Shape shape = shape_of(key);
    for (uint32_t i = 0; i < traffic->shape_count; i++) {
        Shape *known = &traffic->shapes[i];
        if (!slice_equal(known->before, shape.before) || !slice_equal(known->after, shape.after))
            continue;
        known->count++;
        if (shape.least < known->least) known->least = shape.least;
        if (shape.most > known->most) known->most = shape.most;
        return;
    }
    if (traffic->shape_count < SHAPES) traffic->shapes[traffic->shape_count++] = shape;
}

/* Can it stand in the pattern of a workload's keys? */
static bool is_plain(Slice text)
{
    for (uint32_t i = 0; i < text.size; i++)
        if (text.chars[i] <= ' ' || text.chars[i] >= 127 || strchr("{}\"\\", text.chars[i]))
            return false;
    return text.size < WORKLOAD_KEY_SIZE / 3;
}

/* "order:{1..500}" */
static void append_keys(const Traffic *traffic, Text *out)
{
    const Shape *best = NULL;
    for (uint32_t i = 0; i < traffic->shape_count; i++) {
        const Shape *shape = &traffic->shapes[i];
        bool is_usable = is_plain(shape->before) && is_plain(shape->after);
        if (is_usable && (!best || shape->count > best->count)) best = shape;
    }
    if (!best) text_append(out, "key:{1..1000}");
    else
        text_append(out, "%.*s{%u..%u}%.*s", (int)best->before.size, best->before.chars,
                    (uint32_t)best->least, (uint32_t)best->most, (int)best->after.size,
                    best->after.chars);
}

/* --- counting --- */

static void add_verb(WorkloadConfig *config, const CommandRow *row)
{
    if (strcmp(row->name, "mset") == 0) config->msets++;
    else if (strcmp(row->name, "mget") == 0) config->mgets++;
    else if (strcmp(row->name, "del") == 0 || strcmp(row->name, "unlink") == 0) config->dels++;
    else if (row->flags & CF_READONLY) config->gets++;
    else config->sets++;
}

static void add_request(const ScriptWriter *writer, Traffic *traffic, const Asked *asked)
{
    SimTime time = asked->time;
    const Request *request = &asked->request;
    if (traffic->count++ == 0) traffic->first = traffic->last = time;
    if (time > traffic->last + PAUSE) traffic->rested += time - traffic->last;
    traffic->last = time;
    traffic->bytes += request->value_size;
    add_verb(&traffic->config, request->row);
    if (request->key_size > 0)
        add_key(traffic, (Slice){writer->recording.words.chars + request->key, request->key_size});
}

static bool is_ordinary(const Asked *asked)
{
    return asked->request.matter == MATTER_DATA && asked->answer != ANSWER_ELSEWHERE;
}

static void count_requests(const ScriptWriter *writer, Traffic *traffic)
{
    for (uint32_t i = 0; i < writer->recording.asked.count; i++)
        if (is_ordinary(&writer->recording.asked.items[i]))
            add_request(writer, traffic, &writer->recording.asked.items[i]);
}

/* Weights as per cent; what is there at all has one at least. */
static void simplify(WorkloadConfig *config, uint32_t count)
{
    uint32_t *const weights[] = {&config->sets, &config->gets, &config->msets, &config->mgets,
                                 &config->dels};
    for (size_t i = 0; i < ARRAY_LENGTH(weights); i++) {
        uint64_t percent = ((uint64_t)*weights[i] * 100 + count / 2) / count;
        if (*weights[i] > 0) *weights[i] = percent > 0 ? (uint32_t)percent : 1;
    }
    if (config->gets + config->msets + config->mgets + config->dels == 0) config->sets = 1;
}

/* --- telling --- */

static void finish_config(Traffic *traffic)
{
    WorkloadConfig *config = &traffic->config;
    SimSpan worked = traffic->last - traffic->first - traffic->rested;
    uint64_t rate = worked > 0 ? ((uint64_t)traffic->count * SIM_SEC + worked / 2) / worked : 1;
    uint32_t sets = config->sets;
    config->rate = rate < 1 ? 1 : rate > WORKLOAD_RATE_MAX ? WORKLOAD_RATE_MAX : (uint32_t)rate;
    if (sets > 0 && traffic->bytes / sets > 20)
        config->value_least = config->value_most =
            (uint32_t)(traffic->bytes / sets < WORKLOAD_VALUE_MAX ? traffic->bytes / sets
                                                                  : WORKLOAD_VALUE_MAX);
    simplify(config, traffic->count);
}

static void tell_rest(ScriptWriter *writer, SimTime time, const char *what)
{
    writer_begin(writer, time, time);
    text_append(&writer->text, "find(\"application\"):%s()", what);
    writer_end(writer);
}

/* When the application rested, and when it ended. */
static void tell_rests(ScriptWriter *writer, const Traffic *traffic)
{
    SimTime last = traffic->first;
    for (uint32_t i = 0; i < writer->recording.asked.count && traffic->rested > 0; i++) {
        const Asked *asked = &writer->recording.asked.items[i];
        if (!is_ordinary(asked)) continue;
        if (asked->time > last + PAUSE) {
            tell_rest(writer, last, "stop");
            tell_rest(writer, asked->time, "go");
        }
        last = asked->time;
    }
    tell_rest(writer, traffic->last, "stop");
}

void traffic_plan(ScriptWriter *writer)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < writer->recording.asked.count; i++)
        count += is_ordinary(&writer->recording.asked.items[i]);
    writer->is_summed = count > FEW;
}

void emit_traffic(ScriptWriter *writer)
{
    Traffic traffic = {.config = {.refresh = true,
                                  .timeout = SIM_SEC,
                                  .pause = 100 * SIM_MS,
                                  .attempts = 5,
                                  .several = 3}};
    Text keys = {0};
    if (!writer->is_summed) return;
    count_requests(writer, &traffic);
    uint32_t reads = traffic.config.gets + traffic.config.mgets;
    finish_config(&traffic);
    append_keys(&traffic, &keys);
    writer_begin(writer, traffic.first, traffic.first);
    text_append(&writer->text,
                "-- An application sent %u requests, %u of them reads. This client sends at the "
                "same rate.\n",
                traffic.count, reads);
    HostId node = writer->recording.callers.items[writer->recording.asked.items[0].conn].host;
    line_workload(writer, node, "application", (Slice){keys.chars, keys.size}, &traffic.config,
                  &writer->text);
    text_append(&writer->text, " }");
    writer_end(writer);
    tell_rests(writer, &traffic);
    text_deinit(&keys);
}
