namespace Jarvis.Server.Automation.DiskSpace;

/// <summary>Registers the services that measure, grow and trim the file systems of guests.</summary>
internal static class DiskSpaceSetup
{
    public static void AddDiskSpace(this IHostApplicationBuilder builder) =>
        builder.Services.AddSingleton<GuestSpaceReader>().AddSingleton<FileSystemGrower>().AddSingleton<GuestTrimmer>();
}
