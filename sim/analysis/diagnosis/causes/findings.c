/* findings.c -- This file keeps the causes of a diagnosis, and formats the names and numbers in their sentences. */
#include "sim/analysis/diagnosis/causes/findings.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define SAME_KIND_MAX 3
#define NAMES_MAX     3
#define SENTENCE_SIZE 512

Cause *findings_add(Findings *findings, CauseKind kind, unsigned weight, const Nodes *nodes,
                    const char *format, ...)
{
    Diagnosis *out = findings->out;
    const Member *members = findings->survey->nodes;
    out->needs_repair |= (weight & LASTS) != 0;
    findings->has_obstacle |= weight == (LASTS | DECISIVE);
    array_push(NULL, &out->causes,
               (Cause){.kind = kind,
                       .is_decisive = (weight & DECISIVE) != 0,
                       .lasts = (weight & LASTS) != 0});
    Cause *cause = &out->causes.items[out->causes.count - 1];
    for (uint32_t i = 0; nodes && i < nodes->count; i++) {
        /* A node that exists only as a line in another node's nodes.conf has no host to name. */
        bool is_absent =
            findings->survey->input->state.nodes.items[nodes->items[i]].origin == NODE_ABSENT;
        if (!is_absent) array_push(NULL, &cause->hosts, members[nodes->items[i]].host);
    }

    char sentence[SENTENCE_SIZE];
    va_list args;
    va_start(args, format);
    vsnprintf(sentence, sizeof(sentence), format, args);
    va_end(args);
    text_append(&cause->text, "%s", sentence);
    return cause;
}

bool diagnosis_has(const Diagnosis *diagnosis, CauseKind kind)
{
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        if (diagnosis->causes.items[i].kind == kind) return true;
    }
    return false;
}

Cause *diagnosis_find_about(const Diagnosis *diagnosis, CauseKind kind, HostId host)
{
    for (uint32_t i = 0; i < diagnosis->causes.count; i++) {
        Cause *cause = &diagnosis->causes.items[i];
        if (cause->kind != kind && kind != CAUSE_KIND_COUNT) continue;
        for (uint32_t k = 0; k < cause->hosts.count; k++) {
            if (host == HOST_NONE || cause->hosts.items[k] == host) return cause;
        }
    }
    return NULL;
}

unsigned findings_weight(const Findings *findings, const Nodes *nodes)
{
    for (EACH_NODE(node, nodes)) {
        if (bitset_has(findings->involved, node)) return DECISIVE;
    }
    return 0;
}

void cause_deinit(Cause *cause)
{
    array_deinit(NULL, &cause->hosts);
    text_deinit(&cause->text);
    text_deinit(&cause->brief);
    text_deinit(&cause->defect_text);
}

static void complete_brief(Cause *cause)
{
    const char *text = text_chars(&cause->text), *stop = strstr(text, ". ");
    if (cause->brief.size == 0)
        text_append_bytes(&cause->brief, text,
                          stop ? (uint32_t)(stop + 1 - text) : cause->text.size);
}

void findings_sort(Findings *findings)
{
    Diagnosis *out = findings->out;
    for (uint32_t i = 0; i < out->causes.count; i++) complete_brief(&out->causes.items[i]);
    Cause *sorted = mem_alloc(NULL, out->causes.capacity * sizeof(*sorted));
    uint32_t count = 0;
    for (uint32_t rank = 0; rank < 4 * CAUSE_KIND_COUNT; rank++) {
        for (EACH_CAUSE(cause, out)) {
            uint32_t group = cause->has_last_copy ? 0
                             : cause->is_decisive ? 1u + cause->is_later
                                                  : 3;
            if (cause->kind + group * CAUSE_KIND_COUNT == rank) sorted[count++] = *cause;
        }
    }
    mem_free(NULL, out->causes.items, out->causes.capacity * sizeof(*sorted));
    out->causes.items = sorted;
}

