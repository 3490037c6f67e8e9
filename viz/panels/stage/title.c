/* title.c -- the lines at the top left: what is going on, in the order of how much it
 * matters; and the banner of a split brain. */
#include "viz/panels/stage/title.h"

#include "viz/scene/panel.h"
#include "viz/ui/control.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/meter.h"
#include "viz/ui/rect.h"

#include "sim/base/bitset.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>

#define LEFT          24.0f
#define TITLE_BASE    34.0f
#define LINE          22.0f
#define METER_GAP     14.0f
#define COUNTED_HOSTS 120U /* the links of more are estimated */
#define BANNER_HEIGHT 48.0f

/* "Six", at the beginning of a sentence. */
static void append_count(Text *text, uint32_t count)
{
    char room[16], first[2] = {0};
    const char *word = stage_count_word(count, room);
    first[0] = (char)toupper((unsigned char)word[0]);
    text_append(text, "%s%s", first, word + 1);
}

/* ---- an election ---- */

static void title_election(const Stage *stage, Title *title)
{
    const ElectionModel *election = &stage->model->election;
    const TraceState *state = &stage->model->state;
    HostId candidate = election->candidate;
    text_append(&title->head, "Epoch %llu election", (unsigned long long)election->epoch);
    const char *name = stage_host_name(stage, candidate);
    HostId primary = candidate < state->hosts.count
                         ? stage_host_of(stage, state->hosts.items[candidate].repl_primary)
                         : HOST_NONE;
    if (primary != HOST_NONE && primary != candidate) {
        text_append(&title->under, "%s requests votes to replace %s", name,
                    stage_host_name(stage, primary));
    } else {
        text_append(&title->under, "%s requests votes", name);
    }
    if (stage->map.figure == FIGURE_ELECTION) return;
    title->count = stage_votes(stage, title->voters);
    stage_sort_voters(title->voters, title->count);
    if (title->count > 0) title->meter = "Votes";
    title->needed = election->needed;
    panel_vote_count(stage->model, title->words, sizeof(title->words));
}

/* ---- a cut ---- */

/* Who has a majority of the voters that it knows; after a TAKEOVER that may be both sides. */
static void tell_majority(const Stage *stage, Title *title)
{
    const Model *model = stage->model;
    char room[16], name[ISLAND_NAME_SIZE];
    uint32_t able = 0;
    for (uint32_t i = 0; i < model->islands.count; i++) {
        if (!model->islands.items[i].has_majority) continue;
        able++;
        model_island_name(model, (uint16_t)i, name);
    }
    if (able == 0) text_append(&title->under, "none of them has a majority");
    else if (able == 1) text_append(&title->under, "%s has the majority of voters", name);
    else
        text_append(&title->under, "%s of them have a majority in their own view",
                    stage_count_word(able, room));
    title->warns = able != 1;
}

static void title_cut(const Stage *stage, Title *title)
{
    uint32_t shown = stage_islands_count(stage->model);
    char room[16], seconds[24];
    text_append(&title->head, "Network partition: %s islands", stage_count_word(shown, room));
    SimTime since = model_cut_since(stage->model);
    if (since != SIM_TIME_NEVER && since <= stage->model->time) {
        stage_seconds(stage, stage->model->time - since, seconds);
        text_append(&title->under, "for %s s; ", seconds);
    }
    tell_majority(stage, title);
}

/* The firewall that came last, when nothing else parts anybody; NULL. */
static const NetRuleState *only_firewall(const Model *model)
{
    const NetRuleState *wall = NULL;
    for (uint32_t i = 0; i < model->state.rules.count; i++) {
        const NetRuleState *rule = &model->state.rules.items[i];
        if (rule_cuts(rule)) return NULL;
        if (rule->port != PORT_ANY) wall = rule;
    }
    return wall;
}

