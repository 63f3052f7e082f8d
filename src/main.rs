//! Runs seaworthy and sets the exit code.
#![forbid(unsafe_code)]

use std::process::ExitCode;

use seaworthy::cli::{self, Invocation};
use seaworthy::commands;

fn main() -> ExitCode {
    let code = match cli::parse(std::env::args_os()) {
        Ok(Invocation::Check(options)) => commands::check(&options),
        Ok(Invocation::Diff {
            options,
            format,
            has_exit_code,
        }) => commands::diff(&options, format, has_exit_code),
        Ok(Invocation::Survey {
            options,
            format,
            file,
        }) => commands::survey(&options, format, file.as_deref()),
        Ok(Invocation::Explain(rule, page, source)) => commands::explain(&rule, page, &source),
        Ok(Invocation::Rules(listing, source)) => commands::rules(listing, &source),
        Ok(Invocation::NewRule(id, source)) => commands::new_rule(&id, &source),
        Ok(Invocation::Test(paths, source)) => commands::test(&paths, &source),
        Ok(Invocation::Import(importing)) => commands::import(&importing),
        Ok(Invocation::Render(options)) => commands::render(&options),
        Ok(Invocation::Server) => commands::server(),
        Ok(Invocation::Download(options)) => commands::download(&options),
        Ok(Invocation::Init) => commands::init(),
        Ok(Invocation::Print(text)) => commands::print(&text),
        Err(failure) => Ok(failure.print()),
    };
    ExitCode::from(code.unwrap_or_else(commands::Error::print))
}
