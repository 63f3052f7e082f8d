// Runs Kubernetes' validation on single-field mutations of the objects in `seeds.yaml`, and records the errors:
//
//	go run . > verdicts.tsv
//
// A line `= {…}` is an object; those below it change it: a JSON pointer, the value that is put there (`-` for none), and the
// fields that the server names, or `ok`.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsinstall "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/install"
	apiextensionsv "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation"
	"k8s.io/apimachinery/pkg/api/meta"
	genericvalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/api/validation/path"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	kjson "k8s.io/apimachinery/pkg/runtime/serializer/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/kubernetes/pkg/api/legacyscheme"
	pvutil "k8s.io/kubernetes/pkg/api/persistentvolume"
	pvcutil "k8s.io/kubernetes/pkg/api/persistentvolumeclaim"
	"k8s.io/kubernetes/pkg/api/pod"
	"k8s.io/kubernetes/pkg/apis/admissionregistration"
	_ "k8s.io/kubernetes/pkg/apis/admissionregistration/install"
	admissionregistrationv "k8s.io/kubernetes/pkg/apis/admissionregistration/validation"
	"k8s.io/kubernetes/pkg/apis/apps"
	_ "k8s.io/kubernetes/pkg/apis/apps/install"
	appsv "k8s.io/kubernetes/pkg/apis/apps/validation"
	"k8s.io/kubernetes/pkg/apis/autoscaling"
	_ "k8s.io/kubernetes/pkg/apis/autoscaling/install"
	autoscalingv "k8s.io/kubernetes/pkg/apis/autoscaling/validation"
	"k8s.io/kubernetes/pkg/apis/batch"
	_ "k8s.io/kubernetes/pkg/apis/batch/install"
	batchv "k8s.io/kubernetes/pkg/apis/batch/validation"
	"k8s.io/kubernetes/pkg/apis/certificates"
	_ "k8s.io/kubernetes/pkg/apis/certificates/install"
	certificatesv "k8s.io/kubernetes/pkg/apis/certificates/validation"
	"k8s.io/kubernetes/pkg/apis/coordination"
	_ "k8s.io/kubernetes/pkg/apis/coordination/install"
	coordinationv "k8s.io/kubernetes/pkg/apis/coordination/validation"
	api "k8s.io/kubernetes/pkg/apis/core"
	_ "k8s.io/kubernetes/pkg/apis/core/install"
	corev "k8s.io/kubernetes/pkg/apis/core/validation"
	"k8s.io/kubernetes/pkg/apis/discovery"
	_ "k8s.io/kubernetes/pkg/apis/discovery/install"
	discoveryv "k8s.io/kubernetes/pkg/apis/discovery/validation"
	_ "k8s.io/kubernetes/pkg/apis/events/install"
	"k8s.io/kubernetes/pkg/apis/flowcontrol"
	_ "k8s.io/kubernetes/pkg/apis/flowcontrol/install"
	flowcontrolv "k8s.io/kubernetes/pkg/apis/flowcontrol/validation"
	"k8s.io/kubernetes/pkg/apis/networking"
	_ "k8s.io/kubernetes/pkg/apis/networking/install"
	networkingv "k8s.io/kubernetes/pkg/apis/networking/validation"
	"k8s.io/kubernetes/pkg/apis/node"
	_ "k8s.io/kubernetes/pkg/apis/node/install"
	nodev "k8s.io/kubernetes/pkg/apis/node/validation"
	"k8s.io/kubernetes/pkg/apis/policy"
	_ "k8s.io/kubernetes/pkg/apis/policy/install"
	policyv "k8s.io/kubernetes/pkg/apis/policy/validation"
	"k8s.io/kubernetes/pkg/apis/rbac"
	_ "k8s.io/kubernetes/pkg/apis/rbac/install"
	rbacv "k8s.io/kubernetes/pkg/apis/rbac/validation"
	"k8s.io/kubernetes/pkg/apis/resource"
	_ "k8s.io/kubernetes/pkg/apis/resource/install"
	resourcev "k8s.io/kubernetes/pkg/apis/resource/validation"
	"k8s.io/kubernetes/pkg/apis/scheduling"
	_ "k8s.io/kubernetes/pkg/apis/scheduling/install"
	schedulingv "k8s.io/kubernetes/pkg/apis/scheduling/validation"
	"k8s.io/kubernetes/pkg/apis/storage"
	_ "k8s.io/kubernetes/pkg/apis/storage/install"
	storagev "k8s.io/kubernetes/pkg/apis/storage/validation"
	"k8s.io/kubernetes/pkg/capabilities"
	"sigs.k8s.io/yaml"
)

