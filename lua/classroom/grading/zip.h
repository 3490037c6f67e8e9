/* zip.h -- a zip archive without compression: the same files give the same bytes. */
#ifndef GRADING_ZIP_H
#define GRADING_ZIP_H

#include "sim/base/array.h"
#include "sim/base/bytes.h"
#include "sim/base/text/text.h"

typedef struct ZipEntry {
    Text name;
    uint32_t crc, size, offset;
    bool runs; /* a program: whoever unpacks it may run it */
} ZipEntry;

typedef struct Zip {
    ByteWriter bytes;
    ARRAY_OF(ZipEntry) entries;
} Zip;

/* `name` may have folders: "lib/libc.so.6". At most 4 GiB in all. */
void zip_add(Zip *zip, const char *name, const void *bytes, uint32_t size, bool runs);
/* Writes the list of files; zip->bytes is the archive then. */
void zip_finish(Zip *zip);
void zip_deinit(Zip *zip);

#endif
