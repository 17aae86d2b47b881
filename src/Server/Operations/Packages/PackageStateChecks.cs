using Jarvis.Safety;
using Jarvis.Server.Hosts.Tools;

namespace Jarvis.Server.Operations.Packages;

/// <summary>
/// Checks on an upgrade whose end Jarvis did not see. apt's simulation lists no upgrades once all packages are unpacked,
/// although a reboot is not safe until they are configured.
/// </summary>
internal static class PackageStateChecks
{
    private const string StateScript = """
        if pgrep -x 'apt-get|dpkg' > /dev/null; then echo state=busy
        elif audit=$(dpkg --audit) && [ -z "$audit" ]; then echo state=settled; fi
        """;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan BusyTimeout = TimeSpan.FromHours(2);

    /// <exception cref="WrongStateException">apt is still running, or has left packages half installed.</exception>
    public static async Task WaitUntilSettledAsync(
        NodeShellService shellService,
        AptHost host,
        ToolRun run,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var startedAt = time.GetTimestamp();
        var command = host.CreateCommand(false, "sh", "-c", StateScript);
        while (true)
        {
            var output = (await shellService.RunCheckedAsync(host.Shell, command, cancellationToken)).Output;
            if (output.Contains("state=settled", StringComparison.Ordinal))
            {
                return;
            }

            if (!output.Contains("state=busy", StringComparison.Ordinal))
            {
                throw new WrongStateException(
                    $"{host.DisplayName} has half-installed packages. Run \"dpkg --configure -a\" on it."
                );
            }

            if (time.GetElapsedTime(startedAt) > BusyTimeout)
            {
                throw new WrongStateException(
                    $"apt is still running on {host.DisplayName} after {BusyTimeout.TotalHours:0} hours."
                );
            }

            run.Progress($"Waiting for the earlier upgrade on {host.DisplayName} to finish.");
            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }
}
