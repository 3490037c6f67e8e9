# eval.mk -- Lua 5.1 and lua-cjson for EVAL, in one program with the Lua 5.4 of scenarios; included by the Makefile.
#
# Two things are changed in them, both by renaming symbols:
#   1. Both versions of Lua define the same names, so those of 5.1 get the prefix lua51_.
#   2. Some calls go to other functions (HOOKS_*, and lua/eval/hooks.h).
# The native build renames the symbols of Debian's static libraries with objcopy. The web build compiles Debian's sources
# with a macro for each name; a system without these libraries, or without objcopy, can do the same.
LUA51_FILES := lapi lauxlib lbaselib lcode ldebug ldo ldump lfunc lgc llex lmathlib lmem lobject lopcodes lparser lstate \
  lstring lstrlib ltable ltablib ltm lundump lvm lzio
LUA51_JSON_FILES := lua_cjson fpconv strbuf
LUA51_SHARED := pattern meter# files of lua/stdlib that are compiled for both versions
LUA51_SHARED_NAMES := pattern_open meter_functions

# HOOKS_file: OLD=NEW for the functions that this file calls.
hook = $(foreach name,$(1),$(name)=hook_$(name))
elementary = $(foreach name,$(1),$(name)=elementary_$(name))
HOOKS_lapi := $(call hook,luaC_step luaD_call luaH_set luaH_setnum luaS_newlstr)
HOOKS_lauxlib := $(call hook,lua_tointeger)
HOOKS_lbaselib := $(call hook,lua_setmetatable strtoul) lua_next=redis_next
HOOKS_lcode := $(call elementary,pow)
HOOKS_ldo := $(call hook,luaC_step luaS_newlstr) luaU_undump=lua51_luaY_parser# bytecode is a syntax error
HOOKS_llex := $(call hook,luaC_step luaS_newlstr)
HOOKS_lmathlib := $(call hook,frexp) $(call elementary,acos asin atan atan2 cos cosh exp log log10 pow sin sinh tan tanh)
HOOKS_lobject := $(call hook,luaS_newlstr strtoul)
HOOKS_lparser := $(call hook,luaS_newlstr)
HOOKS_ltablib := $(call hook,lua_rawgeti) lua_next=redis_next
HOOKS_lua_cjson := $(call hook,lua_type) lua_next=redis_next
HOOKS_lvm := $(call hook,luaC_step luaD_call luaH_set luaS_newlstr luaZ_openspace sprintf) $(call elementary,pow) \
  __sprintf_chk=hook_sprintf_chk strcoll=strcmp

# --- native ---

LUA51 := $(OUT)/obj/lua51
LUA51_CFLAGS = $(call pkg,lua5.1) -include $(LUA51)/names.h
static_library = "$$($(CC) -print-file-name=lib$(1).a)"

$(LUA51)/names.txt: lua/eval/eval.mk
	@mkdir -p $(@D)
	$(Q)nm -gP --defined-only $(call static_library,lua5.1) > $@.all
	$(Q){ awk 'NF > 1 { print $$1 }' $@.all; printf '%s\n' $(LUA51_SHARED_NAMES); } | sed 's/.*/& lua51_&/' > $@
$(LUA51)/names.h: $(LUA51)/names.txt
	$(Q)awk '{ print "#ifndef " $$1 "\n#define " $$0 "\n#endif" }' $< > $@

$(patsubst %,$(LUA51)/%.o,$(LUA51_FILES) $(LUA51_JSON_FILES)): $(LUA51)/%.o: $(LUA51)/names.txt
	$(Q)ar p $(call static_library,lua5.1$(if $(filter $*,$(LUA51_JSON_FILES)),-cjson)) $*.o > $@.original
	$(Q)objcopy $(addprefix --redefine-sym ,$(HOOKS_$*)) $@.original
	$(Q)objcopy --redefine-syms=$< $@.original $@
	@rm $@.original
$(LUA51_SHARED:%=$(LUA51)/%.o): $(LUA51)/%.o: lua/stdlib/%.c $(LUA51)/names.h
	@echo "compile $< for Lua 5.1"
	$(Q)$(CC) $(CFLAGS_ALL) $(LUA51_CFLAGS) -c -o $@ $<
$(OUT)/lua51.a: $(patsubst %,$(LUA51)/%.o,$(LUA51_FILES) $(LUA51_JSON_FILES) $(LUA51_SHARED))
	@rm -f $@
	@ar qcsD $@ $^

$(call obj,$(call find,lua/eval)): $(LUA51)/names.h
$(call obj,$(call find,lua/eval)): EXTRA = $(LUA51_CFLAGS)

# --- for the web ---

WEB_LUA51 := $(WEB)/obj/lua51
WEB_EVAL_OBJ := $(patsubst %.c,$(WEB)/obj/%.o,$(call find,lua/eval))
WEB_LUA51_OBJ := $(patsubst %,$(WEB_LUA51)/%.o,$(LUA51_FILES) $(LUA51_JSON_FILES) $(LUA51_SHARED))
$(WEB_EVAL_OBJ) $(WEB_LUA51_OBJ): $(LUA51)/names.h
$(WEB_EVAL_OBJ) $(WEB_LUA51_OBJ): WEB_LUA_FLAGS = -I$(WEB_SOURCE)/lua51/src -include $(LUA51)/names.h -include lua/eval/portable.h

define compile_lua51_for_web
@mkdir -p $(@D)
@echo "compile $< for the web"
$(Q)$(WEB_CC) $(WEB_FLAGS) $(addprefix -D,$(HOOKS_$*)) -c -o $@ $<
endef
$(LUA51_FILES:%=$(WEB_LUA51)/%.o): $(WEB_LUA51)/%.o: $(WEB_SOURCE)/lua51/src/%.c
	$(compile_lua51_for_web)
$(LUA51_JSON_FILES:%=$(WEB_LUA51)/%.o): $(WEB_LUA51)/%.o: $(WEB_SOURCE)/lua-cjson/%.c
	$(compile_lua51_for_web)
$(LUA51_SHARED:%=$(WEB_LUA51)/%.o): $(WEB_LUA51)/%.o: lua/stdlib/%.c
	$(compile_lua51_for_web)
$(WEB)/module.js: $(WEB_LUA51_OBJ)
