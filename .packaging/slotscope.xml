<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-slotscope-trace">
    <comment>Slotscope trace</comment>
    <icon name="slotscope"/>
    <!-- docs/reference/trace.md: a trace begins with these letters, whatever its file is called -->
    <magic priority="80">
      <match type="string" offset="0" value="SLSCOPE"/>
    </magic>
    <glob pattern="*.trace"/>
  </mime-type>
</mime-info>
