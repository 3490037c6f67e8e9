/* ours.c -- a case played by virtual nodes, as a scenario. */
#include "tests/real/operators/operators.h"

#include "sim/trace/record.h"
#include "tests/support/script_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char helpers[] =
    "local function ids(line) return  (line:gsub('@@(n%d)', function(name) return find(name).ip .. "
    "' ' .. find(name).port end):gsub('@(n%d)', function(name) return find(name):id() "
    "end)) end\n"
    "local function told(_, _, text)\n"
    "  for line in text:gmatch '([^\\n]*)\\n?' do say('|' .. line:sub(1, 1900)) end\n"
    "end\n"
    "local c\n";

/* Each step begins with "say '#'". */
static void write_script(const Case *story, Text *script)
{
    for (uint32_t i = 1; i <= story->nodes; i++)
        text_append(script, "local n%u = node { name = 'n%u', node_timeout = '2s' }\n", i, i);
    text_append(script, "wait '100ms'\n%s", helpers);
    for (uint32_t i = 0; i < story->steps.count; i++) {
        const CaseStep *step = &story->steps.items[i];
        text_append(script, "say '#'\n");
        if (step->script) text_append(script, "told((function() %s end)())\n", step->script);
        else if (strncmp(step->line, "wait ", 5) == 0)
            text_append(script, "wait '%ss'\n", step->line + 5);
        else text_append(script, "%.2s:call(ids [=[%s]=])\n", step->line + 4, step->line + 7);
    }
}

static void read_names(const Case *story, Sim *sim, CaseNames *names)
{
    names->nodes = story->nodes;
    for (uint32_t i = 0; i < story->nodes; i++) {
        snprintf(names->ip[i], sizeof(names->ip[i]), "10.0.0.%u", i + 1);
        snprintf(names->port[i], sizeof(names->port[i]), "6379");
        snprintf(names->id[i], sizeof(names->id[i]), "%.40s",
                 sim_node_id(sim, sim_host_node(sim, (HostId)i)));
    }
}

static void read_trace(Case *story, const Sim *sim, const CaseNames *names)
{
    const Trace *trace = sim_trace(sim);
    Text commands = {0}, printed = {0};
    uint32_t step = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_CALL_SENT) {
            text_append(&commands, "%s ", sim_host_name(sim, record.host));
            TraceText line = record.u.CALL_SENT.command;
            text_append_bytes(&commands, line.chars, line.size);
            text_append(&commands, "\n");
        }
        if (record.type != TRACE_SAY || record.u.SAY.text.size == 0) continue;
        TraceText said = record.u.SAY.text;
        if (said.chars[0] == '|') {
            text_append_bytes(&printed, said.chars + 1, said.size - 1);
            text_append(&printed, "\n");
        }
        if (said.chars[0] != '#') continue;
        if (step > 0 && story->steps.items[step - 1].script)
            case_see(names, &commands, &printed, &story->steps.items[step - 1].seen);
        text_clear(&commands);
        text_clear(&printed);
        step++;
    }
    text_deinit(&commands);
    text_deinit(&printed);
}

bool case_play(Case *story)
{
    Text script = {0};
    CaseNames names;
    write_script(story, &script);
    text_append(&script, "say '#'\n");
    ScriptRun run = script_run_text(text_chars(&script), 1);
    bool played = run.status == SCRIPT_FINISHED;
    if (!played) fprintf(stderr, "%s\n%s\n", run.err.text, text_chars(&script));
    if (played) {
        read_names(story, script_sim(run.script), &names);
        read_trace(story, script_sim(run.script), &names);
    }
    script_run_close(&run);
    text_deinit(&script);
    return played;
}
