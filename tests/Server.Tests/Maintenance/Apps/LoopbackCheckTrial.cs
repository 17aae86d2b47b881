using System.Net;
using Jarvis.Maintenance.Apps;
using Jarvis.Monitoring.Problems;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>Gives simulated guests suggestions: a trial of any address but loopback passes without a request.</summary>
internal sealed class LoopbackCheckTrial(ServiceProber prober, ISimulatedServices simulated) : ICheckTrial
{
    public async Task<bool> PassesAsync(
        CurrentApp app,
        ServiceCheckSettings settings,
        CancellationToken cancellationToken
    ) =>
        !IPAddress.IsLoopback(app.Address!.Host)
        || await new CheckTrial(prober, simulated).PassesAsync(app, settings, cancellationToken);
}
