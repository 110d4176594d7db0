/*
 * What `tsc --checkJs --strict` reports, for chosen files only. The command itself would also report the errors of every old
 * file that a new one imports.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, relative, sep } from 'node:path';
import { declarationsFor, kindOf } from './files.js';

/** @import { CompilerHost, CompilerOptions, Node, SourceFile } from 'typescript' */
/** @import { Problem } from './checks.js' */

/**
 * Loaded with require, because import would first scan its 9 MB for names.
 *
 * @type {typeof import('typescript')}
 */
const ts = createRequire(import.meta.url)('typescript');

/** @type {CompilerOptions} */
const STRICT = {
  allowJs: true,
  checkJs: true,
  strict: true,
  noEmit: true,
  target: ts.ScriptTarget.ESNext,
  module: ts.ModuleKind.Preserve,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  moduleDetection: ts.ModuleDetectionKind.Force,
  typeRoots: [join(import.meta.dirname, 'node_modules', '@types')],
  types: [],
};

/** @type {Record<string, CompilerOptions>} */
const OPTIONS = {
  tool: { ...STRICT, lib: ['lib.esnext.d.ts'], types: ['node'] },
  worker: { ...STRICT, lib: ['lib.esnext.d.ts', 'lib.webworker.d.ts', 'lib.webworker.iterable.d.ts', 'lib.webworker.asynciterable.d.ts'] },
  page: { ...STRICT, lib: ['lib.esnext.d.ts', 'lib.dom.d.ts', 'lib.dom.iterable.d.ts', 'lib.dom.asynciterable.d.ts'] },
};

/**
 * The types of libraries, which are parsed once for all programs.
 *
 * @type {Map<string, SourceFile | undefined>}
 */
const libraries = new Map();

/**
 * Creates a host that finds imported libraries in this folder.
 *
 * @param {CompilerOptions} options
 * @returns {CompilerHost}
 */
function hostWith(options) {
  const host = ts.createCompilerHost(options);
  return {
    ...host,
    jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
    getSourceFile(name, version) {
      if (!name.includes('/node_modules/')) {
        return host.getSourceFile(name, version);
      }
      if (!libraries.has(name)) {
        libraries.set(name, host.getSourceFile(name, version));
      }
      return libraries.get(name);
    },
    resolveModuleNameLiterals: (names, importer) => names.map(({ text }) =>
      ts.resolveModuleName(text, text.startsWith('.') || importer.includes('/node_modules/') ? importer : import.meta.filename, options, host)),
  };
}

/**
 * Groups files that see the same globals.
 *
 * @param {string[]} files
 */
function groupsOf(files) {
  /** @type {Map<string, { kind: string, members: Set<string> }>} */
  const groups = new Map();
  for (const file of files) {
    const kind = kindOf(file);
    const declarations = declarationsFor(file, files);
    const key = [kind, ...declarations].join('\0');
    const group = groups.get(key) ?? { kind, members: new Set(declarations) };
    group.members.add(file);
    groups.set(key, group);
  }
  return [...groups.values()];
}

/**
 * @param {string} root
 * @param {string[]} files sources and declaration files, relative to the root
 * @returns {Problem[]}
 */
export function checkTypes(root, files) {
  const problems = groupsOf(files).flatMap(({ kind, members }) => {
    const names = [...members].map(file => join(root, file));
    const program = ts.createProgram(names, OPTIONS[kind], hostWith(OPTIONS[kind]));
    const ofFiles = names.flatMap(name => program.getSourceFile(name) ?? [])
      .flatMap(source => [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)]);
    return [...program.getOptionsDiagnostics(), ...ofFiles].map(({ file, start, code, messageText }) => ({
      file: file ? relative(root, file.fileName).replaceAll(sep, '/') : '.ci/js/types.js',
      line: file ? file.getLineAndCharacterOfPosition(start ?? 0).line + 1 : 1,
      rule: `TS${code}`,
      message: ts.flattenDiagnosticMessageText(messageText, '\n  '),
    }));
  });
  // A declaration file can be in several groups.
  return [...new Map(problems.map(problem => [JSON.stringify(problem), problem])).values()];
}

/**
 * @param {Node} node a statement of a declaration file
 * @returns {string[]}
 */
function namesOf(node) {
  if (ts.isVariableStatement(node)) {
    return node.declarationList.declarations.flatMap(({ name }) => ts.isIdentifier(name) ? name.text : []);
  }
  if (ts.isModuleDeclaration(node) && node.name.text === 'global' && node.body && ts.isModuleBlock(node.body)) {
    return node.body.statements.flatMap(namesOf);
  }
  const isValue = ts.isFunctionDeclaration(node) || ts.isClassDeclaration(node) || ts.isModuleDeclaration(node);
  return isValue && node.name ? [node.name.text] : [];
}

/**
 * Lists the variables, functions, classes and namespaces of a declaration file.
 *
 * @param {string} path
 */
export function declaredNames(path) {
  return ts.createSourceFile(path, readFileSync(path, 'utf8'), ts.ScriptTarget.ESNext).statements.flatMap(namesOf);
}
