/* template.c -- see template.h. */
#include "tests/sentences/template.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/world/world.h"

typedef struct Matcher {
    const Sim *sim;
    const char *begin;
    PrintedList *out;
} Matcher;

static void match(const Matcher *self, const char *template, const char *at, Printed values);

void printed_strip(const char *text, Text *out)
{
    for (; *text; text++) {
        if (*text == '*') continue;
        if (*text == '\\' && text[1]) text++;
        text_append_bytes(out, text, 1);
    }
}

/* Skips these bytes if the text has them at *at. The first letter of the text may differ in case. */
static bool skip_bytes(const Matcher *self, const char **at, const char *bytes, size_t size)
{
    size_t first = size > 0 && *at == self->begin &&
                   toupper((unsigned char)**at) == toupper((unsigned char)*bytes);
    if (strncmp(*at + first, bytes + first, size - first) != 0) return false;
    *at += size;
    return true;
}

static bool skip(const Matcher *self, const char **at, const char *word)
{
    return skip_bytes(self, at, word, strlen(word));
}

static bool skip_name(const Matcher *self, const char **at, const char *name)
{
    const char *end = *at;
    if (!*name || !skip(self, &end, name) || isalnum((unsigned char)*end) || *end == '-')
        return false;
    *at = end;
    return true;
}

static bool read_count(const char **at, uint64_t *count)
{
    if (!isdigit((unsigned char)**at)) return false;
    for (*count = 0;
         isdigit((unsigned char)**at) || (**at == ',' && isdigit((unsigned char)(*at)[1])); ++*at)
        if (**at != ',') *count = *count * 10 + (uint64_t)(**at - '0');
    return true;
}

static bool read_time(const Matcher *self, const char **at, PrintedTime *time)
{
    uint64_t digits = 0, divisor = 1;
    if (!read_count(at, &digits)) return false;
    if (skip(self, at, "."))
        for (; isdigit((unsigned char)**at); ++*at, divisor *= 10)
            digits = digits * 10 + (uint64_t)(**at - '0');
    SimSpan step = skip(self, at, " ms")  ? SIM_MS / divisor
                   : skip(self, at, " s") ? SIM_SEC / divisor
                                          : 0;
    *time = (PrintedTime){true, clock_since(digits * step, step / 2), digits * step + step / 2};
    return step > 0;
}

/* --- hosts --- */

static bool read_noun(const Matcher *self, const char **at, Noun *noun)
{
    static const char *const words[NOUN_COUNT][2] = {{"nodes", "node"},
                                                     {"primaries", "primary"},
                                                     {"replicas", "replica"},
                                                     {"old primaries", "old primary"},
                                                     {"former primaries", "former primary"}};
    for (uint32_t i = 0; i < NOUN_COUNT; i++) {
        if (!skip_name(self, at, words[i][0]) && !skip_name(self, at, words[i][1])) continue;
        *noun = (Noun)i;
        return true;
    }
    return false;
}

static bool read_counted(const Matcher *self, const char **at, PrintedHosts *hosts)
{
    uint64_t count, total = 0;
    const char *end = *at;
    bool is_all = skip(self, &end, "all ");
    skip(self, &end, "these ");
    if (!read_count(&end, &count) || !skip(self, &end, " ")) return false;
    bool is_of_these = skip(self, &end, "of these ");
    if ((is_of_these || skip(self, &end, "of the ")) &&
        (!read_count(&end, &total) || !skip(self, &end, " ")))
        return false;
    if (total == 0 && skip_name(self, &end, "clients")) {
        hosts->clients = (uint32_t)count;
    } else if (hosts->items == 0 && read_noun(self, &end, &hosts->noun)) {
        hosts->nodes = (uint32_t)count;
        hosts->is_all = is_all;
        hosts->total = (uint32_t)total;
        hosts->is_of_these = is_of_these;
    } else {
        return false;
    }
    hosts->items += (uint32_t)count;
    *at = end;
    return true;
}

/* Reads one name, zone or count of a list. */
static bool read_item(const Matcher *self, const char **at, PrintedHosts *hosts)
{
    const Host *all = self->sim->hosts.items;
    uint32_t count = self->sim->hosts.count;
    bool is_zone =
        hosts->items == 0 ? skip(self, at, "zones ") || skip(self, at, "zone ") : hosts->zones != 0;
    for (uint32_t i = 0; i < count; i++) {
        if (is_zone && skip_name(self, at, all[i].zone)) {
            for (uint32_t k = 0; k < count; k++)
                if (!all[k].is_client && strcmp(all[k].zone, all[i].zone) == 0)
                    hosts->zones |= mask_of(k);
        } else if (mask_count(hosts->named) < ARRAY_LENGTH(hosts->order) &&
                   skip_name(self, at, all[i].name)) {
            hosts->order[mask_count(hosts->named)] = (HostId)i;
            hosts->named |= mask_of(i);
        } else {
            continue;
        }
        hosts->items++;
        return true;
    }
    return read_counted(self, at, hosts);
}

