/* describe.c -- the present beat as text, for a screen reader; see screen.h. */
#include "viz/screens/lesson/parts.h"

#include "sim/trace/picture.h"
#include "sim/trace/record.h"
#include "viz/scene/markup.h"

#include <string.h>

static void add_line(const char *name, TraceText text, Text *out)
{
    text_append(out, "%s\t", name);
    markup_plain(text, out);
    text_append(out, "\n");
}

static void describe_question(LessonScreen *screen, const Beat *beat, Text *out)
{
    LessonQuestion question = lesson_question(screen, beat->question);
    Text verdict = {0};
    add_line("Question", question.text, out);
    for (uint32_t i = 0; i < question.count; i++)
        add_line(count_text(i + 1).chars, question.choices[i], out);
    prediction_verdict(screen, beat, screen->elapsed >= lesson_screen_duration(screen), &verdict);
    if (verdict.size > 0) add_line("Result", (TraceText){verdict.chars, verdict.size}, out);
    text_deinit(&verdict);
}

static void describe_turn(LessonScreen *screen, Text *out)
{
    const TurnScreen *turn = &screen->turn;
    TurnKind kind = turn->turn.kind;
    Text result = {0};
    add_line(kind < TURN_EXERCISE ? "Your turn" : "Exercise", turn->turn.goal, out);
    if (kind == TURN_CARDS) add_line("Case", turn->turn.cards.items[turn->card].text, out);
    for (uint32_t i = 0; i < turn->turn.choices.count; i++) {
        if (kind != TURN_SLIDER || i == turn->choice)
            add_line(kind == TURN_SLIDER ? "Value" : count_text(i + 1).chars,
                     turn->turn.choices.items[i].label, out);
    }
    controls_result(screen, &result);
    if (result.size > 0) add_line("Result", trace_text(result.chars), out);
    text_deinit(&result);
}

static void describe_end(const LessonScreen *screen, Text *out)
{
    TraceRecord record;
    PictureRow row;
    Records takeaways =
        records_between(&screen->source.index->records, TRACE_TAKEAWAY, 0, UINT64_MAX);
    if (screen->failure) {
        add_line("Error", trace_text(screen->failure), out);
        return;
    }
    text_append(out, "\tEnd of the lesson.\n");
    while (records_take_first(&takeaways, &record)) {
        for (uint32_t i = 0; picture_row(record.u.TAKEAWAY.rows, i, &row); i++) {
            FigureText kind = figure_text(row.count >= 2 ? row.cells[0] : trace_text(""));
            if (strcmp(kind.chars, "title") == 0) add_line("Summary", row.cells[1], out);
            if (strcmp(kind.chars, "text") == 0) add_line("", row.cells[1], out);
        }
    }
}

void lesson_screen_describe(LessonScreen *screen, Text *out)
{
    TraceRecord record;
    if (screen->beat >= screen->beats.count) {
        describe_end(screen, out);
        return;
    }
    const Beat *beat = &screen->beats.items[screen->beat];
    if (beat->kind == BEAT_TURN) {
        describe_turn(screen, out);
        return;
    }
    if (beat->question) {
        describe_question(screen, beat, out);
        return;
    }
    trace_get(screen->source.model->trace, beat->begin.seq, &record);
    text_append(out, "Beat %u", screen->beat + 1);
    add_line("", record.u.SAY.text, out);
}
