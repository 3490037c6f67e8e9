/* secret.c -- see secret.h. */
#include "viz/scene/secret.h"

#include "sim/trace/record.h"

#include <stdio.h>
#include <string.h>

static bool has(const char *words, const char *part)
{
    return strstr(words, part) != NULL;
}

/* Question and choices, while the answer has not been told; false: nothing is asked. */
static bool open_question(const Model *model, const UiState *ui, char *words, size_t size)
{
    TraceRecord record;
    uint64_t now = model->state.seq;
    const IndexQuestion *question = ui->index ? run_index_question(ui->index, now) : NULL;
    bool is_told = question && question->told && question->told <= now && !ui->question_open;
    if (!question || is_told || question->seq > trace_count(model->trace)) return false;
    trace_get(model->trace, question->seq, &record);
    if (record.type != TRACE_PREDICT) return false;
    TraceText asked = record.u.PREDICT.question, choices = record.u.PREDICT.choices;
    snprintf(words, size, "%.*s %.*s", (int)asked.size, asked.chars, (int)choices.size,
             choices.chars);
    return true;
}

uint32_t secret_answers(const Model *model, const UiState *ui)
{
    char words[600];
    if (!open_question(model, ui, words, sizeof(words))) return 0;
    bool is_about_replies =
        has(words, "ASK") || has(words, "MOVED") || has(words, "TRYAGAIN") || has(words, "answer");
    if (!is_about_replies) return 0;
    if (has(words, "new key")) return 1u << ASKED_NEW;
    if (has(words, "two keys") || has(words, "both keys") || has(words, "MGET"))
        return 1u << ASKED_TWO;
    return (1u << ASKED_COUNT) - 1;
}

bool secret_owners(const Model *model, const UiState *ui)
{
    char words[600];
    return open_question(model, ui, words, sizeof(words)) &&
           (has(words, "Whom ") || has(words, "Whose ") || has(words, "owner") ||
            has(words, "Who owns"));
}
