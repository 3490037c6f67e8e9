/* keys.h -- These functions dispatch keyboard, mouse and clipboard input for a run. They take Input events rather than
 * SDL events, so that the window, the browser and tests share them. */
#ifndef APP_KEYS_H
#define APP_KEYS_H

#include "viz/scene/scene.h"
#include "viz/sdl/input.h"

typedef struct App App; /* the state of the view for one run (app.h) */

/* Passes an input event to the terminal, the lesson or the dashboard, whichever is active. */
void app_input(App *app, const Input *input);
void keys_press(App *app, const Input *input);
void keys_type(App *app, const Input *input); /* handles typed text, in a field or as a shortcut */
Input keys_typed(const Input *input); /* converts a text event to the equivalent key event */
bool keys_are_typing(const App *app); /* the terminal or the event filter has the focus */
bool keys_edit_op(const Input *input, EditOp *op); /* maps a key to a line-editing operation */
void mouse_input(App *app, const Input *input);
void mouse_look(App *app); /* clears the hover if its node is no longer under the pointer */
/* Handles a click on a button or menu row by acting as if its shortcut `key` had been pressed. */
void keys_click(App *app, uint32_t key);
void keys_show_tab(App *app, DockTab tab, bool over);
void keys_show_heat(App *app, int mode); /* sets what the slot map shows: a HeatMode */

/* Opens the input line in which the user types a remark about the moment that is shown. */
void remark_begin(App *app);
bool remark_key(App *app, const Input *input); /* false if no remark is being typed */
bool remark_text(App *app, const char *chars);

/* Inserts text from the clipboard into the input line that has the focus. */
void app_paste(App *app, const char *text);

#endif
