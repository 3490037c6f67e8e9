/* session.c -- see session.h. */
#include "lua/classroom/exam/session.h"

#include "lua/classroom/exam/causes.h"
#include "lua/classroom/exam/debriefing.h"
#include "lua/classroom/exam/record.h"
#include "lua/classroom/exam/translate.h"
#include "sim/base/array.h"

#include <string.h>

static void append_lines(const char *margin, const char *lines, Text *out)
{
    while (*lines != '\0') {
        size_t size = strcspn(lines, "\n");
        text_append(out, "%s%.*s\n", margin, (int)size, lines);
        lines += size + (lines[size] == '\n');
    }
}

static void append_state(const Exam *exam, Text *out)
{
    exam_clock_text(exam_now(exam), out);
    text_append(out, "  ");
    exam_alarm_text(exam, out);
    text_append(out, ". %u points left.\n", exam_points(exam));
    append_lines("          Client error: ", exam_errors(exam), out);
}

static void append_all_causes(const Exam *exam, Text *out)
{
    for (uint32_t i = 0; i < EXAM_CAUSES; i++) {
        text_append(out, "  %-12s ", exam_causes[i].word);
        exam_cause_text(i, "NODE", out);
        text_append(out, "\n");
    }
    text_append(out, EXAM_LOST_MACHINES "\n");
    if (exam_chosen(exam) < EXAM_CHOICES)
        text_append(out, "Your diagnosis: %s\n", exam_cause(exam, exam_chosen(exam)));
    else
        text_append(
            out,
            "To pass, name the right cause and node before any repair, as in cause frozen n1.\n"
            "The diagnosis is final. Each action on a healthy node costs %d more points.\n",
            EXAM_PRICE_NEEDLESS);
}

static void append_causes(const Exam *exam, Text *out)
{
    text_append(out, "Possible causes:\n");
    if (exam_rules(exam) == EXAM_RULES_2) {
        append_all_causes(exam, out);
        return;
    }
    for (uint32_t i = 0; i < EXAM_OFFERED; i++)
        text_append(out, "  %u  %s%s\n", i + 1, exam_cause(exam, i),
                    exam_chosen(exam) == i ? "  (your choice)" : "");
}

static void append_help(const Exam *exam, Text *out)
{
    bool is_first = exam_rules(exam) == EXAM_RULES_1;
    text_append(out,
                "  info n1     INFO and CLUSTER INFO of n1                   -%u\n"
                "  nodes n1    CLUSTER NODES of n1                           -%u\n"
                "  log n1      the log file of n1                            -%u\n"
                "  %-58s+%d or -%d\n"
                "  try ...     test a repair on a copy of the cluster        -%d\n"
                "  repair ...  repair the cluster and end the exam\n"
                "  name ...    put your name into the record\n"
                "  points      show your score\n"
                "  quit        leave the exam\n"
                "A repair is a line of Lua, as in try c.n1:restart(). For several lines, type "
                "try\nalone, then the script, then a line with only a dot.\n"
                "  c.n1:restart()  :thaw()  %s:plug_in()  :firewall { "
                "bus = \"open\" }\n"
                "  c.n1:failover { force = true }  :replicate(c.n2)  :meet(c.n2)  :call \"CONFIG "
                "SET ...\"  c:fix()\n"
                "Commands of Redis go to the node in the prompt, at the same cost:\n"
                "  redis-cli -h n2      INFO      CLUSTER INFO      CLUSTER NODES\n"
                "  try CLUSTER FAILOVER FORCE      repair redis-cli -h n2 CONFIG SET ...\n",
                exam_price(EXAM_INFO), exam_price(EXAM_NODES), exam_price(EXAM_LOG),
                is_first ? "cause 2     select a diagnosis, once"
                         : "cause ...   diagnose, once, as in cause frozen n1",
                EXAM_CAUSE_RIGHT, exam_wrong_price(exam), EXAM_PRICE_TRY,
                is_first ? ":free_disk()  :set_clock()  " : "");
}

void session_greet(const Session *session, Text *out)
{
    text_append(out,
                "Since 03:00, the requests of an online shop have been failing. Its cluster has "
                "the\nnodes n1 to n6. You see only what they report, and each inspection "
                "costs points.\nDiagnose the fault and repair it.\n\n");
    append_state(session->exam, out);
    text_append(out, "\n");
    append_causes(session->exam, out);
    text_append(out, "\nType help for a list of commands.\n");
}

