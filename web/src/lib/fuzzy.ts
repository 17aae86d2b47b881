const PREFIX_SCORE = 100
const WORD_START_SCORE = 60
const SUBSTRING_SCORE = 30
const SUBSEQUENCE_SCORE = 8

const isWordStart = (text: string, index: number) => index === 0 || !/[a-z0-9]/.test(text[index - 1] ?? '')

/** Scores letters that occur in order with gaps between them. Smaller gaps score higher. */
function scoreSubsequence(word: string, text: string): number | null {
  let index = -1
  let first = -1
  for (const letter of word) {
    index = text.indexOf(letter, index + 1)
    if (index < 0) {
      return null
    }
    if (first < 0) {
      first = index
    }
  }
  const spread = index - first + 1
  return spread > word.length * 3 ? null : (SUBSEQUENCE_SCORE * word.length) / spread
}

function scoreWord(word: string, title: string, keywords: string): number | null {
  const index = title.indexOf(word)
  if (index === 0) {
    return PREFIX_SCORE + (word.length === title.length ? PREFIX_SCORE : 0)
  }
  if (index > 0) {
    return isWordStart(title, index) ? WORD_START_SCORE : SUBSTRING_SCORE
  }
  const keywordIndex = keywords.indexOf(word)
  if (keywordIndex >= 0) {
    return (isWordStart(keywords, keywordIndex) ? WORD_START_SCORE : SUBSTRING_SCORE) / 2
  }
  return word.length < 2 ? null : scoreSubsequence(word, title)
}

/** Scores a match, or returns null unless every word matches. All arguments must be in lower case. */
function fuzzyScore(words: readonly string[], title: string, keywords: string): number | null {
  let sum = 0
  for (const word of words) {
    const score = scoreWord(word, title, keywords)
    if (score === null) {
      return null
    }
    sum += score
  }
  // A shorter title breaks a tie.
  return sum - title.length / 100
}

export const tokenizeQuery = (query: string): readonly string[] =>
  query.toLowerCase().split(/\s+/).filter(Boolean)

/** Returns the `limit` best matches. Equal matches keep their order. */
export function fuzzySearch<T>(
  items: readonly T[],
  query: string,
  limit: number,
  getTexts: (item: T) => readonly [title: string, keywords: string],
): readonly T[] {
  const words = tokenizeQuery(query)
  if (words.length === 0) {
    return items.slice(0, limit)
  }
  const matches: { readonly item: T; readonly rank: number }[] = []
  for (const item of items) {
    const [title, keywords] = getTexts(item)
    const rank = fuzzyScore(words, title, keywords)
    if (rank !== null) {
      matches.push({ item, rank })
    }
  }
  return matches
    .sort((a, b) => b.rank - a.rank)
    .slice(0, limit)
    .map(({ item }) => item)
}
