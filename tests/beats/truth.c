/* truth.c -- compares a still with its sentence and with the trace; see checks.h.
 *
 * The facts come from the folded records, not from what the view derives from them. */
#include "tests/beats/checks.h"

#include "sim/base/keyslot.h"
#include "sim/trace/record.h"
#include "viz/figures/election/voters.h"
#include "viz/scene/markup.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- what the sentence marks --- */

static const DiagramObject *find_in_focus(const Diagram *still, HostId host, const char *text)
{
    const DiagramObject *found = NULL;
    for (uint32_t i = 0; i < still->objects.count && !(found && found->in_focus); i++) {
        const DiagramObject *object = &still->objects.items[i];
        bool is_actor = object->kind == OBJECT_NODE || object->kind == OBJECT_CLIENT;
        if (text ? strcmp(object->name, text) == 0 && object->kind == OBJECT_KEY &&
                       object->state != KEY_ABSENT
                 : is_actor && object->host == host)
            found = object;
        for (uint32_t k = 0; text && k < object->count; k++) {
            const DrawItem *item = &still->list.items.items[object->first + k];
            if (item->kind == DRAW_TEXT && strstr(still->list.chars.items + item->first, text))
                found = object;
        }
    }
    return found;
}

static void check_mark(Checker *checker, const Diagram *still, char mark, const char *word)
{
    HostId host = mark == '*'
                      ? figure_host_named(&(FigureInput){.model = checker->model}, trace_text(word))
                      : HOST_NONE;
    if (mark == '*' ? host == HOST_NONE : !strchr(word, ':')) return; /* neither a host nor a key */
    const DiagramObject *object = find_in_focus(still, host, mark == '*' ? NULL : word);
    if (!object) report(checker, "the text marks %s, which is not drawn", word);
    else if (!object->in_focus) report(checker, "the text marks %s, which is out of focus", word);
}

bool has_word(const char *text, const char *word)
{
    for (const char *at = strstr(text, word); at; at = strstr(at + 1, word)) {
        const char *end = at + strlen(word);
        if ((at == text || !isalnum((unsigned char)at[-1])) &&
            !isalnum((unsigned char)end[*end == 's']))
            return true;
    }
    return false;
}

static bool draws_word(const DrawList *list, const char *word)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind == DRAW_TEXT && has_word(list->chars.items + item->first, word)) return true;
    }
    return false;
}

/* "no MOVED" and "without ASKING" say that the message is absent. */
static bool names_message(const char *sentence, const char *message)
{
    static const char *const negations[] = {"no", "No", "not", "without", "Without"};
    for (size_t i = 0; i < ARRAY_LENGTH(negations); i++) {
        char phrase[40];
        snprintf(phrase, sizeof(phrase), "%s %s", negations[i], message);
        if (has_word(sentence, phrase)) return false;
    }
    return has_word(sentence, message);
}

static void check_messages(Checker *checker, const Diagram *still, TraceText sentence)
{
    static const char *const messages[] = {
        "PING",     "PONG",        "MEET",      "UPDATE",     "MFSTART", "MOVED", "ASK", "ASKING",
        "TRYAGAIN", "CLUSTERDOWN", "CROSSSLOT", "NOREPLICAS", "BUSYKEY", "IOERR", "OOM", "OK"};
    Text plain = {0};
    markup_plain(sentence, &plain);
    for (size_t i = 0; i < ARRAY_LENGTH(messages); i++) {
        if (names_message(text_chars(&plain), messages[i]) &&
            !draws_word(&still->list, messages[i]))
            report(checker, "the text names the message %s, which is not drawn", messages[i]);
    }
    text_deinit(&plain);
}

void check_marks(Checker *checker, const Diagram *still, TraceText sentence)
{
    /* An open question may ask about a message that is yet to be sent. */
    if (!checker->app->lesson.screen.motion.shot.is_open) check_messages(checker, still, sentence);
    char mark = 0, word[OBJECT_TEXT_SIZE];
    for (uint32_t i = 0, size = 0; i < sentence.size; i++) {
        char c = sentence.chars[i];
        if (!mark) {
            if (c == '*' || c == '`') mark = c;
            continue;
        }
        if (c != mark && c != ' ') {
            if (size + 1 < sizeof(word)) word[size++] = c;
            continue;
        }
        word[size] = '\0';
        check_mark(checker, still, mark, word);
        size = 0;
        if (c == mark) mark = 0;
    }
}

/* --- nodes and slots --- */

static const Belief *own_belief(const TraceState *state, HostId host)
{
    const HostState *own = &state->hosts.items[host];
    bool is_alive = own->status == PROCESS_RUNNING || own->status == PROCESS_IS_FROZEN;
    return is_alive && state_in_cluster(own) ? state_belief(state, host, own->node) : NULL;
}

