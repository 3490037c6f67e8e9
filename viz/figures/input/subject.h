/* subject.h -- A FigureSubject says what the figure beside the terminal concentrates on: the nodes and keys of a lab's
 * current goal, and the keys that the user has typed. All layouts for the terminal read it. */
#ifndef INPUT_SUBJECT_H
#define INPUT_SUBJECT_H

#include "viz/figures/input/input.h"

#define SUBJECT_KEYS_MAX  8U
#define SUBJECT_NODES_MAX 2U

typedef struct SubjectKey {
    FigureText name;
    uint16_t slot;
    bool is_pinned;  /* the key's slot is marked on the slot bar */
    bool is_earlier; /* neither the goal nor the last command names the key */
} SubjectKey;

typedef struct FigureSubject {
    uint64_t prepared,
        begun; /* the records at which the goal's preparation and the goal began; 0: no goal */
    bool is_met, names_keys, shows_votes, shows_members;
    HostId nodes[SUBJECT_NODES_MAX];   /* the first nodes that the goal's text names */
    SubjectKey keys[SUBJECT_KEYS_MAX]; /* sorted by slot */
    uint32_t node_count, key_count, pin_count;
} FigureSubject;

/* Finds the subject. Its keys are those of the goal and of the last command, and a few of earlier successful
 * commands. */
FigureSubject figure_subject(const FigureInput *input);

#endif
