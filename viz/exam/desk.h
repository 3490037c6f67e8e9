/* desk.h -- the exam "3 a.m." as a picture: the desk of somebody who is on duty (docs/howto/exam.md).
 *
 *   desk.c          what is done, and what is chosen
 *   desk_frame.c    the whole picture, and where its parts are
 *   desk_nodes.c    the nodes, what they have said, and what is broken
 *   desk_repair.c   the script, tries, points
 *   desk_paste.c    text from the clipboard
 *   desk_night.c    the night as a line of time
 *
 * It knows what lua/exam tells a student, and nothing else. */
#ifndef EXAM_DESK_H
#define EXAM_DESK_H

#include "lua/exam/session.h"
#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/exam/editor.h"
#include "viz/ui/ui.h"

enum {
    DESK_NODE = 1, /* argument: the host */
    DESK_LOOK,     /* host times EXAM_LOOKS plus the look */
    DESK_READ, /* an earlier reply of the chosen node again, which is free; argument: the look */
    DESK_CAUSE,
    DESK_SCRIPT, /* the text: the keyboard writes there */
    DESK_TRY,
    DESK_REPAIR
};

#define DESK_WIDTH_MIN  1100 /* logical px in which every part has room */
#define DESK_HEIGHT_MIN 680

typedef struct Desk {
    Session session;
    Text record; /* what was done, as lines: the file that is handed in */
    Editor editor;
    uint32_t host; /* the chosen node */
    ExamLook read; /* which of its replies is shown; EXAM_LOOKS: the last one */
    bool types;    /* the keyboard belongs to the script */
    bool asks;     /* whether it shall really be done */
    Error message; /* why the last wish was not possible; "" */

    float width, height;
    bool small; /* no room for the matrix */
    ThemeName theme;
    Point mouse;
    DrawList list;
    HitList hits;
    bool dirty;

    /* desk_frame.c: where things are */
    Rect nodes, matrix, reply, causes, script, lines, points, night;
} Desk;

bool desk_open(Desk *desk, uint64_t seed, Error *err);
void desk_close(Desk *desk);
/* A line as in session.h: "info n3". False and desk->message when it is not possible. */
bool desk_do(Desk *desk, const char *line);
/* The action of a click or a key. The caller waits until every answer has taken the same time. */
void desk_act(Desk *desk, uint32_t action, int64_t argument);
void desk_choose(Desk *desk, uint32_t host);
void desk_look(Desk *desk, ExamLook look);     /* at the chosen node */
void desk_place_cursor(Desk *desk, Point at);  /* in the script */
void desk_paste(Desk *desk, const char *text); /* into the script */

void desk_resize(Desk *desk, float width, float height);
void desk_frame(Desk *desk, const TextMetrics *metrics);

/* --- for the files of viz/exam --- */

/* The last look at a host, of one kind or (EXAM_LOOKS) of any; NULL: there was none. */
const SessionLook *desk_last_look(const Desk *desk, uint32_t host, ExamLook look);
void desk_draw_nodes(const Desk *desk, const Ui *ui);
void desk_draw_matrix(const Desk *desk, const Ui *ui);
void desk_draw_reply(const Desk *desk, const Ui *ui);
void desk_draw_causes(const Desk *desk, const Ui *ui);
void desk_draw_script(Desk *desk, const Ui *ui); /* finds out where its lines are */
void desk_draw_points(const Desk *desk, const Ui *ui);
void desk_draw_night(const Desk *desk, const Ui *ui);

#endif
