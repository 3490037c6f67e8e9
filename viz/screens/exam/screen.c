/* screen.c -- see screen.h. */
#include "viz/screens/exam/screen.h"

#include "lua/classroom/exam/causes.h"
#include "lua/classroom/exam/translate.h"

#include <stdio.h>
#include <string.h>

bool exam_screen_open(ExamScreen *desk, uint64_t seed, Error *err)
{
    return exam_screen_open_as(desk, &(ExamHeader){seed, EXAM_RULES_2, 1}, err);
}

bool exam_screen_open_as(ExamScreen *desk, const ExamHeader *header, Error *err)
{
    *desk = (ExamScreen){.attempt = header->attempt,
                         .draft = EXAM_CAUSES,
                         .blamed = EXAM_HOSTS,
                         .turned = EXAM_PART_COUNT,
                         .read = EXAM_LOOKS,
                         .dirty = true};
    desk->session.exam = exam_create(header->seed, header->rules, err);
    if (!desk->session.exam) return false;
    exam_header_write(header, &desk->record);
    editor_open(&desk->editor);
    return true;
}

void exam_screen_close(ExamScreen *desk)
{
    exam_destroy(desk->session.exam);
    session_deinit(&desk->session);
    debriefing_deinit(&desk->debriefing);
    editor_close(&desk->editor);
    text_deinit(&desk->record);
    draw_deinit(&desk->list);
    surface_deinit(&desk->surface);
}

bool exam_screen_do(ExamScreen *desk, const char *line)
{
    Text out = {0};
    desk->message = (Error){{0}};
    uint32_t looks = desk->session.looks.count;
    bool fine = session_line(&desk->session, line, &out, &desk->message);
    if (fine) text_append(&desk->record, "%s\n", line);
    if (desk->session.looks.count > looks) {
        desk->host = desk->session.looks.items[looks].host;
        desk->read = EXAM_LOOKS;
    }
    text_deinit(&out);
    desk->dirty = true;
    return fine;
}

bool exam_screen_set_name(ExamScreen *desk, const char *name)
{
    Text line = {0};
    if (strcmp(name, text_chars(&desk->session.name)) == 0) return true;
    bool ok =
        exam_name_line(name, &line, &desk->message) && exam_screen_do(desk, text_chars(&line));
    text_deinit(&line);
    return ok;
}

static void diagnose(ExamScreen *desk, uint32_t choice)
{
    char line[40];
    SIM_ASSERT(choice < EXAM_CHOICES);
    if (exam_rules(desk->session.exam) == EXAM_RULES_1)
        snprintf(line, sizeof(line), "cause %u", choice + 1);
    else
        snprintf(line, sizeof(line), "cause %s n%u", exam_causes[choice / EXAM_HOSTS].word,
                 choice % EXAM_HOSTS + 1);
    exam_screen_do(desk, line);
}

bool exam_screen_asks_cause(const ExamScreen *desk)
{
    return exam_chosen(desk->session.exam) == EXAM_CHOICES && !exam_is_over(desk->session.exam);
}

uint32_t exam_screen_cause_count(const ExamScreen *desk)
{
    return exam_rules(desk->session.exam) == EXAM_RULES_1 ? EXAM_OFFERED : EXAM_CAUSES;
}

uint32_t exam_screen_drafted(const ExamScreen *desk)
{
    if (desk->draft == EXAM_CAUSES) return EXAM_CHOICES;
    if (exam_rules(desk->session.exam) == EXAM_RULES_1) return desk->draft;
    return desk->blamed == EXAM_HOSTS ? EXAM_CHOICES : desk->draft * EXAM_HOSTS + desk->blamed;
}

static void inspect(ExamScreen *desk, ExamLook look)
{
    static const char *const words[EXAM_LOOKS] = {"info", "nodes", "log"};
    char line[24];
    snprintf(line, sizeof(line), "%s n%u", words[look], desk->host + 1);
    exam_screen_do(desk, line);
}

/* Commands of Redis become Lua in the editor, so the student sees which node they go to. */
static void translate_script(ExamScreen *desk)
{
    Text typed = {0}, script = {0};
    uint32_t host = desk->host;
    desk->message = (Error){};
    editor_text(&desk->editor, &typed);
    (void)exam_translate_script(desk->session.exam, text_chars(&typed), &host, &script,
                                &desk->message);
    if (strcmp(text_chars(&typed), text_chars(&script)) != 0)
        editor_set(&desk->editor, text_chars(&script));
    text_deinit(&typed);
    text_deinit(&script);
}

