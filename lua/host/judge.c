/* judge.c -- see judge.h. This file also has the Lua bindings that lua/api/questions uses. */
#include "lua/host/judge.h"

#include "lua/host/host.h"
#include "sim/base/text/word_fold.h"

#include <string.h>

#define ANSWER_SIZE_MAX 2000

/* --- the questions --- */

uint32_t script_question_count(const Script *script)
{
    return script->questions.count;
}

static bool is_replaced(const Script *script, const AskedQuestion *asked)
{
    for (uint32_t i = 0; asked->kind >= QUESTION_KNOB && i < script->questions.count; i++) {
        const AskedQuestion *other = &script->questions.items[i];
        if (other->kind < QUESTION_KNOB &&
            strcmp(text_chars(&other->name), text_chars(&asked->name)) == 0)
            return true;
    }
    return false;
}

ScriptQuestion script_question(const Script *script, uint32_t number)
{
    SIM_ASSERT(number < script->questions.count);
    const AskedQuestion *asked = &script->questions.items[number];
    return (ScriptQuestion){.kind = asked->kind,
                            .name = text_chars(&asked->name),
                            .text = text_chars(&asked->text),
                            .choices = text_chars(&asked->choices),
                            .cards = text_chars(&asked->cards),
                            .label = text_chars(&asked->label),
                            .most = asked->most,
                            .seq = asked->seq,
                            .is_replaced = is_replaced(script, asked)};
}

uint32_t script_question_at(const Script *script, uint64_t seq)
{
    for (uint32_t i = 0; seq > 0 && i < script->questions.count; i++) {
        if (script->questions.items[i].seq == seq) return i;
    }
    return JUDGE_NO_QUESTION;
}

void host_forget_questions(Script *script)
{
    for (uint32_t i = 0; i < script->questions.count; i++) {
        AskedQuestion *asked = &script->questions.items[i];
        text_deinit(&asked->name);
        text_deinit(&asked->text);
        text_deinit(&asked->choices);
        text_deinit(&asked->cards);
        text_deinit(&asked->label);
    }
    array_deinit(NULL, &script->questions);
}

/* --- calling Lua --- */

/* Sets *err to the error on top of the Lua stack, without its leading file position and "--set ". */
static bool take_error(Script *script, Error *err)
{
    static const char option[] = "--set ";
    int line;
    const char *text = lua_tostring(script->L, -1);
    text = text ? host_after_place(script, text, &line) : "the answer cannot be graded";
    if (strncmp(text, option, sizeof(option) - 1) == 0) text += sizeof(option) - 1;
    return error_set(err, "%s", text);
}

bool host_call_grader(Script *script, const char *name, int arguments, Error *err)
{
    lua_State *L = script->L;
    lua_rawgeti(L, LUA_REGISTRYINDEX, script->grader);
    lua_pushstring(L, name);
    lua_rotate(L, -2 - arguments, 2);
    script->steps = 0;
    script->is_inside = true;
    bool ok = lua_pcall(L, arguments + 1, 1, 0) == LUA_OK;
    script->is_inside = false;
    return ok || take_error(script, err);
}

void host_result_text(lua_State *L, const char *field, Text *out)
{
    if (lua_getfield(L, -1, field) == LUA_TSTRING) text_append(out, "%s", lua_tostring(L, -1));
    lua_pop(L, 1);
}

bool host_result_flag(lua_State *L, const char *field)
{
    lua_getfield(L, -1, field);
    bool flag = lua_toboolean(L, -1);
    lua_pop(L, 1);
    return flag;
}

/* --- judging --- */

static void read_grade(lua_State *L, AnswerGrade *grade)
{
    host_result_text(L, "sentence", &grade->sentence);
    host_result_text(L, "why", &grade->why);
    host_result_text(L, "plainest", &grade->plainest);
    host_result_text(L, "readable", &grade->readable);
    host_result_text(L, "note", &grade->note);
    grade->is_doubtful = host_result_flag(L, "is_doubtful");
    lua_getfield(L, -1, "points");
    grade->points = (uint32_t)lua_tointeger(L, -1);
    lua_getfield(L, -2, "cards");
    while (grade->cards.count < lua_rawlen(L, -1)) {
        lua_rawgeti(L, -1, (lua_Integer)grade->cards.count + 1);
        CardGrade card = {.is_right = host_result_flag(L, "is_right")};
        host_result_text(L, "readable", &card.readable);
        array_push(NULL, &grade->cards, card);
        lua_pop(L, 1);
    }
    lua_pop(L, 2);
}

static bool call_judge(Script *script, const char *function, int arguments, AnswerGrade *grade,
                       Error *err)
{
    bool ok = host_call_grader(script, function, arguments, err);
    if (ok) read_grade(script->L, grade);
    lua_pop(script->L, 1);
    return ok;
}

