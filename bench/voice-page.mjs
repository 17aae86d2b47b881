// Measures in Chromium how soon speech that arrives can be heard, and prints one line of JSON.
import { launch, signIn, url } from './browser.mjs'

const times = 20

const browser = await launch()
try {
  const page = await browser.newPage()
  await page.addInitScript(() => {
    window.waits = []
    window.arrived = null
    const Socket = window.WebSocket
    window.WebSocket = class extends Socket {
      constructor(...how) {
        super(...how)
        this.addEventListener('message', ({ data }) => {
          // Its name stands in the message.
          if (window.arrived === null && data instanceof ArrayBuffer && new TextDecoder('latin1').decode(data).includes('Speech')) window.arrived = performance.now()
        })
      }
    }
    const start = AudioBufferSourceNode.prototype.start
    AudioBufferSourceNode.prototype.start = function (...when) {
      if (window.arrived > 0) {
        window.waits.push(performance.now() - window.arrived)
        window.arrived = -1
      }
      start.apply(this, when)
    }
  })
  await page.goto(`${url}/settings/voice`)
  await signIn(page)
  const say = page.getByRole('button', { name: 'Say something' })
  for (let i = 1; i <= times; i++) {
    await say.waitFor()
    // The hub takes two requests a second.
    await page.waitForTimeout(600)
    await page.evaluate(() => { window.arrived = null })
    await say.click()
    await page.waitForFunction((count) => window.waits.length === count, i)
    await page.getByRole('button', { name: 'Be quiet' }).click()
  }
  console.log(JSON.stringify({ milliseconds: await page.evaluate(() => window.waits) }))
} finally {
  await browser.close()
}