static void title_firewall(const Stage *stage, const NetRuleState *wall, Title *title)
{
    char seconds[24];
    const Model *model = stage->model;
    SimTime since = model_cut_since(model);
    const char *port = wall->port == PORT_BUS ? "bus port" : "client port";
    uint32_t count = bitset_count(wall->to, BITSET_WORDS_HOSTS);
    HostId first = (HostId)bitset_next(wall->to, HOSTS_MAX, 0);
    if (count == 1)
        text_append(&title->head, "The %s of %s is closed", port, stage_host_name(stage, first));
    else text_append(&title->head, "The %ss of %u nodes are closed", port, count);
    stage_seconds(stage, model->time > since ? model->time - since : 0, seconds);
    text_append(&title->under, "for %s s; outgoing connections still work", seconds);
}

/* One way, or between some pairs only: everybody still reaches everybody, over others. */
static void title_partial_cut(const Stage *stage, Title *title)
{
    char seconds[24];
    const NetRuleState *wall = only_firewall(stage->model);
    if (wall) {
        title_firewall(stage, wall, title);
        return;
    }
    SimTime since = model_cut_since(stage->model);
    stage_seconds(stage, stage->model->time > since ? stage->model->time - since : 0, seconds);
    text_append(&title->head, "Partial network partition");
    text_append(&title->under, "for %s s; no group is fully isolated", seconds);
}

/* ---- nodes in trouble ---- */

static bool is_down(const Stage *stage, uint32_t host)
{
    ProcessStatus status = stage->model->state.hosts.items[host].status;
    return status == PROCESS_DEAD || status == PROCESS_IS_FROZEN;
}

/* The last node of the cluster to go, as it is the news. */
static HostId newest_down(const Stage *stage, uint32_t *count)
{
    HostId newest = HOST_NONE;
    *count = 0;
    for (uint32_t i = 0; i < stage->map.hosts && i < stage->model->hosts.count; i++) {
        if (!is_down(stage, i) || !stage_is_known(stage->model, (HostId)i)) continue;
        (*count)++;
        const HostState *state = &stage->model->state.hosts.items[i];
        if (newest == HOST_NONE || state->since >= stage->model->state.hosts.items[newest].since)
            newest = (HostId)i;
    }
    return newest;
}

static bool is_replaced(const Stage *stage, HostId host)
{
    const HostModel *model = &stage->model->hosts.items[host];
    if (!model->is_primary || model->shard >= stage->model->shards.count) return true;
    HostId owner = stage->model->shards.items[model->shard].owner;
    return owner != host && stage_is_running(stage, owner);
}

static void under_down(const Stage *stage, Title *title, HostId host)
{
    const HostModel *model = &stage->model->hosts.items[host];
    if (model->failed_by > 0) {
        text_append(&title->under, "%u node%s as FAIL", model->failed_by,
                    model->failed_by == 1 ? " marks it" : "s mark it");
        NodeId node = stage->model->state.hosts.items[host].node;
        for (uint32_t i = 0; i < stage->model->hosts.count; i++) {
            const HostModel *other = &stage->model->hosts.items[i];
            if (other->deadline != DEADLINE_ELECTION || other->deadline_at <= stage->model->time)
                continue;
            if (other->primary != node) continue;
            text_append(&title->under, "; %s prepares an election",
                        stage_host_name(stage, (HostId)i));
            break;
        }
    } else if (model->suspected_by > 0) {
        text_append(&title->under, "%u node%s it; FAIL needs a majority of the voters",
                    model->suspected_by, model->suspected_by == 1 ? " suspects" : "s suspect");
    } else {
        text_append(&title->under, "not detected yet");
    }
}

