/* address.h -- These functions set, compare and format the address of a twin's node. Input formats differ in whether
 * they list the plain or the TLS port, and this module reconciles them. */
#ifndef TWIN_ADDRESS_H
#define TWIN_ADDRESS_H

#include "sim/twin/twin.h"

IpKind twin_ip_kind(const TwinNode *node); /* IP_INVALID if the address is unknown */
/* Sets the node's address from an IP address, which may be in brackets, or from a name. A name that is too long for
 * `ip` is stored in `host_name`. Returns false for any other text. */
bool twin_set_ip(TwinNode *node, Slice text);
/* Combines the port that `node` has with the fields tcp-port and tls-port of a nodes.conf (each -1 if missing). */
void twin_set_ports(TwinNode *node, int32_t plain_port, int32_t tls_port);
/* Copies into `node` the IP and the ports that it lacks and that `old`, another description of the same node, has. */
void twin_keep_address(TwinNode *node, const TwinNode *old);
/* Applies `tls-cluster yes` to all nodes. The arguments are the directives port and tls-port, or 0 if unknown. */
void twin_use_tls(Twin *twin, uint16_t plain_port, uint16_t tls_port);
/* Notes the additional TLS port of a configuration that has tls-port but not tls-cluster. It applies to `node` (or
 * TWIN_NO_NODE), and to all nodes that listen on `plain_port`. */
void twin_add_tls_port(Twin *twin, uint32_t node, uint16_t plain_port, uint16_t tls_port);
/* Marks all nodes as using TLS if the address of any node shows that the cluster does. */
void twin_settle_ports(Twin *twin);

int twin_compare_ips(const TwinNode *a, const TwinNode *b); /* orders IPv4 numerically */
/* Appends a node's address as "10.0.0.1:6379@16379,host", plus ",tls-port=N" or ",tcp-port=N" if it has a TLS port. */
void twin_append_address(const TwinNode *node, Text *out);
/* Returns a pattern for the node's network, such as "10.0.*" or "2001:db8:1:*", with one more part if is_narrow.
 * Returns "" if the address is a name. */
IpText twin_network(const TwinNode *node, bool is_narrow);

#endif
