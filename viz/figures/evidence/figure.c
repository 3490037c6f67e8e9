/* figure.c -- see figure.h. The quoted replies and log lines are options that lua/api/evidence.lua writes. */
#include "viz/figures/evidence/figure.h"

#include "sim/trace/narration/picture.h"
#include "viz/draw/letters.h"
#include "viz/ui/rect.h"
#include "viz/figures/input/describe.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#define LINES_MAX         100U
#define LINE_SIZE         248U
#define TEXT_SIZE_MAX     30U
#define TEXT_SIZE_WRAPPED 26.0F
#define CHIP_SIZE         32.0F
#define SOURCE_SIZE       64.0F
#define PADDING           10.0F
#define PANEL_GAP         12.0F
#define NOTE_HEIGHT       28.0F

typedef struct Line {
    TraceText text;
    HostId host; /* for a heading, the host that is quoted; else the node that the line mentions */
    bool is_heading; /* the line is the heading of a new panel of quoted output */
    bool is_named;   /* the lesson's sentence names the line's node or some of its words */
} Line;

typedef struct Evidence {
    Diagram *diagram;
    const FigureInput *input;
    Line lines[LINES_MAX];
    uint32_t count, omitted;
    Rect area; /* the area for the panels of quoted output */
    /* Width of the column that shows, left of the quoted output, which host wrote it; 0 if the headings show that. */
    float gutter;
    TextStyle style;
} Evidence;

/* --- reading --- */

static bool splits_word(TraceText text, uint32_t at)
{
    return at > 0 && at < text.size && isalnum((unsigned char)text.chars[at - 1]) &&
           isalnum((unsigned char)text.chars[at]);
}

/* Finds the words of `text` that the lesson's sentence has in backticks, and sets marks[i] for each of their bytes.
 * Returns whether there are any. */
static bool find_marks(TraceText sentence, TraceText text, bool marks[LINE_SIZE])
{
    bool has_any = false;
    uint32_t begin = 0;
    memset(marks, 0, LINE_SIZE * sizeof(bool));
    for (uint32_t i = 0; i < sentence.size; i++) {
        if (sentence.chars[i] != '`') continue;
        uint32_t size = begin > 0 ? i - begin : 0;
        for (uint32_t at = 0; size > 0 && at + size <= text.size; at++) {
            if (memcmp(text.chars + at, sentence.chars + begin, size) != 0 ||
                splits_word(text, at) || splits_word(text, at + size))
                continue;
            for (uint32_t k = 0; k < size; k++) marks[at + k] = true;
            has_any = true;
        }
        begin = begin > 0 ? 0 : i + 1;
    }
    return has_any;
}

static void read_lines(Evidence *self)
{
    const FigureInput *input = self->input;
    PictureRow row;
    bool marks[LINE_SIZE];
    for (uint32_t i = 0; self->count < LINES_MAX && picture_row(input->rows, i, &row); i++) {
        if (row.count < 3) continue;
        Line line = {row.cells[2], (HostId)picture_number(&row, 1, HOSTS_MAX),
                     trace_text_equal(row.cells[0], trace_text("source")), false};
        if (line.text.size >= LINE_SIZE)
            line.text.size = letters_whole(line.text.chars, LINE_SIZE - 1);
        if (trace_text_equal(row.cells[1], trace_text("-")) ||
            line.host >= input->model->hosts.count)
            line.host = HOST_NONE;
        line.is_named = find_marks(input->sentence, line.text, marks) ||
                        (line.host != HOST_NONE && bitset_has(input->named, line.host));
        self->lines[self->count++] = line;
    }
}

/* --- layout --- */

static float actor_width(const Evidence *self, HostId host, float size)
{
    const Model *model = self->input->model;
    if (host == HOST_NONE) return 0;
    if (figure_is_client(self->input, host))
        return diagram_client_width(self->diagram, figure_client_look(model, host)) + 24;
    return diagram_node_width(self->diagram, figure_node_look(model, host), size);
}

static bool has_chip(const Evidence *self, const Line *line)
{
    return line->host != HOST_NONE && !(line->is_heading && self->gutter > 0);
}

static float indent_of(const Evidence *self, const Line *line)
{
    float margin = self->gutter > 0 ? 2 * PADDING : PADDING;
    return margin + (has_chip(self, line)
                         ? fmaxf(actor_width(self, line->host, CHIP_SIZE), 42) + PADDING
                         : 0);
}

/* Returns the end of the wrapped row that starts at byte `begin`: after the last space that fits, if there is one. */
static uint32_t row_end(const Evidence *self, const Line *line, uint32_t begin)
{
    float width = self->area.w - indent_of(self, line) - PADDING;
    float columns = fmaxf(width / diagram_text_width(self->diagram, self->style, "0"), 1);
    uint32_t end =
        begin + letters_fit(line->text.chars + begin, line->text.size - begin, (uint32_t)columns);
    for (uint32_t at = end; end < line->text.size && at > begin; at--) {
        if (line->text.chars[at] == ' ') return at + 1;
    }
    return end;
}

