/* read_check.c -- This file parses the pasted output of `redis-cli --cluster`, above all of `check` (reading.h). */
#include "sim/base/text/scan.h"
#include "sim/trace/state/state.h"
#include "sim/twin/read/reading.h"

#define TOPIC "redis-cli --cluster check"

/* Parses "slots:[0-5460],[7000] (5462 slots) master" in line *i. If it is wrapped, advances *i to its last line. */
static bool read_slots(Reading *reading, uint32_t *i, TwinNode *node, Error *why)
{
    Text joined = {0};
    Slice line = scan_from(paste_line(&reading->paste, *i), 6);
    text_append_bytes(&joined, line.chars, line.size);
    while (!scan_has(line, "(") &&
           scan_at(paste_line(&reading->paste, *i + 1), 0, SCAN_DIGITS "[](,-")) {
        line = paste_line(&reading->paste, ++*i);
        text_append_bytes(&joined, line.chars, line.size);
    }
    Slice list = slice_of(text_chars(&joined));
    list.size = scan_until(list, 0, "(");
    bool ok = true;
    for (uint32_t at = 0, end; ok && at < list.size; at = end + 1) {
        end = scan_until(list, at, " ,[]");
        ok = end == at || line_read_slots((Slice){list.chars + at, end - at}, node->slots, why);
    }
    text_deinit(&joined);
    return ok;
}

/* Parses one node: the line "M: ID 10.0.0.1:6379" (or "S: ..."), and the lines below it with its slots or primary. */
static bool read_entry(Reading *reading)
{
    const Words *words = &reading->words, *more = &reading->more;
    uint32_t start = line_node_start(words), last = reading->at;
    if (start == 0 || start == words->count || !scan_is_one_of(words->items[start - 1], "m: s:"))
        return false;
    Slice id = {0};
    Error why = {{0}};
    TwinNode node = {.file = reading->file, .line = reading->paste.lines.items[last].number};
    line_id(words->items[start], &id);
    line_copy(id, node.id, sizeof(node.id));
    node.flags = slice_is(words->items[start - 1], "s:") ? FLAG_REPLICA : FLAG_PRIMARY;
    if (!line_read_address(words->items[start + 1], &node, &why))
        return reading_refuse(reading, last, why.text);
    for (uint32_t i = last + 1;; last = i++) {
        Slice line = paste_line(&reading->paste, i);
        line_split(line, &reading->more);
        if (scan_starts(line, "slots:")) {
            if (!read_slots(reading, &i, &node, &why)) return reading_refuse(reading, i, why.text);
        } else if (scan_starts(line, "replicates ") && line_id(more->items[more->count - 1], &id)) {
            line_copy(id, node.primary, sizeof(node.primary));
        } else if (!scan_ends(line, " additional replica(s)")) {
            break;
        }
    }
    reading_add_node(reading, LIST_CHECK, &node, words->items[start + 1], reading->at, last);
    reading->at = last;
    return true;
}

/* Parses "[WARNING] Node 10.0.0.1:6379 has slots in migrating state 100,101."; redis-trib prints "(100,101)." */
static bool read_open_slots(Reading *reading)
{
    const Words *words = &reading->words;
    if (words->count < 9 || !slice_is(words->items[0], "[warning]")) return false;
    TwinMove move = {.importing = slice_is(words->items[6], "importing")};
    char address[TWIN_NAME_SIZE];
    line_copy(words->items[2], address, sizeof(address));
    for (uint32_t i = 0; i < reading->nodes.count; i++) {
        const TwinNode *node = &reading->nodes.items[i];
        if (twin_node_is_at(node, address)) memcpy(move.id, node->id, sizeof(move.id));
    }
    if (!move.id[0] || !slice_is(words->items[7], "state")) return false;
    Slice line = paste_line(&reading->paste, reading->at);
    for (uint32_t at = (uint32_t)(words->items[8].chars - line.chars), end; at < line.size;
         at = end + 1) {
        int64_t slot;
        end = scan_until(line, at, " ,.()");
        if (!slice_integer((Slice){line.chars + at, end - at}, &slot)) continue;
        if (slot < 0 || slot >= SLOT_COUNT) continue;
        move.slot = (uint16_t)slot;
        array_push(NULL, &reading->twin->moves, move);
        array_push(NULL, &reading_view(reading)->moves, move);
    }
    reading_add_problem(reading, PROBLEM_OPEN_SLOTS);
    reading_cite(reading, TWIN_TAKEN, reading->at, reading->at, TOPIC);
    return true;
}

