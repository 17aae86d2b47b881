using Jarvis.Server.Monitoring.Detection;
using Jarvis.Server.Notifications.Routing;
using Jarvis.Server.Platform.Workers;

namespace Jarvis.Server.Backups.Pbs;

internal static class PbsSetup
{
    public static IHostApplicationBuilder AddPbs(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<PbsServerStore>()
            .AddSingleton<PbsRegistry>()
            .AddSingleton<IPbsStateSource>(services => services.GetRequiredService<PbsRegistry>())
            .AddSingleton<ISimulatedSource>(services => services.GetRequiredService<PbsRegistry>())
            .AddSingleton<IExpectedStorageStateSource, PbsStorageStateSource>()
            .AddSingleton<PbsConnectionTester>()
            .AddSingleton<PbsConnectionService>()
            .AddWorker<PbsMonitor>();
        return builder;
    }
}
