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
    bool is_pinned;  /* the key's slot is marked on the bar that shows all slots */
    bool is_earlier; /* neither the lab's goal nor the last typed command names the key */
} SubjectKey;

typedef struct FigureSubject {
    uint64_t prepared,
        begun; /* the records at which a lab goal's setup and the goal itself began; 0: no goal */
    bool is_met, names_keys, shows_votes, shows_members;
    HostId nodes[SUBJECT_NODES_MAX];   /* the first nodes that the text of the lab's goal names */
    SubjectKey keys[SUBJECT_KEYS_MAX]; /* sorted by slot */
    uint32_t node_count, key_count, pin_count;
} FigureSubject;

/* Finds the nodes and keys on which the figure beside the terminal concentrates. The keys are those of the lab's goal
 * and of the last typed command, and a few from earlier successful commands. */
FigureSubject figure_subject(const FigureInput *input);

#endif
