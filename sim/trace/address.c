/* address.c -- parses, compares and formats the addresses of servers. */
#include "sim/trace/address.h"

#include "sim/trace/record.h"

#include <stdio.h>

static bool has_text(const AddrState *addr)
{
    return addr->ip != 0 && addr->name.chars[0] != '\0';
}

IpKind addr_set_ip(AddrState *addr, Slice text)
{
    IpText name;
    uint32_t ip = IP_UNNUMBERED;
    IpKind kind = ip_parse(text, &name);
    if (kind == IP_INVALID) return kind;
    bool is_number = slice_ip(text, &ip) && (ip < IP_TEXT_FIRST || ip > IP_UNNUMBERED);
    addr->ip = is_number ? ip : IP_UNNUMBERED;
    if (is_number) memset(&name, 0, sizeof(name));
    addr->name = name;
    return kind;
}

bool addr_of_record(const TraceRecord *record, AddrState *addr)
{
    if (record->type == TRACE_ADDR_DEFINED) {
        const TraceADDR_DEFINED *plain = &record->u.ADDR_DEFINED;
        *addr = (AddrState){.ip = plain->ip, .port = plain->port, .bus_port = plain->bus_port};
        return true;
    }
    const TraceADDR_EXTENDED *full = &record->u.ADDR_EXTENDED;
    *addr = (AddrState){.ip = full->ip,
                        .port = full->port,
                        .bus_port = full->bus_port,
                        .other_port = full->other_port};
    Slice name = {full->name.chars, full->name.size};
    return name.size == 0 || ip_parse(name, &addr->name) != IP_INVALID;
}

AddrState addr_with_ip(const AddrState *ports, const AddrState *host)
{
    AddrState addr = *ports;
    addr.ip = host->ip;
    addr.name = host->name;
    return addr;
}

AddrState addr_swap_ports(const AddrState *addr)
{
    AddrState swapped = *addr;
    swapped.port = addr->other_port;
    swapped.other_port = addr->port;
    return swapped;
}

bool addr_is_v6(const AddrState *addr)
{
    return has_text(addr) && strchr(addr->name.chars, ':') != NULL;
}

bool addr_is_name(const AddrState *addr)
{
    IpText ignored;
    return has_text(addr) && ip_parse(slice_of(addr->name.chars), &ignored) == IP_NAME;
}

bool addr_same_ip(const AddrState *a, const AddrState *b)
{
    if (!has_text(a) || !has_text(b)) return a->ip == b->ip && has_text(a) == has_text(b);
    return strcmp(a->name.chars, b->name.chars) == 0;
}

bool addr_equal(const AddrState *a, const AddrState *b)
{
    return a->port == b->port && a->bus_port == b->bus_port && a->other_port == b->other_port &&
           addr_same_ip(a, b);
}

IpText addr_ip(const AddrState *addr)
{
    return has_text(addr) ? addr->name : ip_v4_text(addr->ip);
}

AddrText addr_text(const AddrState *addr)
{
    AddrText text;
    (void)snprintf(text.chars, sizeof(text.chars), "%s:%u", addr_ip(addr).chars, addr->port);
    return text;
}

AddrText addr_socket_text(const AddrState *addr)
{
    AddrText text;
    if (!addr_is_v6(addr)) return addr_text(addr);
    (void)snprintf(text.chars, sizeof(text.chars), "[%s]:%u", addr->name.chars, addr->port);
    return text;
}
