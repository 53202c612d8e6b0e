import type { ImportRejectionReason } from '../../imports/file/rejection'

/** Why the import preview rejects a row. */
export const rejected: Record<
  ImportRejectionReason,
  (value: string, buyer: string, other: string) => string
> = {
  cut: () => 'The file breaks off in this row. Save or download it again.',
  'more-cells': value => `It has more cells than there are headings, such as “${value}”.`,
  'no-name': () => 'It has no name.',
  'no-code': () => 'It has no code.',
  'no-time': value =>
    `“${value}” has no time that can be read. Write it as 7.30pm, as 2pm & 7.30pm, or as Tue-Fri 7.30pm, Sat 2pm.`,
  date: value => (value ? `“${value}” is no whole date. Write it as 6 March 2027.` : 'It has no date.'),
  run: name =>
    `“${name}” is a run of more than 100 days. Give each performance a row, or make the run under Events.`,
  'no-year': value => `The house has no such performance on “${value}”. If it is a past one, add the year.`,
  future: value => `The consent’s date “${value}” is in the future.`,
  weekday: value => `In “${value}”, the weekday does not fit the date.`,
  'time-order': value => `“${value}” lies on the wrong side of the start.`,
  'no-issue': value =>
    `“${value}” counts from the day of issue, which the row lacks, or whose column is not chosen as “Issued on”.`,
  'several-codes': value => `“${value}” is no single code. Give each code a row, and each remark a column.`,
  'no-balance': () => 'Its balance is empty. Type what is left on the card, also if that is 0.',
  left: value =>
    `“${value}” is not read as what was used. Type what is left on the card into a column “Balance”.`,
  'only-for': value =>
    `“${value}” is taken for a limit, which an import cannot keep. Under Vouchers you can make one for certain events; a voucher has no other limits than its dates and uses.`,
  sum: value =>
    value ? `“${value}” cannot be read as a sum in this currency, such as 12.50.` : 'It has no sum.',
  minus: value => `“${value}” is below zero, which this sum cannot be.`,
  percent: value =>
    `“${value}” cannot be read as a percentage. Write only a number above 0 and up to 100, such as 15%.`,
  'no-discount': value =>
    `“${value}” is no percentage, amount or set price. Import gift cards and credit as a list of their own.`,
  'other-time': value =>
    `“${value}” cannot be read as the time of the doors or of the end. Write it as 7pm, or leave it empty.`,
  'skipped-time': value => `There is no ${value} on that night, because the clocks go forward.`,
  number: value => `“${value}” is no whole number.`,
  'yes-no': value => `“${value}” is neither yes nor no.`,
  'seat-date': value =>
    `A spreadsheet has made the date “${value}” of its seats. Type them again, with commas between them.`,
  spoiled: value =>
    `A spreadsheet has spoiled the code “${value}”. Export the file again, and do not open it.`,
  'other-values': value =>
    `Several different rows have the code “${value}”, if capitals, spaces and hyphens do not count. Keep one, with what is left.`,
  'no-performance': value =>
    value ? `The house has no performance “${value}”.` : 'It names no performance.',
  'which-date': value => `“${value}” has several dates or times, and no column says which.`,
  'no-seat': value => `The plan has no seat “${value}”, or more than one.`,
  'unclear-seats': value => `“${value}” does not say which seats they are. Name each, such as C7, C8.`,
  'which-tickets': () =>
    'It takes back another sum than its tickets cost, or does not say which they are. Take its sum off the order’s price, or name their seats or their number.',
  'how-many': value => `“${value}” may be several guests. Give the row its number of tickets.`,
  'seat-count': value =>
    `“${value}” is not read as one seat for each of the row’s tickets. Name each, with commas and after its section, such as Stalls C7, C8, Circle A1.`,
  'only-deposit': () =>
    'It says what was paid of a reservation, but not what its tickets cost. Add a column “Total”.',
  'part-cancelled': value =>
    `Only some of its tickets are cancelled: “${value}”. Give the row only the tickets that are left, with their sum, or make a further row of the cancelled ones.`,
  unbalanced: value =>
    `What is paid and what is still to pay, ${value}, does not add up to what its tickets cost.`,
  counts: value =>
    `Its barcodes do not fit its number of tickets, ${value}. Each ticket needs its own, and a row takes up to 2,000.`,
  'order-discount': value =>
    `“${value}” lowers a whole order. Take it off that order’s prices in the file, and delete the row.`,
  'seat-taken': (seat, buyer, other) =>
    `${seat}: wanted for ${buyer}, but taken by ${other}. To seat that guest elsewhere, type a free seat into the row.`,
  'seat-held': (seat, buyer, other) =>
    `${seat}: wanted for ${buyer}, but in the quota of ${other}. Type a free seat into the row, or take the quota back.`,
  'in-basket': (seat, buyer, other) =>
    `${seat}: wanted for ${buyer}, but in the basket of ${other}, and not sold yet. Have it taken out, and try the file again.`,
  'code-taken': (code, buyer, other) => `The barcode “${code}” of ${buyer} is also on a ticket of ${other}.`,
  full: (place, buyer) => `${place}: no place is free for ${buyer}.`,
  'no-places': place =>
    `${place}: the performance has no such place. Give it a plan or standing places first.`,
  'called-off': place => `${place}: the performance is cancelled.`,
  currency: place => `${place}: the performance is sold in another currency.`,
  unfit: value => `“${value}” is too long, or is not allowed here.`,
}
