/* secret.c -- see secret.h. */
#include "viz/scene/secret.h"

bool secret_is_kept(const Model *model, const UiState *ui)
{
    uint64_t now = model->state.seq;
    const IndexQuestion *question = ui->index ? run_index_question(ui->index, now) : NULL;
    return question && (ui->question_open || question->told == 0 || question->told > now);
}
