//! Follows the keys of values through field accesses and function calls.

use super::{
    ANY, Analysis, AnalysisScope, Dict, MAX_STEPS, MAX_TERMS, Operand, OperandBase, ROOT, Term,
    Terms,
};

/// Upper limit for the choices of one key.
const MAX_CHOICES: usize = 16;

impl<'c> Analysis<'c> {
    /// `args` are the values of `operands`, followed by the piped value.
    pub(super) fn call(
        &mut self,
        scope: &mut AnalysisScope<'c>,
        name: &str,
        operands: &[Operand],
        args: &[Terms<'c>],
    ) -> Terms<'c> {
        let first_operand = operands
            .first()
            .map_or("", |operand| &scope.file.text[operand.span.range()]);
        match (name, args) {
            ("include", [names, dot]) => {
                for name in names {
                    if let Term::Str(name) = name {
                        self.include(name, dot.clone());
                    } else {
                        // Files are analyzed anyway.
                        self.state.has_computed_include |= !first_operand.contains(".Template.");
                        self.use_whole(dot);
                    }
                }
                self.use_whole(names)
            }
            ("index" | "get", [value, keys @ ..]) => self.lookup(value, keys),
            ("hasKey", [value, keys @ ..]) => {
                let found = self.lookup(value, keys);
                self.test(&found);
                vec![Term::Other]
            }
            ("dig", [keys @ .., default, value]) => {
                let found = self.lookup(value, keys);
                self.test(&found);
                [&found[..], default].concat()
            }
            ("not" | "empty" | "kindIs" | "kindOf" | "typeIs" | "typeOf", _) => {
                self.test(&args.concat());
                vec![Term::Other]
            }
            ("default" | "coalesce" | "and" | "or" | "ternary" | "required", _) => {
                self.test(&args.concat());
                args.concat()
            }
            (
                "deepCopy" | "mustDeepCopy" | "omit" | "unset" | "compact" | "rest" | "reverse",
                [value, ..],
            ) => value.clone(),
            // A key that is the list has items, not choices.
            ("has", [_, list]) if list.iter().any(|term| matches!(term, Term::Key(_))) => {
                self.use_whole(&args.concat())
            }
            ("eq" | "ne" | "has" | "contains", _) => {
                self.note_choices(name, &args.concat());
                self.use_whole(&args.concat())
            }
            // The result can still be compared with a choice.
            ("toString" | "lower" | "trim", [value]) => {
                let other = self.use_whole(value);
                let keys = value.iter().filter(|term| matches!(term, Term::Key(_)));
                keys.copied().chain(other).collect()
            }
            ("concat", _) => args.concat(),
            ("first" | "last", [list]) => self.field(list, ANY),
            ("list" | "tuple", _) => {
                vec![self.dict(args.iter().flatten().map(|item| (ANY, *item)).collect())]
            }
            ("dict", _) => {
                let entries = args.chunks_exact(2).flat_map(|pair| {
                    let key = if let [Term::Str(key)] = pair[0][..] {
                        key
                    } else {
                        ANY
                    };
                    pair[1].iter().map(move |value| (key, *value))
                });
                vec![self.dict(entries.collect())]
            }
            (
                "set" | "merge" | "mustMerge" | "mergeOverwrite" | "mustMergeOverwrite",
                [target, rest @ ..],
            ) => {
                let is_temporary = operands.first().is_some_and(|first| {
                    matches!(
                        first.base,
                        OperandBase::Pipeline(_) | OperandBase::Function(_)
                    )
                }) && (first_operand.contains("eepCopy")
                    || first_operand
                        .trim_start_matches(['(', ' '])
                        .starts_with("dict"));
                if name != "set" && is_temporary {
                    return args.concat();
                }
                if name == "set" {
                    self.call(scope, "hasKey", &[], &args[..args.len().min(2)]);
                }
                self.reads.has_other_defaults |= name != "set" && target.contains(&Term::Key(ROOT));
                // Changes are not followed: what is put in counts as used, and the target can now hold anything.
                let other = self.use_whole(&rest.concat());
                let changed = self.normalized([&target[..], &other].concat());
                if let Some(variable) = scope.variable(first_operand) {
                    variable.clone_from(&changed);
                }
                changed
            }
            _ => self.use_whole(&args.concat()),
        }
    }

