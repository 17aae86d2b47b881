using Jarvis.Safety;
using Jarvis.Server.Persistence;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Ssh;

/// <summary>Commands on the hosts, where an administrator has set that up.</summary>
internal static class SshSetup
{
    public static IHostApplicationBuilder AddSsh(this IHostApplicationBuilder builder)
    {
        builder.AddSchema("ssh", HostKeys.Tables);
        builder.Services.AddSingleton(s => new SshHosts(
            s.GetRequiredService<IConfiguration>().GetSection(SshHostOptions.Section[..^2]).Get<List<SshHostOptions>>()
                ?? [],
            s.GetRequiredService<SimulatedHosts>()
        ));
        builder
            .Services.AddOptions<FilesOptions>()
            .BindConfiguration(FilesOptions.Section)
            .ValidateDataAnnotations()
            .ValidateOnStart();
        builder.Services.AddSingleton(s =>
        {
            var files = s.GetRequiredService<IOptions<FilesOptions>>().Value;
            return new PathPolicy(files.Roots, files.Closed);
        });
        builder
            .Services.AddSingleton<HostKeys>()
            .AddSingleton<SshClients>()
            .AddSingleton<SshCommands>()
            .AddSingleton<LastingCommands>()
            .AddSingleton<RemoteFiles>()
            .AddSingleton<FileTransfers>()
            .AddSingleton<Uploads>()
            .AddSingleton<SshContacts>();
        builder.Services.AddSingleton<SshPool>().AddHostedService(s => s.GetRequiredService<SshPool>());
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, SshJson.Default)
        );
        return builder;
    }

    public static void MapSsh(this WebApplication app)
    {
        app.MapSshApi();
        app.MapUploadsApi();
    }
}
