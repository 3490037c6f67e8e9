# node.mk -- the npm package: the command line program for Node.js (host.h); included by the Makefile.
#
# It shares the objects of the web build, and compiles only what a page lacks.
NPM := build/node
NPM_VERSION = $(shell .packaging/version.sh).0
NPM_REPLACED := $(addprefix viz/os/,address_space.c capture.c child.c cores.c ffmpeg.c file_lock.c interrupt.c launch.c \
  matroska.c page_file.c pool.c process_tree.c spill_file.c) viz/cli/view.c sim/gateway/free_ports.c
# A page has no zstd, so the unit that compresses traces is compiled again.
NPM_COMPRESS := $(or $(UNIT_OF_sim/base/compress.c),sim/base/compress)
NPM_SRC := $(filter-out $(NPM_REPLACED),$(CLI_SRC) $(OS_SRC) $(ASSIGNMENT_SRC) $(GATEWAY_SRC)) $(call under,viz/node) \
  viz/course/case_fold.c viz/web/no_spill.c $(or $(FILES_$(NPM_COMPRESS)),sim/base/compress.c)
NPM_OBJ := $(NPM_SRC:%.c=$(NPM)/obj/%.o)
NPM_SHARED := $(call lua51_objects,$(WEB)) \
  $(filter-out $(addprefix $(WEB)/obj/,viz/web/% viz/app/% viz/os/% $(CONTROL_FOLDERS:%=%/%) $(NPM_COMPRESS).o),$(WEB_OBJ))
NPM_LIBRARIES := $(call source_archives,$(WEB_LIBRARIES),$(WEB)) $(call source_archives,zstd,$(NPM))
NPM_HOST := $(WEB)/player/host# beside the player, whose esbuild, TypeScript and Biome it uses

.PHONY: npm-package
npm-package: packages
	@.packaging/packages.sh web
	@$(MAKE) $(SUB) $(NPM)/slotscope-$(NPM_VERSION).tgz

NODE_COMPILE_LIBRARY = $(WEB_COMPILE_LIBRARY) -O2
$(eval $(call source_rules,zstd,$(NPM),NODE_COMPILE_LIBRARY,WEB_AR))
$(NPM)/obj/%.o: %.c $(WEB_STAMP) $(call source_stamp,zstd,$(NPM))
	@mkdir -p $(@D)
	@echo "compile $< for Node.js$(progress)"
	$(Q)$(WEB_CC) $(WEB_FLAGS) -DSLOTSCOPE_NPM -Iviz/node/include $(call source_includes,zstd) -c -o $@ $<
$(NPM)/obj/viz/os/program.o: build/gen/commit.inc

# The host provides the functions that host.h declares, so only those may stay undefined.
# Clang gives main the name __main_argc_argv, which Emscripten does not know.
$(NPM)/runtime.js: $(NPM_OBJ) $(NPM_SHARED) $(NPM_LIBRARIES) viz/node/host.h
	@echo "link $@"
	$(Q)rm -f $(NPM)/shared.a && $(WEB_AR) qcs $(NPM)/shared.a $(NPM_SHARED)
	$(Q)grep -oE 'js_[a-z_]+\(' viz/node/host.h | sed 's/\(.*\)(/LibraryManager.library.\1 = function() { abort(); };/' >$(NPM)/imports.js
	$(Q)NODE_PATH=/usr/share/nodejs emcc -O1 -s ASSERTIONS=0 -s ALLOW_MEMORY_GROWTH=1 -s TOTAL_STACK=4194304 -s MODULARIZE=1 \
	  -s ENVIRONMENT=node -s FILESYSTEM=0 -s WASM_BIGINT -s INVOKE_RUN=0 -s WASM_ASYNC_COMPILATION=0 -s NODEJS_CATCH_EXIT=0 \
	  -s NODEJS_CATCH_REJECTION=0 -s EXPORTED_FUNCTIONS=_malloc,_free,_sbrk,_fflush --js-library $(NPM)/imports.js \
	  -Wl,--export=__main_argc_argv -o $@ $(NPM_OBJ) $(NPM)/shared.a $(NPM_LIBRARIES)

$(NPM)/slotscope.cjs: $(wildcard viz/node/host/*) | $(WEB)/player.js
	@echo "bundle $@"
	$(Q)rm -rf $(NPM_HOST) && mkdir -p $(@D) && cp -Rp viz/node/host $(NPM_HOST)
	$(Q)$(WEB)/player/node_modules/.bin/esbuild $(NPM_HOST)/main.ts --bundle --platform=node --target=node26 --log-level=warning \
	  '--banner:js=#!/usr/bin/env node' --outfile=$@

$(NPM)/slotscope-%.tgz: $(NPM)/runtime.js $(NPM)/slotscope.cjs $(WEB_PLAYER) .packaging/npm.sh
	@.packaging/npm.sh $(NPM) $*

NPM_JOBS = tests/npm/jobs.py $(NPM)/slotscope-$(NPM_VERSION).tgz --native $(OUT)/slotscope
.PHONY: test-npm test-wine
test-npm test-wine: export SMALLEST := 1
test-npm: npm-package
	@$(MAKE) $(SUB) programs $(OUT)/e2e-helper
	@cd $(WEB)/player && npx tsc -p host && npx biome ci --colors=off --max-diagnostics=10 host
	@$(NPM_JOBS)
	@$(if $(THOROUGH),tests/npm/suites.sh $(OUT) $(NPM))

test-wine: npm-package build/windows/node.exe
	@.packaging/packages.sh wine
	@$(MAKE) $(SUB) programs
	@xvfb-run -a tests/npm/wine.sh $(NPM_JOBS) --wine build/windows
# This takes the newest Node.js for Windows that the channel has, which can be older than the package requires.
build/windows/node.exe:
	CONDA_OVERRIDE_WIN=10 micromamba create --quiet --yes --prefix $(CURDIR)/$(@D) --platform win-64 --channel conda-forge nodejs python=3.12

-include $(shell find $(NPM)/obj -name '*.d' 2>/dev/null)
