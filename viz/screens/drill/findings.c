/* findings.c -- a card for each weak place: what it is, what it does, what helps (screen.h). */
#include "viz/screens/drill/screen.h"

#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <math.h>
#include <stdio.h>

#define CARDS_MAX           5u
#define CARDS_MAX_PROJECTOR 3u /* narrower cards would truncate their titles */

static float draw_words(const DrillScreen *board, const Ui *ui, const WeakPlace *place,
                        PlaceWords *write, Rect rect, TypeRole role, Color color, uint32_t lines)
{
    Text text = {0};
    RichStyle style = {
        .role = role, .color = color, .bold_color = ui->theme->text, .lines_max = lines};
    write(&board->drill, place, &text);
    float high = text.size > 0 ? rich_draw(ui, rect, &style, text_chars(&text)) : 0;
    text_deinit(&text);
    return high;
}

/* The command, in a well at the bottom right; returns its width. */
static float draw_command(const DrillScreen *board, const Ui *ui, const WeakPlace *place, Rect card,
                          float most)
{
    Text text = {0};
    place_command(&board->drill, place, &text);
    float width = 0;
    if (text.size > 0) {
        width = fminf(label_width(ui, TYPE_TABLE, text_chars(&text)) + 24, most);
        Rect well = {rect_right(card) - width - 16, rect_bottom(card) - 42, width, 28};
        draw_rect(ui->list, well, 5, ui->theme->well, STROKE_NONE);
        label_in(ui, well, ALIGN_CENTER, 10, TYPE_TABLE, ui->theme->text, text_chars(&text));
    }
    text_deinit(&text);
    return width;
}

static void draw_card(const DrillScreen *board, const Ui *ui, uint32_t index, Rect card)
{
    const WeakPlace *place = &board->drill.places.items[index];
    const Theme *theme = ui->theme;
    bool chosen = index == board->place;
    draw_rect(ui->list, card, 10, theme->panel,
              stroke_solid(chosen ? theme->text2 : theme->line2, chosen ? 2 : 1));
    ui_hit(ui, card, (Action){DRILL_SCREEN_PLACE, index});
    drill_screen_number(ui, (Point){card.x + 36, card.y + 32}, 14, index);
    if (place->is_inferred)
        label_draw(ui, (Point){rect_right(card) - 12, card.y + 16}, ALIGN_RIGHT, TYPE_LABEL,
                   theme->text3, "inferred");
    bool narrow = card.w < 420;
    float title =
        draw_words(board, ui, place, place_title, (Rect){card.x + 62, card.y + 20, card.w - 78, 50},
                   TYPE_STAGE_TITLE, theme->text, narrow ? 2 : 1);
    Rect inside = {card.x + 24, card.y + 34 + title, card.w - 44, 60};
    draw_words(board, ui, place, place_what, inside, TYPE_BODY, theme->text2, 3);
    if (narrow) { /* the command says what helps */
        draw_command(board, ui, place, card, card.w - 32);
        return;
    }
    float line = rect_bottom(card) - 70;
    ui_divider_h(ui, inside.x, line, inside.w);
    label_draw(ui, (Point){inside.x, line + 20}, ALIGN_LEFT, TYPE_LABEL, theme->text3, "Remedy");
    float command = draw_command(board, ui, place, card, card.w * 0.6f);
    draw_words(board, ui, place, place_help,
               (Rect){inside.x, line + 32, inside.w - command - 12, 40}, TYPE_BODY_STRONG,
               theme->text, 1);
}

uint32_t drill_screen_card_count(const DrillScreen *board)
{
    uint32_t most = board->projector ? CARDS_MAX_PROJECTOR : CARDS_MAX;
    return board->drill.weak < most ? board->drill.weak : most;
}

void drill_screen_draw_cards(const DrillScreen *board, const Ui *ui)
{
    uint32_t weak = board->drill.weak, cards = drill_screen_card_count(board);
    char words[40];
    for (uint32_t i = 0; i < cards; i++)
        draw_card(board, ui, i, rect_column(board->cards, i, cards, 12));
    if (weak == cards) return;
    snprintf(words, sizeof(words), "and %u more", weak - cards);
    label_draw(ui, (Point){rect_right(board->cards), board->cards.y - 12}, ALIGN_RIGHT,
               TYPE_BODY_STRONG, ui->theme->text2, words);
}
