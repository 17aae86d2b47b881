import { explainDenialCode } from './denialMessages.ts'
import type { Refusal } from '../../hooks/answers.ts'
import { ErrorMessage } from '../../components/ErrorMessage.tsx'

/** Why it was not done: what that means first, then the server's own words. */
export function ActionError({ refusal }: { refusal: Refusal | null }) {
  if (!refusal) {
    return null
  }
  const meaning = explainDenialCode(refusal.code)
  return (
    <div className="why-not">
      <ErrorMessage error={meaning === null ? refusal : { words: meaning, cure: [] }} />
      {meaning !== null && (
        <p className="why-said">
          The server says: {refusal.words} <span className="mono">{refusal.code}</span>
        </p>
      )}
    </div>
  )
}
