using Jarvis.Platform.Core;
using Jarvis.Platform.Search;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Integrations.Hosts;

/// <summary>Registers SSH commands and file access.</summary>
internal static class SshSetup
{
    public static IHostApplicationBuilder AddSsh(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton(s => new SshHostResolver(
            s.GetRequiredService<IConfiguration>().GetSection(SshHostOptions.Section[..^2]).Get<List<SshHostOptions>>()
                ?? [],
            s.GetRequiredService<SimulatedHosts>(),
            s.GetRequiredService<SshAccessStore>(),
            s.GetRequiredService<INodeDirectory>()
        ));
        builder
            .Services.AddOptions<FilesOptions>()
            .BindConfiguration(FilesOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddSingleton(s =>
        {
            var files = s.GetRequiredService<IOptions<FilesOptions>>().Value;
            return files is { Roots: [], Closed: [] } ? PathPolicy.Usual : new PathPolicy(files.Roots, files.Closed);
        });
        builder
            .Services.AddDocuments(HostKeyStore.Kind)
            .AddClusterData<HostKeyStore>()
            .AddSingleton<SshAccessStore>()
            .AddSingleton<IIntegrationStatus, SshIntegrationStatus>()
            .AddSingleton<INodeDirectory, ClusterNodeDirectory>()
            .AddSingleton<SimulatedHosts>()
            .AddClusterData<SshAccessService>()
            .AddSingleton<SshClientFactory>()
            .AddSingleton<SshCommandRunner>()
            .AddSingleton<DetachedCommandRunner>()
            .AddSingleton<RemoteFileReader>()
            .AddSingleton<FileTransferService>()
            .AddSingleton<UploadBroker>()
            .AddSingleton<SshHostService>()
            .AddSingleton<SensorService>()
            .AddSingleton<IGaugeSource, SensorGaugeSource>()
            .AddWorker<TemperaturePoller>();
        builder.Services.AddWorker<SshConnectionPool>();
        return builder;
    }

    public static void MapSsh(this WebApplication app)
    {
        app.MapSshApi();
        app.MapUploadsApi();
        app.MapSensorsApi();
    }
}
