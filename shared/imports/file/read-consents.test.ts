import { expect, it } from 'vitest'
import { read } from '../../testing/list-sheets'

/** One customer's consent answers, such as `newsletter yes`. */
function answersIn(headings: string, cells: string) {
  const [entry] = read(`Name,Email,${headings}\nAnn Lee,ann@example.org,${cells}\n`).entries
  return Object.entries((entry && 'consents' in entry && entry.consents) || {})
    .map(([purpose, { isGiven }]) => `${purpose} ${isGiven ? 'yes' : 'no'}`)
    .join(', ')
}

it.each([
  ['Newsletter', 'y (by phone)', 'newsletter yes'],
  ['Newsletter', 'Yes - but not often', ''],
  ['Newsletter', 'No - asked 2025', 'newsletter no'],
  ['Newsletter', 'No thanks', 'newsletter no'],
  ['Newsletter', 'No reply', ''],
  ['Newsletter', 'No (was yes until 14/10/2026)', 'newsletter no'],
  ['Newsletter', 'No - but yes since May', ''],
  ['Marketing preferences', 'Email + Phone', 'newsletter yes, post no, telephone yes'],
  ['Marketing preferences', 'None', 'newsletter no'],
  ['Newsletter,Opt out', 'Yes,Post', 'newsletter yes, post no'],
  ['Newsletter,SMS opt-out,Third party opt-out', 'Yes,Y,Y', 'newsletter yes, presenters no'],
  ['Newsletter', '✓ (unsubscribed)', 'newsletter no'],
  ['Newsletter', '✓ (lapsed)', ''],
  ['Newsletter,Opt-in date,Opt-out date', 'Yes,2026-11-20,2022-03-15', 'newsletter yes'],
  [
    'Newsletter,Opt out post,OK to share with visiting companies',
    'Yes,Y,Y',
    'newsletter yes, post no, presenters yes',
  ],
  ['Post consent,Consent date', 'No,15/03/2024', 'post no'],
  ['Newsletter,No mailings', 'Yes,x', 'newsletter no, post no, telephone no, presenters no'],
  ['Newsletter,Opt-out date', 'Yes,2025-02-01', 'newsletter no'],
  ['Newsletter,Consent withdrawn', 'Yes,2025-02-01', 'newsletter no, post no, telephone no, presenters no'],
])('reads %s: %s', (headings, cells, answers) => {
  expect(answersIn(headings, cells)).toBe(answers)
})

it.each([
  ['Contact preference', 'None'],
  ['Email status', 'cleaned'],
  ['Consent expires', '2025-01-01'],
])('asks about an opt-in alongside %s: %s', (heading, cell) => {
  const { asked } = read(`Name,Email,Newsletter,${heading}\nAnn Lee,ann@example.org,Yes,${cell}\n`)
  expect(Object.values(asked)).toContain('open')
})

it('counts a date with no day once, even if it applies to several answers', () => {
  expect(
    read('Name,Email,Newsletter,Post OK,Date of consent\nAnn Lee,ann@example.org,Y,Y,March 2023\n').asked,
  ).toEqual({ 'no-day': 1 })
})

it.each([
  ['Y (withdrawn 14/10/2026)', '2026-10-13T22:00:00.000Z'],
  ['No 14/10/2026', '2026-10-13T22:00:00.000Z'],
  ['Y (withdrawn)', undefined],
])('does not give “%s” the date of the earlier opt-in', (cell, at) => {
  const [entry] = read(
    `Name,Email,Newsletter,Consent date\nAnn Lee,ann@example.org,${cell},15/01/2022\n`,
  ).entries
  expect(entry && 'consents' in entry && entry.consents?.newsletter).toEqual({
    isGiven: false,
    at,
    source: expect.any(String),
  })
})
