/* band_notes.c -- writes short notes, such as "frozen", beside nodes in the layout for many nodes; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define LINE_HEIGHT  23.0F
#define NOTED_COLUMN 175.0F /* a column this wide has room for a node and its version */

static const char *name_of(const Bands *self, HostId host)
{
    return host < self->model->hosts.count ? self->model->state.hosts.items[host].name
                                           : "another node";
}

Remarks bands_conditions(const Bands *self, const Member *member)
{
    Badge badge = member->look.badge;
    bool is_hindered = badge == BADGE_FROZEN || badge == BADGE_IMPAIRED || badge == BADGE_REFUSING;
    return remark_on_node(self->input, member->look.host,
                          is_hindered ? ABOUT_PROCESS | ABOUT_OBSTACLE | ABOUT_MACHINE : 0);
}

FigureText bands_version(const Bands *self, const Member *member)
{
    uint8_t index = self->model->hosts.items[member->look.host].version;
    bool is_known = self->shows_versions && index < self->model->versions.count &&
                    !member->look.is_down && !self->model->is_belief;
    return bands_text("%s", is_known ? self->model->versions.items[index].name.chars : "");
}

FigureText bands_keys_text(const Bands *self, const Member *member)
{
    const EmptyRestart *restart = member->emptied;
    if (!restart) return (FigureText){""};
    uint64_t count = self->model->state.hosts.items[member->look.host].observed.keys_at_risk;
    const char *label = "still has";
    if (restart->host == member->look.host) {
        count = restart->keys;
        label = "kept 0 of";
    } else if (member->lost_keys > 0) {
        count = member->lost_keys;
        label = "lost";
    } else if (count < restart->keys) { /* the replica may have more keys, which are not missing */
        return bands_text("%s key%s at risk", count_text(count).chars, plural_s(count));
    }
    return bands_text("%s %s key%s", label, count_text(count).chars, plural_s(count));
}

/* Returns the seconds until `time`, rounded up to a tenth. A node notices the end of a wait only at its next tick. */
static double seconds_until(const Bands *self, SimTime time)
{
    return time > self->model->time ? ceil((double)(time - self->model->time) / 1e8) / 10 : 0.1;
}

FigureText bands_refusal_text(const Bands *self, Reason reason)
{
    HostId peer = figure_host_of(self->model, reason.peer);
    if (reason.id == REASON_NONE) return (FigureText){""};
    if (reason.id == REASON_MINORITY) return bands_text("no majority");
    if (reason.id == REASON_UNCOVERED) return bands_text("unassigned slots");
    if (reason.id != REASON_FAILED_OWNER)
        return bands_text("waits %.1f s", seconds_until(self, reason.at));
    if (peer == HOST_NONE) return bands_text("a primary is FAIL");
    return bands_text("%s%s is FAIL",
                      self->model->state.hosts.items[peer].node == reason.peer ? "" : "old ",
                      name_of(self, peer));
}

/* --- what to say --- */

static bool is_detailed(const Bands *self, const Member *member)
{
    return self->detail == DETAIL_FULL || self->detail == DETAIL_GROUPED ||
           self->shards.items[member->shard].is_featured;
}

static bool has_room_for_all(const Bands *self)
{
    return self->detail == DETAIL_FULL ||
           (self->shows_versions && self->columns[0].width >= NOTED_COLUMN);
}

static void add_topic(const Bands *self, const Member *member, unsigned topic, Remarks *remarks)
{
    remark_add_all(remarks, remark_on_node(self->input, member->look.host, topic));
}

static Remark refusal_remark(const Bands *self, const Member *member)
{
    FigureText why = bands_refusal_text(self, bands_reason(self, member, DECISION_STATE));
    bool reads = !observed_rejects(bands_process(self, member), ACCESS_READ);
    if (!why.chars[0])
        return remark_on_node(self->input, member->look.host, ABOUT_REFUSAL).items[0];
    return (Remark){TONE_HARM,
                    {bands_text("refuses%s: %s", reads ? " writes" : "", why.chars), why}};
}

