/* section.h -- This module reads and writes the parts that all formats of a trace file share: the framing of sections,
 * and the header (docs/reference/trace.md §6).
 *
 *     magic  version  section...      each section: tag, length, payload, checksum
 *
 * Private to sim/trace. */
#ifndef TRACE_SECTION_H
#define TRACE_SECTION_H

#include "sim/trace/trace.h"

#define FILE_VERSION            4
#define FILE_VERSION_NO_REASONS 3  /* format 4 without the records of reasons and lost keys */
#define FILE_VERSION_UNOBSERVED 2  /* format 3 without the records of pauses etc. (observed.h) */
#define FILE_START_SIZE         12 /* the bytes of the magic string and the format version */
#define FILE_KEYFRAMES_MAX      ((uint32_t)1 << 16)
#define FILE_THINNED_MAX        24

typedef enum SectionKind {
    SECTION_HEADER,
    SECTION_RECORDS,
    SECTION_DEFINITIONS, /* only in trace files of format 1 */
    SECTION_KEYFRAMES,
    SECTION_COMMANDS,
    SECTION_PENDING,
    SECTION_INDEX, /* only in trace files of format 2 and later */
    SECTION_END,
    SECTION_COUNT
} SectionKind;

typedef struct Section {
    SectionKind kind;
    size_t start, size; /* the payload's offset in the file, and its length */
} Section;

typedef struct FileReader {
    const uint8_t *bytes;
    size_t size;
    size_t at; /* where the next section begins */
    Error *err;
} FileReader;

/* --- writing --- */

void file_put_start(ByteWriter *out, const TraceHeader *header);
/* The caller appends the payload between section_begin and section_end. `out` holds only this one section. */
void section_begin(ByteWriter *out, SectionKind kind);
void section_end(ByteWriter *out);
void header_encode(const TraceHeader *header, ByteWriter *out);

/* --- reading: each returns false and fills file->err for anything malformed --- */

/* Sets file->err to the message, after a prefix such as `trace file, section "records", byte 812: `. Returns false. */
bool file_refuse(const FileReader *file, SectionKind kind, size_t offset, const char *format, ...)
    __attribute__((format(printf, 4, 5)));
/* Reads the magic string and the format version. Returns false if this is not a trace file of a known version. */
bool file_read_start(FileReader *file, uint32_t *version);
/* Reads the file's header section. The caller has already set the header's `lacks_` fields from the format version. */
bool file_read_header(FileReader *file, TraceHeader *header);
/* Reads the final section, whose tag is "END.". Returns false if it is not empty or if more bytes follow. */
bool file_read_end(FileReader *file);
/* Reads `count` commands and appends them to the trace. Sets reader->failed if there are fewer. */
void file_read_commands(ByteReader *reader, uint64_t count, Trace *trace);

bool section_is_next(const FileReader *file, SectionKind kind);
/* Passes over the next section without reading its payload. */
bool section_skip(FileReader *file, SectionKind kind, Section *section);
bool section_check(const FileReader *file, const Section *section); /* verifies the checksum */
/* Locates the next section, which must be of this kind, and verifies its checksum. */
bool section_read(FileReader *file, SectionKind kind, Section *section);
/* Returns a reader for the payload of a section. Its offsets are relative to the start of the file. */
ByteReader section_open(const FileReader *file, const Section *section);
/* Returns whether `reader` has read the whole payload without failure. */
bool section_close(const FileReader *file, const Section *section, const ByteReader *reader);

#endif
