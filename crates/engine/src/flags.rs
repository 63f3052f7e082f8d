//! `flags:` of a rule: requirements for the flags of control-plane and node components.

use seaworthy_base::value::pattern::{self, Pattern};
use seaworthy_model::{Completeness, Component, Setting};

use super::file::{FlagRequirement, FlagValue};
use super::{Anchor, RuleError, SetContext, Site, ViolationBuilder};

impl<'s> SetContext<'s, '_> {
    /// Reports a violation at a setting or an anchor of a component.
    pub fn report_in<'t>(
        &self,
        component: &Component,
        anchor: impl Into<Anchor<'static, 't>>,
        message: impl Into<String>,
    ) -> ViolationBuilder<'s> {
        self.report(Site::in_component(component, anchor.into()), message)
            .container(component.container.as_deref())
    }

    /// Reports a flag if its value is known and bad. `effect` follows the component's name in the message.
    pub fn report_flag(
        &self,
        component: &Component,
        flag: &str,
        effect: &str,
        is_bad: impl Fn(&Setting) -> bool,
    ) -> Option<ViolationBuilder<'s>> {
        let setting = component
            .setting(flag)
            .filter(|it| !it.is_placeholder() && is_bad(it))?;
        let (name, written) = (component.program.name(), &setting.written);
        let message = match &*setting.value {
            "" => format!("`{name}` {effect}: `{written}` is set"),
            // A list of pairs is too long to repeat.
            pairs if pairs.contains('=') => format!("`{name}` {effect} in `{written}`"),
            value => format!("`{name}` {effect}: `{written}` is `{value}`"),
        };
        Some(self.report_in(component, setting, message))
    }

    /// Reports the first flag as missing if the component certainly has none of them.
    pub fn report_missing_flag(
        &self,
        component: &Component,
        flags: &[&str],
        effect: &str,
    ) -> Option<ViolationBuilder<'s>> {
        let flag = *flags.first().filter(|_| component.lacks(flags))?;
        let name = component.program.name();
        let message = format!("`{name}` {effect}: `--{flag}` is not set");
        let violation = self.report_in(component, component.place, message);
        Some(violation.edit(|it| it.missing = Some(flag.to_owned())))
    }
}

/// Checks every component of the set against the requirements.
pub(super) fn check(context: &SetContext, flags: &[FlagRequirement]) {
    for component in context.components() {
        let applies = |flag: &&FlagRequirement| {
            flag.component == component.program && !is_local(component, flag)
        };
        let own = flags.iter().filter(applies);
        let shown = own
            .clone()
            .filter(|it| component.setting(&it.flag).is_some());
        let shown: Vec<_> = shown.map(|it| &it.case).collect();
        for flag in own {
            // An excerpt that shows some of the flags omits those of the other cases.
            let is_omitted =
                component.is_excerpt() && !shown.is_empty() && !shown.contains(&&flag.case);
            if !is_omitted && let Some(violation) = check_flag(context, component, flag) {
                violation.case(flag.case.as_deref());
            }
        }
    }
}

/// Rejects invalid patterns, and rows with both `forbid` and `require`.
pub(super) fn validate(flags: &[FlagRequirement]) -> Result<(), RuleError> {
    for (index, flag) in flags.iter().enumerate() {
        let fault = |message| RuleError::at(format!("/flags/{index}"), message);
        match (&flag.forbid, &flag.require) {
            (Some(_), Some(_)) => return Err(fault("use `forbid` or `require`, not both".into())),
            (Some(FlagValue::Pattern(text)), _) | (_, Some(FlagValue::Pattern(text))) => {
                Pattern::check(text).map_err(fault)?;
                if !pattern::are_affordable([&**text], text.len()) {
                    return Err(fault("the pattern takes too much memory".into()));
                }
            }
            _ => {}
        }
    }
    Ok(())
}

fn check_flag<'s>(
    context: &SetContext<'s, '_>,
    component: &Component,
    row: &FlagRequirement,
) -> Option<ViolationBuilder<'s>> {
    let FlagRequirement { flag, effect, .. } = row;
    if let Some(bad) = &row.forbid {
        return context.report_flag(component, flag, effect, |it| matches(bad, it));
    }
    let Some(setting) = component.setting(flag) else {
        let flags: Vec<&str> = [flag].into_iter().chain(&row.or).map(|it| &**it).collect();
        return context.report_missing_flag(component, &flags, effect);
    };
    if let Some(good) = &row.require {
        return context.report_flag(component, flag, effect, |it| !matches(good, it));
    }
    if component.form != Completeness::CommandLine {
        return None;
    }
    if setting.value.trim().is_empty() {
        let (name, written) = (component.program.name(), &setting.written);
        let message = format!("`{name}` {effect}: `{written}` is empty");
        return Some(context.report_in(component, setting, message));
    }
    // Most required flags name a key or a certificate.
    let is_text =
        |it: &Setting| matches!(it.value.rsplit_once('.'), Some((_, "txt" | "md" | "log")));
    let violation = context.report_flag(component, flag, "might be misconfigured", is_text);
    violation.map(ViolationBuilder::possible)
}

fn matches(value: &FlagValue, setting: &Setting) -> bool {
    match value {
        FlagValue::Bool(value) => setting.is_bool(*value),
        FlagValue::Pattern(text) => {
            Pattern::new(&format!("^(?s:{text})$")).matches(&setting.value) == Some(true)
        }
    }
}

/// Whether the flag that `unless-local` names lists only loopback addresses and sockets.
fn is_local(component: &Component, flag: &FlagRequirement) -> bool {
    let is_local = |url: &str| {
        let host = url.split_once("://").map_or(url, |(_, host)| host);
        let loopback = ["127.0.0.1", "localhost", "[::1]"];
        url.starts_with("unix") || loopback.iter().any(|it| host.starts_with(it))
    };
    let urls = flag
        .unless_local
        .as_ref()
        .and_then(|it| component.setting(it));
    urls.is_some_and(|urls| urls.items().all(is_local))
}
