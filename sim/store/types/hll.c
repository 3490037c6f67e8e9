/* hll.c -- see hll.h. */
#include "sim/store/types/hll.h"

#include <math.h>
#include <string.h>

#define HEADER          16 /* "HYLL", the encoding, three bytes of 0, the estimate in eight */
#define ENCODING_AT     4
#define ESTIMATE_AT     8
#define FORGOTTEN       0x80 /* in the last byte of the estimate */
#define DENSE           0
#define SPARSE          1
#define INDEX_BITS      14 /* of the hash */
#define NUMBER_BITS     50 /* the others */
#define DENSE_BITS      6
#define DENSE_SIZE      (HEADER + HLL_REGISTERS * DENSE_BITS / 8)
#define SPARSE_MAX      3000 /* bytes: hll-sparse-max-bytes */
#define RUN_NUMBER_MAX  32
#define RUN_LENGTH_MAX  4 /* of registers that are not 0 */
#define ZERO_LENGTH_MAX 64

bool hll_is(Slice bytes)
{
    if (bytes.size < HEADER || memcmp(bytes.chars, "HYLL", 4) != 0) return false;
    uint8_t encoding = (uint8_t)bytes.chars[ENCODING_AT];
    return encoding == SPARSE || (encoding == DENSE && bytes.size == DENSE_SIZE);
}

bool hll_is_dense(Slice bytes)
{
    return bytes.chars[ENCODING_AT] == DENSE;
}

/* --- the last estimate --- */

bool hll_kept(Slice bytes, uint64_t *estimate)
{
    *estimate = 0;
    for (uint32_t i = 0; i < 8; i++)
        *estimate |= (uint64_t)(uint8_t)bytes.chars[ESTIMATE_AT + i] << (8 * i);
    return *estimate >> 63 == 0;
}

void hll_keep(Blob *hll, uint64_t estimate)
{
    for (uint32_t i = 0; i < 8; i++) hll->chars[ESTIMATE_AT + i] = (char)(estimate >> (8 * i));
}

void hll_forget(Blob *hll)
{
    hll->chars[ESTIMATE_AT + 7] = (char)((uint8_t)hll->chars[ESTIMATE_AT + 7] | FORGOTTEN);
}

/* --- dense: registers of 6 bits, the lowest bits first --- */

static uint8_t dense_register(const char *registers, uint32_t index)
{
    uint32_t bit = index * DENSE_BITS, at = bit / 8, shift = bit % 8;
    uint32_t bits = (uint8_t)registers[at];
    if (shift > 8 - DENSE_BITS) bits |= (uint32_t)(uint8_t)registers[at + 1] << 8;
    return bits >> shift & ((1 << DENSE_BITS) - 1);
}

static HllChange dense_raise(char *registers, uint32_t index, uint8_t number)
{
    uint8_t before = dense_register(registers, index);
    if (before >= number) return HLL_SAME;
    uint32_t bit = index * DENSE_BITS, at = bit / 8;
    uint32_t flips = (uint32_t)(before ^ number) << bit % 8;
    registers[at] = (char)((uint8_t)registers[at] ^ (flips & 0xff));
    if (flips > 0xff) registers[at + 1] = (char)((uint8_t)registers[at + 1] ^ flips >> 8);
    return HLL_CHANGED;
}

/* --- sparse: runs of equal registers ---
 *
 *   00llllll           l + 1 registers of 0
 *   01llllll llllllll  the same, for longer runs
 *   1nnnnnll           l + 1 registers of n + 1 */

typedef struct Run {
    uint32_t size; /* bytes */
    uint32_t length;
    uint8_t number;
} Run;

static Run read_run(Slice bytes, uint32_t at)
{
    uint32_t byte = (uint8_t)bytes.chars[at];
    if (byte & 0x80) return (Run){1, (byte & 3) + 1, (uint8_t)((byte >> 2 & 31) + 1)};
    if (!(byte & 0x40)) return (Run){1, byte + 1, 0};
    /* Simplified: if a corrupt string ends inside this opcode, redis-server reads the byte after its end. */
    uint32_t low = at + 1 < bytes.size ? (uint8_t)bytes.chars[at + 1] : 0;
    return (Run){2, ((byte & 0x3f) << 8 | low) + 1, 0};
}

