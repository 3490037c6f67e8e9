/* file_v1.c -- reads a trace file of format 1 whole: it has one uncompressed section of each kind, and no index. */
#include "sim/trace/file/file_v1.h"

#include "sim/trace/file/file_check.h"
#include "sim/trace/trace_internal.h"

#include <inttypes.h>

typedef struct Reading {
    FileReader *file;
    Section sections[SECTION_COUNT];
    FileCheck check;
    ByteReader keyframes;
    uint64_t keyframes_left;
    uint64_t keyframe_seq; /* the record after which the next keyframe was taken */
} Reading;

static bool find_sections(Reading *self)
{
    for (SectionKind kind = SECTION_RECORDS; kind <= SECTION_PENDING; kind++) {
        if (kind == SECTION_PENDING && !section_is_next(self->file, kind)) continue;
        if (!section_read(self->file, kind, &self->sections[kind])) return false;
    }
    return file_read_end(self->file);
}

/* --- keyframes, read as the fold reaches them --- */

static bool find_keyframe(Reading *self, uint64_t least_seq)
{
    if (self->keyframes_left == 0) return true;
    self->keyframe_seq = bytes_get_varint(&self->keyframes);
    if (!self->keyframes.failed && self->keyframe_seq >= least_seq) return true;
    return file_refuse(self->file, SECTION_KEYFRAMES, self->keyframes.at,
                       "the keyframes are not in order");
}

static bool open_keyframes(Reading *self)
{
    self->keyframes = section_open(self->file, &self->sections[SECTION_KEYFRAMES]);
    self->keyframes_left = bytes_get_varint(&self->keyframes);
    uint64_t thinned = bytes_get_varint(&self->keyframes);
    if (self->keyframes.failed || self->keyframes_left > FILE_KEYFRAMES_MAX ||
        thinned > FILE_THINNED_MAX) {
        return file_refuse(self->file, SECTION_KEYFRAMES, self->keyframes.at,
                           "its counts are out of range");
    }
    self->check.trace->thinned = (uint32_t)thinned;
    return find_keyframe(self, 0);
}

/* Reads the next keyframe if it was taken right after the records that have been read so far. */
static bool read_keyframe(Reading *self)
{
    if (self->keyframes_left == 0 || self->keyframe_seq != self->check.folded.seq) return true;

    uint32_t size;
    Error reason = {{0}};
    size_t offset = self->keyframes.at;
    const char *bytes = bytes_get_text(&self->keyframes, &size);
    if (self->keyframes.failed || size == 0) {
        return file_refuse(self->file, SECTION_KEYFRAMES, offset,
                           "a keyframe is longer than the section");
    }
    if (!file_check_keyframe(&self->check, (const uint8_t *)bytes, size, &reason))
        return file_refuse(self->file, SECTION_KEYFRAMES, offset, "%s", reason.text);
    self->keyframes_left--;
    return find_keyframe(self, self->keyframe_seq + 1);
}

/* --- records --- */

static bool fold_records(Reading *self, ByteReader *reader, uint64_t count)
{
    Error reason = {{0}};
    CodecReader codec = {reader->bytes + reader->at, reader->bytes + reader->size, NULL};
    if (!read_keyframe(self)) return false;
    for (uint64_t i = 0; i < count; i++) {
        if (!file_check_record(&self->check, &codec, &reason))
            return file_refuse(self->file, SECTION_RECORDS, reader->at, "%s", reason.text);
        reader->at = (size_t)(codec.at - reader->bytes);
        if (!read_keyframe(self)) return false;
    }
    return true;
}

static bool read_records(Reading *self)
{
    const FileReader *file = self->file;
    Trace *trace = self->check.trace;
    ByteReader reader = section_open(file, &self->sections[SECTION_RECORDS]);
    uint64_t count = bytes_get_varint(&reader);
    trace->end = bytes_get_varint(&reader);
    if (reader.failed || trace->end > SIM_TIME_MAX)
        return file_refuse(file, SECTION_RECORDS, reader.at, "its counts are out of range");
    if (!fold_records(self, &reader, count)) return false;
    if (self->keyframes_left > 0) {
        return file_refuse(file, SECTION_KEYFRAMES, self->keyframes.at,
                           "a keyframe follows record %" PRIu64 ", but there are %" PRIu64,
                           self->keyframe_seq, count);
    }
    if (!definitions_match(&trace->definitions, &self->check.folded)) {
        return file_refuse(file, SECTION_DEFINITIONS, self->sections[SECTION_DEFINITIONS].start,
                           "it differs from what the records define");
    }
    return section_close(file, &self->sections[SECTION_RECORDS], &reader) &&
           section_close(file, &self->sections[SECTION_KEYFRAMES], &self->keyframes);
}

/* --- the rest --- */

static bool read_definitions(const FileReader *file, const Section *section, Trace *trace)
{
    Error reason = {{0}};
    ByteReader reader = section_open(file, section);
    if (!definitions_read(&trace->definitions, &reader, &reason))
        return file_refuse(file, SECTION_DEFINITIONS, reader.at, "%s", reason.text);
    return section_close(file, section, &reader);
}

static bool read_commands(const FileReader *file, const Section *section, Trace *trace)
{
    ByteReader reader = section_open(file, section);
    file_read_commands(&reader, bytes_get_varint(&reader), trace);
    return section_close(file, section, &reader);
}

static bool read_pending(const FileReader *file, const Section *section, Trace *trace)
{
    if (section->start == 0) return true;
    ByteReader reader = section_open(file, section);
    pending_decode(trace, &reader);
    return section_close(file, section, &reader);
}

bool file_v1_read(FileReader *file, Trace *trace)
{
    Reading self = {.file = file};
    file_check_init(&self.check, trace, FILE_CHECK_ALL);
    bool read = find_sections(&self) &&
                read_definitions(file, &self.sections[SECTION_DEFINITIONS], trace) &&
                open_keyframes(&self) && read_records(&self) &&
                read_commands(file, &self.sections[SECTION_COMMANDS], trace) &&
                read_pending(file, &self.sections[SECTION_PENDING], trace);
    file_check_deinit(&self.check);
    return read;
}
