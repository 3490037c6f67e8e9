/* test_counts.c -- PFADD, PFCOUNT, PFMERGE and PFDEBUG, one after the other on one node; the replies are those of
 * redis-server 7.0.15. */
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>

void test_counts_suite(void);

/* Adds the numbers up to ARGV[1]: the count, and the string that holds it. */
#define FILL                                                                                       \
    "EVAL \"for i = 1, ARGV[1] do redis.call('pfadd', KEYS[1], i) end "                            \
    "local hash = redis.sha1hex(redis.call('get', KEYS[1])) "                                      \
    "return {redis.call('pfcount', KEYS[1]), hash, redis.call('strlen', KEYS[1])}\" 1 "

#define NO_COUNT  "-WRONGTYPE Key is not a valid HyperLogLog string value."
#define WRONGTYPE "-WRONGTYPE Operation against a key holding the wrong kind of value"
#define CORRUPT   "-INVALIDOBJ Corrupted HLL object detected"

static const DialogRow rows[] = {
    {"PFCOUNT {bar}h", ":0"},
    {"PFADD {bar}h a b c d", ":1"},
    {"PFADD {bar}h a", ":0"},
    {"PFCOUNT {bar}h", ":4"},
    {"STRLEN {bar}h", ":30"},
    {"OBJECT ENCODING {bar}h", "$raw"},
    {"PFDEBUG DECODE {bar}h", "$Z:7292 v:1,1 Z:1143 v:1,1 Z:4274 v:2,1 Z:3068 v:1,1 Z:603"},
    {"PFDEBUG ENCODING {bar}h", "+sparse"},
    {"PFDEBUG GETREG {bar}none", "-ERR The specified key does not exist"},
    {"PFDEBUG NOPE {bar}h", "-ERR Unknown PFDEBUG subcommand 'NOPE'"},
    {"PFADD {bar}e", ":1"},
    {"PFADD {bar}e", ":0"},
    {"PFCOUNT {bar}e {bar}h {bar}none", ":4"},
    {"PFMERGE {bar}m {bar}h {bar}e", "+OK"},
    {"PFCOUNT {bar}m", ":4"},
    {FILL "{bar}10 10", "*3\n  :10\n  $d6e0d6f312d6ebc4f2db5a464ded6a895003a775\n  :47"},
    {FILL "{bar}1000 1000", "*3\n  :1001\n  $a1ca97c185891bb106aa0d3d2ae440fa978b6c54\n  :1922"},
    {FILL "{bar}3000 3000", "*3\n  :3005\n  $3dac6c10dff1a436cf5c239ce20e10d455c41cc8\n  :12304"},
    {FILL "{bar}all 100000", "*3\n  :99562\n  $1d94839986ff23184bb929d15b297bae45f27d0c\n  :12304"},
    {"PFMERGE {bar}m {bar}10 {bar}3000", "+OK"},
    {"STRLEN {bar}m", ":12304"},
    {"PFDEBUG TODENSE {bar}m", ":0"},
    {"PFDEBUG DECODE {bar}m", "-ERR HLL encoding is not sparse"},
    {"PFCOUNT {bar}m {bar}1000", ":3010"},
    {"SET {bar}s 1", "+OK"},
    {"PFADD {bar}s 1", NO_COUNT},
    {"PFCOUNT {bar}h {bar}s", NO_COUNT},
    {"APPEND {bar}h x", ":31"},
    {"PFADD {bar}h x", ":1"},
    {"PFCOUNT {bar}h", CORRUPT},
    {"SETRANGE {bar}e 17 x", ":18"},
    {"PFCOUNT {bar}e", CORRUPT},
    {"PFMERGE {bar}e {bar}h", CORRUPT},
    {"PFSELFTEST", "+OK"},
    {"LPUSH {bar}l 1", ":1"},
    {"PFCOUNT {bar}l", WRONGTYPE},
};

static void counts_are_those_of_redis_server(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    dialog_expect_rows(&fixture, 0, rows, ARRAY_LENGTH(rows));
    fixture_close(&fixture);
}

/* PFCOUNT writes its result into the string, and replicas get the command, too. */
static void a_replica_holds_the_same_string(void)
{
    Fixture fixture = dialog_open(7, 1, 5000);
    fixture_run(&fixture, 8 * SIM_SEC);
    fixture_call(&fixture, 0, "PFADD {bar}h a b c d");
    fixture_call(&fixture, 0, "PFCOUNT {bar}h");
    fixture_run(&fixture, 100 * SIM_MS);
    dialog_expect_replica(&fixture, "GETRANGE {bar}h 8 8", "$\x04");
    dialog_expect_replica(&fixture, "PFCOUNT {bar}h", ":4");
    fixture_close(&fixture);
}

void test_counts_suite(void)
{
    CU_pSuite suite = CU_add_suite("counts", NULL, NULL);
    CU_add_test(suite, "counts are those of redis-server", counts_are_those_of_redis_server);
    CU_add_test(suite, "a replica holds the same string", a_replica_holds_the_same_string);
}