/* Returns the recorded reason for which a replica has not replaced its primary. */
static Remark election_remark(const Bands *self, const Member *member)
{
    const HostState *process = bands_process(self, member);
    Reason reason = bands_reason(self, member, DECISION_ELECTION);
    double seconds = seconds_until(self, reason.at);
    if (!sides_is_responsive(process) || member->look.role != NODE_REPLICATES) return (Remark){0};
    switch (reason.id) {
    case REASON_NO_FAILOVER:
        return (Remark){TONE_HARM, {{"failover is disabled"}, {"no failover"}}};
    case REASON_NEVER_SYNCED:
        return (Remark){TONE_HARM, {{"never synchronized"}, {"never synced"}}};
    case REASON_STALE_DATA: return (Remark){TONE_HARM, {{"its data is too old"}, {"data too old"}}};
    case REASON_ELECTION_DELAY:
        return (Remark){TONE_PLAIN,
                        {bands_text("asks for votes in %.1f s", seconds),
                         bands_text("asks in %.1f s", seconds)}};
    case REASON_AWAITING_VOTES:
        return (Remark){
            TONE_PLAIN,
            {bands_text("has %u of %u votes needed", process->votes, sides_quorum(process->size)),
             {"candidate"}}};
    case REASON_ELECTION_LOST:
        return (Remark){
            TONE_HARM,
            {bands_text("lost the election, next in %.1f s", seconds), {"election lost"}}};
    case REASON_ELECTION_MISSED:
        return (Remark){TONE_HARM,
                        {bands_text("next election in %.1f s", seconds),
                         bands_text("retry in %.1f s", seconds)}};
    default: return (Remark){0};
    }
}

static bool has_lost_election(const Bands *self, const Member *member)
{
    return bands_reason(self, member, DECISION_ELECTION).id == REASON_ELECTION_LOST;
}

static void add_harm(const Bands *self, const Member *member, Remarks *remarks)
{
    uint64_t at_risk = member->at_risk;
    CountText lost = count_text(member->lost), risked = count_text(at_risk);
    if (self->detail == DETAIL_FULL || !member->fault || member->fault->planned != PLANNED_REMOVAL)
        add_topic(self, member, ABOUT_EXIT, remarks);
    remark_add(remarks, (Remark){bands_has_lost_keys(member) ? TONE_HARM : TONE_PLAIN,
                                 {bands_keys_text(self, member)}});
    if (member->lost > 0)
        remark_add(remarks,
                   (Remark){TONE_HARM,
                            {bands_text("%s write%s lost", lost.chars, plural_s(member->lost)),
                             bands_text("%s lost", lost.chars)}});
    /* A condition is never shortened here; without room, it moves away from its node (draw_apart). */
    Remarks conditions = bands_conditions(self, member);
    for (uint32_t i = 0; i < conditions.count; i++)
        remark_add(remarks, (Remark){TONE_HARM, {conditions.items[i].forms[0]}});
    if (member->is_refusing &&
        (is_detailed(self, member) || self->columns[0].width >= NOTED_COLUMN))
        remark_add(remarks, refusal_remark(self, member));
    if (member->lacks_quorum)
        remark_add(remarks, (Remark){TONE_HARM,
                                     {bands_reach_text(self, member),
                                      bands_text("reaches %u of %u", member->reached,
                                                 bands_voters(self, self->sides.items).all)}});
    if (at_risk > 0 && member->is_replaced && !member->shares_writes && !member->look.is_down &&
        !member->is_restarted)
        remark_add(remarks,
                   (Remark){TONE_HARM,
                            {bands_text("%s write%s only here", risked.chars, plural_s(at_risk)),
                             bands_text("%s only here", risked.chars)}});
    /* The primary has restarted without these writes, and only a replica still has them. */
    else if (at_risk > 0 && member->is_restarted && !member->is_silent &&
             member == self->shards.items[member->shard].members &&
             self->model->state.rules.count == 0)
        remark_add(remarks,
                   (Remark){TONE_HARM, {bands_text("lacks %s of its writes", risked.chars)}});
    else if (at_risk > 0 && bands_keeps_writes(self, member))
        remark_add(remarks, (Remark){TONE_MINOR,
                                     {bands_text("%s write%s not replicated", risked.chars,
                                                 plural_s(at_risk)),
                                      bands_text("%s not replicated", risked.chars)}});
    else if (at_risk > 0 && member != self->handover.from)
        remark_add(remarks,
                   (Remark){TONE_HARM,
                            {bands_text("%s write%s at risk", risked.chars, plural_s(at_risk)),
                             bands_text("%s at risk", risked.chars)}});
}

