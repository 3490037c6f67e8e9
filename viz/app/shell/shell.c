/* shell.c -- keeps the stack of screens, and passes input to the top one; see shell.h. */
#include "viz/app/shell/shell.h"

const Binding shell_keys[] = {{{KEY_ESCAPE}, SHELL_BACK, 0, "Go back one level"},
                              {{KEY_F1, '?'}, SHELL_KEYS, 0, "List the keys"},
                              {{KEY_F6}, SHELL_FOCUS, 1, "Next button; Enter presses it"},
                              {{KEY_SHIFT | KEY_F6}, SHELL_FOCUS, -1, "Previous button"},
                              {{KEY_F10}, SHELL_THEME, 0, "Change the theme"},
                              {{KEY_F11, KEY_F5}, SHELL_FULL_SCREEN, 0, "Full screen"},
                              {{KEY_CTRL | 'q', KEY_CTRL | 'c'}, SHELL_QUIT, 0, "Quit"},
                              {{0}, 0, 0, NULL}};
const Binding quit_keys[] = {{{'q'}, SHELL_QUIT, 0, "Quit"}, {{0}, 0, 0, NULL}};

/* --- the stack --- */

/* The last frame belongs to a screen that may be gone, so nothing of it may be clicked any more. */
static void forget_frame(Shell *shell)
{
    shell->drawn = (ScreenFrame){0};
    shell->focus = (Hit){0};
    shell->is_dirty = true;
    hit_clear(&shell->hits);
}

Screen shell_top(const Shell *shell)
{
    return shell->stack.count > 0 ? shell->stack.items[shell->stack.count - 1] : (Screen){0};
}

/* Returns the number of screens up to and including the one that is shown. */
static uint32_t shown_count(const Shell *shell)
{
    uint32_t count = shell->stack.count;
    while (count > 0 && shell->stack.items[count - 1].kind->is_overlay) count--;
    return count;
}

Screen shell_shown(const Shell *shell)
{
    uint32_t count = shown_count(shell);
    return count > 0 ? shell->stack.items[count - 1] : (Screen){0};
}

void shell_push(Shell *shell, const ScreenKind *kind, void *self, bool *is_dirty)
{
    array_push(NULL, &shell->stack, ((Screen){kind, self, is_dirty}));
    forget_frame(shell);
}

static void close_top(Shell *shell)
{
    Screen screen = shell->stack.items[--shell->stack.count];
    forget_frame(shell);
    if (screen.kind->close) screen.kind->close(screen.self);
}

static void resume_top(Shell *shell)
{
    Screen screen = shell_top(shell);
    if (screen.kind && screen.kind->resume) screen.kind->resume(screen.self, shell);
}

void shell_pop(Shell *shell)
{
    close_top(shell);
    resume_top(shell);
}

void shell_return_to(Shell *shell, const void *self)
{
    if (shell_top(shell).self == self) return;
    while (shell->stack.count > 0 && shell_top(shell).self != self) close_top(shell);
    resume_top(shell);
}

void shell_remove(Shell *shell, const void *self, const ScreenKind *kind)
{
    for (uint32_t i = shell->stack.count; i-- > 0;) {
        const Screen *screen = &shell->stack.items[i];
        if (screen->self != self || (kind && screen->kind != kind)) continue;
        array_remove(&shell->stack, i);
        forget_frame(shell);
    }
}

void shell_deinit(Shell *shell)
{
    while (shell->stack.count > 0) close_top(shell);
    array_deinit(NULL, &shell->stack);
    diagram_deinit(&shell->page);
    hit_deinit(&shell->hits);
    text_deinit(&shell->copied);
    text_deinit(&shell->title);
    text_deinit(&shell->opened);
}

/* Returns whether a screen with another state lies below the top `count` ones, and can be shown. */
static bool leads_back(const Shell *shell, uint32_t count)
{
    return count > 1 && shell->stack.items[0].kind->frame &&
           shell->stack.items[0].self != shell->stack.items[count - 1].self;
}

