/* screen.h -- An ExamScreen is the window of the exam "3 a.m.", in which a student on call inspects a broken cluster,
 * names the cause and repairs it (docs/howto/exam.md). It knows only what lua/classroom/exam reveals to a student.
 *
 * Each part of the screen is described as a Content, which the window draws (frame.c) and a page shows as HTML
 * (viz/web/exam.c). Nodes have no symbols here, because their hues would reveal which nodes form a shard. */
#ifndef SCREENS_EXAM_SCREEN_H
#define SCREENS_EXAM_SCREEN_H

#include "lua/classroom/exam/debriefing.h"
#include "lua/classroom/exam/record.h"
#include "lua/classroom/exam/session.h"
#include "viz/screens/exam/editor.h"
#include "viz/screens/surface/surface.h"

/* Every reply is delayed to a multiple of this time, because the simulator's computing time would otherwise reveal how
 * much is happening in the cluster. */
#define EXAM_REPLY_MS 500U

/* The student's actions. viz/web/player/exam.ts repeats the first values. */
enum {
    EXAM_SCREEN_LOOK = 1, /* inspects the selected node; argument: an ExamLook */
    EXAM_SCREEN_CAUSE,    /* submits the diagnosis; argument: the result of exam_screen_drafted */
    EXAM_SCREEN_TRY,
    EXAM_SCREEN_REPAIR, /* asks for confirmation */
    EXAM_SCREEN_CONFIRM,
    EXAM_SCREEN_CANCEL, /* declines to confirm the repair */
    EXAM_SCREEN_REPLAY,
    EXAM_SCREEN_NODE,   /* selects a node; argument: its host */
    EXAM_SCREEN_READ,   /* shows the node's earlier reply again, for free; argument: an ExamLook */
    EXAM_SCREEN_DRAFT,  /* selects the cause of the diagnosis */
    EXAM_SCREEN_BLAME,  /* selects the host of the diagnosis */
    EXAM_SCREEN_SCRIPT, /* gives the keyboard focus to the editor of the repair script */
    EXAM_SCREEN_NAME,   /* gives the keyboard focus to the field for the student's name */
    EXAM_SCREEN_TURN    /* shows a part from an item on; argument: item * EXAM_PART_COUNT + part */
};

typedef enum ExamPart {
    EXAM_PART_HEADER,
    EXAM_PART_ALARM,
    EXAM_PART_NODES,   /* the buttons that inspect a node */
    EXAM_PART_EARLIER, /* the buttons that show its earlier replies */
    EXAM_PART_SOURCE,  /* the title of the reply */
    EXAM_PART_REPLY,
    EXAM_PART_REPORTS, /* a summary of all replies */
    EXAM_PART_DIAGNOSIS,
    EXAM_PART_REPAIR,   /* the title of the editor */
    EXAM_PART_EXAMPLES, /* what the empty editor shows */
    EXAM_PART_PROBLEM,
    EXAM_PART_BUTTONS, /* those that try and apply the repair */
    EXAM_PART_RESULTS,
    EXAM_PART_SCORE,
    EXAM_PART_DEBRIEFING,
    EXAM_PART_COUNT
} ExamPart;

#define EXAM_SCREEN_WIDTH_MIN  1100 /* the least size at which all parts fit, in logical px */
#define EXAM_SCREEN_HEIGHT_MIN 680

typedef struct ExamScreen {
    Session session;
    Text record; /* the student's actions, one per line; this file is handed in */
    uint64_t attempt;
    EditLine name; /* the student's name while it is typed */
    bool types_name;
    uint32_t draft;  /* the cause that is selected but not yet submitted; EXAM_CAUSES if none */
    uint32_t blamed; /* the host that is selected with it; EXAM_HOSTS if none */
    Editor editor;
    uint32_t host;  /* the chosen node */
    ExamLook read;  /* the kind of query whose reply is shown; EXAM_LOOKS for the latest */
    bool types;     /* the editor of the repair script has the keyboard focus */
    bool asks;      /* the repair waits for the student's confirmation */
    char letter;    /* the letter key just pressed to select a cause, or 0; twice submits it */
    char typed[32]; /* what that key has typed, in case it turns out to begin a repair */
    Debriefing debriefing;
    bool is_debriefed;
    /* Asks the caller to replay the exam on the run screen; the caller resets it. */
    bool wants_replay;
    Error message; /* why the last action was refused, or "" */

    bool is_page; /* a browser shows the exam, so its texts name no keys */

    /* The window's frame. */
    float width, height;
    ThemeName theme;
    Surface surface;
    DrawList list;
    bool dirty;
    ExamPart turned; /* the part that is shown from item `first` on; EXAM_PART_COUNT if none */
    uint32_t first;
    Point origin; /* of the editor's text, in the layout */
    float letter_width;
} ExamScreen;

typedef struct ExamPartKind {
    const char *name; /* the ID of its element in a page */
    void (*describe)(const ExamScreen *desk, Content *content); /* call exam_screen_debrief first */
} ExamPartKind;

extern const ExamPartKind exam_parts[EXAM_PART_COUNT];

[[nodiscard]] bool exam_screen_open(ExamScreen *desk, uint64_t seed,
                                    Error *err); /* opens the first attempt */
[[nodiscard]] bool exam_screen_open_as(ExamScreen *desk, const ExamHeader *header, Error *err);
void exam_screen_close(ExamScreen *desk);
/* Executes a student's command (see session.h), such as "info n3". If refused, sets desk->message and returns false. */
bool exam_screen_do(ExamScreen *desk, const char *line);
/* Sets the student's name. Returns false and sets desk->message if the name is refused. */
bool exam_screen_set_name(ExamScreen *desk, const char *name);
/* Performs a click's or key's action. The caller must pad its duration (EXAM_REPLY_MS) to hide the computing time. */
void exam_screen_act(ExamScreen *desk, uint32_t action, int64_t argument);
void exam_screen_place_cursor(ExamScreen *desk, Point at);  /* moves the editor's cursor */
void exam_screen_paste(ExamScreen *desk, const char *text); /* pastes into the repair script */
void exam_screen_debrief(ExamScreen *desk); /* prepares the explanation shown after the exam */

void exam_screen_resize(ExamScreen *desk, float width, float height);
void exam_screen_frame(ExamScreen *desk, const TextMetrics *metrics);
void exam_screen_draw_night(const ExamScreen *desk, Diagram *page, Rect rect);

/* --- for the files of viz/screens/exam --- */

/* Returns the student's last query of kind `look` to a host (EXAM_LOOKS: of any kind); NULL if there was none. */
const SessionLook *exam_screen_last_look(const ExamScreen *desk, uint32_t host, ExamLook look);
bool exam_screen_asks_cause(const ExamScreen *desk); /* whether a diagnosis can be submitted */
uint32_t exam_screen_cause_count(const ExamScreen *desk);
/* Returns the diagnosis that is selected but not yet submitted; EXAM_CHOICES while it is incomplete. */
uint32_t exam_screen_drafted(const ExamScreen *desk);

#endif
