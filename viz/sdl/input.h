/* input.h -- An Input is one keyboard, mouse or window event. It has no SDL types, so the code that handles input does
 * not depend on SDL. window.h produces the events. Positions are logical px. */
#ifndef SDL_INPUT_H
#define SDL_INPUT_H

#include "viz/draw/draw.h"

typedef enum InputKind {
    INPUT_NOTHING, /* no event arrived before the timeout */
    INPUT_QUIT,
    INPUT_KEY, /* a key that types no text was pressed or repeated; see Input.key and Input.modifiers */
    INPUT_TEXT, /* a key (Input.key) typed UTF-8 text (Input.text) */
    INPUT_MOUSE_MOVE, /* the mouse moved by Input.by to Input.at; it is a drag if Input.buttons is not 0 */
    INPUT_MOUSE_DOWN, /* a mouse button (Input.button) was pressed; Input.clicks is 2 for a double click */
    INPUT_MOUSE_UP, /* Input.button was released; Input.is_drag is set if the mouse moved over 4 px meanwhile */
    INPUT_WHEEL,  /* the wheel turned by Input.by notches; y > 0 is away from the user */
    INPUT_RESIZE, /* the window has another size or scale */
    INPUT_EXPOSE, /* the window is visible again, and must be presented again */
    INPUT_LEAVE,  /* the mouse left the window */
    INPUT_DROP    /* a file was dropped on the window; window_dropped_file returns its path */
} InputKind;

/* The keys that have no character. Any other key is identified by its character without Shift, such as 'k' or '='. */
typedef enum InputKey {
    KEY_NONE = 0,
    KEY_RETURN = 13,
    KEY_ESCAPE = 27,
    KEY_FIRST = 0x110000, /* above all Unicode code points, so that no key equals a character */
    KEY_TAB,
    KEY_BACKSPACE,
    KEY_DELETE,
    KEY_LEFT,
    KEY_RIGHT,
    KEY_UP,
    KEY_DOWN,
    KEY_HOME,
    KEY_END,
    KEY_PAGE_UP,
    KEY_PAGE_DOWN,
    KEY_F1,
    KEY_F2,
    KEY_F3,
    KEY_F4,
    KEY_F5,
    KEY_F6,
    KEY_F7,
    KEY_F8,
    KEY_F9,
    KEY_F10,
    KEY_F11,
    KEY_F12,
    KEY_PASTE /* Ctrl+V or Shift+Insert */
} InputKey;

enum { MODIFIER_SHIFT = 1, MODIFIER_CTRL = 2, MODIFIER_ALT = 4 };
enum { BUTTON_LEFT = 1, BUTTON_MIDDLE = 2, BUTTON_RIGHT = 4 };

typedef struct Input {
    InputKind kind;
    uint32_t key;       /* InputKey or a character */
    uint32_t modifiers; /* the MODIFIER_* that are held; set for every kind */
    uint32_t button;    /* BUTTON_* that went down or up */
    uint32_t buttons;   /* the BUTTON_* that are held after the event */
    uint32_t clicks;    /* 1 for a single click, 2 for a double click */
    bool is_signal;     /* INPUT_QUIT comes from a signal, so the user cannot be asked */
    bool is_repeat;     /* the key is held down */
    /* For INPUT_TEXT: the shortcut is `key`, not the text. This holds on the numeric keypad, and for the letter keys of
     * a keyboard without Latin letters. */
    bool is_positional;
    bool is_drag;
    Point at; /* the mouse position; set for every kind */
    Point by; /* the mouse movement, or the wheel's notches */
    int notches; /* for INPUT_WHEEL: the whole notches in by.y and in earlier fractions; set by the shell */
    Point from;         /* the mouse position when the held (or just released) button was pressed */
    const char *pasted; /* for KEY_PASTE: the clipboard's text; for INPUT_DROP: the path */
    char text[32];      /* NUL-terminated */
} Input;

#endif
