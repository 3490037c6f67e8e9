/* operator.c -- redis-cli --cluster as a script has it: what an operator sent for c:create() or c:reshard { ... } is
 * one line again. Of other operators the commands stand one by one. */
#include "lua/codegen/writer.h"

#include "sim/base/bitset.h"
#include "sim/base/text/quote.h"
#include "sim/base/resp/resp.h"
#include "sim/base/text/scan.h"

#include <stdio.h>
#include <string.h>

typedef enum Job { JOB_OTHER, JOB_CREATE, JOB_ADD, JOB_DELETE, JOB_MOVES } Job;

/* What one operator did. */
typedef struct Operator {
    Job job;
    SimTime ended;
    bool is_done;      /* else it was killed, or gave up */
    uint32_t sent;     /* commands */
    uint32_t pipeline; /* keys of one MIGRATE; 0: none went */
    SimSpan pace;      /* before each command of a move */
    HostId first;      /* the node that it asked first */
    HostId meets;      /* told to MEET, of add_node */
    HostId about;      /* whom it replicates then, or who is forgotten; HOST_NONE */
    Text plan;         /* "0-99=0>3 5462=1>3" */
    Text login;        /* its last AUTH as options: password = "secret" */
    uint32_t login_count;
    bool logins_differ;
    ARRAY_OF(uint32_t) conns;
    ARRAY_OF(uint32_t) batch; /* the connections that it closes next */
    uint32_t batch_end;       /* the command after that; UINT32_MAX: the run ends first */
    ARRAY_OF(uint32_t) commands;
    ARRAY_OF(uint32_t) sent_before; /* `sent` before each slot of the plan that it reached */
} Operator;

/* --- reading --- */

static Job job_of(Slice name)
{
    if (slice_is(name, "create")) return JOB_CREATE;
    if (slice_is(name, "add_node")) return JOB_ADD;
    if (slice_is(name, "del_node")) return JOB_DELETE;
    bool moves =
        slice_is(name, "reshard") || slice_is(name, "move_slot") || slice_is(name, "rebalance");
    return moves ? JOB_MOVES : JOB_OTHER;
}

static bool is_of(const Operator *work, uint32_t conn)
{
    for (uint32_t i = 0; i < work->conns.count; i++)
        if (work->conns.items[i] == conn) return true;
    return false;
}

/* The last word of a line. */
static Slice last_word(Slice line)
{
    uint32_t at = line.size;
    while (at > 0 && line.chars[at - 1] != ' ') at--;
    return (Slice){line.chars + at, line.size - at};
}

static HostId host_of_conn(const ScriptWriter *writer, uint32_t conn)
{
    Text texts = {0};
    HostId host = HOST_NONE;
    for (uint32_t i = 0; i < writer->recording.outcomes.count && host == HOST_NONE; i++) {
        Command command;
        if (writer->recording.outcomes.items[i].given != conn) continue;
        recording_command(&writer->recording, i, &command, &texts);
        if (command.kind == CMD_CONNECT) host = command.host;
    }
    text_deinit(&texts);
    return host;
}

/* AUTH [user] password */
static void read_login(Operator *work, Slice line)
{
    Text login = {0}, scratch = {0};
    Slices words = {0};
    if (resp_split_line(line, &words, &scratch, NULL) && words.count >= 2) {
        if (words.count > 2) {
            text_append(&login, "user = ");
            quote_lua(&login, words.items[1]);
            text_append(&login, ", ");
        }
        text_append(&login, "password = ");
        quote_lua(&login, words.items[words.count - 1]);
    }
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    work->login_count++;
    if (work->login.size > 0 && strcmp(text_chars(&login), text_chars(&work->login)) != 0)
        work->logins_differ = true;
    text_deinit(&work->login);
    work->login = login;
}

