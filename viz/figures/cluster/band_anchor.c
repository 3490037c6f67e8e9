/* band_anchor.c -- finds the anchor, and the roles and faults of that moment, which decide the layout; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"
#include "viz/model/exits.h"

#define ONE_ACTION                                                                                 \
    SIM_SEC /* a fault that ended this shortly before the anchor still has its group */

static void advance(Bands *self, uint64_t seq, SimTime time)
{
    if (seq > self->anchor.seq && seq <= self->model->state.seq) self->anchor = (Moment){seq, time};
}

static bool regroups(const Fault *fault)
{
    return fault->kind != FAULT_MESSAGE && !fault->planned;
}

/* The anchor includes all records of its instant, since an action and its direct effects belong together. */
static void find_last_action(Bands *self, const FaultList *faults)
{
    Records hosts = figure_records(self->input, TRACE_HOST_ADDED, 0);
    TraceRecord record;
    if (records_take_last(&hosts, &record)) advance(self, record.seq, record.time);
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        if (!regroups(fault)) continue;
        advance(self, fault->seq, fault->from);
        advance(self, fault->end_seq, fault->to);
    }
    for (Records roles = figure_records(self->input, TRACE_ROLE_CHANGED, self->anchor.seq);
         records_take_last(&roles, &record);)
        if (record.u.ROLE_CHANGED.reason == ROLE_COMMAND ||
            record.u.ROLE_CHANGED.reason == ROLE_RESET)
            advance(self, record.seq, record.time);
    uint64_t last = trace_last_at(self->model->trace, self->anchor.time);
    self->anchor.seq = last < self->model->state.seq ? last : self->model->state.seq;
}

/* Undoes the changes of role that the cluster has made by itself since the anchor. */
static void rewind_roles(Bands *self)
{
    const Model *model = self->model;
    NodeId primaries[HOSTS_MAX];
    uint16_t shards[HOSTS_MAX];
    uint64_t read = 0; /* the record at which the hosts had `shards` */
    Records roles = figure_records(self->input, TRACE_ROLE_CHANGED, self->anchor.seq);
    model_primaries_at(model, self->anchor.seq, primaries);
    for (TraceRecord record; records_take_first(&roles, &record);) {
        Member *member = bands_member(self, record.host);
        if (!member) continue;
        const Member *primary = bands_member(self, figure_host_of(model, primaries[record.host]));
        model_shards_at(model, read, record.seq, shards);
        read = record.seq;
        /* A primary that a migration has drained joins another shard, as an ordinary replica. */
        if (!primary && record.u.ROLE_CHANGED.reason == ROLE_LOST_SLOTS &&
            shards[record.host] != member->look.shard)
            continue;
        member->was_replica = primaries[record.host] != NODE_NONE;
        if (primary && record.u.ROLE_CHANGED.reason == ROLE_MIGRATION)
            member->home = primary->shard;
    }
}

/* Of the primaries that a shard had at the anchor, the owner was the one that had been promoted last. */
static void find_owner(const BandShard *shard, const uint32_t *promoted)
{
    Member *owner = NULL;
    for (Member *member = shard->members; member < shard->members + shard->count; member++)
        if (!member->was_replica &&
            (!owner || promoted[member->look.host] > promoted[owner->look.host]))
            owner = member;
    if (owner) owner->was_owner = true;
}

void bands_find_anchor(Bands *self)
{
    const RunFacts *facts = self->model->is_belief ? NULL : self->input->index->facts;
    uint32_t promoted[HOSTS_MAX] = {0};
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        member->home = member->shard;
        member->was_replica = member->look.role == NODE_REPLICATES;
    }
    if (facts) {
        find_last_action(self, &facts->faults);
        rewind_roles(self);
        for (uint32_t i = 0, end = array_until(&facts->failovers.promotions, self->anchor.seq);
             i < end; i++)
            promoted[facts->failovers.promotions.items[i].host] = i + 1;
    }
    for (BandShard *shard = self->shards.items; shard < self->shards.items + self->shards.count;
         shard++) {
        for (uint32_t i = 0; i < shard->count && shard->members->is_drained; i++)
            shard->members[i].was_replica = i > 0;
        find_owner(shard, promoted);
    }
}

/* Finds the hosts with a fault of their own, and those whose fault or cut has ended at the anchor. */
static void find_faulty(Bands *self, uint64_t *hosts)
{
    const RunFacts *facts = self->model->is_belief ? NULL : self->input->index->facts;
    for (uint32_t i = facts ? array_until(&facts->faults.all, self->anchor.seq) : 0; i-- > 0;) {
        const Fault *fault = &facts->faults.all.items[i];
        const NetRuleState *rule = fault->rule;
        bool is_active = fault_is_active(fault, self->anchor.seq);
        if (!regroups(fault) || (!is_active && fault->to + ONE_ACTION < self->anchor.time))
            continue;
        self->has_fault |= is_active;
        if (!rule) bitset_add(hosts, fault->host);
        if (!rule || is_active) continue;
        const uint64_t *fewer = bitset_count(rule->from, BITSET_WORDS_HOSTS) <=
                                        bitset_count(rule->to, BITSET_WORDS_HOSTS)
                                    ? rule->from
                                    : rule->to;
        for (uint32_t word = 0; word < BITSET_WORDS_HOSTS; word++) hosts[word] |= fewer[word];
    }
}

/* A shard is affected if a fault has hit its primary. Only if there is no such shard do replicas count. */
void bands_find_groups(Bands *self)
{
    uint64_t faulty[BITSET_WORDS_HOSTS] = {0};
    find_faulty(self, faulty);
    for (uint32_t i = 0; i < self->shards.count; i++)
        self->shards.items[i].group = i < self->owning_shards ? GROUP_OTHERS : GROUP_SPARE;
    for (uint32_t turn = 0; turn < 2 && self->affected_shards == 0; turn++) {
        for (uint32_t i = 0; i < self->members.count; i++) {
            const Member *member = &self->members.items[i];
            BandShard *shard = &self->shards.items[member->home];
            if (shard->group != GROUP_OTHERS || member->was_replica != (turn == 1)) continue;
            if (member->side == 0 && !member->is_singled_out &&
                !bitset_has(faulty, member->look.host))
                continue;
            shard->group = GROUP_AFFECTED;
            self->affected_shards++;
            if (shard->members->look.shard < HOSTS_MAX)
                bitset_add(self->diagram->palette.affected, shard->members->look.shard);
        }
    }
}
