/* test_audit_oracle.c -- under random faults, the audit calls exactly those writes lost that a client cannot read back,
 * and exactly those duplicated that it reads twice.
 *
 * Each write adds a unique element to a list, set, hash, sorted set, string or stream. AUDIT_SEEDS=N tries more. */
#include "sim/base/keyslot.h"
#include "sim/base/resp/resp.h"
#include "sim/base/rng.h"
#include "sim/world/audit/audit_unanswered.h"
#include "tests/support/depth.h"
#include "tests/support/real_client.h"

#include <CUnit/CUnit.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_audit_oracle_suite(void);

#define HOSTS      6u
#define KEYS       12u
#define STEPS      60u
#define BURST      40u /* writes in one pipeline; a run has several compactions */
#define WRITES_MAX (STEPS * BURST * 2)

static const struct {
    const char *write, *suffix, *read, *range;
} TYPES[] = {{"RPUSH", "", "LRANGE", "0 -1"}, {"SADD", "", "SMEMBERS", ""},
             {"HSET", " 1", "HKEYS", ""},     {"ZINCRBY", "", "ZRANGE", "0 -1"},
             {"APPEND", "", "GET", ""},       {"XADD", " 1", "XRANGE", "- +"}};

typedef struct Play {
    Fixture fixture;
    Rng rng;
    const char *profile;
    uint32_t cut; /* the ID of the network cut in force; 0: none */
    uint32_t write_count;
    uint8_t key_of[WRITES_MAX];
    bool is_acked[WRITES_MAX];
    bool retries; /* the client loses replies, times out, and sends failed writes again */
} Play;

typedef struct KeyName {
    char chars[16];
} KeyName;

static KeyName key_name(uint32_t key)
{
    KeyName name;
    snprintf(name.chars, sizeof(name.chars), "{%u}%u", key / 3, key);
    return name;
}

static uint16_t slot_of(uint32_t key)
{
    return keyslot_of(key_name(key).chars, (uint32_t)strlen(key_name(key).chars));
}

static bool runs(const Play *play, HostId host)
{
    return host != HOST_NONE && sim_host_status(play->fixture.sim, host) == PROCESS_RUNNING;
}

/* --- the client --- */

static void append_write(uint32_t key, uint32_t number, Text *out)
{
    uint32_t type = key % ARRAY_LENGTH(TYPES);
    const char *before = type == 3 ? " 1" : type == 5 ? " *" : "";
    text_append(out, "ASKING\n%s %s%s <%u>%s\n", TYPES[type].write, key_name(key).chars, before,
                number, TYPES[type].suffix);
}

/* Notes which writes were acknowledged. ASKING precedes each write, so every second reply is that of a write. */
static void note_replies(Play *play, const uint32_t *numbers, const Text *replies)
{
    Slice bytes = {text_chars(replies), replies->size};
    RespValues values = {0};
    Error err;
    uint32_t used;
    for (uint32_t i = 0; resp_read(bytes, &values, &used, &err, NULL) == RESP_DONE; i++) {
        if (i % 2 == 1) play->is_acked[numbers[i / 2]] = values.items[0].kind != RESP_ERROR;
        bytes = (Slice){bytes.chars + used, bytes.size - used};
    }
    array_deinit(NULL, &values);
}

/* Returns the number of the write to send next: a recent one that has failed, if the client retries, or a new one. */
static uint32_t choose_write(Play *play, uint32_t *older)
{
    while (play->retries && *older > 0 && play->write_count - *older < 4 * BURST &&
           rng_below(&play->rng, 4) > 0)
        if (!play->is_acked[--*older]) return *older;
    play->key_of[play->write_count] = (uint8_t)rng_below(&play->rng, KEYS);
    return play->write_count++;
}

