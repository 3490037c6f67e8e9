# api.mk -- embeds the modules of lua/api in lua/host/api.c; included by the Makefile.
#
# Native programs get bytecode, which loads faster. The browser gets minified source, which compresses to half the size.
LUAC ?= luac5.4
API_SRC := $(sort $(filter-out %.d.lua,$(wildcard lua/api/*.lua lua/api/*/*.lua)))

# One initializer for each module: its name for require(), its chunk name, its bytes and their number.
# The argument is a command that converts $$file to $$chunk.
define embed_api
@mkdir -p $(@D)/api
@echo "compile lua/api to $@"
@set -e; for file in $(API_SRC); do \
  name=$$(echo $$file | sed 's|^lua/api/||; s|\.lua$$||; s|/|.|g'); chunk=$(@D)/api/$$name; \
  $(1); \
  printf '{"%s", "@%s", (const unsigned char[]){\n\043embed "api/%s"\n}, %d},\n' $$name $$file $$name $$(wc -c < $$chunk); \
done > $@.new
@rm -f $@.luac; mv $@.new $@
endef

$(OUT)/gen/api.inc build/web/gen/api.inc: $(API_SRC) $(sort $(dir $(API_SRC))) lua/api/api.mk
$(OUT)/gen/api.inc:
	$(call embed_api,$(LUAC) -o $$chunk $$file)
$(OBJ)/lua/host/api.o: $(OUT)/gen/api.inc
$(OBJ)/lua/host/api.o: EXTRA = $(LUA_CFLAGS) -I$(OUT)/gen

# The minified source must compile to the same bytecode, which includes the line numbers.
build/web/gen/api.inc: $(OUT)/minify_lua
	$(call embed_api,$(OUT)/minify_lua < $$file > $$chunk; \
	  $(LUAC) -o $@.luac - < $$file; $(LUAC) -o - - < $$chunk | cmp - $@.luac >&2)
$(OUT)/minify_lua: $(call obj,.packaging/minify_lua.c $(call under,lua/syntax sim/base)) | $(SOURCE_LIBS)
	$(call link,$(CJSON_PKG))
