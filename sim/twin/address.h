/* address.h -- the address of a node of a twin: its kind, its two ports for clients, and how it is written. */
#ifndef TWIN_ADDRESS_H
#define TWIN_ADDRESS_H

#include "sim/twin/twin.h"

IpKind twin_ip_kind(const TwinNode *node); /* IP_INVALID: it is unknown */
/* Takes an IP address, which may stand in brackets, or a name. A name that is too long for an address is a host name.
 * False if the text is none of these. */
bool twin_set_ip(TwinNode *node, Slice text);
/* The fields tcp-port and tls-port of a nodes.conf, each -1 if it is missing, beside the port that `node` has. */
void twin_set_ports(TwinNode *node, int32_t plain_port, int32_t tls_port);
/* Fills in the IP and the ports that only an older description of the node has. */
void twin_keep_address(TwinNode *node, const TwinNode *old);
/* The cluster has `tls-cluster yes`; its directives port and tls-port are these, or 0 if they are not known. */
void twin_use_tls(Twin *twin, uint16_t plain_port, uint16_t tls_port);
/* A configuration without tls-cluster has these ports.
 * It is that of `node` (or TWIN_NO_NODE), and of those with its port. */
void twin_add_tls_port(Twin *twin, uint32_t node, uint16_t plain_port, uint16_t tls_port);
/* If the address of one node shows that the cluster uses TLS, all nodes do. */
void twin_settle_ports(Twin *twin);

int twin_compare_ips(const TwinNode *a, const TwinNode *b); /* IPv4 addresses by their numbers */
/* "10.0.0.1:6379@16379,host", and a field for a second port or TLS. */
void twin_append_address(const TwinNode *node, Text *out);
/* A pattern for its network, such as "10.0.*" or "2001:db8:1:*"; a narrow one has one more part. "" for a name. */
IpText twin_network(const TwinNode *node, bool is_narrow);

#endif
