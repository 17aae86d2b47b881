import type { Problem } from '../../contract/rest.gen.ts'
import { capitalize } from '../../lib/format.ts'

type Texts = Pick<Problem, 'title' | 'summary' | 'cause'>

const FILLER_WORDS = new Set(['a', 'an', 'has', 'is', 'of', 'on', 'the'])

const getWords = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []

/** Whether every word of `text` is already in `known`. */
function repeats(text: string, known: string): boolean {
  const knownWords = new Set(getWords(known))
  return getWords(text).every((word) => knownWords.has(word) || FILLER_WORDS.has(word))
}

/** The cause without its opening sentences that only restate the problem. Null if nothing else is left. */
export function getCause({ title, summary, cause }: Texts): string | null {
  const sentences = cause?.split(/(?<=\.) (?=\p{Lu})/u) ?? []
  const summaryFigures = summary.match(/\d+/g)?.join(' ') ?? ''
  const start = sentences.findIndex((sentence) => !repeats(sentence, `${title} ${summaryFigures}`))
  return start < 0 ? null : sentences.slice(start).join(' ')
}

/** What the summary adds to the title, such as "Last measured: 97% full." Null if it adds nothing. */
export function getMeasurement({ title, summary }: Texts): string | null {
  if (repeats(summary, title)) {
    return null
  }
  const [, subject, state] = /^(.+?) is (.+)$/.exec(summary) ?? []
  if (subject === undefined || state === undefined || !repeats(subject, title)) {
    return summary
  }
  return /^\d/.test(state) ? `Last measured: ${state}` : capitalize(state)
}
