/* slots.c -- the sentences that describe the slots figure, with their predicates; see sentence.h. */
#include "sim/base/keyslot.h"
#include "tests/beats/description/reading.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define WORDS     (SLOT_COUNT / 64)
#define BAR_SLOTS 128U

/* --- keys --- */

static uint32_t hash_of(const char *key)
{
    KeyPart part = keyslot_part(key, (uint32_t)strlen(key));
    return keyslot_crc16(key + part.start, part.size);
}

/* Writes the figure's nodes in the script's order, and returns their number. */
static uint32_t list_servers(const Sentence *sentence, HostId servers[HOSTS_MAX])
{
    FigureInput options = reading_options(sentence);
    uint32_t count = 0, actors = figure_actors(&options, servers, HOSTS_MAX);
    for (uint32_t i = 0; i < actors; i++) {
        if (!figure_is_client(&options, servers[i])) servers[count++] = servers[i];
    }
    return count;
}

/* `argument` is the text field with the key. A tag may precede it, and a divisor and a remainder may follow the
 * hash. */
static bool has_hash(const Sentence *sentence)
{
    HostId servers[HOSTS_MAX];
    const char *key = sentence->texts[sentence->argument];
    uint32_t hash = hash_of(key), divisor = (uint32_t)sentence->numbers[1];
    if (sentence->numbers[0] != hash ||
        keyslot_crc16(sentence->texts[0], (uint32_t)strlen(sentence->texts[0])) != hash)
        return false;
    if (divisor == 0) return true;
    return divisor == (sentence->choices[0] == 0 ? SLOT_COUNT : list_servers(sentence, servers)) &&
           sentence->numbers[2] == hash % divisor;
}

static bool has_bits(const Sentence *sentence)
{
    return strtoul(sentence->texts[0], NULL, 2) == (uint32_t)sentence->numbers[0] % SLOT_COUNT;
}

static bool is_listed_key(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    return figure_lists(&options, "key", sentence->texts[0]);
}

static bool is_magnified(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    uint32_t slot;
    return figure_number(&options, "slot", SLOT_COUNT, &slot) && slot == sentence->numbers[0];
}

static bool key_is_in_slot(const Sentence *sentence, HostId unused, const char *key)
{
    (void)unused;
    return hash_of(key) % SLOT_COUNT == sentence->numbers[0];
}

static bool keys_are_in_slot(const Sentence *sentence)
{
    return sentence_each_item(sentence, &(NamedHosts){.count = 1}, sentence->texts[0],
                              key_is_in_slot);
}

/* Whether the host has the key; for HOST_NONE, whether the key has been stored anywhere. */
static bool holds_key(const Sentence *sentence, HostId host, const char *key)
{
    Records changes = sentence_records(sentence, TRACE_KEY_CHANGED);
    TraceRecord record;
    while (records_take_last(&changes, &record)) {
        if ((host == HOST_NONE || record.host == host) &&
            trace_text_equal(record.u.KEY_CHANGED.key, trace_text(key)))
            return host == HOST_NONE || record.u.KEY_CHANGED.exists;
    }
    return false;
}

static bool stores_key(const Sentence *sentence, HostId host, const char *item)
{
    Sentence key = {.state = sentence->state};
    if (!sentence_match(&key, "* with hash #", item)) return holds_key(sentence, host, item);
    return holds_key(sentence, host, key.texts[0]) && hash_of(key.texts[0]) == key.numbers[0];
}

static bool stores_keys(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], stores_key);
}

static bool misses_key(const Sentence *sentence, HostId host, const char *key)
{
    HostId servers[HOSTS_MAX];
    uint32_t count = list_servers(sentence, servers);
    return count > 0 && servers[hash_of(key) % count] == host && !holds_key(sentence, host, key);
}

static bool misses_keys(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], misses_key);
}

static bool key_is_lost(const Sentence *sentence, HostId unused, const char *key)
{
    (void)unused;
    for (uint32_t host = 0; host < sentence->state->hosts.count; host++) {
        if (holds_key(sentence, (HostId)host, key)) return false;
    }
    return holds_key(sentence, HOST_NONE, key);
}

