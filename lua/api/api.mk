# api.mk -- compiles the modules of lua/api to bytecode for lua/host/api.c; included by the Makefile.
#
# The browser build uses the same bytecode. Lua 5.4 writes sizes as varints, so the format depends only on the byte
# order and on the sizes of an instruction, an integer and a float; lua_load() checks all four.
LUAC ?= luac5.4
API_SRC := $(sort $(filter-out %.d.lua,$(wildcard lua/api/*.lua lua/api/*/*.lua)))

# One initializer for each module: its name for require(), its bytes and their number.
$(OUT)/gen/api.inc: $(API_SRC) $(sort $(dir $(API_SRC)))
	@mkdir -p $(@D)
	@echo "compile lua/api"
	@set -e; for file in $(API_SRC); do \
	  $(LUAC) -o $@.luac $$file; \
	  echo "{\"$$(echo $$file | sed 's|^lua/api/||; s|\.lua$$||; s|/|.|g')\","; \
	  od -An -v -to1 $@.luac | sed 's/ /\\/g; s/.*/"&"/'; \
	  echo ", $$(wc -c < $@.luac)},"; \
	done > $@.new
	@rm $@.luac; mv $@.new $@
$(OUT)/obj/lua/host/api.o: $(OUT)/gen/api.inc
$(OUT)/obj/lua/host/api.o: EXTRA = $(LUA_CFLAGS) -I$(OUT)/gen -Wno-overlength-strings
