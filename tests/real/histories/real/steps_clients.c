/* steps_clients.c -- steps with subscribers, and with a limit on memory (draw.h). */
#include "tests/real/histories/real/draw.h"

/* Returns the hash tag of all sharded channels of a story. It is fixed, so that subscribers get what is published. */
static uint32_t channel_tag(const Guess *guess)
{
    return (uint32_t)(guess->story->seed % TAGS);
}

/* Returns a random node, most likely the primary or a replica of the shard that owns this hash tag. */
static uint32_t in_shard(Guess *guess, uint32_t tag)
{
    uint32_t node = running(guess);
    for (int i = 0; i < 10 && guess->primary[node] != guess->owner[tag]; i++) node = running(guess);
    return node;
}

void step_subscribe(Guess *guess, Text *out)
{
    uint32_t tag = channel_tag(guess);
    text_append(out, "%c subscriber SSUBSCRIBE {%c}c", name(in_shard(guess, tag)), 'a' + (int)tag);
    text_append(out, " ; %c subscriber ",
                name(draw(guess, 2) ? in_shard(guess, tag) : running(guess)));
    append_data(guess, tag,
                PICK(guess, "SSUBSCRIBE $c", "SSUBSCRIBE $c", "SUBSCRIBE news", "PSUBSCRIBE n*"),
                out);
    if (draw(guess, 2)) return;
    text_append(out, " ; pause 50 ; ");
    step_publish(guess, out);
}

void step_publish(Guess *guess, Text *out)
{
    uint32_t tag = channel_tag(guess);
    char node = name(in_shard(guess, tag));
    text_append(out, "%c PUBLISH news %u ; %c ", name(running(guess)), draw(guess, 100), node);
    append_data(guess, tag, "SPUBLISH $c #", out);
    text_append(out, " ; %c PUBSUB SHARDCHANNELS", node);
}

/* How much memory a real process uses is not deterministic, and so the limit is below any usage:
 * every key that the policy allows is evicted, and then writes are refused. */
void step_limit_memory(Guess *guess, Text *out)
{
    uint32_t tag = draw(guess, TAGS);
    char node = name(draw(guess, 3) ? guess->owner[tag] : running(guess));
    const char *policy = PICK(guess, "noeviction", "noeviction", "allkeys-lru", "allkeys-random",
                              "volatile-ttl", "volatile-lfu");
    text_append(out, "%c SET {%c}n 1 EX 100000 ; ", node, 'a' + (int)tag);
    if (draw(guess, 4) == 0) text_append(out, "%c CONFIG SET replica-ignore-maxmemory no ; ", node);
    text_append(out, "%c CONFIG SET maxmemory-policy %s maxmemory 1 ; pause 50 ; %c ", node, policy,
                node);
    append_data(guess, tag,
                PICK(guess, "SET $s #", "RPUSH $q #", "GET $s", "DEL $s", "EXPIRE $h 50000"), out);
    if (draw(guess, 3) == 0) text_append(out, " ; %c CONFIG SET maxmemory 0", node);
}
