/* event_text.c -- what happens in an episode: its label, and the first sentence of its caption. */
#include "sim/analysis/episodes/caption.h"

#include <string.h>

#include "sim/base/text/emphasis.h"
#include "sim/base/text/utf8.h"

#define CAPTION_VERBS_MAX 4U /* the first sentence names at most this many kinds of event */
#define SUBJECT           "{who}"
#define ESSENTIAL 7U /* events of at least this weight are named even if the line gets too long */
#define FEW_HOSTS 24U

typedef struct VerbList {
    Verb items[VERB_COUNT]; /* kinds of event, in the order in which they first occur */
    uint32_t count;
} VerbList;

/* Returns the kind of event that counts the loss among these events. One loss gets one number, the larger. */
static Verb verb_of_loss(const Episodes *self, IndexRange events)
{
    uint64_t keys = 0, writes = 0;
    for (const RunEvent *event = self->events.items + events.first;
         event < self->events.items + events.end; event++) {
        if (event->verb == VERB_ERASE) keys += event->number;
        if (event->verb == VERB_DISCARD) writes += event->number;
    }
    return keys > writes ? VERB_ERASE : VERB_DISCARD;
}

const RunEvent *event_text_loss(const Episodes *self, IndexRange events)
{
    const RunEvent *best = NULL;
    uint64_t most = 0;
    for (const RunEvent *event = self->events.items + events.first;
         event < self->events.items + events.end; event++) {
        if (event->verb != VERB_ERASE && event->verb != VERB_DISCARD) continue;
        /* Of equal counts, that of the writes explains more, unless it only knows that they are gone. */
        uint64_t weight =
            event->rule == SENTENCE_NO_COPY ? 1 : 2 * event->number + (event->verb == VERB_DISCARD);
        if (weight <= most) continue;
        most = weight;
        best = event;
    }
    return best;
}

static VerbList verbs_of(const Episodes *self, IndexRange events)
{
    /* In each row, the first kind of event implies the second, so a caption that names the first omits the second. */
    static const Verb implied[][2] = {
        {VERB_JOIN, VERB_NEW},       {VERB_MEET, VERB_NEW},        {VERB_LEAVE, VERB_FORGET},
        {VERB_HEAL, VERB_RELINK},    {VERB_SERVED, VERB_ACCEPT},   {VERB_SERVED, VERB_RESUME},
        {VERB_PROMOTE, VERB_DEMOTE}, {VERB_COVERAGE, VERB_MARK},   {VERB_SHUTDOWN, VERB_PAUSE},
        {VERB_ERROR, VERB_FIX},      {VERB_RESTART, VERB_RELOAD},  {VERB_PROMOTE, VERB_ACCEPT},
        {VERB_FORCE, VERB_ACCEPT},   {VERB_TAKEOVER, VERB_ACCEPT}, {VERB_RELOAD, VERB_ACCEPT},
        {VERB_RESTART, VERB_ACCEPT}};
    VerbList list = {.count = 0};
    uint64_t verbs = 0;
    uint32_t handovers = 0, migrations = 0;
    HostBits emptied = {{0}};
    for (uint32_t i = events.end; i-- > events.first;) {
        const RunEvent *event = &self->events.items[i];
        bool restarts = event->verb == VERB_RESTART || event->verb == VERB_RELOAD;
        handovers += event->verb == VERB_HANDOVER;
        migrations += event->verb == VERB_MIGRATE;
        if (event->verb == VERB_EMPTY) bitset_add(emptied.words, event->host);
        if (!restarts || !bitset_has(emptied.words, event->host)) verbs |= VERB_BIT(event->verb);
    }
    for (size_t i = 0; i < ARRAY_LENGTH(implied); i++)
        if (verbs & VERB_BIT(implied[i][0])) verbs &= ~VERB_BIT(implied[i][1]);
    verbs &= ~VERB_BIT(verb_of_loss(self, events) == VERB_ERASE ? VERB_DISCARD : VERB_ERASE);
    if (verbs != VERB_BIT(VERB_CAUSE)) verbs &= ~VERB_BIT(VERB_CAUSE);
    if (migrations > 1) verbs &= ~VERB_BIT(VERB_MIGRATED);
    if (handovers > 1 && verbs & VERB_BIT(VERB_ROLL)) verbs &= ~VERB_BIT(VERB_HANDOVER);
    for (uint32_t i = events.first; i < events.end; i++) {
        Verb verb = self->events.items[i].verb;
        if (verb == VERB_RESTART && hosts_has(&emptied, self->events.items[i].host))
            verb = VERB_EMPTY; /* it is recorded later, once the data is loaded */
        if (verbs & VERB_BIT(verb)) list.items[list.count++] = verb;
        verbs &= ~VERB_BIT(verb);
    }
    return list;
}

