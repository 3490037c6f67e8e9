/* repair_plans.c -- orders plans by their loss and risk, and turns the best ones into repairs. */
#include "sim/analysis/diagnosis/repair/repair_overwrites.h"
#include "sim/analysis/diagnosis/repair/repair_script.h"

#include <ctype.h>
#include <string.h>

bool remedy_stands_for(const Remedy *remedy, const Remedy *other)
{
    return strcmp(remedy->title, other->title) == 0 ||
           (remedy->harm == HARM_TAKEOVER && other->harm == HARM_FORCE &&
            remedy->actions.items[0].host == other->actions.items[0].host);
}

bool plan_includes(const Plan *plan, const Plan *part)
{
    for (uint32_t i = 0; i < part->remedies.count; i++) {
        const Remedy *remedy = &part->remedies.items[i];
        bool is_included = remedies_have(&plan->remedies, remedy);
        for (uint32_t k = 0; k < plan->remedies.count; k++)
            is_included = is_included || remedy_stands_for(&plan->remedies.items[k], remedy);
        if (!is_included) return false;
    }
    return true;
}

static Harm harm_of(const Plan *plan)
{
    Harm harm = HARM_NONE;
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        if (plan->remedies.items[i].harm > harm) harm = plan->remedies.items[i].harm;
    }
    return harm;
}

static uint32_t action_count(const Plan *plan)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < plan->remedies.count; i++)
        count += plan->remedies.items[i].actions.count;
    return count;
}

static bool is_better(const Plan *a, const Plan *b)
{
    int order = loss_compare(&a->loss, &b->loss);
    if (order != 0) return order < 0;
    if (harm_of(a) != harm_of(b)) return harm_of(a) < harm_of(b);
    if (action_count(a) != action_count(b)) return action_count(a) < action_count(b);
    return a->remedies.count < b->remedies.count;
}

/* A plan that includes another plan is worth keeping only if it is better, as by losing less. */
static bool is_redundant(const Plan *plan, const Plan *other)
{
    return plan_includes(plan, other) && !is_better(plan, other);
}

bool plans_cover(const Plans *plans, const Plan *plan)
{
    for (uint32_t i = 0; i < plans->count; i++) {
        if (is_redundant(plan, &plans->items[i])) return true;
    }
    return false;
}

void plans_keep(Plans *plans, Plan *plan)
{
    if (plans_cover(plans, plan)) {
        remedies_deinit(&plan->remedies);
        return;
    }
    for (uint32_t i = plans->count; i-- > 0;) {
        if (!is_redundant(&plans->items[i], plan)) continue;
        remedies_deinit(&plans->items[i].remedies);
        array_remove(plans, i);
    }
    uint32_t at = plans->count;
    array_push(NULL, plans, *plan);
    for (; at > 0 && is_better(plan, &plans->items[at - 1]); at--)
        plans->items[at] = plans->items[at - 1];
    plans->items[at] = *plan;
}

bool plan_starts_node(const Plan *plan)
{
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        if (remedy_starts_node(&plan->remedies.items[i])) return true;
    }
    return false;
}

void plan_set_times(Plan *plan, SimSpan action_gap, SimSpan remedy_gap, Harm least_harm)
{
    SimSpan after = 0;
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        Remedy *remedy = &plan->remedies.items[i];
        for (uint32_t k = 0; k < remedy->actions.count; k++) {
            Action *action = &remedy->actions.items[k];
            action->after = after;
            after += action->kind == ACTION_WAIT ? action->number * SIM_MS : action_gap;
        }
        if (remedy->harm >= least_harm) after += remedy_gap;
    }
}

/* --- as repairs --- */

/* If the title of the remedy at `index` and that of the next differ only in their node names, returns the length of the
 * common prefix, such as "restart ". Otherwise returns 0. */
static size_t shared_verb(const Remedies *remedies, uint32_t index)
{
    if (index + 1 >= remedies->count) return 0;
    const char *title = remedies->items[index].title, *next = remedies->items[index + 1].title;
    if (strcmp(title, next) == 0) return 0;
    size_t size = strcspn(title, "*");
    if (title[size] == '\0' || strncmp(title, next, size + 1) != 0) return 0;
    const char *end = strchr(title + size + 1, '*'), *next_end = strchr(next + size + 1, '*');
    return end && next_end && strcmp(end, next_end) == 0 ? size : 0;
}

