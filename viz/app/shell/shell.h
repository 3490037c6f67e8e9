/* shell.h -- A Shell holds the stack of screens of a window or page. The top screen is shown and gets the input, and
 * Esc leads to the one below it.
 *
 * A key and a click become the same thing, an action with an argument. The shell itself provides what every screen has:
 * the theme, the list of keys, a way back, and a keyboard focus for buttons. It does not use SDL. */
#ifndef SHELL_SHELL_H
#define SHELL_SHELL_H

#include "sim/base/error.h"
#include "viz/app/shell/bindings.h"
#include "viz/figures/diagram/diagram.h"
#include "viz/ui/hit.h"

#define SHELL_IDLE (-1) /* the result of ScreenKind.work if nothing is due before the next input */
#define FRAME_MS   16

/* The actions that the shell performs itself. A screen's own actions are lower numbers. */
typedef enum ShellAction {
    SHELL_BACK = 1000,
    SHELL_KEYS,
    SHELL_FOCUS,
    SHELL_THEME,
    SHELL_FULL_SCREEN,
    SHELL_BLANK,
    SHELL_QUIT
} ShellAction;

typedef struct Shell Shell;

/* The behaviour of one kind of screen. `self` is the state that was pushed with it. Each function may be NULL. */
typedef struct ScreenKind {
    const char *title;
    const Binding *keys[BINDING_TABLES]; /* the tables of its keys; ends with NULL */
    bool takes_files;
    bool is_overlay; /* it is drawn over the screen below it, as a menu is */
    /* For a screen that is read from close by, at scale 1: the least size that it needs, in logical px. */
    Point desk_size;
    /* The actions of clicks that the keyboard focus skips, because they have keys of their own or do nothing. */
    uint32_t unfocused[3];
    /* Draws the screen, and sets shell->drawn. An overlay appends to shell->drawn.list, and sets the hits. */
    void (*frame)(void *self, Shell *shell);
    /* Sees each event first, for typing, hovering and dragging. Returns true if it has used the event. */
    bool (*input)(void *self, Shell *shell, const Input *input);
    void (*act)(void *self, Shell *shell, Hit hit);
    /* Handles Esc. Returns true if it has closed a part of the screen, and false if the screen must be popped. */
    bool (*back)(void *self);
    /* Returns false, and warns the user, if closing the screen would lose unsaved work. */
    bool (*may_leave)(void *self);
    /* Works between frames, also while other screens lie above. Returns the ms until it is due again: FRAME_MS
     * for the next frame. */
    int (*work)(void *self, Shell *shell);
    void (*resume)(void *self, Shell *shell); /* the screen above it has been popped */
    void (*close)(void *self);
} ScreenKind;

typedef struct Screen {
    const ScreenKind *kind;
    void *self;
    bool *is_dirty; /* the screen's own flag that a frame is due; the shell clears it */
} Screen;

typedef struct Wall { /* the wall clock of the window or page */
    uint64_t (*milliseconds)(void *state);
    void *state;
    uint64_t last;     /* the clock's value when playback last advanced, in ms */
    bool stood;        /* playback was stopped then, so the time since does not count */
    uint32_t spare_ms; /* the wall time for background work that does not delay the next frame */
} Wall;

typedef struct ScreenFrame {
    DrawList *list;
    const HitList *hits; /* NULL if the screen handles the mouse itself */
    /* The left margin of the header, where the shell draws its way back. The button for the keys is at the right. */
    Rect margin;
} ScreenFrame;

struct Shell {
    ARRAY_OF(Screen) stack;
    ThemeName theme;
    float enlargement;   /* from --scale, as in Surface */
    bool is_still;       /* animations are off */
    bool hides_messages; /* the run screen shows no messages, timers or meters */
    Wall wall;
    uint64_t pass; /* counts the calls of shell_work */
    TextMetrics metrics;
    Rect window; /* in logical px */
    float scale; /* device px per logical px */
    bool
        has_buttons; /* the shell draws its own buttons, as in the window; not in exports and pages */
    ScreenFrame drawn;
    Diagram page; /* what the shell draws over a screen */
    HitList hits;
    Hit focus;    /* the button that Enter presses; its action is HIT_NONE if there is none */
    float wheel;  /* the fraction of a notch that a touchpad has left over */
    float fading; /* rises from 0 to 1 when the pointer rests in full screen */
    bool is_dirty, shows_keys, is_blank;

    /* Requests to the window, which resets them. */
    Text copied;
    bool has_copy_failed; /* set by the window, and reset by the screen that reports it */
    Text title;
    Text opened;   /* the absolute path of a file for the desktop to open */
    Error problem; /* to report on standard error */
    /* The input must seem to take a multiple of this time, so that its duration reveals nothing. */
    uint32_t reply_ms;
    bool is_heavy; /* simulating needs much time, so slow frames should be further apart */
    bool wants_full_screen, wants_quit;
};

/* These keys work on every screen. `quit_keys` has the plain Q, which screens with much typing leave out. */
extern const Binding shell_keys[], quit_keys[];

void shell_push(Shell *shell, const ScreenKind *kind, void *self, bool *is_dirty);
/* Closes the top screen, and resumes the one below it. */
void shell_pop(Shell *shell);
/* Closes all screens above the one with this state, and resumes it. */
void shell_return_to(Shell *shell, const void *self);
/* Takes the screens with this state off the stack, without closing them. With a `kind`, only those of that kind. */
void shell_remove(Shell *shell, const void *self, const ScreenKind *kind);
/* Returns the screen that is shown, apart from overlays. Its kind is NULL if the stack is empty. */
Screen shell_shown(const Shell *shell);
Screen shell_top(const Shell *shell);
/* Returns whether going back from the top screen would show another one. */
bool shell_leads_back(const Shell *shell);
bool shell_may_leave(Shell *shell); /* asks each screen */
void shell_deinit(Shell *shell);    /* closes all screens */

void shell_input(Shell *shell, const Input *input);
void shell_act(Shell *shell, Hit hit); /* acts like a click with this action */
/* Lets each screen work. Returns the ms until the next is due, or SHELL_IDLE. */
int shell_work(Shell *shell);
bool shell_is_dirty(const Shell *shell);
/* Draws the screen that is shown. The list is valid until the next call to the shell. */
const DrawList *shell_frame(Shell *shell);

/* The parts that the shell draws over a screen, in overlays.c. */
void shell_draw_overlays(Shell *shell, bool leads_back);
/* Appends a screen's keys as the rows of a Markdown table. */
void shell_append_keys(const Binding *const *tables, Text *out);

#endif
