/* rich.c -- reads the markup, fills words into lines, draws each line as few runs; see rich.h.
 *
 * Three layers: a reader that gives one character at a time with its face, a word, a line. Widths
 * are added up word by word, drawing measures whole runs, so that kerning inside a run is the
 * font's. Words of scripts that have no spaces fall into parts, each of which may begin a line. */
#include "viz/ui/rich.h"

#include "sim/base/text/emphasis.h"
#include "sim/base/assert.h"
#include "sim/base/text/utf8.h"
#include "viz/draw/letters.h"
#include "viz/ui/label.h"

#include <string.h>

#define CHARS_MAX     512u /* bytes of one line; a longer one is broken there */
#define PHRASE_KEPT   20u  /* bytes of a command or term in a lesson that stays on one line */
#define RUNS_MAX      48u
#define PARAGRAPH_GAP 0.45f /* of a line, between paragraphs */

typedef struct Run {
    RichFace face;
    uint32_t first, count; /* bytes of Line.chars */
} Run;

/* A stretch of text with its faces: a line, or a word on its way into one. */
typedef struct Line {
    char chars[CHARS_MAX];
    uint32_t size;
    Run runs[RUNS_MAX];
    uint32_t run_count;
    float width;
} Line;

typedef struct Rich {
    const Ui *ui;
    const RichStyle *style;
    TypeStyle type;
    float line_height;
    Rect rect;
    bool is_drawn;
    EmphasisReader marks;
    const char *next; /* rest of the markup */
    RichFace face;    /* in force there */
    uint32_t line_count;
    bool is_cut;        /* lines_max reached with words left */
    bool is_leftward;   /* the paragraph runs from right to left */
    bool is_unfinished; /* the word had no room for all its characters; the rest comes next */
    bool is_glued;      /* the word follows the line without a space */
    float height, width_max;
    Line line, word;
} Rich;

/* ---- reader ---- */

/* Skips marks at the reading point and changes the face; stops before a character that counts. */
static void skip_marks(Rich *rich)
{
    for (uint32_t size; (size = emphasis_read_mark(&rich->marks, rich->next)) > 0;) {
        rich->face = !rich->marks.close   ? RICH_PLAIN
                     : *rich->next == '`' ? RICH_MONO
                     : size == 2          ? RICH_TERM
                                          : RICH_BOLD;
        rich->next += size;
    }
}

void rich_read(const char *chars, void (*take)(void *state, RichFace face, const char *chars),
               void *state)
{
    Rich rich = {.marks.start = chars, .next = chars};
    RichFace face = RICH_PLAIN;
    Text run = {0};
    for (;; rich.next++) {
        skip_marks(&rich);
        if (run.size > 0 && (rich.face != face || *rich.next == '\0')) {
            take(state, face, text_chars(&run));
            text_clear(&run);
        }
        if (*rich.next == '\0') break;
        if (rich.next[0] == '\\' && rich.next[1] != '\0') rich.next++;
        face = rich.face;
        text_append_bytes(&run, rich.next, 1);
    }
    text_deinit(&run);
}

/* ---- runs ---- */

static FontFace run_face(const Rich *rich, RichFace face)
{
    switch (face) {
    case RICH_PLAIN: return rich->type.face;
    case RICH_BOLD: return type_bold(rich->type.face);
    case RICH_TERM: return FONT_SANS_BOLD;
    case RICH_MONO: return rich->style->type.size > 0 ? FONT_MONO_MEDIUM : FONT_MONO;
    }
    SIM_ASSERT(false);
    return rich->type.face;
}

/* Mono letters look larger than Inter's at the same size. */
static float run_size(const Rich *rich, RichFace face)
{
    if (face != RICH_MONO) return rich->type.size;
    float size = rich->type.size * 0.94f, least = type_least(rich->ui->projector);
    return size > least ? size : least;
}

static float place_glyph(const Rich *rich, RichFace face, const char *chars, uint32_t count,
                         const Point *at)
{
    const RichStyle *style = rich->style;
    if (face != RICH_BOLD || !style->glyph) return 0;
    return style->glyph(style->glyph_state, chars, count, rich->type.size, at);
}

