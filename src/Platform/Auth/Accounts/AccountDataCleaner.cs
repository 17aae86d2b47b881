using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Auth;

/// <summary>Runs every <see cref="IAccountData"/> for the name of an account that is deleted, added or changed.</summary>
public sealed class AccountDataCleaner(IServiceProvider services)
{
    // Resolved late, because features that hold such data depend on the accounts.
    private IEnumerable<IAccountData> AccountData => services.GetServices<IAccountData>();

    internal void DeleteRows(SqliteConnection connection, string userName)
    {
        foreach (var data in AccountData)
        {
            data.DeleteRows(connection, userName);
        }
    }

    /// <summary>Returns what was restricted or revoked.</summary>
    internal IReadOnlyList<string> RestrictRows(SqliteConnection connection, AccessChange change) =>
        change.IsNarrowing || change.IsWidening
            ? [.. AccountData.OfType<IDelegatedAccess>().SelectMany(data => data.RestrictRows(connection, change))]
            : [];

    /// <summary>Call it after the transaction of <see cref="RestrictRows"/> is committed.</summary>
    internal async Task OnAccessChangedAsync(AccessChange change)
    {
        foreach (var data in AccountData.OfType<IDelegatedAccess>())
        {
            await data.OnAccessChangedAsync(change);
        }
    }

    internal async Task OnCredentialsRevokedAsync(string userName)
    {
        foreach (var data in AccountData)
        {
            await data.OnCredentialsRevokedAsync(userName);
        }
    }

    /// <summary>Call it after the transaction of <see cref="DeleteRows"/> is committed.</summary>
    internal async Task CompleteAsync(string userName)
    {
        foreach (var data in AccountData)
        {
            await data.OnDeletedAsync(userName);
        }
    }
}
