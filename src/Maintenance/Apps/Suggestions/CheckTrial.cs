using Jarvis.Monitoring.Problems;

namespace Jarvis.Maintenance.Apps;

/// <summary>Runs a check once before it is suggested.</summary>
internal interface ICheckTrial
{
    Task<bool> PassesAsync(CurrentApp app, ServiceCheckSettings settings, CancellationToken cancellationToken);
}

internal sealed class CheckTrial(ServiceProber prober, ISimulatedServices simulated) : ICheckTrial
{
    private const int TimeoutSeconds = 3;

    public async Task<bool> PassesAsync(
        CurrentApp app,
        ServiceCheckSettings settings,
        CancellationToken cancellationToken
    )
    {
        if (app.IsSimulated)
        {
            return simulated.AreUp(app.Cluster.Key, app.Guest.Vmid) is true;
        }

        var quick = settings with { TimeoutSeconds = TimeoutSeconds };
        var result = await prober.RunAsync(app.Cluster, app.Guest, quick, cancellationToken);
        return result.Status is ServiceCheckStatus.Passing;
    }
}
