/* band_faults.c -- lists, below the nodes, the faults that the drawn partition does not show; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/base/keyslot.h"
#include "sim/trace/names.h"

#include <math.h>
#include <string.h>

#define ENTRY_HEIGHT 34.0F
#define ARROW_WIDTH  84.0F
#define MORE_WIDTH   84.0F
#define ENTRIES_MAX  12U    /* most entries in the list of faults */
#define LISTING_BAND 120.0F /* least height per partition side for a list of faults */
#define MARKED_MAX   3U     /* most nodes that get a badge for their links to one client */

static uint32_t size_of(const uint64_t *hosts)
{
    return bitset_count(hosts, BITSET_WORDS_HOSTS);
}

/* --- the entries --- */

/* Fills in the hosts at the two ends of a link fault, and returns whether any remain. For a cut, it omits hosts that
 * are on no partition side with a host of the opposite end, since the drawn partition already shows that. */
static bool find_ends(const Bands *self, FaultEntry *entry)
{
    const uint64_t *all[] = {entry->rule->from, entry->rule->to};
    uint64_t sides[2][BITSET_WORDS_HOSTS] = {{0}};
    uint32_t hosts = self->model->hosts.count;
    for (uint32_t turn = 0; turn < 4; turn++) {
        uint32_t end = turn % 2;
        for (uint32_t host = 0; host < hosts; host++) {
            if (!bitset_has(all[end], host) || !bitset_has(self->hosts, host)) continue;
            uint16_t side = rule_cuts(entry->rule) ? self->side_of[host] : 0;
            if (side == INDEX_NONE ||
                (bands_member(self, host) && bands_member(self, host)->is_removed))
                continue;
            if (turn < 2) bitset_add(sides[end], side);
            else if (bitset_has(sides[1 - end], side)) bitset_add(entry->ends[end], host);
        }
    }
    return size_of(entry->ends[0]) > 0;
}

const Member *bands_whole_zone(const Bands *self, const uint64_t *hosts)
{
    const Member *first = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->members.count; i++) {
        const Member *member = &self->members.items[i];
        if (!bitset_has(hosts, member->look.host)) continue;
        if (!first) first = member;
        if (member->zone != first->zone || member->side != 0) return NULL;
        count++;
    }
    return first && count == self->sides.items[0].in_zone[first->zone] ? first : NULL;
}

/* Marks the nodes at one end of a link fault as the ones that the figure blames for it. It does not if that end has at
 * least twice as many hosts as the opposite end, or is a large whole zone. */
static void mark_end(Bands *self, const FaultEntry *entry, uint32_t end)
{
    uint32_t size = fault_end_size(entry, end), other = fault_end_size(entry, 1 - end);
    bool faces_node = bands_member(self, bitset_next(entry->ends[1 - end], HOSTS_MAX, 0)) != NULL;
    if (size >= 2 * other && (faces_node || size > MARKED_MAX)) return;
    if (size > BAND_FEW && bands_whole_zone(self, entry->ends[end])) return;
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        if (!bitset_has(entry->ends[end], member->look.host)) continue;
        member->is_singled_out = true;
        if (size <= MARKED_MAX && link_is_degraded(entry->rule)) member->slow_link = entry->rule;
    }
}

void bands_find_link_faults(Bands *self)
{
    const TraceState *state = &self->model->state;
    for (uint32_t i = 0; i < state->rules.count; i++) {
        FaultEntry entry = {.rule = &state->rules.items[i]};
        if (!find_ends(self, &entry)) continue;
        array_push(NULL, &self->faults, entry);
        mark_end(self, &entry, 0);
        mark_end(self, &entry, 1);
    }
}

/* Whether `host`, with this text, can join an entry in the list of faults. Key counts of different restarts cannot. */
static bool shares_entry(const Bands *self, const FaultEntry *entry, HostId host,
                         const FigureText *text)
{
    if (strcmp(entry->text.chars, text->chars) != 0) return false;
    const Member *first = bands_member(self, bitset_next(entry->ends[0], HOSTS_MAX, 0)),
                 *member = bands_member(self, host);
    return !first || !member || first->emptied == member->emptied ||
           strcmp(bands_keys_text(self, member).chars, text->chars) != 0;
}

