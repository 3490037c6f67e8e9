/* bench_grade.c -- how long `slotscope grade` takes for 300 different hand-in files of one lesson.
 *
 *     bench_grade [LESSON.lua...]
 *
 * Students answer at random, and make up to eight random tries; two in three then find the solution. The files have
 * true results, so `grade` fails if it arrives at other points. */
#include "lua/host/judge.h"
#include "lua/run/runner.h"
#include "lua/classroom/work/hand_in.h"
#include "lua/classroom/work/score.h"
#include "sim/base/assert.h"
#include "sim/base/hash/hash.h"
#include "sim/trace/narration/turn.h"
#include "tests/bench/measure.h"

#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#define STUDENTS       300u
#define TRIES_MAX      8u
#define TARGET_SECONDS 60

typedef struct Class {
    Script *script;
    WorkRecord judged; /* a cache of the points for each distinct answer and try */
    uint64_t draws;
} Class;

static uint32_t draw(Class *class, uint32_t count)
{
    return (uint32_t)(hash_u64(HASH_START, class->draws++) >> 32) % count;
}

/* Judges an answer or try, and adds it to `record`. Returns whether it earns full points. */
static bool add_judged(Class *class, const WorkQuestion *question, const char *text,
                       WorkRecord *record)
{
    WorkEntry entry = {.kind = question->kind == WORK_ASKS_TRY ? WORK_TRY : WORK_ANSWER,
                       .number = question->number,
                       .text = text};
    const WorkEntry *known = NULL;
    AnswerGrade grade = {0};
    Error ignored;
    for (uint32_t i = 0; i < class->judged.entries.count; i++) {
        const WorkEntry *each = &class->judged.entries.items[i];
        if (each->number == entry.number && strcmp(each->text, text) == 0) known = each;
    }
    if (known || script_judge(class->script, question->index, text, &grade, &ignored)) {
        entry.points = known ? known->points : grade.points;
        work_add_once(&class->judged, entry);
        work_add_once(record, entry);
    }
    answer_grade_deinit(&grade);
    return entry.points == question->maximum;
}

static void draw_value(Class *class, const Turn *turn, Text *text)
{
    if (turn->choices.count == 0) {
        text_append(text, "%u", draw(class, 100));
        return;
    }
    for (uint32_t left = turn->kind == TURN_CHALLENGE ? turn->limit : 1; left > 0; left--) {
        TraceText value = turn->choices.items[draw(class, turn->choices.count)].value;
        if (!strchr(text_chars(text), value.chars[0]))
            text_append_bytes(text, value.chars, value.size);
    }
}

static void add_tries(Class *class, const WorkQuestion *question, WorkRecord *record)
{
    Turn turn = {0};
    bool has_won = false;
    turn_read(&turn, sim_trace(script_sim(class->script)), question->seq);
    for (uint32_t left = 1 + draw(class, TRIES_MAX); left > 0 && !has_won; left--) {
        Text text = {0};
        if (left == 1 && draw(class, 3) > 0)
            text_append_bytes(&text, turn.solution.chars, turn.solution.size);
        else draw_value(class, &turn, &text);
        if (turn.forecast_count > 0)
            text_append(&text, "@%c", 'a' + (int)draw(class, turn.forecast_count));
        has_won = add_judged(class, question, text_chars(&text), record);
        text_deinit(&text);
    }
    turn_deinit(&turn);
}

static void write_student(Class *class, const WorkQuestions *questions, WorkRecord *record,
                          const char *path)
{
    Text json = {0};
    for (uint32_t i = 0; i < questions->list.count; i++) {
        const WorkQuestion *question = &questions->list.items[i];
        if (question->kind == WORK_ASKS_TRY || question->kind == WORK_ASKS_EXERCISE)
            add_tries(class, question, record);
        else
            work_add_once(record,
                          (WorkEntry){.kind = question->part > 0 ? WORK_CARD : WORK_PREDICTION,
                                      .number = question->number,
                                      .part = question->part,
                                      .choice = 1 + draw(class, 2)});
    }
    record->summary = work_score(record, questions);
    hand_in_write(text_file_name(path), record, 1, &json);
    FILE *file = fopen(path, "w");
    SIM_ASSERT(file && fputs(json.chars, file) >= 0 && fclose(file) == 0);
    text_deinit(&json);
}

static void write_class(const char *lesson, const char *folder)
{
    static char chars[1 << 20];
    Error err;
    WorkQuestions questions = {0};
    FILE *file = fopen(lesson, "rb");
    SIM_ASSERT(file);
    Slice source = {chars, (uint32_t)fread(chars, 1, sizeof(chars), file)};
    fclose(file);
    Class class = {.script =
                       runner_open(lesson, source, RUN_MEASURED, (ScriptOptions){.seed = 1}, &err)};
    SIM_ASSERT(class.script && runner_advance_to(class.script, SIM_TIME_MAX, &err) == RUN_FINISHED);
    work_questions_read(&questions, class.script);
    for (uint32_t i = 0; i < STUDENTS; i++) {
        WorkRecord record;
        char path[64];
        snprintf(path, sizeof(path), "%s/student-%u", folder, i);
        work_init(&record, lesson, source, 1, NULL, 0);
        write_student(&class, &questions, &record, path);
        work_deinit(&record);
    }
    printf("%s: %u distinct answers and tries\n", lesson, class.judged.entries.count);
    work_deinit(&class.judged);
    work_questions_deinit(&questions);
    script_destroy(class.script);
}

static double children_seconds(void)
{
    struct rusage usage;
    getrusage(RUSAGE_CHILDREN, &usage);
    return (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) +
           (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e6;
}

static bool measure(const char *self, const char *lesson)
{
    static const char script[] =
        "trap 'rm -r \"$1\"' EXIT; "
        "\"$(dirname \"$0\")/slotscope\" grade \"$1\" --course \"$2\" -o \"$1/marks\" >/dev/null";
    char folder[] = "/tmp/slotscope-bench-XXXXXX";
    int status = 1;
    SIM_ASSERT(mkdtemp(folder));
    write_class(lesson, folder);
    double begun = children_seconds();
    if (fork() == 0) {
        execlp("sh", "sh", "-c", script, self, folder, lesson, (char *)NULL);
        _exit(1);
    }
    wait(&status);
    figure("  grading 300 hand-ins, CPU s of all processes", children_seconds() - begun,
           TARGET_SECONDS);
    return status == 0;
}

int main(int argc, char **argv)
{
    bool ok = argc > 1 || (measure(argv[0], "scenarios/lessons/13-a-slot-moves.lua") &&
                           measure(argv[0], "scenarios/lessons/19-millions-and-the-bill.lua"));
    for (int i = 1; i < argc; i++) ok &= measure(argv[0], argv[i]);
    return !ok;
}
