/* band_frame.c -- places each partition side's horizontal band, and draws its header, zones and wall; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/figures/cluster/zone_label.h"

#include <math.h>

#define BAR_LABEL_WIDTH 84.0F
#define SHARED_BODY     68.0F
#define VANTAGES_MAX    3U
#define ZONE_BADGES     10U /* in a larger zone that is down, nodes get no badges */

static float margin_of(const Bands *self)
{
    return self->is_narrow ? 10 : FIGURE_BLEED;
}

static TextStyle zone_style(const Bands *self)
{
    return (TextStyle){self->is_narrow ? TEXT_SIZE_DENSE : 20, WEIGHT_BOLD,
                       .width = self->is_narrow ? 64 : 130};
}

static FigureText label_of(const Bands *self, uint32_t zone)
{
    return zone_label(self->diagram, zone_style(self), self->zones, self->zone_count, zone);
}

/* --- places --- */

/* Whether to sort the slot bar by owner, not by slot: when shards are grouped or zoomed, or ranges are fragmented. */
bool bands_is_gathered(const Bands *self)
{
    uint32_t most =
        self->diagram->palette.by_position ? self->owning_shards + 2 : 3 * self->owning_shards;
    return self->owning_shards > 0 &&
           (self->detail == DETAIL_GROUPED || self->is_zoomed || self->range_count > most);
}

void bands_set_margins(Bands *self)
{
    bool has_zones = self->rows == ROWS_ZONES;
    float gutter = !self->is_narrow && (has_zones || bands_is_gathered(self)) ? BAR_LABEL_WIDTH : 0;
    for (uint32_t i = 0; has_zones && i < self->zone_count; i++)
        gutter = fmaxf(gutter, ceilf(diagram_text_width(self->diagram, zone_style(self),
                                                        label_of(self, i).chars)) +
                                   10);
    self->left = self->frame.x + margin_of(self) + gutter;
    self->right = rect_right(self->frame) - margin_of(self);
    if (has_zones && self->faults.count > 0 && self->faults.items[0].rule && !self->is_narrow)
        self->right -= 44;
}

static float bar_height(const Bands *self, const Band *band)
{
    bool has_clients = false;
    for (uint32_t i = 0; i < self->band_count; i++)
        has_clients |= band_has_client(&self->bands[i]) && self->bands[i].side_count > 0;
    if (!self->has_bar || band->is_folded || (band != self->bands && band->vantages.count == 0))
        return 0;
    if (self->crowding == CROWDING_MOST) return 10;
    if (!band_has_client(band) && (has_clients || band != self->bands)) return 14;
    if (self->crowding == CROWDING_SOME || self->band_count == BANDS_MAX) return 24;
    return self->band_count > 1 ? 30.0F : 38.0F;
}

/* Places the header and the slot bars above the nodes of one partition side, and returns their height. */
static float place_head(const Bands *self, Band *band, float top)
{
    Rect room = {self->frame.x + margin_of(self), top, self->frame.w - 2 * margin_of(self),
                 INFINITY};
    bool is_first = band == self->bands && self->has_bar,
         is_roomy = self->crowding == CROWDING_NONE;
    bool is_least = self->crowding == CROWDING_MOST, is_gathered = bands_is_gathered(self);
    uint32_t bars = band->vantages.count < VANTAGES_MAX ? band->vantages.count : VANTAGES_MAX;
    float header = self->band_count > 1 || self->is_narrow ? 42 : 54;
    if (!is_roomy || self->band_count == BANDS_MAX)
        header = is_least && !band_has_client(band) ? 30 : 36;
    band->header = rect_take_top(&room, band->is_folded ? BAND_FOLDED : header);
    band->second_line =
        rect_take_top(&room, self->is_narrow && band_has_client(band) && !is_least ? 36 : 0);
    room.x = self->left;
    room.w = self->right - self->left;
    band->other_bars =
        rect_take_top(&room, bars > 1 && is_roomy ? (float)(bars - 1) * BAND_OTHER_BAR : 0);
    band->strip = rect_take_top(&room, is_first && !is_least ? self->strip_height : 0);
    band->line = rect_take_top(
        &room,
        is_first && is_gathered && is_roomy && (!self->is_narrow || self->is_zoomed) ? 20 : 0);
    bool has_axis =
        self->is_zoomed || (!is_gathered && self->detail != DETAIL_FULL && band->strip.h <= 0);
    band->axis = rect_take_top(&room, is_first && is_roomy && has_axis ? 20 : 0);
    band->bar = rect_take_top(&room, bar_height(self, band));
    return room.y - top;
}

