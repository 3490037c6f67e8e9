/* test_streams.c -- streams, one request after the other on one node; the replies are those of redis-server 7.0.15. */
#include "tests/support/dialog.h"

#include <CUnit/CUnit.h>
#include <stdio.h>

void test_streams_suite(void);

#define WRONG_TYPE "-WRONGTYPE Operation against a key holding the wrong kind of value"
#define BAD_ID     "-ERR Invalid stream ID specified as stream command argument"

static const DialogRow entries[] = {
    {"XADD {bar}x 5-1 a 1", "$5-1"},
    {"XADD {bar}x 5-* a 2 b 3", "$5-2"},
    {"XADD {bar}x 5-2 a 1",
     "-ERR The ID specified in XADD is equal or smaller than the target stream top item"},
    {"XADD {bar}x 0-0 a 1", "-ERR The ID specified in XADD must be greater than 0-0"},
    {"XADD {bar}x x a 1", BAD_ID},
    {"XADD {bar}x 6 a 1 b", "-ERR wrong number of arguments for 'xadd' command"},
    {"XADD {bar}none NOMKSTREAM * a 1", "_"},
    {"XADD {bar}x 7 a 4", "$7-0"},
    {"XLEN {bar}x", ":3"},
    {"TYPE {bar}x", "+stream"},
    {"OBJECT ENCODING {bar}x", "$stream"},
    {"XRANGE {bar}x - + COUNT 1", "*1\n  *2\n    $5-1\n    *2\n      $a\n      $1"},
    {"XRANGE {bar}x (5-1 (7-0",
     "*1\n  *2\n    $5-2\n    *4\n      $a\n      $2\n      $b\n      $3"},
    {"XREVRANGE {bar}x + 7", "*1\n  *2\n    $7-0\n    *2\n      $a\n      $4"},
    {"XREVRANGE {bar}x + - COUNT 0", "_"},
    {"XRANGE {bar}none - +", "*0"},
    {"XREAD COUNT 5 STREAMS {bar}x {bar}none 5-2 0",
     "*1\n  *2\n    ${bar}x\n    *1\n      *2\n        $7-0\n        *2\n          $a\n          "
     "$4"},
    {"XREAD STREAMS {bar}x $", "_"},
    {"XREAD STREAMS {bar}x", "-ERR wrong number of arguments for 'xread' command"},
    {"XDEL {bar}x 5-1 5-1 9", ":1"},
    {"XTRIM {bar}x MAXLEN ~ 1", ":0"},
    {"XTRIM {bar}x MAXLEN = 1", ":1"},
    {"XTRIM {bar}x MINID 8", ":1"},
    {"XLEN {bar}x", ":0"},
    {"EXISTS {bar}x", ":1"}, /* an empty stream is a key */
    {"COPY {bar}x {bar}y", ":1"},
    {"XADD {bar}y 7 a 4",
     "-ERR The ID specified in XADD is equal or smaller than the target stream top item"},
    {"XSETID {bar}y 3 MAXDELETEDID 4",
     "-ERR The ID specified in XSETID is smaller than the provided max_deleted_entry_id"},
    {"XSETID {bar}y 9", "+OK"},
    {"XADD {bar}y 9-* a 4", "$9-1"},
    {"SET {bar}s 1", "+OK"},
    {"XADD {bar}s * a 1", WRONG_TYPE},
    {"XLEN {bar}s", WRONG_TYPE},
    {"GET {bar}x", WRONG_TYPE},
    {"SORT {bar}y ALPHA", WRONG_TYPE},
};

static void entries_are_as_in_redis_server(void)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    dialog_expect_rows(&fixture, 0, entries, ARRAY_LENGTH(entries));
    fixture_close(&fixture);
}

