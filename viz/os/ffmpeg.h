/* ffmpeg.h -- writes a film by piping its frames to the program ffmpeg, which is found in PATH.
 *
 * The file keeps the promises of output.h. A frame that stays is sent only once. */
#ifndef OS_FFMPEG_H
#define OS_FFMPEG_H

#include "viz/os/output.h"

#include <sys/types.h>

#define FFMPEG_FRAME_MS    40u /* all times are multiples of it */
#define FFMPEG_SAMPLES_MAX 100u

typedef enum FilmFormat { FILM_MP4, FILM_WEBM, FILM_GIF } FilmFormat;

/* All zero is closed. An open Ffmpeg must not move. */
typedef struct Ffmpeg {
    FilmFormat format;
    OutFile file;
    pid_t process;
    FILE *input, *messages; /* its standard input, and its standard error */
    uint32_t width, height;
    uint32_t sample_count;
} Ffmpeg;

/* H.264 and VP9 need even sides, so they lose the last row or column of an odd one. Call
 * ffmpeg_close after any result. */
bool ffmpeg_open(Ffmpeg *ffmpeg, const char *name, FilmFormat format, int width, int height,
                 Error *err);
/* A GIF takes its 256 colours from at least one sample, which is a frame that is not shown. Samples
 * come before the first frame, so that ffmpeg need not keep the whole film in memory. */
bool ffmpeg_add_sample(Ffmpeg *ffmpeg, const uint32_t *pixels, Error *err);
/* Shows these XRGB8888 pixels from a time on. The film ends FFMPEG_FRAME_MS after its last frame. */
bool ffmpeg_add_frame(Ffmpeg *ffmpeg, const uint32_t *pixels, uint32_t ms, Error *err);
/* Waits for the program, and gives the file its name. */
bool ffmpeg_finish(Ffmpeg *ffmpeg, Error *err);
/* Unless the film is finished, ends the program and keeps the old file. */
void ffmpeg_close(Ffmpeg *ffmpeg);

#endif
