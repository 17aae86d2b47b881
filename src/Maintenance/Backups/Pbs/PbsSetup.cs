using Jarvis.Integrations.Notifications;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Backups;

internal static class PbsSetup
{
    public static IHostApplicationBuilder AddPbs(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddConnections(PbsConnectionSettings.Kind)
            .AddSingleton<PbsRegistry>()
            .AddSingleton<IPbsStateSource>(services => services.GetRequiredService<PbsRegistry>())
            .AddSingleton<ISimulatedSource>(services => services.GetRequiredService<PbsRegistry>())
            .AddSingleton<IExpectedStorageStateSource, PbsStorageStateSource>()
            .AddSingleton<PbsConnectionTester>()
            .AddSingleton<PbsEditor>()
            .AddWorker<PbsMonitor>();
        return builder;
    }
}