static void add_condition(Bands *self, HostId host, Badge badge, FigureText text)
{
    uint32_t at = 0;
    if (text.chars[0] == '\0') return;
    while (at < self->faults.count && !shares_entry(self, &self->faults.items[at], host, &text))
        at++;
    if (at == self->faults.count)
        array_push(NULL, &self->faults, (FaultEntry){.badge = badge, .text = text});
    bitset_add(self->faults.items[at].ends[0], host);
}

/* Adds node conditions such as "frozen" to the fault list, unless the cluster is small enough to show them in place. */
static void add_conditions(Bands *self)
{
    uint64_t lost = 0;
    bool is_small = self->input->caption ? self->shards.count <= 4 && self->members.count <= 12
                                         : self->shards.count <= 3 && self->members.count <= 6;
    if (self->input->is_question ||
        (is_small && !figure_is_narrow(self->input) && !self->is_narrow))
        return;
    for (uint32_t i = 0; i < self->members.count; i++) lost += self->members.items[i].lost;
    FigureText loss = bands_text("%s write%s lost", count_text(lost).chars, plural_s(lost));
    for (uint32_t i = 0; i < self->members.count; i++) {
        const Member *member = &self->members.items[i];
        Remarks conditions = bands_conditions(self, member);
        for (uint32_t k = 0; k < conditions.count && !self->shards.items[member->shard].is_featured;
             k++)
            add_condition(self, member->look.host, member->look.badge,
                          conditions.items[k].forms[0]);
        if (self->sides.items[0].without_quorum == 1 && self->shards.count > BAND_FEW)
            add_condition(self, member->look.host, BADGE_LINK, bands_reach_text(self, member));
        add_condition(self, member->look.host,
                      bands_has_lost_keys(member) ? BADGE_LOSS : BADGE_NONE,
                      bands_keys_text(self, member));
        if (member->lost > 0) add_condition(self, member->look.host, BADGE_LOSS, loss);
    }
    for (uint32_t i = 0; i < self->members.count && self->shows_versions; i++) {
        const Member *member = &self->members.items[i];
        add_condition(self, member->look.host, BADGE_NONE, bands_version(self, member));
    }
}

/* Adds the lesson's keys and their values to the list below the nodes, since the nodes are too small to show keys. */
static void add_keys(Bands *self)
{
    TraceText key;
    for (uint32_t i = 0; figure_option(self->input, "key", i, &key); i++) {
        Member *owner = bands_member(self, self->holder[keyslot_of(key.chars, key.size)]);
        if (!owner) continue;
        KeyState state = watched_state(&self->input->index->watched, key, owner->look.host,
                                       self->model->state.seq);
        if (!state.exists) continue;
        owner->is_affected = true;
        add_condition(
            self, owner->look.host, BADGE_NONE,
            bands_text("%s = %s", figure_text(key).chars, figure_text(state.value).chars));
    }
}

static void find_words(const Bands *self, FaultEntry *entry)
{
    const NetRuleState *rule = entry->rule;
    Text text = {0};
    for (uint32_t end = 0; end < (rule ? 2U : 1U); end++) {
        names_of_hosts(&self->model->state, entry->ends[end],
                       size_of(entry->ends[end]) <= 3 && !self->is_narrow ? NAMES_SENTENCE
                                                                          : NAMES_LABEL,
                       &text);
        entry->names[end] = bands_text("%s", text_chars(&text));
        text_clear(&text);
    }
    if (!rule && !entry->badge && size_of(entry->ends[0]) > MARKED_MAX)
        entry->names[0] = bands_text("%s nodes", count_text(size_of(entry->ends[0])).chars);
    for (uint32_t end = 0;
         end < 2 && size_of(entry->ends[0]) + size_of(entry->ends[1]) >= size_of(self->hosts);
         end++) {
        if (rule && size_of(entry->ends[end]) > size_of(entry->ends[1 - end]))
            entry->names[end] = bands_text("all others");
    }
    if (rule && rule->port != PORT_ANY) {
        entry->text = bands_text("%s port closed%s", rule->port == PORT_BUS ? "bus" : "client",
                                 rule->only_new ? " to new connections" : "");
    } else if (rule && rule->cut) {
        entry->text = bands_text("%s", rule->oneway ? "cut one way" : "cut");
    } else if (rule) {
        entry->text = remark_on_link(rule).forms[self->is_narrow];
    }
    text_deinit(&text);
}

