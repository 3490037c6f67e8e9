/* operator.c -- decides which commands of the operator are drawn; see cluster.h.
 *
 * All commands that a script sends itself are drawn. An operation of redis-cli also polls the nodes' state, so only its
 * commands that change the cluster are drawn. */
#include "viz/figures/cluster/cluster.h"

#include "sim/trace/record.h"
#include "viz/scene/request.h"

#define CALLS_MAX 512u /* most commands searched for the one to draw or to match */

static bool changes_cluster(TraceText command)
{
    static const char *const commands[] = {"migrate", "shutdown", "replicaof"};
    static const char *const subcommands[] = {"addslots",        "addslotsrange", "bumpepoch",
                                              "delslots",        "delslotsrange", "failover",
                                              "forget",          "meet",          "migrateslots",
                                              "replicate",       "reset",         "setslot",
                                              "set-config-epoch"};
    TraceText name = request_word(command, 0), subcommand = request_word(command, 1);
    for (size_t i = 0; i < ARRAY_LENGTH(commands); i++) {
        if (request_is_word(name, commands[i])) return true;
    }
    if (!request_is_word(name, "cluster")) return false;
    for (size_t i = 0; i < ARRAY_LENGTH(subcommands); i++) {
        if (request_is_word(subcommand, subcommands[i])) return true;
    }
    return request_is_word(subcommand, "migration") &&
           !request_is_word(request_word(command, 2), "status");
}

static bool is_in_operation(const FigureInput *input, uint64_t seq)
{
    const RecordLists *lists = &input->index->records;
    return records_between(lists, TRACE_OPERATION_BEGUN, 0, seq).count >
           records_between(lists, TRACE_OPERATION_ENDED, 0, seq).count;
}

bool cluster_is_bookkeeping(const FigureInput *input, uint64_t seq, TraceText command)
{
    return is_in_operation(input, seq) && !changes_cluster(command);
}

/* A reply is matched with the last command sent to its node, since a redis-cli operation waits for each reply. */
bool cluster_call_is_bookkeeping(const FigureInput *input, const TraceRecord *record)
{
    Records calls = records_between(&input->index->records, TRACE_CALL_SENT, 0, record->seq);
    TraceRecord sent;
    for (uint32_t i = 0; i < CALLS_MAX && records_take_last(&calls, &sent); i++) {
        if (sent.host == record->host)
            return cluster_is_bookkeeping(input, sent.seq, sent.u.CALL_SENT.command);
    }
    return false;
}

/* Outside lessons, only commands after the returned record are drawn. This hides the many that redis-cli tools send. */
static uint64_t after_operations(const FigureInput *input)
{
    TraceRecord last = {0};
    Records ended = figure_records(input, TRACE_OPERATION_ENDED, 0);
    if (is_in_operation(input, input->model->state.seq)) return input->end.seq;
    records_take_last(&ended, &last);
    return last.seq > input->messages ? last.seq : input->messages;
}

const NodeBox *cluster_operator_target(const Cluster *self)
{
    const FigureInput *input = self->input;
    uint64_t after = input->beats ? input->messages : after_operations(input);
    Records calls = records_between(&input->index->records, TRACE_CALL_SENT, after, input->end.seq);
    TraceRecord record;
    for (uint32_t i = 0; i < CALLS_MAX && records_take_last(&calls, &record); i++) {
        const NodeBox *node = cluster_node(self, record.host);
        if (node && figure_shows_record(input, record.seq) &&
            !cluster_is_bookkeeping(input, record.seq, record.u.CALL_SENT.command))
            return node;
    }
    return NULL;
}
