/* test_sweep.c -- many seeds under random faults with all checkers on; then everything is healed
 * and the cluster must come together again within a bound. Clients write all the time; a ledger of
 * what was acknowledged names the window of protocol.md §10.5 through which each lost write was
 * lost.
 *
 * SWEEP_SEEDS=N runs N seeds instead of 100 (THOROUGH=1: 300); SWEEP_FIRST=K begins at seed K. A seed that fails
 * prints its command. SWEEP_TRACE=FILE keeps the trace of the last seed, for the view.
 *
 * SWEEP_PROFILE=NAME lets the nodes follow the rules of that version. "mixed" is an upgrade that goes forth and back:
 * each start is one of Redis 7.0 or of a newer version, and at the end all nodes get the newer one.
 * OLDER+NEWER, as in redis-7.2+redis-7.4, is such an upgrade between these two profiles. Without SWEEP_PROFILE, every
 * profile and every pair of neighbouring releases also gets a tenth of SWEEP_SEEDS. */
#include "sim/analysis/check/check.h"
#include "sim/base/rng.h"
#include "sim/trace/record.h"
#include "tests/cluster/sweep/operator.h"
#include "tests/support/depth.h"
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_sweep_suite(void);

#define SEEDS        300
#define OTHER_SEEDS  20 /* of each other version */
#define MIXED        "mixed"
#define FAULTS_MAX   12
#define CLIENTS      2
#define CLIENT_RATE  20 /* writes a second */
#define CREATE_LIMIT (120 * SIM_SEC)
#define HEAL_LIMIT   (180 * SIM_SEC)
#define SETTLE       (30 * SIM_SEC) /* an administrator looks after so long */

/* What the faults of all seeds came to: a sweep in which one kind never happened shows nothing. */
typedef enum Count {
    COUNT_KILL,
    COUNT_POWER,
    COUNT_FREEZE,
    COUNT_SLOW,
    COUNT_WIPE,
    COUNT_CUT,
    COUNT_ONEWAY,
    COUNT_LOSS,
    COUNT_THIN,
    COUNT_FAR,
    COUNT_WON,
    COUNT_WRITES, /* acknowledged */
    COUNT_ASYNC,  /* lost, by window */
    COUNT_MINORITY,
    COUNT_EMPTY,
    COUNT_KINDS
} Count;

static const char *const count_names[COUNT_KINDS] = {
    "kills",
    "power losses",
    "freezes",
    "slow processes",
    "lost disks",
    "cuts",
    "one-way faults",
    "lossy paths",
    "thin paths",
    "far paths",
    "elections won",
    "writes",
    "lost asynchronously",
    "lost in a minority",
    "lost by an empty start",
};

typedef struct Sweep {
    Fixture fixture;
    Rng rng;
    uint32_t rules[64];
    uint32_t rule_count;
    uint64_t seed;
    const char *profile; /* as in SWEEP_PROFILE */
    Rng version_rng;
    bool is_mixed;
    Release older, newer; /* real servers of Redis 8 and of Valkey cannot form one cluster */
    uint64_t are_older;   /* hosts as bits */
    bool is_ending;       /* the upgrade */
    uint64_t *counts;     /* COUNT_KINDS of them, over all seeds */
    HostId wiped;         /* the host that loses its disk; HOST_NONE */
    NodeId lost;          /* the identity it had, once it has lost it; NODE_NONE */
    uint32_t workloads[CLIENTS];
    uint32_t machines; /* hosts and clients */
} Sweep;

static HostId some_host(Sweep *sweep)
{
    return (HostId)rng_below(&sweep->rng, sweep->fixture.hosts);
}

/* A group of hosts that is neither empty nor everybody. */
static uint64_t some_group(Sweep *sweep)
{
    uint64_t all = (UINT64_C(1) << sweep->machines) - 1;
    for (;;) {
        uint64_t group = rng_next(&sweep->rng) & all;
        if (group != 0 && group != all) return group;
    }
}

