namespace Jarvis.Monitoring.Problems;

/// <summary>Registers the services for user-written runbooks.</summary>
internal static class CustomRunbooksSetup
{
    public static IServiceCollection AddCustomRunbooks(this IServiceCollection services) =>
        services
            .AddSingleton<CustomRunbookStore>()
            .AddSingleton<CustomRunbookRegistry>()
            .AddSingleton<CustomRunbookService>()
            .AddSingleton<RunbookPreviewService>()
            .AddSingleton<RunbookDraftService>();
}
