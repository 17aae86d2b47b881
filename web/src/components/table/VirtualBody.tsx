import { useWindowVirtualizer } from '@tanstack/react-virtual'
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'

const ROW_HEIGHT = 30

interface Props {
  readonly count: number
  readonly columnCount: number
  readonly renderRow: (index: number, measure: (element: HTMLTableRowElement | null) => void) => ReactNode
}

/** A table body that renders only the rows near the window's viewport. */
export function VirtualBody({ count, columnCount, renderRow }: Props) {
  const body = useRef<HTMLTableSectionElement>(null)
  const [scrollMargin, setScrollMargin] = useState(0)
  // Content above the table can change its height at any time.
  useLayoutEffect(() => {
    const update = () =>
      setScrollMargin(Math.round((body.current?.getBoundingClientRect().top ?? 0) + scrollY))
    update()
    const observer = new ResizeObserver(update)
    observer.observe(document.body)
    return () => observer.disconnect()
  }, [])
  const virtualizer = useWindowVirtualizer<HTMLTableRowElement>({
    count,
    estimateSize: () => ROW_HEIGHT,
    // A row that is not displayed has no height, which would make every row fit the viewport.
    measureElement: (row, entry) => entry?.borderBoxSize[0]?.blockSize || row.offsetHeight || ROW_HEIGHT,
    overscan: 8,
    scrollMargin,
    useFlushSync: false,
  })
  const items = virtualizer.getVirtualItems()
  const start = (items[0]?.start ?? scrollMargin) - scrollMargin
  const end = (items.at(-1)?.end ?? scrollMargin) - scrollMargin
  return (
    <tbody ref={body}>
      <Spacer height={start} columnCount={columnCount} />
      {items.map((item) => renderRow(item.index, virtualizer.measureElement))}
      <Spacer height={virtualizer.getTotalSize() - end} columnCount={columnCount} />
    </tbody>
  )
}

function Spacer({ height, columnCount }: { readonly height: number; readonly columnCount: number }) {
  if (height <= 0) {
    return null
  }
  return (
    // biome-ignore lint/a11y/noAriaHiddenOnFocusable: the row is empty and cannot take the focus
    <tr className="data-table-spacer" aria-hidden="true">
      <td colSpan={columnCount} style={{ height }} />
    </tr>
  )
}