static void fault_network(Sweep *sweep)
{
    uint64_t all = (UINT64_C(1) << sweep->machines) - 1;
    if (sweep->rule_count == 64) return;
    uint64_t group =
        rng_below(&sweep->rng, 2) ? some_group(sweep) : UINT64_C(1) << some_host(sweep);
    NetRule how = {.oneway = rng_below(&sweep->rng, 3) == 0};
    Count kind = COUNT_CUT + rng_below(&sweep->rng, 4);
    if (kind >= COUNT_ONEWAY) kind++;
    if (kind == COUNT_CUT) how.cut = true;
    if (kind == COUNT_LOSS) how.loss_ppm = 10000 + rng_below(&sweep->rng, 600000);
    if (kind == COUNT_THIN) how.bytes_per_s = 2000 + rng_below(&sweep->rng, 100000);
    if (kind == COUNT_FAR) {
        how.latency = rng_below64(&sweep->rng, 800 * SIM_MS);
        how.jitter = rng_below64(&sweep->rng, 400 * SIM_MS);
    }
    sweep->counts[kind]++;
    sweep->counts[COUNT_ONEWAY] += how.oneway;
    sweep->rules[sweep->rule_count++] = fixture_fault(&sweep->fixture, group, all & ~group, how);
}

/* In a mixed cluster every start may be an upgrade, or the way back. */
static void draw_version(Sweep *sweep, HostId host)
{
    if (!sweep->is_mixed) return;
    bool is_older = !sweep->is_ending && rng_below(&sweep->version_rng, 2);
    ReleaseText name = release_name(is_older ? sweep->older : sweep->newer);
    fixture_submit(&sweep->fixture,
                   &(Command){.kind = CMD_RULES, .host = host, .text = slice_of(name.chars)});
    sweep->are_older &= ~(UINT64_C(1) << host);
    sweep->are_older |= (uint64_t)is_older << host;
}

/* One host in a run may lose its disk: what the others make of its new identity, and how they are
 * helped, is the operator's matter. */
static void start(Sweep *sweep, HostId host)
{
    if (host == sweep->wiped && sweep->lost == NODE_NONE) {
        sweep->lost = sim_host_node(sweep->fixture.sim, host);
        fixture_command(&sweep->fixture, CMD_WIPE, host);
        sweep->counts[COUNT_WIPE]++;
    }
    if (sim_host_ended_badly(sweep->fixture.sim, host) &&
        !sweep->is_ending) /* a file was too new */
        fixture_command(&sweep->fixture, CMD_DELETE_DATA, host);
    draw_version(sweep, host);
    fixture_command(&sweep->fixture, CMD_START, host);
}

static void slow_down(Sweep *sweep, HostId host, uint32_t permille)
{
    Command slow = {.kind = CMD_SLOW, .host = host};
    slow.u.permille = permille;
    fixture_submit(&sweep->fixture, &slow);
}

/* Stops, slows or kills a process that runs well. */
static void harm(Sweep *sweep, HostId host)
{
    Count kind = COUNT_KILL;
    switch (rng_below(&sweep->rng, 8)) {
    case 0:
        kind = COUNT_SLOW;
        slow_down(sweep, host, 1000 + rng_below(&sweep->rng, 999000));
        break;
    case 1:
    case 2:
        kind = COUNT_FREEZE;
        fixture_command(&sweep->fixture, CMD_FREEZE, host);
        break;
    case 3: kind = COUNT_POWER; [[fallthrough]];
    default: fixture_kill(&sweep->fixture, host, kind == COUNT_POWER);
    }
    sweep->counts[kind]++;
}

static void fault_process(Sweep *sweep)
{
    HostId host = some_host(sweep);
    ProcessStatus status = sim_host_status(sweep->fixture.sim, host);
    if (status == PROCESS_IS_FROZEN) {
        fixture_command(&sweep->fixture, CMD_THAW, host);
    } else if (status == PROCESS_DEAD) {
        start(sweep, host);
        fixture_run(&sweep->fixture, 20 * SIM_MS);
    } else {
        harm(sweep, host);
    }
}

static void heal_network(Sweep *sweep)
{
    while (sweep->rule_count > 0) fixture_heal(&sweep->fixture, sweep->rules[--sweep->rule_count]);
}

static void heal_all(Sweep *sweep)
{
    heal_network(sweep);
    for (uint32_t i = 0; i < sweep->fixture.hosts; i++) {
        ProcessStatus status = sim_host_status(sweep->fixture.sim, (HostId)i);
        if (status == PROCESS_DEAD) start(sweep, (HostId)i);
        if (status == PROCESS_IS_FROZEN) fixture_command(&sweep->fixture, CMD_THAW, (HostId)i);
        slow_down(sweep, (HostId)i, 1000);
    }
    fixture_run(&sweep->fixture, 50 * SIM_MS);
}

