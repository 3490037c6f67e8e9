/* story.c -- what the script says: titles, steps, sentences, questions and their answers become records. */
#include "sim/trace/record.h"
#include "sim/world/carry.h"

static bool check_outcome(const Sim *sim, uint32_t question, Error *err)
{
    TraceRecord record = {0};
    if (question > 0 && question <= trace_count(sim->trace))
        trace_get(sim->trace, question, &record);
    if (record.type == TRACE_PREDICT) return true;
    return error_set(err, "record %u is not a question", question);
}

bool allow_note(Sim *sim, const Command *command, Error *err)
{
    TraceType type = command->u.note.type;
    if (type >= TRACE_TITLE && type <= TRACE_REPORT) return true;
    if (type == TRACE_PACE && command->u.note.number > 0) return true;
    if (type == TRACE_PICTURE && command->u.note.number < PICTURE_COUNT) return true;
    if (type == TRACE_OUTCOME) return check_outcome(sim, command->u.note.question, err);
    if (type == TRACE_BEAT || type == TRACE_BACKSTAGE) return true;
    if (type == TRACE_TURN || type == TRACE_SCENE || type == TRACE_VERDICT) return true;
    if (type == TRACE_TAKEAWAY || type == TRACE_SETTINGS) return true;
    if (type == TRACE_TERMINAL || type == TRACE_LAB) return true;
    if (type == TRACE_FIGURE && command->u.note.number < FIGURE_COUNT) return true;
    if (type == TRACE_REASONS) return check_outcome(sim, (uint32_t)trace_count(sim->trace), err);
    return error_set(err, "record type %d is not one that a script can write", (int)type);
}

static void remember(Story *story, const TraceRecord *record, uint64_t seq)
{
    if (record->type == TRACE_TITLE) story->title = seq;
    if (record->type == TRACE_STEP) story->step = seq;
    if (record->type == TRACE_SAY) story->say = seq;
    if (record->type == TRACE_PREDICT) story->predict = seq;
    if (record->type == TRACE_PREDICTED) story->predicted = seq;
    if (record->type == TRACE_EXPECT && record->u.EXPECT.held) story->held++;
    if (record->type == TRACE_EXPECT && !record->u.EXPECT.held) story->failed++;
}

static void fill_lesson_record(const Sim *sim, const Command *command, TraceRecord *record)
{
    TraceText text = {command->text.chars, command->text.size};
    TraceText text2 = {command->text2.chars, command->text2.size};
    bool flag = command->u.note.number != 0;
    if (record->type == TRACE_TAKEAWAY) record->u.TAKEAWAY.rows = text;
    if (record->type == TRACE_SETTINGS) record->u.SETTINGS.rows = text;
    if (record->type == TRACE_TERMINAL)
        record->u.TERMINAL = (TraceTERMINAL){.kind = text, .text = text2};
    if (record->type == TRACE_LAB) record->u.LAB = (TraceLAB){.kind = text, .rows = text2};
    if (record->type == TRACE_FIGURE) {
        record->u.FIGURE.kind = (FigureKind)command->u.note.number;
        record->u.FIGURE.rows = text;
    }
    if (record->type == TRACE_REASONS) {
        record->u.REASONS.question = (uint32_t)sim->story.predict;
        record->u.REASONS.reasons = text;
    }
    if (record->type == TRACE_TURN) record->u.TURN = (TraceTURN){.goal = text, .rows = text2};
    if (record->type == TRACE_SCENE)
        record->u.SCENE = (TraceSCENE){.caption = text, .continues = flag};
    if (record->type == TRACE_VERDICT)
        record->u.VERDICT = (TraceVERDICT){.value = text, .won = flag, .text = text2};
}

/* Gives the number of the record. */
uint32_t command_speak(Sim *sim, const Command *command)
{
    TraceText text = {command->text.chars, command->text.size};
    TraceText text2 = {command->text2.chars, command->text2.size};
    TraceRecord record = {.type = (uint16_t)command->u.note.type};
    uint8_t number = command->u.note.number;
    if (record.type == TRACE_TITLE) record.u.TITLE.text = text;
    if (record.type == TRACE_STEP) record.u.STEP.text = text;
    if (record.type == TRACE_SAY) record.u.SAY.text = text;
    if (record.type == TRACE_PREDICTED) record.u.PREDICTED.choice = number;
    if (record.type == TRACE_PREDICT) {
        record.u.PREDICT.question = text;
        record.u.PREDICT.choices = text2;
        record.u.PREDICT.answer = number;
    }
    if (record.type == TRACE_EXPECT) {
        record.u.EXPECT.text = text;
        record.u.EXPECT.held = number != 0;
    }
    if (record.type == TRACE_REPORT) {
        record.u.REPORT.name = text;
        record.u.REPORT.value = text2;
    }
    if (record.type == TRACE_PACE) record.u.PACE.factor = number;
    if (record.type == TRACE_PICTURE) {
        record.u.PICTURE.kind = (PictureKind)number;
        record.u.PICTURE.rows = text;
    }
    if (record.type == TRACE_OUTCOME) {
        record.u.OUTCOME.question = command->u.note.question;
        record.u.OUTCOME.known = command->u.note.known;
        record.u.OUTCOME.answer = number;
    }
    fill_lesson_record(sim, command, &record);
    world_note(sim, HOST_NONE, &record);
    remember(&sim->story, &record, trace_count(sim->trace));
    return (uint32_t)trace_count(sim->trace);
}
