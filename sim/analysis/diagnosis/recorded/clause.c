/* clause.c -- see clause.h. */
#include "sim/analysis/diagnosis/recorded/clause.h"

#include "sim/analysis/metrics/impact.h"
#include "sim/base/text/count.h"
#include "sim/base/text/duration.h"
#include "sim/base/text/emphasis.h"
#include "sim/base/slice.h"

#define ZONES_MAX 3U
#define MANY      20U

/* --- hosts --- */

typedef struct Subject {
    HostId nodes[CLAUSE_NAMES_MAX], clients[CLAUSE_NAMES_MAX];
    const char *zones[ZONES_MAX]; /* zones to name instead of the nodes, if those are whole zones */
    uint32_t node_count, client_count, zone_count;
    uint32_t roles[HOST_CLIENT + 1];
    const char *noun;
    uint32_t total; /* from Clause.totals */
    uint32_t rest;  /* the number of nodes in the run besides those to be named */
    bool omits_count;
} Subject;

static bool is_node(uint8_t role)
{
    return role != HOST_ABSENT && role < HOST_IDLE;
}

static uint32_t index_of_zone(const char *const *zones, uint32_t count, const char *zone)
{
    uint32_t at = 0;
    while (at < count && strcmp(zones[at], zone) != 0) at++;
    return at;
}

/* Lists the zones of `hosts` and returns their number, if the hosts are exactly the nodes of a few zones; else 0. */
static uint32_t find_zones(const TraceState *state, const uint8_t *roles, const HostBits *hosts,
                           const char **zones)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const char *zone = state->hosts.items[i].zone;
        if (!is_node(roles[i]) || !hosts_has(hosts, i) || index_of_zone(zones, count, zone) < count)
            continue;
        if (*zone == '\0' || count == ZONES_MAX) return 0;
        zones[count++] = zone;
    }
    for (uint32_t i = 0; i < state->hosts.count; i++)
        if (is_node(roles[i]) && !hosts_has(hosts, i) &&
            index_of_zone(zones, count, state->hosts.items[i].zone) < count)
            return 0;
    return count;
}

static Subject subject_of(const TraceState *state, const uint8_t *roles, const Clause *clause,
                          uint32_t side)
{
    const HostBits *hosts = side == 0 ? &clause->who : &clause->other;
    Subject subject = {.noun = side == 0 ? clause->noun : NULL,
                       .total = clause->totals[side],
                       .omits_count = clause->omits_counts};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (!bitset_has(hosts->words, i)) {
            subject.rest += is_node(roles[i]);
            continue;
        }
        bool is_client = state->hosts.items[i].status == PROCESS_NEVER;
        uint32_t at = is_client ? subject.client_count++ : subject.node_count++;
        if (at < CLAUSE_NAMES_MAX) (is_client ? subject.clients : subject.nodes)[at] = (HostId)i;
        subject.roles[roles[i]]++;
    }
    if (clause->is_paired) memcpy(subject.nodes, clause->pairs[side], sizeof(subject.nodes));
    if (clause->names_zones && subject.node_count > 1)
        subject.zone_count = find_zones(state, roles, hosts, subject.zones);
    return subject;
}

static bool is_plural(const Subject *subject)
{
    return (subject->zone_count > 0 ? subject->zone_count : subject->node_count) +
               subject->client_count >
           1;
}

typedef struct Listing {
    const TraceState *state;
    Text *out;
    const char *mark;
    uint32_t left; /* names, zones or counts of the list still to be written */
} Listing;

static void end_item(Listing *list)
{
    if (--list->left > 0) text_append(list->out, list->left == 1 ? " and " : ", ");
}

static void list_names(Listing *list, const HostId *hosts, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        text_append(list->out, "%s", list->mark);
        emphasis_escape(slice_of(list->state->hosts.items[hosts[i]].name), list->out);
        text_append(list->out, "%s", list->mark);
        end_item(list);
    }
}

static const char *noun_of(const Subject *subject)
{
    bool is_one = subject->node_count == 1;
    if (subject->noun && !is_one) return subject->noun;
    if (subject->roles[HOST_OWNER] == subject->node_count) return is_one ? "primary" : "primaries";
    if (subject->roles[HOST_REPLICA] == subject->node_count) return is_one ? "replica" : "replicas";
    if (subject->roles[HOST_REPLACED] == subject->node_count)
        return is_one ? "old primary" : "old primaries";
    return NULL;
}

