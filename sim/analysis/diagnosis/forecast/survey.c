/* survey.c -- This file creates and frees a Survey (survey.h). */
#include "sim/analysis/diagnosis/forecast/survey.h"

#include "sim/trace/clusters.h"

Matrix matrix_create(uint32_t size)
{
    Matrix matrix = {.rows = size, .words = BITSET_WORDS(size)};
    matrix.bits = mem_alloc(NULL, (size_t)size * matrix.words * sizeof(uint64_t));
    return matrix;
}

void matrix_deinit(Matrix *matrix)
{
    mem_free(NULL, matrix->bits, (size_t)matrix->rows * matrix->words * sizeof(uint64_t));
}

void matrix_find_groups(const Matrix *matrix, uint16_t *group_of)
{
    Acquaintance *nodes = mem_alloc(NULL, matrix->rows * sizeof(*nodes));
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most NODES_MAX */
    for (NodeId i = 0; i < matrix->rows; i++) nodes[i] = (Acquaintance){i, matrix_row(matrix, i)};
    clusters_find(nodes, matrix->rows, matrix->rows, group_of);
    mem_free(NULL, nodes, matrix->rows * sizeof(*nodes));
}

void survey_init(Survey *survey, const DiagnosisInput *input, const uint64_t *hosts)
{
    uint32_t count = input->state.nodes.count;
    *survey = (Survey){.input = input,
                       .node_count = count,
                       .nodes = mem_alloc(NULL, count * sizeof(Member)),
                       .witness = NODE_NONE,
                       .owner = mem_alloc(NULL, SLOT_COUNT * sizeof(NodeId)),
                       .newest = mem_alloc(NULL, SLOT_COUNT * sizeof(NodeId)),
                       .links = matrix_create(count),
                       .hears = matrix_create(count),
                       .marks = matrix_create(count)};
    survey_find_paths(survey);
    survey_find_members(survey, hosts);
    survey_find_links(survey);
    survey_find_witness(survey);
    survey_find_owners(survey);
    survey_predict_failovers(survey);
    survey_predict_service(survey);
}

void survey_deinit(Survey *survey)
{
    for (uint32_t port = PORT_CLIENTS; port < PORT_COUNT; port++) {
        mem_free(NULL, survey->listener[port], survey->input->state.addrs.count * sizeof(HostId));
        matrix_deinit(&survey->closed[port]);
        matrix_deinit(&survey->dropped[port]);
    }
    mem_free(NULL, survey->nodes, survey->node_count * sizeof(Member));
    mem_free(NULL, survey->owner, SLOT_COUNT * sizeof(NodeId));
    mem_free(NULL, survey->newest, SLOT_COUNT * sizeof(NodeId));
    array_deinit(NULL, &survey->members);
    array_deinit(NULL, &survey->outsiders);
    array_deinit(NULL, &survey->voters);
    matrix_deinit(&survey->cut);
    matrix_deinit(&survey->links);
    matrix_deinit(&survey->hears);
    matrix_deinit(&survey->marks);
}
