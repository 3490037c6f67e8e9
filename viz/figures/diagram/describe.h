/* describe.h -- This module describes a still picture of a figure in sentences. Browsers present them as the text
 * alternative of the figure. */
#ifndef DIAGRAM_DESCRIBE_H
#define DIAGRAM_DESCRIBE_H

#include "viz/figures/diagram/vocabulary.h"

/* Appends what a still picture of a figure shows, as sentences in the order of painting. */
void diagram_describe(const Diagram *still, const Model *model, Text *out);

#endif
