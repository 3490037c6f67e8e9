/* procedure.h -- an operation in steps as all rooms show it: which one, its sentences, whose shard has
 * a hue.
 *
 * The shard under way has its hue on the stage, in the map and on the timeline; all others are grey.
 * Rail and boxes stand on the stage (stage/steps.c), the whole plan on the card (operation_card.c). */
#ifndef SCENE_PROCEDURE_H
#define SCENE_PROCEDURE_H

#include "viz/scene/scene.h"
#include "viz/ui/ui.h"

#define PROCEDURE_STAYS ((SimSpan)10 * SIM_SEC) /* after all is done; a broken one stays longer */

/* The one that is told of now, whoever looks at it; NULL: none. */
const ProcedureModel *procedure_now(const Model *model);
/* The same, if the stage shows it: not to a node or client, which know nothing of it. */
const ProcedureModel *procedure_shown(const Model *model, const UiState *ui);
/* The shards of the step under way, at most two; returns how many. */
uint32_t procedure_shards(const Model *model, uint16_t shards[2]);

/* "Rolling restart of 30 nodes" */
void procedure_title(const Model *model, Text *out);
/* "shard D, 4 of 10; a replica takes over before its primary restarts" */
void procedure_facts(const Model *model, Text *out);
/* "n14 takes over", "from n4": what a step is; what it does now, or did. The second may be "". */
void procedure_step_words(const Model *model, uint32_t step, Text *first, Text *second);
/* The same in one sentence, names of nodes in *bold*: "*n14* takes over from *n4*" */
void procedure_sentence(const Model *model, uint32_t step, Text *out);
/* What the step under way waits for, names in bold; "" nothing. And why it is over: what was in the way. */
StepWait procedure_waits(const Model *model, Text *out);
void procedure_why(const Model *model, Text *out);

bool procedure_restarts(const ProcedureModel *procedure); /* nodes, shard by shard */
/* The whole plan counts these steps: nodes that restart, or every step when none does. */
bool procedure_counts(const ProcedureModel *procedure, uint32_t step);
typedef struct ProcedureCount {
    uint32_t done, all;
} ProcedureCount;
ProcedureCount procedure_count(const ProcedureModel *procedure);

/* What the buttons do (viz/app/procedure.c). Each says what it does now. */
typedef enum ProcedureAct {
    PROCEDURE_STOP,  /* after this step */
    PROCEDURE_GO,    /* on, after a stop */
    PROCEDURE_KILL,  /* the script itself */
    PROCEDURE_AGAIN, /* another one goes on where a killed one was */
    PROCEDURE_KILL_NODE,
    PROCEDURE_START_NODE
} ProcedureAct;
typedef struct ProcedureButton {
    ProcedureAct act;
    HostId host;
    char title[40];
} ProcedureButton;
#define PROCEDURE_BUTTONS 3u
uint32_t procedure_buttons(const Model *model, const UiState *ui, const Layout *layout,
                           ProcedureButton out[PROCEDURE_BUTTONS]);
/* It was told to stop, and waits for somebody to let it go on. */
bool procedure_stands(const Model *model);
/* operation_card.c. The whole plan is on the card, at its right when the script speaks, too: where; false:
 * it is not there, since a question is, or words. */
bool procedure_card_rect(const Model *model, const UiState *ui, const Layout *layout, Rect *rect);
void procedure_draw_card(const Ui *draw, const Model *model, const UiState *ui,
                         const Layout *layout, Rect rect);

#endif
