/* idempotence.c -- decides whether executing a request a second time, as in a retry, changes the data again. */
#include "sim/server/idempotence.h"

#include "sim/base/hash/hash.h"
#include "sim/base/hash/xxh3.h"

#define FILTER_BITS 3u /* bits set per command in the Bloom filter of a script's writes */

typedef enum ChangeKind { IDEMPOTENT, ASSIGNS, CUMULATIVE } ChangeKind;

static bool has_word(const Slice *argv, uint32_t from, uint32_t to, const char *word)
{
    for (uint32_t i = from; i < to; i++)
        if (slice_is(argv[i], word)) return true;
    return false;
}

static ChangeKind kind_of(const CommandRow *row, const Slice *argv, uint32_t argc)
{
    /* clang-format off */
    static const uint8_t kinds[COMMAND_COUNT] = {
        [COMMAND_SET] = ASSIGNS, [COMMAND_SETEX] = ASSIGNS, [COMMAND_PSETEX] = ASSIGNS, [COMMAND_GETSET] = ASSIGNS,
        [COMMAND_MSET] = ASSIGNS, [COMMAND_MSETEX] = ASSIGNS, [COMMAND_SETRANGE] = ASSIGNS, [COMMAND_SETBIT] = ASSIGNS,
        [COMMAND_HSET] = ASSIGNS, [COMMAND_HMSET] = ASSIGNS, [COMMAND_HSETEX] = ASSIGNS, [COMMAND_LSET] = ASSIGNS,
        [COMMAND_SADD] = ASSIGNS, [COMMAND_SREM] = ASSIGNS, [COMMAND_ZADD] = ASSIGNS, [COMMAND_ZREM] = ASSIGNS,
        [COMMAND_INCR] = CUMULATIVE, [COMMAND_INCRBY] = CUMULATIVE, [COMMAND_INCRBYFLOAT] = CUMULATIVE,
        [COMMAND_DECR] = CUMULATIVE, [COMMAND_DECRBY] = CUMULATIVE, [COMMAND_APPEND] = CUMULATIVE,
        [COMMAND_HINCRBY] = CUMULATIVE, [COMMAND_HINCRBYFLOAT] = CUMULATIVE, [COMMAND_ZINCRBY] = CUMULATIVE,
        [COMMAND_LPUSH] = CUMULATIVE, [COMMAND_LPUSHX] = CUMULATIVE, [COMMAND_RPUSH] = CUMULATIVE,
        [COMMAND_RPUSHX] = CUMULATIVE, [COMMAND_LINSERT] = CUMULATIVE, [COMMAND_LREM] = CUMULATIVE,
        [COMMAND_LPOP] = CUMULATIVE, [COMMAND_RPOP] = CUMULATIVE, [COMMAND_LMPOP] = CUMULATIVE,
        [COMMAND_BLPOP] = CUMULATIVE, [COMMAND_BRPOP] = CUMULATIVE, [COMMAND_BLMPOP] = CUMULATIVE,
        [COMMAND_LMOVE] = CUMULATIVE, [COMMAND_BLMOVE] = CUMULATIVE, [COMMAND_RPOPLPUSH] = CUMULATIVE,
        [COMMAND_BRPOPLPUSH] = CUMULATIVE, [COMMAND_LTRIM] = CUMULATIVE, [COMMAND_SPOP] = CUMULATIVE,
        [COMMAND_ZPOPMIN] = CUMULATIVE, [COMMAND_ZPOPMAX] = CUMULATIVE, [COMMAND_ZMPOP] = CUMULATIVE,
        [COMMAND_BZPOPMIN] = CUMULATIVE, [COMMAND_BZPOPMAX] = CUMULATIVE, [COMMAND_BZMPOP] = CUMULATIVE,
        [COMMAND_ZREMRANGEBYRANK] = CUMULATIVE, [COMMAND_XADD] = CUMULATIVE};
    /* clang-format on */
    if (command_is(row, COMMAND_ZADD) && has_word(argv, 2, argc - 2, "incr")) return CUMULATIVE;
    if (command_is(row, COMMAND_BITFIELD) && has_word(argv, 2, argc, "incrby")) return CUMULATIVE;
    if (command_is(row, COMMAND_XREADGROUP) && has_word(argv, 4, argc, ">")) return CUMULATIVE;
    size_t number = (size_t)(row - command_rows);
    return number < COMMAND_COUNT ? (ChangeKind)kinds[number] : IDEMPOTENT;
}

static uint32_t hash_of(Slice key)
{
    return (uint32_t)xxh3_of(key) | 1;
}

/* Marks a request as unsafe to repeat if it runs INCR, RPUSH or the like on a key that it has not just reset itself. */
void idempotence_note_change(RequestEffect *effect, const CommandRow *row, const Slice *argv,
                             uint32_t argc)
{
    if (kind_of(row, argv, argc) != CUMULATIVE) return;
    effect->is_cumulative |= effect->replaced_key == 0 || effect->replaced_key != hash_of(argv[1]);
}

/* Records a hash of the arguments of a script's SET-like command, to detect whether a retry writes other values. */
void idempotence_note_assignment(RequestEffect *effect, const CommandRow *row, const Slice *argv,
                                 uint32_t argc)
{
    uint64_t hash = HASH_START;
    if (kind_of(row, argv, argc) != ASSIGNS) return;
    for (uint32_t i = 1; i < argc; i++) hash = hash_u64(hash, xxh3_of(argv[i]));
    for (uint32_t i = 0; i < FILTER_BITS; i++, hash /= 64)
        effect->assignments |= UINT64_C(1) << hash % 64;
}

void idempotence_note_replacement(RequestEffect *effect, Slice key)
{
    effect->replaced_key = hash_of(key);
}
