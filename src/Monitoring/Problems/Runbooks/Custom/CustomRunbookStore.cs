using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Monitoring.Problems;

internal sealed record StoredRunbook(string Name, string Yaml, string UpdatedBy, DateTimeOffset UpdatedAt);

/// <summary>Stores the custom runbooks. Every method throws <see cref="DbException"/> if the database fails.</summary>
internal sealed class CustomRunbookStore(AppDb db)
{
    public Task<List<StoredRunbook>> ListAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                context
                    .Set<CustomRunbookEntity>()
                    .OrderBy(e => e.Name)
                    .Select(e => new StoredRunbook(e.Name, e.Yaml, e.UpdatedBy, e.UpdatedAt))
                    .ToList(),
            cancellationToken
        );

    public Task SaveAsync(StoredRunbook runbook, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context.Upsert(
                    new CustomRunbookEntity
                    {
                        Name = runbook.Name,
                        Yaml = runbook.Yaml,
                        UpdatedBy = runbook.UpdatedBy,
                        UpdatedAt = runbook.UpdatedAt,
                    }
                ),
            cancellationToken
        );

    public Task DeleteAsync(string name, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<CustomRunbookEntity>().Where(e => e.Name == name).ExecuteDelete(),
            cancellationToken
        );
}
