/* test_episodes.c -- the episodes of a run: their order, their sentences, and that these are true. */
#include "sim/analysis/episodes/episodes.h"
#include "sim/base/text/count.h"
#include "sim/trace/client_end.h"
#include "sim/trace/pending.h"
#include "tests/support/depth.h"
#include "tests/support/stories.h"

#include <CUnit/CUnit.h>

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

void test_episodes_suite(void);

#define HANGS   (400 * SIM_MS) /* a request hangs after WAITING_MIN plus a sampling interval */
#define MOMENTS 40U

static Episodes *episodes_of(const Trace *trace)
{
    Episodes *episodes = episodes_create(trace);
    episodes_update(episodes, (Moment){trace_count(trace), trace_end(trace)}, true);
    return episodes;
}

/* One line for each episode, without markup. */
static void append_story(const Trace *trace, Episodes *episodes, Text *out)
{
    TraceState state;
    Caption caption = {0};
    uint32_t count;
    const Episode *list = episodes_list(episodes, &count);
    state_init(&state, NULL);
    for (uint32_t i = 0; i < count; i++) {
        trace_state_at(trace, list[i].shown.seq, &state);
        episodes_caption_of(episodes, i, &state, list[i].shown.time, true, &caption);
        CU_ASSERT_TRUE(caption.event.size > 0 && list[i].label[0] != '\0');
        text_append(&caption.event, " %s\n%s%s", text_chars(&caption.effect),
                    text_chars(&caption.reason), caption.reason.size > 0 ? "\n" : "");
        for (const char *at = text_chars(&caption.event); *at; at++)
            if (*at != '*') text_append_bytes(out, at, 1);
    }
    caption_deinit(&caption);
    state_deinit(&state);
}

/* --- sentences --- */

