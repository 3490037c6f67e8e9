/* clause.h -- A Clause holds the values of one sentence about a run, and these functions put them into its template.
 * Causes and episodes both use it, so that they name hosts, counts and times alike.
 *
 * In a template, {who} and {other} are hosts: whole zones, up to four names, or else a count. {who+} also says which
 * are primaries, {who-} has no markup, {who^} puts "these" before a count, and {other&} repeats "from" before clients.
 * {n}, {m} and {k} are counts, {t} is a time, and {slot}, {text} and {state} the fields of those names. {a/b}
 * is `a` if {who} is singular, and else `b`; {a|b}, {a#b} and {a%b} choose by {other}, {n} and {m}. */
#ifndef DIAGNOSIS_CLAUSE_H
#define DIAGNOSIS_CLAUSE_H

#include "sim/base/bitset.h"
#include "sim/trace/state/state.h"

#include <string.h>

typedef struct HostBits {
    uint64_t words[BITSET_WORDS_HOSTS];
} HostBits;

typedef enum HostRole {
    HOST_ABSENT, /* the host has not been added, or was removed */
    HOST_EMPTY,  /* a primary without slots, or a server without cluster mode */
    HOST_OWNER,  /* a primary with slots, running or not */
    HOST_REPLACED,
    HOST_REPLICA,
    HOST_IDLE, /* a client without a running workload */
    HOST_CLIENT
} HostRole;

/* A sentence names at most this many hosts, and otherwise counts them. */
#define CLAUSE_NAMES_MAX 4U

typedef struct Clause {
    HostBits who, other;
    /* If is_paired, the hosts of `who` and `other` in matching order. */
    HostId pairs[2][CLAUSE_NAMES_MAX];
    uint64_t n, m, k;
    SimSpan t;
    uint16_t slot;
    const char *text, *state;
    const char *noun; /* the noun in "3 primaries" for `who`; NULL to derive it from their roles */
    /* The number of hosts of which `who` and `other` are a part, as in "7 of the 500 primaries"; or 0. */
    uint32_t totals[2];
    bool is_paired, names_zones;
    bool
        omits_counts; /* nodes that are not named are "several" or "many", as their number still grows */
    uint32_t names_max; /* the most hosts to list by name; 0 means CLAUSE_NAMES_MAX */
} Clause;

/* Appends the template `text` with the values filled in. `state` supplies the names, and `roles` has a HostRole for
 * each host. */
void clause_fill(const Clause *clause, const char *text, const TraceState *state,
                 const uint8_t *roles, Text *out);
/* Does the same for a whole sentence: it is capitalized, and follows a space if *out is not empty. */
void clause_append(const Clause *clause, const char *text, const TraceState *state,
                   const uint8_t *roles, Text *out);

static inline uint32_t hosts_count(const HostBits *hosts)
{
    return bitset_count(hosts->words, BITSET_WORDS_HOSTS);
}

static inline bool hosts_has(const HostBits *hosts, uint32_t host)
{
    return host < HOSTS_MAX && bitset_has(hosts->words, host);
}

static inline bool hosts_equal(const HostBits *a, const HostBits *b)
{
    return memcmp(a, b, sizeof(*a)) == 0;
}

static inline void hosts_add_all(HostBits *hosts, const uint64_t *others)
{
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) hosts->words[i] |= others[i];
}

static inline void hosts_remove_all(HostBits *hosts, const uint64_t *others)
{
    for (uint32_t i = 0; i < BITSET_WORDS_HOSTS; i++) hosts->words[i] &= ~others[i];
}

/* Returns the set of this host; it is empty for HOST_NONE. */
static inline HostBits hosts_one(HostId host)
{
    HostBits hosts = {{0}};
    if (host < HOSTS_MAX) bitset_add(hosts.words, host);
    return hosts;
}

#endif
