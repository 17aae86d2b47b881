/** The table row that contains the focus, if there is one. */
export const getFocusedRow = (): HTMLTableRowElement | null =>
  document.activeElement?.closest('tbody tr') ?? null

/** Moves the focus to the first link of the next or previous row. Rows without a link are skipped. */
export function focusAdjacentRow(direction: 'nextElementSibling' | 'previousElementSibling'): void {
  for (let row = getFocusedRow()?.[direction]; row; row = row[direction]) {
    const link = row.querySelector<HTMLElement>('a[href]')
    if (link) {
      link.focus()
      return
    }
  }
}

export function openRowMenu(): void {
  getFocusedRow()?.querySelector<HTMLElement>('[aria-haspopup="menu"]')?.click()
}
