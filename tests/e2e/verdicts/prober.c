/* prober.c -- plays a scenario, sends real requests to copies of its cluster, and prints the replies as JSON, from
 * which findings.py judges the run.
 *
 *     prober FILE SEED SECONDS [NAME=VALUE...]
 *
 * A copy runs on for at most SECONDS after the end, to show whether the cluster recovers.
 *
 * This program must not use sim/analysis, or what the simulator observes about conditions, losses and service. It knows
 * the replies of the servers, what the clients and tools were told, which processes run, and the network's faults. */
#include "lua/run/runner.h"
#include "sim/base/bitset.h"
#include "sim/base/keyslot.h"
#include "sim/base/resp/resp.h"
#include "sim/store/keyspace.h"
#include "sim/trace/record.h"
#include "sim/world/branch.h"
#include "tests/e2e/verdicts/requests.h"
#include "tests/support/script_run.h"

#include <cjson/cJSON.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define INTERVAL    (SIM_SEC / 2)
#define SLOW_REPLY  (100 * SIM_MS) /* a slower reply may count as an outage */
#define REPLY_LIMIT SIM_SEC        /* a request without a reply by then has failed */
#define RETRIES_END (8 * SIM_SEC)  /* a client has given up any request after this time */
#define BATCH       512u           /* so that the requests hardly add to a server's memory */
#define OWN_RULES   900000u        /* the first ID of the network faults that this program adds */

typedef struct Slots {
    uint64_t words[SLOT_COUNT / 64];
} Slots;

/* What the running servers say about themselves. */
typedef struct Survey {
    HostId owner[SLOT_COUNT]; /* of the servers that claim the slot, that with the highest epoch */
    uint64_t epoch[PROBE_HOSTS_MAX];
    Slots open;
} Survey;

typedef struct Failures {
    Slots failed[2]; /* by reads and by writes: an error, or no reply */
    Slots late[2];   /* these, and slow replies */
} Failures;

typedef struct Cut {
    uint32_t rule;
    uint64_t minority; /* the hosts that the fault separates from most servers */
} Cut;

typedef struct Prober {
    Sim *sim;
    cJSON *out;
    Keyspace *keys; /* the names of the initial keys, and of those that a client has written */
    uint64_t next_record;
    ARRAY_OF(Cut) cuts; /* one for each network fault that has not ended */
    Survey survey;
    Slots failed_before;
    uint32_t tags[SLOT_COUNT]; /* for each slot, a number whose digits hash to it */
} Prober;

static double seconds(SimTime time)
{
    return (double)time / 1e9;
}

static cJSON *add_row(Prober *prober, const char *list)
{
    cJSON *row = cJSON_CreateObject();
    cJSON_AddItemToArray(cJSON_GetObjectItem(prober->out, list), row);
    return row;
}

static void add_slice(cJSON *object, const char *name, Slice value)
{
    Text text = {};
    text_append_bytes(&text, value.chars, value.size);
    cJSON_AddStringToObject(object, name, text_chars(&text));
    text_deinit(&text);
}

static void add_name(Keyspace *names, Slice name)
{
    if (!keyspace_find(names, name)) keyspace_add(names, name);
}

static uint32_t count_slots(const Slots *slots)
{
    uint32_t count = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(slots->words); i++)
        count += (uint32_t)__builtin_popcountll(slots->words[i]);
    return count;
}

static uint64_t servers_of(const Sim *sim)
{
    uint64_t servers = 0;
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        if (!sim_host_is_client(sim, (HostId)i)) servers |= UINT64_C(1) << i;
    return servers;
}

/* --- what the clients and tools were told --- */

static uint64_t hosts_in(TraceText ranges)
{
    uint64_t words[BITSET_WORDS_HOSTS];
    Text text = {};
    text_append_bytes(&text, ranges.chars, ranges.size);
    Error err;
    bool is_valid = text_parse_ranges(text_chars(&text), words, HOSTS_MAX, &err);
    SIM_ASSERT(is_valid);
    text_deinit(&text);
    return words[0];
}

static void note_rule(Prober *prober, const TraceNET_RULE_ADDED *rule)
{
    uint64_t servers = servers_of(prober->sim);
    uint64_t from = hosts_in(rule->from) & servers, to = hosts_in(rule->to) & servers;
    Cut cut = {.rule = rule->rule};
    if (rule->cut && (from | to) == servers)
        cut.minority = __builtin_popcountll(from) < __builtin_popcountll(to) ? from : to;
    array_push(nullptr, &prober->cuts, cut);
}

