/* ip.h -- These functions parse and format the host part of an address: an IPv4 address, an IPv6 address or a DNS
 * name. */
#ifndef BASE_IP_H
#define BASE_IP_H

#include "sim/base/slice.h"

#define IP_TEXT_SIZE     96 /* bytes for an IP address or a host name, including the NUL */
#define IP_BUS_TEXT_SIZE 46 /* bytes of the IP field in a cluster bus packet (NET_IP_STR_LEN) */

typedef struct IpText {
    char chars[IP_TEXT_SIZE];
} IpText;

typedef enum IpKind { IP_INVALID, IP_V4, IP_V6, IP_NAME } IpKind;

/* Addresses are read as by inet_pton, and *out gets them as inet_ntop writes them. A name consists of letters, digits,
 * dots, hyphens and underscores, has a letter, and is copied as it is. *out is empty for IP_INVALID. */
IpKind ip_parse(Slice text, IpText *out);
IpText ip_v4_text(uint32_t ip); /* 0x0A000001 is "10.0.0.1" */
bool ip_is_loopback(const char *ip);

#endif
