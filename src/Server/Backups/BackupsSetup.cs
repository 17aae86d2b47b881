using Jarvis.Server.Backups.Coverage;
using Jarvis.Server.Backups.Jobs;

namespace Jarvis.Server.Backups;

internal static class BackupsSetup
{
    public static IHostApplicationBuilder AddBackups(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<BackupCoverageService>();
        builder.Services.AddSingleton<BackupConfigReader>();
        builder.Services.AddSingleton<CoverageSourceReader>();
        builder.Services.AddSingleton<SharedNamespaceDetector>();
        builder.Services.AddSingleton<BackupJobService>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, BackupsJson.Default)
        );
        return builder;
    }
}
