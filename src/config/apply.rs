//! Validates the rule names and parameters of a configuration, and applies the parameters.

use rustc_hash::FxHashSet;
use seaworthy_base::files::Locator;
use seaworthy_base::finding::Problem;
use seaworthy_engine::RuleDefinition;
use seaworthy_project::source::DirectoryError;
use serde_json::Value;

use super::file::Configuration;
use super::find::ConfigError;
use super::names::{RuleCase, RuleNames, UnknownWord};
use super::read::{listed, suggestion};
use super::setting::RuleSetting;
use super::values::{Param, Word, WordTable};

/// The rule and the parameter that `registries` sets.
const ALLOWING: (&str, &str) = ("image-registry-not-allowed", "allowed");

/// Parameter values, by rule index.
type Values = Vec<(usize, Vec<(String, Value)>)>;

impl Configuration {
    /// Writes the configured parameters into the rule files.
    ///
    /// # Errors
    ///
    /// Lists every unknown rule, case, group, profile and parameter, and every value of the wrong type.
    pub fn apply(&self, rules: &mut [RuleDefinition]) -> Result<(), ConfigError> {
        let (chain, names) = (self.chain(), RuleNames::from_files(rules));
        let enforced: Vec<_> = (0..chain.len())
            .map(|index| names.enforced(&chain[..index]))
            .collect();
        let files = || chain.iter().zip(&enforced);
        let registry_rule = names.rule(ALLOWING.0);
        let free = files()
            .filter(|(_, enforced)| !registry_rule.is_some_and(|rule| is_among(rule, enforced)));
        let registries = free.flat_map(|(file, _)| &file.registries);
        let registries: Vec<Value> = registries.map(|one| Value::from(&**one)).collect();
        let mut allowing = rules.iter_mut().filter(|rule| rule.id == ALLOWING.0);
        if let Some(rule) = allowing.next().filter(|_| !registries.is_empty()) {
            let params = &mut rule.file.params;
            params.insert(ALLOWING.1.to_owned(), Value::Array(registries));
        }
        let mut all = Vec::new();
        for (file, enforced) in files() {
            let values = file
                .own_values(rules)
                .map_err(ConfigError::Wrong)?
                .into_iter();
            all.extend(values.filter(|(rule, _)| !is_among(*rule, enforced)));
        }
        for (rule, params) in all {
            rules[rule].file.params.extend(params);
        }
        Ok(())
    }

    /// Returns each override that changes parameters, by index, with the changed rules. Call [`Configuration::apply`] first.
    #[must_use]
    pub fn overridden(
        &self,
        rules: &[RuleDefinition],
    ) -> Vec<(usize, Vec<(usize, RuleDefinition)>)> {
        let names = RuleNames::from_files(rules);
        let chain = self.chain();
        let all = chain.iter().enumerate().flat_map(|(index, file)| {
            let enforced = names.enforced(&chain[..index]);
            let places = Locator::new(file.path.clone(), &file.text);
            let values = file.overrides.iter().map(|own| {
                let values = table_params(&own.rules, &names, rules, &places);
                let mut values = values.unwrap_or_default();
                values.retain(|(rule, _)| !is_among(*rule, &enforced));
                values
            });
            values.collect::<Vec<_>>()
        });
        let with = |(rule, params): (usize, Vec<_>)| {
            let mut own = rules[rule].clone();
            own.file.params.extend(params);
            (rule, own)
        };
        let all = all.enumerate().filter(|(_, values)| !values.is_empty());
        all.map(|(index, values)| (index, values.into_iter().map(with).collect()))
            .collect()
    }

    /// Validates this file, including its overrides, and returns its top-level parameters.
    fn own_values(&self, rules: &[RuleDefinition]) -> Result<Values, Vec<Problem>> {
        let places = Locator::new(self.path.clone(), &self.text);
        let names = RuleNames::from_files(rules);
        let words = self.select.iter().chain(&self.ignore).chain(&self.enforce);
        let mut problems: Vec<_> = words
            .filter_map(|word| unknown_word(names.find(&word.text), word, &places))
            .collect();
        let profiles = self.profile.iter();
        problems.extend(
            profiles.filter_map(|word| unknown_word(names.profile(&word.text), word, &places)),
        );
        let mut values = Vec::new();
        match table_params(&self.rules, &names, rules, &places) {
            Ok(own) => values = own,
            Err(wrong) => problems.extend(wrong),
        }
        for own in &self.overrides {
            let wrong = table_params(&own.rules, &names, rules, &places).err();
            problems.extend(wrong.into_iter().flatten());
        }
        if problems.is_empty() {
            return Ok(values);
        }
        problems.sort_by_key(|problem| problem.place.start);
        Err(problems)
    }

    /// Locates the parameters that keep a rule from compiling. Returns `None` if the configuration sets none.
    #[must_use]
    pub fn refused(&self, id: &str, why: &str) -> Option<ConfigError> {
        let (file, word) = self.params_source(id)?;
        let places = Locator::new(file.path.clone(), &file.text);
        let message = format!("invalid parameters for `{id}`: {why}");
        Some(ConfigError::Wrong(vec![places.problem(word.span, message)]))
    }

    /// Whether the configuration sets parameters of a rule.
    #[must_use]
    pub fn sets_params(&self, id: &str) -> bool {
        self.params_source(id).is_some()
    }