static void title_down(const Stage *stage, Title *title, HostId host, uint32_t count)
{
    const HostState *state = &stage->model->state.hosts.items[host];
    const HostModel *model = &stage->model->hosts.items[host];
    char seconds[24];
    stage_seconds(stage, stage->model->time - state->since, seconds);
    const char *name = stage_host_name(stage, host);
    bool had_slots = model->shard < stage->model->shards.count;
    if (is_replaced(stage, host) && model->is_primary && had_slots) {
        HostId owner = stage->model->shards.items[model->shard].owner;
        text_append(&title->head, "%s has taken over the slots of %s",
                    stage_host_name(stage, owner), name);
        text_append(&title->under, "%s has been down for %s s", name, seconds);
    } else {
        text_append(&title->head, "%s has been %s for %s s", name,
                    state->status == PROCESS_DEAD ? "down" : "frozen", seconds);
        under_down(stage, title, host);
    }
    if (count > 1) text_append(&title->under, "; %u nodes are down", count);
}

/* ---- quiet states ---- */

/* How many acquaintances the running processes have made, themselves included, with others that run;
 * of a large cluster
 * the first one's only, times their number. */
static uint32_t count_known(const Stage *stage, uint32_t *running, uint32_t *shaking)
{
    const TraceState *state = &stage->model->state;
    uint32_t known = 0;
    *running = *shaking = 0;
    for (uint32_t i = 0; i < state->hosts.count && i < state->host_stride; i++) {
        if (!stage_is_running(stage, (HostId)i)) continue;
        if (!state_in_cluster(&state->hosts.items[i])) continue;
        if (stage->model->hosts.items[i].is_apart) continue;
        (*running)++;
        *shaking += state->hosts.items[i].handshakes.count;
        if (state->hosts.count > COUNTED_HOSTS && *running > 1) continue;
        for (uint32_t j = 0; j < state->nodes.count && j < state->node_stride; j++) {
            const Belief *belief = state_belief(state, (HostId)i, (NodeId)j);
            if (stage->model->hosts.items[state->nodes.items[j].host].is_apart) continue;
            known += belief->known && !(belief->flags & FLAG_HANDSHAKE) &&
                     stage_is_present(stage, (NodeId)j);
        }
    }
    return state->hosts.count > COUNTED_HOSTS ? known * *running : known;
}

/* Before everybody knows everybody, and before there are slots. False: the cluster is past that. */
static bool title_birth(const Stage *stage, Title *title)
{
    uint32_t running, shaking, known = count_known(stage, &running, &shaking);
    bool all_met = known >= running * running;
    if (all_met && stage->model->shards.count > 0) return false;
    if (running == 0) {
        text_append(&title->head, "No node is running");
    } else if (known <= running && shaking == 0) {
        append_count(&title->head, running);
        text_append(&title->head, running == 1 ? " unconnected node" : " unconnected nodes");
        text_append(&title->under, "each knows only itself");
    } else if (!all_met) {
        append_count(&title->head, running);
        text_append(&title->head, " nodes meet");
        bool is_guess = stage->model->state.hosts.count > COUNTED_HOSTS;
        text_append(&title->under, "%s%u of %u links established", is_guess ? "about " : "",
                    known - running, running * (running - 1));
    } else {
        append_count(&title->head, running);
        text_append(&title->head, " nodes know each other");
        text_append(&title->under, "no slot is served yet");
    }
    return true;
}

/* Of the running nodes the one that most others hold for failed or suspect; HOST_NONE. */
static HostId most_doubted(const Stage *stage)
{
    HostId found = HOST_NONE;
    uint32_t most = 0;
    for (uint32_t i = 0; i < stage->model->hosts.count; i++) {
        const HostModel *host = &stage->model->hosts.items[i];
        uint32_t doubts = (uint32_t)host->failed_by << 16 | host->suspected_by;
        if (!stage_is_running(stage, (HostId)i) || doubts <= most) continue;
        found = (HostId)i;
        most = doubts;
    }
    return found;
}

static void title_doubts(const Stage *stage, Title *title, HostId host)
{
    const HostModel *model = &stage->model->hosts.items[host];
    const char *name = stage_host_name(stage, host);
    if (model->failed_by > 0)
        text_append(&title->head, "%u node%s %s as FAIL", model->failed_by,
                    model->failed_by == 1 ? " marks" : "s mark", name);
    else
        text_append(&title->head, "%u node%s %s", model->suspected_by,
                    model->suspected_by == 1 ? " suspects" : "s suspect", name);
    text_append(&title->under, "but it is running");
}

