/* transcript.h -- A Transcript holds requests and their replies as rows of text, in the format of redis-cli. Only the
 * Requests page (requests.c) uses it. */
#ifndef PANELS_DOCK_TRANSCRIPT_H
#define PANELS_DOCK_TRANSCRIPT_H

#include "sim/base/resp/resp.h"
#include "viz/scene/scene.h"

typedef enum RowInk { ROW_PROMPT, ROW_REPLY, ROW_ERROR, ROW_FAINT } RowInk;

typedef struct TranscriptRow {
    uint32_t first, size; /* offset and length of the row's text in Transcript.chars */
    uint32_t prompt;      /* size of the prompt at the start of the row, in bytes */
    RowInk ink;
    SimTime time; /* when the request was sent; SIM_TIME_NEVER except in its first row */
} TranscriptRow;

typedef struct Transcript {
    Text chars;
    ARRAY_OF(TranscriptRow) rows; /* newest first */
} Transcript;

/* Builds the transcript of the selected host, or of all nodes, up to the model's moment. Rows have at most `columns`
 * characters. */
void transcript_build(Transcript *transcript, const Model *model, const UiState *ui,
                      uint32_t columns);
void transcript_deinit(Transcript *transcript);

/* Parses a reply from the text form in which a trace stores it (resp_plain_text). The text must not be empty. If it was
 * truncated, an array gets only the elements that are present. The strings in *values point into `reply`. */
void transcript_read_plain(TraceText reply, RespValues *values);

#endif
