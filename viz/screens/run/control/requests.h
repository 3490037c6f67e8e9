/* requests.h -- This module provides RunScreen.request: the request that the user tries, and the keys and requests of
 * the close-up of a migration. It simulates them on a copy of the run between frames, or else estimates them. */
#ifndef RUN_REQUESTS_H
#define RUN_REQUESTS_H

#include "viz/app/app.h"

/* Pauses the run, and tries a request. Its key is screen.request.key or, if `slots` is not nullptr, one from them. */
void requests_try(App *app, const uint64_t *slots);
void requests_simulate(App *app); /* even in a large cluster */
/* Updates RunScreen.request for the moment that is shown. Outside a window, it also does all work at once. */
void requests_bind(App *app);
bool requests_have_work(const App *app);
void requests_work(App *app, const Wall *wall);
void requests_forget(App *app); /* call it before the trace is replaced */

/* Input, in request_input.c. These return false for input that is not theirs. */
bool request_input_act(App *app, Hit hit);
bool request_input_click(App *app, Point in_window);
bool request_input_type(App *app, const Input *input);
/* Tries a request for this key, if the screen offers requests. */
void request_input_set(App *app, bool is_write, const char *key);

#endif
