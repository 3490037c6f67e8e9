/* steps.c -- a story drawn from a seed. A rough idea of what the steps lead to (who runs, who is a
 * primary, who has which slots) makes most of them sensible; it may be wrong, and some are foolish
 * on purpose: refusals are compared, too. */
#include "tests/real/histories/real/draw.h"

#include <stdio.h>
#include <string.h>

/* --- steps, by topic; each appends one or several acts --- */

static const char *data_command(Guess *guess)
{
    return PICK(guess, "SET $s #", "INCRBY $n #", "RPUSH $l # #", "RPUSH $q #", "LPOP $l",
                "HSET $h f# #", "ZADD $z # m#", "SADD $t # # #", "DEL $s", "DEL $l $h",
                "SET $s # EX 100000", "SET $s # PX 120", "PEXPIRE $l 150", "EXPIRE $h 50000",
                "PERSIST $h", "GET $s", "LRANGE $l 0 -1", "RENAME $s $n", "MGET $s $n",
                "APPEND $s #", "GETDEL $n", "UNLINK $z", "EXISTS $s $l $h", "COPY $s $n REPLACE",
                "SPOP $t 9", "ZADD $w # m#", "XADD $x 1#-1 f v");
}

static void write_data(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS), count = 1 + draw(guess, 3);
    uint32_t node = draw(guess, 4) ? guess->owner[tag] : running(guess);
    for (uint32_t i = 0; i < count; i++) {
        text_append(out, "%s%c ", i ? " ; " : "", name(node));
        append_data(guess, tag, data_command(guess), out);
    }
}

static void transaction(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS), count = 1 + draw(guess, 3);
    char node = name(draw(guess, 4) ? guess->owner[tag] : running(guess));
    text_append(out, "%c MULTI", node);
    for (uint32_t i = 0; i < count; i++) {
        text_append(out, " ; %c ", node);
        append_data(guess, draw(guess, 6) ? tag : draw(guess, TAGS), data_command(guess), out);
    }
    text_append(out, " ; %c %s", node, PICK(guess, "EXEC", "EXEC", "EXEC", "DISCARD"));
}

static void read_replica(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS);
    char node = name(with_role(guess, true));
    text_append(out, "%c %s ; %c GET {%c}s ; %c READWRITE", node,
                PICK(guess, "READONLY", "ASKING", "PING"), node, 'a' + (int)tag, node);
}

static void wait_for_data(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS);
    text_append(out, "%c waiting ", name(draw(guess, 5) ? guess->owner[tag] : running(guess)));
    append_data(guess, tag,
                PICK(guess, "BLPOP $q 0", "BZPOPMIN $w 0", "BLMOVE $q $l LEFT RIGHT 0",
                     "BRPOP $q 3", "WAIT 4 0", "WAIT 5 2000", "XREAD BLOCK 0 STREAMS $x 0",
                     "BLMPOP 0 1 $q LEFT"),
                out);
}

static void fail_over(Guess *guess, Text *out)
{
    uint32_t node = with_role(guess, draw(guess, 10) > 0);
    const char *how = PICK(guess, "", "", " FORCE", " TAKEOVER");
    text_append(out, "%c CLUSTER FAILOVER%s", name(node), how);
    if (!guess->replica[node]) return;
    uint32_t old = guess->primary[node];
    guess->replica[node] = false;
    guess->replica[old] = true;
    for (uint32_t i = 0; i < guess->nodes; i++)
        if (guess->primary[i] == old) guess->primary[i] = node;
    for (uint32_t i = 0; i < TAGS; i++)
        if (guess->owner[i] == old) guess->owner[i] = node;
}

