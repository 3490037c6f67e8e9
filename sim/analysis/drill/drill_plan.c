/* drill_plan.c -- This file lists the failures that a drill tries on a cluster, and reads the names of their kinds. */
#include "sim/analysis/drill/drill.h"

#include <stdio.h>
#include <string.h>

typedef struct Kind {
    const char *word, *title;
    bool is_usual;
} Kind;

#define KIND(name, word, title, usual) [name] = {word, title, usual},
static const Kind all_kinds[DRILL_KINDS] = {DRILL_KINDS_TABLE(KIND)};
#undef KIND

const char *drill_kind_word(DrillKind kind)
{
    return all_kinds[kind].word;
}

const char *drill_kind_title(DrillKind kind)
{
    return all_kinds[kind].title;
}

static bool refuse_name(Slice word, const char *const *names, uint32_t count, Error *err)
{
    char copy[24];
    snprintf(copy, sizeof(copy), "%.*s", (int)word.size, word.chars);
    const char *near = text_nearest(copy, names, count);
    Text list = {0};
    for (uint32_t i = 0; i < count; i++) text_append(&list, "%s%s", i ? ", " : "", names[i]);
    error_set(err, "--faults: \"%s\" is unknown; %s%s%sthe kinds are %s", copy,
              near ? "did you mean " : "", near ? near : "", near ? "? " : "", text_chars(&list));
    text_deinit(&list);
    return false;
}

bool drill_read_names(const char *words, const char *const *names, uint32_t count, uint32_t *kinds,
                      Error *err)
{
    while (words) {
        Slice word = {words, (uint32_t)strcspn(words, ",")};
        uint32_t i = 0;
        while (i < count && !slice_equal(word, slice_of(names[i]))) i++;
        if (i == count) return refuse_name(word, names, count, err);
        *kinds |= 1u << i;
        words = words[word.size] ? words + word.size + 1 : NULL;
    }
    return true;
}

/* Reads the kinds from `first` to before `end`. */
static bool read_range(const char *words, uint32_t first, uint32_t end, uint32_t *kinds, Error *err)
{
    const char *names[DRILL_KINDS] = {0};
    uint32_t bits = 0;
    for (uint32_t i = 0; i < end - first; i++) {
        names[i] = all_kinds[first + i].word;
        if (!words && all_kinds[first + i].is_usual) bits |= 1u << i;
    }
    bool ok = drill_read_names(words, names, end - first, &bits, err);
    *kinds = bits << first;
    return ok;
}

bool drill_read_kinds(const char *words, uint32_t *kinds, Error *err)
{
    if (words && read_range(words, DRILL_UNDISTURBED, DRILL_KINDS, kinds, &(Error){{0}}))
        return error_set(err, "--faults %s: this is a part in an operation; add --during", words);
    return read_range(words, 0, DRILL_UNDISTURBED, kinds, err);
}

bool drill_read_parts(const char *words, uint32_t *kinds, Error *err)
{
    bool ok = read_range(words, DRILL_UNDISTURBED, DRILL_KINDS, kinds, err);
    *kinds |= 1u << DRILL_UNDISTURBED;
    return ok;
}

/* --- zones and machines --- */

/* The zone or the machine of a node; "" if it is unknown. */
static const char *domain_of(const DrillCluster *cluster, DrillKind kind, uint32_t node)
{
    const DrillNode *row = &cluster->nodes.items[node];
    return kind == DRILL_ZONES ? row->zone : row->machine;
}

static uint32_t first_running_in(const DrillCluster *cluster, DrillKind kind, const char *domain)
{
    for (uint32_t i = 0; i < cluster->nodes.count; i++)
        if (cluster->nodes.items[i].runs && strcmp(domain_of(cluster, kind, i), domain) == 0)
            return i;
    return DRILL_NONE;
}

/* A `domain` of NULL stands for the whole cluster. */
static uint32_t count_running_in(const DrillCluster *cluster, DrillKind kind, const char *domain)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->nodes.count; i++)
        count += cluster->nodes.items[i].runs &&
                 (!domain || strcmp(domain_of(cluster, kind, i), domain) == 0);
    return count;
}

static bool is_first_of_domain(const DrillCluster *cluster, DrillKind kind, uint32_t node)
{
    const char *domain = domain_of(cluster, kind, node);
    return domain[0] != '\0' && first_running_in(cluster, kind, domain) == node;
}

static uint32_t count_domains(const DrillCluster *cluster, DrillKind kind)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->nodes.count; i++)
        count += is_first_of_domain(cluster, kind, i);
    return count;
}

bool drill_has_shared_machine(const DrillCluster *cluster)
{
    uint32_t machines = count_domains(cluster, DRILL_MACHINES);
    return machines > 1 && machines < count_running_in(cluster, DRILL_ZONES, NULL);
}

/* --- one failure --- */

const char *drill_fault_value(const SweepGroup *group)
{
    return group->count > 0 ? group->items[0].value : "";
}

static bool read_domain(const DrillCluster *cluster, const char *value, const char *prefix,
                        DrillKind kind, DrillFault *fault)
{
    if (strncmp(value, prefix, strlen(prefix)) != 0) return false;
    fault->kind = kind;
    fault->nodes[0] = first_running_in(cluster, kind, value + strlen(prefix));
    return true;
}

