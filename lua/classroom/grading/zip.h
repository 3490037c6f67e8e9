/* zip.h -- This module writes the uncompressed zip archive of an autograder. The same files always give the same
 * bytes. */
#ifndef GRADING_ZIP_H
#define GRADING_ZIP_H

#include "sim/base/array.h"
#include "sim/base/bytes.h"
#include "sim/base/text/text.h"

typedef struct ZipEntry {
    Text name;
    uint32_t crc, size, offset;
    bool runs; /* the file is executable */
} ZipEntry;

typedef struct Zip {
    ByteWriter bytes;
    ARRAY_OF(ZipEntry) entries;
} Zip;

/* Adds a file. `name` may include folders, as in "lib/libc.so.6". The archive is limited to 4 GiB. */
void zip_add(Zip *zip, const char *name, const void *bytes, uint32_t size, bool runs);
/* Appends the central directory, after which zip->bytes is the complete archive. */
void zip_finish(Zip *zip);
void zip_deinit(Zip *zip);

#endif
