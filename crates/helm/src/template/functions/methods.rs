//! The methods of `.Files`, `.Values`, `.Capabilities.APIVersions`, versions and times. The receiver is argument 0.

use std::cmp::Ordering;

use seaworthy_base::value::SemVer;

use super::patterns::version;
use super::{
    Call, CallResult, Function, GoData, GoMapEntry, GoValue, ListKind, MapKind, TracedText,
    function,
};
use crate::glob::FileGlob;
use crate::template::StructType;
use crate::template::yaml::to_yaml;

pub(crate) fn method(receiver: &GoValue<'_>, name: &str) -> Option<&'static Function> {
    let table = match receiver.data {
        GoData::Map(map) => match map.kind.get() {
            MapKind::Files => FILES,
            MapKind::Values(_) => VALUES,
            // The `.Values` of a subchart are also a plain map in the values of its parent.
            MapKind::Any if name == "AsMap" && map.get(name).is_none() => VALUES,
            MapKind::Struct(shape) if *shape == VERSION_TYPE => VERSION,
            _ => return None,
        },
        GoData::List(list) if list.kind == ListKind::Versions => API_VERSIONS,
        GoData::Time(_) => super::time::METHODS,
        _ => return None,
    };
    table.iter().find(|method| method.name == name)
}

const API_VERSIONS: &[Function] = &[function("Has", "s", |c| {
    let is_served = c.heap.spend(16) && c.items(0)?.iter().any(|known| known.equals(&c.args[1]));
    c.effects.lacks_api.update(|lacks| {
        lacks || !is_served && c.str(1).contains('.') && !c.str(1).contains("openshift")
    });
    c.ok_bool(is_served)
})];

const VALUES: &[Function] = &[
    function("AsMap", "", |c| c.ok_map(MapKind::Any, c.map(0).snapshot())),
    function("YAML", "", |c| {
        c.ok_text(|out| {
            if c.heap.spend_walk(c.args[0], 0) {
                *out = to_yaml(c.heap, c.args[0], false);
                out.push_str("\n");
            }
        })
    }),
    function("Table", "s", |c| {
        c.map(0)
            .at(c.str(1))
            .filter(|value| value.as_map().is_some())
            .ok_or_else(|| format!("{:?} is not a table", c.str(1)))
    }),
    function("PathValue", "s", |c| {
        c.map(0)
            .at(c.str(1))
            .filter(|value| value.as_map().is_none())
            .ok_or_else(|| format!("{:?} is not a value", c.str(1)))
    }),
];

const FILES: &[Function] = &[
    function("Get", "s", |c| Ok(whole(c, &c.to_text(file(c))))),
    function("GetBytes", "s", |c| Ok(file(c))),
    function("Lines", "s", |c| {
        let text = c.to_text(file(c));
        c.heap.spend_bytes(text.text.len());
        c.ok_list(
            ListKind::Strings,
            text.text
                .split_terminator('\n')
                .map(|line| c.heap.slice(&text, text.range_of(line))),
        )
    }),
    function("Glob", "s", |c| {
        // Helm takes an invalid pattern as `**`.
        let glob = FileGlob::parse(c.str(1), true);
        let matches = |entry: &GoMapEntry<'_>| {
            c.heap.spend_bytes(entry.key.len() * c.str(1).len())
                && glob.as_ref().is_none_or(|glob| glob.matches(entry.key))
        };
        c.ok_map(
            MapKind::Files,
            c.map(0).snapshot().into_iter().filter(matches),
        )
    }),
    function("AsConfig", "", |c| by_base_name(c, true)),
    function("AsSecrets", "", |c| by_base_name(c, false)),
];

fn file<'a>(c: &Call<'_, 'a>) -> GoValue<'a> {
    c.map(0).get(c.str(1)).unwrap_or_else(|| c.map(0).zero())
}

fn whole<'a>(c: &Call<'_, 'a>, text: &TracedText<'a>) -> GoValue<'a> {
    c.heap.slice(text, 0..text.text.len())
}

fn by_base_name<'a>(c: &Call<'_, 'a>, as_text: bool) -> CallResult<'a> {
    let entries = c
        .map(0)
        .snapshot()
        .into_iter()
        .take_while(|entry| c.heap.spend_walk(entry.value, 0))
        .map(|entry| {
            let value = if as_text {
                whole(c, &c.to_text(entry.value))
            } else {
                entry.value
            };
            GoMapEntry::new(entry.key.rsplit('/').next().unwrap_or_default(), value)
        });
    Ok(c.heap
        .text(&to_yaml(c.heap, c.ok_map(MapKind::Any, entries)?, false)))
}

static VERSION_TYPE: StructType = StructType {
    name: "*semver.Version",
    fields: &[],
};

const VERSION: &[Function] = &[
    function("Compare", "v", |c| c.ok(GoData::Int(compare(c)? as i64))),
    function("LessThan", "v", |c| c.ok_bool(compare(c)?.is_lt())),
    function("LessThanEqual", "v", |c| c.ok_bool(compare(c)?.is_le())),
    function("GreaterThan", "v", |c| c.ok_bool(compare(c)?.is_gt())),
    function("GreaterThanEqual", "v", |c| c.ok_bool(compare(c)?.is_ge())),
    function("Equal", "v", |c| c.ok_bool(compare(c)?.is_eq())),
    function("IncMajor", "", |c| increment(c, 0)),
    function("IncMinor", "", |c| increment(c, 1)),
    function("IncPatch", "", |c| increment(c, 2)),
];

pub(super) fn version_object<'a>(
    c: &Call<'_, 'a>,
    version: &SemVer,
    original: GoValue<'a>,
) -> CallResult<'a> {
    let [major, minor, patch] = version
        .numbers
        .map(|number| c.ok(GoData::Int64(number as i64)));
    let fields = [
        ("Major", major?),
        ("Minor", minor?),
        ("Patch", patch?),
        ("Prerelease", c.ok_str(&version.prerelease)?),
        ("Metadata", c.ok_str(&version.metadata)?),
        ("Original", original),
        ("String", c.ok_str(version.to_string())?),
    ];
    Ok(c.heap.object(MapKind::Struct(&VERSION_TYPE), fields))
}

fn version_at(c: &Call<'_, '_>, index: usize) -> Result<SemVer, String> {
    version(
        c.map(index)
            .get("String")
            .and_then(|text| text.as_str())
            .unwrap_or_default(),
    )
}

fn compare(c: &Call<'_, '_>) -> Result<Ordering, String> {
    Ok(version_at(c, 0)?.compare(&version_at(c, 1)?))
}

fn increment<'a>(c: &Call<'_, 'a>, part: usize) -> CallResult<'a> {
    let SemVer {
        mut numbers,
        prerelease,
        ..
    } = version_at(c, 0)?;
    // In Masterminds/semver, `IncPatch` of a prerelease only removes the prerelease.
    numbers[part] = numbers[part].wrapping_add(u64::from(part < 2 || prerelease.is_empty()));
    numbers[part + 1..].fill(0);
    let next = SemVer {
        numbers,
        ..SemVer::default()
    };
    version_object(c, &next, c.ok_str(next.to_string())?)
}
