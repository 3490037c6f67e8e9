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
    AddrState announced; /* the node's cluster-announce-ip; the IP is 0 if it has none */
    ConfPorts ports;     /* the ports that the node's own lines of redis.conf set */
} LikeNode;

typedef ARRAY_OF(LikeNode) LikeNodes;

/* Returns true if the node that command `index` adds starts in a copy of a real cluster. */
bool like_is_meant(const Recording *recording, uint32_t index);
/* Splits a node's redis.conf: its own address and host name, which `like = text` generates, go to *node, and the
 * directives that the scenario must state go to *common. Either may be NULL. */
void like_read_conf(Slice conf, Text *common, LikeNode *node);
/* Appends `zones = { ["paris"] = { "n1", "n2" } }`, or nothing if there are no zones. */
void like_zones(const Recording *recording, const LikeNodes *nodes, Text *out);
/* Appends `keys = { n1 = 100, ... }` from the `text` of the command that formed the cluster; nothing if all are 0. */
void like_keys(const Recording *recording, const Text *text, Text *out);
/* Appends `keys = { ... }, like = [[ ... ]]`, with the node list of the cluster that a CMD_FORM started from `plan`. */
void like_text(const Recording *recording, const LikeNodes *nodes, const Text *plan, Text *out);

#endif