static void read_call(const ScriptWriter *writer, Operator *work, const Command *call,
                      SimTime before)
{
    int64_t keys;
    if (scan_starts(call->text, "AUTH ")) {
        read_login(work, call->text);
        return;
    }
    work->sent++;
    if (scan_starts(call->text, "CLUSTER SETSLOT ") && work->pace == 0)
        work->pace = call->time - before;
    if (scan_starts(call->text, "CLUSTER GETKEYSINSLOT ") &&
        slice_integer(last_word(call->text), &keys))
        work->pipeline = (uint32_t)keys;
    if (scan_starts(call->text, "CLUSTER MEET "))
        work->meets = host_of_conn(writer, call->u.number);
    if (scan_starts(call->text, "CLUSTER REPLICATE ") || scan_starts(call->text, "CLUSTER FORGET "))
        work->about = writer_host_with_id(writer, last_word(call->text));
}

static void read_news(Operator *work, const Command *news)
{
    if (news->u.operation.news == OPERATION_PLANS)
        text_append_bytes(&work->plan, news->text.chars, news->text.size);
    if (news->u.operation.news == OPERATION_PLANS || news->u.operation.news == OPERATION_MOVES)
        array_push(NULL, &work->sent_before, work->sent);
    if (news->u.operation.news != OPERATION_ENDS) return;
    work->ended = news->time;
    work->is_done = news->u.operation.done;
}

static bool is_news(const Command *command, OperationNews news)
{
    return command->kind == CMD_OPERATION && command->u.operation.news == news;
}

/* Lists the connections that are closed together with the one that command `first` opens.
 * False if that one outlives the operation. */
static bool read_batch(const Recording *recording, Operator *work, uint32_t first, uint32_t number)
{
    Text texts = {0};
    uint32_t conn = recording->outcomes.items[first].given, i;
    bool has_ended = false;
    work->batch.count = 0;
    for (i = first + 1; i < recording->outcomes.count && !has_ended; i++) {
        Command command;
        recording_command(recording, i, &command, &texts);
        bool has_begun = work->batch.count > 0;
        if (command.kind == CMD_DISCONNECT &&
            (has_begun ? command.u.number > conn : command.u.number == conn)) {
            conn = command.u.number;
            array_push(NULL, &work->batch, conn);
        } else if (has_begun) break;
        has_ended = is_news(&command, OPERATION_ENDS) && command.u.operation.number == number;
    }
    text_deinit(&texts);
    if (!has_ended) work->batch_end = work->batch.count > 0 ? i : UINT32_MAX;
    return !has_ended;
}

/* A command does not name its operation, and operations can overlap.
 * But each closes all its connections at once, oldest first. */
static bool owns_connection(const Recording *recording, Operator *work, uint32_t index,
                            uint32_t number, bool follows_reply)
{
    const Outcome *outcome = &recording->outcomes.items[index];
    if (outcome->is_told) return false;
    if (work->batch_end == UINT32_MAX) return follows_reply;
    if (index >= work->batch_end) return read_batch(recording, work, index, number);
    for (uint32_t i = 0; i < work->batch.count; i++)
        if (work->batch.items[i] == outcome->given) return true;
    return false;
}

/* Reads one more command of the run; true when it is the operator's. */
static bool read_command(const ScriptWriter *writer, Operator *work, uint32_t index,
                         uint32_t number, const Command *command, SimTime before)
{
    uint32_t given = writer->recording.outcomes.items[index].given;
    if (command->kind == CMD_OPERATION && command->u.operation.number == number) {
        read_news(work, command);
        return true;
    }
    if (command->kind == CMD_CONNECT && slice_is(command->text, CALL_TRUSTED)) {
        if (!owns_connection(&writer->recording, work, index, number, command->time == before))
            return false;
        if (work->conns.count == 0) work->first = command->host;
        array_push(NULL, &work->conns, given);
        return true;
    }
    if (command->kind == CMD_CONN_CALL && is_of(work, command->u.number)) {
        read_call(writer, work, command, before);
        return true;
    }
    return command->kind == CMD_DISCONNECT && is_of(work, command->u.number);
}

