/* test_notify.c -- keyspace notifications, as redis-server 7.0.15 publishes them. */
#include "tests/support/dialog.h"
#include "tests/support/listener.h"

#include <CUnit/CUnit.h>
#include <string.h>

void test_notify_suite(void);

#define BY_EVENT "pmessage * __keyevent@0__:"

/* "set bar, expire bar" */
static void expect_events(Listener *listener, const char *line, const char *want)
{
    Text events = {0};
    for (const char *at = listener_heard(listener); *at;) {
        const char *next = strstr(at + 1, " pmessage ");
        size_t size = next ? (size_t)(next - at) : strlen(at), skipped = 0;
        if (strncmp(at, BY_EVENT, strlen(BY_EVENT)) == 0) skipped = strlen(BY_EVENT);
        text_append(&events, "%s%.*s", events.size ? ", " : "", (int)(size - skipped),
                    at + skipped);
        at += size + (next != NULL);
    }
    EXPECT_TEXT_IN(line, text_chars(&events), want);
    text_deinit(&events);
}

typedef struct EventRow {
    const char *line, *events;
} EventRow;

static void play(const char *classes, const EventRow *rows, size_t count)
{
    Fixture fixture = dialog_open(7, 0, 5000);
    Listener listener = listener_open(&fixture, 0);
    listener_say(&listener, "PSUBSCRIBE *");
    listener_heard(&listener);
    fixture_call(&fixture, 0, "CONFIG SET notify-keyspace-events %s", classes);
    for (size_t i = 0; i < count; i++) {
        fixture_call(&fixture, 0, "%s", rows[i].line);
        expect_events(&listener, rows[i].line, rows[i].events);
    }
    listener_close(&listener);
    fixture_close(&fixture);
}

/* Recorded: the events of a real server for the same lines. */
static void changes_are_told(void)
{
    static const EventRow rows[] = {
        {"SET bar 1", "set bar"},
        {"SET bar 1 NX", ""},
        {"SET bar 1 EX 100", "set bar, expire bar"},
        {"GETEX bar PERSIST", "persist bar"},
        {"GETEX bar PERSIST", ""},
        {"MSET bar 1 {bar}2 2 bar 3", "set bar, set {bar}2, set bar"},
        {"DECR bar", "incrby bar"},
        {"BITFIELD bar SET u8 0 1 SET u8 8 2", "setbit bar"},
        {"BITOP NOT {bar}2 bar", "set {bar}2"},
        {"BITOP NOT {bar}2 {bar}none", "del {bar}2"},
        {"GETDEL bar", "del bar"},
        {"DEL bar", ""},
        {"LPUSHX bar 1", ""},
        {"RPUSH bar 1 2 3 4 5", "rpush bar"},
        {"LMOVE bar {bar}2 LEFT RIGHT", "rpush {bar}2, lpop bar"},
        {"BRPOP bar 1", "rpop bar"},
        {"LMPOP 1 bar LEFT COUNT 9", "lpop bar, del bar"},
        {"SADD bar 1 2 3", "sadd bar"},
        {"SADD bar 1", ""},
        {"SMOVE bar {bar}3 1", "srem bar, sadd {bar}3"},
        {"SUNIONSTORE {bar}3 bar", "sunionstore {bar}3"},
        {"SREM bar 2 3", "srem bar, del bar"},
        {"HMSET bar a 1 b 2", "hset bar"},
        {"HDEL bar a b", "hdel bar, del bar"},
        {"ZADD bar 1 a 2 b", "zadd bar"},
        {"ZADD bar 1 a", ""},
        {"ZINCRBY bar 1 a", "zincr bar"},
        {"BZMPOP 1 1 bar MAX", "zpopmax bar"},
        {"SORT {bar}3 STORE {bar}4", "sortstore {bar}4"},
        {"RENAME {bar}3 {bar}4", "rename_from {bar}3, rename_to {bar}4"},
        {"COPY {bar}4 {bar}5", "copy_to {bar}5"},
        {"EXPIRE {bar}5 0", "del {bar}5"},
        {"GEOADD {bar}g 1 1 a", "zadd {bar}g"},
        {"GEOSEARCHSTORE {bar}5 {bar}g FROMLONLAT 1 1 BYRADIUS 1 km", "geosearchstore {bar}5"},
        {"GEORADIUS {bar}g 1 1 1 km STORE {bar}5", "georadiusstore {bar}5"},
        {"GEORADIUSBYMEMBER {bar}g a 1 km STOREDIST {bar}5", "georadiusstore {bar}5"},
        {"GEOSEARCHSTORE {bar}5 {bar}g FROMLONLAT 2 1 BYRADIUS 1 km", "del {bar}5"},
        {"GEOSEARCHSTORE {bar}5 {bar}none FROMLONLAT 2 1 BYRADIUS 1 km", ""},
        {"EVAL \"redis.call('SET', 'bar', 1) redis.call('DEL', 'bar')\" 1 bar", "set bar, del bar"},
        {"EVAL \"redis.call('SET', 'bar', 1, 'PXAT', 1) redis.call('GET', 'bar')\" 1 bar",
         "set bar, expire bar, expired bar"},
        {"FLUSHALL", ""},
    };
    play("EA", rows, ARRAY_LENGTH(rows));
}

static void classes_are_chosen(void)
{
    static const EventRow rows[] = {
        {"SET bar 1", "new bar"},
        {"GET {bar}2", "keymiss {bar}2"},
        {"SET bar 1 PX 5", ""},
        {"GET bar", "expired bar, keymiss bar"},
        {"CONFIG SET notify-keyspace-events Kg", ""},
        {"SET bar 1", ""},
        {"DEL bar", "pmessage * __keyspace@0__:bar del"},
        {"CONFIG SET notify-keyspace-events KEe maxmemory-policy allkeys-lru", ""},
        {"SET bar 1", ""},
        {"CONFIG SET maxmemory 1", "pmessage * __keyspace@0__:bar evicted, evicted bar"},
        {"CONFIG SET maxmemory 0 notify-keyspace-events A", ""},
        {"SET bar 1", ""},
    };
    play("Enmx", rows, ARRAY_LENGTH(rows));
}

static void classes_are_told_in_their_order(void)
{
    static const char *const rows[][2] = {
        {"KEA", "AKE"}, {"KEmnA", "AKEm"}, {"KmEnx", "xnKEm"}, {"xtg$lshzed", "A"}};
    Fixture fixture = dialog_open(7, 0, 5000);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text want = {0};
        text_append(&want, "*2\n  $notify-keyspace-events\n  $%s", rows[i][1]);
        fixture_call(&fixture, 0, "CONFIG SET notify-keyspace-events %s", rows[i][0]);
        dialog_expect(&fixture, 0, "CONFIG GET notify-keyspace-events", text_chars(&want));
        text_deinit(&want);
    }
    fixture_close(&fixture);
}

void test_notify_suite(void)
{
    CU_pSuite suite = CU_add_suite("keyspace notifications", NULL, NULL);
    CU_add_test(suite, "changes are told", changes_are_told);
    CU_add_test(suite, "classes are chosen", classes_are_chosen);
    CU_add_test(suite, "classes are told in their order", classes_are_told_in_their_order);
}
