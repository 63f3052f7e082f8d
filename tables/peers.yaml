# Other linters and standards, by their key under `peers` in rule files.
#
# - off: the linter's opt-in checks, from its own documentation. Its profile omits rules that cover only such checks.
# - without: checks without an equivalent rule, and the reason. Every other check is covered by the rule that lists it.

kube-linter:
  name: kube-linter
  off:
    [access-to-create-pods, access-to-secrets, cluster-admin-role-binding, dangling-horizontalpodautoscaler,
     dangling-ingress, dangling-networkpolicy, dangling-networkpolicypeer-podselector, dangling-servicemonitor,
     default-service-account, dnsconfig-options, env-value-from, exposed-services, hpa-minimum-three-replicas,
     minimum-three-replicas, no-liveness-probe, no-node-affinity, no-readiness-probe, no-rolling-update-strategy,
     non-isolated-pod, priority-class-name, privileged-ports, read-secret-from-env-var, required-annotation-email,
     required-label-owner, scc-deny-privileged-container, schema-validation, sorted-keys, unsafe-proc-mount, use-namespace,
     wildcard-in-rules, writable-host-mount]
kube-score:
  name: kube-score
  off:
    [container-resource-requests-equal-limits, container-cpu-requests-equal-limits, container-memory-requests-equal-limits,
     container-ephemeral-storage-request-equals-limit, container-ports-check, container-seccomp-profile]
polaris:
  name: Polaris
kubesec:
  name: kubesec
trivy:
  name: Trivy
  without:
    - because: checks file owners and permissions on a node
      ids:
        [KCV-0048, KCV-0049, KCV-0050, KCV-0051, KCV-0052, KCV-0053, KCV-0054, KCV-0055, KCV-0056, KCV-0057, KCV-0058, KCV-0059,
         KCV-0060, KCV-0061, KCV-0062, KCV-0063, KCV-0064, KCV-0065, KCV-0066, KCV-0067, KCV-0068, KCV-0069, KCV-0070, KCV-0071,
         KCV-0072, KCV-0073, KCV-0074, KCV-0075, KCV-0076, KCV-0077, KCV-0078]
checkov:
  name: Checkov
kics:
  name: KICS
  without:
    - because: 'is only an inventory: every object of a kind fails'
      ids:
        [e84eaf4d-2f45-47b2-abe8-e581b06deb66]
    - because: 'requires `hostAliases` in every pod, which has no benefit; KICS has withdrawn it'
      ids:
        [72b03514-20ae-4409-8842-2dd70c2e25aa]
kubescape:
  name: Kubescape
  without:
    - because: 'is only an inventory: every object of a kind fails; use `kind-forbidden` for unwanted kinds'
      ids:
        [C-0026, C-0036, C-0039, C-0209]
    - because: queries a running cluster for its version
      ids:
        [C-0058, C-0079, C-0087, C-0089, C-0273]
    - because: queries a registry or a scanner about the image
      ids:
        [C-0083, C-0084, C-0085, C-0236, C-0237]
    - because: checks file owners and permissions on a node
      ids:
        [C-0092, C-0093, C-0094, C-0095, C-0096, C-0097, C-0098, C-0099, C-0100, C-0101, C-0102, C-0103, C-0104, C-0105, C-0106,
         C-0107, C-0108, C-0109, C-0110, C-0111, C-0112, C-0162, C-0163, C-0164, C-0165, C-0166, C-0167, C-0168, C-0169, C-0170,
         C-0171, C-0235, C-0238]
    - because: queries the cloud about the settings of the account or the cluster
      ids:
        [C-0221, C-0222, C-0223, C-0226, C-0227, C-0228, C-0229, C-0230, C-0232, C-0233, C-0240, C-0241, C-0243, C-0244, C-0247,
         C-0248, C-0250, C-0251, C-0252, C-0285, C-0308]
    - because: is a manual check
      ids:
        [C-0242, C-0249, C-0254, C-0286, C-0287, C-0288]
    - because: fails every workload that mounts a Secret, a ConfigMap or a claim
      ids:
        [C-0255, C-0257, C-0258]
    - because: connects to the Service
      ids:
        [C-0274]
