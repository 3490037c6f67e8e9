/* alternatives.c -- selects the changes that are worth showing; see alternatives.h. */
#include "sim/analysis/branch/alternatives.h"

#define HARM_COUNT 3U
/* Any change shifts the random delays of a run, so a difference of up to this many percent does not count. */
#define NOISE_PERCENT 10

static uint64_t harm_of(const ClientImpact *impact, uint32_t index)
{
    const uint64_t harms[HARM_COUNT] = {
        (impact->outage + impact->unserved) / SIM_MS, impact->failed,
        impact->discarded + impact->at_risk + impact->lost_keys + impact->keys_at_risk};
    return harms[index];
}

/* Returns the sum of the percentages by which a change reduces the harms. Its price does not count. */
static int64_t rank_of(const ClientImpact *original, const ClientImpact *changed)
{
    int64_t rank = 0;
    for (uint32_t i = 0; i < HARM_COUNT; i++) {
        int64_t before = (int64_t)harm_of(original, i), after = (int64_t)harm_of(changed, i);
        if (100 * (before - after) > NOISE_PERCENT * before)
            rank += 100 * (before - after) / before;
    }
    return rank;
}

void alternatives_select(Alternatives *self)
{
    int64_t ranks[ALTERNATIVES_MAX] = {0};
    for (uint32_t i = 0; i < self->count; i++) {
        if (self->items[i].is_measured) ranks[i] = rank_of(&self->original, &self->items[i].impact);
    }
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

static void append_outcome(const Alternatives *self, Text *out)
{
    uint32_t measured = 0;
    for (uint32_t i = 0; i < self->count; i++) measured += self->items[i].is_measured;
    if (self->count == 0) text_append(out, "Nothing was tried: no cause suggests a change.");
    else if (measured == 0)
        text_append(out, "Nothing was measured: the script does not finish with a change.");
    else if (!alternatives_shown(self, 0))
        text_append(out, "%u change%s tried, without a clear improvement.", measured,
                    measured == 1 ? " was" : "s were");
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
        if (self->count > 0)
            text_append(out, "Trying change %u of %u…", self->tried + 1, self->count);
        break;
    case ALTERNATIVES_DONE: append_outcome(self, out); break;
    }
}
