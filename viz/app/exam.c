/* exam.c -- the exam "3 a.m." in the window (docs/exam.md): what keys and clicks do, and the picture of a recorded
 * one. */
#include "viz/app/app.h"

#include "viz/os/output.h"

#include <stdlib.h>
#include <string.h>

/* --- a recorded exam, as far as it goes --- */

bool exam_play_record(Desk *desk, const char *text, Error *err)
{
    bool has_seed = false;
    for (uint32_t number = 1; *text != '\0'; number++) {
        Text line = {0};
        size_t size = strcspn(text, "\n");
        text_append_bytes(&line, text, (uint32_t)size);
        text += size + (text[size] == '\n');
        bool is_seed = !has_seed && strncmp(text_chars(&line), "seed ", 5) == 0;
        bool fine = is_seed || desk_do(desk, text_chars(&line));
        has_seed |= is_seed;
        text_deinit(&line);
        if (!fine) return error_set(err, "line %u: %s", number, desk->message.text);
    }
    const SessionRepair *last = desk->session.repairs.count > 0
                                    ? &desk->session.repairs.items[desk->session.repairs.count - 1]
                                    : NULL;
    if (last) editor_set(&desk->editor, text_chars(&last->script));
    return true;
}

static uint64_t seed_of(const char *text, const Options *options)
{
    uint64_t seed = options->app.source.seed;
    if (text) session_read_seed(text, &seed);
    return seed;
}

bool exam_open(Desk *desk, const Options *options, Error *err)
{
    size_t size;
    char *text = options->file ? source_read_file(options->file, &size, err) : NULL;
    if (options->file && !text) return false;
    bool fine = desk_open(desk, seed_of(text, options), err);
    desk->theme = options->app.theme;
    if (fine && text && !exam_play_record(desk, text, err)) {
        desk_close(desk);
        fine = false;
    }
    free(text);
    return fine;
}

bool exam_write_record(const Desk *desk, const char *path, Error *err)
{
    return file_write(path, text_chars(&desk->record), desk->record.size, err);
}

/* --- keys and clicks --- */

static void type_key(Desk *desk, const Input *input)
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

static void press(Desk *desk, uint32_t key)
{
    if (key == KEY_TAB || key == KEY_RIGHT) desk_choose(desk, (desk->host + 1) % EXAM_HOSTS);
    if (key == KEY_LEFT) desk_choose(desk, (desk->host + EXAM_HOSTS - 1) % EXAM_HOSTS);
    if (key >= '1' && key < '1' + EXAM_LOOKS) desk_look(desk, (ExamLook)(key - '1'));
    if (key == KEY_RETURN) desk->types = true;
    if (key == KEY_ESCAPE) desk->asks = false;
}

static void click(Desk *desk, const Input *input)
{
    const Hit *hit = hit_at(&desk->hits, input->at);
    if (!hit) {
        desk->types = desk->asks = false;
        return;
    }
    if (hit->action == DESK_SCRIPT) desk_place_cursor(desk, input->at);
    desk_act(desk, hit->action, hit->argument);
}

/* False: the window closes. Esc does not close it: an exam is not to be lost by a key. */
bool exam_input(Desk *desk, const Input *input)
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
