/* reports.c -- see reports.h. */
#include "sim/trace/state/reports.h"

#include "sim/base/assert.h"

#include <string.h>

static size_t size_of_rows(uint32_t rows, uint32_t width)
{
    return (size_t)rows * width * sizeof(uint64_t);
}

void reports_deinit(Mem *mem, ReportMatrix *reports)
{
    mem_free(mem, reports->words, size_of_rows(reports->row_capacity, reports->width));
    array_deinit(mem, &reports->row_of);
    *reports = (ReportMatrix){0};
}

void reports_clear(ReportMatrix *reports)
{
    reports->count = reports->row_count = 0;
    array_clear(&reports->row_of);
}

void reports_copy(Mem *mem, ReportMatrix *to, const ReportMatrix *from)
{
    reports_clear(to);
    for (uint32_t reporter = 0; reporter < from->row_of.count; reporter++) {
        const uint64_t *row = reports_row(from, reporter);
        if (row) reports_add_row(mem, to, (NodeId)reporter, row, from->width);
    }
}

/* --- changing --- */

static void reshape(Mem *mem, ReportMatrix *reports, uint32_t capacity, uint32_t width)
{
    uint64_t *words = mem_alloc(mem, size_of_rows(capacity, width));
    for (size_t row = 0; row < reports->row_count; row++) {
        memcpy(words + row * width, reports->words + row * reports->width,
               size_of_rows(1, reports->width));
    }
    mem_free(mem, reports->words, size_of_rows(reports->row_capacity, reports->width));
    reports->words = words;
    reports->row_capacity = capacity;
    reports->width = width;
}

static uint64_t *row_at(const ReportMatrix *reports, NodeId reporter)
{
    return reports->words + (size_t)(reports->row_of.items[reporter] - 1) * reports->width;
}

/* Returns the bit set of the peers that `reporter` reports as failing, after creating it or widening it to `width`
 * words. The matrix grows by a quarter instead of doubling, because failure reports are the largest part of a state. */
static uint64_t *need_row(Mem *mem, ReportMatrix *reports, NodeId reporter, uint32_t width)
{
    SIM_ASSERT(reporter < NODES_MAX);
    while (reports->row_of.count <= reporter) array_push(mem, &reports->row_of, 0);
    bool is_new = reports->row_of.items[reporter] == 0;
    uint32_t capacity = reports->row_capacity;
    if (is_new && reports->row_count == capacity) capacity += capacity / 4 + 4;
    if (width < reports->width) width = reports->width;
    if (capacity > reports->row_capacity || width > reports->width)
        reshape(mem, reports, capacity, width);
    if (is_new) {
        reports->row_of.items[reporter] = (uint16_t)++reports->row_count;
        memset(row_at(reports, reporter), 0, size_of_rows(1, width));
    }
    return row_at(reports, reporter);
}

void reports_add_row(Mem *mem, ReportMatrix *reports, NodeId reporter, const uint64_t *peers,
                     uint32_t word_count)
{
    while (word_count > 0 && peers[word_count - 1] == 0) word_count--;
    if (word_count == 0) return;
    uint64_t *row = need_row(mem, reports, reporter, word_count), present = 0;
    for (uint32_t i = 0; i < word_count; i++) {
        present |= row[i] & peers[i];
        row[i] |= peers[i];
    }
    SIM_ASSERT(present == 0);
    reports->count += bitset_count(peers, word_count);
}

void reports_remove_row(ReportMatrix *reports, NodeId reporter, const uint64_t *peers,
                        uint32_t word_count)
{
    SIM_ASSERT(reports_row(reports, reporter) != NULL);
    SIM_ASSERT(word_count <= reports->width);
    uint64_t *row = row_at(reports, reporter), absent = 0;
    for (uint32_t i = 0; i < word_count; i++) {
        absent |= ~row[i] & peers[i];
        row[i] &= ~peers[i];
    }
    SIM_ASSERT(absent == 0);
    reports->count -= bitset_count(peers, word_count);
}

void reports_add(Mem *mem, ReportMatrix *reports, Report report)
{
    SIM_ASSERT(report.peer < NODES_MAX);
    uint64_t *row = need_row(mem, reports, report.reporter, report.peer / 64u + 1);
    SIM_ASSERT(!bitset_has(row, report.peer));
    bitset_add(row, report.peer);
    reports->count++;
}

void reports_remove(ReportMatrix *reports, Report report)
{
    SIM_ASSERT(reports_has(reports, report));
    bitset_remove(row_at(reports, report.reporter), report.peer);
    reports->count--;
}

/* --- queries --- */

uint32_t reports_count_about(const ReportMatrix *reports, NodeId peer)
{
    uint32_t count = 0;
    if (peer / 64u >= reports->width) return 0;
    for (size_t row = 0; row < reports->row_count; row++)
        count += bitset_has(reports->words + row * reports->width, peer);
    return count;
}

