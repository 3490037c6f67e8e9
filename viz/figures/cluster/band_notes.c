/* band_notes.c -- writes short notes, such as "frozen", beside nodes in the layout for many nodes; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define LINE_HEIGHT  23.0F
#define NOTED_COLUMN 175.0F /* a column this wide has room for a node and its version */
#define TIMES        "\xC3\x97"

typedef struct Remark {
    FigureText text, brief; /* `brief` is a shorter wording, and may be empty */
    bool is_harm, is_minor;
} Remark;

/* The most important things to say about a node. */
typedef struct Remarks {
    Remark items[3]; /* at most two remarks, of which the first can take two lines */
    uint32_t count;
    bool is_wrapped; /* the first two items are the lines of one wrapped remark */
} Remarks;

static const char *name_of(const Bands *self, HostId host)
{
    return host < self->model->hosts.count ? self->model->state.hosts.items[host].name
                                           : "another node";
}

FigureText bands_condition(const Bands *self, const Member *member)
{
    static const char *const results[RESULT_COUNT] = {
        [RESULT_NO_REPLY] = "blocked",     [RESULT_OOM] = "out of memory",
        [RESULT_MISCONF] = "cannot save",  [RESULT_NOREPLICAS] = "too few replicas",
        [RESULT_LOADING] = "loading data", [RESULT_BUSY] = "busy with a script"};
    const HostState *process = bands_process(self, member);
    if (member->look.is_frozen) return bands_text("frozen");
    if (member->look.badge != BADGE_IMPAIRED && member->look.badge != BADGE_REFUSING)
        return (FigureText){""};
    const char *result = results[observed_result(process, ACCESS_WRITE)];
    if (bands_reason(self, member, DECISION_BLOCK).id == REASON_MIGRATE)
        result = "blocked in MIGRATE";
    if (bands_reason(self, member, DECISION_BLOCK).id == REASON_DISK_WAIT)
        result = "blocked by its disk";
    if (process->disk_full) return bands_text("disk full");
    if (result) return bands_text("%s", result);
    if (process->slow_permille != 1000)
        return bands_text("slowed " TIMES "%g", process->slow_permille / 1000.0);
    if (process->disk_factor > 1)
        return bands_text("disk slowed " TIMES "%u", process->disk_factor);
    if (process->clock_ms == 0) return (FigureText){""};
    int64_t ms = process->clock_ms;
    return bands_text("clock %s %s",
                      duration_text((SimSpan)(ms < 0 ? -ms : ms) * SIM_MS, DURATION_ELAPSED).chars,
                      ms < 0 ? "behind" : "ahead");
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
    const char *label = "last copy:";
    if (restart->host == member->look.host) {
        count = restart->keys;
        label = "kept 0 of";
    } else if (member->lost_keys > 0) {
        count = member->lost_keys;
        label = "lost";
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

static void add(Remarks *remarks, Remark remark)
{
    if (remarks->count < 2 && remark.text.chars[0]) remarks->items[remarks->count++] = remark;
}

static Remark exit_remark(const Bands *self, const Member *member)
{
    const Fault *fault = member->fault;
    TraceRecord record;
    if (!fault || fault->kind != FAULT_EXIT) return (Remark){{"down"}, .is_harm = true};
    if (fault->planned == PLANNED_REMOVAL && self->detail != DETAIL_FULL) return (Remark){0};
    if (fault->planned)
        return (Remark){.text = bands_text("%s", planned_stop_label(fault->planned))};
    trace_get(self->model->trace, fault->seq, &record);
    ExitReason reason = record.u.PROCESS_EXITED.reason;
    const char *verb = reason == EXIT_POWER      ? "lost power"
                       : reason == EXIT_SHUTDOWN ? "stopped"
                       : reason == EXIT_REFUSED  ? "failed to start"
                                                 : "crashed";
    return (Remark){bands_text("%s at %.1f s", verb, (double)fault->from / SIM_SEC),
                    bands_text("%s", verb), .is_harm = true};
}

static Remark link_remark(const NetRuleState *rule)
{
    Text full = {0}, brief = {0};
    fault_link_quality(rule, NAMES_SENTENCE, &full);
    fault_link_quality(rule, NAMES_LABEL, &brief);
    Remark remark = {bands_text("%s", text_chars(&full)), bands_text("%s", text_chars(&brief)),
                     .is_harm = true};
    text_deinit(&full);
    text_deinit(&brief);
    return remark;
}

static Remark refusal_remark(const Bands *self, const Member *member)
{
    FigureText why = bands_refusal_text(self, bands_reason(self, member, DECISION_STATE));
    bool reads = !observed_rejects(bands_process(self, member), ACCESS_READ);
    if (why.chars[0])
        return (Remark){bands_text("refuses%s: %s", reads ? " writes" : "", why.chars), why,
                        .is_harm = true};
    return (Remark){
        bands_text("refuses %s", reads ? "writes" : "requests"), {"refuses"}, .is_harm = true};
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
        return (Remark){{"failover is disabled"}, {"no failover"}, .is_harm = true};
    case REASON_NEVER_SYNCED:
        return (Remark){{"never synchronized"}, {"never synced"}, .is_harm = true};
    case REASON_STALE_DATA:
        return (Remark){{"its data is too old"}, {"data too old"}, .is_harm = true};
    case REASON_ELECTION_DELAY:
        return (Remark){bands_text("asks for votes in %.1f s", seconds),
                        .brief = bands_text("asks in %.1f s", seconds)};
    case REASON_AWAITING_VOTES:
        return (Remark){
            bands_text("has %u of %u votes needed", process->votes, sides_quorum(process->size)),
            .brief = {"candidate"}};
    case REASON_ELECTION_LOST:
        return (Remark){bands_text("lost the election, next in %.1f s", seconds),
                        {"election lost"},
                        .is_harm = true};
    case REASON_ELECTION_MISSED:
        return (Remark){bands_text("next election in %.1f s", seconds),
                        bands_text("retry in %.1f s", seconds), .is_harm = true};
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
    if (member->look.is_down) add(remarks, exit_remark(self, member));
    add(remarks, (Remark){bands_keys_text(self, member), .is_harm = bands_has_lost_keys(member)});
    if (member->lost > 0)
        add(remarks, (Remark){bands_text("%s write%s lost", lost.chars, plural_s(member->lost)),
                              bands_text("%s lost", lost.chars), .is_harm = true});
    add(remarks, (Remark){bands_condition(self, member), .is_harm = true});
    if (member->is_refusing &&
        (is_detailed(self, member) || self->columns[0].width >= NOTED_COLUMN))
        add(remarks, refusal_remark(self, member));
    if (member->lacks_quorum)
        add(remarks, (Remark){bands_reach_text(self, member),
                              bands_text("reaches %u of %u", member->reached,
                                         bands_voters(self, self->sides.items).all),
                              .is_harm = true});
    if (at_risk > 0 && member->is_replaced && !member->shares_writes && !member->look.is_down &&
        !member->is_restarted)
        add(remarks, (Remark){bands_text("%s write%s only here", risked.chars, plural_s(at_risk)),
                              bands_text("%s only here", risked.chars), .is_harm = true});
    /* The primary has restarted without these writes, and only a replica still has them. */
    else if (at_risk > 0 && member->is_restarted && !member->is_silent &&
             member == self->shards.items[member->shard].members &&
             self->model->state.rules.count == 0)
        add(remarks, (Remark){bands_text("lacks %s of its writes", risked.chars), .is_harm = true});
    else if (at_risk > 0 && bands_keeps_writes(self, member))
        add(remarks,
            (Remark){bands_text("%s write%s not replicated", risked.chars, plural_s(at_risk)),
                     bands_text("%s not replicated", risked.chars), .is_minor = true});
    else if (at_risk > 0 && member != self->handover.from)
        add(remarks, (Remark){bands_text("%s write%s at risk", risked.chars, plural_s(at_risk)),
                              bands_text("%s at risk", risked.chars), .is_harm = true});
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
        bands_text("epoch %s %s %s", left.chars, own > other ? "beats" : "loses to", right.chars),
        .brief = bands_text("epoch %s %c %s", left.chars, own > other ? '>' : '<', right.chars)};
}

static void add_details(const Bands *self, const Member *member, Remarks *remarks)
{
    const Model *model = self->model;
    const HostState *process = bands_process(self, member);
    const HostModel *host_model = &model->hosts.items[member->look.host];
    const Member *primary = self->shards.items[member->shard].members;
    if (member->voted_for != HOST_NONE)
        add(remarks, (Remark){bands_text("voted for %s", name_of(self, member->voted_for)),
                              .is_minor = true});
    if (process->open_slots.count > 0 && !model->is_belief) {
        const OpenSlotState *open = process->open_slots.items;
        FigureText brief =
            bands_text("%s slot %u", open->importing ? "imports" : "migrates", open->slot);
        add(remarks, (Remark){bands_text("%s %s %s", brief.chars, open->importing ? "from" : "to",
                                         name_of(self, figure_host_of(model, open->peer))),
                              brief, .is_minor = true});
    }
    bool is_replaced = member->is_replaced && !bands_has_lost_contest(self, member);
    if (member->is_rival)
        add(remarks,
            (Remark){bands_text("claims the slots of %s", primary->look.name), .is_minor = true});
    else if (is_replaced && primary->predecessor != HOST_NONE &&
             primary->predecessor != member->look.host)
        add(remarks, (Remark){{"replaced earlier"}, {"replaced"}, .is_minor = true});
    else if (is_replaced)
        add(remarks, (Remark){bands_text("replaced by %s", primary->look.name),
                              {"replaced"},
                              .is_minor = true});
    if (member->shows_flag && member->flag == FLAG_FAIL)
        add(remarks, (Remark){{"marked FAIL"}, .is_minor = true});
    /* Without any majority, all running nodes suspect each other, and their marks say enough. */
    else if (member->shows_flag && (!self->has_no_majority || member->is_silent))
        add(remarks, (Remark){bands_suspicion_text(self, member), {"suspected"}, .is_minor = true});
    bool follows_successor =
        primary->predecessor != HOST_NONE && primary->predecessor != member->look.host;
    if (member->is_demoted && (!follows_successor || is_detailed(self, member)))
        add(remarks, (Remark){bands_text("now replicates %s",
                                         name_of(self, figure_host_of(model, host_model->primary))),
                              .is_minor = primary->predecessor != HOST_NONE});
    if (member->predecessor != HOST_NONE && !self->input->beats)
        add(remarks, (Remark){bands_text("has epoch %s", count_text(host_model->epoch).chars),
                              .is_minor = true});
    if (self->detail == DETAIL_GROUPED && member->side == 0 && primary->side > 0)
        add(remarks, (Remark){{"its primary is cut off"}, {"primary cut off"}, .is_minor = true});
}

static Remarks remarks_of(const Bands *self, const Member *member)
{
    Remarks remarks = {0};
    if (member->predecessor == HOST_NONE) add(&remarks, contest_remark(self, member));
    if (has_lost_election(self, member)) add(&remarks, election_remark(self, member));
    add_harm(self, member, &remarks);
    if (bands_process(self, member)->repl == REPL_SYNC && !member->is_silent)
        add(&remarks, (Remark){{"synchronizing"}, .brief = {"syncing"}});
    if (member->slow_link) add(&remarks, link_remark(member->slow_link));
    for (uint32_t i = 0; i < self->faults.count; i++) {
        const FaultEntry *entry = &self->faults.items[i];
        if (entry->rule && entry->rule->port == PORT_BUS && fault_end_size(entry, 1) == 1 &&
            bitset_has(entry->ends[1], member->look.host))
            add(&remarks, (Remark){entry->text, .is_harm = true});
    }
    if (is_detailed(self, member)) add(&remarks, (Remark){.text = bands_cause_text(self, member)});
    if (!has_lost_election(self, member) &&
        (is_detailed(self, member) || self->affected_shards <= BAND_FEATURED ||
         self->columns[0].width >= NOTED_COLUMN))
        add(&remarks, election_remark(self, member));
    if (member->look.badge == BADGE_PAUSED) {
        bool reads = observed_result(bands_process(self, member), ACCESS_READ) == RESULT_SERVED;
        add(&remarks, (Remark){bands_text("pauses %s", reads ? "writes" : "all requests"),
                               .brief = {"paused"}});
        if (reads) add(&remarks, (Remark){{"still serves reads"}, .is_minor = true});
    }
    if (member->predecessor != HOST_NONE)
        add(&remarks,
            (Remark){.text = bands_text("replaced %s", name_of(self, member->predecessor))});
    if (member->predecessor != HOST_NONE) add(&remarks, contest_remark(self, member));
    if (member->predecessor != HOST_NONE && member->skipped_election)
        add(&remarks, (Remark){{"without a vote"}, .brief = {"no vote"}});
    const BandShard *shard = &self->shards.items[member->shard];
    if (member == shard->members && shard->stale_entry != HOST_NONE && self->main_client)
        add(&remarks,
            (Remark){bands_text("%s still asks %s", self->main_client,
                                name_of(self, shard->stale_entry)),
                     bands_text("%s asks %s", self->main_client, name_of(self, shard->stale_entry)),
                     .is_harm = true});
    if (self->has_bar && !state_in_cluster(bands_process(self, member)))
        add(&remarks, (Remark){{"standalone"}, .is_minor = true});
    if (has_room_for_all(self))
        add(&remarks, (Remark){bands_version(self, member), .is_minor = !member->is_rolled});
    if (shard->phase == SHARD_RESTARTED && !member->flag) return remarks;
    if (member->has_new_id)
        add(&remarks, (Remark){{"restarted with a new ID"}, .brief = {"new ID"}});
    else if (member->is_restarted && !member->look.is_down)
        add(&remarks, (Remark){.text = {"restarted"}});
    if (is_detailed(self, member) || remarks.count > 0 || member->shows_flag || member->is_demoted)
        add_details(self, member, &remarks);
    if (bands_process(self, member)->repl == REPL_CONNECTING && !member->is_silent &&
        !shard->members->is_silent && member->side == shard->members->side)
        add(&remarks, (Remark){{"not in sync"}, .is_minor = true});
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
            rect_meets(other->rect, left) && remarks_of(self, other->member).items[0].is_harm)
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

/* Draws the first `lines` texts beside a node, in short wording from index `brief_from` on. False without room. */
static bool try_note(Bands *self, const NodePlace *place, const Remarks *remarks, uint32_t lines,
                     uint32_t brief_from)
{
    Diagram *diagram = self->diagram;
    TextStyle styles[ARRAY_LENGTH(remarks->items)];
    const char *texts[ARRAY_LENGTH(remarks->items)];
    Rect rect = {.h = (float)lines * LINE_HEIGHT};
    TextAlign align;
    bool is_large = self->detail == DETAIL_FULL ||
                    (self->detail == DETAIL_GROUPED && place->rect.h > BAND_NODE_LEAST);
    /* Choose text colours that are readable on the worst background, the yellow link from a slot range to its owner. */
    Color behind = color_mix(diagram_tinted(diagram), diagram->colors.text, 0.08F);
    for (uint32_t i = 0; i < lines; i++) {
        const Remark *remark = &remarks->items[i];
        bool leads = (i == 0 || (i == 1 && remarks->is_wrapped)) && !remark->is_minor;
        texts[i] =
            i >= brief_from && remark->brief.chars[0] ? remark->brief.chars : remark->text.chars;
        styles[i] = (TextStyle){!is_large ? TEXT_SIZE_DENSE
                                : leads   ? 20
                                          : 18,
                                leads ? WEIGHT_BOLD : WEIGHT_MEDIUM,
                                .color = remark->is_harm ? diagram->colors.danger_text
                                         : leads         ? COLOR_NONE
                                                         : diagram->colors.text2,
                                .on = behind};
        rect.w = fmaxf(rect.w, diagram_text_width(diagram, styles[i], texts[i]));
    }
    if (!find_room(self, place, &rect, &align)) return false;
    array_push(NULL, &self->taken, rect);
    diagram_object(diagram, OBJECT_FLAG, place->member->look.host, "note");
    for (uint32_t i = 0; i < lines; i++) {
        styles[i].align = align;
        diagram_text(
            diagram,
            (Point){rect.x + rect.w * (float)align / 2, rect.y + ((float)i + 0.5F) * LINE_HEIGHT},
            styles[i], texts[i]);
    }
    return true;
}

/* Splits a remark into two lines, after its colon, or else at the space that is nearest to its middle. */
static Remarks wrapped(Remark remark)
{
    const char *text = remark.text.chars;
    int size = (int)strlen(text), best = 0;
    Remarks lines = {{remark, remark}, 2, true};
    for (int i = 0; i < size; i++) {
        if (text[i] == ' ' && abs(2 * i - size) < abs(2 * best - size)) best = i;
    }
    if (strstr(text, ": ")) best = (int)(strstr(text, ": ") - text) + 1;
    if (best == 0) return (Remarks){{remark}, 1, false};
    lines.items[0].text.chars[best] = '\0';
    lines.items[1].text = bands_text("%s", text + best + 1);
    return lines;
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
    first->text = bands_text("%s: %s", place->member->look.name, first->text.chars);
    Remarks lines = wrapped(*first);
    if (try_note(self, &row, &remarks, 1, 1) || try_note(self, &row, &lines, lines.count, 2) ||
        !first->is_harm || place->member->look.is_down)
        return;
    if (!try_note(self, &foot, &remarks, remarks.count, 2)) try_note(self, &foot, &remarks, 1, 1);
}

static void draw_note(Bands *self, const NodePlace *place)
{
    Remarks remarks = remarks_of(self, place->member), first = wrapped(remarks.items[0]);
    if (remarks.count == 0) return;
    if (remarks.count == 2 &&
        (try_note(self, place, &remarks, 2, 2) || try_note(self, place, &remarks, 2, 1) ||
         (!remarks.items[1].is_minor && try_note(self, place, &remarks, 2, 0))))
        return;
    first.items[2] = remarks.items[1];
    if (remarks.count == 2 && first.is_wrapped && !remarks.items[1].is_minor &&
        place->rect.h >= 3 * LINE_HEIGHT &&
        (try_note(self, place, &first, 3, 3) || try_note(self, place, &first, 3, 2)))
        return;
    if (try_note(self, place, &remarks, 1, 1) || try_note(self, place, &first, first.count, 2))
        return;
    if (!try_note(self, place, &remarks, 1, 0) &&
        (remarks.items[0].is_harm || place->member->is_demoted))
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
    if (self->shards.items[place->member->shard].is_featured && !remarks.items[0].is_minor)
        return NOTE_FEATURED;
    return remarks.items[0].is_harm    ? NOTE_HARM
           : remarks.items[0].is_minor ? NOTE_MINOR
                                       : NOTE_MAJOR;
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
