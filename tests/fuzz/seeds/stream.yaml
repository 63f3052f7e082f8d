%YAML 1.1
%TAG !e! tag:e.example,2000:
--- !e!x
a: 1
...
--- >+
 text

---
{"a": [1, 2.5e3, "\u0041"], "b": null}
