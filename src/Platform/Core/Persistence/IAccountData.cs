using Microsoft.Data.Sqlite;

namespace Jarvis.Platform.Core;

/// <summary>
/// Data that is deleted or disowned with its account, so that a later account with the same name does not inherit it.
/// Register it with <see cref="AccountDataSetup"/>.
/// </summary>
/// <remarks>
/// <see cref="DeleteRows"/> and <see cref="OnDeletedAsync"/> also run when an account is added, before it can sign in,
/// because an earlier account with the name can have left data behind. They must do nothing if the name has no data.
/// </remarks>
internal interface IAccountData
{
    /// <summary>Deletes or disowns the rows in <c>jarvis.db</c>, in the transaction of the deletion and before the account.</summary>
    void DeleteRows(SqliteConnection connection, string userName) { }

    /// <summary>Deletes or disowns other state, after the deletion is committed and the sessions have ended.</summary>
    Task OnDeletedAsync(string userName) => Task.CompletedTask;

    /// <summary>Runs after a new password has revoked API keys or connected apps of the account.</summary>
    Task OnCredentialsRevokedAsync(string userName) => Task.CompletedTask;
}
