m:
  b:
