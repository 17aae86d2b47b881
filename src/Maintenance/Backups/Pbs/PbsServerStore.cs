using Jarvis.Platform.Core;
using Microsoft.EntityFrameworkCore;

namespace Jarvis.Maintenance.Backups;

/// <summary>The settings of a connection. The token is separate, so that printing this record reveals no secret.</summary>
internal sealed record PbsConnectionSettings(
    string Key,
    string Name,
    Uri Address,
    string? Fingerprint,
    bool MayBeOffline
);

/// <summary>Stores the connections. Its methods throw <c>DbException</c> while the database is unavailable.</summary>
internal sealed class PbsServerStore(AppDb db, SecretProtector protector)
{
    /// <summary>A token that cannot be decrypted is null.</summary>
    public async Task<List<(PbsConnectionSettings Settings, string? Token)>> ListAsync(
        CancellationToken cancellationToken
    )
    {
        var rows = await db.ReadAsync(context => context.Set<PbsServerEntity>().ToList(), cancellationToken);
        return rows.ConvertAll(row =>
            (new PbsConnectionSettings(row.Key, row.Name, row.Address, row.Fingerprint, row.MayBeOffline), Decrypt(row))
        );
    }

    public Task SaveAsync(PbsConnectionSettings settings, string token, CancellationToken cancellationToken)
    {
        var row = new PbsServerEntity
        {
            Key = settings.Key,
            Name = settings.Name,
            Address = settings.Address,
            Fingerprint = settings.Fingerprint,
            Token = protector.Protect(GetPurpose(settings.Key), token),
            MayBeOffline = settings.MayBeOffline,
        };
        return db.WriteAsync(context => context.Upsert(row), cancellationToken);
    }

    public Task DeleteAsync(string key, CancellationToken cancellationToken) =>
        db.WriteAsync(
            context => context.Set<PbsServerEntity>().Where(e => e.Key == key).ExecuteDelete(),
            cancellationToken
        );

    private static string GetPurpose(string key) => $"pbs/{key}";

    private string? Decrypt(PbsServerEntity row)
    {
        try
        {
            return protector.Unprotect(GetPurpose(row.Key), row.Token);
        }
        catch (SecretUnavailableException)
        {
            return null;
        }
    }
}
