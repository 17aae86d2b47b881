/** Downloads text as a file. */
export const saveTextFile = (name: string, text: string, type: string): void =>
  saveFile(name, new Blob([text], { type }))

export function saveFile(name: string, content: Blob): void {
  const href = URL.createObjectURL(content)
  const link = document.createElement('a')
  link.href = href
  link.download = name
  link.click()
  // The browser starts the download during the current task.
  setTimeout(() => URL.revokeObjectURL(href), 0)
}