/* Appends the hosts of a placeholder as names, zones or a count. `form` is its modifier, such as the + of {who+}. */
static void append_subject(const TraceState *state, const Subject *subject, uint32_t most,
                           char form, Text *out)
{
    const char *noun = noun_of(subject);
    bool is_named = subject->zone_count == 0 && subject->node_count <= most;
    uint32_t items =
        is_named ? subject->node_count : subject->zone_count + (subject->zone_count == 0);
    uint32_t clients = subject->client_count <= most ? subject->client_count : 1;
    uint32_t owners = subject->roles[HOST_OWNER];
    bool counts_owners = form == '+' && !is_named && owners > 0 &&
                         (subject->zone_count > 0 || (!noun && subject->rest > 0));
    bool is_one_list = items == 0 || (form != '&' && !counts_owners && subject->zone_count <= 1);
    Listing list = {state, out, form == '-' ? "" : "*", items + (is_one_list ? clients : 0)};
    if (is_named) {
        if (form == '+' && noun && items > 0 && subject->client_count == 0)
            text_append(out, "%s ", noun);
        list_names(&list, subject->nodes, items);
    } else if (subject->omits_count && subject->zone_count == 0) {
        text_append(out, "%s %s", subject->node_count >= MANY ? "many" : "several",
                    noun ? noun : "nodes");
        end_item(&list);
    } else if (subject->node_count < subject->total) {
        text_append(out, "%s of %s %s %s", count_text(subject->node_count).chars,
                    form == '^' ? "these" : "the", count_text(subject->total).chars,
                    subject->noun ? subject->noun : "primaries");
        end_item(&list);
    } else if (subject->zone_count == 0) {
        text_append(out, "%s%s %s",
                    subject->rest == 0 ? "all "
                    : form == '^'      ? "these "
                                       : "",
                    count_text(subject->node_count).chars, noun ? noun : "nodes");
        end_item(&list);
    }
    for (uint32_t i = 0; i < subject->zone_count; i++) {
        if (i == 0) text_append(out, subject->zone_count == 1 ? "zone " : "zones ");
        const char *zone = subject->zones[i];
        emphasis_escape(slice_of(strncmp(zone, "zone ", 5) == 0 ? zone + 5 : zone), out);
        end_item(&list);
    }
    if (counts_owners)
        text_append(out, ", with **%s %s**%s", count_text(owners).chars,
                    owners == 1 ? "primary" : "primaries", clients > 0 ? "" : ",");
    if (!is_one_list && clients > 0) {
        text_append(out, form == '&' ? " and from " : ", and ");
        list.left = clients;
    }
    if (subject->client_count <= most) list_names(&list, subject->clients, subject->client_count);
    else text_append(out, "%s clients", count_text(subject->client_count).chars);
}

/* --- braces --- */

static bool append_choice(Slice braces, const Subject subjects[2], const Clause *clause, Text *out)
{
    uint32_t at = (uint32_t)strcspn(braces.chars, "/|#%}");
    if (at == braces.size) return false;
    char by = braces.chars[at];
    bool is_many = by == '#'   ? clause->n != 1
                   : by == '%' ? clause->m != 1
                               : is_plural(&subjects[by == '|']);
    if (is_many) text_append_bytes(out, braces.chars + at + 1, braces.size - at - 1);
    else text_append_bytes(out, braces.chars, at);
    return true;
}

static void append_value(const TraceState *state, Slice braces, const Subject subjects[2],
                         const Clause *clause, Text *out)
{
    uint32_t most = clause->names_max > 0 ? clause->names_max : CLAUSE_NAMES_MAX;
    char name = braces.chars[0];
    if (braces.size == 1 && strchr("nmk", name)) {
        uint64_t count = name == 'n' ? clause->n : name == 'm' ? clause->m : clause->k;
        text_append(out, "%s", count_text(count).chars);
    } else if (braces.size == 1) {
        SimSpan time = clause->t;
        if (time < 100 * SIM_MS)
            text_append(out, "%s", duration_text(time, DURATION_MEASURED).chars);
        else text_append(out, "%s s", impact_seconds(time).chars);
    } else if (slice_is(braces, "slot")) {
        text_append(out, "%d", clause->slot);
    } else if (slice_is(braces, "text") || slice_is(braces, "state")) {
        text_append(out, "%s", name == 't' ? clause->text : clause->state);
    } else if (slice_is(braces, "other") || slice_is(braces, "other&")) {
        const Subject *other = &subjects[1];
        if (clause->names_zones && other->zone_count == 0 && other->node_count > most &&
            other->rest > 0 && other->rest == subjects[0].node_count)
            text_append(out, "the other ");
        append_subject(state, other, most, braces.chars[strlen("other")], out);
    } else {
        append_subject(state, &subjects[0], most, braces.chars[strlen("who")], out);
    }
}

void clause_fill(const Clause *clause, const char *text, const TraceState *state,
                 const uint8_t *roles, Text *out)
{
    Subject subjects[2] = {subject_of(state, roles, clause, 0),
                           subject_of(state, roles, clause, 1)};
    for (const char *at = text; *at != '\0'; at++) {
        if (*at != '{') {
            text_append_bytes(out, at, 1);
            continue;
        }
        Slice braces = {at + 1, (uint32_t)strcspn(at + 1, "}")};
        if (!append_choice(braces, subjects, clause, out))
            append_value(state, braces, subjects, clause, out);
        at += braces.size + 1;
    }
}

void clause_append(const Clause *clause, const char *text, const TraceState *state,
                   const uint8_t *roles, Text *out)
{
    if (out->size > 0) text_append(out, " ");
    uint32_t at = out->size;
    clause_fill(clause, text, state, roles, out);
    if (strncmp(text_chars(out) + at, "**", 2) == 0) at += 2;
    if (at < out->size && out->chars[at] >= 'a' && out->chars[at] <= 'z')
        out->chars[at] = (char)(out->chars[at] - 'a' + 'A');
}
