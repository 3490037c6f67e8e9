/* learner_store.c -- This file loads and saves a learner's work (learner.h). Saved work that cannot be continued, such
 * as that for another version of the scenario, is copied to another key before it is overwritten. */
#include "viz/app/learner_state.h"

#include "lua/host/lab.h"
#include "lua/host/try.h"
#include "lua/classroom/work/hand_in.h"
#include "lua/classroom/work/verify.h"
#include "sim/base/hash/hash.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>

#define USUAL_SEED 1U
/* Follows a storage key, for the count that the button "Reset progress" keeps (viz/web/player/student.ts). */
#define RESETS_MARK LEARNER_KEY_MARK "resets"

typedef enum Fit { FIT_EXACT, FIT_OTHER, FIT_DAMAGED } Fit;

static uint64_t hash_text(uint64_t hash, const char *text)
{
    return hash_bytes(hash, text, strlen(text) + 1);
}

static uint64_t edition_id(const WorkRecord *record)
{
    return hash_text(record->edition, text_chars(&record->version));
}

static void append_key(const Learner *self, Text *key)
{
    const WorkRecord *record = &self->record;
    uint64_t hash = hash_u64(HASH_START, record->seed);
    text_append(key, "%s", text_chars(&record->scenario));
    if (!self->is_free_play && free_play_is_named(key->chars)) text_append(key, LEARNER_OWN_MARK);
    if (record->seed == USUAL_SEED && record->settings.count == 0) return;
    for (uint32_t i = 0; i < record->settings.count; i++)
        hash = hash_text(hash_text(hash, record->settings.items[i].name),
                         record->settings.items[i].value);
    text_append(key, LEARNER_KEY_MARK "options-%" PRIx64, hash);
}

static void append_old_key(const Learner *self, uint64_t id, Text *key)
{
    text_append(key, "%s" LEARNER_OLD_MARK "%" PRIx64, text_chars(&self->key), id);
}

static Text load(const Learner *self, const char *key)
{
    Text text = {0};
    self->store.load(self->store.state, key, &text);
    return text;
}

bool learner_play_questions(const Script *script, WorkQuestions *questions)
{
    Error err = {{0}};
    RunGoal goal = {.until = SIM_TIME_MAX, .limit = RUN_LIMIT_LESSON, .remedy = ""};
    Script *copy = script_branch(script, (ScriptTry){0}, &err);
    bool ok = copy && work_questions_play(questions, copy, goal, &err);
    script_destroy(copy);
    return ok;
}

static bool hash_questions(const Script *script, uint64_t *hash)
{
    WorkQuestions questions = {0};
    bool ok = learner_play_questions(script, &questions);
    *hash = questions.hash;
    work_questions_deinit(&questions);
    return ok;
}

static bool has_same_questions(const Script *script, const WorkRecord *record)
{
    uint64_t hash;
    return hash_questions(script, &hash) && hash == record->summary.questions;
}

static bool meets_same_goals(const Script *lab, WorkRecord *record)
{
    Error err = {{0}};
    bool is_same = work_verify_goals(record, lab, &err);
    for (uint32_t i = 0; i < record->entries.count; i++)
        is_same &=
            record->entries.items[i].kind != WORK_GOAL || record->entries.items[i].points > 0;
    return is_same;
}

/* Is the saved work valid for this version of the scenario? Work from another version is, if the questions and the
 * goals still match, as after a corrected sentence. It keeps the version in which it began, which `grade` reports. */
static bool fits_edition(const App *app, WorkRecord *found)
{
    const WorkRecord *own = &app->learner->record;
    const Script *script = app->source.script;
    if (work_same_edition(found, own) || app->learner->is_free_play) return true;
    if (script_is_lab(script))
        return has_same_questions(script, found) && meets_same_goals(script, found);
    return script_has_beats(script) && has_same_questions(script, found);
}