static float chars_width(const Rich *rich, RichFace face, const char *chars, uint32_t count)
{
    float glyph = place_glyph(rich, face, chars, count, NULL);
    if (glyph > 0) return glyph;
    const TextMetrics *metrics = rich->ui->metrics;
    return metrics->width(metrics->state, run_face(rich, face), run_size(rich, face), chars, count);
}

static bool has_room(const Line *line, uint32_t bytes)
{
    return line->size + bytes < CHARS_MAX && line->run_count < RUNS_MAX;
}

/* Appends bytes in a face; joins them to the last run if that has the same face. */
static void line_add(Line *line, RichFace face, const char *chars, uint32_t count)
{
    SIM_ASSERT(line->size + count < CHARS_MAX);
    memcpy(line->chars + line->size, chars, count);
    bool joins = line->run_count > 0 && line->runs[line->run_count - 1].face == face;
    if (joins) {
        line->runs[line->run_count - 1].count += count;
    } else {
        SIM_ASSERT(line->run_count < RUNS_MAX);
        line->runs[line->run_count++] = (Run){.face = face, .first = line->size, .count = count};
    }
    line->size += count;
    line->chars[line->size] = '\0';
}

static void line_clear(Line *line)
{
    line->size = 0;
    line->run_count = 0;
    line->width = 0;
}

/* Appends the bytes from `from` to before `to` of another line, with their faces. */
static void line_add_part(Line *line, const Line *other, uint32_t from, uint32_t to)
{
    for (uint32_t i = 0; i < other->run_count; i++) {
        const Run *run = &other->runs[i];
        uint32_t first = run->first > from ? run->first : from;
        uint32_t end = run->first + run->count < to ? run->first + run->count : to;
        if (first < end) line_add(line, run->face, other->chars + first, end - first);
    }
}

static float runs_width(const Rich *rich, const Line *line)
{
    float width = 0;
    for (uint32_t i = 0; i < line->run_count; i++) {
        const Run *run = &line->runs[i];
        width += chars_width(rich, run->face, line->chars + run->first, run->count);
    }
    return width;
}

/* ---- lines ---- */

static Color run_color(const Rich *rich, RichFace face)
{
    return face == RICH_BOLD || face == RICH_TERM ? rich->style->bold_color : rich->style->color;
}

/* Draws bytes of a line in a face; returns their width. */
static float draw_run(const Rich *rich, Point at, RichFace face, const char *chars, uint32_t count)
{
    char run[CHARS_MAX + 4];
    float glyph = place_glyph(rich, face, chars, count, &at);
    if (glyph > 0) return glyph;
    memcpy(run, chars, count);
    run[count] = '\0';
    draw_text(rich->ui->list, at, ALIGN_LEFT, run_face(rich, face), run_size(rich, face),
              run_color(rich, face), run);
    return chars_width(rich, face, run, count);
}

/* A piece of a line that runs in one direction, in one face. */
typedef struct Piece {
    Run run;
    uint8_t level; /* see text_levels */
} Piece;

static uint32_t find_pieces(const Line *line, const uint8_t *levels, Piece *pieces)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < line->run_count; i++) {
        const Run *run = &line->runs[i];
        for (uint32_t k = run->first; k < run->first + run->count; k++) {
            bool is_new = k == run->first || levels[k] != levels[k - 1];
            if (is_new) pieces[count++] = (Piece){{run->face, k, 0}, levels[k]};
            pieces[count - 1].run.count++;
        }
    }
    return count;
}

static void turn_round(Piece *pieces, uint32_t count)
{
    for (uint32_t i = 0; i < count / 2; i++) {
        Piece piece = pieces[i];
        pieces[i] = pieces[count - 1 - i];
        pieces[count - 1 - i] = piece;
    }
}

/* From the order in which the pieces are read to that in which they stand on the screen. */
static void order_pieces(Piece *pieces, uint32_t count)
{
    uint8_t highest = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (pieces[i].level > highest) highest = pieces[i].level;
    }
    for (uint8_t level = highest; level > 0; level--) {
        for (uint32_t i = 0, end; i < count; i = end + 1) {
            end = i;
            while (end < count && pieces[end].level >= level) end++;
            turn_round(pieces + i, end - i);
        }
    }
}

