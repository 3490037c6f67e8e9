/* sentences.c -- This file gives access to the texts of sentences.def, and fills them in with the hosts' roles. */
#include "sim/analysis/episodes/internal.h"

const VerbRow *template_verb(Verb verb)
{
    static const VerbRow rows[] = {
#define VERB(NAME, kind, weight, label, full, brief) {EPISODE_##kind, weight, label, full, brief},
#include "sim/analysis/episodes/sentences.def"
    };
    return &rows[verb];
}

const char *template_text(Sentence sentence)
{
    static const char *const texts[] = {
        NULL,
#define SENTENCE(NAME, text) text,
#include "sim/analysis/episodes/sentences.def"
    };
    return texts[sentence];
}

uint32_t template_length(const Text *text)
{
    uint32_t length = 0;
    for (uint32_t i = 0; i < text->size; i++)
        length += text->chars[i] != '*' && text->chars[i] != '`';
    return length;
}

void template_fill(const Episodes *self, uint64_t seq, const char *text, const Clause *clause,
                   Text *out)
{
    uint8_t roles[HOSTS_MAX];
    roles_at(self, seq, roles);
    clause_fill(clause, text, &self->facts->outline, roles, out);
}

void template_sentence(const Episodes *self, uint64_t seq, const char *text, const Clause *clause,
                       Text *out)
{
    uint8_t roles[HOSTS_MAX];
    roles_at(self, seq, roles);
    clause_append(clause, text, &self->facts->outline, roles, out);
}

void template_suffix(const Episodes *self, Sentence sentence, uint64_t count, Text *out)
{
    if (count == 0) return;
    text_cut(out, out->size - 1);
    template_fill(self, 0, template_text(sentence), &(Clause){.n = count}, out);
}

void template_join(const Episodes *self, uint64_t seq, const char *joint, const char *text,
                   const Clause *clause, Text *out)
{
    if (out->size == 0 || out->chars[out->size - 1] != '.') {
        template_sentence(self, seq, text, clause, out);
        return;
    }
    text_cut(out, out->size - 1);
    text_append(out, "%s", joint);
    size_t first = strspn(text, "*"), at = out->size + first;
    template_fill(self, seq, text, clause, out);
    if (text[first] >= 'A' && text[first] <= 'Z') out->chars[at] = (char)(text[first] - 'A' + 'a');
}
