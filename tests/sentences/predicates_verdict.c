/* predicates_verdict.c -- This file has the predicates of the sentences that name the cause of a run's harm (claim.h).
 * They confirm that the faults have happened and that the obstacle has held. Whether a run is better without those
 * faults is measured in tests/e2e/story. */
#include "tests/sentences/claim.h"

#include "sim/analysis/episodes/harm.h"

static bool has_faults(const Claim *claim)
{
    Text faults = {0};
    text_append_bytes(&faults, claim->text.text.chars, claim->text.text.size);
    bool holds = faults.size > 0 && sentences_hold(claim, text_chars(&faults), NULL);
    text_deinit(&faults);
    return holds;
}

/* The name of a fault must fit one that began within these times. */
static bool has_fault_within(Claim *claim, SimTime least, SimTime most)
{
    claim->begin = (Moment){0, least};
    claim->end = (Moment){UINT64_MAX, most};
    claim->first =
        cluster_at(claim->log, least > 0 ? (Moment){UINT64_MAX, least - 1} : claim->begin, true);
    claim->now = cluster_at(claim->log, claim->end, true);
    return has_faults(claim);
}

static bool has_obstacle(const Claim *claim)
{
    for (uint32_t form = 0; form < RECORDED_COUNT; form++)
        if (claim->obstacles >> form & 1 &&
            text_is(claim->text.state, "%s", obstacle_reason((CauseForm)form)))
            return true;
    return false;
}

static bool has_lost_data(const HostSample *host)
{
    return host->discarded > 0 || host->lost_keys > 0;
}

/* clang-format off */
SENTENCE_HOLDS(CAUSED)         { return has_faults(claim) && has_obstacle(claim); }
SENTENCE_HOLDS(CAUSED_SOMEHOW) { return has_faults(claim); }
SENTENCE_HOLDS(FAULT_DATED)    { return has_fault_within(claim, claim->text.t.least, claim->text.t.most); }
SENTENCE_HOLDS(FAULT_UNDATED)  { return has_fault_within(claim, 0, claim->end.time); }
SENTENCE_HOLDS(BECAUSE)        { return has_obstacle(claim); }
SENTENCE_HOLDS(LOSS_CAUSED)    { return has_faults(claim) && cluster_select(&claim->now, has_lost_data); }
/* clang-format on */

static bool has_data_at_risk(const HostSample *host)
{
    return host->at_risk > 0 || host->keys_at_risk > 0;
}

SENTENCE_HOLDS(RISK_CAUSED)
{
    return has_faults(claim) && cluster_select(&claim->now, has_data_at_risk);
}

/* The password has kept a replica from connecting. */
SENTENCE_HOLDS(THE_MASTERAUTH)
{
    HostMask replicas = 0;
    for (uint32_t i = 0; i < claim->log->samples.count; i++) {
        const HostSample *host = claim->log->samples.items[i];
        if (host->has_wrong_password && host->link != REPL_CONNECTED)
            replicas |= mask_of(host->host);
    }
    return who_is_among(claim, replicas);
}

/* There has been something to explain. */
SENTENCE_HOLDS(CAUSE_UNKNOWN)
{
    claim->begin = (Moment){0, 0};
    return (!sentence_holds_COST_NONE(claim) && !sentence_holds_COST_IDLE(claim)) ||
           verb_holds_CAUSE(claim);
}
