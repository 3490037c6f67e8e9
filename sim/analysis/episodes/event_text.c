/* event_text.c -- what happens in an episode: its label, and the first line of its caption. */
#include "sim/analysis/episodes/internal.h"

#include <string.h>

#include "sim/base/text/utf8.h"

#define SUBJECT   "{who}"
#define VERBS_MAX 4U
#define ESSENTIAL 7U /* events of at least this weight are named even if the line gets too long */

typedef struct VerbList {
    Verb items[VERB_COUNT]; /* kinds of event, in the order in which they first occur */
    uint32_t count;
} VerbList;

/* Returns whether a caption should mention FAIL marks: one concerns a slot owner, or every suspected node got one. */
static bool marks_matter(const Episodes *self, IndexRange events)
{
    uint32_t suspected = 0, marked = 0;
    for (const RunEvent *event = self->events.items + events.first;
         event < self->events.items + events.end; event++) {
        if (event->verb == VERB_MARK && event->number > 0) return true;
        suspected += event->verb == VERB_SUSPECT;
        marked += event->verb == VERB_MARK;
    }
    return marked >= suspected;
}

static VerbList verbs_of(const Episodes *self, IndexRange events)
{
    /* In each row, the first kind of event implies the second, so a caption that names the first omits the second. */
    static const Verb implied[][2] = {
        {VERB_JOIN, VERB_NEW},       {VERB_MEET, VERB_NEW},       {VERB_LEAVE, VERB_FORGET},
        {VERB_HEAL, VERB_RELINK},    {VERB_HANDOVER, VERB_SWAP},  {VERB_COVERAGE, VERB_MARK},
        {VERB_SHUTDOWN, VERB_PAUSE}, {VERB_MUTUAL, VERB_SUSPECT}, {VERB_MIGRATE, VERB_MIGRATED},
        {VERB_ERROR, VERB_FIX},      {VERB_RESTART, VERB_RELOAD}};
    VerbList list = {.count = 0};
    uint64_t verbs = 0;
    uint32_t handovers = 0;
    HostBits emptied = {{0}};
    for (uint32_t i = events.end; i-- > events.first;) {
        const RunEvent *event = &self->events.items[i];
        bool restarts = event->verb == VERB_RESTART || event->verb == VERB_RELOAD;
        handovers += event->verb == VERB_HANDOVER;
        if (event->verb == VERB_EMPTY) bitset_add(emptied.words, event->host);
        if (!restarts || !bitset_has(emptied.words, event->host)) verbs |= VERB_BIT(event->verb);
    }
    for (size_t i = 0; i < ARRAY_LENGTH(implied); i++)
        if (verbs & VERB_BIT(implied[i][0])) verbs &= ~VERB_BIT(implied[i][1]);
    if (!marks_matter(self, events)) verbs &= ~VERB_BIT(VERB_MARK);
    if (handovers > 1 && self->events.items[events.first].verb == VERB_ROLL)
        verbs &= ~VERB_BIT(VERB_HANDOVER);
    for (uint32_t i = events.first; i < events.end; i++) {
        Verb verb = self->events.items[i].verb;
        if (verbs & VERB_BIT(verb)) list.items[list.count++] = verb;
        verbs &= ~VERB_BIT(verb);
    }
    /* Put "the server accepts writes again" before "the client is served", although it was detected afterwards. */
    if (list.count == 2 && list.items[0] == VERB_SERVED && list.items[1] == VERB_RESUME)
        list = (VerbList){{VERB_RESUME, VERB_SERVED}, 2};
    return list;
}

/* Removes the least important kind of event from the list. Returns false instead if no weight is below `limit`. */
static bool drop_lightest(VerbList *list, uint32_t limit)
{
    uint32_t at = 0;
    for (uint32_t i = 1; i < list->count; i++)
        if (template_verb(list->items[i])->weight <= template_verb(list->items[at])->weight) at = i;
    if (template_verb(list->items[at])->weight >= limit) return false;
    memmove(list->items + at, list->items + at + 1, (--list->count - at) * sizeof(Verb));
    return true;
}

