/* details_agreement.c -- lists the Agreement tab: which nodes have the same slot table, where the tables differ, and
 * who has flagged whom as PFAIL or FAIL. */
#include "viz/screens/run/parts.h"

#include "sim/base/bitset.h"
#include "viz/scene/panel.h"

#define TABLES_MAX  6U
#define RANGES_MAX  3U /* listed for each table */
#define NAMES_MAX   8U /* more nodes are counted */
#define FLAGGED_MAX 30U

typedef struct Names {
    HostId items[NAMES_MAX];
    uint32_t count;
} Names;

static void add_name(Names *names, uint32_t host)
{
    if (names->count < NAMES_MAX) names->items[names->count] = (HostId)host;
    names->count++;
}

static void append_names(const Model *model, const Names *names, Text *out)
{
    if (names->count > NAMES_MAX) text_append(out, "%u nodes", names->count);
    for (uint32_t i = 0; i < names->count && names->count <= NAMES_MAX; i++)
        text_append(out, "%s%s", i > 0 ? ", " : "", panel_host(model, names->items[i]));
}

/* --- slot tables --- */

typedef struct SlotTable {
    HostId host;
    NodeId owners[SLOT_COUNT];
} SlotTable;

static void read_table(const Model *model, uint32_t faction, SlotTable *table)
{
    table->host = model->factions.items[faction].first;
    for (uint32_t i = 0; i < SLOT_COUNT; i++) table->owners[i] = NODE_NONE;
    for (uint32_t node = 0; node < model->state.nodes.count; node++) {
        const Belief *belief = panel_belief(model, table->host, (NodeId)node);
        if (!belief->known || belief->slots == SLOTS_EMPTY) continue;
        const uint64_t *words = bitpool_words(model->state.slots, belief->slots);
        for (uint32_t slot = bitset_next(words, SLOT_COUNT, 0); slot < SLOT_COUNT;
             slot = bitset_next(words, SLOT_COUNT, slot + 1))
            table->owners[slot] = (NodeId)node;
    }
}

static uint64_t epoch_of(const Model *model, const SlotTable *table, uint32_t slot)
{
    NodeId owner = table->owners[slot];
    return owner == NODE_NONE ? 0 : panel_belief(model, table->host, owner)->epoch;
}

/* Lists the ranges of slots that have another owner or config epoch in `own` than in `other`. */
static void add_differences(const Model *model, const SlotTable *own, const SlotTable *other,
                            Content *content)
{
    uint32_t ranges = 0;
    for (uint32_t first = 0, end = 0; first < SLOT_COUNT; first = end) {
        NodeId owner = own->owners[first], rival = other->owners[first];
        uint64_t epoch = epoch_of(model, own, first);
        while (end < SLOT_COUNT && own->owners[end] == owner && other->owners[end] == rival) end++;
        if (owner == rival && epoch == epoch_of(model, other, first)) continue;
        if (ranges++ >= RANGES_MAX) continue;
        Text *text =
            &content_format(content, CONTENT_NOTE, "Slot%s %u", end - first > 1 ? "s" : "", first)
                 ->text;
        if (end - first > 1) text_append(text, "-%u", end - 1);
        text_append(text, ": %s", owner == NODE_NONE ? "no owner" : "owned by ");
        if (owner == NODE_NONE) continue;
        panel_node_name(model, owner, text);
        text_append(text, " in epoch %llu", (unsigned long long)epoch);
    }
    if (ranges > RANGES_MAX)
        content_format(content, CONTENT_NOTE, "More ranges differ: %u", ranges - RANGES_MAX);
}

static void add_members(const Model *model, uint32_t faction, Content *content)
{
    Names names = {0};
    uint32_t voters = model->factions.items[faction].voters;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (model->hosts.items[i].faction == faction && panel_is_running(model, (HostId)i))
            add_name(&names, i);
    }
    ContentItem *row = content_add(content, CONTENT_ROW, trace_text(""));
    append_names(model, &names, &row->text);
    text_append(&row->value, "%u voter%s", voters, voters == 1 ? "" : "s");
}

/* The most common table is compared with the second, and every other table with the most common one. */
static void add_tables(const Model *model, Content *content)
{
    uint32_t count = model->opinions;
    SlotTable *tables = mem_alloc(NULL, 2 * sizeof(*tables));
    if (count > 1)
        content_format(content, CONTENT_HEADING, "The nodes have %u different slot tables", count);
    else
        content_format(content, CONTENT_TEXT, "%s",
                       count ? "All running nodes agree on every slot." : "No node is running.");
    if (model->contest.count > 0)
        content_format(content, CONTENT_WARNING, "%s and %s both accept writes.",
                       panel_host(model, model->contest.a), panel_host(model, model->contest.b));
    for (uint32_t i = 0; i < count && i < TABLES_MAX; i++) {
        add_members(model, i, content);
        if (count == 1) break;
        read_table(model, i, &tables[0]);
        read_table(model, i == 0 ? 1 : 0, &tables[1]);
        add_differences(model, &tables[0], &tables[1], content);
    }
    if (count > TABLES_MAX)
        content_format(content, CONTENT_NOTE, "More tables: %u", count - TABLES_MAX);
    mem_free(NULL, tables, 2 * sizeof(*tables));
}

/* --- failure flags --- */

static void add_flagged(const Model *model, HostId subject, bool is_fail, Content *content)
{
    Names names = {0};
    NodeId node = model->state.hosts.items[subject].node;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (!panel_is_running(model, (HostId)i)) continue;
        Opinion opinion = model_opinion(model, (HostId)i);
        if (bitset_has(opinion.failed, node) ? is_fail
                                             : !is_fail && bitset_has(opinion.suspected, node))
            add_name(&names, i);
    }
    if (names.count == 0) return;
    ContentItem *row = content_format(content, CONTENT_ROW, "*%s* is %s on ",
                                      panel_host(model, subject), is_fail ? "FAIL" : "PFAIL");
    append_names(model, &names, &row->text);
    if (is_fail) row->mark = CONTENT_WRONG;
}

void details_add_agreement(const RunScreen *screen, Content *content)
{
    const Model *model = screen->source->model;
    uint32_t count = 0;
    add_tables(model, content);
    content_format(content, CONTENT_HEADING, "Failure flags");
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        if (host->suspected_by + host->failed_by == 0 || count++ >= FLAGGED_MAX) continue;
        add_flagged(model, (HostId)i, true, content);
        add_flagged(model, (HostId)i, false, content);
    }
    if (count == 0) content_format(content, CONTENT_NOTE, "No node has flagged another.");
    if (count > FLAGGED_MAX)
        content_format(content, CONTENT_NOTE, "More flagged nodes: %u", count - FLAGGED_MAX);
}
