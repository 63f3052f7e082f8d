//! Adds details to a violation that a rule has reported.

use std::borrow::Cow;
use std::cell::RefCell;

use seaworthy_base::finding::{Confidence, Fix, Label, ObjectName, Severity, Violation};
use seaworthy_model::{Container, Object};

use super::place::{Frame, Place};

/// A handle to a violation that is already reported. Its methods add details; `None` leaves a detail as it is.
///
/// ```
/// # use seaworthy_engine::ContainerContext;
/// fn check(context: &ContainerContext) -> Option<()> {
///     let (image, policy) = (context.node.get("image")?, context.node.get("imagePullPolicy")?);
///     context
///         .report(policy, format!("{} sets a pull policy", context.container))
///         .help("remove `imagePullPolicy`")
///         .label(image, "image set here");
///     Some(())
/// }
/// ```
#[derive(Clone, Copy, Debug)]
pub struct ViolationBuilder<'s> {
    sink: &'s Sink,
    id: usize,
    objects: &'s [Object<'s>],
}

impl<'s> ViolationBuilder<'s> {
    /// Names the case, one of the `cases` in the rule's file. The case has its own severity and help.
    pub fn case(self, case: impl OptionalText) -> Self {
        self.set(case.text(), |it, case| it.case = Some(case.into()))
    }

    /// Replaces the help of the rule's file: one line, then optional YAML to paste.
    pub fn help(self, help: impl OptionalText) -> Self {
        self.set(help.text(), |it, help| it.help = Some(help))
    }

    /// Marks a second place. A bare node belongs to the same object as the violation.
    pub fn label(self, place: impl Place, message: impl Into<String>) -> Self {
        self.label_each([place], message)
    }

    /// Marks each of the places, which can be an `Option`, with the same message.
    pub fn label_each(
        self,
        places: impl IntoIterator<Item: Place>,
        message: impl Into<String>,
    ) -> Self {
        let (frame, message) = (self.frame(), message.into());
        self.labels(places.into_iter().map(|place| Label {
            location: place.locate(frame).location,
            message: message.clone(),
        }))
    }

    /// Adds labels that were collected earlier.
    pub fn labels(self, labels: impl IntoIterator<Item = Label>) -> Self {
        let labels: Vec<_> = labels.into_iter().collect();
        self.edit(|it| it.labels.extend(labels))
    }

    /// Adds labels that lead from one object to the next. Call it before adding other labels.
    pub fn path(self, labels: impl IntoIterator<Item = Label>) -> Self {
        self.labels(labels).edit(|it| it.hops = it.labels.len())
    }

    /// Declares the first `count` labels to be a [`path`](Self::path).
    pub fn hops(self, count: usize) -> Self {
        self.edit(|it| it.hops = count)
    }

    /// Offers an edit that resolves the violation.
    pub fn fix(self, fix: impl Into<Option<Fix>>) -> Self {
        self.set(fix.into(), |it, fix| it.fix = Some(fix))
    }

    /// Names the container. A container rule does not need it.
    pub fn container(self, container: impl OptionalText) -> Self {
        self.set(container.text(), |it, name| it.container = Some(name))
    }

    /// Lowers the severity. It never exceeds that of the rule.
    pub fn severity(self, severity: impl Into<Option<Severity>>) -> Self {
        self.set(severity.into(), |it, new| it.severity = Some(new))
    }

    /// Lowers the severity to `info` if the condition is true.
    pub fn info_if(self, condition: bool) -> Self {
        self.severity(condition.then_some(Severity::Info))
    }

    /// Sets the confidence, which is [`Confidence::Certain`] by default.
    pub fn confidence(self, confidence: Confidence) -> Self {
        self.edit(|it| it.confidence = confidence)
    }

    /// Short for [`Confidence::Likely`].
    pub fn likely(self) -> Self {
        self.confidence(Confidence::Likely)
    }

    /// Short for [`Confidence::Possible`].
    pub fn possible(self) -> Self {
        self.confidence(Confidence::Possible)
    }

    /// Names the object that was not found. The violation is dropped if another set defines it.
    pub fn absent(self, name: impl Into<Option<ObjectName>>) -> Self {
        self.set(name.into(), |it, name| it.absent = Some(name.into()))
    }

    /// Withdraws the violation.
    pub fn cancel(self) {
        self.sink.0.borrow_mut()[self.id].is_cancelled = true;
    }

    /// Whether the violation has this case.
    #[must_use]
    pub fn is_case(self, case: &str) -> bool {
        self.read(|it| it.case.as_deref() == Some(case))
    }

    /// Reads the violation. `read` must not report.
    pub fn read<T>(self, read: impl FnOnce(&Violation) -> T) -> T {
        read(&self.sink.0.borrow()[self.id].violation)
    }

    /// Changes a field that has no method of its own. `change` must not report.
    pub fn edit(self, change: impl FnOnce(&mut Violation)) -> Self {
        change(&mut self.sink.0.borrow_mut()[self.id].violation);
        self
    }

    pub(super) fn new(sink: &'s Sink, id: usize, objects: &'s [Object<'s>]) -> Self {
        Self { sink, id, objects }
    }

    fn set<T>(self, value: Option<T>, set: fn(&mut Violation, T)) -> Self {
        value.map_or(self, |value| self.edit(|it| set(it, value)))
    }

    fn frame(self) -> Frame<'s> {
        self.read(|it| Frame {
            objects: self.objects,
            object: it.object,
            source: it.location.source,
        })
    }
}

/// A string, a container (its name), or an `Option` of either.
pub trait OptionalText {
    /// The text, if there is one.
    fn text(self) -> Option<String>;
}

macro_rules! optional_text {
    ($($type:ty => $convert:expr,)*) => {$(
        impl OptionalText for $type {
            fn text(self) -> Option<String> {
                Some($convert(self))
            }
        }
    )*};
}

optional_text! {
    &str => String::from,
    String => std::convert::identity,
    &Cow<'_, str> => ToString::to_string,
    Cow<'_, str> => Cow::into_owned,
    Container<'_> => |container: Container| container.name().into_owned(),
}

impl<T: OptionalText> OptionalText for Option<T> {
    fn text(self) -> Option<String> {
        self?.text()
    }
}

/// The violations of one call of a rule's function.
#[derive(Debug, Default)]
pub(super) struct Sink(RefCell<Vec<PendingViolation>>);

#[derive(Debug)]
struct PendingViolation {
    violation: Violation,
    is_cancelled: bool,
}

impl Sink {
    pub(super) fn is_empty(&mut self) -> bool {
        self.0.get_mut().is_empty()
    }

    /// Adds a violation and returns its id.
    pub(super) fn push(&self, violation: Violation) -> usize {
        self.0.borrow_mut().push(PendingViolation {
            violation,
            is_cancelled: false,
        });
        self.len() - 1
    }

    pub(super) fn len(&self) -> usize {
        self.0.borrow().len()
    }

    /// Takes the violations out. The exclusive borrow proves that no handle is left.
    pub(super) fn drain(&mut self) -> impl Iterator<Item = Violation> {
        let entries = self.0.get_mut().drain(..);
        entries.filter_map(|entry| (!entry.is_cancelled).then_some(entry.violation))
    }
}
