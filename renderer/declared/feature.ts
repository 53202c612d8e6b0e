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
 * Declares what a capability adds to the page. Each capability exports its declaration as `feature` from the `index.ts`
 * in its folder, where it is discovered automatically. That file is part of the initial bundle, so it loads its
 * components with `loadedLater`. The gallery states are in `gallery.ts` in the same folder.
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

/** Items of the same kind are sorted by `place`, whichever capability they belong to. */
interface OrderedContribution {
  place: number
}

type LazyTexts = typeof laterText

/** An item that the palette can find by its name or synonyms. */
interface Findable {
  also: keyof LazyTexts['otherWordsText']
}

interface ConditionalContribution extends OrderedContribution {
  needs: RequiredRole
  /** A hook for an extra condition. The component's code is not loaded until the hook returns true. */
  useIsShown?(): boolean
}

/** A screen in the top navigation. */
export interface Screen extends OrderedContribution, Partial<Findable> {
  /** The path after the `#`. The screen also handles all paths below it. */
  path: string
  name: string
  help: ManualPage
  /** Subpaths that are covered by a different page of the manual. */
  helpAt?: Record<string, ManualPage>
  /** Hidden from the navigation, and opened by a shortcut, a link or the palette instead. */
  isAside?: true
  /** Promoters can only open their own screens. */
  needs: RequiredRole | 'organiser'
  Component: ComponentType
}

/** A screen that takes over the whole window, the keyboard and the scanner. It needs neither the cluster nor a sign-in. */
export interface Station {
  path: string
  Component: ComponentType
}

/** A page in the side navigation of Manage, Cluster or Admin. Its path begins with that screen's path. */
export interface SidePage {
  /** The path after the `#`. It ends with `/*?` if the page has subpaths. */
  path: string
  help: ManualPage
  /** For a page without a navigation entry, the path of the entry to highlight while it is open. */
  partOf?: string
  /**
   * A page without an entry is reached only through links. Such a page takes precedence if another page's path pattern
   * also matches.
   */
  entry?: OrderedContribution &
    Findable & {
      group: keyof LazyTexts['manageText']['groups']
      name(words: LazyTexts): string
      Mark?: ComponentType
    }
  Component: ComponentType
}

export type SettingsPageName = keyof LazyTexts['settingsText']['pages']

/** A card on one of the settings pages. The value of `also` identifies the card in the page's URL. */
export interface SettingDeclaration extends OrderedContribution, Findable {
  page: SettingsPageName
  needs: RequiredRole
  /** The card's section of the catalogue. The palette finds the card by any label in that section. */
  words(words: LazyTexts): { title: string }
  /** Synonyms for individual fields, indexed by label key. */
  fieldWords?(words: LazyTexts): Record<string, string>
  /** The venue's own name for the item, such as the name of its fee. */
  ownName?(): string | undefined
  /** Whether the palette offers the card. Set this if only some venues have the card. */
  isOffered?(): boolean
  Component: ComponentType
}

/** An action that the palette offers to users who are allowed to open the screen at the action's path. */
export interface FeatureAction extends Partial<Findable> {
  name(words: LazyTexts): string
  path: string
  /** Set this if the action needs a higher role than its screen. */
  needs?: RequiredRole
  /** Runs before navigating to the path. */
  prepare?(): void
}

/** A row on each performance's card in Front of house, and the page that it opens. */
export interface EveningTopic extends OrderedContribution {
  /** The last part of the page's path. See `tonightPath`. */
  path: string
  name(words: LazyTexts): string
  help: ManualPage
  needs: RequiredRole
  /**
   * The shortcut for the action that the summary suggests. On the overview, the shortcut opens this page for a
   * performance where that action is due.
   */
  keys?: `Alt+${string}`
  /** After a cancellation, the page only links to the affected customers. */
  endsWithCancellation?: boolean
  /** An `EveningFigure`, rendered inside a link. */
  Summary: ComponentType<{ event: EventSummary }>
  /** Rendered in a column, below the performance name and the topic names. */
  Component: ComponentType<{ event: EventSummary }>
}

/** Where a part is rendered: above or below the top bar, in a corner, on the counter or an order page, or before sign-in. */
export type SlotName = 'top' | 'strips' | 'corner' | 'counter-top' | 'counter-list' | 'order' | 'signed-out'

export interface SlotContribution extends ConditionalContribution {
  slot: SlotName
  Component: ComponentType
}

/** An entry in the user menu. */
export interface MenuEntry extends ConditionalContribution {
  /** Entries without this flag are hidden in training mode, where changing a password would change the real one. */
  alsoInTraining?: true
  label: string
  Icon: LucideIcon
  /** The equivalent keyboard shortcut. */
  keys?: string
  choose(user: SessionUser, navigate: (path: string) => void): void
}

export interface Dialog {
  name: Overlay
  Component: ComponentType
  /** The dialog can also be opened when no user is signed in. */
  isForAnybody?: true
}

/** A store that subscribes to the terminal while a user with this role is signed in. */
export interface Feed {
  needs: RequiredRole
  notInTraining?: true
  /** @returns an unsubscribe function */
  follow(): () => void
}

export const inOrder = <Thing extends OrderedContribution>(things: readonly Thing[]): Thing[] =>
  things.toSorted((one, other) => one.place - other.place)

export const addressOf = ({ path }: Pick<SidePage, 'path'>): string => path.replace('/*?', '')

export const settingsPath = (page: SettingsPageName): string => `/manage/settings/${page}`
