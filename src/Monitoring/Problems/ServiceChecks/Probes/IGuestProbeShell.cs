using Jarvis.Integrations.Clusters;

namespace Jarvis.Monitoring.Problems;

/// <summary>Runs the commands of <see cref="GuestProbe"/> inside a guest.</summary>
internal interface IGuestProbeShell
{
    /// <exception cref="ProbeUnavailableException">The command could not run.</exception>
    Task<GuestProbeOutput> RunAsync(
        LiveCluster cluster,
        GuestView guest,
        IReadOnlyList<string> command,
        TimeSpan timeout,
        CancellationToken cancellationToken
    );
}

internal sealed record GuestProbeOutput(int? ExitCode, string Output, string Errors);
