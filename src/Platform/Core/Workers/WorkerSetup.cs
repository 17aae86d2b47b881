using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Jarvis.Platform.Core;

internal static class WorkerSetup
{
    /// <summary>Registers a worker as a singleton, and starts it with the server.</summary>
    public static IServiceCollection AddWorker<TWorker>(this IServiceCollection services)
        where TWorker : Worker
    {
        services.TryAddSingleton<WorkerSupervisor>();
        services.TryAddSingleton<TWorker>();
        return services.AddHostedService(provider => provider.GetRequiredService<TWorker>());
    }
}
