import { type ReactNode, useState } from 'react'

interface Props {
  readonly title: string
  readonly defaultOpen?: boolean
  readonly children: ReactNode
}

/** A section that renders its content, and so loads its data, only while it is open. */
export function CollapsedSection({ title, defaultOpen = false, children }: Props) {
  const [isOpen, setOpen] = useState(defaultOpen)
  return (
    <details
      className="collapsed-section"
      open={isOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>{title}</summary>
      {isOpen && <section aria-label={title}>{children}</section>}
    </details>
  )
}