/* Compares the epochs of two replicas that were both promoted in place of the same primary. */
static Remark contest_remark(const Bands *self, const Member *member)
{
    if (member->contender == HOST_NONE) return (Remark){0};
    uint64_t own = state_own_entry(&self->model->state, member->look.host)->epoch,
             other = state_own_entry(&self->model->state, member->contender)->epoch;
    CountText left = count_text(own), right = count_text(other);
    if (own == other) return (Remark){0};
    return (Remark){
        TONE_PLAIN,
        {bands_text("epoch %s %s %s", left.chars, own > other ? "beats" : "loses to", right.chars),
         bands_text("epoch %s %c %s", left.chars, own > other ? '>' : '<', right.chars)}};
}

static void add_details(const Bands *self, const Member *member, Remarks *remarks)
{
    const Model *model = self->model;
    const HostState *process = bands_process(self, member);
    const HostModel *host_model = &model->hosts.items[member->look.host];
    const Member *primary = self->shards.items[member->shard].members;
    if (member->voted_for != HOST_NONE)
        remark_add(
            remarks,
            (Remark){TONE_MINOR, {bands_text("voted for %s", name_of(self, member->voted_for))}});
    if (process->open_slots.count > 0 && !model->is_belief) {
        const OpenSlotState *open = process->open_slots.items;
        FigureText brief = remark_on_open_slot(*open).forms[0];
        remark_add(remarks,
                   (Remark){TONE_MINOR,
                            {bands_text("%s %s %s", brief.chars, open->importing ? "from" : "to",
                                        name_of(self, figure_host_of(model, open->peer))),
                             brief}});
    }
    bool is_replaced = member->is_replaced && !bands_has_lost_contest(self, member);
    if (member->is_rival)
        remark_add(remarks, (Remark){TONE_MINOR,
                                     {bands_text("claims the slots of %s", primary->look.name)}});
    else if (is_replaced && primary->predecessor != HOST_NONE &&
             primary->predecessor != member->look.host)
        remark_add(remarks, (Remark){TONE_MINOR, {{"replaced earlier"}, {"replaced"}}});
    else if (is_replaced)
        remark_add(
            remarks,
            (Remark){TONE_MINOR, {bands_text("replaced by %s", primary->look.name), {"replaced"}}});
    if (member->shows_flag && member->flag == FLAG_FAIL)
        remark_add(remarks, (Remark){TONE_MINOR, {{"marked FAIL"}}});
    /* Without any majority, all running nodes suspect each other, and their marks say enough. */
    else if (member->shows_flag && (!self->has_no_majority || member->is_silent))
        remark_add(remarks, (Remark){TONE_MINOR, {{"suspected"}}});
    bool follows_successor =
        primary->predecessor != HOST_NONE && primary->predecessor != member->look.host;
    if (member->is_demoted && (!follows_successor || is_detailed(self, member)))
        remark_add(
            remarks,
            (Remark){primary->predecessor != HOST_NONE ? TONE_MINOR : TONE_PLAIN,
                     {bands_text("now replicates %s",
                                 name_of(self, figure_host_of(model, host_model->primary)))}});
    if (member->predecessor != HOST_NONE && !self->input->beats)
        remark_add(remarks,
                   (Remark){TONE_MINOR,
                            {bands_text("has epoch %s", count_text(host_model->epoch).chars)}});
    if (self->detail == DETAIL_GROUPED && member->side == 0 && primary->side > 0)
        remark_add(remarks,
                   (Remark){TONE_MINOR, {{"its primary is cut off"}, {"primary cut off"}}});
}

