/* exam.c -- runs the exam in a browser. The desktop program's ExamScreen performs the actions, and player/exam.ts shows
 * its state as HTML. JavaScript gets no information before the desktop program would show it to the student. */
#include "viz/web/web.h"

#include "lua/classroom/exam/causes.h"
#include "lua/classroom/work/hand_in.h"
#include "sim/base/bytes.h"
#include "sim/trace/trace.h"
#include "viz/screens/exam/control/exam.h"
#include "viz/screens/exam/facts.h"

#include <inttypes.h>
#include <string.h>

static ExamScreen screen;

/* --- actions --- */

/* Opens an exam by replaying its saved seed and actions. Returns an error message, or "". Call it only once. */
EXPORT const char *page_exam_open(const char *text)
{
    static Error err;
    ExamRecord record;
    exam_record_read(&record, text);
    if (exam_screen_open_as(&screen, &record.header, &err)) exam_play_record(&screen, text, &err);
    exam_record_deinit(&record);
    return err.text;
}

/* Performs a student's action. Unless the result is 0, the page must delay the reply to a multiple of that many ms, so
 * that the computing time does not reveal how much is happening in the cluster. */
EXPORT uint32_t page_exam_act(uint32_t action, int argument)
{
    uint32_t recorded = screen.record.size;
    exam_screen_act(&screen, action, argument);
    return screen.record.size > recorded ? EXAM_REPLY_MS : 0;
}

EXPORT bool page_exam_set_name(const char *name)
{
    return exam_screen_set_name(&screen, name);
}

/* Sets the repair script. Returns false if it is too long. */
EXPORT bool page_exam_set_script(const char *script)
{
    editor_set(&screen.editor, "");
    screen.message = (Error){{0}};
    screen.types = true;
    exam_screen_paste(&screen, script);
    if (screen.message.text[0] == '\0') return true;
    screen.asks = false;
    return error_set(&screen.message, "the repair is too long; it may have %u lines of %u bytes",
                     EDITOR_LINES, EDIT_SIZE - 1);
}

/* Returns the trace of a finished exam, *size bytes that are valid until the next call. */
EXPORT const uint8_t *page_exam_trace(uint32_t *size)
{
    static ByteWriter trace;
    trace.size = 0;
    trace_write(exam_trace(screen.session.exam), &trace);
    *size = (uint32_t)trace.size;
    return trace.bytes;
}

/* --- what is shown --- */

static cJSON *append_object(cJSON *list)
{
    cJSON *object = cJSON_CreateObject();
    cJSON_AddItemToArray(list, object);
    return object;
}

static void add_seconds(cJSON *object, const char *name, SimTime time)
{
    cJSON_AddNumberToObject(object, name, (double)time / 1e9);
}

/* Adds a text to a JSON object as the string `name`, and frees the text. */
static void give_text(cJSON *object, const char *name, Text *text)
{
    cJSON_AddStringToObject(object, name, text_chars(text));
    text_deinit(text);
}

static void add_clock(cJSON *object, const char *name, SimTime time)
{
    Text clock = {0};
    exam_clock_text(time, &clock);
    give_text(object, name, &clock);
}

static void add_alarm(cJSON *json, const Exam *exam)
{
    uint32_t minutes;
    exam_item(exam, EXAM_MINUTES, &minutes);
    add_clock(json, "clock", exam_now(exam));
    cJSON_AddNumberToObject(json, "minutesLeft", exam_minutes_left(&screen));
    Text alarm = {0};
    exam_alarm_text(exam, &alarm);
    give_text(json, "alarm", &alarm);
    cJSON_AddBoolToObject(json, "isFailing", exam_is_failing(exam));
    cJSON_AddNumberToObject(json, "errorMinutes", minutes);
    cJSON_AddStringToObject(json, "errors", exam_errors(exam));
}

static void add_night(cJSON *night)
{
    add_seconds(night, "from", EXAM_NIGHT);
    add_seconds(night, "until", EXAM_MORNING);
    add_clock(night, "fromClock", EXAM_NIGHT);
    add_clock(night, "untilClock", EXAM_MORNING);
    add_seconds(night, "errorsEnd", exam_errors_end(&screen));
    add_seconds(night, "replay", EXAM_REPLAY);
    cJSON *looks = cJSON_AddArrayToObject(night, "looks");
    for (uint32_t i = 0; i < screen.session.looks.count; i++)
        add_seconds(append_object(looks), "time", screen.session.looks.items[i].time);
}

