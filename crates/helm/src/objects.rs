//! The built-in objects: `.Release`, `.Capabilities`, `.Chart` and `.Files`.

use seaworthy_base::value::{Constraint, SemVer};

use super::context::Context;
use super::instance::Instance;
use super::template::{
    GoData, GoMapEntry, GoValue, ListKind, MapKind, SourceRole, StructType, TextSource,
    WrittenValue,
};
use super::{Error, ErrorKind, HelmVersion};

/// The defaults of Helm 3.22 and 4.3 without a cluster: the version and the API groups of their Kubernetes client.
const KUBE_VERSION: &str = "v1.37.0";
const API_VERSIONS: &str = "v1 admissionregistration.k8s.io/v1 admissionregistration.k8s.io/v1alpha1 admissionregistration.k8s.io/v1beta1 \
    internal.apiserver.k8s.io/v1alpha1 apps/v1 apps/v1beta1 apps/v1beta2 authentication.k8s.io/v1 \
    authentication.k8s.io/v1alpha1 authentication.k8s.io/v1beta1 authorization.k8s.io/v1 \
    authorization.k8s.io/v1beta1 autoscaling/v1 autoscaling/v2 batch/v1 batch/v1beta1 certificates.k8s.io/v1 \
    certificates.k8s.io/v1beta1 certificates.k8s.io/v1alpha1 coordination.k8s.io/v1alpha2 \
    coordination.k8s.io/v1beta1 coordination.k8s.io/v1 discovery.k8s.io/v1 discovery.k8s.io/v1beta1 \
    events.k8s.io/v1 events.k8s.io/v1beta1 extensions/v1beta1 flowcontrol.apiserver.k8s.io/v1 \
    flowcontrol.apiserver.k8s.io/v1beta1 flowcontrol.apiserver.k8s.io/v1beta2 flowcontrol.apiserver.k8s.io/v1beta3 \
    lifecycle.k8s.io/v1alpha1 networking.k8s.io/v1 networking.k8s.io/v1beta1 node.k8s.io/v1 node.k8s.io/v1alpha1 \
    node.k8s.io/v1beta1 policy/v1 policy/v1beta1 rbac.authorization.k8s.io/v1 rbac.authorization.k8s.io/v1beta1 \
    rbac.authorization.k8s.io/v1alpha1 resource.k8s.io/v1 resource.k8s.io/v1beta2 resource.k8s.io/v1beta1 \
    resource.k8s.io/v1alpha3 scheduling.k8s.io/v1alpha3 scheduling.k8s.io/v1beta1 scheduling.k8s.io/v1 \
    storage.k8s.io/v1beta1 storage.k8s.io/v1 storage.k8s.io/v1alpha1 storagemigration.k8s.io/v1 \
    storagemigration.k8s.io/v1beta1 apiextensions.k8s.io/v1beta1 apiextensions.k8s.io/v1";

#[rustfmt::skip]
static METADATA: StructType = StructType {
    name: "struct { chart.Metadata; IsRoot bool }",
    fields: &[
        ("Name", "name"), ("Home", "home"), ("Sources", "sources"), ("Version", "version"), ("Description", "description"),
        ("Keywords", "keywords"), ("Maintainers", "maintainers"), ("Icon", "icon"), ("APIVersion", "apiVersion"),
        ("Condition", "condition"), ("Tags", "tags"), ("AppVersion", "appVersion"), ("Deprecated", "deprecated"),
        ("Annotations", "annotations"), ("KubeVersion", "kubeVersion"), ("Dependencies", "dependencies"), ("Type", "type"),
        ("IsRoot", "IsRoot"),
    ],
};
static MAINTAINER: StructType = StructType {
    name: "*chart.Maintainer",
    fields: &[("Name", "name"), ("Email", "email"), ("URL", "url")],
};
#[rustfmt::skip]
static DEPENDENCY: StructType = StructType {
    name: "*chart.Dependency",
    fields: &[
        ("Name", "name"), ("Version", "version"), ("Repository", "repository"), ("Condition", "condition"), ("Tags", "tags"),
        ("Enabled", "enabled"), ("ImportValues", "import-values"), ("Alias", "alias"),
    ],
};
static CAPABILITIES: StructType = StructType {
    name: "*common.Capabilities",
    fields: &[
        ("KubeVersion", "KubeVersion"),
        ("APIVersions", "APIVersions"),
        ("HelmVersion", "HelmVersion"),
    ],
};
static KUBE: StructType = StructType {
    name: "common.KubeVersion",
    fields: &[
        ("Version", "Version"),
        ("Major", "Major"),
        ("Minor", "Minor"),
    ],
};
static BUILD: StructType = StructType {
    name: "version.BuildInfo",
    fields: &[
        ("Version", "version"),
        ("GitCommit", "git_commit"),
        ("GitTreeState", "git_tree_state"),
        ("GoVersion", "go_version"),
    ],
};

