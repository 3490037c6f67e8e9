/* hand_in_form.h -- These functions operate the form with the student's name and the button "Hand in". The end card of
 * a lesson and the start screen share that form. */
#ifndef APP_HAND_IN_FORM_H
#define APP_HAND_IN_FORM_H

#include "viz/app/learner.h"

void hand_in_form_insert(HandInForm *form, const char *text);
/* Passes input to the name field. Returns false if the input is not for that field. */
bool hand_in_form_edit(HandInForm *form, const Input *input);
/* Writes the hand-in file through `store`, and saves the student's name. The form's message reports the result. */
void hand_in_form_submit(HandInForm *form, const LearnerStore *store, const char *subject,
                         const WorkRecord *records, uint32_t count);

#endif