DrillFault drill_fault_of(const DrillCluster *cluster, const char *value)
{
    DrillFault fault = {.kind = DRILL_NODES, .nodes = {DRILL_NONE, DRILL_NONE}, .is_back = true};
    /* Outside an operation, a word such as "source" is the name of a node. */
    for (uint32_t kind = 0; kind < (cluster->is_during ? DRILL_KINDS : DRILL_UNDISTURBED); kind++) {
        if (strcmp(value, all_kinds[kind].word) != 0) continue;
        fault.kind = (DrillKind)kind;
        return fault;
    }
    if (read_domain(cluster, value, "zone ", DRILL_ZONES, &fault) ||
        read_domain(cluster, value, "machine ", DRILL_MACHINES, &fault))
        return fault;
    size_t size = strcspn(value, " ");
    fault.nodes[0] = cluster_find_node(cluster, value, size);
    if (value[size] == '\0') return fault;
    fault.kind = DRILL_PAIRS;
    fault.nodes[1] = cluster_find_node(cluster, value + size + 1, strlen(value + size + 1));
    return fault;
}

bool drill_fault_hits(const DrillCluster *cluster, const DrillFault *fault, uint32_t node)
{
    if (fault->kind != DRILL_ZONES && fault->kind != DRILL_MACHINES)
        return node == fault->nodes[0] || node == fault->nodes[1];
    return fault->nodes[0] != DRILL_NONE && cluster->nodes.items[node].runs &&
           strcmp(domain_of(cluster, fault->kind, node),
                  domain_of(cluster, fault->kind, fault->nodes[0])) == 0;
}

uint32_t drill_count_voters(const DrillCluster *cluster, const DrillFault *fault)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->nodes.count; i++)
        count += cluster->nodes.items[i].is_primary && cluster->nodes.items[i].slots > 0 &&
                 (!fault || drill_fault_hits(cluster, fault, i));
    return count;
}

/* --- all failures --- */

static void add_fault(SweepPlan *plan, const char *first, const char *second)
{
    SweepGroup group = {0};
    Text value = {0};
    text_append(&value, "%s%s%s", first, second[0] ? " " : "", second);
    plan_set(&group, "fault", text_chars(&value), value.size);
    array_push(NULL, &plan->groups, group);
    text_deinit(&value);
}

/* Plans the loss of each zone or machine that has at least `least` running nodes. */
static void add_domains(const DrillCluster *cluster, DrillKind kind, uint32_t least,
                        SweepPlan *plan)
{
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const char *domain = domain_of(cluster, kind, i);
        if (is_first_of_domain(cluster, kind, i) &&
            count_running_in(cluster, kind, domain) >= least)
            add_fault(plan, kind == DRILL_ZONES ? "zone" : "machine", domain);
    }
}

static void add_nodes(const DrillCluster *cluster, bool pairs, SweepPlan *plan)
{
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        if (!node->runs) continue;
        if (!pairs) add_fault(plan, node->name, "");
        for (uint32_t k = i + 1; pairs && k < cluster->nodes.count; k++)
            if (cluster->nodes.items[k].runs)
                add_fault(plan, node->name, cluster->nodes.items[k].name);
    }
}

void drill_plan(const DrillCluster *cluster, uint32_t kinds, SweepPlan *plan)
{
    plan_clear_groups(plan);
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) {
        if (!(kinds >> kind & 1) || (kind == DRILL_MACHINES && count_domains(cluster, kind) < 2))
            continue;
        /* The loss of a machine with one node is the crash of that node, and is not planned twice. */
        uint32_t least = kind == DRILL_MACHINES && kinds >> DRILL_NODES & 1 ? 2 : 1;
        if (kind == DRILL_ZONES || kind == DRILL_MACHINES) add_domains(cluster, kind, least, plan);
        else if (kind == DRILL_NODES || kind == DRILL_PAIRS)
            add_nodes(cluster, kind == DRILL_PAIRS, plan);
        else add_fault(plan, all_kinds[kind].word, "");
    }
}

/* --- what does not apply --- */

static void note_zones(DrillCluster *cluster)
{
    uint32_t without = count_running_in(cluster, DRILL_ZONES, "");
    if (count_domains(cluster, DRILL_ZONES) == 0)
        drill_note(&cluster->untried, "zones",
                   "the zones of the nodes are unknown, so the loss of a zone, subnet or rack "
                   "may not be survived; set `zones` in the scenario");
    else if (without > 0)
        drill_note(&cluster->untried, "zones",
                   "the zone of %u running node%s is unknown, so no zone failure includes %s; "
                   "complete `zones` in the scenario",
                   without, without == 1 ? "" : "s", without == 1 ? "it" : "them");
}

void drill_note_inapplicable(DrillCluster *cluster, uint32_t kinds)
{
    uint32_t running = count_running_in(cluster, DRILL_ZONES, NULL),
             machines = count_domains(cluster, DRILL_MACHINES);
    if (kinds >> DRILL_ZONES & 1) note_zones(cluster);
    if (kinds >> DRILL_MACHINES & 1 && machines < 2)
        drill_note(
            &cluster->untried, "machines",
            "all nodes share one address; if that is one machine, its loss ends the cluster");
    else if (kinds >> DRILL_MACHINES & 1 && kinds >> DRILL_NODES & 1 && machines == running)
        drill_note(&cluster->untried, "machines",
                   "every node has its own address, so this is the same as `nodes`; containers or "
                   "virtual machines that share a host cannot be recognized");
    if (kinds >> DRILL_PAIRS & 1 && running < 2)
        drill_note(&cluster->untried, "pairs", "fewer than two nodes are running");
    if (cluster->other_primaries > 0)
        drill_note(&cluster->untried, "clusters",
                   "only the first cluster of the scenario is tested; drill each of the others in "
                   "a scenario of its own");
}
