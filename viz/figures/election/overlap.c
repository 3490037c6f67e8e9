/* overlap.c -- see forms.h. */
#include "viz/figures/election/forms.h"

#include "sim/trace/record.h"
#include "viz/figures/election/voters.h"
#include "viz/figures/input/relation.h"
#include "viz/ui/rect.h"

#include <inttypes.h>
#include <math.h>

/* The epoch of the host's last vote, or 0. */
static uint64_t vote_epoch(const FigureInput *input, HostId host)
{
    TraceRecord vote = records_last_of(figure_records(input, TRACE_VOTE_GRANTED, 0), host);
    return vote.seq ? vote.u.VOTE_GRANTED.epoch : 0;
}

/* Writes the voters to `voters` and returns their number. Those that last voted in `epoch`, unless 0, come first. */
static uint32_t list_voters(const FigureInput *input, uint64_t epoch, HostId *voters)
{
    uint32_t count = 0;
    for (uint32_t pass = 0; pass < 2; pass++) {
        for (uint32_t i = 0; i < input->model->hosts.count; i++) {
            HostId host = (HostId)i;
            if (!figure_is_voter(input->model, host) || !figure_has_actor(input, host)) continue;
            bool has_voted = epoch > 0 && vote_epoch(input, host) == epoch;
            if (has_voted == (pass == 0)) voters[count++] = host;
        }
    }
    return count;
}

static void draw_last_vote(Diagram *diagram, const FigureInput *input, HostId host, Point at)
{
    uint64_t epoch = vote_epoch(input, host);
    TextStyle style = {figure_is_narrow(input) ? TEXT_SIZE_SMALL : 26, .align = ALIGN_CENTER};
    diagram_label(diagram, at, style, "last vote:")->host = host;
    at.y += 32;
    style.weight = WEIGHT_BOLD;
    if (epoch > 0) diagram_label(diagram, at, style, "epoch %" PRIu64, epoch)->host = host;
    else diagram_label(diagram, at, style, "none")->host = host;
}

bool overlap_draw(Diagram *diagram, const FigureInput *input, const Failover *failover)
{
    HostId voters[HOSTS_MAX];
    bool has_epochs = figure_lists(input, "show", "epochs");
    if (has_epochs && !(failover->asked.seq && failover->promoted.seq)) return false;
    uint32_t count = list_voters(input, has_epochs ? failover->epoch : 0, voters);
    if (count < 3) return false;
    float pitch = fminf((input->area.w - 8) / (float)count, has_epochs ? 280 : 200);
    if (pitch < (has_epochs ? 140 : FORM_PITCH_MIN)) return false;
    uint32_t quorum = sides_quorum(count);
    HostId shared = voters[quorum - 1];
    if (has_epochs && vote_epoch(input, shared) != failover->epoch) return false;
    Point center = rect_center(input->area);
    float notes = has_epochs ? 68 : 0;
    float width = (float)quorum * pitch, y = center.y - 50 - notes / 2;
    float left = center.x - (float)count * pitch / 2, right = 2 * center.x - left;
    form_frames(diagram, (Rect){left, y - 80, width, 144 + notes},
                (Rect){right - width, y - 64, width, 144 + notes});
    for (uint32_t i = 0; i < count; i++) {
        float x = left + ((float)i + 0.5f) * pitch;
        form_node(diagram, input, voters[i], (Point){x, y}, fminf(NODE_SIZE, pitch - 28));
        if (has_epochs) draw_last_vote(diagram, input, voters[i], (Point){x, y + 68});
        Relation member = {TOPIC_RESULT, voters[i], "is in", "are in", .object = HOST_NONE};
        relation_state_with(diagram, input, member, "%s",
                            i >= quorum          ? "the second quorum only"
                            : i < count - quorum ? "the first quorum only"
                                                 : "both quorums");
    }
    description_add_text(&diagram->description, TOPIC_VERDICT,
                         "Any two quorums of %u overlap, because there are only %u voters.", quorum,
                         count);
    if (has_epochs)
        description_add_text(&diagram->description, TOPIC_VERDICT,
                             "The first elected %s in epoch %" PRIu64
                             ", so %s votes again only from epoch %" PRIu64,
                             form_name(input, failover->candidate), failover->epoch,
                             form_name(input, shared), failover->epoch + 1);
    Point above = {left, y - 104}, below = {right, y + 104 + notes}, end = {center.x, below.y + 76};
    TextStyle style = {.weight = WEIGHT_BOLD};
    if (has_epochs)
        diagram_label(diagram, above, style, "This quorum elected %s in epoch %" PRIu64,
                      form_name(input, failover->candidate), failover->epoch);
    else diagram_label(diagram, above, style, "One majority");
    style.align = ALIGN_RIGHT;
    diagram_label(diagram, below, style, "%s",
                  has_epochs ? "A possible next quorum" : "Another majority");
    style.align = ALIGN_CENTER;
    style.size = !has_epochs ? 44.0f : figure_is_narrow(input) ? 22.0f : 32.0f;
    if (has_epochs)
        diagram_label(diagram, end, style, "%s votes again only from epoch %" PRIu64,
                      form_name(input, shared), failover->epoch + 1);
    else diagram_label(diagram, end, style, "%u + %u > %u", quorum, quorum, count);
    return true;
}
