import { create } from 'zustand'
import type { TerminalClient } from '#shared/contract/index'
import { adminText } from '../../../ui/text/later'

export type QueryKind = 'prefix' | 'get' | 'range'

/** A keyspace query being edited. An empty `revision` means the latest state. */
export interface QueryDraft {
  kind: QueryKind
  key: string
  to: string
  revision: string
  limit: number
}

export type KeyspaceQuery = Parameters<TerminalClient['keyspace']['query']>[0]

export type KeyspaceQueryResult = Awaited<ReturnType<TerminalClient['keyspace']['query']>>
export type KeyspaceRow = KeyspaceQueryResult['rows'][number]

const emptyDraft: QueryDraft = { kind: 'prefix', key: '', to: '', revision: '', limit: 100 }

/** Outlives the page, so that the admin comes back to the same query. */
export const useQueryDraft = create<QueryDraft>(() => emptyDraft)

/** Prepares a query; the page runs it when it opens. */
export function askFor(draft: Partial<QueryDraft>): void {
  useQueryDraft.setState({ ...emptyDraft, ...draft })
}

export type QueryProblems = Partial<Record<'key' | 'to' | 'revision', string>>

/** The query's validation errors, keyed by field. */
export function queryProblems({ kind, key, to, revision }: QueryDraft): QueryProblems {
  const text = adminText.keyspace
  const problems: QueryProblems = {}
  if (key === '') problems.key = text.keyMissing
  if (kind === 'range' && to === '') problems.to = text.toMissing
  if (revision.trim() !== '' && !/^[1-9]\d{0,14}$/.test(revision.trim()))
    problems.revision = text.revisionWrong
  return problems
}

/** Converts a draft to the format that the contract and `cli query` accept. */
export function queryOf({ kind, key, to, revision, limit }: QueryDraft): KeyspaceQuery {
  const at = revision.trim() === '' ? {} : { revision: Number(revision) }
  if (kind === 'get') return { get: key, ...at }
  return kind === 'prefix' ? { prefix: key, limit, ...at } : { range: [key, to], limit, ...at }
}
