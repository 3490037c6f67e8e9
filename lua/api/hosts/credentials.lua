-- This module supplies the user and password for an operation: those in its options, like --user and -a of redis-cli, or else the node's own.
local core = require "core"
local errors, resp = require "base.errors", require "base.resp"
local registry = require "hosts.registry"
local fail, shown, format = errors.fail, errors.shown, string.format

local credentials = {}

---@class Credentials
---@field user string? nil: the user default
---@field password string

credentials.options = { user = "string", password = "any" }

---The credentials among the options of an operation; nil when there are none.
---@param options table
---@param what string
---@return Credentials?
function credentials.given(options, what)
  local user, password = options.user, options.password
  if password == nil then
    if user then fail("%s: user %s requires a password, as in { user = %s, password = \"secret\" }", what, shown(user), shown(user)) end
    return nil
  end
  if type(password) ~= "string" and math.type(password) ~= "integer" then fail("%s: password must be a string, not %s", what, shown(password)) end
  return { user = user, password = tostring(password) }
end

---A node's own credentials: nil when it needs none, false when they are not known.
---@param node table
---@param purpose "admin"|"migrate"
---@return Credentials|false|nil
function credentials.of(node, purpose)
  local user, password = core.credentials(registry.node_hosts[node], purpose)
  return user and { user = user ~= "default" and user or nil, password = password }
end

---@param login Credentials
---@return string
function credentials.auth_line(login)
  return "AUTH " .. (login.user and resp.quoted(login.user) .. " " or "") .. resp.quoted(login.password)
end

---Returns the MIGRATE command line that redis-cli would send to move these keys to `target`.
---@param target table
---@param keys string[] quoted
---@param login Credentials|false|nil false: none; nil: the target's own
---@param replace boolean?
---@param database integer? default 0
---@param timeout_ms integer? default 60000
---@return string
function credentials.migrate_line(target, keys, login, replace, database, timeout_ms)
  if login == nil then login = credentials.of(target, "migrate") end
  local auth = login and credentials.auth_line(login):gsub("^AUTH", login.user and "AUTH2" or "AUTH") .. " " or ""
  return format("MIGRATE %s %d \"\" %d %d %s%sKEYS %s", target.ip, target.port, database or 0, timeout_ms or 60000,
    replace and "REPLACE " or "", auth, table.concat(keys, " "))
end

---Returns advice to append to the error of a MIGRATE without explicit credentials, or "" if credentials are not the cause.
---@param target table
---@return string
function credentials.migrate_advice(target)
  if credentials.of(target, "migrate") ~= false then return "" end
  return format("; no password is known for a user that may restore keys on %s: set the options user and password", target)
end

---Returns advice to append to an error if `node` lacks the password to replicate `primary`, otherwise "".
---@param node table
---@param primary table
---@return string
function credentials.replication_advice(node, primary)
  if core.has_replication_password(registry.node_hosts[node], registry.node_hosts[primary]) then return "" end
  return format("; %s requires a password, and %s has no masterauth", primary, node)
end

return credentials
