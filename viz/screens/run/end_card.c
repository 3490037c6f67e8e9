/* end_card.c -- the result of a run as a table: its outage, failed requests and lost data, and the same for each
 * change that was tried (alternatives.h). */
#include "viz/screens/run/parts.h"

#include "sim/analysis/branch/alternatives.h"
#include "sim/analysis/facts/availability.h"
#include "viz/draw/letters.h"

#include <string.h>

#define ROWS_MAX      (1 + ALTERNATIVES_SHOWN)
#define ROW_OBJECT    "change"
#define WIDE_FRAME    1000.0F /* a narrower table has no charts */
#define NARROW_FRAME  700.0F  /* in a narrower table, the figures stand below their row's title */
#define ROW_HEIGHT    100.0F
#define ROW_MIN       56.0F
#define OWNERS_HEIGHT 150.0F
#define SMALL_TEXT    18.0F
#define SMALL_LINE    24.0F
#define WORDS_MAX     90 /* on the card, in its caption and in the names on the time bar together */

#define PRINT(field, ...) snprintf(field, sizeof(field), __VA_ARGS__)

enum { CELL_OUTAGE, CELL_FAILED, CELL_LOST, CELL_COUNT };

typedef struct ResultCell {
    const char *heading;
    char value[48];
    char detail[96];
    uint64_t harm; /* for the comparison of rows */
} ResultCell;

typedef struct ResultRow {
    const Alternative *change; /* NULL for the run itself */
    ResultCell cells[CELL_COUNT];
} ResultRow;

typedef struct ResultTable {
    ResultRow rows[ROWS_MAX];
    uint32_t count;
    RunResult result;
    bool is_brief; /* it leaves out the owners, the heading of the charts and what went well */
    bool is_terse; /* its heading is short, and a subtitle replaces its title */
    char note[128];
} ResultTable;

/* --- the figures --- */

/* Returns true if a client's requests are stuck without a reply, even if not yet long enough to count as an outage. */
static bool has_hanging_requests(const MotionSource *source)
{
    const Metrics *metrics = source->index->measure;
    Availability availability = {0};
    bool hangs = false;
    for (uint32_t i = 0; i < requests_client_count(metrics) && !hangs; i++) {
        RequestTotals totals = requests_totals(metrics, i, source->model->time);
        uint32_t host = requests_client(metrics, i).number;
        if (totals.waiting == 0 || host >= source->model->hosts.count) continue;
        availability_from(&availability, &source->model->state, (HostId)host, HOST_NONE);
        hangs = totals.hanging > 0 || availability.slots[SERVICE_WAITING] > 0;
    }
    availability_deinit(&availability);
    return hangs;
}

/* Describes the delays that clients have noticed in a run without an outage. */
static void describe_delays(ResultCell *cell, const MotionSource *source)
{
    const Metrics *metrics = source->index->measure;
    SimTime now = source->model->time;
    SimSpan pause = requests_longest_pause(metrics);
    RequestBin all = {{0}};
    requests_add_bins(metrics, ALL_CLIENTS, (Stretch){0, now}, now, &all, 1);
    if (has_hanging_requests(source)) {
        cell->harm = 1;
        PRINT(cell->value, "not yet");
        PRINT(cell->detail, "%s unanswered",
              count_text(requests_totals(metrics, ALL_CLIENTS, now).waiting).chars);
    } else if (all.counts[REQUESTS_DELAYED] > 0 && pause < WAITING_MIN) {
        PRINT(cell->detail, "%s served late", count_text(all.counts[REQUESTS_DELAYED]).chars);
    } else if (pause > 0) {
        PRINT(cell->detail, "longest write pause: %s ms",
              count_text((pause + SIM_MS - 1) / SIM_MS).chars);
    }
}

/* With `shows_slots`, the time with unserved slots takes the place of the outage that clients have noticed. */
static ResultCell outage_cell(const ClientImpact *impact, bool shows_slots)
{
    SimSpan time =
        shows_slots && impact->unserved > impact->outage ? impact->unserved : impact->outage;
    bool goes_on = impact->is_open || impact->is_unserved;
    ResultCell cell = {shows_slots ? "Unserved" : "Outage", "none", "", time + goes_on};
    if (cell.harm > 0) PRINT(cell.value, "%s s", impact_seconds(time).chars);
    else if (!impact->has_requests && !shows_slots) PRINT(cell.value, "unknown");
    if (goes_on) PRINT(cell.detail, "not ended");
    return cell;
}

