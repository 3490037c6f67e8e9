/* free_play.c -- starts free play, and changes its setup; see free_play.h. */
#include "viz/app/app.h"

#include "lua/classroom/work/work.h"
#include "sim/base/text/quote.h"
#include "viz/app/learner.h"
#include "viz/course/course.h"
#include "viz/screens/run/control/terminal.h"

#include <stdlib.h>
#include <string.h>

#define USUAL_KEYS "20000" /* as in the scenario */
#define CLIENT_COMMENT                                                                             \
    "-- The client and its keys.\n" /* these lines of the scenario end with an empty one */
#define JOINING_SHARDS 5            /* the most shards whose replicas join one by one */
#define CHOICES        16U
#define SMALL_HOSTS    40U /* the script of a larger cluster runs between frames */
#define PAGE_SHARDS    5U  /* the number of sizes that a page offers, because it has less memory */

typedef struct SetupRow {
    const char *setting, *label;
    uint32_t usual;                                /* the choice that is the scenario's default */
    const char *values[CHOICES], *labels[CHOICES]; /* a missing label is the value */
} SetupRow;

enum { ROW_SHARDS, ROW_REPLICAS, ROW_ZONES, ROW_SERVER, ROW_TIMEOUT, ROW_START };

static const SetupRow rows[SETUP_ROWS] = {
    {"primaries", "Shards", 1, {"1", "3", "5", "12", "50", "500"}, {0}},
    {"replicas", "Replicas each", 1, {"0", "1", "2"}, {0}},
    {"zones", "Zones", 0, {"1", "2", "3"}, {"None"}},
    {"profile",
     NULL,
     PROFILE_REDIS_8_12,
     {
#define PROFILE(NAME, name, ...) name,
#include "sim/config/profiles.def"
#undef PROFILE
     },
     {0}},
    {"node_timeout", "Node timeout", 1, {"1s", "5s", "15s"}, {"1 s", "5 s", "15 s"}},
    {"start", "Start with", 0, {"cluster", "empty"}, {"A running cluster", "Empty nodes"}}};

static_assert(PROFILE_COUNT <= CHOICES, "raise CHOICES");

bool free_play_is_named(const char *scenario)
{
    Slice name = slice_of(scenario);
    return slice_equal(name, work_scenario_name(FREE_PLAY_FILE)) ||
           slice_equal(name, work_scenario_name(EMPTY_NODES_FILE));
}

bool free_play_is_source(const Source *source)
{
    return source->script && course_is_free_play(source->name, source->text);
}

void free_play_introduce(App *app)
{
    if (learner_is_replaying(app)) learner_restart_free_play(app);
    app->ui.is_simplified = true;
}

/* --- the setup --- */

static const char *value_of(const App *app, uint32_t row)
{
    const SourceOptions *options = &app->source.options;
    for (uint32_t i = options->setting_count; i-- > 0;) {
        if (strcmp(options->settings[i].name, rows[row].setting) == 0)
            return options->settings[i].value;
    }
    return rows[row].values[rows[row].usual];
}

/* Returns CHOICES for a value that the setup does not offer, such as one of --set. */
static uint32_t choice_of(uint32_t row, const char *value)
{
    uint32_t choice = 0;
    while (choice < CHOICES &&
           !(rows[row].values[choice] && strcmp(rows[row].values[choice], value) == 0))
        choice++;
    return choice;
}

static const char *label_of(uint32_t row, const char *value)
{
    uint32_t choice = choice_of(row, value);
    if (row == ROW_SERVER && choice < CHOICES) return profile_row((Profile)choice)->title;
    return choice < CHOICES && rows[row].labels[choice] ? rows[row].labels[choice] : value;
}

/* Older saved actions have a release that a new run would not get. */
static const char *release_of(const App *app)
{
    const char *implied = source_implied_profile(&app->source.options);
    return implied ? implied : value_of(app, ROW_SERVER);
}

