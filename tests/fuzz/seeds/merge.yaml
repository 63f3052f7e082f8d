a: &a {x: 1, y: 2}
b: &b
  <<: *a
  y: 3
c:
  <<: [*b, *a]
  z: *a
list: [*a, *b]
