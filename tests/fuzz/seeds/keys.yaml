on: 1
true: 2
"a": 3
a: 4
1: x
0x1: y
? long
: z
