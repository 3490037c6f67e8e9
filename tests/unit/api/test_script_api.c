/* test_script_api.c -- the modules of lua/api: their isolation from scenarios, the places in their
 * errors, and slotscope.d.lua. */
#include "lua/host/host.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

void test_script_api_suite(void);

/* parameter_names(fn) -> "self, slot, ..." */
static int l_parameter_names(lua_State *L)
{
    lua_Debug about;
    Text *names = host_scratch(L);
    lua_settop(L, 1);
    const char *name = lua_getlocal(L, NULL, 1);
    for (int i = 2; name; name = lua_getlocal(L, NULL, i++))
        text_append(names, "%s%s", names->size ? ", " : "", name);
    lua_getinfo(L, ">u", &about);
    if (about.isvararg) text_append(names, "%s...", names->size ? ", " : "");
    lua_pushstring(L, text_chars(names));
    return 1;
}

/* Runs a scenario that also has the globals api_require, parameter_names and definitions. */
static ScriptRun run_privileged(const char *source)
{
    size_t size = 0;
    ScriptRun run = {.status = SCRIPT_FAILED};
    run.script =
        script_create("test.lua", source, strlen(source), &(ScriptOptions){.seed = 1}, &run.err);
    CU_ASSERT_PTR_NOT_NULL(run.script);
    if (!run.script) return run;
    lua_State *L = run.script->L;
    char *definitions = script_read_file("lua/api/slotscope.d.lua", &size);
    lua_pushstring(L, definitions);
    free(definitions);
    lua_setglobal(L, "definitions");
    api_push_require(L);
    lua_setglobal(L, "api_require");
    lua_register(L, "parameter_names", l_parameter_names);
    run.status = script_run(run.script, 3600 * SIM_SEC, &run.err);
    return run;
}

static void definitions_match_the_implementation(void)
{
    size_t size = 0;
    char *source = script_read_file("tests/scenarios/scripts/definitions.lua", &size);
    ScriptRun run = run_privileged(source ? source : "");
    CU_ASSERT_STRING_EQUAL(run.err.text, "");
    CU_ASSERT(script_is_well(&run) && script_expects(&run, true) > 200);
    script_run_close(&run);
    free(source);
}

static void internal_errors_name_the_module(void)
{
    static const char start[] = "test.lua:2: lua/api/hosts/registry.lua:";
    ScriptRun run = run_privileged("\napi_require('hosts.registry').ip_text(nil)");
    CU_ASSERT_NSTRING_EQUAL(run.err.text, start, strlen(start));
    script_run_close(&run);
    script_run_refused("\ntable.sort { 1, 'a' }", "test.lua:2: attempt to compare");
}

static void scenarios_cannot_reach_the_modules(void)
{
    script_run_refused("require 'core'", "\"require\" is not available");
    ScriptRun run = script_run_whole("math.floor, table.concat, string.format = nil\n"
                                     "function firewall() end\n"
                                     "local c = cluster { formed = true }\n"
                                     "nemesis { kinds = 'firewall', every = '1s' }\n"
                                     "wait '1s' expect(fault(1) and c:check())",
                                     1);
    CU_ASSERT(script_is_well(&run));
    script_run_close(&run);
}

void test_script_api_suite(void)
{
    CU_pSuite suite = CU_add_suite("script: the modules of the API", NULL, NULL);
    CU_add_test(suite, "definitions match the implementation",
                definitions_match_the_implementation);
    CU_add_test(suite, "internal errors name the module", internal_errors_name_the_module);
    CU_add_test(suite, "scenarios cannot reach the modules", scenarios_cannot_reach_the_modules);
}
