/* lines.c -- see lines.h. */
#include "sim/twin/read/lines.h"

#include "sim/trace/state/state.h"
#include "sim/twin/address.h"

#include <string.h>

#define BUS_PORT_STEP 10000u

/* --- words --- */

static bool is_in(char letter, const char *letters)
{
    while (*letters != '\0' && *letters != letter) letters++;
    return *letters != '\0';
}

void line_copy(Slice word, char *out, uint32_t capacity)
{
    uint32_t size = word.size < capacity - 1 ? word.size : capacity - 1;
    if (size > 0) memcpy(out, word.chars, size);
    out[size] = '\0';
}

void line_split(Slice line, Words *words)
{
    array_clear(words);
    for (uint32_t at = 0; at < line.size;) {
        uint32_t start = at;
        while (at < line.size && line.chars[at] != ' ' && line.chars[at] != '\t') at++;
        Slice word = {line.chars + start, at - start};
        while (word.size > 0 && is_in(word.chars[0], "\"'`|*\\")) word.chars++, word.size--;
        while (word.size > 0 && is_in(word.chars[word.size - 1], "\"'`|,;*\\")) word.size--;
        if (word.size > 0) array_push(NULL, words, word);
        while (at < line.size && is_in(line.chars[at], " \t")) at++;
    }
}

static bool is_id_letter(char c)
{
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z');
}

bool line_id(Slice word, Slice *id)
{
    if (word.size < NODE_ID_SIZE) return false;
    *id = (Slice){word.chars + word.size - NODE_ID_SIZE, NODE_ID_SIZE};
    for (uint32_t i = 0; i < NODE_ID_SIZE; i++) {
        if (!is_id_letter(id->chars[i])) return false;
    }
    return word.size == NODE_ID_SIZE || !is_id_letter(id->chars[-1]);
}

uint32_t line_node_start(const Words *words)
{
    Slice id;
    for (uint32_t i = 0; i + 1 < words->count; i++) {
        Slice next = words->items[i + 1];
        if (line_id(words->items[i], &id) && memchr(next.chars, ':', next.size)) return i;
    }
    return words->count;
}

/* The part before `mark`, which is taken off *rest with it; all when there is none. */
static Slice cut(Slice *rest, char mark)
{
    const char *at = rest->size ? memchr(rest->chars, mark, rest->size) : NULL;
    Slice part = {rest->chars, at ? (uint32_t)(at - rest->chars) : rest->size};
    uint32_t used = at ? part.size + 1 : part.size;
    *rest = (Slice){rest->chars + used, rest->size - used};
    return part;
}

static bool read_number(Slice word, uint64_t most, uint64_t *number)
{
    int64_t value;
    if (!slice_integer(word, &value) || value < 0 || (uint64_t)value > most) return false;
    *number = (uint64_t)value;
    return true;
}

static bool refuse(Error *err, const char *wanted, Slice shown)
{
    return error_set(err, "%s, not \"%.*s\"", wanted, shown.size < 60 ? (int)shown.size : 60,
                     shown.size ? shown.chars : "");
}

/* --- the address --- */

/* Host names have these letters alone; what else a text may hold goes no further. */
static void take_name(Slice word, char *out)
{
    for (uint32_t i = 0; i < word.size; i++) {
        char c = word.chars[i];
        if (!is_id_letter(c) && !(c >= 'A' && c <= 'Z') && !is_in(c, ".-_")) return;
    }
    line_copy(word, out, TWIN_NAME_SIZE);
}

bool line_read_address(Slice word, TwinNode *node, Error *err)
{
    static const char wanted[] = "expected an address such as 10.0.0.1:6379@16379";
    Slice rest = word, place = cut(&rest, ',');
    uint32_t colon = place.size;
    while (colon > 0 && place.chars[colon - 1] != ':') colon--;
    if (colon == 0) return refuse(err, wanted, word);
    Slice ip = {place.chars, colon - 1}, bus = {place.chars + colon, place.size - colon};
    Slice port_word = cut(&bus, '@');
    uint64_t port, bus_port;
    if (!read_number(port_word, UINT16_MAX, &port)) return refuse(err, wanted, word);
    bus_port = port > 0 ? port + BUS_PORT_STEP : 0;
    if (bus.size > 0 && !read_number(bus, UINT16_MAX, &bus_port)) return refuse(err, wanted, word);
    if (bus_port > UINT16_MAX) return refuse(err, "the bus port must be at most 65535", word);
    bool is_known = ip.size == 0 || twin_set_ip(node, ip);
    if (!is_known && ip.size >= IP_TEXT_SIZE) take_name(ip, node->host_name);
    int32_t plain_port = -1, tls_port = -1;
    node->port = (uint16_t)port;
    node->bus_port = (uint16_t)bus_port;
    for (bool is_first = true; rest.size > 0; is_first = false) {
        Slice value = cut(&rest, ',');
        bool has_name = value.size > 0 && memchr(value.chars, '=', value.size);
        Slice name = has_name ? cut(&value, '=') : (Slice){0};
        if (is_first && !has_name && value.size > 0) take_name(value, node->host_name);
        else if (slice_is(name, "shard-id")) node->has_shard_id = true;
        else if (slice_is(name, "availability-zone")) take_name(value, node->place);
        else if (slice_is(name, "tcp-port") && read_number(value, UINT16_MAX, &port))
            plain_port = (int32_t)port;
        else if (slice_is(name, "tls-port") && read_number(value, UINT16_MAX, &port))
            tls_port = (int32_t)port;
    }
    twin_set_ports(node, plain_port, tls_port);
    return true;
}

