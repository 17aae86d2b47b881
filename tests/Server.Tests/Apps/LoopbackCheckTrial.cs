using System.Net;
using Jarvis.Server.Apps;
using Jarvis.Server.Apps.Suggestions;
using Jarvis.Server.Monitoring.ServiceChecks;
using Jarvis.Server.Monitoring.ServiceChecks.Probes;

namespace Jarvis.Server.Tests.Apps;

/// <summary>Simulated guests have LAN addresses, which a test must not contact. Their trials pass without a request.</summary>
internal sealed class LoopbackCheckTrial(ServiceProber prober) : ICheckTrial
{
    public async Task<bool> PassesAsync(
        CurrentApp app,
        ServiceCheckSettings settings,
        CancellationToken cancellationToken
    ) =>
        !IPAddress.IsLoopback(app.Address!.Host)
        || await new CheckTrial(prober).PassesAsync(app, settings, cancellationToken);
}
