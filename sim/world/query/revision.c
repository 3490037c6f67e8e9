/* revision.c -- This file counts state changes for cached queries. It needs a record of each change (table/peers.h). */
#include "sim/world/query/revision.h"

#include "sim/world/world.h"

#include <string.h>

uint64_t sim_revision(const Sim *sim, RevisionScope scope)
{
    return sim->revisions.changes[scope] + 1;
}

bool sim_is_unchanged(const Sim *sim, RevisionScope scope, uint64_t revision)
{
    if (sim->config.trace_level == 0) return false; /* changes are not recorded at level 0 */
    return !sim->long_way && revision == sim_revision(sim, scope);
}

static void advance(Sim *sim, RevisionScope narrowest)
{
    for (int scope = (int)narrowest; scope < REVISION_SCOPE_COUNT; scope++)
        sim->revisions.changes[scope]++;
}

void revision_note_change(Sim *sim)
{
    advance(sim, REVISION_OWN);
}

/* Does a process run with this node ID? All hosts are searched, because a copied nodes.conf can duplicate an ID. */
static bool is_running(Sim *sim, NodeId node)
{
    Revisions *revisions = &sim->revisions;
    if (revisions->running_at != sim_revision(sim, REVISION_OWN)) {
        revisions->running_at = sim_revision(sim, REVISION_OWN);
        memset(revisions->running, 0, sizeof(revisions->running));
        for (uint32_t i = 0; i < sim->hosts.count; i++) {
            const Host *host = &sim->hosts.items[i];
            if (host->status == PROCESS_RUNNING && host->identity != NODE_NONE)
                bitset_add(revisions->running, host->identity);
        }
    }
    return bitset_has(revisions->running, node);
}

static void note_table(Sim *sim, HostId host, NodeId peer)
{
    advance(sim, peer == sim->hosts.items[host].identity ? REVISION_OWN : REVISION_AGREEMENT);
}

static void note_peer(Sim *sim, HostId host, NodeId peer)
{
    if (peer == sim->hosts.items[host].identity) advance(sim, REVISION_OWN);
    else advance(sim, is_running(sim, peer) ? REVISION_AGREEMENT : REVISION_BELIEFS);
}

/* Counts a SELF_STATE record as a change only if cluster_state differs: it is also written for a new cluster size. */
static void note_state(Sim *sim, HostId host, ClusterState state)
{
    if (sim->revisions.states[host] == state + 1) return;
    sim->revisions.states[host] = (uint8_t)(state + 1);
    revision_note_change(sim);
}

void revision_note_record(Sim *sim, const TraceRecord *record)
{
    HostId host = record->host;
    switch ((unsigned)record->type) {
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_EXITED:
    case TRACE_IDENTIFIED:
        sim->revisions.states[host] = 0;
        revision_note_change(sim);
        break;
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED: revision_note_change(sim); break;
    case TRACE_SELF_STATE: note_state(sim, host, record->u.SELF_STATE.state); break;
    case TRACE_PEER_ADDED: note_table(sim, host, record->u.PEER_ADDED.peer); break;
    case TRACE_PEER_REMOVED: note_table(sim, host, record->u.PEER_REMOVED.peer); break;
    case TRACE_PEER_FLAGS: note_peer(sim, host, record->u.PEER_FLAGS.peer); break;
    case TRACE_PEER_EPOCH: note_peer(sim, host, record->u.PEER_EPOCH.peer); break;
    case TRACE_PEER_SLOTS: note_table(sim, host, record->u.PEER_SLOTS.peer); break;
    case TRACE_PEER_PRIMARY: note_peer(sim, host, record->u.PEER_PRIMARY.peer); break;
    case TRACE_PEER_UP: note_peer(sim, host, record->u.PEER_UP.peer); break;
    case TRACE_SELF_REPL:
    case TRACE_SELF_EPOCHS:
    case TRACE_HANDSHAKE_ADDED:
    case TRACE_HANDSHAKE_REMOVED: advance(sim, REVISION_BELIEFS); break;
    default: break;
    }
}
