# version.mk -- the commit that --version prints; included by the Makefile.
#
# The file is rewritten only when the commit changes, and only one source includes it.
.PHONY: always
$(OUT)/gen/commit.inc: always
	@mkdir -p $(@D)
	@line="#define COMMIT \"$$(.packaging/version.sh commit)\""; [ "$$line" = "$$(cat $@ 2>/dev/null)" ] || echo "$$line" > $@
$(OBJ)/viz/os/program.o: $(OUT)/gen/commit.inc
$(OBJ)/viz/os/program.o: EXTRA = $(POSIX) -I$(OUT)/gen
