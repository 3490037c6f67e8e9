/* check.c -- checks the description of a still: each sentence is true, and each message that is drawn has one. */
#include "tests/beats/description/sentence.h"

#include <string.h>

static const SentencePattern *const tables[FIGURE_COUNT] = {
    [FIGURE_CLUSTER] = cluster_sentences,   [FIGURE_BRANCHES] = cluster_sentences,
    [FIGURE_SLOTS] = slots_sentences,       [FIGURE_MIGRATION] = migration_sentences,
    [FIGURE_SEQUENCE] = sequence_sentences, [FIGURE_GOSSIP] = gossip_sentences,
    [FIGURE_ELECTION] = election_sentences, [FIGURE_QUEUE] = queue_sentences,
    [FIGURE_CHART] = chart_sentences,       [FIGURE_EVIDENCE] = evidence_sentences};

Records sentence_records(const Sentence *sentence, int type)
{
    return records_between(&sentence->checker->index->records, type, 0, sentence->state->seq);
}

/* A long text is wrapped or ends in an ellipsis, so a drawn line need only have its first characters. */
bool sentence_quotes_picture(const Sentence *sentence)
{
    const DrawList *list = &sentence->still->list;
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind != DRAW_TEXT) continue;
        const char *drawn = list->chars.items + item->first, *cut = strstr(drawn, "\xE2\x80\xA6");
        size_t size = cut ? (size_t)(cut - drawn) : strlen(drawn);
        bool is_long_enough = size >= 5 || size == strlen(sentence->texts[0]);
        if (is_long_enough && strncmp(drawn, sentence->texts[0], size) == 0) return true;
    }
    return false;
}

bool sentence_is_of_kind(const Sentence *sentence)
{
    return (int)sentence->kind == sentence->argument;
}

static const SentencePattern *find_pattern(Sentence *sentence, const SentencePattern *table,
                                           const char *text)
{
    while (table->pattern && !sentence_match(sentence, table->pattern, text)) table++;
    return table->pattern ? table : NULL;
}

static void check_sentence(Checker *checker, const Diagram *still, FigureKind kind,
                           const char *text)
{
    Sentence sentence = {checker, still, kind, .state = &checker->model->state};
    const SentencePattern *row = find_pattern(&sentence, tables[kind], text);
    if (!row) row = find_pattern(&sentence, common_sentences, text);
    if (!row) {
        report(checker, "no pattern checks this sentence of the description: %s", text);
        return;
    }
    sentence = (Sentence){checker, still, kind, sentence.state, .argument = row->argument};
    sentence_match(&sentence, row->pattern, text); /* without the fields of patterns that failed */
    if (!row->holds(&sentence)) report(checker, "the description is false: %s", text);
}

/* A statement describes a message if it has a sender and a receiver, and the message's id or else its text. */
static bool is_described(const Description *description, const DiagramObject *message)
{
    for (uint32_t i = 0; i < description->statements.count; i++) {
        const StoredStatement *statement = &description->statements.items[i];
        const char *chars = description->chars.chars;
        if (!chars[statement->parts[PART_SUBJECT]] || !chars[statement->parts[PART_OBJECT]])
            continue;
        if (message->message ? statement->message == message->message
                             : strstr(chars + statement->parts[PART_VERB], message->name) != NULL)
            return true;
    }
    return false;
}

static void check_drawn_messages(Checker *checker, const Diagram *still)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        bool is_message = object->kind == OBJECT_PILL || object->message != 0;
        if (is_message && !is_described(&still->description, object))
            report(checker, "the description lacks the sender and the receiver of %s",
                   object->name[0] ? object->name : "an arrow");
    }
}

void check_description(Checker *checker, const Diagram *still, FigureKind kind)
{
    if (checker->app->ui.theme != 0) return; /* a theme changes no sentence */
    Text text = {0};
    description_write(&still->description, "\n", &text);
    if (text.size == 0 && still->objects.count > 0)
        report(checker, "the figure has no description");
    for (char *line = text.chars; line && *line;) {
        char *end = line + strcspn(line, "\n");
        bool is_last = *end == '\0';
        *end = '\0';
        check_sentence(checker, still, kind, line);
        line = is_last ? end : end + 1;
    }
    check_drawn_messages(checker, still);
    text_deinit(&text);
}
