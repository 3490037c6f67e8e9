/* like.h -- clusters that start as a real one was (docs/howto/twin.md): cluster { like = text } from what a trace has
 * of them. */
#ifndef CODEGEN_LIKE_H
#define CODEGEN_LIKE_H

#include "lua/codegen/writer.h"
#include "sim/config/ports.h"

typedef struct LikeNode {
    HostId host;
    AddrState addr;
    WriterZone zone;
    char host_name[128];
    AddrState announced; /* its host part, if the text names the node; otherwise the IP is 0 */
    ConfPorts ports;     /* of the directives that the text has given it */
} LikeNode;

typedef ARRAY_OF(LikeNode) LikeNodes;

/* Whether the node that this command adds starts in such a cluster. */
bool like_is_meant(const Recording *recording, uint32_t index);
/* Its redis.conf without the lines that the text says, and what those say of the node; each may be NULL. */
void like_read_conf(Slice conf, Text *common, LikeNode *node);
/* "zones = { ["paris"] = { "n1", "n2" } }"; nothing without zones */
void like_zones(const Recording *recording, const LikeNodes *nodes, Text *out);
/* "keys = { ... }" from the plan of any formed cluster; nothing without keys */
void like_keys(const Recording *recording, const Text *text, Text *out);
/* "keys = { ... }, like = [[ ... ]]" from the plan of CMD_FORM */
void like_text(const Recording *recording, const LikeNodes *nodes, const Text *plan, Text *out);

#endif
