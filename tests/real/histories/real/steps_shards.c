/* steps_shards.c -- steps that empty a primary, move a node to another shard, or migrate slots
 * atomically (draw.h). */
#include "tests/real/histories/real/draw.h"

#include "sim/config/rule.h"

static bool has_rule(const Guess *guess, Rule rule)
{
    Rules rules = story_rules(guess->story);
    return rule_on(&rules, rule);
}

static uint32_t other_primary(Guess *guess, uint32_t node)
{
    uint32_t other = with_role(guess, false);
    for (int i = 0; i < 10 && other == node; i++) other = with_role(guess, false);
    return other;
}

/* Returns the primary of a shard that began without slots, if there is one, and otherwise a random primary. */
static uint32_t small_primary(Guess *guess)
{
    return guess->story->empty > 0 ? guess->primary[0] : with_role(guess, false);
}

/* Returns a hash tag of the primary that began without slots (perhaps its last slot), or else a random tag. */
static uint32_t draw_tag(Guess *guess)
{
    for (uint32_t tag = 0; guess->story->empty > 0 && tag < TAGS; tag++)
        if (guess->owner[tag] == guess->primary[0]) return tag;
    return draw(guess, TAGS);
}

static uint32_t draw_target(Guess *guess, uint32_t from)
{
    uint32_t to = small_primary(guess);
    return to == from ? other_primary(guess, from) : to;
}

/* Appends a step that moves one slot with all its keys as redis-cli does, preferably to an empty primary or back. */
void step_give_slot(Guess *guess, Text *out)
{
    uint32_t tag = draw_tag(guess), slot = slot_of(tag), to = draw_target(guess, guess->owner[tag]);
    char a = name(guess->owner[tag]), b = name(to);
    text_append(out, "%c CLUSTER SETSLOT %u IMPORTING @id%c ; ", b, slot, a);
    text_append(out, "%c CLUSTER SETSLOT %u MIGRATING @id%c ; ", a, slot, b);
    text_append(out, "%c MIGRATE @ip%c @port%c \"\" 0 2000 KEYS ", a, b, b);
    append_data(guess, tag, "$s $n $l $h $t $z $q $w $x", out);
    text_append(out, " ; pause 20 ; %c CLUSTER SETSLOT %u NODE @id%c", b, slot, b);
    text_append(out, " ; pause 200 ; %c CLUSTER SETSLOT %u NODE @id%c", a, slot, b);
    guess->owner[tag] = to;
}

/* Appends the initial slot range of a random shard as "first last", and returns the shard's primary. */
static uint32_t append_all_slots(Guess *guess, Text *out)
{
    const Story *story = guess->story;
    uint32_t shard = story->empty + draw(guess, story->primaries - story->empty);
    text_append(out, "%u %u", story_first_slot(story, shard),
                story_first_slot(story, shard + 1) - 1);
    return guess->primary[shard];
}

static void hand_over_tags(Guess *guess, uint32_t from, uint32_t to)
{
    for (uint32_t tag = 0; tag < TAGS; tag++)
        if (guess->owner[tag] == from) guess->owner[tag] = to;
}

/* A primary gives up all its slots, or another one takes them with a higher epoch. */
void step_empty_primary(Guess *guess, Text *out)
{
    Text range = {0};
    uint32_t from = append_all_slots(guess, &range), to = draw_target(guess, from);
    const char *slots = text_chars(&range);
    char a = name(from), b = name(to);
    uint32_t way = draw(guess, 4);
    if (way == 0) {
        text_append(out, "%c FLUSHALL ; %c CLUSTER FLUSHSLOTS", a, a);
    } else if (way == 1) {
        text_append(out, "%c CLUSTER DELSLOTSRANGE %s", a, slots);
    } else {
        text_append(out, "%c CLUSTER BUMPEPOCH ; %c CLUSTER DELSLOTSRANGE %s ; ", b, b, slots);
        text_append(out, "%c CLUSTER ADDSLOTSRANGE %s", b, slots);
        hand_over_tags(guess, from, to);
    }
    text_deinit(&range);
}

