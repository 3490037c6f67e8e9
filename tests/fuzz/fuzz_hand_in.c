/* fuzz_hand_in.c -- any bytes as a hand-in file, a stored record and a name. Mutations rarely keep a checksum, so the
 * lines of the input also become the entries of a record, which must survive writing and reading. */
#include "tests/fuzz/targets.h"

#include "lua/classroom/work/actions.h"
#include "lua/classroom/work/hand_in.h"
#include "lua/classroom/work/score.h"
#include "sim/base/assert.h"

#define INPUT_MAX 65536
#define LINES_MAX 64

static void check_actions(const WorkRecord *record)
{
    WorkActions actions = {0};
    work_actions(record, record->entries.count, &actions);
    for (uint32_t i = 0; i < actions.count; i++) {
        const WorkEntry *action = actions.items[i];
        Command command;
        Text line = {0};
        if (action->kind == WORK_COMMAND) work_action_command(action, &command);
        work_action_line(action, &line);
        bool is_data = work_is_data_line(text_chars(&line));
        if (action->kind <= WORK_SKIP) SIM_ASSERT(is_data);
        text_deinit(&line);
    }
    array_deinit(NULL, &actions);
}

static void check_record(const WorkRecord *record, const char *student)
{
    Text json = {0};
    HandIn file;
    hand_in_write(student, record, 1, &json);
    SIM_ASSERT(hand_in_read(&file, text_chars(&json), NULL) == HAND_IN_OK);
    SIM_ASSERT(file.records.count == 1 && work_continues(&file.records.items[0], record));
    SIM_ASSERT(file.student.size <= HAND_IN_NAME_MAX && !strchr(text_chars(&file.student), '\n'));
    for (WorkQuestionKind kind = WORK_ASKS_PREDICTION; kind <= WORK_ASKS_GOAL; kind++)
        SIM_ASSERT(
            work_mark(record, &(WorkQuestion){.kind = kind, .number = 1, .maximum = 1}).points <=
            1);
    check_actions(record);
    hand_in_deinit(&file);
    text_deinit(&json);
}

static void check_file(const char *text)
{
    HandIn file;
    WorkRecord record;
    Error err = {{0}};
    if (hand_in_read(&file, text, &err) != HAND_IN_OK) SIM_ASSERT(err.text[0] != '\0');
    for (uint32_t i = 0; i < file.records.count; i++) check_record(&file.records.items[i], "");
    if (work_parse(&record, text, NULL)) check_record(&record, "");
    work_deinit(&record);
    hand_in_deinit(&file);
}

static void check_lines(const char *text)
{
    WorkRecord record;
    Text line = {0};
    work_init(&record, "fuzz.lua", slice_of(text), 1, NULL, 0);
    for (const char *at = text; *at && record.entries.count < LINES_MAX; at += *at == '\n') {
        uint32_t first = (uint8_t)*at++;
        text_clear(&line);
        text_append_bytes(&line, at, (uint32_t)strcspn(at, "\n"));
        at += line.size;
        work_append(&record, (WorkEntry){.kind = (WorkEntryKind)(first % WORK_KIND_COUNT),
                                         .number = first / 64,
                                         .points = line.size,
                                         .text = text_chars(&line)});
    }
    check_record(&record, text_chars(&line));
    work_deinit(&record);
    text_deinit(&line);
}

int fuzz_hand_in(const uint8_t *bytes, size_t size)
{
    Text text = {0}, name = {0};
    if (size == 0 || size > INPUT_MAX) return 0;
    text_append_bytes(&text, bytes, (uint32_t)size);
    check_file(text.chars);
    check_lines(text.chars);
    hand_in_file_name(text.chars, text.chars, &name);
    SIM_ASSERT(name.size < 255 && !strpbrk(name.chars, "/\\:") && !strchr(".-", name.chars[0]));
    text_deinit(&name);
    text_deinit(&text);
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_hand_in(bytes, size);
}
