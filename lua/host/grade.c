/* grade.c -- see grade.h. */
#include "lua/host/grade.h"

#include "lua/host/host.h"

bool script_names_predictions(Script *script)
{
    bool names =
        host_call_grader(script, "names_predictions", 0, NULL) && lua_toboolean(script->L, -1);
    lua_pop(script->L, 1);
    return names;
}

void script_begin_grading(Script *script, bool asks_retired)
{
    lua_pushboolean(script->L, asks_retired);
    bool ok = host_call_grader(script, "begin", 1, NULL);
    SIM_ASSERT(ok);
    lua_pop(script->L, 1);
}

bool script_reads_answers(Script *script)
{
    bool reads =
        !host_call_grader(script, "reads_answers", 0, NULL) || lua_toboolean(script->L, -1);
    lua_pop(script->L, 1);
    return reads;
}

bool script_answer_key(Script *script, uint32_t number, AnswerKey *key, Error *err)
{
    lua_State *L = script->L;
    SIM_ASSERT(script_question(script, number).kind < QUESTION_KNOB);
    lua_pushinteger(L, (lua_Integer)number + 1);
    bool ok = host_call_grader(script, "describe", 1, err);
    if (ok) {
        host_result_text(L, "key", &key->key);
        host_result_text(L, "right", &key->right);
        host_result_text(L, "other", &key->other);
        key->is_guessed = host_result_flag(L, "is_guessed");
    }
    lua_pop(L, 1);
    return ok;
}

void answer_key_deinit(AnswerKey *key)
{
    text_deinit(&key->key);
    text_deinit(&key->right);
    text_deinit(&key->other);
}

/* --- for lua/api --- */

/* core.file_name(): that of the scenario, without its folder */
static int l_file_name(lua_State *L)
{
    lua_pushstring(L, text_file_name(host_of(L)->name));
    return 1;
}

const luaL_Reg core_grade_functions[] = {{"file_name", l_file_name}, {NULL, NULL}};