static void check_node(Checker *checker, const TraceState *state, const DiagramObject *node)
{
    const Belief *own = own_belief(state, node->host);
    ProcessStatus status = state->hosts.items[node->host].status;
    bool is_down = status == PROCESS_DEAD || status == PROCESS_ABSENT;
    if (is_down != ((node->state & NODE_STATE_DOWN) != 0))
        report(checker, "%s is %s, but is not drawn so", node->name, is_down ? "down" : "up");
    if (!own || is_down) return;
    NodeRole role = own->flags & FLAG_REPLICA                       ? NODE_REPLICATES
                    : bitpool_members(state->slots, own->slots) > 0 ? NODE_OWNS_SLOTS
                                                                    : NODE_WITHOUT_SLOTS;
    if (node->state != role)
        report(checker, "%s is drawn with role %u, but has %d", node->name, node->state, role);
}

static void check_range(Checker *checker, const TraceState *state, const DiagramObject *range)
{
    const Belief *own = own_belief(state, range->host);
    const char *name = state->hosts.items[range->host].name;
    for (uint32_t slot = range->first_slot; own && slot <= range->last_slot; slot++) {
        if (bitset_has(bitpool_words(state->slots, own->slots), slot)) continue;
        report(checker, "range %s is drawn as %s's, which does not claim slot %u", range->name,
               name, slot);
        return;
    }
}

/* --- votes --- */

/* The epoch of the last election so far; 0 if there was none. */
static uint64_t last_election(const Checker *checker)
{
    TraceRecord record;
    Records started = records_between(&checker->index->records, TRACE_ELECTION_STARTED, 0,
                                      checker->model->state.seq);
    return records_take_last(&started, &record) ? record.u.ELECTION_STARTED.epoch : 0;
}

/* Returns whether the figure has a new subject: a process has exited since an election won after record `granted`. */
static bool has_new_subject(const Checker *checker, uint64_t granted)
{
    const RecordLists *lists = &checker->index->records;
    uint64_t now = checker->model->state.seq;
    Records won = records_between(lists, TRACE_ELECTION_WON, granted, now);
    return won.count > 0 &&
           records_between(lists, TRACE_PROCESS_EXITED, won.seqs[0], now).count > 0;
}

/* A vote is drawn as counted once it has been granted, and at the latest when the candidate counts it. */
static void check_vote(Checker *checker, const DiagramObject *voter)
{
    const TraceState *state = &checker->model->state;
    const char *name = state->hosts.items[voter->host].name;
    Records grants = records_between(&checker->index->records, TRACE_VOTE_GRANTED, 0, state->seq);
    TraceRecord record;
    uint64_t granted = 0;
    while (records_take_first(&grants, &record)) {
        if (record.host == voter->host && record.u.VOTE_GRANTED.epoch == last_election(checker))
            granted = record.seq;
    }
    if (voter->state == VOTER_COUNTED && !granted)
        report(checker, "%s is drawn with a vote that it has not given", name);
    if (has_new_subject(checker, granted)) return;
    Records refusals =
        records_between(&checker->index->records, TRACE_VOTE_REFUSED, granted, state->seq);
    while (voter->state == VOTER_REFUSED && records_take_first(&refusals, &record)) {
        if (record.host == voter->host && record.u.VOTE_REFUSED.reason == VOTE_ALREADY_CAST)
            return; /* its vote went to a rival */
    }
    Records counts =
        records_between(&checker->index->records, TRACE_VOTE_COUNTED, granted, state->seq);
    while (granted && voter->state != VOTER_COUNTED && records_take_first(&counts, &record)) {
        if (record.u.VOTE_COUNTED.voter == state->hosts.items[voter->host].node)
            report(checker, "the vote of %s has been counted, but is not drawn", name);
    }
}

static void check_suspicion(Checker *checker, const DiagramObject *voter)
{
    Records suspicions =
        records_between(&checker->index->records, TRACE_SUSPECTED, 0, checker->model->state.seq);
    Records heard =
        records_between(&checker->index->records, TRACE_FAIL_HEARD, 0, checker->model->state.seq);
    TraceRecord record;
    while (records_take_first(&suspicions, &record) || records_take_first(&heard, &record)) {
        if (record.host == voter->host) return;
    }
    report(checker, "%s is drawn with a suspicion that it has never had",
           checker->model->state.hosts.items[voter->host].name);
}

/* --- keys --- */

typedef struct KeyFacts {
    bool is_watched, exists, has_had_value;
    bool exists_anywhere, was_deleted;
} KeyFacts;

static Records key_changes(const Checker *checker)
{
    return records_between(&checker->index->records, TRACE_KEY_CHANGED, 0,
                           checker->model->state.seq);
}

static bool is_text(TraceText text, const char *chars)
{
    return strcmp(figure_text(text).chars, chars) == 0;
}

/* The result's `has_had_value` refers to the current moment if `is_present`, and otherwise to any moment so far. */
static KeyFacts key_facts(const Checker *checker, const DiagramObject *key, bool is_present)
{
    uint64_t holders[BITSET_WORDS_HOSTS] = {0};
    Records changes = key_changes(checker);
    TraceRecord record;
    KeyFacts facts = {0};
    while (records_take_first(&changes, &record)) {
        const TraceKEY_CHANGED *change = &record.u.KEY_CHANGED;
        if (!is_text(change->key, key->name)) continue;
        facts.is_watched = true;
        if (change->exists) bitset_add(holders, record.host);
        else bitset_remove(holders, record.host);
        if (change->change == KEY_STORED) facts.was_deleted = !change->exists;
        if (record.host != key->host) continue;
        facts.exists = change->exists;
        facts.has_had_value = (change->exists && is_text(change->value, key->value)) ||
                              (facts.has_had_value && !is_present);
    }
    facts.exists_anywhere = bitset_count(holders, BITSET_WORDS_HOSTS) > 0;
    return facts;
}

