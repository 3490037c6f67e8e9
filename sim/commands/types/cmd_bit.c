/* cmd_bit.c -- bits of strings (redis-server 7.0: bitops.c). Bit 0 is the highest of byte 0. */
#include "sim/commands/types/cmd_bit.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/config/rule.h"

#include <string.h>

bool bit_read_offset(Cmd *cmd, Slice text, uint32_t width, uint64_t *offset)
{
    int64_t read = 0, bits_max = (int64_t)cmd_string_max(cmd) * 8;
    bool counted = width > 0 && text.size > 0 && text.chars[0] == '#'; /* in units of the width */
    Slice digits = counted ? (Slice){text.chars + 1, text.size - 1} : text;
    bool fine = slice_integer(digits, &read) && read >= 0 && read < bits_max;
    if (fine && counted) read *= width;
    if (fine && read < bits_max) {
        *offset = (uint64_t)read;
        return true;
    }
    reply_error(cmd->reply, "ERR bit offset is not an integer or out of range");
    return false;
}

Blob *bit_need(Cmd *cmd, Slice name, uint64_t last, bool *grown)
{
    bool wrong;
    Key *key = cmd_lookup_type(cmd, name, VALUE_STRING, &wrong);
    if (wrong) return NULL;
    uint32_t size = (uint32_t)(last / 8 + 1);
    *grown = !key || key->value.u.string.size < size;
    if (!key) key = cmd_need_type(cmd, name, VALUE_STRING);
    key->value.form = STRING_GROWN;
    Blob *blob = &key->value.u.string;
    if (blob->size < size) {
        blob->chars = mem_resize(cmd->mem, blob->chars, blob->size, size);
        blob->size = size;
    }
    return blob;
}

bool bit_at(Slice bytes, uint64_t bit)
{
    if (bit / 8 >= bytes.size) return false;
    return ((unsigned char)bytes.chars[bit / 8] >> (7 - bit % 8) & 1) != 0;
}

void bit_put(Blob *blob, uint64_t bit, bool on)
{
    unsigned char mask = (unsigned char)(1u << (7 - bit % 8));
    SIM_ASSERT(bit / 8 < blob->size);
    unsigned char byte = (unsigned char)blob->chars[bit / 8];
    blob->chars[bit / 8] = (char)(on ? byte | mask : byte & ~mask);
}

/* --- SETBIT, GETBIT --- */

void cmd_setbit(Cmd *cmd)
{
    uint64_t offset;
    int64_t on;
    bool grown;
    if (!bit_read_offset(cmd, cmd->argv[2], 0, &offset)) return;
    if (!slice_integer(cmd->argv[3], &on) || (on != 0 && on != 1)) {
        reply_error(cmd->reply, "ERR bit is not an integer or out of range");
        return;
    }
    Blob *blob = bit_need(cmd, cmd->argv[1], offset, &grown);
    if (!blob) return;
    bool before = bit_at(blob_slice(*blob), offset);
    if (grown || before != (on == 1)) {
        bit_put(blob, offset, on == 1);
        cmd_changed(cmd, keyspace_find(cmd->keys, cmd->argv[1]));
    }
    reply_integer(cmd->reply, before);
}

void cmd_getbit(Cmd *cmd)
{
    bool wrong;
    uint64_t offset;
    if (!bit_read_offset(cmd, cmd->argv[2], 0, &offset)) return;
    const Key *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    if (wrong) return;
    reply_integer(cmd->reply, key && bit_at(blob_slice(key->value.u.string), offset));
}

/* --- BITCOUNT, BITPOS --- */

typedef struct BitRange { /* bits first..last */
    int64_t first, last;
    bool any, end_given;
} BitRange;

static bool read_unit(Cmd *cmd, uint32_t at, bool *in_bits)
{
    *in_bits = at < cmd->argc && slice_is(cmd->argv[at], "bit");
    if (at >= cmd->argc || *in_bits || slice_is(cmd->argv[at], "byte")) return true;
    cmd_reply_syntax(cmd);
    return false;
}

