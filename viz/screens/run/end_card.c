/* end_card.c -- the result of a run: its outage, its lost writes and keys, and the slots with a new owner. */
#include "viz/screens/run/parts.h"

#include "sim/analysis/facts/availability.h"

#define CARD_COUNT       3U
#define WIDE_FRAME       1000.0F
#define SUMMARY_HEIGHT   150.0F /* full height of a card's title, value and detail */
#define CHART_HEIGHT_MIN 136.0F /* two rows of a chart, and its axis */

typedef struct ResultCard {
    const char *title;
    char value[48];
    char aside[2][48]; /* two lines of text beside `value`, such as "120" and "served late" */
    char detail[128];
    bool is_harm;
    void (*draw_details)(Diagram *diagram, const RunScreen *screen, Rect room);
} ResultCard;

#define PRINT(field, ...) snprintf(field, sizeof(field), __VA_ARGS__)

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

static void describe_extent(ResultCard *card, const Metrics *metrics, bool is_open)
{
    OutageExtent extent = requests_outage_extent(metrics);
    if (extent.affected == 0) return;
    double percent = 100.0 * (double)extent.affected / (double)extent.sent;
    if (extent.is_partial) card->title = is_open ? "Partial outage, not ended" : "Partial outage";
    PRINT(card->aside[0], "for %s%.0f%%", percent < 1 ? "< " : "", fmax(percent, 1));
    PRINT(card->aside[1], "of traffic, on average");
}

/* Describes the delays that clients have noticed in a run without an outage. */
static void describe_delays(ResultCard *card, const MotionSource *source)
{
    const Metrics *metrics = source->index->measure;
    SimTime now = source->model->time;
    SimSpan pause = requests_longest_pause(metrics);
    RequestBin all = {{0}};
    requests_add_bins(metrics, ALL_CLIENTS, (Stretch){0, now}, now, &all, 1);
    PRINT(card->value, "none");
    if (has_hanging_requests(source)) {
        card->is_harm = true;
        PRINT(card->value, "not yet");
        PRINT(card->aside[0], "%s",
              count_text(requests_totals(metrics, ALL_CLIENTS, now).waiting).chars);
        PRINT(card->aside[1], "unanswered");
    } else if (all.counts[REQUESTS_DELAYED] > 0 && pause < WAITING_MIN) {
        PRINT(card->aside[0], "%s", count_text(all.counts[REQUESTS_DELAYED]).chars);
        PRINT(card->aside[1], "served late");
    } else if (pause > 0) {
        PRINT(card->aside[0], "%s ms", count_text((pause + SIM_MS - 1) / SIM_MS).chars);
        PRINT(card->aside[1], "longest write pause");
    }
}

static ResultCard outage_card(const ClientImpact *impact, const MotionSource *source)
{
    ResultCard card = {.title = impact->is_open ? "Outage, not ended" : "Outage",
                       .value = "unknown",
                       .detail = "no workload was recorded",
                       .is_harm = impact->outage > 0 || impact->is_open,
                       .draw_details = end_draw_clients};
    if (!impact->has_requests) return card;
    PRINT(card.value, "%s s", impact_seconds(impact->outage).chars);
    if (card.is_harm) describe_extent(&card, source->index->measure, impact->is_open);
    else describe_delays(&card, source);
    PRINT(card.detail, "%s of %s requests failed%s", count_text(impact->failed).chars,
          count_text(impact->requests).chars,
          impact->pending > 0                                ? " or hang"
          : impact->failed > 0 && impact->requests < 1000000 ? " in the run"
                                                             : "");
    return card;
}

static ResultCard loss_card(const ClientImpact *impact)
{
    ResultCard card = {
        "Lost writes",         "unknown",      {""}, "this trace does not record them",
        impact->discarded > 0, end_draw_losses};
    if (!impact->knows_writes) return card;
    PRINT(card.value, "%s",
          card.is_harm          ? count_text(impact->discarded).chars
          : impact->at_risk > 0 ? "none yet"
                                : "none");
    if (impact->at_risk > 0)
        PRINT(card.detail, "%s%s still at risk", count_text(impact->at_risk).chars,
              card.is_harm ? " more" : "");
    else
        PRINT(card.detail, "%s",
              card.is_harm ? "acknowledged, then discarded"
                           : "no acknowledged write was discarded");
    return card;
}

