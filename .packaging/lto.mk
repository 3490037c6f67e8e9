# lto.mk -- link-time optimisation of the simulator in release builds; included by the Makefile.
#
# The objects of libsim are optimised together once, into one ordinary object. So every program gets the optimised
# code without a slow link of its own, and `make lint` sees the library's real symbols.
# `make LTO=` turns this off, which makes a rebuild after a small change much faster.
LTO ?= yes

# The flags for compiling and for merging.
# Without -fPIE, gcc assumes that the result may go into a shared library, and inlines nothing between files.
LTO_COMPILE_gcc := -flto
# On x86-64, gcc otherwise clears and copies structs with string instructions, which are slow to start.
LTO_COMPILE_gcc += $(if $(filter x86_64-%,$(shell $(CC) -dumpmachine 2>/dev/null)),-mstringop-strategy=libcall)
LTO_MERGE_gcc := -flto=auto -flinker-output=nolto-rel -fPIE -r -nostdlib
# A message or request passes through many small functions of these folders, more than -O2 inlines.
LTO_HOT := sim/base sim/engine sim/net sim/cluster sim/world sim/server sim/repl sim/trace sim/store sim/client \
  sim/analysis/metrics
LTO_HOT_gcc := --param max-inline-insns-auto=45
LTO_COMPILE_clang := -flto
LTO_MERGE_clang := -flto -r -nostdlib

# $(call lto_works,KIND) is KIND if the compiler and the linker can merge an empty file with its flags.
lto_works = $(shell folder=$$(mktemp -d) && { \
  $(CC) -Werror $(LTO_COMPILE_$(1)) -x c -c -o $$folder/a.o /dev/null && \
  $(CC) -Werror $(LTO_MERGE_$(1)) -o $$folder/b.o $$folder/a.o && echo $(1); rm -r $$folder; } 2>/dev/null)
LTO_KIND := $(and $(LTO),$(filter release,$(MODE)),$(or $(call lto_works,gcc),$(call lto_works,clang)))

SIM_OBJ := $(call obj,$(SIM_SRC))
ifeq ($(LTO_KIND),)
$(LIBSIM): $(SIM_OBJ)
else
$(SIM_OBJ): CFLAGS_ALL += $(LTO_COMPILE_$(LTO_KIND))
$(call obj,$(call under,$(LTO_HOT))): CFLAGS_ALL += $(LTO_HOT_$(LTO_KIND))
$(LIBSIM): $(OUT)/obj/sim.o
$(OUT)/obj/sim.o: $(SIM_OBJ)
	@echo "optimise $(LIBSIM) (the longest step)"
	$(Q)$(CC) $(OPT_$(MODE)) -ffp-contract=off $(CFLAGS) $(LTO_MERGE_$(LTO_KIND)) -o $@ $^
	@$(if $(ALL_WARNINGS),:,rm -f $(WARNINGS_STAMP))
endif

# gcc finds some warnings only while it generates the code of a single file. That code is then discarded, so only
# ALL_WARNINGS=1 generates it; the checks set that. The stamp says that all objects were compiled this way.
WARNINGS_STAMP := $(OUT)/obj/all-warnings.stamp
ifeq ($(and $(ALL_WARNINGS),$(LTO_KIND)),gcc)
$(SIM_OBJ): CFLAGS_ALL += -ffat-lto-objects
$(SIM_OBJ): $(WARNINGS_STAMP)
$(WARNINGS_STAMP):
	@mkdir -p $(@D)
	@touch $@
endif

# The objects are compiled again when the setting changes.
LTO_STAMP := $(OUT)/obj/lto-$(or $(LTO_KIND),off).stamp
$(SIM_OBJ): $(LTO_STAMP)
$(LTO_STAMP):
	@mkdir -p $(@D)
	@rm -f $(@D)/lto-*.stamp
	@touch $@
