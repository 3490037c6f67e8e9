/* band_frame.c -- draws the background, the name and the zones of each side, and the walls between; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/figure.h"
#include "viz/figures/cluster/describe.h"

#include <stdio.h>
#include <string.h>

/* --- titles --- */

static FigureText nodes_text(const BandSide *side)
{
    return bands_count(side->nodes - side->removed, "node");
}

/* Returns a text such as "zones b and c" if a side of a partition consists of whole zones, else "". */
static FigureText zones_text(const Bands *self, const BandSide *side)
{
    const char *zones[BAND_ROWS_MAX];
    uint32_t count = 0;
    bool are_whole = self->sides.count > 1;
    for (uint32_t zone = 0; zone < self->zone_count; zone++) {
        if (side->in_zone[zone] == 0) continue;
        zones[count++] = self->zones[zone];
        for (uint32_t i = 0; i < self->sides.count && are_whole; i++)
            are_whole = self->zones[zone][0] &&
                        (&self->sides.items[i] == side || self->sides.items[i].in_zone[zone] == 0);
    }
    if (!are_whole || count == 0) return (FigureText){""};
    if (count > 2) return bands_text("%u zones", count);
    bool is_short = false;
    for (uint32_t zone = 0; zone < self->zone_count; zone++)
        is_short |= strlen(self->zones[zone]) <= 2;
    return count == 1 ? bands_text("%s%s", is_short ? "zone " : "", zones[0])
                      : bands_text("%s%s and %s", is_short ? "zones " : "", zones[0], zones[1]);
}

/* Returns the voters of a side if its header is about them, and otherwise a count of 0. */
static VoterCount shown_voters(const Bands *self, const Band *band)
{
    VoterCount voters = bands_voters(self, &self->sides.items[band->first_side]);
    bool matters =
        self->sides.count > 1 || !voters.has_quorum || figure_lists(self->input, "show", "voters");
    return matters && !figure_lists(self->input, "hide", "quorum") ? voters : (VoterCount){0};
}

static FigureText title_of(const Bands *self, const Band *band)
{
    if (band->side_count == 0) return bands_text("Cut off");
    if (band->side_count > 1) return bands_text("%u more sides", band->side_count);
    if (band == self->bands && self->name.chars[0]) return self->name;
    VoterCount voters = shown_voters(self, band);
    if (voters.all == 0)
        return self->sides.count > 1 || self->is_grouped || !band->has_clients
                   ? nodes_text(&self->sides.items[band->first_side])
                   : (FigureText){""};
    if (voters.has_quorum) return bands_text("Majority");
    if (band == self->bands || self->has_no_majority) return bands_text("No majority");
    return bands_text(band->has_clients ? "Minority" : "Cut off");
}

static FigureText subtitle_of(const Bands *self, const Band *band)
{
    if (band->side_count != 1)
        return bands_text("%s", band->side_count == 0 ? "from every node" : "");
    const BandSide *side = &self->sides.items[band->first_side];
    FigureText zones = zones_text(self, side);
    VoterCount voters = shown_voters(self, band);
    if (voters.has_quorum && band != self->bands && !self->has_no_majority)
        return bands_text("by its own table");
    if (zones.chars[0]) return zones;
    if (voters.all > 0 && (voters.present < voters.all || self->sides.count == 1) &&
        (band == self->bands || (self->has_no_majority && voters.present == side->owners)))
        return bands_text("%s of %s primaries", count_text(voters.present).chars,
                          count_text(voters.all).chars);
    if (side->rolled > 0)
        return bands_text("%s restarted", bands_count(side->rolled, "node").chars);
    return voters.all > 0 && self->is_grouped ? nodes_text(side) : (FigureText){""};
}

void bands_draw_subtitles(Bands *self)
{
    for (Band *band = self->bands; band < self->bands + self->band_count; band++)
        bands_put(self, "title", &band->title,
                  (TextStyle){.size = self->is_narrow ? BAND_TEXT : 20},
                  &(Remark){TONE_MINOR, {subtitle_of(self, band)}});
}

/* --- zones and walls --- */

