import type { ShiftMark } from '#shared/drawers/shift-mark'

/** The path of the counter with an event selected. */
export const counterPath = (eventId: string) => `/counter/${encodeURIComponent(eventId)}`

/**
 * The path of the counter with an event that one task needs, such as a season ticket's first date. When that customer has
 * been served, the counter returns to the event that the cashier had chosen.
 */
export const counterTaskPath = (eventId: string) => `${counterPath(eventId)}/task`

/** The path of a performance on the Front of house screen, or of one of its topics. */
export const tonightPath = (eventId: string, topic?: string) =>
  `/tonight/${encodeURIComponent(eventId)}${topic ? `/${topic}` : ''}`

/** A placeholder in `tonightPath` for the performance currently selected in Front of house. */
export const chosenTonight = '~'

/** The path where a manager can cancel or postpone a performance, and find its customers even long after it has ended. */
export const cancellingPath = (eventId: string) => `/manage/events/cancel/${encodeURIComponent(eventId)}`

export const productionPath = (productionId: string) =>
  `/manage/productions/${encodeURIComponent(productionId)}`

/** The path of an order's page. Used by scans, the command palette and the counter. */
export const orderPath = (orderId: string) => `/orders/${encodeURIComponent(orderId)}`

/** Navigation options that open one of the forms on an order or a waiting list. */
export const withForm = (form: 'settle' | 'collect' | 'wish') => ({ state: { form } })

/** Returns the form in `forms` that the navigation requested, if any. */
export const askedForm = <Form extends Parameters<typeof withForm>[0]>(...forms: Form[]): Form | undefined =>
  forms.find(form => form === history.state?.form)

/** Navigation options that select this customer on a waiting list. */
export const withWaitingEntryOf = (username: string) => ({ state: { requestOf: username } })

export const askedWaitingEntry = (): string | undefined => history.state?.requestOf

/** The path of an order found by searching for `text`. If `text` is a ticket code, the page shows whether the ticket is valid. */
export const foundOrderPath = (row: { orderId: string; matched: string }, text: string) =>
  orderPath(row.orderId) + (row.matched === 'code' ? `/${encodeURIComponent(text.trim())}` : '')

/** The path where admins resolve missing sales. */
export const backupsPath = '/cluster/backups'

/** The path where admins can inspect the value of a cluster key. */
export const keyPath = (key: string) => `/admin/keyspace?key=${encodeURIComponent(key)}`

export const drawerPath = (number: number) => `/drawer/${number}`

/** The path of a shift's cash count. */
export const countPath = ({ day, number, drawer }: ShiftMark) => `/drawer/count/${day}/${number}/${drawer}`

/** The path of a closed shift's Z report. */
export const closedShiftPath = ({ day, number, drawer }: ShiftMark) =>
  `/drawer/closed/${day}/${number}/${drawer}`

export const outboxPath = '/manage/outbox'

export const setupPath = '/manage/setup'

export const personPath = (username: string) => `/customers/of/${encodeURIComponent(username)}`

/** The router has already decoded most of a path segment, so decoding it again may fail. */
export function decodedPart(part: string): string {
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}

export const productionReportPath = (productionId: string) =>
  `/reports/production?productionId=${encodeURIComponent(productionId)}`

export const circularPath = (eventId: string) => `/manage/events/write/${encodeURIComponent(eventId)}`

export const seasonTicketPath = '/season-ticket'

export const stripePath = '/manage/stripe'
