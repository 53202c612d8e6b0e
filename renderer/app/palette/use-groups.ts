import { useMemo } from 'react'
import { useLocation } from 'wouter'
import { answersTo } from '#shared/base/folded'
import { addressOf, inOrder, type Screen } from '../../declared/feature'
import { useDeclared } from '../../declared/features'
import { possibleNow } from '../../features/selling/keys/commands'
import { seatsNamed } from '../../features/selling/seat-map/typed-seats'
import { useDrawerWish } from '../../stores/drawers'
import { trainingId } from '../../transport/training-memory'
import { closeOverlay, toggleOverlay, useOverlay } from '../../ui/overlay'
import { appText, paletteText } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { type Search, useFound } from './use-found'

export interface Entry {
  id: string
  title: string
  detail?: string | undefined
  aside?: string | undefined
  keys?: string | undefined
  run: () => void
  /** What Ctrl+H does with typed seats. */
  holdForHouse?: (() => void) | undefined
}

export interface Group {
  heading: string
  entries: readonly Entry[]
}

/** Everything that matches `text`: the finders' results, the actions that are possible now, and screens. */
export function useGroups(screens: readonly Screen[], text: string): { groups: Group[]; search: Search } {
  const [location, navigate] = useLocation()
  const finders = useDeclared('finders')
  const pages = useDeclared('pages')
  const asked = useMemo(
    () => inOrder(finders).filter(({ screen }) => screens.some(({ path }) => path === screen)),
    [finders, screens],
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
  const isCounter = location.startsWith('/counter')
  const onlyFinds = useOverlay(state => state.onlyFinds)
  const seats = (isCounter ? seatsNamed(text) : []).map(
    ({ name, area, taken, hasBlocked, hold, holdForHouse }): Entry => ({
      id: `seats-${area}`.replaceAll(/\W+/g, '-'),
      title: taken
        ? paletteText.notFree(taken)
        : hasBlocked
          ? paletteText.houseSeats(name)
          : paletteText.hold(name),
      detail: area,
      run: then(hold),
      holdForHouse: holdForHouse && then(holdForHouse),
    }),
  )
  const actions =
    isCounter && !onlyFinds
      ? possibleNow().map(
          ({ row, run }): Entry => ({
            id: row.does,
            title: row.says,
            run: then(run),
            keys: row.keys[0],
          }),
        )
      : []
  const atDrawer = (act: keyof typeof paletteText.drawer): Entry => ({
    id: act,
    title: paletteText.drawer[act],
    run() {
      useDrawerWish.setState({ act })
      open('/drawer')()
    },
  })
  if (!onlyFinds && text.trim() !== '' && screens.some(({ path }) => path === '/drawer'))
    actions.push(
      ...(['open', 'count', 'spot', 'cashIn', 'cashOut', 'interim'] as const).map(atDrawer),
      { id: 'refund', title: paletteText.refund, run: open('/orders') },
      { id: 'new-customer', title: paletteText.newCustomer, run: open('/customers/new') },
    )
  const places = screens.map(
    ({ path, name }): Entry => ({
      id: path,
      title: paletteText.openScreen(name),
      run: open(path),
    }),
  )
  if (!onlyFinds && !trainingId && screens.some(({ path }) => path === '/counter'))
    places.push(
      { id: 'training', title: appText.menu.training, run: () => toggleOverlay('training') },
      { id: 'notifications', title: appText.notifications.title, run: () => toggleOverlay('notifications') },
    )
  // Only the whole word, so that a name which begins like it finds nothing else.
  if (!onlyFinds || answersTo(appText.help, text))
    places.push({ id: 'help', title: appText.help, run: () => toggleOverlay('help') })
  for (const page of onlyFinds || text.trim() === '' ? [] : pages) {
    const screen = screens.find(({ path }) => page.path.startsWith(`${path}/`))
    if (!screen || !page.entry) continue
    const title = paletteText.openScreen(page.entry.name(laterText))
    places.push({ id: addressOf(page), title, detail: screen.name, run: open(addressOf(page)) })
  }
  const things = found.map(
    ({ heading, found: own }): Group => ({
      heading,
      entries: own.map(({ id, title, detail, aside, path, onOpened }) => ({
        id: `${heading} ${id}`.replaceAll(/\W+/g, '-'),
        title,
        detail,
        aside,
        run() {
          open(path)()
          if (onOpened) setTimeout(onOpened)
        },
      })),
    }),
  )
  const all: Group[] = [
    { heading: paletteText.seats, entries: seats },
    ...things,
    { heading: paletteText.actions, entries: actions.filter(({ title }) => matches(title)) },
    { heading: paletteText.screens, entries: places.filter(({ title }) => matches(title)) },
  ]
  return {
    groups: all.filter(({ entries }) => entries.length > 0),
    search: seats.length > 0 && search === 'old' ? 'partial' : search,
  }
}
