import type { Refusal } from '#shared/contract/refusals'
import type { Catalogue } from '#shared/languages/index'
import type { Role } from '#shared/users/roles'
import type { KioskState } from '../features/audience/state/visit'
import type { Recording } from './recording'

/** One state of one screen: the recording, with what is different. */
export interface GalleryState {
  /** The screen's address. `:seated` and `:standing` are the recorded events, `:order` and `:shift` its order and shift. */
  path: string
  /** Shows the audience's page in place of the staff's, with this guest at it. */
  guest?(recording: Recording): Partial<KioskState>
  /** Who is signed in; an admin unless told. */
  role?: Role | 'nobody'
  /** The till has the recorded basket of three seats. */
  hasBasket?: true
  /** Changes a copy of the recording. */
  change?(recording: Recording): unknown
  /** Replaces these names wherever they occur. */
  names?: Record<string, string>
  /** Further answers and refusals, by procedure. */
  answers?: Record<string, object | Refusal>
  /** What the tab has in its session storage. */
  remembers?: Record<string, string>
  /** What the computer has in its local storage. */
  keeps?: Record<string, string>
  /** Pasted into the screen's first text box, or into a screen that takes files. */
  pastes?: string
  /** Pressed once the screen is there. */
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
