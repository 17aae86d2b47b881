namespace Jarvis.Maintenance.Backups;

internal static class FileRestoreSetup
{
    public static IHostApplicationBuilder AddFileRestore(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<FileRestoreService>();
        return builder;
    }
}
