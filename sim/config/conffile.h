/* conffile.h -- These functions read a redis.conf as redis-server does, and rewrite it for CONFIG REWRITE (redis-server
 * 7.0: config.c, loadServerConfigFromString and rewriteConfig).
 *
 * Lines are trimmed. Blank lines and lines that begin with # are ignored; the others are split into words with Redis's
 * usual quoting. A virtual host has no other configuration file, so `include` finds none. */
#ifndef CONFIG_CONFFILE_H
#define CONFIG_CONFFILE_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/config/config.h"

/* The form in which redis-server reports an error in its configuration. */
typedef enum ConfFault {
    CONF_LINE,  /* an error in one line, which the message quotes */
    CONF_FILE,  /* an error of the file as a whole */
    CONF_START, /* an error at startup, reported without the FATAL CONFIG FILE title */
} ConfFault;

/* What is wrong with a redis.conf, and where. */
typedef struct ConfProblem {
    ConfFault fault;
    Release release; /* that reports it */
    uint32_t line;
    char shown[128]; /* the faulty line, trimmed, and truncated if it is long */
    Error reason;    /* in the words of redis-server, if it has a message for this */
    Error advice;    /* the simulator's own hint: the allowed values, or a similar directive */
} ConfProblem;

/* Reads `text` as the release config->release does. If a line is wrong, returns false, sets *problem and leaves
 * *config unchanged. */
bool conf_read(NodeConfig *config, Slice text, ConfProblem *problem);
#define CONF_BUS_PROTECTION "cluster-bus-port-protected-mode"
/* Returns false and sets *problem if a protected bus port has no TLS. Where protection is the default, it applies only
 * to a complete redis.conf, which is one that says `cluster-enabled yes`. */
bool conf_check_bus(const NodeConfig *config, const Rules *rules, Slice text, ConfProblem *problem);
/* Appends the text that redis-server prints for this configuration error before it exits. */
void conf_fatal_text(const ConfProblem *problem, Text *out);
/* Returns the title line that this version prints before a fatal error in its configuration. */
void conf_fatal_title(Release release, Text *out);
/* Reads a redis.conf for a scenario. If it is invalid, returns false and sets *err to one sentence, "line 3: ...". */
[[nodiscard]] bool config_read(NodeConfig *config, const char *text, Error *err);

/* Switches *config to the defaults of another version. A directive keeps its value if the redis.conf `text` sets it, or
 * if the value differs from the old version's default. */
void conf_change_version(NodeConfig *config, Release release, Slice text);

/* One directive of a file that conf_read has accepted. */
typedef struct ConfLine {
    char name[64], value[4096]; /* `value` is all words after the name, joined */
} ConfLine;
/* Removes the next directive from the start of *text. Returns false at the end. */
bool conf_next(Slice *text, ConfLine *line);
/* Finds the last line with this directive, which is the one that counts. Returns false if there is none. */
bool conf_find(Slice text, const char *name, ConfLine *line);
/* Returns the port that the redis.conf `text` sets with the directive `name`; 0 if it sets none. */
uint16_t conf_port(Slice text, const char *name);

/* Writes the file `old` with the values of `config`. Directives are replaced in place, duplicates are removed, and
 * comments stay. A value that differs from the default and has no line is appended. `changed`, if not NULL, has the new
 * values of directives that NodeConfig lacks: one for each row of settings.def, with NULL chars if unchanged. */
void conf_rewrite(Slice old, const NodeConfig *config, const Slice *changed, Text *out);

#endif