/* The end of a migration is too slight for a label, but a story that has its beginning must not omit it. */
static uint32_t importance_of(Verb verb)
{
    return verb == VERB_MIGRATED ? ESSENTIAL : template_verb(verb)->weight;
}

/* Removes the least important kind of event from the list. Returns false instead if no weight is below `limit`. */
static bool drop_lightest(VerbList *list, uint32_t limit)
{
    uint32_t at = 0;
    for (uint32_t i = 1; i < list->count; i++)
        if (importance_of(list->items[i]) <= importance_of(list->items[at])) at = i;
    if (importance_of(list->items[at]) >= limit) return false;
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
    Verb best = list.items[0];
    bool is_fault = template_verb(best)->kind == EPISODE_FAULT;
    for (uint32_t i = 1; i < list.count; i++) {
        const VerbRow *row = template_verb(list.items[i]);
        bool competes = groups.end > groups.first + 1 || (is_fault && row->kind == EPISODE_FAULT);
        if (competes && row->weight > template_verb(best)->weight) best = list.items[i];
    }
    return best;
}

void event_text_label(const Episodes *self, IndexRange groups, Episode *episode)
{
    EventClause clause = {.values.names_max = 1};
    Text text = {0};
    clause_of(self, event_text_verb(self, groups), groups_events(self, groups, episode->end),
              episode->end, &clause);
    template_sentence(self, clause.seq, clause.label, &clause.values, &text);
    emphasis_strip(&text);
    memcpy(episode->label, text_chars(&text),
           utf8_prefix((Slice){text.chars, text.size}, EPISODE_LABEL_SIZE - 1));
    text_deinit(&text);
    text_deinit(&clause.buffer);
}

/* Notes which hosts a clause is about. Of a partition, those are the hosts that are cut off, and not all others. */
static void add_subjects(Captioning *self, const Clause *values)
{
    uint32_t others = hosts_count(&values->other);
    hosts_add_all(&self->out->named, values->who.words);
    if (others <= 2 || others <= hosts_count(&values->who))
        hosts_add_all(&self->out->named, values->other.words);
}

typedef struct VerbStyle {
    uint32_t names_max;
    bool omits_directive; /* of VERB_COVERAGE */
} VerbStyle;

/* Replaces the first sentence by a clause for each kind of event in the list. Those with the same subject are joined by
 * ", then". */
static void write_verbs(Captioning *self, const VerbList *list, IndexRange events, Moment at,
                        VerbStyle style)
{
    const Episodes *episodes = self->episodes;
    Text *out = &self->out->event;
    HostBits previous = {{0}};
    text_clear(out);
    self->verbs = 0;
    self->out->named = previous;
    self->out->lost = 0;
    for (uint32_t i = 0; i < list->count; i++) {
        EventClause clause = {.values.names_max = style.names_max};
        const Clause *values = &clause.values;
        clause_of(episodes, list->items[i], events, at, &clause);
        clause.values.omits_counts = self->omits_counts;
        add_subjects(self, values);
        self->verbs |= VERB_BIT(list->items[i]);
        if (template_verb(list->items[i])->kind == EPISODE_LOSS) self->out->lost = values->m;
        const char *text = list->count == 1 ? clause.full : clause.brief;
        if (list->items[i] == VERB_COVERAGE && style.omits_directive)
            text = template_text(SENTENCE_COVERAGE_PLAIN);
        bool has_subject = strncmp(text, SUBJECT, strlen(SUBJECT)) == 0;
        /* An empty restart is recorded only once the node has loaded, so it can precede an earlier record. */
        if (i > 0 && list->items[i] == VERB_EMPTY && list->items[i - 1] > VERB_ABORT)
            previous = (HostBits){{0}};
        if (has_subject && hosts_count(&previous) > 0 && hosts_equal(&previous, &values->who)) {
            text_cut(out, out->size - 1);
            text_append(out, ", then");
            template_fill(episodes, clause.seq, text + strlen(SUBJECT), values, out);
        } else {
            template_join(episodes, clause.seq, i + 1 < list->count ? ", " : ", and ", text, values,
                          out);
        }
        bool can_continue = (has_subject || list->items[i] == VERB_SUSPECT) &&
                            list->items[i] != VERB_COVERAGE && clause.more_links == 0;
        previous = can_continue ? values->who : (HostBits){{0}};
        template_suffix(episodes, SENTENCE_REPEATED, clause.times, out);
        if (clause.more_links > 0)
            template_join(episodes, 0, ", and ", template_text(SENTENCE_CUT_MORE),
                          &(Clause){.n = clause.more_links}, out);
        text_deinit(&clause.buffer);
    }
}

