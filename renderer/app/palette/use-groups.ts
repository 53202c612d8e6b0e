import { useMemo } from 'react'
import { useLocation } from 'wouter'
import { answersTo, folded } from '#shared/base/folded'
import { inOrder, type Screen } from '../../declared/feature'
import { useDeclared } from '../../declared/features'
import { possibleNow } from '../../features/selling/keys/commands'
import { seatsNamed } from '../../features/selling/seat-map/typed-seats'
import { closeOverlay, useOverlay } from '../../ui/overlay'
import { appText, paletteText } from '../../ui/text'
import { laterText } from '../../ui/text/later'
import { closest } from './closest'
import { afterClosing, type PaletteEntry } from './entry'
import { type SearchStatus, useFound } from './use-found'
import { useMenuActions } from './use-menu-actions'
import { usePlaces } from './use-places'

export interface PaletteGroup {
  heading: string
  entries: readonly PaletteEntry[]
}

/** Everything that matches `text`: the finders' results, available actions, screens and settings. */
export function useGroups(
  screens: readonly Screen[],
  text: string,
): { groups: PaletteGroup[]; search: SearchStatus } {
  const [location, navigate] = useLocation()
  const finders = useDeclared('finders')
  const asked = useMemo(
    () => inOrder(finders).filter(({ screen }) => screens.some(({ path }) => path === screen)),
    [finders, screens],
  )
  const { groups: found, search } = useFound(asked, text)
  // Navigate immediately, so that the next key goes to the new screen rather than the old one.
  const open = (path: string) => () => {
    navigate(path)
    closeOverlay()
  }
  const isCounter = location.startsWith('/counter')
  const onlyFinds = useOverlay(state => state.onlyFinds)
  const seats = (isCounter ? seatsNamed(text) : []).map(
    ({ name, area, taken, hasCard, hasBlocked, hold, holdForHouse }): PaletteEntry => ({
      id: `seats-${area}`.replaceAll(/\W+/g, '-'),
      title: taken
        ? (hasCard ? laterText.seatCardText.whoHas : paletteText.notFree)(taken)
        : hasBlocked
          ? paletteText.houseSeats(name)
          : paletteText.hold(name),
      detail: area,
      run: afterClosing(hold),
      holdForHouse: holdForHouse && afterClosing(holdForHouse),
    }),
  )
  const actions =
    isCounter && !onlyFinds
      ? possibleNow().map(
          ({ row, run }): PaletteEntry => ({
            id: row.does,
            title: row.says,
            run: afterClosing(run),
            keys: row.keys[0],
          }),
        )
      : []
  const isWide = !onlyFinds && text.trim() !== ''
  const declared = usePlaces(screens, text, path => open(path)())
  const places = isWide ? declared : { actions: [], pages: [], settings: [] }
  const ownScreens = screens.map(
    ({ path, name, also }): PaletteEntry => ({
      id: path,
      title: paletteText.openScreen(name),
      also: isWide && also ? laterText.otherWordsText[also] : undefined,
      run: open(path),
    }),
  )
  const menu = useMenuActions().filter(({ title, keys }) =>
    // Match only the whole word, so that searching for a name with the same prefix does not also find Help.
    onlyFinds
      ? title === appText.help && answersTo(title, text)
      : !(keys && actions.some(action => action.keys === keys)),
  )
  const things = found.map(
    ({ heading, found: own }): PaletteGroup => ({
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
  // A report that only mentions the words ranks below settings and actions, so `VAT` opens the setting.
  const isLoose = ({ heading, entries }: PaletteGroup) =>
    heading === appText.screens.reports && !entries.some(({ title }) => answersTo(text, title))
  const all: PaletteGroup[] = [
    { heading: paletteText.seats, entries: seats },
    ...things.filter(group => !isLoose(group)),
    ...closest<PaletteEntry>(text, [
      { heading: paletteText.actions, entries: [...actions, ...places.actions] },
      { heading: paletteText.screens, entries: [...ownScreens, ...places.pages] },
      { heading: laterText.manageText.groups.settings, entries: places.settings },
      { heading: laterText.actionsText.menu, entries: menu },
    ]),
    ...things.filter(isLoose),
  ]
  // Typing a screen's exact name selects that screen, even though `tonight` also finds today's events.
  const named = isWide ? screens.find(({ name }) => folded(name) === folded(text.trim())) : undefined
  const isNamed = ({ entries }: PaletteGroup) => Number(entries.some(({ id }) => id === named?.path))
  all.sort((one, other) => isNamed(other) - isNamed(one))
  return {
    groups: all.filter(({ entries }) => entries.length > 0),
    search: seats.length > 0 && search === 'old' ? 'partial' : search,
  }
}
