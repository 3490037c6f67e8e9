/* like.h -- These functions reconstruct `cluster { like = text }` from a trace. That call starts a copy of a real
 * cluster (docs/howto/twin.md), and the trace holds only the commands that resulted from it. */
#ifndef CODEGEN_LIKE_H
#define CODEGEN_LIKE_H

#include "lua/codegen/writer.h"
#include "sim/config/ports.h"

typedef struct LikeNode {
    HostId host;
    AddrState addr;
    WriterZone zone;
    char host_name[128];
    AddrState announced; /* the announced host, if the text names the node; otherwise the IP is 0 */
    ConfPorts ports;     /* from the directives that the `like` text has produced */
} LikeNode;

typedef ARRAY_OF(LikeNode) LikeNodes;

/* Returns true if the node that command `index` adds starts in a copy of a real cluster. */
bool like_is_meant(const Recording *recording, uint32_t index);
/* Splits a node's redis.conf: what the `like` text implies goes to *node, the other lines to *common. Each may be
 * NULL. */
void like_read_conf(Slice conf, Text *common, LikeNode *node);
/* Appends `zones = { ["paris"] = { "n1", "n2" } }`, or nothing if there are no zones. */
void like_zones(const Recording *recording, const LikeNodes *nodes, Text *out);
/* Appends `keys = { ... }` from the plan of any formed cluster, or nothing if it has no keys. */
void like_keys(const Recording *recording, const Text *text, Text *out);
/* Appends `keys = { ... }, like = [[ ... ]]` from the plan of a CMD_FORM. */
void like_text(const Recording *recording, const LikeNodes *nodes, const Text *plan, Text *out);

#endif
