import { useState } from 'react'
import './search-input.css'

interface Props {
  readonly label: string
  readonly placeholder: string
  readonly value: string
  readonly onChange: (value: string) => void
}

const MAX_LENGTH = 200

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
      onBlur={() => setDraft(null)}
    />
  )
}
