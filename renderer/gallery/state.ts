import type { Refusal } from '#shared/contract/refusals'
import type { Catalogue } from '#shared/languages/index'
import type { ShopOutput, ShopProcedure } from '#shared/shop/contract'
import type { Role } from '#shared/users/roles'
import type { KioskState } from '../features/audience/state/visit'
import type { Recording } from './recording'

/** One state of one screen: the recording plus overrides. */
export interface GalleryState {
  /**
   * The screen's path. `:seated` and `:standing` stand for the recorded events, and `:order` and `:shift` for the
   * recorded order and shift.
   */
  path: string
  /** Shows the kiosk instead of the staff UI, with this customer using it. */
  guest?(recording: Recording): Partial<KioskState>
  /** Shows the online shop instead of the staff UI, with these responses. */
  shop?(recording: Recording): { [Name in ShopProcedure]?: ShopOutput<Name> }
  /** The signed-in role. Defaults to admin. */
  role?: Role | 'nobody'
  /** The venue's country, with its usual conventions. `?country=US` in the URL overrides it. */
  country?: string
  /** The till has the recorded basket of three seats. */
  hasBasket?: true
  /** Changes a copy of the recording. */
  change?(recording: Recording): unknown
  /** Replaces these names wherever they occur. */
  names?: Record<string, string>
  /** Additional responses and refusals, by procedure. */
  answers?: Record<string, object | Refusal>
  /** The initial contents of session storage. */
  remembers?: Record<string, string>
  /** The initial contents of local storage. */
  keeps?: Record<string, string>
  /** Text to paste into the screen's first text box, or into a screen that accepts files. */
  pastes?: string
  /** Text to enter in the field of this name, whose form is then submitted. */
  submits?: { field: string; text: string }
  /** Keys to press once the screen has rendered. */
  keys?: string[]
  /** A code that a scanner sends after those keys. */
  scans?: string
  /** Text that the screen must show in this state. */
  shows(words: Catalogue): string
}

export const sizes = [
  { width: 1280, height: 720 },
  { width: 960, height: 600 },
  { width: 1920, height: 1080 },
]