static const struct {
    const char *options, *actions;
    const char *parts; /* expected phrases, in this order, separated by | */
} STORIES[] = {
    {"", "c.n1:kill() wait '8s' c.n1:restart()",
     "3 primaries share all 16,384 slots, with 3 replicas.|Primary n1 crashes. Requests for 33% of "
     "the slots are refused|"
     "n1 is suspected|n1 is marked FAIL|No request of shop|n5 wins the election and replaces "
     "n1|shop is served again|"
     "but n1 is still down|n1 restarts, then becomes a replica|every primary has a replica"},
    {"", "isolate { c.n1, shop } wait '8s' heal()",
     "n1 and shop are cut off from the other 5 nodes.|writes are at risk|The network heals|n1 "
     "copies its new primary and discards|writes were lost"},
    {"keys = 3000", "shop:stop() wait '1s' say(c.n1:call 'DBSIZE' .. ' keys') c.n1:restart()",
     "999 keys|n1 crashes|restarts without its 999 keys|n1 returned before it was replaced|n5 "
     "copies "
     "the emptied n1: 999 keys are lost|but n1 restarted empty and lost 999 keys"},
    {"keys = 3000", "shop:stop() wait '1s' c.n1:restart() c.n2:restart() wait '3s' say 'Now.'",
     "The slots of n1 and n2 are served without their earlier keys"},
    {"keys = 3000",
     "shop:stop() c.n4:kill() c.n6:kill() wait '1s' c.n1:restart() c.n2:restart() wait '3s' say "
     "'Now.'",
     "The slots of n1 are served without their earlier keys"},
    {"", "c.n1:kill() wait '6s' c.n1:restart() wait '1s' c.n5:freeze() wait '7s' c.n5:thaw()",
     "n1 was not eligible. Then it synchronized with n5"},
    {"", "cut(c.n1, c.n5) wait '40s' c.n1:kill() wait '20s'",
     "the data of n5 was too old for an election. Closing its dead link to n1"},
    {"", "c.n5:freeze() c.n1:kill() wait '8s' c.n5:thaw()",
     "from n1: n5 is frozen|n5 scheduled its election only"},
    {"", "c.n1:kill()", "Detecting the failure of n1 took|and the election 0."},
    {"", "c.n1:kill() wait '6s' c.n1:restart() wait '7s' c.n5:restart()",
     "The slots of n5 are served without their earlier keys|n1 still has"},
    {"", "isolate { c.n1, shop } wait '8s' heal()", "The missing writes are only on n1"},
    {"replicas = 2",
     "cut(c.n1, c.n5) wait '2s' c.n6:freeze() c.n1:kill() wait '8s' heal() c.n1:restart() wait "
     "'8s' c.n6:thaw()",
     "The missing writes are only on n6|that n1 acknowledged are lost"},
    {"",
     "c.n1:kill() wait_until(function() return c:owner(0) end) c.n5:freeze() c.n1:restart() wait "
     "'6s' c.n1:failover { force = true }",
     "s: n1 has taken over"},
    {"primaries = 5, node_timeout = '3s'",
     "c.n1:kill() wait '3s' isolate { c.n2, c.n3 } wait '3.9s' heal()",
     "n1 is suspected|sides suspect each other|The network heals|Too few primaries have answered"},
    {"", "cut(c.n1, c.n5) wait '1.5s' c.n1:power_off()",
     "on a faulty link, n5 suspects n1|Detecting the failure of n1 took 3.5 s"},
    {"", "cut(c.n1, c.n5) wait '1.2s' c.n1:kill() heal()",
     "that no replica has|The writes of n1 have now reached a replica|No acknowledged write was "
     "lost"},
    {"", "isolate { c.n1, shop } wait '1.2s' heal()",
     "writes are at risk|n1 reaches a replica again|No acknowledged write was lost"},
    {"",
     "cut(c.n1, c.n5) wait '4s' shop:stop() c.n5:failover { takeover = true } wait '5s' say 'Now.'",
     "Now. The new primary lacks"},
    {"", "shop:stop() wait '1s' cut(c.n1, c.n2)", "cut off from n2. Every slot is served."},
    {"", "c:client { name = 'till', rate = 50 } wait '1s' isolate { c.n1, c.n6, shop }",
     "writes are at risk on n1."},
    {"",
     "shop:stop() c:client { name = 'till', rate = 50, policy = 'lettuce' } wait '1s' "
     "isolate(c.n1) wait '15s' heal() wait '9s'",
     "till is served again|A client can recover later than the cluster"},
    {"", "link(shop, c.n2, { latency = '300ms' })",
     "Requests to n2 are slow: 33% of the slots|the voters still reaches n2"},
    {"", "one_way(c.n1, { c.n2, c.n3 })",
     "the cut is one-way. Every request is served.|n1 reaches no majority"},
    {"zones = { 'a', 'b', 'c' }", "c.n1:kill()",
     "An election needs 2 of the 3 votes|has 2 of the 3 voters"},
    {"", "c.n1:kill() c.n2:kill() wait '6s' c.n5:failover { takeover = true }",
     "no node reaches that many|A takeover restored the majority"},
    {"appendonly = true", "c.n1:restart()", "n1 crashes, then restarts from disk.|n1 waits 2 s"},
    {"", "firewall(c.n1, { port = 'client' })", "client port of n1|the voters still reaches n1"},
    {"cluster_require_full_coverage = false", "c.n1:kill()",
     "marked FAIL|`cluster-require-full-coverage no`"},
    {"zones = { 'a', 'b', 'c' }", "isolate { c.n1, shop } isolate(c.n2)", "3 sides|n1, n2 and n3"},
    {"",
     "c:reshard { slots = 90, from = c.n1, to = c.n2, background = true } c:reshard { slots = 30, "
     "from = c.n3, to = c.n2 }",
     "In 2 migrations, n1 and n3 give 120 slots to n2."},
    {"zones = { 'a', 'b', 'c' }", "local a = isolate 'a' isolate 'b' wait '1.2s' a:heal()",
     "The network heals between zone a and zone c."},
    {"", "c.n1:freeze() wait '1.2s' c.n1:thaw()", "n1 resumes|The fault ended without a failover"},
    {"",
     "local till = c:client { name = 'till', rate = 50, keys = '{06S}:{1..9}' } wait '1s' isolate "
     "{ c.n1, till }",
     "n1 and till are cut off from the other 5 nodes and from shop. Requests of shop hang for 33%"},
    {"", "c:rolling_restart()",
     "n5 and n1 restart one at a time, as planned. Before its restart, n1 hands over to n5."},
    {"primaries = 5", "c:rolling_restart { profile = 'valkey-9.1' }",
     "n7 and n1 restart one at a time with valkey-9.1.|8 more nodes restart one at a time with "
     "valkey-9.1. Every request is served."},
    {"profile = 'valkey-9.1'", "c:rolling_restart()", "one at a time, as planned"},
    {"", "c.n1:kill() c.n5:kill()",
     "n1 has no running replica, so no failover can restore its 5,461 slots (0-5460).|that stops "
     "the whole "
     "cluster"},
    {"cluster_require_full_coverage = false", "c.n1:kill() c.n5:kill()",
     "does not recover from this by itself"},
    {"primaries = 12, zones = { 'a', 'b', 'c' }",
     "isolate 'a' isolate 'b' wait '8s' heal() wait '15s'",
     "The network heals|the old suspicions added up to a majority"},
    {"replicas = 0", "c.n1:freeze() wait '4.5s' c.n1:thaw()",
     "n1 is reachable, but an owner of slots stays marked FAIL"},
    {"primaries = 8, replicas = 0", "c:rebalance { weights = { [c.n2] = 0, [c.n7] = 0 } }",
     "The migration stops|replied \"ERR Please use SETSLOT only with masters.\""},
    {"", "c.n4:kill() wait '5s' c:replace(c.n4)",
     "take the place of n4|forget n4|every primary has a replica"},
    {"zones = { 'a', 'b', 'c' }", "c.n1:kill() wait '6s' c.n1:restart() wait '8s' c:spread_zones()",
     "as planned|The goal: after the loss of any one zone"},
    {"zones = { 'a', 'b' }", "isolate 'b' wait '6s' heal() wait '8s'",
     "Zone a has 3 of the 3 voters"},
    {"zones = { 'a', 'b', 'c' }", "isolate 'a' isolate 'b'", "This lasts until the network heals"},
    {"", "cut(c.n1, c.n5) wait '1.5s' c.n1:power_off()",
     "wins the election|Voters do not check how much data"},
    {"", "cut(c.n2, c.n3)", "is suspected by 1 of the 3 primaries. FAIL would need 2"},
    {"",
     "c:client { rate = 20 } isolate { c.n1, shop } drop_message { from = c.n2, to = c.n5, kind = "
     "'AUTH_ACK' } wait '15s'",
     "tries again|n1 still owns slots and is marked FAIL|n5 wins"},
    {"", "cut(c.n1, c.n5)", "None of the 3 primaries suspects n1"},
    {"primaries = 5, cluster_require_full_coverage = false",
     "c.n1:kill() c.n7:kill() wait '9s' isolate(c.n3)",
     "It needs a repair|n3 is cut off|n1 is still down.\nNodes suspect a failure only "
     "when|replaces n3|n1 is still down."},
    {"",
     "local op = c:rolling_restart { pause = '1s', background = true } wait '2.1s' c.n3:kill() "
     "wait '2s' op:kill()",
     "n3 is still down.\nBefore its next step, the operation waits until a replica has taken over "
     "from n3."},
    {"primaries = 6, replicas = 2, zones = { 'a', 'b', 'c' }",
     "for _, n in ipairs(c:zone 'a') do n:kill() end", "Zones b and c each have 3 of the 6 voters"},
    {"", "for _, n in ipairs { c.n1, c.n2 } do isolate { n, shop } wait '6s' heal() wait '12s' end",
     "n1 copies its new primary|n2 copies its new primary|in all)."},
    {"primaries = 4, keys = 20000",
     "c:reshard { slots = 1000, from = c.n1, to = c.n4, dies_after = 3003 } wait '2s' c:fix() wait "
     "'2s' c:rebalance()",
     "stays open: for keys that it lacks, n1 replies ASK n4|--cluster fix`. n4 gets 1 open slot. "
     "Every request is served.|reshard.\nTo rebalance, n4 gives"},
    {"cluster_require_full_coverage = false, primaries = 5",
     "firewall(c.n1, { port = 'client' }) wait '2s' c.n3:kill() wait '8s' c.n7:failover { force = "
     "true }",
     "replaces n3|FORCE needs no reply|s: n7 has taken over|only after the operator had ordered a "
     "failover"},
    {"zones = { 'a', 'b' }",
     "shop:stop() c:client { zone = 'b' } wait '1s' cut('a', 'b') wait '6s' for _, n in ipairs { "
     "c.n4, c.n5 } do n:failover { takeover = true } end wait '6s' heal()",
     "s: n4 and n5 have taken over|Split-brain: n2|replied CLUSTERDOWN until"},
    {"profile = 'valkey-9.1', keys = 20000",
     "c:reshard { slots = 1500, from = c.n1, to = c.n2, atomic = true, background = true } wait "
     "'8ms' c.n2:kill()",
     "An atomic migration leaves no slot open|without the usual delay"},
    {"cluster_require_full_coverage = false, primaries = 5",
     "c:replicas_of(c.n1)[1]:power_off() c.n1:power_off() c.n2:power_off() wait '20s'",
     "is down too. Requests for 20%"},
    {"keys = 300",
     "cut(c.n4, c.n1) c.n4:call('CLUSTER REPLICATE ' .. c.n1:id()) wait '1s' c.n4:failover { force "
     "= true } wait '1s' "
     "assert(c:owner(0) == c.n4) heal()",
     "n4 had not synchronized with n1|n4 took over without the keys"},
    {"keys = 20000",
     "cut(c.n1, c.n2) c:reshard { slots = 9, from = c.n1, to = c.n2, background = true }",
     "blocks until its target replies. n1 is moving"},
    {"keys = 300",
     "cut(c.n5, c.n1) c.n5:restart { delete_data = true } wait '1s' c.n5:failover { force = true } "
     "wait '3s' "
     "c.n1:failover { takeover = true } wait '1s' heal() wait '9s' assert(c:owner(0) == c.n1)",
     "n5 had not synchronized|every primary has a replica"},
    {"",
     "c:reshard { slots = 2000, from = c.n1, to = c.n2, background = true } wait '200ms' "
     "c.n3:kill()",
     "The tool informs every primary"},
    {"node_timeout = '5s'",
     "c:reshard { slots = 2000, from = c.n1, to = c.n2, background = true } wait '200ms' "
     "c.n3:freeze() wait '4s' c.n3:thaw()",
     "The migration stalls"},
    {"", "cut(c.n1, c.n5) wait '5s' c.n1:kill()", "The kernel of n1 retransmits"},
    {"replicas = 2", "c.n1:kill()", "the one with the most data"},
    {"profile = 'valkey-9.1'",
     "isolate(c.n3) c:reshard { slots = 9, from = c.n1, to = c.n2 } assert(c:owner(0) == c.n2)",
     "stops after 1 of 9|Valkey applies SETSLOT only|A failover follows after only"},
    {"",
     "c:set('06S', 1) c.n3:setslot(0, 'importing', c.n1) c.n1:setslot(0, 'migrating', c.n3) "
     "c.n1:migrate(c.n3, '06S') wait '1s' "
     "c.n3:kill() wait '8s' c.n3:restart() wait '8s' c:fix() assert(c:owner(0) == c.n4)",
     "n4 gets 1 open slot"},
    {"", "cut(c.n1, c.n5) c.n1:kill() wait '8s' c:replace(c.n1)",
     "forget n1|every primary has a replica"},
    {"",
     "shop:stop() c:reshard { slots = 2000, from = c.n1, to = c.n3, background = true } wait "
     "'200ms' cut(c.n3, c.n4) wait '50ms' c.n3:power_off() heal() wait '8s' c.n3:restart()",
     "loses power|n4 had not learned that n3 owns|n3 restarted empty and kept|n3 and n4 have no "
     "working replica"},
    {"", "c:client { policy = 'lettuce', rate = 50 } wait '1s' c.n1:freeze() wait '7s' c.n1:thaw()",
     "When it resumed, n1 acknowledged"},
    {"zones = { 'a', 'a', 'a', 'b', 'b', 'b' }", "isolate 'b'",
     "Zone b is suspected, then is marked FAIL"},
    {"", "c:drain(c.n1)", "n1 forgot the other nodes, and has met them again"},
    {"node_timeout = '5s'", "c.n5:kill() wait '4.9s' c.n2:kill() wait '5s'",
     "n2 crashes|By 1|n2 and n5 are suspected"},
    {"", "c.n1:power_off()", "After a ping has waited 2."},
    {"node_timeout = '5s'", "c.n1:freeze() wait '1.5s' c.n5:failover()",
     "n5 asks n1 to hand over its 5,461 slots.|n5 has not taken over"},
    {"keys = 5000",
     "c:reshard { slots = 2000, from = c.n1, to = c.n2, background = true } wait '300ms' "
     "c.n2:freeze() wait '1.5s' c.n2:thaw()",
     "n2 resumes|but the migration has not finished|n2 has received 2,000 slots"},
    {"keys = 20000",
     "c:reshard { slots = 1000, from = c.n1, to = c.n3, dies_after = 3003 } wait '2s' c:fix()",
     "gets 1 open slot.|All slots are served, but the migration stopped after"},
    {"node_timeout = '5s'", "c.n5:freeze() wait '3s' c.n1:terminate() wait '5s'",
     "are paused, and some requests have just failed"},
    {"primaries = 4", "c:scale { primaries = 3 }",
     "n4 is being drained: it gives its 4,096 slots to n1, n2 and n3.|`scale` completed at"},
    {"", "c:rolling_restart()", "`rolling_restart` completed at"},
    {"appendonly = true", "wait '700ms' c.n1:power_off() wait '1.2s' c.n1:restart()",
     "that n1 acknowledged are lost|`appendfsync everysec`"},
    {"appendonly = true", "wait '700ms' c.n1:power_off() c.n5:power_off()",
     "writes are lost|`appendfsync everysec`"},
    {"keys = 20000, node_timeout = '5s'",
     "c:reshard { slots = 2000, from = c.n1, to = c.n3, background = true } wait '200ms' cut(c.n3, "
     "c.n4) wait '50ms' c.n3:power_off() heal() wait '3s'",
     "write is lost|n4 had not learned that n3 owns"},
    {"", "c:fix()", "No slot was open"},
    {"", "c.n1:call('CLUSTER SETSLOT 7 MIGRATING ' .. c.n2:call 'CLUSTER MYID') c:fix()",
     "--cluster fix`|Slot 7 is still open"},
    {"replicas = 2",
     "isolate { c.n1, c.n5, shop } wait '6s' c.n5:freeze() heal() wait '8s' c.n5:thaw() wait '9s'",
     "n5 had the last copy, and has replaced it with the data of n6"},
    {"", "isolate(shop) wait '2s' heal()", "The network heals|shop is served again by "},
    {"", "c.n1:kill()", "All slots are served, but n1 is still down|n5 has no working replica."},
    {"", "isolate(c.n5)",
     "Replica n5 is cut off|Every request is served, but n1 has no working replica"},
    {"", "isolate(shop)",
     "shop is cut off from all 6 nodes. No request of shop|An outage has not ended"},
    {"", "cut(c.n2, c.n3)",
     "Primary n2 is cut off from n3. Every request is served|n2 and n3 suspect each other, "
     "although"},
    {"zones = { 'a', 'b', 'c' }", "isolate 'a'",
     "Zone a, with 1 primary, is cut off from zones b and c and from shop."},
    {"", "c.n1:kill() c.n5:kill()", "n1 and n5 crash|are suspected|replica|It needs a repair."},
    {"", "c.n5:failover()",
     "n1 hands its 5,461 slots over to n5, as planned. Writes to 33%|n1 now replicates n5|No "
     "request failed."},
    {"", "c.n1:freeze() c.n5:failover { takeover = true }",
     "n1 freezes|`FAILOVER TAKEOVER`, n5 replaces n1 without an election"},
    {"", "c.n1:call 'CONFIG SET maxmemory 1' wait '3s' c.n1:call 'CONFIG SET maxmemory 0'",
     "n1 reaches `maxmemory`|Writes for 33% of the slots are refused|n1 accepts writes again"},
    {"min_replicas_to_write = 1", "",
     "with 3 replicas. Every request is served.\nOnly primaries vote|is 2.0 s.\nAll slots are "
     "served"},
    {"",
     "local new = node {} c:add_node(new) wait '2s' c:reshard { slots = 10, from = c.n1, to = new "
     "}",
     "n7 joins the cluster|n1 gives 10 slots to n7.|but n7 has no working replica"},
    {"", "c:del_node(c.n5) wait '2s' find('n5'):kill()",
     "n5 leaves the cluster. Every request is served.\nAll slots are served, but n1 has no"},
    {"", "say 'Now {it} fails.' c.n4:kill() expect(false, 'no')",
     "Now {it} fails.|Replica n4 crashes|1 expectation failed. All slots"},
    {"", "for _ = 1, 20 do c.n4:freeze() wait '1.2s' c.n4:thaw() wait '1.2s' end",
     "Replica n4 freezes|n4 resumes.|n4 freezes (19 times), then resumes (19 times)."},
};