static cJSON *note_request(Prober *prober, const TraceRecord *record, SimSpan took, bool is_ok)
{
    cJSON *row = add_row(prober, "requests");
    cJSON_AddNumberToObject(row, "begin", seconds(record->time - took));
    cJSON_AddNumberToObject(row, "end", seconds(record->time));
    cJSON_AddBoolToObject(row, "ok", is_ok);
    return row;
}

static void note_write(Prober *prober, const TraceRecord *record)
{
    const TraceWRITE_ENDED *write = &record->u.WRITE_ENDED;
    Slice key = {write->key.chars, write->key.size};
    bool is_acknowledged = write->end == WRITE_ACKED || write->end == WRITE_REPEATED;
    cJSON *row = note_request(prober, record, write->took, is_acknowledged);
    if (!is_acknowledged) return;
    add_name(prober->keys, key);
    add_slice(row, "key", key);
    cJSON_AddNumberToObject(row, "value", (double)write->value);
    cJSON_AddStringToObject(row, "node", sim_host_name(prober->sim, write->to));
}

static void note_operation(Prober *prober, const TraceRecord *record, uint64_t seq)
{
    cJSON *row = add_row(prober, "operations");
    cJSON_AddNumberToObject(row, "time", seconds(record->time));
    if (record->type == TRACE_OPERATION_BEGUN) {
        TraceText name = record->u.OPERATION_BEGUN.name;
        cJSON_AddNumberToObject(row, "number", (double)seq);
        add_slice(row, "name", (Slice){name.chars, name.size});
    } else {
        cJSON_AddNumberToObject(row, "number", record->u.OPERATION_ENDED.operation);
        cJSON_AddBoolToObject(row, "done", record->u.OPERATION_ENDED.done);
    }
}

static void read_records(Prober *prober)
{
    const Trace *trace = sim_trace(prober->sim);
    for (TraceRecord record; prober->next_record <= trace_count(trace); prober->next_record++) {
        trace_get(trace, prober->next_record, &record);
        if (record.type == TRACE_WRITE_ENDED) note_write(prober, &record);
        if (record.type == TRACE_READ_ENDED) {
            const TraceREAD_ENDED *read = &record.u.READ_ENDED;
            note_request(prober, &record, read->took,
                         read->end == READ_VALUE || read->end == READ_NOTHING);
        }
        if (record.type == TRACE_OPERATION_BEGUN || record.type == TRACE_OPERATION_ENDED)
            note_operation(prober, &record, prober->next_record);
        if (record.type == TRACE_NET_RULE_ADDED) note_rule(prober, &record.u.NET_RULE_ADDED);
        for (uint32_t i = 0; record.type == TRACE_NET_RULE_REMOVED && i < prober->cuts.count; i++)
            if (prober->cuts.items[i].rule == record.u.NET_RULE_REMOVED.rule)
                array_remove(&prober->cuts, i);
    }
}

/* --- questions to each server, on its own machine --- */

static Probes ask_servers(Sim *sim, const char *line)
{
    Probes probes = {};
    for (uint32_t i = 0; i < sim_host_count(sim); i++)
        if (sim_host_status(sim, (HostId)i) == PROCESS_RUNNING)
            probes_add(&probes, HOST_NONE, (HostId)i, "%s", line);
    probes_send(sim, &probes, REPLY_LIMIT);
    return probes;
}

/* Adds the keys of all servers to `names`. Those that it has already go to `repeated`, unless that is nullptr. */
static void list_keys(Sim *sim, Keyspace *names, Keyspace *repeated)
{
    Probes probes = ask_servers(sim, "KEYS *");
    for (uint32_t i = 0; i < probes.count; i++) {
        const Text *reply = &probes.items[i].reply;
        RespValues values = {};
        Error err;
        uint32_t used;
        if (!probe_has_succeeded(&probes.items[i])) continue;
        RespStatus status =
            resp_read((Slice){reply->chars, reply->size}, &values, &used, &err, nullptr);
        SIM_ASSERT(status == RESP_DONE);
        for (uint32_t k = 1; k < values.count; k++) {
            Slice name = values.items[k].text;
            add_name(repeated && keyspace_find(names, name) ? repeated : names, name);
        }
        array_deinit(nullptr, &values);
    }
    probes_deinit(&probes);
}

