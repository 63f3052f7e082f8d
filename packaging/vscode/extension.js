// Starts `seaworthy server`, and asks for the reason of a suppression.
const fs = require("node:fs");
const os = require("node:os");
const path = require("node:path");
const vscode = require("vscode");
const { LanguageClient } = require("vscode-languageclient/node");

const INSTALL = "cargo install --locked --path .";

let client;
let restarting = Promise.resolve();

exports.activate = (context) => {
  // One after the other, so that two quick changes do not leave two servers running.
  const restart = () => (restarting = restarting.catch(() => {}).then(stop).then(start));
  context.subscriptions.push(
    vscode.commands.registerCommand("seaworthy.restart", restart),
    vscode.commands.registerCommand("seaworthy.ignore", ignore),
    vscode.workspace.onDidGrantWorkspaceTrust(restart),
    vscode.workspace.onDidChangeConfiguration((event) => {
      if (["seaworthy", "yaml.validate"].some((name) => event.affectsConfiguration(name))) restart();
    }),
  );
  return restart();
};

exports.deactivate = stop;

async function start() {
  const settings = vscode.workspace.getConfiguration("seaworthy");
  const command = findProgram(settings.path);
  if (!command) {
    explainInstallation(settings.path);
    return;
  }
  const validatesYaml =
    vscode.extensions.getExtension("redhat.vscode-yaml") && vscode.workspace.getConfiguration("yaml").validate;
  const detected = validatesYaml ? "syntax" : "off";
  client = new LanguageClient(
    "seaworthy",
    { command, args: ["server"] },
    {
      documentSelector: [{ scheme: "file", pattern: "**/*.{yaml,yml,json,tpl}" }],
      initializationOptions: {
        showInfo: settings.showInfo,
        showPossible: settings.showPossible,
        yamlLanguageServer: settings.yamlLanguageServer === "auto" ? detected : settings.yamlLanguageServer,
      },
    },
  );
  client.registerFeature({
    fillClientCapabilities: (capabilities) => (capabilities.experimental = { askForReason: true }),
    getState: () => ({ kind: "static" }),
    initialize() {},
    clear() {},
  });
  await client.start();
}

async function stop() {
  const old = client;
  client = undefined;
  if (old?.isRunning()) await old.dispose();
}

function findProgram(configured) {
  const windows = process.platform === "win32";
  const home = os.homedir();
  // Never start a program from a workspace that the user does not trust.
  const folders = vscode.workspace.isTrusted ? (vscode.workspace.workspaceFolders ?? []) : [];
  const roots = folders.map((folder) => folder.uri.fsPath);
  const directories = [
    ...roots.map((root) => path.join(root, ".venv", windows ? "Scripts" : "bin")),
    ...(process.env.PATH ?? "").split(path.delimiter).filter(path.isAbsolute),
    path.join(home, ".local", "bin"),
    path.join(home, ".cargo", "bin"),
  ];
  const candidates = configured
    ? [...roots, ...directories].map((base) => path.resolve(base, configured.replace(/^~(?=[/\\])/, home)))
    : directories.map((directory) => path.join(directory, windows ? "seaworthy.exe" : "seaworthy"));
  return candidates.find((file) => fs.existsSync(file) && fs.statSync(file).isFile());
}

async function explainInstallation(configured) {
  const message = configured
    ? `The setting seaworthy.path is "${configured}", which is not a file.`
    : `seaworthy is not installed. Run "${INSTALL}" in a clone of its repository, then the command "seaworthy: Restart Server".`;
  const choice = await vscode.window.showWarningMessage(message, "Copy Install Command", "Set Path");
  if (choice === "Set Path") await vscode.commands.executeCommand("workbench.action.openSettings", "seaworthy.path");
  else if (choice) await vscode.env.clipboard.writeText(INSTALL);
}

async function ignore(uri, { line, character }, before, after) {
  const reason = await vscode.window.showInputBox({
    prompt: "Why is this finding acceptable here?",
    validateInput: (text) => (text.trim() && !text.includes("*/") ? undefined : "Give a reason (without */)."),
  });
  if (!reason) return;
  const edit = new vscode.WorkspaceEdit();
  edit.insert(vscode.Uri.parse(uri), new vscode.Position(line, character), before + reason.trim() + after);
  await vscode.workspace.applyEdit(edit);
}
