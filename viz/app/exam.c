/* exam.c -- the exam "3 a.m." in the window (docs/howto/exam.md): what keys and clicks do, and the picture of a
 * recorded one. */
#include "viz/app/app.h"

#include "lua/classroom/exam/record.h"
#include "lua/syntax/source_text.h"
#include "viz/app/exam.h"
#include "viz/app/play.h"
#include "viz/os/files.h"
#include "viz/os/output.h"
#include "viz/screens/exam/facts.h"

#include <stdlib.h>
#include <string.h>

/* --- a recorded exam, as far as it goes --- */

bool exam_play_record(ExamScreen *desk, const char *text, Error *err)
{
    ExamRecord record;
    bool ok = true;
    exam_record_read(&record, text);
    for (uint32_t i = 0; ok && i < record.lines.count; i++) {
        const RecordLine *line = &record.lines.items[i];
        ok = exam_screen_do(desk, text_chars(&line->text)) ||
             error_set(err, "line %u: %s", line->number, desk->message.text);
    }
    exam_record_deinit(&record);
    if (!ok) return false;
    const SessionRepair *last = desk->session.repairs.count > 0
                                    ? &desk->session.repairs.items[desk->session.repairs.count - 1]
                                    : NULL;
    if (last) editor_set(&desk->editor, text_chars(&last->script));
    return true;
}

/* Of the record `text`, or of a new exam if that is empty. */
static bool find_header(const char *text, const Options *options, ExamHeader *header, Error *err)
{
    ExamRecord record;
    const OptionValue *rules = &options->line->values[OPTION_RULES];
    exam_record_read(&record, text);
    *header = record.header;
    if (record.seed_line == 0) header->seed = options->app.source.seed;
    exam_record_deinit(&record);
    if (*text != '\0')
        return !rules->given || rules->number == header->rules ||
               error_set(err, "%s has rules %d; remove --rules", options->file, (int)header->rules);
    *header = exam_new_header(header->seed, rules->given ? (ExamRules)rules->number : EXAM_RULES_2,
                              options->record, file_read_head);
    return true;
}

static bool take_name(ExamScreen *desk, const OptionValue *name, Error *err)
{
    return !name->given || exam_screen_set_name(desk, name->text) ||
           error_set(err, "%s", desk->message.text);
}

static bool read_record(const char *path, Text *text, Error *err)
{
    size_t size;
    SourceProblem problem = {0};
    char *bytes = source_read_file(path, &size, err);
    bool ok = bytes && (source_text_read((Slice){bytes, (uint32_t)size}, text, &problem) ||
                        error_set(err, "%s: %s", path, problem.what.text));
    free(bytes);
    return ok;
}

bool exam_open(ExamScreen *desk, const Options *options, Error *err)
{
    Text text = {0};
    ExamHeader header;
    bool ok = (!options->file || read_record(options->file, &text, err)) &&
              (!options->record || output_check(options->record, err)) &&
              find_header(text_chars(&text), options, &header, err) &&
              exam_screen_open_as(desk, &header, err);
    desk->theme = options->app.theme;
    if (ok && !(exam_play_record(desk, text_chars(&text), err) &&
                take_name(desk, &options->line->values[OPTION_NAME], err))) {
        exam_screen_close(desk);
        ok = false;
    }
    text_deinit(&text);
    return ok;
}

/* A record without a step does not replace an earlier exam. */
bool exam_write_record(const ExamScreen *desk, const char *path, Error *err)
{
    const char *record = text_chars(&desk->record);
    const Session *session = &desk->session;
    bool is_empty = session->looks.count + session->repairs.count == 0 &&
                    exam_chosen(session->exam) == EXAM_CHOICES;
    if (is_empty && !output_check_own(path, NULL, NULL)) return true;
    return file_write(path, record, desk->record.size, err);
}

bool exam_open_replay(const ExamScreen *desk, App *app, Error *err)
{
    ByteWriter bytes = {0};
    memset(app, 0, sizeof(*app));
    trace_write(exam_trace(desk->session.exam), &bytes);
    bool ok = source_open_trace(&app->source, "3 a.m.", (const char *)bytes.bytes, bytes.size, err);
    bytes_deinit(&bytes);
    if (!ok) return false;
    app_start(app, &(AppOptions){.theme = desk->theme});
    app->leads_back = true;
    play_jump(app, EXAM_REPLAY);
    return true;
}

/* --- keys and clicks --- */

