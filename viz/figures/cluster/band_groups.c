/* band_groups.c -- labels the groups of shards, so that nobody has to count marks; see bands.h. */
#include "viz/figures/cluster/bands.h"

/* What a label can say about a node, from the most to the least important. */
typedef enum Condition {
    PRIMARY_SILENT, /* stands for the next two, if both occur */
    PRIMARY_DOWN,
    PRIMARY_FROZEN,
    PRIMARY_CUT_OFF,
    PRIMARY_SUSPECTED,
    PRIMARY_FAILED,
    REPLICA_NOT_ELECTED,
    REPLICA_WAITING,
    PRIMARY_NEW,
    PRIMARY_DEMOTED,
    PRIMARY_OLD,
    REPLICA_DOWN,
    REPLICA_CUT_OFF,
    CONDITION_KINDS
} Condition;

static const struct {
    const char *one, *many, *brief;
} phrases[CONDITION_KINDS] = {
    {"primary does not answer", "primaries do not answer", "not answering"},
    {"primary is down", "primaries are down", "down"},
    {"primary is frozen", "primaries are frozen", "frozen"},
    {"primary is cut off", "primaries are cut off", "cut off"},
    {"primary is suspected", "primaries are suspected", "suspected"},
    {"primary is marked FAIL", "primaries are marked FAIL", "marked FAIL"},
    {"replica is not yet elected", "replicas are not yet elected", "not yet elected"},
    {"replica waits", "replicas wait", "waiting"},
    {"new primary", "new primaries", "promoted"},
    {"primary is now a replica", "primaries are now replicas", "demoted"},
    {"old primary", "old primaries", "replaced"},
    {"replica is down", "replicas are down", "down"},
    {"replica is cut off", "replicas are cut off", "cut off"}};

static Condition condition_of(const Bands *self, const Member *member)
{
    const Member *owner = self->shards.items[member->shard].members;
    if (member->is_replaced) return member->is_rival ? CONDITION_KINDS : PRIMARY_OLD;
    if (member == owner) {
        if (member->is_silent) return member->look.is_down ? PRIMARY_DOWN : PRIMARY_FROZEN;
        if (member->flag) return member->flag == FLAG_FAIL ? PRIMARY_FAILED : PRIMARY_SUSPECTED;
        if (member->side > 0) return PRIMARY_CUT_OFF;
        return member->predecessor != HOST_NONE || member->was_replica ? PRIMARY_NEW
                                                                       : CONDITION_KINDS;
    }
    if (member->look.is_down) return member->is_silent ? REPLICA_DOWN : CONDITION_KINDS;
    if (member->side > 0) return REPLICA_CUT_OFF;
    bool is_due = owner->flag == FLAG_FAIL && !self->input->is_question;
    if (!member->is_silent && (owner->is_silent || owner->side > 0) &&
        bands_primary(self, member) == owner)
        return is_due ? REPLICA_NOT_ELECTED : REPLICA_WAITING;
    return member->was_replica ? CONDITION_KINDS : PRIMARY_DEMOTED;
}

/* Returns the label of a group on one side; it is empty if nothing is the matter with its nodes there. */
static Remark describe(const Bands *self, uint32_t band, ShardGroup group)
{
    uint32_t counts[CONDITION_KINDS + 1] = {0};
    for (const Member *member = self->members.items;
         member < self->members.items + self->members.count; member++)
        if (member->band == band && bands_column(self, member) == group)
            counts[condition_of(self, member)]++;
    /* While flags and failovers spread, the label says what holds for all, and so keeps its number. */
    uint32_t owners = counts[PRIMARY_CUT_OFF] + counts[PRIMARY_SUSPECTED] + counts[PRIMARY_FAILED];
    if (band > 0 && owners > 0 && counts[PRIMARY_CUT_OFF] + counts[PRIMARY_OLD] > 0)
        counts[PRIMARY_CUT_OFF] = owners + counts[PRIMARY_OLD];
    if (counts[PRIMARY_SUSPECTED] > 0) counts[PRIMARY_SUSPECTED] += counts[PRIMARY_FAILED];
    if (counts[REPLICA_WAITING] > 0) {
        counts[REPLICA_WAITING] += counts[REPLICA_NOT_ELECTED];
        counts[REPLICA_NOT_ELECTED] = 0;
    }
    if (counts[PRIMARY_DOWN] > 0 && counts[PRIMARY_FROZEN] > 0)
        counts[PRIMARY_SILENT] = counts[PRIMARY_DOWN] + counts[PRIMARY_FROZEN];
    Condition worst = PRIMARY_SILENT;
    while (worst < CONDITION_KINDS && counts[worst] == 0) worst++;
    if (worst == CONDITION_KINDS && band == 0 && counts[worst] == 0)
        return (Remark){TONE_HARM, {{"no replica on this side"}, {"no replica"}}};
    if (worst == CONDITION_KINDS) return (Remark){0};
    CountText count = count_text(counts[worst]);
    Tone tone = worst <= REPLICA_NOT_ELECTED ? TONE_HARM
                : worst == PRIMARY_OLD       ? TONE_MINOR
                                             : TONE_PLAIN;
    return (Remark){tone,
                    {bands_text("%s %s", count.chars,
                                counts[worst] == 1 ? phrases[worst].one : phrases[worst].many),
                     bands_text("%s %s", count.chars, phrases[worst].brief)}};
}

static void draw_group(Bands *self, uint32_t band, ShardGroup group)
{
    Diagram *diagram = self->diagram;
    const BandColumn *column = &self->columns[group];
    Rect body = self->bands[band].body,
         lane = {column->x, body.y + 3, column->width - 2, body.h - 5};
    bool is_affected = group == GROUP_AFFECTED;
    DiagramObject *object = diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "group");
    object->zoom = bands_zoom_of(self, column->shard);
    draw_rect(&diagram->list, lane, 4,
              color_alpha(diagram->colors.shard[HUE_AFFECTED], is_affected ? 0.08F : 0.01F),
              STROKE_NONE);

    Remark label = is_affected || (self->model->is_belief && group == GROUP_OTHERS)
                       ? describe(self, band, group)
                       : (Remark){0};
    if (band == 0 && !label.forms[0].chars[0]) {
        label = (Remark){TONE_MINOR,
                         {bands_count(column->shards, is_affected                 ? "affected shard"
                                                      : self->affected_shards > 0 ? "other shard"
                                                                                  : "shard"),
                          bands_count(column->shards, "shard")}};
        if (group == GROUP_SPARE)
            label = (Remark){TONE_MINOR, {bands_text("%s", bands_spare_word(self))}};
    }
    Rect line = {lane.x + 10, lane.y, lane.w - 12, self->label_height};
    TextStyle style = {self->is_narrow                  ? BAND_TEXT
                       : is_affected && !self->is_tight ? 26
                                                        : 22,
                       .weight = is_affected ? WEIGHT_BOLD : WEIGHT_MEDIUM};
    if (style.size > 22 && diagram_text_width(diagram, style, label.forms[0].chars) > line.w)
        style.size = 22;
    bands_put(self, "group label", &line, style, &label);
}

void bands_draw_groups(Bands *self)
{
    for (ShardGroup group = GROUP_AFFECTED; group < GROUP_COUNT; group++)
        for (uint32_t band = 0; band < self->band_count; band++)
            if (self->columns[group].shard && self->bands[band].side_count > 0)
                draw_group(self, band, group);
}
