import { useEffect, useRef } from 'react'
import { CommandSnippet } from './CommandSnippet.tsx'
import { StatusIcon } from './StatusIcon.tsx'

interface Props {
  readonly error: { readonly words: string; readonly cure: readonly string[] } | null
}

/** Why what was asked for did not happen, in the server's words. */
export function ErrorMessage({ error: refusal }: Props) {
  const element = useRef<HTMLDivElement>(null)
  const words = refusal?.words
  useEffect(() => {
    // In a long dialog, the error appears below the visible part.
    if (words && element.current?.closest('dialog, [role=dialog]')) {
      element.current.scrollIntoView({ block: 'nearest' })
    }
  }, [words])
  if (!refusal) {
    return null
  }
  return (
    <div ref={element} className="refused" role="alert">
      <p>
        <StatusIcon shape="cross" tone="bad" /> {refusal.words}
      </p>
      <CommandSnippet lines={refusal.cure} />
    </div>
  )
}