/* All tables of slots are equal. */
static void title_agreement(const Stage *stage, Title *title, uint32_t running)
{
    uint32_t primaries = 0;
    char room[16];
    const Model *model = stage->model;
    for (uint32_t i = 0; i < model->hosts.count; i++)
        primaries += state_runs_node(&model->state.hosts.items[i]) &&
                     model->hosts.items[i].is_primary && !model->hosts.items[i].is_apart;
    uint32_t replicas = running - primaries;
    if (running == 1) text_append(&title->head, "One node owns every slot");
    else text_append(&title->head, "All %s agree on the slots", stage_count_word(running, room));
    text_append(&title->under, "%u primar%s and %u replica%s", primaries,
                primaries == 1 ? "y" : "ies", replicas, replicas == 1 ? "" : "s");
    if (model->states_fail > 0) return;
    text_append(&title->under, ", ");
    panel_append_service(model, &title->under);
}

static void title_quiet(const Stage *stage, Title *title)
{
    const Model *model = stage->model;
    uint32_t running = model->running;
    for (uint32_t i = 0; i < model->hosts.count; i++)
        running -= model->hosts.items[i].is_apart && state_runs_node(&model->state.hosts.items[i]);
    HostId doubted = most_doubted(stage);
    char room[16];
    if (model->covered < SLOT_COUNT) {
        text_append(&title->head, "%u of %u slots have an owner", model->covered, SLOT_COUNT);
    } else if (title_slots(stage, title)) {
        /* slots move: that is the news */
    } else if (model->opinions > 1) {
        append_count(&title->head, model->opinions);
        text_append(&title->head, " different slot tables");
        if (model->factions.items[0].hosts == 1) text_append(&title->under, "no two nodes agree");
        else
            text_append(&title->under, "the most common is shared by %s of %u nodes",
                        stage_count_word(model->factions.items[0].hosts, room), running);
    } else if (doubted != HOST_NONE) {
        title_doubts(stage, title, doubted);
    } else {
        title_agreement(stage, title, running);
    }
    if (model->states_fail == 0) return;
    text_append(&title->under, "%scluster_state: ok at %u, fail at %u",
                title->under.size > 0 ? "; " : "", model->states_ok, model->states_fail);
}

/* An operation in steps: what it stops by plan is no news, but who else is down is. */
static void title_procedure(const Stage *stage, Title *title)
{
    const Model *model = stage->model;
    const ProcedureModel *procedure = stage->map.steps.procedure;
    uint32_t count = 0;
    HostId down = HOST_NONE;
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        if (!is_down(stage, i) || !stage_is_known(stage->model, (HostId)i)) continue;
        if (stage_restarts(stage, (HostId)i)) continue;
        down = (HostId)i;
        count++;
    }
    title->warns = procedure->ended && !procedure->done;
    procedure_title(model, &title->head);
    if (count == 1) text_append(&title->under, "%s is down; ", stage_host_name(stage, down));
    else if (count > 1) text_append(&title->under, "%u nodes are down; ", count);
    procedure_facts(model, &title->under);
}

static void title_truth(const Stage *stage, Title *title)
{
    uint32_t down;
    HostId newest = newest_down(stage, &down);
    if (stage->map.steps.procedure && !stage_is_cut(stage)) title_procedure(stage, title);
    else if (stage->model->election.active) title_election(stage, title);
    else if (stage_is_cut(stage)) title_cut(stage, title);
    else if (newest != HOST_NONE) title_down(stage, title, newest, down);
    else if (title_birth(stage, title)) return;
    else if (model_cut_since(stage->model) != SIM_TIME_NEVER) title_partial_cut(stage, title);
    else title_quiet(stage, title);
}

