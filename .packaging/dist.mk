# dist.mk -- the files of a release, and builds for other systems (docs/howto/release.md); included by the Makefile.
#
# zig is a C compiler that brings the C libraries of Linux (musl) and macOS with it.
CONDA_ZIG := build/zig/bin/zig
ZIG ?= $(CONDA_ZIG)
.PHONY: zig-packages
zig-packages: packages $(filter $(CONDA_ZIG),$(ZIG))
	@.packaging/packages.sh zig
$(CONDA_ZIG):
	@.packaging/servers.sh zig=0.15.2 $(CURDIR)/build/zig ZIG

# $(call zig_cc,TARGET); without optimisation, zig would turn its sanitizer on.
zig_cc = $(ZIG) cc -target $(1) -fno-sanitize=undefined
# $(call zig_cache,FOLDER): there zig keeps the C library that it compiles, and a copy of each object.
zig_cache = ZIG_GLOBAL_CACHE_DIR="$(CURDIR)/$(1)/cache" ZIG_LOCAL_CACHE_DIR="$(CURDIR)/$(1)/cache"
# $(call cross,TARGET,SYSTEM,FOLDER): arguments for make.
cross = $(SUB) CC="$(call zig_cc,$(1))" AR="$(ZIG) ar" HOST_CC="$(CC)" SYSTEM=$(2) OUT=$(3) MODE=release OPTIMIZE=full LTO= \
  FROM_SOURCE=all $(call zig_cache,$(3))

# --- one static program for Linux ---

STATIC := build/static
STATIC_TARGET = $(shell uname -m)-linux-musl
.PHONY: static
static: zig-packages
	@.packaging/sources.sh uv
	@mkdir -p $(STATIC)
	@.packaging/static_notices.sh "$(ZIG)" $(STATIC)/notices.txt
	@$(MAKE) $(call cross,$(STATIC_TARGET),Linux,$(STATIC)) RUNTIME_NOTICES=$(STATIC)/notices.txt $(STATIC)/slotscope

.PHONY: dist
dist: export OPTIMIZE := full
dist: zig-packages
	@$(MAKE) --no-print-directory site
	@$(MAKE) $(SUB) programs
	@$(MAKE) --no-print-directory npm-package
	@$(MAKE) --no-print-directory deb
	@$(MAKE) --no-print-directory static
	@.packaging/dist.sh $(OUT) $(STATIC) build/dist

# The archive in an empty root, and its traces beside those of the ordinary build.
.PHONY: test-dist
test-dist: dist
	$(Q)$(call zig_cache,$(STATIC)) $(call zig_cc,$(STATIC_TARGET)) -O2 -g1 $(LANGUAGE) $(POSIX) \
	  -o $(STATIC)/client tests/dist/client.c
	@tests/dist/empty_root.sh $(OUT) build/dist $(STATIC)/client

.PHONY: test-install
test-install: deb
	@.packaging/packages.sh lintian
	@tests/dist/installed.sh $(OUT)/slotscope_$$(.packaging/version.sh)_$$(dpkg --print-architecture).deb "$(ROOT)"

.PHONY: test-desktop
test-desktop:
	@.packaging/packages.sh screens
	@$(MAKE) $(SUB) programs
	@tests/dist/windows.sh $(OUT)

# --- macOS: compiled here, not run ---

MACOS := build/macos
.PHONY: cross-macos
cross-macos: zig-packages $(MACOS)/libiconv.tbd
	@$(MAKE) $(call cross,aarch64-macos,Darwin,$(MACOS)) LDFLAGS=-L$(MACOS) $(MACOS)/slotscope
	@echo "slotscope: $(MACOS)/slotscope is linked for macOS on arm64"
	@$(MAKE) --no-print-directory $(MACOS)/include
	@$(MAKE) $(call cross,aarch64-macos,Darwin,$(MACOS)) view-objects \
	  VIEW_CFLAGS="-isystem $(MACOS)/include -isystem $(MACOS)/include/SDL2 $(VIEW_CFLAGS)"
	@echo "slotscope: the sources of the window compile for macOS on arm64"

.PHONY: view-objects
view-objects: $(call obj,$(VIZ_SRC) $(APP_SRC) $(SDL_SRC))
	@:

# zig describes only libSystem to its linker. This describes what we call of the system's libiconv.
$(MACOS)/libiconv.tbd:
	@mkdir -p $(@D)
	@printf '%s\n' '--- !tapi-tbd' 'tbd-version: 4' 'targets: [ arm64-macos ]' "install-name: '/usr/lib/libiconv.2.dylib'" \
	  'current-version: 7' 'compatibility-version: 7' 'exports:' '  - targets: [ arm64-macos ]' \
	  '    symbols: [ _iconv, _iconv_close, _iconv_open ]' '...' > $@

# The window is compiled with this system's headers of its libraries. These two folders lie among the headers of the
# C library, which must stay hidden, and SDL's configuration describes Linux.
$(MACOS)/include:
	@rm -rf $@.new && mkdir -p $@.new
	@cp -RL "$$(pkg-config --variable=includedir sdl2)/SDL2" "$$(pkg-config --variable=includedir fontconfig)/fontconfig" $@.new/
	@{ echo '#include "SDL_platform.h"'; \
	  printf '#define %s 1\n' STDC_HEADERS $(patsubst %,HAVE_%_H,STDINT STDIO STRING MATH); } > $@.new/SDL2/SDL_config.h
	@mv $@.new $@
