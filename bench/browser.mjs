// Launches Chromium and signs in, for the benchmark scripts.
import { createRequire } from 'node:module'
import { resolve } from 'node:path'

const { chromium } = createRequire(resolve(import.meta.dirname, '../web/package.json'))('@playwright/test')

export const { JARVIS_URL: url, JARVIS_USER: user, JARVIS_PASSWORD: password } = process.env

export const launch = () =>
  chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium',
    args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-first-run', '--disable-sync', '--disable-component-update'],
  })

export async function signIn(page) {
  await page.getByLabel('User').fill(user)
  await page.getByLabel('Password').fill(password)
  await page.getByRole('button', { name: 'Sign in' }).click()
}
