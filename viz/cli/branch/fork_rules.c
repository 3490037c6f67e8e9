/* fork_rules.c -- see fork_rules.h. */
#include "viz/cli/branch/fork_rules.h"

#include "sim/analysis/branch/ending.h"
#include "sim/config/rule.h"
#include "viz/os/child.h"
#include "viz/os/pool.h"
#include "viz/os/progress.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define DRAWS     12u /* runs with other random numbers for each set of rules */
#define TIMEOUT   600u
#define MATTERS   0.05 /* a number that differs by less is not explained */
#define HAS_PART  0.2  /* of the difference, so that a rule is named */
#define SURE      2.0  /* standard errors */
#define ROWS_MOST 6u

/* Which rules a future has: those of the first, or the second; then two for each rule that differs. */
enum { FIRST, SECOND, OF_RULES };
typedef enum Way { ALONE, WITHOUT, WAYS } Way;

typedef struct Search {
    const RulesQuestion *question;
    Rule rules[RULE_COUNT]; /* that differ */
    uint32_t count, variants;
    Script *script;  /* stands at the fork */
    double *values;  /* by row of the parting, variant, draw; NAN: that run has none */
    uint32_t played; /* futures */
    Progress progress;
    Error mistake;
} Search;

static double *value_at(const Search *search, uint32_t row, uint32_t variant, uint32_t draw)
{
    return &search->values[(row * search->variants + variant) * DRAWS + draw];
}

/* --- the futures --- */

static Rules rules_of(const Search *search, uint32_t variant)
{
    const RulesQuestion *question = search->question;
    if (variant == FIRST) return question->first;
    if (variant == SECOND) return question->second;
    bool is_alone = (variant - OF_RULES) % WAYS == ALONE;
    Rules rules = is_alone ? question->first : question->second;
    rule_toggle(&rules, search->rules[(variant - OF_RULES) / WAYS]);
    return rules;
}

static void append_change(const Search *search, uint32_t task, Text *out)
{
    Rules rules = rules_of(search, task / DRAWS);
    text_append(out, "spawn(function() profile { rules = {");
    for (uint32_t i = 0; i < RULE_COUNT; i++)
        text_append(out, " [\"%s\"] = %s,", rule_name((Rule)i),
                    rule_on(&rules, (Rule)i) ? "true" : "false");
    text_append(out, " } }");
    if (task % DRAWS > 0) text_append(out, " reseed(%u)", task % DRAWS);
    text_append(out, " end)");
}

typedef struct Branch {
    const Search *search;
    uint32_t task;
} Branch;

static void play(void *state, Text *result)
{
    const Branch *future = state;
    const Search *search = future->search;
    RunNumbers numbers = {0};
    Error err = {{0}};
    Text line = {0};
    append_change(search, future->task, &line);
    if (!script_do(search->script, text_chars(&line), &err)) {
        text_append(result, "!%s", err.text);
        return;
    }
    runner_advance(search->script, &search->question->origin->goal, &err); /* it may fail there */
    Sim *sim = script_sim(search->script);
    if (sim_now(sim) < search->question->end) sim_run_until(sim, search->question->end);
    ending_numbers(sim, &numbers);
    for (uint32_t i = 0; i < numbers.items.count; i++) {
        const RunNumber *number = &numbers.items.items[i];
        if (!number->text) text_append(result, "%s\t%.17g\n", number->name, number->value);
    }
}

static void work(void *state, uint32_t task, Text *result)
{
    Branch future = {state, task};
    int signal_number = 0;
    if (run_in_child(play, &future, TIMEOUT, result, &signal_number) == CHILD_DONE) return;
    text_clear(result);
    text_append(result, "!a branch crashed or could not be started");
}

static void keep(const Search *search, uint32_t task, const char *name, size_t size, double value)
{
    for (uint32_t i = 0; i < search->question->parting->rows.count; i++) {
        const char *row = search->question->parting->rows.items[i].name;
        double *kept = value_at(search, i, task / DRAWS, task % DRAWS);
        if (strlen(row) == size && memcmp(row, name, size) == 0 && isnan(*kept)) *kept = value;
    }
}

static void take(void *state, uint32_t task, PoolEnd end, int signal_number, const char *result)
{
    Search *search = state;
    (void)signal_number;
    search->played++;
    if (end != POOL_DONE) error_set(&search->mistake, "a branch did not finish");
    if (result[0] == '!') error_set(&search->mistake, "%s", result + 1);
    if (end != POOL_DONE || result[0] == '!') return;
    for (const char *line = result, *tab; (tab = strchr(line, '\t')); line = strchr(tab, '\n') + 1)
        keep(search, task, line, (size_t)(tab - line), strtod(tab + 1, NULL));
}

static void show_progress(void *state)
{
    Search *search = state;
    progress_count(&search->progress, search->played, search->variants * DRAWS, "runs", "");
}

static bool play_all(Search *search, Error *err)
{
    const RulesQuestion *question = search->question;
    Pool pool = {.jobs = cli_jobs(0),
                 .count = search->variants * DRAWS,
                 .limit = TIMEOUT + 2.0,
                 .state = search,
                 .work = work,
                 .take = take,
                 .tick = show_progress,
                 .stop = &interrupt_signal};
    search->script = origin_begin_search(question->origin, err);
    bool fine =
        search->script && runner_advance_to(search->script, question->at, err) != RUN_FAILED;
    fine = fine && pool_run(&pool, err);
    script_destroy(search->script);
    progress_clear(&search->progress);
    if (fine && search->mistake.text[0] != '\0') return error_set(err, "%s", search->mistake.text);
    return fine;
}

