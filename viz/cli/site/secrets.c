/* secrets.c -- see secrets.h. */
#include "viz/cli/site/secrets.h"

#include "lua/syntax/source_password.h"
#include "sim/base/text/scan.h"
#include "sim/twin/read/lua_text.h"
#include "sim/twin/twin.h"
#include "sim/world/command.h"
#include "sim/world/form_plan.h"
#include "sim/world/query/recorded_credentials.h"

#define PASSWORD_REMEDY                                                                            \
    "has a password, which anyone could read in the page; remove it, or publish it with "          \
    "--allow-secrets"

static bool refuse_twin(const char *path, Error *err)
{
    return error_set(err,
                     "%s is a twin that is not anonymous, so the page would show its addresses "
                     "and names; publish them with --allow-secrets, or make the twin again with "
                     "--anonymous",
                     path);
}

bool secrets_check_setting(RunSetting setting, Error *err)
{
    return !run_setting_has_password(setting) ||
           error_set(err, "--set %s " PASSWORD_REMEDY, setting.name);
}

/* Whether the text has a line of CLUSTER NODES that `twin --anonymous` did not write. */
static bool lists_real_node(Slice text)
{
    for (uint32_t at = 0, end; at < text.size; at = end + 1) {
        end = scan_over(text, at, SCAN_HEX);
        if (end - at != NODE_ID_SIZE || !scan_at(text, end, " ")) continue;
        uint32_t colon = scan_until(text, end + 1, ":" SCAN_SPACES);
        if (scan_at(text, colon, ":") && !twin_id_is_anonymous(text.chars + at)) return true;
    }
    return false;
}

bool secrets_check_source(const char *path, Slice text, Error *err)
{
    int line = source_password_line(text);
    if (line > 0) return error_set(err, "%s:%d: the scenario " PASSWORD_REMEDY, path, line);
    return !lua_text_embeds_nodes(text) || !lists_real_node(text) || refuse_twin(path, err);
}

/* Only the plan of a twin has node IDs. */
static bool forms_real_node(Slice text)
{
    FormPlan plan = {};
    Error err;
    bool found = false, is_read = formplan_read(text, &plan, &err);
    for (uint32_t i = 0; is_read && !found && i < plan.nodes.count; i++)
        found = plan.nodes.items[i].has_id && !twin_id_is_anonymous(plan.nodes.items[i].id);
    formplan_deinit(&plan);
    return found;
}

bool secrets_check_run(const char *path, const Trace *trace, Error *err)
{
    if (recorded_credentials_exist(trace))
        return error_set(err, "the run of %s " PASSWORD_REMEDY, path);
    Text texts = {};
    bool found = false;
    for (uint32_t i = 0; i < trace_command_count(trace) && !found; i++) {
        Command command;
        found = command_read(trace, i, &command, &texts, nullptr) && command.kind == CMD_FORM &&
                forms_real_node(command.text);
    }
    text_deinit(&texts);
    return !found || refuse_twin(path, err);
}