/* start and end, in units of which there are `total`, as ranks from 0. */
static BitRange cut_range(int64_t start, int64_t end, int64_t total, bool in_bits)
{
    BitRange range = {0};
    if (start < 0) start += total;
    if (end < 0) end += total;
    if (start < 0) start = 0;
    if (end < 0) end = 0;
    if (end >= total) end = total - 1;
    range.any = start <= end;
    if (!range.any) return range;
    range.first = in_bits ? start : start * 8;
    range.last = in_bits ? end : end * 8 + 7;
    return range;
}

typedef struct BitArguments {
    int64_t start, end;
    bool in_bits;
} BitArguments;

/* [start [end [BYTE|BIT]]] from argument `first` on. */
static bool read_range(Cmd *cmd, uint32_t first, BitArguments *given)
{
    uint32_t count = cmd->argc - first;
    bool is_count = command_is(cmd->row, COMMAND_BITCOUNT);
    bool needs_end = is_count && !rule_on(cmd->rules, RULE_ARGUMENTS_OF_VALKEY);
    bool reads_unit_last = needs_end; /* the order decides which error is reported */
    if (count > 3 || (count == 1 && needs_end)) {
        cmd_reply_syntax(cmd);
        return false;
    }
    if (count > 0 && !cmd_integer(cmd, first, &given->start)) return false;
    if (!reads_unit_last && !read_unit(cmd, first + 2, &given->in_bits)) return false;
    if (count > 1 && !cmd_integer(cmd, first + 1, &given->end)) return false;
    /* Redis 7.0 has replied before it looks at the unit of such a range. */
    bool is_reversed = given->start < 0 && given->end < 0 && given->start > given->end;
    if (is_reversed && !rule_on(cmd->rules, RULE_ARGUMENTS_FIRST)) return true;
    return !reads_unit_last || read_unit(cmd, first + 2, &given->in_bits);
}

/* The key, or NULL if it is missing, and the range. False after an error reply. */
static bool read_key_and_range(Cmd *cmd, uint32_t first, const Key **key, BitArguments *given)
{
    bool wrong, range_first = rule_on(cmd->rules, RULE_ARGUMENTS_FIRST);
    *given = (BitArguments){.end = -1};
    if (range_first && !read_range(cmd, first, given)) return false;
    *key = cmd_lookup_type(cmd, cmd->argv[1], VALUE_STRING, &wrong);
    return !wrong && (range_first || !*key || read_range(cmd, first, given));
}

/* If `bit` begins a word of 64 bits that lies within the range, sets *word to it and returns true. */
static bool read_word(Slice bytes, int64_t bit, const BitRange *range, uint64_t *word)
{
    if (bit % 64 != 0 || bit + 63 > range->last) return false;
    memcpy(word, bytes.chars + bit / 8, sizeof(*word));
    return true;
}

void cmd_bitcount(Cmd *cmd)
{
    BitArguments given;
    const Key *key;
    int64_t count = 0;
    if (!read_key_and_range(cmd, 2, &key, &given)) return;
    if (!key || (given.start < 0 && given.end < 0 && given.start > given.end)) {
        reply_integer(cmd->reply, 0);
        return;
    }
    Slice bytes = blob_slice(key->value.u.string);
    BitRange range = cut_range(given.start, given.end,
                               (int64_t)bytes.size * (given.in_bits ? 8 : 1), given.in_bits);
    if (range.any) work_add(cmd_work(cmd), WORK_KIB, (uint64_t)(range.last - range.first) / 8192);
    for (int64_t bit = range.first; range.any && bit <= range.last;) {
        uint64_t word;
        bool is_word = read_word(bytes, bit, &range, &word);
        count += is_word ? __builtin_popcountll(word) : bit_at(bytes, (uint64_t)bit);
        bit += is_word ? 64 : 1;
    }
    reply_integer(cmd->reply, count);
}

static int64_t find_bit(Slice bytes, bool on, const BitRange *range)
{
    for (int64_t bit = range->first; range->any && bit <= range->last; bit++) {
        uint64_t word;
        if (read_word(bytes, bit, range, &word) && word == (on ? 0 : UINT64_MAX)) bit += 63;
        else if (bit_at(bytes, (uint64_t)bit) == on) return bit;
    }
    /* Without an end, zeros go on behind the string. */
    return !on && range->any && !range->end_given ? range->last + 1 : -1;
}

