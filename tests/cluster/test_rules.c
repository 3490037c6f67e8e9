/* test_rules.c -- no row of rules.def is dead: with each one switched over, some cluster lives
 * another life (rules.def, protocol.md as cited there). What exactly changes is tested where the
 * rule is. */
#include "sim/base/hash/hash.h"
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "tests/support/fixture.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_rules_suite(void);

#define T_MS 1000

static Fixture open_patient(const Rules *rules, uint32_t primaries, uint32_t replicas,
                            uint32_t node_timeout_ms)
{
    FixtureConfig config = fixture_config(23, primaries, replicas, node_timeout_ms);
    config.sim.rules = *rules;
    return fixture_open(&config);
}

static Fixture open_with(const Rules *rules, uint32_t primaries, uint32_t replicas)
{
    return open_patient(rules, primaries, replicas, T_MS);
}

/* Created, and the replicas are in sync. */
static Fixture open_synced(const Rules *rules, uint32_t primaries, uint32_t replicas)
{
    Fixture fixture = open_with(rules, primaries, replicas);
    fixture_create(&fixture, 60 * SIM_SEC);
    fixture_run(&fixture, 3 * SIM_SEC);
    return fixture;
}

/* The first primary dies after some writes, which a replica without a link to it has not got. */
static void write_and_die(Fixture *fixture)
{
    Command feed = {.kind = CMD_FEED, .host = 0};
    feed.u.bytes = 5000;
    fixture_submit(fixture, &feed);
    fixture_run(fixture, 300 * SIM_MS);
    fixture_kill(fixture, 0, false);
}

static uint64_t close_with_hash(Fixture *fixture)
{
    uint64_t hash = trace_hash(sim_trace(fixture->sim));
    fixture_close(fixture);
    return hash;
}

static const char *id_of(Fixture *fixture, HostId host)
{
    return sim_node_id(fixture->sim, sim_host_node(fixture->sim, host));
}

/* Failovers of all kinds: by election among replicas of different age, by hand back and forth,
 * after a partition; a freeze long enough for a link to be opened again. Hosts 0..2 are the
 * primaries, 3 and 6 the replicas of 0. */
static uint64_t life_of_failovers(const Rules *rules)
{
    Fixture fixture = open_synced(rules, 3, 2);
    uint32_t behind = fixture_fault(&fixture, 1u << 3, 1u << 0, (NetRule){.cut = true});
    write_and_die(&fixture);
    fixture_run(&fixture, 6 * SIM_SEC);
    fixture_heal(&fixture, behind);
    fixture_command(&fixture, CMD_START, 0);
    fixture_run(&fixture, 6 * SIM_SEC);
    for (int i = 0; i < 3; i++) {
        fixture_call(&fixture, i == 1 ? 1 : 4, "CLUSTER FAILOVER");
        fixture_run(&fixture, SIM_SEC);
    }
    fixture_run(&fixture, 6 * SIM_SEC);
    uint32_t alone = fixture_fault(&fixture, 1u << 2, 0x1FF & ~(1u << 2), (NetRule){.cut = true});
    fixture_run(&fixture, 5 * SIM_SEC);
    fixture_heal(&fixture, alone);
    fixture_command(&fixture, CMD_FREEZE, 5);
    fixture_run(&fixture, 3 * SIM_SEC);
    fixture_command(&fixture, CMD_THAW, 5);
    fixture_run(&fixture, 5 * SIM_SEC);
    return close_with_hash(&fixture);
}

/* Replica 6 has less data, so 3 asks first, but only voter 1 hears it; when 6 asks, that one has
 * voted about this primary a moment ago. */
static uint64_t life_of_votes(const Rules *rules)
{
    Fixture fixture = open_synced(rules, 3, 2);
    fixture_fault(&fixture, 1u << 3, 1u << 2, (NetRule){.cut = true});
    fixture_fault(&fixture, 1u << 6, 1u << 0, (NetRule){.cut = true});
    write_and_die(&fixture);
    fixture_run(&fixture, 8 * SIM_SEC);
    return close_with_hash(&fixture);
}

/* Two replicas of different primaries ask at the same moment, in the same epoch. */
static uint64_t life_of_two_elections(const Rules *rules)
{
    Fixture fixture = open_synced(rules, 3, 1);
    for (HostId replica = 3; replica < 5; replica++) {
        Command call = {.kind = CMD_CALL, .host = replica, .text = slice_of("CLUSTER FAILOVER")};
        fixture_submit(&fixture, &call);
    }
    fixture_run(&fixture, 3 * SIM_SEC);
    return close_with_hash(&fixture);
}

