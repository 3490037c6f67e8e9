/* output.h -- Both programs write all their files through this module, so that a mistyped name or a crash destroys no
 * data.
 *
 * Every function here guarantees:
 *   1. An input of the command is never overwritten, under any name or link.
 *   2. A file is written under a temporary name and renamed when it is complete.
 *   3. Two open outputs are never the same file, nor the file that standard output goes to.
 *   4. An existing .lua file is replaced only by a scenario.
 * Pipes, devices and open descriptors (/dev/stdout, /dev/fd/3) are written directly. "-" is standard output.
 *
 * If the program chooses the name, as for the files in an output folder, it also passes an OutputRecognizer, and an
 * existing file is replaced only if Slotscope wrote it. */
#ifndef OS_OUTPUT_H
#define OS_OUTPUT_H

#include "sim/base/error.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

#include <stdio.h>

/* Who may use a file: those whom the umask or the replaced file allows, or only its owner, as it has a password. */
typedef enum OutputAccess : uint8_t { OUTPUT_DEFAULT, OUTPUT_PRIVATE } OutputAccess;

/* --- inputs --- */

/* Protects an input from being overwritten; "-" is standard input. The file readers call this, so a command needs it
 * only to have an output rejected before the input is read. */
void output_protect(const char *input);
/* Returns false and sets *err if standard output goes to an input, as in `slotscope run x.lua >> x.lua`. */
[[nodiscard]] bool output_check_stdout(Error *err);

/* --- files that the user names --- */

typedef struct OutFile {
    FILE *stream;
    Text path, temporary; /* `temporary` is "" if the file is written directly */
    const char *name;     /* as the user wrote it; borrowed */
    bool is_scenario;
    OutputAccess access; /* the caller may set it until the output is finished */
    unsigned mode; /* the permissions for a temporary file: those of the file that it replaces */
    struct OutFile *next; /* links the open outputs, so an open OutFile must not move */
} OutFile;

/* Opens an output. Call it before a long run, so that an unwritable file is reported at once. */
[[nodiscard]] bool outfile_open(OutFile *file, const char *name, Error *err);
/* Opens an output for a scenario. Unlike other outputs, it may replace an existing .lua file. */
[[nodiscard]] bool outfile_open_scenario(OutFile *file, const char *name, Error *err);
/* Closes the output and gives it its final name. Returns false and sets *err if not every byte was written. */
[[nodiscard]] bool outfile_finish(OutFile *file, Error *err);
/* Closes the output, discards its temporary file, and keeps any old file. Does nothing if the output is not open. */
void outfile_abandon(OutFile *file);
/* Call this after a failed write to file->stream. It abandons the output, sets *err from errno, and returns false. */
[[nodiscard]] bool outfile_fail(OutFile *file, Error *err);
/* Writes these bytes to an open output; on failure it is abandoned. */
[[nodiscard]] bool outfile_append(OutFile *file, const void *bytes, size_t size, Error *err);
/* Writes these bytes to an open output, closes it, and gives it its final name. */
[[nodiscard]] bool outfile_write(OutFile *file, const void *bytes, size_t size, Error *err);

/* Writes a whole file: outfile_open followed by outfile_write. */
[[nodiscard]] bool file_write(const char *name, const void *bytes, size_t size, Error *err);
/* Would file_write accept this name? Changes nothing, and does not open a pipe. */
[[nodiscard]] bool output_check(const char *name, Error *err);

/* --- files that the program names --- */

/* Appends a path at which no file exists, such as "STEM.lua" or "STEM-2.lua". It lies in the working folder, or in the
 * home folder if that one is the root or is not writable. */
void output_propose_scenario(const char *stem, Text *path);

/* Is this the start (at most OUTPUT_HEAD_SIZE bytes, NUL-terminated) of a file that Slotscope wrote? */
typedef bool OutputRecognizer(const char *head);
#define OUTPUT_HEAD_SIZE 65536

/* Checks that `name` may be written, and that an existing file is empty or, according to `is_own`, was written by
 * Slotscope. If `is_own` is NULL, it must be empty. Check all files of a folder before writing the first one. */
[[nodiscard]] bool output_check_own(const char *name, OutputRecognizer *is_own, Error *err);
/* Checks that folder/name may be written, and is absent, empty or accepted by `is_own`. A missing folder passes. */
[[nodiscard]] bool output_check_in(const char *folder, const char *name, OutputRecognizer *is_own,
                                   Error *err);
/* Creates the folder unless it exists. */
[[nodiscard]] bool output_make_folder(const char *folder, Error *err);
/* Writes the whole file folder/name. An existing file is replaced only if it is empty or `is_own` accepts it. */
[[nodiscard]] bool file_write_in(const char *folder, const char *name, OutputRecognizer *is_own,
                                 OutputAccess access, const void *bytes, size_t size, Error *err);
/* Opens folder/name for appending, if it is absent, empty or accepted by `is_own`. Else returns NULL and sets *err. */
FILE *output_append_in(const char *folder, const char *name, OutputRecognizer *is_own, Error *err);
/* Lets only their owner use those of the named files that exist in the folder, and also the folder if it has no others.
 * `names` ends with NULL. */
void output_restrict_folder(const char *folder, const char *const *names);

/* Removes the temporary files of all open outputs. Safe in a signal handler. */
void output_remove_temporaries(void);
/* Creates a temporary folder inside `folder`, for files that are renamed into place together, and appends its name to
 * *path. Returns false and sets errno on failure. */
bool output_make_staging(const char *folder, Text *path);
/* Removes a folder of staged files, which has no subfolders. Does nothing if `path` is not a folder. */
void output_remove_staging(const char *path);
/* Removes the temporary files and staging folders that killed processes have left in the folder. */
void output_remove_orphans(const char *folder);

#endif
