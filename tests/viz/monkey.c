/* monkey.c -- generates random input for a screen of the window (monkey.h). */
#include "tests/viz/monkey.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PICK(monkey, items) (items)[rng_below(&(monkey)->rng, ARRAY_LENGTH(items))]

Monkey monkey_begin(uint64_t seed, const char *screen)
{
    return (Monkey){.rng = rng_derive(seed, screen, 0),
                    .width = 1920,
                    .height = 1080,
                    .scale = 1,
                    .is_logging = getenv("MONKEY_LOG") != NULL};
}

void monkey_end(Monkey *monkey)
{
    array_deinit(NULL, &monkey->queue);
}

static bool one_in(Monkey *monkey, uint32_t count)
{
    return rng_below(&monkey->rng, count) == 0;
}

static void add(Monkey *monkey, Input input)
{
    array_push(NULL, &monkey->queue, input);
    Input *items = monkey->queue.items;
    memmove(items + 1, items, (monkey->queue.count - 1) * sizeof(*items));
    items[0] = input;
}

/* --- keys --- */

static void add_key(Monkey *monkey, uint32_t key, uint32_t modifiers)
{
    add(monkey, (Input){.kind = INPUT_KEY, .key = key, .modifiers = modifiers});
}

static void add_text(Monkey *monkey, const char *text, uint32_t modifiers)
{
    Input input = {.kind = INPUT_TEXT, .key = (unsigned char)text[0], .modifiers = modifiers};
    snprintf(input.text, sizeof(input.text), "%s", text);
    add(monkey, input);
}

static void press_key(Monkey *monkey)
{
    static const uint32_t usual[] = {KEY_TAB, KEY_TAB, KEY_RETURN, KEY_ESCAPE, KEY_HOME, KEY_END};
    uint32_t key = KEY_TAB + rng_below(&monkey->rng, KEY_PASTE - KEY_TAB + 1);
    if (one_in(monkey, 2)) key = PICK(monkey, usual);
    add_key(monkey, key, one_in(monkey, 4) ? MODIFIER_SHIFT : 0);
}

static void press_character(Monkey *monkey)
{
    static const char keys[] = "abcdefghijklmnopqrstuvwxyz01234567890123456789  .,[]+-=/";
    char text[2] = {keys[rng_below(&monkey->rng, sizeof(keys) - 1)]};
    if (one_in(monkey, 12)) add_key(monkey, (uint32_t)"zzzaeukwlcd"[text[0] % 11], MODIFIER_CTRL);
    else add_text(monkey, text, one_in(monkey, 8) ? MODIFIER_SHIFT : 0);
}

static void press_shortcut(Monkey *monkey, uint32_t key)
{
    uint32_t modifiers =
        (key & KEY_SHIFT ? MODIFIER_SHIFT : 0) | (key & KEY_CTRL ? MODIFIER_CTRL : 0);
    key &= ~(KEY_SHIFT | KEY_CTRL);
    if (key == KEY_DIGITS) key = '0' + rng_below(&monkey->rng, one_in(monkey, 2) ? 4 : 10);
    if (key == KEY_LETTERS) key = 'a' + rng_below(&monkey->rng, 10);
    if (key < ' ' || key > '~' || modifiers & MODIFIER_CTRL) add_key(monkey, key, modifiers);
    else add_text(monkey, (char[]){(char)key, '\0'}, modifiers);
}

/* Presses one of the keys that the screen or the shell binds. Each is equally likely. */
static void press_binding(Monkey *monkey, const ScreenKind *screen)
{
    uint32_t chosen = KEY_NONE, count = 0;
    for (size_t table = 0; table < BINDING_TABLES; table++) {
        for (const Binding *row = screen->keys[table] ? screen->keys[table] : shell_keys;
             row->action; row++) {
            for (size_t i = 0; i < BINDING_KEYS && row->keys[i] != KEY_NONE; i++)
                if (one_in(monkey, ++count)) chosen = row->keys[i];
        }
        if (!screen->keys[table]) break;
    }
    press_shortcut(monkey, chosen);
}

/* Moves the keyboard focus to a button, and presses that. */
static void press_button(Monkey *monkey)
{
    uint32_t modifiers = one_in(monkey, 2) ? MODIFIER_SHIFT : 0;
    for (uint32_t i = rng_below(&monkey->rng, 6); i < 6; i++) add_key(monkey, KEY_F6, modifiers);
    add_key(monkey, KEY_RETURN, 0);
}

