import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { HallRow } from '#shared/halls/contract'
import { useUser } from '../../../stores/session'
import { terminal } from '../../../transport'
import { trainingId } from '../../../transport/training-memory'
import type { LayoutId } from '../paths'
import { createEditing, type Editing, isUnsaved, retryMs } from './editing'
import { planKeeper } from './kept-plan'

/** Keeps the undo history and unsaved changes when a user leaves a layout and returns. */
const begun = new Map<string, Editing>()

function editingOf(username: string | undefined, id: LayoutId): Editing {
  const key = `${username} ${id.hallId} ${id.layoutId}`
  // Plans drawn in training mode are discarded when training ends.
  const memory = trainingId ? sessionStorage : localStorage
  const editing = begun.get(key) ?? createEditing(terminal.halls, id, planKeeper(memory, key))
  begun.set(key, editing)
  return editing
}

/** Holds the hall's edit lock while the page is shown, unless another window has it. */
export function useEditing(hall: HallRow, layoutId: string, textId: string | undefined) {
  const { hallId } = hall
  const username = useUser()?.username
  const [editing] = useState(() => editingOf(username, { hallId, layoutId }))
  const { editorId } = editing
  const state = useStore(editing.store)
  const other = hall.editor?.editorId === editorId ? undefined : hall.editor
  const mayEdit = !other

  useEffect(() => {
    const warn = (event: Event) => {
      if (!isUnsaved(editing.store.getState())) return
      void editing.save()
      event.preventDefault()
    }
    editing.enter()
    window.addEventListener('beforeunload', warn)
    window.addEventListener('pagehide', editing.close)
    return () => {
      window.removeEventListener('beforeunload', warn)
      window.removeEventListener('pagehide', editing.close)
      editing.leave()
    }
  }, [editing])
  useEffect(() => editing.setMayEdit(mayEdit), [editing, mayEdit])
  useEffect(() => {
    void editing.follow(textId)
    // This only calls the terminal if the first read failed.
    const timer = setInterval(editing.follow, retryMs, textId)
    return () => clearInterval(timer)
  }, [editing, textId])

  return { editing, state, other }
}
