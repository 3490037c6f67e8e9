/* evidence.c -- the sentences that describe the evidence figure, with their predicates; see sentence.h. */
#include "sim/trace/narration/picture.h"
#include "tests/beats/description/reading.h"

#include <string.h>

/* The quoted texts must be rows of the FIGURE record, in their order and with their host. `argument` says whether they
 * are headings. */
static bool quotes_rows(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    const char *rest = sentence->texts[0];
    PictureRow row;
    for (uint32_t i = 0; picture_row(options.rows, i, &row); i++) {
        if (row.count < 3 ||
            !trace_text_equal(row.cells[0], trace_text(sentence->argument ? "source" : "line")))
            continue;
        bool has_host = !trace_text_equal(row.cells[1], trace_text("-"));
        if (has_host != (sentence->hosts[0].count > 0) ||
            (has_host && picture_number(&row, 1, HOSTS_MAX) != reading_host(sentence, 0)))
            continue;
        TraceText text = row.cells[2];
        if (strncmp(rest, text.chars, text.size) != 0 ||
            (rest[text.size] && rest[text.size] != '"'))
            continue;
        if (!rest[text.size]) return true;
        rest = strchr(rest + text.size + 1, '"'); /* past ", " or " and " */
        if (!rest++) return false;
    }
    return false;
}

const SentencePattern evidence_sentences[] = {
    {"A panel has the heading \"*\", for @.", quotes_rows, true},
    {"A panel has the heading \"*\".", quotes_rows, true},
    {"It reads \"*\", about @.", quotes_rows, false},
    {"It reads \"*\".", quotes_rows, false},
    {0}};