/* XTRIM with '~' removes nodes of 100 entries, and at most 10,000 entries. */
static void trimming_about_removes_whole_nodes(void)
{
    static const DialogRow rows[] = {
        {"EVAL \"for i = 1, 250 do redis.call('XADD', KEYS[1], i, 'a', i) end\" 1 {bar}x", "_"},
        {"XTRIM {bar}x MAXLEN ~ 151", ":0"},
        {"XTRIM {bar}x MAXLEN ~ 100 LIMIT 99", ":0"},
        {"XTRIM {bar}x MAXLEN ~ 100", ":100"},
        {"XTRIM {bar}x MINID ~ 200", ":0"},
        {"XTRIM {bar}x MINID ~ 201", ":100"},
        {"XADD {bar}x MAXLEN ~ 10 300 a 1", "$300-0"},
        {"XLEN {bar}x", ":51"},
    };
    Fixture fixture = dialog_open(7, 0, 5000);
    dialog_expect_rows(&fixture, 0, rows, ARRAY_LENGTH(rows));
    fixture_close(&fixture);
}

/* It gets the ID that '*' became, and the count that '~' left; what was there before comes with the synchronisation. */
static void a_replica_holds_the_same_entries(void)
{
    Fixture fixture = dialog_open(7, 1, 5000);
    fixture_call(&fixture, 0, "XADD {bar}x 5-1 a 1");
    fixture_run(&fixture, 8 * SIM_SEC);
    dialog_expect_replica(&fixture, "XRANGE {bar}x - +",
                          "*1\n  *2\n    $5-1\n    *2\n      $a\n      $1");
    fixture_call(
        &fixture, 0,
        "EVAL \"for i = 1, 150 do redis.call('XADD', KEYS[1], '*', 'a', i) end\" 1 {bar}x");
    fixture_call(&fixture, 0, "XADD {bar}x MAXLEN ~ 20 * a 2");
    fixture_run(&fixture, 100 * SIM_MS);
    dialog_expect_replica(&fixture, "XLEN {bar}x", ":52");
    char digest[64];
    snprintf(digest, sizeof(digest), "%s", fixture_call(&fixture, 0, "DEBUG DIGEST-VALUE {bar}x"));
    dialog_expect_replica(&fixture, "DEBUG DIGEST-VALUE {bar}x", digest);
    fixture_close(&fixture);
}

/* Consumers share the entries; what they do not acknowledge stays pending, and others can claim it. */
static void groups_are_as_in_redis_server(void)
{
    static const DialogRow rows[] = {
        {"XGROUP CREATE {bar}x g $", "-ERR The XGROUP subcommand requires the key to exist. Note "
                                     "that for CREATE you may want to use the MKSTREAM "
                                     "option to create an empty stream automatically."},
        {"XGROUP CREATE {bar}x g $ MKSTREAM", "+OK"},
        {"XGROUP CREATE {bar}x g 0", "-BUSYGROUP Consumer Group name already exists"},
        {"XADD {bar}x 1 a 1", "$1-0"},
        {"XADD {bar}x 2 a 2", "$2-0"},
        {"XADD {bar}x 3 a 3", "$3-0"},
        {"XREADGROUP GROUP g ann COUNT 1 STREAMS {bar}x >",
         "*1\n  *2\n    ${bar}x\n    *1\n      *2\n        $1-0\n        *2\n          $a\n        "
         "  $1"},
        {"XREADGROUP GROUP g bob NOACK COUNT 1 STREAMS {bar}x >",
         "*1\n  *2\n    ${bar}x\n    *1\n      *2\n        $2-0\n        *2\n          $a\n        "
         "  $2"},
        {"XREADGROUP GROUP g bob STREAMS {bar}x >",
         "*1\n  *2\n    ${bar}x\n    *1\n      *2\n        $3-0\n        *2\n          $a\n        "
         "  $3"},
        {"XREADGROUP GROUP g bob STREAMS {bar}x >", "_"},
        {"XREADGROUP GROUP h bob STREAMS {bar}x >",
         "-NOGROUP No such key '{bar}x' or consumer group 'h' in XREADGROUP with GROUP option"},
        {"XPENDING {bar}x g",
         "*4\n  :2\n  $1-0\n  $3-0\n  *2\n    *2\n      $ann\n      $1\n    *2\n"
         "      $bob\n      $1"},
        {"XDEL {bar}x 1", ":1"},
        {"XREADGROUP GROUP g ann STREAMS {bar}x 0",
         "*1\n  *2\n    ${bar}x\n    *1\n      *2\n        $1-0\n        _"},
        {"XAUTOCLAIM {bar}x g ann 0 - JUSTID", "*3\n  $0-0\n  *1\n    $3-0\n  *1\n    $1-0"},
        {"XCLAIM {bar}x g bob 3600000 3", "*0"},
        {"XCLAIM {bar}x g bob 0 3 2 JUSTID", "*1\n  $3-0"},
        {"XACK {bar}x g 3 2 1", ":1"},
        {"XINFO GROUPS {bar}x",
         "*1\n  *12\n    $name\n    $g\n    $consumers\n    :2\n    $pending\n    :0\n"
         "    $last-delivered-id\n    $3-0\n    $entries-read\n    :3\n    $lag\n    :0"},
        {"XGROUP DELCONSUMER {bar}x g bob", ":0"},
        {"XGROUP DESTROY {bar}x g", ":1"},
        {"XACK {bar}x g 3", ":0"},
    };
    Fixture fixture = dialog_open(7, 0, 5000);
    dialog_expect_rows(&fixture, 0, rows, ARRAY_LENGTH(rows));
    fixture_close(&fixture);
}

