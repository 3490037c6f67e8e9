/* new.c -- `slotscope new FILE`: creates a scenario to edit, and prints the next command. */
#include "sim/base/text/quote.h"
#include "viz/cli/cli.h"
#include "viz/os/new_scenario.h"

#include <stdio.h>

static void print_templates(void)
{
    puts("The templates of --from are:");
    for (uint32_t i = 0; scenario_template(i); i++)
        printf("  %-10s %s\n", scenario_template(i)->name, scenario_template(i)->summary);
}

static void print_next_step(const char *program, const char *path)
{
    Text name = {0}, file = {0};
    quote_shell_path(&name, program);
    quote_shell_path(&file, path);
    ViewKind view = cli_view_kind();
    if (view != VIEW_MISSING)
        report_print(stdout, "\nOpen it in a %s when you save:\n  %s view %s\n",
                     view == VIEW_WINDOW ? "window, then edit it. The window runs it again"
                                         : "browser, then edit it. The page is written again",
                     text_chars(&name), text_chars(&file));
    report_print(stdout, "%s:\n  %s run %s\n",
                 view != VIEW_MISSING ? "Or print the run as text" : "\nEdit it, and run it",
                 text_chars(&name), text_chars(&file));
    text_deinit(&name);
    text_deinit(&file);
}

int cmd_new(const CommandLine *line)
{
    if (line->operands.count == 0)
        return cli_refuse("missing file; for example: slotscope new my.lua");
    if (line->operands.count > 1)
        return cli_refuse("unexpected argument \"%s\"; choose a template as in `slotscope new "
                          "my.lua --from partition`",
                          line->operands.items[1]);
    NewScenario created;
    Error err = {{0}};
    const char *from = line->values[OPTION_FROM].text;
    bool ok = new_scenario_create(&created, line->operands.items[0], from, &err);
    if (ok) {
        report_line("Created %s from %s.", text_chars(&created.path), text_chars(&created.origin));
        if (created.editor_error.text[0] == '\0')
            puts("Editors with the Lua language server (LuaLS) complete the API in its folder.");
        else report_line("For completion in your editor: %s.", created.editor_error.text);
        if (!from) print_templates();
        print_next_step(line->argv[0], text_chars(&created.path));
    }
    new_scenario_deinit(&created);
    return ok ? EXIT_FINE : cli_refuse("%s", err.text);
}