void session_points(const Exam *exam, Text *out)
{
    text_append(out, "Points: %u of %d%s\n", exam_points(exam), EXAM_MOST,
                !exam_is_over(exam)              ? ""
                : exam_points(exam) >= EXAM_PASS ? ", passed"
                                                 : ", failed");
    for (ExamItem item = 0; item < EXAM_ITEMS; item++) {
        uint32_t count;
        Text words = {0};
        int points = exam_item(exam, item, &count);
        exam_item_text(exam, item, &words);
        if (count > 0 && item == EXAM_CAUSE && !exam_is_over(exam))
            text_append(out, "  %-22s %s\n", text_chars(&words), "graded at the end");
        else if (count > 0) text_append(out, "  %-22s %+4d\n", text_chars(&words), points);
        text_deinit(&words);
    }
}

/* --- the end --- */

static void append_outcome(const ExamOutcome *outcome, Text *out)
{
    if (outcome->trouble.text[0]) text_append(out, "  script error: %s\n", outcome->trouble.text);
    if (outcome->is_served) {
        text_append(out, "  errors stop ");
        if (outcome->after < SIM_SEC) text_append(out, "immediately\n");
        else text_append(out, "after %u s\n", (unsigned)(outcome->after / SIM_SEC));
    } else {
        text_append(out, "  errors continue\n");
    }
    text_append(out, "  lost writes: %u\n  actions: %u\n", outcome->lost, outcome->actions);
}

static void append_end(const Exam *exam, Text *out)
{
    text_append(out, "\nThe exam is over. Cause:\n  %s\n", exam_truth(exam));
    if (exam_chosen(exam) < EXAM_CHOICES)
        text_append(out, "Your diagnosis: %s\n", exam_cause(exam, exam_chosen(exam)));
    exam_answer_text(exam, out);
    text_append(out, exam_rules(exam) == EXAM_RULES_1 ? "\n" : "\n\n");
    session_points(exam, out);
}

void session_end(Session *session, Text *out)
{
    if (exam_is_over(session->exam)) return;
    exam_give_up(session->exam);
    text_append(out, "The cluster was not repaired.\n");
    append_end(session->exam, out);
}

void session_debrief(const Session *session, Text *out)
{
    Debriefing debriefing;
    debriefing_init(&debriefing, session->exam);
    if (debriefing.reason.size > 0)
        text_append(out, "\nWhy the errors continue:\n  %s\n", text_chars(&debriefing.reason));
    if (debriefing.script.size > 0) {
        text_append(out, "\nA repair that would have worked:\n");
        append_lines("    ", text_chars(&debriefing.script), out);
        text_append(out, "  ");
        debriefing_outcome_text(&debriefing, out);
        text_append(out, "\n");
    }
    debriefing_deinit(&debriefing);
}

/* --- lines --- */

/* A record is not translated (translate.h). If that is why the text was refused, *err gets the accepted form. */
static bool refuse_untranslated(Exam *exam, const char *text,
                                bool (*translate)(Exam *, const char *, uint32_t *, Text *,
                                                  Error *),
                                Error *err)
{
    Text accepted = {0};
    uint32_t host = 0;
    if (translate(exam, text, &host, &accepted, err) && accepted.size > 0 &&
        strcmp(text_chars(&accepted), text) != 0) {
        for (uint32_t i = 0; i < accepted.size; i++) {
            if (accepted.chars[i] == '\n') accepted.chars[i] = ' ';
        }
        error_set(err, "a record does not take this form; write it as in %s",
                  text_chars(&accepted));
    }
    text_deinit(&accepted);
    return false;
}

static bool do_look(Session *session, ExamLook look, uint32_t host, Text *out, Error *err)
{
    Text reply = {0};
    SimTime time = exam_now(session->exam);
    bool fine = exam_look(session->exam, host, look, &reply, err);
    if (fine) {
        SessionLook looked = {.host = host, .look = look, .time = time};
        text_append(&looked.reply, "%s", text_chars(&reply));
        array_push(NULL, &session->looks, looked);
        text_append(out, "%s\n\n", text_chars(&reply));
        append_state(session->exam, out);
        if (exam_is_over(session->exam)) {
            text_append(out, "Time is up, and the cluster was not repaired.\n");
            append_end(session->exam, out);
        }
    }
    text_deinit(&reply);
    return fine;
}