/* Appends `subject` to cause->hosts, to stand for a similar cause that is omitted to keep the diagnosis short. No host
 * is listed twice. */
static void add_subject(Cause *cause, HostId subject)
{
    for (uint32_t i = 0; i < cause->hosts.count; i++) {
        if (cause->hosts.items[i] != subject) continue;
        if (i == 0 || i + cause->more >= cause->hosts.count) return;
        array_remove(&cause->hosts, i);
        break;
    }
    array_push(NULL, &cause->hosts, subject);
    cause->more++;
}

void diagnosis_shorten(Diagnosis *diagnosis)
{
    Cause *causes = diagnosis->causes.items;
    uint32_t count = diagnosis->causes.count, kept = 0;
    for (uint32_t first = 0, end = 0; first < count; first = end) {
        while (end < count && causes[end].kind == causes[first].kind &&
               causes[end].is_decisive == causes[first].is_decisive)
            end++;
        uint32_t shown = end - first < SAME_KIND_MAX ? end : first + SAME_KIND_MAX;
        for (uint32_t i = first; i < shown; i++) causes[kept++] = causes[i];
        Cause *last = &causes[kept - 1];
        if (end > shown) text_append(&last->text, " (And %u more.)", end - shown);
        for (uint32_t i = shown; i < end; i++) {
            if (causes[i].hosts.count > 0) add_subject(last, causes[i].hosts.items[0]);
            cause_deinit(&causes[i]);
        }
    }
    diagnosis->causes.count = kept;
}

/* --- parts of sentences --- */

Words words_format(const char *format, ...)
{
    Words words;
    va_list args;
    va_start(args, format);
    vsnprintf(words.chars, sizeof(words.chars), format, args);
    va_end(args);
    return words;
}

Words words_host(const Survey *survey, HostId host)
{
    const HostState *state = input_host(survey->input, host);
    return words_format("*%.*s*", (int)sizeof(state->name), state->name);
}

Words words_node(const Survey *survey, NodeId node)
{
    const NodeState *state = &survey->input->state.nodes.items[node];
    if (state->origin != NODE_ABSENT) return words_host(survey, survey->nodes[node].host);
    return words_format("node %.8s", state->id);
}

static Words join_names(const Survey *survey, const uint16_t *ids, uint32_t count,
                        Words (*name_of_id)(const Survey *, uint16_t))
{
    Words words = {{0}};
    uint32_t named = count <= NAMES_MAX ? count : NAMES_MAX - 1;
    for (uint32_t i = 0; i < named; i++) {
        const char *separator = i == 0 ? "" : i + 1 == count ? " and " : ", ";
        words = words_format("%s%s%s", words.chars, separator, name_of_id(survey, ids[i]).chars);
    }
    return named < count ? words_format("%s and %u more", words.chars, count - named) : words;
}

Words words_hosts(const Survey *survey, const Hosts *hosts)
{
    return join_names(survey, hosts->items, hosts->count, words_host);
}

Words words_nodes(const Survey *survey, const Nodes *nodes)
{
    return join_names(survey, nodes->items, nodes->count, words_node);
}

Words words_number(uint32_t number)
{
    static const char *const small[] = {"none", "one", "two",   "three", "four",
                                        "five", "six", "seven", "eight", "nine"};
    if (number < ARRAY_LENGTH(small)) return words_format("%s", small[number]);
    return words_format("%u", number);
}

Words words_capital(Words words)
{
    if (words.chars[0] >= 'a' && words.chars[0] <= 'z') words.chars[0] -= 'a' - 'A';
    return words;
}

Words words_slots(const uint64_t *slots)
{
    uint32_t count = bitset_count(slots, SLOT_WORDS), first = bitset_next(slots, SLOT_COUNT, 0);
    if (count == 1) return words_format("slot %u", first);
    if (count > 0 && bitset_next_clear(slots, SLOT_COUNT, first) == first + count)
        return words_format("slots %u-%u", first, first + count - 1);
    return words_format("%u slots", count);
}
