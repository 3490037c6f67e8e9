/* observed.c -- see observed.h. */
#include "sim/trace/observed.h"

#include "sim/base/text/text.h"
#include "sim/trace/record.h"
#include "sim/trace/state/state.h"

RequestResult observed_admission(const HostState *host, Access access)
{
    uint16_t condition = host->observed.condition;
    if (host->status == PROCESS_IS_FROZEN || condition & (CONDITION_BLOCKED | CONDITION_NO_POWER))
        return RESULT_NO_REPLY;
    if (host->status != PROCESS_RUNNING) return RESULT_REFUSED;
    if (host->state == STATE_OK || !state_in_cluster(host)) return RESULT_SERVED;
    bool is_allowed = access == ACCESS_READ && condition & CONDITION_READS_WHEN_DOWN;
    return is_allowed ? RESULT_SERVED : RESULT_CLUSTERDOWN;
}

RequestResult observed_result(const HostState *host, Access access)
{
    static const struct {
        uint16_t condition;
        bool affects_reads;
        RequestResult result;
    } checks[] = {{CONDITION_OOM, false, RESULT_OOM},
                  {CONDITION_MISCONF, false, RESULT_MISCONF},
                  {CONDITION_NOREPLICAS, false, RESULT_NOREPLICAS},
                  {CONDITION_LOADING, true, RESULT_LOADING},
                  {CONDITION_BUSY, true, RESULT_BUSY},
                  {CONDITION_ALL_PAUSED, true, RESULT_PAUSED},
                  {CONDITION_WRITES_PAUSED, false, RESULT_PAUSED}};
    RequestResult result = observed_admission(host, access);
    for (size_t i = 0; i < ARRAY_LENGTH(checks) && result == RESULT_SERVED; i++) {
        bool applies = access == ACCESS_WRITE || checks[i].affects_reads;
        if (applies && host->observed.condition & checks[i].condition) result = checks[i].result;
    }
    return result;
}

bool observed_rejects(const HostState *host, Access access)
{
    return observed_result(host, access) >= RESULT_CLUSTERDOWN;
}

void observed_append_condition(uint16_t condition, Text *out)
{
    static const char *const names[] = {
        "writes paused",          "all requests paused", "loading",  "busy with a script",
        "blocked by a command",   "NOREPLICAS",          "OOM",      "MISCONF",
        "allows reads when down", "snapshots fail",      "no power", "data on disk",
        "replication stalled",    "has evicted keys"};
    const char *separator = "";
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        if (!(condition >> i & 1)) continue;
        text_append(out, "%s%s", separator, names[i]);
        separator = ", ";
    }
    if (condition == 0) text_append(out, "normal");
}

void reason_write(Decision decision, Reason reason, TraceRecord *record)
{
    record->u.REASON_CHANGED =
        (TraceREASON_CHANGED){.decision = decision,
                              .reason_id = (ReasonId)reason.id,
                              .peer = reason.id == REASON_NONE ? NODE_NONE : reason.peer,
                              .number = reason.number,
                              .at = reason.at};
}
