/* render.h -- These functions export images, slides and films of a run without a display. Those that return an int
 * return the program's exit status. */
#ifndef APP_RENDER_H
#define APP_RENDER_H

#include "viz/app/options.h"
#include "viz/sdl/document.h"

float render_scale(const Options *options); /* returns --scale, or the default for the size */
int render_fail(const Error *err);          /* prints the error; returns exit status 2 */
/* Creates a painter of the size given by --size, and resizes the app, if any, to it. */
Painter *render_begin(App *app, const Options *options);
/* Prepares a further app for the painter of render_begin. */
void render_attach(App *app, const Options *options, Painter *painter);
/* Draws the current moment into app->list, after finishing all background work of its panels. */
void render_frame(App *app, Painter *painter);
/* Writes one frame to the file `name` in the format of -o, which must not be a film format. `description` is the text
 * alternative of its figure, or "". */
[[nodiscard]] bool render_save(Painter *painter, const DrawList *list, Color background,
                               const char *description, const Options *options, const char *name,
                               Error *err);
/* Returns false and sets *err if --select or --as names a node that has not existed in any frame. */
[[nodiscard]] bool render_check_names(const App *app, Error *err);
/* Returns false and sets *err if the script has failed at or before this time. */
[[nodiscard]] bool render_check_script(const App *app, SimTime time, Error *err);
int render_overview(const Options *options);
int render_exam(const Options *options);
int render_futures(App *app, const Options *options);

/* Exports PNG, SVG or PDF: of the lesson if it is shown, and otherwise of the run screen. */
int render_slides(App *app, const Options *options);

/* Exports the entries of a course file as one PDF. */
int render_course(const Options *options);

/* Exports the lesson or the run as MP4, WebM or GIF, with subtitles. */
int render_film(App *app, const Options *options);

/* Writes the image of `slotscope plot`, and returns the exit status. */
int plot_pictures(const Options *options);

#endif
