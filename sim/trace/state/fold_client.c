/* fold_client.c -- folding of what a client learns about the slots. */
#include "sim/trace/state/fold.h"
#include "sim/trace/record.h"

bool fold_client_map(TraceState *state, const TraceRecord *record, Error *err)
{
    HostState *row = &state->hosts.items[record->host];
    ClientMap changed = {0};
    if (row->status != PROCESS_NEVER)
        return fold_refuse(err, record, "%s is not a client", row->name);
    if (!clientmap_change(state->mem, &row->client_map, record->u.CLIENT_MAP.slots,
                          state->hosts.count, &changed)) {
        array_deinit(state->mem, &changed);
        return fold_refuse(err, record, "its slots are not as in \"0-5460=2 5461=-\"");
    }
    array_deinit(state->mem, &row->client_map);
    row->client_map = changed;
    return true;
}
