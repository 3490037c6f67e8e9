/* address.h -- An AddrState is the address on which a server listens, or which it announces: an IP address or a name,
 * and its ports.
 *
 * An IPv4 address is stored as its number. Any other host part is a string, to which the run assigns a number from the
 * reserved network 0.0.0.0/8 when it first defines an address with it (world_addr). So two defined addresses of a run
 * have the same host part exactly if their numbers are equal. Nodes, messages and records hold only an AddrId. */
#ifndef TRACE_ADDRESS_H
#define TRACE_ADDRESS_H

#include "sim/base/text/ip.h"

/* The first fake IPv4 number for a host name or IPv6 address. Workloads use lower ones for the names that they read. */
#define IP_TEXT_FIRST 0x00010000u
#define IP_UNNUMBERED 0x00FFFFFFu /* stands for a name or IPv6 address not yet given a number */

typedef struct AddrState {
    uint32_t ip;             /* 10.0.0.1 is 0x0A000001; 0: unknown */
    uint16_t port, bus_port; /* in a TLS cluster, `port` is the TLS port */
    uint16_t other_port;     /* the plain port in a TLS cluster, otherwise the TLS port; 0: none */
    IpText name;             /* an IPv6 address or a name; empty for an IPv4 address */
} AddrState;

typedef struct AddrText {
    char chars[IP_TEXT_SIZE + sizeof("[]:65535")];
} AddrText;

/* Sets the IP address or name from `text`, and keeps the ports. Returns IP_INVALID and changes nothing for bad text. */
IpKind addr_set_ip(AddrState *addr, Slice text);
/* Returns an address with the ports of `ports` and the host part of `host`. */
AddrState addr_with_ip(const AddrState *ports, const AddrState *host);
/* Returns the address with `port` and `other_port` exchanged, as seen over the other kind of connection (TLS or
 * plain). */
AddrState addr_swap_ports(const AddrState *addr);

bool addr_is_v6(const AddrState *addr);
bool addr_is_name(const AddrState *addr);
bool addr_same_ip(const AddrState *a, const AddrState *b); /* ignores the ports */
bool addr_equal(const AddrState *a, const AddrState *b);

IpText addr_ip(const AddrState *addr);
AddrText addr_text(const AddrState *addr);        /* formats as in MOVED and the log: "::1:6379" */
AddrText addr_socket_text(const AddrState *addr); /* formats as in CLIENT LIST: "[::1]:6379" */

/* Reads the address that an ADDR_DEFINED or ADDR_EXTENDED record defines. Returns false if it is malformed. */
struct TraceRecord;
bool addr_of_record(const struct TraceRecord *record, AddrState *addr);

/* Returns whether the address needs an ADDR_EXTENDED record: it has a name, an IPv6 address or a second client port. */
static inline bool addr_is_extended(const AddrState *addr)
{
    return addr->name.chars[0] != '\0' || addr->other_port != 0;
}

#endif