/* Reads a server's own line of CLUSTER NODES, from its flags on. */
static void read_own_line(Survey *survey, HostId host, char *line)
{
    enum { EPOCH_FIELD = 4, FIRST_SLOT_FIELD = 6 };
    char *rest;
    line[strcspn(line, "\r\n")] = '\0';
    for (int field = 0; (line = strtok_r(line, " ", &rest)); field++, line = nullptr) {
        if (field == EPOCH_FIELD) survey->epoch[host] = strtoull(line, nullptr, 10);
        if (field < FIRST_SLOT_FIELD) continue;
        if (line[0] == '[') {
            bitset_add(survey->open.words, (uint32_t)strtoul(line + 1, nullptr, 10));
            continue;
        }
        char *end;
        unsigned long first = strtoul(line, &end, 10);
        unsigned long last = *end == '-' ? strtoul(end + 1, nullptr, 10) : first;
        for (unsigned long slot = first; slot <= last; slot++) {
            HostId *owner = &survey->owner[slot];
            if (*owner == HOST_NONE || survey->epoch[*owner] < survey->epoch[host]) *owner = host;
        }
    }
}

static void survey_slots(Prober *prober, const SimImage *image)
{
    Survey *survey = &prober->survey;
    Probes probes = ask_servers(prober->sim, "CLUSTER NODES");
    survey->open = (Slots){};
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) survey->owner[slot] = HOST_NONE;
    for (uint32_t i = 0; i < probes.count; i++) {
        Probe *probe = &probes.items[i];
        char *own = probe_has_succeeded(probe) ? strstr(probe->reply.chars, "myself") : nullptr;
        if (own) read_own_line(survey, probe->to, own);
    }
    probes_deinit(&probes);
    sim_load(prober->sim, image);
}

/* Adds the count of evicted keys of each server that can evict, and whether a server is loading its data. */
static void add_statistics(Prober *prober, const SimImage *image, cJSON *sample)
{
    static const char evicted[] = "\nevicted_keys:";
    Probes probes = ask_servers(prober->sim, "INFO stats persistence memory");
    cJSON *counts = cJSON_AddObjectToObject(sample, "evicted");
    bool is_loading = false;
    for (uint32_t i = 0; i < probes.count; i++) {
        const char *reply = text_chars(&probes.items[i].reply), *field = strstr(reply, evicted);
        is_loading |= strstr(reply, "\nloading:1") != nullptr;
        if (field && !strstr(reply, "\nmaxmemory_policy:noeviction")) {
            cJSON_AddNumberToObject(counts, sim_host_name(prober->sim, probes.items[i].to),
                                    strtod(field + strlen(evicted), nullptr));
        }
    }
    cJSON_AddBoolToObject(sample, "loading", is_loading);
    probes_deinit(&probes);
    sim_load(prober->sim, image);
}

/* --- requests across the network --- */

static void fill_tags(Prober *prober)
{
    for (uint32_t number = 1, missing = SLOT_COUNT; missing > 0; number++) {
        char digits[16];
        int size = snprintf(digits, sizeof(digits), "%u", number);
        uint32_t *tag = &prober->tags[keyslot_of(digits, (uint32_t)size)];
        missing -= *tag == 0;
        *tag = number;
    }
}

static void add_cut(Sim *sim, uint32_t id, uint64_t from, uint64_t to)
{
    Command command = {.kind = CMD_RULE_ADD, .host = HOST_NONE, .u.rule = {.id = id, .cut = true}};
    command.u.rule.from[0] = from;
    command.u.rule.to[0] = to;
    submit_accepted(sim, command);
}

/* Adds a client machine on the majority side of each partition. */
static HostId add_machine(const Prober *prober)
{
    Command add = {
        .kind = CMD_CLIENT_ADD, .host = HOST_NONE, .u.add = {"prober", .ip = 0x0AFAFA01}};
    HostId machine = (HostId)submit_accepted(prober->sim, add);
    for (uint32_t i = 0; i < prober->cuts.count; i++) {
        uint64_t minority = prober->cuts.items[i].minority;
        if (minority) add_cut(prober->sim, OWN_RULES + i, UINT64_C(1) << machine, minority);
    }
    return machine;
}

