import { useLayoutEffect, useRef } from 'react'
import { create } from 'zustand'
import { Callout } from './banner'
import { Button } from './button'
import { chordOf } from './chord'
import { focusPlace } from './focus-place'
import { hearKeys, isModifier } from './heard-keys'
import { reveal } from './reveal'
import { commonText, counterText } from './text'

const confirmKey = 'Alt+Y'
/** These keys operate the prompt's buttons, open Search or switch the cashier, and leave a waiting prompt open. */
const harmlessKeys = ['Tab', 'Shift+Tab', ' ', 'Ctrl+K', 'Alt+Q']
const sumField = 'input[inputmode="decimal"]'

interface Prompt {
  question: string
  act(): unknown
  /** Clears the wrong input. By default, the form's amount is selected. */
  onNo?: (() => void) | undefined
  /** Typing another amount answers no, even where the prompt waits for an answer. */
  isTypedOver?: boolean
  isReminded?: boolean
}

const usePrompt = create<{ prompt?: Prompt | undefined }>(() => ({}))
const forget = () => usePrompt.setState({ prompt: undefined })

/** Asks the user to answer the open prompt first. @returns whether there is one */
export function remindOfPrompt(): boolean {
  const { prompt } = usePrompt.getState()
  if (prompt) usePrompt.setState({ prompt: { ...prompt, isReminded: true } })
  return prompt !== undefined
}

/** The prompts that have a dedicated `ConfirmPrompt` on the page. Other `ConfirmPrompt` instances do not show them. */
const placed = new Set<string>()

/** Whether a prompt is open and `key` confirms it. */
export const useIsAnswerKey = (key: string) =>
  usePrompt(({ prompt }) => prompt !== undefined && key === confirmKey)

/**
 * Runs `act` immediately unless there is a `question`. In that case `ConfirmPrompt` shows it, and `act` runs only on
 * confirmation.
 */
export function confirmIfNeeded(
  question: string | false | undefined,
  act: () => unknown,
  onNo?: Prompt['onNo'],
  more?: Pick<Prompt, 'isTypedOver'>,
): void {
  if (question) usePrompt.setState({ prompt: { question, act, onNo, ...more } })
  else act()
}

/**
 * Shows the confirmation prompt in a form. Enter does not answer the prompt, and any other input dismisses it.
 * @param only restricts this instance to one question, for pages with several instances
 * @param waitsForAnswer blocks other input instead, for a panel in which that input could start a payment
 */
export function ConfirmPrompt({
  answers = commonText.doubt,
  only,
  waitsForAnswer = false,
}: {
  answers?: { yes: string; no: string }
  only?: string
  waitsForAnswer?: boolean
}) {
  const prompt = usePrompt(({ prompt }) =>
    prompt && (only === undefined ? !placed.has(prompt.question) : only === prompt.question)
      ? prompt
      : undefined,
  )
  useLayoutEffect(() => {
    if (only === undefined) return
    placed.add(only)
    return () => void placed.delete(only)
  }, [only])
  const root = useRef<HTMLDivElement>(null)
  const yes = () => {
    forget()
    prompt?.act()
  }
  /** The next input must replace the wrong amount rather than be appended to it. */
  const no = (sum?: HTMLInputElement | null) => {
    forget()
    if (prompt?.onNo) return prompt.onNo()
    sum?.focus()
    sum?.select()
  }
  const focusedSum = () => document.querySelector<HTMLInputElement>(`${sumField}:focus`)
  const correct = () =>
    no(focusedSum() ?? root.current?.closest('form')?.querySelector<HTMLInputElement>(sumField))
  useLayoutEffect(() => forget, [])
  useLayoutEffect(() => prompt && reveal(root.current), [prompt])
  useLayoutEffect(() => {
    if (!prompt || !root.current?.checkVisibility()) return
    function onPointer(event: Event) {
      const { target } = event
      if (!(target instanceof Element) || root.current?.contains(target)) return
      if (!waitsForAnswer) forget()
      else if (target.closest('main')) {
        event.preventDefault()
        event.stopPropagation()
        remindOfPrompt()
      }
    }
    const pointerEvents = waitsForAnswer ? ['pointerdown', 'click'] : ['pointerdown']
    for (const type of pointerEvents) window.addEventListener(type, onPointer, { capture: true })
    const stopHearing = hearKeys('question', event => {
      const chord = chordOf(event)
      if (waitsForAnswer) {
        const isPassed = isModifier(event) || harmlessKeys.includes(chord)
        if (isPassed || focusPlace(document.activeElement) === 'apart') return false
        const isCorrection = prompt.isTypedOver && /^([\d.,]|Backspace)$/.test(chord)
        if (!isCorrection && chord !== confirmKey && chord !== 'Escape') return remindOfPrompt()
      }
      if (chord === confirmKey) yes()
      else if (chord === 'Backspace') forget()
      else if (chord === 'Escape') correct()
      else if (chord !== 'Enter' && !isModifier(event)) no(focusedSum())
      return [confirmKey, 'Enter', 'Escape'].includes(chord)
    })
    return () => {
      stopHearing()
      for (const type of pointerEvents) window.removeEventListener(type, onPointer, { capture: true })
    }
  })
  if (!prompt) return null
  return (
    <div ref={root}>
      <Callout tone="warn" title={prompt.question}>
        <span className="mt-1.5 flex flex-wrap gap-1.5">
          <Button keys={confirmKey} onClick={yes}>
            {answers.yes}
          </Button>
          <Button keys="Escape" onClick={correct}>
            {answers.no}
          </Button>
        </span>
        {prompt.isReminded && (
          <span role="alert" className="mt-1.5 block text-meta">
            {counterText.keyNeeds.answer}
          </span>
        )}
      </Callout>
    </div>
  )
}
