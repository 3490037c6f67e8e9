/* band_notes.c -- writes one short note, such as "frozen", beside each node that the step is about; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

/* --- what to say --- */

static bool is_empty(const Remark *remark)
{
    return remark->forms[0].chars[0] == '\0';
}

/* Once slots move, an old loss gives way to the migration. */
static bool is_outdated(const Bands *self, const EmptyRestart *restart)
{
    TraceRecord record;
    trace_get(self->model->trace, restart->seq, &record);
    return self->has_order && self->model->time > record.time + 20 * SIM_SEC &&
           (restart->replica == HOST_NONE || restart->end_seq <= self->model->state.seq);
}

/* Returns a text such as "still has 6,667 keys" after a restart without data, else "". */
static FigureText keys_text(const Bands *self, const Member *member)
{
    const EmptyRestart *restart = member->emptied;
    if (!restart || is_outdated(self, restart)) return (FigureText){""};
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

/* The unreplicated writes of a working primary on the majority's side are safe. */
static uint64_t writes_at_risk(const Bands *self, const Member *member)
{
    bool is_safe = !self->has_no_majority && member->side == 0 && bands_is_owner(member) &&
                   !member->look.badge && !member->lacks_quorum && !member->flag &&
                   !member->is_restarted;
    bool hands_over = bands_process(self, member)->observed.condition & CONDITION_WRITES_PAUSED;
    return is_safe || hands_over ? 0 : member->at_risk;
}

static Remark writes_remark(uint64_t count, const char *fate)
{
    return (Remark){TONE_HARM, {bands_text("%s %s", bands_count(count, "write").chars, fate)}};
}

static Remark data_remark(const Bands *self, const Member *member)
{
    uint64_t at_risk = writes_at_risk(self, member);
    if (member->lost > 0) return writes_remark(member->lost, "lost");
    /* One loss has one number, so the keys of a shard are not counted beside its lost writes. */
    const BandShard *shard = &self->shards.items[member->shard];
    bool counts_keys = member->emptied != NULL;
    for (uint32_t i = 0; i < shard->count && counts_keys; i++)
        counts_keys = shard->members[i].lost == 0;
    if (counts_keys)
        return (Remark){bands_has_lost_keys(member) ? TONE_HARM : TONE_PLAIN,
                        {keys_text(self, member)}};
    if (at_risk == 0 || member->look.is_down) return (Remark){0};
    Remark remark = writes_remark(at_risk, "at risk");
    if (member->shares_writes || member->is_restarted) return remark;
    return (Remark){
        TONE_HARM,
        {writes_remark(at_risk, at_risk == 1 ? "exists only here" : "exist only here").forms[0],
         remark.forms[0]}};
}

/* Returns a replica's recorded obstacle, or its part in a manual failover. The meter has the numbers. */
static Remark election_remark(const Bands *self, const Member *member)
{
    if (!sides_is_responsive(bands_process(self, member)) || member->look.role != NODE_REPLICATES)
        return (Remark){0};
    switch ((int)bands_reason(self, member, DECISION_ELECTION)) {
    case REASON_NO_FAILOVER:
    case REASON_NEVER_SYNCED:
    case REASON_STALE_DATA: return (Remark){TONE_HARM, {{"cannot take over"}}};
    case REASON_AWAITING_VOTES: return (Remark){TONE_PLAIN, {{"candidate"}}};
    case REASON_ELECTION_LOST: return (Remark){TONE_HARM, {{"lost the election"}}};
    default: break;
    }
    Records requests = figure_records(self->input, TRACE_MANUAL_FAILOVER, 0);
    TraceRecord record;
    FailoverRequest request;
    if (records_take_last(&requests, &record) &&
        failovers_read_request(self->model->trace, &record, &request) &&
        request.host == member->look.host && failovers_is_pending(&request, self->model->time) &&
        !member->is_demoted)
        return (Remark){TONE_PLAIN, {{"asked to take over"}}};
    return (Remark){0};
}

static Remark flag_remark(const Member *member)
{
    if (!member->flag) return (Remark){0};
    if (member->flag == FLAG_FAIL) return (Remark){TONE_HARM, {{"marked FAIL"}, {"FAIL"}}};
    return (Remark){TONE_PLAIN, {{"suspected"}}};
}

static Remark role_remark(const Bands *self, const Member *member)
{
    const HostState *process = bands_process(self, member);
    const Member *primary = bands_primary(self, member);
    if (member->is_rival)
        return (Remark){TONE_PLAIN,
                        {bands_text("claims the slots of %s",
                                    self->shards.items[member->shard].members->look.name)}};
    if (member->is_replaced) return (Remark){TONE_MINOR, {{"replaced"}}};
    if (member->predecessor != HOST_NONE) return (Remark){TONE_PLAIN, {{"new primary"}}};
    if (member->has_new_id) return (Remark){TONE_PLAIN, {{"has a new ID"}, {"new ID"}}};
    if (member->is_demoted && primary)
        return (Remark){TONE_PLAIN, {bands_text("now replicates %s", primary->look.name)}};
    if (member->is_restarted) return (Remark){TONE_PLAIN, {{"restarted"}}};
    /* While slots move, each is open only for a moment. */
    if (process->open_slots.count > 0 &&
        !(self->shows_migration && self->migration.progress.status == MIGRATION_RUNNING))
        return (Remark){TONE_PLAIN, {remark_on_open_slot(process->open_slots.items[0]).forms[0]}};
    if (self->has_no_majority) return (Remark){0}; /* then all suspect each other */
    return flag_remark(member);
}

/* Returns the most important remark on a node. Without a caption, the figure is about all nodes. */
static Remark note_of(const Bands *self, const Member *member)
{
    const Member *primary = bands_primary(self, member);
    if (self->model->is_belief) return flag_remark(member);
    Remark note = data_remark(self, member);
    if (!is_empty(&note)) return note;
    if (member->look.is_down)
        return (Remark){TONE_MINOR, {remark_on_role(self->input, member->look)}};
    if (member->is_named || member->is_cause || !self->input->caption) {
        Remarks all = remark_on_node(self->input, member->look.host,
                                     ABOUT_PROCESS | ABOUT_MACHINE | ABOUT_SYNC |
                                         (primary ? 0 : ABOUT_OBSTACLE | ABOUT_PAUSE));
        remark_add(&all, contest_remark(self, member));
        remark_add(&all, election_remark(self, member));
        remark_add(&all, (Remark){TONE_HARM, {bands_cause_text(self, member)}});
        if (member->lacks_quorum) remark_add(&all, (Remark){TONE_HARM, {{"reaches no majority"}}});
        remark_add(&all, role_remark(self, member));
        if (all.count > 0) return all.items[0];
    }
    if (primary && primary->is_named && primary->band != member->band && self->affected_shards == 1)
        return (Remark){TONE_MINOR, {bands_text("replica of %s", primary->look.name)}};
    return note;
}

/* --- where to say it --- */

static bool is_free(const Bands *self, const Member *member, Rect rect)
{
    const Band *band = &self->bands[member->band];
    const BandColumn *column = &self->columns[bands_column(self, member)];
    Rect room = self->has_zone_rows && member->has_name ? band->rows[member->row] : band->body;
    if (self->is_grouped) room = (Rect){column->x, room.y, column->width, room.h};
    return rect.x >= room.x && rect_right(rect) <= rect_right(room) &&
           rect.y >= fmaxf(room.y, self->is_grouped ? band->rows[0].y : 0) &&
           rect_bottom(rect) <= rect_bottom(room) && !bands_is_taken(self, rect) &&
           !rect_meets_any(rect, self->opaque_ribbons.items, self->opaque_ribbons.count);
}

/* Returns where to wrap a text: at the space that is nearest to its middle; 0 without one. */
static int wrap_point(const char *text)
{
    int size = (int)strlen(text), best = 0;
    for (int i = 0; i < size; i++) {
        if (text[i] == ' ' && abs(2 * i - size) < abs(2 * best - size)) best = i;
    }
    return best;
}

/* Draws a note right of its node, or else below, above or left of it. The gap to any other node is larger. */
static bool try_note(Bands *self, const Member *member, TextStyle style, const char *text,
                     bool wraps)
{
    Diagram *diagram = self->diagram;
    int wrap = wraps ? wrap_point(text) : 0;
    FigureText lines[] = {bands_text("%.*s", wrap > 0 ? wrap : OBJECT_TEXT_SIZE, text),
                          bands_text("%s", wrap > 0 ? text + wrap + 1 : "")};
    float width = fmaxf(diagram_text_width(diagram, style, lines[0].chars),
                        diagram_text_width(diagram, style, lines[1].chars));
    float line = style.size + 3, height = wrap > 0 ? 2 * line : line;
    Rect node = member->rect;
    float gap = node.h / 4, y = rect_center(node).y - height / 2;
    float x = rect_center(node).x - width / 2 - 4;
    const struct {
        TextAlign align;
        Rect rect;
    } places[] = {{ALIGN_LEFT, {rect_right(node) + gap, y, width + gap + 8, height}},
                  {ALIGN_CENTER, {x, rect_bottom(node) + gap / 2, width + 8, height}},
                  {ALIGN_CENTER, {x, node.y - gap * 0.7F - height, width + 8, height}},
                  {ALIGN_RIGHT, {node.x - width - 3 * gap - 8, y, width + 2 * gap + 8, height}}};
    for (size_t turn = 0; turn < ARRAY_LENGTH(places); turn++) {
        size_t place = self->has_order && turn >= 2 ? 5 - turn : turn; /* ribbons lie above */
        Rect rect = places[place].rect;
        style.align = places[place].align;
        if (style.align == ALIGN_CENTER &&
            (self->is_grouped || width > 1.3F * self->columns[0].width))
            continue;
        if (!is_free(self, member, rect) || !bands_reserve_words(self, text)) continue;
        array_push(NULL, &self->taken, rect);
        /* The worst background is the yellow link from a slot range to its owner. */
        style.on = color_mix(diagram_tinted(diagram), diagram->colors.text,
                             rect.y < node.y || self->has_zone_rows ? 0.08F : 0);
        diagram_object(diagram, OBJECT_FLAG, member->look.host, "note");
        for (size_t i = 0; i < ARRAY_LENGTH(lines); i++)
            diagram_text(diagram,
                         (Point){rect.x + rect.w * (float)style.align / 2,
                                 rect.y + ((float)i + 0.5F) * line},
                         style, lines[i].chars);
        return true;
    }
    return false;
}

static bool draw_note(Bands *self, const Member *member, const Remark *note)
{
    const Theme *colors = &self->diagram->colors;
    TextStyle style = {.weight = note->tone == TONE_MINOR ? WEIGHT_SEMIBOLD : WEIGHT_BOLD,
                       .color = note->tone == TONE_HARM    ? colors->danger_text
                                : note->tone == TONE_MINOR ? colors->text2
                                                           : colors->text};
    for (uint32_t i = member->rect.h >= 56 && !self->is_narrow && !self->shows_migration ? 0 : 2;
         i < 6; i++) {
        style.size = i < 2 ? 24 : BAND_TEXT;
        if (!try_note(self, member, style, note->forms[i / 4].chars, i % 2 == 1)) continue;
        cluster_describe_note(self->diagram, member->look.name, note->forms[0].chars);
        return true;
    }
    return false;
}

/* Writes the name of a mark into the nearest free place below it, with a line to the mark if others lie between. */
static void draw_name(Bands *self, const Member *member)
{
    Diagram *diagram = self->diagram;
    TextStyle style = {BAND_TEXT, WEIGHT_BOLD, .align = ALIGN_CENTER, .on = diagram_tinted(diagram),
                       .color =
                           member->is_cause ? diagram->colors.danger_text : diagram->colors.text};
    Point foot = {rect_center(member->rect).x, rect_bottom(member->rect) + 2};
    float width = diagram_text_width(diagram, style, member->look.name) + 6;
    diagram_object(diagram, OBJECT_SHAPE, member->look.host, "ring");
    draw_rect(&diagram->list, rect_inset(member->rect, -2, -2),
              member->rect.h * (member->look.role == NODE_REPLICATES ? 0.5F : 0.17F) + 2,
              COLOR_NONE, stroke_solid(style.color, 2));
    for (uint32_t i = 0; i < 150; i++) {
        uint32_t down = i / 3;
        Rect rect = {foot.x - width * (float)((i + 1) % 3) / 2, foot.y + 4 * (float)down, width,
                     20};
        Rect leader = {foot.x - 1, foot.y, 2, rect.y - foot.y};
        if (!is_free(self, member, rect)) continue;
        if ((leader.h > 0 &&
             diagram_covers(diagram, 1U << OBJECT_LABEL | 1U << OBJECT_FLAG, leader)) ||
            !bands_reserve_words(self, member->look.name))
            return;
        draw_rect(&diagram->list, leader, 0, style.color, STROKE_NONE);
        diagram_object(diagram, OBJECT_LABEL, member->look.host, "name");
        diagram_text(diagram, rect_center(rect), style, member->look.name);
        array_push(NULL, &self->taken, rect);
        array_push(NULL, &self->taken, leader);
        return;
    }
}

/* Draws the note on a node's writes, on the stage behind their pile if there is room for both. */
static bool draw_writes_note(Bands *self, const Member *member, uint64_t count)
{
    Remark note = data_remark(self, member);
    Rect pile = bands_pile_rect(self, member, count);
    Member wide = *member;
    wide.rect.w = rect_right(pile) - wide.rect.x;
    if (!self->is_stage || pile.w <= 0 || !is_free(self, member, pile) ||
        !draw_note(self, &wide, &note))
        return draw_note(self, member, &note);
    bands_draw_pile(self, member, pile, count);
    array_push(NULL, &self->taken, pile);
    return true;
}

static uint64_t count_writes(const Bands *self, const Member *member, bool are_lost)
{
    return are_lost ? member->lost
           : member->lost > 0 || member->look.is_down || member->emptied
               ? 0
               : writes_at_risk(self, member);
}

/* One loss has one number. If several nodes share it, or its note finds no room, it stands in the footer. */
static void draw_writes(Bands *self, bool are_lost, uint64_t *done)
{
    uint64_t hosts[BITSET_WORDS_HOSTS] = {0}, total = 0;
    for (const Member *member = self->members.items;
         member < self->members.items + self->members.count; member++) {
        if (count_writes(self, member, are_lost) == 0) continue;
        total += count_writes(self, member, are_lost);
        bitset_add(hosts, member->look.host);
        bitset_add(done, member->look.host);
    }
    bool are_few = bitset_count(hosts, BITSET_WORDS_HOSTS) <= (are_lost ? 1U : 2U);
    for (uint32_t host = bitset_next(hosts, HOSTS_MAX, 0); host < HOSTS_MAX && are_few;
         host = bitset_next(hosts, HOSTS_MAX, host + 1)) {
        const Member *member = &self->members.items[self->member_of[host]];
        if (!member->has_name ||
            !draw_writes_note(self, member, count_writes(self, member, are_lost)))
            continue;
        total -= count_writes(self, member, are_lost);
        bitset_remove(hosts, host);
    }
    if (total > 0)
        bands_put_on_hosts(self, hosts, writes_remark(total, are_lost ? "lost" : "at risk"));
}

/* Says what the running nodes of an emptied shard have become. Those without room share one note in the footer. */
static void draw_drained(Bands *self, uint64_t *done)
{
    uint64_t replicas[BITSET_WORDS_HOSTS] = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->members.count; i++) count += self->members.items[i].is_drained;
    for (Member *member = self->members.items; member < self->members.items + self->members.count;
         member++) {
        const Member *primary = bands_primary(self, member);
        if (!member->is_drained || member->look.badge || bitset_has(done, member->look.host) ||
            member->look.role == NODE_OWNS_SLOTS)
            continue;
        Remark note = {TONE_MINOR, {{"no slots"}}};
        if (primary) note.forms[0] = bands_text("replica of %s", primary->look.name);
        bitset_add(done, member->look.host);
        if ((count > BAND_FEW || !member->has_name || !draw_note(self, member, &note)) && primary)
            bitset_add(replicas, member->look.host);
    }
    if (bitset_count(replicas, BITSET_WORDS_HOSTS) > 0)
        bands_put_on_hosts(self, replicas, (Remark){TONE_MINOR, {{"now replicating"}}});
}

