//! Names of time zones.

const NAMES: &str = include_str!("time-zones.txt");

/// Returns whether Go's `time.LoadLocation` accepts the name, which is case-sensitive.
#[must_use]
pub fn is_known(name: &str) -> bool {
    name == "UTC" || NAMES.lines().skip(1).any(|line| line == name)
}

#[cfg(test)]
mod tests {
    use super::is_known;

    /// Expected values are from `time.LoadLocation` of Go 1.26.
    #[test]
    fn names() {
        for name in [
            "UTC",
            "Etc/UTC",
            "Europe/Berlin",
            "EST",
            "America/Argentina/Buenos_Aires",
        ] {
            assert!(is_known(name), "{name}");
        }
        for name in ["", "PST", "europe/berlin", "Europe", "Mars/Olympus", "#"] {
            assert!(!is_known(name), "{name}");
        }
    }
}
