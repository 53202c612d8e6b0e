import type { LucideIcon } from 'lucide-react'
import type { ComponentType } from 'react'
import type { EventSummary } from '#shared/events/contract'
import type { RequiredRole } from '#shared/users/roles'
import type { SessionUser } from '#shared/users/session-contract'
import type { Finder } from '../ui/finder'
import type { ManualPage } from '../ui/help-topic'
import type { Overlay } from '../ui/overlay'
import type { laterText } from '../ui/text/later'

/**
 * What a capability adds to the page. Each has one such declaration, as `feature` in the `index.ts` of its folder, where
 * the page finds it. That file is in the first script, so it loads its components with `loadedLater`. The states for
 * the gallery stand beside it, in `gallery.ts`.
 */
export interface Feature {
  screens?: readonly Screen[]
  stations?: readonly Station[]
  pages?: readonly SidePage[]
  evening?: readonly EveningTopic[]
  settings?: readonly SettingDeclaration[]
  actions?: readonly FeatureAction[]
  parts?: readonly SlotContribution[]
  menu?: readonly MenuEntry[]
  dialogs?: readonly Dialog[]
  finders?: readonly (Finder & OrderedContribution)[]
  feeds?: readonly Feed[]
}

/** Things of one sort stand in the order of their places, whichever capability they belong to. */
interface OrderedContribution {
  place: number
}

type LazyTexts = typeof laterText

/** The palette finds it by its name, and by the other words that people have for it. */
interface Findable {
  also: keyof LazyTexts['otherWordsText']
}

interface ConditionalContribution extends OrderedContribution {
  needs: RequiredRole
  /** A hook for a further condition. The component's code is not loaded before it holds. */
  useIsShown?(): boolean
}

/** A screen in the top navigation. */
export interface Screen extends OrderedContribution, Partial<Findable> {
  /** The path after the `#`. The screen also handles all paths below it. */
  path: string
  name: string
  help: ManualPage
  /** Paths below it that another page of the manual explains. */
  helpAt?: Record<string, ManualPage>
  /** The navigation leaves it out. A key, a link or the palette opens it. */
  isAside?: true
  /** Promoters have their own screens, and no others. */
  needs: RequiredRole | 'organiser'
  Component: ComponentType
}

/** A screen that has the whole window, its keys and the scanner. It needs neither the cluster nor a sign-in. */
export interface Station {
  path: string
  Component: ComponentType
}

/** A page in the side navigation of Manage, Cluster or Admin. Its path begins with that screen's. */
export interface SidePage {
  /** The path after the `#`. A page with subpaths ends it with `/*?`. */
  path: string
  help: ManualPage
  /** For a page without an entry: the address of the entry that is marked while it is open. */
  partOf?: string
  /** A page without an entry is reached only by links. It goes before a page whose path includes its own. */
  entry?: OrderedContribution &
    Findable & {
      group: keyof LazyTexts['manageText']['groups']
      name(words: LazyTexts): string
      Mark?: ComponentType
    }
  Component: ComponentType
}

export type SettingsPageName = keyof LazyTexts['settingsText']['pages']

/** A card on one of the pages of the settings. `also` names it in the page's address. */
export interface SettingDeclaration extends OrderedContribution, Findable {
  page: SettingsPageName
  needs: RequiredRole
  /** The card's part of the catalogue. The palette finds the card by every label in it. */
  words(words: LazyTexts): { title: string }
  /** Other words for single fields, by the key of their label. */
  fieldWords?(words: LazyTexts): Record<string, string>
  /** What this venue calls the thing, such as its fee. */
  ownName?(): string | undefined
  /** For a card that not every venue sees: whether the palette offers it. */
  isOffered?(): boolean
  Component: ComponentType
}

/** Something that the palette begins, for those who may open the screen of its path. */
export interface FeatureAction extends Partial<Findable> {
  name(words: LazyTexts): string
  path: string
  /** If it needs more than its screen does. */
  needs?: RequiredRole
  /** Runs before the path opens. */
  prepare?(): void
}

/** A row on each performance's card on Tonight, and the page behind it. */
export interface EveningTopic extends OrderedContribution {
  /** The end of its address; see `tonightPath`. */
  path: string
  name(words: LazyTexts): string
  help: ManualPage
  needs: RequiredRole
  /** The page's key for what the summary asks. On the overview it opens the page of a performance where that is due. */
  keys?: `Alt+${string}`
  /** After a cancellation, its page only leads to the guests. */
  endsWithCancellation?: boolean
  /** An `EveningFigure`. It stands inside a link. */
  Summary: ComponentType<{ event: EventSummary }>
  /** It stands in a column, below the performance's name and the names of the topics. */
  Component: ComponentType<{ event: EventSummary }>
}

/** Where a part stands: above or under the top bar, in a corner, on the counter or an order's page, or before a sign-in. */
export type SlotName = 'top' | 'strips' | 'corner' | 'counter-top' | 'counter-list' | 'order' | 'signed-out'

export interface SlotContribution extends ConditionalContribution {
  slot: SlotName
  Component: ComponentType
}

/** An entry of the user's menu. */
export interface MenuEntry extends ConditionalContribution {
  /** A training hides the other entries: a password that is changed there would be the real one. */
  alsoInTraining?: true
  label: string
  Icon: LucideIcon
  /** The key that does the same. */
  keys?: string
  choose(user: SessionUser, navigate: (path: string) => void): void
}

export interface Dialog {
  name: Overlay
  Component: ComponentType
  /** The next keys are meant for it, so they wait until its code has loaded. */
  keysWait?: true
  /** It also opens while nobody is signed in. */
  isForAnybody?: true
}

/** A store that follows the terminal while somebody with this role is signed in. */
export interface Feed {
  needs: RequiredRole
  notInTraining?: true
  /** @returns a function that stops it */
  follow(): () => void
}

export const inOrder = <Thing extends OrderedContribution>(things: readonly Thing[]): Thing[] =>
  things.toSorted((one, other) => one.place - other.place)

export const addressOf = ({ path }: Pick<SidePage, 'path'>): string => path.replace('/*?', '')

export const settingsPath = (page: SettingsPageName): string => `/manage/settings/${page}`
