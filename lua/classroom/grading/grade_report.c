/* grade_report.c -- see grade_report.h. */
#include "lua/classroom/grading/grade_report.h"

#include "sim/analysis/export/json.h"
#include "sim/base/text/quote.h"

#include <stdio.h>
#include <string.h>

void question_grade_add_card(QuestionGrade *mark, const char *text, const char *readable,
                             bool is_right)
{
    CardMark card = {.is_right = is_right};
    text_append(&card.text, "%s", text);
    text_append(&card.readable, "%s", readable);
    array_push(NULL, &mark->cards, card);
}

static void remove_cards(QuestionGrade *mark)
{
    for (uint32_t i = 0; i < mark->cards.count; i++) {
        text_deinit(&mark->cards.items[i].text);
        text_deinit(&mark->cards.items[i].readable);
    }
    array_deinit(NULL, &mark->cards);
}

static void drop_marks(GradeReport *paper, uint32_t kept)
{
    while (paper->marks.count > kept) {
        QuestionGrade *mark = &paper->marks.items[--paper->marks.count];
        text_deinit(&mark->name);
        text_deinit(&mark->question);
        text_deinit(&mark->given);
        text_deinit(&mark->sentence);
        text_deinit(&mark->why);
        text_deinit(&mark->readable);
        remove_cards(mark);
    }
}

void grade_report_deinit(GradeReport *paper)
{
    drop_marks(paper, 0);
    for (uint32_t i = 0; i < paper->about.count; i++) text_deinit(&paper->about.items[i]);
    array_deinit(NULL, &paper->marks);
    array_deinit(NULL, &paper->about);
    text_deinit(&paper->student);
    text_deinit(&paper->account);
    text_deinit(&paper->title);
    text_deinit(&paper->note);
    text_deinit(&paper->private_note);
    text_deinit(&paper->errors);
    text_deinit(&paper->appendix);
}

static void append_line(Text *lines, const char *line)
{
    if (lines->size > 0) text_append(lines, "\n");
    quote_terminal(lines, slice_of(line), TERMINAL_LINE);
}

void grade_report_add_note(GradeReport *paper, const char *format, ...)
{
    va_list args;
    Error line;
    va_start(args, format);
    error_vset(&line, format, args);
    va_end(args);
    append_line(&paper->note, line.text);
}

void grade_report_add_error(GradeReport *paper, const char *format, ...)
{
    va_list args;
    Error line;
    va_start(args, format);
    error_vset(&line, format, args);
    va_end(args);
    append_line(&paper->note, line.text);
    append_line(&paper->errors, line.text);
}

uint32_t grade_report_points(const GradeReport *paper)
{
    uint32_t sum = 0;
    for (uint32_t i = 0; i < paper->marks.count; i++) sum += paper->marks.items[i].points;
    return sum;
}

uint32_t grade_report_most(const GradeReport *paper)
{
    uint32_t sum = 0;
    for (uint32_t i = 0; i < paper->marks.count; i++) sum += paper->marks.items[i].most;
    return sum;
}

bool grade_report_is_open(const GradeReport *paper)
{
    for (uint32_t i = 0; i < paper->marks.count; i++) {
        if (paper->marks.items[i].is_open) return true;
    }
    return false;
}

static const char *open_suffix(const GradeReport *paper)
{
    return grade_report_is_open(paper) ? " so far; the grade is open" : "";
}

static const char *plural(uint32_t count)
{
    return count == 1 ? "" : "s";
}

/* On one line, although the answer to a grid has one for each card. */
static void append_given(Text *out, const QuestionGrade *mark)
{
    if (!mark->is_verdict)
        text_append(out, "%s",
                    mark->given.size > 0 ? "Your answer: "
                    : mark->is_forfeited ? "The solution was shown before you answered."
                                         : "No answer.");
    for (const char *at = text_chars(&mark->given); *at; at++) {
        if (*at == '\n') text_append(out, "; ");
        else text_append_bytes(out, at, 1);
    }
}

/* --- the text --- */

/* Each line of a text, indented. */
static void append_lines(Text *out, const char *text)
{
    while (*text != '\0') {
        size_t size = strcspn(text, "\n");
        text_append(out, "  %.*s\n", (int)size, text);
        text += size + (text[size] == '\n');
    }
}

