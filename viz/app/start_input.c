/* start_input.c -- keys, a presenter's remote and the mouse on the start screen (docs/reference/keys.md). */
#include "viz/app/start.h"

#include "viz/app/hand_in_form.h"
#include "viz/app/keys.h"
#include "viz/draw/transform.h"
#include "viz/ui/rect.h"

#include <string.h>

static void turn_page(StartScreen *screen, int direction)
{
    uint32_t count = start_screen_page_count(screen), page = screen->first / START_PAGE_SIZE;
    screen->first = (page + (direction > 0 ? 1 : count - 1)) % count * START_PAGE_SIZE;
    start_screen_arrange(screen, START_TURN_PAGE, direction);
}

static void go_back(Start *start)
{
    StartPage page = start->screen.page;
    start_show_course(start, page == START_FILES       ? START_SHOW_FILES
                             : page == START_EXAMPLES  ? START_SHOW_EXAMPLES
                             : page == START_INCIDENTS ? START_SHOW_INCIDENTS
                             : page == START_WORK      ? START_SHOW_WORK
                                                       : START_CONTINUE);
}

static void end_search(StartScreen *screen)
{
    screen->is_searching = false;
    edit_clear(&screen->query);
}

/* Returns whether the search field has consumed the input. Until a search has begun, letters are shortcuts. */
static bool search(StartScreen *screen, const Input *input)
{
    uint32_t key = input->kind == INPUT_KEY ? input->key : 0;
    bool is_text = input->kind == INPUT_TEXT;
    if (screen->page != START_COURSE) return false;
    if (is_text && strspn(input->text, "/#0123456789") > 0) screen->is_searching = true;
    if (key == KEY_ESCAPE) end_search(screen);
    if (!screen->is_searching) return false;
    if (is_text && input->text[0] != '/') edit_insert(&screen->query, input->text);
    if (key == KEY_BACKSPACE) edit_do(&screen->query, EDIT_CUT_BEFORE);
    uint32_t number = course_get()->lessons[0].number;
    while (number > 0 && !start_screen_matches(screen, number)) number = course_next(number);
    if (!is_text && key != KEY_BACKSPACE) return key == KEY_RETURN && number == 0;
    screen->message = (Error){{0}};
    start_screen_arrange(screen, START_LESSON, number);
    return true;
}

static Destination activate(Start *start)
{
    StartScreen *screen = &start->screen;
    const CourseProgress *progress = &screen->progress;
    Hit control = screen->controls.items.items[screen->focus];
    end_search(screen);
    switch ((StartAction)control.action) {
    case START_CONTINUE:
        return start_choose_lesson(start, start_screen_current_lesson(screen), progress->beat);
    case START_LESSON: return start_choose_lesson(start, (uint32_t)control.argument, 0);
    case START_FREE_PLAY: return start_choose_free_play(start, FREE_PLAY_FILE);
    case START_EMPTY_NODES: return start_choose_free_play(start, EMPTY_NODES_FILE);
    case START_EXAM: return DESTINATION_EXAM;
    case START_SHOW_INCIDENTS: start_show_shipped(start, START_INCIDENTS); break;
    case START_SHOW_EXAMPLES: start_show_shipped(start, START_EXAMPLES); break;
    case START_SHOW_FILES: start_show_folder(start, NULL); break;
    case START_SHOW_WORK: start_show_work(start); break;
    case START_NAME:
    case START_HAND_IN: start_hand_in(start); break;
    case START_BACK: go_back(start); break;
    case START_TURN_PAGE: turn_page(screen, (int)control.argument); break;
    case START_ENTRY: {
        const StartEntry *entry = &screen->entries.items[control.argument];
        if (entry->kind != ENTRY_PARENT) return start_choose_file(start, text_chars(&entry->path));
        start_show_parent(start);
        break;
    }
    }
    return DESTINATION_SAME;
}

