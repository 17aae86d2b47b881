import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Panel } from '../../components/layout/Panel.tsx'
import './updates.css'

interface Props {
  readonly title: string
  /** Shows the children from the start. */
  readonly eager: boolean
  readonly children: ReactNode
}

/** Shows a node's panel once it is near the viewport, because each panel queries its node and containers. */
export function DeferredUpdatesPanel({ title, eager, children }: Props) {
  const placeholder = useRef<HTMLParagraphElement>(null)
  const [reached, setReached] = useState(eager)
  useEffect(() => {
    if (reached || !placeholder.current) {
      return
    }
    const observer = new IntersectionObserver(
      (entries) => setReached((current) => current || entries.some((entry) => entry.isIntersecting)),
      { rootMargin: '200px' },
    )
    observer.observe(placeholder.current)
    return () => observer.disconnect()
  }, [reached])
  if (reached) {
    return children
  }
  return (
    <Panel title={title}>
      <p ref={placeholder} className="dim updates-placeholder">
        Not checked yet
      </p>
    </Panel>
  )
}