static void end_process(Guess *guess, Text *out)
{
    uint32_t node = running(guess);
    const char *how = PICK(guess, "kill", "kill", "kill", "stop", "SHUTDOWN", "SHUTDOWN NOSAVE",
                           "SHUTDOWN SAVE", "SHUTDOWN FAILOVER");
    text_append(out, "%c %s", name(node), how);
    if (strcmp(how, "stop") == 0) guess->stopped[node] = true;
    else guess->down[node] = true; /* unless the version has no such option */
}

/* Away for a moment, or two at once. */
static void trouble(Guess *guess, Text *out)
{
    uint32_t node = running(guess), other = running(guess);
    char a = name(node), b = name(other);
    const char *away = PICK(guess, "kill", "kill", "stop", "SHUTDOWN");
    const char *back = strcmp(away, "stop") == 0 ? "continue" : "start";
    uint32_t ms = (uint32_t[]){0, 200, 700, 1600, 2600}[draw(guess, 5)];
    switch (draw(guess, 4)) {
    case 0:
    case 1: text_append(out, "%c %s ; pause %u ; %c %s", a, away, ms, a, back); break;
    case 2:
        text_append(out, "%c %s ; %c %s", a, away, b, away);
        guess->down[node] = guess->down[other] = true;
        break;
    default:
        text_append(out, "%c %s ; %c CLUSTER FAILOVER %s ; pause %u ; %c %s", a, away, b,
                    PICK(guess, "FORCE", "TAKEOVER"), ms, a, back);
    }
}

static void restart(Guess *guess, Text *out)
{
    uint32_t node = any(guess);
    for (int i = 0; i < 40 && !guess->down[node] && !guess->stopped[node]; i++) node = any(guess);
    if (guess->stopped[node]) text_append(out, "%c continue", name(node));
    else
        text_append(out, "%c kill ; %c start%s", name(node), name(node),
                    draw(guess, 5) == 0 ? " empty" : "");
    guess->down[node] = guess->stopped[node] = false;
}

/* The whole way of a slot, or its first part. */
static void move_slot(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS), slot = slot_of(tag), to = with_role(guess, false);
    uint32_t from = guess->owner[tag], parts = 2 + draw(guess, 5);
    char a = name(from), b = name(to), key = (char)('a' + tag);
    text_append(out,
                "%c CLUSTER SETSLOT %u IMPORTING @id%c ; %c CLUSTER SETSLOT %u MIGRATING @id%c", b,
                slot, a, a, slot, b);
    if (parts > 2) {
        /* A node that migrates to itself blocks. Whether it then reads its own RESTORE before the
         * news of a failover depends on the kernel, so that RESTORE must not replace anything. */
        const char *option = PICK(guess, "", "REPLACE ", "COPY ");
        if (from == to && option[0] == 'R') option = "";
        text_append(out, " ; %c MIGRATE @ip%c @port%c \"\" 0 2000 %sKEYS {%c}s {%c}n {%c}l", a, b,
                    b, option, key, key, key);
        /* A MIGRATE that times out blocks its node, and the next request would race with the bus. */
        text_append(out, " ; pause 20 ; %c GET {%c}s ; %c ASKING ; %c GET {%c}s", a, key, b, b,
                    key);
    }
    if (parts > 3)
        text_append(out,
                    " ; %c MIGRATE @ip%c @port%c \"\" 0 2000 KEYS {%c}h {%c}t {%c}z ; pause 20", a,
                    b, b, key, key, key);
    if (parts > 4) text_append(out, " ; %c CLUSTER SETSLOT %u NODE @id%c", b, slot, b);
    if (parts > 5) text_append(out, " ; pause 200 ; %c CLUSTER SETSLOT %u NODE @id%c", a, slot, b);
    if (parts > 4) guess->owner[tag] = to;
}

static void set_slot(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS), slot = slot_of(tag);
    char node = name(draw(guess, 2) ? guess->owner[tag] : running(guess));
    const char *how = PICK(guess, "MIGRATING", "IMPORTING", "NODE", "STABLE");
    text_append(out, "%c CLUSTER SETSLOT %u %s", node, slot, how);
    if (strcmp(how, "STABLE") != 0) text_append(out, " @id%c", name(with_role(guess, false)));
}

