/* work.c -- stores the learner's work in a browser (player/work_store.ts), and lists its points for work_card.ts. */
#include "viz/web/web.h"

#include "lua/host/lab.h"
#include "viz/app/learner_state.h"
#include "viz/screens/lesson/control/look_ahead.h"

#include <inttypes.h>
#include <stdlib.h>

/* --- storage --- */

/* js_load and js_deliver keep their text in JavaScript and return its size. C then fetches it with js_copy_result. */
EM_JS(uint32_t, js_load, (const char *key), {
    Module.result = Module.work.load(UTF8ToString(key));
    return lengthBytesUTF8(Module.result);
});

EM_JS(bool, js_save, (const char *key, const char *text),
      { return Module.work.save(UTF8ToString(key), UTF8ToString(text)); });

EM_JS(uint32_t, js_deliver, (const char *name, const char *text), {
    Module.result = Module.work.deliver(UTF8ToString(name), UTF8ToString(text));
    return lengthBytesUTF8(Module.result);
});

EM_JS(void, js_copy_result, (char *chars, uint32_t room),
      { stringToUTF8(Module.result, chars, room); });

static void append_result(uint32_t size, Text *out)
{
    char *chars = mem_alloc(NULL, size + 1);
    js_copy_result(chars, size + 1);
    text_append_bytes(out, chars, size);
    mem_free(NULL, chars, size + 1);
}

static void load(void *state, const char *key, Text *out)
{
    (void)state;
    append_result(js_load(key), out);
}

static bool save(void *state, const char *key, const char *text)
{
    (void)state;
    return js_save(key, text);
}

static bool deliver(void *state, const char *file_name, const char *text, Text *message)
{
    (void)state;
    append_result(js_deliver(file_name, text), message);
    return true;
}

/* Restores the learner's work from storage, or from `linked` (the actions in a shared link) unless that is "". All
 * later changes are saved. Call it after page_open. `edition` is that of the teacher's file, in hexadecimal, if the
 * page's script lacks its comments; otherwise "". */
EXPORT void page_work_attach(const char *linked, const char *edition)
{
    if (edition[0] != '\0') web_app()->learner->record.edition = strtoull(edition, NULL, 16);
    LearnerStore store = {
        .label = "saved in this browser", .load = load, .save = save, .deliver = deliver};
    learner_attach(web_app(), &store);
    if (linked[0] != '\0') learner_read_link(web_app(), linked);
}

/* Saves the work before the user leaves the page, so that the start screen shows the current score. */
EXPORT void page_work_save(void)
{
    learner_finish(web_app());
}

/* Returns JSON that says where imported work for this scenario belongs: its storage key, name, seed and settings.
 * Returns "null" unless the work of a lesson or a lab is being saved. */
EXPORT const char *page_work_target(void)
{
    const Learner *learner = web_app()->learner;
    if (!learner->store.save || !script_has_end_card(web_app()->source.script)) return "null";
    const WorkRecord *record = &learner->record;
    char seed[24];
    cJSON *target = cJSON_CreateObject(), *settings = cJSON_AddObjectToObject(target, "settings");
    snprintf(seed, sizeof(seed), "%" PRIu64, record->seed);
    cJSON_AddStringToObject(target, "key", text_chars(&learner->key));
    cJSON_AddStringToObject(target, "scenario", text_chars(&record->scenario));
    cJSON_AddStringToObject(target, "seed", seed);
    for (uint32_t i = 0; i < record->settings.count; i++)
        cJSON_AddStringToObject(settings, record->settings.items[i].name,
                                record->settings.items[i].value);
    return web_json(target);
}

/* Returns what the user has done in free play (a run without a lesson), as text for a shareable link, or "". */
EXPORT const char *page_work_link(void)
{
    static Text link;
    text_clear(&link);
    learner_write_link(web_app(), &link);
    return text_chars(&link);
}

/* Returns whether the editor may open. If not, the screen shows a warning (look_ahead.h). */
EXPORT bool page_work_may_show_script(void)
{
    return look_ahead_may_show_script(web_app());
}

/* A link with another seed or other settings shows the answers of the page's own run, so it asks once (player.ts). */
EXPORT bool page_work_has_open(void)
{
    return look_ahead_has_open(web_app());
}

EXPORT void page_work_forfeit(void)
{
    look_ahead_forfeit_all(web_app());
}

EXPORT void page_work_accept_link(void)
{
    look_ahead_accept_link(web_app());
}

/* --- the card --- */

static void add_row(cJSON *rows, const CardRow *row)
{
    static const char *const names[] = {
        [CARD_MARK_OPEN] = "open", [CARD_MARK_RIGHT] = "correct", [CARD_MARK_WRONG] = "incorrect"};
    cJSON *json = cJSON_CreateObject(), *marks = cJSON_AddArrayToObject(json, "marks");
    for (uint32_t i = 0; i < row->mark_count; i++)
        cJSON_AddItemToArray(marks, cJSON_CreateString(names[row->marks[i]]));
    cJSON_AddStringToObject(json, "label", row->label);
    cJSON_AddStringToObject(json, "status", row->status);
    cJSON_AddBoolToObject(json, "isOpen", row->is_open);
    cJSON_AddItemToArray(rows, json);
}

void web_add_work(cJSON *object)
{
    const WorkCard *card = learner_shown_card(web_app());
    cJSON_AddBoolToObject(object, "isDone", learner_is_done(web_app()));
    if (!card || card->row_count == 0) return;
    cJSON *work = cJSON_AddObjectToObject(object, "work"),
          *rows = cJSON_AddArrayToObject(work, "rows");
    for (uint32_t i = 0; i < card->row_count; i++) add_row(rows, &card->rows[i]);
    cJSON_AddStringToObject(work, "points", card->points);
    cJSON_AddStringToObject(work, "storage", card->storage);
    cJSON_AddBoolToObject(work, "isStored", card->storage == web_app()->learner->store.label);
    if (!card->can_hand_in) return;
    cJSON *form = cJSON_AddObjectToObject(work, "form");
    cJSON_AddStringToObject(form, "name", card->form.name.chars);
    cJSON_AddStringToObject(form, "message", text_chars(&card->form.message));
    cJSON_AddBoolToObject(form, "hasFailed", card->form.has_failed);
}

EXPORT void page_work_set_name(const char *name)
{
    learner_set_name(web_app(), name);
}

EXPORT void page_work_hand_in(void)
{
    page_activate(LESSON_WORK, CARD_SUBMIT);
}

EXPORT void page_work_finish(int row)
{
    page_activate(LESSON_WORK, CARD_FINISH_ROW + row);
}
