/* label.c -- see label.h. */
#include "viz/ui/label.h"

#include "viz/draw/letters.h"

#include <string.h>

#define ROUNDED       0.01f /* px that a box made for a text may have lost by rounding */
#define LINE_SIZE_MAX 512u  /* bytes of one line; longer ones are cut with an ellipsis anyway */

static const char ellipsis[] = "\xE2\x80\xA6";

static float width_of(const Ui *ui, TypeStyle style, const char *chars)
{
    return text_width(ui->metrics, style.face, style.size, chars);
}

float label_width(const Ui *ui, TypeRole role, const char *chars)
{
    return width_of(ui, type_style(role, ui->projector), chars);
}

float label_draw(const Ui *ui, Point at, TextAlign align, TypeRole role, Color color,
                 const char *chars)
{
    TypeStyle style = type_style(role, ui->projector);
    draw_text(ui->list, at, align, style.face, style.size, color, chars);
    return width_of(ui, style, chars);
}

/* ---- cutting ---- */

/* A text on its way into a box that may be too small for it. */
typedef struct Cut {
    const char *chars;
    uint32_t size;                /* bytes; of a text much longer than a line, its beginning */
    uint8_t marks[LINE_SIZE_MAX]; /* LETTER_* of each byte */
} Cut;

static void cut_init(Cut *cut, const TextMetrics *metrics, const char *chars, uint32_t size)
{
    cut->chars = chars;
    cut->size = size < LINE_SIZE_MAX ? size : LINE_SIZE_MAX;
    text_marks(metrics, chars, cut->size, cut->marks);
}

/* The last place up to `size` where the text may be taken apart; 0 if there is none. */
static uint32_t last_mark(const Cut *cut, uint32_t size, uint8_t mark)
{
    uint32_t end = size;
    while (end > 0 && end < cut->size && !(cut->marks[end] & mark)) end--;
    return end;
}

/* How many of the first `size` bytes to keep: whole words, or part of the first one. */
static uint32_t whole_words(const Cut *cut, uint32_t size)
{
    if (size >= cut->size || cut->chars[size] == ' ') return size;
    uint32_t end = last_mark(cut, size, LETTER_BREAKS);
    return end > 0 ? end : last_mark(cut, size, LETTER_BEGINS);
}

/* Copies `size` bytes of a text (less where that would split a word), without spaces and stops at
 * the end, and an ellipsis. */
static void copy_cut(char *out, uint32_t out_size, const Cut *cut, uint32_t size)
{
    uint32_t room = out_size - (uint32_t)sizeof(ellipsis);
    uint32_t kept = whole_words(cut, size > room ? room : size);
    while (kept > 0 && strchr(" .,:;", cut->chars[kept - 1]) != NULL) kept--;
    memcpy(out, cut->chars, kept);
    memcpy(out + kept, ellipsis, sizeof(ellipsis));
}

bool label_fit(const TextMetrics *metrics, FontFace face, float size, const char *chars,
               float width, char *out, uint32_t out_size)
{
    uint32_t bytes = (uint32_t)strlen(chars);
    width += ROUNDED;
    if (bytes < out_size && metrics->width(metrics->state, face, size, chars, bytes) <= width) {
        memcpy(out, chars, bytes + 1);
        return true;
    }
    /* The longest prefix that fits together with the ellipsis, by halving. */
    Cut cut;
    cut_init(&cut, metrics, chars, bytes);
    uint32_t fits = 0;
    uint32_t too_long = cut.size > out_size ? out_size : cut.size;
    while (too_long - fits > 1) {
        uint32_t middle = fits + (too_long - fits) / 2;
        copy_cut(out, out_size, &cut, middle);
        if (text_width(metrics, face, size, out) <= width) fits = middle;
        else too_long = middle;
    }
    copy_cut(out, out_size, &cut, fits);
    /* Where not even the ellipsis has room, nothing is better than a sign across the neighbour. */
    if (fits == 0 && text_width(metrics, face, size, out) > width) out[0] = '\0';
    return false;
}

float label_cut(const Ui *ui, Point at, float width, TypeRole role, Color color, const char *chars)
{
    TypeStyle style = type_style(role, ui->projector);
    char line[LINE_SIZE_MAX];
    label_fit(ui->metrics, style.face, style.size, chars, width, line, sizeof(line));
    draw_text(ui->list, at, ALIGN_LEFT, style.face, style.size, color, line);
    return width_of(ui, style, line);
}

float label_middle(const Ui *ui, Rect rect, TypeRole role)
{
    return rect.y + rect.h / 2 + type_cap_middle(type_style(role, ui->projector).size);
}