/* A table compares counts, because a percentage of a long run would round their differences away. */
static ResultCell failed_cell(const ClientImpact *impact, bool has_detail)
{
    ResultCell cell = {"Failed", "0%", "", impact->failed};
    double percent = 100 * (double)impact->failed / fmax((double)impact->requests, 1);
    if (!impact->has_requests) PRINT(cell.value, "-");
    else if (!has_detail) PRINT(cell.value, "%s", count_text(impact->failed).chars);
    else if (percent > 0 && percent < 1) PRINT(cell.value, "< 1%%");
    else PRINT(cell.value, "%.0f%%", percent < 100 ? fmin(percent, 99) : percent);
    if (has_detail && !impact->has_requests) PRINT(cell.detail, "no workload was recorded");
    else if (has_detail)
        PRINT(cell.detail, "%s of %s requests%s", count_text(impact->failed).chars,
              count_text(impact->requests).chars, impact->pending > 0 ? " failed or hang" : "");
    return cell;
}

static bool counts_keys(const ClientImpact *impact)
{
    return impact->lost_keys > impact->discarded || impact->evicted > 0;
}

/* Keys are given where they outnumber the writes, as when a node loses the data with which the run began. The
 * heading is the same for all rows, so writes need their unit if `names_unit` says that some row counts keys. */
static ResultCell loss_cell(const ClientImpact *impact, bool names_unit)
{
    uint64_t writes = impact->discarded;
    bool are_keys = counts_keys(impact);
    ResultCell cell = {names_unit ? "Lost data" : "Lost writes", "unknown", "",
                       (impact->lost_keys > writes ? impact->lost_keys : writes) + impact->evicted};
    if (!impact->knows_writes) return cell;
    if (are_keys || (writes > 0 && names_unit))
        PRINT(cell.value, "%s %s%s", count_text(cell.harm).chars, are_keys ? "key" : "write",
              cell.harm == 1 ? "" : "s");
    else PRINT(cell.value, "%s", count_text(writes).chars);
    if (impact->keys_at_risk > impact->at_risk)
        PRINT(cell.detail, "%s key%s at risk", count_text(impact->keys_at_risk).chars,
              impact->keys_at_risk == 1 ? "" : "s");
    else if (impact->at_risk > 0)
        PRINT(cell.detail, "%s at risk", count_text(impact->at_risk).chars);
    else if (impact->evicted == cell.harm && cell.harm > 0) PRINT(cell.detail, "evicted");
    else if (impact->evicted > 0)
        PRINT(cell.detail, "%s evicted", count_text(impact->evicted).chars);
    else if (!impact->knows_keys) PRINT(cell.detail, "lost keys are unknown");
    return cell;
}

/* Says how many changes help if the table does not list them, and whether too few seeds have confirmed them. */
static void append_advice(const Alternatives *all, uint32_t helpful, bool is_listed, Text *out)
{
    uint32_t unconfirmed = 0;
    for (uint32_t i = 0; i < helpful; i++)
        unconfirmed += alternative_rests_on_one_run(alternatives_shown(all, i));
    if (!is_listed)
        text_append(out, "%u change%s would have helped%s", helpful, helpful == 1 ? "" : "s",
                    unconfirmed > 0 ? ", but " : ".");
    if (unconfirmed == helpful)
        text_append(out, "%s advice rests on one run.", is_listed ? "This" : "this");
    else if (unconfirmed > 0)
        text_append(out, "%s advice rests on one run.", is_listed ? "Some" : "some");
}

