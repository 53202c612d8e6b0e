import { useMemo } from 'react'
import { useLocation } from 'wouter'
import { answersTo } from '#shared/domain/folded'
import { possibleNow } from '../../features/counter/keys/commands'
import { capsOf } from '../../features/counter/keys/keys'
import { trainingId } from '../../transport/training-memory'
import { closeOverlay, toggleOverlay } from '../../ui/overlay'
import { appText, paletteText } from '../../ui/text'
import type { Screen } from '../screens'
import { finders } from './finders'
import { type Search, useFound } from './use-found'

export interface Entry {
  id: string
  title: string
  detail?: string | undefined
  aside?: string | undefined
  keys?: readonly string[] | undefined
  run: () => void
}

export interface Group {
  heading: string
  entries: readonly Entry[]
}

/** Everything that matches `text`: the finders' results, the actions that are possible now, and screens. */
export function useGroups(screens: readonly Screen[], text: string): { groups: Group[]; search: Search } {
  const [location, navigate] = useLocation()
  const asked = useMemo(
    () => finders.filter(({ screen }) => screens.some(({ path }) => path === screen)),
    [screens],
  )
  const { groups: found, search } = useFound(asked, text)
  const then = (act: () => void) => () => {
    closeOverlay()
    // Runs after the focus has returned to where it was.
    setTimeout(act)
  }
  // Navigates at once, so that the next key goes to the new screen and not to the old one.
  const open = (path: string) => () => {
    navigate(path)
    closeOverlay()
  }
  const matches = (title: string) => answersTo(text, title)
  const actions = location.startsWith('/counter')
    ? possibleNow().map(
        ({ row, run }): Entry => ({
          id: row.does,
          title: row.says,
          run: then(run),
          keys: capsOf(row.keys[0] ?? ''),
        }),
      )
    : []
  const places = screens.map(
    ({ path, name }): Entry => ({
      id: path,
      title: paletteText.openScreen(name),
      run: open(path),
    }),
  )
  if (!trainingId && screens.some(({ path }) => path === '/counter'))
    places.push(
      { id: 'training', title: appText.menu.training, run: () => toggleOverlay('training') },
      { id: 'notifications', title: appText.notifications.title, run: () => toggleOverlay('notifications') },
    )
  const things = found.map(
    ({ heading, found: own }): Group => ({
      heading,
      entries: own.map(({ id, title, detail, aside, path }) => ({
        id: `${heading} ${id}`.replaceAll(/\W+/g, '-'),
        title,
        detail,
        aside,
        run: open(path),
      })),
    }),
  )
  const all: Group[] = [
    ...things,
    { heading: paletteText.actions, entries: actions.filter(({ title }) => matches(title)) },
    { heading: paletteText.screens, entries: places.filter(({ title }) => matches(title)) },
  ]
  return { groups: all.filter(({ entries }) => entries.length > 0), search }
}