/* In a record, such a line ends the script. */
static bool check_dots(const Editor *editor, Error *err)
{
    for (uint32_t i = 0; i < editor->lines.count; i++) {
        if (exam_line_ends_script(editor->lines.items[i].chars))
            return error_set(err, "line %u has only a dot; remove it", i + 1);
    }
    return true;
}

/* The script as it would be typed. A mistake in it costs nothing, and is not recorded. */
static void carry_out(ExamScreen *desk, const char *word)
{
    Text script = {0}, lines = {0}, out = {0};
    editor_text(&desk->editor, &script);
    text_append(&lines, "%s\n%s\n.\n", word, text_chars(&script));
    desk->message = (Error){{0}};
    desk->session.is_live = true;
    bool fine = check_dots(&desk->editor, &desk->message) &&
                session_line(&desk->session, word, &out, &desk->message);
    for (const char *at = text_chars(&script); fine; at++) {
        Text line = {0};
        size_t size = strcspn(at, "\n");
        text_append_bytes(&line, at, (uint32_t)size);
        fine = session_line(&desk->session, text_chars(&line), &out, &desk->message);
        text_deinit(&line);
        at += size;
        if (*at == '\0') break;
    }
    fine = fine && session_line(&desk->session, ".", &out, &desk->message);
    if (fine) text_append(&desk->record, "%s", text_chars(&lines));
    text_deinit(&script);
    text_deinit(&lines);
    text_deinit(&out);
}

void exam_screen_act(ExamScreen *desk, uint32_t action, int64_t argument)
{
    bool asked = desk->asks;
    desk->asks = false;
    desk->turned = EXAM_PART_COUNT;
    desk->types = action == EXAM_SCREEN_SCRIPT;
    desk->dirty = true;
    if (action == EXAM_SCREEN_TRY || action == EXAM_SCREEN_REPAIR) translate_script(desk);
    switch (action) {
    case EXAM_SCREEN_NODE:
        desk->host = (uint32_t)argument;
        desk->read = EXAM_LOOKS;
        break;
    case EXAM_SCREEN_READ: desk->read = (ExamLook)argument; break;
    case EXAM_SCREEN_LOOK: inspect(desk, (ExamLook)argument); break;
    case EXAM_SCREEN_CAUSE: diagnose(desk, (uint32_t)argument); break;
    case EXAM_SCREEN_DRAFT: desk->draft = (uint32_t)argument; break;
    case EXAM_SCREEN_BLAME: desk->blamed = (uint32_t)argument; break;
    case EXAM_SCREEN_TURN:
        desk->turned = (ExamPart)(argument % EXAM_PART_COUNT);
        desk->first = (uint32_t)(argument / EXAM_PART_COUNT);
        break;
    case EXAM_SCREEN_NAME:
        desk->types_name = true;
        edit_set(&desk->name, text_chars(&desk->session.name));
        break;
    case EXAM_SCREEN_TRY: carry_out(desk, "try"); break;
    case EXAM_SCREEN_REPAIR:
        desk->asks = !exam_is_over(desk->session.exam) &&
                     exam_check_diagnosed(desk->session.exam, &desk->message);
        break;
    case EXAM_SCREEN_CONFIRM:
        if (asked) carry_out(desk, "repair");
        break;
    case EXAM_SCREEN_REPLAY: desk->wants_replay = exam_is_over(desk->session.exam); break;
    default: break;
    }
}

void exam_screen_debrief(ExamScreen *desk)
{
    if (desk->is_debriefed || !exam_is_over(desk->session.exam)) return;
    debriefing_init(&desk->debriefing, desk->session.exam);
    desk->is_debriefed = true;
}

const SessionLook *exam_screen_last_look(const ExamScreen *desk, uint32_t host, ExamLook look)
{
    for (uint32_t i = desk->session.looks.count; i-- > 0;) {
        const SessionLook *each = &desk->session.looks.items[i];
        if (each->host == host && (look == EXAM_LOOKS || each->look == look)) return each;
    }
    return NULL;
}
