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

/* --- who reaches whom --- */

/* The last suspicion falls on the tick after the moment that is told (protocol.md §5.6). */
static uint32_t stops_itself(Reading *r, const Claim *c)
{
    HostId host = fact_host(&r->facts, c->word[0]);
    if (host == HOST_NONE) return 0;
    SimTime due = (SimTime)(strtod(c->word[1], NULL) * 1e9);
    if (due < r->facts.state->time) return CLAIM_MANY; /* the label stays a while */
    SimTime at = fact_stops_at(&r->facts, host, due);
    return claim_if(at == SIM_TIME_NEVER || (at + 20 * SIM_MS >= due && at <= due + 250 * SIM_MS));
}

/* Islands that bear their names were read already (read_name). */
static uint32_t no_such_island(Reading *r, const Claim *c)
{
    (void)r;
    (void)c;
    return 0;
}

/* A lane of the timeline; after the cut it keeps the names that the islands had. */
static uint32_t lane_of_island(Reading *r, const Claim *c)
{
    return claim_if(r->facts.groups == 1 || fact_group(&r->facts, c->word[0]) >= 0);
}

const ClaimRow claim_rows[] = {
    {"refuses requests", primaries_refuse, false},
    {"$ and $ both accept writes.", contested_label, false},
    {"All running nodes agree on every slot.", one_table, false},
    {"# slots: both $ and $", contested_label, false},
    {"$: $ slots, down", owner_is_down, false},
    {"$: $ slots", owner_lives, false},
    {"Island #", no_such_island, true},
    {"island #", no_such_island, true},
    {"island # by some", no_such_island, true},
    {"$ state", lane_of_island, false},
    {"$ stops writes (timer due $)", stops_itself,
     true}, /* the Timeline tab seldom has room for it */
};

const uint32_t claim_row_count = sizeof(claim_rows) / sizeof(*claim_rows);

/* --- a frame --- */

void reading_begin(Reading *reading)
{
    reading->said_count = 0;
}

/* The name of a host or an island is no sentence. */
static bool read_name(Reading *reading, const char *text)
{
    HostId host = fact_host(&reading->facts, text);
    int place = fact_group(&reading->facts, text);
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
