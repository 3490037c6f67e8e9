/* menu_input.h -- This module opens a menu over a lesson or the run screen, and handles its keys and clicks. The clock
 * stands still while a menu is open, unless real clients are served. */
#ifndef APP_MENU_INPUT_H
#define APP_MENU_INPUT_H

#include "viz/app/shell/shell.h"
#include "viz/screens/run/menu.h"

typedef struct App App;

extern const ScreenKind menu_screen_kind;

void menu_open(App *app, MenuKind kind); /* a host's menu is that of the selected host */
void menu_open_host(App *app, HostId host);
void menu_close(App *app);
bool menu_is_open(const App *app);
/* Returns the next or previous host of the figure after the selected one; HOST_NONE if the figure has none. */
HostId menu_next_host(App *app, int direction);

#endif
