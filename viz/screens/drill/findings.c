/* findings.c -- lists the texts and buttons of a drill: its verdict, its table, and its weak places. */
#include "viz/screens/drill/screen.h"

#include "viz/scene/markup.h"

#include <inttypes.h>
#include <stdio.h>

static const char *plural(uint64_t count)
{
    return count == 1 ? "" : "s";
}

/* Makes a row select something, and marks it if that is selected. */
static void offer(const DrillScreen *board, ContentItem *row, DrillAction action, uint32_t index)
{
    row->action = (int)action;
    row->argument = index;
    if (drill_screen_selects(board, action, index)) row->mark = CONTENT_CHOSEN;
}

/* --- the header --- */

static void add_title(const DrillScreen *board, ResultsPage *page)
{
    const Drill *drill = &board->drill;
    FigureText *state = &page->content.state;
    uint64_t seeds = board->plan.last - board->plan.first + 1;
    uint32_t faults = drill->total.tried;
    text_append(&page->title, "Drill of %s", text_file_name(board->plan.scenario));
    if (!drill->is_finished)
        snprintf(state->chars, sizeof(state->chars), "%" PRIu64 " of %" PRIu64 " runs so far",
                 drill->runs, drill->runs_wanted);
    else if (drill->total.inferred > 0)
        snprintf(state->chars, sizeof(state->chars), "%u faults, %u inferred", faults,
                 drill->total.inferred);
    else
        snprintf(state->chars, sizeof(state->chars), "%u fault%s, %" PRIu64 " seed%s each", faults,
                 plural(faults), seeds, plural(seeds));
}

/* A page cannot start a drill. */
static void add_buttons(const DrillScreen *board, ResultsPage *page)
{
    bool has_run = drill_screen_chosen(board) != DRILL_NONE;
    if (drill_screen_can_repair(board) && !surface_is_bare(&page->surface))
        content_add_button(&page->buttons, "Repair the twin and retest", DRILL_SCREEN_REPAIR, 0);
    content_add_button(&page->buttons, "Open the run", has_run ? RESULTS_OPEN : 0, 0)->mark =
        has_run ? CONTENT_PRIMARY : CONTENT_UNMARKED;
}

/* --- the verdict --- */

static void add_repaired(const DrillScreen *board, ResultsPage *page)
{
    const Drill *repaired = &board->repaired;
    if (board->is_repairing)
        results_page_add(page, CONTENT_TEXT, "Testing the repaired twin: %" PRIu64 " runs so far.",
                         repaired->runs);
    else if (repaired->weak == 0 && repaired->broken > 0)
        results_page_add(page, CONTENT_TEXT, "After repair: runs without a result.");
    else if (repaired->weak == 0)
        results_page_add(page, CONTENT_TEXT, "After repair: no weak place.");
    else
        results_page_add(page, CONTENT_TEXT, "After repair: %u weak place%s.", repaired->weak,
                         plural(repaired->weak));
    results_page_add(page, CONTENT_NOTE, "The twin is a copy. Your cluster is not changed.");
}

static void add_verdict(const DrillScreen *board, ResultsPage *page)
{
    const Drill *drill = &board->drill;
    Text verdict = {0};
    if (drill->weak > 0)
        results_page_add(page, CONTENT_TITLE, "%u weak place%s", drill->weak, plural(drill->weak));
    else if (drill->broken > 0)
        results_page_add(page, CONTENT_TITLE, "%u run%s without a result", drill->broken,
                         plural(drill->broken));
    else if (drill->runs == 0) results_page_add(page, CONTENT_TITLE, "No test has finished yet");
    else
        results_page_add(page, CONTENT_TITLE, "No weak place found%s",
                         drill->is_finished ? "" : " yet");
    drill_verdict_text(drill, &verdict);
    results_page_add(page, CONTENT_TEXT, "%s", text_chars(&verdict));
    text_deinit(&verdict);
    if (results_are_mixed(&board->results))
        results_page_add(page, CONTENT_WARNING, "Tested by mixed releases of Slotscope.");
    if (board->has_repaired || board->is_repairing) add_repaired(board, page);
}

/* --- the table --- */

static void add_row(const DrillScreen *board, ResultsPage *page, DrillKind kind)
{
    const DrillRow *row = &board->drill.rows[kind], *better = &board->repaired.rows[kind];
    ContentItem *item = results_page_add(page, CONTENT_ROW, "%s", drill_kind_title(kind));
    if (board->has_repaired && better->tried > 0)
        text_append(&item->value, "%u → %u of %u", row->survived, better->survived, better->tried);
    else text_append(&item->value, "%u of %u", row->survived, row->tried);
    if (row->survived > 0)
        text_append(&item->value, ", %s%.1f s", row->impact.is_open ? ">" : "", row->impact.outage);
    if (row->survived < row->tried) item->mark = CONTENT_WRONG;
    offer(board, item, DRILL_SCREEN_ROW, kind);
}

static void add_table(const DrillScreen *board, ResultsPage *page)
{
    bool has_heading = false;
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) {
        if (board->drill.rows[kind].tried == 0) continue;
        if (!has_heading)
            text_append(&results_page_add(page, CONTENT_HEADING, "%s",
                                          board->cluster.is_during ? "Runs" : "Faults")
                             ->value,
                        "survived, max recovery");
        has_heading = true;
        add_row(board, page, (DrillKind)kind);
    }
}

/* --- weak places --- */

/* Appends markup to an item: the words about a weak place between two pieces of markup, if there are any. */
static void append_words(const DrillScreen *board, ContentItem *item, uint32_t place,
                         PlaceWords *write, const char *before, const char *after)
{
    Text words = {0};
    write(&board->drill, &board->drill.places.items[place], &words);
    if (words.size > 0) {
        text_append(&item->text, "%s", before);
        markup_escape(words.chars, &item->text);
        text_append(&item->text, "%s", after);
    }
    text_deinit(&words);
}

