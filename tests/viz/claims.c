/* claims.c -- see claims.h. A sentence about votes, agreement, reach, majorities, owners or writers has
 * a row at the end of this file. */
#include "tests/viz/claims.h"

#include "sim/base/bitset.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool claim_read(const char *text, const char *pattern, Claim *claim)
{
    claim->numbers = claim->words = 0;
    while (*pattern != '\0') {
        if (*pattern == '#') {
            if (!isdigit((unsigned char)*text)) return false;
            char *end;
            claim->number[claim->numbers++] = strtoull(text, &end, 10);
            text = end;
        } else if (*pattern == '$') {
            size_t rest = strcspn(pattern + 1, "#$");
            char next[CLAIM_WORDS_SIZE];
            snprintf(next, sizeof(next), "%.*s", (int)rest, pattern + 1);
            const char *end = rest > 0 ? strstr(text, next) : text + strlen(text);
            if (end == NULL || end == text) return false;
            snprintf(claim->word[claim->words++], CLAIM_WORDS_SIZE, "%.*s", (int)(end - text),
                     text);
            text = end;
        } else if (*text++ != *pattern) {
            return false;
        }
        pattern++;
    }
    return *text == '\0';
}

/* --- who agrees --- */

static uint32_t one_table(Reading *r, const Claim *c)
{
    (void)c;
    return claim_if(r->facts.tables == 1);
}

static uint32_t opinions(Reading *r, const Claim *c)
{
    return claim_if(c->number[0] == r->facts.tables);
}

static uint32_t is_down(Reading *r, const Claim *c)
{
    HostId host = fact_host(&r->facts, c->word[0]); /* the subject may be no node */
    return claim_if(host == HOST_NONE ||
                    (fact_is_node(&r->facts, host) && !fact_runs(&r->facts, host)));
}

/* --- who serves what --- */

static uint32_t primaries_refuse(Reading *r, const Claim *c)
{
    (void)c;
    uint32_t count = 0;
    for (uint32_t i = 0; i < r->facts.state->hosts.count; i++)
        count += fact_runs(&r->facts, (HostId)i) && fact_is_primary(&r->facts, (HostId)i) &&
                 r->facts.state->hosts.items[i].state != STATE_OK;
    return count;
}

static uint32_t all_refuse(Reading *r, const Claim *c)
{
    (void)c;
    return claim_if(fact_states(&r->facts, STATE_OK) == 0);
}

static uint32_t two_owners(Reading *r, const Claim *c)
{
    (void)c;
    return claim_if(fact_contested(&r->facts) > 0);
}

/* The slots that both would take a write for. */
static uint32_t written_by_both(const Reading *r, HostId a, HostId b)
{
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        count += r->facts.writers[slot] >= 2 && fact_takes_writes(&r->facts, a, slot) &&
                 fact_takes_writes(&r->facts, b, slot);
    return count;
}

/* On the map, over a part that two claim. */
static uint32_t contested_label(Reading *r, const Claim *c)
{
    HostId a = fact_host(&r->facts, c->word[0]), b = fact_host(&r->facts, c->word[1]);
    return claim_if(a != HOST_NONE && b != HOST_NONE && written_by_both(r, a, b) > 0);
}

/* The legend of the Slots tab, such as "n1: 5,461 slots, down" or "No owner: 12 slots". */
static uint32_t legend_count(Reading *r, const Claim *c, bool is_down)
{
    HostId host = fact_host(&r->facts, c->word[0]);
    uint32_t said = 0, count = 0;
    if (!r->is_slots_tab) return CLAIM_MANY; /* other panels count other slots in this form */
    for (const char *at = c->word[1]; *at; at++) {
        if (*at != ',') said = said * 10 + (uint32_t)(*at - '0');
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) count += r->facts.holder[slot] == host;
    if (host == HOST_NONE) return claim_if(strcmp(c->word[0], "No owner") != 0 || said == count);
    return claim_if(said == count && fact_lives(&r->facts, host) != is_down);
}

static uint32_t owner_lives(Reading *r, const Claim *c)
{
    return legend_count(r, c, false);
}

static uint32_t owner_is_down(Reading *r, const Claim *c)
{
    return legend_count(r, c, true);
}

static bool copies(const Reading *r, HostId host, HostId primary)
{
    NodeId node = r->facts.state->hosts.items[host].repl_primary;
    return fact_runs(&r->facts, host) && !fact_is_primary(&r->facts, host) &&
           node < r->facts.state->nodes.count && r->facts.state->nodes.items[node].host == primary;
}

/* The question above "no replica" in the election figure. */
static uint32_t needs_successor(Reading *r, const Claim *c)
{
    r->owner = fact_host(&r->facts, c->word[0]);
    return claim_if(r->owner != HOST_NONE);
}

static uint32_t no_replica(Reading *r, const Claim *c)
{
    (void)c;
    for (uint32_t i = 0; i < r->facts.state->hosts.count; i++) {
        if (copies(r, (HostId)i, r->owner)) return 0;
    }
    return CLAIM_MANY;
}

/* --- who reaches whom --- */

/* Islands that bear their names were read already (read_name). */
static uint32_t no_such_island(Reading *r, const Claim *c)
{
    (void)r;
    (void)c;
    return 0;
}

