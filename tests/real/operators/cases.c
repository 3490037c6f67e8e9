/* cases.c -- see operators.h. */
#include "tests/real/operators/operators.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

typedef ARRAY_OF(char *) Lines;

static char *copy_of(const char *chars, size_t size)
{
    char *copy = calloc(1, size + 1);
    if (!copy) abort();
    memcpy(copy, chars, size);
    return copy;
}

/* --- the text --- */

static bool starts(const char *line, const char *word)
{
    return strncmp(line, word, strlen(word)) == 0;
}

static bool read_line(Case *story, const char *line, Text *heading)
{
    CaseStep *last = story->steps.count > 0 ? &story->steps.items[story->steps.count - 1] : NULL;
    if (line[0] == '#' || line[0] == '\0') {
        text_append(heading, "%s\n", line);
        return !last;
    }
    if (starts(line, "nodes ")) {
        story->nodes = (uint32_t)strtoul(line + 6, NULL, 10);
        return story->nodes > 0 && story->nodes <= CASE_NODES_MAX;
    }
    if (starts(line, "  ")) {
        if (last) text_append(&last->seen, "%s\n", line);
        return last != NULL;
    }
    if (starts(line, "lua ")) {
        if (!last || last->script) return false;
        last->script = copy_of(line + 4, strlen(line + 4));
        return true;
    }
    CaseStep step = {.line = copy_of(line, strlen(line))};
    array_push(NULL, &story->steps, step);
    return starts(line, "redis-cli ") || starts(line, "ask n") || starts(line, "wait ");
}

bool case_read(Case *story, const char *path)
{
    char line[4096];
    Text heading = {0};
    uint32_t number = 0;
    bool fine = true;
    *story = (Case){0};
    FILE *file = fopen(path, "r");
    if (!file) {
        fprintf(stderr, "%s cannot be opened\n", path);
        return false;
    }
    while (fine && fgets(line, sizeof(line), file)) {
        number++;
        line[strcspn(line, "\n")] = '\0';
        fine = read_line(story, line, &heading);
    }
    fclose(file);
    story->heading = copy_of(text_chars(&heading), heading.size);
    text_deinit(&heading);
    if (!fine)
        fprintf(stderr, "%s: line %u is no step (tests/real/operators/operators.h)\n", path,
                number);
    return fine;
}

void case_write(const Case *story, Text *out)
{
    text_append(out, "%snodes %u\n", story->heading, story->nodes);
    for (uint32_t i = 0; i < story->steps.count; i++) {
        const CaseStep *step = &story->steps.items[i];
        text_append(out, "%s\n", step->line);
        if (step->script) text_append(out, "lua %s\n", step->script);
        text_append_bytes(out, text_chars(&step->seen), step->seen.size);
    }
}

void case_deinit(Case *story)
{
    for (uint32_t i = 0; i < story->steps.count; i++) {
        free(story->steps.items[i].line);
        free(story->steps.items[i].script);
        text_deinit(&story->steps.items[i].seen);
    }
    array_deinit(NULL, &story->steps);
    free(story->heading);
}

/* --- names --- */

/* The name of what stands at `at`, and how long it is there: an ID, its first digits in
 * "(237103cf...)", an address with a colon or a blank in it, or the random ID of a migration task. */
static size_t name_at(const CaseNames *names, const char *at, bool is_task, char name[16])
{
    for (uint32_t i = 0; i < names->nodes; i++) {
        char address[40];
        snprintf(name, 16, "@n%u", i + 1);
        if (starts(at, names->id[i])) return 40;
        if (strncmp(at, names->id[i], 8) == 0 && starts(at + 8, "...")) return 8;
        for (const char *between = ": "; *between; between++) {
            snprintf(address, sizeof(address), "%s%c%s", names->ip[i], *between, names->port[i]);
            size_t size = strlen(address);
            snprintf(name, 16, "n%u", i + 1);
            if (starts(at, address) && !isdigit((unsigned char)at[size])) return size;
        }
    }
    snprintf(name, 16, "@task");
    return strspn(at, "0123456789abcdefABCDEF") == 40 && is_task ? 40 : 0;
}

