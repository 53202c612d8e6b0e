import type { ProtocolModel, ProtocolScenario, RuleFilter } from './model'
import type { ModelStep, StateSpace } from './search'

const rules = {
  person: 'an operator fails over only after checking that the primary is off',
  raise: 'a failover increments the generation',
  stepDown: 'a computer that discovers a later generation becomes a standby',
  ask: 'a primary that starts alone asks the operator whether a failover has taken place',
  journal: "the old primary's unreplicated sales are recovered from its journal",
}

const names = ['Office', 'Foyer'] as const
type ModelComputerName = (typeof names)[number]
const otherThan = (name: ModelComputerName) => (name === 'Office' ? 'Foyer' : 'Office')

interface ModelComputer {
  isOn: boolean
  sells: boolean
  generation: number
  /** The computer that this one considers the primary. */
  main: ModelComputerName
  /** Bit sets of the sales that are stored in this computer's node, and of the sales confirmed by its till. */
  data: number
  journal: number
}

interface GenerationModelState extends Record<ModelComputerName, ModelComputer> {
  /** The target of the most recent failover. */
  main: ModelComputerName
  left: { sales: number; powerCuts: number; takeOvers: number }
  wrong?: string
}

type Rules = RuleFilter<keyof typeof rules>

/** The two computers are treated as disconnected except during the step in which they meet. */
function* stepsOf(
  name: ModelComputerName,
  state: GenerationModelState,
  keeps: Rules,
  isTrusted: boolean,
): Generator<ModelStep<GenerationModelState>> {
  const [own, other, { left }] = [state[name], state[otherThan(name)], state]
  const step = (does: string, change: Partial<ModelComputer>, more?: Partial<GenerationModelState>) => ({
    says: `${name} ${does}`,
    after: { ...state, [name]: { ...own, ...change }, ...more },
  })
  const spent = (what: keyof GenerationModelState['left']) => ({ left: { ...left, [what]: left[what] - 1 } })
  if (!own.isOn) return yield step('is switched on', { isOn: true })
  if (left.powerCuts > 0) yield step('is switched off', { isOn: false, sells: false }, spent('powerCuts'))
  if (own.main === name && !own.sells && (state.main === name || isTrusted || !keeps('ask')))
    yield step('starts its node alone', { sells: true })
  if (own.sells && left.sales > 0) {
    const sale = 1 << left.sales
    const split = state.main !== name && { wrong: `split brain: ${name} sells after the failover` }
    yield step(
      'makes a sale',
      { data: own.data | sale, journal: own.journal | sale },
      { ...spent('sales'), ...split },
    )
  }
  if (own.main !== name && left.takeOvers > 0 && (!other.isOn || !keeps('person'))) {
    const generation = own.generation + Number(keeps('raise'))
    yield step(
      'takes over as primary',
      { generation, main: name, sells: true },
      { ...spent('takeOvers'), main: name },
    )
  }
  if (other.isOn && own.main === name && (own.generation >= other.generation || !keeps('stepDown'))) {
    const data = own.data | (keeps('journal') ? own.journal | other.journal : 0)
    const lost = (own.journal | other.journal) & ~data ? { wrong: 'lost sale' } : {}
    const copy = { ...other, generation: own.generation, main: name, sells: false, data }
    yield step(
      'reconnects to the other computer and acts as primary',
      { data, sells: true },
      { [otherThan(name)]: copy, ...lost },
    )
  }
}

function scenario(title: string, needs: string[], isTrusted: boolean): ProtocolScenario {
  const worldOf = (keeps: Rules, more = 0): StateSpace<GenerationModelState> => {
    const copy = { isOn: true, sells: false, generation: 1, main: 'Office', data: 0, journal: 0 } as const
    const left = { sales: 3 + more, powerCuts: 3 + more, takeOvers: 2 + more }
    return {
      first: { Office: { ...copy, sells: true }, Foyer: copy, main: 'Office', left },
      stepsFrom: state => names.flatMap(name => [...stepsOf(name, state, keeps, isTrusted)]),
      whatIsWrong: ({ wrong }) => wrong,
      nameOf: state => JSON.stringify(state),
    }
  }
  return { title, needs, worldOf }
}

/** Models a venue's failover from one primary to the next. */
export const generations: ProtocolModel = {
  title: 'Failover',
  rules,
  scenarios: [scenario('two computers fail in turn', Object.keys(rules), false)],
  walks: [],
  limits: [scenario('the old primary starts alone without prompting the operator', [], true)],
}
