/* rdb_version.h -- This module decides whether one server can read the RDB files, replication snapshots and payloads of
 * another, which matters in a cluster of mixed versions (protocol.md §13.7).
 *
 * A server is identified by the RDB version that it writes. It reads that version and older ones. Redis and Valkey have
 * version 11 in common, and have numbered their versions independently since. */
#ifndef RDB_RDB_VERSION_H
#define RDB_RDB_VERSION_H

#include "sim/base/slice.h"
#include "sim/config/rules.h"

#define RDB_VERSION        10 /* written by Redis 7.0 */
#define RDB_VERSION_COMMON 11 /* written by Redis 7.2 and Valkey 8 */
#define RDB_VERSION_FIELDS 12 /* written by Redis 7.4, in which hash fields can expire */
#define RDB_VERSION_REDIS  13 /* written by Redis 8.6 */
#define RDB_VERSION_ARRAYS 14 /* written by Redis 8.8 */
#define RDB_VERSION_VALKEY 80 /* written by Valkey 9.0; all later versions are Valkey's */

/* Returns the RDB version that a server with these rules writes. */
uint8_t rdb_version_of(const Rules *rules);
bool rdb_version_reads(uint8_t own, uint32_t version);
/* Returns the RDB version that a primary sends to a replica. Since 9.1, Valkey adapts it to the replica's version. */
uint8_t rdb_version_for(const Rules *primary, uint8_t replica);
/* Returns the message that a server logs about an RDB version that it cannot read. */
const char *rdb_version_complaint(const Rules *rules, uint8_t version);
/* Returns the RDB version that this line of a log complains about, or 0 for any other line. */
uint8_t rdb_version_in_complaint(Slice line);

#endif