/* Continues the saved work in `text` if it fits the scenario and options; else *id gets a hash to archive it under. */
static Fit adopt(App *app, const char *text, uint64_t *id)
{
    Learner *self = app->learner;
    WorkRecord found;
    Error err = {{0}};
    *id = hash_text(HASH_START, text);
    if (!work_parse(&found, text, &err)) return FIT_DAMAGED;
    if (!work_same_options(&found, &self->record) || !fits_edition(app, &found)) {
        *id = edition_id(&found);
        work_deinit(&found);
        return FIT_OTHER;
    }
    /* Another window's actions are replaced by those of this run, which keeps its rules. */
    if (self->is_free_play && self->records_actions)
        work_set_version(&found, text_chars(&self->record.version));
    work_deinit(&self->record);
    self->record = found;
    return FIT_EXACT;
}

/* Stops saving after the stored work was deleted, so that the next user of a shared computer inherits no answers. */
static void follow_reset(App *app)
{
    Learner *self = app->learner;
    self->store.load = NULL;
    self->store.save = NULL;
    self->card.can_hand_in = false;
    learner_set_name(app, "");
    learner_notify(self, "Your work has been reset. Nothing is saved until you open this again.");
}

void learner_reload(App *app)
{
    Learner *self = app->learner;
    uint64_t id;
    if (!self->store.load || self->is_dirty) return;
    Text text = load(self, text_chars(&self->key));
    bool is_known =
        text.size == self->stored.size && strcmp(text_chars(&text), text_chars(&self->stored)) == 0;
    text_deinit(&self->stored);
    self->stored = text;
    if (is_known) return;
    text_clear(&self->old_key);
    if (text.size == 0) {
        follow_reset(app);
        return;
    }
    Fit fit = adopt(app, text_chars(&text), &id);
    if (fit == FIT_EXACT) {
        learner_match_actions(app);
        self->needs_backup = self->is_dirty && self->is_free_play;
        if (self->is_dirty && !self->is_free_play)
            learner_notify(self, "The commands here replace those of another window; points stay.");
        return;
    }
    append_old_key(self, id, &self->old_key);
    learner_notify(self,
                   fit == FIT_OTHER
                       ? "Your saved work is for another edition. It is kept, but not used here."
                       : "Your saved work cannot be read. It is kept, but not used here.");
}

/* Has the learner done anything? Skipping to a later goal through a link does not count. */
static bool has_own_entry(const WorkRecord *record)
{
    for (uint32_t i = 0; i < record->entries.count; i++) {
        WorkEntryKind kind = record->entries.items[i].kind;
        if (kind != WORK_SKIP && kind != WORK_CONTINUE && kind != WORK_REWIND) return true;
    }
    return false;
}

static bool save(const Learner *self, const Text *key, const Text *text)
{
    return self->store.save(self->store.state, text_chars(key), text_chars(text));
}

/* Archives saved work before it is overwritten. A second copy serves scenario versions with the same questions. */
static bool save_displaced(const Learner *self)
{
    WorkRecord old;
    Error err = {{0}};
    Text key = {0};
    if (!save(self, &self->old_key, &self->stored)) return false;
    if (!work_parse(&old, text_chars(&self->stored), &err)) return true;
    append_old_key(self, old.summary.questions, &key);
    bool ok = self->is_free_play || save(self, &key, &self->stored);
    text_deinit(&key);
    work_deinit(&old);
    return ok;
}

/* Adds what `grade` needs to report a copy or a reset. */
static void add_origin(Learner *self)
{
    WorkRecord *record = &self->record;
    Text key = {0};
    uint64_t id;
    if (record->ids.count == 0 && getentropy(&id, sizeof(id)) == 0)
        array_push(NULL, &record->ids, id);
    text_append(&key, "%s" RESETS_MARK, text_chars(&self->key));
    Text count = load(self, text_chars(&key));
    uint32_t resets = (uint32_t)strtoul(text_chars(&count), NULL, 10);
    if (resets > record->resets) record->resets = resets;
    text_deinit(&count);
    text_deinit(&key);
}

