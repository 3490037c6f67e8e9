/* grammar.c -- see grammar.h. */
#include "viz/terminal/grammar.h"

#include "sim/base/text/scan.h"
#include "sim/commands/command.h"
#include "viz/terminal/nodes.h"

#define WORDS_MAX   64u
#define CLI_OPTIONS "-c,-p,-h,-u,-a,-e,--user,--cluster"

typedef struct TypedWords {
    const Slice *items;
    uint32_t count;
} TypedWords;

/* A rule for completion: if the words typed so far match `pattern`, the other fields say what may follow. In a pattern,
 * * is any word, and a final ... is any number of words. The first matching row of a table applies. */
typedef struct GrammarRow {
    const char *pattern;
    Operand operand;
    const char *usual, *others;
} GrammarRow;

static const GrammarRow shell_rows[] = {
    {"", OPERAND_NONE, "redis-cli,redis-server,sleep,tail,help",
     "valkey-cli,valkey-server,cat,clear,grep,head,kill,ls,pgrep,pkill,ps"},
    {"redis-server", OPERAND_CONF, "--port", NULL},
    {"valkey-server", OPERAND_CONF, "--port", NULL},
    {"* --port", OPERAND_PORT, NULL, NULL},
    {"sleep", OPERAND_NONE, "2,5,10,30", NULL},
    {"cat", OPERAND_LOG, NULL, NULL},
    {"* -n", OPERAND_NONE, "5,20,50", NULL},
    {"head ...", OPERAND_LOG, NULL, "-n"},
    {"tail ...", OPERAND_LOG, NULL, "-n,-f"},
    {"grep * ...", OPERAND_LOG, NULL, NULL},
    {"pkill", OPERAND_NONE, "-f,-9 -f,-STOP -f,-CONT -f", "-9,-STOP,-CONT"},
    {"pkill -f", OPERAND_ADDRESS, NULL, NULL},
    {"pkill *", OPERAND_NONE, "-f", NULL},
    {"pkill * -f", OPERAND_ADDRESS, NULL, NULL},
    {0}};

static const GrammarRow filter_rows[] = {{"", OPERAND_NONE, "grep,head,tail,wc -l", "wc"},
                                         {"grep", OPERAND_NONE, "myself,master,slave,fail", NULL},
                                         {0}};

static const GrammarRow command_grammar[] = {
    {"", OPERAND_COMMAND, "get,set,mset,cluster,exit,info,debug,mget,del,config",
     "quit,clear,help"},
    {"cluster", OPERAND_SUBCOMMAND,
     "nodes,info,keyslot,myid,failover,replicate,setslot,meet,forget", NULL},
    {"cluster keyslot", OPERAND_KEY, NULL, NULL},
    {"cluster failover", OPERAND_NONE, "force,takeover", NULL},
    {"cluster reset", OPERAND_NONE, "soft,hard", NULL},
    {"cluster meet", OPERAND_IP_AND_PORT, NULL, NULL},
    {"cluster meet *", OPERAND_PORT, NULL, NULL},
    {"cluster forget", OPERAND_ID, NULL, NULL},
    {"cluster count-failure-reports", OPERAND_ID, NULL, NULL},
    {"cluster replicate", OPERAND_PRIMARY_ID, NULL, NULL},
    {"cluster replicas", OPERAND_PRIMARY_ID, NULL, NULL},
    {"cluster slaves", OPERAND_PRIMARY_ID, NULL, NULL},
    {"cluster setslot *", OPERAND_NONE, "importing,migrating,node,stable", NULL},
    {"cluster setslot * stable", OPERAND_NONE, NULL, NULL},
    {"cluster setslot * *", OPERAND_PRIMARY_ID, NULL, NULL},
    {"migrate", OPERAND_IP_AND_PORT, NULL, NULL},
    {"migrate *", OPERAND_PORT, NULL, NULL},
    {"info", OPERAND_NONE, "replication,keyspace,server,memory,persistence",
     "all,clients,cluster,stats"},
    {"debug", OPERAND_NONE, "segfault,sleep", NULL},
    {"shutdown", OPERAND_NONE, "nosave,save", NULL},
    {"config", OPERAND_SUBCOMMAND, "get,set,rewrite", NULL},
    {"config rewrite", OPERAND_NONE, NULL, NULL},
    {"config *", OPERAND_NONE,
     "masterauth,requirepass,maxmemory,appendonly,cluster-node-timeout,cluster-replica-no-failover",
     "cluster-require-full-coverage,min-replicas-to-write"},
    {0}};