bool bands_place(Bands *self)
{
    Rect room = self->frame;
    float gap = self->crowding == CROWDING_MOST ? 18 : 24, needs = 0, weights = 0;
    float steps =
        self->handover.to && self->band_count == 1 && self->crowding == CROWDING_NONE ? 60 : 0;
    room.h -= self->list_height;
    float spare = room.h + gap - steps;
    for (Band *band = self->bands; band < self->bands + self->band_count; band++) {
        if (band->side_count != 1) {
            band->body_need = band->side_count > 0 ? SHARED_BODY : 10;
            band->weight = band->side_count > 0 ? self->bands[0].weight / 2 : 0;
        }
        spare -= place_head(self, band, 0) + band->body_need + gap;
        needs += band->body_need;
        weights += band->weight;
    }
    /* Reserve a row for the legend only in a partition; otherwise it uses the room left below the nodes. Until the
     * headers have to shrink, the nodes of three sides shrink for it. */
    bool has_key =
        self->band_count > 1 && self->detail != DETAIL_GROUPED && !self->is_overview &&
        !self->is_narrow &&
        (spare >= BAND_KEY_HEIGHT || (self->band_count == BANDS_MAX &&
                                      self->crowding == CROWDING_NONE && self->list_height <= 0));
    self->key =
        rect_inset(rect_take_bottom(&room, has_key ? BAND_KEY_HEIGHT : 0), margin_of(self), 0);
    spare -= self->key.h;
    for (uint32_t i = 0; i < self->band_count; i++) {
        Band *band = &self->bands[self->is_inverted ? 1 - i : i];
        float head = place_head(self, band, room.y);
        float body = band->body_need +
                     spare * (spare < 0 ? band->body_need / needs : band->weight / weights);
        band->body =
            (Rect){self->left, room.y + head, self->right - self->left, floorf(fmaxf(body, 4))};
        band->rect = (Rect){room.x, room.y, room.w, head + band->body.h + steps};
        if (band->is_folded) band->body = rect_take_right(&band->header, band->header.w / 2);
        room.y += band->rect.h + gap;
    }
    self->steps = (Rect){self->bands[0].header.x, rect_bottom(self->bands[0].body),
                         self->bands[0].header.w, steps};
    return spare >= 0;
}

/* --- headers --- */

/* Writes three wordings, longest first, of the title of a partition side, such as "15 nodes, cut off". */
static void find_titles(const Bands *self, const Band *band, FigureText titles[3])
{
    uint32_t nodes = 0, down = 0;
    for (uint32_t i = band->first_side; i < band->first_side + band->side_count; i++) {
        nodes += self->sides.items[i].nodes - self->sides.items[i].removed;
        down += self->sides.items[i].down;
    }
    FigureText count = bands_text("%s node%s", count_text(nodes).chars, plural_s(nodes));
    if (band->side_count == 0) {
        titles[0] = titles[1] = bands_text("Cut off from every node");
        titles[2] = bands_text("Cut off");
    } else if (band->side_count > 1) {
        titles[0] = bands_text("%s on %u more sides, cut off from each other", count.chars,
                               band->side_count);
        titles[1] = bands_text("%s on %u more sides", count.chars, band->side_count);
        titles[2] = bands_text("%u more sides", band->side_count);
    } else {
        bool is_first = band == self->bands,
             is_cut_off = !is_first && !self->has_two_majorities &&
                          bands_voters(self, self->sides.items).has_quorum;
        FigureText state = bands_text("%s", is_cut_off ? ", cut off" : "");
        if (down > 0) state = bands_text("%s, %s down", state.chars, count_text(down).chars);
        const BandSide *side = &self->sides.items[band->first_side];
        if (side->removed > 0) state = bands_text("%s; %u removed", state.chars, side->removed);
        if (side->rolled > 0) state = bands_text("%s, %u restarted", state.chars, side->rolled);
        bool has_name = is_first && self->name.chars[0];
        titles[0] = bands_text("%s%s%s%s", has_name ? self->name.chars : "", has_name ? ": " : "",
                               bands_side_name(self, side).chars, state.chars);
        titles[1] = bands_text("%s%s", has_name ? self->name.chars : count.chars, state.chars);
        titles[2] = has_name ? self->name : count;
    }
}