static void slots(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS);
    char node = name(draw(guess, 2) ? guess->owner[tag] : running(guess));
    text_append(out, "%c CLUSTER %s %u", node,
                PICK(guess, "DELSLOTS", "ADDSLOTS", "COUNTKEYSINSLOT"), slot_of(tag));
}

static void reset(Guess *guess, Text *out)
{
    uint32_t node = with_role(guess, draw(guess, 3) > 0);
    char n = name(node);
    if (draw(guess, 3)) text_append(out, "%c FLUSHALL ; ", n);
    text_append(out, "%c CLUSTER RESET%s", n, PICK(guess, "", " SOFT", " HARD"));
    if (draw(guess, 3) == 0) return;
    char other = name(with_role(guess, false));
    text_append(out, " ; pause 300 ; %c CLUSTER MEET @ip%c @port%c @bus%c", n, other, other, other);
    guess->replica[node] = false;
}

static void members(Guess *guess, Text *out)
{
    char node = name(running(guess)), other = name(any(guess));
    switch (draw(guess, 5)) {
    case 0: text_append(out, "%c CLUSTER FORGET @id%c", node, other); break;
    case 1:
        for (uint32_t i = 0; i < guess->nodes; i++)
            text_append(out, "%s%c CLUSTER FORGET @id%c", i ? " ; " : "", name(i), other);
        break;
    case 2:
        text_append(out, "%c CLUSTER MEET @ip%c @port%c @bus%c", node, other, other, other);
        break;
    case 3: text_append(out, "%c CLUSTER BUMPEPOCH", node); break;
    default: text_append(out, "%c CLUSTER SET-CONFIG-EPOCH %u", node, draw(guess, 20));
    }
}

static void follow_other(Guess *guess, Text *out)
{
    uint32_t node = with_role(guess, draw(guess, 5) > 0), to = with_role(guess, false);
    text_append(out, "%c CLUSTER REPLICATE @id%c", name(node), name(to));
    if (guess->replica[node]) guess->primary[node] = to;
}

static void pause_clients(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS);
    char node = name(draw(guess, 3) ? guess->owner[tag] : running(guess));
    text_append(out, "%c CLIENT PAUSE %u %s", node, 300 + 100 * draw(guess, 10),
                PICK(guess, "WRITE", "WRITE", "ALL"));
    if (draw(guess, 2)) text_append(out, " ; %c SET {%c}s 1 PX 90", node, 'a' + (int)tag);
    if (draw(guess, 3) == 0) text_append(out, " ; %c CLIENT UNPAUSE", node);
}

static void data_on_disk(Guess *guess, Text *out)
{
    text_append(out, "%c %s", name(running(guess)),
                PICK(guess, "SAVE", "BGREWRITEAOF", "DEBUG RELOAD", "FLUSHALL", "DEBUG LOADAOF",
                     "CLIENT KILL TYPE replica", "CLIENT KILL TYPE master", "DEBUG CHANGE-REPL-ID",
                     "CLUSTER SAVECONFIG", "CONFIG REWRITE"));
}

static void configure(Guess *guess, Text *out)
{
    text_append(out, "%c CONFIG SET %s", name(running(guess)),
                PICK(guess, "cluster-require-full-coverage no",
                     "cluster-allow-replica-migration no", "cluster-replica-no-failover yes",
                     "cluster-migration-barrier 0", "appendonly yes", "appendonly no",
                     "min-replicas-to-write 1", "replica-serve-stale-data no",
                     "cluster-allow-reads-when-down yes"));
}