static Remarks remarks_of(const Bands *self, const Member *member)
{
    Remarks remarks = {0};
    if (member->predecessor == HOST_NONE) remark_add(&remarks, contest_remark(self, member));
    if (has_lost_election(self, member)) remark_add(&remarks, election_remark(self, member));
    add_harm(self, member, &remarks);
    add_topic(self, member, ABOUT_SYNC, &remarks);
    if (member->slow_link) remark_add(&remarks, remark_on_link(member->slow_link));
    for (uint32_t i = 0; i < self->faults.count; i++) {
        const FaultEntry *entry = &self->faults.items[i];
        if (entry->rule && entry->rule->port == PORT_BUS && fault_end_size(entry, 1) == 1 &&
            bitset_has(entry->ends[1], member->look.host))
            remark_add(&remarks, (Remark){TONE_HARM, {entry->text}});
    }
    if (is_detailed(self, member))
        remark_add(&remarks, (Remark){TONE_PLAIN, {bands_cause_text(self, member)}});
    if (!has_lost_election(self, member) &&
        (is_detailed(self, member) || self->affected_shards <= BAND_FEATURED ||
         self->columns[0].width >= NOTED_COLUMN))
        remark_add(&remarks, election_remark(self, member));
    if (member->look.badge == BADGE_PAUSED) {
        add_topic(self, member, ABOUT_PAUSE, &remarks);
        if (observed_result(bands_process(self, member), ACCESS_READ) == RESULT_SERVED)
            remark_add(&remarks, (Remark){TONE_MINOR, {{"still serves reads"}}});
    }
    if (member->predecessor != HOST_NONE)
        remark_add(
            &remarks,
            (Remark){TONE_PLAIN, {bands_text("replaced %s", name_of(self, member->predecessor))}});
    if (member->predecessor != HOST_NONE) remark_add(&remarks, contest_remark(self, member));
    if (member->predecessor != HOST_NONE && member->skipped_election)
        remark_add(&remarks, (Remark){TONE_PLAIN, {{"without a vote"}, {"no vote"}}});
    const BandShard *shard = &self->shards.items[member->shard];
    if (member == shard->members && shard->stale_entry != HOST_NONE && self->main_client)
        remark_add(&remarks, (Remark){TONE_HARM,
                                      {bands_text("%s still asks %s", self->main_client,
                                                  name_of(self, shard->stale_entry)),
                                       bands_text("%s asks %s", self->main_client,
                                                  name_of(self, shard->stale_entry))}});
    if (self->has_bar && !state_in_cluster(bands_process(self, member)))
        remark_add(&remarks, (Remark){TONE_MINOR, {{"standalone"}}});
    if (has_room_for_all(self))
        remark_add(&remarks, (Remark){member->is_rolled ? TONE_PLAIN : TONE_MINOR,
                                      {bands_version(self, member)}});
    if (shard->phase == SHARD_RESTARTED && !member->flag) return remarks;
    if (member->has_new_id)
        remark_add(&remarks, (Remark){TONE_PLAIN, {{"restarted with a new ID"}, {"new ID"}}});
    else if (member->is_restarted && !member->look.is_down)
        remark_add(&remarks, (Remark){TONE_PLAIN, {{"restarted"}}});
    if (is_detailed(self, member) || remarks.count > 0 || member->shows_flag || member->is_demoted)
        add_details(self, member, &remarks);
    if (bands_process(self, member)->repl == REPL_CONNECTING && !member->is_silent &&
        !shard->members->is_silent && member->side == shard->members->side)
        remark_add(&remarks, (Remark){TONE_MINOR, {{"not in sync"}}});
    return remarks;
}

bool bands_has_note(const Bands *self, const Member *member)
{
    return remarks_of(self, member).count > 0;
}

/* --- where to say it --- */

