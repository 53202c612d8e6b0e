import { expect, it } from 'vitest'
import { readGuestLines } from './guest-lines'

it.each([
  ['Ada Lovelace', 'Ada Lovelace', 1, 'Band'],
  ['Ada Lovelace, 2, Director', 'Ada Lovelace', 2, 'Director'],
  ['Lovelace, Ada', 'Lovelace, Ada', 1, 'Band'],
  ['"Lovelace, Ada",3,Blink 182', 'Lovelace, Ada', 3, 'Blink 182'],
  ['Radio 1; 2', 'Radio 1', 2, 'Band'],
  ['Ann Lee plus one', 'Ann Lee', 2, 'Band'],
  ['Liz Orr + guest', 'Liz Orr', 2, 'Band'],
  ['Liz Orr + 2 guests', 'Liz Orr', 3, 'Band'],
  ['Uwe Ott mit 3 Gästen', 'Uwe Ott', 4, 'Band'],
  ['Uwe Ott mit Begleitung', 'Uwe Ott', 2, 'Band'],
  ['Ben & Jo, 2', 'Ben & Jo', 2, 'Band'],
  ['Sue Bell - 2 tickets', 'Sue Bell', 2, 'Band'],
  ['Sue Bell, two comps, Press', 'Sue Bell', 2, 'Press'],
  ['Sue Bell (2 seats)', 'Sue Bell', 2, 'Band'],
  ['Sue Bell: 3', 'Sue Bell', 3, 'Band'],
  ['Press:\nAda Lee', 'Ada Lee', 1, 'Press'],
  ['Tom Hale, Irish Times, 2', 'Tom Hale', 2, 'Irish Times'],
  ['Tom Hale, Radio 4, 2', 'Tom Hale', 2, 'Radio 4'],
  ['Tom Hale\tIrish Times\t2', 'Tom Hale', 2, 'Irish Times'],
  ['Tom Hale +1 (press)', 'Tom Hale', 2, 'press'],
  ['Tom Hale plus guest (press)', 'Tom Hale', 2, 'press'],
  ['Tom Hale (+1)', 'Tom Hale', 2, 'Band'],
  ['Tom Hale (senior)', 'Tom Hale (senior)', 1, 'Band'],
  ['Kate Daly, Irish Examiner', 'Kate Daly', 1, 'Irish Examiner'],
  ['2 x Lucy Ford', 'Lucy Ford', 2, 'Band'],
  ['Orla Kent + wife', 'Orla Kent', 2, 'Band'],
  ['Guests of Kormac:\nAda Lee', 'Ada Lee', 1, 'Kormac'],
  ['Jo Kerr:\nAda Lee', 'Ada Lee', 1, 'Jo Kerr'],
  ['Ada Lee, 2, Sunday Times', 'Ada Lee', 2, 'Sunday Times'],
  ['Updated list:\nAda Lee', 'Ada Lee', 1, 'Band'],
  ['Guest list for tonight:\nAda Lee', 'Ada Lee', 1, 'Band'],
  ['Best, George', 'Best, George', 1, 'Band'],
  ['Dear, Ann', 'Dear, Ann', 1, 'Band'],
  ['Ada, 2, Irish Wheelchair Association', 'Ada', 2, 'Irish Wheelchair Association'],
  ['Ada (4)', 'Ada', 4, 'Band'],
  ['Name\tPlus ones\nAda\t2', 'Ada', 3, 'Band'],
  ['Name;Von;Begleitung\nAda Lee;Irish Times;0', 'Ada Lee', 1, 'Irish Times'],
  ['Name,+1\nAda,1\nName,Tickets', 'Ada', 2, 'Band'],
  ['Max Eck (Channel 4)', 'Max Eck', 1, 'Channel 4'],
  ['Tom Hale +1 (BBC Radio 3)', 'Tom Hale', 2, 'BBC Radio 3'],
  ['Di Orr (Irish Times)', 'Di Orr', 1, 'Irish Times'],
  ['Dr. Zoë O’Neill-Ott x2', 'Dr. Zoë O’Neill-Ott', 2, 'Band'],
  ['Tom Hale 2', 'Tom Hale', 2, 'Band'],
  ['Seán Ó Briain 2', 'Seán Ó Briain', 2, 'Band'],
  ['Eoin Mac an tSaoir +1', 'Eoin Mac an tSaoir', 2, 'Band'],
  ['Mac Giolla Bhríde, Seán', 'Mac Giolla Bhríde, Seán', 1, 'Band'],
  ['Piet de Vries 3', 'Piet de Vries', 3, 'Band'],
  ['Tom Hale, Guardian', 'Tom Hale', 1, 'Guardian'],
  ['Joe Friday +1', 'Joe Friday', 2, 'Band'],
  ['First name\tSurname\tTickets\nTom\tHale\t1', 'Tom Hale', 1, 'Band'],
  ['Last name,First name\nVan Dyke,Mary', 'Van Dyke, Mary', 1, 'Band'],
  ['Anzahl;Name;Vorname;Von\n2;Ott;Uwe;Echo', 'Uwe Ott', 2, 'Echo'],
  ['Name;Host;Tickets\nTom Hale;Echo;2', 'Tom Hale', 2, 'Echo'],
  ['3. Ada +1, Press', 'Ada', 2, 'Press'],
  ['Liz Orr and two guests', 'Liz Orr', 3, 'Band'],
  ['Tom Hale - Press +1', 'Tom Hale', 2, 'Press'],
  ['Ann Poe, two', 'Ann Poe', 2, 'Band'],
  ['Dr. John Smith, Jr.', 'Dr. John Smith, Jr.', 1, 'Band'],
  ['Ó Súilleabháin, Seán', 'Ó Súilleabháin, Seán', 1, 'Band'],
  ['"García Márquez, Gabriel"', 'García Márquez, Gabriel', 1, 'Band'],
  ['Name\tTickets\nEva Roth\ttwo', 'Eva Roth', 2, 'Band'],
  ['Name, Tickets\n"Lovelace, Ada", one', 'Lovelace, Ada', 1, 'Band'],
  ['Name;Plus one\nAda;yes', 'Ada', 2, 'Band'],
  ['Name\tOutlet\tRSVP\t-Seat\tE-mail\nGil Ma\tEcho\tYes\tF8\tg@example.org', 'Gil Ma', 1, 'Echo'],
  ['Anna List, 1', 'Anna List', 1, 'Band'],
])('reads %j', (line, name, count, host) => {
  expect(readGuestLines(line, 'Band')).toMatchObject({ guests: [{ name, count, host }], wrong: [] })
})