/* Somebody on the island named last counts like that. */
static bool is_counted_there(const Reading *r, uint64_t voters, uint64_t size)
{
    for (uint32_t i = 0; i < r->facts.state->hosts.count; i++) {
        if (r->facts.group_of[i] != r->place || !fact_runs(&r->facts, (HostId)i)) continue;
        QuorumFacts quorum = fact_quorum(&r->facts, (HostId)i);
        if (quorum.voters == voters && quorum.size == size) return true;
    }
    return false;
}

/* Each side of the figure has its own caption. */
static uint32_t islands_counting(Reading *r, uint64_t voters, uint64_t size)
{
    uint32_t count = 0;
    int named = r->place;
    for (r->place = 0; r->place < (int)r->facts.groups; r->place++)
        count += is_counted_there(r, voters, size);
    r->place = named;
    return count;
}

static uint32_t island_majority(Reading *r, const Claim *c)
{
    bool is_one = c->number[0] > c->number[1] / 2;
    return is_one ? islands_counting(r, c->number[0], c->number[1]) : 0;
}

static uint32_t island_minority(Reading *r, const Claim *c)
{
    bool is_one = c->number[0] > c->number[1] / 2;
    return is_one ? 0 : islands_counting(r, c->number[0], c->number[1]);
}

/* Each side of a partition may have the title once. */
static uint32_t count_bands(const Reading *r, bool has_majority)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < r->facts.groups; i++)
        count += fact_counts_majority(&r->facts, (uint16_t)i, has_majority);
    return count;
}

static uint32_t a_majority(Reading *r, const Claim *c)
{
    (void)c;
    return count_bands(r, true);
}

static uint32_t no_majority(Reading *r, const Claim *c)
{
    (void)c;
    return count_bands(r, false);
}

/* --- votes --- */

static uint32_t votes_for(Reading *r, const Claim *c)
{
    r->candidate = fact_host(&r->facts, c->word[0]);
    return claim_if(r->candidate != HOST_NONE);
}

/* The election figure counts the votes that have arrived. */
static uint32_t votes_so_far(Reading *r, const Claim *c)
{
    if (r->candidate == HOST_NONE) return 0;
    const HostState *host = &r->facts.state->hosts.items[r->candidate];
    return claim_if(c->number[0] == host->votes && c->number[2] == host->size / 2u + 1);
}

static uint32_t wins(Reading *r, const Claim *c)
{
    HostId winner = fact_host(&r->facts, c->word[0]);
    return claim_if(winner != HOST_NONE && c->number[0] > c->number[1] / 2 &&
                    c->number[0] <= fact_votes(&r->facts, winner));
}

/* --- the sentences --- */

const ClaimRow claim_rows[] = {
    {"refuses requests", primaries_refuse, false},
    {"Every node refuses requests", all_refuse, false},
    {"two owners", two_owners, false},
    {"two owners, epoch #", two_owners, true},
    {"$ is down", is_down, true},
    {"The nodes have # different slot tables", opinions, false},
    {"$ and $ both accept writes.", contested_label, false},
    {"All running nodes agree on every slot.", one_table, false},
    {"# slots: both $ and $", contested_label, false},
    {"$: $ slots, down", owner_is_down, false},
    {"$: $ slots", owner_lives, false},
    {"Majority: reaches # of # primaries", island_majority, false},
    {"Majority: reaches # of #", island_majority, true},
    {"Minority: reaches # of # primaries", island_minority, false},
    {"Minority: reaches # of #", island_minority, true},
    {"Half: reaches # of # primaries", island_minority, true},
    {"Half: reaches # of #", island_minority, true},
    {"Majority", a_majority, false},
    {"Minority", no_majority, true},
    {"No majority", no_majority, false},
    {"Who can replace $?", needs_successor, false},
    {"no replica", no_replica, false},
    {"Who votes for $ in epoch #?", votes_for, false},
    {"Received: # of #. A quorum is #.", votes_so_far, false},
    {"# of # is a quorum, so $ wins.", wins, false},
    {"Island #", no_such_island, true},
    {"island #", no_such_island, true},
    {"island # by some", no_such_island, true},
};

const uint32_t claim_row_count = sizeof(claim_rows) / sizeof(*claim_rows);

/* --- a frame --- */

void reading_begin(Reading *reading)
{
    reading->owner = reading->candidate = HOST_NONE;
    reading->place = -1;
    reading->said_count = 0;
}

/* The name of a host or an island is no sentence, but later sentences speak of that island. */
static bool read_name(Reading *reading, const char *text)
{
    HostId host = fact_host(&reading->facts, text);
    int place = fact_group(&reading->facts, text);
    if (place >= 0) reading->place = place;
    return host != HOST_NONE || place >= 0;
}

int reading_judge(Reading *reading, const char *sentence, bool *is_true)
{
    Claim claim;
    bool is_belief = reading->observer != HOST_NONE;
    const ClaimRow *rows = is_belief ? belief_rows : claim_rows;
    uint32_t count = is_belief ? belief_row_count : claim_row_count;
    if (read_name(reading, sentence)) return -1;
    for (uint32_t i = 0; i < count; i++) {
        if (!claim_read(sentence, rows[i].pattern, &claim)) continue;
        uint32_t before = 0;
        for (uint32_t k = 0; k < reading->said_count; k++)
            before += strcmp(reading->said[k], sentence) == 0;
        char *said = reading->said[reading->said_count];
        snprintf(said, CLAIM_WORDS_SIZE, "%s", sentence);
        if (reading->said_count + 1 < CLAIMS_SAID_MAX) reading->said_count++;
        *is_true = rows[i].allowed(reading, &claim) > before;
        return (int)i;
    }
    return -1;
}
