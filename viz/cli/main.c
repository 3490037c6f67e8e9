/* main.c -- the program `slotscope`: finds the command, reads its options, runs it.
 *
 * The table of commands is also the help: `slotscope help run` prints what stands here. */
#include "viz/cli/cli.h"

#include "viz/os/output.h"

#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

typedef struct CommandRow {
    const char *name;
    const char *operands;
    const char *summary;  /* one line */
    const char *text;     /* what the help says besides; full lines */
    const char *examples; /* full lines; tests/e2e/help.sh runs them */
    int (*run)(const CommandLine *line);
    uint32_t option_count;
    Option options[OPTIONS_MAX];
} CommandRow;

/* clang-format off */
#define OPTION_SEED   {"--seed", OPTION_NUMBER, UINT64_MAX, "N", "the seed of the random numbers (1)"}
#define OPTION_PROFILE_AND_SET \
    {"--profile", OPTION_PROFILE, 0, "NAME", "the version whose rules the nodes follow (redis-7.0)"}, OPTION_SET
#define OPTION_SET    {"--set", OPTION_SETTING, 0, "name=value", "a setting that the scenario reads; may be repeated"}
#define OPTION_RDB    {"--rdb", OPTION_FILES, 0, "FILE", "begin with the keys of this dump.rdb; may be repeated"}
#define OPTION_JOBS   {"--jobs", OPTION_NUMBER, 250, "N", "processes at the same time (one for each usable core)"}
#define OPTION_LEVEL  {"--level", OPTION_NUMBER, 2, "N", "what the trace keeps: 0 faults, 1 decisions, 2 messages"}
#define OPTIONS_VIEW \
    {"--select", OPTION_TEXT, 0, "NODE", "show this node in the inspector"}, \
    {"--as", OPTION_TEXT, 0, "NODE", "show what this node believes about the cluster"}, \
    {"--lens", OPTION_TEXT, 0, "NAME", "truth, node or client"}, \
    {"--tab", OPTION_TEXT, 0, "NAME", "inspector, why, agreement, metrics, console, source or commands"}, \
    {"--size", OPTION_TEXT, 0, "WxH", "size in pixels (1920x1080)"}, \
    {"--scale", OPTION_TEXT, 0, "F", "size of the letters: 1, 1.5, 2 (it follows from --size)"}, \
    {"--theme", OPTION_TEXT, 0, "NAME", "dark, light or contrast"}