static bool has_parts(const char *story, const char *parts)
{
    for (char part[160]; *parts && story; parts += strlen(part) + (parts[strlen(part)] == '|')) {
        snprintf(part, sizeof(part), "%.*s", (int)strcspn(parts, "|"), parts);
        story = strstr(story, part);
        if (!story) printf("\n  missing: %s", part);
    }
    return story != NULL;
}

static Text story_of(const char *prelude, const char *options, const char *actions)
{
    Text source = {0}, story = {0};
    text_append(&source,
                "%s local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed "
                "= true, %s }\n"
                "local shop = c:client { name = 'shop', rate = 50 } wait '1s' %s wait '8s'",
                prelude, options, actions);
    ScriptRun run = script_run_whole(text_chars(&source), 1);
    const Trace *trace = sim_trace(script_sim(run.script));
    Episodes *episodes = episodes_of(trace);
    append_story(trace, episodes, &story);
    episodes_destroy(episodes);
    script_run_close(&run);
    text_deinit(&source);
    return story;
}

static void sentences_name_causes_before_effects(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(STORIES); i++) {
        Text story = story_of("", STORIES[i].options, STORIES[i].actions);
        if (!has_parts(text_chars(&story), STORIES[i].parts)) {
            printf("\n%s", text_chars(&story));
            CU_FAIL("the story lacks a part");
        }
        text_deinit(&story);
    }
}

