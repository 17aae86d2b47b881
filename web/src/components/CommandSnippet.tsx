import { useState } from 'react'

const MAX_UNSCROLLED_LENGTH = 1_000

/** Shell commands with a copy button. */
export function CommandSnippet({ commands }: { readonly commands: readonly string[] }) {
  const [result, setResult] = useState<{ readonly text: string; readonly label: string } | null>(null)
  if (commands.length === 0) {
    return null
  }
  const text = commands.join('\n')
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text)
      setResult({ text, label: 'Copied' })
    } catch {
      setResult({ text, label: 'Cannot copy: select the text instead' })
    }
  }
  return (
    <div className="command-snippet">
      {text.length > MAX_UNSCROLLED_LENGTH ? (
        <textarea className="command-snippet-long" readOnly rows={7} aria-label="Command" value={text} />
      ) : (
        <pre>{text}</pre>
      )}
      <button type="button" className="btn btn-small" onClick={() => void copy()}>
        {result?.text === text ? result.label : 'Copy'}
      </button>
    </div>
  )
}