static void read_work(const ScriptWriter *writer, uint32_t begin, Slice name, Operator *work)
{
    Text texts = {0};
    SimTime before = 0; /* when the last call had its answer */
    *work = (Operator){
        .job = job_of(name), .ended = SIM_TIME_MAX, .meets = HOST_NONE, .about = HOST_NONE};
    if (work->job == JOB_OTHER) return;
    for (uint32_t i = begin + 1;
         i < writer->recording.outcomes.count && work->ended == SIM_TIME_MAX; i++) {
        Command command;
        recording_command(&writer->recording, i, &command, &texts);
        uint32_t number = writer->recording.outcomes.items[begin].given;
        if (!read_command(writer, work, i, number, &command, before)) continue;
        array_push(NULL, &work->commands, i);
        if (command.kind == CMD_CONN_CALL) before = writer->recording.outcomes.items[i].ended;
    }
    text_deinit(&texts);
}

static void work_deinit(Operator *work)
{
    text_deinit(&work->plan);
    text_deinit(&work->login);
    array_deinit(NULL, &work->conns);
    array_deinit(NULL, &work->batch);
    array_deinit(NULL, &work->sent_before);
    array_deinit(NULL, &work->commands);
}

/* Whether all nodes got the same credentials. If not, each got its own, which is the default. */
static bool has_login(const Operator *work)
{
    return work->login_count > 0 && work->login_count == work->conns.count && !work->logins_differ;
}

/* --- slots that move --- */

typedef struct Moves { /* a part of a plan: one run of slots, from one node to another */
    uint32_t first, last, from, to;
} Moves;

static bool next_moves(const char **at, Moves *moves)
{
    int size = 0;
    while (**at == ' ') ++*at;
    if (sscanf(*at, "%u-%u=%u>%u%n", &moves->first, &moves->last, &moves->from, &moves->to,
               &size) != 4) {
        if (sscanf(*at, "%u=%u>%u%n", &moves->first, &moves->from, &moves->to, &size) != 3)
            return false;
        moves->last = moves->first;
    }
    *at += size;
    return true;
}

/* Slots that go to one node and leave no gap are one range, whoever had them. */
static bool is_one_range(const char *plan, Moves *all)
{
    Moves moves;
    uint32_t count = 0;
    for (const char *at = plan; next_moves(&at, &moves);) {
        if (count == 0) *all = moves;
        if (moves.to != all->to) return false;
        if (moves.first < all->first) all->first = moves.first;
        if (moves.last > all->last) all->last = moves.last;
        count += moves.last - moves.first + 1;
    }
    return count > 0 && count == all->last - all->first + 1;
}

void line_reshard(const ScriptWriter *writer, HostId member, uint32_t first, uint32_t last,
                  HostId to, Text *text)
{
    writer_cluster(writer, member, text);
    if (first == last) text_append(text, ":move_slot(%u, ", first);
    else text_append(text, ":reshard { slots = \"%u-%u\", to = ", first, last);
    line_host(&writer->names, to, text);
}

static void append_moves(const ScriptWriter *writer, const Operator *work, const Moves *moves,
                         Text *text)
{
    bool is_one = moves->first == moves->last;
    const char *separator = is_one ? ", { " : ", ";
    line_reshard(writer, work->first, moves->first, moves->last, (HostId)moves->to, text);
    uint32_t before = text->size;
    if (work->pipeline > 0 && work->pipeline != 10) {
        text_append(text, "%spipeline = %u", separator, work->pipeline);
        separator = ", ";
    }
    if (work->pace > 0) {
        text_append(text, "%space = ", separator);
        line_span(work->pace, text);
        separator = ", ";
    }
    if (has_login(work)) {
        text_append(text, "%s%s", separator, text_chars(&work->login));
        separator = ", ";
    }
    if (!work->is_done) text_append(text, "%sdies_after = %u", separator, work->sent);
    text_append(text, !is_one || text->size > before ? " }" : "");
    text_append(text, is_one ? ")" : "");
}

