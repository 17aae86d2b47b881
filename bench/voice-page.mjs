// Measures in Chromium the time from the arrival of speech to its playback, and prints one line of JSON.
import { launch, signIn, url } from './browser.mjs'

const repetitions = 20

const browser = await launch()
try {
  const page = await browser.newPage()
  await page.addInitScript(() => {
    window.waits = []
    window.arrived = null
    const Socket = window.WebSocket
    window.WebSocket = class extends Socket {
      constructor(...args) {
        super(...args)
        this.addEventListener('message', ({ data }) => {
          // The message contains the name of the hub method.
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
  const testVoice = page.getByRole('button', { name: 'Test voice' })
  for (let i = 1; i <= repetitions; i++) {
    await testVoice.waitFor()
    // The hub accepts two requests a second.
    await page.waitForTimeout(600)
    await page.evaluate(() => { window.arrived = null })
    await testVoice.click()
    await page.waitForFunction((count) => window.waits.length === count, i)
    await page.getByRole('main').getByRole('button', { name: 'Stop speaking' }).click()
  }
  console.log(JSON.stringify({ milliseconds: await page.evaluate(() => window.waits) }))
} finally {
  await browser.close()
}
