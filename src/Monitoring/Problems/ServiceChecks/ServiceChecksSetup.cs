using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

internal static class ServiceChecksSetup
{
    public static void AddServiceChecks(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<ServiceCheckHistoryStore>()
            .AddSingleton<ServiceCheckReader>()
            .AddSingleton<ServiceProber>()
            .AddSingleton<IGuestProbeShell, GuestProbeShell>()
            .AddSingleton<ISimulatedServices, SimulatedServices>()
            .AddSingleton<ServiceCheckAlerter>()
            .AddSingleton<ServiceCheckRunner>()
            .AddSingleton<IGuestServiceChecks>(s => s.GetRequiredService<ServiceCheckRunner>())
            // For tools: the runner needs the safety gate, which needs the tools.
            .AddSingleton(s => new Lazy<IGuestServiceChecks>(s.GetRequiredService<IGuestServiceChecks>))
            .AddWorker<ServiceCheckWorker>();
    }
}