/* Moves the focus by key. B and the full stop move it too, because a presenter's remote has few other keys. */
static void move_focus(StartScreen *screen, const Input *input)
{
    uint32_t count = screen->controls.items.count;
    uint32_t next = (screen->focus + 1) % count, previous = (screen->focus + count - 1) % count;
    switch (input->key) {
    case KEY_LEFT: start_screen_move_focus(screen, (Point){-1, 0}); break;
    case KEY_RIGHT: start_screen_move_focus(screen, (Point){1, 0}); break;
    case KEY_UP: start_screen_move_focus(screen, (Point){0, -1}); break;
    case KEY_DOWN: start_screen_move_focus(screen, (Point){0, 1}); break;
    case KEY_TAB: screen->focus = input->modifiers & MODIFIER_SHIFT ? previous : next; break;
    case 'b':
    case '.': screen->focus = next; break;
    case KEY_PAGE_UP: screen->focus = previous; break;
    case KEY_HOME: screen->focus = 0; break;
    case KEY_END: screen->focus = count - 1; break;
    default: break;
    }
}

static Destination press(Start *start, const Input *input)
{
    StartScreen *screen = &start->screen;
    uint32_t key = input->key;
    bool has_ctrl = (input->modifiers & MODIFIER_CTRL) != 0;
    if (key == 'q' || (has_ctrl && key == 'c')) return DESTINATION_QUIT;
    if (has_ctrl) return DESTINATION_SAME;
    screen->message = (Error){{0}};
    if (key == KEY_RETURN || key == ' ' || key == KEY_PAGE_DOWN)
        return input->is_repeat ? DESTINATION_SAME : activate(start);
    if (key == KEY_ESCAPE) go_back(start);
    if (key == KEY_BACKSPACE && screen->page == START_FILES) start_show_parent(start);
    if (key == KEY_F10) screen->theme = (ThemeName)((screen->theme + 1) % THEME_COUNT);
    move_focus(screen, input);
    return DESTINATION_SAME;
}

/* Focuses the control under the pointer; false if there is none. */
static bool point(Start *start, Point at)
{
    StartScreen *screen = &start->screen;
    Transform to_window = transform_fit(START_GRID, start->window);
    const Hit *hit =
        hit_at(&screen->controls, (Point){(at.x - to_window.offset.x) / to_window.scale,
                                          (at.y - to_window.offset.y) / to_window.scale});
    if (!hit) return false;
    uint32_t index = (uint32_t)(hit - screen->controls.items.items);
    if (index != screen->focus) start->dirty = true;
    screen->focus = index;
    return true;
}

static void scroll(StartScreen *screen, float notches)
{
    if (screen->page == START_COURSE || screen->page == START_WORK) return;
    if (notches > 0 && screen->first > 0) screen->first -= START_PAGE_SIZE;
    if (notches < 0 && screen->first + START_PAGE_SIZE < screen->entries.count)
        screen->first += START_PAGE_SIZE;
    start_screen_arrange(screen, START_ENTRY, screen->first);
}

Destination start_input(Start *start, const Input *input)
{
    if (input->kind == INPUT_QUIT) return DESTINATION_QUIT;
    if (input->kind == INPUT_MOUSE_MOVE) {
        if (start->screen.page != START_WORK) point(start, input->at);
        return DESTINATION_SAME;
    }
    start->dirty = true;
    if (search(&start->screen, input) ||
        hand_in_form_edit(start_screen_form(&start->screen), input))
        return DESTINATION_SAME;
    if (input->kind == INPUT_KEY) return press(start, input);
    if (input->kind == INPUT_TEXT) {
        Input typed = keys_typed(input);
        return press(start, &typed);
    }
    if (input->kind == INPUT_WHEEL) scroll(&start->screen, input->by.y);
    bool is_click = input->kind == INPUT_MOUSE_UP && input->button == BUTTON_LEFT;
    Rect field = transform_rect(transform_fit(START_GRID, start->window), START_SEARCH);
    if (is_click && start->screen.page == START_COURSE && rect_contains(field, input->at))
        start->screen.is_searching = true;
    if (!is_click || !point(start, input->at) || start_screen_form(&start->screen)->has_focus)
        return DESTINATION_SAME;
    bool turns_page =
        start->screen.controls.items.items[start->screen.focus].action == START_TURN_PAGE;
    /* Ignore the second click of a double click: it would hit a control of the page that the first has opened. */
    if (input->clicks == 2 && !turns_page) return DESTINATION_SAME;
    start->screen.message = (Error){{0}};
    return activate(start);
}