static bool is_free(const Bands *self, const NodePlace *place, Rect rect)
{
    const Band *band = &self->bands[place->band];
    Rect room = self->rows == ROWS_ZONES ? band->rows[place->row] : band->body;
    if (place->room.w > 0) room = place->room;
    if (rect.x < room.x || rect_right(rect) > rect_right(room) || rect.y < room.y ||
        rect_bottom(rect) > rect_bottom(room))
        return false;
    return !bands_is_taken(self, rect);
}

/* Whether a note at `rect` would also be below a node of another column, and so seem to belong to that node. */
static bool is_below_others(const Bands *self, const NodePlace *place, Rect rect)
{
    Rect above = {rect.x + 16, place->rect.y, fmaxf(rect.w - 32, 1), place->rect.h};
    for (const NodePlace *other = self->places.items;
         other < self->places.items + self->places.count; other++) {
        if (other->column != place->column && other->is_named && rect_meets(other->rect, above))
            return true;
    }
    return false;
}

/* Whether a note at `rect`, left of its node, would take the room that the node further left needs for a warning. */
static bool displaces_warning(const Bands *self, const NodePlace *place, Rect rect)
{
    Rect left = {rect.x - NOTED_COLUMN / 2, rect.y, NOTED_COLUMN / 2, rect.h};
    for (const NodePlace *other = self->places.items;
         other < self->places.items + self->places.count; other++)
        if (other->column != place->column && other->is_named && !other->is_gap &&
            rect_meets(other->rect, left) &&
            remarks_of(self, other->member).items[0].tone == TONE_HARM)
            return true;
    return false;
}

/* Finds free room for a text of the size of *rect: right of the node, else below it, else left of it. */
static bool find_room(const Bands *self, const NodePlace *place, Rect *rect, TextAlign *align)
{
    Rect node = place->rect;
    float y = rect_center(node).y - rect->h / 2;
    float below =
        place->member->shows_flag || place->member->is_refusing ? 5 : 2; /* clear of the marks */
    const Rect rooms[] = {[ALIGN_LEFT] = {rect_right(node) + 10, y, rect->w + 16, rect->h},
                          [ALIGN_CENTER] = {rect_center(node).x - rect->w / 2 - 4,
                                            rect_bottom(node) + below, rect->w + 8, rect->h},
                          [ALIGN_RIGHT] = {node.x - rect->w - 44, y, rect->w + 30, rect->h}};
    if (node.h <= 0) { /* the text goes below a whole column, not at one node */
        *align = ALIGN_CENTER;
        *rect = rooms[ALIGN_CENTER];
        rect->x = fmaxf(fminf(rect->x, self->right - rect->w - 1), self->left);
        return is_free(self, place, *rect);
    }
    for (*align = ALIGN_LEFT; *align <= ALIGN_RIGHT; ++*align) {
        *rect = rooms[*align];
        if (*align == ALIGN_CENTER && is_below_others(self, place, *rect)) continue;
        if (*align == ALIGN_RIGHT && displaces_warning(self, place, *rect)) continue;
        if (is_free(self, place, *rect)) return true;
    }
    return false;
}

/* A note shows the two most important remarks on a node, each in one of these ways. */
typedef enum Wording { WORDING_OMITTED, WORDING_FULL, WORDING_BRIEF, WORDING_WRAPPED } Wording;

typedef struct NoteLine {
    FigureText text;
    const Remark *remark;
} NoteLine;

/* Returns where to wrap a text: after its colon, or else at the space that is nearest to its middle; 0 without one. */
static int wrap_point(const char *text)
{
    int size = (int)strlen(text), best = 0;
    if (strstr(text, ": ")) return (int)(strstr(text, ": ") - text) + 1;
    for (int i = 0; i < size; i++) {
        if (text[i] == ' ' && abs(2 * i - size) < abs(2 * best - size)) best = i;
    }
    return best;
}

/* Writes the lines of a remark, and returns their number. */
static uint32_t write_lines(const Remark *remark, Wording wording, NoteLine *lines)
{
    const char *text = remark->forms[wording == WORDING_BRIEF && remark->forms[1].chars[0]].chars;
    int wrap = wording == WORDING_WRAPPED ? wrap_point(text) : 0;
    if (wording == WORDING_OMITTED || !text[0]) return 0;
    lines[0] = (NoteLine){bands_text("%.*s", wrap > 0 ? wrap : OBJECT_TEXT_SIZE, text), remark};
    if (wrap > 0) lines[1] = (NoteLine){bands_text("%s", text + wrap + 1), remark};
    return wrap > 0 ? 2 : 1;
}