static const CommandRow commands[] = {
    {"run", "FILE", "run a scenario and print what happens",
     "FILE is a scenario in Lua, or a trace, which is printed or converted from its stored records.\n"
     "- reads a scenario from standard input. The text goes to standard output.\n"
     "Exit status: 0 every expect is true, 1 an expect is false, 2 bad input, 130 stopped by Ctrl-C (the\n"
     "trace and JSON files then hold the run so far). A trace that can be read gives 0.\n",
     "  slotscope run 9\n"
     "  slotscope run my.lua --seed 7 --set T=15s --trace my.trace\n",
     cmd_run, RUN_OPTIONS,
     {OPTION_SEED,
      {"--until", OPTION_TIME, 0, "T", "stop at this virtual time: 12.5, 800ms, 2min"},
      OPTION_PROFILE_AND_SET,
      {"--trace", OPTION_TEXT, 0, "FILE", "write a trace, for slotscope view, render and check"},
      {"--json", OPTION_TEXT, 0, "FILE", "write the trace as JSON lines"},
      {"--measures", OPTION_TEXT, 0, "FILE", "write speed and errors of clients and nodes as JSON"},
      OPTION_LEVEL,
      {"--quiet", OPTION_FLAG, 0, NULL, "print only the expects that are false"},
      {"--story", OPTION_FLAG, 0, NULL, "print only the texts of the scenario; this is the default on a terminal"},
      {"--log", OPTION_FLAG, 0, NULL, "also print what the nodes do"},
      {"--lua", OPTION_FLAG, 0, NULL, "FILE is a trace: print its run as a scenario; > my.lua saves it"},
      OPTION_RDB}},
    {"sweep", "FILE", "run a scenario with many seeds and settings, and compare",
     "Prints median, p10, p90, p99, minimum and maximum of each report() and each measure. -o keeps all\n"
     "results as JSON lines and CSV. The command for each run that failed is printed, too. Ctrl-C keeps\n"
     "the runs that are finished.\n",
     "  slotscope sweep 9 --seeds 1..100 --vary T=2s,5s -o timeouts\n",
     cmd_sweep, SWEEP_OPTIONS,
     {{"--seeds", OPTION_TEXT, 0, "A..B", "the seeds (1..1000)"},
      OPTION_JOBS,
      OPTION_PROFILE_AND_SET,
      {"--vary", OPTION_SETTING, 0, "name=a,b,c", "a setting with several values; may be repeated"},
      {"--until", OPTION_TIME, 0, "T", "stop each run at this virtual time"},
      {"-o", OPTION_TEXT, 0, "DIR", "keep the results in this folder"},
      {"--resume", OPTION_FLAG, 0, NULL, "continue the sweep in that folder"},
      {"--shard", OPTION_TEXT, 0, "K/N", "run only part K of N, to use several machines"},
      {"--measure", OPTION_TEXT, 0, "NAME", "the measure that the histogram shows"},
      {"--patience", OPTION_NUMBER, 86400, "S", "seconds that one run may take (60)"}}},
    {"drill", "FILE", "test which failures the cluster of a scenario survives",
     "Each failure happens at the end of the scenario, with every seed. Survived means: all slots are\n"
     "served within a minute, and no acknowledged write is lost. See docs/howto/drill.md.\n"
     "Exit status: 0 the cluster survives all failures, 1 it does not.\n",
     "  slotscope drill whole --faults nodes --seeds 1..3\n",
     cmd_drill, DRILL_OPTIONS,
     {{"--faults", OPTION_TEXT, 0, "LIST", "zones,nodes,restart,rolling,pairs; also addresses,power"},
      {"--seeds", OPTION_TEXT, 0, "A..B", "the seeds (1..20)"},
      OPTION_JOBS,
      OPTION_PROFILE_AND_SET,
      {"-o", OPTION_TEXT, 0, "DIR", "keep the results in this folder, which slotscope view shows"},
      {"--resume", OPTION_FLAG, 0, NULL, "continue the drill in that folder"},
      {"--patience", OPTION_NUMBER, 86400, "S", "seconds that one run may take (600)"},
      {"--repair", OPTION_FLAG, 0, NULL, "repair the cluster first, and compare"}}},
    {"fork", "FILE", "compare two futures of one run",
     "Both have the same past up to --at. Then the second one goes another way. Prints the first difference, and\n"
     "every number that differs. See docs/howto/branches.md.\n",
     "  slotscope fork 9 --at 12s --do 'c.n2:kill()'\n",
     cmd_fork, FORK_OPTIONS,
     {{"--at", OPTION_TIME, 0, "T", "the moment from which on there are two: 12.5, 800ms"},
      {"--do", OPTION_TEXT, 0, "LUA", "what happens then in the second future: 'c.n1:kill()'"},
      {"--rule", OPTION_SETTING, 0, "name=off", "a rule that is switched in the branch; may be repeated"},
      {"--profile", OPTION_TEXT, 0, "NAME", "the version whose rules the nodes follow there: valkey-9.1"},
      {"--by-rule", OPTION_FLAG, 0, NULL, "which rules make the difference: changes them one at a time"},
      {"--reseed", OPTION_NUMBER, UINT32_MAX, "N", "other random numbers there"},
      {"--seed", OPTION_NUMBER, UINT64_MAX, "N", "the seed of the run (1); alone, it means --reseed"},
      OPTION_SET,
      {"--until", OPTION_TIME, 0, "T", "compare up to this virtual time"},
      {"--trace", OPTION_TEXT, 0, "NAME", "write both runs as traces: NAME-1.trace, NAME-2.trace"},
      {"--view", OPTION_FLAG, 0, NULL, "show both futures side by side, in a window"},
      {"-o", OPTION_TEXT, 0, "PNG", "draw them side by side into this file; needs no display"},
      {"--show", OPTION_TIME, 0, "T", "the moment of that picture (soon after somebody takes over)"},
      {"--size", OPTION_TEXT, 0, "WxH", "size in pixels (1920x1080)"},
      {"--scale", OPTION_TEXT, 0, "F", "size of the letters: 1, 1.5, 2 (it follows from --size)"},
      {"--theme", OPTION_TEXT, 0, "NAME", "dark, light or contrast"}}},
    {"odds", "FILE", "find the moment that decided how a run ended",
     "Goes back to many moments of the run. From each of them, many futures go on with other random numbers.\n"
     "Prints how many of them end as --when says, and where that share jumps. See docs/howto/branches.md.\n",
     "  slotscope odds outage --when 'failover > 7s' --runs 20\n",
     cmd_odds, ODDS_OPTIONS,
     {{"--when", OPTION_TEXT, 0, "CONDITION", "the end that is asked for: 'lost > 0', 'failover > 5s'"},
      OPTION_SEED, OPTION_PROFILE_AND_SET,
      {"--until", OPTION_TIME, 0, "T", "stop each run at this virtual time"},
      {"--runs", OPTION_NUMBER, 100000, "N", "futures from each moment (200)"},
      OPTION_JOBS,
      {"--patience", OPTION_NUMBER, 86400, "S", "seconds that one run may take (60)"},
      {"-o", OPTION_TEXT, 0, "DIR", "keep the curve and the run in this folder, which slotscope view shows"}}},
    {"exam", "[RECORD]", "find and repair a fault at three in the morning",
     "Six nodes, one hidden fault. You see only what the nodes say, and each look costs points. "
     "See docs/howto/exam.md.\n"
     "RECORD is an exam that was recorded with -o: it is played again. - reads the commands from standard input.\n",
     "  slotscope exam --seed 7 -o exam.txt\n",
     cmd_exam, EXAM_OPTIONS,
     {{"--seed", OPTION_NUMBER, UINT32_MAX, "N", "which night it is (1)"},
      {"-o", OPTION_TEXT, 0, "FILE", "record what you do, for slotscope grade"},
      {"--view", OPTION_FLAG, 0, NULL, "in a window"}}},
    {"grade", "FILE", "mark the answers of a class, or recorded exams",
     "FILE is a scenario with exercises or predictions, and --answers has a line for each student. Without\n"
     "--answers, each FILE is a recorded exam or a folder of them. See docs/howto/exam.md.\n"
     "Exit status: 0 all is marked, 2 there was a mistake; the others are marked all the same.\n",
     "  slotscope grade 10 --answers class.csv -o marks\n"
     "  slotscope grade submissions/*/exam.txt --seed 7\n",
     cmd_grade, GRADE_OPTIONS,
     {{"--answers", OPTION_TEXT, 0, "CSV", "name and answers of each student"},
      {"-o", OPTION_TEXT, 0, "DIR", "write the marks to this folder (marks); with --zip the archive"},
      {"--zip", OPTION_FLAG, 0, NULL, "make an autograder for FILE, or without FILE for exams"},
      {"--hand-in", OPTION_TEXT, 0, "DIR", "mark what one student has handed in; -o is the results.json"},
      {"--seed", OPTION_NUMBER, UINT64_MAX, "N", "the seed of the run (1), or the only one that exams may have"},
      OPTION_PROFILE_AND_SET,
      {"--until", OPTION_TIME, 0, "T", "stop the run at this virtual time"}}},
    {"shrink", "FILE", "reduce a run that fails to the smallest scenario that still fails",
     "An expect or an invariant that does not hold is a failure, or what --when asks for. Statements, faults, nodes,\n"
     "clients and waits are left out as long as the run fails in the same way. Prints the scenario that is left, the\n"
     "command that plays it, and where it leaves the good run. See docs/howto/branches.md.\n",
     "  slotscope shrink outage --when 'failover > 1s' --runs 100 -o small.lua\n",
     cmd_shrink, SHRINK_OPTIONS,
     {{"--when", OPTION_TEXT, 0, "CONDITION", "the end that counts as a failure: 'lost > 0', 'broken > 0'"},
      {"-o", OPTION_TEXT, 0, "LUA", "write the scenario to this file; otherwise it is printed"},
      OPTION_SEED, OPTION_SET,
      {"--until", OPTION_TIME, 0, "T", "stop each run at this virtual time"},
      {"--runs", OPTION_NUMBER, 10000000, "N", "play at most so many runs (10000)"},
      OPTION_JOBS,
      {"--patience", OPTION_NUMBER, 86400, "S", "seconds that one run may take (60)"}}},
    {"merge", "DIR...", "combine the parts of a sweep",
     "Each DIR has a part that `slotscope sweep --shard K/N -o DIR` made.\n",
     "  slotscope merge part1 part2 -o whole\n",
     cmd_merge, 1,
     {{"-o", OPTION_TEXT, 0, "DIR", "a new folder for the whole"}}},
    {"serve", "[FILE]", "start virtual nodes on real ports, for redis-cli and any other client",
     "n1 listens on port 7000, n2 on 7001, and so on. FILE is a scenario; without one there are six fresh nodes,\n"
     "or with --rdb a whole cluster.\n"
     "SLOTSCOPE KILL n2, sent to any port, kills a node. See docs/howto/gateway.md.\n",
     "  slotscope serve whole --port 7000 --record day.trace\n",
     cmd_serve, SERVE_OPTIONS,
     {{"--port", OPTION_NUMBER, 55535, "N", "the port of n1 (7000)"},
      {"--bind", OPTION_TEXT, 0, "IP", "listen at this address (127.0.0.1)"},
      {"--record", OPTION_TEXT, 0, "FILE", "write a trace at the end, with all that clients have sent"},
      {"--view", OPTION_FLAG, 0, NULL, "show the nodes in a window; a pause there holds clients, too"},
      OPTION_SEED, OPTION_PROFILE_AND_SET, OPTION_RDB}},
    {"view", "FILE", "show a scenario or a trace in a window",
     "FILE is a scenario in Lua, a trace that `slotscope run --trace` wrote, or the folder of a sweep,\n"
     "of a drill, or of odds.\n",
     "  slotscope view 9 --from 12s --theme light\n",
     cmd_view, 12,
     {OPTION_SEED, OPTION_PROFILE_AND_SET, OPTION_LEVEL,
      {"--from", OPTION_TIME, 0, "T", "begin at this virtual time: 12.5, 800ms, end"}, OPTIONS_VIEW}},
    {"render", "FILE", "draw moments of a scenario or a trace as pictures",
     "Needs no display. With several times, the pictures are numbered: out-1.png, out-2.png.\n",
     "  slotscope render 9 --at 12.5,end -o failover.png\n",
     cmd_render, 13,
     {{"--at", OPTION_TEXT, 0, "T[,T...]", "the moments: 12.5, 800ms, end"},
      {"-o", OPTION_TEXT, 0, "PNG", "write the picture to this file"},
      OPTION_SEED, OPTION_PROFILE_AND_SET, OPTION_LEVEL, OPTIONS_VIEW}},
    {"plot", "FILE...", "draw operations, latency and errors of clients over time",
     "FILE is a scenario or a trace. Up to four files can be compared in one picture. No display is needed.\n",
     "  slotscope plot 11 -o split-brain.png\n",
     cmd_plot, 11,
     {{"-o", OPTION_TEXT, 0, "PNG", "write the picture to this file"},
      {"--client", OPTION_TEXT, 0, "NAME", "only this client"},
      {"--node", OPTION_TEXT, 0, "NAME", "only this node"},
      {"--title", OPTION_TEXT, 0, "TEXT", "the heading (the title of the scenario)"},
      OPTION_SEED, OPTION_PROFILE_AND_SET, OPTION_LEVEL,
      {"--size", OPTION_TEXT, 0, "WxH", "size in pixels (1920x1080)"},
      {"--scale", OPTION_TEXT, 0, "F", "size of the letters: 1, 1.5, 2 (it follows from --size)"},
      {"--theme", OPTION_TEXT, 0, "NAME", "dark, light or contrast"}}},
    {"page", "FILE", "write a scenario or a trace as one HTML file, which plays in any browser",
     "The file needs no server, no network and no installation. `make web` builds its player.\n",
     "  slotscope page 9 -o failover.html\n",
     cmd_page, PAGE_OPTIONS,
     {{"-o", OPTION_TEXT, 0, "HTML", "write the page to this file (the name of FILE, in this folder)"},
      OPTION_SEED, OPTION_PROFILE_AND_SET,
      {"--from", OPTION_TIME, 0, "T", "begin at this virtual time: 12.5, 800ms"},
      {"--player", OPTION_TEXT, 0, "URL", "load player.js and player.css from this address"},
      {"--guide", OPTION_TEXT, 0, "URL", "address of a page about it; a button opens it"}}},
    {"twin", "FILE...", "write a scenario that starts like a real cluster",
     "FILE is the output of CLUSTER NODES, a nodes.conf, or the output of redis-cli --cluster check; INFO,\n"
     "CONFIG GET and DBSIZE add to it. The scenario never holds passwords. See docs/howto/twin.md.\n",
     "  slotscope twin nodes.txt -o twin.lua\n",
     cmd_twin, TWIN_OPTIONS,
     {{"-o", OPTION_TEXT, 0, "LUA", "write the scenario to this file; otherwise it is printed"},
      {"--anonymous", OPTION_FLAG, 0, NULL, "with other IDs, addresses and host names"}}},
    {"check", "TRACE", "read a trace and look for broken rules of the protocol",
     "Exit status: 0 nothing is wrong, 1 a rule was broken, 2 the file cannot be read.\n",
     "  slotscope check my.trace\n",
     cmd_check, 0, {{0}}},
    {"list", "", "list the scenarios",
     "Prints the name to type and the title of each one. Looks in the folder scenarios here, and beside\n"
     "the program.\n",
     "  slotscope list\n",
     cmd_list, 0, {{0}}},
    {"slot", "KEY...", "print the hash slot of each key",
     "A key may hold any bytes; - reads one key from standard input, as it is. Behind -- a key may\n"
     "begin with a dash.\n",
     "  slotscope slot user:1000 '{user1000}.cart'\n",
     cmd_slot, 0, {{0}}},
};
/* clang-format on */

