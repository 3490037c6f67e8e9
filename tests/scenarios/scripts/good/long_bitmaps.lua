-- BITCOUNT, BITPOS and BITOP work on words of 64 bits, and agree with a loop over the bits at every boundary.
local n = node { conf = "cluster-enabled no" }
local bytes = ("\0"):rep(17) .. "\x10" .. ("\xff"):rep(15) .. "\xfdsome text"
n:call("SET", "a", bytes)

local function bit_at(bit) return bytes:byte(bit // 8 + 1) >> (7 - bit % 8) & 1 end

local bounds = { 0, 1, 62, 63, 64, 65, 127, 128, 139, 191, 192, 255, 256, 319, 320, 8 * #bytes - 1 }
for i, first in ipairs(bounds) do
  for _, last in ipairs { table.unpack(bounds, i) } do
    local count, found = 0, { [0] = -1, -1 }
    for bit = last, first, -1 do
      count, found[bit_at(bit)] = count + bit_at(bit), bit
    end
    expect(n:call("BITCOUNT", "a", first, last, "BIT") == count, "BITCOUNT %d %d", first, last)
    for on = 0, 1 do
      expect(n:call("BITPOS", "a", on, first, last, "BIT") == found[on], "BITPOS %d %d %d", on, first, last)
    end
  end
end

for _, size in ipairs { 7, 8, 9, 40 } do
  n:call("SET", "b", ("\x55"):rep(size))
  n:call("BITOP", "XOR", "c", "b", "a")
  local changed = bytes:sub(1, size):gsub(".", function(byte) return string.char(byte:byte() ~ 0x55) end)
  expect(n:call("GET", "c") == changed .. bytes:sub(size + 1), "BITOP pads a source of %d bytes", size)
end

n:call("SETBIT", "zeros", 80000000, 0)
local start = now()
expect(n:call("BITPOS", "zeros", 1) == -1, "there is no such bit")
local time = now() - start
start = now()
n:call("STRLEN", "zeros")
expect(time - (now() - start) > duration "400us", "a search through 10 MB takes time even if it finds nothing")
