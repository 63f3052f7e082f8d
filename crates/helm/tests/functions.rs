//! Templates with the output of the real `helm template`. Unlike `oracle.rs`, these need no external data.

use seaworthy_helm::Release;

use crate::chart;

/// An expression, and what Helm 4.3 prints for it.
const CASES: &[(&str, &str)] = &[
    (r#"hasSuffix "b" "ab""#, "true"),
    (r#"trunc -3 "seaworthy""#, "thy"),
    (r#"list 1 2 2 | uniq | join "+""#, "1+2"),
    (r#"default "fallback" 0"#, "fallback"),
    ("float64 1000000", "1e+06"),
];

#[test]
fn functions_print_what_helm_prints() {
    for (expression, expected) in CASES {
        let template = format!("result: {{{{ {expression} }}}}\n");
        let rendering = chart(&[("templates/a.yaml", &template)]).render(&Release::default());
        assert!(
            rendering.errors.is_empty(),
            "{expression}: {:?}",
            rendering.errors
        );
        let printed = rendering
            .output
            .text
            .lines()
            .find_map(|line| line.strip_prefix("result: "));
        assert_eq!(printed, Some(*expected), "{expression}");
    }
}