static void add_node(cJSON *node, uint32_t host)
{
    const SessionLook *last = exam_screen_last_look(&screen, host, EXAM_LOOKS);
    char flags[EXAM_HOSTS + 1] = "";
    for (uint32_t other = 0; other < EXAM_HOSTS && exam_has_flags(&screen, host); other++)
        flags[other] = exam_flag(&screen, host, other);
    cJSON_AddStringToObject(node, "role", exam_role_text(exam_role(&screen, host)));
    cJSON_AddStringToObject(node, "flags", flags);
    if (last) cJSON_AddNumberToObject(node, "minutesAgo", exam_minutes_since(&screen, last));
    cJSON *looks = cJSON_AddArrayToObject(node, "looks");
    for (ExamLook look = 0; look < EXAM_LOOKS; look++) {
        cJSON *json = append_object(looks);
        cJSON_AddStringToObject(json, "title", exam_look_title(look));
        cJSON_AddNumberToObject(json, "price", exam_price(look));
        cJSON_AddBoolToObject(json, "isDone", exam_screen_last_look(&screen, host, look) != NULL);
    }
}

static void add_reply(cJSON *reply, const SessionLook *look)
{
    cJSON_AddNumberToObject(reply, "look", look->look);
    add_clock(reply, "clock", look->time);
    cJSON_AddBoolToObject(reply, "isStale", exam_is_stale(&screen, look));
    cJSON *lines = cJSON_AddArrayToObject(reply, "lines");
    for (const char *rest = text_chars(&look->reply); *rest != '\0';) {
        Text line = {0};
        cJSON *json = append_object(lines);
        size_t size = strcspn(rest, "\n");
        text_append_bytes(&line, rest, (uint32_t)size);
        cJSON_AddBoolToObject(json, "isBad", exam_line_is_bad(text_chars(&line)));
        give_text(json, "text", &line);
        rest += size + (rest[size] == '\n');
    }
}

static void add_causes(cJSON *json, const Exam *exam)
{
    cJSON *causes = cJSON_AddArrayToObject(json, "causes");
    for (uint32_t cause = 0; cause < exam_cause_count(exam); cause++) {
        Text text = {0};
        if (exam_rules(exam) == EXAM_RULES_1) text_append(&text, "%s", exam_cause(exam, cause));
        else exam_cause_text(cause, "the node", &text);
        cJSON_AddItemToArray(causes, cJSON_CreateString(text_chars(&text)));
        text_deinit(&text);
    }
    cJSON_AddNumberToObject(json, "hostsPerCause", exam_hosts_per_cause(exam));
    if (exam_chosen(exam) == EXAM_CHOICES) return;
    cJSON_AddNumberToObject(json, "chosen", exam_chosen(exam));
    cJSON_AddStringToObject(json, "diagnosis", exam_cause(exam, exam_chosen(exam)));
}

static void add_record(cJSON *json, const Exam *exam)
{
    Text subject = {0}, file = {0};
    const char *record = text_chars(&screen.record), *name = text_chars(&screen.session.name);
    cJSON_AddStringToObject(json, "record", record);
    cJSON_AddStringToObject(json, "name", name);
    cJSON_AddNumberToObject(json, "attempt", (double)screen.attempt);
    cJSON_AddNumberToObject(json, "nextAttempt",
                            (double)exam_next_attempt(record, exam_seed(exam)));
    text_append(&subject, "exam-%" PRIu64, exam_seed(exam));
    hand_in_file_name(name, text_chars(&subject), &file);
    text_cut(&file, file.size - (uint32_t)strlen(HAND_IN_SUFFIX));
    text_append(&file, ".txt");
    give_text(json, "fileName", &file);
    text_deinit(&subject);
}

