// Writes what Kubernetes' own authorizer grants: `go run . > verdicts.tsv`.
//
// Checks every request in requests.txt against every rule in rules.txt, and then for each user in people.txt in the cluster of
// cluster.yaml, whose aggregated ClusterRoles the controller of Kubernetes fills first. A line that begins with `rule` has a rule; one
// with `who` has a user, their groups and the namespace (`-` for none). The following lines are the requests, with `yes` or
// `no`. A request is a verb, and a path or a group (`core`), a resource, and perhaps the name of an object.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"strings"
	"time"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/authentication/user"
	"k8s.io/apiserver/pkg/authorization/authorizer"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/testing"
	"k8s.io/kubernetes/pkg/controller/clusterroleaggregation"
	"k8s.io/kubernetes/pkg/registry/rbac/validation"
	"k8s.io/kubernetes/plugin/pkg/auth/authorizer/rbac"
	"sigs.k8s.io/yaml"
)

func main() {
	fmt.Println("# k8s.io/kubernetes v1.34.2: plugin/pkg/auth/authorizer/rbac, pkg/controller/clusterroleaggregation")
	requests := lines("requests.txt")
	for _, text := range lines("rules.txt") {
		var rule rbacv1.PolicyRule
		must(json.Unmarshal([]byte(text), &rule))
		fmt.Printf("rule\t%s\n", text)
		for _, request := range requests {
			verdict(rbac.RuleAllows(attributes(request, nil, ""), &rule), request)
		}
	}
	authorizer := cluster()
	for _, who := range lines("people.txt") {
		words := strings.Fields(who)
		namespace := strings.TrimPrefix(words[len(words)-1], "-")
		info := &user.DefaultInfo{Name: words[0], Groups: words[1 : len(words)-1]}
		fmt.Printf("who\t%s\n", who)
		for _, request := range requests {
			decision, _, err := authorizer.Authorize(context.Background(), attributes(request, info, namespace))
			must(err)
			verdict(decision == allow, request)
		}
	}
}

const allow = authorizer.DecisionAllow

func verdict(granted bool, request string) {
	word := "no"
	if granted {
		word = "yes"
	}
	fmt.Printf("%s\t%s\n", word, request)
}

func attributes(request string, who user.Info, namespace string) authorizer.AttributesRecord {
	words := strings.Fields(request)
	if strings.HasPrefix(words[1], "/") {
		return authorizer.AttributesRecord{User: who, Verb: words[0], Path: words[1]}
	}
	resource, subresource, _ := strings.Cut(words[2], "/")
	record := authorizer.AttributesRecord{
		User: who, Verb: words[0], Namespace: namespace, Resource: resource, Subresource: subresource, ResourceRequest: true,
	}
	if words[1] != "core" {
		record.APIGroup = words[1]
	}
	if len(words) > 3 {
		record.Name = words[3]
	}
	return record
}

// The authorizer of the cluster in cluster.yaml.
func cluster() authorizer.Authorizer {
	var roles []*rbacv1.Role
	var bindings []*rbacv1.RoleBinding
	var clusterBindings []*rbacv1.ClusterRoleBinding
	var clusterRoles []runtime.Object
	text, err := os.ReadFile("cluster.yaml")
	must(err)
	for _, document := range strings.Split(string(text), "\n---\n") {
		var kind metav1.TypeMeta
		must(yaml.Unmarshal([]byte(document), &kind))
		switch kind.Kind {
		case "Role":
			roles = append(roles, read[rbacv1.Role](document))
		case "RoleBinding":
			bindings = append(bindings, read[rbacv1.RoleBinding](document))
		case "ClusterRole":
			clusterRoles = append(clusterRoles, read[rbacv1.ClusterRole](document))
		case "ClusterRoleBinding":
			clusterBindings = append(clusterBindings, read[rbacv1.ClusterRoleBinding](document))
		default:
			panic(document)
		}
	}
	_, all := validation.NewTestRuleResolver(roles, bindings, aggregated(clusterRoles), clusterBindings)
	return rbac.New(all, all, all, all)
}

func read[T any](document string) *T {
	var object T
	must(yaml.UnmarshalStrict([]byte(document), &object))
	return &object
}

// The ClusterRoles once the controller has nothing left to do.
func aggregated(roles []runtime.Object) []*rbacv1.ClusterRole {
	client := fake.NewSimpleClientset(roles...)
	resource := rbacv1.SchemeGroupVersion.WithResource("clusterroles")
	// The controller applies the rules, which this client does not know how to do.
	client.PrependReactor("patch", "clusterroles", func(action testing.Action) (bool, runtime.Object, error) {
		patch := action.(testing.PatchAction)
		object, err := client.Tracker().Get(resource, "", patch.GetName())
		must(err)
		role := object.(*rbacv1.ClusterRole).DeepCopy()
		var applied rbacv1.ClusterRole
		must(json.Unmarshal(patch.GetPatch(), &applied))
		role.Rules = applied.Rules
		return true, role, client.Tracker().Update(resource, role, "")
	})
	factory := informers.NewSharedInformerFactory(client, 0)
	controller := clusterroleaggregation.NewClusterRoleAggregation(factory.Rbac().V1().ClusterRoles(), client.RbacV1())
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	factory.Start(ctx.Done())
	go controller.Run(ctx, 1)
	var before []*rbacv1.ClusterRole
	for {
		time.Sleep(3 * time.Second)
		list, err := client.RbacV1().ClusterRoles().List(ctx, metav1.ListOptions{})
		must(err)
		var now []*rbacv1.ClusterRole
		for at := range list.Items {
			now = append(now, &list.Items[at])
		}
		if reflect.DeepEqual(now, before) {
			return now
		}
		before = now
	}
}

// The lines of a file, without blanks and comments.
func lines(name string) []string {
	file, err := os.Open(name)
	must(err)
	defer file.Close()
	var found []string
	for scanner := bufio.NewScanner(file); scanner.Scan(); {
		if line := strings.TrimSpace(scanner.Text()); line != "" && !strings.HasPrefix(line, "#") {
			found = append(found, line)
		}
	}
	return found
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
