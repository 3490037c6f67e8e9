/* match.c -- matches a sentence of a description with a pattern; see sentence.h. */
#include "tests/beats/description/sentence.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef struct FieldCounts {
    uint32_t hosts, numbers, texts, choices;
} FieldCounts;

static bool match_rest(Sentence *self, const char *pattern, const char *text, FieldCounts used);

static size_t list_separator_size(const char *text)
{
    return strncmp(text, ", ", 2) == 0 ? 2 : strncmp(text, " and ", 5) == 0 ? 5 : 0;
}

static bool match_hosts(Sentence *self, const char *pattern, const char *text, FieldCounts used,
                        uint32_t count)
{
    const TraceState *state = self->state;
    for (uint32_t host = 0; host <= state->hosts.count && count < SENTENCE_HOSTS; host++) {
        bool is_operator = host == state->hosts.count;
        const char *name = is_operator ? "redis-cli" : state->hosts.items[host].name;
        size_t size = strlen(name);
        if (size == 0 || strncmp(text, name, size) != 0 || isalnum((unsigned char)text[size]))
            continue;
        self->hosts[used.hosts].items[count] = is_operator ? HOST_NONE : (HostId)host;
        size_t gap = list_separator_size(text + size);
        if (gap > 0 && match_hosts(self, pattern, text + size + gap, used, count + 1)) return true;
        self->hosts[used.hosts].count = count + 1;
        FieldCounts next = used;
        next.hosts++;
        if (match_rest(self, pattern, text + size, next)) return true;
    }
    return false;
}

/* A number may have thousands separators and a decimal point. */
static bool match_number(Sentence *self, const char *pattern, const char *text, FieldCounts used)
{
    char digits[32] = "";
    size_t size = 0;
    for (; size + 1 < sizeof(digits); text++) {
        bool is_mark =
            size > 0 && (*text == ',' || *text == '.') && isdigit((unsigned char)text[1]);
        if (!is_mark && !isdigit((unsigned char)*text)) break;
        if (*text != ',') digits[size++] = *text;
    }
    self->numbers[used.numbers++] = strtod(digits, NULL);
    return size > 0 && match_rest(self, pattern, text, used);
}

static bool match_text(Sentence *self, const char *pattern, const char *text, FieldCounts used)
{
    char *field = self->texts[used.texts++];
    for (size_t size = 0; size <= strlen(text) && size < SENTENCE_TEXT; size++) {
        if (!match_rest(self, pattern, text + size, used)) continue;
        snprintf(field, SENTENCE_TEXT, "%.*s", (int)size, text);
        return true;
    }
    return false;
}

static bool match_choice(Sentence *self, const char *pattern, const char *text, FieldCounts used)
{
    const char *end = strchr(pattern, ')');
    uint32_t *choice = &self->choices[used.choices++];
    for (*choice = 0; pattern <= end; ++*choice) {
        size_t size = strcspn(pattern, "|)");
        if (strncmp(pattern, text, size) == 0 && match_rest(self, end + 1, text + size, used))
            return true;
        pattern += size + 1;
    }
    return false;
}

static bool match_rest(Sentence *self, const char *pattern, const char *text, FieldCounts used)
{
    for (; *pattern; pattern++, text++) {
        if (*pattern == '@') return match_hosts(self, pattern + 1, text, used, 0);
        if (*pattern == '#') return match_number(self, pattern + 1, text, used);
        if (*pattern == '*') return match_text(self, pattern + 1, text, used);
        if (*pattern == '(') return match_choice(self, pattern + 1, text, used);
        if (*pattern != *text) return false;
    }
    return *text == '\0';
}

bool sentence_match(Sentence *sentence, const char *pattern, const char *text)
{
    return match_rest(sentence, pattern, text, (FieldCounts){0});
}

bool sentence_each_item(const Sentence *sentence, const NamedHosts *hosts, const char *list,
                        bool (*holds)(const Sentence *sentence, HostId host, const char *item))
{
    do {
        char item[SENTENCE_TEXT];
        size_t size = 0;
        while (list[size] && list_separator_size(list + size) == 0) size++;
        snprintf(item, sizeof(item), "%.*s", (int)size, list);
        for (uint32_t i = 0; i < hosts->count; i++) {
            if (!holds(sentence, hosts->items[i], item)) return false;
        }
        list += size + list_separator_size(list + size);
    } while (*list);
    return true;
}

bool sentence_names_host(const NamedHosts *hosts, HostId host)
{
    for (uint32_t i = 0; i < hosts->count; i++) {
        if (hosts->items[i] == host) return true;
    }
    return false;
}