static void add_place(const DrillScreen *board, ResultsPage *page, uint32_t index)
{
    Content *content = &page->content;
    ContentItem *item = content_add(content, CONTENT_ROW, trace_text("*"));
    if (index < board->drill.weak) text_append(&item->text, "(%u) ", index + 1);
    append_words(board, item, index, place_title, "", "*");
    if (board->drill.places.items[index].is_inferred) text_append(&item->value, "inferred");
    offer(board, item, DRILL_SCREEN_PLACE, index);
    item = content_add(content, CONTENT_NOTE, trace_text(""));
    append_words(board, item, index, place_what, "", "");
    append_words(board, item, index, place_help, "\n*Remedy:* ", "");
    if (!board->cluster.is_during) append_words(board, item, index, place_command, " `", "`");
}

static void add_places(const DrillScreen *board, ResultsPage *page)
{
    for (uint32_t i = 0; i < board->drill.places.count; i++) {
        if (i == board->drill.weak) results_page_add(page, CONTENT_HEADING, "Unavoidable");
        else if (i == 0) results_page_add(page, CONTENT_HEADING, "Weak places");
        add_place(board, page, i);
    }
}

/* --- zones, pairs, and the scope --- */

FigureText drill_screen_outcome(const DrillFault *fault)
{
    FigureText text;
    if (fault_is_survived(fault))
        snprintf(text.chars, sizeof(text.chars), "recovers in %.1f s", fault->longest);
    else if (fault->failed > 0 && fault->slots > 0)
        snprintf(text.chars, sizeof(text.chars), "%u slots unserved", fault->slots);
    else if (fault->failed > 0)
        text = figure_text(trace_text(fault->is_back ? "data loss" : "no service"));
    else text = figure_text(trace_text(fault->broken > 0 ? "no result" : "not tested yet"));
    return text;
}

static void add_zones(const DrillScreen *board, ResultsPage *page)
{
    if (board->drill.rows[DRILL_ZONES].tried > 0) results_page_add(page, CONTENT_HEADING, "Zones");
    for (uint32_t i = 0; i < board->zones.count; i++) {
        uint32_t index = board->zones.items[i].fault;
        if (index == DRILL_NONE) continue;
        const DrillFault *fault = &board->drill.faults.items[index];
        Text name = {0};
        drill_fault_text(&board->drill, fault, &name);
        ContentItem *row = results_page_add(page, CONTENT_ROW, "%s", text_chars(&name));
        text_append(&row->value, "%s", drill_screen_outcome(fault).chars);
        if (!fault_is_survived(fault)) row->mark = CONTENT_WRONG;
        offer(board, row, DRILL_SCREEN_FAULT, index);
        text_deinit(&name);
    }
}

static bool has_kind(const DrillScreen *board, const DrillFault *fault, PlaceKind kind)
{
    for (uint32_t i = 0; i < fault->places.count; i++)
        if (board->drill.places.items[fault->places.items[i]].kind == kind) return true;
    return false;
}

/* Counts the pairs that are not survived by their reason. */
static void add_pairs(const DrillScreen *board, ResultsPage *page)
{
    static const char *const reasons[] = {"A weak place", "A primary and all its replicas",
                                          "A majority of the primaries"};
    const DrillRow *row = &board->drill.rows[DRILL_PAIRS];
    uint32_t counts[ARRAY_LENGTH(reasons)] = {0};
    if (row->survived == row->tried) return;
    for (uint32_t i = 0; i < board->drill.faults.count; i++) {
        const DrillFault *fault = &board->drill.faults.items[i];
        if (fault->kind != DRILL_PAIRS || fault->failed == 0) continue;
        if (drill_screen_has_weak_place(board, fault)) counts[0]++;
        else counts[has_kind(board, fault, PLACE_HALF) ? 2 : 1]++;
    }
    results_page_add(page, CONTENT_HEADING, "%u of %u pairs cause an outage",
                     row->tried - row->survived, row->tried);
    for (size_t i = 0; i < ARRAY_LENGTH(reasons); i++) {
        if (counts[i] > 0)
            text_append(&results_page_add(page, CONTENT_ROW, "%s", reasons[i])->value, "%u",
                        counts[i]);
    }
}

static void add_scope(const DrillScreen *board, ResultsPage *page)
{
    const DrillNotes *untried = &board->cluster.untried;
    Text text = {0};
    results_page_add(page, CONTENT_HEADING, "What was tested");
    if (board->cluster.is_during) {
        drill_undisturbed_text(&board->drill, &text);
        results_page_add(page, CONTENT_TEXT, "%s", text_chars(&text));
        text_clear(&text);
    }
    text_append(&text, "Pass criterion: %s.",
                board->cluster.is_during
                    ? "no lasting outage or loss during the operation"
                    : "all slots served within 60 s, no acknowledged write lost");
    for (uint32_t i = 0; i < untried->count; i++)
        text_append(&text, "%s%s%s", i == 0 ? " Not tried, or only in part: " : "",
                    untried->items[i].id, i + 1 < untried->count ? ", " : ".");
    results_page_add(page, CONTENT_NOTE, "%s", text_chars(&text));
    text_deinit(&text);
}

void drill_screen_add_content(const DrillScreen *board, ResultsPage *page)
{
    add_title(board, page);
    add_buttons(board, page);
    add_verdict(board, page);
    add_table(board, page);
    add_places(board, page);
    add_zones(board, page);
    add_pairs(board, page);
    add_scope(board, page);
}
