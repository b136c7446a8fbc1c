# A store, as ../trial.sh defines it.
BEGIN {
  size = ENVIRON["RECORDS"] + 0
  padding = sprintf("%995s", "")
  for (i = 0; i < size; i++) records[i] = i padding
}
{
  found = 0
  state = $3
  for (count = $1; count > 0; count--) {
    state = state * 16807 % 2147483647
    first = state % (size - $2 + 1)
    for (i = first; i < first + $2; i++) found += index(records[i], "x") > 0
  }
  print found
}
