/* ffmpeg.h -- This module writes a film by piping its frames to the program ffmpeg, which is found in PATH.
 *
 * The file has the guarantees of output.h. Frames have timestamps, so an unchanged picture is sent only once. */
#ifndef OS_FFMPEG_H
#define OS_FFMPEG_H

#include "viz/os/output.h"

#include <sys/types.h>

#define FFMPEG_FRAME_MS    40u /* all timestamps are multiples of this */
#define FFMPEG_SAMPLES_MAX 100u

typedef enum FilmFormat { FILM_MP4, FILM_WEBM, FILM_GIF } FilmFormat;

/* A zeroed Ffmpeg is closed. An open one must not be moved in memory. */
typedef struct Ffmpeg {
    FilmFormat format;
    OutFile file;
    pid_t process;
    FILE *input, *messages; /* ffmpeg's standard input, and a file with its messages */
    uint32_t width, height;
    uint32_t sample_count;
} Ffmpeg;

/* Starts a film. H.264 and VP9 need an even width and height, so an odd last row or column is dropped. Call
 * ffmpeg_close even after a failure. */
[[nodiscard]] bool ffmpeg_open(Ffmpeg *ffmpeg, const char *name, FilmFormat format, int width,
                               int height, Error *err);
/* Supplies a frame that is not shown, from which a GIF takes its 256 colours. Add at least one before the first real
 * frame; ffmpeg then need not keep the whole film in memory. */
[[nodiscard]] bool ffmpeg_add_sample(Ffmpeg *ffmpeg, const uint32_t *pixels, Error *err);
/* Shows these XRGB8888 pixels from a time on. The film ends FFMPEG_FRAME_MS after its last frame. */
[[nodiscard]] bool ffmpeg_add_frame(Ffmpeg *ffmpeg, const uint32_t *pixels, uint32_t ms,
                                    Error *err);
/* Waits for ffmpeg to exit, and renames the temporary file to its final name. */
[[nodiscard]] bool ffmpeg_finish(Ffmpeg *ffmpeg, Error *err);
/* Releases the Ffmpeg. If the film is not finished, this kills ffmpeg and keeps any existing file. */
void ffmpeg_close(Ffmpeg *ffmpeg);

#endif
