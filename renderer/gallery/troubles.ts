import type { TerminalStatus } from '#shared/base/system-contract'
import type { ClusterNode } from '#shared/cluster/contract'
import { Refusal } from '#shared/contract/refusals'
import { recordedLayout } from './record-halls'
import type { Recording } from './recording'
import type { GalleryState } from './state'

export const refused = new Refusal('NO_QUORUM', {})

/** A response that never arrives. */
export const unanswered = new Promise<never>(() => {})

/** The node without its figures, as the till reports it once it has stopped responding. */
export const unreachable = (
  { name, endpoint, computer, votes }: ClusterNode,
  since: string,
): ClusterNode => ({ name, endpoint, computer, votes, since, answers: false, findings: [{ is: 'silent' }] })

/** Two of the three nodes are unreachable. */
export function loseQuorum({ answers }: Recording): void {
  const status = answers['system.status'].value
  const health = answers['cluster.health']
  Object.assign(status, { phase: 'no-quorum', syncedAt: status.since })
  Object.assign(health, { quorum: 'lost', mayFail: { computers: 0, nodes: 0 } })
  for (const node of status.nodes.slice(1)) node.answers = false
  health.nodes = health.nodes.map((node, at) => (at === 0 ? node : unreachable(node, status.since)))
}

export const longTitle =
  'Die Verfolgung und Ermordung Jean Paul Marats, dargestellt durch die Schauspielgruppe des Hospizes'
export const longNames = {
  'The Salt Road': longTitle,
  'Stalls centre': 'Hochparkett Mitte hinter dem Orchestergraben',
  'Zone A': 'Premierenabonnement mit Sektempfang',
  Adult: 'Fördervereinsmitgliedschaftsermäßigung',
  'Nora Keane': 'Maximiliane Leutheusser-Schnarrenberger',
}

export const arabicTitle = 'ألف ليلة وليلة (٢)'
export const rightToLeft = {
  'The Salt Road': arabicTitle,
  'Stalls centre': 'אולם מרכזי',
  Adult: 'מבוגר',
  'Nora Keane': 'نورا كين',
}

export const withStatus = (status: Partial<TerminalStatus>): Pick<GalleryState, 'change'> => ({
  change: ({ answers }) => Object.assign(answers['system.status'].value, status),
})

export const signedOut = { path: '/', role: 'nobody' } as const

export const notUp = { ...signedOut, answers: { 'system.welcome': new Refusal('STARTING', {}) } }

export const layout = `${recordedLayout.hallId}/${recordedLayout.layoutId}`