static bool keys_are_lost(const Sentence *sentence)
{
    return sentence_each_item(sentence, &(NamedHosts){.count = 1}, sentence->texts[0], key_is_lost);
}

/* --- patterns of keys, such as order:{1..100} --- */

typedef struct Spread {
    uint32_t total, owned, stored, missed; /* the last three are those of the sentence's host */
    uint32_t lowest, highest;              /* of the histogram's bars */
} Spread;

static Spread spread_of(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    Sentence pattern = {.state = sentence->state};
    Spread spread = {.lowest = UINT32_MAX};
    HostId servers[HOSTS_MAX], host = reading_host(sentence, 0);
    uint32_t count = list_servers(sentence, servers), filled = count,
             bars[SLOT_COUNT / BAR_SLOTS] = {0};
    uint64_t slots[WORDS] = {0};
    TraceText text;
    for (uint32_t i = 0;; i++) {
        if (count == 0 || !figure_option(&options, "key", i, &text)) return spread;
        if (sentence_match(&pattern, "*{#..#}*", figure_text(text).chars)) break;
    }
    figure_number(&options, "filled", count, &filled);
    reading_add_claims(sentence->state, host, slots);
    for (uint32_t number = (uint32_t)pattern.numbers[0]; number <= pattern.numbers[1]; number++) {
        char key[256];
        snprintf(key, sizeof(key), "%.99s%u%.99s", pattern.texts[0], number, pattern.texts[1]);
        uint32_t hash = hash_of(key);
        spread.total++;
        spread.owned += bitset_has(slots, hash % SLOT_COUNT);
        spread.stored += servers[hash % filled] == host;
        spread.missed += servers[hash % filled] == host && servers[hash % count] != host;
        bars[hash % SLOT_COUNT / BAR_SLOTS]++;
    }
    for (uint32_t i = 0; i < ARRAY_LENGTH(bars); i++) {
        if (bars[i] < spread.lowest) spread.lowest = bars[i];
        if (bars[i] > spread.highest) spread.highest = bars[i];
    }
    return spread;
}

typedef enum SpreadClaim {
    HAS_TOTAL,
    HAS_BARS,
    HAS_ONE_BAR,
    GETS_KEYS,
    STORES_KEYS,
    MISSES_KEYS
} SpreadClaim;

static bool spreads(const Sentence *sentence)
{
    Spread spread = spread_of(sentence);
    const double *numbers = sentence->numbers;
    switch ((SpreadClaim)sentence->argument) {
    case HAS_TOTAL: return numbers[0] == spread.total;
    case HAS_BARS: return numbers[0] == spread.lowest && numbers[1] == spread.highest;
    case HAS_ONE_BAR: return spread.highest == spread.total;
    case GETS_KEYS: return numbers[0] == spread.owned;
    case STORES_KEYS: return numbers[0] == spread.stored;
    case MISSES_KEYS: return numbers[0] == spread.stored && numbers[1] == spread.missed;
    }
    return false;
}

/* --- servers without slots --- */

static bool counts_servers(const Sentence *sentence)
{
    HostId servers[HOSTS_MAX];
    return list_servers(sentence, servers) == sentence->numbers[sentence->argument];
}

static bool takes_remainder(const Sentence *sentence)
{
    HostId servers[HOSTS_MAX];
    uint32_t index = (uint32_t)sentence->numbers[0];
    return index < list_servers(sentence, servers) && servers[index] == reading_host(sentence, 0);
}

/* With a table, the new server takes its share from the end, and nothing else moves. */
static bool hash_goes_to(const Sentence *sentence, HostId host, const char *item)
{
    FigureInput options = reading_options(sentence);
    HostId servers[HOSTS_MAX];
    uint32_t count = list_servers(sentence, servers), hash = (uint32_t)strtoul(item, NULL, 10);
    if (count < 2) return false;
    uint32_t before = hash % (count - 1), after = hash % count;
    if (figure_lists(&options, "show", "table"))
        after = 12 - hash <= 12 / count ? count - 1 : before;
    return servers[after] == host && (before != after) == sentence->argument;
}

