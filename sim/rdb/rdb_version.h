/* rdb_version.h -- which server can read the files, copies and payloads of which other one (protocol.md §13.7).
 *
 * A server is known by the version of the format that it writes. It reads that version and older ones. Redis and
 * Valkey have version 11 in common, and have counted on their own since then. */
#ifndef RDB_RDB_VERSION_H
#define RDB_RDB_VERSION_H

#include "sim/config/rules.h"

#define RDB_VERSION        10 /* of Redis 7.0 */
#define RDB_VERSION_COMMON 11 /* of Redis 7.2 and Valkey 8 */
#define RDB_VERSION_FIELDS 12 /* of Redis 7.4, in which hash fields can expire */
#define RDB_VERSION_REDIS  13 /* of Redis 8.6 */
#define RDB_VERSION_NEWEST 14 /* of Redis 8.8: only files that the user imports may have it */
#define RDB_VERSION_VALKEY 80 /* of Valkey 9 */

/* What a server with these rules writes. */
uint8_t rdb_version_of(const Rules *rules);
bool rdb_version_reads(uint8_t own, uint32_t version);
/* What a primary sends to a replica. Only Valkey asks who that is. */
uint8_t rdb_version_for(uint8_t own, uint8_t replica);
/* What a server logs about a version that it does not read. */
const char *rdb_version_complaint(uint8_t version);

#endif
