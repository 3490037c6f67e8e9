/* module.c -- MODULE: a virtual node lists the built-in module of its version, and can load none (redis-server
 * 7.0: module.c). */
#include "sim/server/server_internal.h"
#include "sim/server/admin/version.h"

void module_list(Request *request)
{
    Reply *reply = &request->client->reply;
    const char *name = version_of(request->env->rules).module;
    reply_array(reply, name != NULL);
    if (!name) return;
    reply_map(reply, 4);
    reply_bulk_text(reply, "name");
    reply_bulk_text(reply, name);
    reply_bulk_text(reply, "ver");
    reply_integer(reply, 1);
    reply_bulk_text(reply, "path");
    reply_bulk_text(reply, version_of(request->env->rules).module_path);
    reply_bulk_text(reply, "args");
    reply_array(reply, 0);
}

static bool refuse(Request *request)
{
    if (!slice_is(configure_kept(request->server, "enable-module-command"), "no")) return false;
    reply_error(&request->client->reply,
                "ERR MODULE command not allowed. If the enable-module-command option is set to "
                "\"local\", you can run it from a local connection, otherwise you need to set this "
                "option in the configuration file, and then restart the server.");
    return true;
}

/* MODULE LOAD, LOADEX: whatever the path is, nothing is there. */
void module_load(Request *request)
{
    if (refuse(request)) return;
    reply_error(&request->client->reply,
                "ERR Error loading the extension. Please check the server logs.");
}

void module_unload(Request *request)
{
    if (refuse(request)) return;
    reply_error(&request->client->reply,
                "ERR Error unloading module: no such module with that name");
}
