using System.Diagnostics;

namespace Jarvis.Server.Tests.Installer;

/// <summary>The keyboard and screen of the pseudo-terminal on which sandbox.sh runs install.sh.</summary>
internal sealed class InstallerTerminal(Process process)
{
    private volatile string _screen = "";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async Task<string> ReadToEndAsync()
    {
        var buffer = new char[16384];
        int count;
        while ((count = await process.StandardOutput.ReadAsync(buffer, Cancellation)) > 0)
        {
            _screen += new string(buffer, 0, count).Replace("\r", "", StringComparison.Ordinal);
        }

        return _screen;
    }

    public async Task TypeAsync(string text)
    {
        if (text.Length > 0)
        {
            await process.StandardInput.WriteAsync(text.AsMemory(), Cancellation);
        }
    }

    /// <summary>Returns when the terminal has echoed the key, which it does after it has sent the signal.</summary>
    public async Task PressCtrlCAsync()
    {
        await TypeAsync("\u0003");
        await WaitForAsync("^C");
    }

    public Task WaitForAsync(string text) =>
        Polling.UntilAsync($"'{text}' on the terminal", () => _screen.Contains(text, StringComparison.Ordinal));
}
