import { CircleAlert } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { EditConflict } from '../../lib/api/editConflict.ts'
import { describeError } from '../../lib/api/errors.ts'
import { CommandSnippet } from '../CommandSnippet.tsx'
import { ConflictActions } from './ConflictActions.tsx'

/** Shows an error and the commands that fix it. Renders nothing without an error. */
export function ErrorMessage({ error }: { readonly error: unknown }) {
  const element = useRef<HTMLDivElement>(null)
  const description = error ? describeError(error) : null
  const message = description?.message
  useEffect(() => {
    // In a long dialog, the error appears below the visible part.
    if (message && element.current?.closest('[role=dialog]')) {
      element.current.scrollIntoView({ block: 'nearest' })
    }
  }, [message])
  if (!description) {
    return null
  }
  return (
    <div ref={element} className="error-message" role="alert">
      <p>
        <CircleAlert size={15} />
        {description.message}
      </p>
      <CommandSnippet commands={description.commands} />
      {error instanceof EditConflict && <ConflictActions conflict={error} />}
    </div>
  )
}
