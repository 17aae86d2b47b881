using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>Deletes expired memories and computes missing embeddings every hour.</summary>
internal sealed class MemoryMaintenanceWorker(MemoryStore memoryStore, MemorySearch search, WorkerSupervisor supervisor)
    : PeriodicWorker(supervisor, "memory cleanup")
{
    protected override TimeSpan Period => TimeSpan.FromHours(1);

    protected override async Task TickAsync(CancellationToken cancellationToken)
    {
        await memoryStore.ExpireAsync(cancellationToken);
        await search.UpdateEmbeddingsAsync(cancellationToken);
    }
}
