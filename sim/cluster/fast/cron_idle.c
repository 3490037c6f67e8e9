/* cron_idle.c -- ticks in which a node has nothing to do (cron_due.h). */
#include "sim/cluster/fast/cron_due.h"

#include "sim/cluster/table/sample.h"
#include "sim/cluster/slots.h"

#if defined(__SSE2__)
#include <emmintrin.h>
#endif

#define SHARE_TICKS   32  /* so often nodes that agree come to share one table of owners */
#define SETTLED_TICKS 50  /* without a change of flags or links */
#define LOOKS_KEPT    256 /* a longer list was for a tick that looked at all: it is given back */
#define SCAN_MAX      256 /* of more records some are due in nearly each tick */

/* The next slice in which a record is due. */
static uint32_t next_due(const Node *self)
{
    uint8_t from = (uint8_t)self->derived.last_slice, least = UINT8_MAX;
    uint32_t i = 0;
    if (self->known.count > SCAN_MAX) return 0;
#if defined(__SSE2__)
    __m128i first = _mm_set1_epi8((char)from), found = _mm_set1_epi8(-1);
    for (; i + 16 <= self->known.count; i += 16) {
        __m128i due = _mm_loadu_si128((const __m128i *)(const void *)&self->derived.due[i]);
        found = _mm_min_epu8(found, _mm_sub_epi8(due, first));
    }
    found = _mm_min_epu8(found, _mm_srli_si128(found, 8));
    found = _mm_min_epu8(found, _mm_srli_si128(found, 4));
    found = _mm_min_epu8(found, _mm_srli_si128(found, 2));
    found = _mm_min_epu8(found, _mm_srli_si128(found, 1));
    least = (uint8_t)_mm_cvtsi128_si32(found);
#endif
    for (; i < self->known.count; i++) {
        uint8_t ahead = (uint8_t)(self->derived.due[i] - from);
        if (ahead < least) least = ahead;
    }
    return self->derived.last_slice + least;
}

static uint32_t next_multiple(uint32_t count, uint32_t of)
{
    return (count / of + 1) * of;
}

/* The next tick that has work beside the records. */
static void plan_full_tick(Node *self)
{
    uint32_t count = self->cron_count, full = next_multiple(count, RANDOM_PING_TICKS);
    uint32_t share = next_multiple(count, SHARE_TICKS);
    uint32_t settled =
        self->derived.traits_age < SETTLED_TICKS ? SETTLED_TICKS - self->derived.traits_age : full;
    if (share < full) full = share;
    if (count + settled < full) full = count + settled;
    self->derived.full_tick = full;
}

/* Upkeep of tables that only exist for speed. */
static void tidy(Node *self, NodeEnv *env)
{
    if (self->cron_count % SHARE_TICKS == 0 && !env->long_way) slots_share(self, env);
    if (++self->derived.traits_age == SETTLED_TICKS)
        sample_rebuild(self); /* closes gaps between chains */
    if (self->derived.looks.capacity > LOOKS_KEPT && self->derived.looks.count < LOOKS_KEPT / 8)
        array_deinit(env->mem, &self->derived.looks);
}

void cron_look_forward(Node *self, NodeEnv *env)
{
    tidy(self, env);
    plan_full_tick(self);
    self->derived.next_due = next_due(self);
}

bool cron_is_idle(const Node *self, uint32_t slice, const NodeFacts *facts)
{
    if (slice >= self->derived.next_due || self->cron_count + 1 >= self->derived.full_tick)
        return false;
    if (self->before_sleep != 0 || self->state != STATE_OK) return false;
    if (self->derived.pfails.count > 0 || self->pfail_count > 0 || self->election.mf_end_ms != 0)
        return false;
    if (self->derived.armed_timeout_ms != self->cfg.node_timeout_ms) return false;
    if (self->cfg.link_sendbuf_limit > 0 || self->derived.redials.count > 0) return false;
    return node_is_primary(self) || (self->derived.replica_rests && facts->repl_target_set);
}
