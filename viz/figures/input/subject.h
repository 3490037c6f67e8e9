/* subject.h -- what the figure beside the terminal is about: the goal of a lab, and the keys that were typed. */
#ifndef INPUT_SUBJECT_H
#define INPUT_SUBJECT_H

#include "viz/figures/input/input.h"

#define SUBJECT_KEYS_MAX  8U
#define SUBJECT_NODES_MAX 2U

typedef struct SubjectKey {
    FigureText name;
    uint16_t slot;
    bool is_pinned;  /* its slot is marked on the bar */
    bool is_earlier; /* neither the goal nor the last command names it */
} SubjectKey;

typedef struct FigureSubject {
    uint64_t prepared,
        begun; /* the records at which the goal's preparation and the goal began; 0: no goal */
    bool is_met, names_keys, shows_votes, shows_members;
    HostId nodes[SUBJECT_NODES_MAX];   /* the first ones that the task names */
    SubjectKey keys[SUBJECT_KEYS_MAX]; /* by slot */
    uint32_t node_count, key_count, pin_count;
} FigureSubject;

/* The keys are those of the goal and of its last command, and a few of earlier commands that succeeded. */
FigureSubject figure_subject(const FigureInput *input);

#endif
