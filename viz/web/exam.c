/* exam.c -- runs the exam in a browser. The desktop program's ExamScreen performs the actions, and player/exam.ts shows
 * its parts as HTML. JavaScript gets no information before the desktop program would show it to the student. */
#include "viz/web/web.h"

#include "lua/classroom/work/hand_in.h"
#include "sim/base/bytes.h"
#include "sim/trace/trace.h"
#include "viz/screens/exam/control/exam.h"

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
    bool ok =
        exam_screen_open_as(&screen, &record.header, &err) && exam_play_record(&screen, text, &err);
    exam_record_deinit(&record);
    screen.is_page = true;
    return ok ? "" : err.text;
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

/* Adds a text to a JSON object as the string `name`, and frees the text. */
static void give_text(cJSON *object, const char *name, Text *text)
{
    cJSON_AddStringToObject(object, name, text_chars(text));
    text_deinit(text);
}

static void add_record(cJSON *json, const Exam *exam)
{
    Text subject = {0}, file = {0};
    const char *record = text_chars(&screen.record), *name = text_chars(&screen.session.name);
    cJSON_AddStringToObject(json, "record", record);
    cJSON_AddStringToObject(json, "name", name);
    cJSON_AddNumberToObject(json, "nextAttempt",
                            (double)exam_next_attempt(record, exam_seed(exam)));
    text_append(&subject, "exam-%" PRIu64, exam_seed(exam));
    hand_in_file_name(name, text_chars(&subject), &file);
    text_cut(&file, file.size - (uint32_t)strlen(HAND_IN_SUFFIX));
    text_append(&file, ".txt");
    give_text(json, "fileName", &file);
    text_deinit(&subject);
}

/* Returns the exam's state as JSON: the ExamFacts of viz/web/player/exam.ts. */
EXPORT const char *page_exam(void)
{
    const Session *session = &screen.session;
    Text script = {0}, night = {0};
    cJSON *json = cJSON_CreateObject(), *parts = cJSON_AddObjectToObject(json, "parts");
    exam_screen_debrief(&screen);
    for (ExamPart part = 0; part < EXAM_PART_COUNT; part++) {
        Content content = {0};
        exam_parts[part].describe(&screen, &content);
        /* The page's own model has no nodes, so no name gets a symbol. */
        web_add_items(parts, exam_parts[part].name, &content, &web_app()->model, NULL);
        content_deinit(&content);
    }
    add_record(json, session->exam);
    editor_text(&screen.editor, &script);
    give_text(json, "script", &script);
    text_append(&night, "The night so far. Inspections: %u, repairs: %u", session->looks.count,
                session->repairs.count);
    give_text(json, "night", &night);
    cJSON_AddStringToObject(json, "message", screen.message.text);
    cJSON_AddBoolToObject(json, "asks", screen.asks);
    cJSON_AddBoolToObject(json, "isOver", exam_is_over(session->exam));
    cJSON_AddNumberToObject(json, "replayFrom", (double)EXAM_REPLAY / 1e9);
    return web_json(json);
}

EXPORT const DrawList *page_exam_night(ThemeName theme, float width, float height)
{
    Diagram *page = &screen.surface.page;
    TextMetrics metrics = web_metrics();
    diagram_begin(page, &metrics, &(ShardPalette){.theme = theme_get(theme)});
    draw_rect(&page->list, (Rect){-1, -1, width + 2, height + 2}, 0, page->colors.stage,
              STROKE_NONE);
    exam_screen_draw_night(&screen, page, (Rect){0, 0, width, height});
    return &page->list;
}
