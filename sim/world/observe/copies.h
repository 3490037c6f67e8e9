/* copies.h -- This module lists the copies of the data, in memory, in transit and on disk, and decides which of them
 * clients will still see. Whether a write is lost or at risk follows from that (protocol.md §10.5).
 *
 * A copy of the data is *current* if clients are served from it, or would be after a failover or a restart. It is
 * *outdated* if it may be overwritten: that of a primary that has been replaced or is detached from its replicas, or of
 * a replica of any other primary. */
#ifndef WORLD_COPIES_H
#define WORLD_COPIES_H

#include "sim/store/provenance/provenance_losses.h"
#include "sim/world/sim.h"

struct Host;
/* These return the host's slots, config epoch and primary, according to its process or else its nodes.conf. The epoch
 * needs a host with slots. The primary is NULL if the host is not a replica. */
SlotsId copies_own_slots(const struct Host *host);
uint64_t copies_own_epoch(const struct Host *host);
const struct Host *copies_primary_of(const Sim *sim, const struct Host *host);
/* Returns true if the host has a process that has loaded its data. */
bool copies_has_memory(const struct Host *host);
/* Returns true if some node knows both hosts, so that their keys of the same name are copies of one key. */
bool copies_are_related(const Sim *sim, HostId first, HostId second);

/* Sets Observer.copies_changed if the record can change which copies of the data exist, or serve clients. */
void copies_note_record(Sim *sim, const TraceRecord *record);
/* Call this when a process has loaded its data. It writes a record if a primary has restarted without its keys. */
void copies_note_loaded(Sim *sim, HostId host);

/* A replica can hold keys that its primary lost in a restart. Returns true if this record ends that situation. */
bool copies_ends_unique_keys(const TraceRecord *record);
/* Recomputes, if needed, which primaries reach none of their running replicas (Host.is_detached). */
void copies_find_detached(Sim *sim);
/* Returns true if this primary has lost its slots to another node, or reaches none of its running replicas. */
bool copies_is_outdated_primary(Sim *sim, HostId host);
/* Sorts the copies of the data into those that clients will still see, and those that could be overwritten. */
void copies_classify(const Sim *sim, DataCopies *copies);
/* Appends the Lineage (the set of writes) of each copy of the data: in memory, in transit, or on a disk. */
void copies_list_all(const Sim *sim, Lineages *copies);
/* Appends the Lineage of each copy of the data that serves clients now, or would after a failover or a restart. */
void copies_list_current(const Sim *sim, Lineages *copies);

#endif
