# units.mk -- compiles the files of a folder together, and optimises only the hot ones; included by the Makefile.
#
# Starting the compiler and reading the headers take as long as compiling a file without optimisation. So units.awk groups
# the sources into units, which are compiled as one file each. It runs after every change, so a new file needs no entry.
# hot.txt lists the files in which runs spend their time (docs/internals/hacking.md); only these get -O2.
# OPTIMIZE=full uses neither the units nor the list.
HOT_LIST := .packaging/hot.txt
HOT_SRC := $(shell cat $(HOT_LIST))
UNITS_FILE := $(OUT)/gen/units.mk
UNITS_COPY := $(OUT)/gen/units.txt# rewritten only when the units change, so that the libraries can depend on it
# Some programs link these files, and others their neighbours, so they get units of their own.
APART_SRC := $(filter-out $(APP_LOGIC_SRC),$(APP_SRC)) $(filter tests/viz/test_%,$(SOURCES))
# Each program takes only a few files of these folders.
UNIT_SOURCES := $(filter-out tests/support/% tests/fuzz/% tests/bench/%,$(SOURCES))

# A folder becomes newer when a file is added or removed.
$(UNITS_FILE): $(SOURCES) $(sort $(dir $(SOURCES))) $(HEADERS) $(HOT_LIST) .packaging/units.awk .packaging/units.mk
	@mkdir -p $(@D)
	@awk -f .packaging/units.awk -v hot=$(HOT_LIST) -v apart='$(APART_SRC)' $(UNIT_SOURCES) > $@.$$$$ && mv $@.$$$$ $@
	@cmp -s $@ $(UNITS_COPY) || cat $@ > $(UNITS_COPY)
$(UNITS_COPY): | $(UNITS_FILE)
	@cat $(UNITS_FILE) > $@
ifneq ($(filter-out help help-all clean uninstall,$(or $(MAKECMDGOALS),all)),)
-include $(UNITS_FILE)
endif
$(foreach unit,$(UNITS),$(foreach file,$(FILES_$(unit)),$(eval UNIT_OF_$(file) := $(unit))))

# $(call as_units,SOURCES) replaces the sources by their units, as UNIT.c. It uses a unit only if it is given all its files.
units_of = $(sort $(foreach file,$(1),$(UNIT_OF_$(file))))
files_of = $(foreach unit,$(1),$(FILES_$(unit)))
whole_units = $(filter-out $(call units_of,$(filter-out $(1),$(call files_of,$(call units_of,$(1))))),$(call units_of,$(1)))
replace_by_units = $(addsuffix .c,$(2)) $(filter-out $(call files_of,$(2)),$(1))
as_units = $(call replace_by_units,$(1),$(call whole_units,$(1)))

# $(call objects,SOURCES,FOLDER) gives the objects of these sources in the folder of any build, and obj those of this build.
objects = $(patsubst %.c,$(2)/%.o,$(if $(filter %/full,$(2)),$(1),$(call as_units,$(1))))
obj = $(call objects,$(1),$(OBJ))

# The optimiser's warnings depend on what it inlines, so only the full build gives them.
NO_OPTIMISER_WARNINGS := -Wno-maybe-uninitialized -Wno-null-dereference -Wno-format-truncation -Wno-unknown-warning-option
define compile_unit
@mkdir -p $(@D)
@echo "compile $(words $(FILES_$*)) files of $(*D)$(progress)"
$(Q).packaging/compile_unit.sh $@ "$(FILES_$*)" "$(CC)" $(CC) $(CFLAGS_ALL) $(LEVEL) $(NO_OPTIMISER_WARNINGS) $(EXTRA)
endef
$(UNITS:%=$(OBJ)/%.o): $(OBJ)/%.o: $(SOURCE_STAMP)
	$(compile_unit)

# $(call if_accepted,NAME,FLAGS) gives the flags if the compiler knows them.
if_accepted = $(if $(call remember,ACCEPTS_$(1),$(CC) -Werror $(2) -fsyntax-only -x c /dev/null 2>/dev/null && echo yes),$(2))
# On x86-64, gcc otherwise clears and copies structs with string instructions, which are slow to start.
NO_STRING_INSTRUCTIONS = $(call if_accepted,strategy,-mstringop-strategy=libcall)
# A message or request passes through many small functions, more than -O2 inlines.
MORE_INLINING = $(call if_accepted,inlining,--param max-inline-insns-auto=45)

# LEVEL has the flags for the file or unit $*, which follow those of the mode.
ifeq ($(BUILD_KIND),hot)
# These folders handle commands and input, and their speed does not matter.
UNOPTIMISED_FOLDERS := sim/twin sim/analysis/report lua/classroom lua/codegen lua/shrink viz/app viz/cli viz/os \
  $(CONTROL_FOLDERS)
HOT_LEVEL = $(if $(filter sim/%,$*),$(NO_STRING_INSTRUCTIONS) $(MORE_INLINING))
# A level in the user's CFLAGS applies to all files.
COLD_LEVEL = $(if $(filter -O%,$(CFLAGS)),,$(if $(filter $(addsuffix /%,$(UNOPTIMISED_FOLDERS)),$*),-O0,-Og))
LEVEL = $(if $(filter $(or $(FILES_$*),$*.c),$(HOT_SRC)),$(HOT_LEVEL),$(COLD_LEVEL)) $(NO_OPTIMISER_WARNINGS)
LEVEL_INPUT := $(HOT_LIST)
else ifeq ($(BUILD_KIND),asan-hot)
LEVEL = $(if $(filter $(or $(FILES_$*),$*.c),$(HOT_SRC)),-O1 -fno-omit-frame-pointer $(NO_OPTIMISER_WARNINGS))
LEVEL_INPUT := $(HOT_LIST)
else ifeq ($(BUILD_KIND),full)
INLINED_FOLDERS := $(addprefix sim/,base engine net cluster world server repl trace store client analysis/metrics)
LEVEL = $(if $(filter sim/%,$*),$(NO_STRING_INSTRUCTIONS)) $(if $(filter $(addsuffix /%,$(INLINED_FOLDERS)),$*),$(MORE_INLINING))
endif