/* Slots are given up and claimed by another; all epochs begin at 0, so they collide. */
static uint64_t life_of_slots(const Rules *rules)
{
    Fixture fixture = open_with(rules, 4, 0);
    for (HostId i = 0; i < 3; i++) {
        fixture_call(&fixture, i, "CLUSTER ADDSLOTSRANGE %u %u", i * 5000u, i * 5000u + 4999u);
    }
    fixture_join(&fixture, 60 * SIM_SEC);
    fixture_run(&fixture, 5 * SIM_SEC);
    fixture_call(&fixture, 2, "CLUSTER BUMPEPOCH");
    fixture_call(&fixture, 2, "CLUSTER DELSLOTS 10001");
    fixture_run(&fixture, 3 * SIM_SEC);
    fixture_call(&fixture, 0, "CLUSTER DELSLOTS 10001");
    fixture_call(&fixture, 0, "CLUSTER ADDSLOTS 10001");
    fixture_run(&fixture, 3 * SIM_SEC);
    fixture_call(&fixture, 1, "CLUSTER MIGRATESLOTS SLOTSRANGE 9000 9001 NODE %s",
                 id_of(&fixture, 0));
    fixture_call(&fixture, 0, "CLUSTER MIGRATION IMPORT 8000 8001");
    fixture_run(&fixture, SIM_SEC);
    fixture_kill(&fixture, 2, false); /* host 3, without slots, reports it too */
    fixture_run(&fixture, 5 * SIM_SEC);
    fixture_call(&fixture, 0, "CLUSTER FORGET %s", id_of(&fixture, 2));
    fixture_command(&fixture, CMD_START, 2);
    fixture_run(&fixture, 5 * SIM_SEC);
    return close_with_hash(&fixture);
}

/* One primary with two replicas, one of which dies; then three with two, one of which loses both.
 */
static uint64_t life_of_replicas(const Rules *rules)
{
    Fixture fixture = open_with(rules, 1, 2);
    fixture_create(&fixture, 60 * SIM_SEC);
    fixture_kill(&fixture, 1, false);
    fixture_run(&fixture, 5 * SIM_SEC);
    uint64_t hash = close_with_hash(&fixture);

    fixture = open_synced(rules, 3, 2);
    fixture_kill(&fixture, 3, false);
    fixture_kill(&fixture, 6, false);
    fixture_run(&fixture, 15 * SIM_SEC);
    return hash_u64(hash, close_with_hash(&fixture));
}

/* A primary whom nobody can replace comes back from a minority. */
static uint64_t life_of_a_return(const Rules *rules)
{
    Fixture fixture = open_with(rules, 3, 0);
    fixture_create(&fixture, 60 * SIM_SEC);
    uint32_t alone = fixture_fault(&fixture, 1u << 2, 3u, (NetRule){.cut = true});
    fixture_run(&fixture, 3 * SIM_SEC);
    fixture_heal(&fixture, alone);
    fixture_run(&fixture, 3 * SIM_SEC);
    return close_with_hash(&fixture);
}

/* Two of five primaries die together, and somebody publishes. */
static uint64_t life_of_two_failures(const Rules *rules)
{
    Fixture fixture = open_synced(rules, 5, 1);
    fixture_call(&fixture, 1, "PUBLISH news hello");
    fixture_kill(&fixture, 0, false);
    fixture_kill(&fixture, 1, false);
    fixture_run(&fixture, 8 * SIM_SEC);
    fixture_call(&fixture, 2, "CLUSTER INFO");
    return close_with_hash(&fixture);
}

/* The primary dies before its replica has heard anything from it. With a long node timeout many connections to it are
 * tried before anybody suspects it. */
static uint64_t life_of_a_fresh_replica(const Rules *rules)
{
    Fixture fixture = open_patient(rules, 3, 1, 10 * T_MS);
    fixture_create(&fixture, 60 * SIM_SEC);
    fixture_kill(&fixture, 0, false);
    fixture_run(&fixture, 20 * SIM_SEC);
    return close_with_hash(&fixture);
}