/* The grammar of redis-cli --cluster. The patterns begin at its subcommand. */
static const GrammarRow tool_rows[] = {
    {"", OPERAND_NONE, "create,check,add-node,reshard,rebalance,del-node,fix,info,call,help", NULL},
    {"help ...", OPERAND_NONE, NULL, NULL},
    {"create", OPERAND_ADDRESSES, NULL, "--cluster-replicas,--cluster-yes"},
    {"create ...", OPERAND_ADDRESSES, "--cluster-replicas 1", "--cluster-replicas,--cluster-yes"},
    {"*", OPERAND_ADDRESS, NULL, NULL},
    {"add-node *", OPERAND_ADDRESS, NULL, NULL},
    {"add-node ...", OPERAND_NONE, "--cluster-slave,--cluster-master-id", NULL},
    {"del-node *", OPERAND_ID, NULL, NULL},
    {"reshard ...", OPERAND_NONE, "--cluster-from,--cluster-to,--cluster-slots,--cluster-yes",
     "--cluster-timeout,--cluster-pipeline,--cluster-replace"},
    {"rebalance ...", OPERAND_NONE,
     "--cluster-use-empty-masters,--cluster-weight,--cluster-simulate",
     "--cluster-threshold,--cluster-timeout,--cluster-pipeline,--cluster-replace"},
    {"check ...", OPERAND_NONE, NULL, "--cluster-search-multiple-owners"},
    {"fix ...", OPERAND_NONE, NULL,
     "--cluster-search-multiple-owners,--cluster-fix-with-unreachable-masters,--cluster-yes"},
    {"call *", OPERAND_COMMAND, "dbsize,cluster,config,info",
     "--cluster-only-masters,--cluster-only-replicas"},
    {0}};

/* The options of redis-cli that take a value. */
static const GrammarRow option_rows[] = {{"-p", OPERAND_PORT, NULL, NULL},
                                         {"-h", OPERAND_IP, NULL, NULL},
                                         {"-u", OPERAND_NONE, NULL, NULL},
                                         {"-a", OPERAND_NONE, NULL, NULL},
                                         {"--user", OPERAND_NONE, NULL, NULL},
                                         {"--pass", OPERAND_NONE, NULL, NULL},
                                         {"--cluster-replicas", OPERAND_NONE, "1,0,2", NULL},
                                         {"--cluster-from", OPERAND_PRIMARY_ID, "all", NULL},
                                         {"--cluster-to", OPERAND_PRIMARY_ID, NULL, NULL},
                                         {"--cluster-master-id", OPERAND_PRIMARY_ID, NULL, NULL},
                                         {"--cluster-primary-id", OPERAND_PRIMARY_ID, NULL, NULL},
                                         {"--cluster-weight", OPERAND_WEIGHT, NULL, NULL},
                                         {"--cluster-slots", OPERAND_NONE, NULL, NULL},
                                         {"--cluster-timeout", OPERAND_NONE, NULL, NULL},
                                         {"--cluster-pipeline", OPERAND_NONE, NULL, NULL},
                                         {"--cluster-threshold", OPERAND_NONE, NULL, NULL},
                                         {0}};

/* The completions for answers to redis-cli --cluster. Each row begins with a substring of the question it answers. */
static const GrammarRow question_rows[] = {{"yes", OPERAND_NONE, "yes,no", NULL},
                                           {"node ID", OPERAND_PRIMARY_ID, NULL, NULL},
                                           {"Source node #1:", OPERAND_PRIMARY_ID, "all", NULL},
                                           {"Source node", OPERAND_PRIMARY_ID, "done", NULL},
                                           {"", OPERAND_NONE, NULL, NULL}};

static TypedWords words_from(TypedWords words, uint32_t first)
{
    return (TypedWords){words.items + first, words.count - first};
}

static bool matches(const char *pattern, TypedWords words)
{
    uint32_t i = 0;
    for (Slice rest = slice_of(pattern); rest.size > 0; i++) {
        char word[32] = "";
        uint32_t size = scan_until(rest, 0, " ");
        memcpy(word, rest.chars, size);
        if (strcmp(word, "...") == 0) return true;
        if (i == words.count || (word[0] != '*' && !slice_is(words.items[i], word))) return false;
        rest = scan_from(rest, size + 1);
    }
    return i == words.count;
}

/* Returns the first row that matches, or else the terminating row, which is all zero. */
static const GrammarRow *find_row(const GrammarRow *row, TypedWords words)
{
    while (row->pattern && !matches(row->pattern, words)) row++;
    return row;
}

static NextWords next_of(const GrammarRow *row)
{
    return (NextWords){.operand = row->operand, .usual = row->usual, .others = row->others};
}

