using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Power;

internal static class PowerSetup
{
    public static IHostApplicationBuilder AddPower(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddDocuments(PowerSequenceStore.Kind)
            .AddSingleton<PowerSequenceStore>()
            .AddDocuments(PowerSettingsStore.Kind)
            .AddAccountData<PowerSettingsStore>()
            .AddSingleton<PowerSessionServices>()
            .AddSingleton<PowerReporter>()
            .AddSingleton<CephPowerSteps>()
            .AddSingleton<GuestStartSteps>()
            .AddSingleton<NodePowerSteps>()
            .AddSingleton<ShutdownSurveyor>()
            .AddSingleton<ShutdownPlanner>()
            .AddSingleton<ShutdownAbsence>()
            .AddSingleton<ShutdownRunner>()
            .AddSingleton<StartRunner>()
            .AddSingleton<PowerSequenceRunner>()
            .AddSingleton<IRunReconciler, PowerSequenceReconciler>()
            .AddWorker<PowerDowntimePublisher>()
            .AddSingleton<IPowerPlanSource, PowerPlanSource>()
            .AddSingleton<PowerPlanInvoker>()
            .AddSingleton<PowerPlanReadiness>()
            .AddSingleton<PowerService>()
            .AddWorker<PowerPlanWorker>();
        return builder;
    }
}