static bool hashes_go_to(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], hash_goes_to);
}

/* The path leads from the first actor to the last, which is the owner, and back. */
static bool is_route(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    const NamedHosts *path = &sentence->hosts[0];
    HostId actors[3];
    bool is_direct = sentence->choices[0] == 1 && sentence->choices[1] == 1;
    return figure_actors(&options, actors, 3) == 3 && path->count == sentence->numbers[0] + 1 &&
           path->items[0] == actors[0] && path->items[1] == actors[is_direct ? 2 : 1] &&
           path->items[path->count - 1] == actors[0] && sentence_names_host(path, actors[2]);
}

/* --- owners --- */

typedef struct Claims {
    uint32_t own, undisputed; /* the slots that the chosen hosts claim, and that only they claim */
    uint32_t unowned, disputed;
} Claims;

static Claims count_claims(const TraceState *state, const uint64_t *chosen)
{
    uint64_t sides[2][WORDS] = {{0}}, disputed[WORDS] = {0};
    Claims claims = {0};
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        uint64_t slots[WORDS] = {0};
        reading_add_claims(state, (HostId)host, slots);
        for (uint32_t i = 0; i < WORDS; i++) {
            disputed[i] |= slots[i] & (sides[0][i] | sides[1][i]);
            sides[bitset_has(chosen, host)][i] |= slots[i];
        }
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        bool is_own = bitset_has(sides[1], slot), is_other = bitset_has(sides[0], slot);
        claims.own += is_own;
        claims.undisputed += is_own && !is_other;
        claims.unowned += !is_own && !is_other;
    }
    claims.disputed = bitset_count(disputed, WORDS);
    return claims;
}

static bool owns_count(const Sentence *sentence)
{
    for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
        uint64_t chosen[BITSET_WORDS_HOSTS] = {0};
        bitset_add(chosen, sentence->hosts[0].items[i]);
        Claims claims = count_claims(sentence->state, chosen);
        if (sentence->numbers[0] < claims.undisputed || sentence->numbers[0] > claims.own)
            return false;
    }
    return true;
}

static bool match_range(Sentence *range, const char *item)
{
    if (!sentence_match(range, "slot #", item)) return sentence_match(range, "slots # to #", item);
    range->numbers[1] = range->numbers[0];
    return true;
}

static bool owns_range(const Sentence *sentence, HostId host, const char *item)
{
    Sentence range = {.state = sentence->state};
    uint64_t slots[WORDS] = {0};
    if (!match_range(&range, item)) return false;
    reading_add_claims(sentence->state, host, slots);
    return bitset_next_clear(slots, SLOT_COUNT, (uint32_t)range.numbers[0]) > range.numbers[1];
}

static bool owns_ranges(const Sentence *sentence)
{
    return (sentence->numbers[0] == 0 || owns_count(sentence)) &&
           sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], owns_range);
}

static bool owns_slot(const Sentence *sentence)
{
    return reading_claims(sentence->state, reading_host(sentence, 0),
                          (uint32_t)sentence->numbers[0]);
}

/* "Other nodes" are those whose slots no other sentence states. */
static bool owns_rest(const Sentence *sentence)
{
    const Description *description = &sentence->still->description;
    uint64_t named[BITSET_WORDS_HOSTS] = {0};
    for (uint32_t i = 0; i < description->statements.count; i++) {
        const StoredStatement *statement = &description->statements.items[i];
        const char *subject = description->chars.chars + statement->parts[PART_SUBJECT];
        HostId host = figure_host_named(&(FigureInput){.model = sentence->checker->model},
                                        (TraceText){subject, (uint32_t)strcspn(subject, " ")});
        if (statement->topic == TOPIC_SLOTS && host != HOST_NONE) bitset_add(named, host);
    }
    Claims claims = count_claims(sentence->state, named);
    double stated = sentence->numbers[0], taken = SLOT_COUNT - claims.unowned - stated;
    if (sentence->choices[0] == 1) return stated == claims.unowned;
    if (sentence->choices[0] == 2) return stated <= claims.disputed;
    return claims.undisputed <= taken && taken <= claims.own;
}

