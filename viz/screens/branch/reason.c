/* reason.c -- why two futures end differently, in a sentence or two (docs/internals/view.md §20).
 *
 * It is said only when the state at the end leaves no other way: a majority that cannot come together, a shard
 * without a node that could take over. Otherwise the sentence says what is different, and no more. */
#include "viz/screens/branch/screen.h"

#include "sim/base/bitset.h"

#include <stdio.h>
#include <string.h>

#define NAMES_TOLD 3u

typedef struct Names { /* of hosts, as people list them */
    const Model *model;
    uint32_t count;
    HostId hosts[NAMES_TOLD];
} Names;

static void add_name(Names *names, HostId host)
{
    if (names->count < NAMES_TOLD) names->hosts[names->count] = host;
    names->count++;
}

static void tell_names(const Names *names, const char *others, Text *out)
{
    if (names->count > NAMES_TOLD) {
        text_append(out, "*%u* %s", names->count, others);
        return;
    }
    for (uint32_t i = 0; i < names->count; i++)
        text_append(out, "%s*%s*",
                    i == 0                  ? ""
                    : i + 1 == names->count ? " and "
                                            : ", ",
                    names->model->state.hosts.items[names->hosts[i]].name);
}

static bool runs(const Model *model, uint32_t host)
{
    return model->state.hosts.items[host].status == PROCESS_RUNNING;
}

/* --- a shard without an owner --- */

static bool is_served(const Model *model, uint16_t shard)
{
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        if (model->owner_shard[slot] == shard && model->owner_host[slot] != HOST_NONE) return true;
    return false;
}

/* "A new owner needs 2 of 3 votes. With n1 and n3 dead, only n2 can vote. So n5 cannot win." */
static void tell_majority(const Model *model, const Names *heirs, const Island *island, Text *out)
{
    Names missing = {.model = model}, voters = {.model = model};
    bool all_dead = true;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        if (!host->is_primary || host->slot_count == 0) continue;
        bool votes = runs(model, i) && host->island == island->number;
        add_name(votes ? &voters : &missing, (HostId)i);
        if (!votes) all_dead = all_dead && model->state.hosts.items[i].status == PROCESS_DEAD;
    }
    text_append(out, "A failover needs *%u of %u* votes. With ", island->size / 2u + 1,
                island->size);
    tell_names(&missing, "primaries", out);
    text_append(out, all_dead ? " down, " : " unreachable, ");
    if (voters.count == 0) text_append(out, "no primary");
    else text_append(out, "only ");
    tell_names(&voters, "others", out);
    text_append(out, " can vote. So ");
    tell_names(heirs, "replicas", out);
    text_append(out, " cannot win.");
}

/* False: the state does not say why nobody has it. */
static bool tell_missing(const Model *model, uint16_t shard, Text *out)
{
    HostId owner = model->shards.items[shard].owner;
    Names heirs = {.model = model};
    if (owner >= model->hosts.count || runs(model, owner)) return false;
    for (uint32_t i = 0; i < model->hosts.count; i++)
        if (i != owner && model->hosts.items[i].shard == shard && runs(model, i))
            add_name(&heirs, (HostId)i);
    const char *name = model->state.hosts.items[owner].name;
    if (heirs.count == 0) {
        text_append(out,
                    "*%s* is down and has no running replica, so no node can take over its slots.",
                    name);
        return true;
    }
    uint16_t number = model->hosts.items[heirs.hosts[0]].island;
    if (number >= model->islands.count || model->islands.items[number].has_majority) return false;
    tell_majority(model, &heirs, &model->islands.items[number], out);
    return true;
}

/* Of the shards that have an owner in the other future only. */
static bool explain_side(const BranchScreen *futures, uint32_t side, Text *out)
{
    const Model *model = &futures->sides[side].last, *other = &futures->sides[!side].last;
    for (uint16_t shard = 0; shard < model->shards.count && shard < other->shards.count; shard++) {
        if (is_served(model, shard) || !is_served(other, shard)) continue;
        if (side == 0) text_append(out, "In branch 1: ");
        if (tell_missing(model, shard, out)) return true;
        text_clear(out);
    }
    return false;
}

/* --- what is different --- */

static const BranchRow *find_row(const BranchScreen *futures, const char *begin)
{
    for (uint32_t i = 0; i < futures->rows.count; i++) {
        const BranchRow *row = &futures->rows.items[i];
        if (row->differs && strncmp(row->name, begin, strlen(begin)) == 0) return row;
    }
    return NULL;
}

static bool tell_owners(const BranchScreen *futures, Text *out)
{
    const Model *first = &futures->sides[0].last, *second = &futures->sides[1].last;
    ShardPalette palette = shard_palette(first, &futures->ui);
    for (uint16_t shard = 0; shard < first->shards.count && shard < second->shards.count; shard++) {
        HostId a = first->shards.items[shard].owner, b = second->shards.items[shard].owner;
        uint64_t one[BITSET_WORDS(HOSTS_MAX)] = {0};
        bool are_known = a < first->state.hosts.count && b < second->state.hosts.count;
        if (a == b || !are_known) continue;
        bitset_add(one, shard);
        text_append(out, "The slots of ");
        branch_screen_shard_names(&palette, one, first->shards.count, out);
        text_append(out, " belong to *%s* at the end of branch 1, and to *%s* in branch 2. ",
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

static void tell_what(const BranchScreen *futures, Text *out)
{
    static const char *const counted[] = {"Lost writes", "Client downtime", "Time with unserved",
                                          "Slots served", "Client errors"};
    bool is_told = tell_owners(futures, out);
    for (size_t i = 0; i < ARRAY_LENGTH(counted); i++) {
        const BranchRow *row = find_row(futures, counted[i]);
        if (!row) continue;
        text_append(out, "%s: ", row->name);
        tell_value(row->values[0], out);
        text_append(out, " in branch 1, ");
        tell_value(row->values[1], out);
        text_append(out, " in branch 2.");
        return;
    }
    if (futures->differences.count == 0) text_append(out, "The two branches are identical.");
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