/* Sends a pipeline of writes to `host`, which may wrongly believe that it owns a key, or crash before it replies. */
static void write_burst(Play *play, HostId host)
{
    Text lines = {0}, replies = {0};
    uint32_t numbers[BURST], older = play->write_count;
    for (uint32_t i = 0; i < BURST; i++) {
        numbers[i] = choose_write(play, &older);
        append_write(play->key_of[numbers[i]], numbers[i], &lines);
    }
    if (play->retries && runs(play, host) && rng_below(&play->rng, 4) == 0)
        fixture_submit(&play->fixture,
                       &(Command){.kind = CMD_DROP_REPLY, .host = host, .u.number = 1});
    uint32_t conn = real_connect(&play->fixture, host);
    real_send(&play->fixture, conn, lines.chars);
    real_receive(&play->fixture, conn, rng_below(&play->rng, 2000) * SIM_US, &replies);
    if (runs(play, host) && rng_below(&play->rng, 40) == 0)
        fixture_kill(&play->fixture, host, false);
    real_receive(&play->fixture, conn, (play->retries ? 30 : 3) * SIM_MS, &replies);
    real_close(&play->fixture, conn);
    note_replies(play, numbers, &replies);
    text_deinit(&lines);
    text_deinit(&replies);
}

/* --- faults --- */

static void call(Play *play, HostId host, const char *line)
{
    if (runs(play, host))
        fixture_submit(&play->fixture,
                       &(Command){.kind = CMD_CALL, .host = host, .text = slice_of(line)});
    fixture_run(&play->fixture, 5 * SIM_MS);
}

static void set_slot(Play *play, HostId at, uint16_t slot, const char *how, HostId other)
{
    char line[128];
    Sim *sim = play->fixture.sim;
    snprintf(line, sizeof(line), "CLUSTER SETSLOT %u %s %s", slot, how,
             sim_node_id(sim, sim_host_node(sim, other)));
    call(play, at, line);
}

static void migrate_keys(Play *play, uint32_t key, HostId from, HostId to)
{
    char line[128];
    set_slot(play, to, slot_of(key), "IMPORTING", from);
    set_slot(play, from, slot_of(key), "MIGRATING", to);
    for (uint32_t each = key / 3 * 3; each < key / 3 * 3 + 3; each++) {
        snprintf(line, sizeof(line), "MIGRATE 10.0.0.%u 6379 %s 0 50 REPLACE", to + 1u,
                 key_name(each).chars);
        call(play, from, line);
        fixture_run(&play->fixture, 60 * SIM_MS);
    }
    set_slot(play, to, slot_of(key), "NODE", to);
    set_slot(play, from, slot_of(key), "NODE", to);
}

static void migrate(Play *play)
{
    char line[128];
    Sim *sim = play->fixture.sim;
    uint32_t key = rng_below(&play->rng, KEYS);
    uint16_t slot = slot_of(key);
    HostId from = sim_owner(sim, slot),
           to = sim_owner(sim, (uint16_t)rng_below(&play->rng, SLOT_COUNT));
    if (from == HOST_NONE || to == HOST_NONE || from == to) return;
    if (strcmp(play->profile, "redis-7.0") == 0) {
        migrate_keys(play, key, from, to);
        return;
    }
    bool is_valkey = play->profile[0] == 'v';
    if (is_valkey)
        snprintf(line, sizeof(line), "CLUSTER MIGRATESLOTS SLOTSRANGE %u %u NODE %s", slot, slot,
                 sim_node_id(sim, sim_host_node(sim, to)));
    else snprintf(line, sizeof(line), "CLUSTER MIGRATION IMPORT %u %u", slot, slot);
    fixture_submit(
        &play->fixture,
        &(Command){.kind = CMD_CALL, .host = is_valkey ? from : to, .text = slice_of(line)});
    write_burst(play, from);
}

static void repair(Play *play)
{
    Error ignored; /* nodes that are not frozen or dead refuse these commands */
    if (play->cut > 0) fixture_heal(&play->fixture, play->cut);
    play->cut = 0;
    for (HostId host = 0; host < HOSTS; host++) {
        (void)sim_submit(play->fixture.sim, &(Command){.kind = CMD_THAW, .host = host}, NULL,
                         &ignored);
        (void)sim_submit(play->fixture.sim, &(Command){.kind = CMD_START, .host = host}, NULL,
                         &ignored);
    }
}

