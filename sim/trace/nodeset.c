/* nodeset.c -- This file encodes a set of nodes (nodeset.h) as LEB128 numbers, of which the first selects the form:
 *     0      a bitmap: the number of leading zero bytes left out, then the other bytes, lowest bit first
 *     else   runs of consecutive members: 1 + 2 * gap for a single member, or 2 + 2 * gap and then length - 2.
 *            The gap is the number of non-members before the run. */
#include "sim/trace/nodeset.h"

#include "sim/base/assert.h"
#include "sim/trace/file/codec.h"

#include <string.h>

#define FORM_BITMAP 0
#define RUN_MAX     (2 * VARINT16_MAX) /* bytes of one encoded run of consecutive members */

static_assert(2 + 2 * NODES_MAX <= UINT16_MAX, "the code of a gap has 16 bits");

/* --- encoding --- */

static uint8_t *put_run(uint8_t *at, uint32_t gap, uint32_t length)
{
    if (length == 1) return varint16_put(at, (uint16_t)(1 + 2 * gap));
    return varint16_put(varint16_put(at, (uint16_t)(2 + 2 * gap)), (uint16_t)(length - 2));
}

/* Writes the set as runs of consecutive members, and returns the end of the output. Stops once it passes `limit`. */
static uint8_t *put_runs(uint8_t *at, const uint8_t *limit, const uint64_t *words,
                         uint32_t word_count, uint32_t first_word)
{
    uint32_t start = 0, end = 0;
    uint64_t is_in_run = 0;
    for (uint32_t i = first_word; i < word_count; i++) {
        uint64_t edges = words[i] ^ (words[i] << 1 | is_in_run);
        for (; edges != 0; edges &= edges - 1, is_in_run ^= 1) {
            uint32_t edge = 64 * i + (uint32_t)__builtin_ctzll(edges);
            if (!is_in_run) {
                start = edge;
                continue;
            }
            at = put_run(at, start - end, edge - start);
            end = edge;
            if (at > limit) return at;
        }
    }
    return is_in_run ? put_run(at, start - end, 64 * word_count - start) : at;
}

static uint8_t *put_bitmap(uint8_t *at, const uint64_t *words, uint32_t first, uint32_t end)
{
    *at++ = FORM_BITMAP;
    at = varint16_put(at, (uint16_t)first);
    for (uint32_t i = first; i < end; i++) *at++ = (uint8_t)(words[i / 8] >> i % 8 * 8);
    return at;
}

void nodeset_encode(const uint64_t *words, uint32_t word_count, Text *out)
{
    while (word_count > 0 && words[word_count - 1] == 0) word_count--;
    if (word_count == 0) return;
    SIM_ASSERT(word_count <= BITSET_WORDS(NODES_MAX));

    uint32_t bits = word_count * 64, lowest = bitset_next(words, bits, 0);
    uint32_t highest = bits - 1 - (uint32_t)__builtin_clzll(words[word_count - 1]);
    uint32_t first = lowest / 8, end = highest / 8 + 1, bitmap_size = 2 + end - first;
    uint8_t *start = (uint8_t *)text_room(out, bitmap_size + RUN_MAX);
    uint8_t *at = put_runs(start, start + bitmap_size, words, word_count, lowest / 64);
    if (at > start + bitmap_size) at = put_bitmap(start, words, first, end);
    text_wrote(out, (uint32_t)(at - start));
}

void nodeset_encode_one(NodeId node, Text *out)
{
    SIM_ASSERT(node < NODES_MAX);
    uint8_t *start = (uint8_t *)text_room(out, RUN_MAX);
    text_wrote(out, (uint32_t)(put_run(start, node, 1) - start));
}

/* --- decoding --- */

/* Extends the set with zero words until it covers bit `end - 1`. */
static void extend(NodeSet *set, uint32_t end)
{
    while (set->word_count < BITSET_WORDS(end)) set->words[set->word_count++] = 0;
}

static bool get_runs(CodecReader *reader, uint32_t node_count, NodeSet *set)
{
    for (uint64_t end = 0; reader->at < reader->end;) {
        uint64_t code = codec_get_varint(reader);
        uint64_t more = code % 2 == 0 ? codec_get_varint(reader) : 0;
        if (reader->problem || code == 0 || code > 2u * NODES_MAX || more > NODES_MAX) return false;
        uint64_t start = end + (code - 1) / 2;
        end = start + (code % 2 == 0 ? more + 2 : 1);
        if (end > node_count) return false;
        extend(set, (uint32_t)end);
        if (code % 2 == 0) bitset_add_range(set->words, (uint32_t)start, (uint32_t)end);
        else bitset_add(set->words, (uint32_t)start);
    }
    return true;
}

static bool get_bitmap(CodecReader *reader, uint32_t node_count, NodeSet *set)
{
    uint64_t first = codec_get_varint(reader), size = (uint64_t)(reader->end - reader->at);
    if (reader->problem || first > NODES_MAX || size == 0 || reader->end[-1] == 0) return false;
    uint64_t end = (first + size - 1) * 8 + 32 - (uint32_t)__builtin_clz(reader->end[-1]);
    if (end > node_count) return false;
    extend(set, (uint32_t)end);
    for (uint64_t i = first; i < first + size; i++)
        set->words[i / 8] |= (uint64_t)*reader->at++ << i % 8 * 8;
    return true;
}

bool nodeset_decode(TraceText bytes, uint32_t node_count, NodeSet *set)
{
    SIM_ASSERT(node_count <= NODES_MAX);
    set->word_count = 0;
    if (bytes.size == 0) return true;
    const uint8_t *start = (const uint8_t *)bytes.chars;
    CodecReader reader = {.at = start, .end = start + bytes.size};
    if (*start != FORM_BITMAP) return get_runs(&reader, node_count, set);
    reader.at++;
    return get_bitmap(&reader, node_count, set);
}

/* --- members --- */

void nodeset_of_one(NodeSet *set, NodeId node)
{
    SIM_ASSERT(node < NODES_MAX);
    set->word_count = 0;
    extend(set, node + 1u);
    bitset_add(set->words, node);
}

NodeId nodeset_next(const NodeSet *set, uint32_t from)
{
    uint32_t bits = set->word_count * 64, next = bitset_next(set->words, bits, from);
    return next < bits ? (NodeId)next : NODE_NONE;
}