static uint32_t row_count(const Evidence *self, const Line *line)
{
    uint32_t count = 0;
    for (uint32_t at = 0; at < line->text.size; at = row_end(self, line, at)) count++;
    return count;
}

static float row_height(const Evidence *self)
{
    return roundf(self->style.size * 1.25F);
}

static float line_height(const Evidence *self, const Line *line)
{
    float chip = CHIP_SIZE + (figure_is_client(self->input, line->host) ? 22.0F : 3.0F);
    return fmaxf((float)row_count(self, line) * row_height(self) + self->style.size - 16,
                 has_chip(self, line) ? chip : 0);
}

/* Returns the height of the box of quoted output that begins at line `first`. Sets *end to the line after that box. */
static float panel_height(const Evidence *self, uint32_t first, uint32_t *end)
{
    float height = 2 * PADDING;
    for (*end = first; *end == first || (*end < self->count && !self->lines[*end].is_heading);
         ++*end)
        height += line_height(self, &self->lines[*end]);
    return fmaxf(height, self->gutter > 0 ? SOURCE_SIZE + PADDING : 0);
}

static float total_height(const Evidence *self)
{
    float height = self->omitted > 0 ? NOTE_HEIGHT : -PANEL_GAP;
    for (uint32_t i = 0; i < self->count;) height += panel_height(self, i, &i) + PANEL_GAP;
    return height;
}

static bool wraps(const Evidence *self)
{
    for (uint32_t i = 0; i < self->count; i++) {
        if (row_count(self, &self->lines[i]) > 1) return true;
    }
    return false;
}

/* Makes room by removing the last quoted line that the lesson's sentence does not refer to, or else the very last. */
static void omit_line(Evidence *self)
{
    uint32_t index = self->count - 1;
    for (uint32_t i = 0; i < self->count; i++) {
        if (!self->lines[i].is_heading && !self->lines[i].is_named) index = i;
    }
    self->count--;
    memmove(self->lines + index, self->lines + index + 1, (self->count - index) * sizeof(Line));
    self->omitted++;
}

/* Chooses the largest text size at which the quoted lines fit. Text is never enlarged so far that it begins to wrap. */
static void lay_out(Evidence *self)
{
    for (uint32_t i = 0; i < self->count && !figure_is_narrow(self->input); i++) {
        if (self->lines[i].is_heading)
            self->gutter = fmaxf(self->gutter, actor_width(self, self->lines[i].host, SOURCE_SIZE));
    }
    if (self->gutter > 0) rect_take_left(&self->area, self->gutter + PANEL_GAP);
    self->style = (TextStyle){TEXT_SIZE_LABEL, .is_mono = true};
    float wrapped_max =
        wraps(self) && !figure_is_narrow(self->input) ? TEXT_SIZE_WRAPPED : TEXT_SIZE_LABEL;
    for (uint32_t size = TEXT_SIZE_MAX; size >= (uint32_t)TEXT_SIZE_SMALL; size--) {
        self->style.size = (float)size;
        if (total_height(self) <= self->area.h && (self->style.size <= wrapped_max || !wraps(self)))
            return;
    }
    while (self->count > 0 && total_height(self) > self->area.h) omit_line(self);
}

/* --- drawing --- */

static void draw_actor(const Evidence *self, HostId host, Point center, float size)
{
    const Model *model = self->input->model;
    if (figure_is_client(self->input, host)) {
        float width = actor_width(self, host, size) - 24, height = fminf(size + 4, CLIENT_HEIGHT);
        diagram_client(self->diagram, figure_client_look(model, host),
                       (Rect){center.x - width / 2, center.y - height / 2 - 6, width, height});
        return;
    }
    diagram_node(self->diagram, figure_node_look(model, host), center, size);
}

static float width_of(const Evidence *self, const char *chars, uint32_t size)
{
    char text[LINE_SIZE];
    snprintf(text, sizeof(text), "%.*s", (int)size, chars);
    return diagram_text_width(self->diagram, self->style, text);
}

/* Draws a row of text, and highlights the bytes that are set in `marks`. */
static void draw_row(const Evidence *self, TraceText row, const bool *marks, TextStyle plain,
                     Point at)
{
    Diagram *diagram = self->diagram;
    TextStyle marked = {plain.size, WEIGHT_BOLD, true, .color = diagram->colors.ink,
                        .on = diagram->colors.text};
    for (uint32_t begin = 0, end = 1; begin < row.size; begin = end++) {
        if (row.chars[begin] == ' ') continue;
        while (end < row.size && marks[end] == marks[begin]) end++;
        while (row.chars[end - 1] == ' ') end--;
        char text[LINE_SIZE];
        snprintf(text, sizeof(text), "%.*s", (int)(end - begin), row.chars + begin);
        float x = at.x + width_of(self, row.chars, begin), height = row_height(self);
        float before = begin == 0 || row.chars[begin - 1] == ' ' ? 5 : 1;
        float after = end == row.size || row.chars[end] == ' ' ? 5 : 1;
        if (marks[begin])
            draw_rect(&diagram->list,
                      (Rect){x - before, at.y - height / 2 + 1,
                             before + width_of(self, text, end - begin) + after, height},
                      4, marked.on, STROKE_NONE);
        diagram_text(diagram, (Point){x, at.y}, marks[begin] ? marked : plain, text);
    }
}

