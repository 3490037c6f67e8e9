/* resp.h -- This module reads and writes RESP, the protocol between Redis clients and servers.
 *
 * It has three parts. A command handler writes its answer to a Reply. The request reader extracts commands from the
 * bytes of a connection, as arrays of bulk strings or as inline commands. The reply reader parses a reply into a table
 * of values, for scripts, for the output of redis-cli and for tests. No input can make a reader run or allocate without
 * limit. */
#ifndef BASE_RESP_H
#define BASE_RESP_H

#include "sim/base/array.h"
#include "sim/base/error.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

/* --- replies, written --- */

/* INFO errorstats counts error replies by their first word. A word longer than this counts as ERR. */
#define ERROR_WORD_MAX 30
typedef struct ErrorCount {
    char word[ERROR_WORD_MAX + 1];
    uint64_t count;
} ErrorCount;
typedef struct ErrorCounts {
    ARRAY_OF(ErrorCount) words;
    uint64_t total;
} ErrorCounts;

/* A reply that is being written as RESP bytes to `out`. In RESP2, as in redis-server, maps, sets and pushes become flat
 * arrays, doubles and verbatim texts become bulk strings, and booleans become 0 and 1. */
typedef struct Reply {
    Text out;
    uint8_t protocol;    /* the version of RESP: 2 or 3 */
    uint32_t errors;     /* error replies written so far */
    uint32_t bulks;      /* bulk strings written so far */
    ErrorCounts *counts; /* the statistics in which errors are counted; may be NULL */
} Reply;

void reply_status(Reply *reply, const char *chars);     /* a simple string, such as "+OK" */
void reply_error(Reply *reply, const char *format, ...) /* one line, such as "ERR ..." */
    __attribute__((format(printf, 2, 3)));
/* Counts in INFO errorstats an error that reply_error did not write, such as one that has no reply of its own. */
void reply_count_error(Reply *reply, Slice text);
void reply_integer(Reply *reply, int64_t value);
void reply_bulk(Reply *reply, Slice bytes);
void reply_bulk_text(Reply *reply, const char *chars);
void reply_bulk_format(Reply *reply, const char *format, ...) __attribute__((format(printf, 2, 3)));
void reply_null(Reply *reply);                  /* "$-1" in RESP2, "_" in RESP3 */
void reply_null_array(Reply *reply);            /* "*-1" in RESP2, "_" in RESP3 */
void reply_array(Reply *reply, uint32_t count); /* the caller then writes `count` elements */
void reply_map(Reply *reply, uint32_t pairs);
void reply_set(Reply *reply, uint32_t count);
void reply_push(Reply *reply, uint32_t count);
/* Writes a floating-point number that the caller has already formatted as Redis does. */
void reply_double_text(Reply *reply, const char *digits);
void reply_bool(Reply *reply, bool value);
void reply_verbatim(Reply *reply, const char *kind, Slice text); /* `kind` is e.g. "txt" */
/* These write an array or map whose length is known only after its elements. reply_mark returns the current position,
 * and reply_array_at or reply_map_at later inserts the header there. */
uint32_t reply_mark(const Reply *reply);
void reply_array_at(Reply *reply, uint32_t mark, uint32_t count);
void reply_map_at(Reply *reply, uint32_t mark, uint32_t pairs);
void reply_raw(Reply *reply, Slice bytes); /* appends encoded RESP */
/* Inserts encoded RESP into the reply at `mark`, an earlier write position that reply_mark has returned. */
void reply_raw_at(Reply *reply, uint32_t mark, Slice bytes);
void reply_deinit(Reply *reply);

/* Appends the words as a RESP request, such as "*2\r\n$3\r\nGET\r\n$1\r\na\r\n". */
void resp_request(Text *out, const Slice *words, uint32_t count);

/* --- requests, read (networking.c: processMultibulkBuffer, processInlineBuffer) --- */

#define RESP_WORDS_MAX  INT32_MAX
#define RESP_WORD_MAX   (512u * 1024 * 1024)
#define RESP_INLINE_MAX (64 * 1024)