    /// Finds the file and the key that set the parameters of a rule.
    fn params_source(&self, id: &str) -> Option<(&Self, &Word)> {
        let chain = self.chain().into_iter().rev();
        let mut words = chain.flat_map(|file| {
            let of_overrides = file.overrides.iter().map(|own| &own.rules);
            let tables = std::iter::once(&file.rules).chain(of_overrides);
            let entries = tables.flat_map(|table| &table.0);
            let given = entries.filter(|(_, setting)| !setting.params.0.is_empty());
            given.map(move |(word, _)| (file, word))
        });
        words.find(|(_, word)| word.text == id)
    }
}

impl Configuration {
    /// Locates the error for an unreadable entry of [`Configuration::rule_directories`].
    #[must_use]
    pub fn refused_directory(&self, index: usize, why: &DirectoryError) -> Option<ConfigError> {
        let (file, word) = self.rule_directory_entries().nth(index)?;
        let places = Locator::new(file.path.clone(), &file.text);
        let problem = places.problem(word.span, why.to_string());
        Some(ConfigError::Wrong(vec![problem]))
    }
}

/// The parameters of a table, by rule.
fn table_params(
    table: &WordTable<RuleSetting>,
    names: &RuleNames<'_>,
    rules: &[RuleDefinition],
    places: &Locator<'_>,
) -> Result<Values, Vec<Problem>> {
    let (mut values, mut problems) = (Vec::new(), Vec::new());
    for (word, setting) in &table.0 {
        if setting.params.0.is_empty() {
            problems.extend(unknown_word(names.find(&word.text), word, places));
            continue;
        }
        match names.rule(&word.text) {
            Some(rule) => match checked_params(&rules[rule], &setting.params, places) {
                Ok(params) => values.push((rule, params)),
                Err(wrong) => problems.extend(wrong),
            },
            None => problems.push(unknown_rule(names, word, places)),
        }
    }
    if problems.is_empty() {
        Ok(values)
    } else {
        Err(problems)
    }
}

fn unknown_word(
    found: Result<Vec<RuleCase>, UnknownWord>,
    word: &Word,
    places: &Locator<'_>,
) -> Option<Problem> {
    let mut unknown = found.err()?;
    let near = unknown.near.take();
    let message = unknown.to_string();
    let near = near.map(|near| format!("did you mean `{near}`?"));
    let help =
        near.unwrap_or_else(|| "`seaworthy rules` lists every rule, group and profile".to_owned());
    Some(Problem {
        help: Some(help),
        ..places.problem(word.span, message)
    })
}

fn unknown_rule(names: &RuleNames<'_>, id: &Word, places: &Locator<'_>) -> Problem {
    let help = suggestion(&id.text, names.ids());
    let help = help.unwrap_or_else(|| "`seaworthy rules` lists every rule".to_owned());
    Problem {
        help: Some(help),
        ..places.problem(id.span, format!("unknown rule `{}`", id.text))
    }
}

/// Checks that each value has the type of the parameter's default.
fn checked_params(
    rule: &RuleDefinition,
    params: &WordTable<Param>,
    places: &Locator<'_>,
) -> Result<Vec<(String, Value)>, Vec<Problem>> {
    let (mut values, mut problems) = (Vec::new(), Vec::new());
    for (name, param) in &params.0 {
        match rule.file.params.get(&name.text) {
            None => problems.push(unknown_param(rule, name, places)),
            Some(own) if fits(&param.value, own) => {
                values.push((name.text.clone(), param.value.clone()));
            }
            Some(own) => {
                let (given, wanted) = (type_of(&param.value), type_of(own));
                let message = format!("`{}` is {given}, not {wanted}", name.text);
                problems.push(Problem {
                    help: Some(format!("the default is `{own}`")),
                    ..places.problem(param.span, message)
                });
            }
        }
    }
    if problems.is_empty() {
        Ok(values)
    } else {
        Err(problems)
    }
}

fn unknown_param(rule: &RuleDefinition, name: &Word, places: &Locator<'_>) -> Problem {
    let known = rule.file.params.keys().map(String::as_str);
    let help = match suggestion(&name.text, known.clone()) {
        None if known.len() == 0 => "it has no parameters".to_owned(),
        None => format!("its parameters are {}", listed(known)),
        Some(near) => near,
    };
    let message = format!("`{}` has no parameter `{}`", rule.id, name.text);
    Problem {
        help: Some(help),
        ..places.problem(name.span, message)
    }
}

/// Whether a value has the type of the default, including list items. A null default accepts any type.
fn fits(value: &Value, own: &Value) -> bool {
    match (value, own) {
        (_, Value::Null) => true,
        (Value::Array(items), Value::Array(owns)) => match owns.first() {
            Some(own) => items.iter().all(|item| fits(item, own)),
            None => true,
        },
        (Value::Number(value), Value::Number(own)) => own.is_f64() || !value.is_f64(),
        _ => std::mem::discriminant(value) == std::mem::discriminant(own),
    }
}

fn type_of(value: &Value) -> String {
    let one = match value {
        Value::Null => "null",
        Value::Bool(_) => "a boolean",
        Value::Number(number) if number.is_f64() => "a number",
        Value::Number(_) => "an integer",
        Value::String(_) => "a string",
        Value::Array(items) => return list_of(items),
        Value::Object(_) => "a mapping",
    };
    one.to_owned()
}

/// Describes a list, with the type of its items if they all have the same one.
fn list_of(items: &[Value]) -> String {
    let mut types: Vec<_> = items.iter().map(type_of).collect();
    types.sort();
    types.dedup();
    match &types[..] {
        [one] => {
            let noun = one.split_once(' ').map_or(&**one, |(_, noun)| noun);
            format!("a list of {noun}s")
        }
        _ => "a list".to_owned(),
    }
}

fn is_among(rule: usize, parts: &FxHashSet<RuleCase>) -> bool {
    parts.iter().any(|part| part.0 == rule)
}
