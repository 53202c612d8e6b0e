import { lackedKind, type RestorePreview, type RestoreProgress } from '#shared/backups/restoring'
import { coded } from '#shared/languages/coded'
import { recordedAt } from '../../../gallery/recording'
import type { GalleryState } from '../../../gallery/state'
import type { Guide } from '../../../stores/restore-guide'

const chosen = { folder: '/srv/foyer', name: 'foyer.db' }
const at = (guide: Guide) => ({ path: '/', remembers: { 'ticketcd.restore': JSON.stringify(guide) } })

const lacks = lackedKind.options.map((kind, row) => {
  const count = [214, 6][row] ?? 2
  const minor = [9_412_50, -180_00][row]
  return { kind, count, back: count, money: { ...(minor && { EUR: minor }) } }
})
const usual: RestorePreview = {
  houseName: 'Odeon',
  lastAt: recordedAt,
  orders: 18_240,
  violations: 0,
  comesBack: 'changes',
  knownFrom: 'house',
  lacks,
  aside: [],
  tills: [
    { terminalId: 'T02', name: 'Foyer', isOn: true },
    { terminalId: 'T03', name: 'T03', isOn: false },
  ],
}
const file = { name: chosen.name, takenAt: recordedAt, bytes: 48e6 }
const previewing = (more: Partial<RestorePreview>, backups = [file]) => ({
  ...at(chosen),
  answers: { 'rescue.preview': { ...usual, ...more }, 'rescue.backups': { ...chosen, backups } },
})
const standing = (progress: RestoreProgress) => ({
  ...at({ ...chosen, restoreId: 'one' }),
  answers: { 'rescue.progress': progress },
})
const found = { at: recordedAt, revision: 1, keys: 1, orders: 18_240, violations: 0 }

export const guideStates: Record<string, GalleryState> = {
  'restore/choose': {
    ...at({}),
    answers: {
      'rescue.backups': { ...chosen, backups: [{ ...file, name: 'T01.db', terminalId: 'T01', found }, file] },
    },
    shows: () => chosen.name,
  },
  'restore/encrypted': {
    ...at({ ...chosen, name: 'T01.db.age' }),
    shows: ({ backupsText }) => backupsText.stick.isEncrypted,
  },
  'restore/full': { ...previewing({}), shows: ({ restoreText }) => restoreText.lacks.outlooks.all.what },
  'restore/baskets-aside': {
    ...previewing({
      aside: [
        { customerName: 'Byrne', tickets: 2 },
        { customerName: 'Okafor', tickets: 1 },
      ],
    }),
    shows: ({ restoreText }) => restoreText.preview.aside(2),
  },
  'restore/only-sales': {
    ...previewing({
      comesBack: 'sales',
      violations: 1,
      lacks: lacks.slice(0, 3).map(one => ({ ...one, back: one.kind === 'orders' ? 120 : 0 })),
    }),
    shows: ({ restoreText }) => restoreText.lacks.outlooks.sales.what,
  },
  'restore/another-house': {
    ...previewing({
      replaces: { houseName: 'Apollo' },
      knownFrom: 'nothing',
      lacks: [],
      tills: [{ terminalId: 'T01', name: 'T01' }],
    }),
    shows: ({ restoreText }) => restoreText.preview.foreign('Odeon'),
  },
  'restore/still-running': {
    ...previewing({
      runningOn: ['Office', 'T03 (foyer-pc)'],
      knownFrom: 'nothing',
      lacks: [],
      tills: [],
      aside: undefined,
    }),
    shows: ({ restoreText }) => restoreText.preview.evenIfRunning,
  },
  'restore/newer-beside-it': {
    ...previewing({ knownFrom: 'nothing', lacks: [], tills: [], aside: undefined }, [
      { ...file, name: 'newer.db' },
      { ...file, takenAt: new Date(Date.parse(recordedAt) - 3_600_000).toISOString() },
    ]),
    shows: ({ restoreText }) => restoreText.preview.newerMore,
  },
  'restore/may-clash': {
    ...previewing({ hasMore: true, lacks: lacks.slice(0, 2) }),
    shows: ({ restoreText }) => restoreText.lacks.outlooks.clash.what,
  },
  'restore/running': {
    ...standing({ is: 'running', step: 'replacing' }),
    shows: ({ restoreText }) => restoreText.progress.about,
  },
  'restore/done': {
    ...standing({ is: 'done', cameBack: 238, toDecide: 0, awaited: [] }),
    shows: ({ restoreText }) => restoreText.result.sell,
  },
  'restore/uncertain-mail': {
    ...standing({ is: 'done', cameBack: 238, toDecide: 0, awaited: [], uncertainMail: 3 }),
    shows: ({ restoreText }) => restoreText.result.toOutbox,
  },
  'restore/left-open': {
    ...standing({ is: 'done', cameBack: 236, toDecide: 2, awaited: ['T03'] }),
    role: 'nobody',
    shows: ({ restoreText }) => restoreText.result.toList,
  },
  'restore/failing': {
    ...standing({ is: 'failed', reason: 'full', detail: coded.backup.noRoom(300, chosen.folder, 120) }),
    shows: ({ restoreText }) => restoreText.result.failed,
  },
}
