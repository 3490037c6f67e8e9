/* section.c -- reads and writes the header of a trace file and the framing of its sections. */
#include "sim/trace/file/section.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"

#include <inttypes.h>
#include <string.h>

#define TAG_SIZE   4
#define FRONT_SIZE (TAG_SIZE + 8)   /* the bytes before a section's payload: tag and length */
#define FRAME_SIZE (FRONT_SIZE + 8) /* a section's overhead: tag, length and checksum */

static const char magic[8] = "SLSCOPE"; /* the first bytes of a trace file, including the NUL */

static const struct {
    char tag[TAG_SIZE + 1];
    const char *name;
} sections[] = {
    {"HEAD", "header"},    {"RECS", "records"},  {"DEFS", "definitions"},
    {"KEYS", "keyframes"}, {"CMDS", "commands"}, {"PEND", "pending requests"},
    {"INDX", "index"},     {"END.", "end"},
};

static_assert(ARRAY_LENGTH(sections) == SECTION_COUNT, "one row for each section");

/* --- writing --- */

static uint32_t version_of(const TraceHeader *header)
{
    if (header->lacks_observations) return FILE_VERSION_UNOBSERVED;
    return header->lacks_reasons ? FILE_VERSION_NO_REASONS : FILE_VERSION;
}

void file_put_start(ByteWriter *out, const TraceHeader *header)
{
    bytes_put_raw(out, magic, sizeof(magic));
    bytes_put_u32(out, version_of(header));
}

void section_begin(ByteWriter *out, SectionKind kind)
{
    out->size = 0;
    bytes_put_raw(out, sections[kind].tag, TAG_SIZE);
    bytes_put_u64(out, 0);
}

void section_end(ByteWriter *out)
{
    SIM_ASSERT(out->size >= FRONT_SIZE);
    uint64_t length = out->size - FRONT_SIZE;
    for (uint32_t i = 0; i < 8; i++) out->bytes[TAG_SIZE + i] = (uint8_t)(length >> (8 * i));
    bytes_put_u64(out, hash_bytes(HASH_START, out->bytes, out->size));
}

static void put_chars(ByteWriter *out, const char *chars)
{
    bytes_put_text(out, chars, (uint32_t)strlen(chars));
}

void header_encode(const TraceHeader *header, ByteWriter *out)
{
    bytes_put_varint(out, header->seed);
    bytes_put_varint(out, header->level);
    bytes_put_varint(out, header->unix_base_ms);
    put_chars(out, header->profile);
    put_chars(out, header->program);
    put_chars(out, header->scenario);
    if (!header->lacks_observations)
        bytes_put_varint(out,
                         version_of(header)); /* repeated in the header, which has a checksum */
}

/* --- reading sections --- */

bool file_refuse(const FileReader *file, SectionKind kind, size_t offset, const char *format, ...)
{
    Error reason = {{0}};
    va_list args;
    va_start(args, format);
    error_vset(&reason, format, args);
    va_end(args);
    return error_set(file->err, "trace file, section \"%s\", byte %zu: %s", sections[kind].name,
                     offset, reason.text);
}

bool section_is_next(const FileReader *file, SectionKind kind)
{
    return file->size - file->at >= TAG_SIZE &&
           memcmp(file->bytes + file->at, sections[kind].tag, TAG_SIZE) == 0;
}

bool section_skip(FileReader *file, SectionKind kind, Section *section)
{
    size_t start = file->at;
    *section = (Section){.kind = kind};
    if (file->size - start < FRAME_SIZE)
        return file_refuse(file, kind, start, "the file ends before this section is complete");
    if (!section_is_next(file, kind))
        return file_refuse(file, kind, start, "the tag \"%s\" is missing", sections[kind].tag);
    ByteReader reader = {.bytes = file->bytes, .size = file->size, .at = start + TAG_SIZE};
    uint64_t size = bytes_get_u64(&reader);
    if (size > file->size - start - FRAME_SIZE) {
        return file_refuse(file, kind, start,
                           "it claims %" PRIu64 " bytes, but the file ends before that", size);
    }
    *section = (Section){kind, reader.at, (size_t)size};
    file->at += FRAME_SIZE + section->size;
    return true;
}

