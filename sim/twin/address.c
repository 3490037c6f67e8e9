/* address.c -- see address.h. */
#include "sim/twin/address.h"

#include "sim/base/text/scan.h"

#include "sim/trace/state/state.h"

#include <stdio.h>

#define BUS_PORT_STEP 10000

IpKind twin_ip_kind(const TwinNode *node)
{
    IpText ignored;
    return ip_parse(slice_of(node->ip), &ignored);
}

bool twin_set_ip(TwinNode *node, Slice text)
{
    IpText ip;
    /* Remove the closing asterisks of bold Markdown; line_split has removed the opening ones. */
    if (scan_ends(text, "**") && ip_parse((Slice){text.chars, text.size - 2}, &ip) == IP_V4)
        text.size -= 2;
    if (text.size > 2 && text.chars[0] == '[' && text.chars[text.size - 1] == ']')
        text = (Slice){text.chars + 1, text.size - 2};
    if (ip_parse(text, &ip) == IP_INVALID) return false;
    size_t size = strlen(ip.chars) + 1;
    if (strcmp(ip.chars, "0.0.0.0") == 0) node->ip[0] = '\0';
    else memcpy(size <= sizeof(node->ip) ? node->ip : node->host_name, ip.chars, size);
    return true;
}

/* --- ports --- */

static void swap_ports(TwinNode *node)
{
    uint16_t port = node->port;
    node->port = node->other_port;
    node->other_port = port;
}

/* A nodes.conf lists the plain port first even in a TLS cluster, which shows in a bus port of TLS port + 10000. */
void twin_set_ports(TwinNode *node, int32_t plain_port, int32_t tls_port)
{
    if (plain_port >= 0) {
        if (tls_port > 0) node->port = (uint16_t)tls_port;
        node->other_port = (uint16_t)plain_port;
        node->is_tls = true;
    } else if (tls_port > 0 && tls_port != node->port) {
        node->other_port = (uint16_t)tls_port;
        node->is_tls = node->port == 0 || node->bus_port == tls_port + BUS_PORT_STEP;
        if (node->is_tls) swap_ports(node);
    }
    if (node->is_tls && node->bus_port == 0 && node->port > 0 &&
        node->port <= UINT16_MAX - BUS_PORT_STEP)
        node->bus_port = (uint16_t)(node->port + BUS_PORT_STEP);
}

void twin_keep_address(TwinNode *node, const TwinNode *old)
{
    if (node->flags & FLAG_NOADDR) return;
    bool knows_less =
        !node->is_tls && node->other_port == 0 && (old->is_tls || old->other_port != 0);
    bool is_same = node->port == old->port || node->port == old->other_port;
    if (!node->ip[0] && node->port == 0) node->bus_port = old->bus_port;
    if ((!node->ip[0] && node->port == 0) || (knows_less && is_same)) {
        node->port = old->port;
        node->other_port = old->other_port;
        node->is_tls = old->is_tls;
    }
    if (!node->ip[0]) memcpy(node->ip, old->ip, sizeof(node->ip));
}

/* Marks a node as using TLS. CLUSTER NODES may have listed either its TLS or its non-TLS port, without saying which. */
static void use_tls(TwinNode *node, uint16_t plain_port, uint16_t tls_port)
{
    node->is_tls = true;
    if (node->other_port != 0) {
        swap_ports(node);
    } else if (plain_port != 0 && tls_port != 0 &&
               (node->port == plain_port || node->port == tls_port)) {
        node->port = tls_port;
        node->other_port = plain_port;
    }
}

void twin_use_tls(Twin *twin, uint16_t plain_port, uint16_t tls_port)
{
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        if (!twin->nodes.items[i].is_tls) use_tls(&twin->nodes.items[i], plain_port, tls_port);
    }
}

void twin_add_tls_port(Twin *twin, uint32_t node, uint16_t plain_port, uint16_t tls_port)
{
    for (uint32_t i = 0; tls_port != 0 && i < twin->nodes.count; i++) {
        TwinNode *each = &twin->nodes.items[i];
        if (each->is_tls || each->other_port != 0) continue;
        if (each->port == tls_port && plain_port != 0 &&
            each->bus_port == plain_port + BUS_PORT_STEP)
            each->port = plain_port; /* the node list was read over TLS, so it has the TLS port */
        bool is_meant = i == node || each->port == plain_port;
        if (is_meant && each->port != tls_port) each->other_port = tls_port;
    }
}

void twin_settle_ports(Twin *twin)
{
    for (uint32_t i = 0; i < twin->nodes.count; i++) {
        const TwinNode *node = &twin->nodes.items[i];
        if (!node->is_tls) continue;
        twin_use_tls(twin, node->other_port, node->port);
        return;
    }
}

/* --- as text --- */

int twin_compare_ips(const TwinNode *a, const TwinNode *b)
{
    uint32_t left = 0, right = 0;
    slice_ip(slice_of(a->ip), &left);
    slice_ip(slice_of(b->ip), &right);
    if (twin_ip_kind(a) != twin_ip_kind(b)) return twin_ip_kind(a) < twin_ip_kind(b) ? -1 : 1;
    if (twin_ip_kind(a) == IP_V4) return (left > right) - (left < right);
    return slice_compare(slice_of(a->ip), slice_of(b->ip));
}

void twin_append_address(const TwinNode *node, Text *out)
{
    bool has_field = node->is_tls || node->other_port != 0;
    text_append(out, "%s:%u@%u", node->ip, node->port, node->bus_port);
    if (node->host_name[0] || has_field) text_append(out, ",%s", node->host_name);
    if (has_field) text_append(out, ",%s-port=%u", node->is_tls ? "tcp" : "tls", node->other_port);
}

IpText twin_network(const TwinNode *node, bool is_narrow)
{
    IpText pattern = {{0}};
    IpKind kind = twin_ip_kind(node);
    if (kind != IP_V4 && kind != IP_V6) return pattern;
    uint32_t parts = (kind == IP_V4 ? 2u : 3u) + is_narrow, size = 0;
    while (parts > 0 && node->ip[size] != '\0') {
        char c = node->ip[size++];
        if (c == ':' && size > 1 && node->ip[size - 2] == ':')
            break; /* "::" abbreviates zeros, so the network prefix ends here */
        parts -= c == '.' || c == ':';
    }
    (void)snprintf(pattern.chars, sizeof(pattern.chars), "%.*s*", (int)size, node->ip);
    return pattern;
}
