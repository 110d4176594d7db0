/*
 * Checks dashboards against the types that Grafana publishes in @grafana/schema. Each file becomes an object literal, in which TypeScript
 * finds unknown keys, missing keys and wrong values. A copy with planted faults shows that it does.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

/** @type {typeof import('typescript')} */
const ts = createRequire(import.meta.url)('typescript');

/** JSON has the values of enums. The schema leaves the type of a panel open, and Drydock has one besides rows. */
const TYPES = `
import type { Dashboard, DataQuery, LineStyle, Panel, RowPanel } from '@grafana/schema';
type Json<T> = T extends string ? \`\${T}\` : T extends object ? { [K in keyof T]: Json<T[K]> } : T;
type Override = { matcher: { id: 'byRegexp', options: string }, properties: { id: 'custom.lineStyle', value: LineStyle }[] };
type Graph = Omit<Panel, 'type' | 'targets'> & {
  type: 'timeseries', targets: (DataQuery & { expr: string, legendFormat: string })[], fieldConfig: { overrides: Override[] } };
type Checked = Json<Omit<Dashboard, 'panels'> & { panels: (Graph | RowPanel)[] }>;
`;

/** @type {[string, string][]} */
const FAULTS = [['"schemaVersion"', '"schemaVersio"'], ['"gridPos"', '"gridpos"'], ['"adhoc"', '"ad-hoc"'], ['"refId"', '"ref"'], ['"unit"', '"units"']];

/**
 * Returns the errors in each text.
 *
 * @param {string[]} dashboards
 */
function errorsOf(dashboards) {
  const names = dashboards.map((_, i) => join(import.meta.dirname, `dashboard-${i}.ts`));
  const options = {
    strict: true, noEmit: true, types: [], lib: ['lib.es2020.d.ts'], module: ts.ModuleKind.Preserve, moduleResolution: ts.ModuleResolutionKind.Bundler,
  };
  const host = ts.createCompilerHost(options);
  const program = ts.createProgram(names, options, {
    ...host,
    getSourceFile: (name, version) => names.includes(name)
      ? ts.createSourceFile(name, `${TYPES}export const dashboard: Checked = ${dashboards[names.indexOf(name)]};`, version)
      : host.getSourceFile(name, version),
  });
  return names.map(name => program.getSourceFile(name))
    .map(source => [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)]
      .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n  ')));
}

const files = process.argv.slice(2);
if (files.length === 0) {
  console.error('usage: .ci/javascript dashboards FILE...');
  process.exit(2);
}
const texts = files.map(file => JSON.stringify(JSON.parse(readFileSync(file, 'utf8'))));
const errors = errorsOf([...texts, ...FAULTS.map(([right, wrong]) => texts[0].replace(right, wrong))]);
const problems = [
  ...files.flatMap((file, i) => errors[i].map(error => `${file}: ${error}`)),
  ...FAULTS.filter((_, i) => errors[files.length + i].length === 0).map(([, wrong]) => `The check must find the planted ${wrong}, but did not.`),
];
problems.forEach(problem => console.error(problem));
console.log(`Dashboards checked against Grafana's schema: ${files.length}. Problems: ${problems.length}.`);
process.exitCode = problems.length > 0 ? 1 : 0;
