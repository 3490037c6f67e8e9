/* cmd_stream.h -- what commands on streams share: cmd_stream.c (entries), cmd_stream_read.c (XREAD,
 * XREADGROUP), cmd_xgroup.c (XGROUP, XACK, XPENDING), cmd_xclaim.c (XCLAIM, XAUTOCLAIM), cmd_xinfo.c. */
#ifndef COMMANDS_CMD_STREAM_H
#define COMMANDS_CMD_STREAM_H

#include "sim/commands/command.h"
#include "sim/store/types/xgroup.h"

#define STREAM_ID_SIZE 48 /* of an ID as text, with its NUL */

/* "ms-seq" or "ms", whose sequence is 0. */
bool cmd_parse_stream_id(Slice text, StreamId *id);
/* The same; replies "Invalid stream ID ..." to anything else. */
bool cmd_stream_id(Cmd *cmd, Slice text, StreamId *id);
/* The same for an end of an interval: also "-", "+", and "(" before an ID that is not part of it. */
typedef enum StreamBound { STREAM_LOW, STREAM_HIGH } StreamBound;
bool cmd_stream_bound(Cmd *cmd, Slice text, StreamBound which, StreamId *id);
/* Writes "ms-seq" and returns it. */
Slice cmd_stream_id_text(StreamId id, char text[STREAM_ID_SIZE]);
void reply_stream_id(Reply *reply, StreamId id);
void reply_stream_entry(Cmd *cmd, const StreamEntry *entry);
/* An array of the entries from `low` to `high`, `count` at most (0: all). */
void reply_stream_range(Cmd *cmd, const Stream *stream, StreamId low, StreamId high,
                        uint64_t count);

/* The group that argument 2 names, of the stream of argument 1; NULL after a reply: NOGROUP or WRONGTYPE. */
XGroup *cmd_group(Cmd *cmd, Stream **stream);
/* The consumer, made if there is none, seen now. */
XConsumer *cmd_consumer(Cmd *cmd, XGroup *group, Slice name, bool *added);
/* The entry becomes pending for this consumer, which counts as its activity. */
void cmd_give_pending(Cmd *cmd, XGroup *group, XPending *pending, XConsumer *consumer);
/* What replicas get: an XCLAIM that makes the entry pending as it is here; XGROUP SETID. */
void propagate_pending(Cmd *cmd, Slice key, const XGroup *group, const XPending *pending);
void propagate_last(Cmd *cmd, Slice key, const XGroup *group);
/* "unknown subcommand or wrong number of arguments ..." */
void reply_bad_subcommand(Cmd *cmd, const char *container);

/* --- for sim/server: clients that wait with XREAD or XREADGROUP --- */

/* The words with which such a client waits: '$' is what it was when the command came. They lie in argv and in `ids`.
 * The first key is argument *first. */
void cmd_stream_wait_words(Cmd *cmd, Slices *words, Text *ids, uint32_t *first);
/* One of its streams has what it waits for, or *problem is the error that ends the wait. */
bool cmd_stream_has_come(const Keyspace *keys, const CommandRow *row, const Slice *words,
                         uint32_t first, uint32_t count, const char **problem);

#endif
