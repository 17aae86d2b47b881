using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>Runs commands as root inside a guest. The demo's guests, also its containers, answer in this process.</summary>
internal sealed class GuestShellService(GuestCommandRunner commands, SimulatedHosts simulatedHosts, DemoSimulator demo)
{
    private static readonly string Wrapper = EmbeddedText.Read(typeof(GuestShellService), "app-command.sh");

    /// <summary>The time that a command gets beyond its limit inside the guest, to start and to report.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromSeconds(15);

    public bool IsSimulated(string cluster) => simulatedHosts.IsSimulated(cluster);

    /// <summary>
    /// Runs a program with a full PATH, and kills it at the timeout (exit code 137). The output holds the last 64 KiB of
    /// both streams. No shell interprets the arguments.
    /// </summary>
    public Task<CommandOutput> RunAsync(
        GuestHandle handle,
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var seconds = Math.Ceiling(timeout.TotalSeconds).ToString(CultureInfo.InvariantCulture);
        return RunAsync(
            handle,
            new GuestCommand(["sh", "-c", Wrapper, "sh", seconds, .. command], timeout + Margin),
            cancellationToken
        );
    }

    /// <summary>Waits for the guest agent of a VM that has just started.</summary>
    public Task WaitForAgentAsync(GuestHandle handle, CancellationToken cancellationToken) =>
        commands.WaitForAgentAsync(handle, cancellationToken);

    /// <exception cref="OutcomeUnknownException">The command did not finish.</exception>
    public async Task<CommandOutput> RunAsync(
        GuestHandle handle,
        GuestCommand command,
        CancellationToken cancellationToken
    )
    {
        if (!IsSimulated(handle.Cluster.Key))
        {
            return await commands.RunAsync(handle, command, cancellationToken);
        }

        await handle.LocateForCommandAsync(cancellationToken);
        var (exitCode, output, errors) = demo.RunInGuest(handle.Vmid, command.Arguments, command.Input ?? "")
            ?? throw new OutcomeUnknownException($"{handle.DisplayName} did not answer.");
        return new(handle.Cluster.Key, handle.DisplayName, exitCode, output, errors, 0);
    }
}
