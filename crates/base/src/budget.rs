//! Counts work, so that time and memory grow in line with the input.
//!
//! Work is counted, never timed, and threads never compete for one [`Budget`]. The same input therefore always runs out at the same
//! place.

use std::iter::Sum;
use std::ops::{Add, Div, Sub};
use std::sync::atomic::AtomicUsize;
use std::sync::atomic::Ordering::Relaxed;

/// The most objects that one search compares. It bounds the work on hostile input.
pub const MAX_COMPARED: usize = 1024;

/// The same for a search that runs again for each object or field.
pub const MAX_COMPARED_EACH: usize = 64;

/// A step scans or copies this many bytes.
pub const BYTES_PER_STEP: usize = 16;

/// An amount of time and memory. Its arithmetic saturates.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Amount {
    /// A step is about one evaluated operand, one visited value or [`BYTES_PER_STEP`] bytes.
    pub steps: usize,
    /// Memory that stays in use after the work is done.
    pub bytes: usize,
}

/// The amount that one piece of work can use, and how much of it is spent. Only one thread at a time can spend it.
#[derive(Debug)]
pub struct Budget {
    limit: Amount,
    steps: AtomicUsize,
    bytes: AtomicUsize,
}

/// The work needs more than its budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OverBudget;

impl Amount {
    /// More than any work needs.
    pub(crate) const UNLIMITED: Self = Self {
        steps: usize::MAX,
        bytes: usize::MAX,
    };

    /// The amount that `bytes` bytes of input add to a budget. Checking them once takes about 0.5 % of it.
    #[must_use]
    pub const fn for_input(bytes: usize) -> Self {
        Self {
            steps: bytes.saturating_mul(1000),
            bytes: bytes.saturating_mul(1000),
        }
    }

    /// Whether it has at least the steps and the bytes of `other`.
    #[must_use]
    pub const fn covers(self, other: Self) -> bool {
        self.steps >= other.steps && self.bytes >= other.bytes
    }

    fn combine(self, other: Self, operation: fn(usize, usize) -> usize) -> Self {
        Self {
            steps: operation(self.steps, other.steps),
            bytes: operation(self.bytes, other.bytes),
        }
    }
}

impl Budget {
    /// Creates a budget of which nothing is spent.
    #[must_use]
    pub const fn new(limit: Amount) -> Self {
        Self {
            limit,
            steps: AtomicUsize::new(0),
            bytes: AtomicUsize::new(0),
        }
    }

    /// Creates a budget for work that keeps no memory.
    #[must_use]
    pub const fn with_steps(steps: usize) -> Self {
        Self::new(Amount { steps, bytes: 0 })
    }

    /// Creates a budget that never runs out.
    #[must_use]
    pub const fn unlimited() -> Self {
        Self::new(Amount::UNLIMITED)
    }

    /// Counts an amount.
    ///
    /// # Errors
    /// If the budget is exhausted. It then stays so.
    pub fn charge(&self, amount: Amount) -> Result<(), OverBudget> {
        let total = self.charged() + amount;
        self.steps.store(total.steps, Relaxed);
        self.bytes.store(total.bytes, Relaxed);
        self.limit.covers(total).then_some(()).ok_or(OverBudget)
    }

    /// Counts steps.
    ///
    /// # Errors
    /// As [`Self::charge`].
    pub fn spend(&self, steps: usize) -> Result<(), OverBudget> {
        self.charge(Amount { steps, bytes: 0 })
    }

    /// Counts the steps of scanning or copying bytes.
    ///
    /// # Errors
    /// As [`Self::charge`].
    pub fn spend_bytes(&self, bytes: usize) -> Result<(), OverBudget> {
        self.spend(1 + bytes / BYTES_PER_STEP)
    }

    /// Counts bytes that stay in memory, and the steps of writing them.
    ///
    /// # Errors
    /// As [`Self::charge`].
    pub fn keep(&self, bytes: usize) -> Result<(), OverBudget> {
        let steps = 1 + bytes / (4 * BYTES_PER_STEP);
        self.charge(Amount { steps, bytes })
    }

    /// Everything that was counted, including what was refused.
    #[must_use]
    pub fn charged(&self) -> Amount {
        Amount {
            steps: self.steps.load(Relaxed),
            bytes: self.bytes.load(Relaxed),
        }
    }

    /// The amount that can still be spent.
    #[must_use]
    pub fn left(&self) -> Amount {
        self.limit - self.charged()
    }

    /// Whether anything was refused.
    #[must_use]
    pub fn is_exhausted(&self) -> bool {
        !self.limit.covers(self.charged())
    }
}

impl Add for Amount {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        self.combine(other, usize::saturating_add)
    }
}

impl Sub for Amount {
    type Output = Self;

    fn sub(self, other: Self) -> Self {
        self.combine(other, usize::saturating_sub)
    }
}

/// One of several equal parts. No parts count as one.
impl Div<usize> for Amount {
    type Output = Self;

    fn div(self, parts: usize) -> Self {
        Self {
            steps: self.steps / parts.max(1),
            bytes: self.bytes / parts.max(1),
        }
    }
}

impl Sum for Amount {
    fn sum<I: Iterator<Item = Self>>(amounts: I) -> Self {
        amounts.fold(Self::default(), Add::add)
    }
}