/* Draws a note beside a node. Only the `first` remark may be wrapped. Returns false without room. */
static bool try_note(Bands *self, const NodePlace *place, const Remarks *remarks, Wording first,
                     Wording second)
{
    Diagram *diagram = self->diagram;
    NoteLine lines[3];
    TextStyle styles[ARRAY_LENGTH(lines)];
    uint32_t count = write_lines(&remarks->items[0], first, lines);
    count += write_lines(&remarks->items[1], second, lines + count);
    Rect rect = {.h = (float)count * LINE_HEIGHT};
    TextAlign align;
    bool is_large = self->detail == DETAIL_FULL ||
                    (self->detail == DETAIL_GROUPED && place->rect.h > BAND_NODE_LEAST);
    /* Choose text colours that are readable on the worst background, the yellow link from a slot range to its owner. */
    Color behind = color_mix(diagram_tinted(diagram), diagram->colors.text, 0.08F);
    for (uint32_t i = 0; i < count; i++) {
        Tone tone = lines[i].remark->tone;
        bool leads = lines[i].remark == remarks->items && tone != TONE_MINOR;
        styles[i] = (TextStyle){!is_large ? TEXT_SIZE_DENSE
                                : leads   ? 20
                                          : 18,
                                leads ? WEIGHT_BOLD : WEIGHT_MEDIUM,
                                .color = tone == TONE_HARM ? diagram->colors.danger_text
                                         : leads           ? COLOR_NONE
                                                           : diagram->colors.text2,
                                .on = behind};
        rect.w = fmaxf(rect.w, diagram_text_width(diagram, styles[i], lines[i].text.chars));
    }
    if (!find_room(self, place, &rect, &align)) return false;
    array_push(NULL, &self->taken, rect);
    diagram_object(diagram, OBJECT_FLAG, place->member->look.host, "note");
    for (uint32_t i = 0; i < count; i++) {
        styles[i].align = align;
        diagram_text(
            diagram,
            (Point){rect.x + rect.w * (float)align / 2, rect.y + ((float)i + 0.5F) * LINE_HEIGHT},
            styles[i], lines[i].text.chars);
    }
    return true;
}

/* Draws a text for which there is no room next to its node: beside the node's row, with the node's name in front. If
 * that fails too, a warning about a running node goes below the node's column. */
static void draw_apart(Bands *self, const NodePlace *place, Remarks remarks)
{
    NodePlace foot = *place, row = *place;
    for (const NodePlace *next = place; next < self->places.items + self->places.count &&
                                        next->column == place->column && next->band == place->band;
         next++) {
        foot.rect = (Rect){rect_center(place->rect).x, rect_bottom(next->rect) + 4, 0, 0};
        if (next->row == place->row) row.rect.w = rect_right(next->rect) - row.rect.x;
    }
    Remark *first = remarks.items;
    first->forms[0] = bands_text("%s: %s", place->member->look.name, first->forms[0].chars);
    if (try_note(self, &row, &remarks, WORDING_FULL, WORDING_OMITTED) ||
        try_note(self, &row, &remarks, WORDING_WRAPPED, WORDING_OMITTED) ||
        first->tone != TONE_HARM || place->member->look.is_down)
        return;
    if (!try_note(self, &foot, &remarks, WORDING_FULL, WORDING_FULL))
        try_note(self, &foot, &remarks, WORDING_FULL, WORDING_OMITTED);
}

