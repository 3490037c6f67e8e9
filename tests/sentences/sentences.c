/* sentences.c -- This file has the table of all texts with their predicates, and splits a line into them (claim.h). */
#include "tests/sentences/claim.h"

#include <stdio.h>

typedef enum RowKind { ROW_SENTENCE, ROW_LABEL, ROW_FORM } RowKind;

typedef struct Row {
    const char *name, *template;
    Predicate *holds;
    RowKind kind;
    char plain[200]; /* the template without markup */
    char key[100];   /* its longest literal part, which a matching text must contain */
    bool is_used;
} Row;

#define ROW(name_, template_, holds_, kind_)                                                       \
    {.name = (name_), .template = (template_), .holds = (holds_), .kind = (kind_)},

static Row rows[] = {
#define VERB(NAME, kind, weight, label, full, brief)                                               \
    ROW(#NAME, full, verb_holds_##NAME, ROW_SENTENCE)                                              \
    ROW(#NAME " (short)", brief, verb_holds_##NAME, ROW_SENTENCE)                                  \
    ROW(#NAME " (label)", label, verb_holds_##NAME, ROW_LABEL)
#define SENTENCE(NAME, text) ROW(#NAME, text, sentence_holds_##NAME, ROW_SENTENCE)
#include "sim/analysis/episodes/sentences.def"
#define FORM(NAME, id, kind, use, brief, addition)                                                 \
    ROW("form " #NAME, brief, form_holds_##NAME, ROW_FORM)
#include "sim/analysis/diagnosis/recorded/forms.def"
#undef FORM
};

#define EACH_ROW(row)                                                                              \
    Row *row = prepared_rows();                                                                    \
    (row) < rows + ARRAY_LENGTH(rows);                                                             \
    (row)++

static void prepare(Row *row)
{
    Text plain = {0};
    printed_strip(row->template ? row->template : "", &plain);
    SIM_ASSERT(plain.size < sizeof(row->plain));
    memcpy(row->plain, text_chars(&plain), plain.size);
    text_deinit(&plain);
    /* The first letter may be a capital, and the last full stop may be missing. */
    for (const char *at = row->plain + (*row->plain && *row->plain != '{'); *at; at += *at == '}') {
        size_t size = strcspn(at, "{"), kept = size - (size > 0 && at[size] == '\0');
        if (kept > strlen(row->key)) snprintf(row->key, sizeof(row->key), "%.*s", (int)kept, at);
        at += size + strcspn(at + size, "}");
    }
}

static Row *prepared_rows(void)
{
    static bool is_prepared;
    for (size_t i = 0; i < ARRAY_LENGTH(rows) && !is_prepared; i++) prepare(&rows[i]);
    is_prepared = true;
    return rows;
}

static void note_used(Predicate *holds)
{
    for (EACH_ROW(row)) row->is_used |= row->holds == holds;
}

/* --- lines --- */

/* Returns where the next sentence or clause begins, or NULL if the match does not end one. */
static const char *next_sentence(const char *at)
{
    static const char *const joints[] = {", and ", ", but ", ", ", "; "};
    if (strncmp(at, ", then ", 7) == 0 || strncmp(at, " (", 2) == 0 || *at == '\0') return at;
    for (size_t i = 0; i < ARRAY_LENGTH(joints); i++)
        if (strncmp(at, joints[i], strlen(joints[i])) == 0) return at + strlen(joints[i]);
    if (strncmp(at, " and the ", 9) == 0) return at + 5; /* the second fault of a verdict */
    return *at == ' ' && at[-1] == '.' ? at + 1 : NULL;
}

static bool is_assessed(const Row *row)
{
    return row->kind == ROW_FORM || row->holds == sentence_holds_UNSERVED ||
           row->holds == sentence_holds_NONE_SERVED || row->holds == sentence_holds_UNWRITABLE ||
           row->holds == sentence_holds_UNSERVED_FEW || row->holds == sentence_holds_NO_WRITES ||
           row->holds == sentence_holds_UNSERVED_LEAST ||
           row->holds == sentence_holds_REFUSED_FEW || row->holds == sentence_holds_REFUSED_LEAST ||
           row->holds == sentence_holds_MISROUTED_FEW ||
           row->holds == sentence_holds_IMPORTER_STOPS;
}

/* A cause or a share holds when it is shown. As the sentence of VERB_CAUSE, it has held when that event happened. */
static bool evaluate(const Row *row, Claim *claim)
{
    claim_set_roles(claim, &claim->now);
    if (!is_assessed(row)) return row->holds(claim);
    if (!claim->is_first_line || claim->previous) return claim_when_shown(claim, row->holds);
    if (!claim_at_some_time(claim, row->holds)) return false;
    note_used(verb_holds_CAUSE);
    return true;
}

/* Tries one template on the sentence at `text`. If its predicate holds, sets *best and returns the next sentence. */
static const char *try_row(Row *row, const Claim *scope, const char *text, Claim *best, Text *names)
{
    const char *template = row->plain, *next = NULL;
    bool continues = strncmp(text, ", then ", 7) == 0;
    PrintedList matches = {0};
    if (continues && strncmp(template, "{who}", 5) != 0) return NULL;
    printed_match(scope->log->sim, template + (continues ? 5 : 0), text + (continues ? 6 : 0),
                  &matches);
    for (uint32_t i = 0; i < matches.count; i++) {
        Claim claim = *scope;
        claim.text = matches.items[i];
        if (next && claim.text.end < next) continue;
        if (continues) claim.text.who = scope->previous->text.who;
        if (continues) claim.text.who.noun = NOUN_NODE; /* the noun was that of the first event */
        if (!next_sentence(claim.text.end)) continue;
        if (strlen(row->key) > 1 && !strstr(text_chars(names), row->name))
            text_append(names, " %s", row->name);
        if (!evaluate(row, &claim) ||
            (continues && claim.last_event < scope->previous->first_event))
            continue;
        next = next_sentence(claim.text.end);
        *best = claim;
    }
    array_deinit(NULL, &matches);
    return next;
}

/* Two templates can give the same words, so a sentence holds if the predicate of any matching one does. */
bool sentences_hold(const Claim *scope, const char *text, Text *why)
{
    Claim best = *scope;
    Text names = {0};
    const char *end = NULL;
    if (*text == '\0') return true;
    for (EACH_ROW(row)) {
        Claim claim;
        if (row->kind == ROW_LABEL || !*row->plain || row->holds == verb_holds_CAUSE ||
            !strstr(text, row->key))
            continue;
        const char *next = try_row(row, scope, text, &claim, &names);
        if (!next) continue;
        row->is_used = true;
        if (end && next <= end) continue;
        end = next;
        best = claim;
    }
    if (!end && why)
        text_append(why, "%s%s: %s", names.size > 0 ? "false," : "no template", text_chars(&names),
                    text);
    text_deinit(&names);
    Claim rest = *scope;
    rest.previous = &best;
    return end && sentences_hold(&rest, end, why);
}

bool sentences_label_holds(const Claim *scope, const char *label)
{
    bool holds = false;
    for (EACH_ROW(row)) {
        PrintedList matches = {0};
        if (row->kind != ROW_LABEL && row->holds != sentence_holds_MIGRATE_LABEL &&
            row->holds != sentence_holds_RESUMED_LABEL)
            continue;
        if (strstr(label, row->key)) printed_match(scope->log->sim, row->plain, label, &matches);
        for (uint32_t i = 0; i < matches.count && !holds; i++) {
            Claim claim = *scope;
            claim.text = matches.items[i];
            holds = *claim.text.end == '\0' && evaluate(row, &claim);
            row->is_used |= holds;
        }
        array_deinit(NULL, &matches);
    }
    return holds;
}

/* --- parts of other sentences --- */

bool claim_read_clients(const Claim *claim, PrintedHosts *clients)
{
    Slice text = claim->text.text;
    PrintedList matches = {0};
    *clients = (PrintedHosts){0};
    for (EACH_ROW(row)) {
        if (row->holds != sentence_holds_FOR_CLIENTS || text.size == 0) continue;
        printed_match(claim->log->sim, row->plain, text.chars, &matches);
        for (uint32_t i = 0; i < matches.count; i++) {
            Claim part = *claim;
            part.text = matches.items[i];
            if (part.text.end != text.chars + text.size || !row->holds(&part)) continue;
            *clients = part.text.who;
            row->is_used = true;
        }
    }
    array_deinit(NULL, &matches);
    return text.size == 0 || clients->is_given;
}

/* --- the table --- */

bool sentences_has_forecast(const char *text)
{
    static const char *const words[] = {
        " will ", " won't ",      " would ",   " shall ",  " going to ", " about to ", " soon",
        " yet",   " eventually ", " expected", " likely ", " probably ", " follows "};
    for (size_t i = 0; i < ARRAY_LENGTH(words); i++)
        if (strstr(text, words[i])) return true;
    return false;
}

uint32_t sentences_report_unused(void)
{
    uint32_t count = 0;
    for (EACH_ROW(row)) {
        bool is_unused = *row->plain && row->kind != ROW_LABEL && !row->is_used;
        if (!is_unused && !sentences_has_forecast(row->plain)) continue;
        printf("\n  %s %s: %s", row->name, is_unused ? "is never printed" : "is a forecast",
               row->plain);
        count++;
    }
    return count;
}