static ResultTable read_table(const RunScreen *screen)
{
    const Alternatives *all = screen->ui->question_open ? NULL : screen->alternatives;
    ResultTable table = {.count = 1, .result = episodes_result(screen->episodes)};
    const ClientImpact *original = all ? &all->original : &table.result.verdict->impact;
    bool shows_slots =
        impact_is_unnoticed(original) || (original->is_unserved && original->outage == 0);
    uint32_t helpful = 0;
    while (all && helpful < ALTERNATIVES_SHOWN && alternatives_shown(all, helpful)) helpful++;
    if (screen->lists_changes) table.count += helpful;
    bool has_keys = counts_keys(original);
    for (uint32_t i = 1; i < table.count; i++)
        has_keys |= counts_keys(&alternatives_shown(all, i - 1)->impact);
    for (uint32_t i = 0; i < table.count; i++) {
        const Alternative *change = i > 0 ? alternatives_shown(all, i - 1) : NULL;
        const ClientImpact *impact = change ? &change->impact : original;
        table.rows[i] =
            (ResultRow){change,
                        {outage_cell(impact, shows_slots), failed_cell(impact, table.count == 1),
                         loss_cell(impact, has_keys)}};
    }
    ResultCell *outage = &table.rows[0].cells[CELL_OUTAGE];
    if (original->has_requests && outage->harm == 0 && table.count == 1)
        describe_delays(outage, screen->source);
    const Verdict *verdict = table.result.verdict;
    ResultCell *loss = &table.rows[0].cells[CELL_LOST];
    if (verdict->has_evicted && !verdict->knows_evictions && !loss->detail[0])
        PRINT(loss->detail, "keys were evicted");
    Text note = {0};
    if (all) alternatives_append_note(all, &note);
    if (helpful > 0) append_advice(all, helpful, screen->lists_changes, &note);
    PRINT(table.note, "%s", text_chars(&note));
    text_deinit(&note);
    return table;
}

/* --- drawing --- */

/* Draws one line, which shrinks to fit the width of `rect`. */
static void draw_line_of(Diagram *diagram, Rect rect, TextStyle style, const char *text)
{
    while (style.size > SMALL_TEXT && diagram_text_width(diagram, style, text) > rect.w)
        style.size--;
    style.width = rect.w;
    Point at = {style.align == ALIGN_RIGHT ? rect_right(rect) : rect.x, rect_center(rect).y};
    if (text[0]) diagram_label(diagram, at, style, "%s", text);
}

static TextStyle small_style(const Diagram *diagram, TextAlign align)
{
    return (TextStyle){SMALL_TEXT, .align = align, .color = diagram->colors.text2};
}

/* Draws a line, and a small one below it, in the middle of `rect`. Only the small one follows style.is_mono. */
static void draw_pair(Diagram *diagram, Rect rect, TextStyle style, const char *text,
                      const char *detail)
{
    TextStyle small = small_style(diagram, style.align);
    float below = detail[0] ? fminf(SMALL_LINE, rect.h / 2) : 0;
    small.is_mono = style.is_mono;
    style.is_mono = false;
    style.size = fmaxf(floorf(fminf(style.size, rect.h - below - 4)), SMALL_TEXT);
    rect = rect_inset(rect, 0, fmaxf(rect.h - style.size - 6 - below, 0) / 2);
    Rect lower = rect_take_bottom(&rect, below);
    draw_line_of(diagram, rect, style, text);
    draw_line_of(diagram, lower, small, detail);
}

static void draw_requests(Diagram *diagram, const RunScreen *screen, const Alternative *change,
                          Rect rect)
{
    const MotionSource *source = screen->source;
    SimTime end = source->model->time;
    RequestBin own[ALTERNATIVE_BINS] = {{{0}}};
    if (!change)
        requests_add_bins(source->index->measure, ALL_CLIENTS, (Stretch){0, end}, end, own,
                          ALTERNATIVE_BINS);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "requests");
    strip_draw_bins(diagram, change ? change->bins : own, ALTERNATIVE_BINS, rect);
}

typedef struct RowLayout {
    Rect title, chart, cells[CELL_COUNT];
} RowLayout;

/* A chart of failed requests would be empty if none has failed or had to wait. */
static bool has_charts(const ResultTable *table)
{
    bool has_harm = false;
    for (const ResultRow *row = table->rows; row < table->rows + table->count; row++)
        has_harm |= row->cells[CELL_FAILED].harm + row->cells[CELL_OUTAGE].harm > 0;
    return has_harm && table->result.verdict->impact.has_requests;
}