static bool are_drawn_nodes(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    for (uint32_t i = 0; i < sentence->hosts[0].count; i++) {
        if (!figure_has_node(&options, sentence->hosts[0].items[i])) return false;
    }
    return figure_lists(&options, "upto", "key");
}

/* --- clients --- */

static bool map_knows(const Sentence *sentence)
{
    const TraceState *state = sentence->state;
    const ClientMap *map = &state->hosts.items[reading_host(sentence, 0)].client_map;
    uint32_t right = 0, wrong = 0,
             disputed = count_claims(state, (uint64_t[BITSET_WORDS_HOSTS]){0}).disputed;
    for (uint32_t i = 0; i < map->count; i++) {
        uint64_t slots[WORDS] = {0};
        if (map->items[i].host == HOST_NONE) continue;
        reading_add_claims(state, map->items[i].host, slots);
        uint32_t end = i + 1 < map->count ? map->items[i + 1].first : SLOT_COUNT;
        for (uint32_t slot = map->items[i].first; slot < end; slot++)
            ++*(bitset_has(slots, slot) ? &right : &wrong);
    }
    double stated = sentence->argument > 0 ? sentence->argument : sentence->numbers[0];
    return sentence->choices[0] == 0 ? wrong == 0 && right == stated
                                     : wrong <= stated && stated <= wrong + disputed;
}

static bool has_outcome(const Sentence *sentence, HostId client, const char *outcome)
{
    WorkloadRequest request;
    for (uint64_t seq = sentence->state->seq; reading_take_request(sentence, &seq, &request);) {
        if (request.client == client && strcmp(outcome, request.is_ok ? "succeed" : "fail") == 0)
            return true;
    }
    return false;
}

static bool has_outcomes(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], has_outcome);
}

/* --- moves --- */

typedef struct Plan {
    uint16_t pairs[SLOT_COUNT][2]; /* the source and the target of each planned slot */
    uint64_t planned[WORDS], moved[WORDS];
    uint64_t
        arrived[WORDS]; /* also the slots that the target claims before their move is recorded */
    bool has_ended;
} Plan;

/* Reads the last operation that has a plan. Returns the record at which it ended; 0 if there is none, and
 * UINT64_MAX while it runs. */
static uint64_t read_operation(const Sentence *sentence, Plan *plan)
{
    Records records = sentence_records(sentence, TRACE_OPERATION_PLAN);
    TraceRecord record;
    if (!records_take_last(&records, &record)) return 0;
    uint32_t operation = record.u.OPERATION_PLAN.operation;
    Text text = {0};
    do {
        text_append(&text, "%.*s ", (int)record.u.OPERATION_PLAN.slots.size,
                    record.u.OPERATION_PLAN.slots.chars);
    } while (records_take_last(&records, &record) &&
             record.u.OPERATION_PLAN.operation == operation);
    for (char *at = text.chars; strchr(at, '>');) { /* "0-99=0>3 5462=1>3" */
        unsigned long first = strtoul(at, &at, 10),
                      last = *at == '-' ? strtoul(at + 1, &at, 10) : first;
        unsigned long from = at[1] == '-' ? HOST_NONE : strtoul(at + 1, NULL, 10),
                      to = strtoul(strchr(at, '>') + 1, &at, 10);
        for (uint32_t slot = (uint32_t)first; slot <= last; slot++) {
            bitset_add(plan->planned, slot);
            plan->pairs[slot][0] = (uint16_t)from;
            plan->pairs[slot][1] = (uint16_t)to;
        }
    }
    text_deinit(&text);
    for (records = sentence_records(sentence, TRACE_OPERATION_MOVED);
         records_take_last(&records, &record);) {
        if (record.u.OPERATION_MOVED.operation == operation)
            bitset_add(plan->moved, record.u.OPERATION_MOVED.slot);
    }
    for (records = sentence_records(sentence, TRACE_OPERATION_ENDED);
         records_take_last(&records, &record);) {
        plan->has_ended = record.u.OPERATION_ENDED.operation == operation;
        if (plan->has_ended) return record.seq;
    }
    return UINT64_MAX;
}