/* Appends a title such as "Restart *n1* and *n2*, then heal the partition". */
void plan_append_title(const Plan *plan, Text *out)
{
    const Remedies *remedies = &plan->remedies;
    for (uint32_t i = 0; i < remedies->count; i++) {
        if (i > 0 && strcmp(remedies->items[i].title, remedies->items[i - 1].title) == 0) continue;
        size_t verb = i > 0 ? shared_verb(remedies, i - 1) : 0;
        const char *joint = i == 0                     ? ""
                            : verb == 0                ? ", then "
                            : shared_verb(remedies, i) ? ", "
                                                       : " and ";
        const char *title = remedies->items[i].title;
        size_t end = strlen(title), name = shared_verb(remedies, i);
        /* If the next title is joined to this one ("restart *n1* and *n2*"), cut this one after its node name. */
        if (name > 0) end = name + strcspn(title + name + 1, "*") + 2;
        text_append(out, "%s%.*s", joint, (int)(end - verb), title + verb);
    }
    if (out->size > 0) out->chars[0] = (char)toupper((unsigned char)out->chars[0]);
}

bool plan_has_harm(const Plan *plan, Harm harm)
{
    for (uint32_t i = 0; i < plan->remedies.count; i++) {
        if (plan->remedies.items[i].harm == harm) return true;
    }
    return false;
}

bool plan_has_action(const Plan *plan, ActionKind kind, const char *command)
{
    for (EACH_REMEDY(remedy, plan)) {
        for (EACH_ACTION(action, remedy)) {
            if (action->kind == kind && action_sends(action, command)) return true;
        }
    }
    return false;
}

/* Warns of replicas whose unique data is overwritten. A count of lost keys does not show that they had newer values. */
static void warn_of_unique_copies(const Plan *plan, const Survey *survey, Text *warning)
{
    Overwrites overwrites = overwrites_of_plan(plan, survey);
    for (uint32_t i = 0; i < overwrites.count; i++) {
        CopyComparison copies = overwrites.items[i].copies;
        if (survey->nodes[copies.erased].primary != copies.kept ||
            !shard_copy_is_isolated(survey, copies.erased))
            continue;
        if (warning->size > 0) text_append(warning, " ");
        overwrites_append_loss(survey, &overwrites.items[i], warning);
    }
    array_deinit(NULL, &overwrites);
}

static void add_repair(Diagnosis *diagnosis, const Plan *plan, const Survey *survey, bool is_tested)
{
    Repair repair = {.is_tested = is_tested, .takes = plan->takes};
    plan_append_title(plan, &repair.title);
    if (plan_has_harm(plan, HARM_TAKEOVER)) text_append(&repair.warning, TAKEOVER_WARNING);
    Stakes stakes = stakes_of_plan(plan, survey);
    plan_write_steps(plan, survey, &stakes, &repair);
    if (!is_tested) stakes_append(&stakes, STAKES_SHOWN, &repair.loss);
    stakes_deinit(&stakes);
    if (is_tested) loss_describe(&plan->loss, survey, &repair);
    if (is_tested && plan->loss.keys == 0) warn_of_unique_copies(plan, survey, &repair.warning);
    if (repair.loss.size == 0 && !repair.had_keys && plan_has_harm(plan, HARM_ABANDON_DATA))
        text_append(&repair.warning, "%s%s", repair.warning.size > 0 ? " " : "",
                    "This repair abandons data. A real cluster that has keys there loses them.");
    array_push(NULL, &diagnosis->repairs, repair);
}

/* Offers the best plans as repairs. An operator might be unable to restart a node, so if all of them need a restart,
 * the last one is replaced by the best plan that needs none. */
void plans_offer(Diagnosis *diagnosis, Plans *plans, const Survey *survey, bool is_tested)
{
    uint32_t independent = 0;
    while (independent < plans->count && plan_starts_node(&plans->items[independent]))
        independent++;
    for (uint32_t i = 0; i < plans->count && i < REPAIRS_MOST; i++) {
        bool yields = i == REPAIRS_MOST - 1 && independent > i && independent < plans->count;
        add_repair(diagnosis, &plans->items[yields ? independent : i], survey, is_tested);
    }
    for (uint32_t i = 0; i < plans->count; i++) remedies_deinit(&plans->items[i].remedies);
    array_deinit(NULL, plans);
}