static void put_names(const CaseNames *names, const char *text, Text *out)
{
    bool has_task = strstr(text, "MIGRATION STATUS") || strstr(text, "migration task");
    while (*text) {
        char name[16];
        size_t size = name_at(names, text, has_task, name);
        if (size > 0) text_append(out, "%s", name);
        else text_append_bytes(out, text, 1);
        text += size > 0 ? size : 1;
    }
}

/* --- order --- */

static void split(const Text *text, Lines *lines)
{
    for (const char *at = text_chars(text); *at;) {
        size_t size = strcspn(at, "\n");
        array_push(NULL, lines, copy_of(at, size));
        at += size + (at[size] == '\n');
    }
}

static void drop(Lines *lines)
{
    for (uint32_t i = 0; i < lines->count; i++) free(lines->items[i]);
    array_deinit(NULL, lines);
}

static int by_text(const void *left, const void *right)
{
    return strcmp(*(char *const *)left, *(char *const *)right);
}

/* Sorts each row of neighbours that are of one kind; 0 is none. */
static void sort_rows(Lines *lines, uint32_t (*kind)(const char *line, const char *before))
{
    for (uint32_t i = 0, end; i < lines->count; i = end) {
        end = i + 1;
        if (kind(lines->items[i], lines->items[i]) == 0) continue;
        while (end < lines->count && kind(lines->items[end], lines->items[end - 1])) end++;
        qsort(&lines->items[i], end - i, sizeof(char *), by_text);
    }
}

/* "n2 CLUSTER SETSLOT 5 NODE @n2": the new owner is told first. */
static bool tells_owner(const char *line)
{
    const char *owner = strstr(line, "NODE @");
    return strstr(line, "SETSLOT") && owner && strncmp(line, owner + 6, 2) == 0;
}

/* The same command to one node after the other. */
static uint32_t same_command(const char *line, const char *before)
{
    return !tells_owner(line) && !tells_owner(before) &&
           strcmp(line + strcspn(line, " "), before + strcspn(before, " ")) == 0;
}

/* A node as check lists it (its lines are one here), or as info counts its keys. */
static uint32_t same_list(const char *line, const char *before)
{
    bool node = strstr(line, ": @n") != NULL, keys = strstr(line, " keys | ") != NULL;
    bool node_before = strstr(before, ": @n") != NULL, keys_before = strstr(before, " keys | ");
    bool trouble = strstr(line, "] Node n"), trouble_before = strstr(before, "] Node n");
    bool found = strstr(line, "Found keys"), found_before = strstr(before, "Found keys");
    return (node && node_before) || (keys && keys_before) || (trouble && trouble_before) ||
           (found && found_before);
}

static int by_letter(const void *left, const void *right)
{
    return *(const char *)left - *(const char *)right;
}

/* "Set as importing in: n3,n2" */
static void sort_names(char *line)
{
    char digits[CASE_NODES_MAX];
    char *names = strstr(line, " in: n");
    size_t count = 0;
    if (!starts(line, "Set as ") || !names) return;
    names += strlen(" in: n");
    for (const char *at = names; *at && count < sizeof(digits); at += at[1] ? 3 : 1)
        digits[count++] = *at;
    qsort(digits, count, 1, by_letter);
    for (size_t i = 0; i < count; i++) names[3 * i] = digits[i];
}

/* "M: ..." and the indented lines after it become one line, with \r between them. */
static void join_nodes(Text *text)
{
    Text joined = {0};
    bool in_node = false;
    for (const char *at = text_chars(text); *at;) {
        size_t size = strcspn(at, "\n"), indent = strspn(at, " ");
        bool begins = (at[indent] == 'M' || at[indent] == 'S') && starts(at + indent + 1, ": ");
        bool goes_on = in_node && !begins && indent >= 3 && !starts(at + indent, "Moving");
        if (at != text_chars(text)) text_append(&joined, "%s", goes_on ? "\r" : "\n");
        text_append_bytes(&joined, at, (uint32_t)size);
        in_node = begins || goes_on;
        at += size + (at[size] == '\n');
    }
    text_deinit(text);
    *text = joined;
}

/* --- what differs by chance --- */

