/* acl_log.h -- This module records the commands, keys, channels and logins that a server has denied, so that ACL LOG
 * can list them (redis-server 7.0: acl.c, addACLLogEntry). */
#ifndef SERVER_ACL_LOG_H
#define SERVER_ACL_LOG_H

#include "sim/server/acl/acl.h"

typedef struct Client Client;
typedef struct Request Request;
typedef struct Server Server;

typedef struct AclDenial {
    const char *reason, *context;
    Blob object, user, client; /* `client` is the connection's line in CLIENT LIST */
    uint64_t count, last_ms;   /* how often this denial has occurred, and when last (Unix ms) */
} AclDenial;

typedef ARRAY_OF(AclDenial) AclLog; /* the latest first */

/* Records that the user of the request was denied access to `object`: a command, key, channel or database. */
void acl_log_denied(const Request *request, AclVerdict verdict, Slice object);
void acl_log_login(const Request *request, Slice user); /* records a failed login */
void acl_log_deinit(AclLog *log, Mem *mem);

#endif
