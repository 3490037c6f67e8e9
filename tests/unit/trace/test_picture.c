/* test_picture.c -- the rows of a PICTURE, as whoever draws it reads them; from a file they may be
 * anything. */
#include "sim/trace/narration/picture.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_picture_suite(void);

static TraceText text_of(const char *chars)
{
    return (TraceText){chars, (uint32_t)strlen(chars)};
}

static bool is_cell(const PictureRow *row, uint32_t cell, const char *want)
{
    return cell < row->count && row->cells[cell].size == strlen(want) &&
           memcmp(row->cells[cell].chars, want, strlen(want)) == 0;
}

static void rows_and_cells(void)
{
    PictureRow row;
    TraceText rows = text_of("user:\t\t1\t10000\nn1\nlast");
    CU_ASSERT_TRUE_FATAL(picture_row(rows, 0, &row));
    CU_ASSERT_EQUAL(row.count, 4);
    CU_ASSERT_TRUE(is_cell(&row, 0, "user:") && is_cell(&row, 1, "") && is_cell(&row, 3, "10000"));
    CU_ASSERT_EQUAL(picture_number(&row, 3, UINT32_MAX), 10000);
    CU_ASSERT_EQUAL(picture_number(&row, 3, 9999), 0); /* too large */
    CU_ASSERT_EQUAL(picture_number(&row, 0, 9999), 0); /* no number */
    CU_ASSERT_EQUAL(picture_number(&row, 7, 9999), 0); /* not there */
    CU_ASSERT_TRUE(picture_row(rows, 2, &row) && is_cell(&row, 0, "last"));
    CU_ASSERT_FALSE(picture_row(rows, 3, &row));
    CU_ASSERT_FALSE(picture_row(text_of(""), 0, &row));
}

static void more_cells_than_there_is_room_for(void)
{
    PictureRow row;
    CU_ASSERT_TRUE(picture_row(text_of("1\t2\t3\t4\t5\t6\t7\t8\t9\t10"), 0, &row));
    CU_ASSERT_EQUAL(row.count, PICTURE_CELLS_MAX);
    CU_ASSERT_TRUE(is_cell(&row, PICTURE_CELLS_MAX - 1, "8"));
}

static void ranges(void)
{
    static const struct {
        const char *ranges;
        uint32_t number;
        bool is_in;
    } rows[] = {{"12-81 90", 12, true}, {"12-81 90", 81, true}, {"12-81 90", 82, false},
                {"12-81 90", 90, true}, {"12-81 90", 9, false}, {"", 1, false},
                {"x-9", 5, true}, /* a first number that is none counts as 0 */
                {"5", 5, true},         {"5", 6, false}};
    for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++)
        CU_ASSERT_EQUAL(picture_has(text_of(rows[i].ranges), rows[i].number), rows[i].is_in);
}

void test_picture_suite(void)
{
    CU_pSuite suite = CU_add_suite("trace: pictures", NULL, NULL);
    CU_add_test(suite, "rows_and_cells", rows_and_cells);
    CU_add_test(suite, "more_cells_than_there_is_room_for", more_cells_than_there_is_room_for);
    CU_add_test(suite, "ranges", ranges);
}