/* A slot is on its way while its owner fails over; a primary without slots dies. */
static uint64_t life_of_open_slots(const Rules *rules)
{
    Fixture fixture = open_synced(rules, 3, 1);
    fixture_call(&fixture, 0, "CLUSTER SETSLOT 1 MIGRATING %s", id_of(&fixture, 1));
    fixture_call(&fixture, 3, "CLUSTER FAILOVER");
    fixture_run(&fixture, SIM_SEC);
    uint64_t hash = close_with_hash(&fixture);

    fixture = open_with(rules, 5, 0);
    fixture_join(&fixture, 60 * SIM_SEC);
    for (HostId i = 0; i < 3; i++) fixture_call(&fixture, i, "CLUSTER ADDSLOTS %u", i);
    fixture_run(&fixture, 5 * SIM_SEC);
    fixture_call(&fixture, 4, "CLUSTER REPLICATE %s", id_of(&fixture, 3));
    fixture_run(&fixture, 10 * SIM_SEC);
    fixture_kill(&fixture, 3, false);
    fixture_run(&fixture, 8 * SIM_SEC);
    return hash_u64(hash, close_with_hash(&fixture));
}

/* Commands that only some versions have; a slot with a key goes to another primary. */
static uint64_t life_of_commands(const Rules *rules)
{
    Fixture fixture = open_synced(rules, 3, 1);
    fixture_call(&fixture, 0, "SET b 1");
    fixture_call(&fixture, 0, "SET k2 1");
    fixture_call(&fixture, 0, "CLUSTER SLOT-STATS SLOTSRANGE 0 1");
    fixture_call(&fixture, 0, "CLUSTER FLUSHSLOT 3300");
    fixture_call(&fixture, 1, "CLUSTER SETSLOT 449 IMPORTING %s", id_of(&fixture, 0));
    fixture_call(&fixture, 1, "CLUSTER SETSLOT 449 NODE %s", id_of(&fixture, 1));
    fixture_run(&fixture, 2 * SIM_SEC);
    fixture_call(&fixture, 3, "CLUSTER REPLICATE NO ONE");
    fixture_run(&fixture, 2 * SIM_SEC);
    return close_with_hash(&fixture);
}

/* --- scripted histories --- */

static uint64_t hash_reply(uint64_t hash, const char *reply)
{
    for (; *reply != '\0'; reply++) hash = hash_u64(hash, (uint8_t)*reply);
    return hash;
}

/* Replaces $0 to $5 with the IDs of these hosts. */
static void expand(Fixture *fixture, const char *step, Text *line)
{
    text_clear(line);
    for (; *step != '\0'; step++) {
        if (*step == '$') text_append(line, "%.40s", id_of(fixture, (HostId)(*++step - '0')));
        else text_append(line, "%c", *step);
    }
}

/* One step of rule_histories.def. Replies are in no trace, so they go into the hash that is returned. */
static uint64_t play_step(Fixture *fixture, uint32_t *connections, const char *step, uint64_t hash)
{
    HostId host = (HostId)(step[0] - '0');
    const char *rest = step + 2;
    Command call = {.kind = CMD_CALL, .host = host, .text = slice_of(rest)};
    if (step[0] == '+') {
        fixture_run(fixture, strtoull(step + 1, NULL, 10) * SIM_MS);
    } else if (step[1] == '&') {
        fixture_submit(fixture, &call);
    } else if (step[1] == '|') {
        uint64_t others = strtoull(rest, NULL, 8);
        fixture_fault(fixture, 1u << host, others, (NetRule){.cut = true});
    } else if (step[1] == '-' || step[1] == '=') {
        Rules rules = *sim_host_rules(fixture->sim, host);
        char own[RULES_TEXT_SIZE], text[RULES_TEXT_SIZE + RELEASE_TEXT_SIZE];
        if (step[1] == '-') CU_ASSERT_TRUE(rules_set(&rules, rest, false, NULL));
        rules_text(rules.release, &rules, own);
        Release release = rules.release;
        if (step[1] == '=') CU_ASSERT_TRUE(release_find(rest, &release, NULL));
        snprintf(text, sizeof(text), "%s%s", release_name(release).chars, own + strcspn(own, " "));
        fixture_submit(fixture,
                       &(Command){.kind = CMD_RULES, .host = host, .text = slice_of(text)});
    } else if (step[1] == '!') {
        if (strcmp(rest, "kill") == 0) fixture_kill(fixture, host, false);
        else fixture_command(fixture, strcmp(rest, "wipe") == 0 ? CMD_WIPE : CMD_START, host);
        connections[host] = UINT32_MAX;
    } else {
        if (connections[host] == UINT32_MAX) connections[host] = fixture_connect(fixture, host);
        hash = hash_reply(hash, fixture_conn_call(fixture, connections[host], "%s", rest));
    }
    return hash;
}

