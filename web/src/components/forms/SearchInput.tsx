import { type KeyboardEvent, useState } from 'react'
import './search-input.css'

interface Props {
  readonly label: string
  readonly placeholder: string
  readonly value: string
  readonly onChange: (value: string) => void
}

const MAX_LENGTH = 200

/** Down moves from the search box to the first result. */
function focusFirstResult(event: KeyboardEvent<HTMLInputElement>): void {
  const link = event.currentTarget.closest('main')?.querySelector<HTMLElement>('tbody a[href]')
  if (event.key === 'ArrowDown' && link) {
    event.preventDefault()
    // The shortcut for the next row must not act on the same key press.
    event.stopPropagation()
    link.focus()
  }
}

/** A search box for a value that is stored in the URL. */
export function SearchInput({ label, placeholder, value, onChange }: Props) {
  // The URL updates asynchronously, which would move the caret and drop keystrokes.
  const [draft, setDraft] = useState<string | null>(null)
  return (
    <input
      className="field search-input"
      type="search"
      aria-label={label}
      placeholder={placeholder}
      maxLength={MAX_LENGTH}
      value={draft ?? value}
      onChange={({ target }) => {
        setDraft(target.value)
        onChange(target.value)
      }}
      onKeyDown={focusFirstResult}
      onBlur={() => setDraft(null)}
    />
  )
}