#define COMMAND_COUNT ARRAY_LENGTH(commands)

static const CommandRow *find_command(const char *name)
{
    for (size_t i = 0; i < COMMAND_COUNT; i++) {
        if (strcmp(commands[i].name, name) == 0) return &commands[i];
    }
    return NULL;
}

const Option *cli_options(const char *command, uint32_t *count)
{
    const CommandRow *row = find_command(command);
    SIM_ASSERT(row != NULL);
    *count = row->option_count;
    return row->options;
}

/* --- help --- */

static int print_help(void)
{
    puts("slotscope - a flight simulator for Redis Cluster\n\nUsage:");
    for (size_t i = 0; i < COMMAND_COUNT; i++) {
        Text usage = {0};
        text_append(&usage, "%s %s", commands[i].name, commands[i].operands);
        printf("  slotscope %-14s %s\n", text_chars(&usage), commands[i].summary);
        text_deinit(&usage);
    }
    puts("  slotscope help COMMAND   the options of a command\n"
         "  slotscope --version\n\n"
         "Example:\n"
         "  slotscope run 9");
    return EXIT_FINE;
}

static int print_command_help(const CommandRow *row)
{
    printf("slotscope %s%s%s%s - %s\n", row->name, row->option_count ? " [options]" : "",
           *row->operands ? " " : "", row->operands, row->summary);
    if (*row->text) printf("\n%s", row->text);
    if (row->option_count > 0) printf("\n");
    for (uint32_t i = 0; i < row->option_count; i++) {
        Text name = {0};
        text_append(&name, "%s%s%s", row->options[i].name, row->options[i].value ? " " : "",
                    row->options[i].value ? row->options[i].value : "");
        printf("  %-18s %s\n", text_chars(&name), row->options[i].help);
        text_deinit(&name);
    }
    printf("\nExample:\n%s", row->examples);
    return EXIT_FINE;
}