bool shell_leads_back(const Shell *shell)
{
    return leads_back(shell, shell->stack.count);
}

bool shell_may_leave(Shell *shell)
{
    for (uint32_t i = 0; i < shell->stack.count; i++) {
        Screen screen = shell->stack.items[i];
        if (!screen.kind->may_leave || screen.kind->may_leave(screen.self)) continue;
        shell->shows_keys = shell->is_blank = false;
        return false;
    }
    return true;
}

/* --- actions --- */

static void go_back(Shell *shell, Screen screen)
{
    if (screen.kind->back && screen.kind->back(screen.self)) return;
    if (screen.kind->is_overlay || shell_leads_back(shell)) shell_pop(shell);
}

static bool can_focus(const Shell *shell, const Hit *hit)
{
    const ScreenKind *kind = shell_top(shell).kind;
    for (size_t i = 0; i < ARRAY_LENGTH(kind->unfocused); i++) {
        if (hit->action == kind->unfocused[i]) return false;
    }
    return hit_find(shell->drawn.hits, hit->action, hit->argument) == hit;
}

static void move_focus(Shell *shell, Hit from, bool is_forward)
{
    const HitList *hits = shell->drawn.hits;
    uint32_t count = hits ? hits->items.count : 0;
    const Hit *last = hits ? hit_find(hits, from.action, from.argument) : NULL;
    uint32_t at = last ? (uint32_t)(last - hits->items.items) : is_forward ? count - 1 : 0;
    for (uint32_t i = 0; i < count && shell->focus.action == HIT_NONE; i++) {
        at = (at + (is_forward ? 1 : count - 1)) % count;
        if (can_focus(shell, &hits->items.items[at])) shell->focus = hits->items.items[at];
    }
}

void shell_act(Shell *shell, Hit hit)
{
    Screen screen = shell_top(shell);
    Hit focus = shell->focus;
    SIM_ASSERT(screen.kind);
    shell->is_dirty = true;
    shell->focus = (Hit){0};
    switch (hit.action) {
    case SHELL_BACK: go_back(shell, screen); break;
    case SHELL_KEYS: shell->shows_keys = true; break;
    case SHELL_FOCUS: move_focus(shell, focus, hit.argument > 0); break;
    case SHELL_THEME: shell->theme = (ThemeName)((shell->theme + 1) % THEME_COUNT); break;
    case SHELL_FULL_SCREEN: shell->wants_full_screen = true; break;
    case SHELL_BLANK: shell->is_blank = true; break;
    case SHELL_QUIT: shell->wants_quit = shell_may_leave(shell); break;
    default: screen.kind->act(screen.self, shell, hit); break;
    }
}

/* --- input --- */

/* Returns the area that an event has clicked: the button must have been pressed and released within it. */
static const Hit *clicked(const HitList *hits, const Input *input)
{
    if (!hits || input->kind != INPUT_MOUSE_UP || input->button != BUTTON_LEFT) return NULL;
    const Hit *hit = hit_at(hits, input->at);
    return !input->is_drag || hit == hit_at(hits, input->from) ? hit : NULL;
}

static bool press(Shell *shell, const Binding *const *tables, uint32_t key)
{
    Binding binding;
    if (!binding_find(tables, key, &binding)) return false;
    shell_act(shell, (Hit){.action = binding.action, .argument = binding.argument});
    return true;
}

/* Any key or click ends a blank screen or the list of keys. A click on a row of that list also performs its action. */
static void uncover(Shell *shell, const Input *input)
{
    uint32_t key = binding_key(input);
    const Hit *row = clicked(&shell->hits, input);
    if (input->is_repeat || (key == KEY_NONE && input->kind != INPUT_MOUSE_UP)) return;
    if (key != KEY_F11 && key != KEY_F5) shell->shows_keys = shell->is_blank = false;
    shell->is_dirty = true;
    if (row) shell_act(shell, *row);
    else if (key == KEY_F11 || key == KEY_F5 || key & KEY_CTRL)
        press(shell, (const Binding *[]){shell_keys, NULL}, key);
}

