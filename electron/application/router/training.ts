import { Refusal } from '#shared/contract/refusals'
import { statesOf } from '../../terminal/states'
import { type Base, type Implemented, signedIn } from './base'
import { type RouterOptions, running } from './services'

export const trainingRoutes = (base: Base, options: RouterOptions): Implemented<'training'> =>
  base.training.router({
    prepare: base.training.prepare.handler(({ context }) =>
      options.training.prepare(running(options), signedIn(context).username),
    ),
    join: base.training.join.handler(({ input: { trainingId, token }, context }) => {
      // A till that is still starting has no training session either.
      const user = options.services()?.users.whoIs(token)
      const practice = user && options.training.join(trainingId, user.username, context.closed)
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
      if (!practice) throw over('')
      return statesOf(practice.sheetOf(signedIn(context).username), signal)
    }),
  })

const over = (id: string) => new Refusal('NOT_FOUND', { what: 'training', id })