/* A line in which something runs from right to left. */
static void draw_pieces(const Rich *rich, Point at, const Line *line)
{
    /* Signs alone, such as a bracket, do not show their direction: this character tells it. */
    static const char leftward[] = "\xE2\x80\xAE"; /* U+202E */
    const uint32_t mark = (uint32_t)sizeof(leftward) - 1;
    uint8_t levels[CHARS_MAX];
    Piece pieces[CHARS_MAX];
    text_levels(rich->ui->metrics, line->chars, line->size, rich->is_leftward, levels);
    uint32_t count = find_pieces(line, levels, pieces);
    order_pieces(pieces, count);
    for (uint32_t i = 0; i < count; i++) {
        const Run *run = &pieces[i].run;
        const char *chars = line->chars + run->first;
        char signs[CHARS_MAX + sizeof(leftward)];
        bool is_odd = pieces[i].level % 2 != 0;
        if (is_odd && !letters_run_leftward(chars, run->count)) {
            memcpy(signs, leftward, mark);
            memcpy(signs + mark, chars, run->count);
            at.x += draw_run(rich, at, run->face, signs, run->count + mark);
        } else {
            at.x += draw_run(rich, at, run->face, chars, run->count);
        }
    }
}

static void draw_runs(const Rich *rich, Point at, const Line *line)
{
    if (rich->is_leftward || !letters_are_plain(line->chars, line->size)) {
        draw_pieces(rich, at, line);
        return;
    }
    for (uint32_t i = 0; i < line->run_count; i++) {
        const Run *run = &line->runs[i];
        at.x += draw_run(rich, at, run->face, line->chars + run->first, run->count);
    }
}

/* Where the last character of the line's last run begins. */
static uint32_t last_character(const Rich *rich, const Line *line)
{
    const Run *run = &line->runs[line->run_count - 1];
    uint8_t marks[CHARS_MAX];
    text_marks(rich->ui->metrics, line->chars, line->size, marks);
    uint32_t at = line->size - 1;
    while (at > run->first && !(marks[at] & LETTER_BEGINS)) at--;
    return at;
}

/* Makes room for an ellipsis at the end of the line and puts it there. */
static void line_cut(const Rich *rich, Line *line)
{
    static const char ellipsis[] = "\xE2\x80\xA6";
    const uint32_t bytes = (uint32_t)sizeof(ellipsis) - 1;
    while (line->run_count > 0) {
        Run *run = &line->runs[line->run_count - 1];
        float rest = chars_width(rich, RICH_PLAIN, ellipsis, bytes);
        bool fits = runs_width(rich, line) + rest <= rich->rect.w && has_room(line, bytes);
        if (fits && strchr(" .,:;", line->chars[line->size - 1]) == NULL) {
            line_add(line, RICH_PLAIN, ellipsis, bytes);
            return;
        }
        uint32_t size = line->size - last_character(rich, line);
        run->count -= size;
        line->size -= size;
        if (run->count == 0) line->run_count--;
    }
}

/* Ends the line; `has_more` says whether anything follows it in the text. */
static void line_end(Rich *rich, bool has_more)
{
    if (rich->is_cut) return;
    uint32_t lines_max = rich->style->lines_max;
    bool is_last = lines_max != 0 && rich->line_count + 1 == lines_max;
    if (is_last && has_more) {
        line_cut(rich, &rich->line);
        rich->is_cut = true;
    }
    float width = runs_width(rich, &rich->line);
    if (width > rich->width_max) rich->width_max = width;
    /* The first baseline lies where it would in a box of one line. */
    float baseline =
        rich->rect.y + rich->height + rich->line_height / 2 + type_cap_middle(rich->type.size);
    float left = rich->rect.x + (rich->is_leftward ? rich->rect.w - width : 0);
    if (rich->is_drawn) draw_runs(rich, (Point){left, baseline}, &rich->line);
    rich->height += rich->line_height;
    rich->line_count++;
    line_clear(&rich->line);
}

/* ---- words ---- */

/* The space before a word belongs to plain text where one of its neighbours is, so that bold stays
 * with the name. */