/* Returns its size; a run of no registers has none. */
static uint32_t write_run(char *at, uint32_t length, uint8_t number)
{
    if (length == 0) return 0;
    uint32_t rest = length - 1;
    if (number > 0) {
        at[0] = (char)(0x80 | (uint32_t)(number - 1) << 2 | rest);
        return 1;
    }
    if (length <= ZERO_LENGTH_MAX) {
        at[0] = (char)rest;
        return 1;
    }
    at[0] = (char)(0x40 | rest >> 8);
    at[1] = (char)(rest & 0xff);
    return 2;
}

/* `count` bytes in place of `size` ones. */
static void replace(Blob *hll, uint32_t at, uint32_t size, Slice with, Mem *mem)
{
    uint32_t before = hll->size, tail = before - at - size, after = at + with.size + tail;
    if (after > before) hll->chars = mem_resize(mem, hll->chars, before, after);
    memmove(hll->chars + at + with.size, hll->chars + at + size, tail);
    memcpy(hll->chars + at, with.chars, with.size);
    if (after < before) hll->chars = mem_resize(mem, hll->chars, before, after);
    hll->size = after;
}

/* Neighbours with the same number become one run, if it is not too long. A change can have made some among the five
 * runs from the one before it on. */
static void join_runs(Blob *hll, uint32_t at, Mem *mem)
{
    for (int left = 5; left > 0 && at < hll->size; left--) {
        Run run = read_run(blob_slice(*hll), at), next = {0};
        if (run.number > 0 && at + 1 < hll->size) next = read_run(blob_slice(*hll), at + 1);
        uint32_t length = run.length + next.length;
        if (run.number == 0 || next.number != run.number || length > RUN_LENGTH_MAX) {
            at += run.size;
            continue;
        }
        char joined;
        write_run(&joined, length, run.number);
        replace(hll, at, 2, (Slice){&joined, 1}, mem);
    }
}

static HllChange raise_as_dense(Blob *hll, uint32_t index, uint8_t number, Mem *mem)
{
    if (!hll_make_dense(hll, mem)) return HLL_CORRUPT;
    return dense_raise(hll->chars + HEADER, index, number);
}

/* hllSparseSet: the run with this register is split. */
static HllChange sparse_raise(Blob *hll, uint32_t index, uint8_t number, Mem *mem)
{
    Run run = {0};
    uint32_t at = HEADER, before = HEADER, first = 0, size;
    char runs[5];
    if (number > RUN_NUMBER_MAX) return raise_as_dense(hll, index, number, mem);
    for (; at < hll->size; at += run.size) {
        run = read_run(blob_slice(*hll), at);
        if (index < first + run.length) break;
        first += run.length;
        before = at;
    }
    if (at >= hll->size) return HLL_CORRUPT;
    if (run.number >= number) return HLL_SAME;
    size = write_run(runs, index - first, run.number);
    size += write_run(runs + size, 1, number);
    size += write_run(runs + size, first + run.length - 1 - index, run.number);
    if (size > run.size && hll->size + size - run.size > SPARSE_MAX)
        return raise_as_dense(hll, index, number, mem);
    /* Of a long run that a client has cut after its first byte, redis-server cuts what takes its place, too. */
    uint32_t missing = at + run.size > hll->size;
    replace(hll, at, run.size - missing, (Slice){runs, size - missing}, mem);
    join_runs(hll, before, mem);
    hll_forget(hll);
    return HLL_CHANGED;
}

void hll_append_runs(Slice bytes, Text *out)
{
    Run run;
    for (uint32_t at = HEADER; at < bytes.size; at += run.size) {
        run = read_run(bytes, at);
        if (at > HEADER) text_append(out, " ");
        if (run.number > 0) text_append(out, "v:%u,%u", run.number, run.length);
        else text_append(out, "%c:%u", run.size == 1 ? 'z' : 'Z', run.length);
    }
}

/* --- both --- */

Blob hll_create(Mem *mem)
{
    char bytes[HEADER + 2] = {'H', 'Y', 'L', 'L', SPARSE};
    uint32_t size = HEADER + write_run(bytes + HEADER, HLL_REGISTERS, 0);
    return blob_copy(mem, (Slice){bytes, size});
}

HllChange hll_raise(Blob *hll, uint32_t index, uint8_t number, Mem *mem)
{
    if (hll_is_dense(blob_slice(*hll))) return dense_raise(hll->chars + HEADER, index, number);
    return sparse_raise(hll, index, number, mem);
}

