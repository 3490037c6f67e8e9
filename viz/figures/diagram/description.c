/* description.c -- stores the statements of a figure, and merges them into sentences; see description.h. */
#include "viz/figures/diagram/description.h"

#include <string.h>

#define LIST_SEPARATOR                                                                             \
    '\x1F' /* between the subjects or objects of a sentence, until it is written */

void description_clear(Description *self)
{
    self->has_roles_last = false;
    array_clear(&self->statements);
    text_clear(&self->chars);
}

void description_deinit(Description *self)
{
    array_deinit(NULL, &self->statements);
    text_deinit(&self->chars);
}

static uint32_t store_part(Description *self, const char *part)
{
    uint32_t offset = self->chars.size;
    if (!part) part = "";
    text_append_bytes(&self->chars, part, (uint32_t)strlen(part) + 1);
    return offset;
}

void description_add(Description *self, Statement statement)
{
    const char *parts[STATEMENT_PARTS] = {statement.subject, statement.verb, statement.plural,
                                          statement.object, statement.tail};
    StoredStatement stored = {.topic = statement.topic, .message = statement.message};
    for (uint32_t i = 0; i < STATEMENT_PARTS; i++) stored.parts[i] = store_part(self, parts[i]);
    array_push(NULL, &self->statements, stored);
}

void description_add_text(Description *self, Topic topic, const char *format, ...)
{
    Text sentence = {0};
    va_list arguments;
    va_start(arguments, format);
    text_vappend(&sentence, format, arguments);
    va_end(arguments);
    if (sentence.size > 0) description_add(self, (Statement){topic, .subject = sentence.chars});
    text_deinit(&sentence);
}

void description_add_message(Description *self, MessageStatement message)
{
    Text verb = {0}, plural = {0};
    bool is_reply = message.verb == MESSAGE_REPLIES;
    bool is_quoted = message.text[0] == '"' && message.text[strlen(message.text) - 1] == '"';
    const char *quote = is_quoted ? "" : "\"";
    text_append(&verb, "%s %s%s%s to", is_reply ? "replies" : "sends", quote, message.text, quote);
    text_append(&plural, "%s %s%s%s to", is_reply ? "reply" : "send", quote, message.text, quote);
    description_add(self, (Statement){TOPIC_EVENTS, message.sender, verb.chars, plural.chars,
                                      message.receiver, message.tail, message.id});
    text_deinit(&verb);
    text_deinit(&plural);
}

void description_add_section(Description *self, const Description *panel, uint32_t section)
{
    for (uint32_t i = 0; i < panel->statements.count; i++) {
        StoredStatement stored = panel->statements.items[i];
        stored.section = section;
        for (uint32_t k = 0; k < STATEMENT_PARTS; k++) stored.parts[k] += self->chars.size;
        array_push(NULL, &self->statements, stored);
    }
    text_append_bytes(&self->chars, text_chars(&panel->chars), panel->chars.size);
}

/* --- sentences --- */

typedef struct MergedSentence {
    Text parts[STATEMENT_PARTS];
    uint32_t times; /* how often it was stated; 0 once it is part of another sentence */
} MergedSentence;

typedef ARRAY_OF(MergedSentence) MergedSentences;

/* Whether two sentences are equal apart from one part. With STATEMENT_PARTS, all parts count. */
static bool is_equal_except(const MergedSentence *a, const MergedSentence *b, uint32_t part)
{
    for (uint32_t i = 0; i < STATEMENT_PARTS; i++) {
        if (i != part && strcmp(text_chars(&a->parts[i]), text_chars(&b->parts[i])) != 0)
            return false;
    }
    return true;
}

