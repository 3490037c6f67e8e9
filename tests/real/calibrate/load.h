/* load.h -- commands of different sizes, and what each costs beside a GET.
 *
 * tests/real/calibrate/ratios.txt has a line for each: what the key holds, the command, and the ratios
 * as measured on a redis-server 7.0.15. `make calibrate` measures them again (main.c); test_cost.c
 * compares them with the simulator's service times.
 *
 *   load.c       the file, the values of the keys, the words of the commands
 *   simulated.c  the same on a virtual node */
#ifndef REAL_CALIBRATE_LOAD_H
#define REAL_CALIBRATE_LOAD_H

#include "sim/base/resp/resp.h"
#include "sim/base/text/text.h"

#define LOAD_SIZES 4
#define LOADS_MAX  128

extern const uint32_t load_sizes[LOAD_SIZES]; /* elements, or bytes of a string: 1 to 100,000 */

/* What the socket takes of a server's time for one request: INFO commandstats leaves it out. */
extern const uint64_t load_socket_ns;

typedef struct Load {
    char type[16];               /* what k holds: "string", ... (load_fill) */
    char command[64];            /* load_words */
    uint32_t ratios[LOAD_SIZES]; /* hundredths of a GET */
} Load;

/* The lines of the file; returns how many, 0 when it cannot be read. */
uint32_t load_read(const char *path, Load *loads);

/* Somebody who answers requests. */
typedef struct Answerer {
    void *self;
    bool (*ask)(void *self, const Slices *words, Text *reply);
    /* Members of sorted sets come in no order of their scores, as in life: what is next to each
     * other lies apart in memory. To a virtual node the order makes no difference but in its own
     * speed. */
    bool scatters;
} Answerer;

/* Makes the key {k}NUMBER with so many elements, and no {k}oNUMBER. The type is "string", "list", "number" (a
 * list of numbers), "hash", "set", "zset", "geo" (places), "count" (a HyperLogLog), "stream" (with a group g), or
 * "pending" (a stream of which the consumer c of the group g has read everything). */
bool load_fill(const Answerer *server, const char *type, uint32_t number, uint32_t size);

typedef struct LoadWords {
    Slices words;
    Text bytes; /* what the words point into */
} LoadWords;

/* The command for that key: k and o are names of keys; @n is the size; @b so many bytes, @m so many
 * members, @h fields, @f fields and values, @s scores and members, @g places and members;
 * @i IDs of a stream; @d what DUMP replies. */
bool load_words(const Answerer *server, const Load *load, uint32_t number, uint32_t size,
                LoadWords *out);
void load_words_free(LoadWords *words);

/* The service time of the command at this size in a simulator, in hundredths of a GET's. */
typedef struct Simulated Simulated;
Simulated *simulated_start(void);
void simulated_stop(Simulated *simulated);
uint32_t simulated_ratio(Simulated *simulated, const Load *load, uint32_t size);

#endif