func main() {
	capabilities.Setup(true, 0)
	apiextensionsinstall.Install(legacyscheme.Scheme)
	text, err := os.ReadFile("seeds.yaml")
	if err != nil {
		panic(err)
	}
	out := bufio.NewWriter(os.Stdout)
	defer out.Flush()
	for _, document := range strings.Split(string(text), "\n---\n") {
		var seed map[string]any
		if err := yaml.Unmarshal([]byte(document), &seed); err != nil {
			panic(err)
		}
		if said := refused(seed); said != "ok" {
			panic(fmt.Sprintf("%v: %v", seed["kind"], said))
		}
		fmt.Fprintf(out, "= %s\n", written(seed))
		change(seed, "", func(pointer string, value any, isDropped bool) {
			put := "-"
			if !isDropped {
				put = written(value)
			}
			fmt.Fprintf(out, "%s\t%s\t%s\n", pointer, put, refused(seed))
		})
	}
}

func written(value any) string {
	text, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return string(text)
}

// change makes every change to what is below a node, one after the other, and undoes it after `ask`.
func change(node any, pointer string, ask func(string, any, bool)) {
	switch node := node.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(node)) {
			below := pointer + "/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(key)
			if below == "/apiVersion" || below == "/kind" {
				continue
			}
			old := node[key]
			delete(node, key)
			ask(below, nil, true)
			for _, other := range others(old) {
				node[key] = other
				ask(below, other, false)
			}
			node[key] = old
			change(old, below, ask)
		}
	case []any:
		for at, old := range node {
			below := fmt.Sprintf("%s/%d", pointer, at)
			for _, other := range others(old) {
				node[at] = other
				ask(below, other, false)
			}
			node[at] = old
			change(old, below, ask)
		}
	}
}

// others are different values of the same type.
func others(value any) []any {
	switch value := value.(type) {
	case string:
		return []any{"", "Not_valid!", "a/b", strings.Repeat("a", 64)}
	case bool:
		return []any{!value}
	case float64, int64:
		return []any{-1, 0, 70000}
	case []any:
		return []any{[]any{}, append(slices.Clone(value), value[0])}
	default:
		return []any{map[string]any{}}
	}
}

// refused names the fields that the server would refuse, or says `ok`; `panic` where its own code breaks, which it answers with 500.
func refused(object map[string]any) (said string) {
	defer func() {
		if recover() != nil {
			said = "panic"
		}
	}()
	scheme := legacyscheme.Scheme
	strict := kjson.NewSerializerWithOptions(kjson.DefaultMetaFactory, scheme, scheme, kjson.SerializerOptions{Strict: true})
	text := []byte(written(object))
	gvk, err := kjson.DefaultMetaFactory.Interpret(text)
	if err != nil {
		panic(err)
	}
	internal := schema.GroupVersion{Group: gvk.Group, Version: runtime.APIVersionInternal}
	decoded, _, err := serializer.NewCodecFactory(scheme).DecoderToVersion(strict, internal).Decode(text, gvk, nil)
	if err != nil {
		return "decoding"
	}
	m, err := meta.Accessor(decoded)
	if err != nil {
		panic(err)
	}
	switch decoded.(type) {
	case *api.PersistentVolume, *api.Node, *storage.StorageClass, *storage.CSIDriver, *rbac.ClusterRole, *rbac.ClusterRoleBinding, *scheduling.PriorityClass, *node.RuntimeClass, *flowcontrol.FlowSchema,
		*apiextensions.CustomResourceDefinition, *admissionregistration.ValidatingWebhookConfiguration, *admissionregistration.ValidatingAdmissionPolicy:
		m.SetNamespace("")
	default:
		if m.GetNamespace() == "" {
			m.SetNamespace("default")
		}
	}
	m.SetUID("9c8f5b1e-0f0a-4c57-a5a5-5f6f0b9e2f11")
	errs := append(validate(decoded, gvk.GroupVersion()), genericvalidation.ValidateObjectMetaAccessor(m, m.GetNamespace() != "", path.ValidatePathSegmentName, field.NewPath("metadata"))...)
	if len(errs) == 0 {
		return "ok"
	}
	fields := map[string]bool{}
	for _, err := range errs {
		fields[err.Field] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(fields)), " ")
}