it('skips a heading and empty lines, and reports each invalid line', () => {
  const { guests, wrong } = readGuestLines(
    'Name;Count\r\n\r\nZoë;2\nzoe;1\n;2\nBo;0\nCy;21\nDi;1.5\nEd;-1\nBen & Jo\nAl + family',
    '',
  )
  expect(guests).toEqual([{ name: 'Zoë', count: 2, host: '' }])
  expect(wrong.map(({ line, problem }) => `${line} ${problem}`).join()).toBe(
    '4 twice,5 name,6 count,7 count,8 number,9 number,10 count,11 unclear',
  )
})

it.each([
  '2 Bob Lee',
  'Fay Li, Irish Times 3',
  'Fay Li (two for Irish Times)',
  'Fay Li Channel 4',
  'Fay Li Table 4',
  'García Márquez, Gabriel',
  '2 x Lucy Ford +1',
  'Sue Bell 2 in the stalls',
  'Liz Orr + guests',
  'Gil Ma - Lyra',
  'Tom Hale +1, Sue Bell',
  'Tom Hale +1 (Sarah)',
  'Ned Low +1 - on crutches',
  'Al Day + 2 kids',
  'Please add these people',
  'Cancelled:',
  'Amy Cole OUT',
  'Sue Cole Standby',
  'Viv Cole, 2, can’t make it',
  'Spare, 4',
  'Cara Dunne, 2, tomorrow',
  'Cara Dunne, 2, Thurs',
  'Cara Dunne, 2, half price',
  'Cheap list (€10):',
  'Paying Guests:',
  'Saturday:',
  'Guest list for Saturday:',
  'Reserves:',
  'Mia Wong Photographer',
  'Lyric FM 2',
  'Ann Lee, The band, 2, Director',
  'Tom Hale +1 (and two children)',
])('does not guess at %j', line => {
  expect(readGuestLines(line, '')).toMatchObject({ guests: [], wrong: [{ line: 1 }] })
})

it('prefers a typed host to a heading, and a line’s own host to both', () => {
  const { guests } = readGuestLines('Crew:\nAda Lee\nBo, 2, Press', 'Band', 'Quartet')
  expect(guests.map(({ host }) => host)).toEqual(['Quartet', 'Press'])
})

