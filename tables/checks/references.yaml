# The fields that `object-ref-not-found` checks, in addition to those that operator schemas mark.
#
# case:        the case of the finding
# group, kind: the object that has the field; `*` is any kind of the group, and `PodSpec` the pod of any workload
# pointer:     the field, with `*` for every item
# to:          `group/Kind` of the target
# form:        how the reference is written; see `Form` in src/checks/references/object_ref_not_found.rs
type: ReferenceField
defaults: {group: '', form: !Form::ClusterName []}
rows:
  - {case: class, kind: PodSpec,
     pointer: /priorityClassName, to: scheduling.k8s.io/PriorityClass}
  - {case: class, kind: PodSpec,
     pointer: /runtimeClassName, to: node.k8s.io/RuntimeClass}
  - {case: claim-volume, kind: PersistentVolumeClaim,
     pointer: /spec/volumeName, to: /PersistentVolume}
  - {case: class, kind: PersistentVolumeClaim,
     pointer: /spec/storageClassName, to: storage.k8s.io/StorageClass}
  - {case: class, group: apps, kind: StatefulSet,
     pointer: /spec/volumeClaimTemplates/*/spec/storageClassName, to: storage.k8s.io/StorageClass}
  - {case: class, group: networking.k8s.io, kind: Ingress,
     pointer: /spec/ingressClassName, to: networking.k8s.io/IngressClass}
  - {case: volume-claim, kind: PersistentVolume,
     pointer: /spec/claimRef, to: /PersistentVolumeClaim, form: !Form::Qualified []}
  - {case: token-secret-account, kind: Secret,
     pointer: /metadata/annotations/kubernetes.io~1service-account.name, to: /ServiceAccount, form: !Form::LocalName []}
  - {case: webhook-service, group: admissionregistration.k8s.io, kind: '*',
     pointer: /webhooks/*/clientConfig/service, to: /Service, form: !Form::Qualified []}
  - {case: admission-policy-binding, group: admissionregistration.k8s.io, kind: ValidatingAdmissionPolicyBinding,
     pointer: /spec/policyName, to: admissionregistration.k8s.io/ValidatingAdmissionPolicy}
  - {case: admission-policy-binding, group: admissionregistration.k8s.io, kind: MutatingAdmissionPolicyBinding,
     pointer: /spec/policyName, to: admissionregistration.k8s.io/MutatingAdmissionPolicy}
  - {case: api-service, group: apiregistration.k8s.io, kind: APIService,
     pointer: /spec/service, to: /Service, form: !Form::Qualified []}
  - {case: crd-conversion, group: apiextensions.k8s.io, kind: CustomResourceDefinition,
     pointer: /spec/conversion/webhook/clientConfig/service, to: /Service, form: !Form::Qualified []}
  - {case: scale-trigger, group: keda.sh, kind: '*',
     pointer: /spec/triggers/*/authenticationRef, to: keda.sh/TriggerAuthentication, form: !Form::Typed []}
  - {case: project, group: argoproj.io, kind: Application,
     pointer: /spec/project, to: argoproj.io/AppProject, form: !Form::LocalName []}
  - {case: source, group: kustomize.toolkit.fluxcd.io, kind: '*',
     pointer: /spec/sourceRef, to: source.toolkit.fluxcd.io/, form: !Form::Typed []}
  - {case: source, group: helm.toolkit.fluxcd.io, kind: '*',
     pointer: /spec/chart/spec/sourceRef, to: source.toolkit.fluxcd.io/, form: !Form::Typed []}
  - {case: source, group: helm.toolkit.fluxcd.io, kind: '*',
     pointer: /spec/chartRef, to: source.toolkit.fluxcd.io/, form: !Form::Typed []}
