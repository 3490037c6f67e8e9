/* ffmpeg.c -- see ffmpeg.h. The pipe carries uncompressed frames in Matroska, because
 * plain raw video has no timestamps. */
#include "viz/os/ffmpeg.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "viz/os/matroska.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

extern char **environ;

/* --- the process --- */

#define ARGUMENTS_MAX 48u
#define SAMPLES_MS    (FFMPEG_SAMPLES_MAX * FFMPEG_FRAME_MS)
static_assert(SAMPLES_MS == 4000 && FFMPEG_FRAME_MS == 40, "the commands below name these times");

#define READ_PIPE "ffmpeg -nostdin -v error -y -f matroska -i pipe:0 "
/* ffmpeg's options for MP4 and WebM: a constant frame rate and the BT.709 colour space, which all players support. The
 * colour tags are set twice: newer versions of ffmpeg take them from the frames, older ones from the options. */
#define VIDEO                                                                                      \
    "-vf crop=trunc(iw/2)*2:trunc(ih/2)*2:0:0,scale=out_color_matrix=bt709,format=yuv420p,"        \
    "setparams=color_primaries=bt709:color_trc=bt709,fps=25 "                                      \
    "-colorspace bt709 -color_primaries bt709 -color_trc bt709 -color_range tv "

/* The command line for each format. It is split at spaces, and the name of the output file is appended. */
static const char *const commands[] = {
    [FILM_MP4] =
        READ_PIPE VIDEO "-c:v libx264 -preset veryfast -crf 20 -movflags +faststart -f mp4",
    [FILM_WEBM] =
        READ_PIPE VIDEO "-c:v libvpx-vp9 -deadline realtime -cpu-used 8 -crf 30 -b:v 0 -f webm",
    [FILM_GIF] = READ_PIPE "-filter_complex split[a][b];[a]trim=end=4,palettegen[colors];"
                           "[b]trim=start=4,setpts=PTS-STARTPTS[film];"
                           "[film][colors]paletteuse=dither=none:diff_mode=rectangle "
                           "-final_delay 4 -f gif",
};

/* Starts ffmpeg, reading from the descriptor `input`. Returns 0 or an errno value. */
static int spawn(Ffmpeg *ffmpeg, int input)
{
    Text words = {0}, path = {0};
    char *arguments[ARGUMENTS_MAX] = {0}, *rest;
    uint32_t count = 0;
    text_append(&words, "%s", commands[ffmpeg->format]);
    for (char *word = strtok_r(words.chars, " ", &rest); word; word = strtok_r(NULL, " ", &rest)) {
        SIM_ASSERT(count + 2 < ARGUMENTS_MAX);
        arguments[count++] = word;
    }
    /* With the prefix "file:", ffmpeg cannot mistake the output's name for a URL or an option. */
    text_append(&path, "file:%s", text_chars(&ffmpeg->file.temporary));
    arguments[count] = path.chars;

    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, input, STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&actions, fileno(ffmpeg->messages), STDOUT_FILENO);
    posix_spawn_file_actions_adddup2(&actions, fileno(ffmpeg->messages), STDERR_FILENO);
    int number = posix_spawnp(&ffmpeg->process, "ffmpeg", &actions, NULL, arguments, environ);
    if (number != 0) ffmpeg->process = 0;
    posix_spawn_file_actions_destroy(&actions);
    text_deinit(&words);
    text_deinit(&path);
    return number;
}

/* Creates the pipe and starts ffmpeg. Returns 0 or an errno value. */
static int start(Ffmpeg *ffmpeg)
{
    int ends[2];
    signal(SIGPIPE, SIG_IGN); /* if ffmpeg has ended, a write should fail, not kill us */
    ffmpeg->messages = tmpfile();
    if (!ffmpeg->messages || pipe(ends) != 0) return errno;
    fcntl(ends[1], F_SETFD, FD_CLOEXEC); /* or ffmpeg would never see the end of its input */
    ffmpeg->input = fdopen(ends[1], "wb");
    int number = ffmpeg->input ? spawn(ffmpeg, ends[0]) : errno;
    if (!ffmpeg->input) close(ends[1]);
    close(ends[0]);
    return number;
}

/* Closes ffmpeg's input, and returns its status from waitpid. If a signal interrupts the wait, ffmpeg is killed. */
static int wait_for_exit(Ffmpeg *ffmpeg)
{
    int status = 0;
    if (ffmpeg->input) fclose(ffmpeg->input);
    ffmpeg->input = NULL;
    while (ffmpeg->process > 0 && waitpid(ffmpeg->process, &status, 0) < 0 && errno == EINTR)
        kill(ffmpeg->process, SIGKILL);
    ffmpeg->process = 0;
    return status;
}

