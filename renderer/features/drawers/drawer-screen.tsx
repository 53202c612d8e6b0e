import { useReducer } from 'react'
import { Redirect, Route, Switch } from 'wouter'
import type { DrawersState } from '#shared/drawers/contract'
import { drawerNumber, type ShiftMark, shiftMark } from '#shared/drawers/shift-mark'
import { useDrawerRequest, useDrawers } from '../../stores/drawers'
import { useUser } from '../../stores/session'
import { useTerminal } from '../../stores/terminal'
import { KeysWait } from '../../ui/next-screen'
import { closedShiftPath, drawerPath } from '../../ui/paths'
import { CountPage } from './count/count-page'
import { DrawerList } from './drawer-list'
import { DrawerPage } from './drawer-page'
import { ClosingPage } from './report/closing-page'
import { drawerAt, trayLeftAt, traysToPutIn } from './rules/trays'

type ShiftParams = Record<'day' | 'number' | 'drawer', string>

const markIn = ({ day, number, drawer }: ShiftParams): ShiftMark | undefined =>
  shiftMark.safeParse({ day, number: Number(number), drawer: Number(drawer) }).data

/** Lists the venue's drawers on the left, and shows a drawer, its count or a closed shift on the right. */
export function DrawerScreen() {
  const venue = useDrawers()
  const user = useUser()
  const terminalId = useTerminal(state => state.welcome?.terminalId ?? '')
  const wantsNew = useDrawerRequest(({ act }) => act === 'open')
  const [approvals, onApproved] = useReducer(n => n + 1, 0)
  if (!venue || !user) return <KeysWait />
  const own = venue.drawers.find(({ number, shift }) => number > 0 && shift?.cashier === user.username)
  const left = wantsNew ? undefined : trayLeftAt(venue, terminalId)
  const usual = venue.here ?? left?.number ?? own?.number ?? traysToPutIn(venue, user.username)[0].number
  const home = <Redirect to={drawerPath(usual)} replace />
  return (
    <div className="grid h-full grid-cols-[var(--list-width)_minmax(0,1fr)] print:block">
      <DrawerList venue={venue} user={user} approvals={approvals} />
      <Switch>
        <Route<ShiftParams> path="/drawer/closed/:day/:number/:drawer">
          {params => {
            const mark = markIn(params)
            return mark ? <ClosingPage key={mark.number} {...{ venue, mark, onApproved }} /> : home
          }}
        </Route>
        <Route<ShiftParams> path="/drawer/count/:day/:number/:drawer">
          {params => {
            const mark = markIn(params)
            return mark ? <CountOrClosed key={mark.number} venue={venue} mark={mark} /> : home
          }}
        </Route>
        <Route path="/drawer/:number">
          {params => {
            const number = drawerNumber.safeParse(Number(params.number)).data
            if (number === undefined) return home
            return <DrawerPage key={number} venue={venue} user={user} drawer={drawerAt(venue, number)} />
          }}
        </Route>
        <Route>{home}</Route>
      </Switch>
    </div>
  )
}

/** Shows the count, and then the Z report once the shift has been closed by this window, another till or a provisional count. */
function CountOrClosed({ venue, mark }: { venue: DrawersState; mark: ShiftMark }) {
  const { shift } = drawerAt(venue, mark.drawer)
  if (shift?.number !== mark.number) return <Redirect to={closedShiftPath(mark)} replace />
  return <CountPage venue={venue} shift={shift} />
}
