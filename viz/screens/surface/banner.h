/* banner.h -- A Banner reports a problem, such as an error of the script, over the figure of a screen. */
#ifndef SURFACE_BANNER_H
#define SURFACE_BANNER_H

#include "sim/base/error.h"
#include "viz/figures/diagram/diagram.h"

/* Its texts are plain, without markup. */
typedef struct Banner {
    Error title; /* "" if there is no problem */
    Error detail;
    char line[OBJECT_TEXT_SIZE * 2]; /* the line of the script that the title names, or "" */
    SimTime moment;                  /* a click goes to this time of the run; 0 for none */
    bool can_close;
    bool is_overdue; /* it says that the script has not ended yet */
    bool is_neutral; /* it gives results, and not a problem */
} Banner;

#endif
