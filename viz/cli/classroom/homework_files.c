/* homework_files.c -- reads the files of a class; their contents decide what they are, not their names (homework.h). */
#include "lua/classroom/exam/record.h"
#include "lua/syntax/source_text.h"
#include "viz/cli/classroom/homework.h"
#include "viz/cli/classroom/submission_files.h"

#include <errno.h>
#include <sys/stat.h>

static void describe_foreign(HomeworkFile *file, const Text *bytes, const Text *text)
{
    ExamRecord exam = {0};
    exam_record_read(&exam, text_chars(text));
    file->is_exam = exam.seed_line > 0;
    exam_record_deinit(&exam);
    const char *name = text_file_name(text_chars(&file->path));
    if (file->is_exam) {
        error_set(&file->problem, "it is a recorded exam; grade exams in a folder of their own");
    } else if (strncmp(text_chars(bytes), "PK\x03\x04", 4) == 0) {
        error_set(&file->problem, "it is an archive or a document; unpack any hand-in file in it");
    } else if (strstr(name, ".slotscope") && strstr(name, ".json")) {
        file->status = HAND_IN_DAMAGED;
        error_set(&file->problem, "it is empty or damaged; it must be handed in again");
    }
}

static void read_contents(HomeworkFile *file)
{
    Text bytes = {0}, text = {0};
    SourceProblem ignored;
    bool is_read = file_read_head(text_chars(&file->path), HAND_IN_SIZE_MAX + 1, &bytes);
    if (!source_text_read_pasted((Slice){text_chars(&bytes), bytes.size}, &text, &ignored)) {
        text_clear(&text);
        text_append(&text, "%s", text_chars(&bytes));
    }
    file->status = hand_in_read(&file->contents, text_chars(&text), &file->problem);
    if (file->status == HAND_IN_FOREIGN) describe_foreign(file, &bytes, &text);
    if (file->status == HAND_IN_DAMAGED && bytes.size > HAND_IN_SIZE_MAX)
        error_set(&file->problem, "it exceeds %u MiB; hand in each lesson separately",
                  HAND_IN_SIZE_MAX >> 20);
    if (!is_read) error_set(&file->problem, "it cannot be read; check its type and permissions");
    text_deinit(&bytes);
    text_deinit(&text);
}

static bool is_in_current_folder(const char *path)
{
    Text folder = {0};
    struct stat here, there;
    text_append(&folder, "%.*s.", (int)(text_file_name(path) - path), path);
    bool is_same = stat(".", &here) == 0 && stat(text_chars(&folder), &there) == 0 &&
                   here.st_dev == there.st_dev && here.st_ino == there.st_ino;
    text_deinit(&folder);
    return is_same;
}

static void add_file(Homework *homework, const char *path)
{
    HomeworkFile file = {0};
    text_append(&file.path, "%s", path);
    output_protect(path);
    read_contents(&file);
    homework->is_here |= is_in_current_folder(path);
    array_push(NULL, &homework->files, file);
}

bool homework_read(Homework *homework, const char *path, Error *err)
{
    struct stat about;
    SubmissionFiles files = {0};
    if (stat(path, &about) != 0)
        return error_set(err, "%s cannot be read: %s", path, strerror(errno));
    if (!S_ISDIR(about.st_mode)) add_file(homework, path);
    bool ok = !S_ISDIR(about.st_mode) || submission_files_list(&files, path, err);
    for (uint32_t i = 0; i < files.count; i++) {
        Error why;
        if (submission_file_check(text_chars(&files.items[i]), &why))
            add_file(homework, text_chars(&files.items[i]));
        else grade_report_add_error(&homework->unread, "%s", why.text);
    }
    submission_files_deinit(&files);
    return ok;
}
