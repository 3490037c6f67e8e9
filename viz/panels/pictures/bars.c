/* bars.c -- numbers side by side: a row for each name, with a bar for each of its numbers. */
#include "viz/panels/pictures/pictures.h"

#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define BARS_MAX    8u
#define COLUMNS_MAX 3u
#define ROW_MOST    92.0f
#define BAR_MOST    44.0f
#define GAP         12.0f
#define LEGEND      34.0f
#define GROWS       (700 * SIM_MS)

typedef struct Bars {
    uint32_t count, columns;
    char names[COLUMNS_MAX][48], labels[BARS_MAX][48], words[BARS_MAX][COLUMNS_MAX][64];
    double values[BARS_MAX][COLUMNS_MAX], most;
} Bars;

/* "56982" as "56,982"; four digits are read without help. */
static void group_digits(char value[32])
{
    size_t digits = strspn(value, "0123456789"), size = strlen(value);
    if (digits < 5) return;
    for (size_t at = digits; at > 3 && size + 1 < 32; size++) {
        at -= 3;
        memmove(value + at + 1, value + at, size - at + 1);
        value[at] = ',';
    }
}

static void read_bars(const Picture *picture, const PictureRow *head, Bars *bars)
{
    PictureRow row;
    char unit[32], value[32];
    picture_chars(head, 1, unit, sizeof(unit));
    bars->columns = head->count > 3 ? head->count - 2 : 1;
    if (bars->columns > COLUMNS_MAX) bars->columns = COLUMNS_MAX;
    for (uint32_t i = 0; i < bars->columns && bars->columns > 1; i++)
        picture_chars(head, i + 2, bars->names[i], sizeof(bars->names[i]));
    while (bars->count < BARS_MAX && picture_row(picture->rows, bars->count + 1, &row)) {
        uint32_t at = bars->count++;
        picture_chars(&row, 0, bars->labels[at], sizeof(bars->labels[at]));
        for (uint32_t i = 0; i < bars->columns; i++) {
            picture_chars(&row, i + 1, value, 24);
            double number = strtod(value, NULL);
            bars->values[at][i] = number > 0 && number <= 1e15 ? number : 0;
            bars->most = fmax(bars->most, bars->values[at][i]);
            group_digits(value);
            snprintf(bars->words[at][i], sizeof(bars->words[at][i]), "%s%s%s", value,
                     unit[0] ? " " : "", unit);
        }
    }
}

/* A node has the hue of its shard; other bars are told apart by how light they are. */
static Color bar_color(const Picture *picture, const char *label, uint32_t column)
{
    const Theme *theme = picture->ui.theme;
    Color ink;
    HostId host = picture_host(picture, label);
    if (host != HOST_NONE && column == 0) return picture_hue(picture, host, &ink);
    return column == 0 ? theme->text2 : column == 1 ? theme->invert : theme->line2;
}

static void draw_legend(const Picture *picture, const Bars *bars, Rect line)
{
    for (uint32_t i = 0; i < bars->columns; i++) {
        Rect chip = {line.x, line.y + line.h / 2 - 7, 14, 14};
        control_chip(&picture->ui, chip, bar_color(picture, "", i));
        rect_take_left(&line, 22);
        label_in(&picture->ui, line, ALIGN_LEFT, 0, TYPE_BODY, picture->ui.theme->text,
                 bars->names[i]);
        rect_take_left(&line, label_width(&picture->ui, TYPE_BODY, bars->names[i]) + 28);
    }
}

static void draw_row(const Picture *picture, const Bars *bars, uint32_t at, Rect row, float names,
                     float numbers)
{
    const Ui *ui = &picture->ui;
    Rect name = rect_take_left(&row, names + GAP);
    label_in(ui, name, ALIGN_LEFT, 0, TYPE_VALUE, ui->theme->text, bars->labels[at]);
    float most = row.w - numbers - GAP, high = row.h / (float)bars->columns;
    float grown = picture_motion(picture, 0, GROWS);
    for (uint32_t i = 0; i < bars->columns; i++) {
        float part = bars->most > 0 ? (float)(bars->values[at][i] / bars->most) : 0;
        float thick = fminf(BAR_MOST, high - 4);
        float y = row.y + high * (float)i + (high - thick) / 2;
        Rect bar = {row.x, y, fmaxf(2, most * part * grown), thick};
        draw_rect(ui->list, bar, 3, bar_color(picture, bars->labels[at], i), STROKE_NONE);
        Rect number = {rect_right(bar) + GAP, y, numbers + 4, thick};
        label_in(ui, number, ALIGN_LEFT, 0, TYPE_HEADER_MONO, ui->theme->text, bars->words[at][i]);
    }
}

void picture_draw_bars(const Picture *picture)
{
    Bars bars = {0};
    PictureRow head;
    char title[160];
    float names = 0, numbers = 0;
    if (!picture_row(picture->rows, 0, &head)) return;
    read_bars(picture, &head, &bars);
    picture_chars(&head, 0, title, sizeof(title));
    picture_title(picture, title, "");
    if (bars.count == 0) return;
    for (uint32_t i = 0; i < bars.count; i++) {
        names = fmaxf(names, label_width(&picture->ui, TYPE_VALUE, bars.labels[i]));
        for (uint32_t k = 0; k < bars.columns; k++)
            numbers = fmaxf(numbers, label_width(&picture->ui, TYPE_HEADER_MONO, bars.words[i][k]));
    }
    Rect field = picture_field(picture);
    if (bars.columns > 1) draw_legend(picture, &bars, rect_take_top(&field, LEGEND));
    float high = fminf(ROW_MOST, field.h / (float)bars.count);
    float y = field.y + (field.h - high * (float)bars.count) / 2;
    for (uint32_t i = 0; i < bars.count; i++) {
        Rect row = {field.x, y + high * (float)i + high * 0.08f, field.w, high * 0.84f};
        draw_row(picture, &bars, i, row, names, numbers);
    }
}
