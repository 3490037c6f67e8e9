/* lab_content.c -- lists the texts and buttons of a lab's goal, for the window and the browser; see lab.h. */
#include "viz/screens/run/lab.h"

#include "viz/scene/markup.h"

#include <stdio.h>

static void add_goals(const LabScreen *lab, uint32_t present, Content *content)
{
    const LabState *state = &lab->state;
    for (uint32_t i = 0; i < state->goal_count; i++) {
        ContentItem *item =
            content_add(content, CONTENT_GOAL, lab_state_row(state, state->begin, "goal", i));
        item->number = i + 1;
        item->mark = i < present ? CONTENT_RIGHT : i == present ? CONTENT_CHOSEN : CONTENT_UNMARKED;
        if (i != present || lab->is_preparing) continue;
        if (state->phase == LAB_MET) item->mark = CONTENT_RIGHT;
        if (state->phase == LAB_FAILED) item->mark = CONTENT_WRONG;
    }
}

static void add_verdict(const LabState *state, Content *content)
{
    TraceText text = lab_state_row(state, state->verdict, "text", 0);
    if (state->phase == LAB_MET)
        content_add(content, CONTENT_SENTENCE,
                    text.size > 0 ? text : trace_text("The goal is met."))
            ->mark = CONTENT_RIGHT;
    else if (state->phase == LAB_FAILED)
        content_add(content, CONTENT_WARNING, text)->mark = CONTENT_WRONG;
    else if (lab_state_row_count(state, state->verdict, "good") > 0)
        content_add(content, CONTENT_NOTE, text);
    else if (text.size > 0) content_add(content, CONTENT_WARNING, text);
}

static bool concerns_previous_task(const LabState *state)
{
    return state->phase == LAB_WORKING &&
           lab_state_row_count(state, state->verdict, "previous") > 0;
}

static void add_hint(const LabScreen *lab, Content *content)
{
    const LabState *state = &lab->state;
    TraceText line = lab_state_row(state, state->hints, "line", 0);
    content_add(content, CONTENT_HINT, lab_state_row(state, state->hints, "hint", lab->hint - 1))
        ->number = lab->hint;
    if (lab->hint < lab_state_row_count(state, state->hints, "hint") || line.size == 0) return;
    ContentItem *item = content_add(content, CONTENT_LINE, trace_text(""));
    text_append_bytes(&item->value, line.chars, line.size);
    item->action = LAB_ACTION_USE_HINT;
}

static void add_buttons(const LabScreen *lab, Content *content)
{
    const LabState *state = &lab->state;
    uint32_t hints = lab_state_row_count(state, state->hints, "hint");
    if (lab_state_wants_evidence(state))
        content_add_button(content, "This line proves it", lab->has_line ? LAB_ACTION_EVIDENCE : 0,
                           0)
            ->mark = CONTENT_PRIMARY;
    content_add_button(content, "Restart goal", LAB_ACTION_RESTART_GOAL, 0)->mark =
        state->phase == LAB_FAILED ? CONTENT_PRIMARY : CONTENT_UNMARKED;
    if (state->phase == LAB_WORKING && hints > 0)
        content_add_button(content,
                           lab->hint == 0      ? "Hint"
                           : lab->hint < hints ? "Next hint"
                                               : "Hide hint",
                           LAB_ACTION_HINT, 0);
    if (state->phase != LAB_MET) return;
    ContentItem *next =
        content_add_button(content, state->goal + 1 < state->goal_count ? "Next goal" : "Finish",
                           LAB_ACTION_NEXT_GOAL, 0);
    next->kind = CONTENT_NEXT;
    next->mark = CONTENT_PRIMARY;
}

/* Marks up the node names in the items from `first` on, so that each is drawn as a symbol with its role and state. */
static void mark_names(const Model *model, Content *content, uint32_t first)
{
    for (uint32_t i = first; i < content->items.count; i++) {
        Text *text = &content->items.items[i].text, marked = {0};
        markup_narration(model, trace_text(text_chars(text)), &marked);
        text_deinit(text);
        *text = marked;
    }
}

void lab_screen_content(const LabScreen *lab, Content *content)
{
    const LessonScreen *lesson = lab->lesson;
    static const char *const paces[] = {[PACE_REAL] = "",
                                        [PACE_FAST] = "fast-forward",
                                        [PACE_SLOW] = "slow motion",
                                        [PACE_RESTING] = "paused until you type"};
    const LabState *state = &lab->state;
    add_goals(lab, lesson->beat, content);
    if (lab->is_preparing) {
        if (lab->restored_percent > 0)
            snprintf(content->clock, sizeof(content->clock), "restoring your work: %u%%",
                     lab->restored_percent);
        content_add(content, CONTENT_SENTENCE, trace_text("Preparing the cluster\xe2\x80\xa6"));
        return;
    }
    snprintf(content->clock, sizeof(content->clock), "%s", paces[lab->pace]);
    bool is_verdict_first = surface_is_bare(&lesson->surface) && concerns_previous_task(state);
    if (is_verdict_first) add_verdict(state, content);
    if (state->phase != LAB_MET || !surface_is_bare(&lesson->surface))
        content_add(content, CONTENT_SENTENCE, lab_state_row(state, state->task, "text", 0));
    if (!is_verdict_first) add_verdict(state, content);
    if (state->phase == LAB_WORKING && lab->hint > 0) add_hint(lab, content);
    if (!lab_state_is_concealed(state))
        mark_names(lesson->source.model, content, state->goal_count);
    add_buttons(lab, content);
}
