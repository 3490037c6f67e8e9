/* hand_in_form.c -- This file handles the form in which a student enters a name and saves work for grading. */
#include "viz/screens/lesson/control/hand_in_form.h"

#include "lua/classroom/work/hand_in.h"
#include "viz/app/shell/bindings.h"

#include <string.h>

void hand_in_form_insert(HandInForm *form, const char *text)
{
    edit_insert(&form->name, text);
    hand_in_form_reset(form);
}

bool hand_in_form_edit(HandInForm *form, const Input *input)
{
    if (form->has_focus && input->kind == INPUT_KEY && input->key == KEY_PASTE) {
        hand_in_form_insert(form, input->pasted);
        return true;
    }
    EditOp op;
    if (!form->has_focus) return false;
    if (input->kind == INPUT_TEXT) hand_in_form_insert(form, input->text);
    else if (input->kind == INPUT_KEY && keys_edit_op(input, &op)) edit_do(&form->name, op);
    else return false;
    return true;
}

void hand_in_form_submit(HandInForm *form, const LearnerStore *store, const char *subject,
                         const WorkRecord *records, uint32_t count)
{
    const char *student = form->name.chars + strspn(form->name.chars, " ");
    Text name = {0};
    Text file = {0};
    text_clear(&form->message);
    form->has_failed = true;
    form->has_focus = student[0] == '\0' || strlen(student) > HAND_IN_NAME_MAX;
    if (form->has_focus) {
        text_append(&form->message, "%s",
                    student[0] ? "Enter a shorter name." : "Enter your name first.");
    } else if (!store->deliver) {
        text_append(&form->message, "No file can be saved from this view.");
    } else {
        store->save(store->state, LEARNER_NAME_KEY, student);
        hand_in_file_name(student, subject, &name);
        hand_in_write(student, records, count, &file);
        form->has_failed =
            !store->deliver(store->state, text_chars(&name), text_chars(&file), &form->message);
    }
    text_deinit(&name);
    text_deinit(&file);
}
