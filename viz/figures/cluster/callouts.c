/* callouts.c -- writes remarks into the room that a finished layout has left free; see remarks.h. */
#include "viz/figures/cluster/remarks.h"

#include "sim/trace/names.h"
#include "viz/figures/cluster/bands.h"
#include "viz/figures/cluster/describe.h"

#define STEP      14.0F /* between the places that are tried */
#define RINGS_MAX 80    /* enough steps to cross a figure */

/* The places around an anchor are numbered 0, 1, -1, 2, -2, ... along each axis; 1 is `clear` px from its middle. */
static float offset_of(int index, float clear)
{
    int steps = (index - 1) / 2;
    return index == 0 ? 0 : (clear + STEP * (float)steps) * (index % 2 ? 1.0F : -1.0F);
}

/* Draws the text in the first free place of `rings` rings around `anchor`. Returns false if there is none. */
static bool draw_near(Diagram *diagram, Rect area, const char *text, Rect anchor, int rings)
{
    TextStyle style = {diagram->is_dense ? TEXT_SIZE_DENSE : TEXT_SIZE_SMALL, WEIGHT_SEMIBOLD,
                       .align = ALIGN_CENTER, .color = diagram->colors.danger_text,
                       .on = diagram_tinted(diagram)};
    Point half = {diagram_text_width(diagram, style, text) / 2 + 4, style.size / 2 + 2};
    for (int last = 2; last <= 2 * rings; last += 2) {
        for (int row = 0; row <= last; row++) {
            for (int column = row < last - 1 ? last - 1 : 0; column <= last; column++) {
                Point at = {rect_center(anchor).x + offset_of(column, anchor.w / 2 + half.x + 2),
                            rect_center(anchor).y + offset_of(row, anchor.h / 2 + half.y + 2)};
                if (!rect_contains(rect_inset(area, half.x, half.y), at) ||
                    diagram_covers(diagram, ~0U,
                                   rect_inset((Rect){at.x, at.y, 0, 0}, -half.x, -half.y)))
                    continue;
                diagram_label(diagram, at, style, "%s", text);
                return true;
            }
        }
    }
    return false;
}

static void draw_named(Diagram *diagram, Rect area, const char *names, const Remark *remark,
                       Rect anchor)
{
    for (size_t i = 0; i < ARRAY_LENGTH(remark->forms) && remark->forms[i].chars[0]; i++) {
        if (draw_near(diagram, area, bands_text("%s: %s", names, remark->forms[i].chars).chars,
                      anchor, RINGS_MAX))
            return;
    }
}

static void append_names(const FigureInput *input, const uint64_t *hosts, Text *out)
{
    bool are_few = bitset_count(hosts, BITSET_WORDS_HOSTS) <= 3;
    names_of_hosts(&input->model->state, hosts, are_few ? NAMES_SENTENCE : NAMES_LABEL, out);
}

DegradedLinks callout_find_links(const FigureInput *input)
{
    DegradedLinks links = {0};
    for (uint32_t i = 0; i < input->model->state.rules.count; i++) {
        NetRuleState rule = input->model->state.rules.items[i];
        for (size_t word = 0; word < BITSET_WORDS_HOSTS; word++) {
            rule.from[word] &= input->actors[word];
            rule.to[word] &= input->actors[word];
        }
        if (!link_is_degraded(&rule) || bitset_count(rule.from, BITSET_WORDS_HOSTS) == 0 ||
            bitset_count(rule.to, BITSET_WORDS_HOSTS) == 0)
            continue;
        Point middle = rect_center(input->area);
        if (links.count == ARRAY_LENGTH(links.items)) links.omitted++;
        else
            links.items[links.count++] = (DegradedLink){rule, .anchor = {middle.x, middle.y, 0, 0}};
    }
    return links;
}

void callout_on_links(Diagram *diagram, const FigureInput *input, const DegradedLinks *links)
{
    Rect area = input->area;
    for (const DegradedLink *link = links->items; link < links->items + links->count; link++) {
        Remark remark = remark_on_link(&link->rule);
        Text names = {0};
        cluster_describe_link(diagram, cluster_names(input->model, link->rule.from).chars,
                              cluster_names(input->model, link->rule.to).chars, link->rule.oneway,
                              remark.forms[0].chars);
        if (link->is_marked && draw_near(diagram, area, remark.forms[0].chars, link->anchor, 1))
            continue;
        append_names(input, link->rule.from, &names);
        text_append(&names, link->rule.oneway ? " → " : " – ");
        append_names(input, link->rule.to, &names);
        draw_named(diagram, area, text_chars(&names), &remark, link->anchor);
        text_deinit(&names);
    }
    if (links->omitted > 0)
        draw_near(
            diagram, area,
            bands_text("%u more faulty link%s", links->omitted, plural_s(links->omitted)).chars,
            (Rect){rect_right(area), rect_bottom(area), 0, 0}, RINGS_MAX);
}
