using Jarvis.Platform.Core;

namespace Jarvis.Monitoring.Problems;

/// <summary>Registers the services for user-written runbooks.</summary>
internal static class CustomRunbooksSetup
{
    public static IServiceCollection AddCustomRunbooks(this IServiceCollection services) =>
        services
            .AddDocuments(StoredRunbook.Kind)
            .AddSingleton<CustomRunbookRegistry>()
            .AddSingleton<CustomRunbookService>()
            .AddSingleton<RunbookPreviewService>()
            .AddSingleton<RunbookDraftService>();
}
