/* problems.c -- see problems.h. */
#include "sim/twin/problems.h"

#include "sim/base/text/scan.h"
#include "sim/twin/read/lines.h"

#include <stdio.h>
#include <string.h>

#define PROBLEMS_MAX (4 * TWIN_NODES_MAX) /* further problems are combined into one PROBLEM_OTHER */

static bool is_repetition(const TwinProblem *a, const TwinProblem *b)
{
    return a->kind == b->kind && a->span == b->span && a->place.file == b->place.file &&
           a->place.view == b->place.view && strcmp(a->address.chars, b->address.chars) == 0 &&
           strcmp(a->id, b->id) == 0 && strcmp(a->pod.name, b->pod.name) == 0 &&
           strcmp(a->pod.namespace_name, b->pod.namespace_name) == 0;
}

void twin_add_problem(Twin *twin, const TwinProblem *problem)
{
    if (twin->problems.count > PROBLEMS_MAX) return;
    for (uint32_t i = 0; i < twin->problems.count; i++) {
        if (!is_repetition(&twin->problems.items[i], problem)) continue;
        twin->problems.items[i] = *problem;
        return;
    }
    TwinProblem added = *problem;
    if (twin->problems.count == PROBLEMS_MAX) added.kind = PROBLEM_OTHER;
    array_push(NULL, &twin->problems, added);
}

bool twin_has_problem(const Twin *twin, TwinProblemKind kind)
{
    for (uint32_t i = 0; i < twin->problems.count; i++) {
        if (twin->problems.items[i].kind == kind && twin->problems.items[i].end_line == 0)
            return true;
    }
    return false;
}

const char *twin_problem_meaning(TwinProblemKind kind)
{
    static const char *const meanings[PROBLEM_KIND_COUNT] = {
#define PROBLEM(NAME, reports, ends, meaning) meaning,
#include "sim/twin/problems.def"
#undef PROBLEM
    };
    return meanings[kind];
}

TwinEndpoint twin_endpoint(Slice address)
{
    TwinEndpoint endpoint = {{0}};
    TwinNode node = {0};
    address.size = scan_until(address, 0, "@,");
    /* Append a dummy bus port, because the default (client port + 10000) is out of range for a high client port. */
    char word[2 * TWIN_NAME_SIZE];
    snprintf(word, sizeof(word), "%.*s@1", (int)address.size, address.chars);
    if (line_read_address(slice_of(word), &node, NULL) && node.port > 0 &&
        (node.ip[0] || node.host_name[0]))
        snprintf(endpoint.chars, sizeof(endpoint.chars), "%s:%u",
                 node.ip[0] ? node.ip : node.host_name, node.port);
    return endpoint;
}