static void describe_start(const Episodes *self, const TraceState *state, Text *out)
{
    uint32_t nodes = 0, servers = 0, slots = 0;
    Clause clause = {0};
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        servers += host->status == PROCESS_RUNNING;
        if (!state_runs_node(host)) continue;
        uint32_t owned = bitpool_members(state->slots, service_claim(state, (HostId)i));
        nodes++;
        slots += owned;
        clause.n += owned > 0;
        clause.m += (state_belief(state, (HostId)i, host->node)->flags & FLAG_REPLICA) != 0;
    }
    Sentence sentence = clause.m > 0 ? SENTENCE_ALL_OWNED : SENTENCE_ALL_UNCOPIED;
    if (slots != SLOT_COUNT) sentence = SENTENCE_ROLES;
    if (slots == 0) {
        clause.n = nodes > 0 ? nodes : servers;
        sentence = trace_header(self->trace)->level == 0 ? SENTENCE_NO_BELIEFS : SENTENCE_NO_SLOTS;
        if (nodes == 0) sentence = servers > 0 ? SENTENCE_STANDALONE : SENTENCE_NO_NODES;
    }
    template_sentence(self, state->seq, template_text(sentence), &clause, out);
}

static void append_narration(const Episodes *self, uint64_t seq, Text *out)
{
    TraceRecord record;
    trace_get(self->trace, seq, &record);
    TraceText text = record.type == TRACE_SAY ? record.u.SAY.text : record.u.PREDICT.question;
    text_append_bytes(out, text.chars, text.size);
}

/* If the line is too long, lists of more than two names become counts, and then the least important kinds of event are
 * left out. */
void event_text(Captioning *self, Moment until)
{
    const Episodes *episodes = self->episodes;
    IndexRange events = groups_events(episodes, self->groups, until);
    const RunEvent *first = &episodes->events.items[events.first];
    Text *out = &self->out->event;
    if (first->verb == VERB_START) {
        Clause down = {0};
        for (uint32_t i = events.first + 1; i < events.end; i++)
            bitset_add(down.who.words, episodes->events.items[i].host);
        describe_start(episodes, self->state, out);
        self->out->named = down.who;
        if (hosts_count(&down.who) > 0)
            template_join(episodes, self->at.seq, "; ", template_text(SENTENCE_STARTS_DOWN), &down,
                          out);
        return;
    }
    if (template_verb(first->verb)->kind >= EPISODE_SAY) {
        append_narration(episodes, first->at.seq, out);
        return;
    }
    VerbList list = verbs_of(episodes, events);
    if (list.items[0] == VERB_CAUSE) {
        self->verbs = VERB_BIT(VERB_CAUSE);
        effect_text_change(self, &episodes->harms.items[first->number]);
        return;
    }
    bool is_over = events.end == events.first + 2 && first->verb == VERB_MIGRATE &&
                   (first[1].verb == VERB_MIGRATED || first[1].verb == VERB_INTERRUPT) &&
                   first[1].number == first->number;
    /* Slides show the plan of a short migration and its result apart, but the story has one line for both. */
    if (is_over && (first[1].verb == VERB_INTERRUPT || self->out->has_picture))
        list = (VerbList){{first[1].verb}, 1};
    while (list.count > CAPTION_VERBS_MAX) drop_lightest(&list, UINT32_MAX);
    /* In a large cluster, a list of names grows as quickly as a count. */
    bool omits_names = self->omits_counts && episodes->hosts.count > FEW_HOSTS;
    VerbStyle style = {.names_max = omits_names ? 1 : CLAUSE_NAMES_MAX};
    write_verbs(self, &list, events, until, style);
    if (template_length(out) > LINE_LENGTH) {
        style.names_max = 2;
        do write_verbs(self, &list, events, until, style);
        while (template_length(out) > LINE_LENGTH && list.count > 2 &&
               drop_lightest(&list, ESSENTIAL));
    }
    /* This comes last, so that a picture has the same names and events as the story. */
    style.omits_directive = self->out->has_picture && self->verbs & VERB_BIT(VERB_COVERAGE);
    if (style.omits_directive) write_verbs(self, &list, events, until, style);
}
