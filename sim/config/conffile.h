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
    CONF_LINE,  /* an error in one line, which is quoted */
    CONF_FILE,  /* an error of the file as a whole */
    CONF_START, /* an error at startup, reported without the FATAL CONFIG FILE title */
} ConfFault;

/* What is wrong with a file, and where. */
typedef struct ConfProblem {
    ConfFault fault;
    Profile version;
    uint32_t line;
    char shown[128]; /* the line, trimmed; cut when it is long */
    Error reason;    /* in the words of redis-server, if it has a message for this */
    Error advice;    /* the simulator's own hint: what is allowed, or the nearest name */
} ConfProblem;

/* Reads `text` as the server version config->version does. If a line is wrong, returns false, sets *problem and leaves
 * *config unchanged. */
bool conf_read(NodeConfig *config, Slice text, ConfProblem *problem);
/* What redis-server prints before it exits. */
void conf_fatal_text(const ConfProblem *problem, Text *out);
const char *conf_fatal_title(Profile version); /* the first line of that text */
/* Like conf_read, for scripts: sets *err to one sentence, "line 3: ...". */
bool config_read(NodeConfig *config, const char *text, Error *err);

/* Gives *config the defaults of another version. What the file `text` sets stays, and so does any
 * other value that is not the old default. */
void conf_change_version(NodeConfig *config, Profile version, Slice text);

/* One directive of a file that conf_read has accepted. */
typedef struct ConfLine {
    char name[64], value[4096]; /* the words of the value, joined */
} ConfLine;
/* Removes the next directive from the start of *text. Returns false at the end. */
bool conf_next(Slice *text, ConfLine *line);
/* Finds the last line with this directive, which is the one that counts. Returns false if there is none. */
bool conf_find(Slice text, const char *name, ConfLine *line);
/* A port that the file sets with this directive; 0 when it sets none. */
uint16_t conf_port(Slice text, const char *name);

/* Writes the file `old` with the values of `config`. Directives are replaced in place, duplicates are removed, and
 * comments stay. A value that differs from the default and has no line is appended. `changed` has the new values of
 * directives that NodeConfig lacks: one for each row of settings.def, without chars if unchanged. It may be NULL. */
void conf_rewrite(Slice old, const NodeConfig *config, const Slice *changed, Text *out);

#endif