/* Adds the keys to the result card about lost writes. If more keys than writes are lost, they become the card's main
 * number, and the writes move to its second line. */
static void add_lost_keys(ResultCard *card, const ClientImpact *impact, const MotionSource *source)
{
    uint64_t keys = impact->lost_keys;
    bool is_aside = keys > 0 && keys <= impact->discarded;
    if (is_aside) {
        PRINT(card->aside[0], "%s", count_text(keys).chars);
        PRINT(card->aside[1], "key%s lost", keys == 1 ? "" : "s");
    } else if (keys > 0) {
        card->title = "Lost data";
        card->is_harm = true;
        PRINT(card->value, "%s key%s", count_text(keys).chars, keys == 1 ? "" : "s");
        PRINT(card->detail, "and %s acknowledged write%s of this run",
              count_text(impact->discarded).chars, impact->discarded == 1 ? "" : "s");
        if (impact->discarded == 0)
            PRINT(card->detail, "no copy of %s is left", keys == 1 ? "it" : "them");
    }
    if (impact->keys_at_risk > 0 && !is_aside) {
        if (!card->is_harm) PRINT(card->value, "none yet");
        PRINT(card->aside[0], "%s", count_text(impact->keys_at_risk).chars);
        PRINT(card->aside[1], "key%s at risk", impact->keys_at_risk == 1 ? "" : "s");
    }
    if (impact->knows_keys || !impact->knows_writes) return;
    const TraceState *state = &source->model->state;
    const EmptyRestart *restart =
        empty_restarts_last(&source->index->facts->empty_restarts, HOST_NONE, state->seq);
    PRINT(card->aside[0], "unknown");
    PRINT(card->aside[1], "lost keys");
    if (!restart) return;
    PRINT(card->detail, "%s restarted without its keys", state->hosts.items[restart->host].name);
    card->is_harm = true;
}

static ResultCard owner_card(const RunResult *result)
{
    ResultCard card = {"Slots with a new owner",       "none", {""},
                       "no failover and no migration", false,  end_draw_owners};
    if (!result->knows_owners) {
        card.draw_details = NULL;
        PRINT(card.value, "unknown");
        PRINT(card.detail, "this trace does not record them");
        return card;
    }
    CountText migrated = count_text(result->migrated_slots);
    if (result->new_owner_slots > 0)
        PRINT(card.value, "%s", count_text(result->new_owner_slots).chars);
    Text failovers = {0};
    result_append_failovers(result, &failovers);
    if (result->failovers > 0 && result->migrated_slots == 0)
        PRINT(card.detail, "after %s", text_chars(&failovers));
    else if (result->failovers > 0)
        PRINT(card.detail, "%s; %s migrated", text_chars(&failovers), migrated.chars);
    else if (result->migrated_slots > 0)
        PRINT(card.detail, "%s migrated in %s s", migrated.chars,
              impact_seconds(result->migration_time).chars);
    text_deinit(&failovers);
    return card;
}

static void read_cards(const RunScreen *screen, ResultCard cards[CARD_COUNT])
{
    RunResult result = episodes_result(screen->episodes);
    cards[0] = outage_card(&result.impact, &screen->lesson->source);
    cards[1] = loss_card(&result.impact);
    add_lost_keys(&cards[1], &result.impact, &screen->lesson->source);
    cards[2] = owner_card(&result);
}

static void draw_line_of(Diagram *diagram, Rect row, TextStyle style, const char *text)
{
    while (style.size > TEXT_SIZE_DENSE && diagram_text_width(diagram, style, text) > row.w)
        style.size--;
    diagram_label(diagram, (Point){row.x, rect_center(row).y}, style, "%s", text);
}

