/* codec.h -- These functions encode and decode one record. They are generated from trace_events.def, and are private to
 * sim/trace, where the log, the file reader and the comparison of runs use them.
 *
 * A record consists of its type, its host + 1 (0: no host), the time since the previous record, the distance to its
 * cause (0: none), and its fields in the order of the table (docs/reference/trace.md §3). All numbers are LEB128 in
 * their shortest form. */
#ifndef TRACE_CODEC_H
#define TRACE_CODEC_H

#include "sim/trace/trace.h"

#define RECORD_FIXED_MAX 160 /* four numbers of the head and up to twelve fields of ten bytes */

/* A position in encoded bytes. `problem` is NULL until decoding fails, and then gives the reason. */
typedef struct CodecReader {
    const uint8_t *at, *end;
    const char *problem; /* why decoding failed, such as "a number is out of range"; else NULL */
} CodecReader;

/* An upper bound of what codec_encode writes for this record. */
size_t codec_bound(const TraceRecord *record);
/* Encodes the record at `at`; `before` is the time of the previous record. Returns the end of the written bytes. */
uint8_t *codec_encode(uint8_t *at, const TraceRecord *record, SimTime before);
/* Decodes record `seq`; `before` is the time of the previous record. Text fields point into the encoded bytes. Returns
 * false and sets reader->problem for bytes that codec_encode cannot have written. */
bool codec_decode(CodecReader *reader, uint64_t seq, SimTime before, TraceRecord *record);
/* Decodes record `seq` without checks, so the bytes must be known to be valid. `before` is the time of the previous
 * record. Returns the end of the record. */
const uint8_t *codec_decode_valid(const uint8_t *at, uint64_t seq, SimTime before,
                                  TraceRecord *record);

static inline uint8_t *codec_put_varint(uint8_t *at, uint64_t value)
{
    while (value >= 0x80) {
        *at++ = (uint8_t)(value | 0x80);
        value >>= 7;
    }
    *at++ = (uint8_t)value;
    return at;
}

uint64_t codec_get_long_varint(CodecReader *reader); /* the slow path of codec_get_varint */

static inline uint64_t codec_get_varint(CodecReader *reader)
{
    if (reader->at < reader->end && *reader->at < 0x80) return *reader->at++;
    if (reader->end - reader->at < 2 || reader->at[1] == 0 || reader->at[1] >= 0x80)
        return codec_get_long_varint(reader);
    reader->at += 2;
    return (reader->at[-2] & 0x7FU) | (uint32_t)reader->at[-1] << 7;
}

#endif
