/* band_voters.c -- counts the voters on each side of a partition, and how many each voter reaches; see bands.h. */
#include "viz/figures/cluster/bands.h"

bool bands_is_voter(const Bands *self, const Member *member)
{
    return member->look.role == NODE_OWNS_SLOTS && !member->is_replaced &&
           sides_is_responsive(bands_process(self, member));
}

/* Counts the voters on a partition side as one of its nodes sees them, plus promoted nodes unknown to that node. */
VoterCount bands_voters(const Bands *self, const BandSide *side)
{
    if (side->observer == HOST_NONE || self->model->is_belief) return (VoterCount){0};
    VoterCount count = sides_count_voters(&self->model->state, self->side_of, side->observer);
    if (count.all == 0 || count.present >= side->owners) return count;
    count.present = (uint16_t)side->owners;
    if (count.all < self->owning_shards) count.all = (uint16_t)self->owning_shards;
    count.has_quorum = count.present >= sides_quorum(count.all);
    return count;
}

void bands_find_reach(Bands *self)
{
    const Model *model = self->model;
    uint64_t running[BITSET_WORDS_HOSTS] = {0};
    if (self->faults.count == 0 || self->input->is_question) return;
    VoterCount voters = bands_voters(self, self->sides.items);
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const Member *member = bands_member(self, host);
        /* Also count running voters that a lesson leaves out of its figure. */
        if (member ? bands_is_voter(self, member)
                   : !figure_has_actor(self->input, (HostId)host) &&
                         figure_is_voter(model, (HostId)host) &&
                         sides_is_responsive(&model->state.hosts.items[host]))
            bitset_add(running, host);
    }
    for (uint32_t i = 0; i < self->members.count && voters.has_quorum; i++) {
        Member *member = &self->members.items[i];
        if (member->side > 0 || !bands_is_voter(self, member)) continue;
        member->reached = sides_count_reached(&model->state, member->look.host, running);
        member->lacks_quorum = member->reached < sides_quorum(voters.all);
        self->sides.items[0].without_quorum += member->lacks_quorum;
        member->is_singled_out |= member->lacks_quorum;
    }
}

FigureText bands_reach_text(const Bands *self, const Member *member)
{
    if (!member->lacks_quorum) return (FigureText){""};
    return bands_text("reaches %u of %u voters", member->reached,
                      bands_voters(self, self->sides.items).all);
}

/* Returns a text such as "3 of 5 voters up, but 2 reach no majority". */
static FigureText despite_voters(const BandSide *side, VoterCount voters, FigureText problem)
{
    return bands_text("%s of %s voters up, but %s",
                      count_text(voters.present + side->without_quorum).chars,
                      count_text(voters.all).chars, problem.chars);
}

/* Writes three wordings of the count of voters, from the longest to the shortest. */
static void find_texts(const BandSide *side, VoterCount voters, FigureText texts[3])
{
    const char *verdict = voters.has_quorum ? "a majority" : "no majority";
    FigureText tally =
        bands_text("%s of %s", count_text(voters.present).chars, count_text(voters.all).chars);
    texts[0] = bands_text("%s voters: %s", tally.chars, verdict);
    texts[1] = bands_text("%s: %s", tally.chars, verdict);
    texts[2] = bands_text("%s", verdict);
    if (side->without_quorum > 0) {
        texts[1] = texts[2] = bands_text("%u reach%s no majority", side->without_quorum,
                                         side->without_quorum == 1 ? "es" : "");
        texts[0] = despite_voters(side, voters, texts[1]);
    } else if (side->replaced > 0 && !voters.has_quorum) { /* after failovers on another side */
        texts[1] =
            bands_text("%u primar%s replaced", side->replaced, side->replaced == 1 ? "y" : "ies");
        texts[0] = bands_text("%s; %s", verdict, texts[1].chars);
    } else if (side->has_contest_loser && !voters.has_quorum) { /* it wrongly counts itself */
        texts[0] = texts[1] = texts[2];
    }
}

/* Counts the primaries of a side, even replaced ones, that refuse requests for this recorded reason. Those that lack a
 * quorum because of link faults are counted elsewhere. */
static uint32_t count_refusing(const Bands *self, const BandSide *side, ReasonId reason)
{
    uint32_t count = 0;
    for (const Member *member = self->members.items;
         member < self->members.items + self->members.count; member++)
        count += &self->sides.items[member->side] == side && !member->lacks_quorum &&
                 bands_reason(self, member, DECISION_STATE).id == reason &&
                 member->look.role == NODE_OWNS_SLOTS &&
                 sides_is_responsive(bands_process(self, member));
    return count;
}

/* When a link or a node returns, the voters need some time to notice. The texts must not deny what they count until
 * then. Returns whether the side is drawn as having a majority. */
static bool apply_own_counts(const Bands *self, const BandSide *side, VoterCount voters,
                             FigureText texts[3])
{
    uint32_t count = count_refusing(self, side, REASON_MINORITY);
    if (count > 0) {
        texts[1] = texts[2] =
            bands_text("%s see%s no majority", count_text(count).chars, count == 1 ? "s" : "");
        texts[0] = despite_voters(side, voters, texts[1]);
    } else if (side->without_quorum == 0 && count_refusing(self, side, REASON_REJOIN_DELAY) > 0) {
        texts[1] = texts[2] = bands_text("majority regained");
        texts[0] = bands_text("%s of %s voters: %s", count_text(voters.present).chars,
                              count_text(voters.all).chars, texts[1].chars);
    }
    return count == 0;
}

float bands_draw_voters(const Bands *self, const BandSide *side, Rect room)
{
    Diagram *diagram = self->diagram;
    VoterCount voters = bands_voters(self, side);
    FigureText texts[3];
    if (voters.all == 0 || figure_lists(self->input, "hide", "quorum")) return 0;
    if (side->without_quorum > 0) {
        voters.present = (uint16_t)(voters.present - side->without_quorum);
        voters.has_quorum = voters.present >= sides_quorum(voters.all);
    }
    find_texts(side, voters, texts);
    if (self->has_two_majorities && voters.has_quorum)
        texts[0] = bands_text("a majority by its own table");
    if (voters.has_quorum && !self->input->is_question)
        voters.has_quorum = apply_own_counts(self, side, voters, texts);
    TextStyle style = {self->is_narrow ? TEXT_SIZE_DENSE : 18, WEIGHT_SEMIBOLD,
                       .align = ALIGN_CENTER};
    const char *text = bands_fitting(self->diagram, style, room.w - 18, texts, ARRAY_LENGTH(texts));
    if (text[0] == '\0') return 0;
    Rect rect = {room.x, rect_center(room).y - 13, diagram_text_width(diagram, style, text) + 18,
                 26};
    if (voters.has_quorum) style.on = color_mix(diagram->background, diagram->colors.text, 0.12F);
    else style.color = diagram->colors.danger_text;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "voters");
    draw_rect(&diagram->list, rect, 6, style.on, stroke_dashed(style.color, 1.5F, 5, 4));
    diagram_text(diagram, rect_center(rect), style, text);
    return rect.w;
}
