/* cmd_hll.c -- PFADD, PFCOUNT, PFMERGE, PFDEBUG: how many different elements there were (redis-server 7.0:
 * hyperloglog.c). */
#include "sim/commands/command.h"
#include "sim/store/types/hll.h"

/* Measured, as pieces of WORK_REGISTER: a dense register raised, and a byte merged with those of other keys. */
#define DENSE_WORK 6
#define MERGE_WORK 5

static void reply_corrupt(Cmd *cmd)
{
    reply_error(cmd->reply, "INVALIDOBJ Corrupted HLL object detected");
}

/* NULL: there is no such key, or after an error reply, *wrong. */
static Key *find(Cmd *cmd, Slice name, bool *wrong)
{
    Key *key = cmd_lookup_type(cmd, name, VALUE_STRING, wrong);
    if (!key || hll_is(blob_slice(key->value.u.string))) return key;
    reply_error(cmd->reply, "WRONGTYPE Key is not a valid HyperLogLog string value.");
    *wrong = true;
    return NULL;
}

static Key *create(Cmd *cmd, Slice name)
{
    Key *key = cmd_need(cmd, name);
    key->value = (Value){.type = VALUE_STRING, .u.string = hll_create(cmd->mem)};
    return key;
}

/* A register is raised: of a sparse string, half is searched for it on average. */
static void note_raise(Cmd *cmd, Blob hll)
{
    bool is_dense = hll_is_dense(blob_slice(hll));
    work_add(cmd_work(cmd), WORK_REGISTER, is_dense ? DENSE_WORK : hll.size / 2);
}

void cmd_pfadd(Cmd *cmd)
{
    bool wrong;
    Key *key = find(cmd, cmd->argv[1], &wrong);
    uint32_t changes = 0;
    HllChange change = HLL_SAME;
    if (wrong) return;
    if (!key) {
        key = create(cmd, cmd->argv[1]);
        changes++;
    }
    key->value.form = STRING_GROWN;
    Blob *hll = &key->value.u.string;
    for (uint32_t i = 2; i < cmd->argc && change != HLL_CORRUPT; i++) {
        note_raise(cmd, *hll);
        change = hll_add(hll, cmd->argv[i], cmd->mem);
        changes += change == HLL_CHANGED;
    }
    work_add(cmd_work(cmd), WORK_HASHED, cmd->argc - 2);
    if (change == HLL_CORRUPT) {
        reply_corrupt(cmd);
        return;
    }
    if (changes > 0) {
        hll_forget(hll);
        cmd_changed(cmd, key);
        cmd->dirty += changes - 1;
    }
    reply_integer(cmd->reply, changes > 0);
}

/* --- PFCOUNT --- */

/* Raises the registers to those of all keys from argument 1 on. False after an error reply. */
static bool merge_keys(Cmd *cmd, HllRegisters *registers, bool *any_dense)
{
    bool wrong;
    for (uint32_t i = 1; i < cmd->argc; i++) {
        const Key *key = find(cmd, cmd->argv[i], &wrong);
        if (wrong) return false;
        if (!key) continue;
        Slice bytes = blob_slice(key->value.u.string);
        *any_dense |= hll_is_dense(bytes);
        work_add(cmd_work(cmd), WORK_REGISTER, (uint64_t)MERGE_WORK * bytes.size);
        if (hll_merge(bytes, registers)) continue;
        reply_corrupt(cmd);
        return false;
    }
    return true;
}

/* The key keeps the estimate, and replicas get it by the same command. */
static void count_one(Cmd *cmd)
{
    bool wrong;
    uint64_t estimate = 0;
    HllRegisters registers = {0};
    Key *key = find(cmd, cmd->argv[1], &wrong);
    if (wrong) return;
    if (key) key->value.form = STRING_GROWN;
    if (key && !hll_kept(blob_slice(key->value.u.string), &estimate)) {
        if (!hll_merge(blob_slice(key->value.u.string), &registers)) {
            reply_corrupt(cmd);
            return;
        }
        work_add(cmd_work(cmd), WORK_REGISTER, key->value.u.string.size);
        estimate = hll_estimate(&registers);
        hll_keep(&key->value.u.string, estimate);
        cmd_changed(cmd, key);
    }
    reply_integer(cmd->reply, (int64_t)estimate);
}