static void append_report(const GradeReport *paper, Text *out)
{
    uint32_t most = grade_report_most(paper);
    append_line(out, text_chars(&paper->student));
    if (paper->student.size + paper->title.size == 0) append_line(out, "Unnamed");
    append_line(out, text_chars(&paper->title));
    text_append(out, ": %u of %u point%s%s\n", grade_report_points(paper), most, plural(most),
                open_suffix(paper));
    if (paper->note.size > 0) text_append(out, "\n%s\n", text_chars(&paper->note));
    for (uint32_t i = 0; i < paper->marks.count && !paper->is_absent; i++) {
        const QuestionGrade *mark = &paper->marks.items[i];
        if (mark->most == 0) continue;
        if (mark->is_open) text_append(out, "\n%s: open\n", text_chars(&mark->name));
        else
            text_append(out, "\n%s: %u of %u\n", text_chars(&mark->name), mark->points, mark->most);
        append_lines(out, text_chars(&mark->question));
        text_append(out, "  ");
        append_given(out, mark);
        text_append(out, "\n");
        if (mark->points == mark->most) continue;
        append_lines(out, text_chars(&mark->sentence));
        append_lines(out, text_chars(&mark->why));
    }
}

void grade_report_text(const GradeReport *paper, Text *out)
{
    Text report = {0};
    append_report(paper, &report);
    text_append(&report, "%s", text_chars(&paper->appendix));
    quote_terminal(out, (Slice){text_chars(&report), report.size}, TERMINAL_LINES);
    text_deinit(&report);
}

/* The first paragraph ends with ": 3 of 4 points", and at least one line comes before that. */
bool grade_report_is_text(const char *head)
{
    const char *first = strchr(head, '\n'), *last = strstr(head, "\n\n");
    for (const char *at = first;
         at && (at = strchr(at + 1, ':')) != NULL && (!last || at < last);) {
        int size = 0;
        if (sscanf(at, ": %*[0-9] of %*[0-9] point%n", &size) == 0 && size > 0) return true;
    }
    return false;
}

/* --- results.json --- */

static void add_test(cJSON *tests, const QuestionGrade *mark, ScoreVisibility scores)
{
    if (mark->most == 0) return;
    Text output = {0};
    cJSON *test = cJSON_CreateObject();
    text_append(&output, "%s%s", text_chars(&mark->question), mark->question.size > 0 ? "\n" : "");
    append_given(&output, mark);
    cJSON_AddStringToObject(test, "name", text_chars(&mark->name));
    if (!mark->is_open) cJSON_AddNumberToObject(test, "score", mark->points);
    cJSON_AddNumberToObject(test, "max_score", mark->most);
    if (!mark->is_open)
        cJSON_AddStringToObject(test, "status", mark->points == mark->most ? "passed" : "failed");
    cJSON_AddStringToObject(test, "output", text_chars(&output));
    cJSON_AddStringToObject(test, "visibility",
                            scores == SCORES_VISIBLE ? "visible" : "after_published");
    cJSON_AddItemToArray(tests, test);
    text_deinit(&output);
}

/* It is the same for right and wrong answers. */
static void append_receipt(const GradeReport *paper, Text *out)
{
    const char *before = "\nNo answer: ";
    text_append(out, "%s: the points are shown when the grades are published.",
                text_chars(&paper->title));
    for (uint32_t i = 0; i < paper->marks.count && !paper->is_ungraded; i++) {
        const QuestionGrade *mark = &paper->marks.items[i];
        if (mark->most == 0 || mark->given.size > 0 || mark->is_forfeited) continue;
        text_append(out, "%s%s", before, text_chars(&mark->name));
        before = ", ";
    }
}