static RowLayout lay_out_row(Rect row, bool wants_chart)
{
    RowLayout layout = {0};
    bool is_narrow = row.w < NARROW_FRAME, has_chart = wants_chart && row.w > WIDE_FRAME;
    if (is_narrow) layout.title = rect_take_top(&row, fminf(row.h * 0.4F, 30));
    float width = is_narrow ? row.w : fmaxf(row.w * 0.39F, 370);
    layout.cells[CELL_LOST] = rect_take_right(&row, width * 0.42F);
    layout.cells[CELL_FAILED] = rect_take_right(&row, width * 0.26F);
    layout.cells[CELL_OUTAGE] = rect_take_right(&row, width * 0.32F);
    for (uint32_t i = 0; i < CELL_COUNT; i++) rect_take_left(&layout.cells[i], is_narrow ? 4 : 14);
    if (has_chart) layout.chart = rect_inset(rect_take_right(&row, 280), 12, roundf(row.h * 0.18F));
    if (!is_narrow) layout.title = row;
    return layout;
}

/* Orange marks the harm of the run itself, and the price of a change: a figure that is worse than the run's. */
static Color color_of(const Diagram *diagram, const ResultCell *cell, const ResultCell *original)
{
    if (cell->harm == 0) return diagram->colors.text2;
    bool is_worse = cell->harm > original->harm && strcmp(cell->value, original->value) != 0;
    return cell == original || is_worse ? diagram->colors.danger_text : diagram->colors.text;
}

/* A title names the omitted fault, unless another row has the same one. */
static bool needs_subtitle(const ResultTable *table, const Alternative *change)
{
    uint32_t count = 0;
    for (uint32_t i = 1; i < table->count; i++)
        count += strcmp(table->rows[i].change->title, change->title) == 0;
    return change->is_directive || count > 1;
}

/* Two directives do not fit in a row, so the second loses the words that it shares with the first. */
static void append_subtitle(const Alternative *change, Text *out)
{
    const char *first = change->conf, *end = strchr(first, '\n');
    size_t shared = 0;
    if (!end) {
        text_append(out, "%s", change->change);
        return;
    }
    for (size_t i = 0; first[i] == end[1 + i] && first[i] != ' '; i++)
        if (first[i] == '-') shared = i;
    text_append(out, "%.*s, %s", (int)(end - first), first, end + 1 + shared);
}

static void draw_row_title(Diagram *diagram, const ResultTable *table, const Alternative *change,
                           Rect rect, bool is_narrow)
{
    TextStyle style = {is_narrow ? SMALL_TEXT : 28, WEIGHT_SEMIBOLD,
                       .is_mono = change && change->is_directive};
    Text subtitle = {0};
    if (change && !is_narrow && needs_subtitle(table, change)) append_subtitle(change, &subtitle);
    if (table->is_terse && subtitle.size > 0) {
        style.size = 22;
        draw_line_of(diagram, rect, style, text_chars(&subtitle));
    } else {
        draw_pair(diagram, rect, style, change ? change->title : "As it ran",
                  text_chars(&subtitle));
    }
    text_deinit(&subtitle);
}

static void draw_result_row(Diagram *diagram, const RunScreen *screen, const ResultTable *table,
                            const ResultRow *row, Rect rect)
{
    const Alternative *change = row->change;
    RowLayout layout = lay_out_row(rect, has_charts(table));
    bool is_narrow = rect.w < NARROW_FRAME;
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, change ? ROW_OBJECT : "original");
    diagram->background = change ? diagram->colors.panel : diagram->colors.raised;
    draw_rect(&diagram->list, rect_inset(rect, is_narrow ? -6 : -16, 1), 10, diagram->background,
              STROKE_NONE);
    draw_row_title(diagram, table, change, layout.title, is_narrow);
    if (layout.chart.w > 0) draw_requests(diagram, screen, change, layout.chart);
    for (uint32_t i = 0; i < CELL_COUNT; i++) {
        const ResultCell *cell = &row->cells[i];
        TextStyle style = {layout.chart.w > 0 ? 36 : 24, WEIGHT_BOLD, .align = ALIGN_RIGHT,
                           .color = color_of(diagram, cell, &table->rows[0].cells[i])};
        draw_pair(diagram, layout.cells[i], style, cell->value, cell->detail);
    }
}

