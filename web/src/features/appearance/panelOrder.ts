import { type PanelColumns, type PanelSlot, PANEL_SLOTS, useLayoutStore } from './layoutStore.ts'

/** What arranging has to know of a panel; those of the centre stay there, because a column is too narrow for them. */
export interface PanelPlacement {
  readonly id: string
  readonly slot: PanelSlot
}

const empty = (): Record<PanelSlot, string[]> => ({ left: [], centre: [], right: [] })

/** Every panel once: where it was put, else at the foot of where it was made to be. */
export function arrangePanels(panels: readonly PanelPlacement[], columns: PanelColumns): PanelColumns {
  const found = empty()
  const left = new Map(panels.map((panel) => [panel.id, panel]))
  for (const slot of PANEL_SLOTS) {
    for (const id of columns[slot]) {
      const panel = left.get(id)
      if (!panel || (panel.slot === 'centre') !== (slot === 'centre')) {
        continue
      }
      found[slot].push(id)
      left.delete(id)
    }
  }
  for (const panel of left.values()) {
    found[panel.slot].push(panel.id)
  }
  return found
}

/** Puts a panel before another, or at the foot of the column without one. */
export function movePanel(panels: readonly PanelPlacement[], id: string, slot: PanelSlot, before: string | null): void {
  useLayoutStore.setState(({ columns }) => {
    const now = arrangePanels(panels, columns)
    const next = empty()
    for (const each of PANEL_SLOTS) {
      next[each] = now[each].filter((other) => other !== id)
    }
    const at = before === null ? -1 : next[slot].indexOf(before)
    next[slot].splice(at < 0 ? next[slot].length : at, 0, id)
    return { columns: arrangePanels(panels, next) }
  })
}

/** One place up or down in its own column. */
export function shiftPanel(panels: readonly PanelPlacement[], id: string, by: -1 | 1): void {
  const columns = arrangePanels(panels, useLayoutStore.getState().columns)
  const slot = PANEL_SLOTS.find((each) => columns[each].includes(id))
  if (!slot) {
    return
  }
  const at = columns[slot].indexOf(id)
  const before = by < 0 ? columns[slot][at - 1] : columns[slot][at + 2]
  if (by < 0 && before === undefined) {
    return
  }
  movePanel(panels, id, slot, before ?? null)
}