static void add_repairs(cJSON *json)
{
    Text script = {0}, examples = {0};
    editor_text(&screen.editor, &script);
    give_text(json, "script", &script);
    for (uint32_t i = 0; exam_example(screen.session.exam, i); i++)
        text_append(&examples, "%s\n", exam_example(screen.session.exam, i));
    give_text(json, "examples", &examples);
    cJSON_AddBoolToObject(json, "asks", screen.asks);
    cJSON *repairs = cJSON_AddArrayToObject(json, "repairs");
    for (uint32_t i = 0; i < screen.session.repairs.count; i++) {
        const SessionRepair *repair = &screen.session.repairs.items[i];
        cJSON *row = append_object(repairs);
        add_seconds(row, "time", repair->time);
        cJSON_AddBoolToObject(row, "isReal", repair->is_real);
        cJSON_AddStringToObject(row, "script", text_chars(&repair->script));
        cJSON_AddStringToObject(row, "trouble", repair->outcome.trouble.text);
        cJSON_AddNumberToObject(row, "lost", repair->outcome.lost);
        cJSON_AddNumberToObject(row, "actions", repair->outcome.actions);
        if (repair->outcome.is_served) add_seconds(row, "after", repair->outcome.after);
    }
}

static void add_points(cJSON *json, const Exam *exam)
{
    cJSON *rules = cJSON_AddObjectToObject(json, "rules");
    cJSON_AddNumberToObject(rules, "most", EXAM_MOST);
    cJSON_AddNumberToObject(rules, "pass", EXAM_PASS);
    cJSON_AddNumberToObject(rules, "trial", EXAM_PRICE_TRY);
    cJSON_AddNumberToObject(rules, "right", EXAM_CAUSE_RIGHT);
    cJSON_AddNumberToObject(rules, "wrong", exam_wrong_price(exam));
    Text summary = {0};
    exam_rules_text(exam, &summary);
    give_text(rules, "summary", &summary);
    cJSON_AddNumberToObject(json, "points", exam_points(exam));
    cJSON *items = cJSON_AddArrayToObject(json, "items");
    for (ExamItem item = 0; item < EXAM_ITEMS; item++) {
        uint32_t count;
        Text words = {0};
        int points = exam_item(exam, item, &count);
        if (item >= EXAM_NEEDLESS && count == 0) continue;
        cJSON *row = append_object(items);
        exam_item_text(exam, item, &words);
        give_text(row, "text", &words);
        if (item != EXAM_CAUSE || exam_is_over(exam))
            cJSON_AddNumberToObject(row, "points", points);
    }
}

static void add_debriefing(cJSON *json, const Exam *exam)
{
    Text outcome = {0}, answer = {0};
    exam_answer_text(exam, &answer);
    give_text(json, "answer", &answer);
    exam_screen_debrief(&screen);
    cJSON_AddStringToObject(json, "truth", exam_truth(exam));
    cJSON_AddStringToObject(json, "reason", text_chars(&screen.debriefing.reason));
    cJSON_AddStringToObject(json, "script", text_chars(&screen.debriefing.script));
    if (screen.debriefing.script.size > 0) debriefing_outcome_text(&screen.debriefing, &outcome);
    give_text(json, "outcome", &outcome);
}

/* Returns the exam's state as JSON: the ExamFacts of viz/web/player/exam_facts.ts. */
EXPORT const char *page_exam(void)
{
    const Exam *exam = screen.session.exam;
    const SessionLook *reply = exam_screen_last_look(&screen, screen.host, screen.read);
    cJSON *json = cJSON_CreateObject(), *nodes = cJSON_AddArrayToObject(json, "nodes");
    for (uint32_t host = 0; host < EXAM_HOSTS; host++) add_node(append_object(nodes), host);
    cJSON_AddNumberToObject(json, "host", screen.host);
    add_record(json, exam);
    cJSON_AddStringToObject(json, "message", screen.message.text);
    if (reply) add_reply(cJSON_AddObjectToObject(json, "reply"), reply);
    add_alarm(json, exam);
    add_night(cJSON_AddObjectToObject(json, "night"));
    add_causes(json, exam);
    add_repairs(json);
    add_points(json, exam);
    if (exam_is_over(exam)) add_debriefing(cJSON_AddObjectToObject(json, "debriefing"), exam);
    return web_json(json);
}
