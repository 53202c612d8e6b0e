/** Defines the tiers behind `npm test`, `npm run test:long` and `npm run soak`. See docs/internals/testing.md. */

import { foldersOf } from './capabilities.mjs'
import { quickUnitTests, slowUnitTests, sourceChecks, unitTests, vitestStep } from './check-steps.mjs'
import { inProject } from './project.mjs'
import { playwrightReport } from './steps.mjs'

/**
 * Stages run one after another. The lanes of a stage run in parallel, and the steps of a lane in sequence.
 *
 * @typedef {import('./steps.mjs').Step[][]} Stage
 * @typedef {{ needsServers: boolean, needsBrowser: boolean, env?: Record<string, string>, stages(projects: string[]):
 * Stage[] }} Tier
 * `projects` are those in playwright.config.ts that can run on this computer. A tier that does not need a browser
 * gets one only if Electron is missing.
 */

const alone = step => [[step]]

const quickStage = [[quickUnitTests], [vitestStep('the engine with etcd', ['engine'])]]

const longStages = [
  // The static checks mostly use one processor, and the tests often wait, so they run side by side.
  [[slowUnitTests], sourceChecks],
  alone(vitestStep('the other tests with one node', ['etcd'])),
  alone(vitestStep('long tests with etcd', ['long'])),
  alone(vitestStep('sales under faults', ['chaos'])),
  alone(vitestStep('builds and packages', ['built'])),
  alone(vitestStep('the Windows package under Wine', ['wine'])),
]

/** @type {Record<string, Tier>} */
export const tiers = {
  quick: {
    needsServers: false,
    needsBrowser: false,
    stages: projects => [quickStage, alone(specs('the main journeys', projects.slice(0, 1), 'quick'))],
  },
  long: {
    needsServers: true,
    needsBrowser: true,
    stages: projects => [alone(specs('the other specs and the gallery', projects, 'long')), ...longStages],
  },
  soak: {
    needsServers: true,
    needsBrowser: true,
    env: { TICKETCD_SOAK: '1' },
    stages: projects => [
      quickStage,
      ...longStages,
      alone(vitestStep('rare repairs, sweeps and benches', ['soak'])),
      alone(
        script("the model's deep search", 'electron/tools/model/run.ts', `--seed=${Date.now() % 1_000_000}`),
      ),
      alone(specs('all specs in both hosts', projects)),
      alone(script('old bugs that the monkey test must find', 'e2e/monkey/main.ts', '--fault=all')),
    ],
  },
}

/**
 * The tier for `npm test -- NAME`: one capability's unit tests, single-node tests, journeys and screenshots.
 * @returns {Tier}
 */
export function tierOf(capability) {
  const folders = foldersOf(capability)
  const some = (step, ...flags) => alone({ ...step, args: [...step.args, ...flags], mayBeEmpty: true })
  const inFolders = step => some(step, '--passWithNoTests', ...folders)
  const own = `(^| )${capability}[\\\\/]|@of-${capability}\\b`
  return {
    needsServers: false,
    needsBrowser: true,
    stages: projects => [
      inFolders(unitTests),
      inFolders(vitestStep('tests with one node', ['engine', 'etcd'])),
      some(specs('journeys and pictures', projects, 'journeys'), '--pass-with-no-tests', `--grep=${own}`),
    ],
  }
}

function script(name, path, ...flags) {
  return { name, args: ['--import', 'tsx', inProject(path), ...flags] }
}

/** @param {string} [tier] if omitted, every spec runs in each host */
function specs(name, projects, tier) {
  const report = playwrightReport(`specs-${tier ?? 'soak'}`)
  const firstHost = projects.includes('desktop') ? 'desktop' : 'browser'
  return {
    name,
    args: [
      ...[inProject('node_modules/@playwright/test/cli.js'), 'test', '--reporter=list,json'],
      ...projects.map(project => `--project=${project}`),
    ],
    env: {
      PLAYWRIGHT_JSON_OUTPUT_FILE: report.path,
      ...(tier && { TICKETCD_TIER: tier, TICKETCD_FIRST_HOST: firstHost }),
    },
    report,
  }
}
