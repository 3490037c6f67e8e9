/* parts.c -- describes each part of the exam as a Content, for the window and the browser; see screen.h. */
#include "viz/screens/exam/screen.h"

#include "lua/classroom/exam/causes.h"
#include "viz/scene/markup.h"
#include "viz/screens/exam/facts.h"

#include <inttypes.h>
#include <string.h>

#define MINUTE ((SimSpan)60 * SIM_SEC)

static const char *const look_titles[EXAM_LOOKS] = {"INFO", "NODES", "LOG"};

static void add_plain(Content *content, ContentKind kind, const char *text)
{
    if (*text != '\0') markup_escape(text, &content_add(content, kind, trace_text(""))->text);
}

/* Adds a line of code for each line of a text. `is_bad` may be NULL. */
static void add_lines(Content *content, const char *text, bool (*is_bad)(const char *line))
{
    while (*text != '\0') {
        size_t size = strcspn(text, "\n");
        ContentItem *line = content_add(content, CONTENT_CODE, trace_text(""));
        text_append_bytes(&line->value, text, (uint32_t)size);
        if (is_bad && is_bad(text_chars(&line->value))) line->mark = CONTENT_WRONG;
        text += size + (text[size] == '\n');
    }
}

static void add_hosts(Content *content, int action, uint32_t chosen)
{
    for (uint32_t host = 0; host < EXAM_HOSTS; host++)
        text_append(&content_add_switch(content, "n", action, host, host == chosen)->text, "%u",
                    host + 1);
}

/* Returns the action, or none if the exam is over. */
static int until_over(const ExamScreen *desk, int action)
{
    return exam_is_over(desk->session.exam) ? 0 : action;
}

/* --- the situation --- */

static void describe_header(const ExamScreen *desk, Content *content)
{
    const Exam *exam = desk->session.exam;
    Text *text = &content_format(content, CONTENT_NOTE,
                                 "An online shop's requests are failing. You see only what is "
                                 "reported. Seed %" PRIu64,
                                 exam_seed(exam))
                      ->text;
    if (exam_rules(exam) == EXAM_RULES_2) text_append(text, ", attempt %" PRIu64, desk->attempt);
    text_append(text, ".");
}

static void describe_alarm(const ExamScreen *desk, Content *content)
{
    const Exam *exam = desk->session.exam;
    SimTime now = exam_now(exam);
    uint32_t minutes;
    exam_item(exam, EXAM_MINUTES, &minutes);
    ContentItem *title = content_add(content, CONTENT_TITLE, trace_text(""));
    exam_clock_text(now, &title->text);
    text_append(&title->text, " · ");
    exam_alarm_text(exam, &title->text);
    text_append(&title->text,
                exam_is_failing(exam) ? " for %u min" : ". The errors lasted for %u min.", minutes);
    if (!exam_is_over(exam))
        text_append(&title->value, "%" PRIu64 " min and %u points left",
                    now < EXAM_MORNING ? (EXAM_MORNING - now) / MINUTE : 0, exam_points(exam));
    Text errors = {0};
    for (const char *rest = exam_errors(exam); *rest != '\0';) {
        size_t size = strcspn(rest, "\n");
        text_append(&errors, "%s%.*s", errors.size > 0 ? "; " : "Client error: ", (int)size, rest);
        rest += size + (rest[size] == '\n');
    }
    add_plain(content, CONTENT_WARNING, text_chars(&errors));
    text_deinit(&errors);
}

/* --- inspections --- */

static void describe_nodes(const ExamScreen *desk, Content *content)
{
    const Exam *exam = desk->session.exam;
    bool is_last = !exam_is_over(exam) && exam_now(exam) + EXAM_LOOK_TIME >= EXAM_MORNING;
    text_append(&content_format(content, CONTENT_TITLE, "Inspect a node")->value, "%s%s",
                is_last ? "The next inspection ends the exam."
                        : "Each inspection costs points and 30 s.",
                desk->is_page ? "" : " Keys: Tab, and 1, 2 or 3");
    add_hosts(content, EXAM_SCREEN_NODE, desk->host);
    for (ExamLook look = 0; look < EXAM_LOOKS; look++)
        text_append(&content_add_button(content, look_titles[look],
                                        until_over(desk, EXAM_SCREEN_LOOK), look)
                         ->text,
                    " of n%u (-%u)", desk->host + 1, exam_price(look));
}

