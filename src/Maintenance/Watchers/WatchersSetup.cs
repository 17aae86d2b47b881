using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Platform.Core;

namespace Jarvis.Maintenance.Watchers;

/// <summary>Registers the main instance's side of the watchers. The watcher itself is in <c>Standby</c>.</summary>
internal static class WatchersSetup
{
    public static void AddWatchers(this IHostApplicationBuilder builder)
    {
        builder
            .Services.AddSingleton<WatcherStore>()
            .AddSingleton<WatcherPresence>()
            .AddSingleton<WatcherTokenVerifier>()
            .AddSingleton<WatcherPairingService>()
            .AddSingleton<WatcherViewFactory>()
            .AddSingleton<WatcherSettingsReader>()
            .AddSingleton<MainStatusReader>()
            .AddSingleton<CheckInService>()
            .AddSingleton<PlannedAbsence>()
            .AddHostedService(services => services.GetRequiredService<PlannedAbsence>())
            .AddWorker<MainLocationWorker>()
            .AddWorker<SilentWatcherMonitor>()
            .AddWorker<FailingWatcherMonitor>();
    }
}

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web, UseStringEnumConverter = true)]
[JsonSerializable(typeof(AuthorityView))]
[JsonSerializable(typeof(WatcherPairRequest))]
[JsonSerializable(typeof(WatcherPairResponse))]
[JsonSerializable(typeof(WatcherCheckIn))]
[JsonSerializable(typeof(WatcherCheckInResponse))]
[JsonSerializable(typeof(List<PairedWatcher>))]
[JsonSerializable(typeof(WatcherSettings))]
internal sealed partial class WatchersJson : JsonSerializerContext;