/* ---- as one node believes ---- */

static void title_belief(const Stage *stage, Title *title)
{
    const char *name = stage_host_name(stage, stage->observer);
    uint32_t suspected = 0, failed = 0, known = 0;
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        const TraceState *state = &stage->model->state;
        NodeId node = state->hosts.items[i].node;
        if (node >= state->node_stride || stage->observer >= state->host_stride) continue;
        const Belief *belief = state_belief(state, stage->observer, node);
        known += belief->known;
        suspected += (belief->flags & (FLAG_FAIL | FLAG_PFAIL)) == FLAG_PFAIL;
        failed += (belief->flags & FLAG_FAIL) != 0;
    }
    title->has_eye = true;
    text_append(&title->head, "What %s believes", name);
    if (!stage_is_believer(stage)) {
        text_append(&title->under, "nothing: the node is not running");
        return;
    }
    if (known <= 1) {
        text_append(&title->under, "it knows only itself");
    } else if (suspected + failed == 0) {
        text_append(&title->under, "it knows %u nodes and suspects none", known);
    } else {
        text_append(&title->under, "it knows %u nodes: %u P?, %u F!", known, suspected, failed);
    }
    title->count = stage_voters(stage, stage->observer, title->voters);
    uint32_t reached = 0;
    for (uint32_t i = 0; i < title->count; i++) reached += title->voters[i].state == VOTER_REACHED;
    if (title->count == 0 || title->count > 60) return;
    title->meter = "Voters not suspected";
    snprintf(title->words, sizeof(title->words), "%u of %u, %u needed", reached, title->count,
             sides_quorum(title->count));
}

/* ---- drawing ---- */

/* The meter with its label and words, as far as there is room beside the title. */
static void draw_meter(const Stage *stage, const Title *title, Point at, float room)
{
    const Theme *theme = stage->theme;
    bool has_names = title->count <= 8;
    float height = has_names ? 22 : 18;
    Rect line = {at.x, at.y, room, height};
    float x = at.x + label_width(&stage->ui, TYPE_BODY, title->meter) + METER_GAP;
    float width = (float)title->count * (has_names ? 52 : 16);
    if (x + width > at.x + room) return; /* the words under the title must do */
    label_draw(&stage->ui, (Point){at.x, label_middle(&stage->ui, line, TYPE_BODY)}, ALIGN_LEFT,
               TYPE_BODY, theme->text2, title->meter);
    Rect used =
        meter_quorum(&stage->ui, (Point){x, at.y}, title->voters, title->count, title->needed);
    x += used.w + METER_GAP + 2;
    float words = label_width(&stage->ui, TYPE_BODY_STRONG, title->words);
    if (x + words <= at.x + room)
        label_draw(&stage->ui, (Point){x, label_middle(&stage->ui, line, TYPE_BODY_STRONG)},
                   ALIGN_LEFT, TYPE_BODY_STRONG, theme->text, title->words);
}

static void draw_title(const Stage *stage, const Title *title)
{
    const Theme *theme = stage->theme;
    bool has_field = title->meter != NULL && title->count > 60;
    bool has_meter = title->meter != NULL && !has_field;
    Point at = {stage->rect.x + LEFT, stage->rect.y + TITLE_BASE};
    float room = stage->rect.w - 16 - LEFT, x = at.x, wide = 0;
    if (title->has_eye) {
        icon_draw(stage->list, ICON_EYE, (Point){x + 10, at.y - 5}, 20, theme->text);
        x += 30;
    } else if (title->warns) {
        icon_draw(stage->list, ICON_WARNING, (Point){x + 9, at.y - 6}, 17, theme->danger_text);
        x += 27;
    }
    float left = room; /* what is left beside the words is the meter's */
    if (has_field) left -= label_width(&stage->ui, TYPE_BODY_STRONG, title->words) + METER_GAP;
    wide = x - at.x +
           label_cut(&stage->ui, (Point){x, at.y}, left - (x - at.x), TYPE_STAGE_TITLE, theme->text,
                     text_chars(&title->head));
    float under = label_facts(&stage->ui, (Point){at.x, at.y + LINE}, ALIGN_LEFT, left, TYPE_BODY,
                              theme->text3, text_chars(&title->under));
    if (under > wide) wide = under;
    if (has_meter) draw_meter(stage, title, (Point){at.x + wide + 40, at.y - 8}, room - wide - 40);
    if (has_field)
        label_draw(&stage->ui, (Point){at.x + room, at.y}, ALIGN_RIGHT, TYPE_BODY_STRONG,
                   theme->text, title->words);
}