static void check_reason(const char *prelude, const char *actions, const char *reason,
                         bool is_given)
{
    Text story = story_of(prelude, "", actions);
    if ((strstr(text_chars(&story), reason) != NULL) != is_given) {
        printf("\n%s %s\n%s", prelude, actions, text_chars(&story));
        CU_FAIL("the reason does not follow the rules");
    }
    text_deinit(&story);
}

static void a_slot_map_is_old_only_after_a_change_of_owner(void)
{
    Text story = story_of(
        "", "primaries = 4, zones = { 'a', 'b' }",
        "shop:stop() c:client { zone = 'a' } c:client { zone = 'b' } wait '1s' cut('a', 'b')");
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&story), "Requests for 50% of the slots hang"));
    CU_ASSERT_PTR_NULL(strstr(text_chars(&story), "old slot map"));
    text_deinit(&story);
    check_reason("", "c.n1:power_off()", "has an old slot map, and asks n1,", true);
}

/* The election's winner claims the slot; only the node that imports the slot ignores that claim. */
static void a_blocked_import_is_no_partial_failover(void)
{
    const char *actions = "c.n2:setslot(1, 'importing', c.n1) c.n1:kill()";
    check_reason("", actions, "n2 still lists slots for n1, which is marked FAIL", true);
    check_reason("", actions, "had not learned", false);
}

