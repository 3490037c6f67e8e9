/* test_waiting.c -- the running count of waiting operations equals a count over the list of all pending requests. */
#include "sim/client/pending.h"
#include "sim/trace/observed.h"
#include "sim/world/world.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_waiting_suite(void);

static const char outages[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
    "local cut_off = c:client { rate = 50, policy = 'redis-py' }\n"
    "c:client { rate = 200, pipeline = 8, policy = 'lettuce', mix = { mset = 1, mget = 1 } }\n"
    "c:client { rate = 100, policy = 'jedis', mix = { set = 1, mget = 1 } }\n"
    "c:client { rate = 3000, weight = 20 }\n"
    "local closed = c:client { loops = 20, weight = 5, policy = 'go-redis' }\n"
    "wait '20ms' c.n1:freeze() isolate { cut_off } wait '200ms' c.n2:slow(500)\n"
    "wait '1s' closed:stop() c.n3:kill() wait '1s' heal() c.n1:thaw() c.n2:slow(1) wait '2s'\n";

static uint32_t count_listed(const Sim *sim, HostId client)
{
    PendingRequests requests = {0};
    uint32_t count = 0;
    trace_pending(sim->trace, &requests);
    for (uint32_t i = 0; i < requests.count; i++) {
        const PendingRequest *request = &requests.items[i];
        count += request->client == client && !request->is_part &&
                 request->begun + WAITING_MIN <= sim->now;
    }
    array_deinit(NULL, &requests);
    return count;
}

static void the_count_agrees_with_the_list(void)
{
    Error err = {{0}};
    Script *script =
        script_create("waiting.lua", outages, strlen(outages), &(ScriptOptions){.seed = 1}, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(script);
    const Sim *sim = script_sim(script);
    uint32_t clients_that_waited = 0;
    ScriptStatus status;
    for (SimTime until = 0; (status = script_run(script, until, &err)) == SCRIPT_RUNNING;
         until += 7 * SIM_MS) {
        for (uint32_t i = 1; i < sim->workloads.count; i++) {
            const WorkloadHost *client = &sim->workloads.items[i];
            uint32_t count = workload_count_waiting(client->workload, sim->now);
            CU_ASSERT_EQUAL(count, count_listed(sim, client->host));
            if (count > 0) clients_that_waited |= 1U << (i - 1);
        }
    }
    CU_ASSERT_EQUAL(status, SCRIPT_FINISHED);
    CU_ASSERT_EQUAL(clients_that_waited, 0x1F);
    script_destroy(script);
}

void test_waiting_suite(void)
{
    CU_pSuite suite = CU_add_suite("waiting operations", NULL, NULL);
    CU_ADD_TEST(suite, the_count_agrees_with_the_list);
}