static void describe_line(const Evidence *self, const Line *line)
{
    char quoted[LINE_SIZE + 2], about[48] = "";
    const char *host =
        line->host == HOST_NONE ? NULL : describe_host(self->input->model, line->host);
    snprintf(quoted, sizeof(quoted), "\"%.*s\"", (int)line->text.size, line->text.chars);
    if (host) snprintf(about, sizeof(about), ", %s %s", line->is_heading ? "for" : "about", host);
    if (line->is_heading)
        description_add_text(&self->diagram->description, TOPIC_EVENTS,
                             "A panel has the heading %s%s.", quoted, about);
    else
        description_add(&self->diagram->description,
                        (Statement){TOPIC_EVENTS, "It", "reads", .object = quoted, .tail = about});
}

static void draw_line_of(const Evidence *self, const Line *line, Rect rect)
{
    static const char error[] = "(error)"; /* as redis-cli prints it */
    Diagram *diagram = self->diagram;
    bool marks[LINE_SIZE];
    find_marks(self->input->sentence, line->text, marks);
    FigureText name = figure_text(line->text);
    describe_line(self, line);
    TextStyle style = self->style;
    style.weight = line->is_heading ? WEIGHT_BOLD : WEIGHT_MEDIUM;
    style.color = line->is_heading || line->is_named ? diagram->colors.text : diagram->colors.text2;
    bool is_error = strncmp(name.chars, error, strlen(error)) == 0;
    if (is_error) style.color = diagram->colors.danger_text;
    Point at = {rect.x + indent_of(self, line), rect_center(rect).y};
    float half = actor_width(self, line->host, CHIP_SIZE) / 2, chip_x = at.x - PADDING - half;
    /* Draw the symbol of the mentioned node after an error's text: in front of a redirect, the node would look like the
     * sender of the redirect instead of its target. */
    if (is_error && row_count(self, line) == 1) {
        at.x = rect.x + indent_of(self, &(Line){.host = HOST_NONE});
        chip_x = at.x + width_of(self, line->text.chars, line->text.size) + PADDING + half;
    }
    if (has_chip(self, line)) draw_actor(self, line->host, (Point){chip_x, at.y}, CHIP_SIZE);
    at.y -= ((float)row_count(self, line) - 1) * row_height(self) / 2;
    diagram_object(diagram, OBJECT_LABEL, HOST_NONE, name.chars);
    for (uint32_t begin = 0, end = 0; begin < line->text.size; begin = end) {
        end = row_end(self, line, begin);
        draw_row(self, (TraceText){line->text.chars + begin, end - begin}, marks + begin, style,
                 at);
        at.y += row_height(self);
    }
}

static void draw_panel(const Evidence *self, uint32_t first, uint32_t end, Rect rect)
{
    Diagram *diagram = self->diagram;
    const Line *heading = &self->lines[first];
    if (heading->host != HOST_NONE && !has_chip(self, heading))
        draw_actor(self, heading->host,
                   (Point){rect.x - PANEL_GAP - self->gutter / 2, rect.y + SOURCE_SIZE / 2 + 5},
                   SOURCE_SIZE);
    diagram_object(diagram, OBJECT_SHAPE, heading->host, figure_text(heading->text).chars);
    draw_rect(&diagram->list, rect, 10, diagram->colors.well,
              stroke_solid(diagram->colors.line2, 1.5F));
    diagram->background = diagram->colors.well;
    rect_take_top(&rect, PADDING);
    for (uint32_t i = first; i < end; i++)
        draw_line_of(self, &self->lines[i],
                     rect_take_top(&rect, line_height(self, &self->lines[i])));
    diagram->background = diagram->colors.stage;
}

void evidence_figure_draw(Diagram *diagram, const FigureInput *input)
{
    Evidence self = {diagram, input, .area = rect_inset(figure_title(diagram, input, NULL), 0, 4)};
    read_lines(&self);
    lay_out(&self);
    Rect rest = self.area;
    rect_take_top(&rest, floorf((rest.h - total_height(&self)) / 2));
    for (uint32_t first = 0, end = 0; first < self.count; first = end) {
        Rect panel = rect_take_top(&rest, panel_height(&self, first, &end));
        draw_panel(&self, first, end, panel);
        rect_take_top(&rest, PANEL_GAP);
    }
    if (self.omitted > 0)
        diagram_label(diagram, (Point){rest.x + PADDING, rest.y + NOTE_HEIGHT / 2},
                      (TextStyle){TEXT_SIZE_SMALL, .color = diagram->colors.text2},
                      "%u line%s not shown", self.omitted, self.omitted == 1 ? "" : "s");
}

Cue evidence_figure_cue(const FigureInput *input, const TraceRecord *record)
{
    (void)input;
    (void)record;
    return CUE_NONE;
}