static void inject(Play *play)
{
    HostId host = (HostId)rng_below(&play->rng, HOSTS);
    uint32_t kind = rng_below(&play->rng, 20);
    if (kind < 4) repair(play);
    if (!runs(play, host)) return;
    if (kind == 4 || kind == 5) fixture_kill(&play->fixture, host, kind == 5);
    if (kind == 6) fixture_command(&play->fixture, CMD_FREEZE, host);
    if ((kind == 7 || kind == 8) && play->cut == 0)
        play->cut =
            fixture_fault(&play->fixture, 1u << host, 63u ^ 1u << host, (NetRule){.cut = true});
    if (kind == 9) call(play, host, "CLUSTER FAILOVER TAKEOVER");
    if (kind == 10) call(play, host, "CLUSTER FAILOVER");
    if (kind == 11) call(play, host, "BGSAVE");
    if (kind == 12) call(play, host, "BGREWRITEAOF");
    if (kind == 13 || kind == 14) migrate(play);
}

/* --- reading back --- */

/* Returns the contents of the key from the owner of its slot, or NULL if no node serves it. */
static const char *read_key(Play *play, uint32_t key)
{
    uint32_t type = key % ARRAY_LENGTH(TYPES);
    HostId owner = sim_owner(play->fixture.sim, slot_of(key));
    if (owner == HOST_NONE) return NULL;
    const char *value = fixture_call(&play->fixture, owner, "%s %s %s", TYPES[type].read,
                                     key_name(key).chars, TYPES[type].range);
    return value[0] == '-' ? NULL : value;
}

static uint32_t count_missing(Play *play, uint32_t key)
{
    uint32_t missing = 0;
    const char *value = read_key(play, key);
    if (!value) return UINT32_MAX;
    for (uint32_t i = 0; i < play->write_count; i++) {
        char element[16];
        snprintf(element, sizeof(element), "<%u>", i);
        missing += play->key_of[i] == key && play->is_acked[i] && !strstr(value, element);
    }
    return missing;
}

static uint64_t count_reported(const AuditLosses *losses, uint32_t key)
{
    uint64_t count = 0;
    for (uint32_t i = 0; i < losses->count; i++)
        if (slice_is(losses->items[i].key, key_name(key).chars)) count += losses->items[i].count;
    return count;
}

/* Returns the number of lost writes. Keys that an unfinished migration hides are passed over. */
static uint64_t compare(Play *play, uint64_t seed)
{
    uint64_t reported[KEYS], acked = 0, lost = 0;
    AuditLosses losses = {0};
    sim_audit_losses(play->fixture.sim, NULL, &losses);
    for (uint32_t key = 0; key < KEYS; key++) reported[key] = count_reported(&losses, key);
    array_deinit(NULL, &losses);
    for (uint32_t i = 0; i < play->write_count; i++) acked += play->is_acked[i];
    CU_ASSERT_EQUAL(sim_audit_acked(play->fixture.sim, NULL, "app"), acked);
    for (uint32_t key = 0; key < KEYS; key++) {
        uint32_t missing = count_missing(play, key);
        if (missing == UINT32_MAX) continue;
        if (missing != reported[key])
            printf("seed %" PRIu64 ", %s: %u missing, %" PRIu64 " reported\n", seed,
                   key_name(key).chars, missing, reported[key]);
        CU_ASSERT_EQUAL(missing, reported[key]);
        lost += missing;
    }
    return lost;
}

typedef struct Elements {
    uint64_t all, duplicates;
} Elements;

static Elements count_elements(const char *value)
{
    Elements elements = {0};
    bool is_seen[WRITES_MAX] = {0};
    for (const char *at = strchr(value, '<'); at; at = strchr(at + 1, '<')) {
        unsigned long number = strtoul(at + 1, NULL, 10);
        elements.all++;
        elements.duplicates += is_seen[number];
        is_seen[number] = true;
    }
    return elements;
}

static Elements predict_elements(const Play *play, uint32_t key)
{
    Elements elements = {0};
    AuditLosses losses = {0};
    UnansweredWrites writes = {0};
    sim_audit_losses(play->fixture.sim, NULL, &losses);
    sim_audit_unanswered(play->fixture.sim, &writes);
    for (uint32_t i = 0; i < play->write_count; i++)
        elements.all += play->key_of[i] == key && play->is_acked[i];
    elements.all -= count_reported(&losses, key);
    for (uint32_t i = 0; i < writes.count; i++) {
        if (strcmp(strchr(writes.items[i].request, '{'), key_name(key).chars) != 0) continue;
        elements.all += writes.items[i].result >= UNANSWERED_APPLIED;
        elements.duplicates += writes.items[i].result == UNANSWERED_DUPLICATED;
    }
    array_deinit(NULL, &losses);
    array_deinit(NULL, &writes);
    return elements;
}

