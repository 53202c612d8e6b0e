import type * as english from './en'

/** All strings of one language. English defines the shape, so the compiler reports any string that another language lacks. */
export type Catalogue = AnyWords<typeof english>

/** The only text available to exports, so that rewording a screen cannot change a file. */
export type ExportWords = Pick<Catalogue, 'exportText' | 'format'>

type AnyWords<T> = T extends string
  ? string
  : T extends (...given: infer Given) => infer Said
    ? (...given: Given) => AnyWords<Said>
    : T extends object
      ? { [Key in keyof T]: AnyWords<T[Key]> }
      : T
