/* ledger.c -- the book: writes, keys, and which acknowledged writes are lost (ledger.h). */
#include "sim/analysis/check/ledger.h"

#include "sim/analysis/check/ledger_internal.h"
#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"

#include <string.h>

const char *loss_word(LossWindow window)
{
    static const char *const words[LOSS_WINDOWS] = {
        "finding", "asynchronous", "minority",    "overlap", "return",    "resumed",
        "forced",  "two owners",   "empty start", "rank",    "migration", "unreadable copy"};
    return window < LOSS_WINDOWS ? words[window] : "?";
}

Ledger *ledger_create(SimSpan margin)
{
    Ledger *ledger = mem_alloc(NULL, sizeof(*ledger));
    ledger->margin = margin;
    ledger->next = 1;
    return ledger;
}

void ledger_destroy(Ledger *ledger)
{
    if (!ledger) return;
    for (uint32_t i = 0; i < ledger->keys.count; i++) text_deinit(&ledger->keys.items[i].name);
    array_deinit(NULL, &ledger->keys);
    array_deinit(NULL, &ledger->lost);
    mem_free(NULL, ledger->table, ledger->table_size * sizeof(*ledger->table));
    mem_free(NULL, ledger, sizeof(*ledger));
}

void ledger_limit(Ledger *ledger, const uint64_t *clients)
{
    SIM_ASSERT(ledger->next == 1);
    ledger->is_limited = true;
    memcpy(ledger->clients, clients, sizeof(ledger->clients));
}

/* --- keys --- */

static uint32_t place_of(const Ledger *ledger, const char *chars, uint32_t size)
{
    uint32_t place = (uint32_t)hash_bytes(HASH_START, chars, size) & (ledger->table_size - 1);
    for (; ledger->table[place] != 0; place = (place + 1) & (ledger->table_size - 1)) {
        const Text *name = &ledger->keys.items[ledger->table[place] - 1].name;
        if (name->size == size && memcmp(text_chars(name), chars, size) == 0) break;
    }
    return place;
}

/* At most half full. */
static void grow_table(Ledger *ledger)
{
    if (ledger->table_size > 2 * ledger->keys.count) return;
    uint32_t size = ledger->table_size ? 2 * ledger->table_size : 1024;
    mem_free(NULL, ledger->table, ledger->table_size * sizeof(*ledger->table));
    ledger->table = mem_alloc(NULL, size * sizeof(*ledger->table));
    ledger->table_size = size;
    for (uint32_t i = 0; i < ledger->keys.count; i++) {
        const Text *name = &ledger->keys.items[i].name;
        ledger->table[place_of(ledger, text_chars(name), name->size)] = i + 1;
    }
}

static uint32_t key_of(Ledger *ledger, TraceText name)
{
    grow_table(ledger);
    uint32_t place = place_of(ledger, name.chars, name.size);
    if (ledger->table[place] == 0) {
        LedgerKey key = {0};
        text_append_bytes(&key.name, name.chars, name.size);
        array_push(NULL, &ledger->keys, key);
        ledger->table[place] = ledger->keys.count;
    }
    return ledger->table[place] - 1;
}

uint32_t ledger_key_count(const Ledger *ledger)
{
    return ledger->keys.count;
}

const char *ledger_key(const Ledger *ledger, uint32_t key)
{
    SIM_ASSERT(key < ledger->keys.count);
    return text_chars(&ledger->keys.items[key].name);
}

void ledger_set_final(Ledger *ledger, uint32_t key, uint16_t slot, bool exists, uint64_t value)
{
    SIM_ASSERT(key < ledger->keys.count && slot < SLOT_COUNT);
    ledger->keys.items[key].slot = slot;
    ledger->keys.items[key].exists = exists;
    ledger->keys.items[key].value = value;
}

/* --- writes --- */

static bool is_acked(WriteEnd end)
{
    return end == WRITE_ACKED || end == WRITE_REPEATED;
}

/* Reads record `seq`; returns its key if it is a write that counts, else NULL. */
static LedgerKey *read_write(Ledger *ledger, const Trace *trace, uint64_t seq, TraceRecord *record)
{
    trace_get(trace, seq, record);
    if (record->type != TRACE_WRITE_ENDED) return NULL;
    if (ledger->is_limited && !bitset_has(ledger->clients, record->host)) return NULL;
    uint32_t key = key_of(ledger, record->u.WRITE_ENDED.key);
    return &ledger->keys.items[key];
}

static SimTime sent_of(const TraceRecord *record)
{
    return record->time - record->u.WRITE_ENDED.took;
}