bool section_check(const FileReader *file, const Section *section)
{
    size_t start = section->start - FRONT_SIZE, end = section->start + section->size;
    ByteReader reader = {.bytes = file->bytes, .size = file->size, .at = end};
    if (bytes_get_u64(&reader) == hash_bytes(HASH_START, file->bytes + start, end - start))
        return true;
    return file_refuse(file, section->kind, start, "its checksum is wrong: the file is damaged");
}

bool section_read(FileReader *file, SectionKind kind, Section *section)
{
    return section_skip(file, kind, section) && section_check(file, section);
}

ByteReader section_open(const FileReader *file, const Section *section)
{
    return (ByteReader){
        .bytes = file->bytes, .size = section->start + section->size, .at = section->start};
}

bool section_close(const FileReader *file, const Section *section, const ByteReader *reader)
{
    if (reader->failed)
        return file_refuse(file, section->kind, reader->at, "a number or text is malformed");
    if (reader->at != reader->size)
        return file_refuse(file, section->kind, reader->at, "more bytes than expected");
    return true;
}

/* --- the start and the end of a file --- */

bool file_read_start(FileReader *file, uint32_t *version)
{
    static const char json[] = "{\"format\":\"slotscope-trace\"";
    if (file->size >= strlen(json) && memcmp(file->bytes, json, strlen(json)) == 0)
        return error_set(file->err,
                         "this is the JSON export of a trace, which cannot be read back; "
                         "write the trace itself with run --trace FILE");
    if (file->size < FILE_START_SIZE || memcmp(file->bytes, magic, sizeof(magic)) != 0) {
        return error_set(file->err,
                         "trace file, section \"magic\", byte 0: this is not a trace file");
    }
    ByteReader reader = {.bytes = file->bytes, .size = file->size, .at = sizeof(magic)};
    *version = bytes_get_u32(&reader);
    file->at = reader.at;
    if (*version >= 1 && *version <= FILE_VERSION) return true;
    return error_set(file->err,
                     "trace file, section \"version\", byte %zu: version %" PRIu32
                     " is unknown; this program reads versions 1 to %d",
                     sizeof(magic), *version, FILE_VERSION);
}

static void read_chars(ByteReader *reader, char *chars, size_t capacity)
{
    uint32_t size;
    const char *found = bytes_get_text(reader, &size);
    if (size >= capacity || (size > 0 && memchr(found, '\0', size) != NULL)) {
        reader->failed = true;
        return;
    }
    memcpy(chars, found, size);
}

bool file_read_header(FileReader *file, TraceHeader *header)
{
    Section section;
    if (!section_read(file, SECTION_HEADER, &section)) return false;
    ByteReader reader = section_open(file, &section);
    header->seed = bytes_get_varint(&reader);
    uint64_t level = bytes_get_varint(&reader);
    header->level = (uint8_t)level;
    header->unix_base_ms = bytes_get_varint(&reader);
    read_chars(&reader, header->profile, sizeof(header->profile));
    read_chars(&reader, header->program, sizeof(header->program));
    read_chars(&reader, header->scenario, sizeof(header->scenario));
    if (!header->lacks_observations && bytes_get_varint(&reader) != version_of(header))
        reader.failed = true;
    if (level > 2) {
        return file_refuse(file, SECTION_HEADER, reader.at, "level %" PRIu64 " is not 0, 1 or 2",
                           level);
    }
    return section_close(file, &section, &reader);
}

bool file_read_end(FileReader *file)
{
    Section section;
    if (!section_read(file, SECTION_END, &section)) return false;
    if (section.size != 0) return file_refuse(file, SECTION_END, section.start, "it is not empty");
    return file->at == file->size ||
           file_refuse(file, SECTION_END, file->at, "more bytes follow the end");
}

void file_read_commands(ByteReader *reader, uint64_t count, Trace *trace)
{
    for (uint64_t i = 0; i < count && !reader->failed; i++) {
        uint32_t size;
        const char *bytes = bytes_get_text(reader, &size);
        if (!reader->failed) trace_append_command(trace, bytes, size);
    }
}
