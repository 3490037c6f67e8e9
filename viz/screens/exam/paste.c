/* paste.c -- pastes the clipboard into the student's repair script, either completely or not at all. */
#include "viz/screens/exam/screen.h"

#include "viz/ui/pasted.h"

#include <string.h>

static bool fits_editor(const Editor *editor, const char *text)
{
    size_t around = editor->lines.items[editor->at].size;
    for (uint32_t lines = editor->lines.count; lines <= EDITOR_LINES; lines++) {
        size_t size = strcspn(text, "\n");
        if (around + size >= EDIT_SIZE) return false;
        if (text[size] == '\0') return true;
        text += size + 1;
    }
    return false;
}

void exam_screen_paste(ExamScreen *desk, const char *text)
{
    Text plain = {0};
    if (desk->types_name) {
        pasted_normalize(text, &plain);
        edit_insert(&desk->name, text_chars(&plain));
        text_deinit(&plain);
        desk->dirty = true;
    }
    if (!desk->types) return;
    pasted_normalize(text, &plain);
    if (fits_editor(&desk->editor, text_chars(&plain)))
        editor_insert(&desk->editor, text_chars(&plain));
    else
        error_set(&desk->message, "nothing was pasted: a repair has at most %u lines of %u bytes",
                  EDITOR_LINES, EDIT_SIZE - 1);
    desk->dirty = true;
    text_deinit(&plain);
}
