//! Abstract interpretation of templates: follows all branches, and tracks which keys each expression can refer to.

mod calls;

use std::collections::BTreeMap;

use rustc_hash::{FxHashMap, FxHashSet};
use seaworthy_base::budget::Budget;

use super::reads::{ANY, GLOBAL, KeyId, ROOT, ValueReads};
use crate::Chart;
use crate::chart::Package;
use crate::files::ChartFile;
use crate::render::is_partial;
use crate::template::{Branch, Operand, OperandBase, Pipeline, TemplateNode};

/// Beyond these limits, everything counts as read.
const MAX_STEPS: usize = 1_000_000;
const MAX_CHARTS: usize = 100;
const MAX_CALL_DEPTH: usize = 30;
/// Upper limit for the alternatives of one expression.
const MAX_TERMS: usize = 64;

/// A step of the analysis takes as long as this many steps of a rendering.
const STEP_COST: usize = 2;

pub(super) fn analyze(chart: &Chart, budget: &Budget) -> ValueReads {
    // A small budget brings the limit closer.
    let start = MAX_STEPS.saturating_sub(budget.left().steps / STEP_COST);
    let mut analysis = Analysis {
        chart,
        reads: ValueReads::new(),
        state: AnalysisState {
            steps: start,
            ..AnalysisState::default()
        },
    };
    let mut charts = Vec::new();
    analysis.add_chart(&chart.root, ROOT, &mut charts);
    let embedded = std::mem::take(&mut analysis.state.embedded);
    embedded
        .iter()
        .for_each(|text| analysis.reads.add_mentions(text));
    let quoted: FxHashSet<_> = embedded
        .iter()
        .flat_map(|text| text.split(['"', '`', '\\']))
        .collect();
    for (package, values) in charts
        .into_iter()
        .filter(|(package, _)| !package.is_library())
    {
        analysis.run_chart(package, values, &quoted);
    }
    let Analysis {
        mut reads, state, ..
    } = analysis;
    if state.looks_up_paths {
        reads.path_words = state
            .strings
            .iter()
            .flat_map(|text| text.split('.'))
            .map(Into::into)
            .collect();
    }
    reads[ROOT].is_whole |= state.steps > MAX_STEPS || state.steps == start || chart.is_library();
    // The caller looks at the budget.
    let _ = budget.spend(STEP_COST * (state.steps.min(MAX_STEPS + 1) - start));
    reads
}

/// Something that an expression can be.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Term<'c> {
    Key(KeyId),
    Str(&'c str),
    /// A dictionary or list built by a template: an index into [`AnalysisState::dicts`].
    Dict(usize),
    /// `.Subcharts`.
    Subcharts,
    /// Anything else. It might be the root context, so its field `Values` is the chart's values.
    Other,
}

type Terms<'c> = Vec<Term<'c>>;
type Dict<'c> = Vec<(&'c str, Term<'c>)>;

struct Analysis<'c> {
    chart: &'c Chart,
    reads: ValueReads,
    state: AnalysisState<'c>,
}

#[derive(Default)]
struct AnalysisState<'c> {
    /// Every definition of each name, because the one that applies depends on which charts are enabled.
    definitions: BTreeMap<&'c str, Vec<(&'c ChartFile, &'c [TemplateNode])>>,
    /// Values and files that `tpl` might execute.
    embedded: Vec<&'c str>,
    strings: FxHashSet<&'c str>,
    dicts: Vec<Dict<'c>>,
    dict_ids: FxHashMap<Dict<'c>, usize>,
    used_dicts: FxHashSet<usize>,
    /// The values of the current chart.
    values: KeyId,
    calls: FxHashMap<&'c str, FxHashSet<Terms<'c>>>,
    stack: Vec<&'c str>,
    has_computed_include: bool,
    has_missing_chart: bool,
    looks_up_paths: bool,
    steps: usize,
}

struct AnalysisScope<'c> {
    file: &'c ChartFile,
    variables: Vec<(&'c str, Terms<'c>)>,
}

impl<'c> AnalysisScope<'c> {
    fn variable(&mut self, name: &str) -> Option<&mut Terms<'c>> {
        self.variables
            .iter_mut()
            .rfind(|(known, _)| *known == name)
            .map(|(_, terms)| terms)
    }
}

