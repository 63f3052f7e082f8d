apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: things.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: things, singular: thing, kind: Thing, listKind: ThingList}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            properties:
              text: {type: string, maxLength: 10}
              count: {type: integer, minimum: 0}
              share: {type: number}
              whole: {type: number}
              isOn: {type: boolean}
              either: {x-kubernetes-int-or-string: true}
              other: {x-kubernetes-int-or-string: true}
              when: {type: string, format: date-time}
              day: {type: string, format: date}
              pause: {type: string, format: duration}
              bytes: {type: string, format: byte}
              names: {type: array, x-kubernetes-list-type: set, items: {type: string, maxLength: 8}, maxItems: 8}
              sames: {type: array, x-kubernetes-list-type: set, items: {type: string, maxLength: 8}, maxItems: 8}
              plain: {type: array, items: {type: integer}, maxItems: 8}
              parts:
                type: array
                maxItems: 8
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name]
                  properties: {name: {type: string, maxLength: 8}, size: {type: integer, default: 7}}
              swapped:
                type: array
                maxItems: 8
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  type: object
                  required: [name]
                  properties: {name: {type: string, maxLength: 8}, size: {type: integer, default: 7}}
              labels: {type: object, maxProperties: 8, additionalProperties: {type: string, maxLength: 8}}
              limits: {type: object, maxProperties: 8, additionalProperties: {x-kubernetes-int-or-string: true}}
              maybe: {type: string, nullable: true}
              filled: {type: string, default: here}
              inner: {type: object, default: {}, properties: {depth: {type: integer, default: 2}}}
              absent: {type: string}
              free: {type: object, x-kubernetes-preserve-unknown-fields: true}
              namespace: {type: string}
              a-b: {type: string}
              c.d: {type: string}
              e/f: {type: string}
              __g: {type: string}
              $h: {type: string}
              single_line: {type: string}
              embedded: {type: object, x-kubernetes-embedded-resource: true, x-kubernetes-preserve-unknown-fields: true}