datree:
  name: Datree
  off:
    [WORKLOAD_MISSING_LABEL_OWNER_VALUE, DEPLOYMENT_MISSING_LABEL_ENV_VALUE, CONTAINERS_MISSING_IMAGE_VALUE_DIGEST,
     K8S_INCORRECT_KIND_VALUE_POD, CONTAINERS_INCORRECT_HOSTPID_VALUE_TRUE, CONTAINERS_INCORRECT_HOSTIPC_VALUE_TRUE,
     CONTAINERS_INCORRECT_HOSTNETWORK_VALUE_TRUE, CONTAINERS_INCORRECT_RUNASUSER_VALUE_LOWUID,
     CONTAINERS_INCORRECT_PATH_VALUE_DOCKERSOCKET, CONFIGMAP_CVE2021_25742_INCORRECT_SNIPPET_ANNOTATIONS_VALUE,
     INGRESS_CVE2021_25742_INCORRECT_SERVER_SNIPPET_KEY, CONTAINER_CVE2021_25741_INCORRECT_SUBPATH_KEY,
     ARGO_WORKFLOW_INCORRECT_FAILFAST_VALUE_FALSE, ARGO_WORKFLOW_INCORRECT_SERVICE_ACCOUNT_NAME_VALUE_DEFAULT,
     ARGO_CONFIGMAP_MISSING_PART_OF_LABEL_VALUE_ARGOCD, ARGO_ROLLOUT_MISSING_PAUSE_DURATION,
     ARGO_APP_PROJECT_INCORRECT_NAMESPACE_VALUE, ARGO_WORKFLOW_INCORRECT_RETRY_STRATEGY_VALUE_EMPTY,
     ARGO_WORKFLOW_INCORRECT_REVISION_HISTORY_LIMIT_VALUE_0, ARGO_ROLLOUT_INCORRECT_SCALE_DOWN_DELAY_VALUE_BELOW_30,
     ARGO_ROLLOUT_INCORRECT_PROGRESS_DEADLINE_ABORT_VALUE_FALSE,
     ARGO_WORKFLOW_ENSURE_RETRY_ON_BOTH_ERROR_AND_TRANSIENT_ERROR, CONTAINERS_INCORRECT_READONLYROOTFILESYSTEM_VALUE,
     CONTAINERS_INCORRECT_KEY_HOSTPATH, CONTAINERS_MISSING_KEY_ALLOWPRIVILEGEESCALATION,
     CONTAINERS_INCORRECT_RESOURCES_VERBS_VALUE, CONTAINERS_INVALID_CAPABILITIES_VALUE, CONTAINERS_INCORRECT_KEY_HOSTPORT,
     CONTAINERS_INCORRECT_RUNASGROUP_VALUE_LOWGID, CONTAINERS_INCORRECT_RUNASNONROOT_VALUE,
     SRVACC_INCORRECT_AUTOMOUNTSERVICEACCOUNTTOKEN_VALUE, CONTAINERS_INCORRECT_INITIALDELAYSECONDS_VALUE,
     CONTAINERS_INCORRECT_PERIODSECONDS_VALUE, CONTAINERS_INCORRECT_TIMEOUTSECONDS_VALUE,
     CONTAINERS_INCORRECT_SUCCESSTHRESHOLD_VALUE, CONTAINERS_INCORRECT_FAILURETHRESHOLD_VALUE,
     CONTAINERS_MISSING_PRESTOP_KEY, CONTAINERS_INCORRECT_SECCOMP_PROFILE, ALL_EXPOSED_SECRET_BITBUCKET,
     ALL_EXPOSED_SECRET_DATADOG, ALL_EXPOSED_SECRET_GCP, ALL_EXPOSED_SECRET_AWS, ALL_EXPOSED_SECRET_GITHUB,
     ALL_EXPOSED_SECRET_GITLAB, ALL_EXPOSED_SECRET_TERRAFORM, ALL_EXPOSED_SECRET_HEROKU, ALL_EXPOSED_SECRET_JWT,
     ALL_EXPOSED_SECRET_LAUNCHDARKLY, ALL_EXPOSED_SECRET_NEWRELIC, ALL_EXPOSED_SECRET_NPM, ALL_EXPOSED_SECRET_OKTA,
     ALL_EXPOSED_SECRET_STRIPE, ALL_EXPOSED_SECRET_SUMOLOGIC, ALL_EXPOSED_SECRET_TWILIO, ALL_EXPOSED_SECRET_VAULT,
     ALL_EXPOSED_SECRET_PRIVATEKEY, EKS_INVALID_CPU_LIMIT, EKS_INVALID_MEMORY_REQUEST_LIMIT, EKS_INVALID_CAPABILITIES_EKS,
     EKS_MISSING_KEY_TOPOLOGYKEY, EKS_INVALID_VALUE_DONOOTSCHEDULE, EKS_INVALID_HOSTPROCESS_VALUE,
     EKS_INVALID_SELINUXOPTIONS_TYPE_VALUE, EKS_INVALID_SELINUXOPTIONS_USER_VALUE, EKS_INVALID_SELINUXOPTIONS_ROLE_VALUE,
     EKS_INVALID_HOSTPATH_MOUNT_READONLY_VALUE, K8S_DEPRECATED_APIVERSION_1.19, K8S_DEPRECATED_APIVERSION_1.21,
     K8S_DEPRECATED_APIVERSION_1.22, K8S_DEPRECATED_APIVERSION_1.23, K8S_DEPRECATED_APIVERSION_1.24,
     CIS_INVALID_ROLE_CLUSTER_ADMIN, CIS_INVALID_VERB_SECRETS, CIS_INVALID_WILDCARD_ROLE,
     CIS_INVALID_KEY_SECRETKEYREF_SECRETREF, CIS_INVALID_VALUE_SECCOMP_PROFILE, CIS_MISSING_KEY_SECURITYCONTEXT,
     CIS_INVALID_VALUE_CREATE_POD, CIS_INVALID_VALUE_AUTOMOUNTSERVICEACCOUNTTOKEN, CIS_MISSING_VALUE_DROP_NET_RAW,
     CIS_INVALID_VALUE_SYSTEM_MASTERS, CIS_INVALID_VALUE_BIND_IMPERSONATE_ESCALATE, K8S_REMOVED_APIVERSION_1.22,
     K8S_REMOVED_APIVERSION_1.23, K8S_REMOVED_APIVERSION_1.24, K8S_REMOVED_APIVERSION_1.25, K8S_REMOVED_APIVERSION_1.26,
     K8S_REMOVED_APIVERSION_1.27]
