/* zone_label.c -- shortens zone names by dropping their common prefix; see zone_label.h. */
#include "viz/figures/cluster/zone_label.h"

#include "viz/draw/letters.h"

#include <stdio.h>
#include <string.h>

#define KEPT_MAX 3U /* most bytes of the zones' common prefix that a label keeps */

/* Returns the length of the prefix that `zone` shares with similar names, cut at a word boundary if one is near. */
static uint32_t common_prefix(const char *const *zones, uint32_t count, const char *zone)
{
    uint32_t least = 0;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t size = 0;
        while (zone[size] && zone[size] == zones[i][size]) size++;
        if (zone[size] && size > KEPT_MAX && (least == 0 || size < least)) least = size;
    }
    for (uint32_t kept = 0; kept <= KEPT_MAX && kept < least; kept++) {
        if (strchr("-_. ", zone[least - kept - 1])) return least - kept;
    }
    return letters_whole(zone, least);
}

FigureText zone_label(const Diagram *diagram, TextStyle style, const char *const *zones,
                      uint32_t count, uint32_t index)
{
    FigureText label = {"no zone"};
    const char *zone = zones[index];
    float room = style.width;
    bool fits = true;
    if (zone[0] == '\0') return label;
    style.width = 0;
    for (uint32_t i = 0; i < count; i++)
        fits = fits && diagram_text_width(diagram, style, zones[i]) <= room;
    uint32_t prefix = fits ? 0 : common_prefix(zones, count, zone);
    for (uint32_t at = prefix; at-- > 1;) { /* keep whole words as far as they fit */
        if (strchr("-_. ", zone[at - 1]) &&
            diagram_text_width(diagram, style, zone + at) + 2 * style.size <= room)
            prefix = at;
    }
    /* Unless all zones share the dropped prefix, keep its first two letters, as different names can end alike. */
    uint32_t start = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (zones[i][0] && strncmp(zones[i], zone, prefix) != 0) start = letters_whole(zone, 2);
    }
    if (prefix <= start) model_zone_name(zone, label.chars);
    else
        snprintf(label.chars, sizeof(label.chars), "%.*s\xE2\x80\xA6%s", (int)start, zone,
                 zone + prefix);
    return label;
}
