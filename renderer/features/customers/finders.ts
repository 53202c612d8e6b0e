import { useEvents } from '../../stores/events'
import { useTerminal } from '../../stores/terminal'
import { terminal } from '../../transport'
import { dayAndTime } from '../../ui/dates'
import { askedOnce, type Finder, mostOfAKind } from '../../ui/finder'
import { counterPath, orderPath, personPath } from '../../ui/paths'
import { refundedOf, statusWords } from '../../ui/status-tag'
import { commonText, formatMoney, paletteText } from '../../ui/text'

export const customers: Finder['find'] = async (text, signal) => {
    const found = await terminal.customers.find({ text, limit: mostOfAKind }, { signal })
    return found.customers.map(({ username, name, email, phone }) => ({
      id: username,
      title: name,
      detail: email ?? phone ?? '',
      path: personPath(username),
    }))
}