static bool push_answer(Script *script, uint32_t number, const char *answer, Error *err)
{
    const char *name = script_question(script, number).name;
    if (strlen(answer) > ANSWER_SIZE_MAX)
        return error_set(err, "%s: the answer has more than %d characters", name, ANSWER_SIZE_MAX);
    lua_pushinteger(script->L, (lua_Integer)number + 1);
    lua_pushstring(script->L, answer);
    return true;
}

bool script_judge(Script *script, uint32_t number, const char *answer, AnswerGrade *grade,
                  Error *err)
{
    return push_answer(script, number, answer, err) && call_judge(script, "judge", 2, grade, err);
}

bool script_read_answer(Script *script, uint32_t number, const char *answer, AnswerGrade *grade,
                        Error *err)
{
    return push_answer(script, number, answer, err) && call_judge(script, "read", 2, grade, err);
}

bool script_judge_choice(Script *script, uint32_t number, uint32_t card, uint32_t choice,
                         AnswerGrade *grade, Error *err)
{
    SIM_ASSERT(number < script->questions.count);
    lua_pushinteger(script->L, (lua_Integer)number + 1);
    lua_pushinteger(script->L, (lua_Integer)card + 1);
    lua_pushinteger(script->L, choice);
    return call_judge(script, "judge_choice", 3, grade, err);
}

void answer_grade_deinit(AnswerGrade *grade)
{
    text_deinit(&grade->sentence);
    text_deinit(&grade->why);
    text_deinit(&grade->plainest);
    text_deinit(&grade->readable);
    text_deinit(&grade->note);
    for (uint32_t i = 0; i < grade->cards.count; i++) text_deinit(&grade->cards.items[i].readable);
    array_deinit(NULL, &grade->cards);
}

/* Calls the function `check` of the grader for each question of one kind. */
static bool check_each(Script *script, QuestionKind kind, const char *check, Error *err)
{
    for (uint32_t i = 0; i < script->questions.count; i++) {
        if (script->questions.items[i].kind != kind) continue;
        Error why;
        lua_pushinteger(script->L, (lua_Integer)i + 1);
        lua_pushinteger(script->L, ANSWER_SIZE_MAX);
        bool ok = host_call_grader(script, check, 2, &why);
        lua_pop(script->L, 1);
        if (!ok) return error_set(err, "%s: %s", script->name, why.text);
    }
    return true;
}

bool script_check_solvable(Script *script, Error *err)
{
    return check_each(script, QUESTION_EXERCISE, "check_solvable", err);
}

bool script_check_solutions(Script *script, Error *err)
{
    return script->options.setting_count > 0 ||
           (check_each(script, QUESTION_KNOB, "check_solution", err) &&
            check_each(script, QUESTION_CHALLENGE, "check_solution", err));
}

/* --- for lua/api --- */

/* core.question(kind, name, text, choices, cards, label, most, seq): registers a question that the run has reached */
static int l_question(lua_State *L)
{
    static const char *const kinds[] = {"prediction", "exercise", "knob", "challenge", NULL};
    AskedQuestion asked = {.kind = (QuestionKind)luaL_checkoption(L, 1, NULL, kinds),
                           .most = (uint32_t)luaL_checkinteger(L, 7),
                           .seq = (uint64_t)luaL_checkinteger(L, 8)};
    Text *texts[] = {&asked.name, &asked.text, &asked.choices, &asked.cards, &asked.label};
    size_t size = 0;
    for (int i = 0; i < (int)ARRAY_LENGTH(texts); i++) size += strlen(luaL_checkstring(L, i + 2));
    host_charge(L, COMMAND_STEPS + size);
    for (int i = 0; i < (int)ARRAY_LENGTH(texts); i++)
        text_append(texts[i], "%s", lua_tostring(L, i + 2));
    array_push(NULL, &host_of(L)->questions, asked);
    return 0;
}

/* core.settle_question(number): makes this prediction worth a point, because one of its choices has come true */
static int l_settle_question(lua_State *L)
{
    Script *script = host_of(L);
    lua_Integer number = luaL_checkinteger(L, 1);
    SIM_ASSERT(number >= 1 && number <= script->questions.count);
    script->questions.items[number - 1].most = 1;
    return 0;
}

/* core.grader(function): registers the Lua function through which C code judges answers (host_call_grader) */
static int l_grader(lua_State *L)
{
    luaL_checktype(L, 1, LUA_TFUNCTION);
    lua_settop(L, 1);
    host_of(L)->grader = luaL_ref(L, LUA_REGISTRYINDEX);
    return 0;
}

/* core.fold_words(text) -> its words in lower case */
static int l_fold_words(lua_State *L)
{
    Text *words = host_scratch(L);
    words_fold(luaL_checkstring(L, 1), words);
    lua_pushlstring(L, text_chars(words), words->size);
    return 1;
}

const luaL_Reg core_judge_functions[] = {{"question", l_question},
                                         {"settle_question", l_settle_question},
                                         {"grader", l_grader},
                                         {"fold_words", l_fold_words},
                                         {NULL, NULL}};
