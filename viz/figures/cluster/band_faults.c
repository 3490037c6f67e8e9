/* band_faults.c -- finds the faulty links, and writes them and what else has no place into the footer; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/base/keyslot.h"
#include "sim/trace/names.h"
#include "viz/figures/cluster/describe.h"

#define MORE_WIDTH 150.0F /* room for the number of faults that are left out */
#define MARKED_MAX 3U     /* most nodes that get a badge for their links to one client */

static uint32_t size_of(const uint64_t *hosts)
{
    return bitset_count(hosts, BITSET_WORDS_HOSTS);
}

/* --- faulty links --- */

/* Fills in the hosts at the two ends of a link fault, and returns whether any remain. For a cut, it omits hosts that
 * are on no partition side with a host of the opposite end, since the drawn partition already shows that. */
static bool find_ends(const Bands *self, LinkFault *entry)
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
static void mark_end(Bands *self, const LinkFault *entry, uint32_t end)
{
    uint32_t size = fault_end_size(entry, end), other = fault_end_size(entry, 1 - end);
    bool faces_node = bands_member(self, bitset_next(entry->ends[1 - end], HOSTS_MAX, 0)) != NULL;
    if (size >= 2 * other && (faces_node || size > MARKED_MAX)) return;
    if (size > MARKED_MAX && bands_whole_zone(self, entry->ends[end])) return;
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        member->is_singled_out |= bitset_has(entry->ends[end], member->look.host);
    }
}

static void add_link_fault(Bands *self, const NetRuleState *rule)
{
    LinkFault entry = {.rule = rule};
    if (!find_ends(self, &entry)) return;
    array_push(NULL, &self->faults, entry);
    mark_end(self, &entry, 0);
    mark_end(self, &entry, 1);
}

void bands_find_link_faults(Bands *self)
{
    const TraceState *state = &self->model->state;
    const RunFacts *facts = self->input->index->facts;
    for (uint32_t i = 0; i < state->rules.count; i++) add_link_fault(self, &state->rules.items[i]);
    if (!facts || self->model->is_belief) return;
    /* A degraded link between zones is a fault, but not one of the state's network rules. */
    for (uint32_t i = 0; i < facts->faults.all.count; i++) {
        const Fault *fault = &facts->faults.all.items[i];
        if (fault->rule && fault->rule->is_zone_link && fault_is_active(fault, state->seq))
            add_link_fault(self, fault->rule);
    }
}

/* --- the footer --- */

bool bands_put_in_footer(Bands *self, const char *name, Remark remark)
{
    bool fits = bands_put(self, name, &self->footer,
                          (TextStyle){BAND_TEXT, .weight = WEIGHT_SEMIBOLD}, &remark);
    if (fits) rect_take_left(&self->footer, 12);
    return fits;
}

static FigureText names_text(const Bands *self, const uint64_t *hosts)
{
    Text text = {0};
    names_of_hosts(&self->model->state, hosts, size_of(hosts) <= 2 ? NAMES_SENTENCE : NAMES_LABEL,
                   &text);
    FigureText names = bands_text("%s", text_chars(&text));
    text_deinit(&text);
    return names;
}

static Remark after_names(FigureText names, Remark remark)
{
    for (size_t i = 0; i < ARRAY_LENGTH(remark.forms) && remark.forms[i].chars[0]; i++)
        remark.forms[i] = bands_text("%s: %s", names.chars, remark.forms[i].chars);
    return remark;
}

void bands_put_on_hosts(Bands *self, const uint64_t *hosts, Remark remark)
{
    FigureText names = cluster_names(self->model, hosts);
    if (size_of(hosts) == 1)
        cluster_describe_note(self->diagram, names.chars, remark.forms[0].chars);
    else
        description_add_text(&self->diagram->description, TOPIC_RESULT,
                             "Together, %s are labelled \"%s\".", names.chars,
                             remark.forms[0].chars);
    bands_put_in_footer(self, "fault",
                        after_names(size_of(hosts) > 2 ? bands_count(size_of(hosts), "node")
                                                       : names_text(self, hosts),
                                    remark));
}

