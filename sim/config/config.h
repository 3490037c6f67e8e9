/* config.h -- A NodeConfig holds the values of the redis.conf directives that a node obeys (config.def). These
 * functions set and print them by name, for configuration files and for CONFIG. */
#ifndef CONFIG_CONFIG_H
#define CONFIG_CONFIG_H

#include "sim/base/error.h"
#include "sim/config/rules.h"

#include <stdint.h>

#define CONFIG_TYPE_U32    uint32_t
#define CONFIG_TYPE_U64    uint64_t
#define CONFIG_TYPE_OR_OFF uint64_t

#define CONFIG_OFF         UINT64_MAX /* a directive's value -1 ("off"); larger than any number */
#define CONFIG_TYPE_BOOL   bool
#define CONFIG_TYPE_FSYNC  uint32_t
#define CONFIG_TYPE_POLICY uint32_t
#define CONFIG_TYPE_SPAN   uint32_t
#define CONFIG_TYPE_BAR    uint32_t

/* Values of `cluster-replica-no-failover`. */
enum { NO_FAILOVER_NO, NO_FAILOVER_YES, NO_FAILOVER_IF_EMPTY };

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

/* The classes of `client-output-buffer-limit`. The server closes a connection at once if its unsent output reaches the
 * hard limit, and after soft_s seconds above the soft limit. A limit of 0 means none. */
typedef enum OutputClass { OUTPUT_NORMAL, OUTPUT_REPLICA, OUTPUT_PUBSUB, OUTPUT_COUNT } OutputClass;

typedef struct OutputLimit {
    uint64_t hard, soft; /* the limits of a client's output buffer, in bytes */
    uint64_t soft_s;
} OutputLimit;

/* Tracks for how long one connection's output buffer has been above the soft limit of client-output-buffer-limit. */
typedef struct OutputExcess {
    bool is_now; /* above the soft limit at the last call of output_is_over */
    uint64_t since_s;
} OutputExcess;

/* The directive `save`: a snapshot is due after `seconds` if there were at least `changes` changes. */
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
    uint64_t node_timeout_rest_ms; /* the excess of cluster-node-timeout over its 5-day limit */
    /* The release whose directives and defaults apply. Always Redis 7.0 in a Command passed to sim_submit. */
    Release release;
    Family version; /* of `release` */
} NodeConfig;

/* A longer cluster-node-timeout is reported as it was set, but acts as this one (5 days), because nodes count
 * milliseconds in 32 bits and wait for up to 8 timeouts. */
#define NODE_TIMEOUT_MAX_MS 432000000u

/* Returns the node timeout as the trace records it: 0 for a server without cluster mode. */
static inline uint32_t node_timeout_told(const NodeConfig *config)
{
    return config->cluster_enabled ? config->node_timeout_ms : 0;
}

/* Returns whether cluster-replica-no-failover forbids an automatic failover to a replica with this offset. */
static inline bool config_forbids_failover(const NodeConfig *config, uint64_t offset)
{
    return config->replica_no_failover == NO_FAILOVER_YES ||
           (config->replica_no_failover == NO_FAILOVER_IF_EMPTY && offset == 0);
}

#define CONFIG_VALUE_SIZE 256 /* the buffer size for the text of any directive's value */

NodeConfig config_default(void); /* returns the defaults of Redis 7.0 */
NodeConfig config_default_of(Release release);
/* Sets a directive from its name in redis.conf, current or old, and its text ("yes"/"no", a number, "1mb" for a size).
 * Directives that NodeConfig lacks (port, logfile, ...; see config.c) are only validated. Returns false and sets *err
 * if the value is invalid or the name unknown; the error then suggests the nearest name. */
[[nodiscard]] bool config_set(NodeConfig *config, const char *name, const char *value, Error *err);
/* Validates a directive as config_set does, and also requires that the release has it. */
[[nodiscard]] bool config_check(Release release, const char *name, const char *value, Error *err);
/* Finds a directive of NodeConfig by its current or old name. */
bool config_find(const char *name, uint32_t *index);
/* Parses a memory size such as "1048576", "1mb" or "64kb". Returns false if the text is not one. */
bool config_read_size(const char *text, uint64_t *value);
/* These return the number of directives in NodeConfig, and the name and the value of each, as for CONFIG GET. */
uint32_t config_count(void);
const char *config_name(uint32_t index);
void config_value_text(const NodeConfig *config, uint32_t index, char *out, uint32_t size);
/* Writes a directive's value as text, in the form that CONFIG REWRITE uses: sizes have a unit. */
void config_file_text(const NodeConfig *config, uint32_t index, char *out, uint32_t size);

const char *output_class_word(OutputClass class); /* the class's name in CONFIG GET */
/* Returns the output buffer limit of a replica. It shares the backlog's memory, so a smaller one would gain nothing. */
OutputLimit output_limit_of_replica(const NodeConfig *config, const Rules *rules);
/* Returns true if a connection with `waits` bytes of unsent output must be closed. */
bool output_is_over(const OutputLimit *limit, OutputExcess *excess, uint64_t waits, uint64_t now_s);

#endif
