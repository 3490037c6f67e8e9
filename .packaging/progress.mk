# progress.mk -- numbers the files of a first build, as in "compile x.c (12 of 900)"; included by the Makefile.
#
# Only missing objects are counted, because make does not know in advance which others are out of date.
OBJECTS_$(OUT)/slotscope = $(LIBOS_OBJ) $(SIM_OBJ) $(call obj,$(CLI_SRC) $(VIZ_SRC) $(filter %.c,$(LUA_SRC)))
OBJECTS_programs = $(OBJECTS_$(OUT)/slotscope) $(if $(LACKS_VIEW),,$(call obj,$(APP_SRC) $(SDL_SRC)))
OBJECTS_test-programs = $(OBJECTS_programs) $(call obj,$(UNIT_SRC) $(call under,tests/support tests/fuzz tests/beats))
OBJECTS_$(WEB_PLAYER) = $(WEB_OBJ) $(call obj,$(call under,lua/syntax sim/base))
MISSING_OBJ := $(call lacks_files,$(sort $(foreach goal,$(MAKECMDGOALS),$(OBJECTS_$(goal)))))

# For a recipe, which make expands when it starts it.
STARTED :=
progress = $(if $(filter $@,$(MISSING_OBJ)),$(eval STARTED += x) ($(words $(STARTED)) of $(words $(MISSING_OBJ))))
