/* observe_writes.c -- This file counts the acknowledged writes that are at risk or discarded (observe.h; protocol.md
 * §10.5).
 *
 * A write that no current copy (copies.h) has is at risk while an outdated one has it, and discarded afterwards. */
#include "sim/world/observe/observe.h"

#include <string.h>

#include "sim/trace/record.h"
#include "sim/world/observe/copies.h"
#include "sim/world/world.h"

/* --- the record of writes --- */

void observe_attach(Sim *sim, HostId host)
{
    DataOrigin *origin = keyspace_origin(world_host(sim, host)->keys);
    if (!sim->observer.provenance)
        sim->observer.provenance = provenance_create(sim->mem, &sim->now);
    origin->provenance = sim->observer.provenance;
    origin->is_alone = !sim_host_config(sim, host)->cluster_enabled;
}

void observe_compact(Sim *sim)
{
    Lineages copies = {0};
    Provenance *provenance = sim->observer.provenance;
    if (!provenance || !provenance_wants_compaction(provenance)) return;
    copies_list_all(sim, &copies);
    provenance_compact(provenance, &copies);
    array_deinit(NULL, &copies);
}

static bool has_outdated_writer(Sim *sim, const WriteRun *run)
{
    return copies_is_outdated_primary(sim, provenance_writer(sim->observer.provenance, run->last));
}

/* Marks writes to a replaced or cut-off primary as at risk now, since a short-lived key could be gone when checked. */
void observe_real_writes(Sim *sim, const WriteRefs *writes)
{
    for (uint32_t i = 0; i < writes->count; i++) {
        WriteRun *run = provenance_find(sim->observer.provenance, writes->items[i]);
        if (!run) continue;
        if (!has_outdated_writer(sim, run)) return;
        provenance_unsettle(sim->observer.provenance,
                            provenance_find_key(sim->observer.provenance, writes->items[i]));
        run->is_missing = sim->observer.has_late_ack = true;
        observe_want_sample(sim);
    }
}

/* Requests a new count of lost writes if this write is already gone, or its primary is replaced or cut off. */
void observe_ack(Sim *sim, WriteRun *run, uint32_t weight)
{
    run->acked += weight;
    run->unacked--;
    if (!run->is_missing && !has_outdated_writer(sim, run)) return;
    sim->observer.has_late_ack = sim->observer.keys.is_timed = true;
    observe_want_sample(sim);
}

void observe_ack_reply(Sim *sim, uint32_t weight, bool is_retry)
{
    Slice refs = blob_slice(sim->observer.reply_writes);
    for (size_t at = 0; at < refs.size; at += sizeof(WriteRef)) {
        WriteRef ref;
        memcpy(&ref, refs.chars + at, sizeof(ref));
        WriteRun *run = is_retry ? provenance_find_first_attempt(sim->observer.provenance, ref)
                                 : provenance_find(sim->observer.provenance, ref);
        if (run) observe_ack(sim, run, weight);
    }
    blob_free(sim->mem, &sim->observer.reply_writes);
}

/* A detached primary sends no more data, so only the few messages that were already in transit cause a count. */
void observe_replicated(Sim *sim, const Host *replica)
{
    Observer *observer = &sim->observer;
    if (!observer->has_risk || observer->next_count > sim->now + OBSERVE_PERIOD) return;
    const Host *primary = copies_primary_of(sim, replica);
    observer->copies_changed |= primary && primary->is_detached;
}

/* --- the records --- */

static void record_losses(Sim *sim, HostId number, const WriterLosses *losses)
{
    Observed *observed = &world_host(sim, number)->observed;
    if (losses->at_risk != observed->at_risk) {
        TraceRecord record = {.type = TRACE_WRITES_AT_RISK,
                              .u.WRITES_AT_RISK.count = losses->at_risk};
        observed->at_risk = losses->at_risk;
        world_note(sim, number, &record);
    }
    if (losses->discarded == 0) return;
    TraceRecord record = {.type = TRACE_WRITES_DISCARDED,
                          .u.WRITES_DISCARDED.count = losses->discarded};
    observed->discarded += losses->discarded;
    world_note(sim, number, &record);
}

static void count_losses(Sim *sim, const DataCopies *copies)
{
    size_t size = sim->hosts.count * sizeof(WriterLosses);
    WriterLosses *losses = mem_alloc(NULL, size);
    provenance_count_losses(sim->observer.provenance, copies, losses);
    sim->observer.has_risk = false;
    sim->observer.next_count = sim->now + sim->observer.provenance->key_count * PAUSE_PER_KEY;
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        record_losses(sim, (HostId)i, &losses[i]);
        sim->observer.has_risk |= losses[i].at_risk > 0;
    }
    if (!sim->observer.has_risk || sim->long_way) sim->observer.provenance->settled_count = 0;
    mem_free(NULL, losses, size);
}

/* Counting lost writes can visit every key, so it is skipped unless the writes that a copy lacks can have changed. */
void observe_losses(Sim *sim)
{
    Observer *observer = &sim->observer;
    bool is_due = observer->has_late_ack || (observer->copies_changed && observer->has_risk);
    observer->copies_changed = observer->has_late_ack = false;
    observer->is_detached_stale = true;
    bool has_writes = observer->provenance && observer->provenance->key_count > 0;
    if (has_writes || sim->audit) copies_find_detached(sim);
    if (!has_writes) return;
    DataCopies copies = {.now_ms =
                             server_unix_ms(trace_header(sim->trace)->unix_base_ms, sim->now)};
    copies_classify(sim, &copies);
    uint64_t hash = provenance_hash_gaps(observer->provenance, &copies);
    if (is_due || hash != observer->gaps_hash) count_losses(sim, &copies);
    observer->gaps_hash = hash;
    if (observer->has_risk) observe_want_sample(sim);
    array_deinit(NULL, &copies.current);
    array_deinit(NULL, &copies.outdated);
    array_deinit(NULL, &copies.keyspaces);
    array_deinit(NULL, &copies.memories);
}