void cmd_pfcount(Cmd *cmd)
{
    bool any_dense = false;
    HllRegisters registers = {0};
    if (cmd->argc == 2) count_one(cmd);
    else if (merge_keys(cmd, &registers, &any_dense))
        reply_integer(cmd->reply, (int64_t)hll_estimate(&registers));
}

/* --- PFMERGE --- */

void cmd_pfmerge(Cmd *cmd)
{
    bool any_dense = false;
    HllRegisters registers = {0};
    cmd->looks_up = true;
    bool merged = merge_keys(cmd, &registers, &any_dense);
    cmd->looks_up = false;
    if (!merged) return;
    Key *key = cmd_lookup(cmd, cmd->argv[1]);
    if (!key) key = create(cmd, cmd->argv[1]);
    key->value.form = STRING_GROWN;
    Blob *hll = &key->value.u.string;
    if (any_dense && !hll_make_dense(hll, cmd->mem)) {
        reply_corrupt(cmd);
        return;
    }
    for (uint32_t i = 0; i < HLL_REGISTERS; i++) {
        if (registers.of[i] == 0) continue;
        note_raise(cmd, *hll);
        hll_raise(hll, i, registers.of[i], cmd->mem);
    }
    hll_forget(hll);
    cmd_changed(cmd, key);
    reply_status(cmd->reply, "OK");
}

/* --- PFDEBUG: how the registers are kept --- */

static void reply_registers(Cmd *cmd, Slice bytes)
{
    HllRegisters registers = {0};
    hll_merge(bytes, &registers);
    reply_array(cmd->reply, HLL_REGISTERS);
    for (uint32_t i = 0; i < HLL_REGISTERS; i++) reply_integer(cmd->reply, registers.of[i]);
}

static void reply_runs(Cmd *cmd, Slice bytes)
{
    Text runs = {.mem = cmd->mem};
    hll_append_runs(bytes, &runs);
    reply_bulk(cmd->reply, (Slice){text_chars(&runs), runs.size});
    text_deinit(&runs);
}

/* False after an error reply. */
static bool make_dense(Cmd *cmd, Key *key)
{
    if (hll_is_dense(blob_slice(key->value.u.string))) return true;
    if (!hll_make_dense(&key->value.u.string, cmd->mem)) {
        reply_corrupt(cmd);
        return false;
    }
    cmd_changed(cmd, key);
    return true;
}

void cmd_pfdebug(Cmd *cmd)
{
    bool wrong;
    Slice what = cmd->argv[1];
    Key *key = find(cmd, cmd->argv[2], &wrong);
    if (wrong) return;
    if (!key) {
        reply_error(cmd->reply, "ERR The specified key does not exist");
        return;
    }
    key->value.form = STRING_GROWN;
    const Blob *hll = &key->value.u.string;
    bool is_dense = hll_is_dense(blob_slice(*hll));
    if (slice_is(what, "getreg")) {
        if (make_dense(cmd, key)) reply_registers(cmd, blob_slice(*hll));
    } else if (slice_is(what, "decode")) {
        if (is_dense) reply_error(cmd->reply, "ERR HLL encoding is not sparse");
        else reply_runs(cmd, blob_slice(*hll));
    } else if (slice_is(what, "encoding")) {
        reply_status(cmd->reply, is_dense ? "dense" : "sparse");
    } else if (slice_is(what, "todense")) {
        if (make_dense(cmd, key)) reply_integer(cmd->reply, !is_dense);
    } else {
        reply_error(cmd->reply, "ERR Unknown PFDEBUG subcommand '%.*s'", (int)what.size,
                    what.chars);
    }
}
