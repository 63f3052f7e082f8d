{{- define "h" }}{{ printf "%s-%5d" .s 1 | trunc 3 | quote }}{{ end -}}
a: {{ include "h" .Values }}
{{- range $k, $v := .Values.m }}
{{ $k }}: {{ toYaml $v | nindent 2 }}
{{- end }}
b: {{ tpl .Values.t . | fromYaml | toJson }}
c: {{ regexReplaceAll "é(.)" .Values.s "$1" | substr 0 2 | b64enc }}
===
s: "é x"
l: [1, null, {a: b}]
m: {k: [1.5, yes]}
t: |
  x: {{ first .Values.l }}
