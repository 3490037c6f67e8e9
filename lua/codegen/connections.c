/* connections.c -- This file finds the number that each connection of a recorded run had.
 *
 * A command that opens a connection does not store its number, but the commands that use it do.
 * The simulator numbers all connections of a run 1, 2, 3, ..., including those of replicas and
 * workloads, so the numbers cannot be found by counting commands. */
#include "lua/codegen/recording.h"
#include "sim/trace/record.h"

#include <stdlib.h>

#define NUMBER_MAX (1u << 24) /* higher connection numbers, from a damaged trace, are ignored */

bool recording_opens_connection(CommandKind kind)
{
    return kind == CMD_CONNECT || kind == CMD_CLIENT_CONNECT || kind == CMD_GATE_OPEN;
}

bool recording_uses_connection(CommandKind kind)
{
    return kind == CMD_CONN_CALL || kind == CMD_DISCONNECT || kind == CMD_GATE_SEND ||
           kind == CMD_GATE_FINISH || kind == CMD_GATE_CLOSE || kind == CMD_GATE_BACKLOG;
}

/* --- from the records --- */

typedef struct Opened {
    SimTime time;
    uint32_t number;
    HostId from, to;
} Opened;

typedef ARRAY_OF(Opened) OpenedList;

static void read_opened(const Trace *trace, OpenedList *list)
{
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type != TRACE_CONN_OPENED || record.u.CONN_OPENED.conn >= NUMBER_MAX) continue;
        Opened opened = {record.time, record.u.CONN_OPENED.conn, record.host,
                         record.u.CONN_OPENED.to};
        array_push(NULL, list, opened);
    }
}

/* Finds the number that the simulator gave to each connection that a command opened. The trace has records only of
 * connections between two hosts, so the gaps in their numbers belong to the connections within one host. */
static void number_from_records(Recording *recording)
{
    OpenedList list = {0};
    Text texts = {0};
    /* The next recorded connection to examine; the last number assigned. */
    uint32_t at = 0, last = 0;
    read_opened(recording->recorded, &list);
    for (uint32_t i = 0; i < recording->outcomes.count; i++) {
        Command command;
        recording_command(recording, i, &command, &texts);
        if (!recording_opens_connection(command.kind) && command.kind != CMD_CALL) continue;
        bool is_remote = command.kind == CMD_CLIENT_CONNECT && command.u.number != command.host;
        bool is_found = false;
        for (; at < list.count && !is_found; at++) {
            const Opened *opened = &list.items[at];
            bool is_earlier = opened->time < command.time;
            if (!is_earlier && !is_remote && opened->number != last + 1) break;
            last = opened->number;
            is_found = is_remote && !is_earlier && opened->from == command.host &&
                       opened->to == command.u.number;
        }
        if (!is_found) last++;
        if (command.kind != CMD_CALL) recording->outcomes.items[i].given = last;
    }
    text_deinit(&texts);
    array_deinit(NULL, &list);
}

/* --- from the commands alone --- */

typedef struct Use {
    uint32_t number, command;
} Use;

static int highest_first(const void *left, const void *right)
{
    const Use *a = left, *b = right;
    if (a->number != b->number) return a->number > b->number ? -1 : 1;
    return (a->command > b->command) - (a->command < b->command);
}

/* Infers connection numbers that the trace lacks. Each belongs to the last command that opened a connection before the
 * number's first use and keeps the numbers in order. This is exact unless a connection was neither used nor closed. */
static void number_from_uses(Recording *recording)
{
    ARRAY_OF(Use) uses = {0};
    ARRAY_OF(uint32_t) opens = {0};
    Text texts = {0};
    for (uint32_t i = 0; i < recording->outcomes.count; i++) {
        Command command;
        recording_command(recording, i, &command, &texts);
        if (recording_opens_connection(command.kind)) array_push(NULL, &opens, i);
        if (recording_uses_connection(command.kind) && command.u.number < NUMBER_MAX)
            array_push(NULL, &uses, ((Use){command.u.number, i}));
    }
    if (uses.count > 1) qsort(uses.items, uses.count, sizeof(Use), highest_first);
    for (uint32_t i = 0; i < uses.count; i++) {
        const Use *use = &uses.items[i];
        if (i > 0 && use[-1].number == use->number) continue;
        while (opens.count > 0 && opens.items[opens.count - 1] > use->command) opens.count--;
        if (opens.count > 0)
            recording->outcomes.items[opens.items[--opens.count]].given = use->number;
    }
    text_deinit(&texts);
    array_deinit(NULL, &opens);
    array_deinit(NULL, &uses);
}

void recording_number_connections(Recording *recording)
{
    if (trace_header(recording->recorded)->level > 0) number_from_records(recording);
    else number_from_uses(recording);
}
