/* load.c -- see load.h. */
#include "tests/real/calibrate/load.h"

#include "sim/server/cost/cost.h"

#include <stdio.h>
#include <string.h>

#define FILL_STEP   1000 /* elements in one request */
#define STREAM_STEP 10000
#define SCATTER     7919
#define SCORES      100003 /* a prime: each element has a score of its own */

const uint32_t load_sizes[LOAD_SIZES] = {1, 100, 10000, 100000};
const uint64_t load_socket_ns = COST_SOCKET;

uint32_t load_read(const char *path, Load *loads)
{
    char line[256];
    uint32_t count = 0;
    FILE *file = fopen(path, "r");
    if (!file) return 0;
    while (count < LOADS_MAX && fgets(line, sizeof(line), file)) {
        Load *load = &loads[count];
        double ratios[LOAD_SIZES] = {0};
        if (line[0] == '#') continue;
        *load = (Load){0};
        int read = sscanf(line, "%15[a-z] | %63[^|] | %lf %lf %lf %lf", load->type, load->command,
                          &ratios[0], &ratios[1], &ratios[2], &ratios[3]);
        if (read < 2) continue;
        size_t size = strlen(load->command);
        while (size > 0 && strchr(" \n", load->command[size - 1])) load->command[--size] = '\0';
        for (int i = 0; i < LOAD_SIZES; i++) load->ratios[i] = (uint32_t)(ratios[i] * 100 + 0.5);
        count++;
    }
    fclose(file);
    return count;
}

/* --- words --- */

/* The bytes may move while words are added: only sizes are right until finish(). */
static void add(LoadWords *out, const char *chars, uint32_t size)
{
    text_append_bytes(&out->bytes, chars, size);
    array_push(NULL, &out->words, (Slice){.size = size});
}

static void add_text(LoadWords *out, const char *prefix, uint32_t number)
{
    char text[32];
    int size = snprintf(text, sizeof(text), "%s%u", prefix, number);
    add(out, text, (uint32_t)size);
}

static void finish(LoadWords *out)
{
    const char *at = text_chars(&out->bytes);
    for (uint32_t i = 0; i < out->words.count; i++) {
        out->words.items[i].chars = at;
        at += out->words.items[i].size;
    }
}

void load_words_free(LoadWords *words)
{
    array_deinit(NULL, &words->words);
    text_deinit(&words->bytes);
}

/* The elements first.. of which there are count, in the form that the kind of value wants. */
static void add_elements(const Answerer *server, LoadWords *out, char kind, uint32_t first,
                         uint32_t count)
{
    for (uint32_t i = first; i < first + count; i++) {
        uint32_t score = server->scatters ? i * SCATTER % SCORES : i;
        if (kind == 's' || kind == 'n') add_text(out, "", score);
        if (kind == 'n') continue;
        if (kind == 'g') add_text(out, "0.", 100000 + score);
        if (kind == 'g') add_text(out, "50.", 100000 + i);
        add_text(out, kind == 'f' || kind == 'h' ? "field:" : "member:", i);
        if (kind == 'f') add_text(out, "value-", i);
    }
}

/* IDs of entries of a stream, as fill_stream() gives them. */
static void add_ids(LoadWords *out, uint32_t count)
{
    for (uint32_t i = 1; i <= count; i++) add_text(out, "", i);
}

static void add_bytes(LoadWords *out, uint32_t size)
{
    for (uint32_t i = 0; i < size; i++) text_append_bytes(&out->bytes, "x", 1);
    array_push(NULL, &out->words, (Slice){.size = size});
}

static bool ask(const Answerer *server, LoadWords *words, Text *reply)
{
    finish(words);
    bool fine = server->ask(server->self, &words->words, reply) && text_chars(reply)[0] != '-';
    load_words_free(words);
    *words = (LoadWords){0};
    return fine;
}

/* Entries from `first` to `last`, by a script: each one would need a request. In a "pending" stream, a consumer reads
 * them at once. */
