/** Renders the real page in one gallery state: `screen.html?state=counter/full&theme=dark&language=de&country=US`. */
import './fonts.css'
import { type AnyContractProcedure, getEventIteratorSchemaDetails } from '@orpc/contract'
import type { z } from 'zod'
import { knownLanguage } from '#shared/base/language'
import { contract } from '#shared/contract/index'
import { Refusal } from '#shared/contract/refusals'
import type { KioskState } from '../features/audience/state/visit'
import { connectBy } from '../transport'
import type { TransportConnection } from '../transport/line'
import { answersIn, recordingFor } from './answers'
import { openShop } from './open-shop'
import { states } from './states'

const procedures = contract as unknown as Record<string, Record<string, AnyContractProcedure>>

/** A fake connection. Each response is validated against the contract, so a stale recording fails loudly. */
function lineOf(answers: Record<string, unknown>): TransportConnection {
  async function call([domain = '', name = '']: readonly string[], input: unknown) {
    const known = answers[`${domain}.${name}`]
    if (known instanceof Refusal) throw known
    try {
      const { outputSchema } = procedures[domain]?.[name]?.['~orpc'] ?? {}
      const feed = getEventIteratorSchemaDetails(outputSchema)
      const answer = ((feed?.yields ?? outputSchema) as z.ZodType).parse(
        await (typeof known === 'function' ? known(input) : known),
      )
      return feed ? only(answer) : answer
    } catch (cause) {
      reportError(new Error(`The gallery has no valid answer to ${domain}.${name}: ${cause}`))
      throw cause
    }
  }
  return { link: { call }, broken: new AbortController().signal, close() {} }
}

/** A feed that stays open after yielding its only item. */
async function* only(item: unknown) {
  yield item
  await new Promise(() => {})
}

const asked = new URLSearchParams(location.search)
const listed = states[asked.get('state') ?? '']
if (!listed) throw new Error(`The gallery has no state ${asked.get('state')}`)
const country = asked.get('country')
const state = { ...listed, ...(country && { country }) }
const recording = recordingFor(state)
const { seated, standing, basket, answers } = recording

const nowMs = Date.parse(answers['readiness.look'].at)
Date.now = () => nowMs
for (const storage of [sessionStorage, localStorage]) storage.clear()
// The recording comes from the demo, but most states should look like a normal venue, so hide the demo bar.
sessionStorage.setItem('ticketcd.demonstration-bar', 'hidden')
if (state.role !== 'nobody') sessionStorage.setItem('ticketcd.session', 'gallery')
if (state.hasBasket)
  sessionStorage.setItem(
    'ticketcd.till',
    JSON.stringify({ basketId: basket.basketId, orderId: basket.orderId, picks: [] }),
  )
for (const [name, text] of Object.entries(state.remembers ?? {})) sessionStorage.setItem(name, text)
for (const [name, text] of Object.entries(state.keeps ?? {})) localStorage.setItem(name, text)
localStorage.setItem('ticketcd.region', JSON.stringify(answers['system.welcome'].region ?? null))
localStorage.setItem('ticketcd.theme', asked.get('theme') ?? 'system')
const { day, number, drawer } = recording.drawers['drawers.interim'].shift
const path = state.path
  .replace(':shift', `${day}/${number}/${drawer}`)
  .replace(':seated', seated.value.event.eventId)
  .replace(':standing', standing.value.event.eventId)
  .replace(':order', answers['orders.view'].value.order.orderId)
history.replaceState(null, '', `#${path}`)
connectBy(async () => lineOf(answersIn(state)))

/** Slow enough that the page does not mistake the keys for a scanned code. */
const nextKey = () => new Promise(resolve => setTimeout(resolve, 80))

async function paste(text: string | undefined) {
  if (text === undefined) return
  const box = () => document.querySelector<HTMLElement>('textarea, main [role=combobox]')
  const takesFiles = () => document.querySelector('[data-takes-files]')
  while (!box() && !takesFiles()) await nextKey()
  if (takesFiles()) {
    const clipboardData = new DataTransfer()
    clipboardData.setData('text/plain', text)
    await nextKey()
    return void window.dispatchEvent(new ClipboardEvent('paste', { clipboardData }))
  }
  box()?.focus()
  document.execCommand('insertText', false, text)
}

async function submit({ field, text }: { field: string; text: string }) {
  const input = () => document.querySelector<HTMLInputElement>(`input[name=${field}]`)
  while (!input()) await nextKey()
  input()?.focus()
  input()?.select()
  document.execCommand('insertText', false, text)
  await nextKey()
  input()?.form?.requestSubmit()
}

async function press(keys: string[], code: string | undefined) {
  while ((keys.length > 0 || code) && !document.querySelector('main h1')) await nextKey()
  for (const chord of keys) {
    await nextKey()
    const key = {
      key: chord.replace(/^(Ctrl|Alt|Shift)\+/, ''),
      ctrlKey: chord.startsWith('Ctrl+'),
      altKey: chord.startsWith('Alt+'),
      shiftKey: chord.startsWith('Shift+'),
      bubbles: true,
      cancelable: true,
    }
    for (const type of ['keydown', 'keyup'])
      document.activeElement?.dispatchEvent(new KeyboardEvent(type, key))
  }
  if (code) {
    await nextKey()
    const strokes = [...code, 'Enter'].map(key => new KeyboardEvent('keydown', { key, bubbles: true }))
    for (const stroke of strokes) document.body.dispatchEvent(stroke)
  }
  document.documentElement.dataset.keys = 'pressed'
}

/** Mark the kiosk as touched, so that it keeps the chosen language. */
async function openAudience(guest: Partial<KioskState>) {
  const { useVisit, useWindow } = await import('../features/audience/state/visit')
  useWindow.setState({ language: knownLanguage(asked.get('language')) ?? 'en' })
  useVisit.setState({ touchedAt: performance.now(), ...guest })
  await import('../audience')
}

const opened = state.shop
  ? openShop(path, state.shop(recording), asked)
  : state.guest
    ? openAudience(state.guest(recording))
    : import('../main')
void opened
  .then(() => (state.submits ? submit(state.submits) : paste(state.pastes)))
  .then(() => press(state.keys ?? [], state.scans))