/* A held key may type and move. But letters and digits give commands and answers, which need a press each. */
static bool may_repeat(uint32_t key)
{
    key &= ~(KEY_CTRL | KEY_SHIFT);
    return !(key >= '0' && key <= '9') && !(key >= 'a' && key <= 'z');
}

static void dispatch(Shell *shell, const Input *input)
{
    Screen screen = shell_top(shell);
    uint32_t key = binding_key(input);
    const Hit *hit = clicked(&shell->hits, input);
    if (key == KEY_RETURN && shell->focus.action != HIT_NONE) hit = &shell->focus;
    if (hit) {
        shell_act(shell, *hit);
        return;
    }
    if (input->kind != INPUT_MOUSE_MOVE && (key & ~KEY_SHIFT) != KEY_F6) shell->focus = (Hit){0};
    if (screen.kind->input && screen.kind->input(screen.self, shell, input)) return;
    if (input->is_repeat && !may_repeat(key)) return;
    hit = clicked(shell->drawn.hits, input);
    if (hit) shell_act(shell, *hit);
    else if (!press(shell, screen.kind->keys, key))
        press(shell, (const Binding *[]){shell_keys, NULL}, key);
}

void shell_input(Shell *shell, const Input *input)
{
    Input event = *input;
    if (input->kind == INPUT_QUIT) shell->wants_quit = input->is_signal || shell_may_leave(shell);
    if (input->kind == INPUT_NOTHING || shell->stack.count == 0) return;
    shell->is_dirty |= input->kind != INPUT_MOUSE_MOVE;
    /* A dropped file is for the bottom screen, if that takes files. */
    if (input->kind == INPUT_DROP && shell->stack.items[0].kind->takes_files) {
        if (!shell_may_leave(shell)) return;
        shell_return_to(shell, shell->stack.items[0].self);
    }
    if (input->is_repeat && (input->key == KEY_RETURN || input->key == KEY_ESCAPE)) return;
    if (input->kind == INPUT_WHEEL) {
        /* The small margin lets ten steps of 0.1 add up to a notch in spite of rounding. */
        event.notches = (int)((shell->wheel + input->by.y) * 1.001F);
        shell->wheel += input->by.y - (float)event.notches;
    }
    if (shell->shows_keys || shell->is_blank) uncover(shell, &event);
    else dispatch(shell, &event);
}

/* --- frames --- */

int shell_work(Shell *shell)
{
    int due = SHELL_IDLE;
    shell->pass++;
    /* From the top, because a screen that works may close those above it. */
    for (uint32_t i = shell->stack.count; i-- > 0;) {
        Screen screen = i < shell->stack.count ? shell->stack.items[i] : (Screen){0};
        int ms =
            screen.kind && screen.kind->work ? screen.kind->work(screen.self, shell) : SHELL_IDLE;
        if (ms != SHELL_IDLE && (due == SHELL_IDLE || ms < due)) due = ms;
    }
    return due;
}

bool shell_is_dirty(const Shell *shell)
{
    Screen screen = shell_shown(shell);
    return shell->is_dirty || (screen.is_dirty && *screen.is_dirty);
}

const DrawList *shell_frame(Shell *shell)
{
    uint32_t count = shown_count(shell);
    SIM_ASSERT(count > 0);
    shell->drawn = (ScreenFrame){0};
    for (uint32_t i = count - 1; i < shell->stack.count; i++) {
        Screen screen = shell->stack.items[i];
        screen.kind->frame(screen.self, shell);
        if (screen.is_dirty) *screen.is_dirty = false;
    }
    shell_draw_overlays(shell, leads_back(shell, count));
    shell->is_dirty = false;
    return shell->drawn.list;
}