/* Draws the first of two texts that fits at the left of *room, and takes its width. Sets *symbol to the centre for a
 * symbol in front of it. Returns false if neither fits. */
static bool put_summary(const Bands *self, Rect *room, const FigureText texts[2], Point *symbol)
{
    TextStyle style = {18, WEIGHT_BOLD, .color = self->diagram->colors.danger_text};
    const char *text = bands_fitting(self->diagram, style, room->w - 34, texts, 2);
    if (text[0] == '\0') return false;
    *symbol = (Point){room->x + 11, rect_center(*room).y};
    diagram_label(self->diagram, (Point){room->x + 26, symbol->y}, style, "%s", text);
    rect_take_left(room, 40 + diagram_text_width(self->diagram, style, text));
    return true;
}

/* Counts the voters of a partition side that refuse requests. *common is the recorded reason that they share, with the
 * latest time among them, or no reason. */
static uint32_t count_refusals(const Bands *self, uint32_t side, Reason *common)
{
    uint32_t count = 0;
    for (const Member *member = self->members.items;
         member < self->members.items + self->members.count; member++) {
        if (member->side != side || !member->is_refusing || !bands_is_voter(self, member)) continue;
        Reason own = bands_reason(self, member, DECISION_STATE);
        if (own.id == REASON_STARTING) own.id = REASON_REJOIN_DELAY; /* both have the same text */
        if (count++ == 0) *common = own;
        if (own.id != common->id) common->id = REASON_NONE;
        if (own.peer != common->peer) common->peer = NODE_NONE;
        if (own.at > common->at) common->at = own.at;
    }
    return count;
}

/* Says why the voters of a partition side refuse requests, since small nodes have no room for that. If there are many
 * and all refuse, this replaces the badge on each. */
static void draw_refusal(Bands *self, uint32_t side, Rect *room)
{
    Reason common = {0};
    Point symbol;
    uint32_t count = count_refusals(self, side, &common), failed = 0;
    bool are_all = count > BAND_FEW && count == self->sides.items[side].owners;
    FigureText why = bands_refusal_text(self, common),
               texts[2] = {{""}, bands_text("%s", are_all ? "all refuse" : "")};
    if (common.id == REASON_REJOIN_DELAY) why = bands_text("the last %s", why.chars);
    /* A node records only one of the failed owners as its reason. */
    for (uint32_t i = 0; i < self->owning_shards && side == 0; i++)
        failed += self->shards.items[i].members->flag == FLAG_FAIL;
    if (common.id == REASON_FAILED_OWNER && failed > 1)
        why = bands_text("%u primaries are FAIL", failed);
    bool is_said =
        common.id == REASON_MINORITY &&
        bands_voters(self, &self->sides.items[side]).has_quorum; /* by the voters' label */
    if (count > 1 && why.chars[0] && !is_said) {
        if (!are_all) texts[1] = bands_text("%s voters refuse", count_text(count).chars);
        texts[0] = bands_text("%s: %s", texts[1].chars, why.chars);
    }
    if (!put_summary(self, room, texts, &symbol)) return;
    symbol_badge(self->diagram, BADGE_REFUSING, symbol, 9);
    for (uint32_t i = 0; i < self->members.count && are_all && self->detail != DETAIL_GROUPED;
         i++) {
        Member *member = &self->members.items[i];
        if (member->side != side) continue;
        member->is_refusing = false;
        member->look.hides_badge = member->look.badge == BADGE_REFUSING;
    }
}