static StepMaker *draw_maker(Guess *guess)
{
    static const struct {
        uint32_t weight;
        StepMaker *make;
    } makers[] = {{16, write_data},     {5, transaction},
                  {4, read_replica},    {6, wait_for_data},
                  {14, fail_over},      {10, end_process},
                  {9, trouble},         {8, move_slot},
                  {5, set_slot},        {3, slots},
                  {6, reset},           {7, members},
                  {6, follow_other},    {4, pause_clients},
                  {7, data_on_disk},    {4, configure},
                  {4, step_give_slot},  {4, step_empty_primary},
                  {5, step_join_again}, {4, step_change_shard},
                  {10, step_migrate},   {6, step_subscribe},
                  {4, step_publish},    {5, step_limit_memory}};
    uint32_t total = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(makers); i++) total += makers[i].weight;
    uint32_t at = draw(guess, total);
    for (size_t i = 0; i < ARRAY_LENGTH(makers); i++) {
        if (at < makers[i].weight) return makers[i].make;
        at -= makers[i].weight;
    }
    return write_data;
}

static void fill(Guess *guess, Text *out)
{
    for (uint32_t tag = 0; tag < TAGS; tag++) {
        text_append(out, "%s%c ", tag ? " ; " : "", name(guess->owner[tag]));
        append_data(guess, tag,
                    PICK(guess, "SET $s #", "RPUSH $l # # #", "HSET $h a # b #", "SET $n #"), out);
    }
}

static void draw_cluster(Guess *guess)
{
    static const uint32_t shapes[][2] = {{3, 3}, {3, 3}, {3, 2}, {3, 1}, {2, 2}, {1, 3}, {4, 2}};
    Story *story = guess->story;
    const uint32_t *shape = shapes[draw(guess, ARRAY_LENGTH(shapes))];
    story->primaries = shape[0];
    story->replicas = shape[1];
    guess->nodes = shape[0] + shape[1];
    if (draw(guess, 3) == 0) text_append(&story->conf, "appendonly yes\n");
    if (draw(guess, 3) == 0) text_append(&story->conf, "save 3600 1\n");
    if (draw(guess, 4) == 0) text_append(&story->conf, "cluster-require-full-coverage no\n");
    if (draw(guess, 5) == 0) text_append(&story->conf, "cluster-allow-replica-migration no\n");
    story->empty = story->primaries > 1 && draw(guess, 4) == 0;
    for (uint32_t i = 0; i < guess->nodes; i++) {
        guess->replica[i] = i >= story->primaries;
        guess->primary[i] = i % story->primaries;
    }
    for (uint32_t i = 0; i < TAGS; i++)
        while (slot_of(i) >= story_first_slot(story, guess->owner[i] + 1)) guess->owner[i]++;
}

void story_draw(Story *story, uint64_t seed, const char *profile)
{
    Guess guess = {.story = story, .rng = rng_derive(seed, "story", 0)};
    Text acts = {0};
    *story = (Story){.seed = seed};
    snprintf(story->profile, sizeof(story->profile), "%s", profile);
    draw_cluster(&guess);
    story_add(story, "begin");
    fill(&guess, &acts);
    story_add(story, text_chars(&acts));
    if (draw(&guess, 3) == 0) { /* clients that are there for all that follows */
        text_clear(&acts);
        step_subscribe(&guess, &acts);
        text_append(&acts, " ; ");
        wait_for_data(&guess, &acts);
        story_add(story, text_chars(&acts));
    }
    uint32_t count = 4 + draw(&guess, 6), away = 0;
    for (uint32_t i = 0; i < count; i++) {
        text_clear(&acts);
        away = 0;
        for (uint32_t j = 0; j < guess.nodes; j++) away += guess.down[j] || guess.stopped[j];
        if (away > 0 && draw(&guess, 5) < 1 + away) restart(&guess, &acts);
        else draw_maker (&guess)(&guess, &acts);
        story_add(story, text_chars(&acts));
    }
    if (draw(&guess, 4) == 0) story_add(story, "pause 6000"); /* what happens late */
    text_deinit(&acts);
}
