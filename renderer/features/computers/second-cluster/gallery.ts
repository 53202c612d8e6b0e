import type { SecondCluster } from '#shared/computers/second-cluster'
import { Refusal } from '#shared/contract/refusals'
import type { GalleryState } from '../../../gallery/state'
import { notUp, withStatus } from '../../../gallery/troubles'

const tills = [
  { terminalId: 'T01', host: 'office-pc', address: '192.168.1.20' },
  { terminalId: 'T03', host: 'foyer-pc', address: '192.168.1.21' },
]
const both: SecondCluster = { tills, isSelling: true, isStopped: false }
const warned = (more?: Partial<SecondCluster>) => withStatus({ secondCluster: { ...both, ...more } })
const stopped = (more?: Partial<SecondCluster>) => ({
  ...notUp,
  ...withStatus({ phase: 'starting', secondCluster: { ...both, isStopped: true, ...more } }),
})
const counter = { path: '/counter/:seated', role: 'cashier' } as const

export const secondClusterStates: Record<string, GalleryState> = {
  'second-cluster/counter': {
    ...counter,
    answers: { 'standstill.chooseCluster': new Refusal('SIGN_IN_FAILED', {}) },
    ...warned(),
    shows: words => words.secondClusterText.advice.bothSell,
  },
  'second-cluster/other-waits': {
    path: '/cluster/health',
    ...warned({ isSelling: false }),
    shows: words => words.healthText.secondCluster.next,
  },
  'second-cluster/held': { ...stopped(), shows: words => words.secondClusterText.which },
  'second-cluster/contradicted': {
    ...stopped({ choice: { keep: 'this', by: 'aoife', state: 'contradicted' } }),
    shows: words => words.secondClusterText.outcomes.contradicted,
  },
  'second-cluster/rejoining': {
    ...stopped({ choice: { keep: 'other', by: 'aoife', state: 'agreed' }, needsCode: true }),
    shows: words => words.secondClusterText.needsCode,
  },
}
