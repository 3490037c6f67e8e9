/* fuzz_exam_record.c -- any bytes as a recorded exam, and its first lines as the paths of submissions. Nothing is
 * simulated. A line that is accepted names a node and a cause that exist; one that is refused has a sentence. */
#include "tests/fuzz/targets.h"

#include "lua/classroom/exam/record.h"
#include "lua/classroom/grading/students.h"
#include "lua/syntax/source_text.h"
#include "sim/base/assert.h"

#define INPUT_MAX 65536
#define PATHS_MAX 4

static void check_line(const char *text)
{
    ExamLine line;
    Error err = {{0}};
    if (!exam_line_read(text, &line, &err)) SIM_ASSERT(err.text[0] != '\0');
    else if (line.kind == EXAM_LINE_LOOK)
        SIM_ASSERT(line.number < EXAM_HOSTS && line.look < EXAM_LOOKS);
    else if (line.kind == EXAM_LINE_CAUSE)
        SIM_ASSERT(line.number <= (line.rules == EXAM_RULES_1 ? EXAM_OFFERED : EXAM_CHOICES));
}

static void check_record(const char *text)
{
    ExamRecord record;
    Text name = {0};
    const char *paths[PATHS_MAX];
    uint32_t count = 0;
    exam_record_read(&record, text);
    SIM_ASSERT(record.scripts <= record.lines.count);
    for (uint32_t i = 0; i < record.lines.count; i++) {
        const RecordLine *line = &record.lines.items[i];
        SIM_ASSERT(line->number == record.seed_line + i + 1);
        check_line(text_chars(&line->text));
        if (count < PATHS_MAX) paths[count++] = text_chars(&line->text);
    }
    for (uint32_t i = 0; i < count; i++) student_of_path(paths, count, i, &name);
    text_deinit(&name);
    exam_record_deinit(&record);
}

int fuzz_exam_record(const uint8_t *bytes, size_t size)
{
    Text text = {0};
    SourceProblem problem;
    if (size <= INPUT_MAX &&
        source_text_read((Slice){(const char *)bytes, (uint32_t)size}, &text, &problem))
        check_record(text_chars(&text));
    text_deinit(&text);
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_exam_record(bytes, size);
}