void reports_subjects(const ReportMatrix *reports, NodeSet *peers)
{
    memset(peers->words, 0, size_of_rows(1, reports->width));
    for (size_t row = 0; row < reports->row_count; row++) {
        for (uint32_t i = 0; i < reports->width; i++)
            peers->words[i] |= reports->words[row * reports->width + i];
    }
    peers->word_count = reports->width;
    while (peers->word_count > 0 && peers->words[peers->word_count - 1] == 0) peers->word_count--;
}

bool reports_next(const ReportMatrix *reports, Report *report)
{
    bool is_start = report->reporter == NODE_NONE;
    uint32_t bits = reports->width * 64, from = is_start ? 0 : report->peer + 1u;
    for (uint32_t i = is_start ? 0 : report->reporter; i < reports->row_of.count; i++, from = 0) {
        const uint64_t *row = reports_row(reports, i);
        uint32_t peer = row ? bitset_next(row, bits, from) : bits;
        if (peer == bits) continue;
        *report = (Report){(NodeId)peer, (NodeId)i};
        return true;
    }
    return false;
}

bool reports_find_extra(const ReportMatrix *a, const ReportMatrix *b, Report *extra)
{
    for (uint32_t reporter = 0; reporter < a->row_of.count; reporter++) {
        const uint64_t *row = reports_row(a, reporter), *other = reports_row(b, reporter);
        for (uint32_t i = 0; row && i < a->width; i++) {
            uint64_t only = row[i] & ~(other && i < b->width ? other[i] : 0);
            if (only == 0) continue;
            uint32_t peer = i * 64 + (uint32_t)__builtin_ctzll(only);
            *extra = (Report){(NodeId)peer, (NodeId)reporter};
            return true;
        }
    }
    return false;
}

/* --- in a keyframe: the set of reporters, then the set of each; an empty one repeats the set before it --- */

static bool is_empty(const uint64_t *row, uint32_t width)
{
    return !row || bitset_next(row, width * 64, 0) == width * 64;
}

static void put_set(const uint64_t *words, uint32_t word_count, Text *scratch, ByteWriter *out)
{
    text_clear(scratch);
    nodeset_encode(words, word_count, scratch);
    bytes_put_text(out, text_chars(scratch), scratch->size);
}

void reports_encode(const ReportMatrix *reports, ByteWriter *out)
{
    uint64_t reporters[BITSET_WORDS(NODES_MAX)] = {0};
    Text scratch = {0};
    for (uint32_t i = 0; i < reports->row_of.count; i++) {
        if (!is_empty(reports_row(reports, i), reports->width)) bitset_add(reporters, i);
    }
    put_set(reporters, BITSET_WORDS(reports->row_of.count), &scratch, out);
    const uint64_t *previous = NULL;
    for (uint32_t i = 0; i < reports->row_of.count; i++) {
        if (!bitset_has(reporters, i)) continue;
        const uint64_t *row = reports_row(reports, i);
        bool repeats = previous && memcmp(previous, row, size_of_rows(1, reports->width)) == 0;
        if (repeats) bytes_put_varint(out, 0);
        else put_set(row, reports->width, &scratch, out);
        previous = row;
    }
    text_deinit(&scratch);
}

/* Decodes a set of nodes into *set. An empty encoding repeats the previous set, so it leaves *set unchanged. */
static void get_set(ByteReader *reader, uint32_t node_count, NodeSet *set)
{
    TraceText bytes;
    bytes.chars = bytes_get_text(reader, &bytes.size);
    if (bytes.size > 0 && !nodeset_decode(bytes, node_count, set)) reader->failed = true;
    if (set->word_count == 0) reader->failed = true;
}

void reports_decode(ByteReader *reader, uint32_t node_count, Mem *mem, ReportMatrix *reports)
{
    NodeSet reporters = {0}, peers = {0};
    get_set(reader, node_count, &reporters);
    for (NodeId i = nodeset_next(&reporters, 0); i != NODE_NONE;
         i = nodeset_next(&reporters, i + 1u)) {
        get_set(reader, node_count, &peers);
        if (reader->failed) return;
        reports_add_row(mem, reports, i, peers.words, peers.word_count);
    }
}

void reports_decode_list(ByteReader *reader, uint32_t node_count, Mem *mem, ReportMatrix *reports)
{
    uint64_t peer = 0;
    for (uint64_t left = bytes_get_varint(reader); left > 0 && !reader->failed; left--) {
        uint64_t gap = bytes_get_varint(reader), reporter = bytes_get_varint(reader);
        peer += gap;
        Report report = {(NodeId)peer, (NodeId)reporter};
        bool is_defined = gap < node_count && peer < node_count && reporter < node_count;
        if (!is_defined || reports_has(reports, report)) reader->failed = true;
        else reports_add(mem, reports, report);
    }
}