static void append_plan(const ScriptWriter *writer, const Operator *work, Text *text)
{
    Moves moves;
    const char *separator = "";
    const char *plan = text_chars(&work->plan);
    if (is_one_range(plan, &moves)) {
        append_moves(writer, work, &moves, text);
        return;
    }
    /* Each range is a call of its own. Only the one in which the operation ended is cut short. */
    uint64_t moved = 0;
    for (const char *at = plan; next_moves(&at, &moves); separator = "\n") {
        Operator part = *work;
        if (!work->is_done)
            part.sent -= work->sent_before.items[moved] - work->sent_before.items[0];
        moved += moves.last - moves.first + 1;
        part.is_done = work->is_done || moved < work->sent_before.count;
        text_append(text, "%s", separator);
        append_moves(writer, &part, &moves, text);
        if (!part.is_done) return;
    }
}

/* --- telling --- */

/* One that never came to its plan, or whose node is not known, is told command by command. */
static bool is_one_line(const Operator *work)
{
    switch (work->job) {
    case JOB_OTHER: return false;
    case JOB_CREATE: return true;
    case JOB_ADD: return work->is_done && work->meets != HOST_NONE;
    case JOB_DELETE: return work->is_done && work->about != HOST_NONE;
    case JOB_MOVES: return work->plan.size > 0;
    }
    return false;
}

static void append_members(const ScriptWriter *writer, const Operator *work, Text *text)
{
    writer_cluster(writer, work->first, text);
    text_append(text, work->job == JOB_ADD ? ":add_node(" : ":del_node(");
    line_host(&writer->names, work->job == JOB_ADD ? work->meets : work->about, text);
    if (work->job == JOB_ADD && work->about != HOST_NONE) {
        text_append(text, ", { replica_of = ");
        line_host(&writer->names, work->about, text);
        text_append(text, "%s%s }", has_login(work) ? ", " : "",
                    has_login(work) ? text_chars(&work->login) : "");
    } else if (has_login(work)) {
        text_append(text, ", { %s }", text_chars(&work->login));
    }
    text_append(text, ")");
}

/* Nodes that join the first cluster are c.n7 from then on; those that leave it are not. */
static void change_members(ScriptWriter *writer, const Operator *work)
{
    bool is_first = writer->clusters.count > 0 && work->first >= writer->clusters.items[0].first &&
                    work->first < writer->clusters.items[0].first + writer->clusters.items[0].count;
    if (is_first && work->job == JOB_ADD) bitset_add(writer->members, work->meets);
    if (is_first && work->job == JOB_DELETE) bitset_remove(writer->members, work->about);
}

void emit_operation(ScriptWriter *writer, uint32_t index, const Command *command)
{
    Operator work;
    if (command->u.operation.news != OPERATION_BEGINS) return;
    read_work(writer, index, command->text, &work);
    if (is_one_line(&work)) {
        writer_begin(writer, command->time, work.ended);
        for (uint32_t i = 0; i < work.commands.count; i++)
            writer->recording.outcomes.items[work.commands.items[i]].is_told = true;
        if (work.job == JOB_MOVES) {
            append_plan(writer, &work, &writer->text);
        } else if (work.job == JOB_CREATE) {
            writer_cluster(writer, work.first, &writer->text);
            text_append(&writer->text, ":create()");
        } else {
            append_members(writer, &work, &writer->text);
            change_members(writer, &work);
        }
    } else {
        writer_begin(writer, command->time, command->time);
        text_append(&writer->text, "-- The scenario called ");
        quote_terminal(&writer->text, command->text, TERMINAL_LINE);
        text_append(&writer->text, " here. Its operator sent these commands:");
    }
    writer_end(writer);
    work_deinit(&work);
}