static void write_label(App *app)
{
    const char *shards = value_of(app, ROW_SHARDS);
    snprintf(app->run.screen.setup, sizeof(app->run.screen.setup), "%.4s shard%s · %.12s", shards,
             strcmp(shards, "1") ? "s" : "", label_of(ROW_SERVER, release_of(app)));
}

void free_play_read_setup(App *app)
{
    for (uint32_t row = 0; row < SETUP_ROWS; row++) app->setup[row] = value_of(app, row);
}

/* Each product has a line with the numbers of its releases. */
static void add_profiles(const App *app, Content *content)
{
    for (Profile profile = 0; profile < PROFILE_COUNT; profile++) {
        const ProfileRow *row = profile_row(profile);
        const char *product = product_title(row->release.product);
        if (profile == 0 || row->release.product != profile_row(profile - 1)->release.product)
            content_add(content, CONTENT_HEADING, trace_text(product));
        content_add_switch(content, row->title + strlen(product) + 1, RUN_SETUP_CHOICE,
                           ROW_SERVER * CHOICES + profile,
                           profile == choice_of(ROW_SERVER, app->setup[ROW_SERVER]));
    }
}

void free_play_add_setup(const App *app, Content *content)
{
    bool is_page = surface_is_bare(&app->lesson.screen.surface);
    for (uint32_t row = 0; row < SETUP_ROWS; row++) {
        if (row == ROW_SERVER) {
            add_profiles(app, content);
            continue;
        }
        content_add(content, CONTENT_HEADING, trace_text(rows[row].label));
        for (uint32_t i = 0; i < (is_page ? PAGE_SHARDS : CHOICES) && rows[row].values[i]; i++)
            content_add_switch(content, label_of(row, rows[row].values[i]), RUN_SETUP_CHOICE,
                               row * CHOICES + i, i == choice_of(row, app->setup[row]));
    }
    content_add(content, CONTENT_NOTE, trace_text("This starts a new run."));
    content_add_button(content, "Start", RUN_SETUP_START, 0)->mark = CONTENT_PRIMARY;
}

void free_play_choose(App *app, uint32_t choice)
{
    uint32_t row = choice / CHOICES;
    if (row < SETUP_ROWS && rows[row].values[choice % CHOICES])
        app->setup[row] = rows[row].values[choice % CHOICES];
}

static bool is_usual(const App *app, uint32_t row)
{
    return choice_of(row, app->setup[row]) == rows[row].usual;
}

void free_play_append_settings(const App *app, Text *out)
{
    for (uint32_t row = 0; row < SETUP_ROWS; row++)
        text_append(out, "%s%s=%s\n", is_usual(app, row) ? "#" : "", rows[row].setting,
                    app->setup[row]);
}

uint32_t free_play_settings(const App *app, ScriptSetting settings[SETUP_ROWS])
{
    uint32_t count = 0;
    for (uint32_t row = 0; row < SETUP_ROWS; row++) {
        uint32_t choice = choice_of(row, value_of(app, row));
        if (choice < CHOICES && choice != rows[row].usual)
            settings[count++] = (ScriptSetting){rows[row].setting, rows[row].values[choice]};
    }
    return count;
}

void free_play_start(App *app, bool keeps_setup)
{
    SourceOptions options = app->source.options;
    bool is_changed = false;
    if (keeps_setup) free_play_read_setup(app);
    options.setting_count = 0;
    options.is_first_edition = false;
    for (uint32_t row = 0; row < SETUP_ROWS; row++) {
        is_changed |= strcmp(app->setup[row], value_of(app, row)) != 0;
        if (!is_usual(app, row))
            options.settings[options.setting_count++] =
                (ScriptSetting){rows[row].setting, app->setup[row]};
    }
    if (is_changed && surface_is_bare(&app->lesson.screen.surface))
        app->lesson.request = REQUEST_SETUP;
    else if (!is_changed || app_reopen(app, &options)) learner_restart_free_play(app);
}

/* --- the setup as a scenario --- */

/* The scenario chooses its cluster from settings, which would clutter a file that a person reads. So this writes the
 * calls that it has made, and takes only the client from its text. tests/viz/test_listing.c compares the two. */