impl<'a> Context<'a> {
    pub(super) fn is_v3(&self) -> bool {
        self.release.helm_version == HelmVersion::V3
    }

    pub(super) fn values_kind(&self) -> MapKind {
        MapKind::Values(if self.is_v3() {
            "chartutil.Values"
        } else {
            "common.Values"
        })
    }

    pub(super) fn release_object(&self) -> Result<GoValue<'a>, Error> {
        let (heap, release) = (self.heap, self.release);
        let is_label = |label: &str| {
            !label.is_empty()
                && label.trim_matches('-') == label
                && label
                    .bytes()
                    .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
        };
        if release.name.len() > 53 || !release.name.split('.').all(is_label) {
            return Err(Error::new(
                ErrorKind::Values,
                format!(
                    "release name {:?} must be a lowercase DNS name of at most 53 characters",
                    release.name
                ),
                None,
            ));
        }
        let fields = [
            ("Name", heap.string(&release.name)),
            ("Namespace", heap.string(&release.namespace)),
            ("Service", heap.string("Helm")),
            ("Revision", GoData::Int(1).into()),
            ("IsInstall", GoData::Bool(!release.is_upgrade).into()),
            ("IsUpgrade", GoData::Bool(release.is_upgrade).into()),
        ];
        Ok(heap.object(MapKind::Any, fields))
    }

    /// Also checks the chart's `kubeVersion`.
    pub(super) fn capabilities(&self) -> Result<GoValue<'a>, Error> {
        let (heap, root) = (self.heap, &self.chart.root);
        let given = self
            .release
            .kube_version
            .as_deref()
            .unwrap_or(KUBE_VERSION)
            .trim();
        let full = given.strip_prefix('v').unwrap_or(given);
        // Helm ignores a suffix such as `-gke.1` when it checks `kubeVersion`. Only Helm 4 keeps it in `.Version`.
        let numbers = full
            .split(|letter: char| !letter.is_ascii_digit() && letter != '.')
            .next()
            .unwrap_or_default()
            .trim_end_matches('.');
        let Some(version) = SemVer::parse(numbers).filter(|_| numbers.contains('.')) else {
            return Err(Error::new(
                ErrorKind::Values,
                format!("invalid kube version '{given}': could not parse {given:?} as version"),
                None,
            ));
        };
        let wanted = root.metadata.text_at("kubeVersion");
        if !wanted.is_empty()
            && !Constraint::parse(&wanted).is_some_and(|wanted| wanted.matches(&version))
        {
            let place =
                self.chart.files[root.metadata_file].at(root.metadata.span_at("kubeVersion"));
            return Err(Error::new(
                ErrorKind::KubeVersion,
                format!(
                    "chart requires kubeVersion: {wanted} which is incompatible with Kubernetes v{numbers}"
                ),
                Some(place),
            ));
        }
        let (shown, helm) = if self.is_v3() {
            (numbers, "v3.22.0")
        } else {
            (full, "v4.3.1")
        };
        let [major, minor, _] = version.numbers.map(|number| number.to_string());
        let kube = [
            ("Version", format!("v{shown}")),
            ("GitVersion", format!("v{shown}")),
            ("String", format!("v{numbers}")),
            ("Major", major),
            ("Minor", minor),
        ];
        let build = [
            ("Version", helm),
            ("GitCommit", ""),
            ("GitTreeState", ""),
            ("GoVersion", "go1.26.8"),
        ];
        let apis = API_VERSIONS
            .split(' ')
            .filter(|_| !self.release.replaces_api_versions)
            .chain(self.release.api_versions.iter().map(String::as_str));
        let fields = [
            (
                "KubeVersion",
                heap.object(
                    MapKind::Struct(&KUBE),
                    kube.map(|(key, text)| (key, heap.string(&text))),
                ),
            ),
            (
                "APIVersions",
                heap.list(
                    ListKind::Versions,
                    apis.map(|api| heap.str(api, TextSource::default())),
                )
                .into(),
            ),
            (
                "HelmVersion",
                heap.object(
                    MapKind::Struct(&BUILD),
                    build.map(|(key, text)| (key, heap.string(text))),
                ),
            ),
        ];
        Ok(heap.object(MapKind::Struct(&CAPABILITIES), fields))
    }

    pub(super) fn files_object(&self, instance: &Instance<'a>) -> GoValue<'a> {
        let files = instance.package.other_files.iter().map(|(name, &index)| {
            let text = self.content(index);
            (name.as_str(), self.heap.bytes(text.text, text.source))
        });
        self.heap.object(MapKind::Files, files)
    }

    pub(super) fn chart_object(&self, instance: &Instance<'a>) -> GoValue<'a> {
        let (heap, package) = (self.heap, instance.package);
        let (metadata, file) = (&package.metadata, package.metadata_file);
        let is_root = std::ptr::eq(package, &self.chart.root);
        let strings = |written: &WrittenValue, key| {
            GoValue::from(
                heap.list(
                    ListKind::Strings,
                    written
                        .items_at(key)
                        .iter()
                        .map(|item| heap.string(&item.text())),
                ),
            )
        };
        let maintainers = metadata
            .items_at("maintainers")
            .iter()
            .map(|maintainer| self.record(&MAINTAINER, maintainer, file, []));
        let dependencies = instance.dependencies.iter().map(|dependency| {
            let fields = [
                ("Name", heap.string(&dependency.key)),
                ("Enabled", GoData::Bool(true).into()),
                ("Tags", strings(&dependency.entry, "tags")),
                ("ImportValues", strings(&dependency.entry, "import-values")),
            ];
            self.record(&DEPENDENCY, &dependency.entry, dependency.file, fields)
        });
        let annotations = metadata.get("annotations").map_or_else(
            || heap.map(MapKind::Nil, []),
            |written| {
                heap.map(
                    MapKind::Strings,
                    written
                        .entries()
                        .iter()
                        .map(|entry| GoMapEntry::new(&entry.key, heap.string(&entry.value.text()))),
                )
            },
        );
        let mut fields = vec![
            ("Name", heap.string(instance.name)),
            ("Sources", strings(metadata, "sources")),
            ("Keywords", strings(metadata, "keywords")),
            ("Maintainers", heap.list(ListKind::Any, maintainers).into()),
            (
                "Dependencies",
                heap.list(ListKind::Any, dependencies).into(),
            ),
            (
                "Deprecated",
                GoData::Bool(metadata.text_at("deprecated") == "true").into(),
            ),
            ("Annotations", annotations.into()),
            ("IsRoot", GoData::Bool(is_root).into()),
        ];
        // Helm's loader assumes `v1` if `apiVersion` is missing.
        fields.extend(
            metadata
                .text_at("apiVersion")
                .is_empty()
                .then(|| ("APIVersion", heap.string("v1"))),
        );
        fields.extend(
            self.release
                .chart_version
                .as_ref()
                .filter(|_| is_root)
                .map(|version| ("Version", heap.string(version))),
        );
        self.record(&METADATA, metadata, file, fields)
    }

    /// A struct in Helm 3, a map in Helm 4. Fields that are not in `special` are strings.
    fn record(
        &self,
        shape: &'static StructType,
        written: &WrittenValue,
        file: usize,
        special: impl IntoIterator<Item = (&'a str, GoValue<'a>)>,
    ) -> GoValue<'a> {
        // Helm's `sanitizeString` replaces each white space character in the metadata with a space.
        let strings = shape.fields.iter().map(|&(name, key)| {
            let source = written.get(key).map(|field| TextSource {
                span: field.span,
                ..TextSource::file(file as u32, SourceRole::Value).derived()
            });
            (
                name,
                self.heap
                    .string(&written.text_at(key).replace(char::is_whitespace, " "))
                    .data
                    .at(source.unwrap_or_default()),
            )
        });
        self.heap.object(
            if self.is_v3() {
                MapKind::Struct(shape)
            } else {
                MapKind::Any
            },
            strings.chain(special),
        )
    }
}