static bool is_key_position(const CommandRow *command, int position)
{
    return command->first > 0 && position >= command->first &&
           (command->last < 0 || position <= command->last) &&
           (position - command->first) % command->step == 0;
}

static NextWords next_in_command(TypedWords words)
{
    const GrammarRow *row = find_row(command_grammar, words);
    NextWords next = next_of(row);
    if (words.count == 0) return next;
    next.command = words.items[0];
    const CommandRow *command = command_find_any(next.command);
    if (row->pattern || !command) return next;
    if (is_key_position(command, (int)words.count)) next.operand = OPERAND_KEY;
    else if (words.count == 1) next.operand = OPERAND_SUBCOMMAND;
    return next;
}

/* Returns true if the nodes listen on 127.0.0.1, so that -p alone selects a node. */
static bool is_on_loopback(const Model *model)
{
    for (uint32_t host = 0; host < model->state.hosts.count; host++) {
        const AddrState *addr = terminal_server_address(model, (HostId)host);
        if (addr) return strcmp(addr_ip(addr).chars, "127.0.0.1") == 0;
    }
    return true;
}

/* Returns what can follow in a redis-cli command line. `words` are the words after the program's name. */
static NextWords next_in_cli(const Model *model, TypedWords words)
{
    Slice operands[WORDS_MAX] = {0};
    TypedWords rest = {operands, 0};
    bool is_tool = false, has_node = false;
    for (uint32_t i = 0; i < words.count; i++) {
        Slice word = words.items[i];
        if (!scan_starts(word, "-")) {
            if (!is_tool) return next_in_command(words_from(words, i));
            operands[rest.count++] = word;
        }
        const GrammarRow *option = find_row(option_rows, (TypedWords){&word, 1});
        if (option->pattern && ++i == words.count) return next_of(option);
        is_tool |= slice_is(word, "--cluster");
        has_node |= scan_is_one_of(word, "-p -h -u");
    }
    if (rest.count > 2 && slice_is(operands[0], "call"))
        return next_in_command(words_from(rest, 2));
    if (is_tool) return next_of(find_row(tool_rows, rest));

    NextWords next = {.operand = OPERAND_COMMAND,
                      .usual = "cluster,get,set,mset,info,debug,config,shutdown",
                      .others = CLI_OPTIONS};
    if (!has_node) next.usual = is_on_loopback(model) ? "-c -p,-p,--cluster" : "-c -h,-h,--cluster";
    return next;
}

/* Returns the end of the word that begins at `at`: the first character of `ends` that is not quoted or escaped. */
static uint32_t word_end(Slice line, uint32_t at, const char *ends)
{
    for (char quote = '\0'; at < line.size && (quote || !scan_at(line, at, ends)); at++) {
        if (scan_at(line, at, "\\") && at + 1 < line.size) at++;
        else if (line.chars[at] == quote) quote = '\0';
        else if (!quote && scan_at(line, at, "\"'")) quote = line.chars[at];
    }
    return at;
}

NextWords terminal_next_words(const TerminalModel *terminal, Slice line)
{
    TerminalContext context = terminal->reader.context;
    Slice items[WORDS_MAX] = {0};
    TypedWords words = {items, 0};
    bool is_filter = false;
    for (uint32_t at = scan_over(line, 0, " \t"); at < line.size; at = scan_over(line, at, " \t")) {
        if (words.count == WORDS_MAX) return (NextWords){0};
        uint32_t end = word_end(line, at, context == TERMINAL_IN_SHELL ? " \t|" : " \t");
        items[words.count++] = (Slice){line.chars + at, end - at};
        if (end == at) {
            is_filter = true;
            words.count = 0;
            end++;
        }
        at = end;
    }
    if (context == TERMINAL_IN_QUESTION) {
        const GrammarRow *row = question_rows;
        while (!strstr(terminal->reader.prompt, row->pattern)) row++;
        return words.count == 0 ? next_of(row) : (NextWords){0};
    }
    if (words.count > 0 && scan_is_one_of(items[0], "redis-cli valkey-cli"))
        return next_in_cli(terminal->model, words_from(words, 1));
    if (words.count == 0 && strstr(terminal->reader.prompt, "not connected")) {
        NextWords next = next_in_command(words);
        next.usual = "exit,get,set,cluster";
        return next;
    }
    if (is_filter) return next_of(find_row(filter_rows, words));
    const GrammarRow *row = find_row(shell_rows, words);
    return context == TERMINAL_IN_SHELL && row->pattern ? next_of(row) : next_in_command(words);
}