bool free_play_append_script(const App *app, Text *out)
{
    const char *rest = strstr(app->source.text, CLIENT_COMMENT),
               *replicas = value_of(app, ROW_REPLICAS);
    bool is_formed = strcmp(value_of(app, ROW_START), "cluster") == 0;
    bool has_zones = strtod(value_of(app, ROW_ZONES), NULL) > 1;
    double shards = strtod(value_of(app, ROW_SHARDS), NULL);
    bool is_single = is_formed && shards < 2;
    bool joins = is_single || (is_formed && !has_zones && shards <= JOINING_SHARDS);
    const char *end = rest ? strstr(rest, "\n\n") : NULL;
    if (!app->run.screen.setup[0] || !end) return false;
    rest += strlen(CLIENT_COMMENT);
    text_append(out, "title \"My run\"\nprofile ");
    quote_lua(out, slice_of(release_of(app)));
    text_append(out, "\n");
    text_append(out, "local c = cluster { primaries = %s", value_of(app, ROW_SHARDS));
    if (!joins) text_append(out, ", replicas = %s", replicas);
    if (has_zones) text_append(out, ", zones = %s", value_of(app, ROW_ZONES));
    const char *keys = app->source.options.is_first_edition ? "0" : USUAL_KEYS;
    for (uint32_t i = 0; i < app->source.options.setting_count; i++) {
        const ScriptSetting *setting = &app->source.options.settings[i];
        if (strcmp(setting->name, "keys") == 0) keys = setting->value;
        if (strcmp(setting->name, "atomic") == 0) text_append(out, ", atomic = %s", setting->value);
    }
    if (is_formed && !is_single && strtod(keys, NULL) > 0) text_append(out, ", keys = %s", keys);
    text_append(out, ", node_timeout = ");
    quote_lua(out, slice_of(value_of(app, ROW_TIMEOUT)));
    text_append(out, ", repl_diskless_sync_delay = 0%s }\n",
                is_formed && !is_single ? ", formed = true" : "");
    if (is_single) text_append(out, "c.n1:admin \"CLUSTER ADDSLOTSRANGE 0 16383\"; wait \"3s\"\n");
    if (joins && strtod(replicas, NULL) > 0)
        text_append(out, "c:scale { replicas = %s } -- free play adds them in order\n", replicas);
    if (is_formed) text_append_bytes(out, rest, (uint32_t)(end - rest));
    return true;
}

/* --- starting --- */

void free_play_open(App *app)
{
    Source *source = &app->source;
    if (app->ui.is_served || !free_play_is_source(source)) return;
    learner_match_rules(app);
    if (strcmp(text_file_name(source->name), FREE_PLAY_FILE) == 0) write_label(app);
    app->run.opens_free_play = true;
    while (source->status == SCRIPT_RUNNING && source_end(source) < SIM_SEC * 60 &&
           sim_host_count(script_sim(source->script)) <= SMALL_HOSTS)
        source_run_slice(source, source_end(source) + 10 * SIM_MS);
    if (source->status != SCRIPT_RUNNING) free_play_begin(app);
}

void free_play_begin(App *app)
{
    Source *source = &app->source;
    RunPlayer *run = &app->run;
    run->opens_free_play = false;
    if (source->status != SCRIPT_FINISHED) return;
    /* Free play starts on a whole second. */
    source_run(source, (source_end(source) + SIM_SEC - 1) / SIM_SEC * SIM_SEC);
    if (source->by_hand.count == 0 && !(run->wants_time && run->wanted_time < source_end(source))) {
        run->origin = (Moment){trace_count(source->trace), source_end(source)};
        run_forget(app);
    }
    learner_resume(app);
    run_continue(app);
    /* Empty nodes need commands, so their terminal is open. It takes the focus only when the user gives it. */
    if (app->model.holder_host[0] == HOST_NONE && !app->ui.has_panel) {
        app_terminal_open(app);
        app_terminal_focus(app, false);
    }
}
