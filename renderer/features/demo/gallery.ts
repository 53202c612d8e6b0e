import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { useOverlay } from '../../ui/overlay'

const name = 'Róisín Furlong'
const last = { terminalId: 'T02', eventName: 'The Salt Road', tickets: 2 }
const withBar = (cashier: object): Pick<GalleryState, 'remembers' | 'answers'> => ({
  remembers: { 'ticketcd.demonstration-bar': 'shown' },
  answers: { 'secondCashier.state': { name, tickets: 14, last, ...cashier } },
})

const asRealVenue = ({ answers }: Recording) => Object.assign(answers['system.welcome'], { demoUsers: [] })

export const states: Record<string, GalleryState> = {
  'sign-in/real-house': {
    path: '/',
    role: 'nobody',
    change: asRealVenue,
    shows: ({ signInText }) => signInText.forgotten,
  },
  'demonstration/selling': {
    path: '/counter/:seated',
    role: 'cashier',
    ...withBar({ isOn: true }),
    shows: ({ demoText }) => demoText.sold(name, 'T02', 2, last.eventName),
  },
  'demonstration/stopped': {
    path: '/reports/overview',
    role: 'manager',
    ...withBar({ isOn: false, stopped: 'few-left' }),
    shows: ({ demoText }) => demoText.stopped['few-left'](name),
  },
  'demonstration/ending': {
    path: '/counter/:seated',
    role: 'cashier',
    change: () => useOverlay.setState({ open: 'end-demo' }),
    shows: ({ demoText }) => demoText.end.body,
  },
  'health/drill': {
    path: '/cluster/health',
    change: ({ answers }) =>
      Object.assign(answers['cluster.health'], {
        task: {
          task: { task: 'drill', node: 'node-1' },
          phase: 'done',
          pauseMs: 900,
          by: 'fergal',
          since: answers['cluster.health'].at,
        },
      }),
    shows: ({ maintenanceText }) => maintenanceText.pause(900, true),
  },
  'health/one-node': {
    path: '/cluster/health',
    change({ answers }) {
      const health = answers['cluster.health']
      const nodes = health.nodes.filter(({ role }) => role === 'leader')
      Object.assign(health, { nodes, mayFail: { computers: 0, nodes: 0 } })
    },
    shows: ({ healthText }) => healthText.drill.alone,
  },
}
