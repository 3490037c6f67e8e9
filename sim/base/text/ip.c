/* ip.c -- This file parses and formats IP addresses without inet_pton and inet_ntop, which belong to the socket API. */
#include "sim/base/text/ip.h"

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

typedef struct Groups {
    uint16_t items[V6_GROUPS];
    uint32_t count;
} Groups;

static bool read_group(Slice word, Groups *groups)
{
    uint32_t value = 0;
    if (word.size == 0 || word.size > 4 || groups->count == V6_GROUPS) return false;
    for (uint32_t i = 0; i < word.size; i++) {
        int c = (unsigned char)word.chars[i], lower = c | 0x20;
        if (c >= '0' && c <= '9') value = value << 4 | (uint32_t)(c - '0');
        else if (lower >= 'a' && lower <= 'f') value = value << 4 | (uint32_t)(lower - 'a' + 10);
        else return false;
    }
    groups->items[groups->count++] = (uint16_t)value;
    return true;
}

/* Parses zero or more colon-separated IPv6 groups. If is_end, the last two may be written as an IPv4 address. */
static bool read_groups(Slice text, bool is_end, Groups *groups)
{
    uint32_t ip;
    if (text.size == 0) return true;
    for (const char *colon = memchr(text.chars, ':', text.size); colon;
         colon = memchr(text.chars, ':', text.size)) {
        uint32_t size = (uint32_t)(colon - text.chars);
        if (!read_group((Slice){text.chars, size}, groups)) return false;
        text = (Slice){colon + 1, text.size - size - 1};
    }
    if (!is_end || !slice_ip(text, &ip)) return read_group(text, groups);
    if (groups->count + 2 > V6_GROUPS) return false;
    groups->items[groups->count++] = (uint16_t)(ip >> 16);
    groups->items[groups->count++] = (uint16_t)ip;
    return true;
}

static bool read_v6(Slice text, Groups *groups)
{
    Groups tail = {.count = 0};
    uint32_t gap = 0;
    while (gap + 1 < text.size && memcmp(text.chars + gap, "::", 2) != 0) gap++;
    if (gap + 1 >= text.size) return read_groups(text, true, groups) && groups->count == V6_GROUPS;
    if (!read_groups((Slice){text.chars, gap}, false, groups)) return false;
    if (!read_groups((Slice){text.chars + gap + 2, text.size - gap - 2}, true, &tail)) return false;
    if (groups->count + tail.count >= V6_GROUPS) return false;
    memcpy(groups->items + V6_GROUPS - tail.count, tail.items, tail.count * sizeof(tail.items[0]));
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
    Groups groups = {.count = 0};
    *out = (IpText){{0}};
    if (text.size == 0 || text.size >= sizeof(out->chars)) return IP_INVALID;
    if (read_v6(text, &groups)) {
        write_v6(groups.items, out);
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
