/* checks.h -- These functions check that the frames of a lesson are legible and true (docs/internals/testing.md).
 * They use the real fonts, so they are a program of their own: build/beats. */
#ifndef BEATS_CHECKS_H
#define BEATS_CHECKS_H

#include "viz/app/app.h"
#include "viz/sdl/painter.h"

typedef struct Checker {
    App *app;
    const Model *model; /* of the run that the figure shows: the lesson's, or a branch */
    const RunIndex *index;
    const TextMetrics *metrics;
    const char *file;
    uint64_t seed;
    uint32_t first_area, area_count,
        area; /* indexes of the layout areas in main.c: the range to check, and the current area */
    const char *state; /* the phase of the beat, such as ", in motion", for failure messages */
    uint32_t frames, probes, labels, failures;
    ARRAY_OF(uint64_t) reported; /* hashes of printed failures; each is printed once per beat */
} Checker;

void report(Checker *checker, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Lays the lesson out for the checked area (screen, narrow or portrait) with this index. The areas share the run and
 * its tries. Beyond the last area, returns false and restores the first one. */
bool use_area(Checker *checker, uint32_t index);
/* check_frame checks the current frame in all window sizes; check_figure checks the stills of the figure drawn last. */
void check_frame(Checker *checker, const char *state);
void check_figure(Checker *checker, bool with_motion);

/* Checks the learner's task in the current beat: with its solution, with other tries, and with each answer. */
void check_turn(Checker *checker, bool is_first_theme);

/* In a lesson of the course, checks that the current frame (1280 x 720) uses no term before it has been introduced. */
void check_terms(Checker *checker);
/* The same for a beat of a course file's part. `known` has the terms that earlier beats introduced, and gets this
 * beat's. */
typedef ARRAY_OF(const char *) KnownTerms;
void check_part_terms(Checker *checker, KnownTerms *known);

/* Plays the parts of the course file `checker->file` in a row. Checks that they use no term too early,
 * and prints the length up to the end of each chapter. Returns false and sets *err if a file or a part is missing. */
bool check_parts(Checker *checker, const AppOptions *options, Error *err);

/* Checks that the texts lie inside `room`, are at least `least` px high, have enough contrast and are not covered. */
void check_texts(Checker *checker, const DrawList *list, Rect room, float least);
/* Checks that the shapes in focus have enough contrast, and that each served slot range is joined to its owner. */
void check_shapes(Checker *checker, const Diagram *still);

/* These compare a still with what its sentence names, and with the trace. The model must be at the still's moment. */
void check_marks(Checker *checker, const Diagram *still, TraceText sentence);
void check_facts(Checker *checker, const Diagram *still, FigureKind kind);
bool has_word(const char *text, const char *word); /* also matches the word with a plural s */
/* Checks that a narrow still draws each node, key, message and network cut that its sentence names and `wide` draws. */
void check_subject(Checker *checker, const Diagram *still, const Diagram *wide, TraceText sentence);
/* Checks that a narrow comparison does not hide the half that its sentence names. `switched` shows the other half. */
void check_open_half(Checker *checker, const Diagram *still, const Diagram *switched,
                     TraceText sentence);
/* Checks that no label of a sequence figure stands between other lanes than its arrow. */
void check_label_places(Checker *checker, const Diagram *still);
/* Compares each sentence of a still's description with the trace, and requires one for each message that is drawn. */
void check_description(Checker *checker, const Diagram *still, FigureKind kind);

/* Runs a scenario without beats, and checks each episode's cluster figure. `is_planned` forbids the danger colour. */
void check_bands(Checker *checker, bool is_planned);
const DiagramObject *band_around(const Diagram *still,
                                 const DiagramObject *object); /* NULL if it is in no band */

/* Returns a simulator into which the commands of the opened run can be replayed. The caller destroys it. */
Sim *create_replay(const App *app);

/* Compares the labels of a walkthrough's cluster figure with a replay of the run, at each slide and at
 * many moments between them. */
void check_labels(Checker *checker);

/* Sends a write to each slot range of the still (in a large cluster, to one for each bar and state), and checks that
 * the result is as drawn. `sim` must be at the moment of the still. */
void check_probes(Checker *checker, const Diagram *still, Sim *sim);

/* The options of check_faults, which crashes, restarts and isolates each node at each beat. */
typedef struct FaultOptions {
    uint32_t one_in, share; /* one case in `one_in` runs; `share` selects which */
    Painter *painter;
    const char *prefix; /* of the file names for pictures of failed cases; NULL: none are written */
} FaultOptions;

void check_faults(Checker *checker, const FaultOptions *options);

/* The length of some beats, when each turn is played with its solution. */
typedef struct Length {
    uint32_t beats, ms, words, predictions, turns, answers;
} Length;

/* Plays a beat, or the end card, and adds it to *length. */
void measure_beat(App *app, uint32_t beat, Length *length);
/* Prints a line with the length, and the playing time and allowances of docs/guide/README.md. */
void print_length(const char *name, Length length);
void print_times(Checker *checker); /* of the whole lesson */

/* Checks the walkthrough of a run without beats. It replaces the checks of lessons. */
void check_walkthrough(Checker *checker, const AppOptions *options);

/* Checks the words, the text sizes and the steadiness of the whole run screen, in each step of a run. */
void check_run_screen(Checker *checker, bool is_damaged);

/* These check Page Up and Page Down, that a replayed beat ends in the same frame, and that questions hide answers. */
void check_remote(Checker *checker);
void check_playback(Checker *checker, uint32_t beat);
void check_question(Checker *checker, uint32_t beat);

#endif
