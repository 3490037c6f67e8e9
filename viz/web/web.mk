# web.mk -- the view as a page for browsers; included by the Makefile. `make web` builds it.
#
# All of it goes to build/web: the module (our C, Lua, cJSON and utf8proc as WebAssembly), fonts as subsets, and
# player.js and player.css, which `slotscope page` puts into a page and `slotscope site` beside many, and the
# rendered manual.
WEB := build/web
WEB_LIBRARIES := lua lua51 cjson lzf xxhash utf8proc# compiled from their sources (.packaging/libraries.mk)
WEB_STAMP := $(call source_stamp,$(WEB_LIBRARIES),$(WEB))
# The Clang of Debian's Emscripten lacks C23. It compiles only the libraries, because Lua's setjmp must match its runtime.
WEB_LIBRARY_CC = clang $(WEB_TARGET) $(LIBRARY_LANGUAGE)
WEB_CC := $(CLANG) -mcpu=mvp# Emscripten's linker does not know the features that a newer Clang turns on
WEB_AR := emar
# Asked once, and only when something is compiled for the web.
WEB_TARGET = $(eval WEB_TARGET := $$(shell emcc --cflags 2>/dev/null))$(WEB_TARGET)
WEB_LUA_FLAGS = $(call source_includes,lua)
# The page's code is compiled for size, which decides how soon it opens.
WEB_COMMON = -Os -DNDEBUG -ffp-contract=off $(POSIX) -w
WEB_FLAGS = $(WEB_TARGET) $(WEB_COMMON) $(LANGUAGE) -I$(WEB)/gen -Ibuild/gen $(WEB_LUA_FLAGS) \
  $(call source_includes,$(filter-out lua,$(WEB_LIBRARIES))) -MMD -MP
WEB_COMPILE_LIBRARY = $(WEB_LIBRARY_CC) $(WEB_COMMON)
# SMALLEST=1 runs wasm-opt and zopfli, which take two minutes on one core and save 7% of the download.
SMALLEST ?= $(IS_FULL)
SIZE_STAMP := $(WEB)/size-$(if $(SMALLEST),smallest,default).stamp
# What the player calls of the runtime; our own functions are exported where they stand.
WEB_LINK := $(if $(SMALLEST),-O2 -s BINARYEN_EXTRA_PASSES=-Oz,-O1) -s ALLOW_MEMORY_GROWTH=1 -s TOTAL_STACK=4194304 -s MODULARIZE=1 \
  -s EXPORT_NAME=createSlotscope -s ENVIRONMENT=web,node -s NODEJS_CATCH_EXIT=0 -s NODEJS_CATCH_REJECTION=0 \
  -s EXPORTED_FUNCTIONS=_malloc,_free -s EXPORTED_RUNTIME_METHODS=UTF8ToString,stringToUTF8,lengthBytesUTF8
WEB_OS := child.c files.c interrupt.c output.c place.c progress.c report.c run_progress.c
# A page has no command line, start screen or child processes.
WEB_APP_OMITTED := $(patsubst %,viz/app/%.c,course_entry options reload progress_file work_folder) \
  viz/screens/start/% viz/screens/drill/control/repair.c
WEB_SRC := $(SIM_SRC) $(filter-out viz/screens/start/% viz/course/case_fold.c,$(VIZ_SRC)) $(filter-out %.a,$(LUA_SRC)) \
  $(call under,viz/web) viz/app/render_shots.c $(addprefix viz/os/,$(WEB_OS)) $(TEXT_SRC) \
  $(filter-out $(WEB_APP_OMITTED),$(APP_LOGIC_SRC))
