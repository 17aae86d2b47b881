using System.Data.Common;
using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Integrations.Home;

/// <summary>
/// Stores arrivals and departures. Every method throws <see cref="DbException"/> if the database is unavailable.
/// </summary>
internal sealed class PresenceStore(AppDb db)
{
    private const int MaxRows = 1_000;

    /// <summary>Returns each person's latest status.</summary>
    public Task<Dictionary<string, PresenceStatus>> GetLatestAsync(CancellationToken cancellationToken) =>
        db.ReadAsync(
            context =>
                ReadLatest(context)
                    .ToDictionary(
                        row => row.Person,
                        row => new PresenceStatus(row.IsHome, row.At, row.IsTransition),
                        StringComparer.Ordinal
                    ),
            cancellationToken
        );

    public Task AddAsync(string person, PresenceStatus status, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
                context.Insert(
                    new PresenceEntity
                    {
                        Person = person,
                        IsHome = status.IsHome,
                        IsTransition = status.IsTransition,
                        At = status.Since,
                    }
                ),
            cancellationToken
        );

    /// <summary>Returns the history, newest first.</summary>
    public Task<IReadOnlyList<PresenceRow>> ReadAsync(
        string? person,
        DateTimeOffset from,
        CancellationToken cancellationToken
    ) =>
        db.ReadAsync<IReadOnlyList<PresenceRow>>(
            context =>
                context
                    .Set<PresenceEntity>()
                    .Where(e => e.At >= from && (person == null || e.Person == person))
                    .OrderByDescending(e => e.At)
                    .ThenByDescending(e => e.Id)
                    .Take(MaxRows)
                    .Select(e => new PresenceRow(e.Person, e.IsHome, e.At))
                    .ToList(),
            cancellationToken
        );

    /// <summary>Deletes older rows, except the latest row of each current resident.</summary>
    public Task PruneAsync(DateTimeOffset before, IReadOnlyList<string> people, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context =>
            {
                var keptIds = ReadLatest(context)
                    .Where(row => people.Contains(row.Person))
                    .Select(row => row.Id)
                    .ToList();
                context.Set<PresenceEntity>().Where(e => e.At < before && !keptIds.Contains(e.Id)).ExecuteDelete();
            },
            cancellationToken
        );

    public Task ClearAsync(CancellationToken cancellationToken) =>
        db.WriteAsync(context => context.Set<PresenceEntity>().ExecuteDelete(), cancellationToken);

    private static List<PresenceEntity> ReadLatest(AppDbContext context) =>
        [
            .. context
                .Set<PresenceEntity>()
                .GroupBy(e => e.Person)
                .Select(rows => rows.OrderByDescending(e => e.At).ThenByDescending(e => e.Id).First()),
        ];
}