/* An atomic migration that a single command has started after record `after` has no operation. */
static void read_atomic(const Sentence *sentence, uint64_t after, Plan *plan)
{
    Records records = sentence_records(sentence, TRACE_ATOMIC_MIGRATION);
    const TraceATOMIC_MIGRATION *step = NULL;
    TraceRecord record;
    while (!step && records_take_last(&records, &record) && record.seq > after) {
        if (!record.u.ATOMIC_MIGRATION.importing) step = &record.u.ATOMIC_MIGRATION;
    }
    if (!step) return;
    memset(plan, 0, sizeof(*plan));
    memcpy(plan->planned, bitpool_words(sentence->state->slots, step->slots),
           sizeof(plan->planned));
    if (step->step == ATOMIC_DONE) memcpy(plan->moved, plan->planned, sizeof(plan->moved));
    plan->has_ended = step->step >= ATOMIC_DONE;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        plan->pairs[slot][0] = record.host;
        plan->pairs[slot][1] = state_host_of(sentence->state, step->peer);
    }
}

static void read_plan(const Sentence *sentence, Plan *plan)
{
    memset(plan, 0, sizeof(*plan));
    read_atomic(sentence, read_operation(sentence, plan), plan);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (!bitset_has(plan->planned, slot)) continue;
        SlotsId own = state_own_entry(sentence->state, plan->pairs[slot][1])->slots;
        if (bitset_has(plan->moved, slot) ||
            bitpool_has(sentence->state->slots, own, (uint16_t)slot))
            bitset_add(plan->arrived, slot);
    }
}

/* The text fields are the range, the source and the state of the move. */
static bool range_moves(const Sentence *sentence)
{
    Sentence range = {.state = sentence->state}, progress = range, source = range;
    Plan plan;
    read_plan(sentence, &plan);
    if (!match_range(&range, sentence->texts[0])) return false;
    HostId from =
        sentence_match(&source, "@", sentence->texts[1]) ? reading_host(&source, 0) : HOST_NONE;
    uint32_t total = 0, moved = 0, arrived = 0;
    for (uint32_t slot = (uint32_t)range.numbers[0]; slot <= range.numbers[1]; slot++, total++) {
        if (!bitset_has(plan.planned, slot) || plan.pairs[slot][0] != from ||
            plan.pairs[slot][1] != reading_host(sentence, 0))
            return false;
        moved += bitset_has(plan.moved, slot);
        arrived += bitset_has(plan.arrived, slot);
    }
    if (strcmp(sentence->texts[2], "is complete") == 0) return arrived == total;
    if (strcmp(sentence->texts[2], "is planned") == 0) return moved == 0 && !plan.has_ended;
    return sentence_match(&progress, "(is under way|has stopped), with # of # moved",
                          sentence->texts[2]) &&
           progress.choices[0] == plan.has_ended && moved <= progress.numbers[0] &&
           progress.numbers[0] <= arrived && progress.numbers[1] == total;
}

static bool counts_moved(const Sentence *sentence)
{
    Plan plan;
    read_plan(sentence, &plan);
    return sentence->numbers[0] >= bitset_count(plan.moved, WORDS) &&
           sentence->numbers[0] <= bitset_count(plan.arrived, WORDS) &&
           sentence->numbers[1] == bitset_count(plan.planned, WORDS);
}

