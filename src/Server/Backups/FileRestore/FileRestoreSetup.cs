namespace Jarvis.Server.Backups.FileRestore;

internal static class FileRestoreSetup
{
    public static IHostApplicationBuilder AddFileRestore(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<FileRestoreService>();
        builder.Services.ConfigureHttpJsonOptions(o =>
            o.SerializerOptions.TypeInfoResolverChain.Insert(0, FileRestoreJson.Default)
        );
        return builder;
    }
}