/* What is pending comes with the synchronisation, and later as XCLAIM; with NOACK, the last ID alone. */
static void a_replica_knows_what_is_pending(void)
{
    Fixture fixture = dialog_open(7, 1, 5000);
    fixture_call(&fixture, 0, "XGROUP CREATE {bar}x g 0 MKSTREAM");
    for (int i = 1; i <= 4; i++) fixture_call(&fixture, 0, "XADD {bar}x %d a 1", i);
    fixture_call(&fixture, 0, "XREADGROUP GROUP g ann COUNT 1 STREAMS {bar}x >");
    fixture_run(&fixture, 8 * SIM_SEC);
    dialog_expect_replica(&fixture, "XPENDING {bar}x g",
                          "*4\n  :1\n  $1-0\n  $1-0\n  *1\n    *2\n      $ann\n      $1");
    fixture_call(&fixture, 0, "XREADGROUP GROUP g bob COUNT 2 STREAMS {bar}x >");
    fixture_call(&fixture, 0, "XREADGROUP GROUP g eve NOACK STREAMS {bar}x >");
    fixture_call(&fixture, 0, "XACK {bar}x g 1");
    fixture_run(&fixture, 100 * SIM_MS);
    dialog_expect_replica(&fixture, "XPENDING {bar}x g",
                          "*4\n  :2\n  $2-0\n  $3-0\n  *1\n    *2\n      $bob\n      $2");
    dialog_expect_replica(
        &fixture, "XINFO GROUPS {bar}x",
        "*1\n  *12\n    $name\n    $g\n    $consumers\n    :3\n    $pending\n    :2\n"
        "    $last-delivered-id\n    $4-0\n    $entries-read\n    :4\n    $lag\n    :0");
    fixture_close(&fixture);
}

void test_streams_suite(void)
{
    CU_pSuite suite = CU_add_suite("streams", NULL, NULL);
    CU_add_test(suite, "entries are as in redis-server", entries_are_as_in_redis_server);
    CU_add_test(suite, "trimming about removes whole nodes", trimming_about_removes_whole_nodes);
    CU_add_test(suite, "a replica holds the same entries", a_replica_holds_the_same_entries);
    CU_add_test(suite, "groups are as in redis-server", groups_are_as_in_redis_server);
    CU_add_test(suite, "a replica knows what is pending", a_replica_knows_what_is_pending);
}
