/* end_card.c -- the result of a run: its outage, its lost writes, and the slots with a new owner. */
#include "viz/screens/walkthrough/parts.h"

#define CARD_COUNT 3U
#define WIDE_FRAME 1000.0F

typedef struct ResultCard {
    const char *title;
    char value[32], share[32], detail[128];
    bool is_harm;
    void (*draw_details)(Diagram *diagram, const WalkScreen *screen, Rect room);
} ResultCard;

#define PRINT(field, ...) snprintf(field, sizeof(field), __VA_ARGS__)

static ResultCard outage_card(const ClientImpact *impact)
{
    ResultCard card = {impact->is_open ? "Outage, not ended" : "Outage",
                       "unknown",
                       "",
                       "no workload was recorded",
                       impact->outage > 0 || impact->is_open,
                       end_draw_clients};
    if (!impact->has_requests) return card;
    if (card.is_harm) PRINT(card.value, "%s s", impact_seconds(impact->outage).chars);
    else PRINT(card.value, "none");
    if (impact->failed > 0) {
        double percent = 100.0 * (double)impact->failed / (double)impact->requests;
        if (percent < 0.1) PRINT(card.share, "< 0.1%% failed");
        else if (percent > 99.9 && percent < 100) PRINT(card.share, "> 99.9%% failed");
        else PRINT(card.share, "%.*f%% failed", percent < 10 || percent > 99, percent);
    }
    PRINT(card.detail, "%s of %s requests failed%s", count_text(impact->failed).chars,
          count_text(impact->requests).chars, impact->pending > 0 ? " or hang" : "");
    return card;
}

static ResultCard loss_card(const ClientImpact *impact)
{
    ResultCard card = {"Lost writes",         "unknown",      "", "this trace does not record them",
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

static ResultCard owner_card(const RunResult *result)
{
    ResultCard card = {"Slots with a new owner",       "none", "",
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
    if (result->failovers > 0)
        PRINT(card.detail, "after %u failover%s; %s migrated", result->failovers,
              result->failovers == 1 ? "" : "s",
              result->migrated_slots > 0 ? migrated.chars : "none");
    else if (result->migrated_slots > 0)
        PRINT(card.detail, "%s migrated in %s s", migrated.chars,
              impact_seconds(result->migration_time).chars);
    return card;
}

static void read_cards(const WalkScreen *screen, ResultCard cards[CARD_COUNT])
{
    RunResult result = episodes_result(screen->episodes);
    cards[0] = outage_card(&result.impact);
    cards[1] = loss_card(&result.impact);
    cards[2] = owner_card(&result);
}

static void draw_line_of(Diagram *diagram, Rect row, TextStyle style, const char *text)
{
    while (style.size > TEXT_SIZE_DENSE && diagram_text_width(diagram, style, text) > row.w)
        style.size--;
    diagram_label(diagram, (Point){row.x, rect_center(row).y}, style, "%s", text);
}

static void draw_card(Diagram *diagram, const WalkScreen *screen, const ResultCard *card, Rect rect,
                      bool is_wide)
{
    const Theme *colors = &diagram->colors;
    Rect room = is_wide ? rect_inset(rect, 24, 14) : rect_inset(rect, 12, 6);
    float scale = fminf(room.h / 150, 1);
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, card->title);
    draw_rect(&diagram->list, rect, 12, colors->panel, STROKE_NONE);
    Point corner = {rect_right(room), room.y + 20 * scale};
    draw_line_of(
        diagram, rect_take_top(&room, 40 * scale),
        (TextStyle){.size = is_wide ? 22 : 18, .weight = WEIGHT_SEMIBOLD, .color = colors->text2},
        card->title);
    draw_line_of(diagram, rect_take_top(&room, 78 * scale),
                 (TextStyle){.size = fmaxf(roundf(64 * scale), TEXT_SIZE_DENSE),
                             .weight = WEIGHT_BOLD,
                             .color = card->is_harm ? colors->danger_text : colors->text},
                 card->value);
    draw_line_of(diagram, rect_take_top(&room, 32 * scale), (TextStyle){.size = 19}, card->detail);
    diagram_text(
        diagram, corner,
        (TextStyle){.weight = WEIGHT_BOLD, .align = ALIGN_RIGHT, .color = colors->danger_text},
        card->share);
    rect_take_top(&room, 20);
    if (is_wide && room.h > 190 && card->draw_details) card->draw_details(diagram, screen, room);
}

void walk_end_draw(Diagram *diagram, const WalkScreen *screen, Rect frame)
{
    ResultCard cards[CARD_COUNT];
    bool is_wide = frame.w > WIDE_FRAME;
    float row = frame.h / CARD_COUNT;
    read_cards(screen, cards);
    diagram->is_dense = true;
    diagram->background = diagram->colors.panel;
    for (uint32_t i = 0; i < CARD_COUNT; i++) {
        Rect rect = is_wide ? rect_column(frame, i, CARD_COUNT, 16)
                            : rect_inset(rect_take_top(&frame, row), 0, 3);
        draw_card(diagram, screen, &cards[i], rect, is_wide);
    }
}

void walk_end_content(const WalkScreen *screen, Content *content)
{
    ResultCard cards[CARD_COUNT];
    read_cards(screen, cards);
    for (uint32_t i = 0; i < CARD_COUNT; i++)
        text_append(&content_add(content, CONTENT_ALTERNATIVE, trace_text(""))->text, "%s: %s; %s.",
                    cards[i].title, cards[i].value, cards[i].detail);
}
