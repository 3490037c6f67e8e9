/* bindings.h -- A Binding maps keys to an action of a screen. The same tables handle the keys, fill the list that F1
 * shows, and generate docs/reference/keys.md, so that these three cannot differ. */
#ifndef SHELL_BINDINGS_H
#define SHELL_BINDINGS_H

#include "sim/base/text/text.h"
#include "viz/sdl/input.h"
#include "viz/ui/edit.h"

/* These two flags can be added to a key. A binding without KEY_SHIFT also matches while Shift is held. */
#define KEY_CTRL  (1U << 24)
#define KEY_SHIFT (1U << 25)
/* Stands for the keys 1 to 9 and 0. The action's argument is then the digit, or 10 for the key 0. */
#define KEY_DIGITS ((uint32_t)KEY_PASTE + 1)
/* Stands for the keys A to J. The argument is then 0 for A. */
#define KEY_LETTERS ((uint32_t)KEY_PASTE + 2)

#define BINDING_KEYS   4U
#define BINDING_TABLES 7U

/* A table of bindings ends with a row whose action is 0. */
typedef struct Binding {
    uint32_t keys[BINDING_KEYS];
    uint32_t action;
    int32_t argument;
    const char *help;
} Binding;

/* Returns the shortcut that a key or text event stands for, with its flags; KEY_NONE for any other event. */
uint32_t binding_key(const Input *input);
/* Finds the binding of a shortcut in a list of tables that ends with NULL. Returns false if it has none. */
bool binding_find(const Binding *const *tables, uint32_t key, Binding *found);
/* Appends the names of a binding's keys, such as "Right, PgDn" or "Ctrl+Z". */
void binding_append_keys(const Binding *binding, Text *out);

/* Maps a key to an operation on a line of text, as in a shell. Returns false if the key edits nothing. */
bool keys_edit_op(const Input *input, EditOp *op);

#endif
