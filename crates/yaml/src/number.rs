//! Formats float keys as Go does.

/// `strconv.FormatFloat(value, 'g', -1, 32)`, as `sigs.k8s.io/yaml` has it.
pub(super) fn float_key(value: f64) -> String {
    let value = value as f32;
    if value.is_nan() {
        return ".nan".to_owned();
    }
    if value.is_infinite() {
        return if value > 0.0 { ".inf" } else { "-.inf" }.to_owned();
    }
    super::write::float(value)
}