static TextStyle entry_style(const Bands *self)
{
    return (TextStyle){self->is_narrow ? TEXT_SIZE_DENSE : 20, WEIGHT_BOLD, .align = ALIGN_LEFT};
}

static float width_of(const Bands *self, const FigureText *text)
{
    return text->chars[0] ? diagram_text_width(self->diagram, entry_style(self), text->chars) + 10
                          : 0;
}

void bands_list_faults(Bands *self)
{
    if (self->is_overview || self->frame.h < LISTING_BAND * (float)self->band_count) return;
    add_conditions(self);
    add_keys(self);
    Point at = {0, 6};
    /* The list of faults gets no further line once a line begins at or below this y. */
    float bottom = self->frame.h < 400 ? 0 : self->band_count > 1 ? 46.0F : 86.0F;
    for (uint32_t i = 0; i < self->faults.count && i < ENTRIES_MAX; i++) {
        FaultEntry *entry = &self->faults.items[i];
        find_words(self, entry);
        float width = 12 + width_of(self, &entry->names[0]) + width_of(self, &entry->names[1]) +
                      (entry->rule    ? ARROW_WIDTH
                       : entry->badge ? 28.0F
                                      : 0.0F) +
                      width_of(self, &entry->text);
        float more = i + 1 < self->faults.count ? MORE_WIDTH : 0;
        if (at.x > 0 && at.x + width + more > self->frame.w) {
            if (at.y >= bottom) return;
            at = (Point){0, self->list_height + 6};
        }
        float room = self->frame.w - (at.y >= bottom ? more : 0);
        entry->rect =
            (Rect){at.x, at.y, fminf(width, room), width > room ? ENTRY_HEIGHT + 20 : ENTRY_HEIGHT};
        at.x += width + 8;
        self->list_height = rect_bottom(entry->rect);
    }
}

/* --- the list --- */

static void draw_entry(const Bands *self, const FaultEntry *entry, Rect rect)
{
    Diagram *diagram = self->diagram;
    TextStyle style = entry_style(self);
    Point at = {rect.x + 12, rect.y + ENTRY_HEIGHT / 2};
    Color color = entry->rule || entry->badge ? diagram->colors.danger_text : diagram->colors.text2;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "fault");
    draw_rect(&diagram->list, rect_inset(rect, 1, 1), 8, diagram->background,
              stroke_solid(color, 1.5F));
    if (entry->badge) {
        symbol_badge(diagram, entry->badge, (Point){at.x + 9, at.y}, 10);
        at.x += 28;
    }
    float arrow = 0;
    for (uint32_t end = 0; end < (entry->rule ? 2U : 1U); end++) {
        if (end == 1) arrow = at.x;
        at.x += (float)end * ARROW_WIDTH;
        style.width = rect_right(rect) - at.x - (entry->rule && end == 0 ? ARROW_WIDTH + 50 : 6);
        diagram_text(diagram, at, style, entry->names[end].chars);
        at.x += diagram_text_width(diagram, style, entry->names[end].chars) + 10;
    }
    style.color = color;
    style.width = rect.w - 18;
    diagram_text(diagram, rect.h > ENTRY_HEIGHT ? (Point){rect.x + 12, at.y + 23} : at, style,
                 entry->text.chars);
    if (entry->rule)
        bands_draw_faulty_link(self, entry->rule, (Point){arrow - 2, at.y},
                               (Point){arrow + ARROW_WIDTH - 8, at.y});
}

void bands_draw_faults(Bands *self)
{
    uint32_t listed = 0;
    for (uint32_t i = 0; i < self->faults.count && i < ENTRIES_MAX; i++) {
        const FaultEntry *entry = &self->faults.items[i];
        Rect rect = entry->rect;
        if (rect.w <= 0) continue;
        rect.x += self->frame.x;
        rect.y += rect_bottom(self->frame) - self->list_height;
        draw_entry(self, entry, rect);
        listed++;
    }
    if (listed == 0 || listed == self->faults.count) return;
    TextStyle style = {TEXT_SIZE_DENSE, .align = ALIGN_RIGHT,
                       .color = self->diagram->colors.danger_text,
                       .on = self->diagram->colors.stage};
    diagram_label(self->diagram,
                  (Point){rect_right(self->frame) - 4, rect_bottom(self->frame) - ENTRY_HEIGHT / 2},
                  style, "%u more", self->faults.count - listed);
}
