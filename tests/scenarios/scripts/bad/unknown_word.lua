-- expect: :2: undefined variable "frobnicate"; the nearest of
frobnicate()