static void draw_table(Diagram *diagram, const RunScreen *screen, const ResultTable *table,
                       Rect room)
{
    bool is_narrow = room.w < NARROW_FRAME;
    RowLayout head = lay_out_row(rect_take_top(&room, 50), has_charts(table));
    draw_line_of(diagram, head.title, (TextStyle){is_narrow ? 20 : 26, .weight = WEIGHT_BOLD},
                 table->is_terse ? "Changes" : "The same run with one change");
    if (head.chart.w > 0 && !table->is_brief)
        draw_line_of(diagram, head.chart, small_style(diagram, ALIGN_LEFT),
                     "Failed requests over time");
    for (uint32_t i = 0; i < CELL_COUNT; i++)
        draw_line_of(diagram, head.cells[i], small_style(diagram, ALIGN_RIGHT),
                     table->rows[0].cells[i].heading);
    float height = floorf(fminf(room.h / (float)table->count, ROW_HEIGHT));
    /* A very low frame, as on a phone that is held sideways, omits the last rows. */
    height = fmaxf(height, is_narrow ? ROW_MIN : 2 * SMALL_TEXT + 4);
    for (uint32_t i = 0; i < table->count && room.h >= height; i++)
        draw_result_row(diagram, screen, table, &table->rows[i], rect_take_top(&room, height));
}

/* Draws the note at the bottom of *room. If it is too long for a line, it is divided after its colon or comma. */
static void draw_note(Diagram *diagram, const char *note, Rect *room)
{
    TextStyle style = small_style(diagram, ALIGN_LEFT);
    char first[128];
    size_t size = strcspn(note, ":,");
    bool is_divided = note[size] && diagram_text_width(diagram, style, note) > room->w;
    PRINT(first, "%.*s", (int)(is_divided ? size + 1 : strlen(note)), note);
    if (is_divided)
        draw_line_of(diagram, rect_take_bottom(room, SMALL_LINE), style, note + size + 2);
    draw_line_of(diagram, rect_take_bottom(room, SMALL_LINE), style, first);
    rect_take_bottom(room, 8);
}

/* Draws the run's own figures larger, when there is no change to compare them with. */
static void draw_single(Diagram *diagram, const RunScreen *screen, const ResultTable *table,
                        Rect room)
{
    bool is_narrow = room.w < NARROW_FRAME;
    float needed = is_narrow ? 270 : 170;
    bool has_chart = has_charts(table) && room.h > needed + 70;
    Rect figures = has_chart ? rect_take_top(&room, needed)
                             : rect_inset(room, 0, fmaxf(room.h - needed, 0) / 2);
    float height = figures.h / (float)CELL_COUNT;
    for (uint32_t i = 0; i < CELL_COUNT; i++) {
        const ResultCell *cell = &table->rows[0].cells[i];
        Rect rect =
            is_narrow ? rect_take_top(&figures, height) : rect_column(figures, i, CELL_COUNT, 16);
        TextStyle heading = {is_narrow ? SMALL_TEXT : 22, WEIGHT_SEMIBOLD,
                             .color = diagram->colors.text2};
        draw_line_of(diagram, rect_take_top(&rect, rect.h * 0.28F), heading, cell->heading);
        if (!cell->detail[0]) rect_take_bottom(&rect, fminf(SMALL_LINE, rect.h / 2));
        draw_pair(
            diagram, rect,
            (TextStyle){is_narrow ? 32 : 72, WEIGHT_BOLD, .color = color_of(diagram, cell, cell)},
            cell->value, cell->detail);
    }
    if (!has_chart) return;
    const MotionSource *source = screen->source;
    draw_line_of(diagram, rect_take_top(&room, 40), small_style(diagram, ALIGN_LEFT),
                 "Failed requests over time");
    rect_take_bottom(&room, 8);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "requests");
    strip_draw(diagram, source, (Stretch){0, source->model->time}, room);
}

