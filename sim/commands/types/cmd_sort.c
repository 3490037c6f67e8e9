/* cmd_sort.c -- SORT and SORT_RO (redis-server: sort.c). In cluster mode, 7.0 takes no weights and results from other
 * keys: BY with a pattern and every GET are refused (protocol.md §1.9). Later versions take them from keys of the same
 * slot (§13.2).
 *
 * Simplified: texts are ordered by their bytes, as in the "C" locale. */
#include "sim/base/keyslot.h"
#include "sim/commands/command.h"
#include "sim/config/rule.h"
#include "sim/store/types/dict.h"
#include "sim/store/types/list.h"
#include "sim/store/number.h"
#include "sim/store/types/zset.h"

#include <stdlib.h>
#include <string.h>

typedef struct SortOptions {
    bool descending, alpha, unsorted;
    int64_t start, count; /* LIMIT; count -1: all */
    const Slice *store, *by;
    ARRAY_OF(Slice) gets; /* patterns */
} SortOptions;

typedef struct SortItem {
    Slice text;   /* lies in the value */
    Slice weight; /* the same, or what BY has found; no chars: nothing */
    double score;
} SortItem;

typedef ARRAY_OF(SortItem) SortItems;

/* --- arguments --- */

/* Are all keys of this pattern in one slot, and is it that of the sorted key? */
static bool is_in_slot(const Cmd *cmd, Slice pattern)
{
    Slice key = cmd->argv[1];
    return keyslot_of_pattern(pattern.chars, pattern.size) == keyslot_of(key.chars, key.size);
}

static bool allows_pattern(Cmd *cmd, const char *option, Slice pattern)
{
    bool is_newer = rule_on(cmd->rules, RULE_SORT_IN_SLOT), is_self = slice_is(pattern, "#");
    if (cmd->cfg && !cmd->cfg->cluster_enabled) return true;
    if (is_newer && (is_self || is_in_slot(cmd, pattern))) return true;
    reply_error(cmd->reply, "ERR %s option of SORT denied in Cluster mode%s.", option,
                is_newer ? " when keys formed by the pattern may be in different slots" : "");
    return false;
}

static bool read_by(Cmd *cmd, const Slice *pattern, SortOptions *options)
{
    options->by = pattern;
    if (pattern->size > 0 && memchr(pattern->chars, '*', pattern->size))
        return allows_pattern(cmd, "BY", *pattern);
    options->unsorted = true; /* a constant: nothing to sort by */
    return true;
}

static bool read_options(Cmd *cmd, SortOptions *options)
{
    bool may_store = cmd->row->flags & CF_WRITE; /* SORT_RO has no STORE */
    for (uint32_t i = 2; i < cmd->argc; i++) {
        Slice word = cmd->argv[i];
        uint32_t more = cmd->argc - i - 1;
        if (slice_is(word, "asc")) options->descending = false;
        else if (slice_is(word, "desc")) options->descending = true;
        else if (slice_is(word, "alpha")) options->alpha = true;
        else if (slice_is(word, "limit") && more >= 2) {
            if (!cmd_integer(cmd, i + 1, &options->start)) return false;
            if (!cmd_integer(cmd, i + 2, &options->count)) return false;
            i += 2;
        } else if (may_store && slice_is(word, "store") && more >= 1) {
            options->store = &cmd->argv[++i];
        } else if (slice_is(word, "by") && more >= 1) {
            if (!read_by(cmd, &cmd->argv[++i], options)) return false;
        } else if (slice_is(word, "get") && more >= 1) {
            if (!allows_pattern(cmd, "GET", cmd->argv[++i])) return false;
            array_push(cmd->mem, &options->gets, cmd->argv[i]);
        } else {
            cmd_reply_syntax(cmd);
            return false;
        }
    }
    return true;
}

/* --- elements --- */

static void collect(const Value *value, SortItems *items, Mem *mem)
{
    uint32_t at = 0;
    uint32_t count = value->type == VALUE_SET ? 0 : value_count(value);
    for (uint32_t i = 0; i < count; i++) {
        SortItem item = {.text = value->type == VALUE_LIST ? list_at(value->u.list, i)
                                                           : zset_at(value->u.zset, i).member};
        array_push(mem, items, item);
    }
    if (value->type != VALUE_SET) return;
    for (const DictEntry *entry; (entry = dict_next(value->u.set, &at));) {
        array_push(mem, items, (SortItem){.text = blob_slice(entry->field)});
    }
}

/* The string that a pattern names for an element: the first * stands for the element, and "->field" behind it for a
 * field of a hash. # is the element itself. No chars: there is none. Redis: lookupKeyByPattern(). */
static Slice look_up(Cmd *cmd, Slice pattern, Slice element)
{
    const char *star = pattern.size > 0 ? memchr(pattern.chars, '*', pattern.size) : NULL;
    if (slice_is(pattern, "#")) return (Slice){element.size ? element.chars : "", element.size};
    if (!star) return (Slice){0};
    const char *end = pattern.chars + pattern.size, *arrow = star + 1;
    while (arrow + 2 < end && memcmp(arrow, "->", 2) != 0) arrow++;
    if (arrow + 2 >= end) arrow = end;
    Text name = {.mem = cmd->mem};
    text_append_bytes(&name, pattern.chars, (uint32_t)(star - pattern.chars));
    text_append_bytes(&name, element.chars, element.size);
    text_append_bytes(&name, star + 1, (uint32_t)(arrow - star - 1));
    const Key *key = cmd_lookup(cmd, (Slice){text_chars(&name), name.size});
    work_add_bytes(cmd_work(cmd), name.size, 1);
    text_deinit(&name);
    work_add(cmd_work(cmd), WORK_KEY, 3); /* the name is built, looked up and freed */
    if (!key || key->value.type != (arrow == end ? VALUE_STRING : VALUE_HASH)) return (Slice){0};
    const DictEntry *entry =
        arrow == end
            ? NULL
            : dict_find(key->value.u.hash, (Slice){arrow + 2, (uint32_t)(end - arrow - 2)});
    if (arrow != end && !entry) return (Slice){0};
    Slice found = blob_slice(entry ? entry->value : key->value.u.string);
    return found.size ? found : slice_of("");
}