/* Opens a text field, types a line there, and usually presses Return. */
static void type_line(Monkey *monkey)
{
    static const char *const openers[] = {"t", "t", "y", "f", "/"};
    static const char *const lines[] = {"CLUSTER NODES",
                                        "cluster reset hard",
                                        "CLUSTER FAILOVER TAKEOVER",
                                        "cluster delslots 0 1 2",
                                        "cluster flushslots",
                                        "SET k \"a\\x00\\xff b\"",
                                        "get k",
                                        "BLPOP q 0",
                                        "subscribe x",
                                        "shutdown nosave",
                                        "c.n1:kill()",
                                        "c.n2:restart()",
                                        "node {}",
                                        "cluster { primaries = 3 }",
                                        "error('%s %n')",
                                        "\"`*_ %s \\",
                                        "\xC3\xA4\xE6\xBC\xA2\xF0\x9F\x99\x82 e\xCC\x81 \xD7\x90",
                                        "\xFF\x80\xC3"};
    const char *line = PICK(monkey, lines), *opener = PICK(monkey, openers);
    add_text(monkey, opener, 0);
    if (opener[0] == 'f') add_key(monkey, KEY_UP, 0); /* the fork dialog's last choice takes Lua */
    if (opener[0] == 'f') add_key(monkey, KEY_RETURN, 0);
    for (uint32_t i = one_in(monkey, 20) ? 60 : 1; i > 0; i--) add_text(monkey, line, 0);
    if (one_in(monkey, 4)) add_key(monkey, KEY_PASTE, 0);
    if (!one_in(monkey, 5)) add_key(monkey, KEY_RETURN, 0);
    if (one_in(monkey, 2)) add_key(monkey, KEY_ESCAPE, 0);
}

static const char *clipboard(Monkey *monkey)
{
    static const char *const texts[] = {"", "\n\n", "PING\r\n", "c.n1:restart()\n\twait '1s'\n",
                                        "\x1B[2J\xFF\x80"};
    return PICK(monkey, texts);
}

/* --- the mouse --- */

static float between(Monkey *monkey, float low, float size)
{
    return low + size * (float)rng_below(&monkey->rng, 10001) / 10000;
}

static Point somewhere(Monkey *monkey, const HitList *hits)
{
    Rect rect = {0, 0, (float)monkey->width / monkey->scale, (float)monkey->height / monkey->scale};
    if (hits && hits->items.count > 0 && !one_in(monkey, 3))
        rect = hits->items.items[rng_below(&monkey->rng, hits->items.count)].rect;
    return (Point){between(monkey, rect.x, rect.w), between(monkey, rect.y, rect.h)};
}

/* A key or a resize may come while the button is held, and a drag may leave the window. */
static void add_resize(Monkey *monkey);
static void click_or_drag(Monkey *monkey, const HitList *hits)
{
    static const uint32_t buttons[] = {BUTTON_LEFT, BUTTON_LEFT, BUTTON_LEFT, BUTTON_RIGHT,
                                       BUTTON_MIDDLE};
    Input input = {.kind = INPUT_MOUSE_MOVE, .at = somewhere(monkey, hits)};
    input.modifiers = one_in(monkey, 4) ? rng_below(&monkey->rng, 8) : 0;
    add(monkey, input);
    input.kind = INPUT_MOUSE_DOWN;
    input.button = PICK(monkey, buttons);
    input.clicks = 1 + one_in(monkey, 6);
    add(monkey, input);
    for (uint32_t moves = one_in(monkey, 3) ? 1 + rng_below(&monkey->rng, 3) : 0; moves > 0;
         moves--) {
        input.kind = INPUT_MOUSE_MOVE;
        input.is_drag = true;
        input.at = somewhere(monkey, one_in(monkey, 3) ? hits : NULL);
        if (one_in(monkey, 6))
            input.at = (Point){between(monkey, -3000, 9000), between(monkey, -3000, 9000)};
        add(monkey, input);
        if (one_in(monkey, 8)) press_key(monkey);
        if (one_in(monkey, 8)) press_character(monkey);
        if (one_in(monkey, 20)) add_resize(monkey);
    }
    input.kind = INPUT_MOUSE_UP;
    add(monkey, input);
}

/* Half of the points are near the right end, where the run is still being simulated. */
void monkey_plan_scrub(Monkey *monkey, Rect bar)
{
    Input input = {.button = BUTTON_LEFT, .clicks = 1};
    for (uint32_t i = 0, moves = 1 + rng_below(&monkey->rng, 3); i < moves; i++) {
        float width = one_in(monkey, 2) ? bar.w : bar.w / 4;
        input.kind = INPUT_MOUSE_MOVE;
        input.is_drag = i > 0;
        input.at = (Point){between(monkey, bar.x + bar.w - width, width), bar.y + bar.h / 2};
        add(monkey, input);
        input.kind = INPUT_MOUSE_DOWN;
        if (i == 0) add(monkey, input);
    }
    input.kind = INPUT_MOUSE_UP;
    add(monkey, input);
}

void monkey_plan_drag(Monkey *monkey, const Point *points, size_t count)
{
    Input input = {.kind = INPUT_MOUSE_MOVE, .button = BUTTON_LEFT, .clicks = 1, .at = points[0]};
    add(monkey, input);
    input.kind = INPUT_MOUSE_DOWN;
    add(monkey, input);
    input.kind = INPUT_MOUSE_MOVE;
    input.is_drag = true;
    for (size_t i = 1; i < count; i++) {
        input.at = points[i];
        add(monkey, input);
    }
    input.kind = INPUT_MOUSE_UP;
    add(monkey, input);
}