// One template in its place, as the strategies prepare and ask.
func template(t *api.PodTemplateSpec) corev.PodValidationOptions {
	pod.DropDisabledTemplateFields(t, nil)
	return pod.GetValidationOptionsFromPodTemplate(t, nil)
}

func jobOptions(t *api.PodTemplateSpec) batchv.JobValidationOptions {
	return batchv.JobValidationOptions{PodValidationOptions: template(t), RequirePrefixedLabels: true}
}

// Prepares and validates an object like each kind's `strategy.go`.
func validate(obj runtime.Object, gv schema.GroupVersion) field.ErrorList {
	switch o := obj.(type) {
	case *apiextensions.CustomResourceDefinition:
		o.Status = apiextensions.CustomResourceDefinitionStatus{}
		for _, v := range o.Spec.Versions {
			if v.Storage {
				o.Status.StoredVersions = []string{v.Name}
				break
			}
		}
		return apiextensionsv.ValidateCustomResourceDefinition(context.Background(), o)
	case *admissionregistration.ValidatingWebhookConfiguration:
		return admissionregistrationv.ValidateValidatingWebhookConfiguration(o)
	case *admissionregistration.ValidatingAdmissionPolicy:
		o.Status = admissionregistration.ValidatingAdmissionPolicyStatus{}
		return admissionregistrationv.ValidateValidatingAdmissionPolicy(o)
	case *api.Pod:
		o.Status = api.PodStatus{}
		if o.Spec.ServiceAccountName == "" {
			o.Spec.ServiceAccountName = "default"
		}
		pod.DropDisabledPodFields(o, nil)
		opts := pod.GetValidationOptionsFromPodSpecAndMeta(&o.Spec, nil, &o.ObjectMeta, nil)
		opts.ResourceIsPod = true
		return corev.ValidatePodCreate(o, opts)
	case *api.PodTemplate:
		return corev.ValidatePodTemplate(o, template(&o.Template))
	case *api.ReplicationController:
		if o.Spec.Template == nil {
			return corev.ValidateReplicationController(o, corev.PodValidationOptions{})
		}
		return corev.ValidateReplicationController(o, template(o.Spec.Template))
	case *api.Service:
		o.Status = api.ServiceStatus{}
		if o.Spec.ClusterIP != "" && len(o.Spec.ClusterIPs) == 0 {
			o.Spec.ClusterIPs = []string{o.Spec.ClusterIP}
		}
		return corev.ValidateServiceCreate(o)
	case *api.Secret:
		return corev.ValidateSecret(o)
	case *api.ConfigMap:
		return corev.ValidateConfigMap(o)
	case *api.ServiceAccount:
		return corev.ValidateServiceAccount(o)
	case *api.Endpoints:
		return corev.ValidateEndpointsCreate(o)
	case *api.Namespace:
		o.Status = api.NamespaceStatus{Phase: api.NamespaceActive}
		return corev.ValidateNamespace(o)
	case *api.Node:
		return corev.ValidateNode(o)
	case *api.LimitRange:
		return corev.ValidateLimitRange(o)
	case *api.ResourceQuota:
		o.Status = api.ResourceQuotaStatus{}
		return corev.ValidateResourceQuota(o)
	case *api.Event:
		return corev.ValidateEventCreate(o, gv)
	case *api.PersistentVolume:
		o.Status = api.PersistentVolumeStatus{}
		pvutil.DropDisabledSpecFields(&o.Spec, nil)
		return corev.ValidatePersistentVolume(o, corev.ValidationOptionsForPersistentVolume(o, nil))
	case *api.PersistentVolumeClaim:
		o.Status = api.PersistentVolumeClaimStatus{}
		pvcutil.DropDisabledFields(&o.Spec, nil)
		pvcutil.EnforceDataSourceBackwardsCompatibility(&o.Spec, nil)
		pvcutil.NormalizeDataSources(&o.Spec)
		return corev.ValidatePersistentVolumeClaim(o, corev.ValidationOptionsForPersistentVolumeClaim(o, nil))
	case *apps.Deployment:
		o.Status = apps.DeploymentStatus{}
		return appsv.ValidateDeployment(o, template(&o.Spec.Template))
	case *apps.ReplicaSet:
		o.Status = apps.ReplicaSetStatus{}
		return appsv.ValidateReplicaSet(o, template(&o.Spec.Template))
	case *apps.DaemonSet:
		o.Status = apps.DaemonSetStatus{}
		return appsv.ValidateDaemonSet(o, template(&o.Spec.Template))
	case *apps.StatefulSet:
		o.Status = apps.StatefulSetStatus{}
		if r := o.Spec.UpdateStrategy.RollingUpdate; r != nil {
			r.MaxUnavailable = nil
		}
		return appsv.ValidateStatefulSet(o, template(&o.Spec.Template))
	case *apps.ControllerRevision:
		return appsv.ValidateControllerRevisionCreate(o)
	case *batch.Job:
		o.Status = batch.JobStatus{}
		if o.Spec.ManualSelector == nil || !*o.Spec.ManualSelector {
			generate(o)
		}
		return batchv.ValidateJob(o, jobOptions(&o.Spec.Template))
	case *batch.CronJob:
		o.Status = batch.CronJobStatus{}
		return batchv.ValidateCronJobCreate(o, template(&o.Spec.JobTemplate.Spec.Template))
	case *autoscaling.HorizontalPodAutoscaler:
		o.Status = autoscaling.HorizontalPodAutoscalerStatus{}
		if b := o.Spec.Behavior; b != nil {
			for _, r := range []*autoscaling.HPAScalingRules{b.ScaleUp, b.ScaleDown} {
				if r != nil {
					r.Tolerance = nil
				}
			}
		}
		isCore := o.Spec.ScaleTargetRef.Kind == "ReplicationController"
		return autoscalingv.ValidateHorizontalPodAutoscaler(o, autoscalingv.HorizontalPodAutoscalerSpecValidationOptions{
			MinReplicasLowerBound:           1,
			ScaleTargetRefValidationOptions: autoscalingv.CrossVersionObjectReferenceValidationOptions{AllowEmptyAPIGroup: isCore},
			ObjectMetricsValidationOptions:  autoscalingv.CrossVersionObjectReferenceValidationOptions{AllowEmptyAPIGroup: true},
		})
	case *certificates.CertificateSigningRequest:
		o.Status = certificates.CertificateSigningRequestStatus{}
		return certificatesv.ValidateCertificateSigningRequestCreate(o)
	case *coordination.Lease:
		o.Spec.Strategy, o.Spec.PreferredHolder = nil, nil
		return coordinationv.ValidateLease(o)
	case *discovery.EndpointSlice:
		for i := range o.Endpoints {
			o.Endpoints[i].DeprecatedTopology = nil
		}
		return discoveryv.ValidateEndpointSliceCreate(o)
	case *flowcontrol.FlowSchema:
		return flowcontrolv.ValidateFlowSchema(o)
	case *flowcontrol.PriorityLevelConfiguration:
		return flowcontrolv.ValidatePriorityLevelConfiguration(o, gv, flowcontrolv.PriorityLevelValidationOptions{})
	case *networking.Ingress:
		o.Status = networking.IngressStatus{}
		return networkingv.ValidateIngressCreate(o)
	case *networking.IngressClass:
		return networkingv.ValidateIngressClass(o)
	case *networking.NetworkPolicy:
		return networkingv.ValidateNetworkPolicy(o, networkingv.NetworkPolicyValidationOptions{})
	case *networking.IPAddress:
		return networkingv.ValidateIPAddress(o)
	case *networking.ServiceCIDR:
		return networkingv.ValidateServiceCIDR(o)
	case *node.RuntimeClass:
		return nodev.ValidateRuntimeClass(o)
	case *policy.PodDisruptionBudget:
		return policyv.ValidatePodDisruptionBudget(o, policyv.PodDisruptionBudgetValidationOptions{})
	case *rbac.Role:
		return rbacv.ValidateRole(o)
	case *rbac.ClusterRole:
		return rbacv.ValidateClusterRole(o, rbacv.ClusterRoleValidationOptions{})
	case *rbac.RoleBinding:
		return rbacv.ValidateRoleBinding(o)
	case *rbac.ClusterRoleBinding:
		return rbacv.ValidateClusterRoleBinding(o)
	case *resource.DeviceClass:
		o.Spec.ExtendedResourceName = nil
		return resourcev.ValidateDeviceClass(o)
	case *resource.ResourceClaim:
		o.Status = resource.ResourceClaimStatus{}
		return resourcev.ValidateResourceClaim(o)
	case *resource.ResourceClaimTemplate:
		return resourcev.ValidateResourceClaimTemplate(o)
	case *resource.ResourceSlice:
		for i := range o.Spec.Devices {
			d := &o.Spec.Devices[i]
			d.BindsToNode, d.BindingConditions, d.BindingFailureConditions, d.AllowMultipleAllocations = nil, nil, nil, nil
			for k, c := range d.Capacity {
				c.RequestPolicy = nil
				d.Capacity[k] = c
			}
		}
		return resourcev.ValidateResourceSlice(o)
	case *scheduling.PriorityClass:
		return schedulingv.ValidatePriorityClass(o)
	case *storage.StorageClass:
		return storagev.ValidateStorageClass(o)
	case *storage.VolumeAttachment:
		o.Status = storage.VolumeAttachmentStatus{}
		return append(storagev.ValidateVolumeAttachment(o), storagev.ValidateVolumeAttachmentV1(o)...)
	case *storage.VolumeAttributesClass:
		return storagev.ValidateVolumeAttributesClass(o)
	case *storage.CSINode:
		return storagev.ValidateCSINode(o, storagev.CSINodeValidationOptions{AllowLongNodeID: true})
	case *storage.CSIDriver:
		return storagev.ValidateCSIDriver(o)
	case *storage.CSIStorageCapacity:
		return storagev.ValidateCSIStorageCapacity(o, storagev.CSIStorageCapacityValidateOptions{})
	}
	panic(fmt.Sprintf("%T has no validation here", obj))
}

// generateSelectorIfNeeded of the job strategy.
func generate(o *batch.Job) {
	t := &o.Spec.Template
	if t.Labels == nil {
		t.Labels = map[string]string{}
	}
	for _, l := range [][2]string{{"job-name", o.Name}, {batch.JobNameLabel, o.Name}, {"controller-uid", string(o.UID)}, {batch.ControllerUidLabel, string(o.UID)}} {
		if _, found := t.Labels[l[0]]; !found {
			t.Labels[l[0]] = l[1]
		}
	}
	if o.Spec.Selector == nil {
		o.Spec.Selector = &metav1.LabelSelector{}
	}
	if o.Spec.Selector.MatchLabels == nil {
		o.Spec.Selector.MatchLabels = map[string]string{}
	}
	if _, found := o.Spec.Selector.MatchLabels[batch.ControllerUidLabel]; !found {
		o.Spec.Selector.MatchLabels[batch.ControllerUidLabel] = string(o.UID)
	}
}
