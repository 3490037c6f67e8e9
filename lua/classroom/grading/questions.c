/* questions.c -- see questions.h. */
#include "lua/classroom/grading/questions.h"

#include <stdio.h>
#include <string.h>

void questions_deinit(Questions *questions)
{
    for (uint32_t i = 0; i < questions->count; i++) {
        text_deinit(&questions->items[i].name);
        text_deinit(&questions->items[i].question);
        text_deinit(&questions->items[i].choices);
        text_deinit(&questions->items[i].cards);
        text_deinit(&questions->items[i].label);
    }
    array_deinit(NULL, questions);
}

uint32_t questions_exercise_count(const Questions *questions)
{
    uint32_t count = 0;
    while (count < questions->count && questions->items[count].choices.size == 0) count++;
    return count;
}

uint32_t questions_in_run_order(const Questions *questions, uint32_t position)
{
    uint32_t exercises = questions_exercise_count(questions), passed = 0;
    for (; passed < exercises; passed++) {
        uint32_t asked_at = passed + questions->items[passed].predictions_before;
        if (asked_at == position) return passed;
        if (asked_at > position) break;
    }
    return exercises + position - passed;
}

static bool has_numbered_predictions(const Questions *questions)
{
    for (uint32_t i = questions_exercise_count(questions); i < questions->count; i++) {
        char name[32];
        snprintf(name, sizeof(name), "prediction %u", questions->items[i].predictions_before + 1);
        if (strcmp(name, text_chars(&questions->items[i].name)) != 0) return false;
    }
    return true;
}

void questions_append_names(const Questions *questions, const char *separator, Text *out)
{
    uint32_t named = has_numbered_predictions(questions) ? questions_exercise_count(questions)
                                                         : questions->count;
    for (uint32_t i = 0; i < named; i++)
        text_append(out, "%s%s", i > 0 ? separator : "", text_chars(&questions->items[i].name));
    if (questions->count > named) text_append(out, "%spredictions", named > 0 ? separator : "");
}

bool questions_counts_in_text(const Questions *questions, uint32_t question)
{
    uint32_t exercises = questions_exercise_count(questions);
    return question < exercises || exercises == 0 || questions->items[question].is_named;
}
