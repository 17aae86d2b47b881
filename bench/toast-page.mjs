// Opens the dashboard in Chromium and prints "ready" when it is live. Then prints one line of JSON for each rendered
// toast, with the Unix time in milliseconds and the text.
import { launch, signIn, url } from './browser.mjs'

const browser = await launch()
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
page.on('console', (message) => {
  if (message.text().startsWith('{"drawnAt"')) console.log(message.text())
})
await page.addInitScript(() => {
  const reported = new WeakMap()
  // A frame is on the screen once the task after it runs.
  const afterPaint = (callback) => requestAnimationFrame(() => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = callback
    port2.postMessage(null)
  })
  const reportToasts = () => {
    for (const toast of document.querySelectorAll('[data-tray-entry="notice"]:not([hidden])')) {
      const text = toast.textContent
      if (reported.get(toast) === text) continue
      reported.set(toast, text)
      afterPaint(() => console.log(JSON.stringify({ drawnAt: performance.timeOrigin + performance.now(), text })))
    }
  }
  new MutationObserver(reportToasts).observe(document, { subtree: true, childList: true, characterData: true })
})
await page.goto(url)
await signIn(page)
await page.getByText('Live', { exact: true }).first().waitFor({ timeout: 60_000 })
console.log('ready')
