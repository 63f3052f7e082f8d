//! Every scalar can be decoded and resolved, and reparsing its span gives the same value.

#![no_main]

use libfuzzer_sys::fuzz_target;
use seaworthy_fuzz::{each_syntax, invariants};

fuzz_target!(|bytes: &[u8]| each_syntax(bytes, |tree, _| invariants::scalars_again(tree)));
