# eval.mk -- Lua 5.1 and lua-cjson for EVAL, in one program with the Lua 5.4 of scenarios; included by the Makefile.
#
# Two things are changed in them, both by renaming symbols:
#   1. Both versions of Lua define the same names, so those of 5.1 get the prefix lua51_.
#   2. Some calls go to other functions (HOOKS_*, and lua/eval/hooks.h).
# Where the system has both as static libraries, objcopy renames their symbols. Elsewhere, and for the web, their sources
# are compiled with a macro for each name (.packaging/libraries.mk).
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
HOOKS_lvm := $(call hook,luaC_step luaD_call luaH_set luaO_str2d luaS_newlstr luaZ_openspace sprintf strcoll) \
  $(call elementary,pow) __sprintf_chk=hook_sprintf_chk

# The objects of a build in this folder.
lua51_objects = $(patsubst %,$(1)/obj/lua51/%.o,$(LUA51_FILES) $(LUA51_JSON_FILES) $(LUA51_SHARED))
# From a list of names to a header that renames them, unless they have a hook.
LUA51_DEFINE := awk '{ print "\#ifndef " $$1 "\n\#define " $$1 " lua51_" $$1 "\n\#endif" }'

# --- from the sources ---

lua51_source_flags = -isystem $(SOURCE)/lua51/src -include lua/eval/portable.h -include $(1)/obj/lua51/source_names.h
# The names that Lua's headers declare, without three that are macros. luaL_openlib and lua_ident are not declared so.
LUA51_DECLARED := sed -nE 's/^LUA[A-Z]*_(API|FUNC|DATA).*[ *(](lua[A-Z]?[a-z]*_[A-Za-z0-9_]+)\)?[[:blank:]]*[([;].*/\2/p' \
  $(SOURCE)/lua51/src/*.h | grep -vE '^(luaI_openlib|luaL_[gs]etn)$$'; printf '%s\n' luaL_openlib lua_ident
# From lines OLD=NEW to macros. Lua's headers declare their own functions afterwards; those of the C library came before.
LUA51_REDIRECT := awk -F= '/^[a-z]/ { if (!/^lua/) print "extern __typeof__(" $$1 ") " $$2 ";\n\#undef " $$1; \
  print "\#define " $$1 " " $$2 }'
lua51_source = $(SOURCE)/$(if $(filter $(1),$(LUA51_JSON_FILES)),lua-cjson,lua51/src)/$(1).c

# $(call lua51_source_rules,BUILD,STAMP,COMPILE): the last is the name of a variable.
define lua51_source_rules
$(1)/obj/lua51/source_names.h: $(2) lua/eval/eval.mk
	@mkdir -p $$(@D)
	$$(Q){ $$(LUA51_DECLARED) $(LUA51_SHARED_NAMES); } | $$(LUA51_DEFINE) > $$@
$(patsubst %,$(1)/obj/lua51/%.o,$(LUA51_FILES) $(LUA51_JSON_FILES)): $(1)/obj/lua51/%.o: $(1)/obj/lua51/source_names.h lua/eval/portable.h
	@echo "compile $$(call lua51_source,$$*) into $(1)"
	$$(Q)printf '%s\n' $$(HOOKS_$$*) | $$(LUA51_REDIRECT) > $$@.h
	$$(Q)$$($(3)) -include lua/eval/portable.h -include $$@.h $(call lua51_source_flags,$(1)) -c -o $$@ $$(call lua51_source,$$*)
endef

# --- native ---

LUA51 := $(OUT)/obj/lua51
ifneq ($(call compiled,lua51),)
LUA51_NAMES := $(LUA51)/source_names.h
LUA51_CFLAGS = $(call lua51_source_flags,$(OUT))
$(eval $(call lua51_source_rules,$(OUT),$(SOURCE_STAMP),COMPILE_LIBRARY))
else
LUA51_NAMES := $(LUA51)/names.h
LUA51_CFLAGS = $(call pkg,lua5.1) -include $(LUA51_NAMES)
$(LUA51)/names.txt: lua/eval/eval.mk
	@mkdir -p $(@D)
	$(Q)nm -gP --defined-only $(SYSTEM_LUA51).a > $@.all
	$(Q){ awk 'NF > 1 { print $$1 }' $@.all; printf '%s\n' $(LUA51_SHARED_NAMES); } | sed 's/.*/& lua51_&/' > $@
$(LUA51_NAMES): $(LUA51)/names.txt
	$(Q)$(LUA51_DEFINE) $< > $@
$(patsubst %,$(LUA51)/%.o,$(LUA51_FILES) $(LUA51_JSON_FILES)): $(LUA51)/%.o: $(LUA51)/names.txt
	$(Q)$(AR) p $(SYSTEM_LUA51)$(if $(filter $*,$(LUA51_JSON_FILES)),-cjson).a $*.o > $@.original
	$(Q)objcopy $(addprefix --redefine-sym ,$(HOOKS_$*)) $@.original
	$(Q)objcopy --redefine-syms=$< $@.original $@
	@rm $@.original
endif

$(LUA51_SHARED:%=$(LUA51)/%.o): $(LUA51)/%.o: lua/stdlib/%.c $(LUA51_NAMES)
	@echo "compile $< for Lua 5.1"
	$(Q)$(CC) $(CFLAGS_ALL) $(LUA51_CFLAGS) -c -o $@ $<
$(OUT)/lua51.a: $(call lua51_objects,$(OUT))
	@rm -f $@
	@$(AR) qcs $@ $^

$(call obj,$(call find,lua/eval)): $(LUA51_NAMES)
$(OBJ)/lua/eval/%.o: EXTRA = $(LUA51_CFLAGS)

# --- for the web ---

$(eval $(call lua51_source_rules,$(WEB),$(WEB_STAMP),WEB_COMPILE_LUA51))
WEB_COMPILE_LUA51 = $(WEB_LIBRARY_CC) $(WEB_COMMON)
WEB_EVAL_OBJ := $(call objects,$(call find,lua/eval),$(WEB)/obj) $(LUA51_SHARED:%=$(WEB)/obj/lua51/%.o)
$(WEB_EVAL_OBJ): $(WEB)/obj/lua51/source_names.h
$(WEB_EVAL_OBJ): WEB_LUA_FLAGS = $(call lua51_source_flags,$(WEB))
$(LUA51_SHARED:%=$(WEB)/obj/lua51/%.o): $(WEB)/obj/lua51/%.o: lua/stdlib/%.c
	@echo "compile $< for Lua 5.1 and the web"
	$(Q)$(WEB_CC) $(WEB_FLAGS) -c -o $@ $<
$(WEB)/module.js: $(call lua51_objects,$(WEB))