typedef enum RespStatus { RESP_MORE, RESP_DONE, RESP_BAD } RespStatus;

typedef ARRAY_OF(Slice) Slices;

/* Parses one request at the start of `bytes`. RESP_DONE: `words` has its arguments (which point into `bytes`, or for a
 * quoted line into `scratch`) and *used its size; an empty line has no words. RESP_MORE: the request is incomplete.
 * RESP_BAD: *err has the text after "ERR Protocol error: ", and the caller must close the connection. */
RespStatus resp_take_request(Slice bytes, Slices *words, Text *scratch, uint32_t *used, Error *err,
                             Mem *mem);
/* Parses one request into `words`. A bulk string over `word_max` bytes (proto-max-bulk-len) is a protocol error. */
RespStatus resp_take_short_request(Slice bytes, uint64_t word_max, Slices *words, Text *scratch,
                                   uint32_t *used, Error *err, Mem *mem);
/* Returns the size of the first request if it is a complete array, as client libraries write it; otherwise 0. */
uint32_t resp_usual_size(Slice bytes);
/* How much of an incomplete request has been checked, so that the check can resume. It starts as all zero. */
typedef struct RespProgress {
    uint32_t at, words_left;
} RespProgress;
/* Returns whether `bytes` begins with a request in array form that is valid so far, but incomplete. Only bytes that are
 * new since the last call are examined, so a huge request that arrives in pieces is not parsed again for each. */
bool resp_lacks_words(Slice bytes, uint64_t word_max, RespProgress *progress);
void resp_append_quoted(Text *out, Slice text); /* quotes an argument for redis-cli */
/* Splits a line as redis-cli does: '...', and "..." with \n \r \t \b \a \\ \" \xHH. False for unbalanced quotes. */
bool resp_split_line(Slice line, Slices *words, Text *scratch, Mem *mem);

/* --- replies, read --- */

typedef enum RespKind {
    RESP_STATUS,
    RESP_ERROR,
    RESP_INTEGER,
    RESP_BULK, /* a bulk string or a verbatim string */
    RESP_NULL,
    RESP_ARRAY,
    RESP_MAP, /* RespValue.count is the number of pairs, so 2 * count elements follow */
    RESP_SET,
    RESP_PUSH,
    RESP_DOUBLE,
    RESP_BOOL,
    RESP_BIGNUM
} RespKind;

typedef struct RespValue {
    RespKind kind;
    Slice text;      /* the value of a status, error, bulk string, big number or RESP_DOUBLE */
    int64_t integer; /* the value of an integer or a boolean */
    uint32_t count;  /* the elements of an array, set or push; the pairs of a map */
    uint32_t next;   /* index in RespValues of the value after this one and all its elements */
} RespValue;

typedef ARRAY_OF(RespValue) RespValues; /* a parsed reply; each aggregate precedes its elements */

#define RESP_DEPTH_MAX 32

/* Parses one whole reply into *values, of which the first is the outermost. */
RespStatus resp_read(Slice bytes, RespValues *values, uint32_t *used, Error *err, Mem *mem);
/* Appends what redis-cli prints on a terminal, with a final newline: OK, (error) ..., (integer) 1, "a", (nil), 1) "a",
 * or 1# "k" => ... */
void resp_cli_text(const RespValues *values, Text *out);
/* Appends what redis-cli prints on a terminal for the reply to the command `line`. The replies to INFO, CLUSTER NODES
 * and similar commands are printed unquoted. */
void resp_cli_reply(const char *line, const RespValues *values, Text *out);
/* Returns whether a script's text contains a redis-cli prompt or a line of CLUSTER NODES. Such a text is displayed
 * verbatim: its lines are not wrapped, and its asterisks, backticks and backslashes are not markup. */
bool resp_cli_is_shown(Slice text);
/* Appends a reply in the short form that traces and tests use: "+OK", "-ERR ...", ":1", "$text", or "_" for nil. An
 * array is "*2", followed by one line for each element, indented by two spaces. */
void resp_plain_text(const RespValues *values, Text *out);

#endif
