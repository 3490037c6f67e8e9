/* words.c -- see words.h. */
#include "lua/classroom/grading/words.h"

#include <ctype.h>
#include <string.h>

uint32_t words_count(const char *words)
{
    uint32_t count = *words != '\0';
    for (; *words; words++) count += *words == ' ';
    return count;
}

static const char *find(const char *words, const char *part, size_t size)
{
    for (const char *at = words; size > 0 && *at; at += *at == ' ') {
        if (strncmp(at, part, size) == 0 && (at[size] == ' ' || at[size] == '\0')) return at;
        at += strcspn(at, " ");
    }
    return NULL;
}

const char *words_find(const char *words, const char *part)
{
    return find(words, part, strlen(part));
}

bool words_are_any(const char *words, const char *list)
{
    for (size_t size; *list; list += size + (list[size] == '|')) {
        size = strcspn(list, "|");
        if (strncmp(words, list, size) == 0 && words[size] == '\0') return true;
    }
    return false;
}

bool words_contain_any(const char *words, const char *list)
{
    for (size_t size; *list; list += size + (list[size] == '|')) {
        size = strcspn(list, "|");
        if (find(words, list, size)) return true;
    }
    return false;
}

static const char *skip_markup(const char *at)
{
    return at + strspn(at, " \t\n*`\\");
}

bool words_same(const char *a, const char *b)
{
    for (a = skip_markup(a), b = skip_markup(b);
         *a && tolower((unsigned char)*a) == tolower((unsigned char)*b);)
        a = skip_markup(a + 1), b = skip_markup(b + 1);
    return *a == '\0' && *b == '\0';
}
