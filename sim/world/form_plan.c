/* form_plan.c -- see form_plan.h. */
#include "sim/world/form_plan.h"

#include "sim/base/text/scan.h"
#include "sim/base/text/text.h"

#include <string.h>

#define WORDS_MAX 6

/* The words of the line that begins at *chars; moves on to the next line. */
static uint32_t split_line(const char **chars, Slice words[WORDS_MAX + 1])
{
    const char *at = *chars;
    uint32_t count = 0;
    while (*at != '\0' && *at != '\n') {
        size_t size = strcspn(at, " \n");
        if (count <= WORDS_MAX && size > 0) words[count++] = (Slice){at, (uint32_t)size};
        at += size;
        if (*at == ' ') at++;
    }
    *chars = *at == '\n' ? at + 1 : at;
    return count;
}

static bool read_number(Slice word, uint32_t below, uint32_t *number)
{
    int64_t value;
    if (!slice_integer(word, &value) || value < 0 || value >= below) return false;
    *number = (uint32_t)value;
    return true;
}

static bool read_epoch(Slice word, uint64_t *epoch)
{
    int64_t value;
    if (!slice_integer(word, &value) || value < 0) return false;
    *epoch = (uint64_t)value;
    return true;
}

static bool read_host(Slice word, HostId *host)
{
    uint32_t number;
    if (!read_number(word, HOSTS_MAX, &number)) return false;
    *host = (HostId)number;
    return true;
}

/* A slot that is named twice makes the plan malformed; one of two nodes is form.c's to find. */
static bool read_slots(Slice first_word, Slice last_word, FormNode *node)
{
    uint32_t first, last;
    if (!read_number(first_word, SLOT_COUNT, &first)) return false;
    if (!read_number(last_word, SLOT_COUNT, &last) || first > last) return false;
    bitset_add_range(node->slots, first, last + 1);
    return true;
}

/* The first line about a node. */
static bool read_node(const Slice *words, uint32_t count, FormPlan *plan)
{
    FormNode node = {0};
    if (!read_host(words[0], &node.host) || !read_epoch(words[1], &node.epoch)) return false;
    node.is_replica = slice_is(words[2], "follows");
    bool fine = false;
    if (node.is_replica) fine = count == 4 && read_host(words[3], &node.follows);
    else if (slice_is(words[2], "empty")) fine = count == 3;
    else if (slice_is(words[2], "slots") && count == 5)
        fine = read_slots(words[3], words[4], &node);
    if (fine) array_push(NULL, &plan->nodes, node);
    return fine;
}

static bool read_seen(const Slice *words, FormNode *node)
{
    uint32_t port, bus_port;
    AddrState *seen = &node->seen;
    if (!read_number(words[2], UINT32_MAX, &seen->ip) && addr_set_ip(seen, words[2]) == IP_INVALID)
        return false;
    if (!read_number(words[3], 65536, &port) || !read_number(words[4], 65536, &bus_port))
        return false;
    node->is_elsewhere = true;
    seen->port = (uint16_t)port;
    seen->bus_port = (uint16_t)bus_port;
    return true;
}

static bool read_move(const Slice *words, HostId host, FormPlan *plan)
{
    uint32_t slot;
    FormMove move = {.host = host, .importing = slice_is(words[1], "takes")};
    if (!read_number(words[2], SLOT_COUNT, &slot) || !read_host(words[3], &move.other))
        return false;
    move.slot = (uint16_t)slot;
    array_push(NULL, &plan->moves, move);
    return true;
}

static bool read_amount(Slice word, uint64_t most, uint64_t *amount)
{
    int64_t value;
    if (!slice_integer(word, &value) || value < 0 || (uint64_t)value > most) return false;
    *amount = (uint64_t)value;
    return true;
}

static bool read_size(const Slice *words, DataSize *real)
{
    return read_amount(words[2], PLACEHOLDER_KEYS_MAX, &real->keys) &&
           read_amount(words[3], PLACEHOLDER_MEMORY_MAX, &real->memory) &&
           read_amount(words[4], real->keys, &real->expiring);
}

static bool read_range(const Slice *words, FormNode *node)
{
    uint32_t first, last;
    DataRange range;
    if (!read_number(words[2], SLOT_COUNT, &first) || !read_number(words[3], SLOT_COUNT, &last) ||
        !read_amount(words[4], node->real.keys, &range.keys) || range.keys == 0 ||
        !read_amount(words[5], node->real.memory, &range.memory) ||
        node->ranges.count == 2 * SLOT_COUNT)
        return false;
    range.first = (uint16_t)first;
    range.last = (uint16_t)last;
    array_push(NULL, &node->ranges, range);
    return true;
}

