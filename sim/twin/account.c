/* account.c -- see account.h. */
#include "sim/twin/account.h"

#include "sim/base/text/quote.h"
#include "sim/twin/view.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define WIDTH        112
#define RANGES_SHOWN 8 /* the ranges of line numbers that the report lists for one input file */
#define FILES_SHOWN  6

/* --- collecting --- */

static TwinNote *find_note(Twin *twin, TwinNoteKind kind, const char *topic)
{
    for (uint32_t i = twin->notes.count; i-- > 0;) {
        TwinNote *note = &twin->notes.items[i];
        if (note->kind == kind && strcmp(text_chars(&note->topic), topic) == 0) return note;
    }
    TwinNote note = {.kind = kind};
    text_append(&note.topic, "%s", topic);
    array_push(NULL, &twin->notes, note);
    return &twin->notes.items[twin->notes.count - 1];
}

static void add_name(TwinNote *note, const char *name)
{
    Text entry = {0};
    text_append(&entry, ", %s,", name);
    if (note->names.size == 0) text_append(&note->names, ",");
    if (!strstr(text_chars(&note->names), text_chars(&entry)))
        text_append(&note->names, " %s,", name);
    text_deinit(&entry);
}

void account_cite(Twin *twin, TwinNoteKind kind, TwinPlace place, const char *topic,
                  const char *name)
{
    TwinNote *note = find_note(twin, kind, topic);
    if (name) add_name(note, name);
    if (place.first == 0) return;
    if (note->places.count > 0) {
        TwinPlace *last = &note->places.items[note->places.count - 1];
        bool continues = last->file == place.file && last->view == place.view &&
                         last->first <= place.first && place.first <= last->last + 1;
        if (continues && place.last > last->last) last->last = place.last;
        if (continues) return;
    }
    array_push(NULL, &note->places, place);
}

void account_routine(Twin *twin, const char *name)
{
    TwinNote *note = find_note(twin, TWIN_TAKEN, "also read");
    note->is_routine = true;
    add_name(note, name);
}

void account_ignore(Twin *twin, TwinPlace place, const char *topic)
{
    account_cite(twin, TWIN_UNUSED, place, topic, NULL);
    find_note(twin, TWIN_UNUSED, topic)->is_routine = true;
}

void account_cite_diagnostic(Twin *twin, TwinPlace place, const char *topic, const char *name)
{
    account_cite(twin, TWIN_UNUSED, place, topic, name);
    find_note(twin, TWIN_UNUSED, topic)->is_diagnostic = true;
}

void twin_note(Twin *twin, TwinNoteKind kind, const char *format, ...)
{
    Error sentence;
    va_list args;
    va_start(args, format);
    error_vset(&sentence, format, args);
    va_end(args);
    find_note(twin, kind, sentence.text);
}

static void append_nodes(const TwinSet *nodes, Text *out)
{
    const char *separator = "";
    for (uint32_t first = bitset_next(nodes->bits, TWIN_NODES_MAX, 0); first < TWIN_NODES_MAX;) {
        uint32_t end = bitset_next_clear(nodes->bits, TWIN_NODES_MAX, first);
        text_append(out, "%sn%" PRIu32, separator, first + 1);
        if (end > first + 1) text_append(out, "%sn%" PRIu32, end > first + 2 ? "-" : ", ", end);
        separator = ", ";
        first = end < TWIN_NODES_MAX ? bitset_next(nodes->bits, TWIN_NODES_MAX, end) : end;
    }
}

static bool is_empty(const TwinSet *nodes)
{
    return bitset_count(nodes->bits, ARRAY_LENGTH(nodes->bits)) == 0;
}

void account_nodes(Twin *twin, TwinNoteKind kind, const char *before, const TwinSet *nodes,
                   const char *after)
{
    Text sentence = {0};
    if (is_empty(nodes)) return;
    text_append(&sentence, "%s", before);
    append_nodes(nodes, &sentence);
    text_append(&sentence, "%s", after);
    find_note(twin, kind, text_chars(&sentence));
    text_deinit(&sentence);
}

void account_deinit(Twin *twin)
{
    for (uint32_t i = 0; i < twin->notes.count; i++) {
        TwinNote *note = &twin->notes.items[i];
        text_deinit(&note->topic);
        text_deinit(&note->names);
        array_deinit(NULL, &note->places);
    }
    array_deinit(NULL, &twin->notes);
}

/* --- places --- */

static int compare_places(const void *a, const void *b)
{
    const TwinPlace *left = a, *right = b;
    if (left->file != right->file) return left->file < right->file ? -1 : 1;
    return (left->first > right->first) - (left->first < right->first);
}

/* Sorts the ranges of input lines, and merges those that touch or overlap. Returns how many are left. */
static uint32_t join_places(TwinPlace *places, uint32_t count)
{
    uint32_t kept = 0;
    qsort(places, count, sizeof(*places), compare_places);
    for (uint32_t i = 0; i < count; i++) {
        TwinPlace *last = kept > 0 ? &places[kept - 1] : NULL;
        if (!last || last->file != places[i].file || places[i].first > last->last + 1)
            places[kept++] = places[i];
        else if (places[i].last > last->last) last->last = places[i].last;
    }
    return kept;
}

