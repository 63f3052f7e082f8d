- ~
- 0777
- 1_000
- .5
- on
- !!str 1
- !!binary aGk=
- "a\tb\u00e9 \
  c"
- 'it''s

  two'
- plain over
  lines
- 2001-01-01
- ? a
  : b
- |2-
    x