static void describe_earlier(const ExamScreen *desk, Content *content)
{
    const SessionLook *shown = exam_screen_last_look(desk, desk->host, desk->read);
    for (ExamLook look = 0; shown && look < EXAM_LOOKS; look++) {
        if (!exam_screen_last_look(desk, desk->host, look)) continue;
        text_append(
            &content_add_switch(content, "Reread ", EXAM_SCREEN_READ, look, look == shown->look)
                 ->text,
            "%s", look_titles[look]);
    }
}

static void describe_source(const ExamScreen *desk, Content *content)
{
    const SessionLook *look = exam_screen_last_look(desk, desk->host, desk->read);
    Text *title = &content_format(content, CONTENT_TITLE, "n%u %s", desk->host + 1,
                                  look ? "at " : "has not been inspected yet")
                       ->text;
    if (!look) return;
    exam_clock_text(look->time, title);
    if (exam_now(desk->session.exam) - look->time > MINUTE) text_append(title, ", may be stale");
}

static void describe_reply(const ExamScreen *desk, Content *content)
{
    const SessionLook *look = exam_screen_last_look(desk, desk->host, desk->read);
    if (look) add_lines(content, text_chars(&look->reply), exam_line_is_bad);
    else if (exam_rules(desk->session.exam) == EXAM_RULES_1)
        content_format(content, CONTENT_NOTE, "This exam has the rules of version 1.0.");
    else
        content_format(content, CONTENT_NOTE,
                       "To pass, name the right cause and node before any repair. Each action on a "
                       "healthy node costs %d more points. " EXAM_LOST_MACHINES,
                       EXAM_PRICE_NEEDLESS);
}

/* Appends the nodes to which `host` gives a flag, as in "FAIL n1 n5". */
static void append_flagged(const ExamScreen *desk, uint32_t host, char flag, Text *out)
{
    const char *name = flag == '!' ? "FAIL " : out->size > 0 ? ", PFAIL " : "PFAIL ";
    for (uint32_t other = 0; other < EXAM_HOSTS; other++) {
        if (exam_flag(desk, host, other) != flag) continue;
        text_append(out, "%sn%u", name, other + 1);
        name = " ";
    }
}

static void describe_reports(const ExamScreen *desk, Content *content)
{
    content_format(content, CONTENT_TITLE, "Reported roles and flags");
    for (uint32_t host = 0; host < EXAM_HOSTS; host++) {
        const SessionLook *last = exam_screen_last_look(desk, host, EXAM_LOOKS);
        uint64_t minutes = last ? (exam_now(desk->session.exam) - last->time) / MINUTE : 0;
        ContentItem *row =
            content_format(content, CONTENT_ROW, "n%u %s", host + 1, exam_role(desk, host));
        if (minutes > 0) text_append(&row->text, ", %" PRIu64 " min ago", minutes);
        if (!exam_has_flags(desk, host)) continue;
        append_flagged(desk, host, '!', &row->value);
        append_flagged(desk, host, '?', &row->value);
        if (row->value.size == 0) text_append(&row->value, "no failure flags");
    }
}

/* --- the diagnosis and the repair --- */

/* A cause's key is a letter, because the digit keys inspect nodes. */
static void add_causes(const ExamScreen *desk, Content *content)
{
    const Exam *exam = desk->session.exam;
    bool asks_host = exam_rules(exam) == EXAM_RULES_2;
    for (uint32_t cause = 0; cause < exam_screen_cause_count(desk); cause++) {
        ContentItem *item =
            content_add_switch(content, "", EXAM_SCREEN_DRAFT, cause, cause == desk->draft);
        if (!desk->is_page) text_append(&item->text, "%c: ", (int)('A' + cause));
        text_append(&item->text, "%s",
                    asks_host ? exam_causes[cause].word : exam_cause(exam, cause));
        if (asks_host) exam_cause_text(cause, "the node", &item->value);
    }
    if (!asks_host) return;
    content_format(content, CONTENT_NOTE, "On which node?");
    add_hosts(content, EXAM_SCREEN_BLAME, desk->blamed);
}

static void describe_diagnosis(const ExamScreen *desk, Content *content)
{
    const Exam *exam = desk->session.exam;
    Text *note = &content_format(content, CONTENT_TITLE, "What is broken?")->value;
    if (!exam_screen_asks_cause(desk)) {
        if (exam_chosen(exam) == EXAM_CHOICES)
            content_format(content, CONTENT_TEXT, "No diagnosis");
        else
            content_format(content, CONTENT_TEXT, "Your diagnosis: %s.%s",
                           exam_cause(exam, exam_chosen(exam)),
                           exam_is_over(exam) ? "" : " It is graded at the end.");
        return;
    }
    if (desk->letter) text_append(note, "Press %c again to submit it", desk->letter);
    else
        text_append(note, "Correct: +%d, wrong: -%d, one answer", EXAM_CAUSE_RIGHT,
                    exam_wrong_price(exam));
    add_causes(desk, content);
    uint32_t choice = exam_screen_drafted(desk);
    if (choice == EXAM_CHOICES) {
        content_add_button(content, "Submit the diagnosis", 0, 0);
        return;
    }
    ContentItem *submit = content_add_button(content, "Submit: ", EXAM_SCREEN_CAUSE, choice);
    text_append(&submit->text, "%s", exam_cause(exam, choice));
    submit->mark = CONTENT_PRIMARY;
}

static void describe_repair(const ExamScreen *desk, Content *content)
{
    text_append(&content_format(content, CONTENT_TITLE, "Your repair")->value,
                "Lua, or Redis commands for n%u", desk->host + 1);
}

static void describe_examples(const ExamScreen *desk, Content *content)
{
    add_lines(content,
              "For example:\nc.n1:restart()\nc.n2:firewall { bus = \"open\" }\nwait \"10s\"\n"
              "c.n2:failover { force = true }\nredis-cli -h n3 CONFIG SET ...",
              NULL);
    add_lines(content,
              exam_rules(desk->session.exam) == EXAM_RULES_2
                  ? ":thaw() :plug_in() c:fix()"
                  : ":thaw() :free_disk() :set_clock() :plug_in() c:fix()",
              NULL);
}

static void describe_problem(const ExamScreen *desk, Content *content)
{
    add_plain(content, CONTENT_WARNING, desk->message.text);
}

/* The confirmation has a row of its own, so that neither a double click nor a repeated key reaches it. */
static void describe_buttons(const ExamScreen *desk, Content *content)
{
    int repair = desk->asks ? 0 : until_over(desk, EXAM_SCREEN_REPAIR);
    Text script = {};
    editor_text(&desk->editor, &script);
    text_append(
        &content_add_button(content, "Try it on a copy", until_over(desk, EXAM_SCREEN_TRY), 0)
             ->text,
        " (-%d)", EXAM_PRICE_TRY);
    content_add_button(content, "Apply the repair", repair, 0)->mark =
        repair && !exam_screen_asks_cause(desk) ? CONTENT_PRIMARY : CONTENT_UNMARKED;
    if (desk->asks) {
        content_format(content, CONTENT_WARNING,
                       "%sThis ends the exam. If the errors continue, you lose %d points.",
                       session_is_empty_script(text_chars(&script)) ? "The repair is empty. " : "",
                       EXAM_PRICE_UNREPAIRED);
        content_add_button(content, "Confirm and finish", EXAM_SCREEN_CONFIRM, 0);
        content_add_button(content, "Cancel", EXAM_SCREEN_CANCEL, 0);
    }
    text_deinit(&script);
}

