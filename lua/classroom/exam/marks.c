/* marks.c -- what everything in the exam costs; exam.h has the prices. */
#include "lua/classroom/exam/exam_internal.h"

static const uint32_t look_prices[EXAM_LOOKS] = {EXAM_PRICE_INFO, EXAM_PRICE_NODES, EXAM_PRICE_LOG};

/* Lost writes cost by their order of magnitude: whether it were 40 or 60 is chance. */
static const struct {
    uint32_t least, price;
} loss_prices[] = {{1000, 50}, {100, 40}, {10, 20}, {1, 5}, {0, 0}};

uint32_t exam_price(ExamLook look)
{
    return look_prices[look];
}

static_assert(EXAM_MOST - EXAM_CAUSE_WRONG < EXAM_PASS, "passing needs the right diagnosis");

int exam_wrong_price(const Exam *exam)
{
    return exam->rules == EXAM_RULES_2 ? EXAM_CAUSE_WRONG : EXAM_OFFERED_WRONG;
}

static uint32_t loss_price(uint32_t lost)
{
    uint32_t i = 0;
    while (lost < loss_prices[i].least) i++;
    return loss_prices[i].price;
}

static int unlimited_points(const Exam *exam)
{
    int sum = EXAM_MOST;
    uint32_t count;
    for (ExamItem item = 0; item < EXAM_LIMIT; item++) sum += exam_item(exam, item, &count);
    return sum;
}

int exam_item(const Exam *exam, ExamItem item, uint32_t *count)
{
    uint32_t sum = 0;
    *count = 0;
    switch (item) {
    case EXAM_LOOKED:
        for (ExamLook look = 0; look < EXAM_LOOKS; look++) {
            *count += exam->looks[look];
            sum += exam->looks[look] * look_prices[look];
        }
        return -(int)sum;
    case EXAM_TRIED: *count = exam->tries; return -(int)(exam->tries * EXAM_PRICE_TRY);
    case EXAM_MINUTES:
        *count = (uint32_t)(exam_error_time(exam) / (60 * SIM_SEC));
        return -(int)(*count * EXAM_PRICE_MINUTE);
    case EXAM_LOST: *count = exam->outcome.lost; return -(int)loss_price(exam->outcome.lost);
    case EXAM_ACTIONS:
        *count = exam->outcome.actions;
        return -(int)(exam->outcome.actions * EXAM_PRICE_ACTION);
    case EXAM_UNREPAIRED:
        *count = exam->is_over && !exam->outcome.is_served;
        return -(int)(*count * EXAM_PRICE_UNREPAIRED);
    case EXAM_NEEDLESS:
        *count = exam->rules == EXAM_RULES_2 ? exam->outcome.needless : 0;
        return -(int)(*count * EXAM_PRICE_NEEDLESS);
    case EXAM_CAUSE:
        /* Before the end nobody may read from the points whether it was right. */
        *count = exam->chosen < EXAM_CHOICES || (exam->is_over && exam->rules == EXAM_RULES_2);
        if (*count == 0 || !exam->is_over) return 0;
        return exam->chosen == exam->right ? EXAM_CAUSE_RIGHT : -exam_wrong_price(exam);
    case EXAM_LIMIT: {
        int correction = (int)exam_points(exam) - unlimited_points(exam);
        *count = correction != 0;
        return correction;
    }
    case EXAM_ITEMS: break;
    }
    SIM_ASSERT(false);
    return 0;
}

uint32_t exam_points(const Exam *exam)
{
    int sum = unlimited_points(exam);
    return sum < 0 ? 0 : sum > EXAM_MOST ? EXAM_MOST : (uint32_t)sum;
}

void exam_item_text(const Exam *exam, ExamItem item, Text *out)
{
    static const char *const words[EXAM_ITEMS][2] = {{"inspection", "inspections"},
                                                     {"trial repair", "trial repairs"},
                                                     {"minute of errors", "minutes of errors"},
                                                     {"lost write", "lost writes"},
                                                     {"repair action", "repair actions"},
                                                     {"on a healthy node", "on healthy nodes"},
                                                     {"errors continue", "errors continue"},
                                                     {"diagnosis", "diagnosis"},
                                                     {"limit of 0 to 100", "limit of 0 to 100"}};
    uint32_t count;
    exam_item(exam, item, &count);
    if (item <= EXAM_NEEDLESS) text_append(out, "%u ", count);
    if (item == EXAM_CAUSE && exam->chosen == EXAM_CHOICES) text_append(out, "no ");
    text_append(out, "%s", words[item][count != 1]);
}
