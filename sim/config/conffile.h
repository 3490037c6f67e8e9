/* conffile.h -- a redis.conf as a file: reading it as redis-server does, and CONFIG REWRITE
 * (redis-server 7.0: config.c, loadServerConfigFromString and rewriteConfig).
 *
 * Lines are trimmed; blank ones and those that begin with # say nothing; the others are words,
 * quoted as everywhere in Redis. A virtual host has no file but this one: `include` finds none. */
#ifndef CONFIG_CONFFILE_H
#define CONFIG_CONFFILE_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/config/config.h"

/* How redis-server tells of it. */
typedef enum ConfFault {
    CONF_LINE,  /* with the line */
    CONF_FILE,  /* something about the whole file */
    CONF_START, /* what it says when it cannot go on */
} ConfFault;

/* What is wrong with a file, and where. */
typedef struct ConfProblem {
    ConfFault fault;
    Profile version;
    uint32_t line;
    char shown[128]; /* the line, trimmed; cut when it is long */
    Error reason;    /* in redis-server's words as far as it has some */
    Error advice;    /* in ours: what is allowed, the nearest name */
} ConfProblem;

/* Reads `text` as config->version does. *config is left as it was when a line is wrong. */
bool conf_read(NodeConfig *config, Slice text, ConfProblem *problem);
/* What redis-server prints before it exits. */
void conf_fatal_text(const ConfProblem *problem, Text *out);
const char *conf_fatal_title(Profile version); /* its first line */
/* The same for scripts: one sentence, "line 3: ...". */
bool config_read(NodeConfig *config, const char *text, Error *err);

/* Gives *config the defaults of another version. What the file `text` sets stays, and so does any
 * other value that is not the old default. */
void conf_change_version(NodeConfig *config, Profile version, Slice text);

/* The directives of a file that conf_read has taken, one after the other. */
typedef struct ConfLine {
    char name[64], value[4096]; /* the words of the value, joined */
} ConfLine;
bool conf_next(Slice *text, ConfLine *line); /* takes lines off *text; false at the end */
/* The last line with this directive, which is the one that counts; false when there is none. */
bool conf_find(Slice text, const char *name, ConfLine *line);
/* A port that the file sets with this directive; 0 when it sets none. */
uint16_t conf_port(Slice text, const char *name);

/* The file `old` with the values of `config`: lines of directives are replaced in place, doubles
 * go, comments stay, and what differs from the default and has no line is added at the end. So are
 * those that NodeConfig does not have and that were changed: `changed` has a value for each row of
 * settings.def, without chars when it was not; NULL: none was. */
void conf_rewrite(Slice old, const NodeConfig *config, const Slice *changed, Text *out);

#endif
