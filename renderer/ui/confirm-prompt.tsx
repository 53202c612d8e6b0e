import { useLayoutEffect, useRef } from 'react'
import { create } from 'zustand'
import { Callout } from './banner'
import { Button } from './button'
import { chordOf } from './chord'
import { hearKeys, isModifier } from './heard-keys'
import { reveal } from './reveal'
import { commonText } from './text'

const confirmKey = 'Alt+Y'
const sumField = 'input[inputmode="decimal"]'

const usePrompt = create<{
  prompt?: { question: string; act(): unknown; onNo?: (() => void) | undefined } | undefined
}>(() => ({}))
const forget = () => usePrompt.setState({ prompt: undefined })

/** The prompts that have a dedicated `ConfirmPrompt` on the page. Other `ConfirmPrompt` instances do not show them. */
const placed = new Set<string>()

/** Whether a prompt is open and `key` confirms it. */
export const useIsAnswerKey = (key: string) =>
  usePrompt(({ prompt }) => prompt !== undefined && key === confirmKey)

/**
 * Runs `act` immediately unless there is a `question`. In that case `ConfirmPrompt` shows it, and `act` runs only on
 * confirmation. `onNo` clears the wrong input; by default, the form's amount is selected.
 */
export function confirmIfNeeded(
  question: string | false | undefined,
  act: () => unknown,
  onNo?: () => void,
): void {
  if (question) usePrompt.setState({ prompt: { question, act, onNo } })
  else act()
}

/**
 * Shows the confirmation prompt in a form. Enter does not answer the prompt, and any other input dismisses it.
 * @param only restricts this instance to one question, for pages with several instances
 */
export function ConfirmPrompt({
  answers = commonText.doubt,
  only,
}: {
  answers?: { yes: string; no: string }
  only?: string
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
    const elsewhere = ({ target }: Event) => root.current?.contains(target as Node) || forget()
    window.addEventListener('pointerdown', elsewhere, { capture: true })
    const stopHearing = hearKeys('question', event => {
      const chord = chordOf(event)
      if (chord === confirmKey) yes()
      else if (chord === 'Backspace') forget()
      else if (chord === 'Escape') correct()
      else if (chord !== 'Enter' && !isModifier(event)) no(focusedSum())
      return [confirmKey, 'Enter', 'Escape'].includes(chord)
    })
    return () => {
      stopHearing()
      window.removeEventListener('pointerdown', elsewhere, { capture: true })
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
      </Callout>
    </div>
  )
}
