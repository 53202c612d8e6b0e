import { parseXml, XmlElement, XmlError } from '@rgrove/parse-xml'
import { UnreadableFile } from './unreadable'

/**
 * Parses a document and returns its root element. Entities declared in the document are not expanded.
 * @throws UnreadableFile
 */
export function xmlOf(text: string): XmlElement {
  try {
    const { root } = parseXml(text.trimStart(), { ignoreUndefinedEntities: true })
    if (root) return root
  } catch (error) {
    throw new UnreadableFile('broken', error instanceof XmlError ? error.line : 0)
  }
  throw new UnreadableFile('broken')
}

/** An element's name without its namespace. */
export const tagOf = ({ name }: XmlElement): string => name.slice(name.indexOf(':') + 1)

export const childrenOf = (parent: XmlElement | undefined, tag?: string): XmlElement[] =>
  (parent?.children ?? []).filter(
    (child): child is XmlElement => child instanceof XmlElement && (!tag || tagOf(child) === tag),
  )

/** The outermost elements with this tag, at any depth. */
export const elementsIn = (parent: XmlElement | undefined, tag: string): XmlElement[] =>
  childrenOf(parent).flatMap(child => (tagOf(child) === tag ? child : elementsIn(child, tag)))
