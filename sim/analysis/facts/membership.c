/* membership.c -- see membership.h. */
#include "sim/analysis/facts/membership.h"

#include "sim/trace/record.h"

void membership_take(Membership *membership, const TraceRecord *record)
{
    switch ((unsigned)record->type) {
    case TRACE_PEER_ADDED: membership->peers++; break;
    case TRACE_PEER_REMOVED: membership->peers--; break;
    case TRACE_PROCESS_STARTED:
        membership->peers = 0;
        if (record->u.PROCESS_STARTED.fresh) membership->has_joined = false;
        break;
    case TRACE_SELF_STATE:
        if (record->u.SELF_STATE.state == STATE_OK) membership->has_joined = true;
        else if (record->u.SELF_STATE.size == 0 && membership->peers <= 1)
            membership->has_joined = false;
        break;
    default: break;
    }
}