/* Tries the rest of the template after each item of a list of hosts. */
static void match_hosts(const Matcher *self, const char *rest, const char *at, Printed values,
                        bool is_other)
{
    PrintedHosts *hosts = is_other ? &values.other : &values.who;
    *hosts = (PrintedHosts){.is_given = true, .number = hosts->number};
    hosts->is_rest = skip(self, &at, "the other ");
    if (read_noun(self, &at, &hosts->noun) && !skip(self, &at, " ")) return;
    while (read_item(self, &at, hosts)) {
        uint64_t count;
        const char *end = at;
        Noun noun = NOUN_NODE;
        if (skip(self, &end, ", with ") && read_count(&end, &count) && skip(self, &end, " ") &&
            read_noun(self, &end, &noun) && noun == NOUN_PRIMARY) {
            hosts->primaries = (uint32_t)count;
            at = end;
            if (*at == ',') match(self, rest, at + 1, values);
        } else {
            match(self, rest, at, values);
        }
        if (!skip(self, &at, " and from ") && !skip(self, &at, " and ") &&
            !skip(self, &at, ", and ") && !skip(self, &at, ", "))
            return;
    }
}

/* --- placeholders --- */

static void match_choice(const Matcher *self, Slice braces, const char *at, Printed values)
{
    size_t split = strcspn(braces.chars, "/|#%");
    char by = braces.chars[split];
    Number *number = by == '/'   ? &values.who.number
                     : by == '|' ? &values.other.number
                     : by == '#' ? &values.n.number
                                 : &values.m.number;
    Number known = *number;
    const char *singular = at, *plural = at, *rest = braces.chars + braces.size + 1;
    *number = NUMBER_SINGULAR;
    if (known != NUMBER_PLURAL && skip_bytes(self, &singular, braces.chars, split))
        match(self, rest, singular, values);
    *number = NUMBER_PLURAL;
    if (known != NUMBER_SINGULAR &&
        skip_bytes(self, &plural, braces.chars + split + 1, braces.size - split - 1))
        match(self, rest, plural, values);
}

static void match_placeholder(const Matcher *self, Slice braces, const char *at, Printed values)
{
    const char *rest = braces.chars + braces.size + 1;
    char name = braces.chars[0];
    if (strcspn(braces.chars, "/|#%}") < braces.size) {
        match_choice(self, braces, at, values);
    } else if (slice_is(braces, "text") || slice_is(braces, "state")) {
        for (uint32_t size = 0, most = (uint32_t)strlen(at); size <= most; size++) {
            if (*rest != '{' && *rest != '.' && at[size] != *rest) continue;
            if (*rest == '.' && !strchr(".,;", at[size]) && strncmp(at + size, " (", 2) != 0)
                continue;
            *(name == 't' ? &values.text : &values.state) = (Slice){at, size};
            match(self, rest, at + size, values);
        }
    } else if (name == 'w' || name == 'o') {
        match_hosts(self, rest, at, values, name == 'o');
    } else if (name == 't') {
        if (read_time(self, &at, &values.t)) match(self, rest, at, values);
    } else {
        PrintedCount *count = name == 'n'   ? &values.n
                              : name == 'm' ? &values.m
                              : name == 'k' ? &values.k
                                            : &values.slot;
        count->is_given = true;
        if (read_count(&at, &count->value)) match(self, rest, at, values);
    }
}

static bool agrees(Number number, bool is_given, uint64_t count)
{
    return !is_given || number == NUMBER_UNKNOWN || (number == NUMBER_SINGULAR) == (count == 1);
}

static void match(const Matcher *self, const char *template, const char *at, Printed values)
{
    size_t size = strcspn(template, "{");
    bool may_continue = template[size] == '\0' && size > 0 && template[size - 1] == '.';
    if (!skip_bytes(self, &at, template, size - may_continue)) return;
    if (template[size] == '{') {
        match_placeholder(self,
                          (Slice){template + size + 1, (uint32_t)strcspn(template + size + 1, "}")},
                          at, values);
        return;
    }
    if (may_continue && !skip(self, &at, ".") && *at != ',' && *at != ';' &&
        strncmp(at, " (", 2) != 0)
        return;
    values.end = at;
    if (agrees(values.who.number, values.who.is_given, values.who.items) &&
        agrees(values.other.number, values.other.is_given, values.other.items) &&
        agrees(values.n.number, values.n.is_given, values.n.value) &&
        agrees(values.m.number, values.m.is_given, values.m.value))
        array_push(NULL, self->out, values);
}

void printed_match(const Sim *sim, const char *template, const char *text, PrintedList *out)
{
    match(&(Matcher){sim, text, out}, template, text, (Printed){0});
}
