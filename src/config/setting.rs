//! An entry of `rules`: a severity and parameters.

use seaworthy_yaml::{Kind, Node};
use serde_json::{Value, json};

use super::read::{ConfigReader, Noun, Read};
use super::values::{ConfiguredLevel, Param, WordTable};

/// The one key that is not a parameter.
const SEVERITY: &str = "severity";

/// The settings of one rule, case or group.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RuleSetting {
    /// The severity, or `None` to keep that of the rule.
    pub level: Option<ConfiguredLevel>,
    /// Values for the parameters of a rule.
    pub params: WordTable<Param>,
}

impl Read for RuleSetting {
    fn noun() -> Noun {
        let Noun { one, many } = ConfiguredLevel::noun();
        Noun::new(
            format!("{one}, or a mapping of `severity` and parameters to values"),
            format!("{many}, or to `severity` and parameters with their values"),
        )
    }

    fn schema() -> Value {
        let level = ConfiguredLevel::schema();
        let mapping = json!({"type": "object", "properties": {SEVERITY: level}});
        json!({"anyOf": [level, mapping]})
    }

    fn read(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        match node.kind() {
            Kind::Scalar => Some(Self {
                level: Some(ConfiguredLevel::read(node, reader)?),
                ..Self::default()
            }),
            Kind::Sequence => {
                reader.wrong_type(node, &Self::noun().one);
                None
            }
            Kind::Mapping => Self::from_mapping(node, reader),
        }
    }
}

impl RuleSetting {
    fn from_mapping(node: Node<'_>, reader: &mut ConfigReader<'_>) -> Option<Self> {
        let mut params = WordTable::<Param>::read(node, reader)?;
        params.0.retain(|(word, _)| word.text != SEVERITY);
        let level = node.get(SEVERITY).filter(|level| !level.is_null());
        let level = match level {
            Some(level) => Some(ConfiguredLevel::read(level, reader)?),
            None => None,
        };
        Some(Self { level, params })
    }
}
