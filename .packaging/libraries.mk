# libraries.mk -- libraries that are compiled from their sources; included by the Makefile.
#
# FROM_SOURCE names them. By default they are those that few systems package, if this one lacks them. .packaging/sources.sh
# fetches the sources. The web build and the static builds use the same rules.
SOURCE := build/source
LIBRARIES := lua lua51 cjson lzf xxhash zstd uv utf8proc# lua is Lua 5.4; lua51 is Lua 5.1 with lua-cjson

# A package that is older than its minimum version counts as lacking.
MINIMUMS := $(shell sed -n 's/^[a-z].* library:\([^ ]*>=[^ ]*\).*/\1/p' .packaging/dependencies.txt)
with_minimum = $(foreach name,$(1),'$(subst >=, >= ,$(or $(filter $(name)>=%,$(MINIMUMS)),$(name)))')
lacks_package = $(shell pkg-config --exists $(call with_minimum,$(1)) 2>/dev/null || echo yes)
lacks_files = $(filter-out $(wildcard $(1)),$(1))
# These have a use only in the form that Debian packages: static libraries, whose symbols objcopy renames (below, and
# lua/eval/eval.mk), and sources (sim/rdb/lzf.c).
SYSTEM_LUA := $(shell pkg-config --variable=libdir $(LUA_PKG) 2>/dev/null)/lib$(LUA_PKG).a
SYSTEM_LUA51 := $(shell pkg-config --variable=libdir lua5.1 2>/dev/null)/liblua5.1
SYSTEM_LZF := /usr/src/liblzf
ifeq ($(origin FROM_SOURCE),undefined)
FROM_SOURCE := $(if $(call lacks_files,$(SYSTEM_LUA51).a $(SYSTEM_LUA51)-cjson.a),lua51) \
  $(if $(call lacks_files,$(SYSTEM_LZF)/lzf_c.c),lzf) \
  $(if $(call lacks_package,libcjson),cjson) $(if $(call lacks_package,libxxhash),xxhash) \
  $(if $(call lacks_package,libutf8proc),utf8proc)
LACKS_LUAC := $(shell command -v $(or $(LUAC),luac5.4) >/dev/null || echo yes)
FROM_SOURCE += $(if $(call lacks_files,$(SYSTEM_LUA))$(filter Darwin,$(SYSTEM))$(LACKS_LUAC),lua)
endif
ifneq ($(filter-out all $(LIBRARIES),$(FROM_SOURCE)),)
$(error FROM_SOURCE=$(FROM_SOURCE) is unknown; allowed: all, or some of $(LIBRARIES))
endif
COMPILED := $(if $(filter all,$(FROM_SOURCE)),$(LIBRARIES),$(filter $(FROM_SOURCE),$(LIBRARIES)))
compiled = $(filter $(1),$(COMPILED))

