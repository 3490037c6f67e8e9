/* keyscan.c -- iterates over the keys for SCAN and KEYS, like Valkey's kvstoreScan(). */
#include "sim/store/keyscan.h"

#include "sim/base/keyslot.h"

SlotSpan keyscan_slots_of(Slice pattern)
{
    int32_t slot = keyslot_of_pattern(pattern.chars, pattern.size);
    return slot < 0 ? (SlotSpan){0, SLOT_COUNT - 1} : (SlotSpan){(uint32_t)slot, (uint32_t)slot};
}

static bool has_visible_keys(const Keyspace *keys, uint32_t slot)
{
    return keyspace_first_of_slot(keys, (uint16_t)slot) && !keyspace_is_hidden(keys, slot);
}

static uint64_t scan_slots(Keyspace *keys, uint64_t cursor, SlotSpan slots, ScanBatch *batch)
{
    uint32_t slot = (uint32_t)(cursor % SLOT_COUNT), bucket = (uint32_t)(cursor / SLOT_COUNT);
    if (slot < slots.first) {
        slot = slots.first;
        bucket = 0;
    }
    while (slot <= slots.last) {
        if (!has_visible_keys(keys, slot)) bucket = 0;
        else if (scanbatch_is_full(batch)) return (uint64_t)bucket * SLOT_COUNT + slot;
        else bucket = hashorder_scan(keyspace_order(keys, slot), bucket, batch);
        slot += bucket == 0;
    }
    return 0;
}

uint64_t keyscan(Keyspace *keys, uint64_t cursor, SlotSpan slots, ScanBatch *batch)
{
    const ValueLimits *limits = keyspace_limits(keys);
    if (keyspace_count(keys) == 0) return 0;
    if (limits->is_cluster && limits->version != FAMILY_REDIS_7)
        cursor = scan_slots(keys, cursor, slots, batch);
    else cursor = hashorder_scan(keyspace_order(keys, ALL_SLOTS), (uint32_t)cursor, batch);
    work_walk_keys(keyspace_work(keys), batch->names.count, keyspace_count(keys));
    return cursor;
}