static void overlapping_faults_get_no_false_sentence(void)
{
    static const char blocked[] = "c:reshard { slots = 2000, from = c.n1, to = c.n3, background = "
                                  "true } wait '200ms' c.n3:power_off() wait '12s' c.n3:restart()";
    static const struct {
        const char *options, *actions, *present, *absent;
    } cases[] = {
        {"", "c.n5:kill() spawn(function() c.n1:call 'DEBUG SLEEP 30' end) wait '12s' c.n6:kill()",
         "is served.\nn1 still owns slots", "is served.\nn1 is reachable"},
        {"", "link(c.n1, c.n2, { latency = '9ms' }) wait '2s' heal() cut(c.n1, c.n2)",
         "The network fault changes", "heals"},
        {"keys = 20000, node_timeout = '5s'", blocked, "The migration stops", "with error."},
        {"keys = 20000, node_timeout = '5s'", blocked, "Too few primaries", "The majority may"},
        {"primaries = 5, node_timeout = '5s'", "isolate(c.n2) wait '4s' c.n1:kill()",
         "n2 is suspected (PFAIL)", "n1 and n2 are suspected"},
        {"node_timeout = '5s'",
         "wait '1s' for _ = 1, 4 do isolate(c.n1) wait '6s' heal() wait '3s' end",
         "The network heals", "suspects n2"},
        {"appendonly = true, appendfsync = 'no'", "c.n1:power_off() c.n5:power_off()",
         "writes are lost", "everysec"},
        {"", "c:reshard { slots = 100, from = c.n1, to = c.n2, dies_after = 100 }",
         "The migration stops", "completed"},
        {"", "firewall(c.n1, { port = 'bus' }) firewall(c.n2, { port = 'bus' })", "A firewall",
         "still works"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        Text story = story_of("", cases[i].options, cases[i].actions);
        if (!has_parts(text_chars(&story), cases[i].present) ||
            strstr(text_chars(&story), cases[i].absent)) {
            printf("\n%s\n%s", cases[i].actions, text_chars(&story));
            CU_FAIL("the story is wrong");
        }
        text_deinit(&story);
    }
}

static void reasons_omit_disabled_rules(void)
{
    static const struct {
        const char *rule, *actions, *reason;
    } cases[] = {
        {"writable-delay", "c.n1:restart()", "2 s after its start"},
        {"rejoin-delay", "c.n1:kill() c.n2:kill() wait '6s' c.n5:failover { takeover = true }",
         "up to 5 s"},
        {"winner-takes-epoch", "c.n1:kill()", "new, higher epoch"},
        {"gossip", "c.n1:meet(node {})", "by gossip"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        char disable[80], before[200], after[200];
        snprintf(disable, sizeof(disable), "profile { rules = { ['%s'] = false } }", cases[i].rule);
        snprintf(before, sizeof(before), "%s %s", disable, cases[i].actions);
        snprintf(after, sizeof(after), "%s wait '15s' say 'Later.' wait '1s' %s", cases[i].actions,
                 disable);
        check_reason(disable, cases[i].actions, cases[i].reason, false);
        check_reason("", before, cases[i].reason, false);
        check_reason("", after, cases[i].reason, true);
    }
    check_reason("",
                 "profile { node = c.n1, rules = { ['writable-delay'] = false } } c.n1:restart()",
                 cases[0].reason, false);
}

/* --- random runs --- */

/* Finds the periods in which a request hangs, using the later records of their ends, which a caption cannot know. */
static void find_hanging(const Trace *trace, Stretches *out)
{
    ClientParts parts = {0};
    PendingRequests pending = {0};
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        ClientOperation operation;
        trace_get(trace, seq, &record);
        if (client_operation_ended(&parts, &record, &operation) && operation.took > HANGS)
            stretches_add(out, record.time - operation.took + HANGS, record.time);
    }
    trace_pending(trace, &pending);
    for (uint32_t i = 0; i < pending.count; i++)
        if (pending.items[i].begun + HANGS < trace_end(trace))
            stretches_add(out, pending.items[i].begun + HANGS, trace_end(trace) + 1);
    array_deinit(NULL, &pending);
}

static bool is_before(Moment a, Moment b)
{
    return a.seq <= b.seq && a.time <= b.time;
}

static void check_list(const Trace *trace, Episodes *episodes, const char *story)
{
    uint32_t count;
    uint64_t lost = impact_of_trace(trace, SIM_TIME_NEVER).discarded;
    const Episode *list = episodes_list(episodes, &count);
    CU_ASSERT_TRUE(count >= 2 && count <= EPISODES_MAX);
    CU_ASSERT_TRUE(list[0].kind == EPISODE_START && list[count - 1].kind == EPISODE_END);
    for (uint32_t i = 0; i + 1 < count; i++) {
        CU_ASSERT_TRUE(is_before(list[i].begin, list[i].shown) &&
                       is_before(list[i].shown, list[i].end));
        CU_ASSERT_TRUE(is_before(list[i].end, list[i + 1].begin));
    }
    CU_ASSERT_TRUE(!strchr(story, '{') && !strstr(story, "(null)") && !strstr(story, "  ") &&
                   !strstr(story, " ."));
    char total[64];
    snprintf(total, sizeof(total), " %s acknowledged write%s lost.\n", count_text(lost).chars,
             lost == 1 ? " was" : "s were");
    CU_ASSERT_EQUAL(strstr(story, total) != NULL, lost > 0);
}

typedef struct Coverage {
    uint32_t reassuring, hanging;
} Coverage;

/* Compares the captions of `whole`, which has read the whole trace, with those of `growing`, read up to each moment. */
static void check_moments(const Trace *trace, Episodes *whole, Episodes *growing,
                          Coverage *coverage)
{
    TraceState state;
    Stretches hanging = {0};
    Caption late = {0}, early = {0};
    state_init(&state, NULL);
    find_hanging(trace, &hanging);
    for (uint32_t i = 1; i <= MOMENTS; i++) {
        SimTime time = trace_end(trace) * i / MOMENTS;
        trace_state_at(trace, trace_last_at(trace, time), &state);
        episodes_update(growing, (Moment){state.seq, time}, i == MOMENTS);
        episodes_caption_at(growing, &state, time, &early);
        episodes_caption_at(whole, &state, time, &late);
        CU_ASSERT_STRING_EQUAL(text_chars(&early.event), text_chars(&late.event));
        CU_ASSERT_STRING_EQUAL(text_chars(&early.effect), text_chars(&late.effect));
        CU_ASSERT_STRING_EQUAL(text_chars(&early.reason), text_chars(&late.reason));
        bool reassures = strstr(text_chars(&late.effect), "Every request is served") != NULL;
        bool hangs = stretches_within(&hanging, time, time + 1) > 0;
        CU_ASSERT_FALSE(reassures && hangs);
        coverage->reassuring += reassures;
        coverage->hanging += hangs;
    }
    caption_deinit(&late);
    caption_deinit(&early);
    array_deinit(NULL, &hanging);
    state_deinit(&state);
}

static void captions_of_random_runs_are_true(void)
{
    Coverage coverage = {0};
    for (uint64_t seed = 1; seed <= test_depth(40, 400); seed++) {
        unsigned failures = CU_get_number_of_failures();
        ScriptRun run = story_run(seed);
        const Trace *trace = sim_trace(script_sim(run.script));
        Episodes *whole = episodes_of(trace), *growing = episodes_create(trace);
        Text story = {0}, again = {0};
        append_story(trace, whole, &story);
        check_list(trace, whole, text_chars(&story));
        check_moments(trace, whole, growing, &coverage);
        append_story(trace, growing, &again);
        CU_ASSERT_STRING_EQUAL(text_chars(&story), text_chars(&again));
        if (CU_get_number_of_failures() > failures)
            printf("\n  seed %" PRIu64 ":\n%s", seed, text_chars(&story));
        text_deinit(&story);
        text_deinit(&again);
        episodes_destroy(whole);
        episodes_destroy(growing);
        script_run_close(&run);
    }
    CU_ASSERT_TRUE(coverage.reassuring > 100 && coverage.hanging > 100);
}

void test_episodes_suite(void)
{
    CU_pSuite suite = CU_add_suite("episodes", NULL, NULL);
    CU_add_test(suite, "sentences", sentences_name_causes_before_effects);
    CU_add_test(suite, "disabled rules", reasons_omit_disabled_rules);
    CU_ADD_TEST(suite, overlapping_faults_get_no_false_sentence);
    CU_ADD_TEST(suite, a_blocked_import_is_no_partial_failover);
    CU_ADD_TEST(suite, a_slot_map_is_old_only_after_a_change_of_owner);
    CU_add_test(suite, "random runs", captions_of_random_runs_are_true);
}
