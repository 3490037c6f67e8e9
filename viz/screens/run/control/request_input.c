/* request_input.c -- the clicks, buttons and keys with which the user tries a request; see requests.h. */
#include "viz/screens/run/control/requests.h"

#include "viz/ui/rect.h"

/* A pixel of the bar stands for about this many slots, so a click takes any of them that has a key. */
constexpr int CLICK_SLOTS = 14;

/* Returns false if the screen offers no request. Real clients would wait, so a served run must be paused first. */
static bool begin(App *app)
{
    ShownRequest *request = &app->run.screen.request;
    const Model *model = &app->model;
    if (!run_screen_offers_request(&app->run.screen) || (app->ui.is_served && !app->ui.paused))
        return false;
    request->is_typing = false;
    if (request->is_open) return true;
    HostId selected = app->ui.selected;
    request->is_write = request->can_follow = request->can_simulate = false;
    request->client =
        selected < model->hosts.count && model->state.hosts.items[selected].client_map.count > 0
            ? selected
            : request_next_client(model, HOST_NONE);
    edit_clear(&request->key);
    return true;
}

void request_input_set(App *app, bool is_write, const char *key)
{
    if (!begin(app)) return;
    app->run.screen.request.is_write = is_write;
    edit_set(&app->run.screen.request.key, key);
    requests_try(app, nullptr);
}

static void try_instructive(App *app)
{
    ShownRequest *request = &app->run.screen.request;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {};
    request->is_write = request_choose_slots(&app->model, request->client, slots);
    requests_try(app, slots);
}

bool request_input_act(App *app, Hit hit)
{
    ShownRequest *request = &app->run.screen.request;
    if (hit.action < RUN_REQUEST || hit.action > RUN_REQUEST_DONE) return false;
    if (!begin(app)) return true;
    switch (hit.action) {
    case RUN_REQUEST:
        request->is_write = !request->is_write;
        if (request->is_open) break;
        try_instructive(app);
        return true;
    case RUN_REQUEST_WRITE: request->is_write = hit.argument != 0; break;
    case RUN_REQUEST_KEY:
        edit_clear(&request->key);
        request->is_typing = true;
        break;
    case RUN_REQUEST_CLIENT:
        request->client = request_next_client(&app->model, request->client);
        break;
    case RUN_REQUEST_SIMULATE: requests_simulate(app); return true;
    default:
        request->is_open = false;
        if (hit.action == RUN_REQUEST_FOLLOW && request->path) run_follow(app, request->path->slot);
        return true;
    }
    requests_try(app, nullptr);
    return true;
}

bool request_input_click(App *app, Point in_window)
{
    RunScreen *screen = &app->run.screen;
    const Diagram *still = app_still(app);
    Point at = transform_invert(run_screen_figure_transform(screen), in_window);
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *key = &still->objects.items[i];
        if (key->kind != OBJECT_KEY || !key->name[0] || !rect_contains(key->bounds, at)) continue;
        request_input_set(app, screen->request.is_open && screen->request.is_write, key->name);
        return true;
    }
    int slot = run_screen_slot_at(screen, in_window);
    if (slot < 0 || !begin(app)) return false;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {};
    const HostId *owners = app->model.holder_host;
    for (int next = slot; next < slot + CLICK_SLOTS && next < SLOT_COUNT; next++)
        if (owners[next] == owners[slot]) bitset_add(slots, (uint32_t)next);
    requests_try(app, slots);
    return true;
}

bool request_input_type(App *app, const Input *input)
{
    ShownRequest *request = &app->run.screen.request;
    if (!request->is_typing) return false;
    request->is_typing = input->kind != INPUT_KEY || input->key != KEY_RETURN;
    if (request->is_typing && !app_edit_line(app, &request->key, input)) return false;
    requests_try(app, nullptr);
    return true;
}