/* Sends a GET and a SET for the first slot of each range, from each client machine or else from a new one. Range i ends
 * before starts[i + 1]. */
static void probe_ranges(Prober *prober, const SimImage *image, const uint32_t *starts,
                         uint32_t count, Failures *failures)
{
    Sim *sim = prober->sim;
    Probes probes = {};
    SIM_ASSERT(count > 0);
    if ((uint32_t)__builtin_popcountll(servers_of(sim)) == sim_host_count(sim)) add_machine(prober);
    for (uint32_t from = 0; from < sim_host_count(sim); from++) {
        for (uint32_t i = 0; i < count && sim_host_is_client(sim, (HostId)from); i++) {
            HostId owner = prober->survey.owner[starts[i]];
            uint32_t tag = prober->tags[starts[i]];
            probes_add(&probes, (HostId)from, owner, "GET {%u}probe", tag);
            probes_add(&probes, (HostId)from, owner, "SET {%u}probe 1", tag);
        }
    }
    probes_send(sim, &probes, REPLY_LIMIT);
    for (uint32_t i = 0; i < probes.count; i++) {
        bool has_failed = !probe_has_succeeded(&probes.items[i]);
        uint32_t range = i / 2 % count;
        if (!has_failed && probes.items[i].took < SLOW_REPLY) continue;
        for (uint32_t slot = starts[range]; slot < starts[range + 1]; slot++) {
            bitset_add(failures->late[i % 2].words, slot);
            if (has_failed) bitset_add(failures->failed[i % 2].words, slot);
        }
    }
    probes_deinit(&probes);
    sim_load(sim, image);
}

/* Probes each range of slots with one owner. An open slot is a range of its own. */
static Failures probe_cluster(Prober *prober, const SimImage *image)
{
    const Survey *survey = &prober->survey;
    ARRAY_OF(uint32_t) starts = {};
    Failures failures = {};
    survey_slots(prober, image);
    for (uint32_t slot = 0; slot <= SLOT_COUNT; slot++) {
        if (slot % SLOT_COUNT == 0 || survey->owner[slot] != survey->owner[slot - 1] ||
            bitset_has(survey->open.words, slot) || bitset_has(survey->open.words, slot - 1))
            array_push(nullptr, &starts, slot);
    }
    probe_ranges(prober, image, starts.items, starts.count - 1, &failures);
    array_deinit(nullptr, &starts);
    return failures;
}

static Failures probe_every_slot(Prober *prober, const SimImage *image)
{
    Failures failures = {};
    for (uint32_t first = 0; first < SLOT_COUNT; first += BATCH) {
        uint32_t starts[BATCH + 1];
        for (uint32_t i = 0; i <= BATCH; i++) starts[i] = first + i;
        probe_ranges(prober, image, starts, BATCH, &failures);
    }
    return failures;
}

static void add_failures(cJSON *row, const Failures *failures)
{
    cJSON_AddNumberToObject(row, "failed_reads", count_slots(&failures->failed[0]));
    cJSON_AddNumberToObject(row, "failed_writes", count_slots(&failures->failed[1]));
    cJSON_AddNumberToObject(row, "late_reads", count_slots(&failures->late[0]));
    cJSON_AddNumberToObject(row, "late_writes", count_slots(&failures->late[1]));
}

static bool take_sample(void *state)
{
    Prober *prober = state;
    SIM_ASSERT(sim_host_count(prober->sim) < PROBE_HOSTS_MAX);
    read_records(prober);
    SimImage *image = sim_save(prober->sim);
    if (cJSON_GetArraySize(cJSON_GetObjectItem(prober->out, "samples")) == 0) {
        list_keys(prober->sim, prober->keys, nullptr);
        sim_load(prober->sim, image);
        for (const Key *key = nullptr; (key = keyspace_next(prober->keys, key));)
            add_slice(add_row(prober, "initial"), "key", (Slice){key->name, key->size});
    }
    cJSON *sample = add_row(prober, "samples");
    Failures failures = probe_cluster(prober, image);
    bool continues = false;
    for (size_t i = 0; i < ARRAY_LENGTH(prober->failed_before.words); i++) {
        uint64_t failed = failures.failed[0].words[i] | failures.failed[1].words[i];
        continues |= (failed & prober->failed_before.words[i]) != 0;
        prober->failed_before.words[i] = failed;
    }
    cJSON_AddNumberToObject(sample, "time", seconds(sim_now(prober->sim)));
    cJSON_AddBoolToObject(sample, "continues", continues); /* a slot has failed in both samples */
    add_failures(sample, &failures);
    add_statistics(prober, image, sample);
    sim_image_destroy(image);
    return true;
}

