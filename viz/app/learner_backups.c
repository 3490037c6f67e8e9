/* learner_backups.c -- This file keeps the runs of free play that a new run, a link or another window has replaced, so
 * that the user can return to them (learner.h). The newest has the number 0. */
#include "viz/app/learner_state.h"

#include "lua/classroom/work/hand_in.h"

#include <string.h>

#define BACKUPS_MAX 10U

typedef ARRAY_OF(Text) Backups;

static Text key_of(const Learner *self, uint32_t number)
{
    Text key = {0};
    text_append(&key, "%s" LEARNER_OLD_MARK "%x", text_chars(&self->key), number);
    return key;
}

static Text load_backup(const Learner *self, uint32_t number)
{
    Text key = key_of(self, number), text = {0};
    if (self->store.load) self->store.load(self->store.state, key.chars, &text);
    text_deinit(&key);
    return text;
}

/* Returns a line for each action that is in effect in a stored record. */
static Text actions_of(const char *stored)
{
    WorkRecord record;
    WorkActions actions = {0};
    Text lines = {0};
    if (!work_parse(&record, stored, &(Error){{0}})) return lines;
    work_actions(&record, record.entries.count, &actions);
    for (uint32_t i = 0; i < actions.count; i++) {
        const WorkEntry *action = actions.items[i];
        text_append(&lines, "%llu %s %s\n", (unsigned long long)action->time, action->node,
                    action->text);
    }
    array_deinit(NULL, &actions);
    work_deinit(&record);
    return lines;
}

/* Does the record `whole` begin with all actions of the record `part`? */
static bool contains(const char *whole, const char *part)
{
    Text all = actions_of(whole), some = actions_of(part);
    bool has_all = strncmp(text_chars(&all), text_chars(&some), some.size) == 0;
    text_deinit(&all);
    text_deinit(&some);
    return has_all;
}

static void add_stored(const Learner *self, Backups *backups)
{
    Text copy = {0};
    if (contains("", text_chars(&self->stored))) return;
    text_append(&copy, "%s", text_chars(&self->stored));
    array_push(NULL, backups, copy);
}

/* Adds the backups from number `first` on, except those that the stored record contains. */
static void add_older(const Learner *self, uint32_t first, Backups *backups)
{
    for (uint32_t i = first; i < BACKUPS_MAX; i++) {
        Text text = load_backup(self, i);
        if (contains(text_chars(&self->stored), text_chars(&text))) text_deinit(&text);
        else array_push(NULL, backups, text);
    }
}

/* Stores the list and frees it. The last entry goes first, so that a failure while adding a run overwrites no other. */
static bool store_backups(Learner *self, Backups *backups)
{
    bool ok = true;
    for (uint32_t i = BACKUPS_MAX; ok && i-- > 0;) {
        Text key = key_of(self, i), old = load_backup(self, i);
        const char *text = i < backups->count ? backups->items[i].chars : "";
        ok = strcmp(text_chars(&old), text) == 0 ||
             self->store.save(self->store.state, key.chars, text);
        text_deinit(&key);
        text_deinit(&old);
    }
    for (uint32_t i = 0; i < backups->count; i++) text_deinit(&backups->items[i]);
    array_deinit(NULL, backups);
    learner_find_backup(self);
    return ok;
}

void learner_find_backup(Learner *self)
{
    Text text = load_backup(self, 0);
    self->has_backup = self->is_free_play && !contains("", text_chars(&text));
    text_deinit(&text);
}

bool learner_has_backup(const App *app)
{
    return app->learner->has_backup && app->learner->store.save && !app->learner->is_other_run;
}

bool learner_back_up(App *app)
{
    Backups backups = {0};
    add_stored(app->learner, &backups);
    if (backups.count == 0) return true;
    add_older(app->learner, 0, &backups);
    if (!store_backups(app->learner, &backups)) return false;
    run_notify(app, "Your previous run is kept. To return to it, choose More.");
    return true;
}

void learner_restore_backup(App *app)
{
    Learner *self = app->learner;
    Backups backups = {0};
    WorkRecord record;
    learner_update(app);
    learner_reload(app);
    learner_update(app); /* another window's run may have become the newest backup */
    Text text = load_backup(self, 0);
    bool ok = !self->has_save_failed && work_parse(&record, text_chars(&text), &(Error){{0}});
    text_deinit(&text);
    if (ok) {
        add_older(self, 1, &backups);
        add_stored(self, &backups);
        ok = store_backups(self, &backups);
        if (!ok) work_deinit(&record);
    }
    if (!ok) {
        app_message(app, "The previous run was not restored, because this one cannot be saved.");
        return;
    }
    self->needs_backup = false;
    learner_begin_free_play(app, record);
}
