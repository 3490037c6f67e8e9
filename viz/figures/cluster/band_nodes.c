/* band_nodes.c -- draws the nodes, their links to their replicas, and the key to them; see bands.h. */
#include "viz/figures/cluster/bands.h"

#include "viz/draw/contrast.h"
#include "viz/figures/cluster/cluster.h"

#include <math.h>

#define DIMMED     0.5F /* how far the marks of unaffected shards fade */
#define KEY_SYMBOL 16.0F

constexpr float SMALL_SQUARE = 56;

/* The first three are the values of NodeRole. */
typedef enum Symbol {
    SYMBOL_PRIMARY,
    SYMBOL_SPARE,
    SYMBOL_REPLICA,
    SYMBOL_REPLACED,
    SYMBOL_FAILING,
    SYMBOL_BLOCKED,
    SYMBOL_DOWN,
    SYMBOL_STOPPED,
    SYMBOL_COUNT
} Symbol;

/* A node with its name has a badge for its fault, and keeps a hue that identifies its shard. */
static Symbol symbol_of(const Bands *self, const Member *member)
{
    const Member *owner = self->shards.items[member->shard].members;
    NodeLook look = member->look;
    if (member->is_replaced && !member->is_rival && (member->has_name || !look.is_down))
        return SYMBOL_REPLACED;
    if (look.is_down) return member->is_silent ? SYMBOL_DOWN : SYMBOL_STOPPED;
    if (member->has_name && (!self->diagram->palette.by_position || self->shows_migration))
        return (Symbol)look.role;
    bool is_faulty = member->has_name ? self->model->is_belief && member->flag == FLAG_FAIL
                                      : look.badge || (self->model->is_belief && member->flag);
    if (look.role == NODE_OWNS_SLOTS &&
        (is_faulty || member->flag == FLAG_FAIL ||
         (member->side > 0 && member->was_owner && !self->has_no_majority)))
        return SYMBOL_FAILING;
    if (look.role == NODE_REPLICATES &&
        (is_faulty || (!member->has_name && member->side == 0 && owner->flag == FLAG_FAIL &&
                       !self->model->is_belief && !self->input->is_question)))
        return SYMBOL_BLOCKED;
    return (Symbol)look.role;
}

/* Draws a symbol without a name, and returns the colour inside it. */
static Color draw_symbol(Diagram *diagram, Symbol symbol, Rect rect, Color hue)
{
    const Theme *colors = &diagram->colors;
    Stroke edge = stroke_solid(hue, fminf(fmaxf(rect.h / 10, 1), 3));
    Color fill = symbol == SYMBOL_PRIMARY ? hue : COLOR_NONE;
    if (symbol == SYMBOL_FAILING || symbol == SYMBOL_BLOCKED) {
        fill = colors->danger_bg;
        edge.color = colors->danger_text;
    } else if (symbol == SYMBOL_REPLACED) {
        fill = edge.color = color_mix(diagram->background, colors->text3, 0.45F);
        if (rect.h >= KEY_SYMBOL)
            edge = stroke_dashed(colors->text2, edge.width * 0.7F, rect.h / 8, rect.h / 10);
    }
    Rect inner = rect_inset(rect, edge.width / 2, edge.width / 2);
    if (symbol >= SYMBOL_DOWN)
        draw_rect(&diagram->list, rect, rect.h * 0.17F, colors->panel, STROKE_NONE);
    if (symbol >= SYMBOL_DOWN)
        symbol_cross(diagram, rect_center(rect), rect.w * 0.3F,
                     symbol == SYMBOL_DOWN ? colors->danger_text : colors->text3,
                     edge.width + 0.5F);
    else if (symbol == SYMBOL_REPLICA || symbol == SYMBOL_BLOCKED)
        draw_rect(&diagram->list, inner, inner.h / 2, fill, edge);
    else if (fill == edge.color)
        draw_rect(&diagram->list, rect, rect.h > 10 ? rect.h * 0.17F : 0, fill, STROKE_NONE);
    else draw_rect(&diagram->list, inner, rect.h * 0.15F, fill, edge);
    return fill;
}

/* --- nodes --- */

