// Reads reports like GitHub, GitLab and a browser: formats.js <directory with sarif, gitlab, html>. TOOLS is the tools' directory.
"use strict";

const { execFileSync } = require("node:child_process");
const fs = require("node:fs");
const path = require("node:path");
const { pathToFileURL } = require("node:url");

const tools = process.env.TOOLS;
const out = process.argv[2];
const read = (...names) => JSON.parse(fs.readFileSync(path.join(...names), "utf8"));
const multitool = path.join(tools, "node_modules/@microsoft/sarif-multitool-linux");

/** Each check gives what is wrong, as texts. */
const checks = {
  "SARIF's schema, by AJV": () => {
    const Ajv = require("ajv/dist/2020").default;
    const ajv = new Ajv({ strict: false, allErrors: true });
    require("ajv-formats").default(ajv);
    const valid = ajv.compile(read(multitool, "sarif-2.1.0.json"));
    return valid(read(out, "sarif")) ? [] : valid.errors.map((error) => `${error.instancePath} ${error.message}`);
  },

  "what GitHub refuses to take": () => {
    const { Validator } = require("jsonschema");
    const schema = read(tools, "codeql-action/src/sarif-schema-2.1.0.json");
    return new Validator().validate(read(out, "sarif"), schema).errors.map((error) => error.stack);
  },

  "GitHub's own fingerprints": async () => {
    const { addFingerprints } = require(path.join(tools, "fingerprints.js"));
    const wrong = [];
    const logger = { info() {}, debug: (line) => wrong.push(line), warning: (line) => wrong.push(line) };
    const log = read(out, "sarif");
    await addFingerprints(log, process.cwd(), logger);
    // Prove that the comparison detects a change.
    const marked = log.runs[0].results.find((result) => result.partialFingerprints.primaryLocationLineHash);
    marked.partialFingerprints.primaryLocationLineHash = "0:1";
    const before = wrong.length;
    await addFingerprints(log, process.cwd(), logger);
    return wrong.length === before ? ["a wrong fingerprint is not noticed"] : wrong.slice(0, before);
  },

  "the rules of the SARIF multitool": () => {
    const validated = path.join(out, "validated.sarif");
    fs.copyFileSync(path.join(out, "sarif"), path.join(out, "report.sarif"));
    const args = ["validate", path.join(out, "report.sarif"), "--rule-kind", "Sarif;Ghas", "--level", "Error;Warning;Note", "-o", validated];
    // Its exit code is not meaningful.
    execFileSync(path.join(multitool, "Sarif.Multitool"), [...args, "--log", "ForceOverwrite"], {
      stdio: "ignore",
      env: { ...process.env, DOTNET_SYSTEM_GLOBALIZATION_INVARIANT: "1" },
    });
    const { results } = read(validated).runs[0];
    if (results.length === 0) return ["the multitool has no note, so it has read nothing"];
    return results.filter((result) => result.level !== "note").map((result) => `${result.ruleId} ${JSON.stringify(result.message)}`);
  },

  // <https://docs.gitlab.com/ci/testing/code_quality/#code-quality-report-format>
  "GitLab's Code Quality": () => {
    const seen = new Set();
    return read(out, "gitlab").flatMap((issue) => {
      const texts = [issue.description, issue.check_name, issue.fingerprint, issue.location.path];
      const problems = [];
      if (!texts.every((text) => typeof text === "string" && text !== "")) problems.push("a text is missing");
      if (!["info", "minor", "major", "critical", "blocker"].includes(issue.severity)) problems.push(`severity ${issue.severity}`);
      if (!Number.isInteger(issue.location.lines.begin) || /^(\.\/|\/)/.test(issue.location.path)) problems.push("no place in the repository");
      if (seen.has(issue.fingerprint)) problems.push("a fingerprint twice");
      seen.add(issue.fingerprint);
      return problems.map((problem) => `${problem}: ${JSON.stringify(issue)}`);
    });
  },

  "the page in Chromium, light and dark": async () => {
    const page = path.join(out, "report.html");
    fs.copyFileSync(path.join(out, "html"), page);
    const { chromium } = require("playwright-core");
    const names = ["chromium", "google-chrome", "chrome"];
    const folders = process.env.PATH.split(path.delimiter);
    const executablePath = folders.flatMap((folder) => names.map((name) => path.join(folder, name))).find((file) => fs.existsSync(file));
    if (!executablePath) return ["there is no Chromium: apt-get install chromium"];
    const browser = await chromium.launch({ executablePath, args: ["--no-sandbox"] });
    const wrong = [];
    for (const colorScheme of ["light", "dark"]) {
      // The page forbids scripts, including the checker.
      for (const bypassCSP of [false, true]) {
        const tab = await (await browser.newContext({ offline: true, colorScheme, bypassCSP })).newPage();
        tab.on("console", (line) => wrong.push(line.text()));
        tab.on("pageerror", (error) => wrong.push(String(error)));
        tab.on("request", (request) => request.url().startsWith("file:") || wrong.push(`asks for ${request.url()}`));
        await tab.goto(pathToFileURL(page).href);
        if (await tab.evaluate(() => document.documentElement.scrollWidth > window.innerWidth)) wrong.push("the page is wider than the window");
        if (!bypassCSP) continue;
        await tab.evaluate(fs.readFileSync(require.resolve("axe-core/axe.min.js"), "utf8"));
        const { violations } = await tab.evaluate(() => window.axe.run());
        wrong.push(...violations.map((violation) => `${colorScheme}: ${violation.help}: ${violation.nodes[0].html}`));
      }
    }
    await browser.close();
    return wrong;
  },
};

(async () => {
  for (const [name, check] of Object.entries(checks)) {
    const wrong = await check();
    console.log(`${wrong.length === 0 ? "good" : "WRONG"}: ${name}`);
    for (const line of wrong.slice(0, 10)) console.log(`  ${line}`);
    if (wrong.length > 0) process.exitCode = 1;
  }
})();
