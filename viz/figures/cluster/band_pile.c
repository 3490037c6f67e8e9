/* band_pile.c -- draws the writes that only one node has as a pile, which falls at their loss; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "sim/analysis/episodes/episodes.h"

#include <math.h>

#define PILE_ROWS    4U
#define PILE_COLUMNS 14U /* the pile grows no further; the note beside it has the number */
#define PILE_GAP     12.0F

static float pitch_of(const Member *member)
{
    return fminf(floorf(member->rect.h / PILE_ROWS), 14);
}

Rect bands_pile_rect(const Bands *self, const Member *member, uint64_t count)
{
    float pitch = pitch_of(member);
    Rect pile = {rect_right(member->rect) + PILE_GAP, rect_bottom(member->rect) - PILE_ROWS * pitch,
                 0, PILE_ROWS * pitch};
    for (uint32_t columns = 0; columns < PILE_COLUMNS && columns * PILE_ROWS < count; columns++) {
        Rect wider = {pile.x, pile.y, pile.w + pitch + 2 * PILE_GAP, pile.h};
        if (rect_right(wider) > self->right || bands_is_taken(self, wider)) break;
        pile.w += pitch;
    }
    return pile;
}

/* A fallen pile is a flat heap of crosses. The fall is over at the moment that a slide shows. */
void bands_draw_pile(const Bands *self, const Member *member, Rect pile, uint64_t count)
{
    Diagram *diagram = self->diagram;
    float pitch = pitch_of(member), fall = 0;
    if (member->lost > 0)
        fall = fminf((float)clock_since(self->model->time, member->lost_at) / EPISODES_DELAY, 1);
    DiagramObject *object = diagram_object(diagram, OBJECT_FLAG, member->look.host, "pile");
    object->state = member->lost > 0 ? KEY_LOST : KEY_AT_RISK;
    object->bounds = pile;
    for (uint32_t i = 0; i < count && i < PILE_ROWS * (uint32_t)(pile.w / pitch); i++) {
        uint32_t column = i / PILE_ROWS, row = i % PILE_ROWS, fallen_row = row / 2;
        float height = (float)row + ((float)fallen_row * 0.9F - (float)row) * fall * fall;
        Rect mark = {pile.x + ((float)column + (float)fallen_row * fall * 0.4F) * pitch,
                     rect_bottom(pile) - (height + 1) * pitch + 2, pitch - 3, pitch - 3};
        if (fall < 1)
            symbol_key(diagram, mark, mark.w * 0.35F, diagram->colors.danger_text, STROKE_NONE);
        else if (row % 2 == 0)
            symbol_cross(diagram, rect_center(mark), mark.w * 0.36F, diagram->colors.danger_text,
                         2);
    }
}