static void type_key(ExamScreen *desk, const Input *input)
{
    Editor *editor = &desk->editor;
    switch (input->key) {
    case KEY_ESCAPE: desk->types = false; break;
    case KEY_RETURN: editor_insert(editor, "\n"); break;
    case KEY_TAB: editor_insert(editor, "  "); break;
    case KEY_BACKSPACE: editor_do(editor, EDIT_CUT_BEFORE); break;
    case KEY_DELETE: editor_do(editor, EDIT_CUT_AFTER); break;
    case KEY_LEFT: editor_do(editor, EDIT_LEFT); break;
    case KEY_RIGHT: editor_do(editor, EDIT_RIGHT); break;
    case KEY_HOME: editor_do(editor, EDIT_START); break;
    case KEY_END: editor_do(editor, EDIT_END); break;
    case KEY_UP: editor_move(editor, -1); break;
    case KEY_DOWN: editor_move(editor, 1); break;
    default: break;
    }
}

static void finish_name(ExamScreen *desk)
{
    if (desk->types_name) exam_screen_set_name(desk, desk->name.chars);
    desk->types_name = false;
}

static void type_name(ExamScreen *desk, const Input *input)
{
    if (input->kind == INPUT_TEXT) edit_insert(&desk->name, input->text);
    if (input->kind != INPUT_KEY) return;
    if (input->key == KEY_BACKSPACE) edit_do(&desk->name, EDIT_CUT_BEFORE);
    if (input->key == KEY_RETURN || input->key == KEY_TAB || input->key == KEY_ESCAPE)
        finish_name(desk);
}

/* A diagnosis is final, so its key must be pressed twice. */
static void press_letter(ExamScreen *desk, uint32_t key)
{
    const Exam *exam = desk->session.exam;
    char pressed = desk->letter;
    desk->letter = 0;
    if (key < 'a' || key >= 'a' + exam_cause_count(exam) || exam_is_over(exam) ||
        exam_chosen(exam) < EXAM_CHOICES)
        return;
    char letter = (char)(key - 'a' + 'A');
    uint32_t hosts = exam_hosts_per_cause(exam);
    desk->draft = key - 'a';
    if (letter == pressed)
        exam_screen_act(desk, EXAM_SCREEN_CAUSE, desk->draft * hosts + desk->host % hosts);
    else desk->letter = letter;
}

static void press(ExamScreen *desk, uint32_t key)
{
    press_letter(desk, key);
    if (key == 'n') exam_screen_act(desk, EXAM_SCREEN_NAME, 0);
    if (key == 'r') exam_screen_act(desk, EXAM_SCREEN_REPLAY, 0);
    if (key == KEY_TAB || key == KEY_RIGHT) exam_screen_choose(desk, (desk->host + 1) % EXAM_HOSTS);
    if (key == KEY_LEFT) exam_screen_choose(desk, (desk->host + EXAM_HOSTS - 1) % EXAM_HOSTS);
    if (key >= '1' && key < '1' + EXAM_LOOKS) exam_screen_look(desk, (ExamLook)(key - '1'));
    if (key == KEY_RETURN) desk->types = true;
    if (key == KEY_ESCAPE) desk->asks = false;
}

static void click(ExamScreen *desk, const Input *input)
{
    const Hit *hit = hit_at(&desk->hits, input->at);
    desk->letter = 0;
    finish_name(desk);
    if (!hit) {
        desk->types = desk->asks = false;
        return;
    }
    if (hit->action == EXAM_SCREEN_SCRIPT) exam_screen_place_cursor(desk, input->at);
    exam_screen_act(desk, hit->action, hit->argument);
}

/* False: the window closes. Esc does not close it: an exam is not to be lost by a key. */
bool exam_input(ExamScreen *desk, const Input *input)
{
    if (input->kind == INPUT_QUIT) {
        finish_name(desk);
        return false;
    }
    if (input->kind == INPUT_MOUSE_MOVE) desk->mouse = input->at;
    if (input->kind == INPUT_MOUSE_UP) click(desk, input);
    if (input->kind == INPUT_KEY && input->key == KEY_F10)
        desk->theme = (desk->theme + 1) % THEME_COUNT;
    else if (desk->types_name) type_name(desk, input);
    else if (input->kind == INPUT_KEY && desk->types) type_key(desk, input);
    else if (input->kind == INPUT_TEXT && desk->types) editor_insert(&desk->editor, input->text);
    else if (input->kind == INPUT_KEY || input->kind == INPUT_TEXT) press(desk, input->key);
    desk->dirty = true;
    return true;
}