void learner_save(App *app)
{
    Learner *self = app->learner;
    Text text = {0};
    self->is_dirty = false;
    bool is_free_play = self->is_free_play && (self->records_actions || self->needs_backup);
    if (!self->store.save || (!is_free_play && !has_own_entry(&self->record))) return;
    if (!self->is_free_play) add_origin(self);
    work_write(&self->record, &text);
    bool is_saved = (self->old_key.size > 0 ? save_displaced(self)
                                            : !self->needs_backup || learner_back_up(app)) &&
                    save(self, &self->key, &text);
    if (is_saved) {
        self->needs_backup = false;
        text_clear(&self->old_key);
        text_clear(&self->stored);
        text_append_bytes(&self->stored, text.chars, text.size);
    } else if (!self->has_save_failed) {
        learner_notify(self, is_free_play
                                 ? "Your actions cannot be saved here."
                                 : "Your work cannot be saved here. Hand it in before you leave.");
    }
    self->has_save_failed = !is_saved;
    text_deinit(&text);
}

static bool restore(App *app, uint64_t old_id)
{
    Learner *self = app->learner;
    Text key = {0};
    uint64_t id;
    append_old_key(self, old_id, &key);
    Text text = load(self, text_chars(&key));
    bool fits = adopt(app, text_chars(&text), &id) == FIT_EXACT;
    if (fits) {
        learner_notify(self, "Your earlier work on this edition is restored.");
        self->is_dirty = true;
    }
    text_deinit(&key);
    text_deinit(&text);
    return fits;
}

/* Restores the archived work for this version of the scenario, which work on another version may have overwritten. */
static void load_displaced(App *app)
{
    const Script *script = app->source.script;
    uint64_t questions;
    if (restore(app, edition_id(&app->learner->record))) return;
    if (script_has_end_card(script) && hash_questions(script, &questions)) restore(app, questions);
}

static bool has_answer(const WorkRecord *record)
{
    for (uint32_t i = 0; i < record->entries.count; i++) {
        WorkEntryKind kind = record->entries.items[i].kind;
        if (kind <= WORK_TRY && kind != WORK_OUTCOME) return true;
    }
    return false;
}

LearnerStore learner_store(const App *app)
{
    return app->learner->store;
}

void learner_attach(App *app, const LearnerStore *store)
{
    Learner *self = app->learner;
    if (!app->source.script) return;
    self->store = *store;
    append_key(self, &self->key);
    learner_find_backup(self);
    learner_reload(app);
    Text name = load(self, LEARNER_NAME_KEY);
    Text usual = load(self, text_chars(&self->record.scenario));
    learner_set_name(app, text_chars(&name));
    if (self->old_key.size > 0) load_displaced(app);
    else if (has_answer(&self->record)) learner_notify(self, LEARNER_RESTORED);
    else if (self->stored.size == 0 && usual.size > 0 && !strstr(self->key.chars, LEARNER_OWN_MARK))
        learner_notify(self, "Work with another seed or other settings is saved separately.");
    text_deinit(&name);
    text_deinit(&usual);
}

/* --- links --- */

void learner_write_link(App *app, Text *out)
{
    const Learner *self = app->learner;
    WorkActions actions = {0};
    WorkRecord shared;
    if (!self->records_actions || app->lab) return;
    learner_update(app);
    learner_init_record(&app->source, &shared);
    work_set_version(&shared, text_chars(&self->record.version));
    work_actions(&self->record, self->record.entries.count, &actions);
    for (uint32_t i = 0; i < actions.count; i++) work_append(&shared, *actions.items[i]);
    if (actions.count > 0) work_write(&shared, out);
    array_deinit(NULL, &actions);
    work_deinit(&shared);
}

void learner_read_link(App *app, const char *text)
{
    Learner *self = app->learner;
    uint64_t id;
    if (self->records_actions || !self->is_free_play) return;
    bool had_actions = self->record.entries.count > 0;
    Fit fit = adopt(app, text, &id);
    if (fit != FIT_EXACT) {
        learner_notify(self,
                       fit == FIT_OTHER
                           ? "The actions of this link are for other settings, and are not used."
                           : "The actions of this link cannot be read. Ask for the complete link.");
    } else if (had_actions) {
        self->needs_backup = true;
        learner_notify(self,
                       "These are the actions of a link. If you continue, they replace your own.");
    }
}
