// Records how Kubernetes parses the small grammars of a manifest: `go run . > verdicts.tsv`.
//
// The strings are made here: words of each grammar, good and bad, and damaged ones, the same in every run. A line has the grammar, the
// string as JSON, and the verdict: `ok`, a number, or the first words of
// each error after a `!`.
package main

import (
	"encoding/json"
	"fmt"
	"math/big"
	"math/rand"
	"os/exec"
	"strings"
	"time"

	"github.com/prometheus/common/model"
	"github.com/robfig/cron/v3"
	"gopkg.in/inf.v0"
	"k8s.io/apimachinery/pkg/api/resource"
	path "k8s.io/apimachinery/pkg/api/validation/path"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// The first words identify an error. The rest are examples and regular expressions.
const words = 70

var random = rand.New(rand.NewSource(1))

func main() {
	for _, module := range []string{"k8s.io/apimachinery", "github.com/robfig/cron/v3", "github.com/prometheus/common"} {
		version, err := exec.Command("go", "list", "-m", module).Output()
		must(err)
		fmt.Printf("# %s", version)
	}
	for _, text := range damaged(quantities(), 900) {
		quantity, err := resource.ParseQuantity(text)
		line("quantity", text, func() string { return nanos(quantity) }, err)
	}
	for _, text := range damaged(schedules(), 900) {
		_, err := cron.ParseStandard(text)
		line("cron", text, ok, err)
	}
	for _, text := range damaged(durations, 500) {
		length, err := time.ParseDuration(text)
		line("duration", text, func() string { return fmt.Sprint(int64(length)) }, err)
		prometheus, err := model.ParseDuration(text)
		line("prometheus", text, func() string { return fmt.Sprint(int64(prometheus)) }, err)
	}
	for _, text := range damaged(names, 160) {
		for _, grammar := range grammars {
			line(grammar.name, text, ok, errors(grammar.judge(text))...)
		}
	}
}

func ok() string { return "ok" }

func errors(said []string) []error {
	var all []error
	for _, words := range said {
		all = append(all, fmt.Errorf("%s", words))
	}
	return all
}

func line(grammar, text string, verdict func() string, errs ...error) {
	quoted, err := json.Marshal(text)
	must(err)
	said := ""
	for _, err := range errs {
		if err != nil {
			first := []rune(strings.NewReplacer("\n", " ", "\t", " ").Replace(err.Error()))
			said += "!" + string(first[:min(len(first), words)])
		}
	}
	if said == "" {
		said = verdict()
	}
	fmt.Printf("%s\t%s\t%s\n", grammar, quoted, said)
}

// nanos is the amount in billionths, the finest step that is kept.
func nanos(quantity resource.Quantity) string {
	exact := new(inf.Dec).Round(quantity.AsDec(), 9, inf.RoundUp)
	scaled := new(big.Int).Set(exact.UnscaledBig())
	return scaled.String()
}

var grammars = []struct {
	name  string
	judge func(string) []string
}{
	{"Label", validation.IsDNS1123Label},
	{"ServiceLabel", validation.IsDNS1035Label},
	{"Subdomain", validation.IsDNS1123Subdomain},
	{"Wildcard", validation.IsWildcardDNS1123Subdomain},
	{"SearchDomain", validation.IsDNS1123SubdomainWithUnderscore},
	{"Qualified", validation.IsQualifiedName},
	{"LabelValue", validation.IsValidLabelValue},
	{"EnvVar", validation.IsRelaxedEnvVarName},
	{"ConfigKey", validation.IsConfigMapKey},
	{"PathSegment", path.IsValidPathSegmentName},
	{"PortName", validation.IsValidPortName},
	{"HeaderName", validation.IsHTTPHeaderName},
	{"DomainPath", fielded(validation.IsDomainPrefixedPath)},
	{"FullyQualified", fielded(validation.IsFullyQualifiedName)},
	{"DomainName", fielded(validation.IsFullyQualifiedDomainName)},
	{"Identifier", validation.IsCIdentifier},
}

// fielded takes the words of errors that name a field.
func fielded(judge func(*field.Path, string) field.ErrorList) func(string) []string {
	return func(text string) []string {
		var said []string
		for _, err := range judge(field.NewPath("x"), text) {
			said = append(said, strings.TrimSpace(err.Detail))
		}
		return said
	}
}

func quantities() []string {
	var all []string
	numbers := []string{
		"0", "1", "-1", "+1", "1.5", ".5", "5.", "0.1", "100", "1024", "1000000", "0.0000000001", "1.00000000049", "999999999999",
		"9223372036854775807", "9223372036854775808", "123456789012345678901234567890", "-0", "00012", "1.10", ".", "", "-", "1.2.3",
	}
	suffixes := []string{
		"", "n", "u", "m", "k", "K", "M", "G", "T", "P", "E", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei", "ki", "mi", "MB", "e3", "E3", "e-3", "E+2",
		"e", "e18", "e-12", "e30", "i", " Gi",
	}
	for _, number := range numbers {
		for _, suffix := range suffixes {
			all = append(all, number+suffix)
		}
	}
	return all
}

func schedules() []string {
	fields := [][]string{
		{"*", "0", "*/5", "59", "60", "0-30", "5/15", "1,2,3", "30-10", "*/0", "*/90", "?", "-1", "1-2-3", "1/2/3", "+5", "1,,2", "x"},
		{"*", "0", "23", "24", "*/2", "9-17", "0-23/4", "9-17/0", "1.5"},
		{"*", "?", "1", "31", "32", "0", "L", "1-7", "*/3"},
		{"*", "1", "12", "13", "0", "JAN", "jan-mar", "DEC-jan", "january", "*/4"},
		{"*", "0", "6", "7", "MON", "mon-fri", "fri-mon", "sun,sat", "1-5", "MON#1", "5L"},
	}
	all := []string{
		"", " ", "@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly", "@reboot", "@Daily", "@daily ", "@every 1h", "@every 1d",
		"@every", "@every  5m", "@every -1h", "* * * *", "* * * * * *", "0 0 31 2 *", "  0 1 * * *  ", "0\t1 * * *", "TZ=UTC 0 0 * * *",
	}
	for range 500 {
		var one []string
		for _, values := range fields {
			one = append(one, values[min(random.Intn(2*len(values)), len(values)-1)%len(values)])
		}
		// Mutate at most one field, or the first error would hide the others.
		odd := random.Intn(len(fields))
		for i := range one {
			if i != odd {
				one[i] = fields[i][0]
			}
		}
		all = append(all, strings.Join(one, " "))
	}
	return all
}

var durations = []string{
	"0", "5s", "30s", "1478s", "-5s", "+5s", "-0", "+0", "5.0s", "5.6s", "5.s", ".5s", "1.0s", "1.00s", "1.004s", "100.00100s", "10ns", "11us", "12µs",
	"12μs", "13ms", "14s", "15m", "16h", "3h30m", "10.5s4m", "-2m3.4s", "1h2m3s4ms5us6ns", "39h9m14.425s", "52763797000ns", "0.3333333333333333333h",
	"9007199254740993ns", "9223372036854775807ns", "9223372036854775.807us", "-9223372036854775808ns", "0.100000000000000000000h", "", "3", "-", "s",
	".", "-.", ".s", "+.s", "1d", "1w", "1y", "1d12h", "1y2w3d", "2w1d", "1h1d", "5m5m", "9223372036854775808ns", "3000000h", "1e3s", "1 s", " 1s", "1s ",
	"1M", "1H", "0s", "0x5s", "1_000s", "1h-5m", "300y", "1ms1s", "1.5d",
}

var names = []string{
	"a", "web", "web-1", "1", "123", "0a", "A", "Web", "a.b", "a.b.c", "a..b", ".a", "a.", "-a", "a-", "a_b", "_a", "a_", "", " ", "a b", "a/b", "/a", "a/", "a/b/c",
	"example.com/Name", "example.com/", "EXAMPLE.com/x", "*.example.com", "*", "*.", "*.*.a", "a.*", "kubernetes.io/name", "a--b", "a-1-2", "12-34", "end-", ".", "..", "..a", "...",
	"a%b", "a:b", "a=b", "a,b", "é", "a\tb", "a\nb", "_http._tcp.example", "example.com.", "a.b.", "sixteen-letters-", "fifteen-letters", "longer-than-fifteen",
	strings.Repeat("a", 63), strings.Repeat("a", 64), strings.Repeat("a.", 126) + "a", strings.Repeat("a.", 127), strings.Repeat("a", 253), strings.Repeat("a", 254),
	strings.Repeat("a", 64) + ".com", "example.com/" + strings.Repeat("a", 64), strings.Repeat("b", 254) + "/a", "example.com/a/b%20c", "example.com/a?b",
}

// damaged adds texts with one or two characters more, less or other, up to `most` in all, each once.
func damaged(texts []string, most int) []string {
	const characters = "0123456789aAbeEgGhimMnsTuwz.-+_/*,? %@=é"
	signs := []rune(characters)
	seen := map[string]bool{}
	var all []string
	add := func(text string) {
		if !seen[text] {
			seen[text] = true
			all = append(all, text)
		}
	}
	for _, text := range texts {
		add(text)
	}
	for len(all) < max(most, len(texts)+most/5) {
		text := []rune(texts[random.Intn(len(texts))])
		for range 1 + random.Intn(2) {
			at := random.Intn(len(text) + 1)
			sign := signs[random.Intn(len(signs))]
			switch {
			case at == len(text) || random.Intn(3) == 0:
				text = append(text[:at:at], append([]rune{sign}, text[at:]...)...)
			case random.Intn(2) == 0:
				text = append(text[:at:at], text[at+1:]...)
			default:
				text[at] = sign
			}
		}
		add(string(text))
	}
	return all
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}