/* Draws the notes of one tone, unless there are too many. A warning without room goes into the footer. */
static void draw_tone(Bands *self, Tone tone, const uint64_t *done)
{
    Member *members[BAND_FEW];
    Remark notes[BAND_FEW];
    uint32_t count = 0;
    for (Member *member = self->members.items; member < self->members.items + self->members.count;
         member++) {
        if (bitset_has(done, member->look.host) ||
            (!member->has_name && !member->emptied && member->look.badge != BADGE_IMPAIRED))
            continue;
        Remark note = note_of(self, member);
        if (is_empty(&note) || note.tone != tone) continue;
        if (count == BAND_FEW) return;
        members[count] = member;
        notes[count++] = note;
    }
    for (uint32_t i = 0; i < count; i++) {
        uint64_t host[BITSET_WORDS_HOSTS] = {0};
        bool is_own = members[i]->emptied || members[i]->look.badge == BADGE_IMPAIRED;
        if (self->is_grouped && !is_own && self->affected_shards > 1)
            continue; /* the group's label says it */
        bitset_add(host, members[i]->look.host);
        members[i]->has_note = members[i]->has_name && draw_note(self, members[i], &notes[i]);
        if (!members[i]->has_note && tone == TONE_HARM && (is_own || !self->is_grouped))
            bands_put_on_hosts(self, host, notes[i]);
    }
}

void bands_draw_notes(Bands *self)
{
    uint64_t done[BITSET_WORDS_HOSTS] = {0};
    uint32_t named = 0, blamed = 0;
    const Member *end = self->members.items + self->members.count;
    if (self->is_overview) return;
    for (const Member *member = self->members.items; member < end; member++) {
        named += member->is_named;
        blamed += member->is_cause;
    }
    for (const Member *member = self->members.items; member < end && self->is_grouped; member++)
        if (!member->has_name &&
            ((member->is_named && named <= BAND_FEW) || (member->is_cause && blamed <= BAND_FEW)))
            draw_name(self, member);
    if (self->input->is_question) return;
    draw_writes(self, true, done);
    draw_writes(self, false, done);
    draw_tone(self, TONE_HARM, done);
    draw_drained(self, done);
    draw_tone(self, TONE_PLAIN, done);
    draw_tone(self, TONE_MINOR, done);
}