static void break_things(Sweep *sweep)
{
    uint32_t faults = 1 + rng_below(&sweep->rng, FAULTS_MAX);
    for (uint32_t i = 0; i < faults; i++) {
        uint32_t what = rng_below(&sweep->rng, 10);
        if (what < 5) fault_process(sweep);
        else if (what < 8) fault_network(sweep);
        else if (what < 9) heal_network(sweep);
        else heal_all(sweep);
        fixture_run(&sweep->fixture, rng_below64(&sweep->rng, 6 * SIM_SEC));
    }
}

/* The host that is to lose its disk has kept it until now: the last fault. It comes back empty at
 * once or after its failure has been noticed. */
static void lose_disk(Sweep *sweep)
{
    if (sweep->wiped == HOST_NONE || sweep->lost != NODE_NONE) return;
    if (sim_host_status(sweep->fixture.sim, sweep->wiped) != PROCESS_DEAD) {
        fixture_kill(&sweep->fixture, sweep->wiped, false);
    }
    fixture_run(&sweep->fixture, rng_below64(&sweep->rng, 6 * SIM_SEC));
}

static void tell(const Sweep *sweep, const char *what, const char *detail)
{
    fprintf(
        stderr,
        "\nseed %llu: %s: %s\n  again: SWEEP_PROFILE=%s SWEEP_FIRST=%llu SWEEP_SEEDS=1 build/tests "
        "test_sweep\n",
        (unsigned long long)sweep->seed, what, detail, sweep->profile,
        (unsigned long long)sweep->seed);
}

/* A replica of the older version never gets a copy from a primary of the newer one.
 * So one after the other is upgraded. */
static void end_upgrade(Sweep *sweep)
{
    for (uint32_t i = 0; i < sweep->fixture.hosts; i++) {
        if (!(sweep->are_older >> i & 1)) continue;
        if (sim_host_status(sweep->fixture.sim, (HostId)i) != PROCESS_DEAD) {
            fixture_call(&sweep->fixture, (HostId)i, "SAVE");
            fixture_kill(&sweep->fixture, (HostId)i, false);
        }
        start(sweep, (HostId)i);
        fixture_run(&sweep->fixture, SIM_SEC);
    }
}

/* Everything works again: the cluster must agree, with an administrator's help where it needs that.
 */
static bool must_converge(Sweep *sweep)
{
    Text why = {0};
    sweep->is_ending = true;
    heal_all(sweep);
    end_upgrade(sweep);
    bool ok = true;
    if (sweep->lost != NODE_NONE) {
        fixture_run(&sweep->fixture, SETTLE);
        ok = operator_replace(&sweep->fixture, sweep->wiped, sweep->lost);
        if (!ok) tell(sweep, "cannot be repaired", sim_host_name(sweep->fixture.sim, sweep->wiped));
    }
    ok = ok && (fixture_converge(&sweep->fixture, HEAL_LIMIT) ||
                (operator_repair_unelected(&sweep->fixture) &&
                 fixture_converge(&sweep->fixture, HEAL_LIMIT)));
    if (!ok) {
        sim_converged(sweep->fixture.sim, &why);
        tell(sweep, "does not converge", text_chars(&why));
    }
    text_deinit(&why);
    return ok;
}

static uint64_t count_wins(const Trace *trace)
{
    uint64_t wins = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        wins += record.type == TRACE_ELECTION_WON;
    }
    return wins;
}

/* --- clients --- */

static void start_clients(Sweep *sweep)
{
    sweep->machines = sweep->fixture.hosts + CLIENTS;
    for (uint32_t i = 0; i < CLIENTS; i++) {
        char name[20], keys[40];
        snprintf(name, sizeof(name), "client%u", i + 1);
        snprintf(keys, sizeof(keys), "%s:{1..10000000}", name);
        WorkloadConfig config = workload_config_default();
        config.rate = CLIENT_RATE;
        config.in_order = true;
        sweep->workloads[i] =
            fixture_workload(&sweep->fixture, fixture_client(&sweep->fixture, name), keys, config);
    }
}

static void count_lost(const Sweep *sweep, const Ledger *ledger)
{
    sweep->counts[COUNT_WRITES] += ledger_acked(ledger);
    sweep->counts[COUNT_ASYNC] += fixture_losses(ledger, LOSS_ASYNC);
    sweep->counts[COUNT_MINORITY] += fixture_losses(ledger, LOSS_MINORITY);
    sweep->counts[COUNT_EMPTY] += fixture_losses(ledger, LOSS_EMPTY_START);
}

