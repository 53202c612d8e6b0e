import { OnDayWithSales } from '../on-day-with-sales'
import { BookingsPage } from './bookings-page'

export function BookingsView() {
  return <OnDayWithSales usual="yesterday">{opening => <BookingsPage opening={opening} />}</OnDayWithSales>
}
