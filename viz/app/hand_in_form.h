/* hand_in_form.h -- the name field and Hand in, on the end card and on the start screen. */
#ifndef APP_HAND_IN_FORM_H
#define APP_HAND_IN_FORM_H

#include "viz/app/learner.h"

void hand_in_form_insert(HandInForm *form, const char *text);
bool hand_in_form_edit(HandInForm *form,
                       const Input *input); /* false if the input is not for the field */
/* Delivers the file, and remembers the name. The form's message has the result. */
void hand_in_form_submit(HandInForm *form, const LearnerStore *store, const char *subject,
                         const WorkRecord *records, uint32_t count);

#endif