/* --- the end of the run --- */

/* Returns the names of the keys in any server's memory or files. All servers are cut off, and restarted without
 * nodes.conf, so that they keep all that they load. `replicated` gets the keys in the memory of several servers. */
static Keyspace *find_copies(Prober *prober, const SimImage *image, Keyspace *replicated)
{
    Sim *sim = prober->sim;
    Keyspace *copies = keyspace_create(nullptr);
    uint64_t servers = servers_of(sim);
    for (HostId host = 0; host < (HostId)sim_host_count(sim); host++) {
        uint64_t own = UINT64_C(1) << host;
        if (servers & own) add_cut(sim, OWN_RULES + host, own, servers & ~own);
        if (sim_host_status(sim, host) == PROCESS_IS_FROZEN)
            submit_accepted(sim, (Command){.kind = CMD_THAW, .host = host});
    }
    list_keys(sim, copies, replicated);
    sim_load(sim, image);
    sim_mark_branch(sim);
    for (HostId host = 0; host < (HostId)sim_host_count(sim); host++) {
        if (sim_host_is_client(sim, host)) continue;
        /* These are refused if the disk has room, or if the process is down already. */
        (void)sim_submit(sim, &(Command){.kind = CMD_DISK_FULL, .host = host}, nullptr, nullptr);
        (void)sim_submit(sim, &(Command){.kind = CMD_KILL, .host = host}, nullptr, nullptr);
        add_cut(sim, OWN_RULES + host, UINT64_C(1) << host,
                ~(UINT64_C(1) << host) & ((UINT64_C(1) << sim_host_count(sim)) - 1));
        submit_accepted(sim,
                        (Command){.kind = CMD_WRITE_NODES, .host = host, .text = slice_of("")});
        submit_accepted(sim, (Command){.kind = CMD_START, .host = host});
    }
    sim_run_until(sim, sim_now(sim) + SIM_SEC);
    list_keys(sim, copies, nullptr);
    sim_load(sim, image);
    return copies;
}

/* A new client reads every key. */
static void read_keys(Prober *prober, const SimImage *image)
{
    Keyspace *replicated = keyspace_create(nullptr),
             *copies = find_copies(prober, image, replicated);
    for (const Key *next = keyspace_next(prober->keys, nullptr); next;) {
        const Key *key = next;
        HostId machine = add_machine(prober);
        Probes probes = {};
        for (; next && probes.count < BATCH; next = keyspace_next(prober->keys, next))
            probes_add(&probes, machine, prober->survey.owner[next->slot], "GET %.*s",
                       (int)next->size, next->name);
        probes_send(prober->sim, &probes, REPLY_LIMIT);
        for (uint32_t i = 0; i < probes.count; i++, key = keyspace_next(prober->keys, key)) {
            Slice name = {key->name, key->size};
            cJSON *row = add_row(prober, "keys");
            add_slice(row, "key", name);
            cJSON_AddStringToObject(row, "reply", text_chars(&probes.items[i].reply));
            cJSON_AddBoolToObject(row, "has_copy", keyspace_find(copies, name) != nullptr);
            cJSON_AddBoolToObject(row, "is_replicated", keyspace_find(replicated, name) != nullptr);
        }
        probes_deinit(&probes);
        sim_load(prober->sim, image);
    }
    keyspace_destroy(copies);
    keyspace_destroy(replicated);
}

/* Lets the copy run on, to end the clients' pending requests, and to see whether all slots are served again. */
static void run_on(Prober *prober, SimSpan horizon)
{
    Sim *sim = prober->sim;
    SimTime end = sim_now(sim);
    sim_mark_branch(sim);
    for (SimSpan after = INTERVAL;; after += after < RETRIES_END ? after : after / 2) {
        sim_run_until(sim, end + (after < horizon ? after : horizon));
        if (after <= RETRIES_END) read_records(prober);
        SimImage *image = sim_save(sim);
        Failures failures = probe_cluster(prober, image);
        sim_image_destroy(image);
        add_failures(add_row(prober, "future"), &failures);
        bool serves = count_slots(&failures.late[0]) + count_slots(&failures.late[1]) == 0;
        if (after >= horizon || (serves && after >= RETRIES_END)) return;
    }
}