/* Sets *err from ffmpeg's first message, which names the cause; later messages are its effects. Returns false. */
static bool refuse(Ffmpeg *ffmpeg, int status, Error *err)
{
    char cause[512] = "";
    if (fseek(ffmpeg->messages, 0, SEEK_SET) == 0 && fgets(cause, sizeof(cause), ffmpeg->messages))
        cause[strcspn(cause, "\r\n")] = '\0';
    else if (WIFSIGNALED(status)) snprintf(cause, sizeof(cause), "%s", strsignal(WTERMSIG(status)));
    else snprintf(cause, sizeof(cause), "it ended early, with status %d", WEXITSTATUS(status));
    bool lacks_encoder = strstr(cause, "Unknown encoder") || strstr(cause, "Unrecognized option");
    return error_set(
        err, "ffmpeg could not write %s: %s%s", ffmpeg->file.name, cause,
        lacks_encoder
            ? "; .mp4 needs an ffmpeg with libx264, .webm one with libvpx, and .gif neither"
            : "");
}

/* Returns true if ffmpeg has printed an error. Its exit status is not enough: ffmpeg 5.1 exits with 0 if its last write
 * fails. Other messages, such as warnings of the dynamic linker, do not count. */
static bool has_reported_error(Ffmpeg *ffmpeg)
{
    char line[512];
    if (fseek(ffmpeg->messages, 0, SEEK_SET) != 0) return true;
    while (fgets(line, sizeof(line), ffmpeg->messages))
        if (strstr(line, "Error ")) return true;
    return false;
}

/* --- a film --- */

/* Writes the Matroska header bytes in `head` to ffmpeg and frees them; then writes the pixels, if there are any. */
static bool send(Ffmpeg *ffmpeg, ByteWriter *head, const uint32_t *pixels, size_t size, Error *err)
{
    bool ok = fwrite(head->bytes, 1, head->size, ffmpeg->input) == head->size &&
              (size == 0 || fwrite(pixels, 1, size, ffmpeg->input) == size) &&
              fflush(ffmpeg->input) == 0;
    if (!ok && errno == EINTR) kill(ffmpeg->process, SIGKILL);
    bytes_deinit(head);
    return ok || refuse(ffmpeg, wait_for_exit(ffmpeg), err);
}

static bool send_frame(Ffmpeg *ffmpeg, const uint32_t *pixels, uint32_t ms, Error *err)
{
    size_t size = (size_t)ffmpeg->width * ffmpeg->height * sizeof(*pixels);
    ByteWriter head = {0};
    matroska_put_frame_head(&head, ms, size);
    return send(ffmpeg, &head, pixels, size, err);
}

bool ffmpeg_open(Ffmpeg *ffmpeg, const char *name, FilmFormat format, int width, int height,
                 Error *err)
{
    struct stat about;
    *ffmpeg = (Ffmpeg){.format = format, .width = (uint32_t)width, .height = (uint32_t)height};
    bool is_special = stat(name, &about) == 0 && !S_ISREG(about.st_mode);
    if (!is_special && !outfile_open(&ffmpeg->file, name, err)) return false;
    if (ffmpeg->file.temporary.size == 0)
        return error_set(
            err, "a film cannot be written to %s, which is not a plain file; choose another name",
            name);
    int number = start(ffmpeg);
    if (number == ENOENT)
        return error_set(err,
                         "%s needs ffmpeg, which is not installed; install the package ffmpeg with "
                         "apt-get, brew or your system's package manager",
                         name);
    if (number != 0) return error_set(err, "ffmpeg cannot be started: %s", strerror(number));
    ByteWriter header = {0};
    matroska_put_header(&header, ffmpeg->width, ffmpeg->height, FFMPEG_FRAME_MS);
    return send(ffmpeg, &header, NULL, 0, err);
}

bool ffmpeg_add_sample(Ffmpeg *ffmpeg, const uint32_t *pixels, Error *err)
{
    SIM_ASSERT(ffmpeg->format == FILM_GIF);
    if (ffmpeg->sample_count == FFMPEG_SAMPLES_MAX) return true;
    return send_frame(ffmpeg, pixels, ffmpeg->sample_count++ * FFMPEG_FRAME_MS, err);
}

bool ffmpeg_add_frame(Ffmpeg *ffmpeg, const uint32_t *pixels, uint32_t ms, Error *err)
{
    return send_frame(ffmpeg, pixels, ms + (ffmpeg->format == FILM_GIF ? SAMPLES_MS : 0), err);
}

bool ffmpeg_finish(Ffmpeg *ffmpeg, Error *err)
{
    struct stat about;
    int status = wait_for_exit(ffmpeg);
    bool is_written = stat(text_chars(&ffmpeg->file.temporary), &about) == 0 && about.st_size > 0;
    return status == 0 && is_written && !has_reported_error(ffmpeg)
               ? outfile_finish(&ffmpeg->file, err)
               : refuse(ffmpeg, status, err);
}

void ffmpeg_close(Ffmpeg *ffmpeg)
{
    if (ffmpeg->process > 0) kill(ffmpeg->process, SIGKILL);
    wait_for_exit(ffmpeg);
    if (ffmpeg->messages) fclose(ffmpeg->messages);
    ffmpeg->messages = NULL;
    outfile_abandon(&ffmpeg->file);
}