/* Returns the number of duplicates. Lists, strings and streams show each execution; sets and hashes have none. */
static uint64_t compare_retries(Play *play, uint64_t seed)
{
    uint64_t duplicates = 0;
    for (uint32_t key = 0; key < KEYS; key++) {
        uint32_t type = key % ARRAY_LENGTH(TYPES);
        const char *value = read_key(play, key);
        if (!value || type == 3) continue;
        Elements read = count_elements(value), want = predict_elements(play, key);
        bool is_right =
            read.duplicates == want.duplicates && (read.all == want.all || type == 1 || type == 2);
        if (!is_right)
            printf("seed %" PRIu64 ", %s: %" PRIu64 " duplicates in %" PRIu64 ", reported %" PRIu64
                   " in %" PRIu64 "\n",
                   seed, key_name(key).chars, read.duplicates, read.all, want.duplicates, want.all);
        CU_ASSERT_TRUE(is_right);
        duplicates += read.duplicates;
    }
    return duplicates;
}

typedef enum ClientKind { SENDS_ONCE, RETRIES } ClientKind;

static uint64_t play_seed(uint64_t seed, ClientKind kind)
{
    static const char *const profiles[] = {"redis-7.0", "valkey-9.1", "redis-8.6"};
    Play play = {.rng = rng_derive(seed, "audit", 0),
                 .profile = profiles[seed % 3],
                 .retries = kind == RETRIES};
    FixtureConfig config = real_config(seed, 1);
    Error err;
    fixture_choose_profile(&config, play.profile);
    CU_ASSERT_TRUE(config_set(&config.node, "appendonly", seed % 2 ? "yes" : "no", &err));
    CU_ASSERT_TRUE(config_set(&config.node, "cluster-require-full-coverage", "no", &err));
    play.fixture = real_open(&config);
    for (uint32_t step = 0; step < STEPS; step++) {
        HostId host = sim_owner(play.fixture.sim, slot_of(rng_below(&play.rng, KEYS)));
        if (host == HOST_NONE || step % 3 == 0) host = (HostId)rng_below(&play.rng, HOSTS);
        write_burst(&play, host);
        inject(&play);
        fixture_run(&play.fixture, rng_below(&play.rng, 2) * rng_below(&play.rng, 1500) * SIM_MS);
    }
    repair(&play);
    fixture_run(&play.fixture, 20 * SIM_SEC);
    uint64_t count = play.retries ? compare_retries(&play, seed) : compare(&play, seed);
    fixture_close(&play.fixture);
    return count;
}

static uint64_t seed_count(void)
{
    const char *wanted = getenv("AUDIT_SEEDS");
    return wanted ? strtoull(wanted, NULL, 10) : test_depth(12, 600);
}

static void duplicates_are_those_that_are_read_twice(void)
{
    uint64_t seeds = seed_count(), duplicates = 0;
    for (uint64_t seed = 1; seed <= seeds; seed++) duplicates += play_seed(seed, RETRIES);
    CU_ASSERT_TRUE(duplicates > 5 * seeds);
}

static void lost_writes_are_those_that_cannot_be_read(void)
{
    uint64_t seeds = seed_count(), lost = 0;
    for (uint64_t seed = 1; seed <= seeds; seed++) lost += play_seed(seed, SENDS_ONCE);
    lost += play_seed(37, SENDS_ONCE); /* a node drops keys while it loads them */
    CU_ASSERT_TRUE(lost > 10 * seeds);
}

void test_audit_oracle_suite(void)
{
    CU_pSuite suite = CU_add_suite("audit_oracle", NULL, NULL);
    CU_add_test(suite, "duplicates are those that are read twice",
                duplicates_are_those_that_are_read_twice);
    CU_add_test(suite, "lost writes are those that cannot be read",
                lost_writes_are_those_that_cannot_be_read);
}