it.each([
  ['Dr Eva Braunstein +1 (wheelchair)', 'wheelchair'],
  ['Eva Braun; 2; Rollstuhlplatz', 'Rollstuhlplatz'],
  ['Ned Kelly +1 TBC', 'TBC'],
  ['Ned Kelly tbc', 'tbc'],
  ['Jo Fox +1 (paying)', 'paying'],
  ['Ned Low +1 - cancelled', 'cancelled'],
  ['Gil Ma, 2, F8', 'F8'],
  ['Al Poe Press +1', 'Press'],
  ['Al Poe Guardian 2', 'Guardian'],
  ['Ann Lee Irish Times +1', 'Times'],
  ['Jo Bloggs Evening Echo 2', 'Echo'],
  ['Ann Lee Saturday', 'Saturday'],
])('reports what it does not understand in %j', (line, unread) => {
  expect(readGuestLines(line, '').wrong).toMatchObject([{ unread }])
})

it.each(['Hi Aoife,', 'Thanks,', 'Best,', 'Sent from my iPhone', 'Viele Grüße'])(
  'does not read %j as a guest',
  line => {
    expect(readGuestLines(line, '').wrong).toMatchObject([{ problem: 'greeting' }])
  },
)

it.each([
  ['Guest list for tonight', 'heading'],
  ['Guest list Dec 12', 'heading'],
  ['The Hartnetts', 'count'],
  ['Kim Daly Ann Daly', 'pair'],
  ['PRESS', 'heading'],
  ['Front of House', 'heading'],
  ['Board Members', 'heading'],
  ['Opening Night', 'heading'],
  ['Schubert After Dark', 'heading'],
  ['Al Green, Sue Black', 'pair'],
  ['Una Fay; Dan Fay; Sue Fay', 'pair'],
  ['García Márquez, Gabriel', 'pair'],
  ['Name\tTickets\tAttending\nGil Ma\t2\tNo', 'answer'],
  ['Name\tTickets\tSeat\nGil Ma\t2\tF8', 'column'],
  ['Name\tTickets\nGil Ma\t2\tEcho', 'beyond'],
  ['Name\tTickets\nGil Ma\t', 'empty'],
  ['Name, Tickets\nJo Kerr, Bob Kerr', 'number'],
  ['Name;Tickets;Plus ones\nGil Ma;2;2', 'sum'],
  ['Ada;1;2', 'host'],
  ['Ivy Noon +1 +1', 'unclear'],
  ['Ivy Noon 2; 3', 'unclear'],
  ['Ivy Noon, 2, Press +1', 'host'],
  ['Ivy Noon (Echo', 'unclear'],
  ['Ivy Noon?', 'unclear'],
  ['Ivy Noon / Echo', 'unclear'],
  ['ivy@example.org', 'unclear'],
  ['Ivy Noon (party of 4)', 'host'],
  ['Tom\tHale\t1', 'columns'],
  ['Tom\tHale', 'columns'],
])('asks about %j', (line, problem) => {
  expect(readGuestLines(line, '', '', 'Schubert after Dark').wrong).toMatchObject([{ problem }])
})

it('recognises the same name under another host', () => {
  expect(readGuestLines('Ada Byrne;2;Board\nByrne, Ada;2;Press', '').wrong).toMatchObject([
    { line: 2, problem: 'twice' },
  ])
})

it.each(['Total: 2', 'TOTAL\t40', 'Grand total = 12 tickets', 'Total guests: 3', 'Summe;4'])(
  'shows %j as skipped',
  typed => {
    expect(readGuestLines(`\n${typed}`, '')).toEqual({ lines: [{ line: 2, typed }], guests: [], wrong: [] })
  },
)

it('accepts a name that merely starts like a total', () => {
  expect(readGuestLines('Total Theatre, 2', '').guests).toHaveLength(1)
})

it.each([
  ['Ben Roe, 2, Unable to attend', 'terms'],
  ['Lee Roe\t1\tCan’t come', 'terms'],
  ['Lee Roe, 1, No reply', 'terms'],
  ['Uwe Ott, 2, Verhindert', 'terms'],
  ['Declined:\nDi Roe +1', 'section'],
  ['Not Attending:\nDi Roe +1', 'section'],
])('does not mistake the answer in %j for a host', (text, problem) => {
  expect(readGuestLines(text, 'Band').wrong).toMatchObject([{ line: 1, problem }])
})