/* Parses the summary line of a primary: "10.0.0.1:6379 (1033f9af...) -> 18 keys | 5461 slots | 1 slaves." */
static bool read_key_count(Reading *reading)
{
    const Words *words = &reading->words;
    int64_t keys, slots;
    if (words->count < 5 || !slice_is(words->items[2], "->") || !slice_is(words->items[4], "keys"))
        return false;
    if (!slice_integer(words->items[3], &keys) || keys < 0) return false;
    if (words->count > 5 && slice_integer(words->items[5], &slots) && slots > 0 &&
        slots <= SLOT_COUNT)
        reading->counted_slots += (uint32_t)slots;
    uint32_t line = reading->paste.lines.items[reading->at].number;
    TwinView view = {.file = reading->file,
                     .line = line,
                     .node = TWIN_NO_NODE,
                     .has_data = true,
                     .keys = (uint64_t)keys,
                     .keys_line = line};
    line_copy(words->items[0], view.address, sizeof(view.address));
    array_push(NULL, &reading->twin->views, view);
    reading_cite(reading, TWIN_TAKEN, reading->at, reading->at, TOPIC);
    reading->is_understood = true;
    return true;
}

/* At a summary line such as "All 16384 slots covered", adds a problem if the lines above it list fewer slots. */
static void check_total(Reading *reading, Slice line)
{
    if (scan_has(line, " keys in ")) {
        bool is_checked =
            scan_starts(paste_line(&reading->paste, reading->at + 2), "Performing Cluster Check");
        if (!is_checked && reading->counted_slots > 0 && reading->counted_slots < SLOT_COUNT)
            reading_add_problem(reading, PROBLEM_NOT_COVERED);
        reading->counted_slots = 0;
    } else if (scan_has(line, "slots covered") && reading_view(reading)->list == LIST_CHECK) {
        uint32_t listed = 0;
        for (uint32_t i = 0; i < reading->nodes.count; i++)
            listed += bitset_count(reading->nodes.items[i].slots, BITSET_WORDS(SLOT_COUNT));
        if (listed < SLOT_COUNT) reading_add_problem(reading, PROBLEM_CHECK_INCOMPLETE);
    }
}

static bool read_message(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at);
    bool is_problem = scan_starts(line, "[ERR] ") || scan_starts(line, "[WARNING] ");
    bool is_progress = scan_starts(line, "[OK] ") || scan_starts(line, "Creating cluster") ||
                       scan_starts(line, "Performing Cluster Check") ||
                       scan_starts(line, "Check for open slots") ||
                       scan_starts(line, "Check slots coverage") ||
                       scan_ends(line, "keys per slot on average.");
    if (!is_problem && !is_progress) return false;
    reading_find_problem(reading, line, is_problem ? SEVERITY_ERROR : SEVERITY_NOTICE, 0);
    check_total(reading, line);
    reading->is_understood = true;
    account_cite_diagnostic(
        reading->twin, reading_place(reading, reading->at, reading->at),
        is_problem ? "errors and warnings of redis-cli" : "progress messages of redis-cli", NULL);
    return true;
}

/* Parses the progress of reshard and rebalance: "Moving slot 5 from A to B: ...". An error can follow on that line. */
static bool read_progress(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at);
    if (!scan_starts(line, "Moving ") || !scan_has(line, " slot")) return false;
    reading_add_problem(reading, PROBLEM_RESHARD);
    uint32_t target = scan_find(line, 0, " to ") + 4;
    uint32_t end = scan_over(line, scan_until(line, target, ": "), ":." SCAN_DIGITS);
    reading_find_problem(reading, scan_from(line, end), SEVERITY_UNKNOWN, 0);
    reading->is_understood = true;
    account_cite_diagnostic(reading->twin, reading_place(reading, reading->at, reading->at),
                            "progress messages of redis-cli", NULL);
    return true;
}

/* Parses "Node 10.0.0.1:6379 replied with error:" and the reply on the next line. */
static bool read_refusal(Reading *reading)
{
    Slice reply = paste_line(&reading->paste, reading->at + 1);
    if (!scan_ends(paste_line(&reading->paste, reading->at), " replied with error:") ||
        !scan_at(reply, 0, SCAN_UPPER))
        return false;
    uint32_t first = reading->at++;
    reading_find_problem(reading, reply, SEVERITY_ERROR, 0);
    account_cite_diagnostic(reading->twin, reading_place(reading, first, reading->at),
                            "errors and warnings of redis-cli", NULL);
    return true;
}

bool reading_check(Reading *reading)
{
    return read_entry(reading) || read_open_slots(reading) || read_key_count(reading) ||
           read_refusal(reading) || read_progress(reading) || read_message(reading);
}