static Color draw_mark(const Bands *self, const Member *member, Symbol symbol, Color hue)
{
    DiagramObject *object =
        diagram_object(self->diagram, OBJECT_NODE, member->look.host, member->look.name);
    object->state = member->look.role | (member->look.is_down ? NODE_STATE_DOWN : 0);
    object->bounds = member->rect;
    if (!member->has_name) object->zoom = bands_zoom_of(self, &self->shards.items[member->shard]);
    return draw_symbol(self->diagram, symbol, member->rect, hue);
}

static void draw_named(const Bands *self, const Member *member)
{
    Diagram *diagram = self->diagram;
    Symbol symbol = symbol_of(self, member);
    NodeLook look = member->look;
    Rect rect = member->rect;
    if (member->is_cause && !look.is_down) {
        float gap = rect.h > 50 ? 7 : 3;
        diagram_object(diagram, OBJECT_SHAPE, look.host, "ring");
        draw_rect(&diagram->list, rect_inset(rect, -gap, -gap),
                  rect.h * (look.role == NODE_REPLICATES ? 0.5F : 0.17F) + gap, COLOR_NONE,
                  stroke_solid(diagram->colors.danger_text, 2.5F));
    }
    look.name_size = fmaxf(roundf(rect.h * 0.37F), BAND_TEXT);
    while (look.name_size > BAND_TEXT && diagram_node_width(diagram, look, 0) + 8 > rect.w)
        look.name_size--;
    /* A small square is filled grey, because its badge alone would not distinguish it from a primary without slots. */
    if (symbol == SYMBOL_DOWN && look.role == NODE_OWNS_SLOTS && rect.h < SMALL_SQUARE) {
        symbol = SYMBOL_PRIMARY;
        look.badge = BADGE_DOWN;
    } else if (symbol < SYMBOL_REPLACED || symbol >= SYMBOL_DOWN) {
        diagram_node(diagram, look, rect_center(rect), rect.h)->bounds = rect;
        return;
    }
    Color inside = draw_mark(self, member, symbol,
                             color_mix(diagram->background, diagram->colors.text3, 0.45F));
    diagram_text(diagram, rect_center(rect),
                 (TextStyle){look.name_size, WEIGHT_BOLD, .align = ALIGN_CENTER, .on = inside},
                 look.name);
    if (look.badge)
        symbol_badge(diagram, look.badge, (Point){rect.x + 3, rect.y + 3}, fminf(rect.h / 5, 15));
}

/* --- links --- */

/* Draws the link from a replica's primary, unless a node is in its way. One from another side ends at the wall. */
static void draw_link(Bands *self, const Member *replica)
{
    const Member *primary = bands_primary(self, replica);
    if (!primary || primary->rect.w <= 0 || primary->rect.y == replica->rect.y) return;
    Point from = rect_center(primary->rect), to = rect_center(replica->rect);
    Rect body = self->bands[replica->band].body;
    float way = to.y > from.y ? 1.0F : -1.0F, reach = replica->rect.h / 2 + 3;
    from.x += fminf(fmaxf((to.x - from.x) / 3, -reach / 2), reach / 2);
    from.y += way * reach;
    to.y -= way * reach;
    if (primary->band != replica->band)
        from = (Point){to.x, way > 0 ? body.y + 4 : rect_bottom(body)};
    Rect box = diagram_box(from, to, 2);
    if (way * (to.y - from.y) < 10) return;
    for (uint32_t i = 0; i < self->members.count; i++)
        if (rect_meets(box, self->members.items[i].rect)) return;
    bool passes = !primary->look.is_down && !primary->is_silent && !replica->is_silent &&
                  bands_process(self, replica)->repl == REPL_CONNECTED &&
                  cluster_stream_passes(self->model, primary->look.host, replica->look.host);
    array_push(NULL, &self->taken, rect_inset(box, -6, 2));
    diagram_link(self->diagram, replica->look.host, replica->look.shard, from, to, !passes);
}

void bands_draw_links(Bands *self)
{
    for (uint32_t i = 0; i < self->members.count && !self->is_grouped; i++) {
        const Member *member = &self->members.items[i];
        if (member->rect.w > 0 && !member->is_drained) draw_link(self, member);
    }
    self->link_count = self->taken.count;
}