static void draw_card(Diagram *diagram, const RunScreen *screen, const ResultTable *table,
                      Rect frame)
{
    bool is_wide = frame.w > WIDE_FRAME;
    diagram->is_dense = true;
    diagram->background = diagram->colors.panel;
    end_draw_operation(diagram, screen, &frame, is_wide, table->is_brief);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "result");
    draw_rect(&diagram->list, frame, 12, diagram->colors.panel, STROKE_NONE);
    Rect room = is_wide ? rect_inset(frame, 28, 10) : rect_inset(frame, 12, 6);
    if (table->note[0]) draw_note(diagram, table->note, &room);
    if (is_wide && !table->is_brief && table->result.knows_owners &&
        table->result.migrated_slots > 0 &&
        room.h >= OWNERS_HEIGHT + ROW_MIN * (float)(table->count + 1))
        end_draw_owners(diagram, screen,
                        rect_take_bottom(&room, table->count > 1 ? OWNERS_HEIGHT : room.h * 0.56F));
    if (table->count > 1) draw_table(diagram, screen, table, room);
    else draw_single(diagram, screen, table, room);
}

int run_end_spare_words(const RunScreen *screen)
{
    const DrawList *list = &screen->figure.still.list;
    uint32_t words = run_caption_words(screen);
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind == DRAW_TEXT) words += letters_count_words(list->chars.items + item->first);
    }
    return WORDS_MAX - (int)words;
}

/* Takes the next step towards fewer words, and returns false if none is left. Rows go last, because the summary has
 * announced their number, and the note then repeats that number. */
static bool shorten_table(ResultTable *table, uint32_t announced)
{
    if (!table->is_brief) return table->is_brief = true;
    if (!table->is_terse && table->count > 1) return table->is_terse = true;
    if (table->count <= 2) return false;
    uint32_t listed = --table->count - 1;
    bool is_unconfirmed = false;
    for (uint32_t i = 1; i <= listed; i++)
        is_unconfirmed |= alternative_rests_on_one_run(table->rows[i].change);
    PRINT(table->note, "%u of %u changes%s: slotscope explain lists all.", listed, announced,
          is_unconfirmed ? " (from one run)" : "");
    return true;
}

void run_end_draw(Diagram *diagram, const RunScreen *screen, Rect frame)
{
    ResultTable table = read_table(screen);
    ShardPalette palette = diagram->palette;
    uint32_t announced = table.count - 1;
    draw_card(diagram, screen, &table, frame);
    while (run_end_spare_words(screen) < 0 && shorten_table(&table, announced)) {
        diagram_begin(diagram, diagram->metrics, &palette);
        draw_card(diagram, screen, &table, frame);
    }
}

void run_end_mark(DrawList *list, RunScreen *screen, Transform to_window)
{
    const Diagram *still = &screen->figure.still;
    int64_t number = 0;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *row = &still->objects.items[i];
        if (row->kind != OBJECT_SHAPE || strcmp(row->name, ROW_OBJECT) != 0) continue;
        Rect rect = transform_rect(to_window, rect_inset(row->bounds, 0, 1));
        hit_add(&screen->surface->hits, rect, LESSON_CHOOSE, ++number);
        draw_rect(list, rect, 10 * to_window.scale, COLOR_NONE,
                  stroke_solid(still->colors.line, to_window.scale));
    }
}

void run_end_content(const RunScreen *screen, Content *content)
{
    ResultTable table = read_table(screen);
    end_operation_content(screen, content);
    for (uint32_t i = 0; i < table.count; i++) {
        const ResultRow *row = &table.rows[i];
        Text *text = &content_add(content, CONTENT_ALTERNATIVE, trace_text(""))->text;
        if (!row->change) text_append(text, "As it ran.");
        else text_append(text, "%s (%s).", row->change->title, row->change->change);
        for (const ResultCell *cell = row->cells; cell < row->cells + CELL_COUNT; cell++)
            text_append(text, " %s: %s%s%s.", cell->heading, cell->value,
                        cell->detail[0] ? ", " : "", cell->detail);
        if (row->change) text_append(text, " The key %u opens this branch.", i);
    }
    if (table.note[0]) content_add(content, CONTENT_ALTERNATIVE, trace_text(table.note));
}