static RichFace space_face(const Rich *rich, const Line *line, const Line *word)
{
    RichFace before = line->runs[line->run_count - 1].face;
    RichFace after = word->runs[0].face;
    if (after == RICH_BOLD && rich->style->glyph) return RICH_PLAIN;
    return before == RICH_PLAIN ? before : after;
}

static void append_word(Rich *rich)
{
    Line *line = &rich->line;
    const Line *word = &rich->word;
    for (uint32_t i = 0; i < word->run_count; i++) {
        const Run *run = &word->runs[i];
        line_add(line, run->face, word->chars + run->first, run->count);
    }
    line->width += word->width;
}

/* A word wider than a whole line: as many characters a line as fit. */
static void break_word(Rich *rich)
{
    const Line *word = &rich->word;
    uint8_t marks[CHARS_MAX];
    text_marks(rich->ui->metrics, word->chars, word->size, marks);
    for (uint32_t i = 0; i < word->run_count; i++) {
        const Run *run = &word->runs[i];
        for (uint32_t at = 0; at < run->count && !rich->is_cut;) {
            const char *chars = word->chars + run->first + at;
            uint32_t size = 1;
            while (at + size < run->count && !(marks[run->first + at + size] & LETTER_BEGINS))
                size++;
            float width = chars_width(rich, run->face, chars, size);
            bool is_full = rich->line.width + width > rich->rect.w || !has_room(&rich->line, size);
            if (is_full && rich->line.size > 0) line_end(rich, true);
            if (rich->is_cut) return;
            line_add(&rich->line, run->face, chars, size);
            rich->line.width += width;
            at += size;
        }
    }
}

/* Appends the space that belongs before the word, or ends the line when the word has no room. */
static void make_room(Rich *rich)
{
    Line *line = &rich->line;
    const Line *word = &rich->word;
    RichFace face = space_face(rich, line, word);
    float space = rich->is_glued ? 0 : chars_width(rich, face, " ", 1);
    bool fits = line->width + space + word->width <= rich->rect.w &&
                has_room(line, word->size + 1) && line->run_count + word->run_count + 1 < RUNS_MAX;
    if (!fits) {
        line_end(rich, true);
    } else if (!rich->is_glued) {
        line_add(line, face, " ", 1);
        line->width += space;
    }
}

static void place_part(Rich *rich)
{
    Line *word = &rich->word;
    word->width = runs_width(rich, word);
    bool goes_on = rich->is_glued && word->width > rich->rect.w; /* it is broken anyway */
    if (rich->line.size > 0 && !goes_on) make_room(rich);
    if (rich->is_cut) return;
    if (word->width <= rich->rect.w) append_word(rich);
    else break_word(rich);
    rich->is_glued = true;
}

/* Places each part that may begin a line for itself. The last part of an unfinished word stays,
 * since what follows may belong to it. */
static void place_parts(Rich *rich)
{
    Line word = rich->word;
    uint8_t marks[CHARS_MAX];
    text_marks(rich->ui->metrics, word.chars, word.size, marks);
    for (uint32_t at = 0, end; at < word.size && !rich->is_cut; at = end) {
        end = at + 1;
        while (end < word.size && !(marks[end] & LETTER_BREAKS)) end++;
        line_clear(&rich->word);
        line_add_part(&rich->word, &word, at, end);
        if (end == word.size && at > 0 && rich->is_unfinished) return;
        place_part(rich);
    }
    line_clear(&rich->word);
}

static void place_word(Rich *rich)
{
    if (rich->word.size > 0 && !rich->is_cut) {
        if (letters_are_plain(rich->word.chars, rich->word.size)) {
            place_part(rich);
            line_clear(&rich->word);
        } else {
            place_parts(rich);
        }
    }
    if (!rich->is_unfinished) rich->is_glued = false;
}

