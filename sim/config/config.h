/* config.h -- one node's configuration, by the names of redis.conf. */
#ifndef CONFIG_CONFIG_H
#define CONFIG_CONFIG_H

#include "sim/base/error.h"
#include "sim/config/rules.h"

#include <stdbool.h>
#include <stdint.h>

#define CONFIG_TYPE_U32    uint32_t
#define CONFIG_TYPE_U64    uint64_t
#define CONFIG_TYPE_OR_OFF uint64_t

#define CONFIG_OFF         UINT64_MAX /* of a number that "-1" switches off: larger than any other */
#define CONFIG_TYPE_BOOL   bool
#define CONFIG_TYPE_FSYNC  uint32_t
#define CONFIG_TYPE_POLICY uint32_t
#define CONFIG_TYPE_SPAN   uint32_t

/* Values of `appendfsync`. */
enum { FSYNC_NO, FSYNC_ALWAYS, FSYNC_EVERYSEC };

/* Values of `maxmemory-policy`. */
enum {
    POLICY_NOEVICTION,
    POLICY_ALLKEYS_LRU,
    POLICY_ALLKEYS_LFU,
    POLICY_ALLKEYS_RANDOM,
    POLICY_VOLATILE_LRU,
    POLICY_VOLATILE_LFU,
    POLICY_VOLATILE_RANDOM,
    POLICY_VOLATILE_TTL,
    POLICY_ALLKEYS_LRM, /* Redis 8.6: least recently modified */
    POLICY_VOLATILE_LRM
};

/* `client-output-buffer-limit`: how much may wait for a client of each class before the server
 * closes its connection: at once (hard), or when it lasts (soft). 0: no limit. */
typedef enum OutputClass { OUTPUT_NORMAL, OUTPUT_REPLICA, OUTPUT_PUBSUB, OUTPUT_COUNT } OutputClass;

typedef struct OutputLimit {
    uint64_t hard, soft; /* bytes */
    uint64_t soft_s;
} OutputLimit;

/* What is remembered of one connection. */
typedef struct OutputExcess {
    bool is_now; /* more than the soft limit waited when output_is_over was last asked */
    uint64_t since_s;
} OutputExcess;

/* `save`: a snapshot is due when so many changes are older than so many seconds. */
#define SAVE_POINTS_MAX 8

typedef struct SavePoint {
    uint32_t seconds, changes;
} SavePoint;

typedef struct SavePoints {
    SavePoint items[SAVE_POINTS_MAX];
    uint32_t count;
} SavePoints;

typedef struct NodeConfig {
#define DIRECTIVE(field, KIND, name, old, value, min, max) CONFIG_TYPE_##KIND field;
#include "sim/config/config.def"
#undef DIRECTIVE
    SavePoints save;
    OutputLimit output[OUTPUT_COUNT];
    uint64_t node_timeout_rest_ms; /* of cluster-node-timeout, beyond NODE_TIMEOUT_MAX_MS */
    Profile version; /* whose directives and defaults apply; in a Command always Redis 7.0 */
} NodeConfig;

/* A longer cluster-node-timeout is told as it was set and acts as this one, 5 days: nodes count
 * milliseconds in 32 bits and wait for up to 8 timeouts. */
#define NODE_TIMEOUT_MAX_MS 432000000u

/* As a trace tells it: 0 for a server without cluster mode. */
static inline uint32_t node_timeout_told(const NodeConfig *config)
{
    return config->cluster_enabled ? config->node_timeout_ms : 0;
}

#define CONFIG_VALUE_SIZE 256 /* room for the text of any value */

NodeConfig config_default(void); /* of Redis 7.0 */
NodeConfig config_default_of(Profile version);
/* Sets a directive from its redis.conf name and text ("yes"/"no", numbers, "1mb" for sizes); old
 * names are accepted. Directives that a virtual node accepts without effect (port, logfile, ...,
 * see config.c) are checked for form only. False and *err with the nearest name
 * otherwise. */
bool config_set(NodeConfig *config, const char *name, const char *value, Error *err);
/* The same check for a line of a file, which also requires that the version has the directive. */
bool config_check(Profile version, const char *name, const char *value, Error *err);
bool config_find(const char *name, uint32_t *index);      /* of an obeyed one, by either name */
bool config_read_size(const char *text, uint64_t *value); /* "1048576", "1mb", "64kb" */
/* How many directives there are, their names, and their value as text (for listing and CONFIG GET).
 */
uint32_t config_count(void);
const char *config_name(uint32_t index);
void config_value_text(const NodeConfig *config, uint32_t index, char *out, uint32_t size);
/* The same as CONFIG REWRITE writes it: sizes with a unit. */
void config_file_text(const NodeConfig *config, uint32_t index, char *out, uint32_t size);

const char *output_class_word(OutputClass class); /* as CONFIG GET has it */
/* Whether the connection is to be closed, because so many bytes wait for its client. */
bool output_is_over(const OutputLimit *limit, OutputExcess *excess, uint64_t waits, uint64_t now_s);

#endif
