/* load.h -- A Load is a command on keys of several sizes, with its cost relative to a GET. It calibrates service times.
 *
 * tests/real/calibrate/ratios.txt has a line for each: what the key holds, the command, and the ratios as measured on
 * redis-server 7.0.15. `make calibrate` measures them again; test_cost.c compares them with the simulator's. */
#ifndef REAL_CALIBRATE_LOAD_H
#define REAL_CALIBRATE_LOAD_H

#include "sim/base/resp/resp.h"
#include "sim/base/text/text.h"

#define LOAD_SIZES 4
#define LOADS_MAX  128

extern const uint32_t load_sizes[LOAD_SIZES]; /* elements, or bytes of a string: 1 to 100,000 */

/* The time that a server spends on the socket for one request, which INFO commandstats leaves out. */
extern const uint64_t load_socket_ns;

typedef struct Load {
    char type[16];               /* the type of the key, as load_fill names it */
    char command[64];            /* a pattern that load_words expands */
    uint32_t ratios[LOAD_SIZES]; /* the cost at each size, in hundredths of a GET's cost */
} Load;

/* Reads a file like ratios.txt into `loads`. Returns the number of loads, or 0 if the file cannot be read. */
uint32_t load_read(const char *path, Load *loads);

/* A server that answers requests: a real one or a virtual node. */
typedef struct Answerer {
    void *self;
    bool (*ask)(void *self, const Slices *words, Text *reply);
    /* Gives the members of sorted sets scattered scores, as in real use, so that neighbours by score lie apart in
     * memory. On a virtual node the order affects only the speed of the simulator. */
    bool scatters;
} Answerer;

/* Creates the key {k}NUMBER with `size` elements, and deletes {k}oNUMBER. The type is "string", "list", "number" (a
 * list of numbers), "hash", "set", "zset", "geo" (places), "count" (a HyperLogLog), "stream" (with a group g), or
 * "pending" (a stream of which the consumer c of the group g has read everything). */
bool load_fill(const Answerer *server, const char *type, uint32_t number, uint32_t size);

typedef struct LoadWords {
    Slices words;
    Text bytes; /* what the words point into */
} LoadWords;

/* Expands load->command. k and o become {k}NUMBER and {k}oNUMBER, @n the size, and @d the reply to DUMP. The others
 * become `size` items: @b bytes, @m members, @h fields, @f fields and values, @s scores and members, @g places and
 * members, @i stream IDs. */
bool load_words(const Answerer *server, const Load *load, uint32_t number, uint32_t size,
                LoadWords *out);
void load_words_free(LoadWords *words);

/* A virtual node on which simulated_ratio measures a command's service time, in hundredths of a GET's. */
typedef struct Simulated Simulated;
Simulated *simulated_start(void);
void simulated_stop(Simulated *simulated);
uint32_t simulated_ratio(Simulated *simulated, const Load *load, uint32_t size);

#endif
