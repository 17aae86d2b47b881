using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

internal static class ChangesSetup
{
    public static IHostApplicationBuilder AddChanges(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddGuestData<ConfigVersionStore>()
            .AddClusterTable("DELETE FROM config_versions WHERE cluster = @cluster", "Configuration history");
        builder.Services.AddSingleton<ChangeSourceReader>();
        builder.Services.AddSingleton<ConfigRecorder>();
        builder.Services.AddSingleton<IGuestEditObserver>(services => services.GetRequiredService<ConfigRecorder>());
        builder.Services.AddSingleton<ISettingChangeLog, SettingChangeLog>();
        builder.Services.AddSingleton<RebootRecorder>();
        builder.Services.AddSingleton<ChangeTimeline>();
        builder.Services.AddWorker<ConfigTrackingWorker>();
        return builder;
    }
}
