-- A store, as ../trial.sh defines it.
local records = {}
for i = 1, tonumber(os.getenv("RECORDS")) do
  records[i] = string.format("%-50d", i):rep(20)
end
for count, width, state in io.stdin:lines("n", "n", "n") do
  local found = 0
  for _ = 1, count do
    state = state * 16807 % 2147483647
    local first = 1 + state % (#records - width + 1)
    for i = first, first + width - 1 do
      if records[i]:find("x", 1, true) then found = found + 1 end
    end
  end
  print(found)
end
