/* grading_keys.c -- connects a Grading to the answer keys of lua/classroom/keys (grading.h). */
#include "lua/classroom/keys/retired.h"
#include "viz/cli/classroom/grading.h"
#include "viz/os/spill_file.h"

bool answer_keys_find(AnswerKeys *keys, const Origin *origin, Error *err)
{
    KeyScenario scenario = {
        .path = text_chars(&origin->path),
        .source = {(const char *)origin->source.bytes, (uint32_t)origin->source.size},
        .options = {.seed = origin->seed,
                    .settings = origin->settings,
                    .setting_count = origin->setting_count,
                    .reproduce = text_chars(&origin->reproduce),
                    .spill = spill_file_device()},
        .goal = origin->goal,
        .check_settings = cli_check_settings};
    return answer_keys_play(keys, &scenario, err);
}

bool answer_keys_confirm(const AnswerKeys *keys, const Origin *origin, const Text *answers,
                         Error *err)
{
    (void)origin;
    return answer_keys_check(keys, answers, err);
}

void grading_fit_table(Grading *grading, const CsvTable *cells, Text *notice)
{
    Grading retired = {0};
    if (retired_open(&retired.keys, &grading->keys) &&
        retired_fits_table(grading_quiz(&retired), grading_quiz(grading), cells))
        retired_swap(&retired.keys, &grading->keys, notice);
    grading_deinit(&retired);
}

void grading_fit_text(Grading *grading, const char *text, Text *notice)
{
    Grading retired = {0};
    if (retired_open(&retired.keys, &grading->keys) &&
        retired_fits_text(grading_quiz(&retired), grading_quiz(grading), text))
        retired_swap(&retired.keys, &grading->keys, notice);
    grading_deinit(&retired);
}
