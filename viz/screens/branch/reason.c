/* reason.c -- why two futures end differently, in a sentence or two.
 *
 * If only one branch ends with a shard that is not served, the diagnosis gives the cause. Otherwise the sentence says
 * what is different, and no more. */
#include "viz/screens/branch/screen.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/bitset.h"

#include <stdio.h>
#include <string.h>

#define REASON_SIZE_MAX 200u

/* --- a shard without an owner --- */

static bool has_owner(const Model *model, uint16_t shard)
{
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        if (model->owner_shard[slot] == shard && model->owner_host[slot] != HOST_NONE) return true;
    return false;
}

/* The decisive causes, as far as the screen has room for them. False: there is none. */
static bool append_causes(const Model *model, size_t room, Text *out)
{
    Diagnosis diagnosis = {0};
    uint32_t before = out->size;
    diagnose_trace(&diagnosis, model->trace, model->state.seq, model->time, NULL);
    for (uint32_t i = 0; i < diagnosis.causes.count; i++) {
        const Cause *cause = &diagnosis.causes.items[i];
        if (!cause->is_decisive || cause->kind == CAUSE_UNKNOWN) continue;
        if (out->size + cause->text.size + 1 >= room) break;
        text_append(out, "%s%s", out->size > before ? " " : "", text_chars(&cause->text));
    }
    diagnosis_deinit(&diagnosis);
    return out->size > before;
}

/* Of the shards that have an owner in the other future only. */
static bool explain_side(const BranchScreen *futures, uint32_t side, Text *out)
{
    const Model *model = &futures->sides[side].last, *other = &futures->sides[!side].last;
    for (uint16_t shard = 0; shard < model->shards.count && shard < other->shards.count; shard++) {
        if (has_owner(model, shard) || !has_owner(other, shard)) continue;
        if (side == 0) text_append(out, "In branch 1: ");
        if (append_causes(model, REASON_SIZE_MAX, out)) return true;
        text_clear(out);
        break;
    }
    return false;
}

/* --- what is different --- */

static bool tell_owners(const BranchScreen *futures, Text *out)
{
    const Model *first = &futures->sides[0].last, *second = &futures->sides[1].last;
    for (uint16_t shard = 0; shard < first->shards.count && shard < second->shards.count; shard++) {
        HostId a = first->shards.items[shard].owner, b = second->shards.items[shard].owner;
        bool are_known = a < first->state.hosts.count && b < second->state.hosts.count;
        if (a == b || !are_known) continue;
        text_append(
            out, "The same slots belong to *%s* at the end of branch 1, and to *%s* in branch 2. ",
            first->state.hosts.items[a].name, second->state.hosts.items[b].name);
        return true;
    }
    return false;
}

/* "*7.8 s*", which no line breaks. */
static void tell_value(const char *value, Text *out)
{
    text_append(out, "*");
    for (; *value; value++) text_append(out, *value == ' ' ? "\xC2\xA0" : "%c", *value);
    text_append(out, "*");
}

/* The listed differences omit pings, and the table also has the script's reports. */
static bool are_identical(const BranchScreen *futures)
{
    TraceDifference found;
    for (uint32_t i = 0; i < futures->rows.count; i++)
        if (futures->rows.items[i].differs) return false;
    return futures->differences.count == 0 &&
           !trace_difference(futures->sides[0].trace, futures->sides[1].trace, 2, &found);
}

static void tell_what(const BranchScreen *futures, Text *out)
{

    bool is_told = tell_owners(futures, out);
    for (uint32_t i = 0; i < futures->rows.count; i++) {
        const BranchRow *row = &futures->rows.items[i];
        if (!row->differs || !row->is_impact) continue;
        text_append(out, "%s: ", row->name);
        tell_value(row->values[0], out);
        text_append(out, " in branch 1, ");
        tell_value(row->values[1], out);
        text_append(out, " in branch 2.");
        return;
    }
    if (are_identical(futures)) text_append(out, "The two branches are identical.");
    else if (!is_told) text_append(out, "Both branches end with the same slot owners.");
}

void branch_screen_find_reason(BranchScreen *futures)
{
    Text text = {0};
    futures->is_reason = explain_side(futures, 1, &text) || explain_side(futures, 0, &text);
    if (!futures->is_reason) tell_what(futures, &text);
    snprintf(futures->reason, sizeof(futures->reason), "%s", text_chars(&text));
    text_deinit(&text);
}
