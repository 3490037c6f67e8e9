/* acl_log.h -- ACL LOG: who was refused what (redis-server 7.0: acl.c, addACLLogEntry). */
#ifndef SERVER_ACL_LOG_H
#define SERVER_ACL_LOG_H

#include "sim/server/acl/acl.h"

typedef struct Client Client;
typedef struct Request Request;
typedef struct Server Server;

typedef struct AclDenial {
    const char *reason, *context;
    Blob object, user, client; /* client: as in CLIENT LIST */
    uint64_t count, last_ms;   /* Unix ms */
} AclDenial;

typedef ARRAY_OF(AclDenial) AclLog; /* the latest first */

/* A refusal of the user's command, key or channel `object`. */
void acl_log_denied(const Request *request, AclVerdict verdict, Slice object);
void acl_log_login(const Request *request, Slice user); /* a wrong name or password */
void acl_log_deinit(AclLog *log, Mem *mem);

#endif
