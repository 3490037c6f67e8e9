/* drill_scope.c -- see drill_scope.h. */
#include "viz/cli/drill/drill_scope.h"

#include "viz/cli/sweep/sweep_folder.h"

#include <inttypes.h>
#include <string.h>

#define UNGROUPED_NODES_MAX 12u
/* Without --faults or --all, pairs of failures are tested only up to this many nodes, and this many distinct pairs. */
#define PAIRS_NODES_MAX  300u
#define PAIRS_PLAYED_MAX 5000u
/* Above this many nodes, a rolling restart is tested with proportionally fewer seeds, because the cost of one run grows
 * with the cube of the number of nodes. */
#define ROLLING_NODES_MAX 20u
#define ROLLING_SEEDS_MIN 2u

typedef struct Choice {
    DrillScope *scope;
    DrillCluster *cluster;
    SweepPlan *plan;
    uint32_t kinds; /* a bit for each kind of failure */
} Choice;

static void omit(Choice *choice, DrillKind kind, const char *why)
{
    choice->kinds &= ~(1u << kind);
    drill_note(&choice->cluster->untried, drill_kind_word(kind), "%s; --faults %s tests it", why,
               drill_kind_word(kind));
}

/* Plans the drill's runs. Returns the number of failures to simulate, without those inferred from a similar failure. */
static uint32_t make_plan(const Choice *choice)
{
    drill_plan(choice->cluster, choice->kinds, choice->plan);
    if (!choice->scope->is_grouped) return choice->plan->groups.count;
    return choice->plan->groups.count -
           drill_find_models(choice->cluster, choice->plan, &choice->scope->models);
}

/* Reads the folder of a drill that is resumed, and turns off the grouping of similar failures if that drill did not use
 * it. Returns a bit for each kind of failure in its plan, or 0 if there is no plan. */
static uint32_t follow_folder(DrillScope *scope, const char *folder)
{
    DrillCluster before;
    SweepPlan plan;
    uint32_t kinds = 0;
    if (!folder_read_cluster(folder, &before, NULL)) return 0;
    if (before.runs == 0) scope->is_grouped = false;
    if (folder_read_plan(folder, &plan, NULL)) {
        for (uint32_t i = 0; i < plan.groups.count; i++)
            kinds |= 1u << drill_fault_of(&before, drill_fault_value(&plan.groups.items[i])).kind;
        plan_deinit(&plan);
    }
    cluster_deinit(&before);
    return kinds;
}

/* When a drill is resumed, omits the kinds of failure that its saved plan (`before`) lacks, so that the plans match. */
static void keep_kinds(Choice *choice, uint32_t before)
{
    static const char why[] = "the resumed drill began without it";
    if (!(before >> DRILL_MACHINES & 1) && drill_has_shared_machine(choice->cluster))
        omit(choice, DRILL_MACHINES, why);
    if (!(before >> DRILL_PAIRS & 1)) omit(choice, DRILL_PAIRS, why);
}

/* These failures would only show the persistence that the twin has assumed. */
static void omit_restarts(Choice *choice, const char *why)
{
    static const DrillKind kinds[] = {DRILL_RESTART, DRILL_ROLLING, DRILL_ADDRESSES, DRILL_POWER};
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        if (!(choice->kinds >> kinds[i] & 1)) continue;
        if (kinds[i] == DRILL_ROLLING && !drill_has_lone_primary(choice->cluster)) continue;
        choice->kinds &= ~(1u << kinds[i]);
        drill_note(&choice->cluster->untried, drill_kind_word(kinds[i]), "%s", why);
    }
}

static void limit_pairs(Choice *choice)
{
    Choice pairs = *choice;
    pairs.kinds = 1u << DRILL_PAIRS;
    if (choice->cluster->nodes.count > PAIRS_NODES_MAX)
        omit(choice, DRILL_PAIRS, "the cluster has too many pairs");
    else if (make_plan(&pairs) > PAIRS_PLAYED_MAX)
        omit(choice, DRILL_PAIRS, "too many pairs differ from each other");
}

static uint64_t rolling_seeds(const DrillCluster *cluster, const SweepPlan *plan)
{
    uint64_t seeds = plan->last - plan->first + 1, nodes = cluster->nodes.count;
    uint64_t enough = (seeds * ROLLING_NODES_MAX + nodes - 1) / nodes;
    return enough < ROLLING_SEEDS_MIN ? ROLLING_SEEDS_MIN : enough;
}

