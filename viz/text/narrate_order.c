/* narrate_order.c -- decides which lines of the narration can be causes of others.
 *
 * A merged line is printed at the position of its first event, so merging moves the other events earlier. No event may
 * move before one of its causes. */
#include "viz/text/narrate_internal.h"

static_assert(LINE_KIND_COUNT <= 64, "a set of kinds is one word");

#define KIND(NAME) ((uint64_t)1 << LINE_##NAME)
#define MARKS      (KIND(FAILED) | KIND(REPLACED) | KIND(FAIL_HEARD))
#define FLAGS      (KIND(SUSPECTED) | MARKS)
#define ROLES      (KIND(PROMOTED) | KIND(DEMOTED) | KIND(RESET))
#define PROCESS    (KIND(FAULT) | KIND(STOPPED) | KIND(RECOVERY) | KIND(RESTARTED) | KIND(REBORN))

/* For one kind of event, the sets of LineKind that can be its cause. An event happens at a host, and may be about
 * another node, its peer. The four sets differ in how the earlier event, the cause, relates to the later one. */
typedef struct LineCauses {
    uint64_t at_host;    /* causes that happen at the host of the later event */
    uint64_t at_peer;    /* causes that happen at the node that the later event is about */
    uint64_t about_host; /* causes that are about the host of the later event */
    uint64_t about_peer; /* causes that are about the node that the later event is about */
} LineCauses;

static const LineCauses causes[LINE_KIND_COUNT] = {
    [LINE_FAULT] = {.at_host = PROCESS | KIND(ASKED) | KIND(LOGGED)},
    [LINE_STOPPED] = {.at_host = PROCESS | KIND(ASKED)},
    [LINE_RECOVERY] = {.at_host = PROCESS},
    [LINE_RESTARTED] = {.at_host = PROCESS},
    [LINE_REBORN] = {.at_host = PROCESS},
    [LINE_UNDELIVERED] = {.at_host = PROCESS},
    [LINE_REPLIED] = {.at_host = KIND(ASKED)},
    [LINE_STATE_FAIL] = {.at_host = FLAGS | KIND(STATE_OK) | KIND(RESET)},
    [LINE_STATE_OK] = {.at_host = KIND(STATE_FAIL) | KIND(CLEARED) | KIND(SLOTS) | KIND(PROMOTED)},
    [LINE_SUSPECTED] = {.about_peer = KIND(CLEARED)},
    [LINE_FAILED] = {.about_peer = KIND(SUSPECTED) | KIND(CLEARED)},
    [LINE_FAIL_HEARD] = {.about_peer = KIND(FAILED) | KIND(REPLACED) | KIND(CLEARED)},
    [LINE_CLEARED] = {.about_peer = FLAGS},
    [LINE_DELAYED] = {.at_host = MARKS | KIND(EXPIRED) | KIND(ASKED)},
    [LINE_BARRED] = {.at_host = MARKS},
    [LINE_ELECTION] = {.at_host = KIND(DELAYED) | KIND(EXPIRED)},
    [LINE_VOTED] = {.at_peer = KIND(ELECTION)},
    [LINE_DENIED] = {.at_host = KIND(VOTED), .at_peer = KIND(ELECTION)},
    [LINE_EXPIRED] = {.at_host = KIND(ELECTION)},
    [LINE_WON] = {.at_host = KIND(ELECTION), .about_host = KIND(VOTED)},
    [LINE_PROMOTED] = {.at_host = KIND(WON) | KIND(BUMPED) | KIND(ASKED) | ROLES},
    [LINE_RESET] = {.at_host = KIND(ASKED) | ROLES},
    [LINE_DEMOTED] = {.at_host = KIND(SLOTS) | KIND(PROMOTED),
                      .at_peer = KIND(PROMOTED),
                      .about_host = KIND(CORRECTED)},
    [LINE_SLOTS] = {.at_peer = KIND(PROMOTED) | KIND(BUMPED)},
    [LINE_BUMPED] = {.at_host = KIND(ASKED)},
    [LINE_SYNCED] = {.at_host = KIND(DEMOTED) | KIND(ASKED)},
    [LINE_OVERWRITTEN] = {.at_host = KIND(DEMOTED) | KIND(ASKED)},
    [LINE_DROPPED] = {.at_host = KIND(SLOTS)},
    [LINE_PAUSES_WRITES] = {.at_host = KIND(COPIES_SLOTS)},
};

static bool has_kind(uint64_t kinds, LineKind kind)
{
    return (kinds >> kind & 1) != 0;
}

static bool happens_at(const Narrator *narrator, const Line *line, NodeId node)
{
    HostId host = state_host_of(&narrator->state, node);
    return host != HOST_NONE && bitset_has(line->who, host);
}

static uint64_t barriers_for(LineKind kind)
{
    /* Scripts often stop, reconfigure and start hosts in a loop, so merge these kinds of event across such steps. */
    uint64_t exempt = PROCESS | KIND(MOVED) | KIND(NODE_RULES);
    return has_kind(exempt, kind) ? 0 : PROCESS | KIND(OPERATOR);
}

bool narrator_is_barrier(const Line *line, LineKind kind)
{
    return has_kind(barriers_for(kind), line->kind);
}

bool narrator_has_barrier(const Narrator *narrator, LineKind kind, const Line *earlier)
{
    for (uint64_t kinds = barriers_for(kind); kinds != 0; kinds &= kinds - 1) {
        const Lines *lines = &narrator->of_kind[__builtin_ctzll(kinds)];
        if (lines->count > 0 && lines->items[lines->count - 1]->order > earlier->order) return true;
    }
    return false;
}

static bool is_cause(const Narrator *narrator, const Line *other, const Line *line)
{
    const LineCauses *row = &causes[line->kind];
    return (has_kind(row->at_host, other->kind) && lines_share_host(line, other)) ||
           (has_kind(row->at_peer, other->kind) && happens_at(narrator, other, line->peer)) ||
           (has_kind(row->about_host, other->kind) && happens_at(narrator, line, other->peer)) ||
           (has_kind(row->about_peer, other->kind) && other->peer == line->peer);
}

bool narrator_has_cause(const Narrator *narrator, const Line *line, const Line *earlier)
{
    const LineCauses *row = &causes[line->kind];
    uint64_t of_any_peer = row->at_host | row->at_peer | row->about_host;
    for (uint64_t kinds = of_any_peer | row->about_peer; kinds != 0; kinds &= kinds - 1) {
        LineKind kind = (LineKind)__builtin_ctzll(kinds);
        const Lines *lines = has_kind(of_any_peer, kind)
                                 ? &narrator->of_kind[kind]
                                 : narrator_lines_about(narrator, kind, line->peer);
        for (uint32_t i = lines->count; i-- > 0 && lines->items[i]->order > earlier->order;) {
            const Line *other = lines->items[i];
            if (other->order < line->order && is_cause(narrator, other, line)) return true;
        }
    }
    return false;
}