popeye:
  name: Popeye
  without:
    - because: needs metrics from a running cluster
      ids:
        ['109', '110', '111', '112', '402', '503', '504', '505', '506', '602', '603', '604', '605', '708', '709', '710']
    - because: reads the status of a running cluster
      ids:
        ['200', '201', '202', '203', '204', '205', '207', '501', '700', '701', '702', '703', '704', '705', '706', '707', '711',
         '712', '800', '1000', '1001', '1002', '1003', '1004', '1120', '1400', '1501', '1502', '1503']
    - because: reports on the tool itself or the connection to a cluster
      ids:
        ['404', '405', '406', '666']
    - because: is not implemented
      ids:
        ['502']
    - because: reads endpoints, which a controller writes
      ids:
        ['1105', '1109', '1110']
    - because: reads addresses of running pods
      ids:
        ['1206', '1207']
    - because: reads objects that an agent writes
      ids:
        ['1600', '1601', '1602', '1603', '1604', '1700', '1701', '1702', '1703', '1704']
monokle:
  name: Monokle
pluto:
  name: Pluto
pss:
  name: Pod Security Standards
nsa:
  name: NSA and CISA hardening guide
  without:
    - because: checks file owners and permissions on a node
      ids:
        ['6.0']
cis:
  name: CIS Kubernetes Benchmark 1.12
  without:
    - because: checks file owners and permissions on a node
      ids:
        ['1.1.1', '1.1.2', '1.1.3', '1.1.4', '1.1.5', '1.1.6', '1.1.7', '1.1.8', '1.1.9', '1.1.10', '1.1.11', '1.1.12',
         '1.1.13', '1.1.14', '1.1.15', '1.1.16', '1.1.17', '1.1.18', '1.1.19', '1.1.20', '1.1.21', '4.1.1', '4.1.2', '4.1.3',
         '4.1.4', '4.1.5', '4.1.6', '4.1.7', '4.1.8', '4.1.9', '4.1.10']
    - because: concerns processes, not manifests
      ids:
        ['3.1.1', '3.1.2', '3.1.3', '5.7.1']
