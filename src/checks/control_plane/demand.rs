//! What is asked of the settings of components, one row a question.

use crate::manifest::{Component, Form, Program, Setting};
use crate::rule::{Anchor, Diagnostic, Params, SetContext, Site};
use crate::span::Span;

/// One question about one flag of one program.
#[derive(Clone, Copy)]
pub(super) struct FlagRequirement {
    /// The case of the rule.
    pub(super) case: &'static str,
    pub(super) program: Program,
    /// The flag; those after it take its place.
    pub(super) flags: &'static [&'static str],
    pub(super) bad: Bad,
    /// What it means for the program, after its name.
    pub(super) says: &'static str,
}

/// When a flag is bad.
#[derive(Clone, Copy)]
pub(super) enum Bad {
    /// When it is certainly not set.
    Absent,
    /// When it is set so.
    When(Judge),
    /// When it is not set so, or not set.
    Unless(Judge),
}

/// Tells something of a setting.
pub(super) type Judge = fn(&Setting<'_>, Params<'_>) -> bool;

/// Asks every row of every component of a set.
pub(super) fn ask(context: &SetContext, demands: &[FlagRequirement]) {
    ask_where(context, demands, |_, _| true);
}

/// Asks the rows that make sense for a component of every component of a set.
pub(super) fn ask_where(
    context: &SetContext,
    demands: &[FlagRequirement],
    makes_sense: impl Fn(&Component<'_>, &FlagRequirement) -> bool,
) {
    for component in context.components() {
        let own = demands
            .iter()
            .filter(|demand| demand.program == component.program && makes_sense(component, demand));
        let own: Vec<_> = own.collect();
        let answered = own.iter().filter(|demand| may_ask(component, &own, demand));
        for demand in answered {
            demand.answer(context, component, context.params);
        }
    }
}

/// A command line with fewer settings is an excerpt: what really runs has a dozen and more.
const FEW: usize = 6;

/// Whether a command line shows a few of its settings only.
pub(super) fn is_excerpt(component: &Component<'_>) -> bool {
    component.form == Form::CommandLine && component.settings.len() < FEW
}

/// Whether what is absent can be told from what is left out: in an excerpt that shows one of the settings, the others are left out, but
/// for those that go with it.
fn may_ask(component: &Component<'_>, own: &[&FlagRequirement], demand: &FlagRequirement) -> bool {
    let mut shown = own
        .iter()
        .filter(|other| {
            other
                .flags
                .first()
                .is_some_and(|flag| component.setting(flag).is_some())
        })
        .peekable();
    !is_excerpt(component) || shown.peek().is_none() || shown.any(|other| other.case == demand.case)
}

impl FlagRequirement {
    /// Of a flag that must be set.
    pub(super) const fn absent(
        case: &'static str,
        program: Program,
        flags: &'static [&'static str],
        says: &'static str,
    ) -> Self {
        Self {
            case,
            program,
            flags,
            bad: Bad::Absent,
            says,
        }
    }

    /// Of a flag that must not be set so.
    pub(super) const fn when(
        case: &'static str,
        program: Program,
        flags: &'static [&'static str],
        is_bad: Judge,
        says: &'static str,
    ) -> Self {
        Self {
            case,
            program,
            flags,
            bad: Bad::When(is_bad),
            says,
        }
    }

    /// Of a flag that must be set so.
    pub(super) const fn unless(
        case: &'static str,
        program: Program,
        flags: &'static [&'static str],
        is_good: Judge,
        says: &'static str,
    ) -> Self {
        Self {
            case,
            program,
            flags,
            bad: Bad::Unless(is_good),
            says,
        }
    }

    fn answer<'t>(
        &self,
        context: &SetContext<'_, 't>,
        component: &Component<'t>,
        params: Params<'_>,
    ) -> Option<()> {
        let setting = self.flags.iter().find_map(|flag| component.setting(flag));
        let is_first = |setting: &Setting<'_>| self.flags.first() == Some(&&*setting.name);
        let violation = match (setting, self.bad) {
            (None, Bad::Absent | Bad::Unless(_)) => {
                absent(context, component, self.flags, self.says)?
            }
            (Some(setting), Bad::Absent) if is_first(setting) && is_blank(component, setting) => {
                let (name, written) = (component.program.name(), &setting.written);
                let message = format!("`{name}` {}: `{written}` is empty", self.says);
                at(context, component, Anchor::of_setting(setting), message)
            }
            (Some(setting), Bad::Absent) if is_first(setting) && is_prose(component, setting) => {
                let says = format!("{}, or none that is called so", self.says);
                told(context, component, setting, &says).possible()
            }
            (Some(setting), Bad::When(is_bad)) if !setting.is_unknown() => {
                is_bad(setting, params).then(|| told(context, component, setting, self.says))?
            }
            (Some(setting), Bad::Unless(is_good)) if !setting.is_unknown() => {
                let is_bad = is_first(setting) && !is_good(setting, params);
                is_bad.then(|| told(context, component, setting, self.says))?
            }
            _ => return None,
        };
        violation.case(self.case);
        Some(())
    }
}