void bands_draw_nodes(Bands *self)
{
    Diagram *diagram = self->diagram;
    const Member *end = self->members.items + self->members.count;
    Color fill = COLOR_NONE, hue = COLOR_NONE, dim = COLOR_NONE;
    for (const Member *member = self->members.items; member < end; member++) {
        bool is_dim = self->is_grouped && self->affected_shards > 0 &&
                      bands_column(self, member) == GROUP_OTHERS;
        if (member->rect.w <= 0) continue;
        float margin = member->has_name && member->look.badge ? member->rect.h / 6 : 0;
        Rect rect = member->rect;
        array_push(NULL, &self->taken,
                   (Rect){rect.x - margin, rect.y - margin, rect.w + margin, rect.h + margin});
        if (member->has_name) {
            diagram_focus(diagram, !is_dim || bitset_has(self->input->named, member->look.host));
            draw_named(self, member);
            diagram_focus(diagram, true);
            continue;
        }
        if (fill !=
            diagram_fill(diagram, member->look.shard)) { /* a contrast is costly to compute */
            fill = diagram_fill(diagram, member->look.shard);
            hue = diagram_stroke(diagram, member->look.shard);
            dim = color_readable(color_mix(hue, diagram->background, DIMMED), diagram->background,
                                 CONTRAST_SHAPE);
        }
        draw_mark(self, member, symbol_of(self, member), is_dim ? dim : hue);
    }
}

/* --- the key --- */

Rect bands_add_key_entry(Bands *self, const char *text)
{
    TextStyle style = {BAND_TEXT, .align = ALIGN_RIGHT, .color = self->diagram->colors.text2};
    float width = diagram_text_width(self->diagram, style, text) + KEY_SYMBOL + 7;
    if (self->footer.h <= 0 || width > self->footer.w || !bands_reserve_words(self, text))
        return (Rect){0};
    Point end = {rect_right(self->footer), rect_center(self->footer).y};
    rect_take_right(&self->footer, width + 18);
    diagram_text(self->diagram, end, style, text);
    return (Rect){end.x - width, end.y - KEY_SYMBOL / 2, KEY_SYMBOL, KEY_SYMBOL};
}

/* The unusual symbols come first, in case there is no room for all. A badge beside a note needs no entry. */
void bands_draw_key(Bands *self)
{
    static const char *const badge_words[] = {
        [BADGE_DOWN] = "down",           [BADGE_FROZEN] = "frozen",
        [BADGE_IMPAIRED] = "impaired",   [BADGE_LINK] = "faulty link",
        [BADGE_SUSPECTED] = "suspected", [BADGE_STOPPED] = "stopped"};
    const char *words[SYMBOL_COUNT] = {"primary", "no slots", "replica", "replaced",
                                       "cut off", "waiting",  "down",    "stopped"};
    Diagram *diagram = self->diagram;
    uint32_t symbols = 0, badges = 0;
    for (const Member *member = self->members.items;
         member < self->members.items + self->members.count; member++) {
        Symbol symbol = symbol_of(self, member);
        if (member->rect.w <= 0) continue;
        if (!member->has_name || symbol < SYMBOL_DOWN) symbols |= 1U << symbol;
        if (member->has_name && !member->has_note) badges |= 1U << member->look.badge;
        if (symbol == SYMBOL_FAILING && member->side == 0) words[symbol] = "failing";
        if (symbol == SYMBOL_BLOCKED && (member->look.badge || self->model->is_belief))
            words[symbol] = "not ready";
    }
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, "key");
    for (size_t badge = BADGE_DOWN; badge < ARRAY_LENGTH(badge_words); badge++) {
        Rect rect = badges >> badge & 1 ? bands_add_key_entry(self, badge_words[badge]) : (Rect){0};
        if (rect.w > 0) symbol_badge(diagram, (Badge)badge, rect_center(rect), 9);
    }
    const BandShard *first = self->columns[0].shard ? self->columns[0].shard : self->shards.items;
    Color hue = diagram->palette.by_position && !self->shows_migration
                    ? diagram_stroke(diagram, first->members->look.shard)
                    : diagram->colors.text2;
    for (uint32_t symbol = SYMBOL_COUNT; symbol-- > 0;) {
        Rect rect = symbols >> symbol & 1 ? bands_add_key_entry(self, words[symbol]) : (Rect){0};
        if (rect.w > 0) draw_symbol(diagram, (Symbol)symbol, rect, hue);
    }
}
