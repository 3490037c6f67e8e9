/* zip.c -- see zip.h. The format is PKWARE's application note, APPNOTE.TXT. */
#include "lua/classroom/grading/zip.h"

#include <string.h>

#define VERSION 20               /* 2.0: folders */
#define UNIX    (3u << 8)        /* who made it: its permissions count */
#define UTF8    (1u << 11)       /* how names are written */
#define DAY     ((1u << 5) | 1u) /* 1 January 1980: an archive tells nothing about its day */

/* CRC-32 of ISO 3309, bit by bit from the lowest. */
static uint32_t crc32_of(const uint8_t *bytes, uint32_t size)
{
    uint32_t table[256], crc = UINT32_MAX;
    for (uint32_t i = 0; i < 256; i++) {
        table[i] = i;
        for (int bit = 0; bit < 8; bit++)
            table[i] = table[i] >> 1 ^ (table[i] & 1 ? 0xEDB88320u : 0);
    }
    for (uint32_t i = 0; i < size; i++) crc = crc >> 8 ^ table[(crc ^ bytes[i]) & 255];
    return ~crc;
}

static void put_u16(ByteWriter *out, uint32_t value)
{
    bytes_put_u8(out, (uint8_t)value);
    bytes_put_u8(out, (uint8_t)(value >> 8));
}

/* What both the entry itself and the list say about it. */
static void put_entry(ByteWriter *out, const ZipEntry *entry)
{
    put_u16(out, VERSION);
    put_u16(out, UTF8);
    put_u16(out, 0); /* stored as it is */
    put_u16(out, 0); /* midnight */
    put_u16(out, DAY);
    bytes_put_u32(out, entry->crc);
    bytes_put_u32(out, entry->size);
    bytes_put_u32(out, entry->size);
    put_u16(out, entry->name.size);
    put_u16(out, 0);
}

void zip_add(Zip *zip, const char *name, const void *bytes, uint32_t size, bool runs)
{
    SIM_ASSERT(zip->bytes.size + size < UINT32_MAX / 2);
    ZipEntry entry = {.crc = crc32_of(bytes, size),
                      .size = size,
                      .offset = (uint32_t)zip->bytes.size,
                      .runs = runs};
    text_append(&entry.name, "%s", name);
    bytes_put_u32(&zip->bytes, 0x04034b50);
    put_entry(&zip->bytes, &entry);
    bytes_put_raw(&zip->bytes, name, entry.name.size);
    bytes_put_raw(&zip->bytes, bytes, size);
    array_push(NULL, &zip->entries, entry);
}

void zip_finish(Zip *zip)
{
    ByteWriter *out = &zip->bytes;
    uint32_t start = (uint32_t)out->size;
    for (uint32_t i = 0; i < zip->entries.count; i++) {
        const ZipEntry *entry = &zip->entries.items[i];
        uint32_t mode = entry->runs ? 0100755 : 0100644;
        bytes_put_u32(out, 0x02014b50);
        put_u16(out, UNIX | VERSION);
        put_entry(out, entry);
        put_u16(out, 0); /* no comment */
        put_u16(out, 0); /* disk */
        put_u16(out, 0);
        bytes_put_u32(out, mode << 16);
        bytes_put_u32(out, entry->offset);
        bytes_put_raw(out, text_chars(&entry->name), entry->name.size);
    }
    uint32_t size = (uint32_t)out->size - start;
    bytes_put_u32(out, 0x06054b50);
    put_u16(out, 0);
    put_u16(out, 0);
    put_u16(out, zip->entries.count);
    put_u16(out, zip->entries.count);
    bytes_put_u32(out, size);
    bytes_put_u32(out, start);
    put_u16(out, 0);
}

void zip_deinit(Zip *zip)
{
    for (uint32_t i = 0; i < zip->entries.count; i++) text_deinit(&zip->entries.items[i].name);
    array_deinit(NULL, &zip->entries);
    bytes_deinit(&zip->bytes);
}