void cmd_bitpos(Cmd *cmd)
{
    BitArguments given;
    const Key *key;
    int64_t on;
    if (!cmd_integer(cmd, 2, &on)) return;
    if (on != 0 && on != 1) {
        reply_error(cmd->reply, "ERR The bit argument must be 1 or 0.");
        return;
    }
    if (!read_key_and_range(cmd, 3, &key, &given)) return;
    if (!key) {
        reply_integer(cmd->reply, on ? -1 : 0);
        return;
    }
    Slice bytes = blob_slice(key->value.u.string);
    BitRange range = cut_range(given.start, given.end,
                               (int64_t)bytes.size * (given.in_bits ? 8 : 1), given.in_bits);
    range.end_given = cmd->argc > 4;
    int64_t found = find_bit(bytes, on == 1, &range);
    int64_t last_read = found < 0 ? range.last : found;
    if (range.any) work_add(cmd_work(cmd), WORK_KIB, (uint64_t)(last_read - range.first) / 8192);
    reply_integer(cmd->reply, found);
}

/* --- BITOP --- */

static uint64_t combine(char operation, uint64_t a, uint64_t b)
{
    if (operation == 'a') return a & b;
    return operation == 'o' ? a | b : a ^ b;
}

/* Combines `count` words with the source, which is padded with zeros. */
static void apply(char operation, Slice source, bool first, uint64_t *words, size_t count)
{
    for (size_t i = 0, at = 0; i < count; i++, at += sizeof(*words)) {
        uint64_t word = 0;
        if (at + sizeof(word) <= source.size) memcpy(&word, source.chars + at, sizeof(word));
        else if (at < source.size) memcpy(&word, source.chars + at, source.size - at);
        if (operation == 'n') words[i] = ~word;
        else words[i] = first ? word : combine(operation, words[i], word);
    }
}

/* The strings of the arguments from `at` on; false after an error reply. */
static bool read_sources(Cmd *cmd, uint32_t at, Slices *sources, uint32_t *longest)
{
    for (*longest = 0; at < cmd->argc; at++) {
        bool wrong;
        const Key *key = cmd_lookup_type(cmd, cmd->argv[at], VALUE_STRING, &wrong);
        if (wrong) return false;
        Slice source = key ? blob_slice(key->value.u.string) : (Slice){0};
        if (source.size > *longest) *longest = source.size;
        array_push(cmd->mem, sources, source);
    }
    return true;
}

static void combine_all(Cmd *cmd, char operation)
{
    Slices sources = {0};
    uint32_t longest;
    cmd->looks_up = true;
    if (read_sources(cmd, 3, &sources, &longest)) {
        size_t count = longest / sizeof(uint64_t) + 1;
        uint64_t *words = mem_alloc(cmd->mem, count * sizeof(*words));
        work_add(cmd_work(cmd), WORK_KIB, (uint64_t)longest / 1024 * sources.count);
        for (uint32_t i = 0; i < sources.count; i++)
            apply(operation, sources.items[i], i == 0, words, count);
        Value value = {.type = longest > 0 ? VALUE_STRING : VALUE_NONE, .form = STRING_GROWN};
        if (longest > 0) value.u.string = blob_copy(cmd->mem, (Slice){(char *)words, longest});
        mem_free(cmd->mem, words, count * sizeof(*words));
        cmd_store(cmd, cmd->argv[2], value);
        reply_integer(cmd->reply, longest);
    }
    array_deinit(cmd->mem, &sources);
}

void cmd_bitop(Cmd *cmd)
{
    static const char *const operations[] = {"and", "or", "xor", "not"};
    for (uint32_t i = 0; i < ARRAY_LENGTH(operations); i++) {
        if (!slice_is(cmd->argv[1], operations[i])) continue;
        if (operations[i][0] == 'n' && cmd->argc != 4) {
            reply_error(cmd->reply, "ERR BITOP NOT must be called with a single source key.");
            return;
        }
        combine_all(cmd, operations[i][0]);
        return;
    }
    cmd_reply_syntax(cmd);
}