# For each library, below $(SOURCE): the folder of its headers, and its files as patterns for the shell; then its flags.
# Our own files include all of lzf and xxhash, and lua/eval/eval.mk compiles lua51.
INCLUDE_lua := lua/src
FILES_lua := lua/src/l[!u]*.c lua/src/lundump.c lua/src/lutf8lib.c
FLAGS_lua := -DLUA_COMPAT_5_3# as in Lua's own Makefile
FLAGS_lua += -I. -include lua/host/lua_pow.h
INCLUDE_cjson := .
FILES_cjson := cjson/cJSON.c
INCLUDE_lzf := lzf
INCLUDE_xxhash := xxhash
INCLUDE_zstd := zstd/lib
FILES_zstd := zstd/lib/common/*.c zstd/lib/compress/*.c zstd/lib/decompress/*.c
FLAGS_zstd := -DZSTD_DISABLE_ASM -DDYNAMIC_BMI2=0
INCLUDE_utf8proc := utf8proc
FILES_utf8proc := utf8proc/utf8proc.c
INCLUDE_uv := uv/include
UV_Linux := linux procfs-exepath random-getrandom random-sysctl-linux
UV_Darwin := bsd-ifaddrs darwin darwin-proctitle fsevents kqueue random-getentropy
FILES_uv := uv/src/*.c $(patsubst %,uv/src/unix/%.c,async core dl fs getaddrinfo getnameinfo loop loop-watcher pipe poll \
  process proctitle random-devurandom signal stream tcp thread tty udp $(UV_$(SYSTEM)))
FLAGS_uv := -I$(SOURCE)/uv/src -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -D_DARWIN_UNLIMITED_SELECT=1

# Each takes a list of libraries; the last two also the folder of a build.
source_includes = $(foreach name,$(1),$(addprefix -isystem $(SOURCE)/,$(INCLUDE_$(name))))
source_archives = $(foreach name,$(1),$(if $(FILES_$(name)),$(2)/libraries/$(name).a))
source_stamp = $(2)/libraries/$(subst $() ,+,$(strip $(1))).stamp

# $(call source_rules,LIBRARIES,BUILD,COMPILE,AR): the last two are names of variables.
# The stamp says that the sources are there; it is renewed if they were deleted.
.PHONY: missing-sources
define source_rules
$(call source_stamp,$(1),$(2)): .packaging/sources.txt $(if $(call lacks_files,$(1:%=$(SOURCE)/%)),missing-sources)
	@.packaging/sources.sh $(1) $(if $(filter lua51,$(1)),lua-cjson)
	@mkdir -p $$(@D)
	@rm -f $$(@D)/*.stamp
	@touch $$@
$(2)/libraries/lua.a: lua/host/lua_pow.h
$(2)/libraries/%.a: $(call source_stamp,$(1),$(2))
	@echo "compile the library $$* into $$@"
	@rm -rf $$@ $$(@D)/$$* && mkdir $$(@D)/$$*
	$$(Q)for file in $$(addprefix $(SOURCE)/,$$(FILES_$$*)); do \
	  $$($(3)) $$(call source_includes,$$*) $$(FLAGS_$$*) -c -o $$(@D)/$$*/"$$$${file##*/}.o" "$$$$file" || exit 1; done
	$$(Q)$$($(4)) rcs $$@ $$(@D)/$$*/*.o
endef

# --- the native build ---

SOURCE_STAMP := $(if $(COMPILED),$(call source_stamp,$(COMPILED),$(OUT)))
SOURCE_LIBS := $(call source_archives,$(COMPILED),$(OUT))
LIBRARY_LANGUAGE := -std=gnu17# the libraries were written before C23
# LUA_USE_POSIX: errors in Lua do not save the signal mask.
COMPILE_LIBRARY = $(CC) $(LIBRARY_LANGUAGE) -O2 -w -ffp-contract=off -DLUA_USE_POSIX $(CFLAGS)

ifneq ($(COMPILED),)
$(eval $(call source_rules,$(COMPILED),$(OUT),COMPILE_LIBRARY,AR))
# The two versions of Lua have headers of the same names, so each file chooses one.
CFLAGS_ALL += $(call source_includes,$(filter-out lua,$(COMPILED)))
endif
LZF_CFLAGS := $(if $(call compiled,lzf),$(call source_includes,lzf),-isystem $(SYSTEM_LZF))
ifneq ($(call compiled,cjson),)
CJSON_PKG :=
endif
ifneq ($(call compiled,zstd),)
ZSTD_PKG :=
endif
ifneq ($(call compiled,utf8proc),)
UTF8_PKG :=
endif
ifneq ($(call compiled,uv),)
UV_PKG :=
SOURCE_SYSTEM_LIBS := -pthread $(if $(filter Linux,$(SYSTEM)),-ldl)
endif

ifneq ($(call compiled,lua),)
LUA_PKG :=
LUA_CFLAGS += $(call source_includes,lua)
# Lua's compiler runs during the build, so a cross build gives HOST_CC, the C compiler for this machine.
HOST_CC ?= $(CC)
LUAC := $(OUT)/libraries/luac
$(OUT)/gen/api.inc build/web/gen/api.inc: $(LUAC)
$(LUAC): $(SOURCE_STAMP)
	@echo "compile $@"
	$(Q)$(HOST_CC) $(LIBRARY_LANGUAGE) -w -DLUA_USE_POSIX -o $@ $(SOURCE)/lua/src/luac.c $(addprefix $(SOURCE)/,$(FILES_lua)) -lm
else
# The same redirection as in lua/host/lua_pow.h.
SOURCE_LIBS += $(OUT)/lua54.a
$(OUT)/lua54.a: $(SYSTEM_LUA)
	@mkdir -p $(@D)
	$(Q)objcopy --redefine-sym pow=elementary_pow $< $@
endif