/* Appends ranges of input lines, such as ", lines 3-5, 9". All ranges must be in the same file. */
static void append_lines(const TwinPlace *places, uint32_t count, Text *out)
{
    uint32_t shown = count <= RANGES_SHOWN + 2 ? count : RANGES_SHOWN, more = 0;
    text_append(out, count == 1 && places[0].first == places[0].last ? ", line" : ", lines");
    for (uint32_t i = 0; i < shown; i++) {
        text_append(out, "%s %" PRIu32, i > 0 ? "," : "", places[i].first);
        if (places[i].last > places[i].first) text_append(out, "-%" PRIu32, places[i].last);
    }
    for (uint32_t i = shown; i < count; i++) more += places[i].last - places[i].first + 1;
    if (more > 0)
        text_append(out, " and %" PRIu32 " more up to %" PRIu32, more, places[count - 1].last);
}

static void append_places(const Twin *twin, const TwinNote *note, Text *out)
{
    size_t size = note->places.count * sizeof(TwinPlace);
    TwinPlace *places = mem_alloc(NULL, size);
    memcpy(places, note->places.items, size);
    uint32_t count = join_places(places, note->places.count), files = 0;
    for (uint32_t first = 0, end = 0; first < count; first = end) {
        while (end < count && places[end].file == places[first].file) end++;
        uint32_t file = places[first].file;
        if ((file == 0 && twin->is_live) || ++files > FILES_SHOWN) continue;
        text_append(out, files == 1 ? " (" : "; ");
        if (twin->is_hidden) text_append(out, "file %" PRIu32, file + 1);
        else text_append(out, "%s", text_chars(&twin->files.items[file]));
        if (note->kind != TWIN_TAKEN) append_lines(places + first, end - first, out);
    }
    if (files > FILES_SHOWN) text_append(out, "; in %" PRIu32 " files in all", files);
    if (files > 0) text_append(out, ")");
    mem_free(NULL, places, size);
}

/* --- printing --- */

/* Appends text for the user. If the twin is anonymized, the IDs, addresses and names in it become "(hidden)". */
static void append_public(const Twin *twin, Slice text, Text *out)
{
    bool is_hiding = false;
    for (uint32_t i = 0; i < text.size; i++) {
        char c = text.chars[i];
        if (c == '\x01' && twin->is_hidden) text_append(out, "(hidden)");
        if (c == '\x01' || c == '\x02') is_hiding = c == '\x01' && twin->is_hidden;
        else if (!is_hiding) text_append_bytes(out, &c, 1);
    }
}

static void append_note(const Twin *twin, const TwinNote *note, Text *out)
{
    TwinSet nodes = {{0}};
    append_public(twin, slice_of(text_chars(&note->topic)), out);
    for (uint32_t i = 0; i < note->places.count; i++) {
        uint32_t view = note->places.items[i].view;
        uint32_t node = view == TWIN_NO_VIEW ? TWIN_NO_NODE : twin->views.items[view].node;
        if (node != TWIN_NO_NODE) bitset_add(nodes.bits, node);
    }
    if (!is_empty(&nodes)) text_append(out, " of ");
    append_nodes(&nodes, out);
    bool has_private_names = note->names.size > 0 && note->names.chars[2] == '\x01';
    if (note->names.size > 0 && !(twin->is_hidden && has_private_names)) {
        text_append(out, ":");
        append_public(twin, (Slice){note->names.chars + 1, note->names.size - 2}, out);
    }
    if (note->places.count > 0) append_places(twin, note, out);
}

/* Appends the text indented and wrapped at WIDTH. Each line of `text` must end with a line feed. */
static void append_wrapped(const char *text, Text *out)
{
    for (const char *indent = "  "; *text != '\0';) {
        size_t size = strcspn(text, " \n"), room = WIDTH - strlen(indent);
        while (text[size] == ' ' && size + 1 + strcspn(text + size + 1, " \n") <= room)
            size += 1 + strcspn(text + size + 1, " \n");
        text_append(out, "%s%.*s\n", indent, (int)size, text);
        indent = text[size] == ' ' ? "    " : "  ";
        text += size + 1;
    }
}

typedef enum NotePurpose { NOTES_FOR_TWIN, NOTES_FOR_DIAGNOSIS } NotePurpose;

static void append_notes(const Twin *twin, TwinNoteKind kind, NotePurpose purpose, Text *out)
{
    uint32_t count = purpose == NOTES_FOR_TWIN ? twin->notes.count : twin->reading_notes;
    Text sentence = {0};
    for (uint32_t i = 0; i < 2 * count; i++) {
        const TwinNote *note = &twin->notes.items[i < count ? i : i - count];
        if (note->kind != kind || note->is_routine != (i >= count)) continue;
        if (purpose == NOTES_FOR_DIAGNOSIS && note->is_diagnostic) continue;
        text_clear(&sentence);
        append_note(twin, note, &sentence);
        quote_terminal(out, slice_of(text_chars(&sentence)), TERMINAL_LINE);
        text_append(out, "\n");
    }
    text_deinit(&sentence);
}

void twin_notes(const Twin *twin, TwinNoteKind kind, Text *out)
{
    append_notes(twin, kind, NOTES_FOR_TWIN, out);
}

void twin_unread_notes(const Twin *twin, Text *out)
{
    append_notes(twin, TWIN_UNUSED, NOTES_FOR_DIAGNOSIS, out);
}

void twin_account(const Twin *twin, Text *out)
{
    static const char *const headings[] = {
        [TWIN_TAKEN] = "Taken", [TWIN_ASSUMED] = "Assumed", [TWIN_UNUSED] = "Not used"};
    for (TwinNoteKind kind = TWIN_TAKEN; kind <= TWIN_UNUSED; kind++) {
        Text notes = {0};
        twin_notes(twin, kind, &notes);
        text_append(out, "%s:%s\n", headings[kind], notes.size > 0 ? "" : " nothing");
        append_wrapped(text_chars(&notes), out);
        text_deinit(&notes);
    }
}
