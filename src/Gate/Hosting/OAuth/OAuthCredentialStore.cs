using Dapper;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.Data.Sqlite;

namespace Jarvis.Gate.Hosting;

/// <summary>The OAuth grants of an account, also those whose code has not been redeemed.</summary>
internal sealed class OAuthCredentialStore() : CredentialStore(CredentialKinds.ConnectedApps, "connected app")
{
    protected override bool Exists(SqliteConnection connection) => connection.HasTable("oauth_grants");

    protected override IEnumerable<string> ListNames(SqliteConnection connection, string user) =>
        connection.Query<string>("SELECT name FROM oauth_grants WHERE owner = @user", new { user }).ToList();

    protected override void Revoke(SqliteConnection connection, string user) =>
        OAuthGrantStore.DeleteOwned(connection, user);
}