static void draw_zone(Bands *self, uint32_t zone)
{
    Diagram *diagram = self->diagram;
    const Band *band = self->bands;
    Rect row = {band->header.x - 8, band->rows[zone].y + 2, band->header.w + 16,
                band->rows[zone].h - 4};
    TextStyle style = {BAND_TEXT, WEIGHT_BOLD, .color = diagram->colors.text2,
                       .on = color_mix(diagram->background, diagram->colors.raised, 0.6F)};
    FigureText text = bands_zone_label(self, zone);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "zone row");
    draw_rect(&diagram->list, row, 8, style.on, STROKE_NONE);
    if (!bands_reserve_words(self, text.chars)) return;
    DiagramObject *label = diagram_object(diagram, OBJECT_LABEL, HOST_NONE, CLUSTER_ZONE);
    snprintf(label->value, sizeof(label->value), "%s", self->zones[zone]);
    label->bounds = rect_take_left(&row, self->left - row.x);
    diagram_text(diagram, (Point){band->header.x, rect_center(row).y}, style, text.chars);
}

/* Draws the wall above a band. What still passes is written into a gap at its left end. */
static void draw_wall(Bands *self, const Band *band)
{
    const TraceState *state = &self->model->state;
    float top = rect_bottom(band[-1].rect);
    Rect bricks = rect_inset((Rect){band->rect.x, top, band->rect.w, band->rect.y - top}, 0,
                             self->is_tight ? 2 : 4);
    Rect gap = {band->header.x, bricks.y, bricks.w - 160, bricks.h};
    TextStyle style = {BAND_TEXT, .weight = WEIGHT_SEMIBOLD};
    if (band->side_count == 1) {
        HostId upper = self->sides.items[band[-1].first_side].first,
               lower = self->sides.items[band->first_side].first;
        bool down = state_reachable(state, upper, lower);
        if (down != state_reachable(state, lower, upper))
            bands_put(self, "wall", &gap, style,
                      &(Remark){TONE_PLAIN,
                                {bands_text("packets pass only %s", down ? "downwards" : "upwards"),
                                 {"one way only"}}});
        if (self->crossing != HOST_NONE && band->first_side == 1)
            bands_put(self, "wall", &gap, style,
                      &(Remark){TONE_MINOR,
                                {bands_text("%s reaches both sides",
                                            state->hosts.items[self->crossing].name)}});
    }
    if (gap.x > band->header.x) rect_take_left(&bricks, gap.x - bricks.x);
    diagram_partition(self->diagram, bricks);
}

static void describe_band(const Bands *self, const Band *band)
{
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
    if (band->side_count > 1)
        description_add_text(&self->diagram->description, TOPIC_NETWORK, "There are %u more sides.",
                             band->side_count);
    if (band->side_count != 1) return;
    for (uint32_t host = 0; host < self->model->hosts.count; host++) {
        if (bitset_has(self->hosts, host) && self->side_of[host] == band->first_side)
            bitset_add(hosts, host);
    }
    if (self->sides.count > 1)
        cluster_describe_side(self->diagram, self->model, hosts, band->first_side, false);
    VoterCount voters = shown_voters(self, band);
    bool is_alone = self->sides.count == 1 && !self->name.chars[0];
    if (voters.all > 0)
        cluster_describe_quorum(self->diagram, self->model,
                                is_alone ? HOST_NONE : self->sides.items[band->first_side].first,
                                voters.present, voters.all);
}

void bands_draw_frames(Bands *self)
{
    Diagram *diagram = self->diagram;
    TextStyle style = {self->is_narrow ? 20 : 24, .weight = WEIGHT_BOLD};
    for (Band *band = self->bands; band < self->bands + self->band_count; band++) {
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "band")->state = band->side_count;
        draw_rect(&diagram->list, band->rect, 12, diagram->background, STROKE_NONE);
        bands_put(self, "title", &band->title, style,
                  &(Remark){TONE_PLAIN, {title_of(self, band)}});
        describe_band(self, band);
        if (band != self->bands) draw_wall(self, band);
    }
    for (uint32_t zone = 0; self->has_zone_rows && zone < self->zone_count; zone++)
        if (self->bands->rows[zone].h > 0) draw_zone(self, zone);
}