/* The sequence figure also shows earlier values of a key, and a lost key is drawn with its last value. */
static void check_key(Checker *checker, const DiagramObject *key, FigureKind kind)
{
    bool is_past = kind == FIGURE_SEQUENCE || key->state == KEY_LOST;
    KeyFacts facts = key_facts(checker, key, !is_past);
    bool is_drawn = key->state != KEY_ABSENT && key->state != KEY_MISSED && key->state != KEY_LOST;
    const char *name = checker->model->state.hosts.items[key->host].name;
    if (!facts.is_watched) return;
    if (kind != FIGURE_SEQUENCE && is_drawn != facts.exists &&
        !(key->state == KEY_LOST && key->value[0]))
        report(checker, "%s %s %s, but is not drawn so", name, facts.exists ? "has" : "lacks",
               key->name);
    if (key->value[0] && !facts.has_had_value)
        report(checker, "%s is drawn on %s with the wrong value %s", key->name, name, key->value);
}

/* Returns the number on the largest stack of unnamed keys, such as 3 for "3 more keys". */
static unsigned long stacked_keys(const Diagram *still)
{
    unsigned long most = 0;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *stack = &still->objects.items[i];
        unsigned long count = strtoul(stack->value, NULL, 10);
        if (stack->kind == OBJECT_KEY && !stack->name[0] && count > most) most = count;
    }
    return most;
}

static bool changes_again(Records later, const char *name)
{
    TraceRecord record;
    while (records_take_first(&later, &record)) {
        if (record.u.KEY_CHANGED.exists &&
            strcmp(figure_text(record.u.KEY_CHANGED.key).chars, name) == 0)
            return true;
    }
    return false;
}

/* Each key that was written to a migrating slot is drawn as stored or as lost, or counted in a stack. */
static void check_conservation(Checker *checker, const Diagram *still)
{
    const DiagramObject *slot = NULL;
    for (uint32_t i = 0; i < still->objects.count && !slot; i++) {
        const DiagramObject *range = &still->objects.items[i];
        if (range->kind == OBJECT_RANGE && range->first_slot == range->last_slot) slot = range;
    }
    Records changes = key_changes(checker);
    TraceRecord record;
    unsigned long stacked = stacked_keys(still), unnamed = 0;
    while (slot && records_take_first(&changes, &record)) {
        TraceText name = record.u.KEY_CHANGED.key;
        DiagramObject key = {.host = record.host};
        snprintf(key.name, sizeof(key.name), "%s", figure_text(name).chars);
        if (keyslot_of(name.chars, name.size) != slot->first_slot || !record.u.KEY_CHANGED.exists)
            continue;
        KeyFacts facts = key_facts(checker, &key, true);
        bool is_stored = false, is_lost = false;
        for (uint32_t i = 0; i < still->objects.count; i++) {
            const DiagramObject *drawn = &still->objects.items[i];
            if (drawn->kind != OBJECT_KEY || drawn->host == HOST_NONE ||
                strcmp(drawn->name, key.name) != 0)
                continue;
            is_lost = is_lost || drawn->state == KEY_LOST;
            is_stored = is_stored || (drawn->state != KEY_LOST && drawn->state != KEY_ABSENT &&
                                      drawn->state != KEY_MISSED);
        }
        if (stacked > 0 && facts.exists_anywhere && !is_stored && !is_lost)
            unnamed += !changes_again(changes, key.name);
        else if (!facts.was_deleted &&
                 (is_stored != facts.exists_anywhere || is_lost == facts.exists_anywhere))
            report(checker, "%s is %s, but is not drawn so", key.name,
                   facts.exists_anywhere ? "stored" : "lost");
    }
    if (slot && unnamed != stacked)
        report(checker, "a stack has %lu keys instead of %lu", stacked, unnamed);
}

void check_facts(Checker *checker, const Diagram *still, FigureKind kind)
{
    const TraceState *state = &checker->model->state;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->host >= state->hosts.count) continue;
        if (object->kind == OBJECT_NODE) check_node(checker, state, object);
        if (object->kind == OBJECT_RANGE && object->state == RANGE_OWNED)
            check_range(checker, state, object);
        if (object->kind == OBJECT_KEY) check_key(checker, object, kind);
        if (object->kind != OBJECT_VOTER) continue;
        if (strcmp(object->name, "votes") == 0) check_vote(checker, object);
        if (strcmp(object->name, "suspects") == 0 && object->state == VOTER_COUNTED)
            check_suspicion(checker, object);
    }
    if (kind == FIGURE_MIGRATION) check_conservation(checker, still);
}
