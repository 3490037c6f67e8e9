/* test_lost_writes.c -- compares the ledger, which stores no writes, with the definition of loss applied to each
 * write. */
#include "sim/analysis/check/ledger.h"
#include "sim/base/rng.h"
#include "sim/trace/record.h"

#include <CUnit/CUnit.h>

void test_lost_writes_suite(void);

enum { KEYS = 3, WRITES = 12 };

typedef struct Write {
    uint32_t key;
    WriteEnd end;
    uint64_t value; /* 0: a deletion */
    SimTime sent, ended;
} Write;

typedef struct History {
    Write writes[WRITES];
    uint64_t finals[KEYS]; /* 0: the key does not exist */
} History;

/* Generates overlapping writes with random outcomes. A key's final value may be that of any write, or of none. */
static History draw_history(Rng *rng)
{
    History history;
    for (uint32_t i = 0; i < WRITES; i++) {
        Write *write = &history.writes[i];
        write->key = rng_below(rng, KEYS);
        write->end = rng_below(rng, 2) ? WRITE_ACKED : (WriteEnd)rng_below(rng, WRITE_COUNT);
        write->value = rng_below(rng, 5) ? i + 1 : 0;
        write->ended = (i + 4) * SIM_MS;
        write->sent = write->ended - rng_below(rng, 4) * SIM_MS;
    }
    for (uint32_t key = 0; key < KEYS; key++)
        history.finals[key] = rng_below(rng, 4) ? 1 + rng_below(rng, WRITES) : 0;
    return history;
}

static Trace *trace_of(const History *history)
{
    static const char *const names[KEYS] = {"0", "1", "2"};
    TraceHeader header = {.level = 1};
    Trace *trace = trace_create(NULL, &header);
    trace_append(trace, &(TraceRecord){.type = TRACE_HOST_ADDED, .host = 0});
    trace_append(trace, &(TraceRecord){.type = TRACE_CLIENT_ADDED, .host = 1});
    for (const Write *write = history->writes; write < history->writes + WRITES; write++) {
        TraceRecord record = {.type = TRACE_WRITE_ENDED, .host = 1, .time = write->ended};
        record.u.WRITE_ENDED = (TraceWRITE_ENDED){.end = write->end,
                                                  .key = trace_text(names[write->key]),
                                                  .value = write->value,
                                                  .took = write->ended - write->sent};
        trace_append(trace, &record);
    }
    return trace;
}

static bool is_acked(const Write *write)
{
    return write->end == WRITE_ACKED || write->end == WRITE_REPEATED;
}

/* An acked write is lost if all writes that may have left the final value were acked before it was sent. */
static bool is_lost(const History *history, const Write *write)
{
    uint64_t final = history->finals[write->key];
    bool is_explained = final == 0;
    for (const Write *other = history->writes; other < history->writes + WRITES; other++) {
        if (other->key != write->key || other->value != final) continue;
        if (final == 0 && other->end == WRITE_REFUSED) continue;
        if (other->end != WRITE_ACKED || other->ended >= write->sent) return false;
        is_explained = true;
    }
    return is_explained && is_acked(write);
}

/* Returns how many writes are lost. */
static uint32_t compare(const History *history, const Ledger *ledger)
{
    uint32_t acked = 0, count = 0;
    for (const Write *write = history->writes; write < history->writes + WRITES; write++) {
        acked += is_acked(write);
        if (!is_lost(history, write)) continue;
        CU_ASSERT_TRUE_FATAL(count < ledger_lost_count(ledger));
        const LostWrite *lost = ledger_lost(ledger, count++);
        CU_ASSERT_TRUE(lost->acked == write->ended && lost->sent == write->sent);
        CU_ASSERT_TRUE(lost->number == acked && lost->value == write->value);
    }
    CU_ASSERT_EQUAL(ledger_lost_count(ledger), count);
    CU_ASSERT_EQUAL(ledger_acked(ledger), acked);
    return count;
}

static void lost_writes_are_those_of_the_definition(void)
{
    Rng rng = rng_derive(1, "ledger", 0);
    uint32_t with_losses = 0, without = 0;
    for (int round = 0; round < 500; round++) {
        History history = draw_history(&rng);
        Trace *trace = trace_of(&history);
        Ledger *ledger = ledger_create(SIM_MS);

        ledger_read(ledger, trace);
        for (uint32_t i = 0; i < ledger_key_count(ledger); i++) {
            uint64_t final = history.finals[ledger_key(ledger, i)[0] - '0'];
            ledger_set_final(ledger, i, 0, final != 0, final);
        }
        ledger_judge(ledger, trace);

        if (compare(&history, ledger) > 0) with_losses++;
        else without++;
        ledger_destroy(ledger);
        trace_destroy(trace);
    }
    CU_ASSERT_TRUE(with_losses > 0 && without > 0);
}

void test_lost_writes_suite(void)
{
    CU_pSuite suite = CU_add_suite("lost writes", NULL, NULL);
    CU_add_test(suite, "lost writes are those of the definition",
                lost_writes_are_those_of_the_definition);
}
