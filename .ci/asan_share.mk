# asan_share.mk -- MODE=asan-share: a quarter of the C files is compiled with the sanitizers; included by the Makefile.
#
# The commit chooses these files (.ci/share.sh). The other objects come from the release build, which must be current.
# LeakSanitizer sees the allocations of all files.

# The allocators, and what behaves differently under AddressSanitizer.
ALWAYS_SANITIZED := $(shell grep -l __SANITIZE_ADDRESS__ $(SOURCES))
# With link-time optimisation, only the objects of gcc contain machine code as well (lto.mk).
SANITIZED_PARTS := $(if $(findstring clang,$(shell $(CC) --version)),1,4)
SANITIZED := $(ALWAYS_SANITIZED) $(shell printf '%s\n' $(SOURCES) | .ci/share.sh $(SANITIZED_PARTS))
$(foreach file,$(filter-out $(SANITIZED),$(SOURCES)),$(eval release_object.$(file) := build/obj/$(file:.c=.o)))

obj = $(foreach file,$(1),$(or $(release_object.$(file)),$(patsubst %.c,$(OUT)/obj/%.o,$(file))))
LDFLAGS_ALL += -fno-lto
