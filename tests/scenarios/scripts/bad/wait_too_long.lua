-- expect: :2: the run would exceed 48 days of virtual time
wait "60d"