static void describe_results(const ExamScreen *desk, Content *content)
{
    for (uint32_t i = 0; i < desk->session.repairs.count; i++) {
        const SessionRepair *repair = &desk->session.repairs.items[i];
        const ExamOutcome *outcome = &repair->outcome;
        content_format(content, CONTENT_HEADING, repair->is_real ? "Applied" : "Trial %u", i + 1);
        add_lines(content, text_chars(&repair->script), NULL);
        add_plain(content, CONTENT_WARNING, outcome->trouble.text);
        ContentItem *item = content_format(content, CONTENT_TEXT,
                                           outcome->is_served ? "Errors end after %" PRIu64 " s."
                                                              : "Errors never end.",
                                           outcome->after / SIM_SEC);
        text_append(&item->text, " Lost writes: %u. Actions: %u.", outcome->lost, outcome->actions);
        if (!outcome->is_served || outcome->lost > 0) item->mark = CONTENT_WRONG;
    }
}

/* --- the grade --- */

static void describe_score(const ExamScreen *desk, Content *content)
{
    const Exam *exam = desk->session.exam;
    text_append(
        &content_format(content, CONTENT_TITLE, "%u of %d points", exam_points(exam), EXAM_MOST)
             ->value,
        "%d to pass", EXAM_PASS);
    for (ExamItem item = 0; item < EXAM_ITEMS; item++) {
        uint32_t count;
        int points = exam_item(exam, item, &count);
        if (item >= EXAM_NEEDLESS && count == 0) continue;
        ContentItem *row = content_add(content, CONTENT_ROW, trace_text(""));
        exam_item_text(exam, item, &row->text);
        if (item == EXAM_CAUSE && !exam_is_over(exam))
            text_append(&row->value, "graded at the end");
        else text_append(&row->value, points > 0 ? "+%d" : "%d", points);
    }
}

static void describe_debriefing(const ExamScreen *desk, Content *content)
{
    const Exam *exam = desk->session.exam;
    const Debriefing *debriefing = &desk->debriefing;
    Text text = {0};
    if (!exam_is_over(exam)) return;
    content_format(content, CONTENT_TITLE, "The exam is over: %u of %d points, %s",
                   exam_points(exam), EXAM_MOST,
                   exam_points(exam) >= EXAM_PASS ? "passed" : "failed");
    content_add_button(content, desk->is_page ? "Replay the night" : "Replay the night (R)",
                       EXAM_SCREEN_REPLAY, 0);
    content_format(content, CONTENT_HEADING, "What was broken");
    add_plain(content, CONTENT_TEXT, exam_truth(exam));
    exam_answer_text(exam, &text);
    add_plain(content, CONTENT_TEXT, text_chars(&text));
    if (debriefing->reason.size > 0)
        content_format(content, CONTENT_HEADING, "Why the errors continue");
    add_plain(content, CONTENT_TEXT, text_chars(&debriefing->reason));
    add_plain(content, CONTENT_WARNING, exam_outcome(exam)->trouble.text);
    if (debriefing->script.size > 0) {
        content_format(content, CONTENT_HEADING, "A repair that would have worked");
        add_lines(content, text_chars(&debriefing->script), NULL);
        text_clear(&text);
        debriefing_outcome_text(debriefing, &text);
        add_plain(content, CONTENT_TEXT, text_chars(&text));
    }
    text_deinit(&text);
}

const ExamPartKind exam_parts[EXAM_PART_COUNT] = {
    [EXAM_PART_HEADER] = {"header", describe_header},
    [EXAM_PART_ALARM] = {"alarm", describe_alarm},
    [EXAM_PART_NODES] = {"nodes", describe_nodes},
    [EXAM_PART_EARLIER] = {"earlier", describe_earlier},
    [EXAM_PART_SOURCE] = {"source", describe_source},
    [EXAM_PART_REPLY] = {"reply", describe_reply},
    [EXAM_PART_REPORTS] = {"reports", describe_reports},
    [EXAM_PART_DIAGNOSIS] = {"diagnosis", describe_diagnosis},
    [EXAM_PART_REPAIR] = {"repair", describe_repair},
    [EXAM_PART_EXAMPLES] = {"examples", describe_examples},
    [EXAM_PART_PROBLEM] = {"problem", describe_problem},
    [EXAM_PART_BUTTONS] = {"buttons", describe_buttons},
    [EXAM_PART_RESULTS] = {"results", describe_results},
    [EXAM_PART_SCORE] = {"score", describe_score},
    [EXAM_PART_DEBRIEFING] = {"debriefing", describe_debriefing}};
