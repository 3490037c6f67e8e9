/* script_panel.h -- A ScriptPanel is the side panel that shows the scenario of a run, with the user's actions.
 * viz/app/listing.h fills it. */
#ifndef RUN_SCRIPT_PANEL_H
#define RUN_SCRIPT_PANEL_H

#include "sim/base/text/text.h"
#include "viz/ui/edit.h"

typedef struct ScriptLine {
    uint32_t at, size; /* its bytes in ScriptPanel.text, without the line feed */
    SimTime time;      /* when it first acts; SIM_TIME_NEVER if that is unknown */
    uint32_t number;   /* its line in a file that is being edited; else 0 */
    bool is_action;    /* it comes from the user, not from the file */
    bool has_failed;   /* it has an error, or an expectation that failed */
} ScriptLine;

typedef struct ScriptPanel {
    Text text; /* a scenario that repeats the run */
    ARRAY_OF(ScriptLine) lines;
    uint32_t running; /* the line that runs at the moment that is shown, from 1; 0 if none */
    uint32_t top;     /* the first line of the last frame, from 1 */
    bool has_script;  /* false for a trace file */
    bool has_actions; /* the text is more than the script itself */
    bool can_save, can_edit;
    bool is_naming;     /* the user is typing the name of a file to save to */
    bool may_overwrite; /* the user has been told that this file exists */
    EditLine name;
    Text refused;           /* the latest version of the file, if that does not compile */
    Text saved;             /* the file that has this run, with all its actions; else empty */
    uint32_t saved_entries; /* the number of entries of those actions */
    Text notice;            /* the result of the last button, as plain text */
} ScriptPanel;

#endif
