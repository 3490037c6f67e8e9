/* exam.c -- the exam "3 a.m." in the window (docs/howto/exam.md): what keys and clicks do, and the picture of a
 * recorded one. */
#include "viz/app/app.h"

#include "lua/classroom/exam/record.h"
#include "lua/syntax/source_text.h"
#include "viz/screens/exam/control/exam.h"
#include "viz/app/play.h"
#include "viz/os/files.h"
#include "viz/os/output.h"

#include <stdio.h>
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

static void push_replay(ExamPlayer *player, Shell *shell)
{
    ExamScreen *desk = &player->desk;
    ByteWriter bytes = {0};
    App *app = mem_alloc(NULL, sizeof(*app));
    desk->wants_replay = false;
    trace_write(exam_trace(desk->session.exam), &bytes);
    bool ok = source_open_trace(&app->source, "3 a.m.", (const char *)bytes.bytes, bytes.size,
                                &desk->message);
    bytes_deinit(&bytes);
    if (!ok) {
        mem_free(NULL, app, sizeof(*app));
        return;
    }
    app_start(app, &(AppOptions){.shell = shell});
    play_jump(app, EXAM_REPLAY);
    run_open(app);
    player->replay = app;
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
    case KEY_PASTE: exam_screen_paste(desk, input->pasted); break;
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

enum { CAUSE = 200, STEP };

static const Binding keys[] = {
    {{KEY_TAB, KEY_RIGHT}, STEP, 1, "Select the next node"},
    {{KEY_SHIFT | KEY_TAB, KEY_LEFT}, STEP, -1, "Select the previous node"},
    {{'1'}, EXAM_SCREEN_LOOK, EXAM_INFO, "Read its INFO"},
    {{'2'}, EXAM_SCREEN_LOOK, EXAM_NODES, "Read its CLUSTER NODES"},
    {{'3'}, EXAM_SCREEN_LOOK, EXAM_LOG, "Read its log"},
    {{KEY_LETTERS}, CAUSE, 0, "Twice: submit that cause for the node"},
    {{KEY_RETURN}, EXAM_SCREEN_SCRIPT, 0, "Type in the editor"},
    {{'n'}, EXAM_SCREEN_NAME, 0, "Type your name"},
    {{'r'}, EXAM_SCREEN_REPLAY, 0, "Afterwards, replay the night"},
    {{0}, 0, 0, NULL}};

/* A diagnosis is final, so its key must be pressed twice. */
static void press_letter(ExamScreen *desk, uint32_t cause, char pressed)
{
    if (cause >= exam_screen_cause_count(desk) || !exam_screen_asks_cause(desk)) return;
    char letter = (char)(cause + 'A');
    desk->draft = cause;
    desk->blamed = desk->host;
    if (letter == pressed) exam_screen_act(desk, EXAM_SCREEN_CAUSE, exam_screen_drafted(desk));
    else desk->letter = letter;
}

static void save(ExamPlayer *player, Shell *shell, uint32_t recorded)
{
    if (player->desk.record.size == recorded) return;
    shell->reply_ms = EXAM_REPLY_MS;
    if (player->record)
        (void)exam_write_record(&player->desk, player->record,
                                &shell->problem); /* the shell shows the problem */
}

static void act(void *self, Shell *shell, Hit hit)
{
    ExamPlayer *player = self;
    ExamScreen *desk = &player->desk;
    uint32_t recorded = desk->record.size;
    char pressed = desk->letter;
    desk->letter = 0;
    if (hit.action == CAUSE) press_letter(desk, (uint32_t)hit.argument, pressed);
    else if (hit.action == STEP)
        exam_screen_act(desk, EXAM_SCREEN_NODE,
                        (desk->host + EXAM_HOSTS + hit.argument) % EXAM_HOSTS);
    else exam_screen_act(desk, hit.action, hit.argument);
    save(player, shell, recorded);
    if (desk->wants_replay) push_replay(player, shell);
}

/* Returns whether to ignore the click: a double click must neither pay twice, nor answer its own question. */
static bool prepare_click(ExamScreen *desk, const Input *input)
{
    const Hit *hit = hit_at(&desk->surface.hits, input->at);
    if (input->clicks > 1 && (desk->asks || (hit && hit->action <= EXAM_SCREEN_TRY))) return true;
    desk->letter = 0;
    finish_name(desk);
    if (!hit) desk->types = desk->asks = false;
    else if (hit->action == EXAM_SCREEN_SCRIPT) exam_screen_place_cursor(desk, input->at);
    return false;
}

/* A character that is no shortcut at present begins a repair, together with a cause's letter just before it. Otherwise
 * the rest of a command such as c.n2:thaw() would act as shortcuts. */
static void notice_repair(ExamScreen *desk, const Input *input)
{
    uint32_t key = binding_key(input);
    bool is_cause = exam_screen_asks_cause(desk) && key - 'a' < exam_screen_cause_count(desk);
    if (is_cause) snprintf(desk->typed, sizeof(desk->typed), "%s", input->text);
    if (is_cause || key - '1' < EXAM_LOOKS || key == '?' || key == ' ' ||
        (key == 'n' && !desk->letter) || exam_is_over(desk->session.exam))
        return;
    if (desk->letter) {
        editor_insert(&desk->editor, desk->typed);
        desk->draft = EXAM_CAUSES;
        desk->blamed = EXAM_HOSTS;
    }
    desk->letter = 0;
    exam_screen_act(desk, EXAM_SCREEN_SCRIPT, 0);
}

static bool input(void *self, Shell *shell, const Input *event)
{
    ExamScreen *desk = &((ExamPlayer *)self)->desk;
    uint32_t recorded = desk->record.size, key = binding_key(event);
    bool is_command =
        key & KEY_CTRL ? event->key != KEY_PASTE : event->key >= KEY_F1 && event->key < KEY_PASTE;
    bool is_typed = event->kind == INPUT_TEXT || (event->kind == INPUT_KEY && !is_command);
    if (event->kind == INPUT_TEXT && !desk->types_name && !desk->types) notice_repair(desk, event);
    bool is_used = is_typed && (desk->types_name || desk->types || event->key == KEY_PASTE);
    bool is_ignored = event->kind == INPUT_MOUSE_UP && prepare_click(desk, event);
    if (is_used && desk->types_name && event->key != KEY_PASTE) type_name(desk, event);
    else if (is_used && event->kind == INPUT_TEXT) editor_insert(&desk->editor, event->text);
    else if (is_used) type_key(desk, event);
    save(self, shell, recorded);
    return is_used || is_ignored;
}

/* Leaving the exam loses nothing, because the screen below it keeps it open. */
static bool back(void *self)
{
    ExamScreen *desk = &((ExamPlayer *)self)->desk;
    bool is_open = desk->asks || desk->letter;
    desk->asks = false;
    desk->letter = 0;
    return is_open;
}

static void frame(void *self, Shell *shell)
{
    ExamScreen *desk = &((ExamPlayer *)self)->desk;
    desk->theme = shell->theme;
    exam_screen_resize(desk, shell->window.w, shell->window.h);
    exam_screen_frame(desk, &shell->metrics);
    shell->drawn = (ScreenFrame){&desk->list, &desk->surface.hits, (Rect){0, 0, 16, 52}};
}

static void close_replay(void *self)
{
    ExamPlayer *player = self;
    finish_name(&player->desk);
    app_destroy(&player->replay);
}

static void resume(void *self, Shell *shell)
{
    (void)shell;
    close_replay(self);
}

const ScreenKind exam_screen_kind = {.title = "The exam",
                                     .keys = {keys},
                                     .desk_size = {EXAM_SCREEN_WIDTH_MIN, EXAM_SCREEN_HEIGHT_MIN},
                                     .unfocused = {RUN_NOTHING},
                                     .frame = frame,
                                     .input = input,
                                     .act = act,
                                     .back = back,
                                     .resume = resume,
                                     .close = close_replay};

void exam_push(ExamPlayer *player, Shell *shell)
{
    shell_push(shell, &exam_screen_kind, player, &player->desk.dirty);
}