/* The longest way to say it that has room. */
static void banner_words(const Stage *stage, float room, char *words, size_t size)
{
    const Contest *contest = &stage->model->contest;
    const char *a = stage_host_name(stage, contest->a), *b = stage_host_name(stage, contest->b);
    char slots[48] = "";
    const char *claim = model_has_observations(stage->model) ? "writable" : "owners";
    if (contest->count > 1) snprintf(slots, sizeof(slots), " and %u more", contest->count - 1);
    for (uint32_t i = 0; i < 3; i++) {
        if (i == 0)
            snprintf(words, size, "slot %u%s: %s (epoch %llu) and %s (epoch %llu) both %s",
                     contest->first_slot, slots, b, (unsigned long long)contest->epoch_b, a,
                     (unsigned long long)contest->epoch_a, claim);
        else if (i == 1)
            snprintf(words, size, "slot %u%s: %s and %s both %s", contest->first_slot, slots, b, a,
                     claim);
        else snprintf(words, size, "%s and %s both %s", b, a, claim);
        if (label_width(&stage->ui, TYPE_NARRATION, words) <= room) return;
    }
}

static void draw_banner(const Stage *stage)
{
    const Theme *theme = stage->theme;
    const Contest *contest = &stage->model->contest;
    Rect banner = {stage->rect.x + LEFT, stage->rect.y + 16, stage->rect.w - LEFT - 8,
                   BANNER_HEIGHT};
    char words[160], seconds[24], age[32];
    draw_rect(stage->list, banner, 8, theme->danger, STROKE_NONE);
    icon_draw(stage->list, ICON_WARNING, (Point){banner.x + 27, banner.y + 23}, 20,
              theme->danger_ink);
    float x = banner.x + 50, y = label_middle(&stage->ui, banner, TYPE_STAGE_TITLE);
    x += label_draw(&stage->ui, (Point){x, y}, ALIGN_LEFT, TYPE_STAGE_TITLE, theme->danger_ink,
                    "Split-brain") +
         10;
    stage_seconds(stage,
                  stage->model->time > contest->since ? stage->model->time - contest->since : 0,
                  seconds);
    snprintf(age, sizeof(age), "%s s", seconds);
    float right = rect_right(banner) - 18;
    float room = right - label_width(&stage->ui, TYPE_CLOCK, age) - 20 - x;
    banner_words(stage, room, words, sizeof(words));
    label_cut(&stage->ui, (Point){x, y}, room, TYPE_NARRATION, theme->danger_ink, words);
    label_draw(&stage->ui, (Point){right, label_middle(&stage->ui, banner, TYPE_CLOCK)},
               ALIGN_RIGHT, TYPE_CLOCK, theme->danger_ink, age);
}

void stage_title(const Stage *stage)
{
    if (stage->map.is_low) return;
    if (stage->model->contest.count > 0 && stage->observer == HOST_NONE) {
        draw_banner(stage);
        return;
    }
    Title title = {0};
    if (stage->state->lens == LENS_CLIENT) {
        title.has_eye = true;
        stage_client_title(stage, &title.head, &title.under);
    } else if (stage->observer != HOST_NONE) title_belief(stage, &title);
    else title_truth(stage, &title);
    draw_title(stage, &title);
    text_deinit(&title.head);
    text_deinit(&title.under);
}
