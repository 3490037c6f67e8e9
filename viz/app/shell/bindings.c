/* bindings.c -- converts key events to shortcuts, and names them; see bindings.h. */
#include "viz/app/shell/bindings.h"

#include "sim/base/array.h"

#include <ctype.h>

static bool is_digit(uint32_t key)
{
    return key >= '0' && key <= '9';
}

/* A shortcut is the character that was typed, because Shift or AltGr may be needed for it on some keyboards. The
 * position of the key counts instead on the numeric keypad, and on a keyboard without Latin letters. */
static uint32_t typed_key(const Input *input)
{
    uint32_t typed = (unsigned char)input->text[0];
    uint32_t shift = input->modifiers & MODIFIER_SHIFT ? KEY_SHIFT : 0;
    if (input->is_positional) return input->key | shift;
    if (typed >= 0x80 || input->text[1] != '\0') return KEY_NONE;
    return isalpha((int)typed) ? (uint32_t)tolower((int)typed) | shift : typed;
}

uint32_t binding_key(const Input *input)
{
    if (input->kind == INPUT_TEXT) return typed_key(input);
    if (input->kind != INPUT_KEY || input->key == KEY_NONE) return KEY_NONE;
    return input->key | (input->modifiers & MODIFIER_CTRL ? KEY_CTRL : 0) |
           (input->modifiers & MODIFIER_SHIFT ? KEY_SHIFT : 0);
}

static bool find_exactly(const Binding *const *tables, uint32_t key, Binding *found)
{
    for (; *tables; tables++) {
        for (const Binding *row = *tables; row->action; row++) {
            bool is_number = row->keys[0] == KEY_DIGITS && is_digit(key);
            bool is_letter = row->keys[0] == KEY_LETTERS && key >= 'a' && key <= 'j';
            bool matches = is_number || is_letter;
            for (uint32_t i = 0; i < BINDING_KEYS; i++) matches |= row->keys[i] == key;
            if (!matches) continue;
            *found = *row;
            if (is_number) found->argument = key == '0' ? 10 : (int32_t)(key - '0');
            if (is_letter) found->argument = (int32_t)(key - 'a');
            return true;
        }
    }
    return false;
}

bool binding_find(const Binding *const *tables, uint32_t key, Binding *found)
{
    return key != KEY_NONE &&
           (find_exactly(tables, key, found) || find_exactly(tables, key & ~KEY_SHIFT, found));
}

static void append_key(uint32_t key, Text *out)
{
    static const char *const names[] = {"Tab",  "Backspace", "Delete", "Left", "Right", "Up",
                                        "Down", "Home",      "End",    "PgUp", "PgDn"};
    text_append(out, "%s%s", key & KEY_CTRL ? "Ctrl+" : "", key & KEY_SHIFT ? "Shift+" : "");
    key &= ~(KEY_CTRL | KEY_SHIFT);
    if (key == KEY_DIGITS) text_append(out, "1 to 9, 0");
    else if (key == KEY_LETTERS) text_append(out, "A to J");
    else if (key >= KEY_F1) text_append(out, "F%u", key - KEY_F1 + 1);
    else if (key >= KEY_TAB) text_append(out, "%s", names[key - KEY_TAB]);
    else if (key == KEY_RETURN || key == KEY_ESCAPE)
        text_append(out, key == KEY_RETURN ? "Enter" : "Esc");
    else if (key == ' ' || key == '.') text_append(out, key == ' ' ? "Space" : "full stop");
    else text_append(out, "%c", toupper((unsigned char)key));
}

void binding_append_keys(const Binding *binding, Text *out)
{
    for (uint32_t i = 0; i < BINDING_KEYS && binding->keys[i] != KEY_NONE; i++) {
        if (i > 0) text_append(out, ", ");
        append_key(binding->keys[i], out);
    }
}

bool keys_edit_op(const Input *input, EditOp *op)
{
    static const struct {
        uint32_t key, modifiers;
        EditOp op;
    } rows[] = {
        {KEY_LEFT, 0, EDIT_LEFT},
        {KEY_RIGHT, 0, EDIT_RIGHT},
        {KEY_HOME, 0, EDIT_START},
        {KEY_END, 0, EDIT_END},
        {KEY_BACKSPACE, 0, EDIT_CUT_BEFORE},
        {KEY_DELETE, 0, EDIT_CUT_AFTER},
        {'b', MODIFIER_CTRL, EDIT_LEFT},
        {'f', MODIFIER_CTRL, EDIT_RIGHT},
        {'a', MODIFIER_CTRL, EDIT_START},
        {'e', MODIFIER_CTRL, EDIT_END},
        {'h', MODIFIER_CTRL, EDIT_CUT_BEFORE},
        {'d', MODIFIER_CTRL, EDIT_CUT_AFTER},
        {'w', MODIFIER_CTRL, EDIT_CUT_WORD},
        {'u', MODIFIER_CTRL, EDIT_CUT_TO_START},
        {'k', MODIFIER_CTRL, EDIT_CUT_TO_END},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (rows[i].key != input->key) continue;
        if (rows[i].modifiers != (input->modifiers & MODIFIER_CTRL)) continue;
        *op = rows[i].op;
        return true;
    }
    return false;
}
