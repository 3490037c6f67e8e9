/* keys.h -- keyboard, mouse and clipboard input for a run. */
#ifndef APP_KEYS_H
#define APP_KEYS_H

#include "viz/scene/scene.h"
#include "viz/sdl/input.h"

typedef struct App App; /* viz/app/app.h */

/* keys.c, mouse.c */
void app_input(App *app, const Input *input);
void keys_press(App *app, const Input *input);
void keys_type(App *app, const Input *input); /* text: for a field, or a key */
Input keys_typed(const Input *input);         /* the key that a text stands for */
bool keys_are_typing(const App *app);         /* the terminal or the event filter has the focus */
bool keys_edit_op(const Input *input, EditOp *op); /* what a key does in a line that is typed */
void mouse_input(App *app, const Input *input);
void mouse_look(App *app); /* before a frame: nodes move away from a mouse that stands still */
/* What a button or a row of the menu does: that of its key. */
void keys_click(App *app, uint32_t key);
void keys_show_tab(App *app, DockTab tab, bool over);
void keys_show_heat(App *app, int mode); /* HeatMode */

/* remark.c */
void remark_begin(App *app);
bool remark_key(App *app, const Input *input); /* false: nothing is being typed */
bool remark_text(App *app, const char *chars);

/* paste.c */
/* Text from the clipboard, for the line that is being typed. */
void app_paste(App *app, const char *text);

#endif