/* Every lost write must have gone through a window. */
static bool close_book(Sweep *sweep)
{
    for (uint32_t i = 0; i < CLIENTS; i++) fixture_stop(&sweep->fixture, sweep->workloads[i]);
    fixture_run(&sweep->fixture, 2 * SIM_SEC);
    Ledger *ledger = fixture_ledger(&sweep->fixture);
    count_lost(sweep, ledger);
    uint32_t findings = fixture_losses(ledger, LOSS_FINDING);
    for (uint32_t i = 0; findings > 0 && i < ledger_lost_count(ledger); i++) {
        const LostWrite *lost = ledger_lost(ledger, i);
        if (lost->window != LOSS_FINDING) continue;
        char text[200];
        const char *to =
            lost->to == HOST_NONE ? "nobody else" : sim_host_name(sweep->fixture.sim, lost->to);
        snprintf(text, sizeof(text),
                 "%s, acknowledged at %.3f s by %s (%u such writes; %.3f s, to %s)",
                 ledger_key(ledger, lost->key), (double)lost->acked / SIM_SEC,
                 sim_host_name(sweep->fixture.sim, lost->by), findings,
                 (double)lost->step / SIM_SEC, to);
        tell(sweep, "a lost write fits no window", text);
        break;
    }
    ledger_destroy(ledger);
    return findings == 0;
}

static void keep_trace(const Trace *trace)
{
    const char *path = getenv("SWEEP_TRACE");
    ByteWriter bytes = {0};
    FILE *file = path ? fopen(path, "wb") : NULL;
    if (!file) return;
    trace_write(trace, &bytes);
    fwrite(bytes.bytes, 1, bytes.size, file);
    fclose(file);
    bytes_deinit(&bytes);
}

static void read_profiles(Sweep *sweep)
{
    char older[RELEASE_TEXT_SIZE];
    const char *plus = strchr(sweep->profile, '+');
    sweep->is_mixed = plus || strcmp(sweep->profile, MIXED) == 0;
    if (sweep->is_mixed && !plus) return;
    snprintf(older, sizeof(older), "%.*s", (int)strcspn(sweep->profile, "+"), sweep->profile);
    CU_ASSERT_TRUE_FATAL(release_find(older, &sweep->older, NULL));
    if (plus) CU_ASSERT_TRUE_FATAL(release_find(plus + 1, &sweep->newer, NULL));
}

/* One seed: create, break, heal, converge; the checkers watch the whole trace. */
static bool run_seed(const char *profile, uint64_t seed, uint64_t *counts)
{
    Sweep sweep = {.seed = seed,
                   .profile = profile,
                   .version_rng = rng_derive(seed, "versions", 0),
                   .older = release_of_family(FAMILY_REDIS_7),
                   .newer =
                       profile_row(seed % 2 ? PROFILE_VALKEY_9_2 : PROFILE_REDIS_8_12)->release,
                   .counts = counts,
                   .wiped = HOST_NONE,
                   .lost = NODE_NONE};
    sweep.rng = rng_derive(seed, "sweep", 0);
    uint32_t primaries = 3 + rng_below(&sweep.rng, 10);
    uint32_t replicas = rng_below(&sweep.rng, 3);
    uint32_t timeout_ms = 500 + rng_below(&sweep.rng, 2500);
    FixtureConfig config = fixture_config(seed, primaries, replicas, timeout_ms);
    config.start = rng_below64(&sweep.rng, SIM_SEC);
    read_profiles(&sweep);
    config.sim.rules = rules_of_release(sweep.older);
    sweep.fixture = fixture_open(&config);
    bool is_mixed = sweep.is_mixed;
    if (is_mixed) sweep.are_older = (UINT64_C(1) << sweep.fixture.hosts) - 1;
    if (rng_below(&sweep.rng, 3) == 0) sweep.wiped = some_host(&sweep);
    bool ok = fixture_create(&sweep.fixture, CREATE_LIMIT);
    if (!ok) tell(&sweep, "was not created", "no agreement in time");
    for (uint32_t i = 0; ok && is_mixed && i < sweep.fixture.hosts; i++) {
        fixture_kill(&sweep.fixture, (HostId)i, false);
        start(&sweep, (HostId)i);
        fixture_run(&sweep.fixture, 100 * SIM_MS);
    }
    if (ok) {
        start_clients(&sweep);
        break_things(&sweep);
        lose_disk(&sweep);
        ok = must_converge(&sweep) && close_book(&sweep);
    }
    const Trace *trace = sim_trace(sweep.fixture.sim);
    Check *check = check_create();
    if (check_trace(check, trace) > 0) {
        tell(&sweep, "breaks an invariant", check_text(check));
        ok = false;
    }
    check_destroy(check);
    keep_trace(trace);
    counts[COUNT_WON] += count_wins(trace);
    fixture_close(&sweep.fixture);
    return ok;
}