void ledger_read(Ledger *ledger, const Trace *trace)
{
    for (; ledger->next <= trace_count(trace); ledger->next++) {
        TraceRecord record;
        LedgerKey *key = read_write(ledger, trace, ledger->next, &record);
        if (!key || !is_acked(record.u.WRITE_ENDED.end)) continue;
        ledger->acked++;
        key->has_acked = true;
        key->acked_value = record.u.WRITE_ENDED.value;
        if (sent_of(&record) > key->acked_sent) key->acked_sent = sent_of(&record);
    }
}

/* --- judging --- */

/* A deletion has the value 0. */
static uint64_t final_value(const LedgerKey *key)
{
    return key->exists ? key->value : 0;
}

/* A key that holds its last acknowledged write has lost nothing. False: that is so for all. */
static bool mark_doubtful_keys(Ledger *ledger)
{
    bool found = false;
    for (uint32_t i = 0; i < ledger->keys.count; i++) {
        LedgerKey *key = &ledger->keys.items[i];
        key->is_doubtful = key->has_acked && key->acked_value != final_value(key);
        key->has_final = false;
        found = found || key->is_doubtful;
    }
    return found;
}

/* Finds the write of each final value; of a key that is not there, the last deletion. */
static void find_final_writes(Ledger *ledger, const Trace *trace)
{
    for (uint64_t seq = 1; seq < ledger->next; seq++) {
        TraceRecord record;
        LedgerKey *key = read_write(ledger, trace, seq, &record);
        const TraceWRITE_ENDED *write = &record.u.WRITE_ENDED;
        if (!key || !key->is_doubtful || write->value != final_value(key)) continue;
        if (!key->exists && write->end == WRITE_REFUSED) continue;
        /* One that got no answer, or was sent again, may have been executed later than all others. */
        key->is_doubtful = write->end == WRITE_ACKED;
        key->has_final = true;
        key->final_ended = record.time;
    }
}

/* Is an acknowledged write lost that was sent at this time? A final value whose write has not ended
 * may be later than all. */
static bool is_lost(const LedgerKey *key, SimTime sent)
{
    if (!key->is_doubtful) return false;
    return key->has_final ? sent > key->final_ended : !key->exists;
}

static bool has_losses(const Ledger *ledger)
{
    for (uint32_t i = 0; i < ledger->keys.count; i++)
        if (is_lost(&ledger->keys.items[i], ledger->keys.items[i].acked_sent)) return true;
    return false;
}

static void list_lost(Ledger *ledger, const Trace *trace)
{
    ARRAY_OF(uint32_t) acked_of = {0}; /* by client */
    for (uint64_t seq = 1; seq < ledger->next; seq++) {
        TraceRecord record;
        const LedgerKey *key = read_write(ledger, trace, seq, &record);
        if (!key || !is_acked(record.u.WRITE_ENDED.end)) continue;
        while (acked_of.count <= record.host) array_push(NULL, &acked_of, 0);
        uint32_t number = ++acked_of.items[record.host];
        if (!is_lost(key, sent_of(&record))) continue;
        Lost lost = {.seq = seq,
                     .write = {.key = (uint32_t)(key - ledger->keys.items),
                               .value = record.u.WRITE_ENDED.value,
                               .number = number,
                               .client = record.host,
                               .by = record.u.WRITE_ENDED.to,
                               .sent = sent_of(&record),
                               .acked = record.time}};
        array_push(NULL, &ledger->lost, lost);
    }
    array_deinit(NULL, &acked_of);
}

void ledger_judge(Ledger *ledger, const Trace *trace)
{
    array_clear(&ledger->lost);
    if (!mark_doubtful_keys(ledger)) return;
    find_final_writes(ledger, trace);
    if (!has_losses(ledger)) return;
    list_lost(ledger, trace);
    ledger_classify(ledger, trace);
}

void ledger_explain(const Trace *trace, SimSpan margin, LostWrite *writes, uint32_t count)
{
    if (count == 0) return;
    Ledger *ledger = ledger_create(margin);
    for (uint32_t i = 0; i < count; i++) {
        Lost lost = {.write = writes[i], .seq = trace_last_at(trace, writes[i].acked)};
        lost.write.key = i;
        array_push(NULL, &ledger->keys, (LedgerKey){.slot = (uint16_t)writes[i].key});
        array_push(NULL, &ledger->lost, lost);
    }
    ledger_classify(ledger, trace);
    for (uint32_t i = 0; i < count; i++) writes[i] = ledger->lost.items[i].write;
    ledger_destroy(ledger);
}

/* --- results --- */

uint64_t ledger_acked(const Ledger *ledger)
{
    return ledger->acked;
}

uint32_t ledger_lost_count(const Ledger *ledger)
{
    return ledger->lost.count;
}

const LostWrite *ledger_lost(const Ledger *ledger, uint32_t index)
{
    SIM_ASSERT(index < ledger->lost.count);
    return &ledger->lost.items[index].write;
}