impl<'c> Analysis<'c> {
    fn add_chart(
        &mut self,
        package: &'c Package,
        values: KeyId,
        charts: &mut Vec<(&'c Package, KeyId)>,
    ) {
        if charts.len() == MAX_CHARTS {
            self.state.steps = MAX_STEPS + 1;
            return;
        }
        if !charts
            .iter()
            .any(|(known, _)| std::ptr::eq(*known, package))
        {
            self.add_files(package);
        }
        charts.push((package, values));
        self.reads.charts.push(values);
        self.reads[values].children.insert("global".into(), GLOBAL);
        self.reads.add_whole(values, "exports");
        for child in &package.children {
            let aliases = package
                .dependencies
                .iter()
                .filter(|dependency| dependency.accepts(child));
            let names: Vec<_> = aliases.map(|dependency| &dependency.key).collect();
            for name in if names.is_empty() {
                vec![&child.name]
            } else {
                names
            } {
                let section = self.reads.child(values, name);
                self.add_chart(child, section, charts);
            }
        }
        for dependency in &package.dependencies {
            let (reads, entry) = (&mut self.reads, &dependency.entry);
            let section = reads.child(values, &dependency.key);
            entry
                .text_at("condition")
                .split(',')
                .filter(|path| !path.is_empty())
                .for_each(|path| reads.add_whole(values, path.trim()));
            entry
                .items_at("import-values")
                .iter()
                .for_each(|import| reads.add_whole(section, &import.text_at("child")));
            reads.has_other_defaults |= entry.get("import-values").is_some();
            if entry.get("tags").is_some() {
                reads.add_whole(ROOT, "tags");
            }
            if package.lacks(dependency) {
                reads.charts.push(section);
                (
                    reads[section].is_whole,
                    reads[GLOBAL].is_whole,
                    self.state.has_missing_chart,
                ) = (true, true, true);
            }
        }
    }

    fn add_files(&mut self, package: &'c Package) {
        let (files, state) = (&self.chart.files, &mut self.state);
        for file in package.templates.values().map(|&index| &files[index]) {
            let Ok(template) = file.template() else {
                state.steps = MAX_STEPS + 1;
                return;
            };
            for definition in &template.definitions {
                let known = state.definitions.entry(&definition.name).or_default();
                if known.iter().all(|(other, _)| other.text != file.text) {
                    known.push((file, &definition.body));
                }
            }
        }
        let others = package
            .other_files
            .iter()
            .filter(|(name, _)| !name.contains(".md") && !name.starts_with("tests/"));
        state.embedded.extend(
            others
                .map(|(_, &index)| files[index].text.as_str())
                .filter(|text| text.contains("{{")),
        );
        for document in package.values.iter().flat_map(|layer| layer.documents()) {
            super::each_template(document, &mut |text| state.embedded.push(text));
        }
    }

    fn run_chart(&mut self, package: &'c Package, values: KeyId, quoted: &FxHashSet<&str>) {
        (self.state.values, self.state.calls) = (values, FxHashMap::default());
        let mut own = FxHashSet::default();
        for (name, &index) in &package.templates {
            let file = &self.chart.files[index];
            let Ok(template) = file.template() else {
                return;
            };
            own.extend(
                template
                    .definitions
                    .iter()
                    .map(|definition| &*definition.name),
            );
            if !is_partial(name)
                || template
                    .body
                    .iter()
                    .any(|node| !matches!(node, TemplateNode::Text(_)))
            {
                self.run(file, &template.body, &[Term::Other]);
            }
        }
        // A parent chart or a user's value can call any of the chart's own helpers.
        for name in self.state.definitions.keys().copied().collect::<Vec<_>>() {
            if !self.state.calls.contains_key(name)
                && (self.state.has_computed_include || own.contains(name) || quoted.contains(name))
            {
                self.include(name, vec![Term::Other]);
            }
        }
    }

    fn run(&mut self, file: &'c ChartFile, body: &'c [TemplateNode], dot: &[Term<'c>]) {
        self.nodes(
            &mut AnalysisScope {
                file,
                variables: vec![("$", dot.to_vec())],
            },
            body,
            dot,
        );
    }

    fn include(&mut self, name: &'c str, mut dot: Terms<'c>) {
        let definitions = self
            .state
            .definitions
            .get(name)
            .cloned()
            .unwrap_or_default();
        if definitions.is_empty() || self.state.stack.contains(&name) {
            dot = self.use_whole(&dot);
        }
        if definitions.is_empty() && self.state.has_missing_chart
            || self.state.stack.len() == MAX_CALL_DEPTH
        {
            self.reads[self.state.values].is_whole = true;
        } else if self
            .state
            .calls
            .entry(name)
            .or_default()
            .insert(dot.clone())
        {
            self.state.stack.push(name);
            definitions
                .into_iter()
                .for_each(|(file, body)| self.run(file, body, &dot));
            self.state.stack.pop();
        }
    }

    fn nodes(
        &mut self,
        scope: &mut AnalysisScope<'c>,
        nodes: &'c [TemplateNode],
        dot: &[Term<'c>],
    ) {
        let outer = scope.variables.len();
        for node in nodes {
            match node {
                _ if self.state.steps > MAX_STEPS => break,
                TemplateNode::Action(pipeline) => {
                    let terms = self.pipeline(scope, pipeline, dot);
                    if pipeline.variables.is_empty() {
                        self.use_whole(&terms);
                    }
                }
                TemplateNode::If(branch)
                | TemplateNode::With(branch)
                | TemplateNode::Range(branch) => {
                    let before = scope.variables.len();
                    let terms = self.pipeline(scope, &branch.pipeline, dot);
                    self.test(&terms);
                    match node {
                        TemplateNode::Range(_) => self.range(scope, branch, &terms),
                        TemplateNode::With(_) => self.nodes(scope, &branch.body, &terms),
                        _ => self.nodes(scope, &branch.body, dot),
                    }
                    self.nodes(scope, &branch.otherwise, dot);
                    scope.variables.truncate(before);
                }
                TemplateNode::Template { name, argument, .. } => {
                    let argument = argument
                        .as_ref()
                        .map(|argument| self.pipeline(scope, argument, dot));
                    self.include(name, argument.unwrap_or_default());
                }
                TemplateNode::Text(_) | TemplateNode::Break | TemplateNode::Continue => {
                    self.state.steps += 1
                }
            }
        }
        scope.variables.truncate(outer);
    }

    /// Runs the body until the variables no longer change. Those that keep growing are used as a whole.
    fn range(&mut self, scope: &mut AnalysisScope<'c>, branch: &'c Branch, over: &[Term<'c>]) {
        // A loop with `$x = index $x .` follows a path such as "auth.password", which is written in some string.
        let text = &scope.file.text;
        if let Some(cursor) = branch
            .body
            .iter()
            .find_map(|node| descending_variable(node, text))
            .and_then(|name| scope.variable(name))
            && cursor[..] == [Term::Key(self.state.values)]
        {
            (*cursor, self.state.looks_up_paths) = (Vec::new(), true);
        }
        for term in over {
            if let Term::Key(key) = term {
                let most = &mut self.reads[*key].loop_variables;
                *most = (*most).max(Some(branch.pipeline.variables.len()));
            }
        }
        let item = self.field(over, ANY);
        for (variable, terms) in branch
            .pipeline
            .variables
            .iter()
            .rev()
            .zip([item.clone(), vec![Term::Other]])
        {
            scope
                .variables
                .push((&scope.file.text[variable.range()], terms));
        }
        for is_last in [false, true] {
            let before = scope.variables.clone();
            self.state.steps += before.len();
            self.nodes(scope, &branch.body, &item);
            if before == scope.variables {
                break;
            }
            for (new, _) in scope
                .variables
                .iter()
                .zip(&before)
                .filter(|(new, old)| is_last && new != old)
            {
                self.use_whole(&new.1);
            }
        }
    }

    fn pipeline(
        &mut self,
        scope: &mut AnalysisScope<'c>,
        pipeline: &'c Pipeline,
        dot: &[Term<'c>],
    ) -> Terms<'c> {
        let text = &scope.file.text;
        let mut piped = None;
        for command in &pipeline.commands {
            let mut args: Vec<_> = command[1..]
                .iter()
                .map(|operand| self.operand(scope, operand, dot))
                .collect();
            args.extend(piped);
            piped = Some(match command[0].base {
                OperandBase::Function(function) => {
                    self.call(scope, function.name, &command[1..], &args)
                }
                _ if args.is_empty() => self.operand(scope, &command[0], dot),
                _ => self.use_whole(&args.concat()),
            });
        }
        let terms = self.normalized(piped.unwrap_or_default());
        for name in pipeline
            .variables
            .iter()
            .map(|variable| &text[variable.range()])
        {
            match scope.variable(name).filter(|_| pipeline.is_assignment) {
                Some(known) => *known = self.normalized([&known[..], &terms].concat()),
                None => scope.variables.push((name, terms.clone())),
            }
        }
        terms
    }

    fn operand(
        &mut self,
        scope: &mut AnalysisScope<'c>,
        operand: &'c Operand,
        dot: &[Term<'c>],
    ) -> Terms<'c> {
        let text = &scope.file.text;
        let base = match &operand.base {
            OperandBase::Dot => dot.to_vec(),
            OperandBase::Variable => scope
                .variable(operand.base_text(text))
                .cloned()
                .unwrap_or_default(),
            OperandBase::Pipeline(pipeline) => self.pipeline(scope, pipeline, dot),
            OperandBase::Str(decoded) => {
                let string = decoded.as_deref().unwrap_or(&text[operand.inner().range()]);
                if self.state.strings.insert(string) && string.contains("{{") {
                    self.reads.add_mentions(string);
                }
                vec![Term::Str(string)]
            }
            _ => vec![Term::Other],
        };
        self.state.steps += 1 + base.len();
        let terms = operand
            .fields(text)
            .filter(|name| *name != "AsMap")
            .fold(base, |terms, name| self.field(&terms, name));
        if let [Term::Key(key)] = terms[..] {
            self.reads[key]
                .first_use
                .get_or_insert_with(|| scope.file.at(operand.span));
        }
        terms
    }
}

/// The `$x` of `index $x .` in an assignment.
fn descending_variable<'c>(node: &TemplateNode, text: &'c str) -> Option<&'c str> {
    let TemplateNode::Action(pipeline) = node else {
        return None;
    };
    let mut words = text[pipeline.span.range()]
        .split([' ', '(', ')'])
        .filter(|word| !word.is_empty());
    match std::array::from_fn(|_| words.next()) {
        [
            _,
            Some("="),
            Some("index" | "get"),
            variable,
            Some("."),
            None,
        ] => variable,
        _ => None,
    }
}
