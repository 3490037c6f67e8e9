/* test_options.c -- the arguments of slotscope-view, given directly or passed on by slotscope. */
#include "viz/app/options.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

typedef struct Parsed {
    char arguments[256];
    CommandLine line;
    Options options;
    Error err;
} Parsed;

/* `command` is split at spaces. */
static bool parse(Parsed *parsed, const char *command)
{
    char *argv[32] = {0}, *rest;
    int argc = 0;
    command_line_deinit(&parsed->line);
    snprintf(parsed->arguments, sizeof(parsed->arguments), "%s", command);
    for (char *each = strtok_r(parsed->arguments, " ", &rest); each;
         each = strtok_r(NULL, " ", &rest))
        argv[argc++] = each;
    return options_parse(argc, argv, &parsed->line, &parsed->options, &parsed->err);
}

static void released_names_of_tabs_open_their_successors(void)
{
    static const struct {
        const char *command;
        DockTab tab;
    } rows[] = {{"view a.lua --tab events", DOCK_EVENTS},
                {"view a.lua --tab commands", DOCK_COMMANDS},
                {"view a.lua --tab slots", DOCK_SLOTS},
                {"view a.lua --tab log", DOCK_LOG}};
    Parsed parsed = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CU_ASSERT(parse(&parsed, rows[i].command));
        CU_ASSERT_EQUAL(parsed.options.app.tab, rows[i].tab);
    }
    command_line_deinit(&parsed.line);
}

static void invalid_arguments_name_the_cause(void)
{
    static const struct {
        const char *command, *want;
    } rows[] = {
        {"view a.lua b.lua", "unexpected argument \"b.lua\"; expected at most 1 file"},
        {"view a.lua --nonsense 1", "option \"--nonsense\" is unknown; --help lists the options"},
        {"view a.lua -aSECRET", "option \"-a...\" is unknown"},
        {"view a.lua --pass=SECRET", "option \"--pass\" is unknown"},
        {"view a.lua -seed 1", "option \"-s...\" is unknown; did you mean --seed?"},
        {"view a.lua --seed", "option --seed requires a value: N"},
        {"view a.lua --level 3", "--level 3: expected an integer from 0 to 2"},
        {"view a.lua --size 12", "--size 12: expected WIDTHxHEIGHT from 320x240 to 7680x4320"},
        {"view a.lua --theme pink", "--theme pink: expected one of dark, light, contrast"},
        {"view a.lua --scale 9", "--scale 9: expected a number from 0.5 to 4"},
        {"view a.lua --set T", "--set T: expected name=value"},
        {"view a.lua --from soon", "--from: "},
        {"view a.lua --serve 0", "port 0 is invalid"},
        {"view --render a.lua --at 1", "option -o FILE is required"},
        {"view --render a.lua -o a.png", "option --at T[,T...] is required"},
        {"view --render", "missing file; expected a scenario (.lua) or a trace"},
        {"view --set T=2s", "missing file; --set requires a scenario (.lua) or a trace"},
        {"slotscope view a.lua --seed 1 --seed 2", "option --seed is given twice"},
    };
    Parsed parsed = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CU_ASSERT_FALSE(parse(&parsed, rows[i].command));

        if (!strstr(parsed.err.text, rows[i].want)) {
            printf("\n  got  %s\n  want %s", parsed.err.text, rows[i].want);
            CU_FAIL("the message");
        }
    }
    command_line_deinit(&parsed.line);
}

static void from_accepts_every_form_of_time(void)
{
    static const struct {
        const char *command;
        SimTime want;
    } rows[] = {{"view a.lua --from 11.0", 11 * SIM_SEC},  {"view a.lua --from 11", 11 * SIM_SEC},
                {"view a.lua --from=11s", 11 * SIM_SEC},   {"view a.lua --from 0.25", 250 * SIM_MS},
                {"view a.lua --from 800ms", 800 * SIM_MS}, {"view a.lua --from end", SIM_TIME_MAX}};
    Parsed parsed = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CU_ASSERT_TRUE(parse(&parsed, rows[i].command));

        CU_ASSERT_TRUE(parsed.options.has_from);
        CU_ASSERT_EQUAL(parsed.options.from, rows[i].want);
    }
    command_line_deinit(&parsed.line);
}

/* The table lists the choices as text, in the order of the view's enumerations. */
static void choices_match_the_enumerations(void)
{
    Parsed parsed = {0};

    CU_ASSERT_TRUE(parse(&parsed, "view a.lua --theme contrast --lens client --tab events"));

    CU_ASSERT_EQUAL(parsed.options.app.theme, THEME_CONTRAST);
    CU_ASSERT_EQUAL(parsed.options.app.lens, LENS_CLIENT);
    CU_ASSERT_EQUAL(parsed.options.app.tab, DOCK_EVENTS);
    command_line_deinit(&parsed.line);
}

static void the_last_of_a_repeated_option_counts_in_the_view(void)
{
    Parsed parsed = {0};

    CU_ASSERT_TRUE(parse(&parsed, "view --size 640x480 a.lua --size 800x600 --title --seed"));

    CU_ASSERT_EQUAL(parsed.options.width, 800);
    CU_ASSERT_STRING_EQUAL(parsed.options.plots.title, "--seed");
    command_line_deinit(&parsed.line);
}

static void commands_of_slotscope_select_the_mode(void)
{
    Parsed parsed = {0};
    const Options *options = &parsed.options;

    CU_ASSERT_TRUE(parse(&parsed, "slotscope fork a.lua --at 5 --seed 3 --rule vote-spacing=off"));
    CU_ASSERT_TRUE(options->has_fork && options->fork.at == 5 * SIM_SEC && !options->render);
    CU_ASSERT_EQUAL(options->app.source.seed, 3);
    CU_ASSERT_STRING_EQUAL(options->fork.lua, "profile { rules = { [\"vote-spacing\"] = false } }");

    CU_ASSERT_TRUE(parse(&parsed, "slotscope fork a.lua --at 5 --seed 3 --view"));
    CU_ASSERT_EQUAL(options->app.source.seed, 1);
    CU_ASSERT_STRING_EQUAL(options->fork.lua, "reseed(3)");

    CU_ASSERT_TRUE(parse(&parsed, "slotscope serve --view --profile valkey-9.1"));
    CU_ASSERT_EQUAL(options->port, 7000);
    CU_ASSERT_PTR_NOT_NULL(strstr(options->file, "fresh.lua"));
    CU_ASSERT_STRING_EQUAL(options->app.source.settings[0].value, "valkey-9.1");

    CU_ASSERT_TRUE(parse(&parsed, "slotscope exam --view --seed 7 -o /dev/null"));
    CU_ASSERT_TRUE(options->exam && !options->file && options->app.source.seed == 7);
    CU_ASSERT_STRING_EQUAL(options->record, "/dev/null");
    command_line_deinit(&parsed.line);
}

void test_options_suite(void);
void test_options_suite(void)
{
    CU_pSuite suite = CU_add_suite("options", NULL, NULL);
    CU_ADD_TEST(suite, released_names_of_tabs_open_their_successors);
    CU_add_test(suite, "invalid arguments", invalid_arguments_name_the_cause);
    CU_add_test(suite, "--from", from_accepts_every_form_of_time);
    CU_add_test(suite, "choices", choices_match_the_enumerations);
    CU_add_test(suite, "repeated options", the_last_of_a_repeated_option_counts_in_the_view);
    CU_add_test(suite, "commands", commands_of_slotscope_select_the_mode);
}