static void examine_end(Prober *prober, SimSpan horizon)
{
    Sim *sim = prober->sim;
    SimImage *image = sim_save(sim);
    uint32_t frozen = 0, stopped = 0;
    for (HostId host = 0; host < (HostId)sim_host_count(sim); host++) {
        frozen += sim_host_status(sim, host) == PROCESS_IS_FROZEN;
        stopped += !sim_host_is_client(sim, host) && sim_host_status(sim, host) != PROCESS_RUNNING;
    }
    cJSON_AddNumberToObject(prober->out, "events", (double)sim_event_count(sim));
    cJSON_AddNumberToObject(prober->out, "stopped_nodes", stopped);
    cJSON_AddBoolToObject(prober->out, "delays_messages", frozen + prober->cuts.count > 0);
    cJSON_AddNumberToObject(prober->out, "open_slots", count_slots(&prober->survey.open));
    Failures failures = probe_every_slot(prober, image);
    add_failures(cJSON_AddObjectToObject(prober->out, "every_slot"), &failures);
    read_keys(prober, image);
    sim_image_destroy(image);
    run_on(prober, horizon);
}

static bool play(Prober *prober, char **argv, const ScriptOptions *options, Error *err)
{
    size_t size;
    char *source = script_read_file(argv[1], &size);
    if (!source) return error_set(err, "cannot read %s", argv[1]);
    Script *script =
        runner_open(argv[1], (Slice){source, (uint32_t)size}, RUN_STREAMED, *options, err);
    RunGoal goal = {.until = SIM_TIME_MAX,
                    .limit = RUN_LIMIT_LESSON,
                    .remedy = "shorten it",
                    .observe = take_sample,
                    .state = prober,
                    .step = INTERVAL};
    prober->sim = script ? script_sim(script) : nullptr;
    bool has_ended = script && runner_advance(script, &goal, err) == RUN_FINISHED;
    if (has_ended) examine_end(prober, strtoull(argv[3], nullptr, 10) * SIM_SEC);
    script_destroy(script);
    free(source);
    return has_ended;
}

int main(int argc, char **argv)
{
    static const char *const lists[] = {"samples", "requests", "operations",
                                        "initial", "keys",     "future"};
    ScriptSetting settings[SCRIPT_SETTINGS_MAX];
    ScriptOptions options = {
        .has_level = true, .level = 1, .is_strict = true, .settings = settings};
    bool is_valid = argc >= 4 && argc < 4 + (int)SCRIPT_SETTINGS_MAX;
    for (int i = 4; is_valid && i < argc; i++) {
        char *equals = strchr(argv[i], '=');
        is_valid = equals != nullptr;
        if (!is_valid) break;
        *equals = '\0';
        settings[options.setting_count++] = (ScriptSetting){argv[i], equals + 1};
    }
    if (!is_valid) {
        fputs("usage: prober FILE SEED SECONDS [NAME=VALUE...]\n", stderr);
        return 2;
    }
    options.seed = strtoull(argv[2], nullptr, 10);

    Error err;
    Prober *prober = mem_alloc(nullptr, sizeof(*prober));
    *prober =
        (Prober){.out = cJSON_CreateObject(), .keys = keyspace_create(nullptr), .next_record = 1};
    for (size_t i = 0; i < ARRAY_LENGTH(lists); i++) cJSON_AddArrayToObject(prober->out, lists[i]);
    fill_tags(prober);
    bool has_ended = play(prober, argv, &options, &err);
    char *json = cJSON_PrintUnformatted(prober->out);
    if (has_ended) puts(json);
    else fprintf(stderr, "prober: %s\n", err.text);
    cJSON_free(json);
    cJSON_Delete(prober->out);
    keyspace_destroy(prober->keys);
    array_deinit(nullptr, &prober->cuts);
    mem_free(nullptr, prober, sizeof(*prober));
    return has_ended ? 0 : 2;
}
