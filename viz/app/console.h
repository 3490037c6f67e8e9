/* console.h -- the redis-cli prompt of the Console tab. */
#ifndef APP_CONSOLE_H
#define APP_CONSOLE_H

#include "viz/panels/dock/console.h"
#include "viz/sdl/input.h"

typedef struct App App; /* viz/app/app.h */

/* A line said at a prompt. What is asked on one connection is told apart by that. */
typedef struct ConsoleCall {
    uint32_t call, conn;
    HostId host;
    uint32_t hand;      /* index in Source.by_hand */
    bool in_multi;      /* it was typed inside MULTI */
    bool is_second_try; /* of a line whose connection was found closed */
    ConsoleEnd end;
} ConsoleCall;

typedef struct ConsoleHost {
    uint32_t conn; /* 0: none yet, or closed */
    uint32_t hand; /* index in Source.by_hand of what made it */
    EditLine line;
    EditHistory history;
    uint64_t cleared;
} ConsoleHost;

typedef struct Console {
    ARRAY_OF(ConsoleHost *) hosts; /* by HostId; NULL: never looked at */
    ARRAY_OF(ConsoleCall) calls;   /* by number of the call */
    bool focus;
    bool is_asked; /* a line was given whose reply has not been shown yet */
    ConsoleUi ui;
} Console;

bool console_is_shown(const App *app);
bool console_has_focus(const App *app); /* keys and typed text go to the prompt */
void console_take_focus(App *app);
void console_drop_focus(App *app);
bool console_key(App *app, const Input *input); /* false: not a key of the prompt */
bool console_text(App *app, const char *chars); /* false: no prompt is open for it */
EditLine *console_line(App *app);               /* that takes text now; NULL: none does */
void console_click(App *app, Point at);
void console_scroll(App *app, int rows); /* > 0: back */
/* Before a frame: what is shown of it; while a reply is waited for also what follows from it. */
void console_frame(App *app);
void console_new_run(App *app); /* the run was done again, up to a moment */
void console_close(App *app);

bool console_edit_op(const Input *input, EditOp *op); /* what a key does in a line that is typed */

#endif