static uint64_t setting(const char *name, uint64_t standard)
{
    const char *value = getenv(name);
    return value ? strtoull(value, NULL, 10) : standard;
}

static void clusters_survive_random_faults(void)
{
    const char *profile = getenv("SWEEP_PROFILE") ? getenv("SWEEP_PROFILE") : PROFILE_DEFAULT;
    uint64_t first = setting("SWEEP_FIRST", 0),
             count = setting("SWEEP_SEEDS", test_depth(SEEDS / 3, SEEDS)), failed = 0;
    uint64_t counts[COUNT_KINDS] = {0};
    for (uint64_t seed = first; seed < first + count; seed++) {
        if (!run_seed(profile, seed, counts)) failed++;
    }
    CU_ASSERT_EQUAL(failed, 0);
    for (uint32_t i = 0; i < COUNT_KINDS && count >= SEEDS; i++) {
        if (counts[i] >= count / 10) continue;
        fprintf(stderr, "\nonly %llu %s\n", (unsigned long long)counts[i], count_names[i]);
        CU_FAIL("a kind of fault hardly ever happened");
    }
}

/* Each once showed a mistake of the simulator, of its rules or of the ledger. */
static void seeds_that_found_something_pass(void)
{
    static const uint64_t SEEDS_OF_FINDINGS[] = {19343, 23366, 23676, 45191, 51991,
                                                 56433, 67374, 76731, 90216};
    uint64_t counts[COUNT_KINDS] = {0};
    for (size_t i = 0; i < sizeof SEEDS_OF_FINDINGS / sizeof *SEEDS_OF_FINDINGS; i++)
        CU_ASSERT_TRUE(run_seed(PROFILE_DEFAULT, SEEDS_OF_FINDINGS[i], counts));
    CU_ASSERT_TRUE(run_seed("redis-8.8", 702, counts)); /* it has an unelected primary */
}

static void so_do_clusters_of_other_versions(void)
{
    static const char *const profiles[] = {"redis-8.6", "valkey-9.1", MIXED};
    uint64_t counts[COUNT_KINDS] = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(profiles); i++)
        for (uint64_t seed = 0; seed < OTHER_SEEDS; seed++)
            CU_ASSERT_TRUE(run_seed(profiles[i], seed, counts));
}

/* The release before Valkey's first one is the Redis from which it was forked. */
static void so_do_all_releases_and_their_neighbours(void)
{
    uint64_t counts[COUNT_KINDS] = {0},
             seeds = (setting("SWEEP_SEEDS", test_depth(20, 200)) + 9) / 10;
    for (Profile profile = PROFILE_REDIS_7_0 + 1; profile < PROFILE_COUNT; profile++) {
        char pair[2 * RELEASE_TEXT_SIZE];
        Profile before = profile == PROFILE_VALKEY_7_2 ? PROFILE_REDIS_7_2 : profile - 1;
        snprintf(pair, sizeof(pair), "%s+%s", profile_name(before), profile_name(profile));
        for (uint64_t seed = profile * seeds; seed < (profile + 1) * seeds; seed++) {
            CU_ASSERT_TRUE(run_seed(profile_name(profile), seed, counts));
            CU_ASSERT_TRUE(run_seed(pair, seed, counts));
        }
    }
}

void test_sweep_suite(void)
{
    CU_pSuite suite = CU_add_suite("sweep", NULL, NULL);
    CU_add_test(suite, "clusters survive random faults and come together again",
                clusters_survive_random_faults);
    if (getenv("SWEEP_FIRST") || getenv("SWEEP_PROFILE")) return;
    CU_ADD_TEST(suite, so_do_all_releases_and_their_neighbours);
    CU_add_test(suite, "seeds that found something pass", seeds_that_found_something_pass);
    CU_add_test(suite, "so do clusters of other versions", so_do_clusters_of_other_versions);
}
