/* render.h -- pictures without a display. An int result is an exit status. */
#ifndef APP_RENDER_H
#define APP_RENDER_H

#include "viz/app/options.h"

/* render.c */
float render_scale(const Options *options);         /* --scale, or the one that suits the size */
int render_beats(App *app, const Options *options); /* the lesson is shown already */
int render_pictures(App *app, const Options *options);
int render_overview(const Options *options);
int render_exam(const Options *options);
int render_futures(App *app, const Options *options);

/* plot.c */
int plot_pictures(const Options *options);

#endif
