/* band_anchor.c -- finds the anchor, and the roles and faults of that moment, which decide the layout; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/trace/record.h"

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

/* Gives the nodes in `changed` the role of their last change up to the anchor. Without one, a node was a primary. */
static void read_earlier_roles(Bands *self, uint64_t *changed, const uint64_t *migrated)
{
    Records roles =
        records_between(&self->input->index->records, TRACE_ROLE_CHANGED, 0, self->anchor.seq);
    TraceRecord record;
    if (bitset_count(changed, BITSET_WORDS_HOSTS) == 0) return;
    while (records_take_last(&roles, &record)) {
        if (!bitset_has(changed, record.host)) continue;
        Member *member = bands_member(self, record.host);
        const Member *primary =
            bands_member(self, figure_host_of(self->model, record.u.ROLE_CHANGED.primary));
        bitset_remove(changed, record.host);
        member->was_replica = record.u.ROLE_CHANGED.primary != NODE_NONE;
        if (primary && bitset_has(migrated, record.host)) member->home = primary->shard;
    }
}

/* Undoes the changes of role that the cluster has made by itself. One that a command has made is a new anchor. */
static void rewind_roles(Bands *self)
{
    uint64_t changed[BITSET_WORDS_HOSTS] = {0}, migrated[BITSET_WORDS_HOSTS] = {0};
    Records roles = figure_records(self->input, TRACE_ROLE_CHANGED, self->anchor.seq);
    TraceRecord record;
    while (records_take_last(&roles, &record)) {
        Member *member = bands_member(self, record.host);
        RoleReason reason = record.u.ROLE_CHANGED.reason;
        if (!member) continue;
        if (reason == ROLE_COMMAND || reason == ROLE_RESET) {
            advance(self, record.seq, record.time);
            break;
        }
        /* A primary that a migration has drained joins another shard, as an ordinary replica. */
        uint16_t own = reason == ROLE_LOST_SLOTS
                           ? model_shard_at(self->model, record.host, record.seq)
                           : SHARD_NONE;
        if (own < self->model->shards.count && self->model->shards.items[own].slots == 0 &&
            own != member->look.shard)
            continue;
        member->was_replica = false;
        bitset_add(changed, record.host);
        if (reason == ROLE_MIGRATION) bitset_add(migrated, record.host);
    }
    read_earlier_roles(self, changed, migrated);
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
    Records hosts = figure_records(self->input, TRACE_HOST_ADDED, 0);
    uint32_t promoted[HOSTS_MAX] = {0};
    TraceRecord record;
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        member->home = member->shard;
        member->was_replica = member->look.role == NODE_REPLICATES;
    }
    if (facts) {
        if (records_take_last(&hosts, &record)) advance(self, record.seq, record.time);
        for (uint32_t i = 0; i < facts->faults.all.count; i++) {
            const Fault *fault = &facts->faults.all.items[i];
            if (!regroups(fault)) continue;
            advance(self, fault->seq, fault->from);
            advance(self, fault->end_seq, fault->to);
        }
        rewind_roles(self);
        for (uint32_t i = 0, end = array_until(&facts->failovers.promotions, self->anchor.seq);
             i < end; i++)
            promoted[facts->failovers.promotions.items[i].host] = i + 1;
    }
    for (uint32_t i = 0; i < self->shards.count; i++) find_owner(&self->shards.items[i], promoted);
}

/* Finds the hosts with a fault of their own, and those whose fault or cut has ended at the anchor. */
static void find_faulty(const Bands *self, uint64_t *hosts)
{
    const RunFacts *facts = self->model->is_belief ? NULL : self->input->index->facts;
    for (uint32_t i = facts ? array_until(&facts->faults.all, self->anchor.seq) : 0; i-- > 0;) {
        const Fault *fault = &facts->faults.all.items[i];
        const NetRuleState *rule = fault->rule;
        bool is_active = fault_is_active(fault, self->anchor.seq);
        if (!regroups(fault) || (!is_active && fault->to + ONE_ACTION < self->anchor.time))
            continue;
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
