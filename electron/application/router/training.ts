import { Refusal } from '#shared/contract/refusals'
import { statesOf } from '../../terminal/states'
import { type Base, type Implemented, signedIn, signedInAs } from './base'
import { type RouterOptions, running } from './services'
import { isUnlocked } from './standstill'

const alsoInCopy = [
  ...['system.welcome', 'system.status', 'training.leave', 'training.sheet'],
  ...['session.signIn', 'session.resume', 'session.standing', 'session.signOut', 'session.setLanguage'],
]
const connectsCardTerminal = ['cardTerminal.test', 'cardTerminal.set']

/**
 * Whether a procedure would affect something outside a copy of the venue.
 * @param own the domains that the router serves from the real till, instead of forwarding them to the copy
 */
export const reachesOutOfCopy = ([domain = '', name]: readonly string[], own: readonly string[]): boolean =>
  own.includes(domain)
    ? !alsoInCopy.includes(`${domain}.${name}`)
    : connectsCardTerminal.includes(`${domain}.${name}`)

export const trainingRoutes = (base: Base, options: RouterOptions): Implemented<'training'> =>
  base.training.router({
    prepare: base.training.prepare.handler(({ context }) =>
      options.training.prepare(running(options), signedIn(context).username),
    ),
    testBackup: base.training.testBackup.handler(({ input, context }) => {
      const isOpen = options.rescue() || isUnlocked(context, options) || running(options).welcome().empty
      const admin = isOpen ? undefined : signedInAs(context, 'admin').username
      return options.training.testBackup(input, { real: options.services(), admin })
    }),
    join: base.training.join.handler(({ input: { trainingId, token }, context }) => {
      const user = options.services()?.users.whoIs(token)
      const practice = options.training.join(trainingId, user?.username, context.closed)
      if (!practice) throw over(trainingId)
      Object.assign(context.session, { token, practice })
      return {}
    }),
    leave: base.training.leave.handler(({ context }) => {
      options.training.leave(context.closed)
      return {}
    }),
    sheet: base.training.sheet.handler(({ context, signal }) => {
      const { practice } = context.session
      if (!practice?.sheetOf) throw over('')
      return statesOf(practice.sheetOf(signedIn(context).username), signal)
    }),
  })

const over = (id: string) => new Refusal('NOT_FOUND', { what: 'training', id })
