import { useEffect, useId, useRef, useState } from 'react'
import { onResize } from '../../lib/browser/canvas.ts'

/** A long error message, clamped to two lines until the user expands it. */
export function ExpandableError({ text }: { readonly text: string }) {
  const id = useId()
  const textElement = useRef<HTMLSpanElement>(null)
  const [expanded, setExpanded] = useState(false)
  const [overflows, setOverflows] = useState(false)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new text must be measured again
  useEffect(() => {
    const element = textElement.current
    if (!element || expanded) {
      return
    }
    return onResize(element, () => setOverflows(element.scrollHeight > element.clientHeight + 1))
  }, [text, expanded])
  return (
    <span className="expandable-error">
      <span ref={textElement} id={id} className="expandable-error-text" data-expanded={expanded}>
        {text}
      </span>
      {(overflows || expanded) && (
        <button
          type="button"
          className="link"
          aria-expanded={expanded}
          aria-controls={id}
          onClick={() => setExpanded(!expanded)}
        >
          {expanded ? 'Show less' : 'Show more'}
        </button>
      )}
    </span>
  )
}