/* --- the other fields --- */

static const struct {
    const char *word;
    uint16_t flag;
} flag_words[] = {{"myself", FLAG_MYSELF},
                  {"master", FLAG_PRIMARY},
                  {"primary", FLAG_PRIMARY},
                  {"slave", FLAG_REPLICA},
                  {"replica", FLAG_REPLICA},
                  {"fail?", FLAG_PFAIL},
                  {"fail", FLAG_FAIL},
                  {"handshake", FLAG_HANDSHAKE},
                  {"noaddr", FLAG_NOADDR},
                  {"nofailover", FLAG_NOFAILOVER},
                  {"noflags", 0}};

static bool read_flags(Slice word, uint16_t *flags)
{
    *flags = 0;
    for (Slice rest = word; rest.size > 0;) {
        Slice one = cut(&rest, ',');
        size_t row = 0;
        while (row < ARRAY_LENGTH(flag_words) && !slice_is(one, flag_words[row].word)) row++;
        if (row == ARRAY_LENGTH(flag_words)) return false;
        *flags |= flag_words[row].flag;
    }
    return word.size > 0;
}

bool line_read_slots(Slice word, uint64_t *slots, Error *err)
{
    static const char wanted[] = "expected slots such as 0-5460 or 7, from 0 to 16383";
    uint64_t first, last;
    Slice rest = word, start = cut(&rest, '-');
    if (!read_number(start, SLOT_COUNT - 1, &first)) return refuse(err, wanted, word);
    last = first;
    if (start.size < word.size && !read_number(rest, SLOT_COUNT - 1, &last))
        return refuse(err, wanted, word);
    if (first > last) return refuse(err, wanted, word);
    bitset_add_range(slots, (uint32_t)first, (uint32_t)last + 1);
    return true;
}

/* [slot->-id] or [slot-<-id] */
static bool read_move(Slice word, const TwinNode *node, Twin *twin, Error *err)
{
    static const char wanted[] = "expected an open slot such as [100->-ID] or [100-<-ID]";
    uint64_t slot;
    Slice id, rest = {word.chars + 1, word.size - 1}, number = cut(&rest, '-');
    if (word.chars[word.size - 1] != ']' || rest.size < 3 || !is_in(rest.chars[0], "<>"))
        return refuse(err, wanted, word);
    TwinMove move = {.importing = rest.chars[0] == '<'};
    if (!read_number(number, SLOT_COUNT - 1, &slot) ||
        !line_id((Slice){rest.chars + 2, rest.size - 3}, &id))
        return refuse(err, wanted, word);
    move.slot = (uint16_t)slot;
    memcpy(move.id, node->id, sizeof(move.id));
    line_copy(id, move.other, sizeof(move.other));
    array_push(NULL, &twin->moves, move);
    return true;
}

bool line_is_part(Slice word)
{
    Slice id;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
    uint64_t number;
    uint16_t flags;
    return read_flags(word, &flags) || line_id(word, &id) ||
           read_number(word, INT64_MAX, &number) || line_read_slots(word, slots, NULL) ||
           slice_is(word, "connected") || slice_is(word, "disconnected") || slice_is(word, "-") ||
           word.chars[0] == '[';
}

bool line_read_node(const Slice *words, uint32_t count, TwinNode *node, Twin *twin, Error *err)
{
    uint64_t time;
    Slice id = {0};
    if (!line_id(words[0], &id)) return refuse(err, "a node ID must have 40 characters", words[0]);
    line_copy(id, node->id, sizeof(node->id));
    if (!line_read_address(words[1], node, err)) return false;
    if (count < LINE_FIELDS)
        return error_set(err,
                         "the line of node %.8s... has %u fields, but at least %d are required; "
                         "copy the whole line",
                         node->id, count, LINE_FIELDS);
    if (!read_flags(words[2], &node->flags))
        return refuse(err, "expected flags such as myself,master or slave,fail", words[2]);
    if (!slice_is(words[3], "-")) {
        if (!line_id(words[3], &id))
            return refuse(err, "expected the ID of the primary, or -, after the flags", words[3]);
        line_copy(id, node->primary, sizeof(node->primary));
    }
    for (uint32_t i = 4; i < 6; i++) {
        if (!read_number(words[i], INT64_MAX, &time))
            return refuse(err, "the ping and pong times must be numbers", words[i]);
    }
    if (!read_number(words[6], INT64_MAX, &node->epoch))
        return refuse(err, "the config epoch must be a number", words[6]);
    node->has_epoch = true;
    if (!slice_is(words[7], "connected") && !slice_is(words[7], "disconnected"))
        return refuse(err, "expected connected or disconnected after the epoch", words[7]);
    for (uint32_t i = LINE_FIELDS; i < count; i++) {
        bool is_move = words[i].chars[0] == '[';
        if (is_move ? !read_move(words[i], node, twin, err)
                    : !line_read_slots(words[i], node->slots, err))
            return false;
    }
    return true;
}