static bool fill_stream(const Answerer *server, uint32_t number, uint32_t first, uint32_t last,
                        bool is_pending)
{
    static const char script[] =
        "for i = ARGV[1], ARGV[2] do redis.call('XADD', KEYS[1], i .. '-0', 'field', 'value-' .. "
        "i) "
        "end if ARGV[1] == '1' then redis.call('XGROUP', 'CREATE', KEYS[1], 'g', 0) end "
        "if ARGV[3] == '1' then "
        "redis.call('XREADGROUP', 'GROUP', 'g', 'c', 'STREAMS', KEYS[1], '>') end";
    LoadWords words = {0};
    Text reply = {0};
    add(&words, "EVAL", 4);
    add(&words, script, sizeof(script) - 1);
    add(&words, "1", 1);
    add_text(&words, "{k}", number);
    add_text(&words, "", first);
    add_text(&words, "", last);
    add_text(&words, "", is_pending);
    bool fine = ask(server, &words, &reply);
    text_deinit(&reply);
    return fine;
}

bool load_fill(const Answerer *server, const char *type, uint32_t number, uint32_t size)
{
    static const char *const rows[][3] = {{"list", "RPUSH", "m"},  {"hash", "HSET", "f"},
                                          {"set", "SADD", "m"},    {"zset", "ZADD", "s"},
                                          {"geo", "GEOADD", "g"},  {"count", "PFADD", "m"},
                                          {"number", "RPUSH", "n"}};
    LoadWords words = {0};
    Text reply = {0};
    add(&words, "UNLINK", 6);
    add_text(&words, "{k}", number);
    add_text(&words, "{k}o", number);
    bool fine = ask(server, &words, &reply);
    if (strcmp(type, "string") == 0) {
        add(&words, "SET", 3);
        add_text(&words, "{k}", number);
        add_bytes(&words, size);
        fine = fine && ask(server, &words, &reply);
    }
    bool is_pending = strcmp(type, "pending") == 0;
    for (uint32_t at = 0; is_pending || strcmp(type, "stream") == 0; at += STREAM_STEP) {
        uint32_t last = size - at < STREAM_STEP ? size : at + STREAM_STEP;
        fine = fine && fill_stream(server, number, at + 1, last, is_pending);
        if (last == size) break;
    }
    for (uint32_t row = 0; row < ARRAY_LENGTH(rows); row++) {
        if (strcmp(type, rows[row][0]) != 0) continue;
        for (uint32_t at = 0; fine && at < size; at += FILL_STEP) {
            add(&words, rows[row][1], (uint32_t)strlen(rows[row][1]));
            add_text(&words, "{k}", number);
            add_elements(server, &words, rows[row][2][0], at,
                         size - at < FILL_STEP ? size - at : FILL_STEP);
            fine = ask(server, &words, &reply);
        }
    }
    text_deinit(&reply);
    return fine;
}

/* "$5\r\nbytes\r\n" */
static bool add_dump(const Answerer *server, uint32_t number, LoadWords *out)
{
    LoadWords words = {0};
    Text reply = {0};
    add(&words, "DUMP", 4);
    add_text(&words, "{k}", number);
    bool fine = ask(server, &words, &reply) && text_chars(&reply)[0] == '$';
    const char *end = fine ? strchr(text_chars(&reply), '\n') : NULL;
    if (end) {
        uint32_t head = (uint32_t)(end + 1 - text_chars(&reply));
        add(out, end + 1, reply.size - head - 2);
    }
    text_deinit(&reply);
    return end != NULL;
}

bool load_words(const Answerer *server, const Load *load, uint32_t number, uint32_t size,
                LoadWords *out)
{
    bool fine = true;
    *out = (LoadWords){0};
    for (const char *at = load->command; *at; at += strspn(at, " ")) {
        uint32_t length = (uint32_t)strcspn(at, " ");
        if (length == 1 && *at == 'k') add_text(out, "{k}", number);
        else if (length == 1 && *at == 'o') add_text(out, "{k}o", number);
        else if (*at != '@') add(out, at, length);
        else if (at[1] == 'n') add_text(out, "", size);
        else if (at[1] == 'b') add_bytes(out, size);
        else if (at[1] == 'i') add_ids(out, size);
        else if (at[1] == 'd') fine = add_dump(server, number, out);
        else add_elements(server, out, at[1], 0, size);
        at += length;
    }
    finish(out);
    return fine;
}