static int refuse_command(const char *name)
{
    const char *names[COMMAND_COUNT + 1];
    for (size_t i = 0; i < COMMAND_COUNT; i++) names[i] = commands[i].name;
    names[COMMAND_COUNT] = "help";
    const char *near = text_nearest(name, names, (uint32_t)COMMAND_COUNT + 1);
    if (near) return cli_refuse("there is no command \"%s\"; did you mean %s?", name, near);
    return cli_refuse("there is no command \"%s\"; `slotscope --help` lists those there are", name);
}

static int help_about(int count, char *const *words)
{
    if (count == 0) return print_help();
    if (count > 1) return cli_refuse("help takes one command, not %d", count);
    const CommandRow *row = find_command(words[0]);
    return row ? print_command_help(row) : refuse_command(words[0]);
}

/* --- dispatch --- */

static bool asks_for_help(int count, char *const *words)
{
    for (int i = 0; i < count && strcmp(words[i], "--") != 0; i++) {
        if (strcmp(words[i], "--help") == 0 || strcmp(words[i], "-h") == 0) return true;
    }
    return false;
}

static int run_command(const CommandRow *row, int count, char *const *words)
{
    CommandLine line = {.operands = {0}};
    Error err = {{0}};
    int status;
    if (asks_for_help(count, words)) return print_command_help(row);
    bool ok = options_read(row->options, row->option_count, count, words, &line, &err);
    for (uint32_t i = 0; i < line.files.count; i++) output_protect(line.files.items[i]);
    status = ok ? row->run(&line) : cli_refuse("%s: %s", row->name, err.text);
    options_deinit(&line);
    return status;
}

int main(int argc, char **argv)
{
    if (argc < 2) {
        print_help();
        return cli_close_output(EXIT_BAD_INPUT);
    }
    const char *name = argv[1];
    int status;
    signal(SIGPIPE, SIG_IGN);
    signal(SIGXFSZ, SIG_IGN); /* the write fails instead, and the temporary file is removed */
    if (strcmp(name, "--help") == 0 || strcmp(name, "-h") == 0 || strcmp(name, "help") == 0) {
        status = help_about(argc - 2, argv + 2);
    } else if (strcmp(name, "--version") == 0) {
        status = argc > 2 ? cli_refuse("--version takes nothing else") : EXIT_FINE;
        if (status == EXIT_FINE) puts("slotscope " PROGRAM_VERSION);
    } else if (name[0] == '-') {
        status =
            cli_refuse("option \"%s\" is unknown here; `slotscope --help` says how to begin", name);
    } else {
        const CommandRow *row = find_command(name);
        status = row ? run_command(row, argc - 2, argv + 2) : refuse_command(name);
    }
    return cli_close_output(status);
}
