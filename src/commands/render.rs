//! `seaworthy render`: prints the objects that kustomize, Flux or Argo CD would produce.

use std::path::Path;
use std::sync::Arc;

use seaworthy_base::budget::Budget;
use seaworthy_base::files::{Lines, ProjectFiles};
use seaworthy_base::span::Location;
use seaworthy_kustomize::FILE_NAMES;
use seaworthy_project::render::{
    RenderCache, Renderer, Rendering, Repositories, Resource, Resources,
};
use seaworthy_project::source::{
    Project, is_kustomization, read_file, repository, resolved, shown,
};

use super::{CLEAN, Error, FOUND, confine_all, fail, print, terminal};
use crate::config::RenderOptions;

/// Renders a kustomization, or the Flux and Argo CD objects of a file.
pub fn render(options: &RenderOptions) -> Result<u8, Error> {
    let paths = options.cluster.iter().chain(&options.root);
    confine_all(paths.chain([&options.path]).map(AsRef::as_ref))?;
    let path = resolved(&options.path);
    let project = match &options.root {
        Some(root) => Project::at(root),
        // Without a repository, bases can be anywhere, as for kustomize.
        None if path.is_dir() && repository(&path).is_none() && options.path.is_absolute() => {
            Project::at(path.ancestors().last().unwrap_or(&path))
        }
        None => Project::around(&options.path),
    };
    // As in Argo CD, a kustomization next to `Chart.yaml` takes precedence.
    let is_chart = path.join("Chart.yaml").is_file()
        && !FILE_NAMES.iter().any(|file| path.join(file).is_file());
    if is_chart || options.has_name || path.extension().is_some_and(|end| end == "tgz") {
        let chart = project
            .path_of(&path)
            .ok_or_else(|| fail("the chart is outside the root of the repository"))?;
        return super::render_chart::render_chart(options, &project, &chart);
    }
    let renderings = renderings(options, &project, &path).map_err(fail)?;
    let mut code = CLEAN;
    for rendering in &renderings {
        for gap in &rendering.output.gaps {
            terminal::print_stderr(format_args!(
                "{}: incomplete: {}",
                position(&project, rendering, gap.location),
                gap.reason
            ));
            code = FOUND;
        }
        if let Some(error) = &rendering.error {
            let help = error
                .help
                .as_ref()
                .map(|help| format!("\n  help: {help}"))
                .unwrap_or_default();
            terminal::print_stderr(format_args!(
                "{}: error: {}{help}",
                position(&project, rendering, error.location),
                error.message
            ));
            return Ok(FOUND);
        }
    }
    let texts: Vec<_> = renderings
        .iter()
        .map(|rendering| &*rendering.output.text)
        .filter(|text| !text.is_empty())
        .collect();
    print(texts.join("---\n").as_bytes())?;
    Ok(code)
}

fn renderings(
    options: &RenderOptions,
    project: &Project,
    path: &Path,
) -> Result<Vec<Arc<Rendering>>, String> {
    let name = shown(&options.path);
    let inside = |path: &Path| {
        project
            .path_of(path)
            .ok_or_else(|| format!("`{name}` is outside the root of the repository"))
    };
    let (cache, budget) = (RenderCache::default(), Budget::unlimited());
    let renderer = Renderer::new(project, &options.settings, &cache);
    if path.is_dir() {
        if !FILE_NAMES.iter().any(|file| path.join(file).is_file()) {
            return Err(format!(
                "`{name}` has no `kustomization.yaml` or `Chart.yaml`"
            ));
        }
        return Ok(vec![renderer.kustomization(&inside(path)?, &budget)]);
    }
    let read = |file: &Path| read_file(file).map_err(|error| format!("`{}` {error}", shown(file)));
    let resources = Resource::in_file(&inside(path)?, read(&options.path)?);
    if !resources.iter().any(Resource::deploys) {
        return match path.parent().filter(|_| is_kustomization(path)) {
            Some(directory) => Ok(vec![renderer.kustomization(&inside(directory)?, &budget)]),
            None => Err(format!(
                "`{name}` has no valid Flux Kustomization, HelmRelease, ResourceSet, Application or ApplicationSet"
            )),
        };
    }
    let mut cluster = Resources::default();
    for file in &options.cluster {
        let (path, text) = (resolved(file), read(file)?);
        let path = project.path_of(&path).unwrap_or_else(|| shown(&path));
        Resource::in_file(&path, text)
            .into_iter()
            .for_each(|resource| cluster.add(resource));
    }
    resources
        .iter()
        .for_each(|resource| cluster.add(resource.clone()));
    let repositories = Repositories::new(options.repositories.clone(), Some(String::new()));
    let deploying = resources.iter().filter(|resource| resource.deploys());
    Ok(deploying
        .map(|resource| renderer.resource(resource, &cluster, &repositories, &budget))
        .collect())
}

/// `path:line:column`, or only the path of a file outside the project.
fn position(project: &Project, rendering: &Rendering, location: Location) -> String {
    let path = rendering.path_of(location);
    let read = || project.text(path);
    let Some(text) = rendering.archived.get(path).cloned().or_else(read) else {
        return project.shown(path);
    };
    let position = Lines::new(&text).position(location.span.start);
    format!(
        "{}:{}:{}",
        project.shown(path),
        position.line,
        position.column
    )
}
