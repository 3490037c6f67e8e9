/* ip.c -- see ip.h. It does not call inet_ntop, because C libraries print an embedded IPv4 address differently. */
#include "sim/base/text/ip.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#define V6_GROUPS 8u

IpText ip_v4_text(uint32_t ip)
{
    IpText text = {{0}};
    uint32_t size = 0;
    for (int shift = 24; shift >= 0; shift -= 8) {
        uint32_t part = ip >> shift & 255;
        if (part >= 100) text.chars[size++] = (char)('0' + part / 100);
        if (part >= 10) text.chars[size++] = (char)('0' + part / 10 % 10);
        text.chars[size++] = (char)('0' + part % 10);
        if (shift > 0) text.chars[size++] = '.';
    }
    return text;
}

/* --- IPv6 --- */

/* The text is shorter than an IpText. */
static bool read_v6(Slice text, uint16_t *groups)
{
    IpText copy = {};
    uint8_t bytes[2 * V6_GROUPS];
    if (!memchr(text.chars, ':', text.size) || memchr(text.chars, '\0', text.size)) return false;
    memcpy(copy.chars, text.chars, text.size);
    if (inet_pton(AF_INET6, copy.chars, bytes) != 1) return false;
    for (uint32_t i = 0; i < V6_GROUPS; i++)
        groups[i] = (uint16_t)(bytes[2 * i] << 8 | bytes[2 * i + 1]);
    return true;
}

/* Finds the groups that "::" replaces: the first longest run of two or more zeros (RFC 5952). Returns its start, or
 * V6_GROUPS if there is none. */
static uint32_t find_gap(const uint16_t *groups, uint32_t *length)
{
    uint32_t best = V6_GROUPS, run = 0;
    *length = 1;
    for (uint32_t i = 0; i < V6_GROUPS; i++) {
        run = groups[i] == 0 ? run + 1 : 0;
        if (run <= *length) continue;
        best = i + 1 - run;
        *length = run;
    }
    return best;
}

static void write_v6(const uint16_t *groups, IpText *out)
{
    uint32_t length, gap = find_gap(groups, &length);
    if (gap == 0 && (length == 6 || (length == 5 && groups[5] == 0xFFFF))) {
        (void)snprintf(out->chars, sizeof(out->chars), "::%s%.15s", length == 5 ? "ffff:" : "",
                       ip_v4_text((uint32_t)groups[6] << 16 | groups[7]).chars);
        return;
    }
    for (uint32_t i = 0; i < V6_GROUPS; i += i == gap ? length : 1) {
        size_t size = strlen(out->chars), room = sizeof(out->chars) - size;
        bool has_colon = i > 0 && i != gap + length;
        if (i == gap) (void)snprintf(out->chars + size, room, "::");
        else (void)snprintf(out->chars + size, room, "%s%x", has_colon ? ":" : "", groups[i]);
    }
}

/* --- any kind --- */

static bool is_name(Slice text)
{
    bool has_letter = false;
    for (uint32_t i = 0; i < text.size; i++) {
        int c = (unsigned char)text.chars[i], lower = c | 0x20;
        if (lower >= 'a' && lower <= 'z') has_letter = true;
        else if ((c < '0' || c > '9') && c != '.' && c != '-' && c != '_') return false;
    }
    return has_letter;
}

IpKind ip_parse(Slice text, IpText *out)
{
    uint32_t ip;
    uint16_t groups[V6_GROUPS];
    *out = (IpText){{0}};
    if (text.size == 0 || text.size >= sizeof(out->chars)) return IP_INVALID;
    if (read_v6(text, groups)) {
        write_v6(groups, out);
        return IP_V6;
    }
    bool is_v4 = slice_ip(text, &ip);
    if (!is_v4 && !is_name(text)) return IP_INVALID;
    memcpy(out->chars, text.chars, text.size);
    return is_v4 ? IP_V4 : IP_NAME;
}

bool ip_is_loopback(const char *ip)
{
    return strncmp(ip, "127.", 4) == 0 || strcmp(ip, "::1") == 0;
}