/* --- what they tell --- */

static double mean_of(const Search *search, uint32_t row, uint32_t variant)
{
    double sum = 0;
    for (uint32_t i = 0; i < DRAWS; i++) sum += *value_at(search, row, variant, i);
    return sum / DRAWS;
}

/* How much one variant has more than another, with the same random numbers; 0 when that may be chance. */
static double surplus(const Search *search, uint32_t row, uint32_t variant, uint32_t than)
{
    double mean = mean_of(search, row, variant) - mean_of(search, row, than), squares = 0;
    for (uint32_t i = 0; i < DRAWS; i++) {
        double more = *value_at(search, row, variant, i) - *value_at(search, row, than, i);
        squares += (more - mean) * (more - mean);
    }
    double error = sqrt(squares / (DRAWS - 1) / DRAWS);
    return fabs(mean) > SURE * error ? mean : 0;
}

typedef struct Part { /* of a rule, in one number */
    Rule rule;
    double means[WAYS];
    double share; /* of the difference: the larger of the two ways */
} Part;

static bool find_part(const Search *search, uint32_t row, uint32_t index, Part *part)
{
    uint32_t variant = OF_RULES + index * WAYS;
    double all = mean_of(search, row, SECOND) - mean_of(search, row, FIRST);
    double alone = surplus(search, row, variant + ALONE, FIRST) / all;
    double without = surplus(search, row, SECOND, variant + WITHOUT) / all;
    part->rule = search->rules[index];
    part->share = fmax(alone, without);
    for (uint32_t way = 0; way < WAYS; way++)
        part->means[way] = mean_of(search, row, variant + way);
    return part->share >= HAS_PART;
}

static int by_share(const void *a, const void *b)
{
    const Part *first = a, *second = b;
    if (first->share != second->share) return first->share < second->share ? 1 : -1;
    return (int)first->rule - (int)second->rule;
}

static void append_number(double value, Text *out)
{
    Text text = {0};
    number_append(value, &text);
    text_append(out, " %13s", text_chars(&text));
    text_deinit(&text);
}

static bool has_difference(const Search *search, uint32_t row)
{
    double first = mean_of(search, row, FIRST), second = mean_of(search, row, SECOND);
    double more = surplus(search, row, SECOND, FIRST); /* NAN: some runs have no such number */
    return fabs(more) > 0 && fabs(more) >= MATTERS * fmax(fabs(first), fabs(second));
}

static bool tell_row(const Search *search, uint32_t row, Printer *printer)
{
    Part parts[RULE_COUNT];
    uint32_t count = 0;
    if (!has_difference(search, row)) return false;
    for (uint32_t i = 0; i < search->count; i++) count += find_part(search, row, i, &parts[count]);
    qsort(parts, count, sizeof(*parts), by_share);
    text_append(&printer->out, "%-30s", search->question->parting->rows.items[row].name);
    append_number(mean_of(search, row, FIRST), &printer->out);
    append_number(mean_of(search, row, SECOND), &printer->out);
    text_append(&printer->out, "\n");
    for (uint32_t i = 0; i < count && i < ROWS_MOST; i++) {
        text_append(&printer->out, "  %-28s", rule_name(parts[i].rule));
        append_number(parts[i].means[ALONE], &printer->out);
        append_number(parts[i].means[WITHOUT], &printer->out);
        text_append(&printer->out, "\n");
    }
    if (count == 0)
        text_append(&printer->out, "  no single rule explains 20%% of the difference\n");
    return true;
}

static void tell(const Search *search, Printer *printer)
{
    bool has_any = false;
    text_append(&printer->out, "\n");
    printer_wrap(printer, "", STYLE_PLAIN,
                 "Effect of each rule, as the mean of 12 runs with different random numbers. Below "
                 "each result are the rules that affect it, with its value when only that rule "
                 "changes and when all other rules change.",
                 STYLE_PLAIN);
    text_append(&printer->out, "\n%-30s %13s %13s\n", "", "branch 1", "branch 2");
    text_append(&printer->out, "%-30s %13s %13s\n", "  rule", "only this", "all others");
    for (uint32_t i = 0; i < search->question->parting->rows.count; i++)
        has_any |= tell_row(search, i, printer);
    if (!has_any) text_append(&printer->out, "No result differs significantly.\n");
}

bool fork_tell_rules(const RulesQuestion *question, Printer *printer, Error *err)
{
    Search search = {.question = question, .progress = progress_begin()};
    for (uint32_t i = 0; i < RULE_COUNT; i++) {
        if (rule_on(&question->first, (Rule)i) != rule_on(&question->second, (Rule)i))
            search.rules[search.count++] = (Rule)i;
    }
    if (search.count == 0)
        return error_set(err, "--by-rule: both branches follow the same rules; change the second "
                              "with --profile or --rule");
    search.variants = OF_RULES + search.count * WAYS;
    size_t room = (size_t)question->parting->rows.count * search.variants * DRAWS;
    search.values = mem_alloc(NULL, room * sizeof(double));
    for (size_t i = 0; i < room; i++) search.values[i] = (double)NAN;
    bool fine = play_all(&search, err);
    if (fine && !interrupt_signal) tell(&search, printer);
    mem_free(NULL, search.values, room * sizeof(double));
    return fine;
}
