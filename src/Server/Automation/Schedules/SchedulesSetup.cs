using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Automation.Schedules;

/// <summary>Registers the scheduler.</summary>
internal static class SchedulesSetup
{
    public static IHostApplicationBuilder AddSchedules(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<GuestSnapshotLock>()
            .AddSingleton<ScheduleStore>()
            .AddSingleton<IClusterTable>(services => services.GetRequiredService<ScheduleStore>())
            .AddSingleton<ScheduleService>()
            .AddSingleton<ScheduleRunner>()
            .AddHostedService<ScheduleWorker>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, SchedulesJson.Default)
        );
        return builder;
    }
}