WEB_OBJ := $(call objects,$(WEB_SRC),$(WEB)/obj)
NOTICES := LICENSE docs/notices/program.txt docs/notices/player.txt
PLAYER := viz/web/player
PLAYER_SRC := $(sort $(wildcard $(PLAYER)/*.ts $(PLAYER)/*.css $(PLAYER)/*.json $(PLAYER)/*.mjs tests/e2e/web/*.ts))
WEB_PLAYER := $(WEB)/manual/pages.json# the file that is built last

.PHONY: web
web: packages
	@.packaging/packages.sh web
	@$(MAKE) $(SUB) $(WEB_PLAYER)

$(WEB)/obj/%.o: %.c $(WEB_STAMP)
	@mkdir -p $(@D)
	@echo "compile $< for the web$(progress)"
	$(Q)$(WEB_CC) $(WEB_FLAGS) -c -o $@ $<
$(UNITS:%=$(WEB)/obj/%.o): $(WEB)/obj/%.o: $(WEB_STAMP)
	@mkdir -p $(@D)
	@echo "compile $(words $(FILES_$*)) files of $(*D) for the web$(progress)"
	$(Q).packaging/compile_unit.sh $@ "$(FILES_$*)" emcc $(WEB_CC) $(WEB_FLAGS)
# The page has Lua's pow already, so the view does without that of the C library and its tables.
$(WEB)/obj/viz/%.o: WEB_FLAGS += -Dpow=elementary_pow
# These do not run for each event of a simulation, so their size matters even more than their speed.
WEB_COLD := viz lua $(addprefix sim/,analysis twin config rdb server/admin server/acl world/faults trace/narration)
$(foreach folder,$(WEB_COLD),$(WEB)/obj/$(folder)/%.o): WEB_FLAGS += -Oz
$(WEB)/obj/lua/host/api.o: $(WEB)/gen/api.inc

$(eval $(call source_rules,$(WEB_LIBRARIES),$(WEB),WEB_COMPILE_LIBRARY,WEB_AR))

# Debian's emcc looks for the modules of Debian's node, also when another node is installed.
$(WEB)/module.js: $(WEB_OBJ) $(call source_archives,$(WEB_LIBRARIES),$(WEB)) $(SIZE_STAMP)
	@echo "link $@"
	$(Q)NODE_PATH=/usr/share/nodejs emcc $(WEB_LINK) -o $@ $(filter-out $(SIZE_STAMP),$^)
$(SIZE_STAMP):
	@mkdir -p $(@D)
	@rm -f $(@D)/size-*.stamp
	@touch $@

$(WEB)/player.js: $(WEB)/module.js $(PLAYER_SRC) $(WEB)/fonts.css $(NOTICES)
	@echo "bundle $@"
	$(Q)mkdir -p $(WEB)/player && rm -f $(WEB)/player/*.ts && cp -p $(PLAYER_SRC) $(PLAYER)/.npmrc $(WEB)/player/
	$(Q)cd $(WEB)/player && { [ node_modules/.package-lock.json -nt package-lock.json ] || npm ci --silent --no-audit --no-fund; } && SMALLEST=$(SMALLEST) node build.mjs .. $(addprefix ../../../,$(NOTICES))

# Without its "/.", the folder docs would be the target of that name, which rewrites the manual.
$(WEB_PLAYER): $(WEB)/player.js $(wildcard docs/. docs/* docs/*/* docs/*/*/*.md scenarios/* scenarios/assignment/*)
	@echo "render $@"
	$(Q)rm -rf $(@D) && node $(WEB)/player/site.mjs $(@D)

$(WEB)/fonts.css: viz/web/fonts.sh
	@mkdir -p $(@D)
	@viz/web/fonts.sh $@

-include $(shell find $(WEB)/obj -name '*.parts' -prune -o -name '*.d' -print 2>/dev/null)

# The player's types and lints, and the content of every trace in Node.js beside that of the native program.
.PHONY: test-player
test-player: site
	@$(MAKE) $(SUB) programs
	@cd $(WEB)/player && npx tsc && npx biome ci --colors=off --max-diagnostics=10
	@$(WEB)/player/node_modules/.bin/tsc --noEmit --allowJs --checkJs --strict --target esnext $(sort $(shell find tests -name '*.d.ts' -o -name '*.js'))
	@node $(WEB)/player/same_traces.mjs $(OUT) $(or $(N),3)

# Also pages in Chromium. One test limits the size of a first visit, so the player is that of a release.
.PHONY: test-web
test-web test-browsers bench-web: export SMALLEST := 1
test-web: test-player
	@.packaging/packages.sh browser
	@tests/e2e/web/browser.sh $(OUT)

# A first visit of the site in Chromium, Firefox and WebKit.
.PHONY: test-browsers
test-browsers: site
	@.packaging/packages.sh browser drivers
	@PATH="$(CURDIR)/build/geckodriver/bin:$$PATH" xvfb-run -a -s '-screen 0 1440x900x24' node $(WEB)/player/engines.mjs $(OUT)

# One make builds both, so that the program is compiled while the player's last steps use only one core.
.PHONY: site
site: packages
	@.packaging/packages.sh web
	@$(MAKE) $(SUB) $(WEB_PLAYER) $(OUT)/slotscope
	@rm -rf build/site
	@$(OUT)/slotscope site scenarios/course.txt -o build/site

# What a first visit of the site costs, and how fast pages open and draw, beside the window's frames.
.PHONY: bench-web
bench-web: site
	@.packaging/packages.sh browser
	@$(MAKE) $(SUB) $(OUT)/bench_frame
	@node $(WEB)/player/opening.mjs build/site
	@$(OUT)/slotscope page 9 -o $(WEB)/nine.html >/dev/null
	@$(OUT)/slotscope page big-300 -o $(WEB)/big.html >/dev/null
	@node $(WEB)/player/frames.mjs "$(WEB)/nine.html#t=20" "$(WEB)/big.html#t=20"
	@$(OUT)/bench_frame 12 300