bool hll_merge(Slice bytes, HllRegisters *registers)
{
    uint32_t index = 0;
    if (hll_is_dense(bytes)) {
        for (; index < HLL_REGISTERS; index++) {
            uint8_t number = dense_register(bytes.chars + HEADER, index);
            if (number > registers->of[index]) registers->of[index] = number;
        }
        return true;
    }
    for (uint32_t at = HEADER; at < bytes.size;) {
        Run run = read_run(bytes, at);
        if (index + run.length > HLL_REGISTERS) return false;
        for (uint32_t end = index + run.length; index < end; index++)
            if (run.number > registers->of[index]) registers->of[index] = run.number;
        at += run.size;
    }
    return index == HLL_REGISTERS;
}

bool hll_make_dense(Blob *hll, Mem *mem)
{
    HllRegisters registers = {0};
    if (hll_is_dense(blob_slice(*hll))) return true;
    if (!hll_merge(blob_slice(*hll), &registers)) return false;
    hll->chars = mem_resize(mem, hll->chars, hll->size, DENSE_SIZE);
    hll->size = DENSE_SIZE;
    hll->chars[ENCODING_AT] = DENSE;
    memset(hll->chars + HEADER, 0, DENSE_SIZE - HEADER);
    for (uint32_t i = 0; i < HLL_REGISTERS; i++)
        dense_raise(hll->chars + HEADER, i, registers.of[i]);
    return true;
}

/* --- elements --- */

static uint64_t read_word(const char *chars, uint32_t size)
{
    uint64_t word = 0;
    for (uint32_t i = 0; i < size; i++) word |= (uint64_t)(uint8_t)chars[i] << (8 * i);
    return word;
}

/* MurmurHash64A, by Austin Appleby. */
static uint64_t hash_of(Slice element)
{
    const uint64_t factor = UINT64_C(0xc6a4a7935bd1e995), seed = 0xadc83b19;
    uint64_t hash = seed ^ element.size * factor;
    uint32_t at = 0;
    for (; at + 8 <= element.size; at += 8) {
        uint64_t word = read_word(element.chars + at, 8) * factor;
        hash = (hash ^ (word ^ word >> 47) * factor) * factor;
    }
    if (at < element.size)
        hash = (hash ^ read_word(element.chars + at, element.size - at)) * factor;
    hash = (hash ^ hash >> 47) * factor;
    return hash ^ hash >> 47;
}

HllChange hll_add(Blob *hll, Slice element, Mem *mem)
{
    uint64_t hash = hash_of(element), bits = hash >> INDEX_BITS;
    uint8_t number = 1;
    while (number <= NUMBER_BITS && !(bits >> (number - 1) & 1)) number++;
    return hll_raise(hll, hash % HLL_REGISTERS, number, mem);
}

/* --- the estimate: Otmar Ertl, "New cardinality estimation algorithms for HyperLogLog sketches", arXiv:1702.01284 ---
 *
 * IEEE 754 prescribes the result of each operation here, a square root included: every machine gives the same. */

/* What the share of registers that are 0 adds; not for 1. */
static double sigma(double share)
{
    double sum = share, before, factor = 1;
    do {
        share *= share;
        before = sum;
        sum += share * factor;
        factor += factor;
    } while (sum != before);
    return sum;
}

/* What the share of registers below the largest number adds. */
static double tau(double share)
{
    double sum = 1 - share, before, factor = 1;
    if (share == 0 || share == 1) return 0;
    do {
        share = sqrt(share);
        before = sum;
        factor *= 0.5;
        sum -= (1 - share) * (1 - share) * factor;
    } while (sum != before);
    return sum / 3;
}

uint64_t hll_estimate(const HllRegisters *registers)
{
    const double all = HLL_REGISTERS;
    uint32_t counts[1 << DENSE_BITS] = {0};
    for (uint32_t i = 0; i < HLL_REGISTERS; i++) counts[registers->of[i]]++;
    if (counts[0] == HLL_REGISTERS) return 0;
    double sum = all * tau((all - counts[NUMBER_BITS + 1]) / all);
    for (uint32_t i = NUMBER_BITS; i > 0; i--) sum = (sum + counts[i]) * 0.5;
    sum += all * sigma(counts[0] / all);
    return (uint64_t)round(0.721347520444481703680 * all * all / sum);
}