static bool try_merge(MergedSentence *into, MergedSentence *later, uint32_t part, bool is_sequence)
{
    if (!is_equal_except(into, later, part)) return false;
    if (part == STATEMENT_PARTS) {
        into->times += is_sequence;
        return true;
    }
    if (into->times != later->times || into->parts[part].size == 0 || later->parts[part].size == 0)
        return false;
    if (part == PART_SUBJECT && into->parts[PART_PLURAL].size == 0) return false;
    text_append(&into->parts[part], "%c%s", LIST_SEPARATOR, later->parts[part].chars);
    return true;
}

static void merge_sentences(MergedSentences *sentences, uint32_t part, bool is_sequence)
{
    for (uint32_t i = 0; i < sentences->count; i++) {
        MergedSentence *into = &sentences->items[i];
        for (uint32_t k = i + 1; k < sentences->count && into->times > 0; k++) {
            MergedSentence *later = &sentences->items[k];
            if (later->times == 0) continue;
            if (try_merge(into, later, part, is_sequence)) later->times = 0;
            else if (is_sequence) break;
        }
    }
}

/* Appends the items as "a, b and c". */
static void write_list(const char *items, Text *out)
{
    const char *last = strrchr(items, LIST_SEPARATOR);
    for (const char *at = items; *at; at++) {
        if (*at == LIST_SEPARATOR) text_append(out, "%s", at == last ? " and " : ", ");
        else text_append_bytes(out, at, 1);
    }
}

static void write_sentence(const MergedSentence *sentence, Text *out)
{
    const Text *parts = sentence->parts;
    bool is_plural = strchr(text_chars(&parts[PART_SUBJECT]), LIST_SEPARATOR) != NULL;
    const Text *words[] = {&parts[is_plural ? PART_PLURAL : PART_VERB], &parts[PART_OBJECT],
                           &parts[PART_TAIL]};
    write_list(text_chars(&parts[PART_SUBJECT]), out);
    for (uint32_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (i == 2 && sentence->times > 1) text_append(out, " %u times", sentence->times);
        if (words[i]->size > 0 && words[i]->chars[0] != ',') text_append(out, " ");
        write_list(text_chars(words[i]), out);
    }
    if (out->size > 0 && !strchr(".?!", out->chars[out->size - 1])) text_append(out, ".");
}

static void write_topic(const Description *self, uint32_t section, Topic topic,
                        const char *separator, Text *out)
{
    MergedSentences sentences = {0};
    for (uint32_t i = 0; i < self->statements.count; i++) {
        const StoredStatement *stored = &self->statements.items[i];
        if (stored->section != section || stored->topic != topic) continue;
        MergedSentence sentence = {.times = 1};
        for (uint32_t k = 0; k < STATEMENT_PARTS; k++)
            text_append(&sentence.parts[k], "%s", self->chars.chars + stored->parts[k]);
        array_push(NULL, &sentences, sentence);
    }
    merge_sentences(&sentences, STATEMENT_PARTS, topic == TOPIC_EVENTS);
    merge_sentences(&sentences, PART_OBJECT, topic == TOPIC_EVENTS);
    merge_sentences(&sentences, PART_SUBJECT, topic == TOPIC_EVENTS);
    for (uint32_t i = 0; i < sentences.count; i++) {
        MergedSentence *sentence = &sentences.items[i];
        if (sentence->times > 0) {
            if (out->size > 0) text_append(out, "%s", separator);
            write_sentence(sentence, out);
        }
        for (uint32_t k = 0; k < STATEMENT_PARTS; k++) text_deinit(&sentence->parts[k]);
    }
    array_deinit(NULL, &sentences);
}

void description_write(const Description *self, const char *separator, Text *out)
{
    uint32_t last_section = 0;
    for (uint32_t i = 0; i < self->statements.count; i++) {
        uint32_t section = self->statements.items[i].section;
        if (section > last_section) last_section = section;
    }
    for (uint32_t section = 0; section <= last_section; section++) {
        for (int topic = 0; topic < TOPIC_COUNT; topic++)
            write_topic(self, section, (Topic)topic, separator, out);
    }
}
