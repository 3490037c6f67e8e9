/* cmd_geo.c -- places in a sorted set: GEOADD, GEOPOS, GEOHASH, GEODIST, and what cmd_geosearch.c shares with them
 * (redis-server 7.0: geo.c). */
#include "sim/commands/types/cmd_zset.h"
#include "sim/store/number.h"
#include "sim/config/rule.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

/* --- GEOADD --- */

bool geo_read_place(Cmd *cmd, uint32_t arg, Place *place)
{
    if (!zset_read_score(cmd, cmd->argv[arg], &place->longitude) ||
        !zset_read_score(cmd, cmd->argv[arg + 1], &place->latitude))
        return false;
    if (geohash_covers(*place)) return true;
    reply_error(cmd->reply, "ERR invalid longitude,latitude pair %f,%f", place->longitude,
                place->latitude);
    return false;
}

/* The argument of the first longitude; 0 after an error reply. */
static uint32_t read_add_options(Cmd *cmd)
{
    bool nx = false, xx = false;
    uint32_t i = 2;
    for (; i < cmd->argc; i++) {
        if (slice_is(cmd->argv[i], "nx")) nx = true;
        else if (slice_is(cmd->argv[i], "xx")) xx = true;
        else if (!slice_is(cmd->argv[i], "ch")) break;
    }
    if ((cmd->argc - i) % 3 == 0 && !(nx && xx)) return i;
    cmd_reply_syntax(cmd);
    return 0;
}

/* Executes these words in place of its own, and replicas get them. */
static void become_zadd(Cmd *cmd, const Slice *words, uint32_t count)
{
    const Slice *argv = cmd->argv;
    uint32_t argc = cmd->argc;
    cmd->argv = words;
    cmd->argc = count;
    cmd_zadd(cmd);
    cmd->argv = argv;
    cmd->argc = argc;
    cmd_propagate(cmd, words, count);
}

void cmd_geoadd(Cmd *cmd)
{
    typedef char Digits[24];
    Place place;
    uint32_t first = read_add_options(cmd);
    if (first == 0) return;
    uint32_t places = (cmd->argc - first) / 3, count = 0, read = 0;
    Slice *words = mem_alloc(cmd->mem, cmd->argc * sizeof(*words));
    Digits *scores = mem_alloc(cmd->mem, places * sizeof(*scores));
    words[count++] = slice_of("ZADD");
    while (count < first) {
        words[count] = cmd->argv[count];
        count++;
    }
    for (; read < places && geo_read_place(cmd, first + 3 * read, &place); read++) {
        snprintf(scores[read], sizeof(scores[read]), "%" PRIu64, geohash_of(place));
        words[count++] = slice_of(scores[read]);
        words[count++] = cmd->argv[first + 3 * read + 2];
    }
    work_add(cmd_work(cmd), WORK_PLACE, read);
    if (read == places) become_zadd(cmd, words, count);
    mem_free(cmd->mem, scores, places * sizeof(*scores));
    mem_free(cmd->mem, words, cmd->argc * sizeof(*words));
}

/* --- GEOPOS, GEOHASH --- */

bool geo_find_place(const Key *key, Slice member, Place *place)
{
    double score;
    if (!key || !zset_score(key->value.u.zset, member, &score)) return false;
    *place = geohash_place(score);
    return true;
}

static void reply_degrees(Cmd *cmd, double degrees)
{
    Text digits = {.mem = cmd->mem};
    if (rule_on(cmd->rules, RULE_REPLIES_OF_REDIS)) number_append_shortest(&digits, degrees);
    else number_append_decimals(&digits, degrees);
    work_add(cmd_work(cmd), WORK_DEGREE, 1);
    reply_double_text(cmd->reply, text_chars(&digits));
    text_deinit(&digits);
}

void geo_reply_place(Cmd *cmd, Place place)
{
    reply_array(cmd->reply, 2);
    reply_degrees(cmd, place.longitude);
    reply_degrees(cmd, place.latitude);
}

void cmd_geopos(Cmd *cmd)
{
    bool wrong;
    Place place;
    const Key *key = zset_find_key(cmd, cmd->argv[1], &wrong);
    if (wrong) return;
    reply_array(cmd->reply, cmd->argc - 2);
    for (uint32_t i = 2; i < cmd->argc; i++) {
        if (!geo_find_place(key, cmd->argv[i], &place)) {
            reply_null_array(cmd->reply);
            continue;
        }
        geo_reply_place(cmd, place);
    }
}

void cmd_geohash(Cmd *cmd)
{
    bool wrong;
    Place place;
    char text[GEOHASH_SIZE];
    const Key *key = zset_find_key(cmd, cmd->argv[1], &wrong);
    if (wrong) return;
    reply_array(cmd->reply, cmd->argc - 2);
    for (uint32_t i = 2; i < cmd->argc; i++) {
        if (!geo_find_place(key, cmd->argv[i], &place)) {
            reply_null(cmd->reply);
            continue;
        }
        geohash_write(place, text);
        work_add(cmd_work(cmd), WORK_DISTANCE, 1);
        reply_bulk(cmd->reply, slice_of(text));
    }
}

/* --- GEODIST --- */

bool geo_read_unit(Cmd *cmd, Slice word, double *metres)
{
    static const struct {
        const char *name;
        double metres;
    } units[] = {{"m", 1}, {"km", 1000}, {"ft", 0.3048}, {"mi", 1609.34}};
    for (size_t i = 0; i < ARRAY_LENGTH(units); i++) {
        if (!slice_is(word, units[i].name)) continue;
        *metres = units[i].metres;
        return true;
    }
    reply_error(cmd->reply, "ERR unsupported unit provided. please use M, KM, FT, MI");
    return false;
}

/* Four decimals of the product, which is a double: so a half may be rounded another way than "%.4f" does
 * (fixedpoint_d2string). */
void geo_reply_distance(Cmd *cmd, double distance)
{
    uint64_t rounded = (uint64_t)rint(distance * 10000);
    reply_bulk_format(cmd->reply, "%" PRIu64 ".%04u", rounded / 10000, (unsigned)(rounded % 10000));
}

void cmd_geodist(Cmd *cmd)
{
    bool wrong;
    double unit = 1;
    Place from, to;
    if (cmd->argc > 5) {
        cmd_reply_syntax(cmd);
        return;
    }
    if (cmd->argc == 5 && !geo_read_unit(cmd, cmd->argv[4], &unit)) return;
    const Key *key = zset_find_key(cmd, cmd->argv[1], &wrong);
    if (wrong) return;
    if (geo_find_place(key, cmd->argv[2], &from) && geo_find_place(key, cmd->argv[3], &to))
        geo_reply_distance(cmd, geohash_distance(from, to) / unit);
    else reply_null(cmd->reply);
}
