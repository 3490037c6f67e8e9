/* alternatives.c -- counts how often each change helps, and selects those that are shown; see alternatives.h. */
#include "sim/analysis/branch/alternatives.h"

#include "sim/analysis/export/json.h"

#include <string.h>

#define NOISE_PERCENT 10U /* a harm counts as reduced if it falls by more than this */
/* Up to ten seeds count. The question is decided by the eighth success, or by the third failure. */
#define SUCCESSES_ENOUGH 8U
#define FAILURES_MAX     2U

/* --- counting --- */

static uint64_t larger(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* As in the printed figures, a loss counts once: in writes or in keys, whichever are more. */
uint64_t alternative_harm(const ClientImpact *impact, AlternativeHarm harm)
{
    const uint64_t harms[ALTERNATIVE_HARMS] = {
        [ALTERNATIVE_OUTAGE] = impact_downtime(impact) / SIM_MS,
        [ALTERNATIVE_FAILED] = impact->failed,
        [ALTERNATIVE_LOSS] = larger(impact->discarded, impact->lost_keys) +
                             larger(impact->at_risk, impact->keys_at_risk) + impact->evicted};
    return harms[harm];
}

static bool reduces(const ClientImpact *before, const ClientImpact *after, AlternativeHarm harm)
{
    return 100 * alternative_harm(after, harm) <
           (100 - NOISE_PERCENT) * alternative_harm(before, harm);
}

void alternative_measure(Alternative *change, const ClientImpact *original,
                         const ClientImpact *changed)
{
    change->is_measured = true;
    change->impact = *changed;
    for (AlternativeHarm harm = 0; harm < ALTERNATIVE_HARMS; harm++) {
        if (reduces(original, changed, harm)) change->tallies[harm] = (SeedTally){1, 1};
    }
    /* A row must not be listed for a difference that its rounded figures hide. */
    OutageText before = impact_seconds(impact_downtime(original));
    OutageText after = impact_seconds(impact_downtime(changed));
    if (strcmp(before.chars, after.chars) == 0)
        change->tallies[ALTERNATIVE_OUTAGE] = (SeedTally){0};
}

static bool is_undecided(SeedTally tally)
{
    return tally.seeds > 0 && tally.reduced < SUCCESSES_ENOUGH &&
           tally.seeds - tally.reduced <= FAILURES_MAX;
}

bool alternative_needs(const Alternative *change, const Baseline *baseline)
{
    if (change->depends_on_seed) return false;
    for (AlternativeHarm harm = 0; harm < ALTERNATIVE_HARMS; harm++) {
        if (baseline->is_comparable[harm] && is_undecided(change->tallies[harm])) return true;
    }
    return false;
}

void alternative_count(Alternative *change, const Baseline *baseline, const ClientImpact *changed)
{
    for (AlternativeHarm harm = 0; harm < ALTERNATIVE_HARMS; harm++) {
        SeedTally *tally = &change->tallies[harm];
        if (!baseline->is_comparable[harm] || !is_undecided(*tally)) continue;
        tally->seeds++;
        tally->reduced += changed && reduces(&baseline->impact, changed, harm);
    }
}

/* --- selecting --- */

static bool holds(SeedTally tally)
{
    return tally.seeds > 0 && 5 * tally.reduced >= 4 * tally.seeds;
}

bool alternative_rests_on_one_run(const Alternative *change)
{
    for (AlternativeHarm harm = 0; harm < ALTERNATIVE_HARMS; harm++) {
        SeedTally tally = change->tallies[harm];
        if (holds(tally) && tally.seeds >= ALTERNATIVE_SEEDS_MIN) return false;
    }
    return true;
}

/* Returns the sum of the percentages by which a change reliably reduces the harms. Its price does not count. Omitting
 * even a harmless fault often gains a third by chance, so without enough seeds an omission must halve the harm. */
static uint64_t rank_of(const ClientImpact *original, const Alternative *change)
{
    uint64_t rank = 0;
    for (AlternativeHarm harm = 0; harm < ALTERNATIVE_HARMS; harm++) {
        SeedTally tally = change->tallies[harm];
        uint64_t before = alternative_harm(original, harm);
        uint64_t after = alternative_harm(&change->impact, harm);
        bool is_clear =
            tally.seeds >= ALTERNATIVE_SEEDS_MIN || change->is_directive || 2 * after <= before;
        if (holds(tally) && is_clear && after < before) rank += 100 * (before - after) / before;
    }
    return rank;
}

void alternatives_select(Alternatives *self)
{
    uint64_t ranks[ALTERNATIVES_MAX] = {0};
    for (uint32_t i = 0; i < self->count; i++) ranks[i] = rank_of(&self->original, &self->items[i]);
    for (uint32_t i = 0; i < self->count; i++) {
        uint32_t ahead = 0;
        for (uint32_t k = 0; k < self->count; k++)
            ahead += ranks[k] > ranks[i] || (k < i && ranks[k] == ranks[i]);
        self->items[i].is_shown = ranks[i] > 0 && ahead < ALTERNATIVES_SHOWN;
    }
}

const Alternative *alternatives_shown(const Alternatives *self, uint32_t index)
{
    for (uint32_t i = 0; i < self->count; i++) {
        if (self->items[i].is_shown && index-- == 0) return &self->items[i];
    }
    return NULL;
}

/* --- wording --- */

static void append_outcome(const Alternatives *self, Text *out)
{
    uint32_t settings = 0, faults = 0;
    for (const Alternative *change = self->items; change < self->items + self->count; change++) {
        settings += change->is_measured && change->is_directive;
        faults += change->is_measured && !change->is_directive;
    }
    if (self->count == 0) {
        text_append(out, "Nothing was tried: Slotscope has no change to try for this run.");
    } else if (settings + faults == 0) {
        text_append(out, "Nothing was measured: the script does not finish with a change.");
    } else if (!alternatives_shown(self, 0)) {
        text_append(out, "Tried without a reliable improvement: ");
        if (settings > 0) text_append(out, "%u setting%s", settings, settings == 1 ? "" : "s");
        if (settings > 0 && faults > 0) text_append(out, " and ");
        if (faults > 0) text_append(out, "%u omitted fault%s", faults, faults == 1 ? "" : "s");
        text_append(out, ".");
    }
}

void alternatives_append_note(const Alternatives *self, Text *out)
{
    switch (self->status) {
    case ALTERNATIVES_NOT_NEEDED: break;
    case ALTERNATIVES_UNREPEATABLE:
        text_append(out, "Nothing was tried: this run cannot be repeated with a change.");
        break;
    case ALTERNATIVES_COSTLY:
        text_append(out, "Nothing was tried: this run takes long to repeat.");
        break;
    case ALTERNATIVES_WORKING:
        if (self->other_seeds > 0)
            text_append(out, "Checking the changes with seed number %u…", self->other_seeds + 1);
        else if (self->tried < self->count)
            text_append(out, "Trying change %u of %u…", self->tried + 1, self->count);
        break;
    case ALTERNATIVES_DONE: append_outcome(self, out); break;
    }
}

void alternative_append_evidence(const Alternative *change, Text *out)
{
    static const char *const names[ALTERNATIVE_HARMS] = {"the outage", "failed requests",
                                                         "lost data"};
    uint32_t count = 0;
    bool has_reduced = false;
    for (AlternativeHarm harm = 0; harm < ALTERNATIVE_HARMS; harm++) {
        SeedTally tally = change->tallies[harm];
        has_reduced |= tally.seeds > 0;
        if (tally.seeds < ALTERNATIVE_SEEDS_MIN && tally.reduced == tally.seeds) continue;
        text_append(out, "%s %s in %s%u of %u%s", count == 0 ? "It reduced" : ";", names[harm],
                    holds(tally) ? "" : "only ", tally.reduced, tally.seeds,
                    count == 0 ? " seeds" : "");
        count++;
    }
    if (count > 0) text_append(out, ".");
    if (change->is_shown && alternative_rests_on_one_run(change))
        text_append(out, "%sThis advice rests on one run.", count > 0 ? " " : "");
    else if (count == 0)
        text_append(out, has_reduced ? "Its small gain in one run can be chance."
                                     : "It made no clear improvement.");
}

void alternative_add_evidence(const Alternative *change, cJSON *object)
{
    static const char *const keys[ALTERNATIVE_HARMS] = {"outage", "failed", "lost"};
    if (change->is_shown)
        cJSON_AddBoolToObject(object, "rests_on_one_run", alternative_rests_on_one_run(change));
    cJSON *seeds = cJSON_AddObjectToObject(object, "seeds");
    for (AlternativeHarm harm = 0; harm < ALTERNATIVE_HARMS; harm++) {
        if (change->tallies[harm].seeds == 0) continue;
        cJSON *tally = cJSON_AddObjectToObject(seeds, keys[harm]);
        cJSON_AddNumberToObject(tally, "counted", change->tallies[harm].seeds);
        cJSON_AddNumberToObject(tally, "reduced", change->tallies[harm].reduced);
    }
}
