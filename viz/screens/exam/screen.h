/* screen.h -- the exam "3 a.m." as a picture: the desk of somebody who is on duty (docs/howto/exam.md).
 *
 *   screen.c          what is done, and what is chosen
 *   facts.c    what is derived from the replies
 *   frame.c    the whole picture, and where its parts are
 *   nodes.c    the nodes, and what they have said
 *   diagnosis.c  the lists of causes and nodes
 *   repair.c   the script, tries, points
 *   debriefing.c    the card at the end
 *   paste.c    text from the clipboard
 *   timeline.c    the night as a line of time
 *
 * It knows what lua/classroom/exam tells a student, and nothing else. */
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
    EXAM_SCREEN_NODE = 1, /* argument: the host */
    EXAM_SCREEN_LOOK,     /* host times EXAM_LOOKS plus the look */
    EXAM_SCREEN_READ, /* an earlier reply of the chosen node again, which is free; argument: the look */
    EXAM_SCREEN_CAUSE,  /* submits the diagnosis; argument: the choice */
    EXAM_SCREEN_SCRIPT, /* the text: the keyboard writes there */
    EXAM_SCREEN_TRY,
    EXAM_SCREEN_REPAIR,
    EXAM_SCREEN_REPLAY,
    EXAM_SCREEN_DRAFT, /* marks a cause without submitting it */
    EXAM_SCREEN_NAME   /* the keyboard writes the name */
};

#define EXAM_SCREEN_WIDTH_MIN  1100 /* logical px in which every part has room */
#define EXAM_SCREEN_HEIGHT_MIN 680

typedef struct ExamScreen {
    Session session;
    Text record; /* what was done, as lines: the file that is handed in */
    uint64_t attempt;
    EditLine name; /* while it is typed */
    bool types_name;
    uint32_t draft; /* the marked cause; EXAM_CAUSES: none */
    Editor editor;
    uint32_t host; /* the chosen node */
    ExamLook read; /* which of its replies is shown; EXAM_LOOKS: the last one */
    bool types;    /* the keyboard belongs to the script */
    bool asks;     /* whether it shall really be done */
    char letter;   /* of the cause whose key was pressed once; 0: none */
    Debriefing debriefing;
    bool is_debriefed;
    bool wants_replay; /* the caller shows the night in the dashboard, and resets this */
    Error message;     /* why the last wish was not possible; "" */

    float width, height;
    bool small; /* the compact layout */
    ThemeName theme;
    Point mouse;
    DrawList list;
    HitList hits;
    bool dirty;

    /* frame.c: where things are */
    Rect nodes, matrix, reply, causes, script, lines, points, night;
} ExamScreen;

bool exam_screen_open(ExamScreen *desk, uint64_t seed, Error *err); /* a first attempt */
bool exam_screen_open_as(ExamScreen *desk, const ExamHeader *header, Error *err);
void exam_screen_close(ExamScreen *desk);
/* A line as in session.h: "info n3". False and desk->message when it is not possible. */
bool exam_screen_do(ExamScreen *desk, const char *line);
bool exam_screen_set_name(ExamScreen *desk, const char *name); /* fails in the same way */
/* The action of a click or a key. The caller waits until every answer has taken the same time. */
void exam_screen_act(ExamScreen *desk, uint32_t action, int64_t argument);
void exam_screen_choose(ExamScreen *desk, uint32_t host);
void exam_screen_look(ExamScreen *desk, ExamLook look);     /* at the chosen node */
void exam_screen_place_cursor(ExamScreen *desk, Point at);  /* in the script */
void exam_screen_paste(ExamScreen *desk, const char *text); /* into the script */
void exam_screen_debrief(ExamScreen *desk); /* fills `debriefing` once the exam is over */

void exam_screen_resize(ExamScreen *desk, float width, float height);
void exam_screen_frame(ExamScreen *desk, const TextMetrics *metrics);

/* --- for the files of viz/screens/exam --- */

/* The last look at a host, of one kind or (EXAM_LOOKS) of any; NULL: there was none. */
const SessionLook *exam_screen_last_look(const ExamScreen *desk, uint32_t host, ExamLook look);
void exam_screen_draw_nodes(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_matrix(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_reply(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_causes(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_debriefing(const ExamScreen *desk, const Ui *ui);
bool exam_screen_has_advice(
    const ExamScreen *desk); /* the debriefing takes the place of the replies */
void exam_screen_draw_script(ExamScreen *desk, const Ui *ui); /* finds out where its lines are */
void exam_screen_draw_points(const ExamScreen *desk, const Ui *ui);
void exam_screen_draw_night(const ExamScreen *desk, const Ui *ui);

#endif
