/* part.c -- finds the beats of a part in the trace of a lesson; see part.h. */
#include "viz/course/part.h"

#include "sim/base/text/text.h"
#include "sim/base/text/utf8.h"
#include "sim/trace/record.h"
#include "viz/course/case_fold.h"

#include <ctype.h>
#include <string.h>
#include <utf8proc.h>

bool part_is_whole(const Part *part)
{
    return !part->from[0] && !part->to[0];
}

/* Markup and spaces are not compared, because a person copies the words from the screen. */
static bool is_ignored(char c)
{
    return c != '\0' && strchr("*`\\ \n", c) != NULL;
}

static bool begins_with(TraceText text, const char *words)
{
    for (uint32_t at = 0; *words; words++) {
        if (is_ignored(*words)) continue;
        while (at < text.size && is_ignored(text.chars[at])) at++;
        if (at == text.size ||
            tolower((unsigned char)text.chars[at++]) != tolower((unsigned char)*words))
            return false;
    }
    return true;
}

/* Spaces, quotation marks, and all that people type as an apostrophe. */
static bool is_variable(int32_t code)
{
    utf8proc_category_t category = utf8proc_category(code);
    return category == UTF8PROC_CATEGORY_CC || category == UTF8PROC_CATEGORY_ZS ||
           category == UTF8PROC_CATEGORY_PI || category == UTF8PROC_CATEGORY_PF || code == '"' ||
           code == '\'' || code == 0xB4 || code == 0x2BC || code == 0x201A || code == 0x201E ||
           code == 0x2032;
}

/* Appends a form of the text that does not depend on its case, or on how its accents, dashes and quotes are encoded. */
static void fold(TraceText text, Text *out)
{
    Text kept = {0};
    for (uint32_t at = 0, size; at < text.size; at += size + (size == 0)) {
        uint32_t code;
        size = utf8_decode((Slice){text.chars, text.size}, at, &code);
        if (size == 0 || is_variable((int32_t)code)) continue;
        bool is_dash = utf8proc_category((int32_t)code) == UTF8PROC_CATEGORY_PD || code == 0x2212;
        text_append_bytes(&kept, is_dash ? "-" : text.chars + at, is_dash ? 1 : size);
    }
    case_fold_append(text_chars(&kept), out);
    text_deinit(&kept);
}

static bool begins_with_folded(TraceText text, const char *words)
{
    Text beat = {0}, wanted = {0};
    fold(text, &beat);
    fold(trace_text(words), &wanted);
    bool begins = begins_with(trace_text(text_chars(&beat)), text_chars(&wanted));
    text_deinit(&beat);
    text_deinit(&wanted);
    return begins;
}

typedef bool BeatMatcher(TraceText text, const char *words);

/* A sentence of a released lesson that has since been reworded or removed. */
typedef struct Alias {
    const char *released;
    const char *successor; /* the opening words of the beat that the sentence selects now */
} Alias;

static const Alias aliases[] = {
#include "viz/course/aliases.def"
};

static bool is_quoted(TraceText text, const char *words, BeatMatcher *matches)
{
    for (size_t i = 0; i < ARRAY_LENGTH(aliases); i++) {
        if (begins_with(text, aliases[i].successor) &&
            matches(trace_text(aliases[i].released), words))
            return true;
    }
    return matches(text, words);
}

static TraceText text_of(const TraceRecord *record)
{
    if (record->type == TRACE_SAY) return record->u.SAY.text;
    if (record->type == TRACE_PREDICT) return record->u.PREDICT.question;
    return record->type == TRACE_TURN ? record->u.TURN.goal : (TraceText){"", 0};
}

/* A verdict that follows the last beat belongs to the part, so that its question is not left open. */
static void take_beat(Part *part, const TraceRecord *record, BeatMatcher *matches)
{
    if (part->has_last && record->type != TRACE_OUTCOME) {
        part->end = record->seq;
        return;
    }
    part->last = part->scan.count - 1;
    if (!part->has_begun && is_quoted(text_of(record), part->from, matches)) {
        part->has_begun = true;
        part->first = part->last;
        part->begin = record->seq;
    }
    part->has_last |=
        part->has_begun && part->to[0] && is_quoted(text_of(record), part->to, matches);
}

static bool read_beats(Part *part, const Trace *trace, BeatMatcher *matches)
{
    while (part->end == 0 && part->seq < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++part->seq, &record);
        if (beat_scan_take(&part->scan, trace, &record) && part->scan.open > 0)
            take_beat(part, &record, matches);
    }
    return part->end > 0;
}

bool part_read(Part *part, const Trace *trace)
{
    return read_beats(part, trace, begins_with);
}

static bool find_beats(Part *part, const Trace *trace, BeatMatcher *matches)
{
    if (!read_beats(part, trace, matches)) part->end = part->seq + 1;
    return part_is_whole(part) || (part->has_begun && (part->has_last || !part->to[0]));
}

/* A beat that is spelt like the words takes precedence over an earlier one that only resembles them. */
bool part_finish(Part *part, const Trace *trace, Error *err)
{
    if (find_beats(part, trace, begins_with)) return true;
    *part = (Part){.from = part->from, .to = part->to};
    if (find_beats(part, trace, begins_with_folded)) return true;
    return error_set(
        err, "no %sbeat of the lesson begins with \"%s\"; copy the first words of its sentence",
        part->has_begun && part->from[0] ? "later " : "",
        part->has_begun || !part->from[0] ? part->to : part->from);
}

bool part_has_record(const Part *part, uint64_t seq)
{
    return part_is_whole(part) ||
           (part->has_begun && seq >= part->begin && (part->end == 0 || seq < part->end));
}

bool parts_have_record(const void *parts, uint64_t seq)
{
    const Parts *list = parts;
    for (uint32_t i = 0; i < list->count; i++) {
        if (part_has_record(&list->items[i], seq)) return true;
    }
    return false;
}
