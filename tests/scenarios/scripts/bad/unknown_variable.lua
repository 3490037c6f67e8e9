-- expect: :3: undefined variable "primaris"; did you mean "primaries"?
primaries = 3
local c = cluster { primaries = primaris }
