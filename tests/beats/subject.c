/* subject.c -- checks that a narrow or upright figure keeps what its sentence is about; see checks.h.
 *
 * A sentence also names things without markup, as in "She gets tea". The wide figure tells which of its words are such
 * names: those that it draws as a node, a key or a message. */
#include "tests/beats/checks.h"

#include "viz/figures/motion/panels.h"
#include "viz/scene/markup.h"
#include "viz/ui/rect.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#define LABEL_GAP_MAX 60.0f /* px; a label that is farther from its arrow lies beyond a lane */

typedef enum Subject { SUBJECT_NODE, SUBJECT_KEY, SUBJECT_MESSAGE, SUBJECT_COUNT } Subject;
static const char *const subject_names[SUBJECT_COUNT] = {"node", "key", "message"};

static Subject subject_of(const DiagramObject *object)
{
    if (object->kind == OBJECT_NODE || object->kind == OBJECT_CLIENT) return SUBJECT_NODE;
    if (object->kind == OBJECT_KEY) return SUBJECT_KEY;
    return object->kind == OBJECT_PILL ? SUBJECT_MESSAGE : SUBJECT_COUNT;
}

static bool has_text(const Diagram *still, const DiagramObject *object, const char *word)
{
    for (uint32_t i = 0; i < object->count; i++) {
        const DrawItem *item = &still->list.items.items[object->first + i];
        if (item->kind == DRAW_TEXT && has_word(still->list.chars.items + item->first, word))
            return true;
    }
    return false;
}

/* Returns whether the word is an object's name, a key's value, or the command with which a message begins. */
static bool is_called(const DiagramObject *object, const char *word)
{
    size_t size = strlen(word);
    if (strcmp(object->name, word) == 0) return true;
    if (object->kind == OBJECT_KEY) return strcmp(object->value, word) == 0;
    return object->kind == OBJECT_PILL && isupper((unsigned char)word[0]) &&
           strncmp(object->name, word, size) == 0 && object->name[size] == ' ';
}

static bool is_name(const Diagram *wide, Subject subject, const char *word)
{
    for (uint32_t i = 0; i < wide->objects.count; i++) {
        const DiagramObject *object = &wide->objects.items[i];
        if (subject_of(object) == subject && is_called(object, word) &&
            has_text(wide, object, word))
            return true;
    }
    return false;
}

/* A plain label counts too, because a narrow figure writes some names beside their object. */
static bool draws(const Diagram *still, Subject subject, const char *word)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if ((subject_of(object) == subject || object->kind == OBJECT_LABEL) &&
            has_text(still, object, word))
            return true;
    }
    return false;
}

static bool draws_cut(const Diagram *still)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        if (still->objects.items[i].kind == OBJECT_PARTITION) return true;
    }
    return false;
}

/* Copies the next word of a sentence, such as n1 or cart:mia, and advances *at. Returns false at the end. */
static bool take_word(const char **at, char word[OBJECT_TEXT_SIZE])
{
    size_t size = 0;
    while (**at != '\0' && !isalnum((unsigned char)**at)) ++*at;
    for (; isalnum((unsigned char)**at) || (**at == ':' && isalnum((unsigned char)(*at)[1]));
         ++*at) {
        if (size + 1 < OBJECT_TEXT_SIZE) word[size++] = **at;
    }
    word[size] = '\0';
    return size > 0;
}

void check_subject(Checker *checker, const Diagram *still, const Diagram *wide, TraceText sentence)
{
    Text plain = {0};
    char word[OBJECT_TEXT_SIZE];
    markup_plain(sentence, &plain);
    for (const char *at = text_chars(&plain); take_word(&at, word);) {
        for (Subject subject = 0; subject < SUBJECT_COUNT; subject++) {
            if (is_name(wide, subject, word) && !draws(still, subject, word))
                report(checker, "the text names the %s %s, which only the wide figure draws",
                       subject_names[subject], word);
        }
        bool is_cut =
            has_word(word, "link") || has_word(word, "cut") || has_word(word, "partition");
        if (is_cut && draws_cut(wide) && !draws_cut(still))
            report(checker, "the text names a %s, which only the wide figure draws", word);
    }
    text_deinit(&plain);
}

/* Returns whether the sentence has a capitalised word of `title` that the other title lacks. */
static bool names_title(const char *sentence, const char *title, const char *other)
{
    char word[OBJECT_TEXT_SIZE];
    while (take_word(&title, word)) {
        if (isupper((unsigned char)word[0]) && word[1] != '\0' && has_word(sentence, word) &&
            !has_word(other, word))
            return true;
    }
    return false;
}

void check_open_half(Checker *checker, const Diagram *still, const Diagram *switched,
                     TraceText sentence)
{
    const char *hidden = panels_find_folded(still)->value,
               *shown = panels_find_folded(switched)->value;
    Text plain = {0};
    markup_plain(sentence, &plain);
    if (names_title(text_chars(&plain), hidden, shown) &&
        !names_title(text_chars(&plain), shown, hidden))
        report(checker, "the text is about \"%s\", which is hidden behind a button", hidden);
    text_deinit(&plain);
}

void check_label_places(Checker *checker, const Diagram *still)
{
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *label = &still->objects.items[i];
        for (uint32_t k = 0;
             label->kind == OBJECT_PILL && label->message && k < still->objects.count; k++) {
            const DiagramObject *arrow = &still->objects.items[k];
            if (arrow->kind != OBJECT_ARROW || arrow->message != label->message) continue;
            float gap = fmaxf(arrow->bounds.x - rect_right(label->bounds),
                              label->bounds.x - rect_right(arrow->bounds));
            if (gap > LABEL_GAP_MAX)
                report(checker, "the label %s is not at its arrow", label->name);
        }
    }
}