static void draw_note(Bands *self, const NodePlace *place)
{
    static const struct {
        Wording first, second;
    } choices[] = {{WORDING_FULL, WORDING_FULL},       {WORDING_FULL, WORDING_BRIEF},
                   {WORDING_BRIEF, WORDING_BRIEF},     {WORDING_WRAPPED, WORDING_FULL},
                   {WORDING_WRAPPED, WORDING_BRIEF},   {WORDING_FULL, WORDING_OMITTED},
                   {WORDING_WRAPPED, WORDING_OMITTED}, {WORDING_BRIEF, WORDING_OMITTED}};
    Remarks remarks = remarks_of(self, place->member);
    /* The first remark makes room only for a second one that is not minor, and by wrapping only beside a tall node. */
    bool yields = remarks.count > 1 && remarks.items[1].tone != TONE_MINOR;
    for (size_t i = 0; i < ARRAY_LENGTH(choices); i++) {
        Wording first = choices[i].first, second = choices[i].second;
        if (first != WORDING_FULL && second != WORDING_OMITTED &&
            (!yields || (first == WORDING_WRAPPED && place->rect.h < 3 * LINE_HEIGHT)))
            continue;
        if (try_note(self, place, &remarks, first, second)) return;
    }
    if (remarks.items[0].tone == TONE_HARM || place->member->is_demoted)
        draw_apart(self, place, remarks);
}

/* Records for each voter its candidate in the last election, if that is still running or was won during this beat. */
static void find_votes(const Bands *self)
{
    Records votes = figure_records(self->input, TRACE_VOTE_GRANTED, 0);
    const ElectionModel *election = &self->model->election;
    TraceRecord record;
    for (uint64_t epoch = 0;
         records_take_last(&votes, &record) && record.u.VOTE_GRANTED.epoch >= epoch;) {
        Member *voter = bands_member(self, record.host);
        HostId candidate = figure_host_of(self->model, record.u.VOTE_GRANTED.candidate);
        const Promotion *won = failovers_last(&self->input->index->facts->failovers,
                                              self->model->state.seq, candidate);
        epoch = record.u.VOTE_GRANTED.epoch;
        if (voter && (election->active ? election->epoch == epoch
                                       : won && won->time >= self->input->begin.time &&
                                             self->model->hosts.items[won->host].epoch == epoch))
            voter->voted_for = candidate;
    }
}

/* The importance of a note beside a node. If there are too many notes, the less important ones are left out. */
typedef enum NoteRank {
    NOTE_ELECTION,
    NOTE_FEATURED,
    NOTE_HARM,
    NOTE_MAJOR,
    NOTE_MINOR,
    NOTE_NONE,
    NOTE_RANKS
} NoteRank;

static NoteRank rank_of(const Bands *self, const NodePlace *place)
{
    if (!place->is_named || place->is_gap) return NOTE_NONE;
    Remarks remarks = remarks_of(self, place->member);
    if (remarks.count == 0) return NOTE_NONE;
    if (has_lost_election(self, place->member)) return NOTE_ELECTION;
    if (remarks.items[0].tone == TONE_MINOR) return NOTE_MINOR;
    if (self->shards.items[place->member->shard].is_featured) return NOTE_FEATURED;
    return remarks.items[0].tone == TONE_HARM ? NOTE_HARM : NOTE_MAJOR;
}

void bands_draw_notes(Bands *self)
{
    if (self->is_overview || self->input->is_question) return;
    if (self->detail == DETAIL_FULL && !self->model->is_belief && self->sides.items[0].rolled == 0)
        find_votes(self);
    uint32_t counts[NOTE_RANKS] = {0}, shown = 0;
    for (uint32_t i = 0; i < self->places.count; i++)
        counts[rank_of(self, &self->places.items[i])]++;
    for (NoteRank rank = NOTE_ELECTION; rank < NOTE_NONE; rank++) {
        shown += counts[rank];
        bool fits = rank <= NOTE_FEATURED || has_room_for_all(self) ||
                    self->detail == DETAIL_GROUPED || self->columns[0].width >= NOTED_COLUMN ||
                    shown <= BAND_FEW;
        for (uint32_t i = 0; i < self->places.count && fits && counts[rank] > 0; i++) {
            if (rank_of(self, &self->places.items[i]) == rank)
                draw_note(self, &self->places.items[i]);
        }
    }
}