static bool do_cause(Session *session, const ExamLine *line, Text *out, Error *err)
{
    uint32_t number = (uint32_t)line->number;
    if (number == 0) {
        append_causes(session->exam, out);
        return true;
    }
    if (line->rules != exam_rules(session->exam))
        return line->rules == EXAM_RULES_1
                   ? error_set(err, "expected a cause and a node, as in cause frozen n1")
                   : error_set(err, "expected a number from 1 to %d, as in cause 1", EXAM_OFFERED);
    if (!exam_choose_cause(session->exam, number - 1, err)) return false;
    text_append(out, "Your diagnosis: %s. It is graded at the end.\n",
                exam_cause(session->exam, number - 1));
    return true;
}

bool session_is_empty_script(const char *script)
{
    return script[strspn(script, " \t\n")] == '\0';
}

static bool do_script(Session *session, SessionScript kind, const char *text, Text *out, Error *err)
{
    ExamOutcome outcome;
    bool is_real = kind == SESSION_REPAIR;
    SimTime time = exam_now(session->exam);
    if (session->is_live && !is_real && session_is_empty_script(text))
        return error_set(err, "the repair is empty; type a command first");
    bool fine = is_real ? exam_repair(session->exam, text, &outcome, err)
                        : exam_try(session->exam, text, &outcome, err);
    if (!fine) return refuse_untranslated(session->exam, text, exam_translate_script, err);
    SessionRepair repair = {.time = time, .outcome = outcome, .is_real = is_real};
    text_append(&repair.script, "%s", text);
    array_push(NULL, &session->repairs, repair);
    text_append(out, is_real ? "Repair:\n" : "Trial repair:\n");
    append_outcome(&outcome, out);
    if (is_real) append_end(session->exam, out);
    else {
        text_append(out, "\n");
        append_state(session->exam, out);
    }
    return true;
}

/* A script of several lines ends with a dot. */
static bool gather(Session *session, const char *line, Text *out, Error *err)
{
    if (!exam_line_ends_script(line)) {
        text_append(&session->script, "%s\n", line);
        return true;
    }
    Text script = session->script;
    SessionScript kind = session->reads;
    session->script = (Text){0};
    session->reads = SESSION_NONE;
    bool fine = do_script(session, kind, text_chars(&script), out, err);
    text_deinit(&script);
    return fine;
}

static bool begin_script(Session *session, SessionScript kind, const char *text, Text *out,
                         Error *err)
{
    if (*text != '\0') return do_script(session, kind, text, out, err);
    if (exam_is_over(session->exam)) return error_set(err, "the exam is over");
    session->reads = kind;
    return true;
}

bool session_line(Session *session, const char *line, Text *out, Error *err)
{
    ExamLine read;
    if (session->reads != SESSION_NONE) return gather(session, line, out, err);
    if (!exam_line_read(line, &read, err))
        return refuse_untranslated(session->exam, line, exam_translate_line, err);
    switch (read.kind) {
    case EXAM_LINE_LOOK: return do_look(session, read.look, (uint32_t)read.number, out, err);
    case EXAM_LINE_CAUSE: return do_cause(session, &read, out, err);
    case EXAM_LINE_TRY: return begin_script(session, SESSION_TRY, read.script, out, err);
    case EXAM_LINE_REPAIR: return begin_script(session, SESSION_REPAIR, read.script, out, err);
    case EXAM_LINE_POINTS: session_points(session->exam, out); break;
    case EXAM_LINE_HELP: append_help(session->exam, out); break;
    case EXAM_LINE_NAME:
        text_clear(&session->name);
        text_append_bytes(&session->name, read.name.chars, read.name.size);
        break;
    case EXAM_LINE_EMPTY:
    case EXAM_LINE_SEED:
    case EXAM_LINE_QUIT: break;
    }
    return true;
}

void session_deinit(Session *session)
{
    for (uint32_t i = 0; i < session->looks.count; i++) text_deinit(&session->looks.items[i].reply);
    for (uint32_t i = 0; i < session->repairs.count; i++)
        text_deinit(&session->repairs.items[i].script);
    array_deinit(NULL, &session->looks);
    array_deinit(NULL, &session->repairs);
    text_deinit(&session->script);
    text_deinit(&session->name);
}
