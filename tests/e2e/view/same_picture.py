"""Compares two RGB PNG images of the same size, below a given row, by the mean colours of small blocks.

    same_picture.py A.png B.png TOP

Antialiasing and rounding differ between painters, but they hardly change the mean of a block.
"""

import ctypes
import sys

BLOCK = 16
TOLERANCE = 40  # of 255, for each channel


def read_rows(path: str) -> list[bytes]:
    """Returns the rows of the image, with four bytes for each pixel."""
    cairo = ctypes.CDLL("libcairo.so.2")
    cairo.cairo_image_surface_create_from_png.restype = ctypes.c_void_p
    cairo.cairo_image_surface_get_data.restype = ctypes.c_void_p
    surface = ctypes.c_void_p(cairo.cairo_image_surface_create_from_png(path.encode()))
    stride = cairo.cairo_image_surface_get_stride(surface)
    height = cairo.cairo_image_surface_get_height(surface)
    data = ctypes.string_at(cairo.cairo_image_surface_get_data(surface), stride * height)
    return [data[row * stride : (row + 1) * stride] for row in range(height)]


def mean(rows: list[bytes], left: int, top: int, channel: int) -> float:
    """Returns the mean of one channel in a block."""
    block = rows[top : top + BLOCK]
    return sum(sum(row[4 * left + channel : 4 * (left + BLOCK) : 4]) for row in block) / BLOCK**2


def main() -> int:
    """Prints the block that differs most, and returns the exit status."""
    first, second = read_rows(sys.argv[1]), read_rows(sys.argv[2])
    difference, left, top = max(
        (abs(mean(first, x, y, channel) - mean(second, x, y, channel)), x, y)
        for y in range(int(sys.argv[3]), len(first), BLOCK)
        for x in range(0, len(first[0]) // 4, BLOCK)
        for channel in range(3)
    )
    print(f"the largest difference is {difference:.0f}, at {left},{top}")
    return 0 if difference <= TOLERANCE else 1


if __name__ == "__main__":
    sys.exit(main())