/* As strtod reads it: blanks before it and nothing at all (0) are allowed. */
static bool read_score(const Cmd *cmd, SortItem *item)
{
    Slice text = item->weight;
    while (text.size > 0 && (*text.chars == ' ' || (*text.chars >= '\t' && *text.chars <= '\r')))
        text = (Slice){text.chars + 1, text.size - 1};
    if (item->weight.size == 0) return true;
    return number_read_argument(text, &item->score, cmd->rules);
}

static int compare_text(const void *a, const void *b)
{
    return slice_compare(((const SortItem *)a)->text, ((const SortItem *)b)->text);
}

/* What has no weight comes first. Equal weights are in any order in Redis. */
static int compare_weight(const void *a, const void *b)
{
    Slice left = ((const SortItem *)a)->weight, right = ((const SortItem *)b)->weight;
    int order =
        !left.chars || !right.chars ? !!left.chars - !!right.chars : slice_compare(left, right);
    return order != 0 ? order : compare_text(a, b);
}

/* Equal scores are told apart by their bytes: the order is never left open. */
static int compare_score(const void *a, const void *b)
{
    const SortItem *left = a, *right = b;
    if (left->score > right->score) return 1;
    if (left->score < right->score) return -1;
    return compare_text(a, b);
}

static void reverse(SortItems *items)
{
    for (uint32_t i = 0; i < items->count / 2; i++) {
        SortItem other = items->items[i];
        items->items[i] = items->items[items->count - 1 - i];
        items->items[items->count - 1 - i] = other;
    }
}

static bool sort_items(Cmd *cmd, const SortOptions *options, SortItems *items)
{
    for (uint32_t i = 0; i < items->count; i++) {
        SortItem *item = &items->items[i];
        item->weight = look_up(cmd, options->by ? *options->by : slice_of("#"), item->text);
        work_add_bytes(cmd_work(cmd), item->weight.size, 1);
        if (options->alpha || read_score(cmd, item)) continue;
        reply_error(cmd->reply, "ERR One or more scores can't be converted into double");
        return false;
    }
    if (!options->alpha) work_add(cmd_work(cmd), WORK_PARSED, items->count);
    if (items->count > 1) {
        work_sort(cmd_work(cmd), items->count);
        qsort(items->items, items->count, sizeof(items->items[0]),
              options->alpha ? compare_weight : compare_score);
    }
    if (options->descending) reverse(items);
    return true;
}

/* --- result --- */

/* LIMIT cut to what there is. */
static void cut(const SortOptions *options, uint32_t size, uint32_t *first, uint32_t *count)
{
    int64_t start = options->start < 0 ? 0 : options->start;
    if (start > size) start = size;
    *first = (uint32_t)start;
    *count = size - *first;
    if (options->count >= 0 && options->count < *count) *count = (uint32_t)options->count;
}

static void answer(Cmd *cmd, const SortOptions *options, const SortItems *items)
{
    uint32_t first, count, each = options->gets.count > 0 ? options->gets.count : 1;
    cut(options, items->count, &first, &count);
    Value result = options->store ? value_create(cmd->mem, VALUE_LIST) : (Value){0};
    if (!options->store) reply_array(cmd->reply, count * each);
    for (uint32_t i = 0; i < count * each; i++) {
        Slice pattern = options->gets.count > 0 ? options->gets.items[i % each] : slice_of("#");
        Slice found = look_up(cmd, pattern, items->items[first + i / each].text);
        if (options->store)
            list_push(result.u.list, LIST_TAIL, found.chars ? found : slice_of(""), cmd->mem);
        else if (found.chars) reply_bulk(cmd->reply, found);
        else reply_null(cmd->reply);
    }
    if (!options->store) return;
    cmd_store(cmd, *options->store, result); /* the source may be the same key: it is read */
    reply_integer(cmd->reply, count * each);
}

static void sort(Cmd *cmd, SortOptions options)
{
    SortItems items = {0};
    cmd->looks_up = true;
    const Key *key = cmd_lookup(cmd, cmd->argv[1]);
    ValueType type = key ? key->value.type : VALUE_LIST;
    if (type == VALUE_STRING || type == VALUE_HASH || type == VALUE_STREAM) {
        cmd_reply_wrongtype(cmd);
        return;
    }
    /* A set has no order of its own: what is stored must be the same everywhere. */
    if (options.unsorted && type == VALUE_SET && options.store) {
        options.unsorted = false;
        options.alpha = true;
        options.by = NULL;
    }
    if (type == VALUE_ZSET) zset_make_skiplist(key->value.u.zset);
    if (key) collect(&key->value, &items, cmd->mem);
    work_add(cmd_work(cmd), WORK_COMPACT, items.count);
    if (key && value_is_loose(&key->value)) work_temporary(cmd_work(cmd), items.count); /* copies */
    if (options.unsorted && options.descending && type == VALUE_ZSET) reverse(&items);
    if (options.unsorted || sort_items(cmd, &options, &items)) answer(cmd, &options, &items);
    array_deinit(cmd->mem, &items);
}

void cmd_sort(Cmd *cmd)
{
    SortOptions options = {.count = -1};
    if (read_options(cmd, &options)) sort(cmd, options);
    array_deinit(cmd->mem, &options.gets);
}
