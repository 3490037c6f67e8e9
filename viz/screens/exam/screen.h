/* screen.h -- An ExamScreen is the window of the exam "3 a.m.", in which a student on call inspects a broken cluster,
 * names the cause and repairs it (docs/howto/exam.md). It knows only what lua/classroom/exam reveals to a student.
 *
 * Nodes have no hues here, because those would reveal which nodes form a shard. */
#ifndef SCREENS_EXAM_SCREEN_H
#define SCREENS_EXAM_SCREEN_H

#include "lua/classroom/exam/debriefing.h"
#include "lua/classroom/exam/record.h"
#include "lua/classroom/exam/session.h"
#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/screens/exam/editor.h"
#include "viz/ui/ui.h"

enum {
    EXAM_SCREEN_NODE = 1, /* selects a node; argument: its host */
    EXAM_SCREEN_LOOK,     /* runs a query on a node; argument: host * EXAM_LOOKS + kind of query */
    /* Shows a node's earlier reply again, without costing points; argument: the kind of query (an ExamLook). */
    EXAM_SCREEN_READ,
    EXAM_SCREEN_CAUSE,  /* submits the diagnosis; argument: cause * exam_hosts_per_cause + host */
    EXAM_SCREEN_SCRIPT, /* gives the keyboard focus to the editor of the repair script */
    EXAM_SCREEN_TRY,
    EXAM_SCREEN_REPAIR,
    EXAM_SCREEN_REPLAY,
    EXAM_SCREEN_DRAFT, /* selects a cause without submitting it */
    EXAM_SCREEN_NAME   /* gives the keyboard focus to the field for the student's name */
};

#define EXAM_SCREEN_WIDTH_MIN  1100 /* the least size at which all parts fit, in logical px */
#define EXAM_SCREEN_HEIGHT_MIN 680

typedef struct ExamScreen {
    Session session;
    Text record; /* the student's actions, one per line; this file is handed in */
    uint64_t attempt;
    EditLine name; /* the student's name while it is typed */
    bool types_name;
    uint32_t draft; /* the cause that is selected but not yet submitted; EXAM_CAUSES if none */
    Editor editor;
    uint32_t host; /* the chosen node */
    ExamLook read; /* the kind of query whose reply is shown; EXAM_LOOKS for the latest */
    bool types;    /* the editor of the repair script has the keyboard focus */
    bool asks;     /* the repair waits for the student's confirmation */
    char letter;   /* the letter key just pressed to select a cause, or 0; twice submits it */
    Debriefing debriefing;
    bool is_debriefed;
    /* Asks the caller to replay the exam on the run screen; the caller resets it. */
    bool wants_replay;
    Error message; /* why the last action was refused, or "" */

    float width, height;
    bool small; /* the window is small, so the compact layout is used */
    ThemeName theme;
    Point mouse;
    DrawList list;
    HitList hits;
    bool dirty;

    /* The rectangles of the screen's parts. */
    Rect nodes, matrix, reply, causes, script, lines, points, night;
} ExamScreen;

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
void exam_screen_choose(ExamScreen *desk, uint32_t host);
void exam_screen_look(ExamScreen *desk, ExamLook look);     /* inspects the chosen node */
void exam_screen_place_cursor(ExamScreen *desk, Point at);  /* moves the editor's cursor */
void exam_screen_paste(ExamScreen *desk, const char *text); /* pastes into the repair script */
void exam_screen_debrief(ExamScreen *desk); /* prepares the explanation shown after the exam */

void exam_screen_resize(ExamScreen *desk, float width, float height);
void exam_screen_frame(ExamScreen *desk, const TextMetrics *metrics);

/* --- for the files of viz/screens/exam --- */

/* Returns the student's last query of kind `look` to a host (EXAM_LOOKS: of any kind); NULL if there was none. */
const SessionLook *exam_screen_last_look(const ExamScreen *desk, uint32_t host, ExamLook look);
void exam_screen_draw_nodes(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_matrix(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_reply(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_causes(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_debriefing(const ExamScreen *desk, const Ui *ui);
/* Returns true if the debriefing replaces the nodes' replies: if it has advice, and always under EXAM_RULES_2. */
bool exam_screen_has_advice(const ExamScreen *desk);
void exam_screen_draw_script(ExamScreen *desk, const Ui *ui); /* also sets desk->lines */
void exam_screen_draw_points(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_night(const ExamScreen *desk, const Ui *ui);

#endif
