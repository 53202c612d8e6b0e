/**
 * Runs the models at greater depth and prints the tables for docs/internals/protocol.md. Every scenario gets extra
 * faults, and the random walks get even more.
 *
 * Exits with status 1 if a violation occurs with all rules enabled, or if disabling a rule causes no violation.
 *
 * `npm run model -- [--faults 1] [--states 100000] [--walks 500] [--seed 1] [--only WORDS] [--trace RULE]`
 */
import { parseArgs } from 'node:util'
import { seededRandom } from '../../services/demo/venue/random'
import { missed, tableOf } from './check'
import { keepsAll, type ProtocolModel } from './model'
import { models } from './models'
import { type ModelViolation, search, walk } from './search'

const { values } = parseArgs({
  options: {
    faults: { type: 'string', default: '1' },
    states: { type: 'string', default: '100000' },
    walks: { type: 'string', default: '500' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string', default: '' },
    trace: { type: 'string' },
  },
})
const [faults, maxStates, walks, seed] = [values.faults, values.states, values.walks, values.seed].map(
  Number,
) as [number, number, number, number]

const say = (text: string) => console.log(text)
const since = (start: number) => `${((performance.now() - start) / 1000).toFixed(1)} s`

if (values.trace) tell(values.trace)
else run()

/** Prints the shortest trace that leads to a violation when the named rule is disabled. */
function tell(name: string) {
  const model = models.find(({ rules }) => name in rules)
  if (!model) {
    process.exitCode = 1
    const names = models.flatMap(({ rules }) => Object.keys(rules))
    return say(`There is no rule ${name}. These are: ${names.join(', ')}`)
  }
  const { rule, given, violation } = missed(model, name)
  say(`Without “${rule}”:`)
  for (const step of given) say(`      ${step}`)
  sayViolation(violation)
}

function sayViolation(violation: ModelViolation | undefined) {
  violation?.trace.forEach((step, n) => {
    say(`${String(n + 1).padStart(4)}  ${step}`)
  })
  say(`      → ${violation?.wrong ?? 'no violation found'}`)
}

function run() {
  const start = performance.now()
  const found = models.map(look)
  const total = (of: 'states' | 'steps' | 'wrong') => found.reduce((sum, each) => sum + each[of], 0)
  say(
    `${total('states')} states and ${total('steps')} steps at random in ${since(start)}: ${total('wrong')} wrong`,
  )
  if (total('wrong') > 0) process.exitCode = 1
}

function look(model: ProtocolModel) {
  const seen = { states: 0, steps: 0, wrong: 0 }
  const note = (violation: ModelViolation | undefined) => {
    if (!violation) return
    seen.wrong++
    sayViolation(violation)
  }
  const isNamed = ({ title }: { title: string }) => title.includes(values.only)
  const scenarios = model.scenarios.filter(isNamed)
  const walked = [...scenarios, ...model.walks.filter(isNamed)]
  if (walked.length === 0) return seen

  say(`\n${model.title}\n`)
  for (const { title, worldOf } of scenarios) {
    const begun = performance.now()
    const { states, complete, violation } = search(worldOf(keepsAll, faults), maxStates)
    seen.states += states
    say(`${title}: ${complete ? 'all' : 'the first'} ${states} states, ${since(begun)}`)
    note(violation)
  }

  const random = seededRandom(seed)
  for (const { worldOf } of walked) {
    const world = worldOf(keepsAll, faults + 2)
    for (let n = 0; n < walks; n++) {
      const { steps, violation } = walk(world, random.next)
      seen.steps += steps
      note(violation)
    }
  }
  say(`${walks} walks a scenario, seed ${seed}: ${seen.steps} steps`)

  if (!values.only) {
    const rows = Object.keys(model.rules).map(name => missed(model, name))
    seen.wrong += rows.filter(({ violation }) => !violation).length
    say(`\n${tableOf(rows)}\n`)
  }
  return seen
}
