/* translate.c -- see translate.h. lua/api/terminal/exam.lua reads the lines, with the parser of the terminal. */
#include "lua/classroom/exam/translate.h"

#include "lua/classroom/exam/exam_internal.h"
#include "lua/classroom/exam/record.h"
#include "lua/host/host.h"

#include <string.h>

typedef struct Translation {
    const char *function; /* the name of the function to call in lua/api/terminal/exam.lua */
    Slice line;
    uint32_t host;
    Text *out;
    Error *err;
    bool is_done;
} Translation;

static int call_module(lua_State *L)
{
    Translation *translation = lua_touserdata(L, 1);
    api_push_require(L);
    lua_pushliteral(L, "terminal.exam");
    lua_call(L, 1, 1);
    lua_getfield(L, -1, translation->function);
    lua_pushlstring(L, translation->line.chars, translation->line.size);
    lua_pushinteger(L, (lua_Integer)translation->host + 1);
    lua_call(L, 2, 2);
    if (lua_isnil(L, -2)) {
        error_set(translation->err, "%s", lua_tostring(L, -1));
        return 0;
    }
    text_append(translation->out, "%s", lua_tostring(L, -2));
    translation->host = (uint32_t)lua_tointeger(L, -1) - 1;
    translation->is_done = true;
    return 0;
}

static bool translate(Exam *exam, const char *function, Slice line, uint32_t *host, Text *out,
                      Error *err)
{
    Translation translation = {function, line, *host, out, err, false};
    if (!exam->translator)
        exam->translator = script_create("exam", "", 0, &(ScriptOptions){.seed = 1}, err);
    if (!exam->translator || !host_call_by_hand(exam->translator, call_module, &translation, err))
        return false;
    *host = translation.host;
    return translation.is_done;
}

bool exam_translate_script(Exam *exam, const char *script, uint32_t *host, Text *out, Error *err)
{
    bool ok = true;
    while (*script != '\0') {
        Slice line = {script, (uint32_t)strcspn(script, "\n")};
        if (!translate(exam, "statement", line, host, out, err)) {
            text_append_bytes(out, line.chars, line.size);
            ok = false;
        }
        script += line.size;
        if (*script == '\n') text_append_bytes(out, script++, 1);
    }
    return ok;
}

bool exam_translate_line(Exam *exam, const char *line, uint32_t *host, Text *out, Error *err)
{
    ExamLine read;
    uint32_t target = *host;
    if (!exam_line_read(line, &read, NULL))
        return translate(exam, "command", slice_of(line), host, out, err);
    bool has_script = read.kind == EXAM_LINE_TRY || read.kind == EXAM_LINE_REPAIR;
    const char *script = has_script ? read.script : line + strlen(line);
    text_append_bytes(out, line, (uint32_t)(script - line));
    return exam_translate_script(exam, script, &target, out, err);
}