static Remark describe_link(const Bands *self, const LinkFault *fault)
{
    const NetRuleState *rule = fault->rule;
    uint32_t from = size_of(fault->ends[0]), to = size_of(fault->ends[1]);
    FigureText names[] = {names_text(self, fault->ends[0]), names_text(self, fault->ends[1])};
    Remark remark = {TONE_HARM, {bands_text(rule->oneway ? "cut one way" : "cut")}};
    if (from + to >= size_of(self->hosts) && from != to)
        names[to > from] = bands_text("all others");
    if (rule->port != PORT_ANY)
        remark.forms[0] = bands_text("%s port closed%s", rule->port == PORT_BUS ? "bus" : "client",
                                     rule->only_new ? " to new connections" : "");
    else if (!rule->cut) remark = remark_on_link(rule);
    cluster_describe_link(self->diagram, cluster_names(self->model, fault->ends[0]).chars,
                          cluster_names(self->model, fault->ends[1]).chars,
                          rule->oneway || rule->port != PORT_ANY,
                          rule->cut && rule->port == PORT_ANY ? NULL : remark.forms[0].chars);
    return after_names(bands_text("%s %s %s", names[0].chars,
                                  rule->oneway || rule->port != PORT_ANY ? "→" : "–",
                                  names[1].chars),
                       remark);
}

static void put_links(Bands *self)
{
    for (uint32_t i = 0, count = self->faults.count; i < count; i++) {
        float kept = rect_take_right(&self->footer, i + 1 < count ? MORE_WIDTH : 0).w;
        bool fits = i < 2 &&
                    bands_put_in_footer(self, "fault", describe_link(self, &self->faults.items[i]));
        self->footer.w += kept;
        if (fits) continue;
        bands_put_in_footer(
            self, "more faults",
            (Remark){TONE_HARM, {bands_count(count - i, i > 0 ? "more fault" : "link fault")}});
        return;
    }
}

/* The nodes are too small to show the keys of a lesson. */
static void put_keys(Bands *self)
{
    TraceText key;
    for (uint32_t i = 0; figure_option(self->input, "key", i, &key); i++) {
        const Member *owner = bands_member(self, self->holder[keyslot_of(key.chars, key.size)]);
        if (!owner) continue;
        KeyState state = watched_state(&self->input->index->watched, key, owner->look.host,
                                       self->model->state.seq);
        FigureText name = figure_text(key), value = figure_text(state.value);
        if (state.exists &&
            bands_put_in_footer(
                self, "value",
                (Remark){TONE_PLAIN,
                         {bands_text("%s: %s = %s", owner->look.name, name.chars, value.chars)}}))
            describe_key(self->diagram, self->model,
                         (KeyLook){owner->look.host, name.chars, .value = value.chars});
    }
}

static void put_versions(Bands *self)
{
    const Model *model = self->model;
    for (uint32_t version = model->versions.count; version-- > 0;) {
        uint64_t hosts[BITSET_WORDS_HOSTS] = {0};
        for (uint32_t i = 0; i < self->members.count; i++) {
            NodeLook look = self->members.items[i].look;
            if (!look.is_down && model->hosts.items[look.host].version == version)
                bitset_add(hosts, look.host);
        }
        if (size_of(hosts) > 0)
            bands_put_on_hosts(
                self, hosts,
                (Remark){TONE_MINOR,
                         {bands_text("%s", model->versions.items[version].name.chars)}});
    }
}

void bands_draw_footer(Bands *self)
{
    const Model *model = self->model;
    const Vantages *vantages = &self->bands->vantages;
    if (self->is_zoomed)
        bands_put_in_footer(self, "zoom",
                            (Remark){TONE_PLAIN, {bands_text("%s", self->diagram->zoom_title)}});
    put_keys(self);
    uint32_t unowned = SLOT_COUNT;
    for (uint32_t i = 0; i < self->ranges.count; i++)
        unowned -= self->ranges.items[i].last - self->ranges.items[i].first + 1U;
    if (self->has_bar && unowned > 0 && unowned < SLOT_COUNT && !self->input->beats)
        bands_put_in_footer(
            self, "unowned",
            (Remark){TONE_MINOR, {bands_text("%s: no owner", bands_count(unowned, "slot").chars)}});
    if (model->is_belief) return;
    put_links(self);
    bands_draw_progress(self);
    for (ServiceState state = SERVICE_WAITING;
         self->is_zoomed && vantages->count > 0 && state <= SERVICE_REFUSED; state++) {
        uint32_t percent = availability_percent(&vantages->items->availability, state);
        if (percent > 0)
            bands_put_in_footer(self, "total",
                                (Remark){TONE_HARM,
                                         {bands_text("whole cluster: %u%% %s", percent,
                                                     range_word(range_state_of(state)))}});
    }
    if (!model_has_observations(model))
        bands_put_in_footer(self, "limit", (Remark){TONE_MINOR, {{"service at best"}}});
    if (vantages->count > 0 && vantages->items->has_waiting &&
        vantages->items->availability.slots[SERVICE_SERVED] == SLOT_COUNT)
        bands_put_in_footer(self, "waiting",
                            (Remark){TONE_HARM, {{"earlier requests still wait"}}});
    if (model_is_mixed(model)) put_versions(self);
}