/// A violation at a setting: the program, what that means, and how it is set.
pub(super) fn told<'c, 't>(
    context: &'c SetContext<'_, 't>,
    component: &Component<'t>,
    setting: &Setting<'t>,
    says: &str,
) -> Diagnostic<'c> {
    let name = component.program.name();
    let (written, value) = (&setting.written, &setting.value);
    let message = if value.is_empty() {
        format!("`{name}` {says}: `{written}` is set")
    } else {
        format!("`{name}` {says}: `{written}` is `{value}`")
    };
    at(context, component, Anchor::of_setting(setting), message)
}

/// A violation where a component is told none of these.
fn absent<'c, 't>(
    context: &'c SetContext<'_, 't>,
    component: &Component<'t>,
    flags: &'static [&'static str],
    says: &str,
) -> Option<Diagnostic<'c>> {
    let flag = *flags.first().filter(|_| component.lacks(flags))?;
    let place = Anchor::missing(component.place, flag);
    let name = component.program.name();
    let message = format!("`{name}` {says}: `--{flag}` is not set");
    Some(at(context, component, place, message))
}

/// A violation at a place of a component.
pub(super) fn at<'c, 't>(
    context: &'c SetContext<'_, 't>,
    component: &Component<'t>,
    mark: Anchor<'static, 't>,
    message: impl Into<String>,
) -> Diagnostic<'c> {
    context
        .report(spot(component, mark), message)
        .container(component.container.as_deref())
}

/// A place of a component.
pub(super) fn spot<'t>(component: &Component<'t>, mark: Anchor<'static, 't>) -> Site<'t> {
    Site {
        source: component.source,
        object: component.object,
        mark,
    }
}

/// The place of one item of a setting's list; of the whole where the item cannot be told apart.
pub(super) fn mark_of_item<'t>(setting: &Setting<'t>, item: &str) -> Anchor<'static, 't> {
    let node = setting.node;
    let listed = node.items().find(|child| child.text() == item);
    if let Some(child) = listed.filter(|_| setting.span.is_none()) {
        return Anchor::Value(child);
    }
    let span = setting.span.unwrap_or_else(|| node.span());
    let text = node.source_text().get(span.range()).unwrap_or_default();
    let is_word = |at: usize| {
        let after = text[at + item.len()..].chars().next();
        let before = text[..at].chars().next_back();
        [before, after]
            .into_iter()
            .flatten()
            .all(|next| !next.is_ascii_alphanumeric())
    };
    let found = text.match_indices(item).find(|(at, _)| is_word(*at));
    found.map_or_else(
        || Anchor::of_setting(setting),
        |(found, _)| {
            let start = span.start as usize + found;
            Anchor::Bytes {
                node,
                span: Span::new(start, start + item.len()),
            }
        },
    )
}

/// Whether a flag is written without anything behind its `=`.
fn is_blank(component: &Component<'_>, setting: &Setting<'_>) -> bool {
    component.form == Form::CommandLine && setting.value.trim().is_empty()
}

/// Whether a flag names a file for people to read, where one with a key or a certificate belongs.
fn is_prose(component: &Component<'_>, setting: &Setting<'_>) -> bool {
    let endings = [".txt", ".md", ".log"];
    component.form == Form::CommandLine
        && endings.iter().any(|ending| setting.value.ends_with(ending))
}

/// Whether it is set to true.
pub(super) fn is_true(setting: &Setting<'_>, _: Params<'_>) -> bool {
    setting.is_bool(true)
}

/// Whether it is set to false.
pub(super) fn is_false(setting: &Setting<'_>, _: Params<'_>) -> bool {
    setting.is_bool(false)
}

/// Whether it is set to something.
pub(super) fn is_set(setting: &Setting<'_>, _: Params<'_>) -> bool {
    !setting.value.is_empty()
}
