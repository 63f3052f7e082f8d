//! Checks component flags against tables of requirements.

use crate::manifest::{Component, Form, Program, Setting};
use crate::rule::{Anchor, Diagnostic, Params, SetContext, Site};
use crate::span::Span;

/// A requirement for one flag of one component.
#[derive(Clone, Copy)]
pub(super) struct FlagRequirement {
    /// The case of the rule.
    pub(super) case: &'static str,
    pub(super) program: Program,
    /// The flag, followed by its alternatives.
    pub(super) flags: &'static [&'static str],
    pub(super) bad: Bad,
    /// The consequence, which follows the component's name in the message.
    pub(super) says: &'static str,
}

/// The condition that violates a requirement.
#[derive(Clone, Copy)]
pub(super) enum Bad {
    /// The flag is certainly not set.
    Absent,
    /// The flag is set and matches.
    When(Judge),
    /// The flag is not set or does not match.
    Unless(Judge),
}

/// A predicate on a setting.
pub(super) type Judge = fn(&Setting<'_>, Params<'_>) -> bool;

/// Checks every component in the set against the requirements.
pub(super) fn ask(context: &SetContext, demands: &[FlagRequirement]) {
    ask_where(context, demands, |_, _| true);
}

/// Checks every component against the requirements that the filter accepts for it.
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

/// A command line with fewer settings is an excerpt. Real ones have a dozen or more.
const FEW: usize = 6;

/// Whether a command line is only an excerpt.
pub(super) fn is_excerpt(component: &Component<'_>) -> bool {
    component.form == Form::CommandLine && component.settings.len() < FEW
}

/// Whether a missing flag is meaningful. An excerpt omits flags, except those related to the ones that it shows.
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
    /// Requires the flag to be set.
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

    /// Forbids values that match.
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

    /// Requires a value that matches.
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
                told(context, component, setting, "might be misconfigured").possible()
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

/// Reports a setting with its component, consequence and value.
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
    } else if value.contains('=') {
        // A list of pairs is too long to repeat.
        format!("`{name}` {says} in `{written}`")
    } else {
        format!("`{name}` {says}: `{written}` is `{value}`")
    };
    at(context, component, Anchor::of_setting(setting), message)
}

/// Reports a component that has none of these flags.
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

/// Reports a violation in a component.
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

/// Returns a location in a component.
pub(super) fn spot<'t>(component: &Component<'t>, mark: Anchor<'static, 't>) -> Site<'t> {
    Site {
        source: component.source,
        object: component.object,
        mark,
    }
}

/// Returns the location of a list item, or of the whole setting if the item cannot be located.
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

/// Whether a flag has nothing after its `=`.
fn is_blank(component: &Component<'_>, setting: &Setting<'_>) -> bool {
    component.form == Form::CommandLine && setting.value.trim().is_empty()
}

/// Whether a flag refers to a text document instead of a key or certificate.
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

/// Whether it has a value.
pub(super) fn is_set(setting: &Setting<'_>, _: Params<'_>) -> bool {
    !setting.value.is_empty()
}
