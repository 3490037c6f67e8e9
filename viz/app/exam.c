/* exam.c -- the exam "3 a.m." in the window (docs/howto/exam.md): what keys and clicks do, and the picture of a
 * recorded one. */
#include "viz/app/app.h"

#include "lua/exam/record.h"
#include "lua/syntax/source_text.h"
#include "viz/app/exam.h"
#include "viz/app/play.h"
#include "viz/os/output.h"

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

static uint64_t seed_of(const char *text, const Options *options)
{
    ExamRecord record;
    exam_record_read(&record, text);
    uint64_t seed = record.seed_line > 0 ? record.seed : options->app.source.seed;
    exam_record_deinit(&record);
    return seed;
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
    bool ok = (!options->file || read_record(options->file, &text, err)) &&
              (!options->record || output_check(options->record, err)) &&
              exam_screen_open(desk, seed_of(text_chars(&text), options), err);
    desk->theme = options->app.theme;
    if (ok && !exam_play_record(desk, text_chars(&text), err)) {
        exam_screen_close(desk);
        ok = false;
    }
    text_deinit(&text);
    return ok;
}

/* A record with nothing but its seed does not replace an earlier exam. */
bool exam_write_record(const ExamScreen *desk, const char *path, Error *err)
{
    const char *record = text_chars(&desk->record);
    bool is_empty = strchr(record, '\n') == strrchr(record, '\n');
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

/* A diagnosis is final, so its key must be pressed twice. */
static void press_letter(ExamScreen *desk, uint32_t key)
{
    const Exam *exam = desk->session.exam;
    char pressed = desk->letter;
    desk->letter = 0;
    if (key < 'a' || key >= 'a' + EXAM_CAUSES || exam_is_over(exam) ||
        exam_chosen(exam) < EXAM_CAUSES)
        return;
    char letter = (char)(key - 'a' + 'A');
    if (letter == pressed) exam_screen_act(desk, EXAM_SCREEN_CAUSE, key - 'a');
    else desk->letter = letter;
}

static void press(ExamScreen *desk, uint32_t key)
{
    press_letter(desk, key);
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
    if (input->kind == INPUT_QUIT) return false;
    if (input->kind == INPUT_MOUSE_MOVE) desk->mouse = input->at;
    if (input->kind == INPUT_MOUSE_UP) click(desk, input);
    if (input->kind == INPUT_KEY && input->key == KEY_F10)
        desk->theme = (desk->theme + 1) % THEME_COUNT;
    else if (input->kind == INPUT_KEY && desk->types) type_key(desk, input);
    else if (input->kind == INPUT_TEXT && desk->types) editor_insert(&desk->editor, input->text);
    else if (input->kind == INPUT_KEY || input->kind == INPUT_TEXT) press(desk, input->key);
    desk->dirty = true;
    return true;
}
