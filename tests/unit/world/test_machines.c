/* test_machines.c -- machines of nodes do what docs/reference/lua.md says: each field by a run that could
 * show the contrary. */
#include "tests/support/script_run.h"

#include "sim/base/array.h"

#include <CUnit/CUnit.h>
#include <stdio.h>
#include <string.h>

void test_machines_suite(void);

/* Loops that write to one node, and how many writes a second it answers. */
#define SPEED                                                                                      \
    "local function speed_of(machine, more) "                                                      \
    "  local c = cluster { formed = true, machine = machine, conf = more or '' } "                 \
    "  local crowd = c:client { loops = 50, keys = '{a}:{1..1000}' } wait '200ms' "                \
    "  local before = crowd.acked wait '500ms' local speed = 2 * (crowd.acked - before) "          \
    "  crowd:stop() return speed, c "                                                              \
    "end "                                                                                         \
    "local usual = speed_of(nil) "

static const struct {
    const char *row, *source;
} rows[] = {
    {"twice the speed of a core, twice the writes",
     SPEED "local fast = speed_of { core_speed = 2 } "
           "expect(fast > 1.98 * usual and fast < 2.02 * usual, '%d, not %d', fast, 2 * usual)"},
    {"cores without I/O threads do not help a server that saves nothing",
     SPEED "local many, one = speed_of { cores = 16 }, speed_of { cores = 1 } "
           "expect(many < 1.001 * usual and one > 0.999 * usual, '%d, %d, %d', many, usual, one)"},
    {"threads without cores do not help either",
     SPEED "local with = speed_of({ cores = 1 }, 'io-threads 4') "
           "expect(with < 1.001 * usual, '%d, not %d', with, usual)"},
    {"a child that saves takes half of the only core",
     "local function speed_of(cores) "
     "  local c = cluster { formed = true, machine = { cores = cores } } "
     "  for i = 1, 2 do c:owner(slot_of 'a'):call('DEBUG', 'POPULATE', 30000, '{a}' .. i, 1000) "
     "end "
     "  c:owner(slot_of 'a'):call 'BGSAVE' wait '100ms' "
     "  local crowd = c:client { loops = 50, keys = '{a}:{1..1000}' } wait '300ms' crowd:stop() "
     "return crowd.acked "
     "end "
     "local alone, shared = speed_of(2), speed_of(1) "
     "expect(shared > 0.48 * alone and shared < 0.52 * alone, '%d, not half of %d', shared, "
     "alone)"},
    {"a machine sends no more than its bandwidth, on all connections together",
     "local c = cluster { formed = true, machine = { bandwidth = '10MB' } } "
     "c:set('big', ('x'):rep(100000)) "
     "local a = c:client { loops = 5, keys = 'big', mix = { get = 1 } } "
     "local b = c:client { loops = 5, keys = 'big', mix = { get = 1 } } wait '10s' "
     "local bytes = 100000 * (a.answered + b.answered) "
     "expect(bytes > 97e6 and bytes < 100e6, '%d bytes in 10 s', bytes) "
     "expect(a.answered > 400 and b.answered > 400, '%d and %d', a.answered, b.answered)"},
    {"the kernel kills a process that outgrows its memory",
     "local c = cluster { primaries = 3, machine = { memory = '20MB' } } c:create() "
     "local word on('logged', function(e) word = e.text end) "
     "c.n1:call 'DEBUG POPULATE 10000 {06S} 1000' wait '1s' "
     "expect(c.n1:status() == 'running', '10 MB fit') "
     "c.n1:call 'DEBUG POPULATE 30000 {06S}more 1000' wait '1s' "
     "expect(c.n1:status() == 'dead' and word:find 'Out of memory', '%s', word)"},
    {"its machine boots when it is new, had no power or was changed, and not after a kill",
     "local one = node { machine = { boot_time = '20s' } } "
     "local function start() local t = now() one:restart() one:wait_ready '60s' return now() - t "
     "end "
     "local took = one:wait_ready '60s' expect(took >= '20s' and took < '21s', 'new: %s', took) "
     "took = start() expect(took < '1s', 'killed: %s', took) "
     "one:power_off() took = start() expect(took >= '20s', 'without power: %s', took) "
     "one:kill() one:machine { cores = 2 } took = start() expect(took >= '20s', 'changed: %s', "
     "took) "
     "one:machine { price = 1 } took = start() expect(took < '1s', 'a price: %s', took)"},
    {"an election waits for two fsyncs: the candidate's and the voters'",
     "local function election_with(machine) "
     "  local c = cluster { replicas = 1, node_timeout = '2s', formed = true, machine = machine } "
     "  local start, took on('election_started', function() start = now() end) "
     "  on('election_won', function() took = took or now() - start end) "
     "  c[1]:kill() wait '8s' return took "
     "end "
     "local usual, slow = election_with(nil), election_with { fsync_time = '40ms' } "
     "expect(usual < '10ms' and slow >= '80ms' and slow < '200ms', '%s and %s', usual, slow)"},
    {"hardware is not changed under a process",
     "local one = node { machine = { cores = 2 } } "
     "local ok, why = pcall(function() one:machine { cores = 4 } end) "
     "expect(not ok and why:find 'kill it first', '%s', why) "
     "expect(one:machine().cores == 2, 'as it was')"},
    {"a machine costs as long as it has power, at the price of the time",
     "local c = cluster { primaries = 2, machine = { price = 0.36 } } wait '100s' "
     "expect(c:cost().so_far == 0.02, '%s', c:cost().so_far) "
     "c.n1:kill() wait '100s' expect(c:cost().so_far == 0.04, 'a killed one goes on') "
     "c.n1:power_off() wait '100s' expect(c:cost().so_far == 0.05, '%s', c:cost().so_far) "
     "c.n2:machine { price = 3.6 } wait '100s' expect(c:cost().so_far == 0.15, '%s', "
     "c:cost().so_far) "
     "expect(c:cost().hour == 3.6, 'an hour')"},
};

static void machines_do_what_they_say(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        ScriptRun run = script_run_text(rows[i].source, 1);
        bool fine = script_is_well(&run);
        if (!fine) fprintf(stderr, "%s: %s\n", rows[i].row, run.err.text);
        CU_ASSERT(fine);
        script_run_close(&run);
    }
}

/* What a script says wrongly is refused with one sentence. */
static void mistakes_are_told(void)
{
    static const struct {
        const char *source, *word;
    } wrong[] = {
        {"node { machine = { core = 2 } }", "did you mean \"cores\"?"},
        {"node { machine = { cores = 2.5 } }", "cores must be an integer"},
        {"node { machine = { memory = '16 apples' } }", "such as \"16GB\""},
        {"node { machine = { core_speed = 0 } }", "core_speed must be a number from 0.001 to 100"},
        {"node { machine = { boot_time = 30 } }", "has no unit"},
        {"node { machine = { fsync_time = '11s' } }", "fsync() takes at most 10 s"},
        {"node { machine = { price = -1 } }", "price must be a number from 0 to 1000000"},
        {"node { machine = 4 }", "machine must be a table"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(wrong); i++)
        script_run_refused(wrong[i].source, wrong[i].word);
}

void test_machines_suite(void)
{
    CU_pSuite suite = CU_add_suite("machines", NULL, NULL);
    CU_add_test(suite, "machines do what they say", machines_do_what_they_say);
    CU_add_test(suite, "mistakes are told", mistakes_are_told);
}
