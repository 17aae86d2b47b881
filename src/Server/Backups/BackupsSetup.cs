namespace Jarvis.Server.Backups;

internal static class BackupsSetup
{
    public static IHostApplicationBuilder AddBackups(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<BackupCoverageService>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, BackupsJson.Default)
        );
        return builder;
    }
}