Verb event_text_verb(const Episodes *self, IndexRange groups)
{
    IndexRange events = groups_events(self, groups, self->now);
    if (events.first + 1 < events.end &&
        event_is_superseded(self, &self->events.items[events.first]))
        events.first++;
    VerbList list = verbs_of(self, events);
    while (groups.end > groups.first + 1 && list.count > 1) drop_lightest(&list, UINT32_MAX);
    return list.items[0];
}

void event_text_label(const Episodes *self, IndexRange groups, Episode *episode)
{
    Clause clause = {.names_max = 1};
    Text text = {0};
    uint32_t size = 0;
    clause_of(self, event_text_verb(self, groups), groups_events(self, groups, episode->end),
              episode->end, &clause);
    template_sentence(self, clause.label, &clause, &text);
    for (uint32_t i = 0; i < text.size; i++) {
        if (text.chars[i] == '*') continue;
        if (text.chars[i] == '\\') i++;
        text.chars[size++] = text.chars[i];
    }
    memcpy(episode->label, text_chars(&text),
           utf8_prefix((Slice){text.chars, size}, EPISODE_LABEL_SIZE - 1));
    text_deinit(&text);
    text_deinit(&clause.buffer);
}

/* Replaces the last full stop with a suffix such as " (3 times).", unless the count is 0. */
static void append_count(const Episodes *self, Sentence sentence, uint64_t count, Text *out)
{
    if (count == 0) return;
    text_cut(out, out->size - 1);
    template_fill(self, template_text(sentence), &(Clause){.n = count}, out);
}

/* Appends a sentence for each kind of event in the list, joining those with the same subject by ", then". */
static void append_verbs(const Episodes *self, const VerbList *list, IndexRange events, Moment at,
                         uint32_t names_max, Text *out)
{
    HostBits previous = {{0}};
    for (uint32_t i = 0; i < list->count; i++) {
        Clause clause = {.names_max = names_max};
        clause_of(self, list->items[i], events, at, &clause);
        const char *text = list->count == 1 ? clause.full : clause.brief;
        bool has_subject = strncmp(text, SUBJECT, strlen(SUBJECT)) == 0;
        if (has_subject && hosts_count(&previous) > 0 && hosts_equal(&previous, &clause.who)) {
            text_cut(out, out->size - 1);
            text_append(out, ", then");
            template_fill(self, text + strlen(SUBJECT), &clause, out);
        } else {
            template_sentence(self, text, &clause, out);
        }
        bool can_continue =
            (has_subject || list->items[i] == VERB_SUSPECT) && clause.more_links == 0;
        previous = can_continue ? clause.who : (HostBits){{0}};
        append_count(self, SENTENCE_REPEATED, clause.times, out);
        append_count(self, SENTENCE_IN_ALL, clause.total, out);
        if (clause.more_links > 0)
            template_say(self, SENTENCE_CUT_MORE, &(Clause){.n = clause.more_links}, out);
        text_deinit(&clause.buffer);
    }
}

static void append_narration(const Episodes *self, uint64_t seq, Text *out)
{
    TraceRecord record;
    trace_get(self->trace, seq, &record);
    TraceText text = record.type == TRACE_SAY ? record.u.SAY.text : record.u.PREDICT.question;
    text_append_bytes(out, text.chars, text.size);
}

/* Writes a caption's first line. If it is too long, lists of more than two names become counts, and then the least
 * important kinds of event are left out. */
void event_text(const Episodes *self, IndexRange events, Moment at, Text *out)
{
    const RunEvent *first = &self->events.items[events.first];
    if (template_verb(first->verb)->kind >= EPISODE_SAY) {
        append_narration(self, first->at.seq, out);
        return;
    }
    VerbList list = verbs_of(self, events);
    bool is_over = events.end == events.first + 2 && first->verb == VERB_MIGRATE &&
                   (first[1].verb == VERB_MIGRATED || first[1].verb == VERB_INTERRUPT) &&
                   first[1].number == first->number;
    if (is_over) list = (VerbList){{first[1].verb}, 1};
    while (list.count > VERBS_MAX) drop_lightest(&list, UINT32_MAX);
    append_verbs(self, &list, events, at, NAMES_MAX, out);
    if (template_length(out) <= LINE_LENGTH) return;
    do {
        text_clear(out);
        append_verbs(self, &list, events, at, 2, out);
    } while (template_length(out) > LINE_LENGTH && list.count > 2 &&
             drop_lightest(&list, ESSENTIAL));
}
