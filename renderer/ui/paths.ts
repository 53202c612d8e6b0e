import type { ShiftMark } from '#shared/drawers/shift-mark'

/** The address of the counter with an event on it. */
export const counterPath = (eventId: string) => `/counter/${encodeURIComponent(eventId)}`

/** The address of a performance on Tonight, or of one of its topics. */
export const tonightPath = (eventId: string, topic?: string) =>
  `/tonight/${encodeURIComponent(eventId)}${topic ? `/${topic}` : ''}`

/** In `tonightPath`, this stands for the performance that Tonight has chosen. */
export const chosenTonight = '~'

/** The address at which a manager cancels or postpones a performance, and finds its guests even when it is long over. */
export const cancellingPath = (eventId: string) => `/manage/events/cancel/${encodeURIComponent(eventId)}`

export const productionPath = (productionId: string) =>
  `/manage/productions/${encodeURIComponent(productionId)}`

/** The address of an order's page. Scans, the command palette and the counter lead there by it. */
export const orderPath = (orderId: string) => `/orders/${encodeURIComponent(orderId)}`

/** Navigating to an order or a waiting list with these options opens one of its forms. */
export const withForm = (form: 'settle' | 'collect' | 'wish') => ({ state: { form } })

/** The one of a page's forms that the navigation to it has asked for. */
export const askedForm = <Form extends Parameters<typeof withForm>[0]>(...forms: Form[]): Form | undefined =>
  forms.find(form => form === history.state?.form)

/** Navigating to a waiting list with these options chooses this customer. */
export const withWaitingEntryOf = (username: string) => ({ state: { requestOf: username } })

export const askedWaitingEntry = (): string | undefined => history.state?.requestOf

/** The address of an order that was found for `text`. Given a ticket's code, the page says what that paper is worth. */
export const foundOrderPath = (row: { orderId: string; matched: string }, text: string) =>
  orderPath(row.orderId) + (row.matched === 'code' ? `/${encodeURIComponent(text.trim())}` : '')

/** The address at which admins decide about sales that are missing. */
export const backupsPath = '/cluster/backups'

/** The address at which admins see what the cluster has at a key. */
export const keyPath = (key: string) => `/admin/keyspace?key=${encodeURIComponent(key)}`

export const drawerPath = (number: number) => `/drawer/${number}`

/** The address at which a shift is counted. */
export const countPath = ({ day, number, drawer }: ShiftMark) => `/drawer/count/${day}/${number}/${drawer}`

/** The address of a closed shift's Z report. */
export const closedShiftPath = ({ day, number, drawer }: ShiftMark) =>
  `/drawer/closed/${day}/${number}/${drawer}`

export const outboxPath = '/manage/outbox'

export const setupPath = '/manage/setup'

export const personPath = (username: string) => `/customers/of/${encodeURIComponent(username)}`

/** The router has already decoded most of a part of an address, so decoding it again may fail. */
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