/* A node loses its state, and is added again as an empty primary or as a replica. */
void step_join_again(Guess *guess, Text *out)
{
    uint32_t node = running(guess), other = other_primary(guess, node);
    char n = name(node), o = name(other);
    if (draw(guess, 2)) text_append(out, "%c kill ; %c start empty", n, n);
    else text_append(out, "%c FLUSHALL ; %c CLUSTER RESET %s", n, n, PICK(guess, "SOFT", "HARD"));
    text_append(out, " ; pause 300 ; %c CLUSTER MEET @ip%c @port%c @bus%c", n, o, o, o);
    guess->replica[node] = draw(guess, 2);
    guess->primary[node] = guess->replica[node] ? other : node;
    if (guess->replica[node]) text_append(out, " ; pause 1500 ; %c CLUSTER REPLICATE @id%c", n, o);
}

/* A replica moves to an empty primary or leaves its shard, or an empty primary becomes a replica. */
void step_change_shard(Guess *guess, Text *out)
{
    uint32_t way = draw(guess, has_rule(guess, RULE_REPLICATE_NO_ONE) ? 3 : 2);
    uint32_t node = way == 0 ? small_primary(guess) : with_role(guess, true);
    uint32_t to = way == 0 ? other_primary(guess, node) : draw_target(guess, guess->primary[node]);
    if (way == 2) text_append(out, "%c CLUSTER REPLICATE NO ONE", name(node));
    else text_append(out, "%c CLUSTER REPLICATE @id%c", name(node), name(to));
    if (way == 0 && guess->story->empty == 0) return; /* the node has slots, so it refuses */
    guess->replica[node] = way != 2;
    guess->primary[node] = way == 2 ? node : to;
}

/* --- atomic migrations --- */

static void begin_migration(const Guess *guess, const char *slots, char from, char to, Text *out)
{
    if (has_rule(guess, RULE_ATOMIC_SLOT_MIGRATION))
        text_append(out, "%c CLUSTER MIGRATESLOTS SLOTSRANGE %s NODE @id%c", from, slots, to);
    else text_append(out, "%c CLUSTER MIGRATION IMPORT %s", to, slots);
}

/* Appends a failover, or a restart or command at `side` (the source or the target), to disturb a running migration. */
static void disturb(Guess *guess, uint32_t tag, uint32_t side, Text *out)
{
    const char *cancel = has_rule(guess, RULE_ATOMIC_SLOT_MIGRATION)
                             ? "CLUSTER CANCELSLOTMIGRATIONS"
                             : "CLUSTER MIGRATION CANCEL ALL";
    uint32_t way = draw(guess, 8);
    if (way == 0) {
        text_append(out, "%c CLUSTER FAILOVER%s", name(with_role(guess, true)),
                    PICK(guess, "", " TAKEOVER"));
    } else if (way == 1) {
        text_append(out, "%c kill ; %c start", name(side), name(side));
    } else if (way == 2) {
        text_append(out, "%c CLUSTER %s %u", name(side), PICK(guess, "DELSLOTS", "COUNTKEYSINSLOT"),
                    slot_of(tag));
    } else {
        text_append(out, "%c ", name(side));
        append_data(guess, tag,
                    PICK(guess, cancel, cancel, "FLUSHALL", "SET $s #", "RPUSH $q #",
                         "DEL $s $l $h $n", "DBSIZE", "CONFIG SET maxmemory 1"),
                    out);
    }
}

/* Appends an atomic slot migration. A release that has none moves a slot with MIGRATE instead. */
void step_migrate(Guess *guess, Text *out)
{
    if (!has_rule(guess, RULE_ATOMIC_SLOT_MIGRATION) && !has_rule(guess, RULE_SLOT_IMPORT)) {
        step_give_slot(guess, out);
        return;
    }
    Text slots = {0};
    uint32_t tag = draw_tag(guess), from = guess->owner[tag];
    bool all = draw(guess, 4) == 0, slow = draw(guess, 2);
    if (all) from = append_all_slots(guess, &slots);
    else text_append(&slots, "%u %u", slot_of(tag), slot_of(tag));
    uint32_t to = draw(guess, 10) ? draw_target(guess, from) : any(guess);
    char a = name(from);
    if (slow) text_append(out, "%c CONFIG SET rdb-key-save-delay 700000 ; ", a);
    begin_migration(guess, text_chars(&slots), a, name(to), out);
    if (slow) {
        text_append(out, " ; pause 350 ; %c CONFIG SET rdb-key-save-delay 0 ; ", a);
        disturb(guess, tag, draw(guess, 2) ? from : to, out);
    }
    if (all) hand_over_tags(guess, from, to);
    else guess->owner[tag] = to;
    text_deinit(&slots);
}