    /// Notes the texts among the arguments of a comparison as choices of the keys among them.
    fn note_choices(&mut self, function: &str, terms: &[Term<'c>]) {
        let in_lists = terms.iter().flat_map(|term| match term {
            Term::Dict(id) => &self.state.dicts[*id][..],
            _ => &[],
        });
        let all = terms.iter().chain(in_lists.map(|(_, item)| item));
        let texts = all.filter_map(|term| match term {
            Term::Str(text) if !text.is_empty() => Some(*text),
            _ => None,
        });
        // `contains "NodePort"` tests a choice, but `contains "sha256:"` tests a part of a text.
        let texts =
            texts.filter(|text| function != "contains" || text.chars().all(char::is_alphanumeric));
        let texts: Vec<_> = texts.take(MAX_CHOICES).collect();
        for term in terms {
            let Term::Key(key) = term else { continue };
            let choices = &mut self.reads[*key].choices;
            for text in &texts {
                if choices.len() < MAX_CHOICES && choices.iter().all(|known| **known != **text) {
                    choices.push((*text).into());
                }
            }
        }
    }

    fn lookup(&mut self, value: &[Term<'c>], keys: &[Terms<'c>]) -> Terms<'c> {
        keys.iter().fold(value.to_vec(), |value, key| {
            let found = key
                .iter()
                .flat_map(|name| {
                    self.field(
                        &value,
                        if let Term::Str(name) = name {
                            name
                        } else {
                            ANY
                        },
                    )
                })
                .collect();
            self.normalized(found)
        })
    }

    pub(super) fn field(&mut self, terms: &[Term<'c>], name: &str) -> Terms<'c> {
        let mut found = Vec::new();
        for term in terms {
            match *term {
                _ if self.state.steps > MAX_STEPS => break,
                Term::Key(key) => {
                    found.push(Term::Key(self.reads.child(key, name)));
                    // A template can store the root context in a value.
                    found.extend((name == "Values").then_some(Term::Key(self.state.values)));
                }
                Term::Subcharts => {
                    let values = Term::Key(self.reads.child(self.state.values, name));
                    found.push(self.dict(vec![("Values", values)]));
                }
                Term::Dict(id) => {
                    let (dict, before) = (&self.state.dicts[id], found.len());
                    self.state.steps += dict.len() / 4;
                    found.extend(
                        dict.iter()
                            .filter(|(key, _)| *key == name || *key == ANY || name == ANY)
                            .map(|(_, value)| *value),
                    );
                    if found.len() == before {
                        found.extend(self.field(&[Term::Other], name));
                    }
                }
                Term::Str(_) => {}
                Term::Other if name == "Values" => found.push(Term::Key(self.state.values)),
                Term::Other if name == "Subcharts" => found.push(Term::Subcharts),
                Term::Other => found.push(Term::Other),
            }
        }
        self.normalized(found)
    }

    /// Marks everything in the terms as read, and returns the terms of a result computed from them.
    pub(super) fn use_whole(&mut self, terms: &[Term<'c>]) -> Terms<'c> {
        let mut pending = terms.to_vec();
        while let Some(term) = pending.pop() {
            match term {
                Term::Key(key) => self.reads[key].is_whole = true,
                Term::Dict(id) if self.state.used_dicts.insert(id) => {
                    pending.extend(self.state.dicts[id].iter().map(|(_, value)| *value))
                }
                _ => {}
            }
        }
        vec![Term::Other]
    }

    pub(super) fn test(&mut self, terms: &[Term<'c>]) {
        for term in terms {
            if let Term::Key(key) = term {
                self.reads[*key].is_tested = true;
            }
        }
    }

    pub(super) fn normalized(&mut self, mut terms: Terms<'c>) -> Terms<'c> {
        self.state.steps += terms.len();
        terms.sort_unstable();
        terms.dedup();
        if terms.len() > MAX_TERMS {
            self.use_whole(&terms)
        } else {
            terms
        }
    }

    fn dict(&mut self, dict: Dict<'c>) -> Term<'c> {
        let dicts = &mut self.state.dicts;
        Term::Dict(*self.state.dict_ids.entry(dict).or_insert_with_key(|dict| {
            dicts.push(dict.clone());
            dicts.len() - 1
        }))
    }
}