void grade_report_results(const GradeReport *paper, ScoreVisibility scores, uint32_t seconds,
                          Text *out)
{
    Text summary = {0}, output = {0};
    cJSON *root = cJSON_CreateObject();
    text_append(&summary, "%s: %u of %u points%s", text_chars(&paper->title),
                grade_report_points(paper), grade_report_most(paper), open_suffix(paper));
    if (scores == SCORES_WITHHELD) append_receipt(paper, &output);
    else text_append(&output, "%s", text_chars(&summary));
    if (paper->note.size > 0) text_append(&output, "\n%s", text_chars(&paper->note));
    cJSON_AddNumberToObject(root, "score", grade_report_points(paper));
    if (seconds > 0) cJSON_AddNumberToObject(root, "execution_time", seconds);
    cJSON_AddStringToObject(root, "output", text_chars(&output));
    cJSON_AddStringToObject(root, "output_format", "text");
    cJSON_AddStringToObject(root, "test_output_format", "text");
    cJSON_AddStringToObject(root, "test_name_format", "text");
    cJSON_AddStringToObject(root, "visibility", "visible");
    cJSON *tests = cJSON_AddArrayToObject(root, "tests");
    for (uint32_t i = 0; i < paper->marks.count; i++)
        add_test(tests, &paper->marks.items[i], scores);
    if (scores == SCORES_WITHHELD)
        cJSON_AddStringToObject(cJSON_AddObjectToObject(root, "extra_data"), "summary",
                                text_chars(&summary));
    text_deinit(&summary);
    json_print(root, JSON_INDENTED, out);
    text_append(out, "\n");
    cJSON_Delete(root);
    text_deinit(&output);
}

bool grade_report_is_results(const char *head)
{
    return strncmp(head, "{\n\t\"score\":\t", 12) == 0 && strstr(head, "\n\t\"output\":\t\"");
}

/* --- between processes: one array of the values in a fixed order --- */

static void pack_text(cJSON *values, const Text *text)
{
    cJSON_AddItemToArray(values, cJSON_CreateString(text_chars(text)));
}

static void pack_cards(cJSON *values, const QuestionGrade *mark)
{
    cJSON *cards = cJSON_CreateArray();
    for (uint32_t i = 0; i < mark->cards.count; i++) {
        pack_text(cards, &mark->cards.items[i].text);
        pack_text(cards, &mark->cards.items[i].readable);
        cJSON_AddItemToArray(cards, cJSON_CreateBool(mark->cards.items[i].is_right));
    }
    cJSON_AddItemToArray(values, cards);
}

void grade_report_pack(const GradeReport *paper, Text *out)
{
    cJSON *values = cJSON_CreateArray();
    cJSON_AddItemToArray(values, cJSON_CreateBool(paper->is_ungraded));
    pack_text(values, &paper->note);
    pack_text(values, &paper->errors);
    for (uint32_t i = 0; i < paper->marks.count; i++) {
        const QuestionGrade *mark = &paper->marks.items[i];
        const Text *texts[] = {&mark->name,     &mark->question, &mark->given,
                               &mark->sentence, &mark->why,      &mark->readable};
        cJSON_AddItemToArray(values, cJSON_CreateNumber(mark->points));
        cJSON_AddItemToArray(values, cJSON_CreateNumber(mark->most));
        for (size_t k = 0; k < ARRAY_LENGTH(texts); k++) pack_text(values, texts[k]);
        pack_cards(values, mark);
    }
    json_print(values, JSON_ONE_LINE, out);
    cJSON_Delete(values);
}

static const cJSON *unpack_text(const cJSON *value, Text *text)
{
    text_clear(text);
    text_append(text, "%s", value->valuestring);
    return value->next;
}

static const cJSON *unpack_cards(const cJSON *cards, QuestionGrade *mark)
{
    for (const cJSON *text = cards->child; text;) {
        const cJSON *readable = text->next, *is_right = readable->next;
        question_grade_add_card(mark, text->valuestring, readable->valuestring,
                                cJSON_IsTrue(is_right));
        text = is_right->next;
    }
    return cards->next;
}

bool grade_report_unpack(GradeReport *paper, const char *packed)
{
    cJSON *values = json_parse(packed);
    if (!values) return false;
    paper->is_ungraded = cJSON_IsTrue(values->child);
    const cJSON *value =
        unpack_text(unpack_text(values->child->next, &paper->note), &paper->errors);
    drop_marks(paper, 0);
    for (uint32_t i = 0; value; i++) {
        array_push(NULL, &paper->marks, (QuestionGrade){.most = 0});
        QuestionGrade *mark = &paper->marks.items[i];
        Text *texts[] = {&mark->name,     &mark->question, &mark->given,
                         &mark->sentence, &mark->why,      &mark->readable};
        mark->points = (uint32_t)value->valueint;
        mark->most = (uint32_t)value->next->valueint;
        value = value->next->next;
        for (size_t k = 0; k < ARRAY_LENGTH(texts); k++) value = unpack_text(value, texts[k]);
        value = unpack_cards(value, mark);
    }
    cJSON_Delete(values);
    return true;
}