/* Says how many writes are at risk on all nodes of a partition side, if one of them is ringed. */
static void draw_ringed_writes(const Bands *self, uint32_t side, Rect *room)
{
    uint64_t count = 0;
    bool has_ring = false;
    Point symbol;
    for (const Member *member = self->members.items;
         member < self->members.items + self->members.count; member++) {
        if (member->side != side) continue;
        has_ring |= bands_rings_writes(self, member);
        count += member->at_risk;
    }
    FigureText texts[] = {
        bands_text("%s write%s at risk", count_text(count).chars, plural_s(count)),
        bands_text("%s at risk", count_text(count).chars)};
    if (has_ring && put_summary(self, room, texts, &symbol))
        draw_disc(&self->diagram->list, symbol, 8, COLOR_NONE,
                  stroke_solid(self->diagram->colors.danger_text, 3));
}

static void draw_header(Bands *self, const Band *band)
{
    Rect room = band->header;
    FigureText titles[3];
    TextStyle style = {self->is_narrow ? 18 : 24, WEIGHT_BOLD, .align = ALIGN_LEFT};
    bool shares_line = band->vantages.count > 0 && band->second_line.h <= 0 && !self->is_overview &&
                       !band->is_folded && (!self->is_narrow || band_has_client(band));
    float width = room.w * (shares_line ? 0.34F : band->side_count == 1 ? 0.6F : 1);
    find_titles(self, band, titles);
    const char *title = bands_fitting(self->diagram, style, width, titles, 2);
    if (title[0] == '\0') title = titles[2].chars;
    diagram_label(self->diagram, (Point){room.x, rect_center(room).y}, style, "%s", title);
    rect_take_left(&room, diagram_text_width(self->diagram, style, title) + 14);
    Rect ballot = room;
    if (shares_line) ballot.w -= 330;
    if (band->side_count == 1) {
        rect_take_left(&ballot,
                       bands_draw_voters(self, &self->sides.items[band->first_side], ballot) + 10);
        if (self->detail != DETAIL_FULL) draw_refusal(self, band->first_side, &ballot);
        if (self->detail == DETAIL_NAMED) draw_ringed_writes(self, band->first_side, &ballot);
        rect_take_left(&room, ballot.x - room.x);
    }
    if (!shares_line && band->second_line.h <= 0) return;
    uint32_t shown = (uint32_t)(band->other_bars.h / BAND_OTHER_BAR), others = 0;
    for (uint32_t i = shown + 1; i < band->vantages.count; i++)
        others += band->vantages.items[i].client_count;
    vantage_draw(self->diagram, self->input, &band->vantages.items[shown], others,
                 shares_line ? room : band->second_line);
}

/* --- zones and partitions --- */

typedef struct ZoneCount {
    uint32_t nodes, voters, down, frozen, powered;
} ZoneCount;

static bool is_in_row(const Bands *self, const Member *member, const Band *band, uint32_t zone)
{
    return member->zone == zone && &self->bands[member->band] == band;
}

static ZoneCount count_zone(const Bands *self, const Band *band, uint32_t zone)
{
    ZoneCount count = {0};
    for (uint32_t i = 0; i < self->members.count; i++) {
        const Member *member = &self->members.items[i];
        if (!is_in_row(self, member, band, zone)) continue;
        count.nodes++;
        count.voters += bands_is_voter(self, member);
        count.down += member->look.is_down && member->is_silent;
        count.frozen += member->look.is_frozen;
        count.powered += !(bands_process(self, member)->observed.condition & CONDITION_NO_POWER);
    }
    return count;
}