static void limit_rolling(Choice *choice, uint32_t played)
{
    DrillCluster *cluster = choice->cluster;
    uint64_t seeds = choice->plan->last - choice->plan->first + 1;
    uint64_t enough = choice->scope->rolling_seeds = rolling_seeds(cluster, choice->plan);
    cluster->runs = seeds * played;
    if (enough >= seeds || !(choice->kinds >> DRILL_ROLLING & 1)) return;
    cluster->runs -= seeds - enough;
    drill_note(&cluster->untried, drill_kind_word(DRILL_ROLLING),
               "only %" PRIu64 " of %" PRIu64 " seeds were played, because each run restarts %u "
               "shards; --all plays the others",
               enough, seeds, cluster->shards);
}

bool drill_scope_choose(DrillScope *scope, const CommandLine *line, const char *unknown_persistence,
                        DrillCluster *cluster, SweepPlan *plan, Error *err)
{
    const OptionValue *values = line->values;
    const char *asked = values[OPTION_FAULTS].text, *folder = values[OPTION_OUTPUT].text;
    bool wants_all = values[OPTION_ALL].given;
    Choice choice = {.scope = scope, .cluster = cluster, .plan = plan};
    if (!drill_read_kinds(asked, &choice.kinds, err)) return false;
    uint32_t selected = choice.kinds;
    scope->is_down = cluster->state == DRILL_DOWN;
    scope->is_grouped = !wants_all && cluster->nodes.count > UNGROUPED_NODES_MAX;
    uint32_t before = folder && values[OPTION_RESUME].given ? follow_folder(scope, folder) : 0;
    if (unknown_persistence[0] != '\0' && !scope->is_down && !(before >> DRILL_RESTART & 1))
        omit_restarts(&choice, unknown_persistence);
    if (!asked && before != 0) keep_kinds(&choice, before);
    else if (!asked && !wants_all) limit_pairs(&choice);
    drill_note_inapplicable(cluster, choice.kinds);
    uint32_t played = make_plan(&choice);
    if (played == 0)
        return error_set(err, "--faults %s: none of these failures applies to this cluster: %s",
                         asked ? asked : "",
                         cluster->untried.count > 0 ? cluster->untried.items[0].text
                                                    : "no node is running");
    if (scope->is_grouped) limit_rolling(&choice, played);
    for (uint32_t kind = 0; kind < DRILL_UNDISTURBED; kind++)
        if (!(selected >> kind & 1))
            drill_note(&cluster->untried, drill_kind_word((DrillKind)kind), "%s",
                       asked ? "not named in --faults" : "tested only if named in --faults");
    return true;
}

void drill_scope_restore(DrillScope *scope, const DrillCluster *cluster, const SweepPlan *plan)
{
    scope->is_down = cluster->state == DRILL_DOWN;
    scope->is_grouped = cluster->runs > 0;
    scope->rolling_seeds = rolling_seeds(cluster, plan);
    if (scope->is_grouped) drill_find_models(cluster, plan, &scope->models);
}

bool drill_layouts_differ(const SweepResults *results)
{
    for (uint32_t i = 0; i < results->lines.count; i++)
        if (strstr(results->lines.items[i].chars, OTHER_LAYOUT)) return true;
    return false;
}

static bool is_rolling(const char *word)
{
    return strcmp(word, drill_kind_word(DRILL_ROLLING)) == 0;
}

void drill_scope_widen(DrillScope *scope, DrillCluster *cluster)
{
    scope->is_grouped = false;
    cluster->runs = 0;
    for (uint32_t i = 0; i < cluster->untried.count; i++) {
        const DrillNote *note = &cluster->untried.items[i];
        if (is_rolling(note->id) && strstr(note->text, "--all")) array_remove(&cluster->untried, i);
    }
}

bool drill_scope_has(const DrillScope *scope, const SweepPlan *plan, uint32_t group, uint64_t seed)
{
    if (scope->is_down) return false;
    if (!scope->is_grouped) return true;
    if (is_rolling(drill_fault_value(&plan->groups.items[group])))
        return seed - plan->first < scope->rolling_seeds;
    return scope->models.items[group] == group;
}

void drill_scope_deinit(DrillScope *scope)
{
    array_deinit(NULL, &scope->models);
}
