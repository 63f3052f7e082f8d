//! Measures process CPU time, which machine load does not inflate.

use std::time::Duration;

/// Returns the CPU time of `work` across all threads.
pub fn cpu(work: impl FnOnce()) -> Duration {
    let before = spent();
    work();
    spent() - before
}

#[cfg(unix)]
fn spent() -> Duration {
    use rustix::time::{ClockId, clock_gettime};

    let spent = clock_gettime(ClockId::ProcessCPUTime);
    Duration::new(spent.tv_sec as u64, spent.tv_nsec as u32)
}

/// Other platforms fall back to wall time.
#[cfg(not(unix))]
fn spent() -> Duration {
    use std::sync::OnceLock;
    use std::time::Instant;

    static START: OnceLock<Instant> = OnceLock::new();
    START.get_or_init(Instant::now).elapsed()
}
