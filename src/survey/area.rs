//! The areas of a survey, and the questions that each has to answer.

/// An area of production readiness.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Area {
    /// How the cluster is built and rebuilt.
    Installation,
    /// API servers and etcd.
    ControlPlane,
    /// Metrics and alerting.
    Monitoring,
    /// Backups and their destinations.
    Backup,
    /// The sources of images.
    Registry,
    /// CI, Git servers and GitOps controllers.
    Delivery,
    /// Volumes and their provisioners.
    Storage,
    /// Ceph, if the cluster uses it.
    Ceph,
    /// Logs and other evidence of failures.
    Debugging,
    /// Workloads, and everything outside the other areas.
    Workloads,
}

impl Area {
    /// Every area, in the order of the page.
    pub const ALL: [Self; 10] = [
        Self::Installation,
        Self::ControlPlane,
        Self::Monitoring,
        Self::Backup,
        Self::Registry,
        Self::Delivery,
        Self::Storage,
        Self::Ceph,
        Self::Debugging,
        Self::Workloads,
    ];

    /// Its heading.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Installation => "Installation",
            Self::ControlPlane => "Control plane",
            Self::Monitoring => "Monitoring",
            Self::Backup => "Backup",
            Self::Registry => "Registry",
            Self::Delivery => "CI and Git",
            Self::Storage => "Storage",
            Self::Ceph => "Ceph",
            Self::Debugging => "Debugging",
            Self::Workloads => "Workloads",
        }
    }

    /// Returns whether a cluster can be ready without this area.
    #[must_use]
    pub const fn is_optional(self) -> bool {
        matches!(self, Self::Ceph)
    }

    /// Returns the area of a rule's findings.
    #[must_use]
    pub fn for_rule(group: &str, rule: &str) -> Self {
        let is_delivery = || {
            let mut prefixes = ["ci-", "forge-", "gitops-"].iter();
            prefixes.any(|prefix| rule.starts_with(prefix))
        };
        match group {
            "bootstrap" if is_delivery() => Self::Delivery,
            "bootstrap" => Self::Installation,
            "control-plane" => Self::ControlPlane,
            "monitoring" => Self::Monitoring,
            "backup" => Self::Backup,
            "registry" => Self::Registry,
            "storage" => Self::Storage,
            "ceph" => Self::Ceph,
            "debugging" => Self::Debugging,
            _ => Self::Workloads,
        }
    }

    /// The questions of the area, in the order of the page.
    pub fn questions(self) -> impl Iterator<Item = Question> {
        let all = Question::ALL.into_iter();
        all.filter(move |question| question.area() == self)
    }
}

/// A question that the survey answers from the manifests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[expect(missing_docs, reason = "`text` describes each variant")]
pub enum Question {
    Definition,
    Version,
    ControlPlaneNodes,
    ControlPlaneSettings,
    Metrics,
    AlertSender,
    AlertTarget,
    BackupMaker,
    BackupTarget,
    EtcdBackup,
    ImageSource,
    OwnRegistry,
    Applier,
    ManifestSource,
    Forge,
    StorageClass,
    StorageDriver,
    Claim,
    CephCluster,
    CephPool,
    Logs,
    LastWords,
    Running,
    Database,
    Hostname,
}

impl Question {
    const ALL: [Self; 25] = [
        Self::Definition,
        Self::Version,
        Self::ControlPlaneNodes,
        Self::ControlPlaneSettings,
        Self::Metrics,
        Self::AlertSender,
        Self::AlertTarget,
        Self::BackupMaker,
        Self::BackupTarget,
        Self::EtcdBackup,
        Self::ImageSource,
        Self::OwnRegistry,
        Self::Applier,
        Self::ManifestSource,
        Self::Forge,
        Self::StorageClass,
        Self::StorageDriver,
        Self::Claim,
        Self::CephCluster,
        Self::CephPool,
        Self::Logs,
        Self::LastWords,
        Self::Running,
        Self::Database,
        Self::Hostname,
    ];

    /// Returns the area of the question.
    #[must_use]
    pub const fn area(self) -> Area {
        match self {
            Self::Definition | Self::Version => Area::Installation,
            Self::ControlPlaneNodes | Self::ControlPlaneSettings => Area::ControlPlane,
            Self::Metrics | Self::AlertSender | Self::AlertTarget => Area::Monitoring,
            Self::BackupMaker | Self::BackupTarget | Self::EtcdBackup => Area::Backup,
            Self::ImageSource | Self::OwnRegistry => Area::Registry,
            Self::Applier | Self::ManifestSource | Self::Forge => Area::Delivery,
            Self::StorageClass | Self::StorageDriver | Self::Claim => Area::Storage,
            Self::CephCluster | Self::CephPool => Area::Ceph,
            Self::Logs | Self::LastWords => Area::Debugging,
            Self::Running | Self::Database | Self::Hostname => Area::Workloads,
        }
    }

    /// Returns the text of the question.
    #[must_use]
    pub const fn text(self) -> &'static str {
        match self {
            Self::Definition => "How is the cluster built?",
            Self::Version => "Which Kubernetes version does it run?",
            Self::ControlPlaneNodes => "How many control-plane nodes are there?",
            Self::ControlPlaneSettings => "Which components are configured?",
            Self::Metrics => "What collects metrics?",
            Self::AlertSender => "What sends alerts?",
            Self::AlertTarget => "Where are alerts sent?",
            Self::BackupMaker => "What creates backups?",
            Self::BackupTarget => "Where are backups stored?",
            Self::EtcdBackup => "What backs up etcd?",
            Self::ImageSource => "Where do images come from?",
            Self::OwnRegistry => "Which registries and mirrors run here?",
            Self::Applier => "What applies the manifests?",
            Self::ManifestSource => "Where do the manifests come from?",
            Self::Forge => "Which Git servers, CI servers and runners run here?",
            Self::StorageClass => "Which storage classes are there?",
            Self::StorageDriver => "What provides volumes?",
            Self::Claim => "Which workloads store data in volumes?",
            Self::CephCluster => "Which Ceph clusters are there?",
            Self::CephPool => "How is their data replicated?",
            Self::Logs => "What collects logs?",
            Self::LastWords => "Do failed pods leave a termination message?",
            Self::Running => "Which workloads run?",
            Self::Database => "Which databases are there?",
            Self::Hostname => "What is exposed outside the cluster?",
        }
    }

    /// Returns whether production readiness requires an answer.
    #[must_use]
    pub const fn is_required(self) -> bool {
        matches!(
            self,
            Self::Definition
                | Self::Version
                | Self::ControlPlaneNodes
                | Self::Metrics
                | Self::AlertTarget
                | Self::BackupMaker
                | Self::BackupTarget
                | Self::EtcdBackup
                | Self::ImageSource
                | Self::Applier
                | Self::ManifestSource
                | Self::StorageClass
                | Self::CephCluster
                | Self::Logs
                | Self::Running
        )
    }
}
