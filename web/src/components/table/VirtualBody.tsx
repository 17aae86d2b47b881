import { useWindowVirtualizer } from '@tanstack/react-virtual'
import { type ReactNode, useDeferredValue, useLayoutEffect, useRef, useState } from 'react'

const ROW_HEIGHT = 30

export type MeasureRow = (element: HTMLTableRowElement | null) => void

interface Props {
  readonly count: number
  readonly columnCount: number
  readonly renderRow: (index: number, measure: MeasureRow) => ReactNode
}

/** A table body that renders only the rows near the window's viewport. */
export function VirtualBody({ count, columnCount, renderRow }: Props) {
  const body = useRef<HTMLTableSectionElement>(null)
  const [scrollMargin, setScrollMargin] = useState(0)
  // Content above the table can change its height at any time.
  useLayoutEffect(() => {
    const observer = new ResizeObserver(() =>
      setScrollMargin(Math.round((body.current?.getBoundingClientRect().top ?? 0) + scrollY)),
    )
    observer.observe(document.body)
    return () => observer.disconnect()
  }, [])
  const virtualizer = useWindowVirtualizer<HTMLTableRowElement>({
    count,
    estimateSize: () => ROW_HEIGHT,
    // Only the resize observer measures, because reading a height here would force a layout.
    // A row that is not displayed has no height, which would make every row fit the viewport.
    measureElement: (row, entry, { measurementsCache }) =>
      entry?.borderBoxSize[0]?.blockSize || measurementsCache[Number(row.dataset.index)]?.size || ROW_HEIGHT,
    initialRect: { width: innerWidth, height: innerHeight },
    overscan: 5,
    scrollMargin,
    useFlushSync: false,
  })
  // The first rows render in the background, so that opening a page does not block input.
  const showRows = useDeferredValue(true, false)
  const items = showRows ? virtualizer.getVirtualItems() : []
  const start = (items[0]?.start ?? scrollMargin) - scrollMargin
  const end = (items.at(-1)?.end ?? scrollMargin) - scrollMargin
  return (
    <tbody ref={body}>
      <Spacer height={start} columnCount={columnCount} />
      {items.map(({ index }) => renderRow(index, virtualizer.measureElement))}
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