/* Tab opens the menu of the next node. Shift-Tab goes backwards, and so reaches the nodes that a scale-out adds. */
void monkey_plan_fault(Monkey *monkey)
{
    static const char *const keys[] = {"k", "k", "k", "r", "c", "c", "u", "p", "i"};
    uint32_t modifiers = one_in(monkey, 2) ? MODIFIER_SHIFT : 0;
    for (uint32_t i = rng_below(&monkey->rng, 4); i < 4; i++) add_key(monkey, KEY_TAB, modifiers);
    add_text(monkey, PICK(monkey, keys), 0);
    if (one_in(monkey, 6)) add_key(monkey, 'z', MODIFIER_CTRL);
}

static void turn_wheel(Monkey *monkey)
{
    static const float notches[] = {1, -1, 1, -1, 0.1f, -0.1f, 30, -30};
    Input input = {.kind = INPUT_WHEEL, .modifiers = rng_below(&monkey->rng, 4)};
    input.by = (Point){one_in(monkey, 4) ? PICK(monkey, notches) : 0, PICK(monkey, notches)};
    add(monkey, (Input){.kind = INPUT_MOUSE_MOVE, .at = somewhere(monkey, NULL)});
    for (uint32_t i = rng_below(&monkey->rng, 4); i < 4; i++) add(monkey, input);
}

/* --- the window --- */

static void add_resize(Monkey *monkey)
{
    add(monkey, (Input){.kind = INPUT_RESIZE});
}

/* A tiling window manager ignores the minimum size of a window. */
static void resize(Monkey *monkey)
{
    static const int usual[][2] = {{1920, 1080}, {1280, 720}, {1600, 900}, {640, 400}, {960, 540}};
    static const int extreme[] = {1, 2, 17, 100, 250, 400, 540, 899, 1599, 3840, 7680};
    static const float scales[] = {1, 1, 1, 1.25f, 1.5f, 2, 4};
    const int *size = PICK(monkey, usual);
    uint32_t way = rng_below(&monkey->rng, 4);
    monkey->width = way == 0   ? PICK(monkey, extreme)
                    : way == 1 ? 1 + (int)rng_below(&monkey->rng, 2200)
                               : size[0];
    monkey->height = way == 0   ? PICK(monkey, extreme)
                     : way == 1 ? 1 + (int)rng_below(&monkey->rng, 1300)
                                : size[1];
    monkey->scale = way == 3 ? 1 : PICK(monkey, scales);
}

static void plan(Monkey *monkey, const ScreenKind *screen, const HitList *hits)
{
    uint32_t draw = rng_below(&monkey->rng, 100);
    if (draw < 30) press_binding(monkey, screen);
    else if (draw < 35) press_character(monkey);
    else if (draw < 45) press_key(monkey);
    else if (draw < 47) press_button(monkey);
    else if (draw < 81) click_or_drag(monkey, hits);
    else if (draw < 84)
        add(monkey, (Input){.kind = INPUT_MOUSE_MOVE, .at = somewhere(monkey, hits)});
    else if (draw < 88) turn_wheel(monkey);
    else if (draw < 93) type_line(monkey);
    else if (draw < 98) add_resize(monkey);
    else add(monkey, (Input){.kind = one_in(monkey, 2) ? INPUT_LEAVE : INPUT_EXPOSE});
}

Input monkey_next(Monkey *monkey, const ScreenKind *screen, const HitList *hits)
{
    if (monkey->queue.count == 0) plan(monkey, screen, hits);
    Input input = monkey->queue.items[--monkey->queue.count];
    if (input.kind == INPUT_RESIZE) resize(monkey);
    if (input.key == KEY_PASTE) input.pasted = clipboard(monkey);
    if (input.kind == INPUT_LEAVE) monkey->at = (Point){-1, -1};
    if (input.kind == INPUT_MOUSE_MOVE) {
        input.by = (Point){input.at.x - monkey->at.x, input.at.y - monkey->at.y};
        monkey->at = input.at;
    }
    if (input.kind == INPUT_MOUSE_DOWN) {
        monkey->from = monkey->at;
        monkey->buttons = input.button;
    }
    if (input.kind == INPUT_MOUSE_UP) monkey->buttons = 0;
    input.at = monkey->at;
    input.from = monkey->from;
    input.buttons = monkey->buttons;
    if (monkey->is_logging)
        fprintf(stderr,
                "%s: input %d key %#x modifiers %u text \"%s\" at %.0f,%.0f in %dx%d at %.2f\n",
                screen->title, (int)input.kind, input.key, input.modifiers, input.text,
                (double)input.at.x, (double)input.at.y, monkey->width, monkey->height,
                (double)monkey->scale);
    return input;
}

bool monkey_is_drawable(const DrawList *list)
{
    int clips = 0;
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        Rect rect = item->rect;
        clips += (item->kind == DRAW_CLIP) - (item->kind == DRAW_UNCLIP);
        if (clips < 0) return false;
        if (!isfinite(rect.x + rect.y + rect.w + rect.h + item->radius + item->a0 + item->a1 +
                      item->size + item->cell + item->period))
            return false;
    }
    for (uint32_t i = 0; i < list->points.count; i++)
        if (!isfinite(list->points.items[i].x + list->points.items[i].y)) return false;
    return clips == 0;
}
