/* copies.h -- the copies of the data, and which of them count (protocol.md §10.5).
 *
 * A copy of the data is *current* if clients are served from it, or would be after a failover or a restart. It is
 * *outdated* if it may be overwritten: that of a primary that has been replaced or is detached from its replicas, or of
 * a replica of any other primary. */
#ifndef WORLD_COPIES_H
#define WORLD_COPIES_H

#include "sim/store/provenance/provenance_losses.h"
#include "sim/world/sim.h"

/* Sets Observer.copies_changed if the record implies that. */
void copies_note_record(Sim *sim, const TraceRecord *record);
/* After a process has loaded its data: records it if a primary has lost all its keys. */
void copies_note_loaded(Sim *sim, HostId host);

/* Does the record reset HostDetails.unique_keys of its host? */
bool copies_ends_unique_keys(const TraceRecord *record);
/* Updates Host.is_detached if it is stale. The lists of current copies depend on it. */
void copies_find_detached(Sim *sim);
/* Whether this primary is replaced or detached. */
bool copies_is_outdated_primary(Sim *sim, HostId host);
/* Appends the current and the outdated copies. */
void copies_classify(const Sim *sim, DataCopies *copies);
/* Appends the lineage of each copy of the data: in memory, under way, or on a disk. */
void copies_list_all(const Sim *sim, Lineages *copies);
/* Only those that clients are served from, or would be after a failover or a restart. */
void copies_list_current(const Sim *sim, Lineages *copies);

#endif