void case_sort_keys(Text *text)
{
    Lines lines = {0}, keys = {0};
    split(text, &lines);
    text_clear(text);
    for (uint32_t i = 0; i < lines.count; i++) {
        char *list = strstr(lines.items[i], " MIGRATE ") ? strstr(lines.items[i], " KEYS ") : NULL;
        uint32_t before = keys.count;
        if (list) {
            *list = '\0';
            for (char *key = strtok(list + strlen(" KEYS "), " "); key; key = strtok(NULL, " "))
                array_push(NULL, &keys, key);
        }
        text_append(text, "%s", lines.items[i]);
        if (list) text_append(text, " with %u keys", keys.count - before);
        text_append(text, "\n");
    }
    if (keys.count > 0) qsort(keys.items, keys.count, sizeof(char *), by_text);
    for (uint32_t i = 0; i < keys.count; i++) text_append(text, "migrated %s\n", keys.items[i]);
    array_deinit(NULL, &keys);
    drop(&lines);
}

/* In capitals, but for names of nodes: redis-cli has CLUSTER in both ways. */
static void put_word(const char *word, size_t size, Text *out)
{
    bool is_name = word[0] == '@' || (word[0] == 'n' && isdigit((unsigned char)word[1]));
    for (size_t i = 0; i < size; i++) {
        char letter = is_name ? word[i] : (char)toupper((unsigned char)word[i]);
        text_append_bytes(out, &letter, 1);
    }
}

/* Without what depends on versions and ports: the payload of functions, the port of the bus. */
static void put_command(const char *line, Text *out)
{
    bool is_cluster = strncasecmp(line + strcspn(line, " ") + 1, "CLUSTER ", 8) == 0;
    const char *at = line;
    for (uint32_t number = 0; *at; number++) {
        size_t size = strcspn(at, " ");
        if (number > 0) text_append(out, " ");
        if (is_cluster) put_word(at, size, out);
        else text_append_bytes(out, at, (uint32_t)size);
        if (number == 2 && strncmp(at, "RESTORE", 7) == 0) break;
        if (number == 3 && strstr(line, " MEET ")) break;
        if (number == 3 && strstr(line, " meet ")) break;
        at += size + (at[size] == ' ');
    }
    text_append(out, "\n");
}

/* Dots for seconds; the answer to a question, which a terminal shows and a pipe does not. */
static void put_printed(const char *line, Text *out)
{
    static const char question[] = "(type 'yes' to accept): ";
    const char *rest = strstr(line, question);
    if (*line && line[strspn(line, ".")] == '\0') return;
    if (*line == '\0') return;
    text_append(out, "  | ");
    if (rest) {
        rest += strlen(question);
        text_append_bytes(out, line, (uint32_t)(rest - line));
        text_append(out, "yes\n");
        if (starts(rest, "yes")) rest += 3;
        if (*rest == '\0') return;
        text_append(out, "  | ");
        line = rest;
    }
    for (const char *at = line; *at; at++) {
        if (*at == '\r') text_append(out, "\n  | ");
        else text_append_bytes(out, at, 1);
    }
    text_append(out, "\n");
}

void case_see(const CaseNames *names, const Text *commands, const Text *printed, Text *seen)
{
    Text sent = {0}, told = {0};
    Lines lines = {0};
    put_names(names, text_chars(commands), &sent);
    put_names(names, text_chars(printed), &told);
    text_clear(seen);

    split(&sent, &lines);
    text_clear(&sent);
    for (uint32_t i = 0; i < lines.count; i++) put_command(lines.items[i], &sent);
    drop(&lines);
    split(&sent, &lines);
    sort_rows(&lines, same_command);
    for (uint32_t i = 0; i < lines.count; i++) {
        bool again = i > 0 && strcmp(lines.items[i], lines.items[i - 1]) == 0;
        if (!again)
            text_append(seen, "  %s\n",
                        lines.items[i]); /* until all agree, nobody knows how often */
    }
    drop(&lines);

    join_nodes(&told);
    split(&told, &lines);
    sort_rows(&lines, same_list);
    for (uint32_t i = 0; i < lines.count; i++) {
        sort_names(lines.items[i]);
        put_printed(lines.items[i], seen);
    }
    drop(&lines);
    text_deinit(&sent);
    text_deinit(&told);
}