/* Draws the two lines beside a card's value, and takes their room from the right of *row. */
static void draw_aside(Diagram *diagram, const ResultCard *card, Rect *row, Color color)
{
    TextStyle first = {row->h > 60 ? 28 : 18, WEIGHT_BOLD, .align = ALIGN_RIGHT, .color = color};
    TextStyle second = {TEXT_SIZE_DENSE, .align = ALIGN_RIGHT};
    Point at = {rect_right(*row), rect_center(*row).y};
    if (!card->aside[0][0]) return;
    diagram_label(diagram, (Point){at.x, at.y - 11}, first, "%s", card->aside[0]);
    diagram_label(diagram, (Point){at.x, at.y + first.size * 0.6F}, second, "%s", card->aside[1]);
    rect_take_right(row, 12 + fmaxf(diagram_text_width(diagram, first, card->aside[0]),
                                    diagram_text_width(diagram, second, card->aside[1])));
}

static void draw_card(Diagram *diagram, const RunScreen *screen, const ResultCard *card, Rect rect,
                      bool is_wide)
{
    const Theme *colors = &diagram->colors;
    Rect room = is_wide ? rect_inset(rect, 24, 14) : rect_inset(rect, 12, 6);
    float scale = fminf(room.h / SUMMARY_HEIGHT, 1);
    bool has_chart = is_wide && room.h >= 0.7F * SUMMARY_HEIGHT + CHART_HEIGHT_MIN;
    if (has_chart) scale = fminf((room.h - CHART_HEIGHT_MIN) / SUMMARY_HEIGHT, 1);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, card->title);
    draw_rect(&diagram->list, rect, 12, colors->panel, STROKE_NONE);
    Color color = card->is_harm ? colors->danger_text : colors->text;
    draw_line_of(
        diagram, rect_take_top(&room, 40 * scale),
        (TextStyle){.size = is_wide ? 22 : 18, .weight = WEIGHT_SEMIBOLD, .color = colors->text2},
        card->title);
    Rect row = rect_take_top(&room, 78 * scale);
    draw_aside(diagram, card, &row, color);
    draw_line_of(diagram, row,
                 (TextStyle){.size = fmaxf(roundf(64 * scale), TEXT_SIZE_DENSE),
                             .weight = WEIGHT_BOLD,
                             .color = color},
                 card->value);
    draw_line_of(diagram, rect_take_top(&room, 32 * scale), (TextStyle){.size = 19}, card->detail);
    rect_take_top(&room, room.h > 250 ? 20 : 0);
    if (has_chart && card->draw_details) card->draw_details(diagram, screen, room);
}

void run_end_draw(Diagram *diagram, const RunScreen *screen, Rect frame)
{
    ResultCard cards[CARD_COUNT];
    bool is_wide = frame.w > WIDE_FRAME;
    read_cards(screen, cards);
    diagram->is_dense = true;
    diagram->background = diagram->colors.panel;
    end_draw_operation(diagram, screen, &frame, is_wide);
    float row = frame.h / CARD_COUNT;
    for (uint32_t i = 0; i < CARD_COUNT; i++) {
        Rect rect = is_wide ? rect_column(frame, i, CARD_COUNT, 16)
                            : rect_inset(rect_take_top(&frame, row), 0, 3);
        draw_card(diagram, screen, &cards[i], rect, is_wide);
    }
}

void run_end_content(const RunScreen *screen, Content *content)
{
    ResultCard cards[CARD_COUNT];
    read_cards(screen, cards);
    end_operation_content(screen, content);
    for (const ResultCard *card = cards; card < cards + CARD_COUNT; card++) {
        Text *text = &content_add(content, CONTENT_ALTERNATIVE, trace_text(""))->text;
        text_append(text, "%s: %s; ", card->title, card->value);
        if (card->aside[0][0]) text_append(text, "%s %s; ", card->aside[0], card->aside[1]);
        text_append(text, "%s.", card->detail);
    }
}
