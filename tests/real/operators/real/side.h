/* side.h -- A Side is the set of nodes on which redis-cli or valkey-cli plays a case (operators.h): real servers, or
 * virtual nodes behind the ports of `slotscope serve`. */
#ifndef REAL_OPERATORS_SIDE_H
#define REAL_OPERATORS_SIDE_H

#include "tests/real/operators/operators.h"
#include "tests/real/replies/compare.h"

typedef struct SideOptions {
    const char *profile;
    const char *program; /* the path of the slotscope program */
    uint16_t port;       /* of the first virtual node */
} SideOptions;

typedef struct Side {
    Real *reals[CASE_NODES_MAX];
    int serving; /* the process of `slotscope serve`; 0: none */
    CaseNames names;
    char folder[64]; /* for scratch files */
} Side;

/* These start empty nodes. On failure, they print an error and return false; call side_close in either case. */
bool side_open_real(Side *side, uint32_t nodes);
bool side_open_virtual(Side *side, uint32_t nodes, const SideOptions *options);
void side_close(Side *side);

#endif