uint32_t formplan_range(const FormPlan *plan, const FormNode *node, uint32_t index,
                        DataRange *range)
{
    uint32_t count = placeholder_count(node->real.keys, plan->real_keys);
    *range = (DataRange){0, SLOT_COUNT - 1, node->real.keys, node->real.memory};
    if (node->ranges.count == 0) return index == 0 ? count : 0;
    if (index >= node->ranges.count) return 0;
    *range = node->ranges.items[index];
    return placeholder_range_count(range, &node->real, count);
}

static bool has_whole_ranges(const FormNode *node)
{
    uint64_t keys = 0;
    for (uint32_t i = 0; i < node->ranges.count; i++) keys += node->ranges.items[i].keys;
    return node->ranges.count == 0 || keys == node->real.keys;
}

static void count_placeholders(FormPlan *plan)
{
    for (uint32_t i = 0; i < plan->nodes.count; i++)
        plan->real_keys += plan->nodes.items[i].real.keys;
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        FormNode *node = &plan->nodes.items[i];
        DataRange range;
        if (node->real.keys == 0) continue;
        node->keys = 0;
        for (uint32_t k = 0, count; (count = formplan_range(plan, node, k, &range)) > 0; k++)
            node->keys += count;
    }
}

/* What is said besides about the node of the last line. */
static bool read_detail(const Slice *words, uint32_t count, FormPlan *plan)
{
    HostId host;
    uint32_t number;
    if (plan->nodes.count == 0 || !read_host(words[0], &host)) return false;
    FormNode *node = &plan->nodes.items[plan->nodes.count - 1];
    if (node->host != host) return false;
    Slice what = words[1];
    if (slice_is(what, "also"))
        return count == 4 && !node->is_replica && read_slots(words[2], words[3], node);
    if (slice_is(what, "seen")) return count == 5 && read_seen(words, node);
    if (slice_is(what, "gives") || slice_is(what, "takes"))
        return count == 4 && read_move(words, host, plan);
    if (slice_is(what, "dead") && count == 2) return node->is_dead = true;
    if (slice_is(what, "keys") && count == 5) return read_size(words, &node->real);
    if (slice_is(what, "has")) return count == 6 && read_range(words, node);
    if (count != 3) return false;
    if (slice_is(what, "overhead"))
        return read_amount(words[2], PLACEHOLDER_MEMORY_MAX, &node->real.overhead);
    if (slice_is(what, "id")) {
        if (words[2].size != NODE_ID_SIZE) return false;
        memcpy(node->id, words[2].chars, NODE_ID_SIZE);
        return node->has_id = true;
    }
    if (slice_is(what, "marked")) {
        if (!read_number(words[2], 1 << 16, &number)) return false;
        node->marks = (uint16_t)number;
        uint32_t allowed = FLAG_REPLICA | FLAG_PFAIL | FLAG_FAIL | FLAG_NOADDR | FLAG_NOFAILOVER;
        return (number & ~allowed) == 0;
    }
    return slice_is(what, "keys") && read_number(words[2], FORM_KEYS_MAX + 1, &node->keys);
}

static bool read_line(const Slice *words, uint32_t count, FormPlan *plan)
{
    int64_t number;
    if (count == 2 && slice_is(words[0], "epoch")) return read_epoch(words[1], &plan->epoch);
    if (count < 2 || count > WORDS_MAX) return false;
    if (count > 2 && slice_integer(words[1], &number)) return read_node(words, count, plan);
    return read_detail(words, count, plan);
}

static bool read_lines(const char *text, FormPlan *plan, Error *err)
{
    Slice words[WORDS_MAX + 1];
    for (uint32_t line = 1; *text != '\0'; line++) {
        uint32_t count = split_line(&text, words);
        if (!read_line(words, count, plan))
            return error_set(err, "line %u of the plan of a cluster is malformed", line);
    }
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        if (!has_whole_ranges(&plan->nodes.items[i]))
            return error_set(err, "the ranges in the plan of a cluster do not have its keys");
    }
    return plan->nodes.count > 0 || error_set(err, "the plan of a cluster names no node");
}

bool formplan_read(Slice text, FormPlan *plan, Error *err)
{
    Text lines = {0};
    text_append_bytes(&lines, text.chars, text.size);
    bool is_fine = read_lines(text_chars(&lines), plan, err);
    text_deinit(&lines);
    count_placeholders(plan);
    return is_fine;
}

bool formplan_has_keys(Slice text)
{
    return scan_has(text, " keys ");
}

bool formplan_is_twin(Slice text)
{
    return scan_has(text, " id ");
}

void formplan_deinit(FormPlan *plan)
{
    for (uint32_t i = 0; i < plan->nodes.count; i++)
        array_deinit(NULL, &plan->nodes.items[i].ranges);
    array_deinit(NULL, &plan->nodes);
    array_deinit(NULL, &plan->moves);
}

const FormNode *formplan_node(const FormPlan *plan, HostId host)
{
    for (uint32_t i = 0; i < plan->nodes.count; i++) {
        if (plan->nodes.items[i].host == host) return &plan->nodes.items[i];
    }
    return NULL;
}