static bool is_marked(const Sentence *sentence)
{
    for (uint32_t side = 0; side < 2; side++) {
        const OpenSlotStates *open =
            &sentence->state->hosts.items[reading_host(sentence, side)].open_slots;
        for (uint32_t i = 0; i < open->count; i++) {
            if (open->items[i].slot == sentence->numbers[0] && open->items[i].importing == side &&
                state_host_of(sentence->state, open->items[i].peer) ==
                    reading_host(sentence, 1 - side))
                return true;
        }
    }
    return false;
}

#define ROUTE                                                                                      \
    "(If nodes forwarded|Redis redirects): (the first|each later) read takes # messages, on the "  \
    "path @"

const SentencePattern slots_sentences[] = {
    {"A bar has all slots, from 0 to 16383.", sentence_is_of_kind, FIGURE_SLOTS},
    {"The slot of a key never changes, but its owner can.", sentence_is_of_kind, FIGURE_SLOTS},
    {"Each node has a row of 16,384 bits, or 2,048 bytes, in which its own slots are 1.",
     sentence_is_of_kind, FIGURE_SLOTS},
    {"The key * is shown without its hash.", is_listed_key, 0},
    {"The key * has the hash #.", has_hash, 0},
    {"The key * has the hash #, which modulo # is (slot |)#.", has_hash, 0},
    {"Only the tag * of the key * is hashed, to #.", has_hash, 1},
    {"Only the tag * of the key * is hashed, to #, which modulo # is (slot |)#.", has_hash, 1},
    {"The last 14 bits of # are *.", has_bits, 0},
    {"Slot # and its neighbours are magnified.", is_magnified, 0},
    {"Slot # belongs to @.", owns_slot, 0},
    {"Slot # is marked for a move from @ to @.", is_marked, 0},
    {"A histogram sorts the # keys * by slot.", spreads, HAS_TOTAL},
    {"The lowest bar has # of the keys, and the highest has #.", spreads, HAS_BARS},
    {"The lowest bar has 0 of the keys, and the highest has all.", spreads, HAS_ONE_BAR},
    {"@ gets # of the keys.", spreads, GETS_KEYS},
    {"@ stores # of the keys.", spreads, STORES_KEYS},
    {"@ stores # of the keys, and clients no longer find # of those.", spreads, MISSES_KEYS},
    {"@ stores *.", stores_keys, 0},
    {"The server of a key is its hash modulo #.", counts_servers, 0},
    {"A table assigns the (hashes|remainders) 0 to 11 to # servers, and then to #.", counts_servers,
     1},
    {"@ takes remainder #.", takes_remainder, 0},
    {ROUTE ".", is_route, 0},
    {ROUTE ", as the first reply is MOVED.", is_route, 0},
    {"@ (owns|own) no slots.", owns_count, 0},
    {"@ owns # slots in many ranges.", owns_count, 0},
    {"@ owns *, a total of #.", owns_ranges, 0},
    {"@ owns *.", owns_ranges, 0},
    {"(Other nodes own|There is no owner for|Two nodes claim) # of the slots.", owns_rest, 0},
    {"@ could (each |)have it.", are_drawn_nodes, 0},
    {"The map of @ (has the right owner|is out of date) for # of the slots.", map_knows, 0},
    {"The map of @ has the right owner for all of the slots.", map_knows, SLOT_COUNT},
    {"The map of @ assigns slot # to @.", reading_map_assigns, 0},
    {"@ is labelled \"*\".", reading_is_labelled, 0},
    {"@ sends requests that *.", has_outcomes, 0},
    {"The move of * from * to @ *.", range_moves, 0},
    {"In all, # of # slots have moved.", counts_moved, 0},
    {"* (is in a slot|are in slots) of @.", reading_keys_belong, 0},
    {"* (is|are) in slot #.", keys_are_in_slot, 0},
    {"* (is|are) lost.", keys_are_lost, 0},
    {"* (is|are) now sought in vain on @.", misses_keys, 0},
    {"* (stays|stay) on @.", hashes_go_to, false},
    {"* (moves|move) to @.", hashes_go_to, true},
    {0}};
