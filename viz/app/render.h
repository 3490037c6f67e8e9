/* render.h -- pictures, slides and films without a display. An int result is an exit status. */
#ifndef APP_RENDER_H
#define APP_RENDER_H

#include "viz/app/options.h"
#include "viz/sdl/document.h"

/* render.c */
float render_scale(const Options *options); /* --scale, or the one that suits the size */
int render_fail(const Error *err);          /* prints it */
/* A painter of the size of --size; the app is resized to it. NULL and *err as painter_create. */
Painter *render_begin(App *app, const Options *options, Error *err);
/* Fills app->list with the present moment, once all its panels are computed. */
void render_frame(App *app, Painter *painter);
/* Writes one frame as a file, in the format of -o, which is not that of a film. */
bool render_save(Painter *painter, const DrawList *list, Color background, const Options *options,
                 const char *name, Error *err);
/* False if --select or --as names a node that no frame has had. */
bool render_check_names(const App *app, Error *err);
/* False if the script has failed at or before this time. */
bool render_check_script(const App *app, SimTime time, Error *err);
int render_overview(const Options *options);
int render_exam(const Options *options);
int render_futures(App *app, const Options *options);

/* render_slides.c: PNG, SVG and PDF, of the lesson if it is shown, and else of the dashboard. */
int render_slides(App *app, const Options *options);

/* render_film.c: the same as MP4, WebM or GIF, with subtitles. */
int render_film(App *app, const Options *options);

/* plot.c */
int plot_pictures(const Options *options);

#endif
