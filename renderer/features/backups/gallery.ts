import { coded } from '#shared/languages/coded'
import { recordedAt } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { notUp, withStatus } from '../../gallery/troubles'
import { guideStates } from './guide/gallery'
import { toDecideStates } from './to-decide/gallery'

export const states: Record<string, GalleryState> = {
  ...toDecideStates,
  'rescue/failing': {
    ...notUp,
    ...withStatus({
      phase: 'starting',
      notStarted: coded.cluster.doesNotStart(coded.cluster.tooFewAnswered(30)),
    }),
    answers: {
      ...notUp.answers,
      'rescue.nodes': {
        nodes: [
          { name: 'node-1', data: 'whole', lacks: 2 },
          { name: 'node-2', data: 'none' },
        ],
      },
    },
    shows: ({ rescueText }) => rescueText.nodes.sales(2),
  },
  ...guideStates,
  'backups/full': { path: '/cluster/backups', shows: ({ backupsText }) => backupsText.list.restore },
  'backups/failing': {
    path: '/cluster/backups',
    change: ({ answers }) =>
      Object.assign(answers['backups.state'], {
        problem: { reason: 'silent', at: recordedAt, detail: coded.cluster.silent('/srv/foyer') },
      }),
    shows: ({ backupsText }) => backupsText.problems.silent.what,
  },
  'backups/own-disk': {
    path: '/cluster/backups',
    change: ({ answers }) => Object.assign(answers['backups.state'], { isOnOwnDisk: true }),
    shows: ({ backupsText }) => backupsText.folder.onOwnDisk,
  },
  'backups/drives': {
    path: '/cluster/backups',
    ...withStatus({ system: 'windows' }),
    answers: {
      'backups.drives': {
        drives: [
          { path: 'E:\\', label: 'Kassensicherung Hafenweg 2026', freeBytes: 14_200_000_000 },
          { path: 'F:\\', label: '' },
        ],
      },
    },
    shows: ({ backupsText }) => backupsText.stick.drives.unnamed,
  },
  'backups/drives-unknown': {
    path: '/cluster/backups',
    answers: { 'backups.drives': { drives: 'unknown' } },
    shows: ({ backupsText }) => backupsText.stick.drives.unknown,
  },
  'backups/errors': {
    path: '/cluster/backups',
    change: ({ answers }) =>
      Object.assign(answers['backups.state'].backups[0]?.found ?? {}, { violations: 17 }),
    shows: ({ backupsText }) => backupsText.last.hasErrors(17),
  },
  'backups/forbidden': {
    path: '/cluster/backups',
    change: ({ answers }) =>
      Object.assign(answers['backups.state'], {
        isForbidden: true,
        runBy: 'others',
        nextAt: undefined,
        backups: [],
      }),
    shows: ({ backupsText }) => backupsText.problems['not-root'].what,
  },
}