/* Is the space at the reading point between a number and its unit, or in a short phrase? */
static bool is_space_kept(const Rich *rich)
{
    static const char *const units[] = {"us", "ms", "s", "min", "h", "%", "KB", "MB", "GB"};
    const Line *word = &rich->word;
    const char *rest = rich->next + 1;
    if (word->size == 0) return false;
    if ((rich->face == RICH_MONO || rich->face == RICH_TERM) && rich->style->glyph)
        return word->size + strcspn(rest, "`*") < PHRASE_KEPT;
    size_t size = strcspn(rest, " \n.,;:?!)*`");
    for (size_t i = 0; strchr("0123456789", word->chars[word->size - 1]) && i < ARRAY_LENGTH(units);
         i++) {
        if (strlen(units[i]) == size && strncmp(rest, units[i], size) == 0) return true;
    }
    return false;
}

/* Collects characters up to the next space or line end, or as many as have room. */
static void read_word(Rich *rich)
{
    rich->is_unfinished = false;
    for (;;) {
        skip_marks(rich);
        char c = *rich->next;
        if (c == '\0' || c == '\n' || (c == ' ' && !is_space_kept(rich))) return;
        bool is_taken = c == '\\' && rich->next[1] != '\0' && rich->next[1] != '\n';
        const char *shown = rich->next + is_taken;
        uint32_t size = utf8_size_at(slice_of(shown), 0);
        if (!has_room(&rich->word, size)) {
            rich->is_unfinished = true;
            return;
        }
        line_add(&rich->word, rich->face, shown, size);
        rich->next = shown + size;
    }
}

/* A paragraph and each line of it that the author broke have a direction of their own. */
static void find_direction(Rich *rich)
{
    uint32_t count = (uint32_t)strcspn(rich->next, "\n");
    rich->is_leftward = letters_run_leftward(rich->next, count);
}

static bool has_more_text(const char *rest)
{
    while (*rest == ' ' || *rest == '\n') rest++;
    return *rest != '\0';
}

/* At a line break: one ends the line, two or more begin a paragraph. */
static void break_line(Rich *rich)
{
    uint32_t breaks = 0;
    while (*rich->next == '\n' || *rich->next == ' ') {
        if (*rich->next == '\n') breaks++;
        rich->next++;
    }
    bool has_more = has_more_text(rich->next);
    line_end(rich, has_more);
    find_direction(rich);
    if (breaks < 2 || !has_more) return;
    rich->height += rich->line_height * PARAGRAPH_GAP;
    rich->face = RICH_PLAIN;
}

static void rich_run(Rich *rich)
{
    while (*rich->next != '\0' && !rich->is_cut) {
        if (*rich->next == ' ') rich->next++;
        else if (*rich->next == '\n') break_line(rich);
        else {
            read_word(rich);
            place_word(rich);
        }
    }
    if (rich->line.size > 0) line_end(rich, false);
}

static void rich_init(Rich *rich, const Ui *ui, Rect rect, const RichStyle *style,
                      const char *chars)
{
    rich->ui = ui;
    rich->style = style;
    rich->type = style->type.size > 0 ? style->type : type_style(style->role, ui->projector);
    rich->line_height = style->line > 0 ? style->line : rich->type.line;
    rich->rect = rect;
    rich->is_drawn = false;
    rich->marks = (EmphasisReader){.start = chars};
    rich->next = chars;
    rich->face = RICH_PLAIN;
    rich->line_count = 0;
    rich->is_cut = false;
    rich->is_unfinished = false;
    rich->is_glued = false;
    rich->height = 0;
    rich->width_max = 0;
    line_clear(&rich->line);
    line_clear(&rich->word);
    find_direction(rich);
}

float rich_draw(const Ui *ui, Rect rect, const RichStyle *style, const char *chars)
{
    Rich rich;
    rich_init(&rich, ui, rect, style, chars);
    rich.is_drawn = true;
    rich_run(&rich);
    return rich.height;
}

float rich_height(const Ui *ui, float width, const RichStyle *style, const char *chars)
{
    Rich rich;
    rich_init(&rich, ui, (Rect){0, 0, width, 0}, style, chars);
    rich_run(&rich);
    return rich.height;
}

float rich_width(const Ui *ui, float width, const RichStyle *style, const char *chars)
{
    Rich rich;
    rich_init(&rich, ui, (Rect){0, 0, width, 0}, style, chars);
    rich_run(&rich);
    return rich.width_max;
}
