/* cmd_stream.h -- These helpers are shared by the stream commands (XADD, XREAD, XGROUP, XCLAIM, XINFO and others). They
 * parse IDs, write replies, and manage consumers and blocked readers. */
#ifndef COMMANDS_CMD_STREAM_H
#define COMMANDS_CMD_STREAM_H

#include "sim/commands/command.h"
#include "sim/store/types/xgroup.h"

#define STREAM_ID_SIZE 48 /* the buffer size for an ID as text, including the NUL */

/* Parses "ms-seq", or "ms" with a sequence number of 0. Returns false for anything else. */
bool cmd_parse_stream_id(Slice text, StreamId *id);
/* Parses a stream ID, "ms-seq" or "ms". Returns false after replying "Invalid stream ID ...". */
bool cmd_stream_id(Cmd *cmd, Slice text, StreamId *id);
/* cmd_stream_bound parses one end of a range: an ID, "-", "+", or "(" before an ID that the range excludes. */
typedef enum StreamBound { STREAM_LOW, STREAM_HIGH } StreamBound;
bool cmd_stream_bound(Cmd *cmd, Slice text, StreamBound which, StreamId *id);
/* Formats the ID as "ms-seq" in `text`, and returns that text. */
Slice cmd_stream_id_text(StreamId id, char text[STREAM_ID_SIZE]);
void reply_stream_id(Reply *reply, StreamId id);
void reply_stream_entry(Cmd *cmd, const StreamEntry *entry);
/* Replies with an array of at most `count` entries from `low` to `high`. A count of 0 means no limit. */
void reply_stream_range(Cmd *cmd, const Stream *stream, StreamId low, StreamId high,
                        uint64_t count);

/* Returns the consumer group argv[2] of the stream argv[1], or NULL after a NOGROUP or WRONGTYPE reply. */
XGroup *cmd_group(Cmd *cmd, Stream **stream);
/* Returns the consumer with this name, creating it if needed, and sets its seen time to now. */
XConsumer *cmd_consumer(Cmd *cmd, XGroup *group, Slice name, bool *added);
/* Assigns a pending entry to this consumer, and updates the consumer's active time. */
void cmd_give_pending(Cmd *cmd, XGroup *group, XPending *pending, XConsumer *consumer);
/* These propagate an XCLAIM that recreates a pending entry, and an XGROUP SETID with the group's last delivered ID. */
void propagate_pending(Cmd *cmd, Slice key, const XGroup *group, const XPending *pending);
void propagate_last(Cmd *cmd, Slice key, const XGroup *group);
/* Replies "unknown subcommand or wrong number of arguments ...". */
void reply_bad_subcommand(Cmd *cmd, const char *container);

/* --- for sim/server: clients that wait with XREAD or XREADGROUP --- */

/* Builds the arguments that a blocked XREAD or XREADGROUP keeps, with '$' replaced by the stream's current last ID. The
 * words point into argv and `ids`. Sets *first to the index of the first key. */
void cmd_stream_wait_words(Cmd *cmd, Slices *words, Text *ids, uint32_t *first);
/* Is the wait of a blocked XREAD or XREADGROUP over? It is if one of its streams has new entries, or if *problem is set
 * to an error, such as a deleted group. */
bool cmd_stream_has_come(const Keyspace *keys, const CommandRow *row, const Slice *words,
                         uint32_t first, uint32_t count, const char **problem);

#endif
