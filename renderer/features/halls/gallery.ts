import { packPlan, unpackPlan } from '#shared/halls/packed'
import type { Recording } from '../../gallery/recording'
import type { GalleryState } from '../../gallery/state'
import { arabicTitle, layout, longTitle, refused } from '../../gallery/troubles'

const path = `/manage/halls/${layout}`

const typed = (lines: string) => ({ [`ticketcd.lines.${path}`]: lines })

function drawNothing({ answers }: Recording) {
  answers['halls.readNewest'] = { pieces: [] }
  answers['halls.list'].halls[0]?.layouts[0]?.versions.splice(0)
}

function editElsewhere({ answers }: Recording) {
  const since = answers['readiness.look'].at
  for (const hall of answers['halls.list'].halls)
    hall.editor = { editorId: 'other', username: 'aoife', name: 'Aoife Sexton', terminalId: 'T02', since }
}

function loseZones({ answers }: Recording) {
  const newest = answers['halls.readNewest']
  const plan = unpackPlan(newest.pieces)
  newest.pieces = packPlan({ ...plan, zones: plan.zones.slice(1) })
  for (const version of answers['halls.list'].halls[0]?.layouts[0]?.versions.slice(0, 1) ?? [])
    version.state = 'draft'
}

export const states: Record<string, GalleryState> = {
  'halls/full': { path: '/manage/halls', change: editElsewhere, shows: ({ hallsText }) => hallsText.move },
  'halls/empty': {
    path: '/manage/halls',
    answers: { 'halls.list': { halls: [], looseSeats: 640 } },
    shows: ({ hallsText }) => hallsText.none.title,
  },
  'halls/long-names': {
    path: '/manage/halls',
    names: { 'Market Hall': longTitle.slice(0, 79), Proscenium: arabicTitle },
    shows: () => arabicTitle,
  },
  'plan/full': { path, shows: ({ editorText }) => editorText.select },
  'plan/pillar': { path, keys: ['Shift+P'], shows: ({ editorText }) => editorText.tools.pillar.how },
  'plan/unfit': { path, change: loseZones, shows: ({ editorText }) => editorText.showProblem },
  'plan/taken': { path, change: editElsewhere, shows: ({ hallsText }) => hallsText.layout.youRead },
  'plan/failing': {
    path,
    answers: { 'halls.readNewest': refused },
    shows: ({ refusalText }) => refusalText.NO_QUORUM({}).what,
  },
  'typing/full': {
    path,
    change: drawNothing,
    keeps: typed(
      'A-O 1-16 odd left, aisle in the middle\nH no seat 9 (pillar)\nN-O without 1-6 (sound desk)\nBox A: 4 seats, left\nBox B: right\n4 chairs\nBalcony: A-C 24 curved\nF-D 4',
    ),
    shows: ({ typingText }) => typingText.unread(1),
  },
  'import/empty': { path, keys: ['Alt+i'], shows: ({ planFilesText }) => planFilesText.invitation },
}
