using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>Reads the log of a discovered app. The lines are untrusted text, with recognized secrets redacted.</summary>
internal sealed class AppLogReader(GuestShellService shell)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    /// <exception cref="WrongStateException">The app has no service, or its name is not safe.</exception>
    public async Task<string[]> ReadAsync(
        GuestHandle handle,
        GuestApp app,
        int lines,
        CancellationToken cancellationToken
    )
    {
        var result = await shell.RunAsync(handle, AppCommands.ReadLogs(app, lines), Timeout, cancellationToken);
        AppCommands.RequireSuccess(result, $"Cannot read the logs of the app {app.Name} in {handle.Guest.DisplayName}");
        // Before the text is split, because a private key spans several lines.
        var text = SecretRedactor.Default.Redact(PlainText.Stripped(result.Output));
        return [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries).TakeLast(lines)];
    }
}