static void draw_zone(Bands *self, const Band *band, uint32_t zone)
{
    Diagram *diagram = self->diagram;
    const Theme *colors = &diagram->colors;
    ZoneCount count = count_zone(self, band, zone);
    bool is_down = count.down == count.nodes || count.frozen == count.nodes;
    Rect rect =
        rect_inset((Rect){band->rect.x, band->rows[zone].y, band->rect.w, band->rows[zone].h},
                   margin_of(self) / 2, 1.5F);
    TextStyle style = zone_style(self);
    style.on = is_down ? colors->danger_bg : color_mix(diagram->background, colors->raised, 0.6F);
    style.color = is_down ? colors->danger_text : COLOR_NONE;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, self->zones[zone]);
    draw_rect(&diagram->list, rect, 8, style.on, stroke_solid(style.color, 2));
    TextStyle small = {TEXT_SIZE_DENSE, .color = colors->text2, .on = style.on};
    FigureText notes[2] = {bands_text("%u voter%s", count.voters, plural_s(count.voters))};
    if (is_down) {
        notes[0] = bands_text("%s", count.frozen > 0    ? "all frozen"
                                    : count.powered > 0 ? "all down"
                                                        : "no power");
        notes[1] = bands_text("%s", count.frozen > 0 ? "frozen" : "down");
    }
    const char *note =
        rect.h >= 52 && (is_down || self->sides.count == 1)
            ? bands_fitting(self->diagram, small, self->left - band->header.x - 4, notes, 2)
            : "";
    Point at = {band->header.x, rect_center(rect).y - (note[0] ? 12.0F : 0.0F)};
    diagram_text(diagram, at, style, label_of(self, zone).chars);
    diagram_text(diagram, (Point){at.x, at.y + 25}, small, note);
    if (!is_down || note[0] == '\0' || count.nodes <= ZONE_BADGES || self->detail == DETAIL_GROUPED)
        return;
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        member->look.hides_badge |= is_in_row(self, member, band, zone);
    }
}

/* Shortens a partition's brick wall at its right end, and draws the first of `texts` that fits into the gap. */
static void draw_opening(const Bands *self, Rect *bricks, const FigureText texts[2])
{
    TextStyle style = {TEXT_SIZE_DENSE, WEIGHT_SEMIBOLD, .align = ALIGN_CENTER,
                       .on = self->diagram->colors.stage};
    const char *text = bands_fitting(self->diagram, style, bricks->w * 0.55F, texts, 2);
    if (text[0] == '\0') return;
    Rect gap = rect_take_right(bricks, diagram_text_width(self->diagram, style, text) + 24);
    diagram_label(self->diagram, rect_center(gap), style, "%s", text);
}

/* Draws the brick wall that separates this side of a partition from the previous side. */
static void draw_partition(const Bands *self, const Band *band)
{
    const Band *above = self->is_inverted ? band : band - 1,
               *below = self->is_inverted ? band - 1 : band;
    const TraceState *state = &self->model->state;
    float top = rect_bottom(above->rect);
    Rect bricks = {below->rect.x, top + 2, below->rect.w, below->rect.y - top - 4};
    if (band->side_count == 1) {
        HostId upper = self->sides.items[above->first_side].first,
               lower = self->sides.items[below->first_side].first;
        bool down = state_reachable(state, upper, lower), up = state_reachable(state, lower, upper);
        if (down != up) {
            draw_opening(self, &bricks,
                         (FigureText[]){bands_text("one-way cut: packets pass only %s",
                                                   down ? "downwards" : "upwards"),
                                        {"one way only"}});
            Point at = rect_center(rect_take_right(&bricks, 28));
            float reach = (down ? 1.0F : -1.0F) * (bricks.h / 2 + 5);
            diagram_arrow(self->diagram, 0,
                          (Point[]){{at.x + 6, at.y - reach}, {at.x + 6, at.y + reach}}, 2,
                          (ArrowStyle){.width = 4});
        }
        if (self->crossing != HOST_NONE && band->first_side == 1)
            draw_opening(self, &bricks,
                         (FigureText[]){bands_text("%s reaches both sides",
                                                   state->hosts.items[self->crossing].name),
                                        {""}});
    }
    diagram_partition(self->diagram, bricks);
}

void bands_draw_frames(Bands *self)
{
    Diagram *diagram = self->diagram;
    for (const Band *band = self->bands; band < self->bands + self->band_count; band++) {
        diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "band")->state = band->side_count;
        draw_rect(&diagram->list, band->rect, 12, diagram->background,
                  stroke_solid(diagram->colors.line, 1));
        if (band != self->bands) draw_partition(self, band);
        draw_header(self, band);
        for (uint32_t zone = 0; self->rows == ROWS_ZONES && zone < self->zone_count; zone++) {
            if (band->rows[zone].h > 0) draw_zone(self, band, zone);
        }
    }
}
