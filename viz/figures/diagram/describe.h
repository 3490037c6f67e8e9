/* describe.h -- the text alternative of a still. */
#ifndef DIAGRAM_DESCRIBE_H
#define DIAGRAM_DESCRIBE_H

#include "viz/figures/diagram/vocabulary.h"

/* Appends what the still shows, as sentences in the order of painting. */
void diagram_describe(const Diagram *still, const Model *model, Text *out);

#endif