static uint64_t play(const char *const *steps, const Rules *rules)
{
    FixtureConfig config = fixture_config(23, 3, 1, T_MS);
    config.sim.rules = *rules;
    config.sim.trace_level = 2;
    config.formed = true;
    Fixture fixture = fixture_open(&config);
    uint32_t connections[6];
    Text line = {0};
    uint64_t hash = 0;
    memset(connections, 0xFF, sizeof(connections));
    for (; *steps; steps++) {
        expand(&fixture, *steps, &line);
        SIM_ASSERT(line.size >= 2);
        hash = play_step(&fixture, connections, line.chars, hash);
    }
    text_deinit(&line);
    return hash_u64(hash, close_with_hash(&fixture));
}

/* Some rules depend on others, so this returns a release that has the rule, preferably that of a family. It returns
 * Redis 7.0 if none has it. */
static Rules rules_around(Rule rule)
{
    Rules rules;
    for (Family family = 0; family < FAMILY_COUNT; family++) {
        rules = rules_of_release(release_of_family(family));
        if (rule_on(&rules, rule)) return rules;
    }
    for (Profile profile = PROFILE_COUNT; profile-- > 0;) {
        rules = rules_of_release(profile_row(profile)->release);
        if (rule_on(&rules, rule)) return rules;
    }
    SIM_ASSERT(rules_profile("valkey-8.0.1", &rules, NULL));
    if (!rule_on(&rules, rule)) SIM_ASSERT(rules_profile(PROFILE_DEFAULT, &rules, NULL));
    return rules;
}

#define STEPS_MAX 24

static const struct {
    Rule rule;
    const char *steps[STEPS_MAX + 1];
} HISTORIES[] = {
#define HISTORY(NAME, ...) {RULE_##NAME, {__VA_ARGS__}},
#include "tests/cluster/rule_histories.def"
#undef HISTORY
};

static bool changes_its_history(const char *const *steps, Rule rule)
{
    Rules rules = rules_around(rule), other = rules;
    rule_toggle(&other, rule);
    return play(steps, &rules) != play(steps, &other);
}

static uint64_t (*const LIVES[])(const Rules *) = {
    life_of_failovers,  life_of_votes,    life_of_two_elections, life_of_slots,
    life_of_replicas,   life_of_a_return, life_of_two_failures,  life_of_a_fresh_replica,
    life_of_open_slots, life_of_commands};

static bool changes_a_life(const Rules *standard, const uint64_t *hashes, Rule rule)
{
    Rules other = *standard;
    rule_toggle(&other, rule);
    for (size_t i = 0; i < ARRAY_LENGTH(LIVES); i++) {
        if (LIVES[i](&other) != hashes[i]) return true;
    }
    return false;
}

/* A rule with a row in rule_histories.def must change that history. Any other must change one of the lives of 7.0. */
static void every_rule_makes_a_difference(void)
{
    Rules standard;
    CU_ASSERT_TRUE_FATAL(rules_profile("redis-7.0", &standard, NULL));
    uint64_t hashes[ARRAY_LENGTH(LIVES)];
    for (size_t i = 0; i < ARRAY_LENGTH(LIVES); i++) hashes[i] = LIVES[i](&standard);

    for (Rule rule = 0; rule < RULE_COUNT; rule++) {
        /* The tools and the start from a file belong to the scenario: tests/scenarios/scripts/good/releases.lua. */
        if (rule == RULE_TOOL_IS_ATOMIC || rule == RULE_TOOL_FAILS || rule == RULE_BUS_PROTECTED)
            continue;
        size_t row = 0;
        while (row < ARRAY_LENGTH(HISTORIES) && HISTORIES[row].rule != rule) row++;
        bool differs = row < ARRAY_LENGTH(HISTORIES)
                           ? changes_its_history(HISTORIES[row].steps, rule)
                           : changes_a_life(&standard, hashes, rule);
        if (!differs)
            fprintf(stderr, "\nrule %s changes nothing: see rule_histories.def\n", rule_name(rule));
        CU_ASSERT_TRUE(differs);
    }
}

void test_rules_suite(void)
{
    CU_pSuite suite = CU_add_suite("rules", NULL, NULL);
    CU_add_test(suite, "every rule makes a difference", every_rule_makes_a_difference);
}
